//! Saves the run in the slot of the current route, and reports a run that it replaces there.

use super::Page;
use crate::ui::storage::{RunActions, RunSlot, RunStore, StoredRun};
use crate::words::{Key, key};

/// The state of the current run in storage.
#[derive(Default)]
pub(super) struct RunKeeper {
    pub store: RunStore,
    /// The slot and the generation of the run that is being saved.
    claim: Option<(RunSlot, u64)>,
    /// The generation of the last run in which the user has acted.
    pub user_generation: Option<u64>,
    /// The generation of the run that the URL alone would give again.
    pub initial_generation: u64,
    /// `Session::edits` at the last save.
    saved_edits: u64,
    last_saved: Option<(StoredRun, RunActions)>,
    /// The stored run that is being replayed.
    pub opening: Option<StoredRun>,
    /// The reason why the last write failed, if it did.
    failure: Option<Key>,
}

impl Page {
    pub(super) fn has_user_actions(&self) -> bool {
        self.runs.user_generation == Some(self.player.run_generation())
    }

    /// Returns whether this is the run with which the app started, and the user hasn't acted in it.
    pub(super) fn is_initial_run(&self) -> bool {
        self.player.run_generation() == self.runs.initial_generation && !self.has_user_actions()
    }

    /// Returns the slot in which the current run was last saved.
    pub(super) fn claimed_slot(&self) -> Option<RunSlot> {
        let (slot, generation) = self.runs.claim?;
        (generation == self.player.run_generation()).then_some(slot)
    }

    /// Returns the current route's slot, if the current run belongs there.
    fn active_slot(&self) -> Option<RunSlot> {
        self.claimed_slot()
            .filter(|it| self.player.policy.storage == Some(*it))
    }

    /// Returns whether a reload depends on storage alone. An iframe gets its first URL again when its host page reloads.
    pub(super) fn resumes_from_storage(&self) -> bool {
        !self.is_framed && self.player.policy.storage != Some(RunSlot::Transient)
    }

    pub(crate) fn is_persistent(&self, slot: RunSlot) -> bool {
        self.runs.store.is_persistent(slot)
    }

    pub(crate) fn has_unsaved_actions(&self) -> bool {
        self.active_slot().is_some() && self.runs.saved_edits != self.player.session.edits()
    }

    /// Gives the route's slot to the current run, if either has changed. Returns whether it did.
    pub(super) fn claim_slot(&mut self) -> bool {
        let Some(slot) = self
            .player
            .policy
            .storage
            .filter(|_| self.active_slot().is_none())
        else {
            return false;
        };
        let generation = self.player.run_generation();
        (self.runs.claim, self.runs.last_saved) = (Some((slot, generation)), None);
        self.runs.saved_edits = self.player.session.edits();
        let stored = self.runs.store.load(slot).filter(|it| it.has_user_actions);
        if self.is_initial_run() {
            if !self.route.saves_initial_run() {
                return true;
            }
            // The user has cancelled the opening of that run, or of a link.
            if let Some(stored) = stored {
                self.runs.store.keep(&stored);
                self.tools.recent_runs.offer = Some((stored, key!("recent.kept")));
                return true;
            }
        }
        // A lesson resumes its run by itself.
        if stored
            .and_then(|it| it.actions())
            .is_some_and(|it| RunActions::new(self.player.session.save()).contains(&it))
        {
            self.runs.user_generation = Some(generation);
        }
        self.write_run(slot, false);
        true
    }

    /// Saves the run's actions and its playback state, as far as they have changed. Returns whether to re-render.
    pub(crate) fn save_run(&mut self) -> bool {
        let Some(slot) = self.active_slot() else {
            return false;
        };
        if self.has_unsaved_actions() {
            return self.write_run(slot, true);
        }
        if let Some((last, actions)) = self.runs.last_saved.take() {
            let (code, state) = self.route.encode_run(self, Some(&last.code));
            let run = StoredRun {
                code,
                state,
                ..last
            };
            if run != last {
                self.runs.store.save_state(&run, &last.code);
            }
            self.runs.last_saved = Some((run, actions));
        }
        false
    }

    /// Saves the run before it leaves the screen, so that *Recent runs* has its last moment too.
    pub(crate) fn save_before_leaving(&mut self) {
        self.save_run();
        if let Some((run, _)) = &self.runs.last_saved
            && run.has_user_actions
            && self.active_slot().is_some()
        {
            self.runs.store.update_recent(run);
        }
    }

    /// Writes unsaved actions over the run's last saved version, for a caller that can't change the page.
    pub(crate) fn flush_actions(&self) {
        if let Some((last, _)) = &self.runs.last_saved
            && self.has_unsaved_actions()
            && let run = self.to_stored_run(last.slot)
            && run.actions().is_some()
        {
            self.runs.store.save_state(&run, &last.code);
        }
    }

    fn to_stored_run(&self, slot: RunSlot) -> StoredRun {
        let (code, state) = self.route.encode_run(self, None);
        StoredRun {
            slot,
            code,
            state,
            has_user_actions: self.has_user_actions(),
        }
    }

    /// Writes the whole run, which `is_edited` unless it has just been opened. Returns whether to re-render.
    fn write_run(&mut self, slot: RunSlot, is_edited: bool) -> bool {
        let run = self.to_stored_run(slot);
        let runs = &mut self.runs;
        runs.saved_edits = self.player.session.edits();
        let Some(actions) = run.actions() else {
            // The run exceeds the limits of a recording. Its last version stays, with the playhead that belongs to it.
            runs.last_saved = None;
            return self.set_save_failure(Some(key!("recent.too-large")));
        };
        let (last, before) = runs.last_saved.take().unzip();
        let replaced = runs
            .store
            .save(&run, &actions, last.as_ref().map(|it| &it.code[..]));
        if is_edited
            && run.has_user_actions
            && before.as_ref().is_none_or(|it| !it.is_same(&actions))
        {
            runs.store.record_action(&run, &actions, before.as_ref());
        }
        runs.last_saved = Some((run, actions));
        // An embedded lesson has no *Share*, and no way back from the workbench, to which *Reopen* leads.
        let (warning, replaced) = match (slot, self.is_framed) {
            (RunSlot::Lesson, true) => (key!("recent.not-stored"), None),
            _ => (key!("recording.full"), replaced),
        };
        let failure = runs.store.has_failed().then_some(warning);
        let has_notice = self.set_save_failure(failure) || replaced.is_some();
        if let Some(run) = replaced {
            self.tools.recent_runs.offer = Some((run, key!("recent.replaced")));
        }
        let is_listed = self.layout.is_sharing();
        if is_listed {
            self.list_recent_runs();
        }
        has_notice || is_listed
    }

    /// Shows or removes the warning if `failure` differs from that of the last write. Returns whether it does.
    fn set_save_failure(&mut self, failure: Option<Key>) -> bool {
        let has_changed = std::mem::replace(&mut self.runs.failure, failure) != failure;
        if has_changed {
            self.tools.recent_runs.warning = failure;
        }
        has_changed
    }

    pub(super) fn list_recent_runs(&mut self) {
        let current = self.runs.last_saved.as_ref().map(|it| &it.1);
        self.tools
            .recent_runs
            .set_runs(self.runs.store.recent(), current);
    }
}
