//! Sorts operations into lanes, one per key, and into rows within a lane.

use super::OperationChartOptions;
use crate::inspector::keys::escape_bytes;
use crate::sequence::Plot;
use bytes::Bytes;
use quorum_cluster::{Call, Operation, Outcome};
use quorum_kv::{Request, RequestOp, TxnRequest};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeMap;

/// The most operations that are drawn: the latest of those in sight.
const MAX_OPERATIONS_DRAWN: usize = 400;
/// How many operations are searched for those that are in sight but began earlier.
const MAX_OPERATIONS_SCANNED: usize = 20_000;
/// How many operations without a known result are drawn, although their clients gave up before the time in sight.
const MAX_OLD_UNKNOWN_WRITES: usize = 6;
/// The most rows of a lane.
const MAX_ROWS: usize = 12;
/// The smallest distance between two bars of a row, in pixels.
const MIN_BAR_GAP_PX: f64 = 1.5;

/// What a lane is about: one key, a range of keys, or no key at all.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum LaneKey {
    /// The first key and the end of the range, as requests name them.
    Range(Bytes, Bytes),
    None,
}

/// The operations on a key.
pub(super) struct Lane {
    pub key: LaneKey,
    pub operations: Vec<OperationBar>,
    /// The upper edge, in pixels.
    pub y: f64,
}

/// An operation, and its row within the lane.
pub(super) struct OperationBar {
    pub operation: Operation,
    pub row: usize,
    /// Where the next bar of this row begins, in pixels.
    pub next_bar_x: f64,
}

/// Whether nobody knows if a write was carried out.
pub(super) fn is_indeterminate(operation: &Operation) -> bool {
    match &operation.returned {
        Some((_, Outcome::Failed(error))) => {
            !error.is_definite_failure() && operation.call.is_write()
        }
        _ => false,
    }
}

/// The keys that a call is about, each once.
pub(super) fn lane_keys(call: &Call) -> Vec<LaneKey> {
    let mut keys = Vec::new();
    let mut add = |key: &Bytes, end: &Bytes| {
        let key = LaneKey::Range(key.clone(), end.clone());
        if !keys.contains(&key) {
            keys.push(key);
        }
    };
    match call {
        Call::Store(Request::Range(req)) => add(&req.key, &req.range_end),
        Call::Store(Request::DeleteRange(req)) => add(&req.key, &req.range_end),
        Call::Store(Request::Put(req)) => add(&req.key, &Bytes::new()),
        Call::Store(Request::Txn(req)) => visit_txn_keys(req, &mut add),
        Call::Watch(req) => add(&req.request.key, &req.request.range_end),
        _ => {}
    }
    if keys.is_empty() {
        keys.push(LaneKey::None);
    }
    keys
}

/// Whether two calls have a key in common.
pub fn share_keys(a: &Call, b: &Call) -> bool {
    let keys = lane_keys(a);
    lane_keys(b).iter().any(|key| keys.contains(key))
}

fn visit_txn_keys(txn: &TxnRequest, add: &mut dyn FnMut(&Bytes, &Bytes)) {
    txn.compare
        .iter()
        .for_each(|compare| add(&compare.key, &compare.range_end));
    for op in txn.success.iter().chain(&txn.failure) {
        match op {
            RequestOp::Range(req) => add(&req.key, &req.range_end),
            RequestOp::Put(req) => add(&req.key, &Bytes::new()),
            RequestOp::DeleteRange(req) => add(&req.key, &req.range_end),
            RequestOp::Txn(req) => visit_txn_keys(req, add),
        }
    }
}

/// The lanes with the operations that are at least partly in sight. `left_out` counts those that are too many.
pub(super) fn build_lanes(
    session: &Session,
    options: &OperationChartOptions,
    plot: &Plot,
    left_out: &mut usize,
) -> Vec<Lane> {
    let mut lanes: BTreeMap<LaneKey, Vec<OperationBar>> = BTreeMap::new();
    let (mut drawn, mut open) = (0, 0);
    for operation in recent_operations(session, plot.view.to()) {
        let ended = operation.returned.as_ref().map(|(at, _)| *at);
        let early = ended.is_some_and(|at| at < plot.view.start());
        if early && !(is_indeterminate(operation) && open < MAX_OLD_UNKNOWN_WRITES) {
            continue;
        }
        let mut keys = lane_keys(&operation.call);
        keys.retain(|key| has_prefix(key, &options.prefix));
        if keys.is_empty() {
            continue;
        }
        open += usize::from(early);
        if drawn == MAX_OPERATIONS_DRAWN {
            *left_out += 1;
            continue;
        }
        drawn += 1;
        for key in keys {
            lanes.entry(key).or_default().push(OperationBar {
                operation: operation.clone(),
                row: 0,
                next_bar_x: f64::MAX,
            });
        }
    }
    let lane = |(key, latest_first): (LaneKey, Vec<OperationBar>)| Lane {
        key,
        operations: latest_first.into_iter().rev().collect(),
        y: 0.0,
    };
    lanes.into_iter().map(lane).collect()
}

pub(super) fn has_prefix(key: &LaneKey, prefix: &str) -> bool {
    match key {
        LaneKey::Range(key, _) => prefix.is_empty() || escape_bytes(key).starts_with(prefix),
        LaneKey::None => prefix.is_empty(),
    }
}

/// The operations of the branch that were called up to a moment, the latest first, as far back as they are searched.
pub(super) fn recent_operations(
    session: &Session,
    time: SimTime,
) -> impl Iterator<Item = &Operation> {
    let end = count_invoked_until(session, time);
    let indexes = (end.saturating_sub(MAX_OPERATIONS_SCANNED)..end).rev();
    indexes.filter_map(|index| session.branch_operations().get(index))
}

fn count_invoked_until(session: &Session, time: SimTime) -> usize {
    let operations = session.branch_operations();
    let (mut low, mut high) = (0, operations.len());
    while low < high {
        let middle = low + (high - low) / 2;
        match operations.get(middle) {
            Some(operation) if operation.called <= time => low = middle + 1,
            _ => high = middle,
        }
    }
    low
}

impl Lane {
    /// Puts the operations into rows in which no bar covers another, and returns the number of rows. Only the open end
    /// of a bar is covered by the next one.
    pub fn assign_rows(&mut self, plot: &Plot) -> usize {
        let mut ends: Vec<(f64, usize)> = Vec::new();
        for index in 0..self.operations.len() {
            let operation = &self.operations[index].operation;
            let left = plot.x_within(operation.called);
            let right = match &operation.returned {
                Some((at, _)) => plot.x_within(*at).max(left + 3.0),
                None => plot.width,
            };
            let free = ends
                .iter()
                .position(|(end, _)| end + MIN_BAR_GAP_PX <= left);
            let row = free.unwrap_or(ends.len().min(MAX_ROWS - 1));
            if let Some((end, before)) = ends.get_mut(row) {
                self.operations[*before].next_bar_x = left - MIN_BAR_GAP_PX;
                (*end, *before) = (right, index);
            } else {
                ends.push((right, index));
            }
            self.operations[index].row = row;
        }
        ends.len()
    }
}
