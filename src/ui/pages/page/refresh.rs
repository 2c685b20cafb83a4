//! The per-frame update: advances playback, applies the route's policy, and recomputes the view models that are due.

use super::Page;
use crate::ui::pages::chunks;
use crate::ui::player::{
    CardPlacement, Chunk, Lifecycle, PauseReason, Policy, StageCorners, Tool as _, ViewId, WhyQuery,
};
use crate::ui::scheduler::MAX_WALL_US_PER_FRAME;
use quorum_raft::NodeId;
use quorum_view::narrator::EntryNaming;

/// The longest wall-clock time between two updates of an experiment's prompt, if an urgent one may follow.
const PROMPT_INTERVAL_US: u64 = 300_000;

impl Page {
    /// Advances playback by `wall_us` of real time, or until `should_stop` returns `true`. Returns the unused time in
    /// microseconds. Call [`Page::refresh_if_due`] afterwards to update the view models.
    pub(crate) fn advance_time_slice(
        &mut self,
        wall_us: u64,
        should_stop: &dyn Fn() -> bool,
    ) -> u64 {
        let rate = self.player.rate();
        if !(rate > 0.0 || self.player.playback.is_on_hold()) {
            return 0;
        }
        // On a slow device, the moment at which an experiment holds playback could pass between two frames.
        let prompt = self.tools.experiments.prompt.as_ref();
        if wall_us > PROMPT_INTERVAL_US && prompt.is_some_and(|it| it.precedes_urgent) {
            let left_us = self.advance_time_slice(PROMPT_INTERVAL_US, should_stop);
            self.needs_render |= self.refresh_view_models(false);
            let rest_us = wall_us.min(MAX_WALL_US_PER_FRAME) - PROMPT_INTERVAL_US;
            return left_us + self.advance_time_slice(rest_us, should_stop);
        }
        let left_us = self.player.advance_time_slice(wall_us, should_stop);
        let wall_us = wall_us.saturating_sub(left_us);
        self.frame_schedule.record_elapsed(wall_us);
        let changed = self.route.after_playback(self, wall_us);
        self.needs_render |= changed;
        self.needs_render |= self.player.playback.is_auto_speed() && self.player.rate() != rate;
        if !self.player.playback.is_playing {
            // Playback has stopped by itself, so no later frame will refresh the page.
            self.refresh();
            self.needs_render = true;
        }
        let shows_lesson = self.player.incident.is_none() && self.tools.lesson.is_active();
        if shows_lesson && chunks::lesson::advance(self, wall_us) {
            self.apply_effects();
            self.refresh();
            self.needs_render = true;
        }
        left_us
    }

    /// Recomputes the view models that are due in this animation frame. Returns whether the page needs re-rendering.
    pub(crate) fn refresh_if_due(&mut self) -> bool {
        let is_new = self.refresh_view_models(false);
        std::mem::take(&mut self.needs_render) || is_new
    }

    /// Recomputes all view models, so that the complete result of an action is visible at once.
    pub(crate) fn refresh(&mut self) {
        self.refresh_view_models(true);
    }

    /// Recomputes the view models of the cluster diagram and side panels that are due for a refresh. If `all` is set,
    /// recomputes them even if they aren't due. Returns whether any were recomputed.
    fn refresh_view_models(&mut self, all: bool) -> bool {
        self.apply_policy();
        self.player.open_views = self.layout.mounted_views();
        self.player.update_auto_speed();
        let view = self.layout.stage_view;
        let ahead_us = self.lookahead_us();
        // In the side-by-side view, the second run may advance even when this one doesn't.
        let stage_due = all || view == ViewId::SideBySide || self.player.needs_refresh(ahead_us);
        if stage_due {
            self.frame_schedule.is_sequence_view = view == ViewId::Sequence;
            if Chunk::Console.is_loaded() {
                chunks::console::sync_to_playhead(self);
            }
            self.player.refresh(self.lookahead_us());
        }
        // When automatic speed holds a moment for the user to read, the panels must be current.
        let is_due = self.frame_schedule.are_panels_due() || self.player.playback.is_on_hold();
        let side_due = all || self.player.are_panels_stale() && is_due;
        if side_due {
            self.player.sync_side_panels();
            self.frame_schedule.mark_panels_refreshed();
            let rate = self.player.rate();
            let operations = &self.tools.inspector.operations;
            if self.frame_schedule.take_details_refresh_due(rate)
                || all
                || operations.has_playhead_drifted(&self.player)
            {
                self.player.invalidate_detail_panels();
            }
        }
        self.refresh_tools();
        stage_due || side_due
    }

    pub(super) fn refresh_tools(&mut self) {
        if self.player.why == WhyQuery::StatusLine && !self.layout.is_open(ViewId::Why) {
            self.player.why = WhyQuery::None;
        }
        if self.layout.is_sharing() && Chunk::Export.is_loaded() {
            chunks::export::prepare_tab(self);
        }
        chunks::apply_lifecycle(&mut self.tools, Lifecycle::Refresh(&self.player));
        if self.player.policy.has_timeline && Chunk::Workbench.is_loaded() {
            chunks::workbench::refresh_timeline(self);
        }
        self.route.after_refresh(self);
        // `Page::on_chunk_settled` refreshes them once the chunk is loaded.
        if self.tools.lesson.shows_write_certainty() && Chunk::Workbench.is_loaded() {
            chunks::workbench::refresh_failure_scenarios(self);
        }
        if let Some(member) = self
            .route
            .viewed_member(self)
            .filter(|_| Chunk::Lesson.is_loaded())
        {
            chunks::lesson::refresh_knowledge(self, member);
        }
        match self.player.incident {
            // The lesson's highlights refer to its own run, not to the incident.
            Some(_) => self.player.set_highlights(Default::default()),
            None => self
                .player
                .set_highlights(self.tools.lesson.highlights.clone()),
        }
        if self.follow_scenario_step() {
            self.refresh();
        }
    }

    /// Passes the route's policy to the tools.
    pub(super) fn apply_policy(&mut self) {
        let mut policy = self.route.policy(self);
        if self.shows_logs_view() {
            policy.entry_naming = EntryNaming::Index;
        }
        if self.hides_controls() {
            (policy.cards, policy.has_controls) = (CardPlacement::None, false);
        }
        // The link and the images are of the moment at which the dialog opened.
        self.player
            .playback
            .set_paused_for(PauseReason::Sharing, self.layout.is_sharing());
        let before = std::mem::replace(&mut self.player.policy, policy);
        if before.clients != policy.clients {
            self.tools.client.start_run(&self.player);
        }
    }

    /// Records whether the window is as wide as a text column. Returns whether the page must adapt to the new size.
    pub(crate) fn set_text_column(&mut self, is_text_column: bool) -> bool {
        let before = self.player.policy;
        self.layout.is_text_column = is_text_column;
        self.apply_policy();
        // These layouts tell the host page their height, which depends on the width.
        let has_forms_beside_stage =
            |it: &Policy| it.clients.len() > 1 && it.corners == StageCorners::Free;
        [before, self.player.policy]
            .iter()
            .any(has_forms_beside_stage)
            || self.shows_scenario()
    }

    /// Recomputes the member view, which shows only what `member` knows.
    pub(in crate::ui::pages) fn refresh_member_view(&mut self, member: NodeId) {
        let pending = self.tools.lesson.pending_decision(&self.player);
        let matching = pending.filter(|decision| decision.member == member);
        let arrival = matching.and_then(|decision| decision.triggering_delivery.as_ref());
        let knowledge = &mut self.tools.knowledge;
        knowledge.refresh_member(&self.player, member, arrival);
    }

    /// Returns how far past the playhead the cluster diagram's animations are precomputed, in simulated microseconds.
    pub(crate) fn lookahead_us(&self) -> u64 {
        if self.player.incident.is_some() {
            return 0;
        }
        let (playback, schedule) = (&self.player.playback, &self.frame_schedule);
        let rate = playback.rate();
        match self.player.remaining_idle_us().filter(|_| rate > 0.0) {
            Some(idle_us) => schedule.idle_look_ahead_us(idle_us, rate, playback.speed.us_per_ms()),
            None => schedule.look_ahead_us(rate),
        }
    }
}
