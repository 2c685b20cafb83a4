//! Tests of the *Why?* explanations for committed, uncommitted and discarded log entries.

use super::*;
use quorum_cluster::{Action, TraceEventKind};
use quorum_raft::Event;
use quorum_raft::rules::Rule;
use quorum_view::inspector::why::{CopyState, OutcomeTone, Topic, entry_history, explain};

#[test]
fn a_committed_entry_is_traced_back_to_the_majority_that_stored_it() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let operation = put(&mut session, leader, "joe");
    session.advance(SECOND / 2);
    let (index, term) = last_entry(&session, leader);
    let why = explain(&session, Topic::Entry(index, term));
    let question = format!("Why is entry {index} committed?");
    assert_eq!(question_text(&why), question);
    assert_eq!(why.tone, OutcomeTone::Good);
    linked_step(&session, &why, "client A sends put name joe");
    assert_eq!(why.reasons[0].topic, Some(Topic::Operation(operation)));
    let text = format!("infra{leader}, the leader of term {term}, appends entry");
    linked_step(&session, &why, &text);
    let commit = linked_step(&session, &why, "of 5 voters form a quorum");
    let acks = reason_texts(&why)
        .iter()
        .filter(|s| s.contains("has persisted the entry"))
        .count();
    assert!(acks >= 3, "{:#?}", reason_texts(&why));
    let steps: Vec<u64> = why
        .reasons
        .iter()
        .map(|reason| reason.at.unwrap().step)
        .collect();
    assert!(steps.is_sorted(), "{steps:?}");
    assert_eq!(*steps.last().unwrap(), commit);
    assert_rule(&why, Rule::MajorityQuorum);
}

#[test]
fn entry_history_has_receive_persist_and_apply_times_per_member() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    put(&mut session, leader, "joe");
    let called = session.steps();
    session.advance(SECOND / 2);
    let (index, term) = last_entry(&session, leader);
    let history = entry_history(&session, index, term);
    assert_eq!(history.command, "put name joe");
    assert_eq!(history.proposed.unwrap().0, leader);
    assert_eq!(
        history.committed.unwrap().0,
        leader,
        "the leader knows it first"
    );
    for copy in &history.copies {
        assert_eq!(copy.state, CopyState::Persisted);
        let times = [copy.received, copy.persisted, copy.committed, copy.applied];
        let steps: Vec<u64> = times.iter().map(|at| at.unwrap().step).collect();
        assert!(steps[0] > called);
        assert!(copy.persisted > copy.received && copy.applied >= copy.committed);
    }
}

#[test]
fn minority_leader_entry_cites_cut_link_per_missing_copy() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let near = others(&session, &[leader])[0];
    let far = others(&session, &[leader, near]);
    let groups = vec![vec![leader, near], far.clone()];
    act(&mut session, Action::Partition { groups });
    let cut = session.steps();
    put(&mut session, leader, "joe");
    session.advance(60_000);
    let (index, term) = last_entry(&session, leader);
    let why = explain(&session, Topic::Entry(index, term));
    let question = format!("Why is entry {index} not committed?");
    assert_eq!(question_text(&why), question);
    let text =
        format!("A commit needs acknowledgements from 3 of 5 voters; infra{leader} has 2 so far");
    assert_says(&session, &why, &text);
    for id in far {
        let text = format!("The link between infra{leader} and infra{id} is cut");
        assert_eq!(linked_step(&session, &why, &text), cut);
    }
    assert_rule(&why, Rule::MajorityQuorum);
}

#[test]
fn uncommitted_entry_cites_in_flight_append_and_crashed_member() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let down = others(&session, &[leader])[0];
    act(&mut session, Action::Crash { member: down });
    let crash = session.steps();
    put(&mut session, leader, "joe");
    run_until(&mut session, "proposed", |event| {
        matches!(
            event.fact,
            TraceEventKind::Learned {
                event: Event::Appended { .. },
                ..
            }
        )
    });
    let (index, term) = last_entry(&session, leader);
    let why = explain(&session, Topic::Entry(index, term));
    let text = format!("infra{down} crashed");
    assert_eq!(linked_step(&session, &why, &text), crash);
    assert_says(&session, &why, "The entry reaches");
    let flying = find_reason(&why, "The entry reaches");
    assert!(matches!(flying.unwrap().topic, Some(Topic::Message(_))));
    assert_says(&session, &why, "not yet persisted it");
}

#[test]
fn a_majority_of_copies_of_an_older_term_does_not_commit() {
    let mut session = session_without(Rule::NoopAtStart, 3, 1);
    session.advance(SECOND);
    let leader = leader(&session);
    put(&mut session, leader, "joe");
    run_until(
        &mut session,
        "a follower has it",
        |event| matches!(event.fact, TraceEventKind::Synced { member, entries: Some(_) } if member != leader),
    );
    act(&mut session, Action::Crash { member: leader });
    session.advance(3 * SECOND);
    let next = session.world().leader().expect("a new leader").id();
    let (index, term) = last_entry(&session, next);
    let why = explain(&session, Topic::Entry(index, term));
    let text = "2 of 3 voters have persisted the entry, and the quorum is 2";
    assert_says(&session, &why, text);
    let text = format!("But the entry is from term {term}");
    linked_step(&session, &why, &text);
    assert_rule(&why, Rule::CommitOwnTerm);
    assert_eq!(why.tone, OutcomeTone::Pending);
}

#[test]
fn an_old_entry_is_committed_with_one_of_the_new_term() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    put(&mut session, leader, "joe");
    run_until(
        &mut session,
        "a follower has it",
        |event| matches!(event.fact, TraceEventKind::Synced { member, entries: Some(_) } if member != leader),
    );
    let (index, term) = last_entry(&session, leader);
    act(&mut session, Action::Crash { member: leader });
    session.advance(3 * SECOND);
    let why = explain(&session, Topic::Entry(index, term));
    assert_eq!(why.tone, OutcomeTone::Good);
    linked_step(&session, &why, "a quorum was not enough");
    assert_rule(&why, Rule::CommitOwnTerm);
}

#[test]
fn entry_overwritten_by_later_leader_is_explained_as_discarded() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let rest = others(&session, &[leader]);
    let groups = vec![vec![leader], rest];
    act(&mut session, Action::Partition { groups });
    put(&mut session, leader, "joe");
    session.advance(40_000);
    let (index, term) = last_entry(&session, leader);
    session.advance(SECOND);
    let waiting = explain(&session, Topic::Entry(index, term));
    let text = format!("infra{leader} discards the entry if");
    assert_says(&session, &waiting, &text);
    assert_rule(&waiting, Rule::TruncateOnConflict);
    act(&mut session, Action::Heal);
    session.advance(SECOND);
    let gone = explain(&session, Topic::Entry(index, term));
    assert_eq!(gone.tone, OutcomeTone::Bad);
    let text = format!("infra{leader} discards entry {index}");
    linked_step(&session, &gone, &text);
    assert_rule(&gone, Rule::TruncateOnConflict);
}
