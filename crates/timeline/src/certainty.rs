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
    cluster: Option<u64>,
    conf: ConfState,
    /// Whether no change of the configuration is under way.
    is_settled: bool,
    /// What members took over from leaders, in the leaders' own terms. Terms before that of the
    /// last certain entry are left out.
    copies: Vec<Copy>,
    /// The last certain entry.
    last: (Term, Index),
}

/// The entries that a member took over from the leader of a term, while it was in that term itself.
#[derive(Clone, Debug)]
struct Copy {
    term: Term,
    member: NodeId,
    /// The last one in memory.
    accepted: Index,
    /// The last one on disk.
    stored: Index,
}

/// An entry that has become certain, with all that are before it in this member's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Certain {
    pub index: Index,
    pub member: NodeId,
    /// Whether it is the first one in a log that has nothing to do with the one before.
    pub is_new_log: bool,
}

impl Certainty {
    /// The last certain entry: its index, and the term of the leader that made it.
    pub fn last(&self) -> (Term, Index) {
        self.last
    }

    /// Has to see the facts of every step, and those of the start. `world` is the world after it.
    /// Returns the last entry that has become certain in it.
    pub fn observe(&mut self, news: &[TraceEvent], world: &World) -> Option<Certain> {
        let mut certain = None;
        for event in news {
            match &event.fact {
                TraceEventKind::Learned { member, event } => match event {
                    Event::Accepted { .. } => self.accept(*member, world),
                    Event::Appended { first, last } => {
                        self.accept(*member, world);
                        self.is_settled &= !changes_conf(*member, *first..=*last, world);
                    }
                    // A new leader may have applied more, or less, than the one before.
                    Event::RoleChanged {
                        role: Role::Leader, ..
                    }
                    | Event::ConfChanged { .. } => certain = self.change(world).or(certain),
                    _ => {}
                },
                TraceEventKind::Synced {
                    member,
                    entries: Some(_),
                } => certain = self.store(*member, world).or(certain),
                TraceEventKind::Crashed { member, .. } => self.forget_unstored(*member),
                TraceEventKind::Started { member } => {
                    certain = self.start(*member, world).or(certain)
                }
                _ => {}
            }
        }
        certain
    }

    /// Notes what a member has in memory.
    fn accept(&mut self, id: NodeId, world: &World) {
        let member = world.member(id).filter(|member| self.counts(member));
        let Some(server) = member.and_then(Member::server) else {
            return;
        };
        let node = server.node();
        let (term, last) = (node.term(), node.last_index());
        if node.term_at(last) != Some(term) || term < self.last.0 {
            return;
        }
        let copies = &mut self.copies;
        match copies.iter_mut().find(|it| it.is(term, id)) {
            Some(copy) => copy.accepted = last,
            None => copies.push(Copy {
                term,
                member: id,
                accepted: last,
                stored: Index(0),
            }),
        }
    }

    /// Notes what has become durable. That may happen when the member has moved on to a later term.
    fn store(&mut self, id: NodeId, world: &World) -> Option<Certain> {
        let stored = world.member(id)?.persistent_state();
        let last = stored.entries.last()?.index;
        let mut certain = None;
        for place in 0..self.copies.len() {
            let copy = &mut self.copies[place];
            if copy.member != id || copy.stored >= copy.accepted {
                continue;
            }
            let mut own = copy.accepted.min(last);
            let term_at = |index: Index| stored.entry(index).map(|entry| entry.term);
            while own > copy.stored && term_at(own) > Some(copy.term) {
                own = Index(own.0 - 1);
            }
            if own > copy.stored && term_at(own) == Some(copy.term) {
                copy.stored = own;
                let term = copy.term;
                certain = self.decide(term).or(certain);
            }
        }
        let (term, _) = self.last;
        self.copies.retain(|copy| copy.term >= term);
        certain
    }

    /// Looks whether more entries of this term have become certain.
    fn decide(&mut self, term: Term) -> Option<Certain> {
        let index = self.reached(term);
        if (term, index) <= self.last || index == Index(0) {
            return None;
        }
        let mut copies = self.copies.iter();
        let copy = copies.find(|copy| copy.term == term && copy.stored >= index)?;
        let is_new_log = self.last == Default::default();
        self.last = (term, index);
        Some(Certain {
            index,
            member: copy.member,
            is_new_log,
        })
    }

    /// The last entry of a term without which nobody can be elected.
    fn reached(&self, term: Term) -> Index {
        let halves = [&self.conf.voters, &self.conf.voters_outgoing];
        let reached = halves.into_iter().filter(|half| !half.is_empty());
        let reached = reached.map(|voters| {
            let copies = self.copies.iter().filter(|copy| copy.term == term);
            let copies = copies.filter(|copy| voters.contains(&copy.member));
            let mut stored: Vec<Index> = copies.map(|copy| copy.stored).collect();
            stored.sort_unstable_by(|one, other| other.cmp(one));
            // Of four members two are enough, since the other two can elect nobody. While the configuration changes, this
            // does not hold for both, but their majorities still have a member in common.
            let needed = match self.is_settled {
                true => voters.len() + 1 - majority(voters.len()),
                false => majority(voters.len()),
            };
            stored.get(needed - 1).copied().unwrap_or_default()
        });
        reached.min().unwrap_or_default()
    }

    /// Notes the configurations. When the last member has applied a change, more entries can be certain.
    fn change(&mut self, world: &World) -> Option<Certain> {
        (self.conf, self.is_settled) = (world.conf_state(), world.is_membership_stable());
        let latest = self.copies.iter().map(|copy| copy.term).max();
        self.decide(latest?)
    }

    fn forget_unstored(&mut self, id: NodeId) {
        for copy in self.copies.iter_mut().filter(|copy| copy.member == id) {
            copy.accepted = copy.stored;
        }
    }

    /// Somebody may have replaced the data directory of a member that starts, or founded another cluster.
    fn start(&mut self, id: NodeId, world: &World) -> Option<Certain> {
        let has = |id: NodeId, (term, index): (Term, Index)| {
            world.member(id).is_some_and(|member| {
                let stored = member.persistent_state();
                let entry = stored.entry(index).map(|entry| entry.term);
                entry.map_or(index <= stored.snapshot.index, |own| own == term)
            })
        };
        let copies = &mut self.copies;
        copies.retain(|copy| copy.member != id || has(id, (copy.term, copy.stored)));
        self.cluster = world.main_cluster();
        let members = world.members().filter(|it| self.counts(it));
        let members: Vec<NodeId> = members.map(Member::id).collect();
        // What is committed on a disk was certain before, perhaps in another cluster.
        let committed = members.iter().filter_map(|id| {
            let stored = world.member(*id)?.persistent_state();
            let index = stored.hard_state.commit;
            Some((stored.entry(index)?.term, index, *id))
        });
        let known = committed.max();
        let is_new_log = !members.iter().any(|id| has(*id, self.last));
        if is_new_log {
            (self.copies, self.last) = Default::default();
            for id in members {
                self.accept(id, world);
                self.store(id, world);
            }
        }
        let known = known.filter(|(term, index, _)| (*term, *index) > self.last);
        let known = known.map(|(term, index, member)| {
            self.last = (term, index);
            Certain {
                index,
                member,
                is_new_log,
            }
        });
        self.change(world).or(known)
    }

    /// Returns whether a member belongs to the cluster that counts.
    fn counts(&self, member: &Member) -> bool {
        Some(member.data_dir_owner().cluster) == self.cluster
    }
}

fn changes_conf(leader: NodeId, new: RangeInclusive<Index>, world: &World) -> bool {
    let server = world.member(leader).and_then(|it| it.server());
    let mut entries = server
        .into_iter()
        .flat_map(|it| it.node().entries(new.clone()));
    entries.any(|entry| matches!(entry.payload, Payload::ConfChange(_)))
}

impl Copy {
    fn is(&self, term: Term, member: NodeId) -> bool {
        (self.term, self.member) == (term, member)
    }
}
