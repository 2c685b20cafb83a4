//! Shell job control for the console: Ctrl-Z, `jobs`, `fg`, `bg` and `kill`. Each job runs as a separate simulated
//! client.

use super::console_command::ConsoleCommand;
use super::{OutputStyle, State};
use crate::ui::player::Player;
use quorum_cluster::Signal;
use quorum_etcdctl::{JobCommand, JobSignal, JobState, SIGKILL_EXIT_CODE, was_interrupted};
use quorum_sim::SimTime;
use quorum_view::client_name;

impl State {
    /// Assigns the next shell job number to a command, and prints it with the name of the command's simulated client.
    pub(super) fn assign_job_number(&mut self, running: &mut ConsoleCommand) {
        let number = self.latest_job_number().unwrap_or(0) + 1;
        running.job_number = Some(number);
        let text = format!("[{number}] {}", client_name(running.client));
        self.screen
            .print_line(running.start_step, OutputStyle::Info, &text);
    }

    fn latest_job_number(&self) -> Option<usize> {
        let numbers = self.background.iter().filter_map(|job| job.job_number);
        numbers.max()
    }

    /// Removes the background jobs that have ended, and prints a status line for each.
    pub(super) fn report_ended_jobs(&mut self, now: SimTime) {
        let latest = self.latest_job_number();
        self.background.retain_mut(|running| {
            running.end_sleep_if_due(now);
            let Some(code) = running.exit_code else {
                return true;
            };
            let signal = running.kill_signal.filter(|_| was_interrupted(code));
            let by_signal = signal.and_then(JobSignal::exit_code);
            let state = JobState::Exited(by_signal.unwrap_or(code));
            let line = running.format_job_status(latest, state);
            self.screen
                .print_line(running.last_event_step, OutputStyle::Info, &line);
            false
        });
    }

    /// Handles Ctrl-Z: stops the foreground command and turns it into a background job.
    pub(super) fn suspend(&mut self, player: &mut Player) {
        let Some(mut running) = self.foreground.take() else {
            return;
        };
        self.shell.abort_line();
        self.typeahead.clear();
        if let Err(error) = player.session.act(running.signal_action(Signal::Stop)) {
            let (step, text) = (player.session.steps(), error.to_string());
            self.screen.print_line(step, OutputStyle::Stderr, &text);
            self.foreground = Some(running);
            return;
        }
        self.assign_job_number(&mut running);
        let line = running.format_job_status(running.job_number, JobState::Stopped);
        self.print_info(&line, player);
        self.background.push(running);
    }

    /// Runs one of the shell builtins `jobs`, `fg`, `bg` and `kill`. Job number 0 means the latest job.
    pub(super) fn run_job_builtin(&mut self, job: JobCommand, player: &mut Player) {
        let step = player.session.steps();
        let latest = self.latest_job_number();
        let requested = match job {
            JobCommand::List => {
                for running in &self.background {
                    let state = if player.session.world().is_stopped(running.client) {
                        JobState::Stopped
                    } else {
                        JobState::Running
                    };
                    let line = running.format_job_status(latest, state);
                    self.screen.print_line(step, OutputStyle::Stdout, &line);
                }
                return;
            }
            JobCommand::Foreground(0) | JobCommand::Background(0) | JobCommand::Signal(0, _) => {
                latest
            }
            JobCommand::Foreground(number)
            | JobCommand::Background(number)
            | JobCommand::Signal(number, _) => Some(number),
        };
        let mut jobs = self.background.iter();
        let Some(index) = requested.and_then(|_| jobs.position(|job| job.job_number == requested))
        else {
            let text = "no such job; `jobs` lists them";
            self.screen.print_line(step, OutputStyle::Stderr, text);
            return self.shell.set_status(1);
        };
        let mut running = self.background.remove(index);
        let stopped = player.session.world().is_stopped(running.client);
        let signal = match job {
            JobCommand::Signal(_, JobSignal::Stop) => (!stopped).then_some(Signal::Stop),
            JobCommand::Signal(_, JobSignal::Kill) => Some(Signal::Kill),
            _ => stopped.then_some(Signal::Continue),
        };
        // The simulation rejects a signal only if the process has already ended, so the error can be ignored.
        let done =
            signal.is_some_and(|signal| player.session.act(running.signal_action(signal)).is_ok());
        running.last_event_step = player.session.steps();
        match job {
            JobCommand::Foreground(_) => {
                self.screen
                    .print_line(step, OutputStyle::Info, running.first_line());
                running.job_number = None;
            }
            JobCommand::Signal(
                _,
                signal @ (JobSignal::Terminate | JobSignal::Interrupt | JobSignal::HangUp),
            ) => {
                running.kill_signal = Some(signal);
                let effects = running.process.interrupt();
                self.apply_process_effects(&mut running, effects, player);
            }
            JobCommand::Signal(_, JobSignal::Kill) if done => {
                running.exit_code = Some(SIGKILL_EXIT_CODE)
            }
            _ => {}
        }
        self.set_foreground_or_background(running);
    }
}
