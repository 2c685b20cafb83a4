//! Playhead movement: seeking, stepping, step filters, undo and redo.

use super::{PlayheadSnapshot, crash, is_election, playhead_snapshot, put, session_with_faults};
use crate::support::sessions::{SECOND, cluster, leader, session, session_without};
use quorum_cluster::{Action, TraceEventKind};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session, StepFilter, trace_hash};

/// Replays a session from the start without rewinding, and returns a snapshot of the state after every step.
fn snapshot_every_step(finished: &Session) -> Vec<PlayheadSnapshot> {
    let recording = finished.recording();
    let mut straight = Session::new(recording.options, recording.seed).unwrap();
    let mut expected = vec![playhead_snapshot(&straight)];
    let mut actions = recording.actions.into_iter().peekable();
    while straight.steps() < finished.end().step {
        match actions.next_if(|next| next.step == straight.steps() + 1) {
            Some(next) => {
                straight.advance(next.time.since(straight.now()));
                straight.act(next.action).unwrap();
            }
            None => assert!(straight.step()),
        }
        expected.push(playhead_snapshot(&straight));
    }
    expected
}

#[test]
fn revisited_step_has_same_state() {
    let mut session = session_with_faults(3);
    let expected = snapshot_every_step(&session);
    assert!(
        expected.len() > 300,
        "too few steps to test rewinding: {}",
        expected.len()
    );
    for (step, expected) in expected.iter().enumerate().rev() {
        session.seek_step(step as u64);
        assert_eq!(
            playhead_snapshot(&session),
            *expected,
            "back to step {step}"
        );
    }
    for (step, expected) in expected.iter().enumerate().skip(1) {
        session.step();
        assert_eq!(
            playhead_snapshot(&session),
            *expected,
            "forward to step {step}"
        );
    }
    assert!(!session.is_live(), "time has passed since the last step");
    session.go_live();
    assert!(session.is_live());
}

#[test]
fn seek_result_is_independent_of_origin() {
    let mut session = session_with_faults(4);
    let end = session.end().time.0;
    let times: Vec<SimTime> = (0..=40).map(|n| SimTime(end * n / 40)).collect();
    let forwards: Vec<PlayheadSnapshot> = times
        .iter()
        .map(|time| {
            session.seek(*time);
            assert_eq!(session.now(), *time);
            playhead_snapshot(&session)
        })
        .collect();
    let mut straight = Session::new(session.options().clone(), session.seed()).unwrap();
    straight.advance(times[3].0);
    assert_eq!(
        playhead_snapshot(&straight),
        forwards[3],
        "no action until then"
    );
    for jump in [1, 7, 16, 25, 38] {
        for at in 0..times.len() {
            let at = at * jump % times.len();
            session.seek(times[at]);
            assert_eq!(playhead_snapshot(&session), forwards[at], "time index {at}");
        }
    }
}

#[test]
fn seek_to_time_includes_all_events_at_that_time() {
    let mut session = session_with_faults(4);
    let action = session.recording().actions[1].clone();
    session.seek(action.time);
    assert!(
        session.steps() > action.step,
        "includes the next action at the same time"
    );
    session.seek(SimTime(action.time.0 - 1));
    assert!(session.steps() < action.step);
}

#[test]
fn advance_from_past_continues_beyond_end() {
    let mut session = session_with_faults(5);
    let present = playhead_snapshot(&session);
    session.advance(SECOND);
    let future = playhead_snapshot(&session);
    let (now, before) = (session.now(), SECOND + SECOND / 3);
    session.seek(SimTime(now.0 - before));
    assert!(!session.is_live());
    session.advance(before - SECOND);
    assert_eq!(playhead_snapshot(&session), present);
    session.advance(SECOND);
    assert_eq!(playhead_snapshot(&session), future);
    assert!(session.is_live());
    session.seek(SimTime::ZERO);
    session.advance(now.0 + 10);
    assert_eq!(session.now().0, now.0 + 10, "past the old end");
    assert_eq!(session.branches().count(), 1);
}

#[test]
fn seek_beyond_end_clamps_to_end() {
    let mut session = session_with_faults(5);
    let present = playhead_snapshot(&session);
    session.seek_step(3);
    session.seek(SimTime(u64::MAX));
    assert_eq!(playhead_snapshot(&session), present);
    session.seek_step(3);
    session.seek_step(u64::MAX);
    assert_eq!(playhead_snapshot(&session), present);
    session.seek_step(3);
    let time = SimTime(u64::MAX);
    session.seek_position(Position { step: 9, time });
    assert_eq!(session.steps(), 9);
    assert!(session.now() < session.end().time);
}

#[test]
fn seek_position_clamps_to_next_action_time() {
    let mut session = session_with_faults(5);
    let (end, saved) = (session.end(), session.save());
    for action in &saved.branches[0].actions {
        let step = action.step - 1;
        for time in [action.time, action.time.after(1), end.time] {
            session.seek_position(Position { step, time });
            assert!(session.now() <= action.time && session.steps() == step);
            // Replaying from the clamped position must still reach the end of the branch.
            session.seek_step(end.step);
            assert_eq!(session.steps(), end.step);
        }
    }
}

#[test]
fn seek_position_restores_exact_position() {
    let mut session = session_with_faults(5);
    let positions: Vec<Position> = (0..30)
        .map(|n| {
            session.seek(SimTime(session.end().time.0 * n / 30 + 1));
            session.position()
        })
        .collect();
    for position in positions.into_iter().rev() {
        session.seek_position(position);
        assert_eq!(session.position(), position);
    }
    let end = session.end();
    session.seek_position(end);
    assert!(session.is_live());
}

#[test]
fn trace_ends_at_playhead_but_branch_trace_does_not() {
    let mut session = session_with_faults(6);
    let all: Vec<_> = session.trace().iter().cloned().collect();
    assert_eq!(session.trace_hash(), trace_hash(&all));
    session.seek(SimTime(SECOND));
    let shown = all.iter().filter(|event| event.time.0 <= SECOND).count();
    assert!(shown > 0 && shown < all.len());
    assert!(session.trace().iter().eq(&all[..shown]));
    assert_eq!(session.trace_hash(), trace_hash(&all[..shown]));
    assert_eq!(session.trace().len(), shown);
    assert_eq!(session.trace().last(), all[..shown].last());
    assert_eq!(session.trace().get(shown), None);
    assert!(session.branch_trace().iter().eq(&all));
    assert!(session.trace().iter().rev().eq(all[..shown].iter().rev()));
}

#[test]
fn old_events_are_found_by_time() {
    let mut session = session(5, 1);
    session.advance(60 * SECOND);
    let all: Vec<_> = session.trace().iter().cloned().collect();
    assert!(
        all.len() > 10_000,
        "must span several segments: {}",
        all.len()
    );
    for (from, to) in [(0, 1), (0, 2), (7, 11), (20, 29), (59, 80), (9, 3)] {
        let (from, to) = (SimTime(from * SECOND), SimTime(to * SECOND));
        let expected = all
            .iter()
            .filter(|event| event.time >= from && event.time < to);
        assert!(session.trace().between(from, to).eq(expected), "{from}");
    }
    assert!(
        (0..all.len())
            .step_by(997)
            .all(|n| session.trace().get(n) == all.get(n))
    );
}

/// Visits every step that matches `filter`, backwards and then forwards. Checks that both directions agree and returns
/// the step numbers.
fn matching_steps(session: &mut Session, filter: StepFilter) -> Vec<u64> {
    session.go_live();
    let mut steps = Vec::new();
    while session.step_back(filter) {
        steps.push(session.steps());
        assert!(
            session
                .branch_trace()
                .iter()
                .any(|e| e.step == session.steps())
        );
    }
    steps.reverse();
    let end = session.end();
    let mut again = Vec::from_iter(steps.first().copied());
    while session.step_forward(filter) && session.end() == end {
        again.push(session.steps());
    }
    assert_eq!(again, steps, "{filter:?}: directions disagree");
    steps
}

#[test]
fn step_filters_match_in_both_directions() {
    let steps_with = |session: &Session, predicate: &dyn Fn(&TraceEventKind) -> bool| {
        let events = session.branch_trace();
        let found = events.iter().filter(|event| predicate(&event.fact));
        let mut steps: Vec<u64> = found.map(|event| event.step).collect();
        steps.dedup();
        steps
    };
    // Each search uses a fresh session, because searching forward may extend the run.
    let mut run = session_with_faults(7);
    let all = steps_with(&run, &|_| true);
    assert_eq!(matching_steps(&mut run, StepFilter::Step), all);
    let mut run = session_with_faults(7);
    let acted = steps_with(&run, &|kind| matches!(kind, TraceEventKind::Acted(_)));
    assert_eq!(matching_steps(&mut run, StepFilter::Action), acted);
    assert_eq!(acted.len(), 6);
    let mut run = session_with_faults(7);
    let delivered_or_lost = steps_with(&run, &|kind| {
        matches!(
            kind,
            TraceEventKind::Delivered { .. } | TraceEventKind::Lost { .. }
        )
    });
    assert_eq!(
        matching_steps(&mut run, StepFilter::Message),
        delivered_or_lost
    );
    let mut run = session_with_faults(7);
    let elected = steps_with(&run, &is_election);
    assert_eq!(matching_steps(&mut run, StepFilter::Election), elected);
    assert!(elected.len() > 1, "the partition deposes a leader");
}

#[test]
fn violation_filter_finds_violating_steps() {
    let is_violated = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Violated(_));
    let runs = (0..40).map(|seed| {
        let mut session = session_without(Rule::MajorityQuorum, 4, seed);
        let groups = vec![vec![NodeId(1), NodeId(2)]];
        session.act(Action::Partition { groups }).unwrap();
        session.advance(2 * SECOND);
        session
    });
    let mut run = { runs }
        .find(|run| run.trace().iter().any(|event| is_violated(&event.fact)))
        .expect("both sides elect a leader in the same term");
    let events = run.branch_trace();
    let violated = events.iter().filter(|event| is_violated(&event.fact));
    let mut steps: Vec<u64> = violated.map(|event| event.step).collect();
    steps.dedup();
    assert_eq!(matching_steps(&mut run, StepFilter::Violation), steps);
    run.seek_step(steps[0] - 1);
    assert!(
        !run.checker().is_violated(),
        "no violation before that step"
    );
    run.step();
    assert!(run.checker().is_violated());
}

#[test]
fn commit_filter_matches_only_leader_commit() {
    let mut session = cluster(3, 2);
    let leader = leader(&session);
    session.act(put(leader.0, "a", "1")).unwrap();
    let index = |session: &Session, id| {
        let member = session.world().member(id).unwrap();
        member.server().unwrap().node().commit_index()
    };
    let before = index(&session, leader);
    assert!(session.step_forward(StepFilter::Commit));
    assert_eq!(index(&session, leader), before.next());
    let followers = (1..=3).map(NodeId).filter(|id| *id != leader);
    assert!(
        followers
            .into_iter()
            .all(|id| index(&session, id) <= before)
    );
    let at = session.position();
    session.advance(SECOND);
    assert!(session.step_back(StepFilter::Commit));
    assert_eq!(session.position(), at, "follower commits must not match");
}

#[test]
fn step_back_between_steps_goes_to_preceding_step() {
    let mut session = cluster(3, 2);
    let leader = leader(&session);
    session.act(put(leader.0, "a", "1")).unwrap();
    let acted = session.position();
    session.advance(1);
    assert_eq!(session.steps(), acted.step);
    assert!(session.step_back(StepFilter::Action));
    assert_eq!(session.position(), acted);
    assert!(
        !session.step_back(StepFilter::Action),
        "there is only one action"
    );
    assert_eq!(session.position(), acted, "the playhead must not move");
}

#[test]
fn step_forward_without_match_changes_nothing() {
    let mut session = session(3, 2);
    session.advance(SECOND);
    let before = playhead_snapshot(&session);
    assert!(!session.step_forward(StepFilter::Action));
    assert!(!session.step_forward(StepFilter::Election));
    assert_eq!(playhead_snapshot(&session), before);
    for member in 1..=3 {
        session.act(crash(member)).unwrap();
    }
    session.advance(SECOND);
    assert!(
        !session.step_forward(StepFilter::Step),
        "all members are down"
    );
    assert!(!session.step());
}

#[test]
fn undo_and_redo_move_across_each_action() {
    let mut session = session_with_faults(8);
    let actions = session.recording().actions;
    let end = playhead_snapshot(&session);
    for action in actions.iter().rev() {
        assert_eq!(session.last_action().as_ref(), Some(action));
        assert!(session.undo());
        assert_eq!(session.steps(), action.step - 1);
        assert_eq!(session.now(), action.time);
        assert_eq!(session.next_action().as_ref(), Some(action));
    }
    assert!(!session.undo(), "no action is left to undo");
    for action in &actions {
        assert!(session.redo());
        assert_eq!((session.steps(), session.now()), (action.step, action.time));
    }
    assert!(!session.redo());
    session.go_live();
    assert_eq!(playhead_snapshot(&session), end);
    assert_eq!(session.branches().count(), 1);
}

#[test]
fn advance_within_stops_at_step_limit() {
    let mut session = session(5, 1);
    assert!(!session.advance_within(SECOND, 10));
    assert_eq!(session.steps(), 10);
    assert!(session.now().0 < SECOND);
    assert!(session.advance_within(SECOND, u64::MAX));
}

#[test]
fn advance_within_in_past_replays_same_steps() {
    let mut session = session_with_faults(8);
    let expected = snapshot_every_step(&session);
    let last = session.end().time.0 - 1;
    session.seek(SimTime(0));
    let mut before = session.steps();
    while !session.advance_within(last - session.now().0, 10) {
        assert_eq!(session.steps(), before + 10);
        before += 10;
        assert_eq!(playhead_snapshot(&session), expected[before as usize]);
    }
    assert!(session.now() == SimTime(last) && before > 300);
}
