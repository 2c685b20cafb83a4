//! Turns an author's script into a scenario, within limits that keep the host page responsive.

use super::outline::comment_text;
use super::recorder::Recorder;
use super::step_end::{StepEnd, is_wait};
use super::{CaptionedRun, Outline, ScriptProblem};
use quorum_cluster::OperationId;
use quorum_script::{Script, StatementKind};
use quorum_words::tr;

/// The number of statements and simulation events after which a script is stopped. Five idle members take about ten minutes.
const MAX_STEPS: u32 = 200_000;
/// The limits of a script's text, which is parsed and checked in one go.
const MAX_LINES: usize = 1_000;
const MAX_BYTES: usize = 100_000;
/// The limit of all values that `put KEY bytes N` generates.
const MAX_FILLER_BYTES: usize = 20_000_000;

/// Parses a code block. It always runs in the edition that it names, or else in the current one.
///
/// # Errors
/// Returns the first few problems.
pub fn parse_block(text: &str) -> Result<Script, Vec<ScriptProblem>> {
    if text.len() > MAX_BYTES || text.lines().count() > MAX_LINES {
        let fix = tr!("block.fix-size", lines = MAX_LINES, kb = MAX_BYTES / 1_000);
        return Err(vec![ScriptProblem::new(
            "",
            0,
            tr!("block.too-large"),
            &fix,
        )]);
    }
    let words = || text.split_whitespace();
    let fillers = words().zip(words().skip(1)).filter(|it| it.0 == "bytes");
    let lengths = fillers.filter_map(|it| it.1.parse().ok());
    if lengths.fold(0, usize::saturating_add) > MAX_FILLER_BYTES {
        let fix = tr!("block.fix-filler", mb = MAX_FILLER_BYTES / 1_000_000);
        return Err(vec![ScriptProblem::new(
            "",
            0,
            tr!("block.too-large"),
            &fix,
        )]);
    }
    Script::parse_block(text).map_err(|errors| ScriptProblem::from_errors(text, &errors))
}

/// An author's script that is being run, a few steps at a time.
#[non_exhaustive]
pub struct ScriptLoader {
    text: String,
    recorder: Recorder,
    /// The wait that comes before the next statement, or after the last.
    step_end: Option<StepEnd>,
    /// The latest request that a `wait` has followed. The script itself decides how far such a request gets in its step.
    awaited: Option<OperationId>,
    has_passed: bool,
    steps: u32,
}

impl ScriptLoader {
    /// Parses `text`.
    ///
    /// # Errors
    /// Returns the first few problems.
    pub fn new(text: &str) -> Result<ScriptLoader, Vec<ScriptProblem>> {
        let recorder = Recorder::new(parse_block(text)?)
            .map_err(|error| vec![ScriptProblem::new("", 0, &error, tr!("block.fix-start"))])?;
        Ok(ScriptLoader {
            text: text.to_owned(),
            recorder,
            step_end: None,
            awaited: None,
            has_passed: false,
            steps: 0,
        })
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
        let outline = Outline::new(&self.text, &self.recorder.timeline(), &|_, text| text);
        Ok(Some(CaptionedRun::new(
            self.recorder.session.clone(),
            outline,
        )))
    }

    fn step(&mut self) -> Result<bool, ScriptProblem> {
        self.steps += 1;
        if self.steps > MAX_STEPS {
            let (cause, fix) = (tr!("block.too-long"), tr!("block.fix-long"));
            let line = self.recorder.line();
            return Err(ScriptProblem::new(&self.text, line, cause, fix));
        }
        if let Some(step_end) = self.step_end.take() {
            self.step_end = step_end.step(&mut self.recorder.session);
            return Ok(false);
        }
        if self.has_passed {
            return Ok(true);
        }
        let finished = self.recorder.split_statements().0.len();
        let has_passed = self.recorder.step();
        self.has_passed = has_passed.map_err(|it| ScriptProblem::from_failure(&self.text, &it))?;
        if self.has_passed && self.recorder.add_step_if_empty() {
            self.step_end = Some(StepEnd::after_election(&self.recorder.session));
        } else if self.has_passed {
            self.step_end = StepEnd::after_requests(&self.recorder.session, None);
        } else if self.recorder.split_statements().0.len() > finished {
            self.after_statement();
        }
        Ok(false)
    }

    /// Makes a caption wait for the requests above it, unless the script waits for them before or right after it.
    fn after_statement(&mut self) {
        let session = &self.recorder.session;
        let ([.., last], rest @ [next, ..]) = self.recorder.split_statements() else {
            return;
        };
        if is_wait(last) {
            self.awaited = session.operations().last().map(|it| it.id);
        }
        let mut lines_between = self.text.lines().take(next.line - 1).skip(last.line);
        let mut acting = rest.iter().filter(|it| {
            !matches!(
                it.kind,
                StatementKind::Expect(_) | StatementKind::Let { .. }
            )
        });
        if lines_between.any(|it| comment_text(it).is_some()) && !acting.next().is_some_and(is_wait)
        {
            self.step_end = StepEnd::after_requests(session, self.awaited);
        }
    }
}
