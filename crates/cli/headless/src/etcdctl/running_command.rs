//! State of a running console command: its client processes in the simulation, its output and its exit code.

use super::recorded_defaults::swap_cluster_token;
use super::session::{CommandRecord, split_lines};
use quorum_cluster::{Action, ActionError, ClientId, DataChange, ProcessId, World, default_name};
use quorum_etcdctl::{Output, Process, ProcessEffects, Shell, Stream, was_interrupted};
use quorum_sim::SimTime;
use std::mem::take;

/// Simulated client that runs the session file's commands.
const CONSOLE_CLIENT: ClientId = ClientId(0);

#[derive(Default)]
pub(super) struct RunningCommand {
    pub record: CommandRecord,
    pub process: Box<Process>,
    pub client_process_ids: Vec<ProcessId>,
    pub output: Output,
    /// Virtual time at which the command exits, if it is a `sleep`.
    pub wakes_at: Option<SimTime>,
    pub exit_code: Option<u8>,
    pub has_finished_startup: bool,
}

impl RunningCommand {
    fn fail(&mut self, code: u8, error: &str) {
        self.output.eprintln(error);
        self.exit_code = Some(code);
    }

    /// Returns the command's transcript record, including its output and exit code.
    pub(crate) fn into_record(self) -> CommandRecord {
        let mut record = self.record;
        record_output(&mut record, &self.output, self.exit_code.unwrap_or(0));
        record
    }

    /// Records the command's new output, and applies its side effects (such as starting a client) to the simulation.
    pub(crate) fn apply_effects(
        &mut self,
        world: &mut World,
        mut effects: ProcessEffects,
        shell: &mut Shell,
    ) {
        shell.record_effects(&effects);
        self.output.append(take(&mut effects.output));
        let now = world.now();
        self.wakes_at = effects.sleep_us.map(|us| now.after(us)).or(self.wakes_at);
        for change in &mut effects.data_changes {
            if let DataChange::Restore(restore) = change {
                swap_cluster_token(&mut restore.token);
            }
        }
        if let Some(Err(error)) = self.process.take_action().map(|action| world.act(action)) {
            self.fail(1, &describe(&error, world));
        }
        let start = |program| Action::Run {
            client: CONSOLE_CLIENT,
            program: Box::new(program),
            typed: self.record.command.clone(),
        };
        let next = world.next_process_id();
        let act = |action| world.act(action);
        for error in effects.apply_to_cluster(&mut self.client_process_ids, next, start, act) {
            shell.record_refusal(&describe(&error, world));
            self.fail(1, &describe(&error, world));
        }
        if let Some((machine, launch)) = effects.launch {
            let started = world.act(Action::Launch { machine, launch });
            let member = world.member_on_machine(machine);
            let failure = member.and_then(|member| Some((member.exit_code()?, member.failure()?)));
            match (started, failure) {
                (Err(error), _) => self.fail(1, &describe(&error, world)),
                (Ok(()), Some((code, error))) => self.fail(code, error),
                (Ok(()), None) => {}
            }
        }
        self.exit_code = self.exit_code.or(effects.exit_code);
    }
}

/// Returns the message of `error`, with the member's own name instead of its default name.
fn describe(error: &ActionError, world: &World) -> String {
    let message = error.to_string();
    match error {
        ActionError::DiskInUse(id) | ActionError::AlreadyRunning(id)
            if let Some(member) = world.member(*id) =>
        {
            message.replacen(&default_name(*id), &member.name(), 1)
        }
        _ => message,
    }
}

/// Stores a command's output and exit code in `record`. An interrupted command gets exit code 0.
pub(super) fn record_output(record: &mut CommandRecord, output: &Output, code: u8) {
    record.stdout = split_lines(&output.stream_text(Stream::Stdout));
    record.stderr = split_lines(&output.stream_text(Stream::Stderr));
    record.exit_code = if was_interrupted(code) { 0 } else { code };
}
