//! `ProcessEffects`: the output and effects that a running shell process hands to its caller.

use crate::output::{Output, Stream};
use crate::snapshot_file::SnapshotFile;
use quorum_cluster::{
    self as cluster, Action, ActionError, DataChange, Launch, ProcessId, Program,
};
use quorum_raft::NodeId;
use std::mem::take;

/// The output of a shell process after one event or input, and the effects that the caller must apply.
#[derive(Default, Debug)]
pub struct ProcessEffects {
    pub output: Output,
    /// The simulated client programs to start, in order. They get consecutive IDs, counted from 0 for each command.
    pub programs_to_start: Vec<Program>,
    /// Inputs to send to client programs, each with the program's ID.
    pub inputs: Vec<(usize, cluster::Input)>,
    /// The IDs of the client programs to interrupt.
    pub programs_to_interrupt: Vec<usize>,
    /// The snapshot files that the process has written, with their paths.
    pub snapshot_files: Vec<(String, SnapshotFile)>,
    /// The changes to apply to members' data directories and certificates.
    pub data_changes: Vec<DataChange>,
    /// A request to start an etcd member: the machine and the launch configuration.
    pub launch: Option<(NodeId, Box<Launch>)>,
    /// The stdout captured for a `$(…)`, pipe or file; stored by
    /// [`Shell::record_effects`](super::Shell::record_effects).
    pub captured: Option<String>,
    /// The duration of a `sleep` command in microseconds, after which the caller ends the process.
    pub sleep_us: Option<u64>,
    /// The exit status, if the process has exited.
    pub exit_code: Option<u8>,
}

impl ProcessEffects {
    /// Applies these effects (except `launch`) to the cluster: converts each to an [`Action`] and calls `act` with it.
    /// Returns the errors of the rejected actions.
    ///
    /// `run` builds the action that starts a simulated client. `programs` holds the IDs of the clients that the command
    /// has started so far. The IDs of new clients are appended to it, counting up from `next`.
    pub fn apply_to_cluster(
        &mut self,
        programs: &mut Vec<ProcessId>,
        mut next: ProcessId,
        run: impl Fn(Program) -> Action,
        mut act: impl FnMut(Action) -> Result<(), ActionError>,
    ) -> Vec<ActionError> {
        let mut errors = Vec::new();
        for program in take(&mut self.programs_to_start) {
            match act(run(program)) {
                Ok(()) => {
                    programs.push(next);
                    next.0 += 1;
                }
                Err(error) => errors.push(error),
            }
        }
        for change in take(&mut self.data_changes).into_iter().map(Box::new) {
            errors.extend(act(Action::Data { change }).err());
        }
        let fed = self.inputs.drain(..).filter_map(|(number, input)| {
            let run = *programs.get(number)?;
            Some(Action::Feed { run, input })
        });
        let stopped = self.programs_to_interrupt.iter().filter_map(|number| {
            let run = *programs.get(*number)?;
            Some(Action::Interrupt { run })
        });
        for action in fed.chain(stopped) {
            // This fails only if the program has already exited, which is harmless.
            let _ = act(action);
        }
        errors
    }

    /// Moves the standard output into `captured`, leaving only standard error in `output`.
    pub(super) fn capture_stdout(mut self) -> ProcessEffects {
        let output = take(&mut self.output);
        self.captured = Some(output.stream_text(Stream::Stdout));
        let stderr = output.stream_text(Stream::Stderr);
        self.output.print(Stream::Stderr, &stderr);
        self
    }
}
