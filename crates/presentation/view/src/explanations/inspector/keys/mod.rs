//! View model of the inspector's key browser: a member's key list, one key's revision history, the leases, and
//! differences from the other members' stores.
//!
//! [`matching_keys`] scans the stores once; [`keys_view`] then reads only the visible rows.

mod format;
mod json;
#[cfg(test)]
mod tests;

pub use crate::text::wording::labels::clipped;
pub(crate) use format::format_value;
pub use format::{FormattedValue, ValueFormat, escape_bytes};

use crate::model::members::{lease_seconds_left, term_of};
use bytes::Bytes;
use quorum_base::SharedSort;
use quorum_cluster::{Member, World};
use quorum_kv::{KeyValue, Store};
use quorum_raft::{NodeId, Term};

/// The maximum number of characters of a key or value in the key list.
const PREVIEW_CHARS: usize = 120;
/// The maximum number of revisions listed for a key. The latest ones are listed.
const MAX_REVISIONS: usize = 100;
const MAX_LEASES: usize = 50;

/// A filter for the key list.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Filter {
    /// Keys that exist on at least one running member.
    #[default]
    Present,
    /// Existing keys, plus deleted keys that have not been compacted yet.
    Deleted,
    /// Keys whose latest version differs between members.
    Different,
}

/// The member, key prefix and filter that select the keys to list.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyQuery {
    pub member: NodeId,
    /// The key prefix, either literal or escaped as by [`escape_bytes`].
    pub prefix: String,
    pub filter: Filter,
}

/// View model of one member's key-value store.
#[derive(Clone, PartialEq, Debug)]
pub struct KeysView {
    pub member: NodeId,
    /// Whether the member is running. A stopped member has no store in memory.
    pub is_running: bool,
    /// The current revision of the member's store.
    pub revision: u64,
    /// The revision before which the history is compacted, or -1 if it has never been compacted.
    pub compact_revision: i64,
    /// The store revision of every member.
    pub stores: Vec<StoreView>,
    /// The total number of keys in the list.
    pub total: usize,
    /// The list index of the first visible row.
    pub first_row: usize,
    /// The visible rows.
    pub rows: Vec<KeyRow>,
    /// The details of the selected key, if any.
    pub selected: Option<KeyDetails>,
    /// The store's leases, ordered by ID and limited to the first `MAX_LEASES`.
    pub leases: Vec<LeaseView>,
    /// The number of leases omitted from `leases`.
    pub omitted_leases: usize,
}

/// The revision of a member's store, and its lag behind the other members.
#[derive(Clone, PartialEq, Debug)]
pub struct StoreView {
    pub member: NodeId,
    /// The member's Raft term. The UI colours members by term.
    pub term: Term,
    /// The store's revision, or `None` while the member is down.
    pub revision: Option<u64>,
    /// The number of revisions by which the store lags behind the most up-to-date member.
    pub revisions_behind: u64,
}

/// A row of the key list.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyRow {
    pub key: Bytes,
    /// The key, escaped for display.
    pub name: String,
    /// The key's state on the inspected member.
    pub local_state: KeyState,
    /// The other members on which the key's state differs.
    pub differing_replicas: Vec<DifferingReplica>,
}

/// The state of a key in one member's store.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KeyState {
    /// The key exists. `value` is a one-line preview of its value.
    Present {
        value: String,
        /// The revision that created the key.
        create_revision: u64,
        /// The revision of the last put.
        mod_revision: u64,
        /// The number of puts since the key was created.
        version: u64,
        /// The ID of the lease that the key is attached to, if any.
        lease: Option<String>,
    },
    /// The key was deleted. Contains the revision of the deletion.
    Deleted(u64),
    /// The store has no version of the key.
    Absent,
}

/// The reason why another member's version of a key differs from the inspected member's.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DifferenceCause {
    /// The other member has not applied the change yet.
    Behind,
    /// The other member has applied a change that the inspected member has not.
    Ahead,
    /// Replication lag doesn't explain the difference: the stores have diverged. This must never happen.
    Conflict,
}

/// Another member whose version of a key differs from the inspected member's.
#[derive(Clone, PartialEq, Debug)]
pub struct DifferingReplica {
    pub member: NodeId,
    /// The member's Raft term. The UI colours members by term.
    pub term: Term,
    pub cause: DifferenceCause,
    pub state: KeyState,
}

/// The details of the key that is selected in the key browser.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyDetails {
    /// The key's row, even if the current filter excludes the key from the list.
    pub row: KeyRow,
    /// The key's index in the key list, or `None` if it is not listed.
    pub index: Option<usize>,
    /// The formatted value, or `None` if the key does not currently exist.
    pub value: Option<FormattedValue>,
    /// The key's uncompacted revisions, latest first.
    pub history: Vec<KeyRevision>,
    /// The number of older uncompacted revisions omitted from `history`.
    pub omitted_revisions: usize,
    /// The number of puts to the key that compaction has removed. This is only a lower bound if the key was ever
    /// deleted, because a delete resets the key's version counter.
    pub compacted_puts: u64,
}

#[derive(Clone, PartialEq, Debug)]
pub struct KeyRevision {
    pub revision: u64,
    /// The number of puts since the key was created, or 0 for a delete.
    pub version: u64,
    /// A one-line preview of the value; empty for a delete.
    pub value: String,
}

#[derive(Clone, PartialEq, Debug)]
pub struct LeaseView {
    /// The lease ID in hexadecimal, as etcdctl prints it.
    pub id: String,
    /// The granted TTL, in seconds.
    pub granted_ttl_secs: i64,
    /// The remaining TTL in seconds by the leader's clock, or `None` while there is no leader.
    pub remaining_ttl_secs: Option<u64>,
    /// The number of keys attached to the lease.
    pub key_count: usize,
    /// The first attached key, escaped and truncated; empty if there is none.
    pub first_key: String,
}

fn member_store(world: &World, id: NodeId) -> Option<&Store> {
    Some(world.member(id).and_then(Member::server)?.store())
}

fn running_stores(world: &World) -> impl Iterator<Item = (NodeId, &Store)> {
    let members = world.members();
    members.filter_map(|member| Some((member.id(), member.server()?.store())))
}

/// Returns the sorted keys that match `query` on any running member. Takes time linear in the number of keys.
pub fn matching_keys(world: &World, query: &KeyQuery) -> Vec<Bytes> {
    let Some(local) = member_store(world, query.member) else {
        return Vec::new();
    };
    let with_deleted = query.filter != Filter::Present;
    let listed =
        |kv: &&KeyValue| (with_deleted || kv.version > 0) && has_prefix(&kv.key, &query.prefix);
    let all = running_stores(world).flat_map(|(_, store)| store.latest_versions().filter(listed));
    let mut keys: Vec<&Bytes> = all.map(|kv| &kv.key).collect();
    // Each store's keys are already sorted, so this sort is cheap.
    keys.shared_sort();
    keys.dedup();
    if query.filter == Filter::Different {
        keys.retain(|key| {
            let ours = latest_version(local, key);
            running_stores(world).any(|(_, store)| !same_version(ours, latest_version(store, key)))
        });
    }
    keys.into_iter().cloned().collect()
}

fn has_prefix(key: &[u8], prefix: &str) -> bool {
    key.starts_with(prefix.as_bytes())
        || (prefix.contains('\\') && escape_bytes(key).starts_with(prefix))
}

/// Returns the latest version of `key` in `store`, which may be a tombstone.
fn latest_version<'a>(store: &'a Store, key: &[u8]) -> Option<&'a KeyValue> {
    store.history(key).next_back()
}

/// Returns whether two versions of a key look the same to a client. A tombstone and `None` count as equal, because one
/// store may already have compacted the tombstone away.
fn same_version(a: Option<&KeyValue>, b: Option<&KeyValue>) -> bool {
    let present = |kv: Option<&KeyValue>| kv.is_some_and(|kv| kv.version > 0);
    a == b || !(present(a) || present(b))
}

/// Builds the key browser's view model. `listed` is the result of [`matching_keys`], `rows` is the index of the first
/// visible row and the number of visible rows, and `open` is the selected key.
pub fn keys_view(
    world: &World,
    query: &KeyQuery,
    listed: &[Bytes],
    rows: (usize, usize),
    open: Option<&Bytes>,
) -> KeysView {
    let local = member_store(world, query.member);
    let revisions = running_stores(world).map(|(_, store)| store.revision().0);
    let highest = revisions.max();
    let first_row = rows.0.min(listed.len());
    let last = first_row.saturating_add(rows.1).min(listed.len());
    let (leases, omitted_leases) =
        local.map_or_else(Default::default, |local| lease_views(world, local));
    KeysView {
        member: query.member,
        is_running: local.is_some(),
        revision: local.map_or(0, |store| store.revision().0),
        compact_revision: local.map_or(-1, Store::compact_revision),
        stores: world
            .visible_members()
            .map(|member| {
                let revision = member.server().map(|server| server.store().revision().0);
                StoreView {
                    member: member.id(),
                    term: term_of(world, member.id()),
                    revision,
                    revisions_behind: revision.map_or(0, |r| highest.unwrap_or(r) - r),
                }
            })
            .collect(),
        total: listed.len(),
        first_row,
        rows: local.map_or_else(Vec::new, |local| {
            let rows = listed[first_row..last].iter();
            rows.map(|key| key_row(world, local, key)).collect()
        }),
        selected: local
            .zip(open)
            .map(|(local, key)| key_details(world, local, key, listed)),
        leases,
        omitted_leases,
    }
}

fn key_row(world: &World, local: &Store, key: &Bytes) -> KeyRow {
    let ours = latest_version(local, key);
    let others = running_stores(world).filter(|(_, store)| !std::ptr::eq(*store, local));
    let elsewhere = others.filter_map(|(member, store)| {
        let theirs = latest_version(store, key);
        (!same_version(ours, theirs)).then(|| DifferingReplica {
            member,
            term: term_of(world, member),
            cause: difference_cause((local, ours), (store, theirs)),
            state: key_state(theirs),
        })
    });
    KeyRow {
        key: key.clone(),
        name: clipped(&escape_bytes(key), PREVIEW_CHARS),
        local_state: key_state(ours),
        differing_replicas: elsewhere.collect(),
    }
}

/// Determines why a key differs between two stores. Each argument is a store and its latest version of the key.
fn difference_cause(
    local: (&Store, Option<&KeyValue>),
    remote: (&Store, Option<&KeyValue>),
) -> DifferenceCause {
    let changed = |kv: Option<&KeyValue>| kv.map_or(0, |kv| kv.mod_revision.0);
    let (mine, theirs) = (changed(local.1), changed(remote.1));
    if mine > theirs && remote.0.revision().0 < mine {
        DifferenceCause::Behind
    } else if theirs > mine && local.0.revision().0 < theirs {
        DifferenceCause::Ahead
    } else if mine == theirs || local.0.revision() == remote.0.revision() {
        DifferenceCause::Conflict
    } else if theirs == 0 && remote.0.compact_revision() >= mine as i64 {
        // The remote store has deleted the key and compacted the tombstone.
        DifferenceCause::Ahead
    } else if mine == 0 && local.0.compact_revision() >= theirs as i64 {
        DifferenceCause::Behind
    } else {
        DifferenceCause::Conflict
    }
}

fn key_state(version: Option<&KeyValue>) -> KeyState {
    match version {
        None => KeyState::Absent,
        Some(kv) if kv.version == 0 => KeyState::Deleted(kv.mod_revision.0),
        Some(kv) => KeyState::Present {
            value: value_preview(&kv.value),
            create_revision: kv.create_revision.0,
            mod_revision: kv.mod_revision.0,
            version: kv.version,
            lease: kv.lease.is_some().then(|| kv.lease.to_string()),
        },
    }
}

fn value_preview(value: &[u8]) -> String {
    // A UTF-8 character has at most four bytes.
    let start = &value[..value.len().min(PREVIEW_CHARS * 4)];
    clipped(&escape_bytes(start), PREVIEW_CHARS)
}

fn key_details(world: &World, local: &Store, key: &Bytes, listed: &[Bytes]) -> KeyDetails {
    let retained = local.history(key).count();
    let oldest = local.history(key).next();
    let latest = local.history(key).rev().take(MAX_REVISIONS);
    let mut row = key_row(world, local, key);
    row.name = escape_bytes(key);
    KeyDetails {
        row,
        index: listed.binary_search(key).ok(),
        value: local.get(key).map(|kv| format_value(&kv.value)),
        history: latest
            .map(|kv| KeyRevision {
                revision: kv.mod_revision.0,
                version: kv.version,
                value: value_preview(&kv.value),
            })
            .collect(),
        omitted_revisions: retained.saturating_sub(MAX_REVISIONS),
        compacted_puts: oldest.map_or(0, |kv| kv.version.saturating_sub(1)),
    }
}

/// Returns the first `MAX_LEASES` leases of a store, and the number of leases omitted.
fn lease_views(world: &World, local: &Store) -> (Vec<LeaseView>, usize) {
    let shown = &local.leases()[..local.leases().len().min(MAX_LEASES)];
    let mut views: Vec<LeaseView> = shown
        .iter()
        .map(|lease| LeaseView {
            id: lease.id.to_string(),
            granted_ttl_secs: lease.ttl,
            remaining_ttl_secs: lease_seconds_left(world, lease.id),
            key_count: 0,
            first_key: String::new(),
        })
        .collect();
    if !shown.is_empty() {
        for kv in local.iter().filter(|kv| kv.lease.is_some()) {
            let Some(index) = shown.iter().position(|lease| lease.id == kv.lease) else {
                continue;
            };
            let view = &mut views[index];
            view.key_count += 1;
            if view.key_count == 1 {
                view.first_key = clipped(&escape_bytes(&kv.key), 24);
            }
        }
    }
    (views, local.leases().len() - shown.len())
}
