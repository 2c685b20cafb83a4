//! A command of the console while it runs.

use crate::cluster::kubernetes::Kubectl;
use crate::cluster::{Action, ClientId, ProcessId, Program, ProgramEvent, Signal};
use crate::etcdctl::{JobSignal, JobState, Process, Reaction, job_line};
use crate::sim::SimTime;

/// The client that has to run a program, if not any will do.
pub fn client_for(program: &Program) -> Option<ClientId> {
    Kubectl::is_kubectl_program(program).then_some(ClientId::KUBECTL)
}

pub struct ConsoleCommand {
    pub process: Box<Process>,
    /// The line as it was typed, with the input that the command read before it began to talk to the cluster.
    typed: String,
    /// The client as which it talks to the cluster.
    pub client: ClientId,
    /// The programs that it has started in the cluster.
    pub programs: Vec<ProcessId>,
    pub began: u64,
    /// The step of the last event that it got.
    pub now: u64,
    /// Its job number, if it runs in the background.
    pub job: Option<usize>,
    /// The signal by which `kill` has asked it to end.
    pub signal: Option<JobSignal>,
    /// When it ends, if it only sleeps.
    pub wakes: Option<SimTime>,
    /// Its exit code, once it has ended.
    pub exit: Option<u8>,
}

impl ConsoleCommand {
    pub fn new(
        process: Box<Process>,
        typed: String,
        client: ClientId,
        step: u64,
    ) -> ConsoleCommand {
        ConsoleCommand {
            process,
            typed,
            client,
            programs: Vec::new(),
            began: step,
            now: step,
            job: None,
            signal: None,
            wakes: None,
            exit: None,
        }
    }

    /// The action that starts one of its programs.
    pub fn action(&self, program: Program) -> Action {
        Action::Run {
            // Another command may have started kubectl.
            client: client_for(&program).unwrap_or(self.client),
            program: Box::new(program),
            typed: self.typed.clone(),
        }
    }

    /// The action that sends it a signal.
    pub fn signal(&self, signal: Signal) -> Action {
        let client = self.client;
        Action::Signal { client, signal }
    }

    /// The first line of what was typed.
    pub fn line(&self) -> &str {
        self.typed.lines().next().unwrap_or_default()
    }

    /// What `jobs` prints of it. `latest`: the highest job number.
    pub fn job_line(&self, latest: Option<usize>, state: JobState) -> String {
        job_line(
            self.job.unwrap_or(0),
            self.job == latest,
            state,
            self.line(),
        )
    }

    /// Passes a line of input to the command.
    pub fn input(&mut self, line: &str) -> Reaction {
        if self.programs.is_empty() {
            self.typed.push('\n');
            self.typed.push_str(line);
        }
        self.process.input(&format!("{line}\n"))
    }

    /// Passes an event of a program to the command. `None` if another command has started the program.
    pub fn event(&mut self, program: ProcessId, event: &ProgramEvent) -> Option<Reaction> {
        let number = self.programs.iter().position(|known| *known == program)?;
        Some(self.process.event(number, event))
    }
}
