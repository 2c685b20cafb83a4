//! A running command: the programs that it has started on the cluster, and what it has printed.

use super::recorded::swap_token;
use super::session::{Ran, lines};
use quorum_cluster::{Action, ClientId, DataChange, ProcessId, World};
use quorum_etcdctl::{Output, Process, Reaction, Shell, Stream, was_interrupted};
use quorum_sim::SimTime;
use std::mem::take;

/// The client for which commands run.
const TYPIST: ClientId = ClientId(0);

#[derive(Default)]
pub(super) struct ConsoleCommand {
    pub ran: Ran,
    pub process: Box<Process>,
    pub runs: Vec<ProcessId>,
    pub output: Output,
    /// When it ends, if it only sleeps.
    pub wakes: Option<SimTime>,
    pub exit: Option<u8>,
    pub set_up: bool,
}

impl ConsoleCommand {
    fn fail(&mut self, code: u8, why: &str) {
        self.output.error(why);
        self.exit = Some(code);
    }

    /// The command as the transcript shows it.
    pub fn finish(self) -> Ran {
        let mut ran = self.ran;
        show(&mut ran, &self.output, self.exit.unwrap_or(0));
        ran
    }

    /// Carries out what the command asks for.
    pub fn react(&mut self, world: &mut World, mut reaction: Reaction, shell: &mut Shell) {
        shell.record_reaction(&reaction);
        self.output.append(take(&mut reaction.output));
        let now = world.now();
        self.wakes = reaction.sleeps.map(|us| now.after(us)).or(self.wakes);
        for change in &mut reaction.changes {
            if let DataChange::Restore(restore) = change {
                swap_token(&mut restore.token);
            }
        }
        let start = |program| Action::Run {
            client: TYPIST,
            program: Box::new(program),
            typed: self.ran.line.clone(),
        };
        let next = world.next_process_id();
        for why in reaction.apply(&mut self.runs, next, start, |action| world.act(action)) {
            self.fail(1, &why.to_string());
        }
        if let Some((machine, launch)) = reaction.launch {
            let started = world.act(Action::Launch { machine, launch });
            let member = world.member_on_machine(machine);
            let failure = member.and_then(|member| Some((member.exit_code()?, member.failure()?)));
            match (started, failure) {
                (Err(why), _) => self.fail(1, &why.to_string()),
                (Ok(()), Some((code, why))) => self.fail(code, why),
                (Ok(()), None) => {}
            }
        }
        self.exit = self.exit.or(reaction.exit);
    }
}

/// Fills in what a command printed, and how it ended.
pub(super) fn show(ran: &mut Ran, output: &Output, code: u8) {
    ran.out = lines(&output.stream_text(Stream::Out));
    ran.err = lines(&output.stream_text(Stream::Err));
    ran.exit = if was_interrupted(code) { 0 } else { code };
}
