//! Stores the run in the browser, so that the page continues where it was after a reload or a crash.
//!
//! There are three texts: the run's code, written after somebody has done something; the position in the run, written
//! again and again while it plays; and the code of the run before, which can be reopened. All are stored twice: for this tab,
//! so that two tabs do not overwrite each other, and for the next visit.

use crate::ui::browser::{now_ms, recall_here, remember_here};
use crate::ui::pages::{Page, SavedPosition, checksum};
use crate::words::tr;
use std::rc::Rc;

/// The storage keys of the run's code, of its position, and of the code of the run before.
const OWN: [&str; 3] = ["quorum.run", "quorum.at", "quorum.before"];
/// The same for the run of a lesson, which must not overwrite one's own run.
const OF_LESSON: [&str; 3] = [
    "quorum.lesson.run",
    "quorum.lesson.at",
    "quorum.lesson.before",
];
/// The shortest time between two writes of the position, in milliseconds.
const AT_PAUSE_MS: f64 = 500.0;
/// The pause between two writes of the run's code, as a multiple of the time that writing takes.
const EFFORT: f64 = 20.0;

/// Writes to the browser's storage whatever has changed.
#[derive(Default)]
pub struct Autosave {
    names: [&'static str; 3],
    /// The number of the run that was written last, and how often it had been edited.
    run: Option<(u64, u64)>,
    before: Option<Rc<str>>,
    code: String,
    at: Option<SavedPosition>,
    next_run_ms: f64,
    next_at_ms: f64,
    full: bool,
}

impl Autosave {
    /// `of_lesson`: whether to store the run of a lesson, and not one's own run.
    pub fn new(of_lesson: bool) -> Autosave {
        Autosave {
            names: if of_lesson { OF_LESSON } else { OWN },
            ..Autosave::default()
        }
    }

    /// Reads the stored run: its code, and its position.
    pub fn recall(&self) -> Option<(String, Option<SavedPosition>)> {
        let run = recall_here(self.names[0])?;
        let at = recall_here(self.names[1]).and_then(|text| SavedPosition::from_text(&text));
        Some((run, at))
    }

    /// Reads the code of the run that could be reopened.
    pub fn recall_before(&self) -> Option<String> {
        recall_here(self.names[2])
    }

    /// Whether somebody has done something that is not stored yet.
    pub fn is_behind(&self, page: &Page) -> bool {
        self.run != Some((page.run.number, page.run.session.edits()))
    }

    /// Stores what has changed since the last time, unless that was too recent. `now`: stores it in any case. Returns
    /// after how many milliseconds to call it again, if there is more to store.
    pub fn save(&mut self, page: &mut Page, now: bool) -> Option<u32> {
        let time = now_ms();
        if self.is_behind(page) {
            if time < self.next_run_ms && !now {
                return Some((self.next_run_ms - time) as u32 + 1);
            }
            self.write_run(page, time);
        }
        let at = SavedPosition::of(page, &self.code);
        if self.at.as_ref() == Some(&at) {
            return None;
        }
        if time < self.next_at_ms && !now {
            return Some((self.next_at_ms - time) as u32 + 1);
        }
        self.next_at_ms = time + AT_PAUSE_MS;
        remember_here(self.names[1], &at.to_text());
        self.at = Some(at);
        None
    }

    /// Stores the run before, if it is another one than the last time. Returns `false` if it does not fit.
    fn write_before(&mut self, page: &Page) -> bool {
        let before = page.tools.share.before();
        if self.before.as_ref() == before {
            return true;
        }
        let fits = before.is_none_or(|code| remember_here(self.names[2], code));
        if fits {
            self.before = before.cloned();
        }
        fits
    }

    fn write_run(&mut self, page: &mut Page, time: f64) {
        self.run = Some((page.run.number, page.run.session.edits()));
        let code = page.run.session.save().to_base64url();
        // It takes the place of the run before, which has to be stored by then.
        let fits = self.write_before(page) && remember_here(self.names[0], &code);
        if !fits && !self.full {
            page.run.status = Some(tr!("recording.full").to_owned());
        }
        self.full = !fits;
        self.code = checksum(&code).to_owned();
        // The position has to be written again, with the checksum of the new code.
        self.at = None;
        self.next_at_ms = 0.0;
        let done = now_ms();
        self.next_run_ms = done + (done - time) * EFFORT;
    }
}
