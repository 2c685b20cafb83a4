//! Scenarios for the election rules. Each returns whether the failure that it is named after occurred.

use super::*;

pub(crate) fn both_halves_elect_leaders(options: Options) -> bool {
    let mut cluster = Cluster::new(4, options);
    cluster.isolate(&[1, 2]);
    cluster.node(1).campaign();
    cluster.node(3).campaign();
    cluster.stabilize();
    both_lead_same_term(&mut cluster, 1, 3)
}

pub(crate) fn double_vote_elects_two_leaders(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cut_both_directions(&mut cluster, 1, 2);
    cluster.node(1).campaign();
    cluster.node(2).campaign();
    cluster.stabilize();
    both_lead_same_term(&mut cluster, 1, 2)
}

pub(crate) fn vote_lost_in_crash_elects_two_leaders(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cut_both_directions(&mut cluster, 1, 2);
    cluster.node(1).campaign();
    cluster.process_ready(id(1));
    cluster.sync_one(id(1));
    cluster.process_ready(id(1));
    while cluster.deliver_one() {}
    // Member 3 grants its vote. Without the rule, it responds before the vote is durable.
    cluster.process_ready(id(3));
    while cluster.deliver_one() {}
    cluster.process_ready(id(1));
    cluster.network.clear();
    cluster.restart(3);
    cluster.node(2).campaign();
    cluster.cut_links.insert((id(1), id(3)));
    cluster.stabilize();
    both_lead_same_term(&mut cluster, 1, 2)
}

pub(crate) fn stale_votes_elect_two_leaders(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.node(1).campaign();
    let is_response = |e: &Envelope| matches!(e.message, Message::VoteResponse { .. });
    let late = stabilize_with_filter(&mut cluster, |e| !is_response(e));
    cluster.isolate(&[1]);
    cluster.node(1).campaign();
    cluster.node(2).campaign();
    cluster.stabilize();
    for envelope in late {
        cluster.node(1).step(envelope);
    }
    both_lead_same_term(&mut cluster, 1, 2)
}

pub(crate) fn member_missing_committed_entry_wins(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.isolate(&[3]);
    cluster.propose(1, "committed");
    cluster.stabilize();
    cluster.heal();
    cluster.crash(1);
    cluster.node(3).campaign();
    cluster.stabilize();
    is_leader(&mut cluster, 3)
}

pub(crate) fn stale_leader_keeps_leading(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.isolate(&[1]);
    cluster.elect(2);
    cluster.heal();
    cluster.tick(1);
    is_leader(&mut cluster, 1)
}

pub(crate) fn split_votes_prevent_election(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.tick(300);
    cluster.leader().is_none()
}

pub(crate) fn rejoining_member_disrupts_leader(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.isolate(&[3]);
    cluster.tick(50);
    cluster.heal();
    cluster.tick(1);
    cluster.node(2).term() > Term(1) || !is_leader(&mut cluster, 1)
}

pub(crate) fn partially_partitioned_member_disrupts_leader(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.cut_links.insert((id(1), id(3)));
    cluster.cut_links.insert((id(3), id(1)));
    cluster.tick(25);
    !is_leader(&mut cluster, 1)
}

pub(crate) fn isolated_leader_keeps_leading(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.isolate(&[1]);
    cluster.tick(20);
    is_leader(&mut cluster, 1)
}
