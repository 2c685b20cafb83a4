//! The one player: it plays whatever scene is shown, and moves its playhead.

use super::Run;
use crate::cluster::ClientId;
use crate::sim::SimTime;
use crate::timeline::Position;
use crate::ui::pace::Coming;
use crate::view::{Scene, kubernetes};
use crate::words::tr;

/// How many steps happen before the run asks whether there is enough: about a millisecond of 25 members.
const STEPS_AT_ONCE: u64 = 50;

impl Run {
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
    pub fn toggle(&mut self) {
        if let Some(incident) = &mut self.incident
            && incident.position() == incident.end()
        {
            incident.seek(SimTime::ZERO);
        }
        self.playback.toggle();
    }

    /// The speed in a few words, and in a sentence. That of an incident changes all the time, so they say how much faster than
    /// usual it is.
    pub fn speed_words(&self) -> (String, String) {
        let speed = self.playback.speed;
        if self.incident.is_none() {
            return match self.playback.is_automatic() {
                true => (
                    self.playback.present_words(),
                    tr!("speed.automatic").to_owned(),
                ),
                false => (speed.words(), speed.description()),
            };
        }
        let times = format!("{}×", speed.times());
        let told = tr!("incident.pace", times = times);
        (times, told)
    }

    /// Advances the run by this much wall-clock time, or until `enough` says that the page has other things to do. Returns
    /// how much of the time is left, in microseconds. [`Run::refresh`] has to be called to see what has happened.
    pub fn pass_until(&mut self, wall_us: u64, enough: &dyn Fn() -> bool) -> u64 {
        if let Some(incident) = &mut self.incident {
            let faster = self.playback.speed.times();
            if self.playback.rate() > 0.0 && !incident.pass(wall_us, faster) {
                self.playback.playing = false;
            }
            return 0;
        }
        if self.rush.is_some() {
            return u64::from(self.rush_on(enough));
        }
        if self.playback.is_automatic() {
            return self.pass_automatically(wall_us, enough);
        }
        let rate = self.playback.rate();
        if rate == 0.0 {
            self.playback.pass_waiting(wall_us);
            return 0;
        }
        let now = self.session.now();
        let mut us = self.playback.pass(wall_us);
        if let Some(wakes) = self.wakes {
            us = us.min(wakes.since(now));
        }
        let until = now.after(us);
        let stop = self.stops_at.filter(|place| place.time <= until);
        // The last events before a stop are those up to its step.
        let before = stop.map_or(until, |place| SimTime(place.time.0.saturating_sub(1)));
        let is_there = self.advance_to(before, enough);
        let left_us = match stop {
            Some(place) if is_there => {
                self.go(place);
                0
            }
            _ => until.since(self.session.now()),
        };
        self.hurry();
        (left_us as f64 / rate * 1_000.0) as u64
    }

    /// Advances the run to a moment, in pieces. Returns `false` if it has not come there before there was `enough`.
    pub(super) fn advance_to(&mut self, until: SimTime, enough: &dyn Fn() -> bool) -> bool {
        loop {
            let left_us = until.since(self.session.now());
            if self.session.advance_within(left_us, STEPS_AT_ONCE) {
                return true;
            }
            if enough() {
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
    pub(super) fn hurry(&mut self) {
        if self.playback.is_automatic() {
            self.wakes = None;
            return;
        }
        let world = self.session.world();
        // Clients that write by themselves are there to be watched, so time does not pass faster.
        let mut clients = (0..ClientId::COUNT).map(ClientId);
        let has_load = clients.any(|id| world.workload_of(id).is_some());
        if let Some(idle_us) = kubernetes::controller_wait_us(world).filter(|_| !has_load) {
            self.wakes = None;
            return self.playback.hurry_through(idle_us);
        }
        let is_busy = has_load || world.messages_in_flight().next().is_some();
        let quiet = world.next_time().filter(|_| !is_busy);
        let quiet_us = quiet.map_or(0, |next| next.since(self.session.now()));
        self.playback.hurry(quiet_us);
        self.wakes = quiet.filter(|_| self.playback.hurries());
    }

    /// How fast the scene plays, in microseconds of its time per millisecond of wall-clock time.
    pub fn rate(&self) -> f64 {
        let rate = self.playback.rate();
        match &self.incident {
            Some(incident) if rate > 0.0 => incident.pace().0 * self.playback.speed.times(),
            _ => rate,
        }
    }

    /// Chooses the speed for the state at the playhead, if the speed is automatic.
    pub fn update_speed(&mut self) {
        if self.playback.is_automatic() {
            self.choose_tempo();
        }
    }

    /// Returns the milliseconds until automatic playback changes its speed, if it does so soon.
    pub fn next_speed_change_ms(&self) -> Option<f64> {
        self.playback
            .is_automatic()
            .then(|| self.speed_change_ms())?
    }

    /// The length of a quiet time that passes faster, in microseconds.
    pub fn quiet_us(&self) -> Option<u64> {
        Some(self.wakes?.since(self.session.now()))
    }

    /// Plays to a later position and stops there. Asking for the same position again jumps to it.
    pub fn play_to(&mut self, place: Position) {
        if self.playback.playing && self.stops_at == Some(place) {
            return self.go(place);
        }
        self.playback.playing = true;
        self.stops_at = Some(place);
    }

    /// The next visible changes if nobody acts.
    pub fn coming(&self) -> Coming {
        let rate = self.rate();
        let until = |at: SimTime| at.since(self.scene().position().time) as f64 / rate;
        if let Some(incident) = &self.incident {
            return Coming {
                turn_ms: Some(until(incident.pace().1)),
                news_ms: None,
            };
        }
        Coming {
            turn_ms: self
                .ahead
                .turn
                .into_iter()
                .chain(self.wakes)
                .min()
                .map(until),
            news_ms: self.ahead.news.map(until),
        }
    }

    /// Jumps to a position and pauses.
    pub fn go(&mut self, position: Position) {
        (self.playback.playing, self.stops_at) = (false, None);
        self.scene_mut().seek_position(position);
    }

    /// Jumps to a moment and pauses.
    pub fn go_to(&mut self, time: SimTime) {
        (self.playback.playing, self.stops_at) = (false, None);
        self.scene_mut().seek(time);
    }
}
