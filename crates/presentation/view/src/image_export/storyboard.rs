//! The moments that tell a stretch of a run.

use crate::frame_builder::frame;
use crate::timeline::Window;
use crate::wording::describe::HEADLINE_VISIBLE_US;
use quorum_base::SharedSort;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Position, Session};

/// The first stretch begins this long before the first action, in microseconds.
const LEAD_IN_US: u64 = 20_000;
/// How many actions of one moment a caption tells.
const MAX_CAPTION_ACTIONS: usize = 3;

/// A part of a run. `from` is not after `to`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TimeRange {
    pub from: SimTime,
    pub to: SimTime,
}

/// What can happen in a stretch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum KeyEventKind {
    Violation,
    Election,
    Action,
    Commit,
}

/// What is in sight on the timeline, from just before the first action to the playhead.
pub fn default_time_range(session: &Session, window: Window) -> TimeRange {
    let ends = [session.now(), session.end().time].map(|end| end.min(window.to()));
    let to = if ends[0] > window.from {
        ends[0]
    } else {
        ends[1]
    };
    let visible = TimeRange {
        from: window.from.min(to),
        to,
    };
    let acted = key_events(session, visible)
        .into_iter()
        .find(|(_, kind)| *kind == KeyEventKind::Action);
    let before = acted.map(|(at, _)| SimTime(at.0.saturating_sub(LEAD_IN_US)));
    TimeRange {
        from: before.unwrap_or_default().max(visible.from),
        to,
    }
}

/// What happens after the beginning of a stretch and before its end, in order.
fn key_events(session: &Session, range: TimeRange) -> Vec<(SimTime, KeyEventKind)> {
    let actions = action_positions(session).map(|at| (at.time, KeyEventKind::Action));
    let marks = session.summary().markers().iter().map(|mark| {
        let kind = match mark.what {
            MarkerKind::Violated => KeyEventKind::Violation,
            MarkerKind::Elected(..) => KeyEventKind::Election,
            MarkerKind::Committed(_) => KeyEventKind::Commit,
            // Some faults end by themselves.
            MarkerKind::Crashed(_) | MarkerKind::Restarted(_) => KeyEventKind::Action,
        };
        (mark.at.time, kind)
    });
    let mut all: Vec<_> = actions
        .chain(marks)
        .filter(|(at, _)| range.from < *at && *at < range.to)
        .collect();
    all.shared_sort();
    all.dedup_by_key(|(at, _)| *at);
    all
}

/// Where somebody acted or was elected, or a promise broke, up to the playhead: the last `limit` of these places.
pub fn key_positions(session: &Session, limit: usize) -> Vec<Position> {
    let marks = session
        .summary()
        .non_commit_markers()
        .iter()
        .map(|mark| mark.at);
    let mut all: Vec<Position> = action_positions(session)
        .chain(marks)
        .filter(|at| *at <= session.position())
        .collect();
    all.shared_sort();
    all.dedup();
    all.split_off(all.len().saturating_sub(limit))
}

/// The position after each action.
fn action_positions(session: &Session) -> impl Iterator<Item = Position> {
    let actions = session.recording().actions.into_iter();
    actions.map(|action| Position {
        step: action.step,
        time: action.time,
    })
}

/// The sentence of the page at the playhead. Somebody who has paused does several things at one moment, and the page tells only the
/// last: the others come before it.
pub fn caption(session: &Session) -> String {
    let now = session.position();
    let fresh = action_positions(session)
        .filter(|at| *at <= now && now.time.since(at.time) <= HEADLINE_VISIBLE_US);
    let texts = fresh.take(MAX_CAPTION_ACTIONS).chain([now]).map(|at| {
        let mut then = session.clone();
        then.seek_position(at);
        let frame = frame(&then);
        frame
            .names
            .plain_text(&frame.sentence)
            .trim_end_matches('.')
            .to_owned()
    });
    let mut texts: Vec<String> = texts.collect();
    texts.dedup();
    texts.join(". ") + "."
}

/// Four moments of a stretch: its beginning, something that somebody does, what matters most after that, and its end. Where
/// nothing happens, they have equal distances.
pub fn storyboard_times(session: &Session, range: TimeRange) -> [SimTime; 4] {
    let TimeRange { from, to } = range;
    let all = key_events(session, range);
    let cause = all
        .iter()
        .find(|(_, kind)| *kind == KeyEventKind::Action)
        .map(|(at, _)| *at);
    let later = all
        .iter()
        .filter(|(at, _)| cause.is_none_or(|cause| *at > cause));
    let between = |a: SimTime, b: SimTime| SimTime(a.0.midpoint(b.0));
    let effect = later.min_by_key(|(at, kind)| (*kind, *at));
    // An election or a violation comes of the last action before it, rather than of the first.
    let start = effect
        .filter(|(_, kind)| *kind < KeyEventKind::Action)
        .map(|(at, _)| campaign_start(session, *at));
    let last = all
        .iter()
        .rfind(|(at, kind)| *kind == KeyEventKind::Action && Some(*at) < start);
    let (second, third) = match (last.map(|(at, _)| *at).or(cause), effect) {
        (None, None) => (
            from.after(to.since(from) / 3),
            from.after(to.since(from) / 3 * 2),
        ),
        (Some(cause), None) => (cause, between(cause, to)),
        (None, Some((at, KeyEventKind::Election))) => (campaign_start(session, *at).max(from), *at),
        (None, Some((at, _))) => (between(from, *at), *at),
        // If nothing follows, the last picture shows who was elected, and this one how.
        (Some(cause), Some((at, KeyEventKind::Election)))
            if all
                .iter()
                .all(|(later, kind)| later <= at || *kind == KeyEventKind::Commit) =>
        {
            (
                cause,
                Some(campaign_start(session, *at))
                    .filter(|start| *start > cause)
                    .unwrap_or(*at),
            )
        }
        (Some(cause), Some((at, _))) => (cause, *at),
    };
    let third = advance_to_mid_flight(session, third).min(to);
    [
        from,
        advance_to_mid_flight(session, second).min(third),
        third,
        to,
    ]
}

/// When the member that was elected at this moment asked for its votes.
fn campaign_start(session: &Session, elected: SimTime) -> SimTime {
    let lanes = session.summary().member_timelines().iter();
    let mut pairs = lanes.flat_map(|lane| lane.stretches.windows(2));
    let won =
        pairs.find(|pair| pair[1].standing == MemberStatus::Leader && pair[1].from.time == elected);
    won.map_or(elected, |pair| pair[0].from.time)
}

/// A little after a moment, if messages are sent then: at first they hide behind their sender. The sentence is still about it.
fn advance_to_mid_flight(session: &Session, at: SimTime) -> SimTime {
    let mut then = session.clone();
    then.seek(at);
    let flights = frame(&then).flights;
    let sent = flights.iter().filter(|flight| flight.sent == at);
    let half = sent.map(|flight| flight.arrives.since(at) / 2).min();
    at.after(half.unwrap_or(0).min(HEADLINE_VISIBLE_US))
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, WorldOptions};

    fn captions_at(session: &Session, moments: &[SimTime]) -> Vec<String> {
        let caption_at = |at: &SimTime| {
            let mut then = session.clone();
            then.seek(*at);
            caption(&then)
        };
        moments.iter().map(caption_at).collect()
    }

    /// Five members, whose leader crashes after a second. Returns its name, too.
    fn session_with_leader_crash() -> (Session, String) {
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        session.advance(1_000_000);
        let member = session.world().leader().unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        session.advance(900_000);
        (session, format!("infra{member}"))
    }

    #[test]
    fn crash_storyboard_shows_before_crash_election_after() {
        let (session, old) = session_with_leader_crash();
        let new = format!("infra{}", session.world().leader().unwrap().id());
        let range = default_time_range(&session, Window::whole(session.now()));
        assert_eq!(
            range,
            TimeRange {
                from: SimTime(980_000),
                to: session.now()
            }
        );
        let moments = storyboard_times(&session, range);
        let text = captions_at(&session, &moments);
        for (text, (name, phrase)) in text.iter().zip([
            (&old, "leader of term"),
            (&old, "crash"),
            (&new, "vote"),
            (&new, "leader of term"),
        ]) {
            assert!(text.contains(name) && text.contains(phrase), "{text}");
        }
    }

    #[test]
    fn second_panel_names_the_crash_under_load() {
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        session.advance(1_000_000);
        let (client, load) = (quorum_cluster::ClientId(0), Some(Default::default()));
        session.act(Action::SetLoad { client, load }).unwrap();
        session.advance(1_000_000);
        let member = session.world().leader().unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        session.advance(2_000_000);
        let range = default_time_range(&session, Window::whole(session.now()));
        let text = captions_at(&session, &storyboard_times(&session, range));
        assert!(
            text[1].contains(&format!("infra{member} crashed")),
            "{text:#?}"
        );
    }

    #[test]
    fn request_is_shown_in_flight() {
        let (mut session, _) = session_with_leader_crash();
        let (sent, member) = (session.now(), session.world().leader().unwrap().id());
        let (client, request) = (
            quorum_cluster::ClientId(0),
            quorum_kv::Request::put("name".to_owned(), "joe".to_owned()),
        );
        session
            .act(Action::Request {
                client,
                member,
                request,
            })
            .unwrap();
        session.advance(200_000);
        let range = TimeRange {
            from: SimTime(sent.0 - 1_000),
            to: session.now(),
        };
        session.seek(storyboard_times(&session, range)[1]);
        let flights = frame(&session).flights;
        assert!(
            flights
                .iter()
                .any(|flight| flight.sent == sent && sent < session.now()),
            "it has left its sender"
        );
    }

    #[test]
    fn election_is_shown_with_the_action_that_caused_it() {
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        session.advance(1_000_000);
        let leader = session.world().leader().unwrap().id();
        for member in [quorum_raft::NodeId(leader.0 % 5 + 1), leader] {
            session.act(Action::Crash { member }).unwrap();
            session.advance(900_000);
        }
        let range = default_time_range(&session, Window::whole(session.now()));
        assert_eq!(storyboard_times(&session, range)[1], SimTime(1_900_000));
    }

    #[test]
    fn storyboard_times_are_sorted_and_span_the_range() {
        let (session, _) = session_with_leader_crash();
        let times = (0..=19).map(|tenth| SimTime(tenth * 100_000));
        for (from, to) in times.clone().flat_map(|from| {
            times
                .clone()
                .filter(move |to| *to >= from)
                .map(move |to| (from, to))
        }) {
            let moments = storyboard_times(&session, TimeRange { from, to });
            assert!(
                moments.is_sorted() && (moments[0], moments[3]) == (from, to),
                "{moments:?}"
            );
        }
    }

    #[test]
    fn key_positions_end_at_the_playhead() {
        let (mut session, _) = session_with_leader_crash();
        let all = key_positions(&session, 9);
        assert_eq!((all.len(), &key_positions(&session, 2)[..]), (3, &all[1..]));
        session.seek(SimTime(1_000_000));
        assert_eq!(key_positions(&session, 9), all[..2]);
    }

    #[test]
    fn caption_lists_all_actions_made_while_paused() {
        let (mut session, old) = session_with_leader_crash();
        let member = session.world().leader().unwrap().id();
        let back = session
            .world()
            .members()
            .find(|m| m.server().is_none())
            .unwrap()
            .id();
        session.act(Action::Crash { member }).unwrap();
        session.act(Action::Restart { member: back }).unwrap();
        let text = caption(&session);
        let (first, second) = text.split_once(". ").unwrap();
        assert!(
            first.contains(&format!("infra{member}")) && second.contains(&old),
            "{text}"
        );
        assert_eq!(key_positions(&session, 9).len(), 5);
    }
}
