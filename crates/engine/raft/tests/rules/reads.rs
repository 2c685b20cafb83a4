//! Scenarios for the read rules. Each returns whether a stale read occurred.

use super::*;

pub(crate) fn new_leader_serves_stale_read(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.propose(1, "a");
    cluster.process_ready(id(1));
    // All members persist the entry, but only the leader learns that it is committed.
    while cluster.deliver_one() {}
    for number in 1..=3 {
        cluster.process_ready(id(number));
        while cluster.sync_one(id(number)) {}
    }
    while cluster.deliver_one() {}
    assert_eq!(cluster.node(1).commit_index(), Index(2));
    cluster.crash(1);
    cluster.network.clear();
    cluster.node(2).campaign();
    stabilize_with_filter(&mut cluster, |e| !is_append(e));
    assert!(is_leader(&mut cluster, 2));
    cluster.node(2).read_index(7).expect("a leader");
    stabilize_with_filter(&mut cluster, |e| !is_append(e));
    has_stale_read(&mut cluster, 2, 7, 2)
}

pub(crate) fn stale_leader_serves_stale_read(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.isolate(&[1]);
    cluster.elect(2);
    cluster.node(1).read_index(7).expect("still acts as leader");
    cluster.stabilize();
    has_stale_read(&mut cluster, 1, 7, 2)
}

/// Creates a three-member cluster in which member 1 is leader and has just renewed its lease.
fn cluster_with_lease(options: Options) -> Cluster {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.tick(1);
    cluster.node(1).read_index(1).expect("a leader");
    cluster.process_ready(id(1));
    assert_eq!(cluster.member(1).reads.len(), 1, "the lease is valid");
    cluster
}

pub(crate) fn expired_lease_serves_stale_read(options: Options) -> bool {
    let mut cluster = cluster_with_lease(options);
    cluster.isolate(&[1]);
    cluster.tick(9);
    // The followers' clocks run faster than the leader's.
    cluster.node(2).tick(20);
    cluster.node(3).tick(1);
    cluster.stabilize();
    assert!(is_leader(&mut cluster, 2) && is_leader(&mut cluster, 1));
    cluster.node(1).read_index(7).expect("still acts as leader");
    cluster.stabilize();
    has_stale_read(&mut cluster, 1, 7, 2)
}

pub(crate) fn lease_after_transfer_serves_stale_read(options: Options) -> bool {
    let mut cluster = cluster_with_lease(options);
    cluster.node(1).transfer_leader(id(2));
    let is_timeout_now = |e: &Envelope| matches!(e.message, Message::TimeoutNow);
    let late = stabilize_with_filter(&mut cluster, |e| !is_timeout_now(e));
    cluster.tick(10);
    assert_eq!(cluster.node(1).transfer_target(), None);
    cluster.isolate(&[1]);
    for envelope in late {
        cluster.node(2).step(envelope);
    }
    cluster.stabilize();
    assert!(is_leader(&mut cluster, 2) && is_leader(&mut cluster, 1));
    cluster.node(1).read_index(7).expect("still acts as leader");
    cluster.stabilize();
    has_stale_read(&mut cluster, 1, 7, 2)
}

pub(crate) fn restarted_voter_causes_stale_read(options: Options) -> bool {
    let mut cluster = cluster_with_lease(options);
    // Member 2 hears nothing, while member 3 keeps the lease alive.
    cut_both_directions(&mut cluster, 1, 2);
    cluster.tick(9);
    cluster.isolate(&[1]);
    cluster.restart(3);
    cluster.node(2).tick(20);
    cluster.stabilize();
    cluster.node(1).read_index(7).expect("still acts as leader");
    cluster.stabilize();
    is_leader(&mut cluster, 2) && has_stale_read(&mut cluster, 1, 7, 2)
}
