//! Transcripts: code blocks that are generated from a run.
//!
//! A transcript has one step for each action, or group of simultaneous actions. It comes in two forms:
//!
//! - The *readable* form is what an author would write: `elect` for each election, plain requests and round waits. It
//!   has the run's outcome, but not its timing.
//! - The *exact* form has the run's seed and exact waits, so it repeats the run itself. It is used if timing decides,
//!   as with a crash in the middle of a write, or if the readable form has another outcome.
//!
//! `replay` plays the run again and divides it into episodes, until the cluster has settled after the last action.
//! `progress` tells when that is, and whether an action interrupted something. `readable` and `exact` write the two
//! forms, with the help of `start_line`, `log_history`, `statements`, `links` and `literals`. `trial` plays each
//! candidate as a [`Block`](crate::Block), and `observer` supplies the outcomes that it compares.

mod exact;
mod links;
mod literals;
mod log_history;
mod observer;
mod progress;
mod readable;
mod replay;
mod start_line;
mod statements;
mod transcriber;
mod trial;

pub use transcriber::Transcriber;

use quorum_timeline::RecordedAction;

/// The statements of a code block that has the same leaders, request results and final values as a run.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Transcript {
    /// The statements before the first caption, beginning with `start`.
    pub setup: Vec<String>,
    /// The statements of each step. There is at least one step.
    pub steps: Vec<Vec<String>>,
    /// Whether the script uses the run's seed and exact waits.
    pub is_exact: bool,
}

/// The reason why a run has no transcript.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum TranscriptError {
    /// The first action that no statement can express, such as a console command or a transaction.
    Action(Box<RecordedAction>),
    /// The path of a [`WorldOptions`](quorum_cluster::WorldOptions) field that `start` can't express, such as
    /// `network.loss_ppm`.
    Option(&'static str),
    /// The script exceeds a code block's limits on lines, bytes or simulation events.
    TooLong,
    /// No script had the same outcome as the run.
    Differs,
}

impl Transcript {
    /// Returns the text of the code block. Steps without a caption are numbered.
    pub fn script(&self, captions: &[String]) -> String {
        let mut text = self.setup.join("\n");
        for (index, step) in self.steps.iter().enumerate() {
            let caption = captions.get(index).map_or("", |it| it.trim());
            text += "\n\n# ";
            if caption.is_empty() {
                text += &format!("Step {}", index + 1);
            }
            // A line break would turn the rest of the caption into a statement.
            text.extend(
                caption
                    .chars()
                    .map(|c| if c.is_control() { ' ' } else { c }),
            );
            text += "\n";
            text += &step.join("\n");
        }
        text + "\n"
    }
}
