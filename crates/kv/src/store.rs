//! The store: the state machine to which the log is applied.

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

/// The unit in which the database grows, in bytes.
const PAGE_SIZE: u64 = 4_096;

/// Everything that etcd stores. Clones share their contents, so that a checkpoint costs only what
/// has changed since the last one.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Store {
    pub(super) mvcc: Mvcc,
    /// Sorted by id. The keys know which lease they are attached to.
    leases: Arc<Vec<Lease>>,
    /// Sorted.
    alarms: Vec<AlarmMember>,
    auth: Arc<Auth>,
    v2: V2Store,
}

impl_struct_codec! { Store { mvcc, leases, alarms, auth, v2 } }

/// A hash of the keys with their versions (etcd's `HashKV`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct HashKv {
    /// Equal on members that have applied the same entries.
    pub hash: u32,
    /// The compacted revision; -1 if nothing was ever compacted.
    pub compact_revision: i64,
}

impl Store {
    /// Serializes the whole store, for a snapshot.
    pub fn save(&self) -> Bytes {
        encode(self).into()
    }

    /// Deserializes a store. No bytes give an empty one.
    ///
    /// # Errors
    /// The bytes were not made by [`Store::save`].
    pub fn restore(data: &[u8]) -> Result<Store, DecodeError> {
        if data.is_empty() {
            return Ok(Store::default());
        }
        decode(data)
    }

    /// The store that `snapshot restore` makes of this one: without the keys of version 2, and with
    /// a revision that is higher by `bump`. Then nothing before the new revision can be read.
    pub fn into_restored(mut self, revision_bump: u64) -> Store {
        self.v2 = V2Store::default();
        self.mvcc.bump_revision(revision_bump);
        self
    }

    /// A copy without any keys.
    pub fn without_keys(&self) -> Store {
        let mut store = self.clone();
        store.mvcc.clear();
        store
    }

    /// All puts and deletes since an earlier copy of this store was made, oldest first; `None` if
    /// the copy has versions that are gone here.
    pub fn changes_since(&self, earlier: &Store) -> Option<impl Iterator<Item = &KeyValue>> {
        let versions = self.mvcc.changes_since(&earlier.mvcc)?;
        Some(versions.map(|version| &**version))
    }

    /// The revision of the last change; 1 for a new store.
    pub fn revision(&self) -> Revision {
        Revision(self.mvcc.revision)
    }

    /// The lowest revision that can be read; -1 if nothing was ever compacted.
    pub fn compact_revision(&self) -> i64 {
        self.mvcc.compact_revision
    }

    /// The current state of a key; `None` if it does not exist.
    pub fn get(&self, key: &[u8]) -> Option<&KeyValue> {
        self.mvcc.get(key).map(|version| &**version)
    }

    /// All current keys, in order.
    pub fn iter(&self) -> impl Iterator<Item = &KeyValue> {
        self.mvcc.iter().map(|version| &**version)
    }

    /// The newest version of every key of which one is kept, in order. A deleted key has the
    /// version 0.
    pub fn latest_versions(&self) -> impl Iterator<Item = &KeyValue> {
        self.mvcc.latest_versions().map(|version| &**version)
    }

    /// All versions that are kept of a key, oldest first. Deletes have the version 0.
    pub fn history(&self, key: &[u8]) -> impl DoubleEndedIterator<Item = &KeyValue> {
        let versions = self.mvcc.history(key);
        let indices = 0..versions.map_or(0, |versions| versions.len());
        indices.filter_map(move |index| versions?.get(index).map(|version| &**version))
    }

    /// The bytes of the database that are in use. On a disk it may be larger, until a
    /// defragmentation releases what compaction has freed.
    pub fn size_in_use(&self) -> u64 {
        EMPTY_DB_SIZE + self.mvcc.size_bytes.div_ceil(PAGE_SIZE) * PAGE_SIZE
    }

    /// The number of puts and deletes that are kept, including those of the past.
    pub fn version_count(&self) -> usize {
        self.mvcc.version_count()
    }

    /// How many records etcd's database has for all this: one for each put and delete that is kept, each lease, alarm, user and role,
    /// and some in which it notes how far it is. Those of the members come on top.
    pub fn record_count(&self) -> u64 {
        let data_records = self.version_count() + self.leases.len() + self.alarms.len();
        // Up to where the log is applied: index, term and configuration. And from where to where keys were compacted.
        let compactions = if self.compact_revision() < 0 { 0 } else { 2 };
        data_records as u64 + self.auth.record_count() + 3 + compactions
    }

    /// A hash of the keys with their versions, up to a revision; 0 for the current one.
    ///
    /// # Errors
    /// The revision is compacted, or does not exist yet.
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

    /// `None` if the lease was never granted, or is gone.
    pub fn lease(&self, id: LeaseId) -> Option<&Lease> {
        let index = self.search_leases(id).ok()?;
        self.leases.get(index)
    }

    /// All leases, sorted by id.
    pub fn leases(&self) -> &[Lease] {
        &self.leases
    }

    /// The keys that are attached to a lease, sorted.
    pub fn lease_keys(&self, id: LeaseId) -> Vec<Bytes> {
        let mut keys = Vec::new();
        for kv in self.mvcc.iter() {
            if kv.lease == id {
                keys.push(kv.key.clone());
            }
        }
        keys
    }

    /// The alarms of all members, sorted.
    pub fn alarms(&self) -> &[AlarmMember] {
        &self.alarms
    }

    pub fn auth_status(&self) -> AuthStatus {
        self.auth.status()
    }

    pub fn auth(&self) -> &Auth {
        &self.auth
    }

    pub fn v2(&self) -> &V2Store {
        &self.v2
    }

    /// Counts records of etcd's own in the index of version 2, where etcd keeps the members and the
    /// version of the cluster. A new cluster has one for each member that is added, one for each
    /// that announces its name, and one for its version.
    pub fn advance_v2_index(&mut self, count: u64) {
        self.v2.advance_index(count);
    }

    /// Carries out a request that has no caller.
    ///
    /// # Errors
    /// Why the request is refused. Nothing has changed then.
    pub fn apply(&mut self, request: &Request) -> Result<Response, KvError> {
        self.apply_as(&Caller::default(), request)
    }

    /// Carries out a request.
    ///
    /// # Errors
    /// Why the request is refused. Nothing has changed then.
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
            "a request makes at most one revision"
        );
        Ok(Response { revision, body })
    }

    /// Answers a read: a range, or a transaction that only reads.
    ///
    /// # Errors
    /// Why the request is refused.
    ///
    /// # Panics
    /// The request may change the store.
    pub fn read(&self, caller: &Caller, request: &Request) -> Result<Response, KvError> {
        if let Request::Range(range) = request {
            self.check_permission(caller, request)?;
            let (revision, body) = (self.revision(), ResponseBody::Range(self.range(range)?));
            return Ok(Response { revision, body });
        }
        assert!(!request.is_write(), "a write goes through the log");
        self.clone().apply_as(caller, request)
    }

    /// The revision of the next change.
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

    /// Deletes a lease, and all its keys in one revision.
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

    /// Without space, nothing can be added. With data that differ from those of other members,
    /// nothing can be changed.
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

    /// Checks that the caller may make the request.
    ///
    /// # Errors
    /// Why the caller must not.
    pub fn check_permission(&self, caller: &Caller, request: &Request) -> Result<(), KvError> {
        let keys = |lease| self.lease_keys(lease);
        self.auth.check_request(caller, request, &keys)
    }

    /// Checks that the caller may read, and so watch, a range.
    ///
    /// # Errors
    /// Why the caller must not.
    pub fn check_read_permission(&self, caller: &Caller, range: &KeyRange) -> Result<(), KvError> {
        self.auth.check_read(caller, range)
    }

    /// Checks that the caller may see which keys are attached to a lease.
    ///
    /// # Errors
    /// Why the caller must not.
    pub fn check_lease_permission(&self, caller: &Caller, lease: LeaseId) -> Result<(), KvError> {
        let keys = self.lease_keys(lease);
        let point = |key: &Bytes| KeyRange::new(key, &Bytes::new());
        keys.iter()
            .try_for_each(|key| self.auth.check_read(caller, &point(key)))
    }
}
