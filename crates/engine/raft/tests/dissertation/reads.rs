//! Stale leaders, and reads that are confirmed by a round of heartbeats or by a lease.

use super::*;

// §6.2 Routing requests to the leader, stale leaders.

#[test]
fn section_6_2_leader_without_quorum_steps_down() {
    let options = Options {
        pre_vote: false,
        ..etcd_options()
    };
    let mut solo = test_node_with_options(&[], options);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    solo.tick(10);
    assert_eq!(solo.node.role(), Role::Leader);
    solo.tick(9);
    assert_eq!(solo.node.role(), Role::Leader);
    solo.tick(1);
    assert_eq!(
        (solo.node.role(), solo.node.leader()),
        (Role::Follower, None)
    );
    assert_eq!(solo.node.term(), Term(1));
}

#[test]
fn section_6_2_new_leader_checks_quorum_after_full_timeout() {
    let options = Options {
        pre_vote: false,
        ..etcd_options()
    };
    let mut solo = test_node_with_options(&[], options);
    solo.node.campaign();
    solo.flush();
    solo.tick(9);
    solo.step_and_flush(2, 1, vote_granted());
    solo.tick(9);
    assert_eq!(solo.node.role(), Role::Leader);
    solo.tick(1);
    assert_eq!(solo.node.role(), Role::Follower);
}

#[test]
fn section_6_2_any_response_marks_follower_active() {
    let response = Message::HeartbeatResponse {
        round: None,
        sent_at: 0,
    };
    for message in [response, append_accepted(0), append_rejected(0, (0, 0))] {
        let options = Options {
            pre_vote: false,
            ..etcd_options()
        };
        let mut solo = test_node_with_options(&[], options);
        solo.win_election();
        for _ in 0..3 {
            solo.step_and_flush(3, 1, message.clone());
            solo.tick(10);
            assert_eq!(solo.node.role(), Role::Leader, "{message:?}");
        }
    }
}

// §6.4 Reads.

#[test]
fn section_6_4_read_index_is_commit_index_at_arrival() {
    let mut cluster = Cluster::new(3, test_options());
    cluster.elect(1);
    cluster.node(1).read_index(1).expect("a leader");
    cluster.propose(1, "later");
    cluster.stabilize();
    assert_eq!(cluster.node(1).commit_index(), Index(2));
    assert_eq!(cluster.member(1).reads[0].index, Index(1));
}

#[test]
fn section_6_4_quorum_must_ack_read_round() {
    let disk = disk_with_log(&[], conf_with_voters(5));
    let mut solo = start_node(disk, paper_options());
    solo.node.campaign();
    solo.flush();
    for voter in [2, 3] {
        solo.step_and_flush(voter, 1, vote_granted());
    }
    for voter in [2, 3] {
        solo.step_and_flush(voter, 1, append_accepted(1));
    }
    solo.node.read_index(7).expect("a leader");
    assert_eq!(solo.flush().len(), 4);
    let round = Some(ReadRound(1));
    let response = |round| Message::HeartbeatResponse { round, sent_at: 0 };
    solo.step_and_flush(2, 1, response(None));
    solo.step_and_flush(3, 1, response(None));
    solo.step_and_flush(2, 1, response(round));
    solo.step_and_flush(2, 1, response(round));
    assert!(solo.reads.is_empty());
    solo.step_and_flush(5, 1, response(round));
    assert_eq!(solo.reads.len(), 1);
    solo.step_and_flush(4, 1, response(round));
    assert_eq!(solo.reads.len(), 1);
}

/// The network may duplicate a read request. Delayed responses to the first copy's heartbeat round must not confirm
/// reads that arrived between the two copies.
#[test]
fn section_6_4_duplicate_request_confirms_no_other_read() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let request = |number| {
        let (node, id) = (id(2), number);
        let read = ReadContext { node, id };
        Message::ReadIndexRequest { read }
    };
    let count_responses = |sent: &[Envelope]| {
        let is_response = |e: &&Envelope| matches!(e.message, Message::ReadIndexResponse { .. });
        sent.iter().filter(is_response).count()
    };
    let send_request = |solo: &mut TestNode, from, message| {
        solo.step(from, None, message);
        solo.flush().iter().find_map(|e| match e.message {
            Message::Heartbeat { round, .. } => round,
            _ => None,
        })
    };
    let round = send_request(&mut solo, 2, request(7));
    let response = |round| Message::HeartbeatResponse { round, sent_at: 0 };
    assert_eq!(
        count_responses(&solo.step_and_flush(2, 1, response(round))),
        1
    );
    let newer = send_request(&mut solo, 3, request(8));
    let twice = send_request(&mut solo, 2, request(7));
    assert_eq!(
        count_responses(&solo.step_and_flush(3, 1, response(round))),
        0,
        "a delayed response confirms no read"
    );
    assert_eq!(
        count_responses(&solo.step_and_flush(3, 1, response(newer))),
        1
    );
    assert_eq!(
        count_responses(&solo.step_and_flush(3, 1, response(twice))),
        1
    );
}

#[test]
fn section_6_4_learners_do_not_confirm_reads() {
    let conf = ConfState {
        learners: vec![id(4), id(5)],
        ..conf_with_voters(3)
    };
    let mut solo = start_node(disk_with_log(&[], conf), paper_options());
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    solo.node.read_index(7).expect("a leader");
    solo.flush();
    let round = Some(ReadRound(1));
    for learner in [4, 5] {
        solo.step_and_flush(learner, 1, Message::HeartbeatResponse { round, sent_at: 0 });
    }
    assert!(solo.reads.is_empty());
}

#[test]
fn section_6_4_follower_forwards_read_index_request() {
    let mut solo = test_node(&[]);
    assert_eq!(solo.node.read_index(7), Err(DropReason::NoLeader));
    solo.step_and_flush(2, 1, heartbeat(0));
    solo.node.read_index(7).expect("a leader is known");
    let sent = solo.flush();
    let read = ReadContext { node: id(1), id: 7 };
    assert_eq!(only_message(&sent), Message::ReadIndexRequest { read });
    assert_eq!((sent[0].to, sent[0].term), (id(2), None));
    let index = Index(3);
    solo.step_and_flush(2, 1, Message::ReadIndexResponse { read, index });
    assert_eq!(solo.reads, [ReadState { read, index }]);
    // The node ignores a response to another member's read.
    let read = ReadContext { node: id(3), id: 8 };
    solo.step_and_flush(2, 1, Message::ReadIndexResponse { read, index });
    assert_eq!(solo.reads.len(), 1);
    // A follower drops a ReadIndex request.
    solo.step(3, None, Message::ReadIndexRequest { read });
    assert!(solo.flush().is_empty());
    let reason = DropReason::NoLeader;
    assert!(solo.events.contains(&Event::Dropped { reason }));
}

#[test]
fn section_6_4_step_down_drops_pending_reads() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    solo.node.read_index(7).expect("a leader");
    solo.flush();
    solo.step_and_flush(3, 2, heartbeat(0));
    let round = Some(ReadRound(1));
    solo.step_and_flush(2, 2, Message::HeartbeatResponse { round, sent_at: 0 });
    assert!(solo.reads.is_empty());
}

#[test]
fn section_6_4_1_clock_drift_shortens_lease() {
    for (drift, ticks) in [(0, 10), (1, 9), (100, 9), (101, 8), (500, 5), (999, 0)] {
        let options = Options {
            clock_drift_permille: drift,
            ..lease_options()
        };
        assert_eq!(options.lease_ticks(), ticks, "drift {drift}");
    }
}

/// Creates the leader of three members, with lease-based reads, a committed no-op, and its clock at tick 3.
fn lease_read_leader() -> TestNode {
    let options = Options {
        pre_vote: false,
        ..lease_options()
    };
    let mut solo = test_node_with_options(&[], options);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    solo.tick(3);
    solo
}

fn read_completes_immediately(solo: &mut TestNode, number: u64) -> bool {
    solo.node.read_index(number).expect("a leader");
    solo.flush();
    solo.reads.iter().any(|state| state.read.id == number)
}

#[test]
fn section_6_4_1_lease_starts_at_heartbeat_send_time() {
    let mut solo = lease_read_leader();
    assert!(!read_completes_immediately(&mut solo, 1));
    let response = |sent_at| Message::HeartbeatResponse {
        round: None,
        sent_at,
    };
    solo.tick(4);
    solo.step_and_flush(2, 1, response(2));
    assert!(
        read_completes_immediately(&mut solo, 2),
        "the lease from tick 2 is valid at tick 7"
    );
    solo.tick(3);
    assert!(
        read_completes_immediately(&mut solo, 3),
        "the lease is still valid at tick 10"
    );
    solo.tick(1);
    assert!(
        !read_completes_immediately(&mut solo, 4),
        "the lease has expired at tick 11"
    );
    // A delayed response to an older heartbeat does not shorten the lease.
    solo.step_and_flush(2, 1, response(8));
    solo.step_and_flush(2, 1, response(1));
    assert!(read_completes_immediately(&mut solo, 5));
}

#[test]
fn section_6_4_1_future_heartbeat_time_grants_no_lease() {
    let mut solo = lease_read_leader();
    let sent_at = 99;
    solo.step_and_flush(
        2,
        1,
        Message::HeartbeatResponse {
            round: None,
            sent_at,
        },
    );
    assert!(!read_completes_immediately(&mut solo, 1));
}

#[test]
fn section_6_4_1_lease_requires_quorum_of_acks() {
    let options = Options {
        pre_vote: false,
        ..lease_options()
    };
    let mut solo = start_node(disk_with_log(&[], conf_with_voters(5)), options);
    solo.node.campaign();
    solo.flush();
    for voter in [2, 3] {
        solo.step_and_flush(voter, 1, vote_granted());
    }
    for voter in [2, 3] {
        solo.step_and_flush(voter, 1, append_accepted(1));
    }
    let response = || Message::HeartbeatResponse {
        round: None,
        sent_at: 0,
    };
    solo.step_and_flush(2, 1, response());
    assert!(!read_completes_immediately(&mut solo, 1));
    solo.step_and_flush(4, 1, response());
    assert!(read_completes_immediately(&mut solo, 2));
}

#[test]
fn section_6_4_1_safe_read_always_needs_heartbeat_round() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let round = None;
    solo.step_and_flush(2, 1, Message::HeartbeatResponse { round, sent_at: 0 });
    assert!(!read_completes_immediately(&mut solo, 1));
}

#[test]
fn section_6_4_1_restarted_voter_waits_before_voting() {
    let mut solo = start_node(disk_with_log(&[1], conf_with_voters(3)), lease_options());
    solo.tick(9);
    assert!(solo.step_and_flush(2, 2, vote_request(1, 1)).is_empty());
    assert!(solo.step_and_flush(2, 2, pre_vote_request(1, 1)).is_empty());
    // A request for the voter's current term is rejected instead of ignored.
    let sent = solo.step_and_flush(2, 1, vote_request(1, 1));
    let verdict = VoteVerdict::Refused(VoteRefusal::MayHavePromised);
    assert_eq!(only_message(&sent), Message::VoteResponse { verdict });
    solo.node.campaign();
    assert_eq!(solo.node.role(), Role::Follower);
    solo.tick(1);
    if solo.node.role() == Role::Follower {
        assert_eq!(
            only_message(&solo.step_and_flush(2, 2, vote_request(1, 1))),
            vote_granted()
        );
    }
}

#[test]
fn section_6_4_1_voter_grants_vote_on_first_boot() {
    let mut solo = start_node(disk_with_log(&[], conf_with_voters(3)), lease_options());
    assert_eq!(
        only_message(&solo.step_and_flush(2, 1, vote_request(0, 0))),
        vote_granted()
    );
}

#[test]
fn section_6_4_1_advancing_election_timer_respects_lease() {
    for starts in 1..20 {
        let mut cluster = Cluster::new(3, lease_options());
        cluster.elect(1);
        cluster.cut_links.extend([(id(1), id(2)), (id(2), id(1))]);
        cluster.tick(9); // Member 3 alone keeps the lease alive.
        (0..starts).for_each(|_| cluster.restart(3));
        cluster.node(3).advance_election_timer(8);
        cluster.isolate(&[1]);
        cluster.tick(7);
        cluster.node(1).read_index(7).expect("still acts as leader");
        cluster.stabilize();
        let committed = cluster.node(3).commit_index();
        let stale = |state: &ReadState| state.read.id == 7 && state.index < committed;
        assert!(!cluster.member(1).reads.iter().any(stale), "start {starts}");
    }
}

/// Returns whether member 1 serves a stale read after the response to a heartbeat of its previous process.
fn serves_stale_read_after_late_heartbeat(edition: u64) -> bool {
    let mut cluster = Cluster::new(3, lease_options());
    let follower = cluster.node(2).clone().in_edition(edition);
    cluster.member(2).node = Some(follower);
    cluster.elect(1);
    cluster.tick(29);
    cluster.node(1).tick(1);
    cluster.process_ready(id(1));
    let late = cluster.network.pop_front().expect("a heartbeat at tick 30");
    assert_eq!(late.to, id(2));
    cluster.network.clear();

    // Member 1 restarts, so its clock does too. It is elected again, and cut off at its tick 22.
    cluster.restart(1);
    (1..=3).for_each(|number| cluster.isolate(&[number]));
    cluster.tick(10);
    cluster.heal();
    cluster.elect(1);
    cluster.tick(12);
    (1..=3).for_each(|number| cluster.isolate(&[number]));
    cluster.tick(8);

    cluster.node(2).step(late);
    cluster.process_ready(id(2));
    let response = cluster.network.pop_front().expect("a response");
    cluster.node(1).step(response);
    cluster.tick(2);
    cluster.heal();
    cluster.isolate(&[1]);
    cluster.elect(2);
    cluster.propose(2, "x");
    cluster.node(1).read_index(7).expect("still acts as leader");
    cluster.stabilize();
    let committed = cluster.node(2).commit_index();
    (cluster.member(1).reads.iter()).any(|read| read.index < committed)
}

#[test]
fn section_6_4_1_heartbeat_from_before_a_restart_extends_no_lease() {
    assert!(!serves_stale_read_after_late_heartbeat(8));
    assert!(serves_stale_read_after_late_heartbeat(7), "as recorded");
}

#[test]
fn section_6_4_1_sole_voter_campaigns_right_after_restart() {
    let mut solo = start_node(disk_with_log(&[1], conf_with_voters(1)), lease_options());
    solo.node
        .advance_election_timer(test_options().election_timeout_max);
    solo.flush();
    assert_eq!(solo.node.role(), Role::Leader);
}
