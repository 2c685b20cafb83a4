//! Refreshes what the page shows of the run.

use super::{Page, chunks};
use crate::raft::NodeId;
use crate::ui::run::{Chunk, Highlights, Upkeep, ViewId};

impl Page {
    /// Advances the run by this much wall-clock time, or until there is `enough`. Returns how much of the time is left, in
    /// microseconds. [`Page::frame`] looks up what has happened.
    pub fn pass_until(&mut self, wall_us: u64, enough: &dyn Fn() -> bool) -> u64 {
        let mut left_us = 0;
        if self.run.rate() > 0.0 || self.run.playback.waits() {
            let rate = self.run.rate();
            left_us = self.run.pass_until(wall_us, enough);
            let wall_us = wall_us.saturating_sub(left_us);
            self.schedule.pass(wall_us);
            if self.is_playground() {
                let has_news = chunks::playground::pass(self, wall_us);
                self.has_turned |= has_news;
            }
            self.has_turned |= self.run.playback.is_automatic() && self.run.rate() != rate;
            if !self.run.playback.playing {
                // The run has stopped by itself, so no later frame looks at it.
                self.refresh();
                self.has_turned = true;
            }
            let shows_lesson = self.run.incident.is_none() && self.tools.lesson.is_here();
            if shows_lesson && chunks::lesson::pass(self, wall_us) {
                self.carry_out();
                self.refresh();
                self.has_turned = true;
            }
        }
        left_us
    }

    /// Looks up what has happened since the last frame, or soon will. Returns whether there is anything new to draw.
    pub fn frame(&mut self) -> bool {
        let is_new = self.refresh_due(false);
        std::mem::take(&mut self.has_turned) || is_new
    }

    /// Refreshes everything, so that the whole result of an action is visible at once.
    pub fn refresh(&mut self) {
        self.refresh_due(true);
    }

    /// Makes new versions of the run where they are due, or `all`, and refreshes the tools that show them. Returns
    /// whether there are any.
    fn refresh_due(&mut self, all: bool) -> bool {
        self.run.views = self.layout.views();
        self.run.update_speed();
        let view = self.layout.stage;
        let ahead_us = self.looks_ahead_us();
        // The other run may go on although this one does not.
        let stage = all || view == ViewId::Both || self.run.is_behind(ahead_us);
        if stage {
            self.schedule.is_sequence = view == ViewId::Sequence;
            if Chunk::Console.is_loaded() {
                chunks::console::follow(self);
            }
            self.run.refresh(self.looks_ahead_us());
        }
        // A moment that automatic playback holds is there to be read.
        let is_due = self.schedule.is_side_due() || self.run.playback.waits();
        let side = all || self.run.is_side_behind() && is_due;
        if side {
            self.run.refresh_side();
            self.schedule.side_is_new();
            let rate = self.run.rate();
            let operations = &self.tools.inspector.operations;
            if self.schedule.take_details(rate) || all || operations.has_run_away(&self.run) {
                self.run.refresh_details();
            }
        }
        self.refresh_tools();
        stage || side
    }

    pub(super) fn refresh_tools(&mut self) {
        chunks::keep_up(&mut self.tools, Upkeep::Refresh(&self.run));
        // `Page::arrive` refreshes them once the chunk is loaded.
        if self.tools.lesson.shows_certainty() && Chunk::Workbench.is_loaded() {
            chunks::workbench::refresh_futures(self);
        }
        if let Some(member) = self.kind.member(self) {
            chunks::lesson::refresh_knowledge(self, member);
        }
        match self.run.incident {
            // A lesson is about its own run.
            Some(_) => self.run.highlights.refresh(Highlights::default()),
            None => self.run.highlight(self.tools.lesson.highlights.clone()),
        }
    }

    /// Refreshes the view of what this member knows.
    pub(super) fn refresh_knowledge(&mut self, member: NodeId) {
        let decides = self.tools.lesson.decides(&self.run);
        let own = decides.filter(|decision| decision.member == member);
        let arrival = own.and_then(|decision| decision.arrival.as_ref());
        self.tools.knowledge.look(&self.run, member, arrival);
    }

    /// How far the stage looks ahead now, in microseconds.
    pub fn looks_ahead_us(&self) -> u64 {
        let playback = &self.run.playback;
        if self.run.incident.is_some() {
            return 0;
        }
        match self.run.quiet_us().filter(|_| playback.rate() > 0.0) {
            Some(quiet_us) => {
                let usual_rate = playback.speed.us_per_ms();
                self.schedule
                    .looks_beyond_us(quiet_us, playback.rate(), usual_rate)
            }
            None => self.schedule.looks_ahead_us(playback.rate()),
        }
    }
}
