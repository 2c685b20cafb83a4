//! Gives each sentence time to be read, by telling automatic speed to wait before the event that would replace it.

use super::choose::choose_claim;
use super::claim::Claim;
use super::statement::{Gist, Instance};
use crate::facts::auto_speed::has_workload;
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Session};

/// The wall-clock time for reading a sentence, in microseconds.
pub const READING_US: u64 = 1_500_000;
/// The number of sentences that need no reading time when they return after an interruption.
const REMEMBERED_SENTENCES: usize = 4;
/// With more pending writes than this, playback doesn't wait for each one's sentences.
const MAX_NARRATED_WRITES: usize = 3;
/// The maximum number of moments that one forecast examines.
const MAX_FORECAST_STEPS: usize = 100;

/// Returns the part of a claim that needs reading time.
fn gist_of(claim: &Claim, session: &Session) -> Gist {
    let mut gist = claim.describe(session).0.gist;
    let is_burst = session.world().pending_operations().count() > MAX_NARRATED_WRITES;
    gist.instance
        .take_if(|it| is_burst && matches!(it, Instance::Request(_) | Instance::Entry(_)));
    gist
}

/// A period in which the sentence stays the same, unless the user acts.
#[derive(Clone, Copy, Debug)]
struct Forecast {
    /// The branch and [`Session::edits`].
    run: (BranchId, u64),
    from: SimTime,
    until: SimTime,
    /// Whether another sentence appears at `until`. Otherwise the forecast just ends there.
    is_replaced: bool,
}

/// The time for which the current sentence still has to be shown.
#[derive(Clone, Debug, Default)]
pub struct ReadingTimer {
    /// The latest sentences since the user's last action, oldest first.
    shown: Vec<Gist>,
    unread_us: u64,
    forecast: Option<Forecast>,
    /// The value of [`Session::edits`] while the timer is suspended.
    suspended_at_edits: Option<u64>,
}

impl ReadingTimer {
    /// Notes the sentence at the playhead, and forecasts its end. Playback is `slowdown` times slower than real time.
    pub fn update(&mut self, session: &Session, slowdown: u32) {
        // Under a workload, playback doesn't wait.
        if has_workload(session.world()) {
            *self = ReadingTimer::default();
            return;
        }
        let (run, now) = ((session.current_branch(), session.edits()), session.now());
        match self.forecast.filter(|it| it.run == run && it.from <= now) {
            Some(forecast) if now < forecast.until => return,
            Some(_) => {}
            None => _ = self.shown.drain(..self.shown.len().saturating_sub(1)),
        }
        let (claim, mut shown_until) = choose_claim(session);
        let gist = gist_of(&claim, session);
        let is_read = self.suspended_at_edits.take() == Some(session.edits());
        self.show(gist, if is_read { 0 } else { READING_US });
        let horizon = now.after(READING_US / u64::from(slowdown.max(1)));
        let (mut future, mut is_replaced) = (session.clone(), false);
        for _ in 0..MAX_FORECAST_STEPS {
            let action = future.next_action().map(|action| action.time);
            let times = [
                action,
                future.world().next_time(),
                shown_until.map(|at| at.after(1)),
            ];
            let next = times.into_iter().flatten().fold(horizon, SimTime::min);
            future.advance(next.since(future.now()).max(1));
            let (later, until) = choose_claim(&future);
            (is_replaced, shown_until) =
                (later != claim && gist_of(&later, &future) != gist, until);
            if is_replaced || future.now() >= horizon {
                break;
            }
        }
        self.forecast = Some(Forecast {
            run,
            from: now,
            until: future.now(),
            is_replaced,
        });
    }

    fn show(&mut self, gist: Gist, reading_us: u64) {
        if self.shown.last() != Some(&gist) {
            self.unread_us = if self.shown.contains(&gist) {
                0
            } else {
                reading_us
            };
            self.shown.retain(|other| *other != gist);
            self.shown.push(gist);
            self.shown
                .drain(..self.shown.len().saturating_sub(REMEMBERED_SENTENCES));
        }
    }

    /// Stops the timer, as during a pause. The sentence that is shown when it resumes counts as read, unless the user
    /// has acted in the meantime.
    pub fn suspend(&mut self, session: &Session) {
        *self = ReadingTimer {
            suspended_at_edits: Some(session.edits()),
            ..ReadingTimer::default()
        };
    }

    /// Counts `wall_us` of wall-clock time as spent on reading.
    pub fn elapse(&mut self, wall_us: u64) {
        self.unread_us = self.unread_us.saturating_sub(wall_us);
    }

    /// Returns the time up to which playback may advance before the next [`update`](Self::update).
    pub fn next_stop(&self) -> Option<SimTime> {
        let forecast = self.forecast?;
        let waits = forecast.is_replaced && self.unread_us > 0;
        Some(SimTime(forecast.until.0 - u64::from(waits)))
    }

    /// Returns the wall-clock microseconds that playback has to wait at `now`, if any.
    pub fn wait_us(&self, now: SimTime) -> Option<u64> {
        (self.unread_us > 0 && self.next_stop()? <= now).then_some(self.unread_us)
    }
}
