//! Request validation, and classification of requests as reads or writes. Neither needs access to the store. The
//! validation follows etcd's `v3rpc/key.go`.

use super::error::{KvError, require};
use super::range::KeyRange;
use super::request::{MAX_REQUEST_BYTES, MAX_TXN_OPS, PutRequest, Request, RequestOp, TxnRequest};
use bytes::Bytes;

/// The overhead of one put, in bytes (etcd's `kvOverhead`). The space quota check counts it in addition to the key and
/// value.
const KV_OVERHEAD: u64 = 256;

/// The size in bytes that etcd assumes for a new lease when it checks the database's space quota (`leaseOverhead`).
const LEASE_OVERHEAD: u64 = 64;

/// The maximum nesting depth of a key in etcd's v2 API, where keys are paths such as `/a/b/c`. Only Quorum has this
/// limit; etcd has none.
const MAX_V2_DEPTH: usize = 256;

impl Request {
    /// Runs the checks that don't need the store: keys are not empty, put options don't conflict, etcd's size limits
    /// are respected, and no transaction writes a key twice.
    ///
    /// # Errors
    /// Returns the error for the first check that fails.
    pub fn validate(&self) -> Result<(), KvError> {
        self.validate_with_open_range_check(false)
    }

    /// Runs the checks that don't need the store ([`Request::validate`]), optionally with a stricter check for
    /// duplicate keys.
    ///
    /// A transaction must not both put and delete a key. `include_open_ranges` decides whether this also applies to the
    /// deletion of an open range, which has no upper bound (`etcdctl del --from-key`):
    ///
    /// - If `false`, the transaction is allowed, as in etcd. The put and the delete execute in order.
    /// - If `true`, the transaction is rejected. Simulations recorded with older versions of Quorum need this to replay
    ///   correctly.
    ///
    /// The stricter check is always used if a put in the transaction sets `ignore_value` or `ignore_lease`. Such a put
    /// crashes a real etcd member if its key has just been deleted.
    ///
    /// # Errors
    /// Returns the error for the first check that fails.
    pub fn validate_with_open_range_check(&self, include_open_ranges: bool) -> Result<(), KvError> {
        match self {
            Request::Range(range) => require_key(&range.key)?,
            Request::Put(put) => check_put(put)?,
            Request::DeleteRange(delete) => require_key(&delete.key)?,
            Request::Txn(txn) => {
                check_txn(txn, MAX_TXN_OPS)?;
                let include_open_ranges = include_open_ranges || any_put_has_ignore_flag(txn);
                check_duplicate_keys(&txn.success, include_open_ranges)?;
                check_duplicate_keys(&txn.failure, include_open_ranges)?;
            }
            Request::V2(request) if request.path.split('/').count() > MAX_V2_DEPTH => {
                return Err(KvError::TooLarge);
            }
            _ => {}
        }
        require(self.payload_size() <= MAX_REQUEST_BYTES, KvError::TooLarge)
    }

    /// Returns whether the request counts as a write, which means that it must go through the Raft log.
    ///
    /// Only range requests and read-only transactions count as reads. Other requests that change nothing, such as
    /// listing the users, still go through the log so that they are ordered with the writes.
    pub fn is_write(&self) -> bool {
        match self {
            Request::Range(_) => false,
            Request::Txn(txn) => !txn.is_read_only(),
            _ => true,
        }
    }

    /// Returns whether the request is a serializable read, which a member may serve from its local store without
    /// contacting the leader.
    pub fn is_serializable(&self) -> bool {
        match self {
            Request::Range(range) => range.serializable,
            Request::Txn(txn) => txn.ops().all(is_serializable_range_op),
            _ => false,
        }
    }

    /// Returns etcd's estimate of the bytes that the request adds to the database, for the check against the space
    /// quota. Returns 0 if the request needs no space.
    pub fn quota_cost(&self) -> u64 {
        match self {
            Request::Put(put) => put_quota_cost(put),
            Request::Txn(txn) => txn_quota_cost(txn),
            Request::LeaseGrant(_) => LEASE_OVERHEAD,
            _ => 0,
        }
    }

    /// Returns the total size of the request's keys and values, in bytes.
    fn payload_size(&self) -> usize {
        match self {
            Request::Range(range) => range.key.len() + range.range_end.len(),
            Request::Put(put) => put.key.len() + put.value.len(),
            Request::DeleteRange(delete) => delete.key.len() + delete.range_end.len(),
            Request::Txn(txn) => txn_payload_size(txn),
            Request::V2(request) => request.path.len() + request.value.len(),
            _ => 0,
        }
    }
}

impl TxnRequest {
    /// Returns whether `success` and `failure` both contain only reads. As in etcd, a nested transaction counts as a
    /// write.
    pub fn is_read_only(&self) -> bool {
        self.ops().all(|op| matches!(op, RequestOp::Range(_)))
    }

    /// Returns the operations of the `success` branch, then those of the `failure` branch.
    fn ops(&self) -> impl Iterator<Item = &RequestOp> {
        self.success.iter().chain(&self.failure)
    }
}

fn is_serializable_range_op(op: &RequestOp) -> bool {
    matches!(op, RequestOp::Range(range) if range.serializable)
}

fn put_quota_cost(put: &PutRequest) -> u64 {
    KV_OVERHEAD + put.key.len() as u64 + put.value.len() as u64
}

fn txn_quota_cost(txn: &TxnRequest) -> u64 {
    let cost = |ops: &[RequestOp]| -> u64 {
        let puts = ops.iter().map(|op| match op {
            RequestOp::Put(put) => put_quota_cost(put),
            _ => 0,
        });
        puts.sum()
    };
    cost(&txn.success).max(cost(&txn.failure))
}

fn txn_payload_size(txn: &TxnRequest) -> usize {
    let ops = txn.ops().map(|op| match op {
        RequestOp::Range(range) => range.key.len() + range.range_end.len(),
        RequestOp::Put(put) => put.key.len() + put.value.len(),
        RequestOp::DeleteRange(delete) => delete.key.len() + delete.range_end.len(),
        RequestOp::Txn(txn) => txn_payload_size(txn),
    });
    let compares = txn.compare.iter().map(|compare| {
        let value = match &compare.target {
            super::CompareTarget::Value(value) => value.len(),
            _ => 0,
        };
        compare.key.len() + compare.range_end.len() + value
    });
    ops.sum::<usize>() + compares.sum::<usize>()
}

fn require_key(key: &Bytes) -> Result<(), KvError> {
    require(!key.is_empty(), KvError::EmptyKey)
}

fn check_put(put: &PutRequest) -> Result<(), KvError> {
    require_key(&put.key)?;
    let (has_value, has_lease) = (!put.value.is_empty(), put.lease.is_some());
    require(!(put.ignore_value && has_value), KvError::ValueProvided)?;
    require(!(put.ignore_lease && has_lease), KvError::LeaseProvided)
}

fn check_txn(txn: &TxnRequest, max_ops: usize) -> Result<(), KvError> {
    let ops = txn.compare.len();
    let ops = ops.max(txn.success.len()).max(txn.failure.len());
    let max_ops = max_ops.checked_sub(ops).ok_or(KvError::TooManyOps)?;
    for compare in &txn.compare {
        require_key(&compare.key)?;
    }
    for op in txn.ops() {
        match op {
            RequestOp::Range(range) => require_key(&range.key)?,
            RequestOp::Put(put) => check_put(put)?,
            RequestOp::DeleteRange(delete) => require_key(&delete.key)?,
            RequestOp::Txn(txn) => check_txn(txn, max_ops)?,
        }
    }
    Ok(())
}

/// Returns whether any put in the transaction, at any nesting depth, sets `ignore_value` or `ignore_lease`.
fn any_put_has_ignore_flag(txn: &TxnRequest) -> bool {
    txn.ops().any(|op| match op {
        RequestOp::Put(put) => put.ignore_value || put.ignore_lease,
        RequestOp::Txn(txn) => any_put_has_ignore_flag(txn),
        _ => false,
    })
}

/// The keys that a transaction branch puts and the ranges that it deletes.
#[derive(Default)]
struct WriteSet {
    puts: Vec<Bytes>,
    deletes: Vec<KeyRange>,
}

impl WriteSet {
    /// Records a put of `key`. Fails with `DuplicateKey` if the key is in a deleted range or was already put.
    ///
    /// The keys in `exempt` may be put a second time. For a put in the `failure` branch of a nested transaction, they
    /// are the keys put by its `success` branch: only one of the two branches executes, so they don't conflict.
    fn add_put(&mut self, key: &Bytes, exempt: &[Bytes]) -> Result<(), KvError> {
        let already_put = self.puts.contains(key);
        let deleted = self.deletes.iter().any(|range| range.contains(key));
        if already_put && !exempt.contains(key) || deleted {
            return Err(KvError::DuplicateKey);
        }
        if !already_put {
            self.puts.push(key.clone());
        }
        Ok(())
    }
}

/// Checks that `ops`, one branch of a transaction, neither puts a key twice nor both puts and deletes it. Returns the
/// keys put and the ranges deleted.
///
/// The two branches of a nested transaction may put the same key, because only one of them executes. Deletes of ranges
/// without an upper bound are ignored unless `include_open_ranges` is true.
fn check_duplicate_keys(ops: &[RequestOp], include_open_ranges: bool) -> Result<WriteSet, KvError> {
    let mut written = WriteSet::default();
    for op in ops {
        if let RequestOp::DeleteRange(delete) = op {
            let range = KeyRange::new(&delete.key, &delete.range_end);
            if include_open_ranges || !range.is_open() {
                written.deletes.push(range);
            }
        }
    }
    for op in ops {
        if let RequestOp::Txn(txn) = op {
            let success = check_duplicate_keys(&txn.success, include_open_ranges)?;
            let failure = check_duplicate_keys(&txn.failure, include_open_ranges)?;
            for key in &success.puts {
                written.add_put(key, &[])?;
            }
            for key in &failure.puts {
                written.add_put(key, &success.puts)?;
            }
            written.deletes.extend(success.deletes);
            written.deletes.extend(failure.deletes);
        }
    }
    for op in ops {
        if let RequestOp::Put(put) = op {
            written.add_put(&put.key, &[])?;
        }
    }
    Ok(written)
}
