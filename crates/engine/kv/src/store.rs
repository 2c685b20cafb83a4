//! The store: the state machine to which the Raft log is applied.

use super::auth::{Auth, AuthStatus, Caller};
use super::error::{KvError, require};
use super::lease::{Lease, LeaseId};
use super::mvcc::Mvcc;
use super::range::KeyRange;
use super::request::{
    AlarmAction, AlarmRequest, AlarmType, LeaseGrantRequest, MAX_LEASE_TTL, Request,
};
use super::response::{AlarmMember, KeyValue, Response, ResponseBody, Revision};
use super::v2::V2Store;
use bytes::Bytes;
use quorum_base::codec::{DecodeError, decode, encode, impl_struct_codec};
use std::sync::Arc;

/// The size of an empty database in bytes, as in etcd.
const EMPTY_DB_SIZE: u64 = 20_480;

/// The size of a database page in bytes. The database grows in whole pages.
const PAGE_SIZE: u64 = 4_096;

/// The replicated state of an etcd member: keys with their history, leases, alarms, users and roles, and the v2 store.
///
/// Cloning is cheap because clones share their contents. The simulation keeps past states as clones so that it can
/// rewind. Each clone needs memory only for the changes since the previous one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Store {
    pub(super) mvcc: Mvcc,
    /// The granted leases, sorted by ID. A lease does not list its keys; each key records its lease.
    leases: Arc<Vec<Lease>>,
    /// The active alarms, sorted by member and then by type.
    alarms: Vec<AlarmMember>,
    auth: Arc<Auth>,
    v2: V2Store,
}

impl_struct_codec! { Store { mvcc, leases, alarms, auth, v2 } }

/// A hash of the key history, used to compare members' data (the response to etcd's `HashKV`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct HashKv {
    /// The hash. It is equal on members that have applied the same log entries.
    pub hash: u32,
    /// The revision of the latest compaction, or -1 if the store has never been compacted.
    pub compact_revision: i64,
}

impl Store {
    /// Serializes the whole store, for a snapshot.
    pub fn save(&self) -> Bytes {
        encode(self).into()
    }

    /// Deserializes a store from snapshot data. Empty data yields an empty store.
    ///
    /// # Errors
    /// Returns an error if `data` is not a valid output of [`Store::save`].
    pub fn restore(data: &[u8]) -> Result<Store, DecodeError> {
        if data.is_empty() {
            return Ok(Store::default());
        }
        decode(data)
    }

    /// Converts this store to the initial store of a cluster restored from a backup (`etcdutl snapshot restore`).
    ///
    /// As in etcd, the data of the legacy v2 API is dropped, and the revision increases by `revision_bump`
    /// (`--bump-revision`). If `revision_bump` is not 0, the history before the new revision is also compacted.
    pub fn into_restored_from_backup(mut self, revision_bump: u64) -> Store {
        self.v2 = V2Store::default();
        self.mvcc.bump_revision_and_compact(revision_bump);
        self
    }

    /// Returns a copy of the store without its keys and their history. Everything else is kept, including the current
    /// revision, the compaction revision and the data of the legacy v2 API.
    pub fn without_keys(&self) -> Store {
        let mut store = self.clone();
        store.mvcc.clear();
        store
    }

    /// Returns the puts and deletes that this store has applied since `earlier`, an older clone of it. The oldest
    /// change comes first.
    ///
    /// Returns `None` if the history of `earlier` is not a prefix of this store's history, for example because this
    /// store has since been compacted.
    pub fn changes_since_older_clone(
        &self,
        earlier: &Store,
    ) -> Option<impl Iterator<Item = &KeyValue>> {
        let versions = self.mvcc.changes_since_older_clone(&earlier.mvcc)?;
        Some(versions.map(|version| &**version))
    }

    /// Returns the current revision: that of the latest change to a key, or 1 for a new store.
    pub fn revision(&self) -> Revision {
        Revision(self.mvcc.revision)
    }

    /// Returns the revision of the latest compaction, or -1 if the store has never been compacted. Older revisions
    /// can't be read.
    pub fn compact_revision(&self) -> i64 {
        self.mvcc.compact_revision
    }

    /// Returns the current key-value pair for `key`, or `None` if the key does not exist.
    pub fn get(&self, key: &[u8]) -> Option<&KeyValue> {
        self.mvcc.get(key).map(|version| &**version)
    }

    /// Returns an iterator over the current key-value pairs, in key order.
    pub fn iter(&self) -> impl Iterator<Item = &KeyValue> {
        self.mvcc.iter().map(|version| &**version)
    }

    /// Returns the latest version of every key in the uncompacted history, in key order. A deleted key appears as a
    /// tombstone, whose `version` is 0.
    pub fn latest_versions(&self) -> impl Iterator<Item = &KeyValue> {
        self.mvcc.latest_versions().map(|version| &**version)
    }

    /// Returns all uncompacted versions of `key`, oldest first. A delete appears as a tombstone, whose `version` is 0.
    pub fn history(&self, key: &[u8]) -> impl DoubleEndedIterator<Item = &KeyValue> {
        let versions = self.mvcc.key_history(key);
        let indices = 0..versions.map_or(0, |versions| versions.len());
        indices.filter_map(move |index| versions?.get(index).map(|version| &**version))
    }

    /// Returns the estimated number of database bytes in use. The file on disk may be larger, because space freed by a
    /// compaction is only released by a defragmentation.
    pub fn size_in_use(&self) -> u64 {
        EMPTY_DB_SIZE + self.mvcc.size_bytes.div_ceil(PAGE_SIZE) * PAGE_SIZE
    }

    /// Returns the number of key versions (puts and deletes) in the uncompacted history, including superseded versions.
    pub fn version_count(&self) -> usize {
        self.mvcc.version_count()
    }

    /// Returns the number of records that a real etcd's database would hold for this store, excluding membership
    /// records.
    ///
    /// There is one record for each key version, lease, alarm, user and role, plus a few metadata records.
    pub fn db_record_count(&self) -> u64 {
        let data_records = self.version_count() + self.leases.len() + self.alarms.len();
        // etcd always has three metadata records: the applied index, term and configuration. Two more, for the
        // scheduled and the finished compaction revision, exist after the first compaction.
        let compactions = if self.compact_revision() < 0 { 0 } else { 2 };
        data_records as u64 + self.auth.db_record_count() + 3 + compactions
    }

    /// Returns a hash of the key history up to and including `revision`. A `revision` of 0 means the current revision.
    ///
    /// # Errors
    /// Returns [`KvError::Compacted`] or [`KvError::FutureRev`] if the revision has been compacted or does not exist
    /// yet.
    pub fn hash_kv(&self, revision: i64) -> Result<HashKv, KvError> {
        let compact_revision = self.mvcc.compact_revision;
        let current = self.mvcc.revision as i64;
        let is_compacted = revision > 0 && revision < compact_revision;
        require(!is_compacted, KvError::Compacted)?;
        require(revision <= current, KvError::FutureRev)?;
        let until = if revision == 0 { current } else { revision };
        Ok(HashKv {
            hash: self.mvcc.hash(until),
            compact_revision,
        })
    }

    /// Returns the lease with the given ID, or `None` if it was never granted or has been revoked.
    pub fn lease(&self, id: LeaseId) -> Option<&Lease> {
        let index = self.search_leases(id).ok()?;
        self.leases.get(index)
    }

    /// Returns all leases, sorted by ID.
    pub fn leases(&self) -> &[Lease] {
        &self.leases
    }

    /// Returns the keys attached to a lease, in key order.
    pub fn lease_keys(&self, id: LeaseId) -> Vec<Bytes> {
        let mut keys = Vec::new();
        for kv in self.mvcc.iter() {
            if kv.lease == id {
                keys.push(kv.key.clone());
            }
        }
        keys
    }

    /// Returns the active alarms of all members, sorted by member and then by type.
    pub fn alarms(&self) -> &[AlarmMember] {
        &self.alarms
    }

    /// Returns whether authentication is enabled, and the counter of changes to users and roles.
    pub fn auth_status(&self) -> AuthStatus {
        self.auth.status()
    }

    /// Returns the authentication state: users, roles and permissions.
    pub fn auth(&self) -> &Auth {
        &self.auth
    }

    /// Returns the separate store behind etcd's legacy v2 API.
    pub fn v2(&self) -> &V2Store {
        &self.v2
    }

    /// Adds `count` to the v2 store's counter of changes ([`V2Store::index`]), to account for etcd's internal writes.
    ///
    /// etcd keeps the cluster's membership and version in the v2 store, so changing them advances the counter. For
    /// example, a new cluster makes one write to add each member, one to record each member's name, and one to set the
    /// cluster version.
    pub fn advance_v2_index(&mut self, count: u64) {
        self.v2.advance_index(count);
    }

    /// Applies a request without a logged-in user, and returns the response. This is sufficient while authentication is
    /// disabled; otherwise, use [`Store::apply_as`].
    ///
    /// # Errors
    /// Returns the reason if the request is rejected. The store is then unchanged.
    pub fn apply(&mut self, request: &Request) -> Result<Response, KvError> {
        self.apply_as(&Caller::default(), request)
    }

    /// Applies a request on behalf of `caller`, after checking the caller's permissions and the active alarms.
    ///
    /// This method does not call [`Request::validate`]; do that before the request enters the log.
    ///
    /// # Errors
    /// Returns the reason if the request is rejected. The store is then unchanged.
    pub fn apply_as(&mut self, caller: &Caller, request: &Request) -> Result<Response, KvError> {
        let before = self.revision();
        self.check_permission(caller, request)?;
        self.check_alarms(request)?;
        let body = match request {
            Request::Range(range) => ResponseBody::Range(self.range(range)?),
            Request::Put(put) => {
                self.check_put(put)?;
                ResponseBody::Put(self.put(self.next_revision(), put).map(Box::new))
            }
            Request::DeleteRange(delete) => {
                ResponseBody::DeleteRange(self.delete_range(self.next_revision(), delete))
            }
            Request::Txn(txn) => ResponseBody::Txn(self.txn(txn)?),
            Request::Compaction(compaction) => {
                self.mvcc.compact(compaction.revision)?;
                ResponseBody::Compaction
            }
            Request::LeaseGrant(grant) => ResponseBody::LeaseGrant(self.grant_lease(grant)?),
            Request::LeaseRevoke(lease) => {
                self.revoke_lease(*lease)?;
                ResponseBody::LeaseRevoke
            }
            Request::Alarm(alarm) => ResponseBody::Alarm(self.apply_alarm(alarm)),
            Request::Auth(request) => {
                ResponseBody::Auth(Arc::make_mut(&mut self.auth).apply(request)?)
            }
            Request::V2(request) => ResponseBody::V2(self.v2.apply(request)),
        };
        let revision = self.revision();
        debug_assert!(
            (before.0..=before.0 + 1).contains(&revision.0),
            "a request must create at most one revision"
        );
        Ok(Response { revision, body })
    }

    /// Executes a read-only request: a range request, or a transaction that contains only reads.
    ///
    /// # Errors
    /// Returns the reason if the request is rejected.
    ///
    /// # Panics
    /// Panics if [`Request::is_write`] is true for the request.
    pub fn read(&self, caller: &Caller, request: &Request) -> Result<Response, KvError> {
        if let Request::Range(range) = request {
            self.check_permission(caller, request)?;
            let (revision, body) = (self.revision(), ResponseBody::Range(self.range(range)?));
            return Ok(Response { revision, body });
        }
        assert!(!request.is_write(), "writes must go through the log");
        self.clone().apply_as(caller, request)
    }

    /// Returns the revision that the next change to a key will have.
    pub(super) fn next_revision(&self) -> u64 {
        self.mvcc.revision + 1
    }

    fn search_leases(&self, id: LeaseId) -> Result<usize, usize> {
        self.leases.binary_search_by(|lease| lease.id.cmp(&id))
    }

    fn grant_lease(&mut self, grant: &LeaseGrantRequest) -> Result<Lease, KvError> {
        let LeaseGrantRequest { id, ttl } = *grant;
        require(id.is_some(), KvError::LeaseNotFound)?;
        require(ttl <= MAX_LEASE_TTL, KvError::LeaseTtlTooLarge)?;
        let Err(index) = self.search_leases(id) else {
            return Err(KvError::LeaseExists);
        };
        let lease = Lease { id, ttl };
        Arc::make_mut(&mut self.leases).insert(index, lease);
        Ok(lease)
    }

    /// Deletes a lease and its attached keys. All the deletes share one revision.
    fn revoke_lease(&mut self, id: LeaseId) -> Result<(), KvError> {
        let index = self.search_leases(id).map_err(|_| KvError::LeaseNotFound)?;
        let revision = self.next_revision();
        for key in self.lease_keys(id) {
            self.mvcc.delete(revision, &key);
        }
        Arc::make_mut(&mut self.leases).remove(index);
        Ok(())
    }

    fn apply_alarm(&mut self, request: &AlarmRequest) -> Vec<AlarmMember> {
        let AlarmRequest { member, alarm, .. } = *request;
        let target = AlarmMember { member, alarm };
        let existing = self.alarms.binary_search(&target);
        match (request.action, existing) {
            (AlarmAction::Get, _) => {
                let is_requested =
                    |existing: &&AlarmMember| alarm == AlarmType::None || existing.alarm == alarm;
                return self.alarms.iter().filter(is_requested).copied().collect();
            }
            (AlarmAction::Activate, _) if alarm == AlarmType::None => return Vec::new(),
            (AlarmAction::Activate, Ok(_)) => {}
            (AlarmAction::Activate, Err(index)) => self.alarms.insert(index, target),
            (AlarmAction::Deactivate, Ok(index)) => {
                self.alarms.remove(index);
            }
            (AlarmAction::Deactivate, Err(_)) => return Vec::new(),
        }
        vec![target]
    }

    /// Rejects a request that an active alarm forbids. `NOSPACE` forbids requests that grow the database, such as puts
    /// and lease grants. `CORRUPT` forbids compactions and changes to keys or leases, but not requests of the legacy v2
    /// API.
    fn check_alarms(&self, request: &Request) -> Result<(), KvError> {
        let raised = |alarm| self.alarms.iter().any(|active| active.alarm == alarm);
        let touches_keys = !matches!(
            request,
            Request::Range(_) | Request::Alarm(_) | Request::Auth(_) | Request::V2(_)
        );
        if touches_keys && request.is_write() && raised(AlarmType::Corrupt) {
            return Err(KvError::Corrupt);
        }
        if request.quota_cost() > 0 && raised(AlarmType::NoSpace) {
            return Err(KvError::NoSpace);
        }
        Ok(())
    }

    /// Checks that `caller` is authorized to make `request`. Always succeeds while authentication is disabled.
    ///
    /// # Errors
    /// Returns an error such as [`KvError::PermissionDenied`] if the caller is not authorized.
    pub fn check_permission(&self, caller: &Caller, request: &Request) -> Result<(), KvError> {
        let keys = |lease| self.lease_keys(lease);
        self.auth.check_request(caller, request, &keys)
    }

    /// Checks that `caller` has read permission on `range`, which is also required to watch the range.
    ///
    /// # Errors
    /// Returns an error such as [`KvError::PermissionDenied`] if the caller is not authorized.
    pub fn check_read_permission(&self, caller: &Caller, range: &KeyRange) -> Result<(), KvError> {
        self.auth.check_read(caller, range)
    }

    /// Checks that `caller` may list the keys attached to `lease`, which requires read permission on each of them.
    ///
    /// # Errors
    /// Returns an error such as [`KvError::PermissionDenied`] if the caller is not authorized.
    pub fn check_lease_keys_read_permission(
        &self,
        caller: &Caller,
        lease: LeaseId,
    ) -> Result<(), KvError> {
        let keys = self.lease_keys(lease);
        let point = |key: &Bytes| KeyRange::new(key, &Bytes::new());
        keys.iter()
            .try_for_each(|key| self.auth.check_read(caller, &point(key)))
    }
}
