//! The player's automatic mode: advances the run event by event, each at the speed that [`SpeedState`] chooses.

use super::{Player, Wait};
use crate::sim::SimTime;
use crate::ui::scheduler::MAX_FRAME_US;
use crate::view::auto_speed::{
    SpeedState, is_under_steady_load, needs_grace_period, next_change_time,
};

/// The time for which playback holds a commit or an election win, in microseconds of wall-clock time.
const HOLD_US: u64 = 800_000;

impl Player {
    /// Advances the run by `wall_us` microseconds of wall-clock time, or until there is `should_yield`. Returns the time left.
    pub(super) fn advance_at_auto_speed(
        &mut self,
        wall_us: u64,
        should_yield: &dyn Fn() -> bool,
    ) -> u64 {
        let mut left_us = wall_us.min(MAX_FRAME_US);
        while left_us > 0 && self.playback.appears_playing() && !self.playback.is_scrubbing {
            if let Wait::Timed(hold_us) = self.playback.wait {
                self.playback.advance_wait(left_us);
                left_us = left_us.saturating_sub(hold_us);
                continue;
            }
            let phase = self.update_tempo();
            // The playhead can be between two events of the same moment, and time has to pass for the second one to run.
            let until_event = self
                .next_event_time()
                .filter(|_| !is_under_steady_load(&self.session))
                .map(|at| at.since(self.session.now()).max(1));
            let (us, spent_us) = self.playback.advance_up_to(left_us, until_event);
            left_us -= spent_us;
            let until = self.session.now().after(us);
            if let Some(stop) = self.stops_at.filter(|stop| stop.time <= until) {
                self.seek(stop);
                break;
            }
            self.advance_to(until, should_yield);
            if phase.has_election_or_commit(self.session.world()) {
                self.playback.wait = Wait::Timed(HOLD_US);
            }
            if should_yield() {
                self.update_tempo();
                return left_us;
            }
        }
        self.update_tempo();
        0
    }

    /// Sets the tempo for the state at the playhead, and returns that state.
    pub(super) fn update_tempo(&mut self) -> SpeedState {
        let (session, phase) = (&self.session, SpeedState::from_session(&self.session));
        let action = session
            .last_action()
            .filter(|last| last.time == session.now());
        if action.is_some_and(|last| needs_grace_period(&last.action, session.world())) {
            self.playback.start_grace_period();
        }
        self.playback.set_tempo(phase.speed());
        phase
    }

    /// Removes the future messages that are sent when the speed changes, or later. The browser would start them at the
    /// present speed, so they would flash up just before a hold.
    pub(super) fn drop_flights_after_speed_change(&mut self) {
        if self.playback.is_auto_speed()
            && !self.look_ahead.flights.is_empty()
            && let Some(change) = next_change_time(&self.session, self.look_ahead_us)
        {
            self.look_ahead
                .flights
                .retain(|flight| flight.sent < change);
        }
    }

    /// Returns the time of the next event, or of the next recorded action while the run is replayed.
    fn next_event_time(&self) -> Option<SimTime> {
        let action = self.session.next_action().map(|action| action.time);
        let event = self.session.world().next_time();
        event.into_iter().chain(action).min()
    }

    /// Returns the wall-clock time until the speed changes, in milliseconds, if that is before the next regular frame.
    pub(super) fn until_speed_change_ms(&self) -> Option<f64> {
        /// A bound on the time between two frames, in milliseconds, where the stage does not look ahead.
        const HORIZON_MS: f64 = 100.0;
        let rate = self.playback.rate();
        let scheduled = self
            .playback
            .until_speed_change_us()
            .map(|us| us as f64 / 1_000.0);
        if rate == 0.0 {
            return scheduled;
        }
        let horizon_us = self.look_ahead_us.max((HORIZON_MS * rate) as u64);
        let next = next_change_time(&self.session, horizon_us);
        let next = next.map(|at| at.since(self.session.now()) as f64 / rate);
        next.into_iter().chain(scheduled).min_by(f64::total_cmp)
    }
}
