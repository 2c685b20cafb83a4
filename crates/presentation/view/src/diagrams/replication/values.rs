//! The value that each member has for a key, and whether it is stale.

use crate::facts::entries::{PutEntry, entries_newest_first};
use crate::model::members::{last_index, persisted_index};
use crate::model::replication::OverwrittenEntry;
use crate::model::replication::{MemberValue, UnappliedWrite};
use crate::text::wording::labels::lossy_text;
use quorum_cluster::{CallResponseBody, Header, Member, Outcome, TICK_US, TraceEventKind, World};
use quorum_kv::{Request, Response, ResponseBody, Revision, Store};
use quorum_raft::{Index, NodeId, Role};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, Session};
use quorum_words::tr;

/// The maximum number of recent client operations or log entries that are searched for writes of the displayed key.
const MAX_SCAN_ITEMS: usize = 200;

impl MemberValue {
    /// Describes the value for a screen reader.
    pub fn description(&self, key: &str) -> String {
        let applied = match &self.applied {
            Some(value) => format!("{key} = {value}"),
            None => tr!("value.none").to_owned(),
        };
        let unapplied = self.unapplied.as_ref().filter(|write| !write.was_discarded);
        let unapplied = unapplied.map(|write| tr!("value.unapplied", value = write.value));
        let stale = self.is_stale.then(|| tr!("value.stale").to_owned());
        let role = self
            .is_stale_leader
            .then(|| tr!("value.stale-leader").to_owned());
        let parts = [Some(applied), unapplied, stale, role]
            .into_iter()
            .flatten();
        parts.collect::<Vec<_>>().join(", ")
    }
}

/// A cache of the crashed members' key-value stores. Each is rebuilt from the disk whenever the disk changes.
#[derive(Clone, Debug, Default)]
pub(super) struct CrashedStoreCache(Vec<(DiskCacheKey, Store)>);

/// Identifies the state of a member's disk: the member id, and its applied index, last index and snapshot index.
type DiskCacheKey = (NodeId, [Index; 3]);

impl CrashedStoreCache {
    fn update(&mut self, world: &World) {
        let mut known = std::mem::take(&mut self.0);
        let members = world.visible_members();
        for member in members.filter(|member| member.server().is_none()) {
            let snapshot = member.persistent_state().snapshot.index;
            let indexes = [member.applied_index(), last_index(member), snapshot];
            let state = (member.id(), indexes);
            let cached = match known.iter().position(|(key, _)| *key == state) {
                Some(index) => known.swap_remove(index),
                None => (state, member.clone_data_directory().store(world.options())),
            };
            self.0.push(cached);
        }
    }

    pub(super) fn kv_store_of<'a>(&'a self, member: &'a Member) -> Option<&'a Store> {
        let on_disk = || Some(&self.0.iter().find(|it| it.0.0 == member.id())?.1);
        member.server().map(|it| it.store()).or_else(on_disk)
    }
}

pub(super) fn member_values(
    session: &Session,
    key: &str,
    groups: &[Vec<NodeId>],
    overwritten: &[OverwrittenEntry],
    stores: &mut CrashedStoreCache,
) -> Vec<MemberValue> {
    if !key.is_empty() {
        stores.update(session.world());
    }
    let updated = recently_applied_members(session);
    let acknowledged = acknowledged_writes(session, key);
    let value = |member: &Member| {
        let group = groups.iter().find(|group| group.contains(&member.id()));
        let store = stores.kv_store_of(member);
        MemberValue {
            member: member.id(),
            applied: store.and_then(|store| applied_value(member, store, key)),
            is_just_applied: updated.contains(&member.id()),
            unapplied: discarded_write(member.id(), overwritten)
                .or_else(|| unapplied_write(member, key)),
            is_stale: group.is_some_and(|it| is_stale(session, member, &acknowledged, it)),
            is_stale_leader: is_stale_leader(session, member),
            other_keys: 0,
        }
    };
    session.world().visible_members().map(value).collect()
}

fn applied_value(member: &Member, store: &Store, key: &str) -> Option<String> {
    let pair = store.get(key.as_bytes())?;
    if member.server().is_some() || member.commit_index() == member.applied_index() {
        return Some(lossy_text(&pair.value));
    }
    // A store rebuilt from disk also includes entries that were committed but not yet applied at the crash.
    let committed =
        entries_newest_first(member).filter(|entry| entry.index <= member.commit_index());
    let mut puts = committed
        .take(MAX_SCAN_ITEMS)
        .filter_map(|entry| PutEntry::from_entry(entry, key))
        .peekable();
    let early =
        std::iter::from_fn(|| puts.next_if(|put| put.index > member.applied_index())).count();
    match early as u64 {
        0 => Some(lossy_text(&pair.value)),
        early if early >= pair.version => None,
        _ => match puts.next() {
            Some(put) => Some(put.value),
            None => Some(lossy_text(&pair.value)),
        },
    }
}

fn is_stale_leader(session: &Session, member: &Member) -> bool {
    let node = member.server().map(|server| server.node());
    let Some(leader) = node.filter(|node| node.role() == Role::Leader) else {
        return false;
    };
    // A restored cluster can run beside the original one, with terms of its own.
    let cluster_of = |id| Some(session.world().member(id)?.data_dir_owner().cluster);
    let cluster = Some(member.data_dir_owner().cluster);
    let markers = session.summary().non_commit_markers().iter().rev();
    let mut past = markers.filter(|marker| marker.at.step <= session.steps());
    let latest = past.find_map(|marker| match marker.what {
        MarkerKind::Elected(id, term) if cluster_of(id) == cluster => Some(term),
        _ => None,
    });
    Some(leader.term()) < latest
}

/// Returns the members that have applied a client request in the last 10 ms of simulated time.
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
    let put = entries_newest_first(member)
        .take_while(|entry| entry.index > member.applied_index())
        .take(MAX_SCAN_ITEMS)
        .filter(|entry| entry.index <= persisted_index(member))
        .find_map(|entry| PutEntry::from_entry(entry, key))?;
    Some(UnappliedWrite {
        value: put.value,
        term: put.term,
        was_discarded: false,
    })
}

fn discarded_write(member: NodeId, overwritten: &[OverwrittenEntry]) -> Option<UnappliedWrite> {
    let mut entries = overwritten.iter().rev().filter(|it| it.member == member);
    entries.find_map(|entry| {
        Some(UnappliedWrite {
            value: entry.value.clone()?,
            term: entry.term,
            was_discarded: true,
        })
    })
}

/// Returns the time and header of the response to each recent successful put or delete of `key`.
fn acknowledged_writes(session: &Session, key: &str) -> Vec<(SimTime, Header)> {
    let recent = session.operations().iter().rev().take(MAX_SCAN_ITEMS);
    let writes = recent.filter_map(|operation| {
        let Some((at, Outcome::Answered(response))) = &operation.returned else {
            return None;
        };
        let request = operation.request().filter(|it| it.key().is_some_and(|it| it == key.as_bytes()))?;
        let has_deleted = matches!(&response.body, CallResponseBody::Store(Response { body: ResponseBody::DeleteRange(it), .. }) if it.deleted > 0);
        (has_deleted || matches!(request, Request::Put(_))).then(|| (*at, response.header))
    });
    writes.collect()
}

/// Returns whether a running member has yet to apply one of the `acknowledged` writes of its own cluster. A restore
/// starts a new cluster, which will never get the writes that the backup lacks.
///
/// Followers normally apply a write slightly after it is acknowledged, so they get a grace period of one heartbeat
/// interval. There is no grace period if the write is also missing from all of `group`, the members connected to
/// `member`.
fn is_stale(
    session: &Session,
    member: &Member,
    acknowledged: &[(SimTime, Header)],
    group: &[NodeId],
) -> bool {
    let world = session.world();
    let revision = |member: &Member| Some(member.server()?.store().revision());
    let Some(current) = revision(member) else {
        return false;
    };
    let peers = || group.iter().filter_map(|id| revision(world.member(*id)?));
    let grace_us = world.options().raft.heartbeat_interval * TICK_US;
    acknowledged.iter().any(|(at, header)| {
        let written = Revision(header.revision);
        header.cluster_id == member.data_dir_owner().cluster
            && written > current
            && (session.now().since(*at) > grace_us || peers().all(|it| it < written))
    })
}
