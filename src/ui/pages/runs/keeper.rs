//! [`RunKeeper`]: saves the run in the slot of the current route, and reports a run that it replaces there.

use super::limits::SavePoint;
use crate::ui::player::Player;
use crate::ui::storage::{LessonOrigin, RunActions, RunSlot, RunStore, StoredConsole, StoredRun};
use quorum_words::{Key, key};

/// The run on screen.
pub(crate) trait ShownRun {
    /// Returns the run's player, whose policy names the route's slot.
    fn player(&self) -> &Player;

    /// Returns the encoded run and its playback state. `last_code` is the last result, if there was no action since.
    fn encode(&self, last_code: Option<&str>) -> (String, String);

    /// Returns the place in the open lesson, if there is one.
    fn origin(&self) -> Option<LessonOrigin>;

    fn console(&self) -> StoredConsole;
}

/// The consequences of a save that the user must see.
#[derive(Default)]
pub(crate) struct SaveReport {
    /// One of the user's runs that has left its slot, and the sentence about it.
    pub reopen_offer: Option<(StoredRun, Key)>,
    /// Whether [`RunKeeper::warning`] has changed.
    pub has_new_warning: bool,
    /// Whether the whole run was written, which may have changed [`RunKeeper::recent`].
    pub has_written: bool,
    /// The last version that was saved, if the run has outgrown the limits of a recording since.
    pub last_within_limits: Option<SavePoint>,
}

/// The state of the current run in storage. It tells runs apart by [`Player::run_generation`].
#[derive(Default)]
pub(crate) struct RunKeeper {
    store: RunStore,
    /// Whether the app is in an iframe.
    is_framed: bool,
    /// The slot and the generation of the run that is being saved.
    claim: Option<(RunSlot, u64)>,
    /// The generation of the last run in which the user has acted.
    user_generation: Option<u64>,
    /// The generation of the run that the URL alone would give again.
    initial_generation: u64,
    /// `Session::edits` at the last save.
    saved_edits: u64,
    last_saved: Option<(StoredRun, RunActions)>,
    save_point: Option<SavePoint>,
    /// The time of the user's last action in the run that is being saved, or 0.
    last_action_ms: u64,
    /// The stored run that is being replayed.
    opening: Option<StoredRun>,
    warning: Option<Key>,
}

impl RunKeeper {
    pub(crate) fn new(store: RunStore, is_framed: bool) -> RunKeeper {
        RunKeeper {
            store,
            is_framed,
            ..RunKeeper::default()
        }
    }

    pub(crate) fn record_user_action(&mut self, player: &Player) {
        self.user_generation = Some(player.run_generation());
    }

    pub(crate) fn has_user_actions(&self, player: &Player) -> bool {
        self.user_generation == Some(player.run_generation())
    }

    /// Records that the URL alone would give the current run again.
    pub(crate) fn mark_as_initial(&mut self, player: &Player) {
        self.initial_generation = player.run_generation();
    }

    /// Returns whether this is the run with which the app started, and the user hasn't acted in it.
    pub(crate) fn is_initial_run(&self, player: &Player) -> bool {
        player.run_generation() == self.initial_generation && !self.has_user_actions(player)
    }

    /// Returns the slot in which the current run was last saved.
    pub(crate) fn claimed_slot(&self, player: &Player) -> Option<RunSlot> {
        let (slot, generation) = self.claim?;
        (generation == player.run_generation()).then_some(slot)
    }

    /// Returns the current route's slot, if the current run belongs there.
    fn active_slot(&self, player: &Player) -> Option<RunSlot> {
        self.claimed_slot(player)
            .filter(|slot| player.policy.storage == Some(*slot))
    }

    /// Returns whether the route has a slot that doesn't hold the current run yet.
    pub(crate) fn needs_claim(&self, player: &Player) -> bool {
        player.policy.storage.is_some() && self.active_slot(player).is_none()
    }

    /// Returns whether a reload depends on storage alone. An iframe gets its first URL again when its host page reloads.
    pub(crate) fn resumes_from_storage(&self, player: &Player) -> bool {
        !self.is_framed && player.policy.storage != Some(RunSlot::Transient)
    }

    pub(crate) fn is_persistent(&self, slot: RunSlot) -> bool {
        self.store.is_persistent(slot)
    }

    /// Returns whether a run with user actions is only in memory.
    pub(crate) fn has_failed(&self) -> bool {
        self.store.has_failed()
    }

    /// Returns the reason why the last write failed, if it did.
    pub(crate) fn warning(&self) -> Option<Key> {
        self.warning
    }

    pub(crate) fn has_unsaved_actions(&self, player: &Player) -> bool {
        self.active_slot(player).is_some() && self.saved_edits != player.session.edits()
    }

    /// Returns the current run as it was last saved.
    pub(crate) fn saved_actions(&self) -> Option<&RunActions> {
        self.last_saved.as_ref().map(|(_, actions)| actions)
    }

    pub(crate) fn recent(&self) -> Vec<StoredRun> {
        self.store.recent()
    }

    pub(crate) fn load(&self, slot: RunSlot) -> Option<StoredRun> {
        self.store.load(slot)
    }

    pub(crate) fn last_lesson_step(&self) -> Option<LessonOrigin> {
        self.store.last_lesson_step()
    }

    /// Deletes the stored runs of the lesson on screen, whose work has been cleared.
    pub(crate) fn remove_cleared(&mut self, player: &Player) {
        self.store
            .remove_cleared(&RunActions::new(player.session.save()));
    }

    /// Returns the user's run in the workbench's slot, if the current run would replace it there and add nothing.
    pub(crate) fn better_workbench_run(&self, player: &Player) -> Option<StoredRun> {
        if self.claimed_slot(player) == player.policy.storage {
            return None;
        }
        let current = RunActions::new(player.session.save());
        let continues_current =
            |stored: RunActions| stored.contains(&current) && !current.contains(&stored);
        let stored = self.store.load_with_user_actions(RunSlot::Workbench);
        stored.filter(|run| {
            !self.has_user_actions(player) || run.actions().is_some_and(continues_current)
        })
    }

    /// Keeps `run` while it is being replayed.
    pub(crate) fn begin_opening(&mut self, run: StoredRun) {
        self.opening = Some(run);
    }

    pub(crate) fn end_opening(&mut self) -> Option<StoredRun> {
        self.opening.take()
    }

    /// Moves a run that can't be opened from its slot to *Recent runs*.
    pub(crate) fn move_to_recent(&mut self, run: &StoredRun) {
        self.store.move_to_recent(run);
    }

    /// Gives the route's slot to the current run. Unless `saves_initial_run`, the first run waits for an action.
    pub(crate) fn claim_slot(
        &mut self,
        run: &impl ShownRun,
        saves_initial_run: bool,
    ) -> SaveReport {
        let player = run.player();
        let Some(slot) = player.policy.storage else {
            return SaveReport::default();
        };
        (self.claim, self.last_saved) = (Some((slot, player.run_generation())), None);
        (self.saved_edits, self.save_point, self.last_action_ms) =
            (player.session.edits(), None, 0);
        let stored = self
            .store
            .load(slot)
            .filter(|stored| stored.has_user_actions);
        if self.is_initial_run(player) {
            if !saves_initial_run {
                return SaveReport::default();
            }
            // The user has cancelled the opening of that run, or of a link.
            if let Some(stored) = stored {
                self.store.keep_in_recent(&stored);
                return SaveReport {
                    reopen_offer: Some((stored, key!("recent.kept"))),
                    ..SaveReport::default()
                };
            }
        }
        // A lesson resumes its run by itself.
        if let Some(stored) = stored
            && stored
                .actions()
                .is_some_and(|actions| RunActions::new(player.session.save()).contains(&actions))
        {
            self.last_action_ms = stored.last_action_ms;
            self.record_user_action(player);
        }
        self.write(run, slot, false)
    }

    /// Saves the run's actions and its playback state, as far as they have changed.
    pub(crate) fn save(&mut self, run: &impl ShownRun) -> SaveReport {
        let Some(slot) = self.active_slot(run.player()) else {
            return SaveReport::default();
        };
        if self.has_unsaved_actions(run.player()) {
            return self.write(run, slot, true);
        }
        if let Some((last, actions)) = self.last_saved.take() {
            let (code, state) = run.encode(Some(&last.code));
            let stored = StoredRun {
                code,
                state,
                origin: run.origin(),
                console: run.console(),
                ..last
            };
            // Unlike the playback state, files must not be lost without a warning.
            if stored.console.files != last.console.files {
                self.last_saved = Some((last, actions));
                return self.write(run, slot, false);
            }
            if stored != last {
                self.store.save_state(&stored, &last.code);
            }
            self.last_saved = Some((stored, actions));
        }
        SaveReport::default()
    }

    /// Writes the whole run, after it was too large and has been reverted.
    pub(crate) fn save_again(&mut self, run: &impl ShownRun) -> SaveReport {
        let slot = self.active_slot(run.player());
        slot.map(|slot| self.write(run, slot, false))
            .unwrap_or_default()
    }

    /// Saves the run, and gives *Recent runs* its last moment too.
    pub(crate) fn save_before_leaving(&mut self, run: &impl ShownRun) -> SaveReport {
        let report = self.save(run);
        if let Some((stored, _)) = &self.last_saved
            && stored.has_user_actions
            && self.active_slot(run.player()).is_some()
        {
            self.store.update_recent(stored);
        }
        report
    }

    /// Writes unsaved actions over the run's last saved version, without changing the keeper.
    pub(crate) fn flush_actions(&self, run: &impl ShownRun) {
        if let Some((last, _)) = &self.last_saved
            && self.has_unsaved_actions(run.player())
            && let stored = self.to_stored_run(run, last.slot)
            && stored.actions().is_some_and(|it| it.is_within_limits())
        {
            self.store.save_state(&stored, &last.code);
        }
    }

    fn to_stored_run(&self, run: &impl ShownRun, slot: RunSlot) -> StoredRun {
        let (code, state) = run.encode(None);
        StoredRun {
            slot,
            code,
            state,
            has_user_actions: self.has_user_actions(run.player()),
            last_action_ms: self.last_action_ms,
            origin: run.origin(),
            console: run.console(),
        }
    }

    /// Writes the whole run, which `is_edited` unless it has just been opened.
    fn write(&mut self, run: &impl ShownRun, slot: RunSlot, is_edited: bool) -> SaveReport {
        let mut stored = self.to_stored_run(run, slot);
        self.saved_edits = run.player().session.edits();
        let Some(actions) = stored.actions().filter(RunActions::is_within_limits) else {
            // Its last version stays, with the playhead that belongs to it.
            let last_within_limits = self.save_point.take();
            self.last_saved.take_if(|_| last_within_limits.is_none());
            return SaveReport {
                has_new_warning: last_within_limits.is_none()
                    && self.set_warning(Some(key!("recent.too-large"))),
                last_within_limits,
                ..SaveReport::default()
            };
        };
        let (last, before) = self.last_saved.take().unzip();
        let has_acted = is_edited
            && stored.has_user_actions
            && before
                .as_ref()
                .is_none_or(|before| !before.is_same(&actions));
        if has_acted {
            self.last_action_ms = self.store.work.now();
            stored.last_action_ms = self.last_action_ms;
        }
        let replaced = self
            .store
            .save(&stored, &actions, last.as_ref().map(|last| &last.code[..]));
        if has_acted {
            self.store.record_action(&stored, &actions, before.as_ref());
        }
        self.last_saved = Some((stored, actions));
        self.save_point = Some(SavePoint::of(&run.player().session));
        // An embedded lesson has no *Share*.
        let warning = match (slot, self.is_framed) {
            (RunSlot::Lesson, true) => key!("recent.not-stored"),
            _ => key!("recording.full"),
        };
        // A student expects each lesson to have its own run, and would read the notice as lost progress.
        let replaced = replaced.filter(|_| slot != RunSlot::Lesson);
        SaveReport {
            reopen_offer: replaced.map(|replaced| (replaced, key!("recent.replaced"))),
            has_new_warning: self.set_warning(self.store.has_failed().then_some(warning)),
            has_written: true,
            last_within_limits: None,
        }
    }

    /// Returns whether `warning` differs from that of the last write.
    fn set_warning(&mut self, warning: Option<Key>) -> bool {
        std::mem::replace(&mut self.warning, warning) != warning
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::storage::StorageArea;
    use quorum_cluster::{Action, WorldOptions};
    use quorum_raft::NodeId;
    use quorum_timeline::Session;
    use std::rc::Rc;

    const SLOT: RunSlot = RunSlot::Workbench;

    impl ShownRun for Player {
        fn player(&self) -> &Player {
            self
        }

        fn encode(&self, last_code: Option<&str>) -> (String, String) {
            let code = last_code.map_or_else(|| self.session.save().to_base64url(), str::to_owned);
            (code, self.session.now().0.to_string())
        }

        fn origin(&self) -> Option<LessonOrigin> {
            None
        }

        fn console(&self) -> StoredConsole {
            StoredConsole::default()
        }
    }

    /// Returns a player whose run has the slot of `keeper`.
    fn claimed_player(keeper: &mut RunKeeper, saves_initial_run: bool) -> Player {
        let mut player = Player::for_test();
        player.policy.storage = Some(SLOT);
        assert!(keeper.needs_claim(&player));
        keeper.claim_slot(&player, saves_initial_run);
        assert!(!keeper.needs_claim(&player));
        player
    }

    fn crash(keeper: &mut RunKeeper, player: &mut Player, member: u64) -> SaveReport {
        player
            .session
            .act(Action::Crash {
                member: NodeId(member),
            })
            .unwrap();
        keeper.record_user_action(player);
        assert!(keeper.has_unsaved_actions(player));
        keeper.save(player)
    }

    #[test]
    fn first_run_can_wait_for_an_action_before_it_is_saved() {
        for saves_initial_run in [true, false] {
            let mut keeper = RunKeeper::default();
            let mut player = claimed_player(&mut keeper, saves_initial_run);
            assert_eq!(keeper.load(SLOT).is_some(), saves_initial_run);
            assert_eq!(keeper.recent(), []);
            assert!(crash(&mut keeper, &mut player, 1).has_written);
            assert_eq!(keeper.recent(), [keeper.load(SLOT).unwrap()]);
        }
    }

    #[test]
    fn playback_updates_the_slot_at_once_and_recent_runs_on_leaving() {
        let mut keeper = RunKeeper::default();
        let mut player = claimed_player(&mut keeper, true);
        crash(&mut keeper, &mut player, 1);
        player.session.advance(5_000);
        assert!(!keeper.save(&player).has_written);
        assert_eq!(
            [&keeper.load(SLOT).unwrap().state, &keeper.recent()[0].state],
            ["5000", "0"]
        );
        keeper.save_before_leaving(&player);
        assert_eq!(keeper.recent()[0].state, "5000");
    }

    #[test]
    fn new_run_offers_the_users_run_that_it_replaces() {
        let mut keeper = RunKeeper::default();
        let mut player = claimed_player(&mut keeper, true);
        crash(&mut keeper, &mut player, 1);
        let users_run = keeper.load(SLOT).unwrap();
        player.replace_session(
            Session::new(WorldOptions::with_members(5), 1).unwrap(),
            true,
        );
        assert!(keeper.needs_claim(&player) && !keeper.has_user_actions(&player));
        assert_eq!(
            keeper.better_workbench_run(&player).as_ref(),
            Some(&users_run)
        );
        let offer = keeper.claim_slot(&player, true).reopen_offer;
        assert!(offer == Some((users_run, key!("recent.replaced"))));
    }

    #[test]
    fn full_storage_is_reported_once() {
        struct FullArea;
        impl StorageArea for FullArea {
            fn get(&self, _: &str) -> Option<String> {
                None
            }
            fn set(&self, _: &str, _: &str) -> bool {
                false
            }
            fn remove(&self, _: &str) {}
            fn keys(&self) -> Vec<String> {
                Vec::new()
            }
        }
        let mut keeper = RunKeeper::new(
            RunStore::new(Rc::new(FullArea), Rc::new(FullArea), || 0),
            false,
        );
        let mut player = claimed_player(&mut keeper, true);
        assert!(crash(&mut keeper, &mut player, 1).has_new_warning);
        assert!(!crash(&mut keeper, &mut player, 2).has_new_warning);
        assert!(keeper.warning() == Some(key!("recording.full")));
    }
}
