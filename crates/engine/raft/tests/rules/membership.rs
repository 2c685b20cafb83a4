//! Scenarios for the membership rules. Each returns whether the failure that it is named after occurred.

use super::*;

fn add_voter_change(number: u64) -> ConfChange {
    ConfChange::single(ConfChangeStep::AddVoter(id(number)))
}

fn remove_member_change(number: u64) -> ConfChange {
    ConfChange::single(ConfChangeStep::Remove(id(number)))
}

/// Creates five nodes. Nodes 1 to `voters` are voters; the rest know the configuration but are not members yet.
fn cluster_with_spare_nodes(options: &Options, voters: u64) -> Cluster {
    let mut cluster = Cluster::new(voters, options.clone());
    for number in voters + 1..=5 {
        let conf = ConfState::from_voters((1..=voters).map(NodeId));
        cluster.add(id(number), options.clone(), PersistentState::new(conf));
    }
    cluster
}

pub(crate) fn concurrent_conf_changes_elect_two_leaders(options: Options) -> bool {
    let mut cluster = cluster_with_spare_nodes(&options, 3);
    cluster.elect(3);
    // Member 1 persists the changes but does not learn that they are committed.
    cluster.isolate(&[2]);
    let _ = cluster.node(3).propose_conf_change(add_voter_change(4));
    let _ = cluster.node(3).propose_conf_change(add_voter_change(5));
    cluster.process_ready(id(3));
    while cluster.deliver_one() {}
    cluster.heal();
    cluster.isolate(&[3, 4, 5]);
    cluster.process_ready(id(1));
    while cluster.sync_one(id(1)) {}
    for envelope in std::mem::take(&mut cluster.network) {
        cluster.node(3).step(envelope);
    }
    cluster.stabilize();
    cluster.node(1).campaign();
    cluster.node(4).campaign();
    cluster.stabilize();
    both_lead_same_term(&mut cluster, 1, 4)
}

pub(crate) fn early_conf_change_loses_committed_entry(options: Options) -> bool {
    let mut cluster = cluster_with_spare_nodes(&options, 4);
    cluster.elect(1);
    cluster.isolate(&[1, 5]);
    let _ = cluster.node(1).propose_conf_change(add_voter_change(5));
    cluster.stabilize();
    cluster.node(2).campaign();
    stabilize_with_filter(&mut cluster, |e| !is_append(e));
    assert!(is_leader(&mut cluster, 2));
    let _ = cluster.node(2).propose_conf_change(remove_member_change(1));
    cluster.heal();
    cluster.isolate(&[2, 3]);
    cluster.node(2).tick(1);
    cluster.stabilize();
    let committed = cluster.node(2).commit_index();
    let kept = cluster.node(2).entry(committed).cloned();
    cluster.heal();
    cluster.isolate(&[1, 4, 5]);
    for _ in 0..2 {
        cluster.node(1).campaign();
        cluster.stabilize();
    }
    is_leader(&mut cluster, 1) && cluster.node(1).entry(committed).cloned() != kept
}

pub(crate) fn joint_halves_elect_two_leaders(options: Options) -> bool {
    let mut cluster = cluster_with_spare_nodes(&options, 3);
    cluster.elect(1);
    cluster.isolate(&[3]);
    let steps = [
        add_voter_change(4),
        add_voter_change(5),
        remove_member_change(2),
        remove_member_change(3),
    ];
    let change = ConfChange {
        transition: Transition::JointExplicit,
        changes: steps
            .into_iter()
            .flat_map(|change| change.changes)
            .collect(),
        context: Bytes::new(),
    };
    cluster.node(1).propose_conf_change(change).expect("valid");
    // Member 2 persists the change but does not learn that it is committed.
    cluster.process_ready(id(1));
    while cluster.deliver_one() {}
    cluster.process_ready(id(2));
    while cluster.sync_one(id(2)) {}
    for envelope in std::mem::take(&mut cluster.network) {
        cluster.node(1).step(envelope);
    }
    cluster.heal();
    cluster.isolate(&[2, 3]);
    cluster.stabilize();
    cluster.tick(1);
    assert!(cluster.node(4).conf().is_joint());
    cluster.node(2).campaign();
    cluster.node(4).campaign();
    cluster.stabilize();
    both_lead_same_term(&mut cluster, 2, 4)
}

pub(crate) fn truncated_conf_change_stays_active(options: Options) -> bool {
    let mut cluster = Cluster::new(3, options);
    cluster.elect(1);
    cluster.isolate(&[1]);
    let _ = cluster.node(1).propose_conf_change(remove_member_change(3));
    cluster.stabilize();
    cluster.elect(2);
    cluster.heal();
    cluster.tick(2);
    assert_eq!(cluster.log_terms(1), cluster.log_terms(2));
    cluster.node(1).conf().clone() != cluster.node(2).conf().clone()
}

pub(crate) fn unapplied_conf_change_elects_two_leaders(options: Options) -> bool {
    let mut cluster = cluster_with_spare_nodes(&options, 3);
    cluster.elect(1);
    // Members 4 and 5 are added, one after the other. Member 2 receives all messages but processes nothing.
    let running = [1, 3, 4, 5];
    for change in [add_voter_change(4), add_voter_change(5)] {
        cluster.node(1).propose_conf_change(change).expect("valid");
        stabilize_members(&mut cluster, &running);
    }
    assert_eq!(cluster.node(2).commit_index(), Index(3));
    assert_eq!(cluster.node(4).conf().voters.len(), 5);
    cluster.heal();
    cluster.isolate(&[2, 3]);
    // Member 2 persists its entries but does not apply them.
    cluster.node(2).campaign();
    write_without_applying(&mut cluster, 2);
    stabilize_members(&mut cluster, &[3]);
    write_without_applying(&mut cluster, 2);
    assert_eq!(cluster.node(2).conf().voters.len(), 3);
    cluster.node(4).campaign();
    stabilize_members(&mut cluster, &[1, 4, 5]);
    both_lead_same_term(&mut cluster, 2, 4)
}

/// Runs only these members. The others receive messages and do nothing else.
fn stabilize_members(cluster: &mut Cluster, numbers: &[u64]) {
    for _ in 0..100 {
        for number in numbers {
            cluster.process_ready(id(*number));
            while cluster.sync_one(id(*number)) {}
        }
        while cluster.deliver_one() {}
    }
}

/// Processes the member's disk writes and messages, but applies no entries.
fn write_without_applying(cluster: &mut Cluster, number: u64) {
    while cluster.node(number).has_ready() {
        let ready = cluster.node(number).ready();
        cluster.network.extend(ready.messages);
        cluster.member(number).pending_writes.extend(ready.write);
        while cluster.sync_one(id(number)) {}
    }
}
