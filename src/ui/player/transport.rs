//! The one player: it plays whatever scene is shown, and moves its playhead.

use super::Player;
use crate::cluster::ClientId;
use crate::sim::SimTime;
use crate::timeline::Position;
use crate::ui::scheduler::NextChanges;
use crate::view::{Scene, kubernetes};
use crate::words::tr;

/// How many steps happen before the run asks whether there is enough: about a millisecond of 25 members.
const BATCH_STEPS: u64 = 50;

impl Player {
    /// What is shown.
    pub fn scene(&self) -> &dyn Scene {
        match &self.incident {
            Some(incident) => &**incident,
            None => &self.session,
        }
    }

    pub fn scene_mut(&mut self) -> &mut dyn Scene {
        match &mut self.incident {
            Some(incident) => &mut **incident,
            None => &mut self.session,
        }
    }

    /// Pauses the scene, or plays it. An incident that is at its end plays again.
    pub fn toggle_playback(&mut self) {
        if let Some(incident) = &mut self.incident
            && incident.position() == incident.end()
        {
            incident.seek(SimTime::ZERO);
        }
        self.playback.toggle();
    }

    /// The speed in a few words, and in a sentence. That of an incident changes all the time, so they say how much faster than
    /// usual it is.
    pub fn speed_labels(&self) -> (String, String) {
        let speed = self.playback.speed;
        if self.incident.is_none() {
            return if self.playback.is_auto_speed() {
                (
                    self.playback.long_speed_label(),
                    tr!("speed.automatic").to_owned(),
                )
            } else {
                (speed.long_label(), speed.aria_label())
            };
        }
        let times = format!("{}×", speed.relative_to_default());
        let description = tr!("incident.pace", times = times);
        (times, description)
    }

    /// Advances the run by this much wall-clock time, or until `should_yield` says that the page has other things to do. Returns
    /// how much of the time is left, in microseconds. [`Player::refresh`] has to be called to see what has happened.
    pub fn advance_time_slice(&mut self, wall_us: u64, should_yield: &dyn Fn() -> bool) -> u64 {
        if let Some(incident) = &mut self.incident {
            let faster = self.playback.speed.relative_to_default();
            if self.playback.rate() > 0.0 && !incident.pass(wall_us, faster) {
                self.playback.is_playing = false;
            }
            return 0;
        }
        if self.fast_forward.is_some() {
            return u64::from(self.continue_fast_forward(should_yield));
        }
        if self.playback.is_auto_speed() {
            return self.advance_at_auto_speed(wall_us, should_yield);
        }
        let rate = self.playback.rate();
        if rate == 0.0 {
            self.playback.advance_wait(wall_us);
            return 0;
        }
        let now = self.session.now();
        let mut us = self.playback.advance(wall_us);
        if let Some(idle_until) = self.idle_until {
            us = us.min(idle_until.since(now));
        }
        let until = now.after(us);
        let stop = self.stops_at.filter(|target| target.time <= until);
        // The last events before a stop are those up to its step.
        let before = stop.map_or(until, |target| SimTime(target.time.0.saturating_sub(1)));
        let has_arrived = self.advance_to(before, should_yield);
        let left_us = match stop {
            Some(target) if has_arrived => {
                self.seek(target);
                0
            }
            _ => until.since(self.session.now()),
        };
        self.speed_up_if_idle();
        (left_us as f64 / rate * 1_000.0) as u64
    }

    /// Advances the run to a moment, in pieces. Returns `false` if it has not come there before there was `should_yield`.
    pub(super) fn advance_to(&mut self, until: SimTime, should_yield: &dyn Fn() -> bool) -> bool {
        loop {
            let left_us = until.since(self.session.now());
            if self.session.advance_within(left_us, BATCH_STEPS) {
                return true;
            }
            if should_yield() {
                // What happens at the same moment happens before somebody acts, as if the run had not stopped here.
                let now = self.session.now();
                while self.session.world().next_time() == Some(now) {
                    self.session.step();
                }
                return false;
            }
        }
    }

    /// Makes time pass faster while no message is on its way and nothing happens, or while the controllers of a shop only wait.
    pub(super) fn speed_up_if_idle(&mut self) {
        if self.playback.is_auto_speed() {
            self.idle_until = None;
            return;
        }
        let world = self.session.world();
        // Clients that write by themselves are there to be watched, so time does not pass faster.
        let mut clients = (0..ClientId::COUNT).map(ClientId);
        let has_load = clients.any(|id| world.workload_of(id).is_some());
        if let Some(idle_us) = kubernetes::controller_wait_us(world).filter(|_| !has_load) {
            self.idle_until = None;
            return self.playback.speed_up_wait(idle_us);
        }
        let is_busy = has_load || world.messages_in_flight().next().is_some();
        let idle_until = world.next_time().filter(|_| !is_busy);
        let idle_us = idle_until.map_or(0, |next| next.since(self.session.now()));
        self.playback.speed_up_idle(idle_us);
        self.idle_until = idle_until.filter(|_| self.playback.is_sped_up());
    }

    /// How fast the scene plays, in microseconds of its time per millisecond of wall-clock time.
    pub fn rate(&self) -> f64 {
        let rate = self.playback.rate();
        match &self.incident {
            Some(incident) if rate > 0.0 => {
                incident.pace().0 * self.playback.speed.relative_to_default()
            }
            _ => rate,
        }
    }

    /// Chooses the speed for the state at the playhead, if the speed is automatic.
    pub fn update_speed(&mut self) {
        if self.playback.is_auto_speed() {
            self.update_tempo();
        }
    }

    /// Returns the milliseconds until automatic playback changes its speed, if it does so soon.
    pub fn next_speed_change_ms(&self) -> Option<f64> {
        self.playback
            .is_auto_speed()
            .then(|| self.until_speed_change_ms())?
    }

    /// The length of a quiet time that passes faster, in microseconds.
    pub fn idle_us(&self) -> Option<u64> {
        Some(self.idle_until?.since(self.session.now()))
    }

    /// Plays to a later position and stops there. Asking for the same position again jumps to it.
    pub fn play_to(&mut self, position: Position) {
        if self.playback.is_playing && self.stops_at == Some(position) {
            return self.seek(position);
        }
        self.playback.is_playing = true;
        self.stops_at = Some(position);
    }

    /// The next visible changes if nobody acts.
    pub fn next_changes(&self) -> NextChanges {
        let rate = self.rate();
        let until = |at: SimTime| at.since(self.scene().position().time) as f64 / rate;
        if let Some(incident) = &self.incident {
            return NextChanges {
                role_change_ms: Some(until(incident.pace().1)),
                log_change_ms: None,
            };
        }
        NextChanges {
            role_change_ms: self
                .look_ahead
                .turn
                .into_iter()
                .chain(self.idle_until)
                .min()
                .map(until),
            log_change_ms: self.look_ahead.news.map(until),
        }
    }

    /// Jumps to a position and pauses.
    pub fn seek(&mut self, position: Position) {
        (self.playback.is_playing, self.stops_at) = (false, None);
        self.scene_mut().seek_position(position);
    }

    /// Jumps to a moment and pauses.
    pub fn seek_time(&mut self, time: SimTime) {
        (self.playback.is_playing, self.stops_at) = (false, None);
        self.scene_mut().seek(time);
    }
}
