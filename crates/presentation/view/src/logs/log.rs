//! Builds the log matrix: a grid of all members' Raft logs, aligned by index.

use crate::model::frame::{CellState, LogCell, LogMatrix, LogRow};
use crate::model::member_names::Names;
use crate::model::members::{
    last_index, lease_seconds_left, log_entry, main_cluster_leader, persisted_index,
};
use quorum_cluster::{self as cluster, Member, World};
use quorum_kv::{LeaseId, Request};
use quorum_raft::{Entry, Index, Payload, Term};
use quorum_words::tr;

pub(crate) fn build_matrix(
    world: &World,
    (first, last): (Index, Index),
    names: &Names,
) -> LogMatrix {
    let ttls = remaining_lease_ttls(world);
    // Cache one label per index: most members have identical entries, and decoding them dominates a frame's cost.
    let mut labels: Vec<Option<(&Entry, String)>> = (first.0..=last.0).map(|_| None).collect();
    let mut rows = Vec::new();
    for member in world.visible_members() {
        let cells = (first.0..=last.0).zip(&mut labels).map(|(index, cached)| {
            build_cell(member, Index(index), |entry| match cached {
                Some((same, label)) if *same == entry => label.clone(),
                _ => {
                    let label = cell_label(entry, &ttls, names);
                    cached.insert((entry, label)).1.clone()
                }
            })
        });
        rows.push(LogRow {
            member: member.id(),
            cells: cells.collect(),
        });
    }
    LogMatrix {
        first,
        last,
        certain_index: Index(0),
        rows,
    }
}

/// Returns the remaining TTL of each lease on the leader, in seconds.
fn remaining_lease_ttls(world: &World) -> Vec<(LeaseId, u64)> {
    let leader = main_cluster_leader(world).and_then(Member::server);
    let leases = leader.iter().flat_map(|server| server.store().leases());
    let left = leases.filter_map(|lease| Some((lease.id, lease_seconds_left(world, lease.id)?)));
    left.collect()
}

/// Returns the label for a log entry's cell. For a lease grant, it shows the lease's remaining TTL.
fn cell_label(entry: &Entry, ttls: &[(LeaseId, u64)], names: &Names) -> String {
    let granted = match &entry.payload {
        Payload::Command(data) if !ttls.is_empty() => cluster::Command::decode(data),
        _ => None,
    };
    let left = match granted.as_ref().and_then(cluster::Command::request) {
        Some(Request::LeaseGrant(grant)) => ttls.iter().find(|(id, _)| *id == grant.id),
        _ => None,
    };
    match left {
        Some((_, seconds)) => tr!("label.lease", seconds = seconds),
        None => names.entry_label(entry),
    }
}

pub(crate) fn build_cell<'a>(
    member: &'a Member,
    index: Index,
    label: impl FnOnce(&'a Entry) -> String,
) -> LogCell {
    let Some(entry) = log_entry(member, index) else {
        return LogCell {
            state: if index <= last_index(member) {
                CellState::Snapshot
            } else {
                CellState::Missing
            },
            term: Term(0),
            label: String::new(),
        };
    };
    // A follower can learn that an entry is committed before its own disk has persisted it.
    let state = if index > persisted_index(member) {
        CellState::Unsynced
    } else if index <= member.commit_index() {
        CellState::Committed
    } else {
        CellState::Persisted
    };
    LogCell {
        state,
        term: entry.term,
        label: label(entry),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{send, three_members};
    use quorum_kv::LeaseGrantRequest;

    #[test]
    fn lease_grant_cell_shows_remaining_ttl() {
        let (mut session, leader) = three_members();
        let grant = LeaseGrantRequest {
            ttl: 5,
            id: LeaseId(7),
        };
        send(&mut session, 0, leader, Request::LeaseGrant(grant));
        session.advance(3_300_000);
        let label = |world: &World| {
            let last = last_index(world.leader().unwrap());
            let matrix = build_matrix(world, (last, last), &Names::from_world(world));
            let labels = matrix.rows.iter().map(|row| row.cells[0].label.clone());
            let labels: Vec<String> = labels.collect();
            assert!(labels.iter().all(|label| *label == labels[0]), "{labels:?}");
            labels[0].clone()
        };
        assert_eq!(label(session.world()), "lease 2 s");
        session.advance(3_000_000);
        let gone = session.world().leader().unwrap().server().unwrap();
        assert!(gone.store().leases().is_empty());
    }
}
