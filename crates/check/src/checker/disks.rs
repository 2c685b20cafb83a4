//! Checks what is on the disks of the members.

use super::super::clusters::Clusters;
use super::super::durability::{entry_on, expect_still_needed, has, term_on};
use super::super::logs::LogEnd;
use super::Checker;
use quorum_cluster::{CLUSTER_ID, Counter, Member, World};
use quorum_raft::{Index, NodeId, PersistentState, Term};

impl Checker {
    /// Called when a process has started from what its disk holds.
    #[inline(never)]
    pub(super) fn started(&mut self, place: usize, world: &World) {
        let now = self.report.now();
        let seen = &mut self.members[place];
        let Some(member) = world.member(seen.id) else {
            return;
        };
        let disk = member.persistent_state();
        seen.term.reset(disk.hard_state.term.0, now);
        seen.commit.reset(0, now);
        seen.applied.reset(0, now);
        seen.leads = None;
        seen.stored_end = end_of(disk);
        let end = seen.stored_end;
        let term = term_on(disk, end).unwrap_or_default();
        seen.end = (LogEnd { index: end, term }, now);
        seen.checked_commit = disk.snapshot.index;
        let applied = disk.applied.max(disk.snapshot.index);
        seen.prefix = (applied, self.applied.prefix_at(applied));
        // The disk may have been wiped, or replaced by an older one.
        let is_first = member.data_dir_owner().cluster == CLUSTER_ID;
        if is_first && world.options().behaviour().checks_durability_on_start() {
            self.expect_committed_is_needed(world);
        }
    }

    /// Called when a write has become durable.
    #[inline(never)]
    pub(super) fn synced(&mut self, place: usize, entries: Option<(Index, Index)>, world: &World) {
        let id = self.members[place].id;
        let Some(disk) = world.member(id).map(|member| member.persistent_state()) else {
            return;
        };
        let (seen, report) = (&mut self.members[place], &mut self.report);
        let term = disk.hard_state.term;
        seen.stored_term.is(report, id, Counter::StoredTerm, term.0);
        let snapshot = disk.snapshot.index;
        if snapshot.0 != seen.stored_snapshot.value() {
            seen.stored_snapshot
                .is(report, id, Counter::StoredSnapshot, snapshot.0);
            self.applied.has_snapshot(report, id, &disk.snapshot);
        }
        if let Some((first, last)) = entries {
            for entry in (first.0..=last.0).filter_map(|index| entry_on(disk, Index(index))) {
                let prev_term = term_on(disk, entry.index.prev()).unwrap_or_default();
                self.logs.holds(report, id, prev_term, entry);
            }
            let replaced = first <= seen.stored_end && first <= self.commits.last();
            seen.stored_end = end_of(disk);
            if replaced {
                self.expect_committed_is_needed(world);
            }
        }
        if let Some(candidate) = disk.hard_state.vote {
            self.voted(place, term, candidate);
        }
    }

    /// Checks that the last committed entry is still on so many disks that no quorum can decide
    /// without it. Members that use an older configuration cannot, either. The quorums of the last
    /// but one overlap with those of the newest. An even older one is known only to members that
    /// lack the entry of the last but one, or do not know that it is committed, and they need the
    /// vote of a member that has it.
    fn expect_committed_is_needed(&mut self, world: &World) {
        let index = self.commits.last();
        let claim = self.commits.first_claim(index);
        let conf = self.configurations.newest();
        if let (Some(claim), Some(term), Some(conf)) = (claim, self.commits.term_at(index), conf) {
            let holds = |id| holds(&self.clusters, world, id, index, term);
            expect_still_needed(&mut self.report, claim, index, conf, holds);
        }
    }
}

/// Returns whether the disk of a member holds an entry.
pub(super) fn holds(
    clusters: &Clusters,
    world: &World,
    id: NodeId,
    index: Index,
    term: Term,
) -> bool {
    world.member(id).is_some_and(|member| {
        is_gone(clusters, member) || has(member.persistent_state(), index, term)
    })
}

/// Returns whether a member has lost all its data and does not run, or has gone to another cluster.
/// It did hold what it has confirmed, and no quorum can use it against that: it comes back as
/// another member, or not at all.
pub(super) fn is_gone(clusters: &Clusters, member: &Member) -> bool {
    (member.server().is_none() && !member.has_data()) || !clusters.has(member)
}

/// The index of the last entry on a disk, or that of the snapshot if there is none.
pub(super) fn end_of(disk: &PersistentState) -> Index {
    let last = disk.entries.last().map(|entry| entry.index);
    last.unwrap_or(disk.snapshot.index)
}
