//! Turns an author's script into a scenario, a slice at a time.

use super::{CaptionedRun, CaptionedTimeline, ScriptProblem, ScriptTimeline, Step};
use quorum_script::{Block, BlockRunner};
use quorum_words::tr;

/// An author's script that is being run.
pub struct ScriptLoader {
    pub(super) text: String,
    pub(super) runner: BlockRunner,
}

impl ScriptLoader {
    /// Parses `text`.
    ///
    /// # Errors
    /// Returns the first few problems.
    pub fn new(text: &str) -> Result<ScriptLoader, Vec<ScriptProblem>> {
        let block = Block::parse(text).map_err(|error| ScriptProblem::from_error(text, &error))?;
        let runner = BlockRunner::new(block).map_err(|error| {
            vec![ScriptProblem::new(
                "",
                0,
                &error.to_string(),
                tr!("block.fix-start"),
            )]
        })?;
        let text = text.to_owned();
        Ok(ScriptLoader { text, runner })
    }

    /// Runs the script until it has ended, or until `should_yield` returns `true`. Returns the run if it has ended.
    ///
    /// # Errors
    /// Returns the problem if a statement fails, or if the script runs for too long.
    pub fn advance(
        &mut self,
        should_yield: &mut dyn FnMut() -> bool,
    ) -> Result<Option<CaptionedRun>, ScriptProblem> {
        while !self.step()? {
            if should_yield() {
                return Ok(None);
            }
        }
        Ok(Some(self.captioned_run()))
    }

    /// Returns the run of a script that has ended.
    pub(super) fn captioned_run(&self) -> CaptionedRun {
        let steps = CaptionedTimeline::new(self.runner.outline(), &self.timeline(), &|it| {
            it.text(&self.text)
        });
        CaptionedRun::new(self.runner.session().clone(), steps)
    }

    /// Runs one statement or simulation event. Returns whether the script has ended.
    pub(super) fn step(&mut self) -> Result<bool, ScriptProblem> {
        let step = self.runner.step();
        step.map_err(|error| ScriptProblem::from_error(&self.text, &error).swap_remove(0))
    }

    /// Returns the statements so far.
    pub(super) fn timeline(&self) -> ScriptTimeline {
        let starts = self.runner.statement_starts().iter();
        ScriptTimeline {
            steps: starts
                .map(|it| Step {
                    line: it.line,
                    start: it.from,
                })
                .collect(),
            end: self.runner.session().position(),
        }
    }
}
