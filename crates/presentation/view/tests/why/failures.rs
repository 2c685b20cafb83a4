//! Tests of the *Why?* explanations for start failures, safety violations and lost messages.

use super::*;
use quorum_cluster::{Action, Packet, TraceEvent, TraceEventKind};
use quorum_raft::NodeId;
use quorum_raft::rules::Rule;
use quorum_view::Names;
use quorum_view::inspector::why::{OutcomeTone, Topic, explain, suggest_questions};

fn is_suggested(session: &Session, topic: Topic) -> bool {
    suggest_questions(session).iter().any(|q| q.topic == topic)
}

#[test]
fn a_member_with_a_damaged_disk_refuses_to_start() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let member = others(&session, &[leader])[0];
    act(&mut session, Action::Crash { member });
    act(&mut session, Action::DamageDisk { member, back: 0 });
    let damaged = session.steps();
    act(&mut session, Action::Restart { member });
    let refused = session.steps();
    let why = explain(&session, Topic::Start(member));
    assert_eq!(why.tone, OutcomeTone::Bad);
    assert_eq!(linked_steps(&why), [damaged, refused]);
    assert_says(&session, &why, "can't tell how it voted");
    assert_rule(&why, Rule::DurableVote);
    assert!(is_suggested(&session, Topic::Start(member)));
}

#[test]
fn violation_cites_both_observations_and_the_disabled_rule() {
    let mut session = session_without(Rule::MajorityQuorum, 4, 1);
    let groups = vec![vec![NodeId(1), NodeId(2)], vec![NodeId(3), NodeId(4)]];
    act(&mut session, Action::Partition { groups });
    let violated = run_until(&mut session, "a violation", |event| {
        matches!(event.fact, TraceEventKind::Violated(_))
    });
    let TraceEventKind::Violated(violation) = &violated.fact else {
        unreachable!()
    };
    let why = explain(&session, Topic::Violation(violated.step));
    assert_eq!(
        linked_steps(&why),
        [violation.earlier.step, violation.later.step]
    );
    assert_says(&session, &why, "A rule is disabled in this run");
    assert_eq!(why.rule.unwrap().property, violation.property.name());
    assert!(is_suggested(&session, Topic::Violation(violated.step)));
}

#[test]
fn message_is_explained_in_flight_and_after_drop() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    put(&mut session, leader, "joe");
    let is_append = |event: &TraceEvent| match &event.fact {
        TraceEventKind::Sent { flight, packet, .. } => match &**packet {
            Packet::Raft(envelope)
                if Names::default()
                    .message_label(envelope)
                    .label
                    .starts_with("append") =>
            {
                Some(*flight)
            }
            _ => None,
        },
        _ => None,
    };
    let sent = run_until(&mut session, "an append", |event| {
        is_append(event).is_some()
    });
    let flight = is_append(&sent).unwrap();
    let flying = explain(&session, Topic::Message(flight));
    assert_eq!(flying.tone, OutcomeTone::Pending);
    assert_eq!(linked_step(&session, &flying, " a message: "), sent.step);
    assert_says(&session, &flying, "It arrives in");
    act(&mut session, Action::DropMessage { flight });
    let lost = explain(&session, Topic::Message(flight));
    assert_eq!(lost.tone, OutcomeTone::Bad);
    linked_step(&session, &lost, "is dropped manually");
    assert_rule(&lost, Rule::ConsistencyCheck);
}

#[test]
fn explanation_ignores_events_after_playhead() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let operation = put(&mut session, leader, "joe");
    let then = session.position();
    session.advance(SECOND);
    session.seek_position(then);
    let why = explain(&session, Topic::Operation(operation));
    assert_eq!(question_text(&why), "Why is put name joe pending?");
    let mut positions = why.reasons.iter().filter_map(|reason| reason.at);
    assert!(positions.all(|at| at <= then));
}
