//! Stores the run in the browser, so that the page continues where it was after a reload or a crash.
//!
//! There are three texts: the run's code, written after somebody has done something; the position in the run, written
//! again and again while it plays; and the code of the run before, which can be reopened. All are stored twice: for this tab,
//! so that two tabs do not overwrite each other, and for the next visit.

use crate::ui::browser::{load_session_or_local, now_ms, save_session_and_local};
use crate::ui::pages::{Page, SavedPosition, checksum};
use crate::words::tr;
use std::rc::Rc;

/// The storage keys of the run's code, of its position, and of the code of the run before.
const WORKBENCH_KEYS: [&str; 3] = ["quorum.run", "quorum.at", "quorum.before"];
/// The same for the run of a lesson, which must not overwrite one's own run.
const LESSON_KEYS: [&str; 3] = [
    "quorum.lesson.run",
    "quorum.lesson.at",
    "quorum.lesson.before",
];
/// The shortest time between two writes of the position, in milliseconds.
const POSITION_INTERVAL_MS: f64 = 500.0;
/// The pause between two writes of the run's code, as a multiple of the time that writing takes.
const WRITE_BACKOFF_FACTOR: f64 = 20.0;

/// Writes to the browser's storage whatever has changed.
#[derive(Default)]
pub struct Autosave {
    storage_keys: [&'static str; 3],
    /// The number of the run that was written last, and how often it had been edited.
    saved_version: Option<(u64, u64)>,
    previous_run: Option<Rc<str>>,
    run_checksum: String,
    position: Option<SavedPosition>,
    run_due_ms: f64,
    position_due_ms: f64,
    is_storage_full: bool,
}

impl Autosave {
    /// `is_lesson`: whether to store the run of a lesson, and not one's own run.
    pub fn new(is_lesson: bool) -> Autosave {
        Autosave {
            storage_keys: if is_lesson {
                LESSON_KEYS
            } else {
                WORKBENCH_KEYS
            },
            ..Autosave::default()
        }
    }

    /// Reads the stored run: its code, and its position.
    pub fn load(&self) -> Option<(String, Option<SavedPosition>)> {
        let run = load_session_or_local(self.storage_keys[0])?;
        let position = load_session_or_local(self.storage_keys[1])
            .and_then(|text| SavedPosition::from_text(&text));
        Some((run, position))
    }

    /// Reads the code of the run that could be reopened.
    pub fn load_previous(&self) -> Option<String> {
        load_session_or_local(self.storage_keys[2])
    }

    /// Whether somebody has done something that is not stored yet.
    pub fn is_dirty(&self, page: &Page) -> bool {
        self.saved_version != Some((page.player.generation, page.player.session.edits()))
    }

    /// Stores what has changed since the last time, unless that was too recent. `force`: stores it in any case. Returns
    /// after how many milliseconds to call it again, if there is more to store.
    pub fn save(&mut self, page: &mut Page, force: bool) -> Option<u32> {
        let time = now_ms();
        if self.is_dirty(page) {
            if time < self.run_due_ms && !force {
                return Some((self.run_due_ms - time) as u32 + 1);
            }
            self.write_run(page, time);
        }
        let position = SavedPosition::capture(page, &self.run_checksum);
        if self.position.as_ref() == Some(&position) {
            return None;
        }
        if time < self.position_due_ms && !force {
            return Some((self.position_due_ms - time) as u32 + 1);
        }
        self.position_due_ms = time + POSITION_INTERVAL_MS;
        save_session_and_local(self.storage_keys[1], &position.to_text());
        self.position = Some(position);
        None
    }

    /// Stores the run before, if it is another one than the last time. Returns `false` if it does not fit.
    fn write_previous(&mut self, page: &Page) -> bool {
        let previous = page.tools.share.previous_run();
        if self.previous_run.as_ref() == previous {
            return true;
        }
        let fits = previous.is_none_or(|code| save_session_and_local(self.storage_keys[2], code));
        if fits {
            self.previous_run = previous.cloned();
        }
        fits
    }

    fn write_run(&mut self, page: &mut Page, time: f64) {
        self.saved_version = Some((page.player.generation, page.player.session.edits()));
        let code = page.player.session.save().to_base64url();
        // It takes the place of the run before, which has to be stored by then.
        let fits = self.write_previous(page) && save_session_and_local(self.storage_keys[0], &code);
        if !fits && !self.is_storage_full {
            page.player.status = Some(tr!("recording.full").to_owned());
        }
        self.is_storage_full = !fits;
        self.run_checksum = checksum(&code).to_owned();
        // The position has to be written again, with the checksum of the new code.
        self.position = None;
        self.position_due_ms = 0.0;
        let done = now_ms();
        self.run_due_ms = done + (done - time) * WRITE_BACKOFF_FACTOR;
    }
}
