//! Redirections of standard output and standard error.

use crate::output::Stream;

/// The destination of a command's stdout or stderr.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Sink {
    Stdout,
    Stderr,
    DevNull,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Redirections {
    pub out: Sink,
    pub err: Sink,
}

impl Default for Redirections {
    fn default() -> Self {
        Redirections {
            out: Sink::Stdout,
            err: Sink::Stderr,
        }
    }
}

impl Redirections {
    pub(crate) fn sink_for(self, stream: Stream) -> Sink {
        match stream {
            Stream::Stdout => self.out,
            Stream::Stderr => self.err,
        }
    }

    /// Returns the effective redirections of a command nested in a compound command with the redirections `outer`.
    pub(crate) fn nested_in(self, outer: Redirections) -> Redirections {
        let resolve = |to: Sink| match to {
            Sink::Stdout => outer.out,
            Sink::Stderr => outer.err,
            Sink::DevNull => Sink::DevNull,
        };
        Redirections {
            out: resolve(self.out),
            err: resolve(self.err),
        }
    }
}
