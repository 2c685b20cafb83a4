//! A brute-force linearizability checker that tries every order, as an oracle for the real checker.

use bytes::Bytes;
use quorum_check::linear::Operation;
use quorum_check::spec::{Input, Output, Target};

/// Returns whether operations on a single register are linearizable. Tries every order, with every subset of the
/// indeterminate operations, against an independent register model.
pub(crate) fn is_linearizable(operations: &[Operation]) -> bool {
    let all: Vec<usize> = (0..operations.len()).collect();
    try_all_orders(operations, &all, None)
}

fn try_all_orders(operations: &[Operation], left: &[usize], register: Option<&Bytes>) -> bool {
    let is_known = |index: &usize| operations[*index].returned.is_some();
    if !left.iter().any(is_known) {
        return true;
    }
    left.iter().any(|index| {
        let next = &operations[*index];
        // An operation can't go next if a remaining one returned before it was called.
        let returned = |other: &usize| operations[*other].returned.unwrap_or(u64::MAX);
        if left.iter().any(|other| returned(other) < next.called) {
            return false;
        }
        let Some(after) = apply_operation(next, register) else {
            return false;
        };
        let mut rest = left.to_vec();
        rest.retain(|other| other != index);
        try_all_orders(operations, &rest, after)
    })
}

/// Returns the register's value after `operation`, or `None` if the operation's response contradicts `register`.
fn apply_operation<'a>(
    operation: &'a Operation,
    register: Option<&'a Bytes>,
) -> Option<Option<&'a Bytes>> {
    match (&operation.input, &operation.reply.output) {
        (Input::Get { .. }, Some(Output::Got { records, .. })) => {
            let seen = records.first().and_then(|(_, seen)| seen.value.as_ref());
            (seen == register).then_some(register)
        }
        (Input::Put { value, .. }, _) => Some(value.as_ref()),
        (Input::Txn { compare, then, .. }, Some(Output::Txn { succeeded, .. })) => {
            let is_match = match &compare[0].target {
                Target::Value(from) => Some(from) == register,
                _ => register.is_none(),
            };
            let to = match &then[0] {
                Input::Put { value, .. } => value.as_ref(),
                _ => None,
            };
            (is_match == *succeeded).then_some(if *succeeded { to } else { register })
        }
        _ => None,
    }
}
