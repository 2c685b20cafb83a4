//! The oracle's own knowledge of a run, read directly from the members and the links.

use quorum_cluster::{Address, Member, OperationId, World};
use quorum_kv::Store;
use quorum_raft::{Entry, Index, Node, NodeId, Role, Term};
use quorum_sim::SimTime;
use std::collections::{BTreeMap, BTreeSet};

pub(crate) type Ids = BTreeSet<NodeId>;

/// Everything that has ever been in a log or a member's state.
#[derive(Clone, Default)]
pub(crate) struct Truth {
    pub appended: BTreeSet<OperationId>,
    pub committed_writes: BTreeSet<OperationId>,
    pub committed: BTreeSet<(Index, Term)>,
    /// The write at each committed index, and the time at which it was first seen to be committed.
    pub commits: BTreeMap<Index, (OperationId, SimTime)>,
    /// The voters of each `(term, candidate)`.
    pub votes: BTreeMap<(Term, NodeId), Ids>,
    pub leaders: BTreeSet<(Term, NodeId)>,
    leader_tails: BTreeMap<(Term, NodeId), Vec<Entry>>,
    scanned: BTreeMap<NodeId, Index>,
}

impl Truth {
    pub(crate) fn observe(&mut self, world: &World) {
        // A member that shuts down can commit and exit in one step.
        for member in world.members().filter(|it| it.server().is_none()) {
            let from = self
                .scanned
                .insert(member.id(), member.applied_index())
                .unwrap_or_default();
            for entry in
                (from.0 + 1..=member.applied_index().0).filter_map(|it| entry_at(member, Index(it)))
            {
                self.committed.insert((entry.index, entry.term));
                if let Some(write) = OperationId::from_payload(&entry.payload) {
                    self.committed_writes.insert(write);
                    self.commits
                        .entry(entry.index)
                        .or_insert((write, world.now()));
                }
            }
        }
        for node in nodes(world) {
            let from = self
                .scanned
                .insert(node.id(), node.commit_index())
                .unwrap_or_default();
            // A leader can commit and compact an entry in one step.
            let before = self
                .leader_tails
                .remove(&(node.term(), node.id()))
                .unwrap_or_default();
            let compacted = before.iter().filter(|it| it.index < node.first_index());
            for entry in compacted.chain(node.entries(from.min(node.commit_index()).next()..)) {
                let write = OperationId::from_payload(&entry.payload);
                self.appended.extend(write);
                if entry.index <= node.commit_index() {
                    self.committed.insert((entry.index, entry.term));
                    self.committed_writes.extend(write);
                    if let Some(write) = write {
                        self.commits
                            .entry(entry.index)
                            .or_insert((write, world.now()));
                    }
                }
            }
            if let Some(vote) = node.vote() {
                self.votes
                    .entry((node.term(), vote))
                    .or_default()
                    .insert(node.id());
            }
            if node.role() == Role::Leader {
                self.leaders.insert((node.term(), node.id()));
                let tail = node
                    .entries(node.commit_index().next()..)
                    .cloned()
                    .collect();
                self.leader_tails.insert((node.term(), node.id()), tail);
            }
        }
    }
}

pub(crate) fn nodes(world: &World) -> impl Iterator<Item = &Node> {
    world.members().filter_map(|it| Some(it.server()?.node()))
}

#[track_caller]
pub(crate) fn node(world: &World, id: NodeId) -> &Node {
    nodes(world)
        .find(|it| it.id() == id)
        .expect("the member is down")
}

#[track_caller]
pub(crate) fn leader_node(world: &World, id: NodeId) -> &Node {
    assert_eq!(node(world, id).role(), Role::Leader);
    node(world, id)
}

pub(crate) fn is_leader_of(world: &World, id: NodeId, term: Term) -> bool {
    nodes(world).any(|it| (it.id(), it.term(), it.role()) == (id, term, Role::Leader))
}

pub(crate) fn members_where(world: &World, test: impl Fn(&Member) -> bool) -> Ids {
    world
        .members()
        .filter(|it| test(it))
        .map(Member::id)
        .collect()
}

/// Returns the members that are neither down nor paused.
pub(crate) fn running(world: &World) -> Ids {
    members_where(world, |it| it.server().is_some() && !it.settings().paused)
}

/// Returns the running members that have a working link with `id` in both directions.
pub(crate) fn linked(world: &World, id: NodeId) -> Ids {
    let mut ids = running(world);
    for (ends, link) in world.links() {
        let link = link.settings();
        if let (Address::Member(a), Address::Member(b)) = ends
            && (a == id) != (b == id)
            && (link.cut
                || link.held
                || link.options.loss_ppm == 1_000_000
                || !world.tls_allows_traffic(a, b))
        {
            ids.remove(if a == id { &b } else { &a });
        }
    }
    ids
}

pub(crate) fn entry_at(member: &Member, index: Index) -> Option<&Entry> {
    member.server().map_or_else(
        || member.persistent_state().entry(index),
        |it| it.node().entry(index),
    )
}

pub(crate) fn holders(world: &World, index: Index, term: Term) -> Ids {
    members_where(world, |it| {
        entry_at(it, index).is_some_and(|entry| entry.term == term)
    })
}

pub(crate) fn acks(leader: &Node, index: Index) -> Ids {
    let voters = leader.conf().voters.iter().copied();
    voters
        .filter(|id| leader.progress(*id).unwrap().match_index >= index)
        .collect()
}

/// Returns the store with the highest revision, including those on the disks of crashed members.
pub(crate) fn newest_store(world: &World) -> Store {
    let stores = world.members().map(|member| match member.server() {
        Some(server) => server.store().clone(),
        None => member.clone_data_directory().store(world.options()),
    });
    stores.max_by_key(Store::revision).unwrap()
}
