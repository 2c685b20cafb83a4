//! Chooses the times and captions of a storyboard: four images that summarize a time range of a simulation run.

use quorum_base::SharedSort;
use quorum_cluster::{Action, Address};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Position, Session};
use quorum_view::frame;
use quorum_view::wording::describe::HEADLINE_VISIBLE_US;

/// The maximum number of recent user actions that one caption mentions.
const MAX_CAPTION_ACTIONS: usize = 3;

/// A time range of a simulation run, with `from <= to`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TimeRange {
    pub from: SimTime,
    pub to: SimTime,
}

/// The kinds of event that a storyboard can show, most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum NotableEventKind {
    Violation,
    Election,
    Action,
    Commit,
}

/// Returns the user actions, crashes, restarts, elections, commits and safety violations strictly inside `range`, in
/// time order. Of simultaneous events, only the most important is kept.
pub(crate) fn notable_events(
    session: &Session,
    range: TimeRange,
) -> Vec<(SimTime, NotableEventKind)> {
    let actions = action_positions(session).map(|at| (at.time, NotableEventKind::Action));
    let marker_events = session.summary().markers().iter().map(|marker| {
        let kind = match marker.what {
            MarkerKind::Violated => NotableEventKind::Violation,
            MarkerKind::Elected(..) => NotableEventKind::Election,
            MarkerKind::Committed(_) => NotableEventKind::Commit,
            // A timed fault ends without a recorded action, so these markers count as actions too.
            MarkerKind::Crashed(_) | MarkerKind::Restarted(_) => NotableEventKind::Action,
        };
        (marker.at.time, kind)
    });
    let mut all: Vec<_> = actions
        .chain(marker_events)
        .filter(|(at, _)| range.from < *at && *at < range.to)
        .collect();
    all.shared_sort();
    all.dedup_by_key(|(at, _)| *at);
    all
}

/// Returns the timeline positions of the last `limit` notable events up to the playhead. Notable events are user
/// actions, elections, crashes, restarts and safety violations.
pub fn notable_event_positions(session: &Session, limit: usize) -> Vec<Position> {
    let markers = session.summary().non_commit_markers();
    let mut all: Vec<Position> = action_positions(session)
        .chain(markers.iter().map(|marker| marker.at))
        .filter(|at| *at <= session.position())
        .collect();
    all.shared_sort();
    all.dedup();
    all.split_off(all.len().saturating_sub(limit))
}

/// Returns the timeline position just after each user action, such as crashing a member.
fn action_positions(session: &Session) -> impl Iterator<Item = Position> {
    let actions = session.recording().actions.into_iter();
    let actions = actions.filter(|it| !it.action.is_setup() && !it.action.is_scheduling_decision());
    actions.map(|action| Position {
        step: action.step,
        time: action.time,
    })
}

/// Returns a caption for an exported image: the user's recent actions, then the status line. The status line alone
/// would describe only the result of several actions made while paused.
pub fn caption(session: &Session) -> String {
    let frame = frame(session);
    let fresh: Vec<_> = session
        .past_actions()
        .take_while(|it| session.now().since(it.time) <= HEADLINE_VISIBLE_US)
        .filter(|it| !it.action.is_setup())
        .collect();
    let is_request = |action: &Action| matches!(action, Action::Request { .. });
    let ends_in_request = fresh.first().is_some_and(|it| is_request(&it.action));
    // The status line reports a request that is the latest action. Of several in flight, it reports only one.
    let senders = frame.messages_in_flight.iter().map(|flight| flight.from);
    let lists_requests = ends_in_request
        && fresh.get(1).is_some_and(|it| is_request(&it.action))
        && senders
            .filter(|it| matches!(it, Address::Client(_)))
            .count()
            > 1;
    let actions = fresh
        .iter()
        .skip(usize::from(ends_in_request && !lists_requests))
        .take(MAX_CAPTION_ACTIONS)
        .map(|it| frame.names.capitalized_action_text(&it.action));
    let mut texts: Vec<String> = actions.collect();
    texts.reverse();
    if !lists_requests {
        let status = frame.names.plain_text(&frame.status_line);
        texts.push(status.trim_end_matches('.').to_owned());
    }
    texts.dedup();
    texts.join(". ") + "."
}

/// Chooses the times of a storyboard's four panels: the start of `range`, a user action, the most important event after
/// that action, and the end of `range`. If nothing happens, the times are evenly spaced.
pub fn storyboard_times(session: &Session, range: TimeRange) -> [SimTime; 4] {
    let TimeRange { from, to } = range;
    let all = notable_events(session, range);
    let cause = all
        .iter()
        .find(|(_, kind)| *kind == NotableEventKind::Action)
        .map(|(at, _)| *at);
    let later = all
        .iter()
        .filter(|(at, _)| cause.is_none_or(|cause| *at > cause));
    let between = |a: SimTime, b: SimTime| SimTime(a.0.midpoint(b.0));
    let effect = later.min_by_key(|(at, kind)| (*kind, *at));
    // An election or violation is more likely caused by the last action before it than by the first.
    let start = effect
        .filter(|(_, kind)| *kind < NotableEventKind::Action)
        .map(|(at, _)| campaign_start_time(session, *at));
    let last = all
        .iter()
        .rfind(|(at, kind)| *kind == NotableEventKind::Action && Some(*at) < start);
    let only_commits_after = |time: &SimTime| {
        all.iter()
            .all(|(at, kind)| at <= time || *kind == NotableEventKind::Commit)
    };
    let a_third = to.since(from) / 3;
    let (second, third) = match (last.map(|(at, _)| *at).or(cause), effect) {
        (None, None) => (from.after(a_third), from.after(a_third * 2)),
        (Some(cause), None) => (cause, between(cause, to)),
        (None, Some((at, NotableEventKind::Election))) => {
            (campaign_start_time(session, *at).max(from), *at)
        }
        (None, Some((at, _))) => (between(from, *at), *at),
        // The last panel will show the new leader, so the third can show its campaign.
        (Some(cause), Some((at, NotableEventKind::Election))) if only_commits_after(at) => {
            let start = campaign_start_time(session, *at);
            (cause, if start > cause { start } else { *at })
        }
        (Some(cause), Some((at, _))) => (cause, *at),
    };
    let third = mid_flight_time(session, third).min(to);
    let second = mid_flight_time(session, second).min(third);
    [from, second, third, to]
}

/// Given the time at which a leader was `elected`, returns the time at which it became a candidate. Returns `elected`
/// unchanged if no election was won at that time.
fn campaign_start_time(session: &Session, elected: SimTime) -> SimTime {
    let lanes = session.summary().member_timelines().iter();
    let mut pairs = lanes.flat_map(|lane| lane.stretches.windows(2));
    let won =
        pairs.find(|pair| pair[1].standing == MemberStatus::Leader && pair[1].from.time == elected);
    won.map_or(elected, |pair| pair[0].from.time)
}

/// Advances the time `at` until the messages sent at that time are mid-flight, because the diagram hides a just-sent
/// message behind its sender. The advance is capped so that the status line still describes the same event.
fn mid_flight_time(session: &Session, at: SimTime) -> SimTime {
    let mut past_session = session.clone();
    past_session.seek(at);
    let flights = frame(&past_session).messages_in_flight;
    let sent = flights.iter().filter(|flight| flight.sent == at);
    let half = sent.map(|flight| flight.arrives.since(at) / 2).min();
    at.after(half.unwrap_or(0).min(HEADLINE_VISIBLE_US))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::send;
    use quorum_cluster::{Action, WorldOptions};
    use quorum_kv::Request;

    /// Returns the range from just before the first action to the playhead.
    fn range_of_actions(session: &Session) -> TimeRange {
        let first = action_positions(session).next().unwrap();
        TimeRange {
            from: SimTime(first.time.0 - 1),
            to: session.now(),
        }
    }

    fn captions_at(session: &Session, moments: &[SimTime]) -> Vec<String> {
        let caption_at = |at: &SimTime| {
            let mut past_session = session.clone();
            past_session.seek(*at);
            caption(&past_session)
        };
        moments.iter().map(caption_at).collect()
    }

    /// Returns a five-member run whose leader crashes after one second, and the name of that leader.
    fn session_with_leader_crash() -> (Session, String) {
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        session.advance(1_000_000);
        let member = session.world().leader().unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        session.advance(900_000);
        (session, format!("infra{member}"))
    }

    #[test]
    fn etcd_version_is_not_a_user_action() {
        let version = quorum_cluster::EtcdVersion::V3_6;
        let session = Session::with_etcd_version(WorldOptions::with_members(3), 7, version);
        assert_eq!(action_positions(&session.unwrap()).count(), 0);
    }

    #[test]
    fn crash_storyboard_shows_before_crash_election_after() {
        let (session, old) = session_with_leader_crash();
        let new = format!("infra{}", session.world().leader().unwrap().id());
        let range = range_of_actions(&session);
        let moments = storyboard_times(&session, range);
        let text = captions_at(&session, &moments);
        for (text, (name, phrase)) in text.iter().zip([
            (&old, "leader of term"),
            (&old, "crash"),
            (&new, "vote"),
            (&new, "is the leader"),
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
        let range = range_of_actions(&session);
        let text = captions_at(&session, &storyboard_times(&session, range));
        let expected = format!("infra{member} crashes");
        assert!(text[1].contains(&expected), "{text:#?}");
    }

    #[test]
    fn request_is_shown_in_flight() {
        let (mut session, _) = session_with_leader_crash();
        let (sent, member) = (session.now(), session.world().leader().unwrap().id());
        send(&mut session, 0, member, Request::put("name", "joe"));
        session.advance(200_000);
        let range = TimeRange {
            from: SimTime(sent.0 - 1_000),
            to: session.now(),
        };
        session.seek(storyboard_times(&session, range)[1]);
        let flights = frame(&session).messages_in_flight;
        assert!(flights.iter().any(|flight| flight.sent == sent));
        assert!(
            sent < session.now(),
            "the request must have left its sender"
        );
    }

    #[test]
    fn caption_names_each_of_two_simultaneous_requests_once() {
        let (mut session, _) = session_with_leader_crash();
        let member = session.world().leader().unwrap().id();
        send(&mut session, 0, member, Request::put("name", "ann"));
        assert_eq!(caption(&session).matches("ann").count(), 1);
        send(&mut session, 1, member, Request::put("name", "bob"));
        assert_eq!(
            caption(&session),
            format!(
                "Client A sends put name ann to infra{member}. Client B sends put name bob to infra{member}."
            )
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
        let range = range_of_actions(&session);
        assert_eq!(storyboard_times(&session, range)[1], SimTime(1_900_000));
    }

    #[test]
    fn storyboard_times_are_sorted_and_span_the_range() {
        let (session, _) = session_with_leader_crash();
        let times = (0..=19).map(|tenth| SimTime(tenth * 100_000));
        for from in times.clone() {
            for to in times.clone().filter(|to| *to >= from) {
                let panels = storyboard_times(&session, TimeRange { from, to });
                assert!(panels.is_sorted(), "{panels:?}");
                assert_eq!((panels[0], panels[3]), (from, to));
            }
        }
    }

    #[test]
    fn key_positions_end_at_the_playhead() {
        let (mut session, _) = session_with_leader_crash();
        let all = notable_event_positions(&session, 9);
        assert_eq!(
            (all.len(), &notable_event_positions(&session, 2)[..]),
            (3, &all[1..])
        );
        session.seek(SimTime(1_000_000));
        assert_eq!(notable_event_positions(&session, 9), all[..2]);
    }

    #[test]
    fn caption_lists_all_actions_made_while_paused() {
        let (mut session, old) = session_with_leader_crash();
        let member = session.world().leader().unwrap().id();
        let crashed = session.world().members().find(|m| m.server().is_none());
        let back = crashed.unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        session.act(Action::Restart { member: back }).unwrap();
        let text = caption(&session);
        let (first, second) = text.split_once(". ").unwrap();
        assert!(first.contains(&format!("infra{member}")), "{text}");
        assert!(second.contains(&old), "{text}");
        assert_eq!(notable_event_positions(&session, 9).len(), 5);
    }
}
