//! Execution of reads, puts, deletes and transactions.

use super::error::{KvError, require};
use super::mvcc::KeyVersion;
use super::range::KeyRange;
use super::request::{
    Compare, CompareResult, CompareTarget, DeleteRangeRequest, PutRequest, RangeRequest, RequestOp,
    SortOrder, SortTarget, TxnRequest,
};
use super::response::{
    DeleteRangeResponse, KeyValue, RangeResponse, Response, ResponseBody, Revision, TxnResponse,
};
use super::store::Store;
use std::cmp::Ordering;

/// A transaction whose comparisons have been evaluated, so that the operations to execute are known.
///
/// Planning comes first because all comparisons, even in nested transactions, must see the state before any write.
struct TxnPlan<'a> {
    succeeded: bool,
    /// The transaction's `success` operations if all comparisons were true, or else its `failure` operations.
    ops: Vec<PlannedOp<'a>>,
}

/// An operation that a transaction is going to execute.
struct PlannedOp<'a> {
    op: &'a RequestOp,
    /// If `op` is a nested transaction, the operations that its comparisons selected. Otherwise `None`.
    nested: Option<TxnPlan<'a>>,
}

impl Store {
    pub(super) fn range(&self, request: &RangeRequest) -> Result<RangeResponse, KvError> {
        let revision = self.mvcc.resolve_read_revision(request.revision)?;
        let range = KeyRange::new(&request.key, &request.range_end);
        let limit = match request.limit {
            ..=0 => usize::MAX,
            limit => limit as usize,
        };
        // If the request has a sort target other than the key but no direction, sort in ascending order.
        let order = match request.sort_order {
            SortOrder::None if request.sort_target != SortTarget::Key => SortOrder::Ascend,
            order => order,
        };
        // As in etcd, a request with no sort direction and no revision bounds is cut to `limit + 1` keys before
        // sorting.
        let limit_before_sort =
            request.sort_order == SortOrder::None && revision_filters(request) == [[0; 2]; 2];
        let (mut count, mut found) = (0, Vec::new());
        self.mvcc
            .for_each_in_range(&range, revision, &mut |version| {
                count += 1;
                let wanted = !request.count_only && passes_revision_filters(request, version);
                if !wanted || limit_before_sort && found.len() > limit {
                    return;
                }
                // Insertion sort. Ties stay in key order in both directions. The standard library's sort would add as
                // much code to the Wasm module as this whole file.
                let sorts_before = |other: &&KeyVersion| {
                    let ordering = cmp_by_sort_target(request.sort_target, other, version);
                    match order {
                        SortOrder::Descend => ordering.is_ge(),
                        _ => ordering.is_le(),
                    }
                };
                let index = match order {
                    SortOrder::None => found.len(),
                    _ => found.partition_point(sorts_before),
                };
                found.insert(index, version);
            });
        let more = found.len() > limit;
        found.truncate(limit);
        let kvs = found.into_iter().map(|version| {
            let mut kv = KeyValue::clone(version);
            if request.keys_only {
                kv.value.clear();
            }
            kv
        });
        Ok(RangeResponse {
            kvs: kvs.collect(),
            more,
            count,
        })
    }

    /// Checks that a put's lease exists, and that its key exists if `ignore_value` or `ignore_lease` is set.
    pub(super) fn check_put(&self, put: &PutRequest) -> Result<(), KvError> {
        self.check_lease(put)?;
        self.check_prev_kv_exists(put)
    }

    fn check_lease(&self, put: &PutRequest) -> Result<(), KvError> {
        let exists = !put.lease.is_some() || self.lease(put.lease).is_some();
        require(exists, KvError::LeaseNotFound)
    }

    fn check_prev_kv_exists(&self, put: &PutRequest) -> Result<(), KvError> {
        let needs_prev = put.ignore_value || put.ignore_lease;
        require(
            !needs_prev || self.get(&put.key).is_some(),
            KvError::KeyNotFound,
        )
    }

    /// Executes a put that has passed `check_put`. Returns the previous key-value pair if the request sets `prev_kv`.
    pub(super) fn put(&mut self, revision: u64, put: &PutRequest) -> Option<KeyValue> {
        let needs_prev = put.ignore_value || put.ignore_lease || put.prev_kv;
        let prev = needs_prev
            .then(|| self.mvcc.get(&put.key).cloned())
            .flatten();
        let (mut value, mut lease) = (&put.value, put.lease);
        if let Some(prev) = &prev {
            if put.ignore_value {
                value = &prev.value;
            }
            if put.ignore_lease {
                lease = prev.lease;
            }
        }
        self.mvcc.put(revision, &put.key, value, lease);
        let prev = prev.filter(|_| put.prev_kv)?;
        Some(KeyValue::clone(&prev))
    }

    pub(super) fn delete_range(
        &mut self,
        revision: u64,
        delete: &DeleteRangeRequest,
    ) -> DeleteRangeResponse {
        let range = KeyRange::new(&delete.key, &delete.range_end);
        let mut found = Vec::new();
        let current_revision = self.mvcc.revision;
        self.mvcc
            .for_each_in_range(&range, current_revision, &mut |kv| found.push(kv.clone()));
        for kv in &found {
            self.mvcc.delete(revision, &kv.key);
        }
        let deleted = found.len() as u64;
        let prev = found.iter().filter(|_| delete.prev_kv);
        DeleteRangeResponse {
            deleted,
            prev_kvs: prev.map(|kv| KeyValue::clone(kv)).collect(),
        }
    }

    /// Executes a transaction atomically. All checks come before the first write, so an error leaves the store
    /// unchanged.
    pub(super) fn txn(&mut self, txn: &TxnRequest) -> Result<TxnResponse, KvError> {
        let plan = self.plan_txn(txn);
        self.try_for_each_planned_op(&plan, &|op| match op {
            RequestOp::Put(put) => {
                self.check_prev_kv_exists(put)?;
                self.check_lease(put)
            }
            _ => Ok(()),
        })?;
        self.try_for_each_planned_op(&plan, &|op| match op {
            RequestOp::Range(range) => self.check_revision(range.revision),
            _ => Ok(()),
        })?;
        Ok(self.execute_plan(self.next_revision(), &plan))
    }

    fn plan_txn<'a>(&self, txn: &'a TxnRequest) -> TxnPlan<'a> {
        let succeeded = txn
            .compare
            .iter()
            .all(|compare| self.evaluate_compare(compare));
        let ops = if succeeded {
            &txn.success
        } else {
            &txn.failure
        };
        let with_plan = |op: &'a RequestOp| PlannedOp {
            op,
            nested: match op {
                RequestOp::Txn(txn) => Some(self.plan_txn(txn)),
                _ => None,
            },
        };
        TxnPlan {
            succeeded,
            ops: ops.iter().map(with_plan).collect(),
        }
    }

    /// Calls `check` on each planned operation, including those of nested transactions, and returns the first error.
    fn try_for_each_planned_op(
        &self,
        plan: &TxnPlan<'_>,
        check: &dyn Fn(&RequestOp) -> Result<(), KvError>,
    ) -> Result<(), KvError> {
        plan.ops
            .iter()
            .try_for_each(|PlannedOp { op, nested }| match nested {
                Some(plan) => self.try_for_each_planned_op(plan, check),
                None => check(op),
            })
    }

    /// Checks that the `revision` of a read inside a transaction is neither compacted nor in the future.
    ///
    /// A `revision` of 0 means the current revision and always passes. Any other value below `compact_revision`
    /// (initially -1) is rejected as compacted, even if it is negative. This differs from a read outside a transaction,
    /// where every negative number means the current revision.
    fn check_revision(&self, revision: i64) -> Result<(), KvError> {
        match revision {
            0 => Ok(()),
            _ if revision > self.mvcc.revision as i64 => Err(KvError::FutureRev),
            _ if revision < self.mvcc.compact_revision => Err(KvError::Compacted),
            _ => Ok(()),
        }
    }

    fn execute_plan(&mut self, revision: u64, plan: &TxnPlan<'_>) -> TxnResponse {
        let mut responses = Vec::with_capacity(plan.ops.len());
        for PlannedOp { op, nested } in &plan.ops {
            let body = match op {
                RequestOp::Range(range) => {
                    ResponseBody::Range(self.range(range).unwrap_or_default())
                }
                RequestOp::Put(put) => ResponseBody::Put(self.put(revision, put).map(Box::new)),
                RequestOp::DeleteRange(delete) => {
                    ResponseBody::DeleteRange(self.delete_range(revision, delete))
                }
                RequestOp::Txn(_) => {
                    let response = nested
                        .as_ref()
                        .map(|plan| self.execute_plan(revision, plan));
                    ResponseBody::Txn(response.unwrap_or_default())
                }
            };
            // etcd leaves the response header of a nested transaction empty, so its revision is 0.
            let revision = match body {
                ResponseBody::Txn(_) => Revision(0),
                _ => self.revision(),
            };
            responses.push(Response { revision, body });
        }
        TxnResponse {
            succeeded: plan.succeeded,
            responses,
        }
    }

    /// Returns whether a comparison is true of every key in its range. If the range has no keys, numeric fields count
    /// as 0 and a comparison of the value is false.
    fn evaluate_compare(&self, compare: &Compare) -> bool {
        let range = KeyRange::new(&compare.key, &compare.range_end);
        let (mut has_keys, mut all_match) = (false, true);
        let current_revision = self.mvcc.revision;
        self.mvcc
            .for_each_in_range(&range, current_revision, &mut |kv| {
                has_keys = true;
                all_match &= compare_kv(compare, kv);
            });
        if has_keys {
            return all_match;
        }
        let compares_value = matches!(compare.target, CompareTarget::Value(_));
        !compares_value && compare_kv(compare, &KeyValue::default())
    }
}

fn compare_kv(compare: &Compare, kv: &KeyValue) -> bool {
    let ordering = match &compare.target {
        CompareTarget::Version(version) => (kv.version as i64).cmp(version),
        CompareTarget::Create(revision) => (kv.create_revision.0 as i64).cmp(revision),
        CompareTarget::Mod(revision) => (kv.mod_revision.0 as i64).cmp(revision),
        CompareTarget::Lease(lease) => kv.lease.0.cmp(lease),
        CompareTarget::Value(value) => kv.value.cmp(value),
    };
    match compare.result {
        CompareResult::Equal => ordering.is_eq(),
        CompareResult::NotEqual => ordering.is_ne(),
        CompareResult::Greater => ordering.is_gt(),
        CompareResult::Less => ordering.is_lt(),
    }
}

fn cmp_by_sort_target(target: SortTarget, a: &KeyValue, b: &KeyValue) -> Ordering {
    match target {
        SortTarget::Key => a.key.cmp(&b.key),
        SortTarget::Version => a.version.cmp(&b.version),
        SortTarget::Create => a.create_revision.cmp(&b.create_revision),
        SortTarget::Mod => a.mod_revision.cmp(&b.mod_revision),
        SortTarget::Value => a.value.cmp(&b.value),
    }
}

/// Returns the request's `[min, max]` bounds for `mod_revision`, then those for `create_revision`. 0 means no bound.
fn revision_filters(request: &RangeRequest) -> [[i64; 2]; 2] {
    [
        [request.min_mod_revision, request.max_mod_revision],
        [request.min_create_revision, request.max_create_revision],
    ]
}

fn passes_revision_filters(request: &RangeRequest, kv: &KeyValue) -> bool {
    let revisions = [kv.mod_revision, kv.create_revision];
    let mut bounds = revision_filters(request).into_iter().zip(revisions);
    bounds.all(|([min, max], revision)| {
        let revision = revision.0 as i64;
        (min == 0 || revision >= min) && (max == 0 || revision <= max)
    })
}
