//! Saves the run in the slot of the current route, and reports a run that it replaces there.

use super::Page;
use crate::ui::player::ViewId;
use crate::ui::storage::{RunActions, RunSlot, RunStore, StoredRun};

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
    has_reported_failure: bool,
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

    /// Returns whether the route's run outlasts the document.
    pub(super) fn has_persistent_slot(&self) -> bool {
        !self.is_framed && self.player.policy.storage != Some(RunSlot::Transient)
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
                self.tools.recent_runs.replaced = Some(stored);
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

    /// Writes the whole run, which `is_edited` unless it has just been opened. Returns whether to re-render.
    fn write_run(&mut self, slot: RunSlot, is_edited: bool) -> bool {
        let (code, state) = self.route.encode_run(self, None);
        let run = StoredRun {
            slot,
            code,
            state,
            has_user_actions: self.has_user_actions(),
        };
        let (runs, notices) = (&mut self.runs, &mut *self.tools.recent_runs);
        runs.saved_edits = self.player.session.edits();
        let Some(actions) = run.actions() else {
            // The run exceeds the limits of a recording. Its last version stays.
            notices.shows_storage_warning |=
                !std::mem::replace(&mut runs.has_reported_failure, true);
            return true;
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
        let has_failed = runs.store.has_failed();
        let has_changed =
            std::mem::replace(&mut runs.has_reported_failure, has_failed) != has_failed;
        if has_changed {
            notices.shows_storage_warning = has_failed;
        }
        let has_notice = has_changed || replaced.is_some();
        notices.replaced = replaced.or(notices.replaced.take());
        let is_listed = self.layout.is_open(ViewId::Share);
        if is_listed {
            self.list_recent_runs();
        }
        has_notice || is_listed
    }

    pub(super) fn list_recent_runs(&mut self) {
        let current = self.runs.last_saved.as_ref().map(|it| &it.1);
        self.tools
            .recent_runs
            .set_runs(self.runs.store.recent(), current);
    }
}
