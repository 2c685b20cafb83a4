//! What a running command asks of its caller.

use crate::output::{Output, Stream};
use crate::snapshot_file::SavedFile;
use quorum_cluster::{
    self as cluster, Action, ActionError, DataChange, Launch, ProcessId, Program,
};
use quorum_raft::NodeId;
use std::mem::take;

/// What a process does after an event or an input.
#[derive(Default, Debug)]
pub struct Reaction {
    pub output: Output,
    /// Programs to start, in order. They are numbered from 0 as they are started.
    pub start: Vec<Program>,
    /// Inputs for programs, each with the number of the program.
    pub feed: Vec<(usize, cluster::Input)>,
    /// The numbers of the programs to interrupt.
    pub interrupt: Vec<usize>,
    /// Snapshot files that it has written, with their paths.
    pub files: Vec<(String, SavedFile)>,
    /// Changes of data directories and certificates.
    pub changes: Vec<DataChange>,
    /// A member to start, and the machine on which it runs.
    pub launch: Option<(NodeId, Box<Launch>)>,
    /// Its output if it is in a `$(…)`, for [`Shell::record_reaction`](super::Shell::record_reaction).
    pub captured: Option<String>,
    /// It ends after this time, in microseconds.
    pub sleeps: Option<u64>,
    /// The exit code, if it has ended.
    pub exit: Option<u8>,
}

impl Reaction {
    /// Does all of this that concerns the cluster, except for the launch, and returns why something was refused.
    /// `programs`: those that the command has started. The next one gets the id `next`.
    pub fn apply(
        &mut self,
        programs: &mut Vec<ProcessId>,
        mut next: ProcessId,
        run: impl Fn(Program) -> Action,
        mut act: impl FnMut(Action) -> Result<(), ActionError>,
    ) -> Vec<ActionError> {
        let mut errors = Vec::new();
        for program in take(&mut self.start) {
            match act(run(program)) {
                Ok(()) => {
                    programs.push(next);
                    next.0 += 1;
                }
                Err(why) => errors.push(why),
            }
        }
        for change in take(&mut self.changes).into_iter().map(Box::new) {
            errors.extend(act(Action::Data { change }).err());
        }
        let fed = take(&mut self.feed)
            .into_iter()
            .filter_map(|(number, input)| {
                let run = *programs.get(number)?;
                Some(Action::Feed { run, input })
            });
        let stopped = self.interrupt.iter().filter_map(|number| {
            let run = *programs.get(*number)?;
            Some(Action::Interrupt { run })
        });
        for action in fed.chain(stopped) {
            // Fails if the program has ended meanwhile. Then there is nothing left to do.
            let _ = act(action);
        }
        errors
    }

    /// Moves standard output to `captured`, for the shell.
    pub(super) fn capture_stdout(mut self) -> Reaction {
        let output = take(&mut self.output);
        self.captured = Some(output.stream_text(Stream::Out));
        self.output
            .print(Stream::Err, &output.stream_text(Stream::Err));
        self
    }
}
