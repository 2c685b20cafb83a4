//! Passes the run on screen to the [`RunKeeper`], its reports to *Recent runs*, and changes in storage to the tools.

use super::Page;
use crate::ui::pages::chunks;
use crate::ui::pages::routes::Persistence;
use crate::ui::pages::runs::encoder::RunEncoder;
use crate::ui::pages::runs::keeper::{RunKeeper, SaveReport};
use crate::ui::pages::runs::limits;
use crate::ui::player::Chunk;
use crate::ui::tools::recent_runs::LimitNotice;

impl Page {
    /// Gives the route's slot to the current run, if either has changed. Returns whether it did.
    pub(super) fn claim_slot(&mut self) -> bool {
        if !self.runs.needs_claim(&self.player) {
            return false;
        }
        let saves_initial_run = self.route.info().persistence != Persistence::Playground;
        self.save_with(&|runs, run| runs.claim_slot(run, saves_initial_run));
        true
    }

    /// Saves the run's actions and its playback state, as far as they have changed. Returns whether to re-render.
    pub(crate) fn save_run(&mut self) -> bool {
        self.save_with(&|runs, run| runs.save(run))
    }

    /// Saves the run before it leaves the screen, so that *Recent runs* has its last moment too.
    pub(crate) fn save_before_leaving(&mut self) {
        self.save_with(&|runs, run| runs.save_before_leaving(run));
    }

    /// Writes unsaved actions over the run's last saved version, for a caller that can't change the page.
    pub(crate) fn flush_actions(&self) {
        self.runs.flush_actions(&self.run_encoder());
    }

    pub(in crate::ui::pages) fn run_encoder(&self) -> RunEncoder<'_> {
        RunEncoder::new(
            self.route,
            &self.player,
            &self.hidden_scene,
            &self.tools,
            &self.layout,
            self.location(),
        )
    }

    /// Calls `save` with the current run, and shows what it reports. Returns whether to re-render.
    fn save_with(&mut self, save: &dyn Fn(&mut RunKeeper, &RunEncoder) -> SaveReport) -> bool {
        let has_dropped =
            self.runs.has_unsaved_actions(&self.player) && self.drop_excess_branches();
        // Unlike `run_encoder`, this doesn't borrow `self.runs`.
        let location = self.navigator.location();
        let run = RunEncoder::new(
            self.route,
            &self.player,
            &self.hidden_scene,
            &self.tools,
            &self.layout,
            location,
        );
        let report = save(&mut self.runs, &run);
        if let Some(point) = report.last_within_limits {
            if point.revert(&mut self.player.session).is_some() {
                self.tools.recent_runs.limit = Some(LimitNotice::Undone);
                self.player.playback.is_playing = false;
                self.refresh();
            }
            self.save_with(&|runs, run| runs.save_again(run));
            return true;
        }
        let is_listed = report.has_written && self.layout.is_sharing();
        let has_notice = report.has_new_warning || report.reopen_offer.is_some();
        if report.has_new_warning {
            self.tools.recent_runs.warning = self.runs.warning();
        }
        if report.reopen_offer.is_some() {
            self.tools.recent_runs.reopen_offer = report.reopen_offer;
        }
        if is_listed {
            self.list_recent_runs();
        }
        has_notice || is_listed || has_dropped
    }

    /// Makes room for a new branch, and says so. Returns whether a branch had to go.
    pub(super) fn drop_excess_branches(&mut self) -> bool {
        let sandbox = self.tools.lesson.guide().and_then(|it| it.sandbox_branch());
        let Some(name) = limits::drop_excess_branches(&mut self.player.session, sandbox) else {
            return false;
        };
        self.tools.recent_runs.limit = Some(LimitNotice::DroppedBranch(name));
        true
    }

    /// Writes the work that didn't fit in storage again. Never call it for another tab's write: a failing attempt can send a
    /// storage event too, and two tabs would answer each other forever.
    pub(crate) fn retry_saving(&mut self) {
        if Chunk::Lesson.is_loaded() {
            chunks::lesson::retry_writes(self);
        } else if Chunk::Export.is_loaded() {
            chunks::export::retry_writes(self);
        }
        self.sync_saved_work();
    }

    /// Shows the work that another tab has saved.
    pub(crate) fn sync_saved_work(&mut self) {
        if Chunk::Lesson.is_loaded() {
            chunks::lesson::sync_saved_work(self);
        }
        if Chunk::Export.is_loaded() {
            chunks::export::sync_drafts(self);
        }
        self.apply_effects();
        self.refresh();
    }

    /// Deletes the run of the open lesson, with the console's files. The lesson then starts a new one.
    pub(in crate::ui::pages) fn forget_lesson_run(&mut self) {
        self.runs.remove_cleared(&self.player);
        self.tools.console.to_restore = None;
        if Chunk::Console.is_loaded() {
            chunks::console::delete_files(self);
        }
    }

    pub(super) fn list_recent_runs(&mut self) {
        self.tools
            .recent_runs
            .set_runs(self.runs.recent(), self.runs.saved_actions());
    }
}
