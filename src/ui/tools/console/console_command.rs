//! A command of the console while it runs.

use crate::cluster::kubernetes::Kubectl;
use crate::cluster::{Action, ClientId, ProcessId, Program, ProgramEvent, Signal};
use crate::etcdctl::{JobSignal, JobState, Process, Reaction, job_line};
use crate::sim::SimTime;

/// The client that has to run a program, if not any will do.
pub fn required_client(program: &Program) -> Option<ClientId> {
    Kubectl::is_kubectl_program(program).then_some(ClientId::KUBECTL)
}

pub struct ConsoleCommand {
    pub process: Box<Process>,
    /// The line as it was typed, with the input that the command read before it began to talk to the cluster.
    command_line: String,
    /// The client as which it talks to the cluster.
    pub client: ClientId,
    /// The programs that it has started in the cluster.
    pub programs: Vec<ProcessId>,
    pub start_step: u64,
    /// The step of the last event that it got.
    pub last_event_step: u64,
    /// Its job number, if it runs in the background.
    pub job_number: Option<usize>,
    /// The signal by which `kill` has asked it to end.
    pub kill_signal: Option<JobSignal>,
    /// When it ends, if it only sleeps.
    pub sleep_until: Option<SimTime>,
    /// Its exit code, once it has ended.
    pub exit_code: Option<u8>,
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
            command_line: typed,
            client,
            programs: Vec::new(),
            start_step: step,
            last_event_step: step,
            job_number: None,
            kill_signal: None,
            sleep_until: None,
            exit_code: None,
        }
    }

    /// The action that starts one of its programs.
    pub fn run_action(&self, program: Program) -> Action {
        Action::Run {
            // Another command may have started kubectl.
            client: required_client(&program).unwrap_or(self.client),
            program: Box::new(program),
            typed: self.command_line.clone(),
        }
    }

    /// The action that sends it a signal.
    pub fn signal_action(&self, signal: Signal) -> Action {
        let client = self.client;
        Action::Signal { client, signal }
    }

    /// The first line of what was typed.
    pub fn first_line(&self) -> &str {
        self.command_line.lines().next().unwrap_or_default()
    }

    /// What `jobs` prints of it. `latest`: the highest job number.
    pub fn job_line(&self, latest: Option<usize>, state: JobState) -> String {
        job_line(
            self.job_number.unwrap_or(0),
            self.job_number == latest,
            state,
            self.first_line(),
        )
    }

    /// Passes a line of input to the command.
    pub fn send_input(&mut self, line: &str) -> Reaction {
        if self.programs.is_empty() {
            self.command_line.push('\n');
            self.command_line.push_str(line);
        }
        self.process.input(&format!("{line}\n"))
    }

    /// Passes an event of a program to the command. `None` if another command has started the program.
    pub fn handle_event(&mut self, program: ProcessId, event: &ProgramEvent) -> Option<Reaction> {
        let index = self.programs.iter().position(|known| *known == program)?;
        Some(self.process.event(index, event))
    }
}
