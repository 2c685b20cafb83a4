//! Smoke tests: three members elect a leader, replicate, serve reads and survive a crash.

use crate::cluster::*;
use quorum_raft::*;

#[test]
fn three_members_elect_leader_after_timeout() {
    let mut cluster = Cluster::new(3, test_options());
    cluster.tick(25);
    let leader = cluster.leader().expect("a leader is elected");
    for number in 1..=3 {
        assert_eq!(cluster.node(number).leader(), Some(leader));
        assert_eq!(cluster.node(number).commit_index(), Index(1));
    }
}

#[test]
fn three_members_replicate_proposals() {
    let mut cluster = Cluster::new(3, test_options());
    cluster.elect(1);
    cluster.propose(1, "a");
    cluster.propose(2, "b");
    cluster.stabilize();
    for number in 1..=3 {
        assert_eq!(cluster.commands(number), ["a", "b"]);
        assert_eq!(cluster.node(number).persisted_index(), Index(3));
    }
}

#[test]
fn leader_crash_fails_over_without_data_loss() {
    let mut cluster = Cluster::new(3, test_options());
    cluster.elect(1);
    cluster.propose(1, "a");
    cluster.stabilize();
    cluster.crash(1);
    cluster.tick(45);
    let leader = cluster.leader().expect("a leader is elected").0;
    assert_ne!(leader, 1);
    cluster.propose(leader, "b");
    cluster.stabilize();
    cluster.restart(1);
    cluster.tick(2);
    for number in 1..=3 {
        assert_eq!(cluster.commands(number), ["a", "b"]);
    }
}

#[test]
fn read_index_works_on_leader_and_follower() {
    let mut cluster = Cluster::new(3, test_options());
    cluster.elect(1);
    cluster.propose(1, "a");
    cluster.stabilize();
    cluster.node(1).read_index(7).expect("a leader");
    cluster.node(3).read_index(8).expect("a leader is known");
    cluster.stabilize();
    let read = |node, id, index| ReadState {
        read: ReadContext { node, id },
        index: Index(index),
    };
    assert_eq!(cluster.member(1).reads, [read(id(1), 7, 2)]);
    assert_eq!(cluster.member(3).reads, [read(id(3), 8, 2)]);
}

#[test]
fn single_member_elects_itself() {
    let mut cluster = Cluster::new(1, test_options());
    cluster.tick(20);
    assert_eq!(cluster.leader(), Some(id(1)));
    cluster.propose(1, "a");
    cluster.node(1).read_index(1).expect("a leader");
    cluster.stabilize();
    assert_eq!(cluster.commands(1), ["a"]);
    assert_eq!(cluster.member(1).reads.len(), 1);
}
