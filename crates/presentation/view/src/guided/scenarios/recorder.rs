//! Runs a script once, a little at a time, into a session and the position of each statement.

use super::{ScriptTimeline, Step};
use quorum_script::{Failure, Progress, Runner, Script, Statement, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The state of a script that is being recorded.
pub(super) struct Recorder {
    runner: Runner,
    pub session: Session,
    steps: Vec<Step>,
}

impl Recorder {
    pub fn new(script: Script) -> Result<Recorder, String> {
        Ok(Recorder {
            session: script.session(None).map_err(|error| error.to_string())?,
            runner: Runner::new(script),
            steps: Vec::new(),
        })
    }

    /// Runs one statement or simulation event. Returns whether the script has passed.
    pub fn step(&mut self) -> Result<bool, Box<Failure>> {
        match self.runner.next(&mut self.session, SimTime(u64::MAX)) {
            // Options such as `with paper` are statements on the line of `start`.
            Progress::Began { line } if line == self.runner.script().start.line => {}
            Progress::Began { line } if self.steps.last().is_none_or(|it| it.line != line) => {
                let from = self.session.position();
                self.steps.push(Step { line, from });
            }
            Progress::Finished(Verdict::Passed) => return Ok(true),
            Progress::Finished(Verdict::Failed(failure)) => return Err(failure),
            _ => {}
        }
        Ok(false)
    }

    /// Returns the statements that have finished, and the rest.
    pub fn split_statements(&self) -> (&[Statement], &[Statement]) {
        let statements = &self.runner.script().statements;
        statements.split_at(self.runner.statement_index())
    }

    /// Makes `start` a step if the script has no other statement. Returns whether it did.
    pub fn add_step_if_empty(&mut self) -> bool {
        let is_empty = self.steps.is_empty();
        if is_empty {
            let (line, from) = (self.line(), self.session.position());
            self.steps.push(Step { line, from });
        }
        is_empty
    }

    /// Returns the line of the latest statement.
    pub fn line(&self) -> usize {
        let start = self.runner.script().start.line;
        self.steps.last().map_or(start, |it| it.line)
    }

    /// Returns the statements so far, up to the playhead.
    pub fn timeline(&self) -> ScriptTimeline {
        ScriptTimeline {
            steps: self.steps.clone(),
            end: self.session.position(),
        }
    }
}
