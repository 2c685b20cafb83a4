//! Automatic playback speed: advances the simulation event by event, each at the speed that [`SpeedInputs`] chooses.

use super::{PlaybackHold, Player};
use crate::ui::scheduler::MAX_WALL_US_PER_FRAME;
use quorum_sim::SimTime;
use quorum_view::auto_speed::{
    KEY_EVENT_PAUSE_US, SpeedInputs, SpeedLevel, is_under_steady_load, may_cost_leader_quorum,
};

impl Player {
    /// Plays for `wall_us` of wall-clock time, or until `should_yield` returns `true`. Returns the unused time.
    pub(super) fn advance_at_auto_speed(
        &mut self,
        wall_us: u64,
        should_yield: &dyn Fn() -> bool,
    ) -> u64 {
        let mut left_us = wall_us.min(MAX_WALL_US_PER_FRAME);
        while left_us > 0 && self.playback.appears_playing() && !self.playback.is_suspended() {
            if let PlaybackHold::Timed(hold_us) = self.playback.hold {
                self.playback.count_down_hold(left_us);
                self.pacing.reading_timer.elapse(left_us.min(hold_us));
                left_us = left_us.saturating_sub(hold_us);
                continue;
            }
            let state = self.update_speed_level();
            if self.playback.hold != PlaybackHold::None {
                continue;
            }
            // The playhead can be between two events of the same moment, and time has to pass for the second one to run.
            let until_event = self
                .next_event_time()
                .filter(|_| !is_under_steady_load(&self.session))
                .map(|at| at.since(self.session.now()).max(1));
            let (us, spent_us) = self.playback.spend_wall_time(left_us, until_event);
            left_us -= spent_us;
            self.pacing.reading_timer.elapse(spent_us);
            let until = self.session.now().after(us);
            if let Some(stop) = self.pacing.auto_pause_at.filter(|stop| stop.time <= until) {
                self.seek_position(stop);
                break;
            }
            self.advance_to(until, should_yield);
            if state.elects_or_commits_by(self.session.world()) {
                self.playback.hold = PlaybackHold::Timed(KEY_EVENT_PAUSE_US);
                // The hold counts as reading time for the sentence that has just appeared.
                self.update_speed_level();
            }
            if should_yield() {
                self.update_speed_level();
                return left_us;
            }
        }
        self.update_speed_level();
        0
    }

    /// Sets the automatic playback speed from the cluster's activity at the playhead, and returns that activity.
    pub(super) fn update_speed_level(&mut self) -> SpeedInputs {
        let (session, state) = (&self.session, self.speed_inputs());
        let action = session.last_action();
        let action = action.filter(|last| last.time == session.now());
        if action.is_some_and(|last| may_cost_leader_quorum(&last.action, session.world())) {
            self.playback.start_post_fault_slowdown();
        }
        self.playback.set_auto_speed_level(match state.speed() {
            SpeedLevel::Idle if self.pacing.is_console_waiting => SpeedLevel::RealTime,
            level => level,
        });
        self.hold_for_reading(state.speed());
        state
    }

    fn speed_inputs(&self) -> SpeedInputs {
        let heartbeat_steps = self.script.as_ref().map(|it| &it.heartbeat_steps);
        SpeedInputs::new(&self.session, heartbeat_steps)
    }

    /// Holds playback if the next event would replace a sentence that the user has had no time to read.
    fn hold_for_reading(&mut self, speed: SpeedLevel) {
        // A user who waits for a command is reading the console, and one who skips ahead is not reading.
        if !self.playback.is_playing
            || self.playback.is_suspended()
            || self.pacing.is_console_waiting
            || self.pacing.fast_forward.is_some()
        {
            return self.pacing.reading_timer.suspend(&self.session);
        }
        self.pacing
            .reading_timer
            .update(&self.session, speed.slowdown());
        if self.playback.hold == PlaybackHold::None
            && let Some(us) = self.pacing.reading_timer.wait_us(self.session.now())
        {
            self.playback.hold = PlaybackHold::Timed(us);
        }
    }

    /// Returns the next time at which playback changes speed within `us`, or holds, or the sentence changes.
    fn next_pace_change(&self, us: u64) -> Option<SimTime> {
        let speed = self.speed_inputs().next_change_time(&self.session, us);
        speed
            .into_iter()
            .chain(self.pacing.reading_timer.next_stop())
            .min()
    }

    /// Removes predicted network messages that will be sent at or after the next automatic speed change.
    ///
    /// The browser would animate them at the old speed, so they would appear for an instant before playback slows or
    /// pauses.
    pub(super) fn trim_messages_at_speed_change(&mut self) {
        if self.playback.is_auto_speed()
            && !self.models.predicted_events.messages.is_empty()
            && let Some(change) = self.next_pace_change(self.look_ahead_us())
        {
            let flights = &mut self.models.predicted_events.messages;
            flights.retain(|flight| flight.sent < change);
        }
    }

    /// Returns the time of the next simulation event, recorded user action or change of the sentence.
    fn next_event_time(&self) -> Option<SimTime> {
        let action = self.session.next_action().map(|action| action.time);
        let event = self.session.world().next_time();
        [event, action, self.pacing.reading_timer.next_stop()]
            .into_iter()
            .flatten()
            .min()
    }

    /// Returns the wall-clock time until the playback speed changes automatically, or `None` if no change is imminent.
    pub(crate) fn next_speed_change_ms(&self) -> Option<f64> {
        /// An upper bound on the time between two frames when there is no look-ahead.
        const HORIZON_MS: f64 = 100.0;
        if !self.playback.is_auto_speed() {
            return None;
        }
        let rate = self.playback.rate();
        let scheduled_us = self.playback.wall_us_until_change();
        let scheduled = scheduled_us.map(|us| us as f64 / 1_000.0);
        if rate == 0.0 {
            return scheduled;
        }
        let horizon_us = self.look_ahead_us().max((HORIZON_MS * rate) as u64);
        let next = self.next_pace_change(horizon_us);
        let next = next.map(|at| at.since(self.session.now()) as f64 / rate);
        next.into_iter().chain(scheduled).min_by(f64::total_cmp)
    }
}
