//! Checks the members' persistent state.

use super::super::cluster_filter::ClusterFilter;
use super::super::durability::{
    check_entry_not_lost, is_persisted, persisted_entry, persisted_entry_term,
};
use super::super::log_matching::{LogEnd, ObservedLogEnd};
use super::Checker;
use quorum_cluster::{CLUSTER_ID, Counter, Member, World};
use quorum_raft::{Index, NodeId, PersistentState, Term};

impl Checker {
    /// Resets what the checker remembers about a member that has just started, using the contents of its disk.
    #[inline(never)]
    pub(super) fn on_member_started(&mut self, slot: usize, world: &World) {
        let now = self.report.now();
        let observed = &mut self.members[slot];
        let Some(member) = world.member(observed.id) else {
            return;
        };
        let disk = member.persistent_state();
        observed.term.reset(disk.hard_state.term.0, now);
        observed.commit_index.reset(0, now);
        observed.applied_index.reset(0, now);
        observed.leadership = None;
        observed.last_persisted_index = last_persisted_index(disk);
        let end = observed.last_persisted_index;
        let term = persisted_entry_term(disk, end).unwrap_or_default();
        observed.log_end = ObservedLogEnd {
            end: LogEnd { index: end, term },
            observed_at: now,
        };
        observed.checked_commit_index = disk.snapshot.index;
        let applied = disk.applied.max(disk.snapshot.index);
        observed.applied_prefix_hash = self.applied_entries.prefix_hash_at(applied);
        // The disk may have been wiped or replaced with an older copy.
        let is_original_cluster = member.data_dir_owner().cluster == CLUSTER_ID;
        if is_original_cluster && world.options().behaviour().checks_durability_on_start() {
            self.check_commit_not_lost(world);
        }
    }

    /// Checks a member's persistent state after a disk sync. `entries` holds the first and last index of the synced
    /// entries, if any.
    #[inline(never)]
    pub(super) fn on_disk_synced(
        &mut self,
        slot: usize,
        entries: Option<(Index, Index)>,
        world: &World,
    ) {
        let id = self.members[slot].id;
        let Some(disk) = world.member(id).map(|member| member.persistent_state()) else {
            return;
        };
        let (observed, report) = (&mut self.members[slot], &mut self.report);
        let term = disk.hard_state.term;
        observed
            .persisted_term
            .check_and_update(report, id, Counter::StoredTerm, term.0);
        let snapshot = disk.snapshot.index;
        if snapshot.0 != observed.persisted_snapshot_index.value() {
            observed.persisted_snapshot_index.check_and_update(
                report,
                id,
                Counter::StoredSnapshot,
                snapshot.0,
            );
            self.applied_entries
                .check_snapshot(report, id, &disk.snapshot);
        }
        if let Some((first, last)) = entries {
            for entry in (first.0..=last.0).filter_map(|index| persisted_entry(disk, Index(index)))
            {
                let prev_term = persisted_entry_term(disk, entry.index.prev()).unwrap_or_default();
                self.log_matching.check_entry(report, id, prev_term, entry);
            }
            let replaced = first <= observed.last_persisted_index
                && first <= self.commits.last_committed_index();
            observed.last_persisted_index = last_persisted_index(disk);
            if replaced {
                self.check_commit_not_lost(world);
            }
        }
        if let Some(candidate) = disk.hard_state.vote {
            self.check_vote(slot, term, candidate);
        }
    }

    /// Checks that every quorum of the newest configuration includes a member that has persisted the last committed
    /// entry. No quorum can then make a decision without that entry.
    ///
    /// Members that use an older configuration can't make such a decision either, so they need no check. Let C3 be the
    /// newest configuration, and C2 the one before it:
    ///
    /// - If a member uses C2, its quorums overlap those of C3.
    /// - If a member uses an even older configuration, it lacks the log entry that introduced C2, or doesn't know that
    ///   the C2 entry is committed. To win an election, it needs a vote from a member that has the C2 entry.
    fn check_commit_not_lost(&mut self, world: &World) {
        let index = self.commits.last_committed_index();
        let evidence = self.commits.commit_evidence(index);
        let conf = self.quorum_overlap.newest_config();
        if let (Some(evidence), Some(term), Some(conf)) =
            (evidence, self.commits.term_at(index), conf)
        {
            let has_entry =
                |id| counts_as_persisted_on(&self.cluster_filter, world, id, index, term);
            check_entry_not_lost(&mut self.report, evidence, index, conf, has_entry);
        }
    }
}

/// Returns whether member `id` has persisted the entry with this index and term. A member that was wiped or has joined
/// another cluster counts as having it (see [`is_wiped_or_in_other_cluster`]).
pub(super) fn counts_as_persisted_on(
    clusters: &ClusterFilter,
    world: &World,
    id: NodeId,
    index: Index,
    term: Term,
) -> bool {
    world.member(id).is_some_and(|member| {
        is_wiped_or_in_other_cluster(clusters, member)
            || is_persisted(member.persistent_state(), index, term)
    })
}

/// Returns whether a member is stopped with its data wiped, or has joined another cluster.
///
/// Such a member has lost entries that it had persisted and acknowledged, but the durability checks don't report this.
/// The loss is safe: the member can only rejoin under a new ID, so it never votes again under its old one.
pub(super) fn is_wiped_or_in_other_cluster(clusters: &ClusterFilter, member: &Member) -> bool {
    (member.server().is_none() && !member.has_data()) || !clusters.contains_member(member)
}

/// Returns the index of the last persisted entry, or the snapshot index if the persisted log is empty.
pub(super) fn last_persisted_index(disk: &PersistentState) -> Index {
    let last = disk.entries.last().map(|entry| entry.index);
    last.unwrap_or(disk.snapshot.index)
}
