//! Request validation for the naive reference store, written from etcd's documentation.

use super::naive::{KEYS, is_in_range};
use quorum_kv::{KvError, LeaseId, PutRequest, Request, RequestOp, TxnRequest};

/// Rejects empty keys, puts with conflicting options, and transactions that have too many operations or write a key
/// twice.
pub(crate) fn validate(request: &Request) -> Result<(), KvError> {
    match request {
        Request::Range(range) if range.key.is_empty() => Err(KvError::EmptyKey),
        Request::DeleteRange(delete) if delete.key.is_empty() => Err(KvError::EmptyKey),
        Request::Put(put) => validate_put(put),
        Request::Txn(txn) => {
            validate_txn(txn, 128)?;
            let include_open_ranges = ignores_value_or_lease(txn);
            write_set(&txn.success, include_open_ranges)?;
            write_set(&txn.failure, include_open_ranges).map(|_| ())
        }
        _ => Ok(()),
    }
}

fn validate_put(put: &PutRequest) -> Result<(), KvError> {
    match put {
        put if put.key.is_empty() => Err(KvError::EmptyKey),
        put if put.ignore_value && !put.value.is_empty() => Err(KvError::ValueProvided),
        put if put.ignore_lease && put.lease != LeaseId(0) => Err(KvError::LeaseProvided),
        _ => Ok(()),
    }
}

fn validate_txn(txn: &TxnRequest, max_ops: i64) -> Result<(), KvError> {
    let lists = [txn.compare.len(), txn.success.len(), txn.failure.len()];
    let max_ops = max_ops - *lists.iter().max().expect("the array is not empty") as i64;
    if max_ops < 0 {
        return Err(KvError::TooManyOps);
    }
    if txn.compare.iter().any(|compare| compare.key.is_empty()) {
        return Err(KvError::EmptyKey);
    }
    for op in txn.success.iter().chain(&txn.failure) {
        match op {
            RequestOp::Txn(txn) => validate_txn(txn, max_ops)?,
            RequestOp::Put(put) => validate_put(put)?,
            RequestOp::Range(range) => validate(&Request::Range(range.clone()))?,
            RequestOp::DeleteRange(delete) => validate(&Request::DeleteRange(delete.clone()))?,
        }
    }
    Ok(())
}

fn ignores_value_or_lease(txn: &TxnRequest) -> bool {
    let mut ops = txn.success.iter().chain(&txn.failure);
    ops.any(|op| match op {
        RequestOp::Put(put) => put.ignore_value || put.ignore_lease,
        RequestOp::Txn(txn) => ignores_value_or_lease(txn),
        _ => false,
    })
}

/// The keys that a transaction branch writes, as bit sets in which bit `i` stands for `KEYS[i]`.
struct WriteSet {
    puts: u32,
    deletes: u32,
}

/// Returns the keys that `ops` put and delete. Fails if a key is written twice.
fn write_set(ops: &[RequestOp], include_open_ranges: bool) -> Result<WriteSet, KvError> {
    let bits = |first: &[u8], end: &[u8]| {
        let inside = |(_, key): &(usize, &&str)| is_in_range(key.as_bytes(), first, end);
        let inside = KEYS.iter().enumerate().filter(inside);
        inside.fold(0u32, |bits, (at, _)| bits | 1 << at)
    };
    let (mut puts, mut deletes) = (0, 0);
    for op in ops {
        // etcd's duplicate-key check treats a range without an upper bound as empty. Quorum includes such ranges only
        // if etcd could otherwise panic while applying the transaction.
        if let RequestOp::DeleteRange(delete) = op
            && (include_open_ranges || delete.range_end[..] != [0])
        {
            deletes |= bits(&delete.key, &delete.range_end);
        }
    }
    for op in ops {
        if let RequestOp::Txn(txn) = op {
            let success = write_set(&txn.success, include_open_ranges)?;
            let failure = write_set(&txn.failure, include_open_ranges)?;
            let either = success.puts | failure.puts;
            if either & (puts | deletes) != 0 {
                return Err(KvError::DuplicateKey);
            }
            puts |= either;
            deletes |= success.deletes | failure.deletes;
        }
    }
    for op in ops {
        if let RequestOp::Put(put) = op {
            let bit = bits(&put.key, &[]);
            if bit & (puts | deletes) != 0 {
                return Err(KvError::DuplicateKey);
            }
            puts |= bit;
        }
    }
    Ok(WriteSet { puts, deletes })
}
