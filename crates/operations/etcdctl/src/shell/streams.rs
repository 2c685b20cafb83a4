//! Where output and errors go.

use crate::output::Stream;

/// Where a command's output or errors go: to standard output, standard error, or `/dev/null`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum To {
    Out,
    Err,
    Nowhere,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Streams {
    pub out: To,
    pub err: To,
}

impl Default for Streams {
    fn default() -> Self {
        Streams {
            out: To::Out,
            err: To::Err,
        }
    }
}

impl Streams {
    pub fn of(self, stream: Stream) -> To {
        match stream {
            Stream::Out => self.out,
            Stream::Err => self.err,
        }
    }

    /// Where they go if the command runs inside another one that has the redirections `outer`.
    pub fn within(self, outer: Streams) -> Streams {
        let there = |to: To| match to {
            To::Out => outer.out,
            To::Err => outer.err,
            To::Nowhere => To::Nowhere,
        };
        Streams {
            out: there(self.out),
            err: there(self.err),
        }
    }
}
