//! Quorum meter tests for cases that the playground can't reach. See `playground/tests` for the others.

use super::*;
use crate::model::replication::{MeterState, MeterSubject, QuorumMeter};
use crate::test_support::{run_with_leader, send};
use quorum_cluster::{Action, WorldOptions};
use quorum_kv::Request;
use quorum_raft::ConfState;

#[test]
fn joint_configuration_has_two_tallies_and_learners_have_no_slot() {
    let ids = |ids: &[u64]| -> Vec<NodeId> { ids.iter().copied().map(NodeId).collect() };
    let conf = ConfState {
        voters_outgoing: ids(&[1, 2, 3]),
        learners: ids(&[6]),
        ..ConfState::from_voters(ids(&[2, 3, 4, 5]))
    };
    let counted = ids(&[3, 6, 1, 4]);
    let meter = QuorumMeter {
        candidates: Vec::new(),
        attempt_number: None,
        shown_until: None,
        finished_at: None,
        leader_or_candidate: NodeId(3),
        term: quorum_raft::Term(1),
        subject: MeterSubject::Votes,
        tallies: quorum_meter::tally_voter_sets(&conf, &counted),
        state: MeterState::Counting,
    };
    assert_eq!(meter.caption(true), "2 of 4 + 2 of 3 · needs 3 + 2");
    assert!(!reachability::is_quorum(&conf, &counted));
    assert!(reachability::is_quorum(&conf, &ids(&[2, 3, 4])));
}

#[test]
fn entry_of_an_earlier_term_on_a_majority_is_not_committed() {
    // With one entry per message, a follower acknowledges the old entry before the new leader's no-op.
    let mut options = WorldOptions::with_members(3);
    options.raft.max_bytes_per_message = 1;
    let (mut session, leader) = run_with_leader(options);
    let followers = (1..=3).map(NodeId).filter(|id| *id != leader);
    for member in followers.clone() {
        session.act(Action::Crash { member }).unwrap();
    }
    send(&mut session, 0, leader, Request::put("name", "old"));
    session.advance(1_000_000);
    let member = followers.min().unwrap();
    session.act(Action::Restart { member }).unwrap();
    let mut captions = Vec::new();
    for _ in 0..200 {
        session.step();
        let replication = ReplicationView::new(&session, "name", &mut Cache::default());
        let meters = replication.quorum_meters.into_iter();
        let progress =
            crate::model::members::leader_node(session.world()).and_then(|it| it.progress(member));
        let has_old_entry = progress.is_some_and(|it| it.match_index.0 >= 2);
        let no_op = MeterSubject::OtherEntry(quorum_raft::Index(3));
        let counts = meters.filter(|it| has_old_entry && it.subject == no_op);
        captions.extend(counts.map(|meter| meter.caption(true)));
    }
    captions.dedup();
    assert_eq!(captions, ["1 of 3 · needs 2", "Committed at 2 of 3"]);
}

fn meter_states(session: &Session) -> Vec<MeterState> {
    let view = ReplicationView::new(session, "name", &mut Cache::default());
    view.quorum_meters.iter().map(|it| it.state).collect()
}

#[test]
fn finished_meter_goes_when_the_next_request_starts() {
    let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
    let requests = [
        Request::put("name", "joe"),
        Request::get("name", false),
        Request::get("name", true),
    ];
    let states = [
        MeterState::Elected,
        MeterState::Committed,
        MeterState::Confirmed,
    ];
    for (finished, next) in states.into_iter().zip(requests) {
        assert!((0..10_000).any(|_| session.step() && meter_states(&session) == [finished]));
        let leader = session.world().leader().unwrap().id();
        send(&mut session, 0, leader, next);
        assert_eq!(meter_states(&session), [], "{finished:?}");
    }
}

#[test]
fn finished_meter_goes_when_the_next_election_starts() {
    let mut session = Session::new(WorldOptions::with_members(3), 1).unwrap();
    assert!((0..10_000).any(|_| session.step() && meter_states(&session) == [MeterState::Elected]));
    session.advance(50_000);
    assert_eq!(meter_states(&session), [MeterState::Elected]);
    let member = NodeId(session.world().leader().unwrap().id().0 % 3 + 1);
    session.act(Action::TimeOutNow { member }).unwrap();
    session.advance(1_000);
    assert!(!meter_states(&session).contains(&MeterState::Elected));
}
