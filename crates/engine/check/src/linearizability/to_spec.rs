//! Converts the key-value store's requests and responses to the types of the sequential specification.

use super::super::spec::{Compare, Input, ObservedRecord, Output, Reply, Span, Target};
use bytes::Bytes;
use quorum_kv::{
    self as kv, CompareResult, CompareTarget, KeyValue, RangeRequest, Request, RequestOp, Response,
    ResponseBody, SortOrder, SortTarget,
};

/// Converts a request to a [`RequestOp`], the form that it would have inside a transaction. Returns `None` if it isn't
/// a range, put, delete or transaction.
fn to_request_op(request: &Request) -> Option<RequestOp> {
    Some(match request {
        Request::Range(op) => RequestOp::Range(op.clone()),
        Request::Put(op) => RequestOp::Put(op.clone()),
        Request::DeleteRange(op) => RequestOp::DeleteRange(op.clone()),
        Request::Txn(op) => RequestOp::Txn(op.clone()),
        _ => return None,
    })
}

/// Converts a request to the [`Input`] that the linearizability checker works with.
///
/// Returns `None` unless the request is a range, put, delete or transaction. Also returns `None` for serializable reads
/// and reads of past revisions, because they don't have to return the latest state.
pub(in super::super) fn request_to_input(request: &Request) -> Option<Input> {
    match to_request_op(request)? {
        RequestOp::Range(range) if range.serializable || range.revision > 0 => None,
        request => Some(op_to_input(&request)),
    }
}

/// Converts `response`, which a client received for `request`, into the [`Reply`] that the linearizability checker
/// works with.
pub(in super::super) fn response_to_reply(request: &Request, response: &Response) -> Reply {
    Reply {
        revision: Some(response.revision.0),
        output: to_request_op(request)
            .and_then(|request| response_to_output(&request, &response.body)),
    }
}

fn op_to_input(request: &RequestOp) -> Input {
    let branch = |ops: &[RequestOp]| ops.iter().map(op_to_input).collect();
    match request {
        RequestOp::Range(range) => Input::Get {
            span: Span::range(&range.key, &range.range_end),
            limit: u64::try_from(range.limit).unwrap_or(0),
            filtered: !is_unfiltered_range(range) || range.revision > 0,
        },
        RequestOp::Put(put) => Input::Put {
            key: put.key.clone(),
            value: (!put.ignore_value).then(|| put.value.clone()),
            lease: (!put.ignore_lease).then_some(put.lease.0),
        },
        RequestOp::DeleteRange(delete) => Input::Delete {
            span: Span::range(&delete.key, &delete.range_end),
        },
        RequestOp::Txn(txn) => Input::Txn {
            compare: txn.compare.iter().filter_map(to_spec_compare).collect(),
            then: branch(&txn.success),
            otherwise: branch(&txn.failure),
        },
    }
}

/// Returns whether a range request returns its keys in ascending key order.
pub(in super::super) fn is_sorted_by_key(range: &RangeRequest) -> bool {
    range.sort_target == SortTarget::Key && range.sort_order != SortOrder::Descend
}

/// Returns whether a range request asks for its keys in ascending order, with no revision filter and without
/// `count_only`. The request may still have a limit.
pub(in super::super) fn is_unfiltered_range(range: &RangeRequest) -> bool {
    let bounds = [
        range.min_mod_revision,
        range.max_mod_revision,
        range.min_create_revision,
        range.max_create_revision,
    ];
    is_sorted_by_key(range) && !range.count_only && bounds == [0; 4]
}

/// Converts a comparison. Returns `None` if it holds in every state.
fn to_spec_compare(compare: &kv::Compare) -> Option<Compare> {
    use CompareTarget::{Create, Mod, Version};
    // The specification's operands are unsigned. Every version and revision, even the 0 of a missing key, is greater than
    // a negative operand. So such a comparison always holds, or fails as `< 0` does.
    let is_negative = matches!(compare.target, Version(..0) | Create(..0) | Mod(..0));
    let relation = match compare.result {
        relation if !is_negative => relation,
        CompareResult::Greater | CompareResult::NotEqual => return None,
        CompareResult::Equal | CompareResult::Less => CompareResult::Less,
    };
    let number = |number: i64| u64::try_from(number).unwrap_or(0);
    Some(Compare {
        span: Span::range(&compare.key, &compare.range_end),
        relation,
        target: match &compare.target {
            CompareTarget::Version(operand) => Target::Version(number(*operand)),
            CompareTarget::Create(operand) => Target::Created(number(*operand)),
            CompareTarget::Mod(operand) => Target::Modified(number(*operand)),
            CompareTarget::Value(value) => Target::Value(value.clone()),
            CompareTarget::Lease(lease) => Target::Lease(*lease),
        },
    })
}

fn response_to_output(request: &RequestOp, body: &ResponseBody) -> Option<Output> {
    Some(match (request, body) {
        // A read of a past revision doesn't constrain the current state.
        (RequestOp::Range(range), _) if range.revision > 0 => Output::Got {
            records: Vec::new(),
            count: None,
        },
        (RequestOp::Range(range), ResponseBody::Range(result)) => Output::Got {
            records: result
                .kvs
                .iter()
                .map(|kv| to_observed_record(kv, !range.keys_only))
                .collect(),
            count: Some(result.count),
        },
        (RequestOp::Put(put), ResponseBody::Put(before)) => Output::Put {
            before: put
                .prev_kv
                .then(|| before.as_ref().map(|kv| to_observed_record(kv, true).1)),
        },
        (RequestOp::DeleteRange(delete), ResponseBody::DeleteRange(result)) => Output::Deleted {
            count: Some(result.deleted),
            before: delete.prev_kv.then(|| {
                result
                    .prev_kvs
                    .iter()
                    .map(|kv| to_observed_record(kv, true))
                    .collect()
            }),
        },
        (RequestOp::Txn(txn), ResponseBody::Txn(result)) => {
            let branch = if result.succeeded {
                &txn.success
            } else {
                &txn.failure
            };
            let parts = branch.iter().zip(&result.responses);
            let outputs = parts.map(|(op, response)| response_to_output(op, &response.body));
            Output::Txn {
                succeeded: result.succeeded,
                outputs: outputs.collect(),
            }
        }
        _ => return None,
    })
}

fn to_observed_record(kv: &KeyValue, with_value: bool) -> (Bytes, ObservedRecord) {
    let observed = ObservedRecord {
        value: with_value.then(|| kv.value.clone()),
        created: Some(kv.create_revision.0),
        modified: Some(kv.mod_revision.0),
        version: Some(kv.version),
        lease: Some(kv.lease.0),
    };
    (kv.key.clone(), observed)
}
