//! The moments that tell a stretch of a run.

use crate::compose::frame;
use crate::timeline::Window;
use crate::wording::describe::NEWS_US;
use quorum_base::SharedSort;
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Position, Session};

/// The first stretch begins this long before the first action, in microseconds.
const LEAD_US: u64 = 20_000;
/// How many actions of one moment a caption tells.
const TOLD_ACTIONS: usize = 3;

/// A part of a run. `from` is not after `to`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Stretch {
    pub from: SimTime,
    pub to: SimTime,
}

/// What can happen in a stretch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Turn {
    Violation,
    Election,
    Action,
    Commit,
}

/// What is in sight on the timeline, from just before the first action to the playhead.
pub fn first_stretch(session: &Session, window: Window) -> Stretch {
    let ends = [session.now(), session.end().time].map(|end| end.min(window.to()));
    let to = if ends[0] > window.from {
        ends[0]
    } else {
        ends[1]
    };
    let seen = Stretch {
        from: window.from.min(to),
        to,
    };
    let acted = all(session, seen)
        .into_iter()
        .find(|(_, turn)| *turn == Turn::Action);
    let before = acted.map(|(at, _)| SimTime(at.0.saturating_sub(LEAD_US)));
    Stretch {
        from: before.unwrap_or_default().max(seen.from),
        to,
    }
}

/// What happens after the beginning of a stretch and before its end, in order.
fn all(session: &Session, stretch: Stretch) -> Vec<(SimTime, Turn)> {
    let actions = acted(session).map(|at| (at.time, Turn::Action));
    let marks = session.summary().markers().iter().map(|mark| {
        let turn = match mark.what {
            MarkerKind::Violated => Turn::Violation,
            MarkerKind::Elected(..) => Turn::Election,
            MarkerKind::Committed(_) => Turn::Commit,
            // Some faults end by themselves.
            MarkerKind::Crashed(_) | MarkerKind::Restarted(_) => Turn::Action,
        };
        (mark.at.time, turn)
    });
    let mut all: Vec<_> = actions
        .chain(marks)
        .filter(|(at, _)| stretch.from < *at && *at < stretch.to)
        .collect();
    all.shared_sort();
    all.dedup_by_key(|(at, _)| *at);
    all
}

/// Where somebody acted or was elected, or a promise broke, up to the playhead: the last `most` of these places.
pub fn turns(session: &Session, most: usize) -> Vec<Position> {
    let marks = session
        .summary()
        .non_commit_markers()
        .iter()
        .map(|mark| mark.at);
    let mut all: Vec<Position> = acted(session)
        .chain(marks)
        .filter(|at| *at <= session.position())
        .collect();
    all.shared_sort();
    all.dedup();
    all.split_off(all.len().saturating_sub(most))
}

/// The position after each action.
fn acted(session: &Session) -> impl Iterator<Item = Position> {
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
    let fresh = acted(session).filter(|at| *at <= now && now.time.since(at.time) <= NEWS_US);
    let told = fresh.take(TOLD_ACTIONS).chain([now]).map(|at| {
        let mut then = session.clone();
        then.seek_position(at);
        let frame = frame(&then);
        frame
            .names
            .plain(&frame.sentence)
            .trim_end_matches('.')
            .to_owned()
    });
    let mut told: Vec<String> = told.collect();
    told.dedup();
    told.join(". ") + "."
}

/// Four moments of a stretch: its beginning, something that somebody does, what matters most after that, and its end. Where
/// nothing happens, they have equal distances.
pub fn strip_moments(session: &Session, stretch: Stretch) -> [SimTime; 4] {
    let Stretch { from, to } = stretch;
    let all = all(session, stretch);
    let cause = all
        .iter()
        .find(|(_, turn)| *turn == Turn::Action)
        .map(|(at, _)| *at);
    let later = all
        .iter()
        .filter(|(at, _)| cause.is_none_or(|cause| *at > cause));
    let between = |one: SimTime, other: SimTime| SimTime(one.0.midpoint(other.0));
    let effect = later.min_by_key(|(at, turn)| (*turn, *at));
    // An election or a violation comes of the last action before it, rather than of the first.
    let began = effect
        .filter(|(_, turn)| *turn < Turn::Action)
        .map(|(at, _)| campaign(session, *at));
    let last = all
        .iter()
        .rfind(|(at, turn)| *turn == Turn::Action && Some(*at) < began);
    let (second, third) = match (last.map(|(at, _)| *at).or(cause), effect) {
        (None, None) => (
            from.after(to.since(from) / 3),
            from.after(to.since(from) / 3 * 2),
        ),
        (Some(cause), None) => (cause, between(cause, to)),
        (None, Some((at, Turn::Election))) => (campaign(session, *at).max(from), *at),
        (None, Some((at, _))) => (between(from, *at), *at),
        // If nothing follows, the last picture shows who was elected, and this one how.
        (Some(cause), Some((at, Turn::Election)))
            if all
                .iter()
                .all(|(later, turn)| later <= at || *turn == Turn::Commit) =>
        {
            (
                cause,
                Some(campaign(session, *at))
                    .filter(|began| *began > cause)
                    .unwrap_or(*at),
            )
        }
        (Some(cause), Some((at, _))) => (cause, *at),
    };
    let third = under_way(session, third).min(to);
    [from, under_way(session, second).min(third), third, to]
}

/// When the member that was elected at this moment asked for its votes.
fn campaign(session: &Session, elected: SimTime) -> SimTime {
    let lanes = session.summary().member_timelines().iter();
    let mut pairs = lanes.flat_map(|lane| lane.stretches.windows(2));
    let won =
        pairs.find(|pair| pair[1].standing == MemberStatus::Leader && pair[1].from.time == elected);
    won.map_or(elected, |pair| pair[0].from.time)
}

/// A little after a moment, if messages are sent then: at first they hide behind their sender. The sentence is still about it.
fn under_way(session: &Session, at: SimTime) -> SimTime {
    let mut then = session.clone();
    then.seek(at);
    let flights = frame(&then).flights;
    let sent = flights.iter().filter(|flight| flight.sent == at);
    let half = sent.map(|flight| flight.arrives.since(at) / 2).min();
    at.after(half.unwrap_or(0).min(NEWS_US))
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, WorldOptions};

    fn told(session: &Session, moments: &[SimTime]) -> Vec<String> {
        let tell = |at: &SimTime| {
            let mut then = session.clone();
            then.seek(*at);
            caption(&then)
        };
        moments.iter().map(tell).collect()
    }

    /// Five members, whose leader crashes after a second. Returns its name, too.
    fn crash() -> (Session, String) {
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        session.advance(1_000_000);
        let member = session.world().leader().unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        session.advance(900_000);
        (session, format!("infra{member}"))
    }

    #[test]
    fn a_crash_is_told_as_before_cause_election_and_after() {
        let (session, old) = crash();
        let new = format!("infra{}", session.world().leader().unwrap().id());
        let stretch = first_stretch(&session, Window::whole(session.now()));
        assert_eq!(
            stretch,
            Stretch {
                from: SimTime(980_000),
                to: session.now()
            }
        );
        let moments = strip_moments(&session, stretch);
        let told = told(&session, &moments);
        for (told, (who, what)) in told.iter().zip([
            (&old, "leader of term"),
            (&old, "crash"),
            (&new, "vote"),
            (&new, "leader of term"),
        ]) {
            assert!(told.contains(who) && told.contains(what), "{told}");
        }
    }

    #[test]
    fn second_picture_names_the_crash_under_load() {
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        session.advance(1_000_000);
        let (client, load) = (quorum_cluster::ClientId(0), Some(Default::default()));
        session.act(Action::SetLoad { client, load }).unwrap();
        session.advance(1_000_000);
        let member = session.world().leader().unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        session.advance(2_000_000);
        let stretch = first_stretch(&session, Window::whole(session.now()));
        let told = told(&session, &strip_moments(&session, stretch));
        assert!(
            told[1].contains(&format!("infra{member} crashed")),
            "{told:#?}"
        );
    }

    #[test]
    fn a_request_is_shown_on_its_way() {
        let (mut session, _) = crash();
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
        let stretch = Stretch {
            from: SimTime(sent.0 - 1_000),
            to: session.now(),
        };
        session.seek(strip_moments(&session, stretch)[1]);
        let flights = frame(&session).flights;
        assert!(
            flights
                .iter()
                .any(|flight| flight.sent == sent && sent < session.now()),
            "it has left its sender"
        );
    }

    #[test]
    fn an_election_is_told_with_the_action_that_has_caused_it() {
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        session.advance(1_000_000);
        let leader = session.world().leader().unwrap().id();
        for member in [quorum_raft::NodeId(leader.0 % 5 + 1), leader] {
            session.act(Action::Crash { member }).unwrap();
            session.advance(900_000);
        }
        let stretch = first_stretch(&session, Window::whole(session.now()));
        assert_eq!(strip_moments(&session, stretch)[1], SimTime(1_900_000));
    }

    #[test]
    fn any_stretch_has_four_moments_in_order_within_it() {
        let (session, _) = crash();
        let times = (0..=19).map(|tenth| SimTime(tenth * 100_000));
        for (from, to) in times.clone().flat_map(|from| {
            times
                .clone()
                .filter(move |to| *to >= from)
                .map(move |to| (from, to))
        }) {
            let moments = strip_moments(&session, Stretch { from, to });
            assert!(
                moments.is_sorted() && (moments[0], moments[3]) == (from, to),
                "{moments:?}"
            );
        }
    }

    #[test]
    fn the_turns_of_a_run_end_at_the_playhead() {
        let (mut session, _) = crash();
        let all = turns(&session, 9);
        assert_eq!((all.len(), &turns(&session, 2)[..]), (3, &all[1..]));
        session.seek(SimTime(1_000_000));
        assert_eq!(turns(&session, 9), all[..2]);
    }

    #[test]
    fn what_somebody_does_in_a_pause_is_all_told() {
        let (mut session, old) = crash();
        let member = session.world().leader().unwrap().id();
        let back = session
            .world()
            .members()
            .find(|it| it.server().is_none())
            .unwrap()
            .id();
        session.act(Action::Crash { member }).unwrap();
        session.act(Action::Restart { member: back }).unwrap();
        let told = caption(&session);
        let (first, second) = told.split_once(". ").unwrap();
        assert!(
            first.contains(&format!("infra{member}")) && second.contains(&old),
            "{told}"
        );
        assert_eq!(turns(&session, 9).len(), 5);
    }
}
