//! A running command: the programs that it has started on the cluster, and what it has printed.

use super::recorded::swap_cluster_token;
use super::session::{CommandRecord, split_lines};
use quorum_cluster::{Action, ClientId, DataChange, ProcessId, World};
use quorum_etcdctl::{Output, Process, Reaction, Shell, Stream, was_interrupted};
use quorum_sim::SimTime;
use std::mem::take;

/// The client for which commands run.
const CONSOLE_CLIENT: ClientId = ClientId(0);

#[derive(Default)]
pub(super) struct RunningCommand {
    pub record: CommandRecord,
    pub process: Box<Process>,
    pub process_ids: Vec<ProcessId>,
    pub output: Output,
    /// When it ends, if it only sleeps.
    pub wakes_at: Option<SimTime>,
    pub exit_code: Option<u8>,
    pub is_ready: bool,
}

impl RunningCommand {
    fn fail(&mut self, code: u8, error: &str) {
        self.output.error(error);
        self.exit_code = Some(code);
    }

    /// The command as the transcript shows it.
    pub fn into_record(self) -> CommandRecord {
        let mut record = self.record;
        record_output(&mut record, &self.output, self.exit_code.unwrap_or(0));
        record
    }

    /// Carries out what the command asks for.
    pub fn apply_reaction(&mut self, world: &mut World, mut reaction: Reaction, shell: &mut Shell) {
        shell.record_reaction(&reaction);
        self.output.append(take(&mut reaction.output));
        let now = world.now();
        self.wakes_at = reaction.sleeps.map(|us| now.after(us)).or(self.wakes_at);
        for change in &mut reaction.changes {
            if let DataChange::Restore(restore) = change {
                swap_cluster_token(&mut restore.token);
            }
        }
        let start = |program| Action::Run {
            client: CONSOLE_CLIENT,
            program: Box::new(program),
            typed: self.record.command.clone(),
        };
        let next = world.next_process_id();
        for error in reaction.apply(&mut self.process_ids, next, start, |action| {
            world.act(action)
        }) {
            self.fail(1, &error.to_string());
        }
        if let Some((machine, launch)) = reaction.launch {
            let started = world.act(Action::Launch { machine, launch });
            let member = world.member_on_machine(machine);
            let failure = member.and_then(|member| Some((member.exit_code()?, member.failure()?)));
            match (started, failure) {
                (Err(error), _) => self.fail(1, &error.to_string()),
                (Ok(()), Some((code, error))) => self.fail(code, error),
                (Ok(()), None) => {}
            }
        }
        self.exit_code = self.exit_code.or(reaction.exit);
    }
}

/// Fills in what a command printed, and how it ended.
pub(super) fn record_output(record: &mut CommandRecord, output: &Output, code: u8) {
    record.stdout = split_lines(&output.stream_text(Stream::Out));
    record.stderr = split_lines(&output.stream_text(Stream::Err));
    record.exit_code = if was_interrupted(code) { 0 } else { code };
}
