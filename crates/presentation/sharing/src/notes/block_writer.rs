//! *Copy as code block*: the script of a run, with each step's outcome as its caption.

use quorum_script::{Block, Outline, SCENARIOS, Transcriber, Transcript, TranscriptError};
use quorum_timeline::Session;
use quorum_view::Names;
use quorum_view::playground_setup::is_setup_write;
use quorum_view::scenarios::{BlockReview, PaperOpening, Reviewer, translated};
use quorum_words::tr;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WrittenBlock {
    pub script: String,
    /// Whether the script needs the run's seed and exact waits.
    pub is_exact: bool,
}

/// A run that is being turned into a code block, a slice at a time.
pub struct BlockWriter {
    transcriber: Transcriber,
    /// The statements, while they are played for their outcomes.
    reviewing: Option<(Transcript, Reviewer)>,
    names: Names,
    /// Whether the first step is the write that the playground has sent before it opened.
    has_setup_write: bool,
}

impl BlockWriter {
    pub fn new(session: &Session) -> BlockWriter {
        BlockWriter {
            transcriber: Transcriber::new(session),
            reviewing: None,
            names: Names::from_world(session.branch_world()),
            has_setup_write: has_setup_write(session),
        }
    }

    /// Works until `should_yield` returns `true`, and then returns `None`. Otherwise returns the block, or a message that
    /// says why the run has none.
    pub fn advance(
        &mut self,
        should_yield: &mut dyn FnMut() -> bool,
    ) -> Option<Result<WrittenBlock, String>> {
        if self.reviewing.is_none() {
            let mut transcript = match self.transcriber.advance(should_yield)? {
                Ok(transcript) => transcript,
                Err(error) => return Some(Err(self.describe(&error))),
            };
            // The setup ends as a step does, so this doesn't change the run.
            if self.has_setup_write && transcript.steps.len() > 1 {
                transcript.setup.append(&mut transcript.steps.remove(0));
            }
            let Ok(reviewer) = Reviewer::new(&transcript.script(&[])) else {
                return Some(Err(self.describe(&TranscriptError::TooLong)));
            };
            self.reviewing = Some((transcript, reviewer));
        }
        let (transcript, reviewer) = self.reviewing.as_mut()?;
        let script = transcript.script(&captions(&reviewer.advance(should_yield)?));
        let is_exact = transcript.is_exact;
        // The captions count towards the size of a block.
        Some(match Block::parse(&script) {
            Ok(_) => Ok(WrittenBlock { script, is_exact }),
            Err(_) => Err(self.describe(&TranscriptError::TooLong)),
        })
    }

    fn describe(&self, error: &TranscriptError) -> String {
        match error {
            TranscriptError::Action(recorded) => tr!(
                "code-block.no-statement",
                time = recorded.time,
                action = self.names.capitalized_action_text(&recorded.action)
            ),
            TranscriptError::Option(name) => tr!("code-block.no-option", name = name),
            TranscriptError::TooLong => tr!("code-block.too-long").to_owned(),
            _ => tr!("code-block.differs").to_owned(),
        }
    }
}

fn has_setup_write(session: &Session) -> bool {
    let recording = session.recording();
    let first = session.branch_operations().iter().next();
    first.is_some_and(|write| {
        let actions = recording.actions_after_setup().iter();
        is_setup_write(session, write) && actions.filter(|it| it.time <= write.called).count() == 1
    })
}

fn captions(review: &BlockReview) -> Vec<String> {
    let steps = review.steps.iter().filter(|it| it.number > 0);
    // A caption is plain text.
    steps.map(|it| it.outcome.replace('`', "")).collect()
}

/// Returns the script of a built-in scenario as the app shows it: in the UI language, and in its view.
pub fn built_in_script(name: &str) -> Option<String> {
    let scenario = SCENARIOS.iter().find(|it| it.name == name)?;
    let outline = Outline::of_valid_script(scenario.script);
    let shows_logs = PaperOpening::of(scenario).is_some_and(|it| it.shows_logs);
    let mut script = String::new();
    for (line, number) in scenario.script.lines().zip(1..) {
        match outline.comments().find(|it| it.line == number) {
            Some(comment) => script.extend(["# ", translated(scenario, comment).trim()]),
            None => script += line,
        }
        script.push('\n');
        if shows_logs && outline.statement_lines.first() == Some(&number) {
            script += "view logs\n";
        }
    }
    Some(script)
}
