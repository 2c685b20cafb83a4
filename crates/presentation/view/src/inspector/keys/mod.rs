//! The keys of a member: a page of a list that may be long, one key with its history, the leases, and differences from
//! the other members.
//!
//! [`list_keys`] reads the stores once; [`keys_view`] looks up only what is in sight.

mod format;
mod json;
#[cfg(test)]
mod tests;

pub use crate::wording::labels::clipped;
pub use format::{FormattedValue, ValueFormat, escape_bytes, format_value};

use crate::members::{lease_seconds_left, term_of};
use bytes::Bytes;
use quorum_base::SharedSort;
use quorum_cluster::{Member, World};
use quorum_kv::{KeyValue, Store};
use quorum_raft::{NodeId, Term};

/// How many characters of a key or a value are in the list.
const PREVIEW_CHARS: usize = 120;
/// How many revisions of a key are listed: the latest ones.
const MAX_REVISIONS: usize = 100;
/// How many leases are listed.
const MAX_LEASES: usize = 50;

/// Which keys are listed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Filter {
    /// Keys that exist, at this member or at another one.
    #[default]
    Present,
    /// Deleted keys, too, as long as some revision of them is kept.
    Deleted,
    /// Keys of which members have different versions.
    Different,
}

/// The keys to show.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyQuery {
    pub member: NodeId,
    /// How the keys begin, as [`escape_bytes`] text.
    pub prefix: String,
    pub filter: Filter,
}

/// A member's keys.
#[derive(Clone, PartialEq, Debug)]
pub struct KeysView {
    pub member: NodeId,
    /// Whether the member runs. If it does not, its store is gone with its memory.
    pub running: bool,
    /// The revision of its store.
    pub revision: u64,
    /// The history before this revision is compacted; -1 if none is.
    pub compacted: i64,
    /// How far the stores of all members are.
    pub stores: Vec<StoreView>,
    /// How many keys there are in the list.
    pub total: usize,
    /// The place of the first row in the list.
    pub first: usize,
    /// The rows that are in sight.
    pub rows: Vec<KeyRow>,
    /// The key that is open.
    pub open: Option<KeyPage>,
    /// The leases in the order of their ids: the first ones.
    pub leases: Vec<LeaseView>,
    /// How many leases there are beside those.
    pub more_leases: usize,
}

/// How far the store of a member is.
#[derive(Clone, PartialEq, Debug)]
pub struct StoreView {
    pub member: NodeId,
    /// Decides the hue of the member.
    pub term: Term,
    /// The revision of its store; `None` while it is down.
    pub revision: Option<u64>,
    /// How many revisions it is behind the one that is furthest.
    pub behind: u64,
}

/// A key in the list.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyRow {
    pub key: Bytes,
    /// The key as legible text.
    pub name: String,
    /// What the member has.
    pub here: KeyState,
    /// The members that have something else.
    pub elsewhere: Vec<DifferingReplica>,
}

/// What a member has under a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KeyState {
    /// The key with the beginning of its value in one line, and its numbers.
    There {
        value: String,
        /// The revision that created it.
        created: u64,
        /// The revision of the last put.
        modified: u64,
        /// How many times it was put since it was created.
        version: u64,
        /// The lease that it is attached to.
        lease: Option<String>,
    },
    /// The key was deleted in this revision.
    Deleted(u64),
    /// The member knows nothing of the key.
    Absent,
}

/// Why two members have different versions of a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lag {
    /// The other one has not applied the change yet.
    Behind,
    /// The other one has applied a change that this one has not.
    Ahead,
    /// Both have applied the same revisions, and yet they differ. This must never happen.
    Conflict,
}

/// What another member has under a key.
#[derive(Clone, PartialEq, Debug)]
pub struct DifferingReplica {
    pub member: NodeId,
    /// Decides the hue of the member.
    pub term: Term,
    /// Why it differs.
    pub lag: Lag,
    pub there: KeyState,
}

/// A key with all that is known of it.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyPage {
    /// Its row, whether that is in the list or not.
    pub row: KeyRow,
    /// Its place in the list.
    pub place: Option<usize>,
    /// The whole value.
    pub value: Option<FormattedValue>,
    /// The revisions that are kept, the latest first.
    pub history: Vec<KeyRevision>,
    /// How many older revisions are kept but not listed.
    pub older: usize,
    /// How many puts before the oldest one that is kept are compacted; at least that many, if the
    /// key was deleted before.
    pub compacted: u64,
}

#[derive(Clone, PartialEq, Debug)]
pub struct KeyRevision {
    pub revision: u64,
    /// How many times the key was put since it was created; 0 for a delete.
    pub version: u64,
    /// The value in one line; empty for a delete.
    pub value: String,
}

#[derive(Clone, PartialEq, Debug)]
pub struct LeaseView {
    /// Its id as etcdctl shows it.
    pub id: String,
    /// The time to live that was granted, in seconds.
    pub granted: i64,
    /// The seconds that are left by the leader's clock; `None` while there is no leader.
    pub left: Option<u64>,
    /// How many keys are attached to it.
    pub keys: usize,
    /// The first of them.
    pub first_key: String,
}

fn member_store(world: &World, id: NodeId) -> Option<&Store> {
    let server = world.member(id).and_then(Member::server)?;
    Some(server.store())
}

fn running_stores(world: &World) -> impl Iterator<Item = (NodeId, &Store)> {
    world
        .members()
        .filter_map(|member| Some((member.id(), member.server()?.store())))
}

/// The keys of the list, in order. Takes time in proportion to the number of keys.
pub fn list_keys(world: &World, query: &KeyQuery) -> Vec<Bytes> {
    let Some(local) = member_store(world, query.member) else {
        return Vec::new();
    };
    let with_deleted = query.filter != Filter::Present;
    let listed =
        |kv: &&KeyValue| (with_deleted || kv.version > 0) && has_prefix(&kv.key, &query.prefix);
    let all = running_stores(world).flat_map(|(_, store)| store.latest_versions().filter(listed));
    let mut keys: Vec<&Bytes> = all.map(|kv| &kv.key).collect();
    // Each store has its keys in order, so that little is left to sort.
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

/// The newest version that a store has of a key, deletes included.
fn latest_version<'a>(store: &'a Store, key: &[u8]) -> Option<&'a KeyValue> {
    store.history(key).next_back()
}

/// Whether two newest versions are the same to readers. A delete is the same as no version, since it may be compacted.
fn same_version(a: Option<&KeyValue>, b: Option<&KeyValue>) -> bool {
    let present = |kv: Option<&KeyValue>| kv.is_some_and(|kv| kv.version > 0);
    a == b || !(present(a) || present(b))
}

/// The rows of `listed` that are in sight, and everything else that is shown. `rows` is the place of the first row, and
/// the number of rows.
pub fn keys_view(
    world: &World,
    query: &KeyQuery,
    listed: &[Bytes],
    rows: (usize, usize),
    open: Option<&Bytes>,
) -> KeysView {
    let local = member_store(world, query.member);
    let highest = running_stores(world)
        .map(|(_, store)| store.revision().0)
        .max();
    let first = rows.0.min(listed.len());
    let last = first.saturating_add(rows.1).min(listed.len());
    let (leases, more_leases) =
        local.map_or_else(Default::default, |local| lease_views(world, local));
    KeysView {
        member: query.member,
        running: local.is_some(),
        revision: local.map_or(0, |store| store.revision().0),
        compacted: local.map_or(-1, Store::compact_revision),
        stores: world
            .visible_members()
            .map(|member| {
                let revision = member.server().map(|server| server.store().revision().0);
                StoreView {
                    member: member.id(),
                    term: term_of(world, member.id()),
                    revision,
                    behind: revision.map_or(0, |r| highest.unwrap_or(r) - r),
                }
            })
            .collect(),
        total: listed.len(),
        first,
        rows: local.map_or_else(Vec::new, |local| {
            let rows = listed[first..last].iter();
            rows.map(|key| key_row(world, local, key)).collect()
        }),
        open: local
            .zip(open)
            .map(|(local, key)| key_page(world, local, key, listed)),
        leases,
        more_leases,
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
            lag: classify_lag((local, ours), (store, theirs)),
            there: key_state(theirs),
        })
    });
    KeyRow {
        key: key.clone(),
        name: clipped(&escape_bytes(key), PREVIEW_CHARS),
        here: key_state(ours),
        elsewhere: elsewhere.collect(),
    }
}

/// Why two members differ.
fn classify_lag(local: (&Store, Option<&KeyValue>), remote: (&Store, Option<&KeyValue>)) -> Lag {
    let changed = |kv: Option<&KeyValue>| kv.map_or(0, |kv| kv.mod_revision.0);
    let (mine, theirs) = (changed(local.1), changed(remote.1));
    if mine > theirs && remote.0.revision().0 < mine {
        Lag::Behind
    } else if theirs > mine && local.0.revision().0 < theirs {
        Lag::Ahead
    } else if mine == theirs || local.0.revision() == remote.0.revision() {
        Lag::Conflict
    } else if theirs == 0 && remote.0.compact_revision() >= mine as i64 {
        // The delete is compacted there.
        Lag::Ahead
    } else if mine == 0 && local.0.compact_revision() >= theirs as i64 {
        Lag::Behind
    } else {
        Lag::Conflict
    }
}

fn key_state(version: Option<&KeyValue>) -> KeyState {
    match version {
        None => KeyState::Absent,
        Some(kv) if kv.version == 0 => KeyState::Deleted(kv.mod_revision.0),
        Some(kv) => KeyState::There {
            value: value_preview(&kv.value),
            created: kv.create_revision.0,
            modified: kv.mod_revision.0,
            version: kv.version,
            lease: kv.lease.is_some().then(|| kv.lease.to_string()),
        },
    }
}

fn value_preview(value: &[u8]) -> String {
    // A character has at most four bytes.
    clipped(
        &escape_bytes(&value[..value.len().min(PREVIEW_CHARS * 4)]),
        PREVIEW_CHARS,
    )
}

fn key_page(world: &World, local: &Store, key: &Bytes, listed: &[Bytes]) -> KeyPage {
    let retained = local.history(key).count();
    let oldest = local.history(key).next();
    let latest = local.history(key).rev().take(MAX_REVISIONS);
    let mut row = key_row(world, local, key);
    row.name = escape_bytes(key);
    KeyPage {
        row,
        place: listed.binary_search(key).ok(),
        value: local.get(key).map(|kv| format_value(&kv.value)),
        history: latest
            .map(|kv| KeyRevision {
                revision: kv.mod_revision.0,
                version: kv.version,
                value: value_preview(&kv.value),
            })
            .collect(),
        older: retained.saturating_sub(MAX_REVISIONS),
        compacted: oldest.map_or(0, |kv| kv.version.saturating_sub(1)),
    }
}

/// The leases of a store that are listed, and how many others there are.
fn lease_views(world: &World, local: &Store) -> (Vec<LeaseView>, usize) {
    let shown = &local.leases()[..local.leases().len().min(MAX_LEASES)];
    let mut views: Vec<LeaseView> = shown
        .iter()
        .map(|lease| LeaseView {
            id: lease.id.to_string(),
            granted: lease.ttl,
            left: lease_seconds_left(world, lease.id),
            keys: 0,
            first_key: String::new(),
        })
        .collect();
    if !shown.is_empty() {
        for kv in local.iter().filter(|kv| kv.lease.is_some()) {
            let Some(index) = shown.iter().position(|lease| lease.id == kv.lease) else {
                continue;
            };
            let view = &mut views[index];
            view.keys += 1;
            if view.keys == 1 {
                view.first_key = clipped(&escape_bytes(&kv.key), 24);
            }
        }
    }
    (views, local.leases().len() - shown.len())
}

quorum_base::deprecated_aliases! {
    "DifferingReplica" => pub type Elsewhere = DifferingReplica;
    "FormattedValue" => pub type Formatted = FormattedValue;
    "KeyQuery" => pub type Wanted = KeyQuery;
    "KeyState" => pub use self::KeyState as Standing;
    "ValueFormat" => pub use self::ValueFormat as Kind;
    "escape_bytes" => pub fn legible(bytes: &[u8]) -> String { escape_bytes(bytes) }
    "format_value" => pub fn formatted(value: &[u8]) -> crate::inspector::keys::FormattedValue { format_value(value) }
    "keys_view" => pub fn page(world: &quorum_cluster::World, query: &crate::inspector::keys::KeyQuery, listed: &[bytes::Bytes], rows: (usize, usize), open: Option<&bytes::Bytes>) -> crate::inspector::keys::KeysView { keys_view(world, query, listed, rows, open) }
    "list_keys" => pub fn listing(world: &quorum_cluster::World, query: &crate::inspector::keys::KeyQuery) -> Vec<bytes::Bytes> { list_keys(world, query) }
}
