//! Passes the run on screen to the [`RunKeeper`], and its reports to *Recent runs*.

use super::Page;
use crate::ui::pages::routes::Persistence;
use crate::ui::pages::runs::encoder::RunEncoder;
use crate::ui::pages::runs::keeper::{RunKeeper, SaveReport};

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
        let is_listed = report.has_written && self.layout.is_sharing();
        let has_notice = report.has_new_warning || report.offer.is_some();
        if report.has_new_warning {
            self.tools.recent_runs.warning = self.runs.warning();
        }
        if report.offer.is_some() {
            self.tools.recent_runs.offer = report.offer;
        }
        if is_listed {
            self.list_recent_runs();
        }
        has_notice || is_listed
    }

    pub(super) fn list_recent_runs(&mut self) {
        self.tools
            .recent_runs
            .set_runs(self.runs.recent(), self.runs.saved_actions());
    }
}
