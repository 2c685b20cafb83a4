//! Refreshes what the page shows of the run.

use super::{Page, chunks};
use crate::raft::NodeId;
use crate::ui::player::{Chunk, Highlights, Lifecycle, ViewId};

impl Page {
    /// Advances the run by this much wall-clock time, or until there is `should_stop`. Returns how much of the time is left, in
    /// microseconds. [`Page::refresh_frame`] looks up what has happened.
    pub fn advance_time_slice(&mut self, wall_us: u64, should_stop: &dyn Fn() -> bool) -> u64 {
        let mut left_us = 0;
        if self.player.rate() > 0.0 || self.player.playback.is_waiting() {
            let rate = self.player.rate();
            left_us = self.player.advance_time_slice(wall_us, should_stop);
            let wall_us = wall_us.saturating_sub(left_us);
            self.schedule.record_elapsed(wall_us);
            if self.is_playground() {
                let changed = chunks::playground::advance(self, wall_us);
                self.needs_render |= changed;
            }
            self.needs_render |= self.player.playback.is_auto_speed() && self.player.rate() != rate;
            if !self.player.playback.is_playing {
                // The run has stopped by itself, so no later frame looks at it.
                self.refresh();
                self.needs_render = true;
            }
            let shows_lesson = self.player.incident.is_none() && self.tools.lesson.is_active();
            if shows_lesson && chunks::lesson::advance(self, wall_us) {
                self.apply_effects();
                self.refresh();
                self.needs_render = true;
            }
        }
        left_us
    }

    /// Looks up what has happened since the last frame, or soon will. Returns whether there is anything new to draw.
    pub fn refresh_frame(&mut self) -> bool {
        let is_new = self.refresh_due(false);
        std::mem::take(&mut self.needs_render) || is_new
    }

    /// Refreshes everything, so that the whole result of an action is visible at once.
    pub fn refresh(&mut self) {
        self.refresh_due(true);
    }

    /// Makes new versions of the run where they are due, or `all`, and refreshes the tools that show them. Returns
    /// whether there are any.
    fn refresh_due(&mut self, all: bool) -> bool {
        self.player.open_views = self.layout.mounted_views();
        self.player.update_speed();
        let view = self.layout.stage;
        let ahead_us = self.lookahead_us();
        // The other run may go on although this one does not.
        let stage_due = all || view == ViewId::SideBySide || self.player.needs_refresh(ahead_us);
        if stage_due {
            self.schedule.is_sequence_view = view == ViewId::Sequence;
            if Chunk::Console.is_loaded() {
                chunks::console::sync_to_playhead(self);
            }
            self.player.refresh(self.lookahead_us());
        }
        // A moment that automatic playback holds is there to be read.
        let is_due = self.schedule.are_panels_due() || self.player.playback.is_waiting();
        let side_due = all || self.player.are_panels_stale() && is_due;
        if side_due {
            self.player.refresh_panels();
            self.schedule.mark_panels_refreshed();
            let rate = self.player.rate();
            let operations = &self.tools.inspector.operations;
            if self.schedule.take_details_due(rate) || all || operations.is_stale(&self.player) {
                self.player.refresh_details();
            }
        }
        self.refresh_tools();
        stage_due || side_due
    }

    pub(super) fn refresh_tools(&mut self) {
        chunks::apply_lifecycle(&mut self.tools, Lifecycle::Refresh(&self.player));
        // `Page::on_chunk_settled` refreshes them once the chunk is loaded.
        if self.tools.lesson.shows_certainty() && Chunk::Workbench.is_loaded() {
            chunks::workbench::refresh_failure_scenarios(self);
        }
        if let Some(member) = self.route.viewed_member(self) {
            chunks::lesson::refresh_knowledge(self, member);
        }
        match self.player.incident {
            // A lesson is about its own run.
            Some(_) => self.player.highlights.set_if_changed(Highlights::default()),
            None => self
                .player
                .set_highlights(self.tools.lesson.highlights.clone()),
        }
    }

    /// Refreshes the view of what this member knows.
    pub(super) fn refresh_knowledge(&mut self, member: NodeId) {
        let pending = self.tools.lesson.pending_decision(&self.player);
        let matching = pending.filter(|decision| decision.member == member);
        let arrival = matching.and_then(|decision| decision.arrival.as_ref());
        self.tools
            .knowledge
            .refresh_member(&self.player, member, arrival);
    }

    /// How far the stage looks ahead now, in microseconds.
    pub fn lookahead_us(&self) -> u64 {
        let playback = &self.player.playback;
        if self.player.incident.is_some() {
            return 0;
        }
        match self.player.idle_us().filter(|_| playback.rate() > 0.0) {
            Some(quiet_us) => {
                let base_rate = playback.speed.us_per_ms();
                self.schedule
                    .idle_look_ahead_us(quiet_us, playback.rate(), base_rate)
            }
            None => self.schedule.look_ahead_us(playback.rate()),
        }
    }
}
