//! Lessons about a cluster. In each step the learner reads, predicts, watches or tries something.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! A lesson is a Markdown file for each language, with the story of its run in the script language (`docs/lessons.md`
//! is the manual). This crate reads lessons, plays them and guides learners through them. It depends on no browser and
//! no clock.
//!
//! # The parts
//! - `lesson`, `text`, `mark`: the content of a lesson, as typed values.
//! - `markdown` and `parser`: turn a file into those values, or into a list of errors like those of
//!   [`script`](quorum_script), with places in the Markdown file.
//! - `afterword`: the text below the story of a step.
//! - `passages`: all prose of each step, for finding glossary terms.
//! - `guide`: where a learner is, and where each button leads. `watch` sees when a task is done.
//! - `decision`: a question that a learner answers as one member. A wrong answer is played without a rule of Raft.
//! - `proof`: a run that proves that somebody has done a task. `earlier` has the puzzles as they were.
//! - `homework`: all proofs of a learner in one link, with the explanations that the lesson asks for (`explanation`).
//! - `puzzle`: tasks that count the moves. `search` looks for a shorter way, and `trial` plays the way of the lesson at
//!   many moments.
//! - `handout`: a link that holds a whole lesson.
//! - `from_script`: turns a script into a lesson.
//! - `package`: lessons for a learning platform.
//! - `check`: whether a lesson can be played, and its tasks can be done. `sight`: whether learners can see what the text
//!   refers to.
//!
//! # One run, many ways
//! The lesson's run is a branch of a session, played to its end before the first step is shown. Learners who watch move
//! along it. Learners who act get a branch of their own, so the next step stays where it was.
//!
//! A step with its own cluster, and an answer without a rule, have other options, so they are other sessions. The guide
//! puts them in the place of the one that it is given.

mod check;
mod decision;
mod deprecated;
mod epilogue;
mod explanation;
mod flakiness;
mod from_script;
mod goal_tracker;
mod guide;
mod highlight;
mod homework;
mod legacy_puzzles;
mod lesson;
mod lint;
mod markdown;
mod parser;
mod play;
mod prose;
mod puzzle;
mod scorm;
mod shared_lesson;
mod solution_search;
mod source;
mod submission;
mod text;
mod visibility;

pub use check::{check, check_file, compare_decisions, compare_translation};
pub use decision::{PlayedDecision, morals};
pub use deprecated::*;
pub use epilogue::step_epilogues;
pub use explanation::{compare_explanations, explain_prompts};
pub use flakiness::find_flaky_puzzles;
pub use from_script::{from_script, is_script};
pub use guide::{ForwardLabel, Guide, GuideEvent, HelpOutcome, StepPhase};
pub use highlight::{HighlightTarget, UiPart};
pub use homework::{Homework, MAX_EXPLANATION_CHARS};
pub use lesson::{Choice, Goal, Lesson, Moral, Question, Step, Task};
pub use lint::Lint;
pub use parser::{MAX_HIGHLIGHTS, MAX_LESSON_BYTES};
pub use play::{
    Highlight, HighlightedText, PlayedLesson, PlayedStep, play, play_with_edition_fallback,
};
pub use prose::{StepProse, extract_prose};
pub use puzzle::{compare_puzzles, puzzle_flags};
pub use scorm::{PackagedLesson, SCORM_ASSETS, build_scorm_package};
pub use shared_lesson::{LessonLinkError, SharedLesson};
pub use solution_search::{ShorterSolution, find_shorter_solution};
pub use submission::{Grade, Submission, SubmissionError, escape_spreadsheet_cell};
pub use text::{Block, Link, StyledSpan, Text};

#[cfg(test)]
mod tests;
