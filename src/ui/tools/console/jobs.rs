//! Job control: commands in the background can be stopped, brought back and killed. Each is a client of its own.

use super::console_command::ConsoleCommand;
use super::{State, Style};
use crate::cluster::Signal;
use crate::etcdctl::{JobCommand, JobSignal, JobState, SIGKILL_EXIT_CODE, was_interrupted};
use crate::ui::run::Run;
use crate::view::client_name;

impl State {
    /// Gives a command the next job number, and prints it.
    pub(super) fn number(&mut self, running: &mut ConsoleCommand) {
        let number = self.latest_job().unwrap_or(0) + 1;
        running.job = Some(number);
        let text = format!("[{number}] {}", client_name(running.client));
        self.screen.print_line(running.began, Style::Remark, &text);
    }

    fn latest_job(&self) -> Option<usize> {
        let jobs = self.background.iter().filter_map(|running| running.job);
        jobs.max()
    }

    /// Prints which commands in the background have ended, and forgets them.
    pub(super) fn tell_ended_jobs(&mut self) {
        let latest = self.latest_job();
        self.background.retain(|running| {
            let Some(code) = running.exit else {
                return true;
            };
            let signal = running.signal.filter(|_| was_interrupted(code));
            let by_signal = signal.and_then(JobSignal::exit_code);
            let state = JobState::Ended(by_signal.unwrap_or(code));
            let line = running.job_line(latest, state);
            self.screen.print_line(running.now, Style::Remark, &line);
            false
        });
    }

    /// Ctrl-Z: stops the command in the foreground, which becomes a job.
    pub(super) fn suspend(&mut self, run: &mut Run) {
        let Some(mut running) = self.foreground.take() else {
            return;
        };
        self.shell.abandon();
        self.ahead.clear();
        if let Err(why) = run.session.act(running.signal(Signal::Stop)) {
            let step = run.session.steps();
            self.screen.print_line(step, Style::Err, &why.to_string());
            self.foreground = Some(running);
            return;
        }
        self.number(&mut running);
        let line = running.job_line(running.job, JobState::Stopped);
        self.remark(&line, run);
        self.background.push(running);
    }

    /// Carries out `jobs`, `fg`, `bg` or `kill`.
    pub(super) fn job(&mut self, job: JobCommand, run: &mut Run) {
        let step = run.session.steps();
        let latest = self.latest_job();
        let wanted = match job {
            JobCommand::List => {
                for running in &self.background {
                    let state = match run.session.world().is_stopped(running.client) {
                        true => JobState::Stopped,
                        false => JobState::Running,
                    };
                    let line = running.job_line(latest, state);
                    self.screen.print_line(step, Style::Out, &line);
                }
                return;
            }
            JobCommand::Front(0) | JobCommand::Back(0) | JobCommand::Signal(0, _) => latest,
            JobCommand::Front(number)
            | JobCommand::Back(number)
            | JobCommand::Signal(number, _) => Some(number),
        };
        let mut all = self.background.iter();
        let Some(place) = wanted.and_then(|_| all.position(|running| running.job == wanted)) else {
            let text = "no such job; `jobs` lists them";
            self.screen.print_line(step, Style::Err, text);
            return self.shell.set_status(1);
        };
        let mut running = self.background.remove(place);
        let stopped = run.session.world().is_stopped(running.client);
        let signal = match job {
            JobCommand::Signal(_, JobSignal::Stop) => (!stopped).then_some(Signal::Stop),
            JobCommand::Signal(_, JobSignal::Kill) => Some(Signal::Kill),
            _ => stopped.then_some(Signal::Continue),
        };
        // If the signal is refused, the process has ended, and the signal would change nothing.
        let done = signal.is_some_and(|signal| run.session.act(running.signal(signal)).is_ok());
        running.now = run.session.steps();
        match job {
            JobCommand::Front(_) => {
                self.screen.print_line(step, Style::Remark, running.line());
                running.job = None;
            }
            JobCommand::Signal(
                _,
                signal @ (JobSignal::End | JobSignal::Interrupt | JobSignal::HangUp),
            ) => {
                running.signal = Some(signal);
                let reaction = running.process.interrupt();
                self.react(&mut running, reaction, run);
            }
            JobCommand::Signal(_, JobSignal::Kill) if done => {
                running.exit = Some(SIGKILL_EXIT_CODE)
            }
            _ => {}
        }
        self.put_back(running);
    }
}
