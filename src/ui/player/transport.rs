//! The player's transport controls (play, pause, seek, advance), for both the simulation and an incident replay.

use super::fast_forward::FastForward;
use super::{PlaybackHold, Player};
use crate::ui::scheduler::NextChanges;
use quorum_cluster::ClientId;
use quorum_sim::SimTime;
use quorum_timeline::Position;
use quorum_view::narrator::{ReadingTimer, step_to_next_sentence, step_to_previous_sentence};
use quorum_view::{Scene, kubernetes};

/// The number of steps to simulate before checking whether to yield to the browser: about 1 ms with 25 members.
const BATCH_STEPS: u64 = 50;

/// The state that makes playback deviate from its speed.
#[derive(Default)]
pub(super) struct Pacing {
    pub reading_timer: ReadingTimer,
    /// The time of the next simulation event, while playback is sped up because no message is in flight.
    pub idle_until: Option<SimTime>,
    pub is_console_waiting: bool,
    /// The position at which playback pauses automatically.
    pub auto_pause_at: Option<Position>,
    pub fast_forward: Option<FastForward>,
    /// The run generation and the position after the last step by sentence.
    pub stepped_to: Option<(u64, Position)>,
    /// Whether that step went forward and found nothing.
    pub found_no_next_status_line: bool,
}

impl Player {
    /// Sets whether the user is waiting for a console command, such as `sleep`. Automatic speed then plays idle time in
    /// real time.
    pub(crate) fn set_console_waiting(&mut self, is_waiting: bool) {
        self.pacing.is_console_waiting = is_waiting;
    }

    /// Returns the position at which playback pauses by itself, if any.
    pub(crate) fn auto_pause_at(&self) -> Option<Position> {
        self.pacing.auto_pause_at
    }

    /// Returns the scene being shown: the incident replay if there is one, and otherwise the simulation session.
    pub(crate) fn scene(&self) -> &dyn Scene {
        match &self.incident {
            Some(incident) => &**incident,
            None => &self.session,
        }
    }

    pub(crate) fn scene_mut(&mut self) -> &mut dyn Scene {
        match &mut self.incident {
            Some(incident) => &mut **incident,
            None => &mut self.session,
        }
    }

    /// Pauses or resumes playback. An incident replay that has reached its end restarts.
    pub(crate) fn toggle_playback(&mut self) {
        if let Some(incident) = &mut self.incident
            && incident.position() == incident.end()
        {
            incident.seek(SimTime::ZERO);
        }
        self.playback.toggle();
    }

    /// Pauses at the next or the previous sentence of the status line. Returns `false` if there is none.
    pub(crate) fn step_status_line(&mut self, forward: bool) -> bool {
        (self.playback.is_playing, self.playback.hold, self.error) =
            (false, PlaybackHold::None, None);
        self.pacing.auto_pause_at = None;
        let has_moved = if forward {
            step_to_next_sentence(&mut self.session)
        } else {
            step_to_previous_sentence(&mut self.session)
        };
        self.pacing.stepped_to = Some((self.run_generation(), self.session.position()));
        self.pacing.found_no_next_status_line = forward && !has_moved;
        has_moved
    }

    /// Returns whether the user has just tried to step past the last sentence.
    pub(crate) fn has_no_next_status_line(&self) -> bool {
        self.is_stepping() && self.pacing.found_no_next_status_line
    }

    /// Returns whether the run is paused where a step by sentence has left it.
    pub(crate) fn is_stepping(&self) -> bool {
        self.incident.is_none()
            && !self.playback.is_playing
            && self.pacing.stepped_to == Some((self.run_generation(), self.session.position()))
    }

    /// Plays for `wall_us` of wall-clock time, or until `should_yield` returns `true`, and returns the unused time.
    /// Call [`Player::refresh`] afterwards to update the view model.
    pub(crate) fn advance_time_slice(
        &mut self,
        wall_us: u64,
        should_yield: &dyn Fn() -> bool,
    ) -> u64 {
        if let Some(incident) = &mut self.incident {
            let faster = self.playback.speed.relative_to_default();
            if self.playback.rate() > 0.0 && !incident.advance(wall_us, faster) {
                self.playback.is_playing = false;
            }
            return 0;
        }
        if self.pacing.fast_forward.is_some() {
            return u64::from(self.continue_fast_forward(should_yield));
        }
        if self.playback.is_auto_speed() {
            return self.advance_at_auto_speed(wall_us, should_yield);
        }
        let rate = self.playback.rate();
        if rate == 0.0 {
            self.playback.count_down_hold(wall_us);
            return 0;
        }
        let now = self.session.now();
        let mut us = self.playback.wall_to_sim_us(wall_us);
        if let Some(idle_until) = self.pacing.idle_until {
            us = us.min(idle_until.since(now));
        }
        let until = now.after(us);
        let stop = self
            .pacing
            .auto_pause_at
            .filter(|target| target.time <= until);
        // Stop just short of the target's time, so that `seek` runs only the events up to its step.
        let before = stop.map_or(until, |target| SimTime(target.time.0.saturating_sub(1)));
        let has_arrived = self.advance_to(before, should_yield);
        let left_us = match stop {
            Some(target) if has_arrived => {
                self.seek_position(target);
                0
            }
            _ => until.since(self.session.now()),
        };
        self.speed_up_if_idle();
        (left_us as f64 / rate * 1_000.0) as u64
    }

    /// Advances the simulation to `until` in batches. Returns `false` if `should_yield` stopped it early.
    pub(super) fn advance_to(&mut self, until: SimTime, should_yield: &dyn Fn() -> bool) -> bool {
        loop {
            let left_us = until.since(self.session.now());
            if self.session.advance_within(left_us, BATCH_STEPS) {
                return true;
            }
            if should_yield() {
                // Finish the events of this instant, so that yielding can't put a user action between them.
                let now = self.session.now();
                while self.session.world().next_time() == Some(now) {
                    self.session.step();
                }
                return false;
            }
        }
    }

    /// Speeds up playback while no message is in flight, or while the Kubernetes demo's controllers are only waiting.
    pub(super) fn speed_up_if_idle(&mut self) {
        if self.playback.is_auto_speed() {
            self.pacing.idle_until = None;
            return;
        }
        let world = self.session.world();
        // The user wants to watch a running workload, so don't speed it up.
        let mut clients = (0..ClientId::COUNT).map(ClientId);
        let has_load = clients.any(|id| world.workload_of(id).is_some());
        if let Some(idle_us) = kubernetes::worker_grace_us(world).filter(|_| !has_load) {
            self.pacing.idle_until = None;
            return self.playback.speed_up_controller_wait(idle_us);
        }
        let is_busy = has_load || world.messages_in_flight().next().is_some();
        let idle_until = world.next_time().filter(|_| !is_busy);
        let idle_us = idle_until.map_or(0, |next| next.since(self.session.now()));
        self.playback.speed_up_idle(idle_us);
        self.pacing.idle_until = idle_until.filter(|_| self.playback.is_sped_up());
    }

    /// Returns the microseconds of simulated or replayed time that pass per wall-clock millisecond; 0 while paused.
    pub(crate) fn rate(&self) -> f64 {
        let rate = self.playback.rate();
        match &self.incident {
            Some(incident) if rate > 0.0 => {
                incident.speed().0 * self.playback.speed.relative_to_default()
            }
            _ => rate,
        }
    }

    /// Chooses the speed for the cluster's state at the playhead, if the speed is automatic.
    pub(crate) fn update_auto_speed(&mut self) {
        if self.playback.is_auto_speed() {
            self.update_speed_level();
        }
    }

    /// Returns the simulated time left in the idle period that playback is speeding through, if any.
    pub(crate) fn remaining_idle_us(&self) -> Option<u64> {
        Some(self.pacing.idle_until?.since(self.session.now()))
    }

    /// Plays up to `position` and pauses there. A second call with the same position jumps there immediately.
    pub(crate) fn play_to(&mut self, position: Position) {
        if self.playback.is_playing && self.pacing.auto_pause_at == Some(position) {
            return self.seek_position(position);
        }
        self.playback.is_playing = true;
        self.pacing.auto_pause_at = Some(position);
    }

    /// Predicts the wall-clock time until the next role change and until the next change to a Raft log. Assumes no user
    /// input.
    pub(crate) fn time_until_changes(&self) -> NextChanges {
        let rate = self.rate();
        let until = |at: SimTime| at.since(self.scene().position().time) as f64 / rate;
        if let Some(incident) = &self.incident {
            return NextChanges {
                until_role_change_ms: Some(until(incident.speed().1)),
                until_log_change_ms: None,
            };
        }
        let role_changes = self
            .models
            .predicted_events
            .next_election_change
            .into_iter()
            .chain(self.pacing.idle_until);
        NextChanges {
            until_role_change_ms: role_changes.min().map(until),
            until_log_change_ms: self.models.predicted_events.next_log_change.map(until),
        }
    }

    /// Moves the playhead to `position` and pauses.
    pub(crate) fn seek_position(&mut self, position: Position) {
        (self.playback.is_playing, self.pacing.auto_pause_at) = (false, None);
        self.scene_mut().seek_position(position);
    }

    /// Moves the playhead to `time` and pauses.
    pub(crate) fn seek_time(&mut self, time: SimTime) {
        (self.playback.is_playing, self.pacing.auto_pause_at) = (false, None);
        self.scene_mut().seek(time);
    }
}
