//! The value that each member has for a key, and whether it is stale.

use super::entries::{PutEntry, newest_entries, written_value};
use super::log::OverwrittenEntry;
use crate::members::{last_index, persisted_index};
use crate::wording::labels::lossy_text;
use quorum_cluster::{Member, Outcome, TICK_US, TraceEventKind, World};
use quorum_kv::{Revision, Store};
use quorum_raft::{Index, NodeId, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Session};
use quorum_words::tr;

/// The number of recent operations or entries that are searched for writes of the key.
const MAX_SCAN_ITEMS: usize = 200;

/// One member's copy of the key.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct MemberValue {
    pub member: NodeId,
    /// The applied value; for a crashed member, the last one. `None` if the member does not have the key.
    pub applied: Option<String>,
    /// Whether the member has applied a write a moment ago.
    pub is_just_applied: bool,
    /// The newest write that the member has persisted but not applied.
    pub unapplied: Option<UnappliedWrite>,
    /// Whether the member lacks an acknowledged write for longer than replication normally takes.
    pub is_stale: bool,
    /// Whether the member acts as leader although another one was elected in a later term.
    pub is_stale_leader: bool,
}

/// A write in a member's log that is not applied yet.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct UnappliedWrite {
    pub value: String,
    pub term: Term,
    /// Whether the member has overwritten it a moment ago.
    pub is_discarded: bool,
}

impl MemberValue {
    /// Describes the value for a screen reader.
    pub fn description(&self, key: &str) -> String {
        let applied = match &self.applied {
            Some(value) => format!("{key} = {value}"),
            None => tr!("value.none").to_owned(),
        };
        let unapplied = self.unapplied.as_ref().filter(|write| !write.is_discarded);
        let unapplied = unapplied.map(|write| tr!("value.unapplied", value = write.value));
        let stale = self.is_stale || self.is_stale_leader;
        let stale = stale.then(|| tr!("value.stale").to_owned());
        let parts: Vec<String> = [Some(applied), unapplied, stale]
            .into_iter()
            .flatten()
            .collect();
        parts.join(", ")
    }
}

/// The stores of the crashed members. Each is rebuilt from the disk once, and again if the disk changes.
#[derive(Clone, Debug, Default)]
pub(super) struct CrashedStores(Vec<(DiskCacheKey, Store)>);

/// A member, with its applied index, its last index and the index of its snapshot.
type DiskCacheKey = (NodeId, [Index; 3]);

impl CrashedStores {
    fn update(&mut self, world: &World) {
        let mut known = std::mem::take(&mut self.0);
        for member in world
            .visible_members()
            .filter(|member| member.server().is_none())
        {
            let snapshot = member.persistent_state().snapshot.index;
            let indexes = [member.applied_index(), last_index(member), snapshot];
            let state = (member.id(), indexes);
            self.0
                .push(match known.iter().position(|it| it.0 == state) {
                    Some(index) => known.swap_remove(index),
                    None => (state, member.clone_data_directory().store(world.options())),
                });
        }
    }

    fn store<'a>(&'a self, member: &'a Member) -> Option<&'a Store> {
        let on_disk = || Some(&self.0.iter().find(|it| it.0.0 == member.id())?.1);
        member.server().map(|it| it.store()).or_else(on_disk)
    }
}

pub(super) fn member_values(
    session: &Session,
    key: &str,
    groups: &[Vec<NodeId>],
    overwritten: &[OverwrittenEntry],
    stores: &mut CrashedStores,
) -> Vec<MemberValue> {
    if !key.is_empty() {
        stores.update(session.world());
    }
    let (updated, acknowledged) = (
        recently_applied_members(session),
        acknowledged_writes(session, key),
    );
    let value = |member: &Member| {
        let group = groups.iter().find(|group| group.contains(&member.id()));
        MemberValue {
            member: member.id(),
            applied: stores
                .store(member)
                .and_then(|it| applied_value(member, it, key)),
            is_just_applied: updated.contains(&member.id()),
            unapplied: discarded_write(member.id(), overwritten)
                .or_else(|| unapplied_write(member, key)),
            is_stale: group.is_some_and(|it| is_stale(session, member, &acknowledged, it)),
            is_stale_leader: is_stale_leader(session, member),
        }
    };
    session.world().visible_members().map(value).collect()
}

fn applied_value(member: &Member, store: &Store, key: &str) -> Option<String> {
    let pair = store.get(key.as_bytes())?;
    if member.server().is_some() || member.commit_index() == member.applied_index() {
        return Some(lossy_text(&pair.value));
    }
    // The store of a disk also has the entries that were committed, but not yet applied, when the process ended.
    let committed = newest_entries(member).filter(|entry| entry.index <= member.commit_index());
    let mut puts = committed
        .take(MAX_SCAN_ITEMS)
        .filter_map(|entry| PutEntry::from_entry(entry, key))
        .peekable();
    let early =
        std::iter::from_fn(|| puts.next_if(|put| put.index > member.applied_index())).count();
    match early as u64 {
        0 => Some(lossy_text(&pair.value)),
        early if early >= pair.version => None,
        _ => Some(
            puts.next()
                .map_or_else(|| lossy_text(&pair.value), |put| put.value),
        ),
    }
}

fn is_stale_leader(session: &Session, member: &Member) -> bool {
    let node = member.server().map(|server| server.node());
    let Some(term) = node
        .filter(|it| it.role() == Role::Leader)
        .map(|it| it.term())
    else {
        return false;
    };
    // A restored cluster can run beside the original one, with terms of its own.
    let cluster_of = |id| {
        session
            .world()
            .member(id)
            .map(|it| it.data_dir_owner().cluster)
    };
    let marks = session.summary().non_commit_markers().iter().rev();
    let mut past = marks.filter(|mark| mark.at.step <= session.steps());
    let latest = past.find_map(|mark| match mark.what {
        MarkerKind::Elected(id, term)
            if cluster_of(id) == Some(member.data_dir_owner().cluster) =>
        {
            Some(term)
        }
        _ => None,
    });
    Some(term) < latest
}

/// Returns the members that have applied a write a moment ago.
fn recently_applied_members(session: &Session) -> Vec<NodeId> {
    const RECENT_US: u64 = 10_000;
    let events = session.trace().iter().rev();
    let recent = events.take_while(|event| session.now().since(event.time) <= RECENT_US);
    let members = recent.filter_map(|event| match event.fact {
        TraceEventKind::Applied {
            member,
            operation: Some(_),
            ..
        } => Some(member),
        _ => None,
    });
    members.collect()
}

fn unapplied_write(member: &Member, key: &str) -> Option<UnappliedWrite> {
    let put = newest_entries(member)
        .take_while(|entry| entry.index > member.applied_index())
        .take(MAX_SCAN_ITEMS)
        .filter(|entry| entry.index <= persisted_index(member))
        .find_map(|entry| PutEntry::from_entry(entry, key))?;
    Some(UnappliedWrite {
        value: put.value,
        term: put.term,
        is_discarded: false,
    })
}

fn discarded_write(member: NodeId, overwritten: &[OverwrittenEntry]) -> Option<UnappliedWrite> {
    let mut entries = overwritten.iter().rev().filter(|it| it.member == member);
    entries.find_map(|entry| {
        Some(UnappliedWrite {
            value: entry.value.clone()?,
            term: entry.term,
            is_discarded: true,
        })
    })
}

/// Returns the recent writes of the key whose clients got an OK: the time of each response, and its revision.
fn acknowledged_writes(session: &Session, key: &str) -> Vec<(SimTime, Revision)> {
    let recent = session.operations().iter().rev().take(MAX_SCAN_ITEMS);
    let writes = recent.filter_map(|operation| {
        let Some((at, Outcome::Answered(answer))) = &operation.returned else {
            return None;
        };
        written_value(operation.request()?, key).map(|_| (*at, answer.revision()))
    });
    writes.collect()
}

/// Returns whether a running member lacks an `acknowledged` write. A follower normally applies a write a moment after the
/// client's OK. So it gets a heartbeat interval, unless no member of its `group` has applied the write either.
fn is_stale(
    session: &Session,
    member: &Member,
    acknowledged: &[(SimTime, Revision)],
    group: &[NodeId],
) -> bool {
    let world = session.world();
    let revision = |member: &Member| Some(member.server()?.store().revision());
    let Some(current) = revision(member) else {
        return false;
    };
    let peers = || group.iter().filter_map(|id| revision(world.member(*id)?));
    let grace_us = world.options().raft.heartbeat_interval * TICK_US;
    acknowledged.iter().any(|(at, written)| {
        *written > current
            && (session.now().since(*at) > grace_us || peers().all(|it| it < *written))
    })
}
