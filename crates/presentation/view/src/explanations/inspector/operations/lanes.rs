//! Layout of the operation chart: assigns client operations to lanes, one per key, and to rows within a lane.

use super::OperationChartOptions;
use crate::diagrams::sequence::Plot;
use crate::explanations::inspector::keys::escape_bytes;
use bytes::Bytes;
use quorum_cluster::{Call, Operation, Outcome};
use quorum_kv::{Request, RequestOp, TxnRequest};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeMap;

/// The maximum number of operations drawn. The latest visible ones are preferred.
const MAX_OPERATIONS_DRAWN: usize = 400;
/// The maximum number of client operations examined, latest first, when choosing the ones to draw.
const MAX_OPERATIONS_SCANNED: usize = 20_000;
/// The maximum number of old indeterminate writes to draw. These writes failed before the visible time range, but may
/// still take effect within it.
const MAX_OLD_INDETERMINATE_WRITES: usize = 6;
/// The maximum number of rows per lane.
const MAX_ROWS: usize = 12;
const MIN_BAR_GAP_PX: f64 = 1.5;

/// The key or key range that a lane of the operation chart shows, or `None` for operations without a key.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum LaneKey {
    /// The `key` and `range_end` of an etcd request.
    Range(Bytes, Bytes),
    None,
}

/// A horizontal band of the operation chart, with the operations on one key or key range.
pub(super) struct KeyLane {
    pub key: LaneKey,
    pub bars: Vec<OperationBar>,
    /// The y coordinate of the top edge, in pixels.
    pub y: f64,
}

/// A client operation and its row within a lane.
pub(super) struct OperationBar {
    pub operation: Operation,
    pub row: usize,
    /// The limit for this bar's right edge, in pixels: just left of the next bar in the same row.
    pub next_bar_x: f64,
}

/// Returns whether the operation is a write that failed but may still have taken effect.
pub(super) fn is_indeterminate(operation: &Operation) -> bool {
    matches!(&operation.returned, Some((_, Outcome::Failed(error))) if !error.is_definite_failure())
        && operation.call.is_write()
}

/// Returns the distinct keys and key ranges that a call accesses, or just `LaneKey::None` if it accesses none.
pub(super) fn accessed_keys(call: &Call) -> Vec<LaneKey> {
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

/// Returns whether two calls name the same key or the same key range.
pub fn have_common_key(a: &Call, b: &Call) -> bool {
    let keys = accessed_keys(a);
    accessed_keys(b).iter().any(|key| keys.contains(key))
}

fn visit_txn_keys(txn: &TxnRequest, add: &mut dyn FnMut(&Bytes, &Bytes)) {
    for compare in &txn.compare {
        add(&compare.key, &compare.range_end);
    }
    for op in txn.success.iter().chain(&txn.failure) {
        match op {
            RequestOp::Range(req) => add(&req.key, &req.range_end),
            RequestOp::Put(req) => add(&req.key, &Bytes::new()),
            RequestOp::DeleteRange(req) => add(&req.key, &req.range_end),
            RequestOp::Txn(req) => visit_txn_keys(req, add),
        }
    }
}

/// Groups the client operations in the visible time range into lanes, one per key or key range. Keeps at most
/// `MAX_OPERATIONS_DRAWN` operations, and increments `left_out` for each further one.
pub(super) fn build_lanes(
    session: &Session,
    options: &OperationChartOptions,
    plot: &Plot,
    omitted: &mut usize,
) -> Vec<KeyLane> {
    let mut lanes: BTreeMap<LaneKey, Vec<OperationBar>> = BTreeMap::new();
    let (mut drawn, mut open) = (0, 0);
    for operation in recent_operations(session, plot.window.to()) {
        let ended = operation.returned.as_ref().map(|(at, _)| *at);
        let early = ended.is_some_and(|at| at < plot.window.start());
        if early && !(is_indeterminate(operation) && open < MAX_OLD_INDETERMINATE_WRITES) {
            continue;
        }
        let mut keys = accessed_keys(&operation.call);
        keys.retain(|key| has_prefix(key, &options.prefix));
        if keys.is_empty() {
            continue;
        }
        open += usize::from(early);
        if drawn == MAX_OPERATIONS_DRAWN {
            *omitted += 1;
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
    let lane = |(key, latest_first): (LaneKey, Vec<OperationBar>)| KeyLane {
        key,
        bars: latest_first.into_iter().rev().collect(),
        y: 0.0,
    };
    lanes.into_iter().map(lane).collect()
}

/// Returns whether a call accesses a key that starts with `prefix`.
pub(crate) fn touches_prefix(call: &Call, prefix: &str) -> bool {
    accessed_keys(call)
        .iter()
        .any(|key| has_prefix(key, prefix))
}

fn has_prefix(key: &LaneKey, prefix: &str) -> bool {
    match key {
        LaneKey::Range(key, _) => prefix.is_empty() || escape_bytes(key).starts_with(prefix),
        LaneKey::None => prefix.is_empty(),
    }
}

/// Returns the client operations invoked at or before `time`, latest first, up to `MAX_OPERATIONS_SCANNED` of them.
pub(crate) fn recent_operations(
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

impl KeyLane {
    /// Assigns the lane's operations to rows so that their bars don't overlap, and returns the number of rows. The
    /// open-ended bar of a write with an unknown outcome reserves space only up to the time of the error response.
    pub(crate) fn assign_rows(&mut self, plot: &Plot) -> usize {
        let mut ends: Vec<(f64, usize)> = Vec::new();
        for index in 0..self.bars.len() {
            let operation = &self.bars[index].operation;
            let left = plot.clamped_x(operation.called);
            let right = match &operation.returned {
                Some((at, _)) => plot.clamped_x(*at).max(left + 3.0),
                None => plot.width,
            };
            let is_free = |(end, _): &(f64, usize)| end + MIN_BAR_GAP_PX <= left;
            let free = ends.iter().position(is_free);
            let row = free.unwrap_or(ends.len().min(MAX_ROWS - 1));
            if let Some((end, before)) = ends.get_mut(row) {
                self.bars[*before].next_bar_x = left - MIN_BAR_GAP_PX;
                (*end, *before) = (right, index);
            } else {
                ends.push((right, index));
            }
            self.bars[index].row = row;
        }
        ends.len()
    }
}
