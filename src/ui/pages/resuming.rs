//! Opens runs from storage: after a reload, on the way to the workbench, and for *Reopen*.

use super::saved_position::decode_stored_run;
use super::startup::{default_cluster, etcd_version};
use super::{Page, SavedPosition, WorkbenchRoute, chunks};
use crate::timeline::Session;
use crate::ui::player::Speed;
use crate::ui::storage::{RunActions, RunSlot, StoredRun};

impl Page {
    /// Starts to replay a stored run. The current one stays until that is complete.
    pub(super) fn open_stored_run(&mut self, run: StoredRun) {
        self.tools
            .share
            .open_stored_run(&run.code, decode_stored_run(&run), &mut self.player);
        self.runs.opening = Some(run);
        self.apply_effects();
    }

    /// Switches to the replayed `session`, and applies its saved playback state.
    pub(super) fn resume_session(&mut self, session: Session) {
        let Some(run) = self.runs.opening.take() else {
            return;
        };
        // Applied last, because URL parameters override the saved state.
        let parameters = self.url_parameters.take();
        (self.player.status, self.tools.recent_runs.offer) = (None, None);
        self.replace_session(session, false, Some(&run));
        self.layout.close_overlays();
        self.runs.user_generation = run.has_user_actions.then(|| self.player.run_generation());
        if let Some(position) = SavedPosition::from_text(&run.state) {
            self.player.playback.is_playing = position.is_playing;
            match position.speed_index {
                Some(step) => self.player.playback.set_speed(Speed::from_index(step)),
                None => self.player.playback.enable_auto_speed(),
            }
            if position.belongs_to(&run.code)
                && let Some((watched, open)) = position.scenario
            {
                chunks::workbench::restore_scenario(self, watched);
                self.layout.sidebar_open = open;
            }
        }
        self.url_parameters = parameters;
        self.apply_url_parameters();
    }

    /// Recovers from a run that could not be opened. If the app has started with a bad link, the saved run opens instead.
    pub(super) fn on_open_failed(&mut self, was_stored: bool) {
        if let Some(run) = self.runs.opening.take().filter(|_| was_stored) {
            self.runs.store.set_aside(&run);
        } else if self.claimed_slot().is_none() {
            self.route.open_saved_run(self);
        }
    }

    /// Shows the run of `slot`, unless that is the current one. An empty slot gives the default cluster.
    pub(super) fn open_slot(&mut self, slot: RunSlot) {
        let has_lesson = self.tools.lesson.is_active();
        if self.claimed_slot() == Some(slot) && !has_lesson {
            return;
        }
        match self.runs.store.load(slot) {
            Some(run) => self.open_stored_run(run),
            None if self.is_initial_run() && !has_lesson => self.player.playback.is_playing = true,
            None => self.replace_session(
                default_cluster(etcd_version(&self.location, self.is_framed)),
                true,
                None,
            ),
        }
    }

    /// Switches to the workbench. The current run goes along, unless it would replace one of the user's and add nothing.
    pub(super) fn enter_workbench(&mut self) {
        self.set_route(&WorkbenchRoute);
        if self.claimed_slot() == self.player.policy.storage {
            return;
        }
        let current = RunActions::new(self.player.session.save());
        let continues_current = |it: RunActions| it.contains(&current) && !current.contains(&it);
        if let Some(run) = self.runs.store.load_with_user_actions(RunSlot::Workbench)
            && (!self.has_user_actions() || run.actions().is_some_and(continues_current))
        {
            self.open_stored_run(run);
        }
    }
}
