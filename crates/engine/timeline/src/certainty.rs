//! Detects when a log entry becomes *certain*: no member failure can undo it, as long as a majority of the disks
//! survives. The Raft paper calls such an entry committed.
//!
//! A member sees only its own disk, so it cannot know the instant at which this happens. [`Certainty`] sees all disks
//! at once and applies Raft's commit rule to them. It counts the voters that received the entry in the entry's own term
//! and have persisted it. The entry is certain once the other voters are too few to elect a leader.

use quorum_cluster::{Member, TraceEvent, TraceEventKind, World};
use quorum_raft::quorum::majority;
use quorum_raft::{ConfState, Event, Index, NodeId, Payload, Role, Term};
use std::ops::RangeInclusive;

/// A tracker that detects when log entries become *certain*, that is, impossible to lose while a majority of the disks
/// survives.
///
/// The Raft paper calls such entries committed. The tracker sees every member's disk, so it detects this before the
/// leader does. It also remembers the term in which each member received its entries. Raft's commit rule depends on
/// that term, and the disks don't show it.
#[derive(Clone, Debug, Default)]
pub struct Certainty {
    /// The ID of the tracked cluster (see [`World::main_cluster`]). Several clusters can coexist, for example after a
    /// snapshot restore.
    main_cluster_id: Option<u64>,
    conf_state: ConfState,
    /// Whether all members use the same Raft configuration, with no configuration change in progress.
    is_conf_stable: bool,
    /// Each member's replication progress, with one record per term. Records from before the term of `last_certain` are
    /// dropped.
    progress_by_member_and_term: Vec<MemberProgressInTerm>,
    /// The term and index of the last entry that can no longer be lost.
    last_certain: (Term, Index),
}

/// One member's progress in replicating the entries of one term. It leaves out entries that reached the member in a
/// later term, because Raft's commit rule doesn't count those copies.
#[derive(Clone, Debug)]
struct MemberProgressInTerm {
    term: Term,
    member: NodeId,
    /// The index of the last entry of `term` in the member's in-memory log.
    appended_index: Index,
    /// The index of the last entry of `term` on the member's disk.
    persisted_index: Index,
}

/// A log entry that has just become certain (impossible to lose). All earlier entries in the same log are certain too.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CertainEntry {
    /// The log index of the entry.
    pub index: Index,
    /// A member that has persisted the entry. The entry's contents can be read from that member's disk.
    pub member: NodeId,
    /// Whether this is the first entry that [`Certainty::observe`] returns for a new or restored cluster. If so,
    /// `index` refers to a new log and can't be compared with the indices returned earlier.
    pub is_new_log: bool,
}

impl Certainty {
    /// Returns the term and index of the last entry that can no longer be lost. Both are 0 if there is no such entry
    /// yet.
    pub fn last_certain(&self) -> (Term, Index) {
        self.last_certain
    }

    /// Processes the trace events of one simulation step. Returns the highest log entry that became impossible to lose
    /// in that step, if any.
    ///
    /// Call this once after creating the [`World`], with its startup events, and then after every step. `world` is the
    /// state after the events.
    pub fn observe(&mut self, events: &[TraceEvent], world: &World) -> Option<CertainEntry> {
        let mut certain = None;
        for event in events {
            match &event.fact {
                TraceEventKind::Learned { member, event } => match event {
                    Event::Accepted { .. } => self.record_appended(*member, world),
                    Event::Appended { first, last } => {
                        self.record_appended(*member, world);
                        self.is_conf_stable &= !has_conf_change(*member, *first..=*last, world);
                    }
                    // The new leader may have applied more or fewer configuration changes than the previous one.
                    Event::RoleChanged {
                        role: Role::Leader, ..
                    }
                    | Event::ConfChanged { .. } => {
                        certain = self.reload_voters_and_advance(world).or(certain)
                    }
                    _ => {}
                },
                TraceEventKind::Synced {
                    member,
                    entries: Some(_),
                } => certain = self.record_persisted(*member, world).or(certain),
                TraceEventKind::Crashed { member, .. } => self.discard_unpersisted(*member),
                TraceEventKind::Started { member } => {
                    certain = self
                        .reread_disks_on_member_start(*member, world)
                        .or(certain)
                }
                _ => {}
            }
        }
        certain
    }

    /// Records the last index of a member's in-memory log as its `appended_index`. Does nothing unless the last entry
    /// is from the member's current term.
    fn record_appended(&mut self, id: NodeId, world: &World) {
        let member = world
            .member(id)
            .filter(|member| self.is_in_main_cluster(member));
        let Some(server) = member.and_then(Member::server) else {
            return;
        };
        let node = server.node();
        let (term, last) = (node.term(), node.last_index());
        if node.term_at(last) != Some(term) || term < self.last_certain.0 {
            return;
        }
        let replicas = &mut self.progress_by_member_and_term;
        match replicas
            .iter_mut()
            .find(|it| it.has_term_and_member(term, id))
        {
            Some(replica) => replica.appended_index = last,
            None => replicas.push(MemberProgressInTerm {
                term,
                member: id,
                appended_index: last,
                persisted_index: Index(0),
            }),
        }
    }

    /// Records the entries that a member has persisted, and returns the highest entry that became impossible to lose as
    /// a result, if any.
    ///
    /// Every tracked term is examined, because a disk write may complete after the member has moved to a later term.
    fn record_persisted(&mut self, id: NodeId, world: &World) -> Option<CertainEntry> {
        let persisted = world.member(id)?.persistent_state();
        let last = persisted.entries.last()?.index;
        let mut certain = None;
        for slot in 0..self.progress_by_member_and_term.len() {
            let replica = &mut self.progress_by_member_and_term[slot];
            if replica.member != id || replica.persisted_index >= replica.appended_index {
                continue;
            }
            let mut durable_index = replica.appended_index.min(last);
            let term_at = |index: Index| persisted.entry(index).map(|entry| entry.term);
            while durable_index > replica.persisted_index
                && term_at(durable_index) > Some(replica.term)
            {
                durable_index = Index(durable_index.0 - 1);
            }
            if durable_index > replica.persisted_index
                && term_at(durable_index) == Some(replica.term)
            {
                replica.persisted_index = durable_index;
                let term = replica.term;
                certain = self.maybe_advance(term).or(certain);
            }
        }
        let (term, _) = self.last_certain;
        self.progress_by_member_and_term
            .retain(|replica| replica.term >= term);
        certain
    }

    /// Advances `last_certain` if more entries of `term` have become impossible to lose. Returns the highest of them,
    /// if any.
    fn maybe_advance(&mut self, term: Term) -> Option<CertainEntry> {
        let index = self.last_certain_index_in_term(term);
        if (term, index) <= self.last_certain || index == Index(0) {
            return None;
        }
        let mut replicas = self.progress_by_member_and_term.iter();
        let replica =
            replicas.find(|replica| replica.term == term && replica.persisted_index >= index)?;
        let is_new_log = self.last_certain == Default::default();
        self.last_certain = (term, index);
        Some(CertainEntry {
            index,
            member: replica.member,
            is_new_log,
        })
    }

    /// Returns the index of the last entry of `term` that can no longer be lost, or 0 if there is none. An entry can't
    /// be lost once the voters that lack it are too few to elect a leader.
    fn last_certain_index_in_term(&self, term: Term) -> Index {
        let configs = [&self.conf_state.voters, &self.conf_state.voters_outgoing];
        let per_config = configs.into_iter().filter(|voters| !voters.is_empty());
        let per_config = per_config.map(|voters| {
            let replicas = self
                .progress_by_member_and_term
                .iter()
                .filter(|replica| replica.term == term);
            let replicas = replicas.filter(|replica| voters.contains(&replica.member));
            let mut persisted: Vec<Index> =
                replicas.map(|replica| replica.persisted_index).collect();
            quorum_base::insertion_sort(&mut persisted);
            persisted.reverse();
            // Two of four voters are enough, because the other two cannot elect a leader. During a configuration change
            // this need not hold for both the old and the new configuration, so require a majority: their majorities
            // still overlap.
            let needed = if self.is_conf_stable {
                voters.len() + 1 - majority(voters.len())
            } else {
                majority(voters.len())
            };
            persisted.get(needed - 1).copied().unwrap_or_default()
        });
        per_config.min().unwrap_or_default()
    }

    /// Reloads the set of voters from `world`. Returns the highest entry that became impossible to lose as a result, if
    /// any. This can happen without a disk write, because an entry may need fewer copies after a configuration change.
    fn reload_voters_and_advance(&mut self, world: &World) -> Option<CertainEntry> {
        (self.conf_state, self.is_conf_stable) = (world.conf_state(), world.is_membership_stable());
        let latest = self
            .progress_by_member_and_term
            .iter()
            .map(|replica| replica.term)
            .max();
        self.maybe_advance(latest?)
    }

    fn discard_unpersisted(&mut self, id: NodeId) {
        for replica in self
            .progress_by_member_and_term
            .iter_mut()
            .filter(|replica| replica.member == id)
        {
            replica.appended_index = replica.persisted_index;
        }
    }

    /// Rereads the members' disks when member `id` starts. If they show that more entries have become impossible to
    /// lose, returns the highest of those entries.
    ///
    /// The tracked state may be out of date: while the member was down, an operator may have replaced its data
    /// directory or bootstrapped a new cluster.
    fn reread_disks_on_member_start(&mut self, id: NodeId, world: &World) -> Option<CertainEntry> {
        let has_entry = |id: NodeId, (term, index): (Term, Index)| {
            world.member(id).is_some_and(|member| {
                let persisted = member.persistent_state();
                let entry = persisted.entry(index).map(|entry| entry.term);
                entry.map_or(index <= persisted.snapshot.index, |entry_term| {
                    entry_term == term
                })
            })
        };
        let replicas = &mut self.progress_by_member_and_term;
        replicas.retain(|replica| {
            replica.member != id || has_entry(id, (replica.term, replica.persisted_index))
        });
        self.main_cluster_id = world.main_cluster();
        let members = world.members().filter(|it| self.is_in_main_cluster(it));
        let members: Vec<NodeId> = members.map(Member::id).collect();
        // An entry that a disk records as committed was already certain, possibly in another cluster.
        let committed = members.iter().filter_map(|id| {
            let persisted = world.member(*id)?.persistent_state();
            let index = persisted.hard_state.commit;
            Some((persisted.entry(index)?.term, index, *id))
        });
        let last_committed = committed.max();
        let is_new_log = !members.iter().any(|id| has_entry(*id, self.last_certain));
        if is_new_log {
            (self.progress_by_member_and_term, self.last_certain) = Default::default();
            for id in members {
                self.record_appended(id, world);
                self.record_persisted(id, world);
            }
        }
        let last_committed =
            last_committed.filter(|(term, index, _)| (*term, *index) > self.last_certain);
        let last_committed = last_committed.map(|(term, index, member)| {
            self.last_certain = (term, index);
            CertainEntry {
                index,
                member,
                is_new_log,
            }
        });
        self.reload_voters_and_advance(world).or(last_committed)
    }

    /// Returns whether `member` belongs to the main cluster (see [`World::main_cluster`]). Several clusters can coexist
    /// after a snapshot restore, but only the main one is tracked.
    fn is_in_main_cluster(&self, member: &Member) -> bool {
        Some(member.data_dir_owner().cluster) == self.main_cluster_id
    }
}

fn has_conf_change(leader: NodeId, indexes: RangeInclusive<Index>, world: &World) -> bool {
    let server = world.member(leader).and_then(|it| it.server());
    let mut entries = server
        .into_iter()
        .flat_map(|it| it.node().entries(indexes.clone()));
    entries.any(|entry| matches!(entry.payload, Payload::ConfChange(_)))
}

impl MemberProgressInTerm {
    fn has_term_and_member(&self, term: Term, member: NodeId) -> bool {
        (self.term, self.member) == (term, member)
    }
}
