//! `ConsoleCommand`: the state of a console command while it runs in the simulated cluster.

use quorum_cluster::kubernetes::Kubectl;
use quorum_cluster::{Action, ClientId, ProcessId, Program, ProgramEvent, Signal};
use quorum_etcdctl::{JobSignal, JobState, Process, ProcessEffects, job_line};
use quorum_sim::SimTime;

/// Returns the client that must run `program` (`kubectl` has a dedicated one), or `None` if any client can run it.
pub(crate) fn required_client_for(program: &Program) -> Option<ClientId> {
    Kubectl::is_kubectl_program(program).then_some(ClientId::KUBECTL)
}

pub(crate) struct ConsoleCommand {
    pub process: Box<Process>,
    /// The command line as typed, followed by any input lines that the command read before its first cluster request.
    command_line: String,
    /// The simulated client that sends the command's requests.
    pub client: ClientId,
    /// The processes that the command has started on its simulated client to send requests to the cluster.
    pub client_process_ids: Vec<ProcessId>,
    /// The simulation step at which the command started.
    pub start_step: u64,
    /// The simulation step of the last event or signal that the command received.
    pub last_event_step: u64,
    /// The shell job number, or `None` for the foreground command.
    pub job_number: Option<usize>,
    /// The signal that the `kill` builtin sent to ask the command to terminate, if any.
    pub kill_signal: Option<JobSignal>,
    /// The simulated time at which a `sleep` command ends; `None` for other commands.
    pub sleep_until: Option<SimTime>,
    /// Whether the command has finished its setup and runs until it is interrupted, like `etcdctl watch`.
    is_ready: bool,
    /// The exit code, or `None` while the command is running.
    pub exit_code: Option<u8>,
}

impl ConsoleCommand {
    pub(crate) fn new(
        process: Box<Process>,
        command_line: String,
        client: ClientId,
        step: u64,
    ) -> Self {
        ConsoleCommand {
            process,
            command_line,
            client,
            client_process_ids: Vec::new(),
            start_step: step,
            last_event_step: step,
            job_number: None,
            kill_signal: None,
            sleep_until: None,
            is_ready: false,
            exit_code: None,
        }
    }

    /// Returns the simulation action that starts `program` on behalf of this command.
    pub(crate) fn start_program_action(&self, program: Program) -> Action {
        Action::Run {
            // `kubectl` needs its own client even when another command, such as `etcdctl lock`, starts it.
            client: required_client_for(&program).unwrap_or(self.client),
            program: Box::new(program),
            typed: self.command_line.clone(),
        }
    }

    /// Returns the simulation action that sends `signal` to the command's client.
    pub(crate) fn signal_action(&self, signal: Signal) -> Action {
        let client = self.client;
        Action::Signal { client, signal }
    }

    /// Returns whether the command will end by itself, after a response, a timeout or a `sleep`.
    pub(crate) fn is_waiting(&self) -> bool {
        !self.is_ready && !self.process.awaits_input()
    }

    /// Ends a `sleep` command whose time is up.
    pub(crate) fn end_sleep_if_due(&mut self, now: SimTime) {
        if self.sleep_until.is_some_and(|wakes| wakes <= now) {
            self.exit_code.get_or_insert(0);
        }
    }

    pub(crate) fn first_line(&self) -> &str {
        self.command_line.lines().next().unwrap_or_default()
    }

    /// Formats this command's line in the output of the `jobs` builtin. `latest` is the highest job number in use; that
    /// job is marked with `+`.
    pub(crate) fn format_job_status(&self, latest: Option<usize>, state: JobState) -> String {
        let number = self.job_number.unwrap_or(0);
        job_line(number, self.job_number == latest, state, self.first_line())
    }

    /// Writes a line to the command's standard input.
    pub(crate) fn send_input(&mut self, line: &str) -> ProcessEffects {
        if self.client_process_ids.is_empty() {
            self.command_line.push('\n');
            self.command_line.push_str(line);
        }
        self.process.write_stdin(&format!("{line}\n"))
    }

    /// Passes an event from `program` to the command. Returns `None` if this command did not start `program`.
    pub(crate) fn handle_event(
        &mut self,
        program: ProcessId,
        event: &ProgramEvent,
    ) -> Option<ProcessEffects> {
        let index = self
            .client_process_ids
            .iter()
            .position(|known| *known == program)?;
        self.is_ready |= *event == ProgramEvent::Ready;
        Some(self.process.handle_event(index, event))
    }
}
