//! Pipelines: streams a command's output through text filters and applies the redirections.

use super::command_form::CommandForm;
use super::expanded_command::{ExpandedCommand, read_file};
use super::refusal::find_refusal;
use super::streams::{Redirections, Sink};
use crate::env::Env;
use crate::etcd_flags::ExitError;
use crate::output::{Output, Stream};
use quorum_shell::EXIT_USAGE;
use quorum_shell::filter::{self, FilterProcess};
use std::borrow::Cow;
use std::cell::OnceCell;

/// The running filters of a shell pipeline, with the stdout and stderr redirections of each stage.
#[derive(Debug, Default)]
pub(crate) struct Pipe {
    source_streams: Redirections,
    filters: Vec<(FilterProcess, Redirections)>,
    outer_streams: Redirections,
    /// The error for the first file operand that exists but that this console can't read, such as a snapshot.
    pub(super) refusal: Option<String>,
}

impl Pipe {
    /// Starts the filters in `commands`. `source` holds the redirections of the command that feeds them, and `outer`
    /// those of the whole pipeline.
    pub(super) fn new(
        source: Redirections,
        commands: &[ExpandedCommand],
        outer: Redirections,
        env: &Env,
    ) -> Result<Pipe, ExitError> {
        let refusal = OnceCell::new();
        let read = |path: &str| {
            read_file(path, env).inspect_err(|error| {
                if find_refusal(error).is_some() {
                    refusal.get_or_init(|| error.clone());
                }
            })
        };
        let filters = commands.iter().map(|command| match &command.form {
            CommandForm::Simple(words, _) => {
                Ok((filter::start(words, &read)?, command.redirections))
            }
            _ => Err((
                EXIT_USAGE,
                "only simple commands can read from a pipe".to_owned(),
            )),
        });
        Ok(Pipe {
            source_streams: source,
            filters: filters.collect::<Result<_, ExitError>>()?,
            outer_streams: outer,
            refusal: refusal.into_inner(),
        })
    }

    /// Returns whether there are no filters or redirections, so that output passes through unchanged.
    pub(crate) fn is_passthrough(&self) -> bool {
        let all = [self.source_streams, self.outer_streams];
        self.filters.is_empty() && all == [Redirections::default(); 2]
    }

    /// Returns whether the first filter reads standard input.
    pub(super) fn awaits_input(&self) -> bool {
        let first = self.filters.first();
        first.is_some_and(|(filter, _)| filter.reads_stdin())
    }

    /// Passes a command's output through the filters. If the command has exited (`exit` is `Some`), also flushes them
    /// and replaces `exit` with the last filter's exit status.
    pub(crate) fn filter_output(&mut self, output: Output, exit: &mut Option<u8>) -> Output {
        let mut out = Output::default();
        for (stream, text) in output.chunks {
            let to = self.source_streams.sink_for(stream);
            self.feed(0, to, &text, &mut out);
        }
        if let Some(code) = exit {
            for index in 0..self.filters.len() {
                let mut rest = String::new();
                let (filter, streams) = &mut self.filters[index];
                filter.close_stdin(&mut rest);
                let (status, error) = filter.exit_status();
                let streams = *streams;
                self.feed(index + 1, streams.out, &rest, &mut out);
                if let Some(error) = error {
                    self.feed(index + 1, streams.err, &(error + "\n"), &mut out);
                }
                *code = status;
            }
        }
        out
    }

    /// Passes `text` through the filters, starting with `filters[index]`, and writes the result to `out`. `to` is the
    /// stream that `text` was written to; only stdout is filtered.
    fn feed(&mut self, index: usize, mut to: Sink, text: &str, out: &mut Output) {
        let mut text = Cow::Borrowed(text);
        for (filter, streams) in &mut self.filters[index..] {
            if text.is_empty() || to != Sink::Stdout {
                break;
            }
            let mut next = String::new();
            filter.write_stdin(&text, &mut next);
            (text, to) = (Cow::Owned(next), streams.out);
        }
        let to = match to {
            _ if text.is_empty() => return,
            Sink::Stdout => self.outer_streams.out,
            Sink::Stderr => self.outer_streams.err,
            Sink::DevNull => Sink::DevNull,
        };
        match to {
            Sink::Stdout => out.print(Stream::Stdout, &text),
            Sink::Stderr => out.print(Stream::Stderr, &text),
            Sink::DevNull => {}
        }
    }
}
