//! Finds out when an entry is certain: from then on nothing can undo it, whichever members fail, as
//! long as a majority of the disks is left. No member can know this at that moment.
//!
//! This is Raft's own rule for commits, applied by somebody who sees all disks: an entry is certain
//! if voters have stored it, or a later one, in the term of the leader that made it, and those who
//! have not are too few to elect anybody.

use quorum_cluster::{Member, TraceEvent, TraceEventKind, World};
use quorum_raft::quorum::majority;
use quorum_raft::{ConfState, Event, Index, NodeId, Payload, Role, Term};
use std::ops::RangeInclusive;

/// Finds out which entries are certain. It remembers what of the past matters; the rest is on the
/// disks.
#[derive(Clone, Debug, Default)]
pub struct Certainty {
    /// The cluster that counts, if several run side by side.
    main_cluster_id: Option<u64>,
    conf_state: ConfState,
    /// Whether no change of the configuration is under way.
    is_conf_stable: bool,
    /// What members took over from leaders, in the leaders' own terms. Terms before that of the
    /// last certain entry are left out.
    replicas: Vec<ReplicaProgress>,
    /// The last certain entry.
    last_certain: (Term, Index),
}

/// The entries that a member took over from the leader of a term, while it was in that term itself.
#[derive(Clone, Debug)]
struct ReplicaProgress {
    term: Term,
    member: NodeId,
    /// The last one in memory.
    appended_index: Index,
    /// The last one on disk.
    persisted_index: Index,
}

/// An entry that has become certain, with all that are before it in this member's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CertainEntry {
    pub index: Index,
    pub member: NodeId,
    /// Whether it is the first one in a log that has nothing to do with the one before.
    pub is_new_log: bool,
}

impl Certainty {
    /// The last certain entry: its index, and the term of the leader that made it.
    pub fn last_certain(&self) -> (Term, Index) {
        self.last_certain
    }

    /// Has to see the facts of every step, and those of the start. `world` is the world after it.
    /// Returns the last entry that has become certain in it.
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
                    // A new leader may have applied more, or less, than the one before.
                    Event::RoleChanged {
                        role: Role::Leader, ..
                    }
                    | Event::ConfChanged { .. } => {
                        certain = self.handle_conf_change(world).or(certain)
                    }
                    _ => {}
                },
                TraceEventKind::Synced {
                    member,
                    entries: Some(_),
                } => certain = self.record_persisted(*member, world).or(certain),
                TraceEventKind::Crashed { member, .. } => self.discard_unpersisted(*member),
                TraceEventKind::Started { member } => {
                    certain = self.handle_member_start(*member, world).or(certain)
                }
                _ => {}
            }
        }
        certain
    }

    /// Notes what a member has in memory.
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
        let replicas = &mut self.replicas;
        match replicas.iter_mut().find(|it| it.matches(term, id)) {
            Some(replica) => replica.appended_index = last,
            None => replicas.push(ReplicaProgress {
                term,
                member: id,
                appended_index: last,
                persisted_index: Index(0),
            }),
        }
    }

    /// Notes what has become durable. That may happen when the member has moved on to a later term.
    fn record_persisted(&mut self, id: NodeId, world: &World) -> Option<CertainEntry> {
        let persisted = world.member(id)?.persistent_state();
        let last = persisted.entries.last()?.index;
        let mut certain = None;
        for slot in 0..self.replicas.len() {
            let replica = &mut self.replicas[slot];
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
        self.replicas.retain(|replica| replica.term >= term);
        certain
    }

    /// Looks whether more entries of this term have become certain.
    fn maybe_advance(&mut self, term: Term) -> Option<CertainEntry> {
        let index = self.certain_index(term);
        if (term, index) <= self.last_certain || index == Index(0) {
            return None;
        }
        let mut replicas = self.replicas.iter();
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

    /// The last entry of a term without which nobody can be elected.
    fn certain_index(&self, term: Term) -> Index {
        let halves = [&self.conf_state.voters, &self.conf_state.voters_outgoing];
        let per_config = halves.into_iter().filter(|half| !half.is_empty());
        let per_config = per_config.map(|voters| {
            let replicas = self.replicas.iter().filter(|replica| replica.term == term);
            let replicas = replicas.filter(|replica| voters.contains(&replica.member));
            let mut persisted: Vec<Index> =
                replicas.map(|replica| replica.persisted_index).collect();
            persisted.sort_unstable_by(|a, b| b.cmp(a));
            // Of four members two are enough, since the other two can elect nobody. While the configuration changes, this
            // does not hold for both, but their majorities still have a member in common.
            let needed = match self.is_conf_stable {
                true => voters.len() + 1 - majority(voters.len()),
                false => majority(voters.len()),
            };
            persisted.get(needed - 1).copied().unwrap_or_default()
        });
        per_config.min().unwrap_or_default()
    }

    /// Notes the configurations. When the last member has applied a change, more entries can be certain.
    fn handle_conf_change(&mut self, world: &World) -> Option<CertainEntry> {
        (self.conf_state, self.is_conf_stable) = (world.conf_state(), world.is_membership_stable());
        let latest = self.replicas.iter().map(|replica| replica.term).max();
        self.maybe_advance(latest?)
    }

    fn discard_unpersisted(&mut self, id: NodeId) {
        for replica in self
            .replicas
            .iter_mut()
            .filter(|replica| replica.member == id)
        {
            replica.appended_index = replica.persisted_index;
        }
    }

    /// Somebody may have replaced the data directory of a member that starts, or founded another cluster.
    fn handle_member_start(&mut self, id: NodeId, world: &World) -> Option<CertainEntry> {
        let has_entry = |id: NodeId, (term, index): (Term, Index)| {
            world.member(id).is_some_and(|member| {
                let persisted = member.persistent_state();
                let entry = persisted.entry(index).map(|entry| entry.term);
                entry.map_or(index <= persisted.snapshot.index, |entry_term| {
                    entry_term == term
                })
            })
        };
        let replicas = &mut self.replicas;
        replicas.retain(|replica| {
            replica.member != id || has_entry(id, (replica.term, replica.persisted_index))
        });
        self.main_cluster_id = world.main_cluster();
        let members = world.members().filter(|it| self.is_in_main_cluster(it));
        let members: Vec<NodeId> = members.map(Member::id).collect();
        // What is committed on a disk was certain before, perhaps in another cluster.
        let committed = members.iter().filter_map(|id| {
            let persisted = world.member(*id)?.persistent_state();
            let index = persisted.hard_state.commit;
            Some((persisted.entry(index)?.term, index, *id))
        });
        let last_committed = committed.max();
        let is_new_log = !members.iter().any(|id| has_entry(*id, self.last_certain));
        if is_new_log {
            (self.replicas, self.last_certain) = Default::default();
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
        self.handle_conf_change(world).or(last_committed)
    }

    /// Returns whether a member belongs to the cluster that counts.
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

impl ReplicaProgress {
    fn matches(&self, term: Term, member: NodeId) -> bool {
        (self.term, self.member) == (term, member)
    }
}
