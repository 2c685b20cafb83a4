//! A naive reference implementation of the store, written from etcd's documentation ("Data model", "API guarantees",
//! `rpc.proto`). It keeps a list of all changes and replays the list for each request.

use bytes::Bytes;
use quorum_kv::{
    Compare, CompareResult, CompareTarget, DeleteRangeRequest, DeleteRangeResponse, Event,
    EventType, KeyValue, KvError, Lease, LeaseId, MAX_LEASE_TTL, PutRequest, RangeRequest,
    RangeResponse, Request, RequestOp, Response, ResponseBody, Revision, SortOrder, SortTarget,
    TxnRequest, TxnResponse, WatchFilter,
};

/// All keys that the model-based test uses, in sorted order.
pub(crate) const KEYS: [&str; 6] = ["a", "a\0", "ab", "b", "ba", "c"];

/// A put or delete of one key. `put` holds the value and lease of a put, and is `None` for a delete.
#[derive(Clone, Debug)]
struct Change {
    revision: i64,
    key: Bytes,
    put: Option<(Bytes, LeaseId)>,
}

#[derive(Clone, Debug)]
pub(crate) struct NaiveStore {
    changes: Vec<Change>,
    revision: i64,
    compact_revision: i64,
    leases: Vec<Lease>,
}

type ApplyResult = Result<Response, KvError>;

pub(crate) fn is_in_range(key: &[u8], first: &[u8], end: &[u8]) -> bool {
    match end {
        [] => key == first,
        [0] => key >= first,
        _ => first <= key && key < end,
    }
}

impl NaiveStore {
    pub(crate) fn new() -> NaiveStore {
        NaiveStore {
            changes: Vec::new(),
            revision: 1,
            compact_revision: -1,
            leases: Vec::new(),
        }
    }

    pub(crate) fn revision(&self) -> i64 {
        self.revision
    }

    pub(crate) fn compact_revision(&self) -> i64 {
        self.compact_revision
    }

    /// Returns the key-value pair as of `revision`, or `None` if the key did not exist then.
    fn key_at(&self, key: &[u8], revision: i64) -> Option<KeyValue> {
        NaiveStore::replay_key(&self.changes, key, revision)
    }

    fn replay_key(changes: &[Change], key: &[u8], revision: i64) -> Option<KeyValue> {
        let (mut created, mut version, mut last) = (0, 0, None);
        for change in changes {
            if change.revision > revision {
                break;
            }
            if change.key != key {
                continue;
            }
            match &change.put {
                Some(_) if version == 0 => (created, version) = (change.revision, 1),
                Some(_) => version += 1,
                None => version = 0,
            }
            last = Some(change);
        }
        let last = last?;
        let (value, lease) = last.put.clone()?;
        Some(KeyValue {
            key: last.key.clone(),
            value,
            create_revision: Revision(created as u64),
            mod_revision: Revision(last.revision as u64),
            version,
            lease,
        })
    }

    fn keys_at(&self, first: &[u8], end: &[u8], revision: i64) -> Vec<KeyValue> {
        let keys = KEYS.iter().map(|key| key.as_bytes());
        keys.filter(|key| is_in_range(key, first, end))
            .filter_map(|key| self.key_at(key, revision))
            .collect()
    }

    fn response(&self, body: ResponseBody) -> Response {
        Response {
            revision: Revision(self.revision as u64),
            body,
        }
    }

    pub(crate) fn apply(&mut self, request: &Request) -> ApplyResult {
        let body = match request {
            Request::Range(range) => ResponseBody::Range(self.range(range)?),
            Request::Put(put) => {
                self.check_put(put, true)?;
                ResponseBody::Put(self.put(self.revision + 1, put).map(Box::new))
            }
            Request::DeleteRange(delete) => {
                ResponseBody::DeleteRange(self.delete(self.revision + 1, delete))
            }
            Request::Txn(txn) => {
                let before = self.clone();
                let outcome = self.check_txn(&before, txn, true);
                outcome.and_then(|()| self.check_txn(&before, txn, false))?;
                ResponseBody::Txn(self.txn(&before, self.revision + 1, txn))
            }
            Request::Compaction(compaction) => {
                if compaction.revision <= self.compact_revision {
                    return Err(KvError::Compacted);
                }
                if compaction.revision > self.revision {
                    return Err(KvError::FutureRev);
                }
                self.compact_revision = compaction.revision;
                ResponseBody::Compaction
            }
            Request::LeaseGrant(grant) => {
                if grant.id == LeaseId(0) {
                    return Err(KvError::LeaseNotFound);
                }
                if grant.ttl > MAX_LEASE_TTL {
                    return Err(KvError::LeaseTtlTooLarge);
                }
                if self.has_lease(grant.id) {
                    return Err(KvError::LeaseExists);
                }
                let lease = Lease {
                    id: grant.id,
                    ttl: grant.ttl,
                };
                self.leases.push(lease);
                ResponseBody::LeaseGrant(lease)
            }
            Request::LeaseRevoke(id) => {
                if !self.has_lease(*id) {
                    return Err(KvError::LeaseNotFound);
                }
                self.leases.retain(|lease| lease.id != *id);
                let next = self.revision + 1;
                for kv in self.keys_at(&[0], &[0], self.revision) {
                    if kv.lease == *id {
                        self.record_change(next, &kv.key, None);
                    }
                }
                ResponseBody::LeaseRevoke
            }
            other => panic!("the model does not support {other:?}"),
        };
        Ok(self.response(body))
    }

    fn has_lease(&self, id: LeaseId) -> bool {
        self.leases.iter().any(|lease| lease.id == id)
    }

    pub(crate) fn lease_keys(&self, id: LeaseId) -> Vec<Bytes> {
        let mut keys = self.keys_at(&[0], &[0], self.revision);
        keys.retain(|kv| kv.lease == id);
        keys.into_iter().map(|kv| kv.key).collect()
    }

    fn record_change(&mut self, revision: i64, key: &Bytes, put: Option<(Bytes, LeaseId)>) {
        self.revision = revision;
        self.changes.push(Change {
            revision,
            key: key.clone(),
            put,
        });
    }

    fn range(&self, range: &RangeRequest) -> Result<RangeResponse, KvError> {
        if range.revision > self.revision {
            return Err(KvError::FutureRev);
        }
        let revision = match range.revision {
            1.. => range.revision,
            _ => self.revision,
        };
        if revision < self.compact_revision {
            return Err(KvError::Compacted);
        }
        let mut kvs = self.keys_at(&range.key, &range.range_end, revision);
        let count = kvs.len() as u64;
        let limit = if range.limit > 0 {
            range.limit as usize
        } else {
            usize::MAX
        };
        let bounds = [
            range.min_mod_revision,
            range.max_mod_revision,
            range.min_create_revision,
            range.max_create_revision,
        ];
        if range.count_only {
            kvs.clear();
        }
        if range.sort_order == SortOrder::None && bounds == [0; 4] {
            kvs.truncate(limit.saturating_add(1));
        }
        kvs.retain(|kv| {
            let changed = kv.mod_revision.0 as i64;
            let created = kv.create_revision.0 as i64;
            (bounds[0] == 0 || changed >= bounds[0])
                && (bounds[1] == 0 || changed <= bounds[1])
                && (bounds[2] == 0 || created >= bounds[2])
                && (bounds[3] == 0 || created <= bounds[3])
        });
        // Reverse the comparison instead of the result, so that ties stay in key order.
        kvs.sort_by(|a, b| {
            let order = match range.sort_target {
                SortTarget::Key => a.key.cmp(&b.key),
                SortTarget::Version => a.version.cmp(&b.version),
                SortTarget::Create => a.create_revision.cmp(&b.create_revision),
                SortTarget::Mod => a.mod_revision.cmp(&b.mod_revision),
                SortTarget::Value => a.value.cmp(&b.value),
            };
            match range.sort_order {
                SortOrder::Descend => order.reverse(),
                SortOrder::Ascend | SortOrder::None => order,
            }
        });
        let more = kvs.len() > limit;
        kvs.truncate(limit);
        if range.keys_only {
            kvs.iter_mut().for_each(|kv| kv.value = Bytes::new());
        }
        Ok(RangeResponse { kvs, more, count })
    }

    /// Checks that a put's lease exists and, if the put needs it, its key. If both are missing, a standalone put
    /// reports the lease, and a put in a transaction reports the key.
    fn check_put(&self, put: &PutRequest, outside_txn: bool) -> Result<(), KvError> {
        let no_lease = put.lease != LeaseId(0) && !self.has_lease(put.lease);
        let needs_prev = put.ignore_value || put.ignore_lease;
        let no_key = needs_prev && self.key_at(&put.key, self.revision).is_none();
        match (no_lease, no_key) {
            (false, false) => Ok(()),
            (true, true) if !outside_txn => Err(KvError::KeyNotFound),
            (true, _) => Err(KvError::LeaseNotFound),
            (false, true) => Err(KvError::KeyNotFound),
        }
    }

    fn put(&mut self, revision: i64, put: &PutRequest) -> Option<KeyValue> {
        let before = self.key_at(&put.key, self.revision);
        let (mut value, mut lease) = (put.value.clone(), put.lease);
        if put.ignore_value {
            value = before
                .as_ref()
                .expect("check_put found the key")
                .value
                .clone();
        }
        if put.ignore_lease {
            lease = before.as_ref().expect("check_put found the key").lease;
        }
        self.record_change(revision, &put.key, Some((value, lease)));
        before.filter(|_| put.prev_kv)
    }

    fn delete(&mut self, revision: i64, delete: &DeleteRangeRequest) -> DeleteRangeResponse {
        let mut kvs = self.keys_at(&delete.key, &delete.range_end, self.revision);
        for kv in &kvs {
            self.record_change(revision, &kv.key, None);
        }
        let deleted = kvs.len() as u64;
        if !delete.prev_kv {
            kvs.clear();
        }
        DeleteRangeResponse {
            deleted,
            prev_kvs: kvs,
        }
    }

    fn select_branch<'a>(before: &NaiveStore, txn: &'a TxnRequest) -> (bool, &'a [RequestOp]) {
        let succeeded = txn
            .compare
            .iter()
            .all(|compare| before.evaluate_compare(compare));
        if succeeded {
            (true, &txn.success)
        } else {
            (false, &txn.failure)
        }
    }

    /// Checks a transaction's puts if `puts` is true, and its reads otherwise. etcd checks all puts before any read.
    fn check_txn(&self, before: &NaiveStore, txn: &TxnRequest, puts: bool) -> Result<(), KvError> {
        for op in NaiveStore::select_branch(before, txn).1 {
            match op {
                RequestOp::Put(put) if puts => before.check_put(put, false)?,
                RequestOp::Range(range) if !puts && range.revision != 0 => {
                    if range.revision > before.revision {
                        return Err(KvError::FutureRev);
                    }
                    if range.revision < before.compact_revision {
                        return Err(KvError::Compacted);
                    }
                }
                RequestOp::Txn(txn) => self.check_txn(before, txn, puts)?,
                _ => {}
            }
        }
        Ok(())
    }

    fn txn(&mut self, before: &NaiveStore, revision: i64, txn: &TxnRequest) -> TxnResponse {
        let (succeeded, ops) = NaiveStore::select_branch(before, txn);
        let mut responses = Vec::new();
        for op in ops {
            let body = match op {
                RequestOp::Range(range) => {
                    ResponseBody::Range(self.range(range).expect("check_txn accepted the revision"))
                }
                RequestOp::Put(put) => ResponseBody::Put(self.put(revision, put).map(Box::new)),
                RequestOp::DeleteRange(delete) => {
                    ResponseBody::DeleteRange(self.delete(revision, delete))
                }
                RequestOp::Txn(txn) => {
                    let body = ResponseBody::Txn(self.txn(before, revision, txn));
                    let revision = Revision(0);
                    responses.push(Response { revision, body });
                    continue;
                }
            };
            responses.push(self.response(body));
        }
        TxnResponse {
            succeeded,
            responses,
        }
    }

    fn evaluate_compare(&self, compare: &Compare) -> bool {
        let mut kvs = self.keys_at(&compare.key, &compare.range_end, self.revision);
        if kvs.is_empty() {
            if matches!(compare.target, CompareTarget::Value(_)) {
                return false;
            }
            kvs.push(KeyValue::default());
        }
        kvs.iter().all(|kv| {
            let order = match &compare.target {
                CompareTarget::Version(version) => (kv.version as i64).cmp(version),
                CompareTarget::Create(revision) => (kv.create_revision.0 as i64).cmp(revision),
                CompareTarget::Mod(revision) => (kv.mod_revision.0 as i64).cmp(revision),
                CompareTarget::Value(value) => kv.value.cmp(value),
                CompareTarget::Lease(lease) => kv.lease.cmp(&LeaseId(*lease)),
            };
            match compare.result {
                CompareResult::Equal => order.is_eq(),
                CompareResult::NotEqual => order.is_ne(),
                CompareResult::Greater => order.is_gt(),
                CompareResult::Less => order.is_lt(),
            }
        })
    }

    /// Returns the watch events at revision `from` or later, or the compaction revision if `from` is older than that.
    pub(crate) fn watch(&self, filter: &WatchFilter, from: i64) -> Result<Vec<Event>, i64> {
        if from < self.compact_revision {
            return Err(self.compact_revision);
        }
        let mut events = Vec::new();
        for change in &self.changes {
            let (revision, key) = (change.revision, &change.key);
            if revision < from || !is_in_range(key, &filter.range.key, &filter.range.range_end) {
                continue;
            }
            let is_put = change.put.is_some();
            if is_put && filter.no_put || !is_put && filter.no_delete {
                continue;
            }
            // Of the changes up to its revision, a compaction keeps only the versions readable at that revision and the
            // deletes made at exactly that revision.
            let before = self.key_at(key, revision - 1);
            let prev_kv = before.filter(|_| filter.prev_kv && revision > self.compact_revision);
            let (kind, kv) = match self.version_created_by(change) {
                Some(kv) => (EventType::Put, kv),
                None => {
                    let kv = KeyValue {
                        key: key.clone(),
                        mod_revision: Revision(revision as u64),
                        ..KeyValue::default()
                    };
                    (EventType::Delete, kv)
                }
            };
            if revision == self.compact_revision && self.is_overwritten_in_txn(change) {
                continue;
            }
            events.push(Event { kind, kv, prev_kv });
        }
        Ok(events)
    }

    /// Returns the key version that `change` created, or `None` for a delete. The revision alone does not identify the
    /// version, because one transaction may both put and delete a key.
    fn version_created_by(&self, change: &Change) -> Option<KeyValue> {
        change.put.as_ref()?;
        let index = self
            .changes
            .iter()
            .position(|other| std::ptr::eq(other, change))?;
        NaiveStore::replay_key(&self.changes[..=index], &change.key, change.revision)
    }

    /// Returns whether the same transaction changed the key again later.
    fn is_overwritten_in_txn(&self, change: &Change) -> bool {
        let same = |other: &&Change| other.revision == change.revision && other.key == change.key;
        let last = self
            .changes
            .iter()
            .rfind(same)
            .expect("the change is recorded");
        !std::ptr::eq(last, change)
    }
}
