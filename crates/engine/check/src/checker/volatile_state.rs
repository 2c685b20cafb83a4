//! Checks a member's in-memory Raft state.

use super::super::durability::{
    EntryId, check_match_index_persisted, check_persisted_on_member, check_persisted_on_quorum,
    persisted_entry,
};
use super::super::log_matching::{
    LogEnd, ObservedLogEnd, check_leader_append_only, payload_digest,
};
use super::super::monotonicity::MonotonicCounter;
use super::super::state_machine_safety::extend_prefix_hash;
use super::disks::{counts_as_persisted_on, is_wiped_or_in_other_cluster};
use super::{Checker, Leadership, StepActivity};
use quorum_cluster::{Counter, OperationId, Property, World};
use quorum_kv::Revision;
use quorum_raft::{Index, Node, NodeId, Role};
use quorum_sim::SmallMap;
use std::sync::Arc;

impl Checker {
    /// Checks a running member's state at the end of a step against earlier observations.
    pub(super) fn check_member(&mut self, slot: usize, world: &World, step: &StepActivity) {
        let id = self.members[slot].id;
        let Some(server) = world.member(id).and_then(|member| member.server()) else {
            return;
        };
        let node = server.node();
        let hard_state = node.hard_state();
        let (observed, report) = (&mut self.members[slot], &mut self.report);
        observed
            .term
            .check_and_update(report, id, Counter::Term, hard_state.term.0);
        observed
            .commit_index
            .check_and_update(report, id, Counter::Commit, hard_state.commit.0);
        observed.applied_index.check_and_update(
            report,
            id,
            Counter::Applied,
            node.applied_index().0,
        );
        self.check_log(slot, node);
        self.check_new_leader(slot, node);
        self.check_commits(slot, node, world);
        let observed = &mut self.members[slot];
        if !Arc::ptr_eq(&observed.conf, node.shared_conf()) && observed.conf != *node.shared_conf()
        {
            observed.conf = node.shared_conf().clone();
            let applied = node.applied_index();
            self.quorum_overlap
                .on_config_applied(&mut self.report, id, &observed.conf, applied);
        }
        if observed.leadership.is_some() {
            self.check_match_indexes(slot, node, world, step);
        }
    }

    /// Checks Log Matching for a member's new entries and, if the member is still leader, Leader Append-Only.
    fn check_log(&mut self, slot: usize, node: &Node) {
        let (observed, report) = (&mut self.members[slot], &mut self.report);
        let old_end = observed.log_end.end;
        let term_at_old_end = node.term_at(old_end.index);
        if let Some(Leadership { term, .. }) = &observed.leadership
            && (*term, Role::Leader) == (node.term(), node.role())
        {
            check_leader_append_only(
                report,
                observed.id,
                *term,
                observed.log_end,
                term_at_old_end,
            );
        }
        let last = node.last_index();
        let kept = term_at_old_end == Some(old_end.term);
        if kept && last == old_end.index {
            return;
        }
        let from = if kept {
            old_end.index.next()
        } else {
            // The log was truncated. Committed entries can't have changed, so recheck only the entries after them.
            Index(observed.commit_index.value().min(old_end.index.0)).next()
        };
        let mut prev_term = node.term_at(from.prev());
        for entry in node.entries(from..) {
            if let Some(prev_term) = prev_term {
                self.log_matching
                    .check_entry(report, observed.id, prev_term, entry);
            }
            prev_term = Some(entry.term);
        }
        let term = node.term_at(last).unwrap_or_default();
        observed.log_end = ObservedLogEnd {
            end: LogEnd { index: last, term },
            observed_at: report.now(),
        };
    }

    /// Checks Election Safety and Leader Completeness if the member has just become leader. Also checks that the
    /// quorums of the new leader's configuration overlap those of the newest configuration (Quorums Overlap).
    fn check_new_leader(&mut self, slot: usize, node: &Node) {
        let (observed, report) = (&mut self.members[slot], &mut self.report);
        if node.role() != Role::Leader {
            observed.leadership = None;
            return;
        }
        let (id, term) = (observed.id, node.term());
        if observed
            .leadership
            .as_ref()
            .is_some_and(|leadership| leadership.term == term)
        {
            return;
        }
        observed.leadership = Some(Leadership {
            term,
            match_indexes: SmallMap::default(),
        });
        self.election_safety.check_leader(report, id, term);
        self.quorum_overlap
            .on_quorum_decision(report, id, &observed.conf);
        let snapshot_index = node.snapshot_index();
        let is_own_entry =
            |index: &Index| node.term_at(*index) == Some(term) && *index > snapshot_index;
        let mut index = node.last_index();
        while is_own_entry(&index) {
            index = index.prev();
        }
        let end = LogEnd {
            index,
            term: node.term_at(index).unwrap_or_default(),
        };
        let term_at = |index| node.term_at(index);
        self.commits
            .check_new_leader(report, id, term, end, snapshot_index, term_at);
    }

    /// Checks the entries that a member has marked as committed since the previous check. They must match the entries
    /// that other members committed. If this member is the first to commit them, a quorum must have persisted them.
    fn check_commits(&mut self, slot: usize, node: &Node, world: &World) {
        let (observed, report) = (&mut self.members[slot], &mut self.report);
        let commit = node.commit_index();
        if commit <= observed.checked_commit_index {
            return;
        }
        let last_committed = self.commits.last_committed_index();
        for index in (observed.checked_commit_index.0 + 1..=commit.0).map(Index) {
            if let Some(term) = node.term_at(index) {
                self.commits
                    .check_commit(report, observed.id, node.term(), index, term);
            }
        }
        observed.checked_commit_index = commit;
        if commit <= last_committed {
            return;
        }
        let evidence = self.commits.commit_evidence(commit);
        if let (Some(evidence), Some(term)) = (evidence, self.commits.term_at(commit)) {
            let confs = [&observed.conf, node.conf()];
            let has_entry =
                |id| counts_as_persisted_on(&self.cluster_filter, world, id, commit, term);
            check_persisted_on_quorum(report, evidence, commit, confs, has_entry);
            self.quorum_overlap
                .on_quorum_decision(report, observed.id, &observed.conf);
        }
    }

    /// Checks the match indexes that a leader may have updated in this step: the sender's if the leader received a
    /// message, and the leader's own if it synced its disk.
    fn check_match_indexes(
        &mut self,
        slot: usize,
        node: &Node,
        world: &World,
        step: &StepActivity,
    ) {
        let id = self.members[slot].id;
        if let Some(delivery) = step.delivered_message
            && delivery.receiver == id
        {
            self.check_match_index(slot, node, delivery.sender, world);
        }
        if step.disk_synced {
            self.check_match_index(slot, node, id, world);
        }
    }

    /// Checks that the leader's match index for `member` hasn't decreased, and that `member` has persisted the entry at
    /// that index. `slot` and `node` refer to the leader.
    fn check_match_index(&mut self, slot: usize, node: &Node, member: NodeId, world: &World) {
        let (observed, report) = (&mut self.members[slot], &mut self.report);
        let Some(Leadership {
            term,
            match_indexes,
        }) = &mut observed.leadership
        else {
            return;
        };
        let Some(index) = node.progress(member).map(|progress| progress.match_index) else {
            return;
        };
        let known = match_indexes.get_or_insert(member, MonotonicCounter::default());
        if known.value() == index.0 {
            return;
        }
        known.check_and_update(report, observed.id, Counter::Match(member), index.0);
        let disk = world
            .member(member)
            .filter(|member| !is_wiped_or_in_other_cluster(&self.cluster_filter, member));
        let disk = disk.map(|member| member.persistent_state());
        if let (Some(disk), Some(entry_term)) = (disk, node.term_at(index)) {
            let entry = EntryId {
                index,
                term: entry_term,
            };
            check_match_index_persisted(report, observed.id, *term, member, entry, disk);
        }
    }

    /// Checks that an applied entry matches what other members applied and is on this member's disk. If no member has
    /// applied the entry before, also replays it into `self.key_history`, the checker's own record of the changes to
    /// all keys.
    #[inline(never)]
    pub(super) fn on_entry_applied(
        &mut self,
        slot: usize,
        index: Index,
        operation: Option<OperationId>,
        revision: Revision,
        world: &World,
    ) {
        let observed = &mut self.members[slot];
        let Some(member) = world.member(observed.id) else {
            return;
        };
        let in_memory = member
            .server()
            .and_then(|server| server.node().entry(index));
        let entry = in_memory.or_else(|| persisted_entry(member.persistent_state(), index));
        if self.key_history.is_unapplied(index) {
            let now = self.report.now();
            let outcome = self.key_history.apply_entry(now, index, entry, revision);
            if let Some(operation) = operation {
                self.linearizability.on_log_outcome(operation, outcome);
            }
        }
        let Some(entry) = entry else {
            // The entry is already compacted, so reuse the hash recorded for another member.
            observed.applied_prefix_hash = self.applied_entries.prefix_hash_at(index);
            return;
        };
        let prefix_hash = extend_prefix_hash(
            observed.applied_prefix_hash,
            entry.term,
            payload_digest(&entry.payload),
        );
        observed.applied_prefix_hash = prefix_hash;
        let (id, report) = (observed.id, &mut self.report);
        let observation =
            self.applied_entries
                .check_applied_entry(report, id, index, prefix_hash, revision);
        let (property, disk) = (Property::CommittedIsDurable, member.persistent_state());
        let entry_id = EntryId {
            index,
            term: entry.term,
        };
        check_persisted_on_member(report, property, observation, id, entry_id, disk);
    }
}
