//! Tests of the API that drives a node: ticks, timers and `Ready`.

use crate::cluster::*;
use crate::single_node::*;
use quorum_raft::*;

#[test]
fn timers_fire_once_after_long_pause() {
    // After a pause, a follower starts only one election.
    let mut solo = test_node(&[]);
    solo.tick(1_000_000);
    assert_eq!(solo.node.term(), Term(1));
    // After a pause, a leader sends only one round of heartbeats.
    let mut solo = test_node(&[]);
    solo.win_election();
    assert_eq!(solo.tick(1_000_000).len(), 2);
    solo.tick(0);
    assert_eq!(solo.node.ticks_until_timer(), Some(1));
}

#[test]
fn batched_ticks_equal_single_ticks_until_next_timer() {
    for seed in 0..20 {
        let rng = rand_pcg::Pcg32::new(seed, 1);
        let disk = disk_with_log(&[], ConfState::from_voters((1..=3).map(NodeId)));
        let mut batched = Node::new(id(1), test_options(), disk, rng).expect("valid");
        let mut stepped = batched.clone();
        for _ in 0..5 {
            let ticks = batched.ticks_until_timer().expect("running");
            batched.tick(ticks);
            for _ in 0..ticks {
                assert_ne!(stepped.ticks_until_timer(), None);
                stepped.tick(1);
            }
            assert_eq!(batched.ready(), stepped.ready());
            assert_eq!(batched.election_timer(), stepped.election_timer());
        }
    }
}

#[test]
fn leader_runs_only_heartbeat_and_check_quorum_timers() {
    let slow_heartbeat_options = |check_quorum| Options {
        heartbeat_interval: 9,
        check_quorum,
        pre_vote: false,
        ..test_options()
    };
    let mut solo = test_node_with_options(&[], slow_heartbeat_options(false));
    solo.win_election();
    assert_eq!(solo.node.election_timer(), None);
    assert_eq!(solo.node.ticks_until_timer(), Some(9));
    solo.tick(9);
    assert_eq!(solo.node.ticks_until_timer(), Some(9));
    let mut solo = test_node_with_options(&[], slow_heartbeat_options(true));
    solo.win_election();
    solo.tick(9);
    assert_eq!(solo.node.ticks_until_timer(), Some(1));
}

#[test]
fn has_ready_reports_pending_output() {
    let mut solo = test_node(&[]);
    assert!(solo.node.has_ready(), "starting emits an event");
    assert_eq!(solo.node.ready().events.len(), 1);
    assert!(!solo.node.has_ready());
    assert_eq!(solo.node.ready(), Ready::default());
    solo.win_election();
    assert!(!solo.node.has_ready());
    solo.propose("x");
    solo.node.read_index(1).expect("a leader");
    solo.flush();
    solo.step_and_flush(2, 1, append_accepted(2));
    assert!(!solo.node.has_ready());
    solo.node.read_index(1).expect("a leader");
    assert!(solo.node.has_ready(), "a heartbeat round is pending");
}

#[test]
fn ready_includes_soft_state_only_on_change() {
    let mut solo = test_node(&[]);
    solo.node.ready();
    solo.step(2, Some(1), heartbeat(0));
    let leader = Some(id(2));
    let role = Role::Follower;
    assert_eq!(
        solo.node.ready().soft_state,
        Some(SoftState { role, leader })
    );
    solo.step(2, Some(1), heartbeat(0));
    assert_eq!(solo.node.ready().soft_state, None);
    assert_eq!(solo.node.soft_state(), SoftState { role, leader });
}
