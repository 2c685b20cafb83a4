//! Autosaves the simulation run to browser storage, so that the app resumes after a reload or a crash.
//!
//! Each value goes to session storage, so that tabs don't overwrite each other, and to local storage for later visits.

use crate::ui::browser::{load_session_or_local, now_ms, save_session_and_local};
use crate::ui::pages::{Page, SavedPosition, run_checksum};
use crate::words::tr;
use std::rc::Rc;

/// The browser storage keys for one autosaved run.
#[derive(Default)]
struct StorageKeys {
    /// The key of the encoded run, which is written after each user action.
    run: &'static str,
    /// The key of the playhead position, which is written repeatedly during playback.
    position: &'static str,
    /// The key of the previous simulation run, which is kept so that the user can reopen it after starting a new one.
    previous_run: &'static str,
}

const WORKBENCH_KEYS: StorageKeys = StorageKeys {
    run: "quorum.run",
    position: "quorum.at",
    previous_run: "quorum.before",
};
/// The storage keys for a lesson's simulation run. They are separate so that a lesson doesn't overwrite the user's own
/// run.
const LESSON_KEYS: StorageKeys = StorageKeys {
    run: "quorum.lesson.run",
    position: "quorum.lesson.at",
    previous_run: "quorum.lesson.before",
};
/// The minimum time between two writes of the playhead position.
const POSITION_SAVE_INTERVAL_MS: f64 = 500.0;
/// The minimum time between two writes of the encoded run, as a multiple of the last write's duration.
const WRITE_BACKOFF_FACTOR: f64 = 20.0;

/// Throttled writer of the simulation run and the playhead position to browser storage.
#[derive(Default)]
pub struct Autosave {
    keys: StorageKeys,
    /// The version of the last saved run: `(Player::run_generation, number of edits)`. The generation increases
    /// whenever another run replaces the current one.
    saved_version: Option<(u64, u64)>,
    previous_run: Option<Rc<str>>,
    run_checksum: String,
    last_saved_position: Option<SavedPosition>,
    next_run_save_ms: f64,
    next_position_save_ms: f64,
    is_storage_full: bool,
}

impl Autosave {
    /// Creates an autosaver. `is_lesson` selects the storage keys: those for a lesson's run, or those for the user's
    /// own.
    pub fn new(is_lesson: bool) -> Autosave {
        Autosave {
            keys: if is_lesson {
                LESSON_KEYS
            } else {
                WORKBENCH_KEYS
            },
            ..Autosave::default()
        }
    }

    /// Loads the encoded run and its playhead position from browser storage.
    pub fn load(&self) -> Option<(String, Option<SavedPosition>)> {
        let run = load_session_or_local(self.keys.run)?;
        let text = load_session_or_local(self.keys.position);
        Some((run, text.and_then(|text| SavedPosition::from_text(&text))))
    }

    /// Loads the encoded simulation run that the current run replaced, so that the user can reopen it.
    pub fn load_previous(&self) -> Option<String> {
        load_session_or_local(self.keys.previous_run)
    }

    /// Returns whether the run was edited or replaced since it was last saved.
    pub fn is_dirty(&self, page: &Page) -> bool {
        self.saved_version != Some((page.player.run_generation, page.player.session.edits()))
    }

    /// Saves the simulation run and the playhead position if they have changed. Writes are throttled unless `force` is
    /// set. If a write was postponed, returns the milliseconds to wait before calling again.
    pub fn save(&mut self, page: &mut Page, force: bool) -> Option<u32> {
        let time = now_ms();
        if self.is_dirty(page) {
            if time < self.next_run_save_ms && !force {
                return Some((self.next_run_save_ms - time) as u32 + 1);
            }
            self.write_run(page, time);
        }
        let position = SavedPosition::capture(page, &self.run_checksum);
        if self.last_saved_position.as_ref() == Some(&position) {
            return None;
        }
        if time < self.next_position_save_ms && !force {
            return Some((self.next_position_save_ms - time) as u32 + 1);
        }
        self.next_position_save_ms = time + POSITION_SAVE_INTERVAL_MS;
        save_session_and_local(self.keys.position, &position.to_text());
        self.last_saved_position = Some(position);
        None
    }

    /// Saves the run that preceded the current one, unless it is already saved. Returns `false` if storage is full.
    fn write_previous(&mut self, page: &Page) -> bool {
        let previous = page.tools.share.previous_run();
        if self.previous_run.as_ref() == previous {
            return true;
        }
        let fits = previous.is_none_or(|code| save_session_and_local(self.keys.previous_run, code));
        if fits {
            self.previous_run = previous.cloned();
        }
        fits
    }

    fn write_run(&mut self, page: &mut Page, time: f64) {
        self.saved_version = Some((page.player.run_generation, page.player.session.edits()));
        let code = page.player.session.save().to_base64url();
        // This overwrites the previous run, so that must be saved under its own key first.
        let fits = self.write_previous(page) && save_session_and_local(self.keys.run, &code);
        if !fits && !self.is_storage_full {
            page.player.status = Some(tr!("recording.full").to_owned());
        }
        self.is_storage_full = !fits;
        self.run_checksum = run_checksum(&code).to_owned();
        // The position must be written again, with the new run's checksum.
        self.last_saved_position = None;
        self.next_position_save_ms = 0.0;
        let done = now_ms();
        self.next_run_save_ms = done + (done - time) * WRITE_BACKOFF_FACTOR;
    }
}
