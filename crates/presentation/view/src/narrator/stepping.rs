//! Moves the playhead by one sentence of the narrator. Each of the user's actions starts a sentence too.

use super::choose::choose_claim;
use super::reading::Gist;
use crate::auto_speed::has_workload;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};

/// The time after an action by which its elections and timeouts are over. Later events are not searched.
const SETTLING_US: u64 = 10_000_000;
/// The distance from the start of a sentence at which a step ends, so that new messages have left their senders.
const LANDING_US: u64 = 4_000;

/// Returns whether stepping by sentence suits this moment of any run. Under load, every request has a sentence, and
/// long after an action, scheduled faults and leases cause events that a step would skip.
pub fn suits_sentence_steps(session: &Session) -> bool {
    let acted = session.last_action().map_or(SimTime::ZERO, |it| it.time);
    !has_workload(session.world()) && session.now() <= acted.after(SETTLING_US)
}

/// Moves the playhead into the next sentence. Returns `false` if there is none until the user acts.
pub fn step_to_next_sentence(session: &mut Session) -> bool {
    let mut scanner = Scanner::new(session.clone());
    let Some(start) = scanner.next_start(SimTime(u64::MAX)) else {
        return false;
    };
    land(
        session,
        start,
        scanner.next_start(start.time.after(2 * LANDING_US)),
    );
    true
}

/// Moves the playhead into the previous sentence. Returns `false` if the current one is the first.
pub fn step_to_previous_sentence(session: &mut Session) -> bool {
    // Sentences can only be found forwards, so scan from earlier and earlier actions.
    let mut skipped = 0;
    loop {
        let action = session.past_actions().nth(skipped).filter(|it| it.step > 0);
        let mut past = session.clone();
        past.seek_step(action.as_ref().map_or(0, |it| it.step));
        let mut starts = vec![past.position()];
        let mut scanner = Scanner::new(past);
        while let Some(start) = scanner
            .next_start(session.now())
            .filter(|it| *it <= session.position())
        {
            starts.push(start);
        }
        if let [.., previous, current] = starts[..] {
            land(session, previous, Some(current));
            return true;
        }
        if action.is_none() {
            return false;
        }
        skipped += 1;
    }
}

/// Moves the playhead to just after `start`, at most halfway to the `next` sentence.
fn land(session: &mut Session, start: Position, next: Option<Position>) {
    session.seek_position(start.min(session.end()));
    while session.steps() < start.step && session.step() {}
    let offset_us = next.map_or(LANDING_US, |it| {
        (it.time.since(start.time) / 2).min(LANDING_US)
    });
    let left_us = start.time.after(offset_us).since(session.now());
    if left_us > 0 {
        session.advance(left_us);
    }
}

/// A copy of a session that advances from one sentence to the next.
struct Scanner {
    session: Session,
    gist: Gist,
    shown_until: Option<SimTime>,
}

impl Scanner {
    fn new(session: Session) -> Scanner {
        let (claim, shown_until) = choose_claim(&session);
        Scanner {
            gist: Gist::new(&claim, &session),
            session,
            shown_until,
        }
    }

    /// Returns the start of the next sentence. Gives up once the time is past `limit`.
    fn next_start(&mut self, limit: SimTime) -> Option<Position> {
        let session = &mut self.session;
        let settled = session
            .last_action()
            .map_or(SimTime::ZERO, |it| it.time)
            .after(SETTLING_US);
        let action = session.next_action();
        while session.now() <= limit {
            let times = [
                session.world().next_time(),
                self.shown_until.map(|at| at.after(1)),
            ];
            let next = times
                .into_iter()
                .flatten()
                .min()
                .filter(|at| *at <= settled);
            let is_action = action
                .as_ref()
                .is_some_and(|it| next.is_none_or(|at| it.time <= at));
            if is_action {
                session.redo();
            } else if next? <= session.now() && session.is_live() {
                // The run ends between two events of the same moment, and advancing by no time would not run the second.
                session.step().then_some(())?;
            } else {
                session.advance(next?.since(session.now()));
            }
            let (claim, shown_until) = choose_claim(session);
            let gist = Gist::new(&claim, session);
            self.shown_until = shown_until;
            if std::mem::replace(&mut self.gist, gist) != gist || is_action {
                return Some(session.position());
            }
        }
        None
    }
}
