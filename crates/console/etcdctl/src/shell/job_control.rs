//! Job control: the `jobs`, `fg`, `bg` and `kill` built-ins.

/// A job control request for the shell's caller, which owns the job table. Jobs count from 1; 0 is the current job.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum JobCommand {
    /// `jobs`: lists the jobs.
    List,
    /// `fg`: moves a job to the foreground.
    Foreground(usize),
    /// `bg`: resumes a stopped job in the background.
    Background(usize),
    /// `kill`: sends a signal to a job.
    Signal(usize, JobSignal),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum JobSignal {
    /// SIGTERM (`kill %1`): terminates the process, which may clean up first.
    Terminate,
    /// SIGINT (`kill -INT %1`): terminates the process, which may clean up first.
    Interrupt,
    /// SIGHUP (`kill -HUP %1`): terminates the process, which may clean up first.
    HangUp,
    /// SIGKILL (`kill -9 %1`): terminates the process immediately.
    Kill,
    /// SIGSTOP or SIGTSTP (`kill -STOP %1`): suspends the process.
    Stop,
    /// SIGCONT (`kill -CONT %1`): resumes a suspended process.
    Continue,
}

/// The supported signals, as `(signal, number, name, state)`. `jobs` prints `state` for a job that the signal has
/// terminated; it is empty for signals that don't terminate a process.
const SIGNALS: [(JobSignal, u8, &str, &str); 7] = [
    (JobSignal::HangUp, 1, "HUP", "Hangup"),
    (JobSignal::Interrupt, 2, "INT", "Interrupt"),
    (JobSignal::Kill, 9, "KILL", "Killed"),
    (JobSignal::Terminate, 15, "TERM", "Terminated"),
    (JobSignal::Continue, 18, "CONT", ""),
    (JobSignal::Stop, 19, "STOP", ""),
    (JobSignal::Stop, 20, "TSTP", ""),
];

/// Parses a `jobs`, `fg`, `bg` or `kill` command. The error is a usage message.
pub(super) fn parse(program: &str, args: &[String]) -> Result<JobCommand, String> {
    let job = |text: Option<&String>| match text.map(|text| text.trim_start_matches('%')) {
        None | Some("" | "%" | "+") => Ok(0),
        Some(number) => number
            .parse()
            .map_err(|_| format!("{program}: %{number}: no such job; `jobs` lists them")),
    };
    match (program, args) {
        ("jobs", _) => Ok(JobCommand::List),
        ("fg", _) => Ok(JobCommand::Foreground(job(args.first())?)),
        ("bg", _) => Ok(JobCommand::Background(job(args.first())?)),
        (_, [job_id]) if !job_id.starts_with('-') => {
            Ok(JobCommand::Signal(job(Some(job_id))?, JobSignal::Terminate))
        }
        (_, [signal, job_id]) => {
            let name = signal.trim_start_matches("-s").trim_start_matches('-');
            let name = name.trim_start_matches("SIG");
            let mut signals = SIGNALS.iter();
            let found =
                signals.find(|(_, number, known, _)| name == *known || name == number.to_string());
            match found {
                Some((signal, ..)) => Ok(JobCommand::Signal(job(Some(job_id))?, *signal)),
                None => Err(format!(
                    "kill: {name}: use -INT, -KILL (-9), -STOP or -CONT"
                )),
            }
        }
        _ => Err("usage: kill [-9 | -STOP | -CONT] %JOB; `jobs` lists them".to_owned()),
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum JobState {
    Running,
    /// Suspended by Ctrl-Z or `kill -STOP`.
    Stopped,
    /// Terminated with the given exit status.
    Exited(u8),
}

impl JobSignal {
    /// Returns the exit status of a process terminated by this signal, or `None` if the signal doesn't terminate.
    pub fn exit_code(self) -> Option<u8> {
        let found = SIGNALS.iter().find(|(signal, ..)| *signal == self);
        let ends = found.filter(|(.., label)| !label.is_empty());
        ends.map(|(_, number, ..)| 128 + number)
    }
}

pub const SIGKILL_EXIT_CODE: u8 = 128 + 9;

/// Formats one line of `jobs` output as bash does. `latest` marks the current job (`+`), the default for `fg`.
pub fn job_line(number: usize, latest: bool, state: JobState, line: &str) -> String {
    let state = match state {
        JobState::Running => "Running".to_owned(),
        JobState::Stopped => "Stopped".to_owned(),
        JobState::Exited(0) => "Done".to_owned(),
        JobState::Exited(code) => {
            let mut signals = SIGNALS.iter();
            let signal = signals.find(|(signal, ..)| signal.exit_code() == Some(code));
            signal.map_or(format!("Exit {code}"), |(.., label)| (*label).to_owned())
        }
    };
    let sign = if latest { '+' } else { ' ' };
    format!("[{number}]{sign}  {state:<24}{line}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split_command(line: &str) -> (String, Vec<String>) {
        let mut words = line.split(' ').map(str::to_owned);
        (words.next().unwrap(), words.collect())
    }

    #[test]
    fn parses_job_commands_and_formats_job_lines() {
        for (line, job) in [
            ("fg", JobCommand::Foreground(0)),
            ("fg %2", JobCommand::Foreground(2)),
            ("bg 1", JobCommand::Background(1)),
            ("kill %1", JobCommand::Signal(1, JobSignal::Terminate)),
            ("kill -INT %1", JobCommand::Signal(1, JobSignal::Interrupt)),
            ("kill -KILL %1", JobCommand::Signal(1, JobSignal::Kill)),
            ("kill -SIGSTOP %3", JobCommand::Signal(3, JobSignal::Stop)),
            ("kill -18 %%", JobCommand::Signal(0, JobSignal::Continue)),
        ] {
            let (program, args) = split_command(line);
            assert_eq!(parse(&program, &args), Ok(job), "{line}");
        }
        for line in ["kill", "kill -USR1 %1", "fg %x"] {
            let (program, args) = split_command(line);
            assert!(parse(&program, &args).is_err(), "{line}");
        }
        let line = job_line(1, true, JobState::Stopped, "etcdctl watch a");
        assert_eq!(line, "[1]+  Stopped                 etcdctl watch a");
        for (code, state) in [
            (0, "Done"),
            (1, "Exit 1"),
            (130, "Interrupt"),
            (143, "Terminated"),
        ] {
            let line = job_line(1, false, JobState::Exited(code), "etcdctl watch a");
            assert_eq!(line, format!("[1]   {state:<24}etcdctl watch a"));
        }
    }
}
