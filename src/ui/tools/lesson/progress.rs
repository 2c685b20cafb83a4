//! The student's progress through the course, persisted in the browser.
//!
//! The format is a space-separated list with one entry per lesson: `leader-crashes:done`, or `leader-crashes:3` for a
//! lesson left at its third step. `start/course/progress.js` reads the same format.

use super::State;
use crate::ui::browser::load_local;
use crate::ui::storage::EntryList;
use std::fmt::{self, Display};

pub const PROGRESS_KEY: &str = "quorum.lessons";
pub const SCORES_KEY: &str = "quorum.scores";

impl State {
    /// Reads the progress and the scores from local storage, which other tabs may have changed. Without storage, the
    /// values in memory stay.
    pub fn load_stored_progress(&mut self) {
        if let Some(text) = load_local(PROGRESS_KEY) {
            self.progress = CourseProgress::from_text(&text);
        }
        if let Some(text) = load_local(SCORES_KEY) {
            self.scores = EntryList(text);
        }
    }
}

/// The student's progress in each lesson: its name, and the zero-based step reached or `None` if it is finished.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CourseProgress(Vec<(String, Option<usize>)>);

impl CourseProgress {
    /// Parses the stored progress. Malformed entries are ignored.
    pub fn from_text(text: &str) -> CourseProgress {
        let entries = text.split_ascii_whitespace().filter_map(|entry| {
            let (name, reached) = entry.rsplit_once(':')?;
            let step = match reached {
                "done" => None,
                step => Some(step.parse::<usize>().ok()?.checked_sub(1)?),
            };
            Some((name.to_owned(), step))
        });
        CourseProgress(entries.collect())
    }

    /// Returns the zero-based step at which to resume a lesson. A finished lesson starts again from step 0.
    pub fn resume_step(&self, name: &str) -> usize {
        let known = self.0.iter().find(|(other, _)| other == name);
        known.and_then(|(_, step)| *step).unwrap_or(0)
    }

    /// Records that the student has reached a step. A finished lesson stays finished.
    pub fn record_step(&mut self, name: &str, step: usize) {
        match self.0.iter_mut().find(|(other, _)| other == name) {
            Some((_, None)) => {}
            Some((_, before)) => *before = Some(step),
            None => self.0.push((name.to_owned(), Some(step))),
        }
    }

    pub fn mark_finished(&mut self, name: &str) {
        self.0.retain(|(other, _)| other != name);
        self.0.push((name.to_owned(), None));
    }
}

impl Display for CourseProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (name, step)) in self.0.iter().enumerate() {
            let space = if index > 0 { " " } else { "" };
            match step {
                None => write!(f, "{space}{name}:done")?,
                Some(step) => write!(f, "{space}{name}:{}", step + 1)?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_round_trips_through_text() {
        let mut progress = CourseProgress::default();
        progress.record_step("keys", 2);
        progress.record_step("one-member", 0);
        progress.mark_finished("keys");
        progress.record_step("keys", 1);
        assert_eq!(progress.to_string(), "one-member:1 keys:done");
        let again = CourseProgress::from_text(&progress.to_string());
        assert_eq!(again, progress);
        assert_eq!(again.resume_step("keys"), 0);
        assert_eq!(again.resume_step("other"), 0);
    }

    #[test]
    fn malformed_entries_are_ignored() {
        let progress = CourseProgress::from_text("keys:3 :: x:0 y:-1 z old-reads:done");
        assert_eq!(progress.resume_step("keys"), 2);
        assert_eq!(progress.to_string(), "keys:3 old-reads:done");
    }
}
