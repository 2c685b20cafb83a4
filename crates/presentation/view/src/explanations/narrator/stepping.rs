//! Moves the playhead by one sentence of the narrator. A count that rises makes a new sentence.
//!
//! Whether a moment is a stop depends only on that moment and the one before, so both directions find the same stops.

use super::scanner::{Scanner, ShownStatusLine, advance_to};
use super::statement::StopPolicy;
use crate::facts::auto_speed::has_workload;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};

/// The time without a new sentence after which the search skips ahead. It covers etcd's default timeouts.
pub(super) const SEARCH_US: u64 = 10_000_000;
/// The distance from the start of a sentence at which a step ends, so that new messages have left their senders.
const STOP_OFFSET_US: u64 = 4_000;
/// The most voters whose responses each get a step.
const MAX_COUNTED_VOTERS: usize = 9;

/// Returns whether stepping by sentence suits this moment of a run. Under load, the sentences leave out the requests.
pub fn suits_sentence_steps(session: &Session) -> bool {
    !has_workload(session.world())
}

/// Moves the playhead into the next sentence. Returns `false` if there is none within ten simulated seconds of the
/// playhead or of a later action, commit or election in the recording.
pub fn step_to_next_sentence(session: &mut Session) -> bool {
    let start = Scanner::new(session.clone()).next_stop(SimTime(u64::MAX));
    start.map(|it| seek_just_after(session, it)).is_some()
}

/// Moves the playhead into the previous sentence. Returns `false` if the current one is the first.
pub fn step_to_previous_sentence(session: &mut Session) -> bool {
    // Stops can only be found forwards, so scan earlier and earlier periods. The last stop is the current sentence.
    let mut distances = [SEARCH_US / 200, SEARCH_US / 10, SEARCH_US].into_iter();
    let (mut past, mut later_stops) = (session.clone(), Vec::new());
    loop {
        let end = past.position();
        if let Some(time) = distances
            .next()
            .and_then(|us| session.now().0.checked_sub(us))
        {
            past.seek(SimTime(time));
        } else if !past.undo() || past.position() >= end {
            past.seek_step(0);
        }
        let is_at_start = past.position() == end;
        let mut scanner = Scanner::new(past.clone());
        let found = std::iter::from_fn(|| scanner.next_stop(end.time).filter(|it| *it <= end));
        let stops = Vec::from_iter(
            is_at_start
                .then_some(end)
                .into_iter()
                .chain(found)
                .chain(later_stops),
        );
        if let [.., previous, _] = stops[..] {
            seek_just_after(session, previous);
            return true;
        }
        if is_at_start {
            return false;
        }
        later_stops = stops;
    }
}

/// Moves the playhead to just after `start`, at most halfway to the next change.
fn seek_just_after(session: &mut Session, start: Position) {
    session.seek_position(start.min(session.end()));
    while session.steps() < start.step && session.step() {}
    advance_to(session, start.time);
    let mut scanner = Scanner::new(session.clone());
    if scanner.shown.stop != StopPolicy::AtQuorum {
        let limit = start.time.after(2 * STOP_OFFSET_US);
        let change = scanner
            .next_change(limit)
            .map_or(limit, |_| scanner.session.now());
        advance_to(session, start.time.after(change.since(start.time) / 2));
    }
}

impl Scanner {
    /// Returns the start of the next sentence at which a step stops, up to the time `limit`.
    fn next_stop(&mut self, limit: SimTime) -> Option<Position> {
        let mut horizon = self.session.now().after(SEARCH_US);
        loop {
            let before = self.next_change(limit.min(horizon)).or_else(|| {
                let before = self.skip_idle_time(limit);
                horizon = self.session.now().after(SEARCH_US);
                before
            })?;
            let (session, shown) = (&self.session, &self.shown);
            let is_action = session
                .last_action()
                .is_some_and(|it| (it.step, it.time) == (session.steps(), session.now()));
            let is_notable = is_action
                || shown.gist != before.gist
                || shown.stop != StopPolicy::Normal
                || session.world().conf_state().voters.len() <= MAX_COUNTED_VOTERS;
            if is_notable && shown.text != before.text {
                return Some(session.position());
            }
            if is_action {
                horizon = session.now().after(SEARCH_US);
            }
        }
    }

    /// Advances to the next action or the next claim, up to the time `limit`. Returns what was shown before it.
    fn next_change(&mut self, limit: SimTime) -> Option<ShownStatusLine> {
        loop {
            if let Some(before) = self.advance_observing(limit)? {
                return Some(before);
            }
        }
    }

    /// Skips to the next recorded action, or to shortly before a commit or an election, as after a lease expires.
    fn skip_idle_time(&mut self, limit: SimTime) -> Option<ShownStatusLine> {
        let session = &mut self.session;
        let (summary, world) = (session.summary(), session.world());
        let markers = if world.has_kubernetes() || has_workload(world) {
            summary.non_commit_markers()
        } else {
            summary.markers()
        };
        let marker = markers
            .get(markers.partition_point(|it| it.at.step <= session.steps()))
            .map(|it| it.at.time);
        let action = session.next_action().map(|it| it.time);
        let next = action
            .into_iter()
            .chain(marker)
            .min()
            .filter(|at| *at <= limit)?;
        if action == Some(next) {
            session.redo();
        } else {
            advance_to(session, SimTime(next.0.saturating_sub(SEARCH_US / 2)));
        }
        self.observe(true)
    }
}
