//! Sorts operations into lanes, one per key, and into rows within a lane.

use super::Wanted;
use crate::inspector::keys::legible;
use crate::sequence::Plot;
use bytes::Bytes;
use quorum_cluster::{Call, Operation, Outcome};
use quorum_kv::{Request, RequestOp, TxnRequest};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeMap;

/// The most operations that are drawn: the latest of those in sight.
const MOST_OPERATIONS: usize = 400;
/// How many operations are searched for those that are in sight but began earlier.
const LOOK_BACK: usize = 20_000;
/// How many operations without a known result are drawn, although their clients gave up before the time in sight.
const OPEN: usize = 6;
/// The most rows of a lane.
const ROWS: usize = 12;
/// The smallest distance between two bars of a row, in pixels.
const HAIR: f64 = 1.5;

/// What a lane is about: one key, a range of keys, or no key at all.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum LaneKey {
    /// The first key and the end of the range, as requests name them.
    Span(Bytes, Bytes),
    None,
}

/// The operations on a key.
pub(super) struct Lane {
    pub key: LaneKey,
    pub operations: Vec<Placed>,
    /// The upper edge, in pixels.
    pub y: f64,
}

/// An operation, and its row within the lane.
pub(super) struct Placed {
    pub operation: Operation,
    pub row: usize,
    /// Where the next bar of this row begins, in pixels.
    pub room: f64,
}

/// Whether nobody knows if a write was carried out.
pub(super) fn is_unknown(operation: &Operation) -> bool {
    match &operation.returned {
        Some((_, Outcome::Failed(error))) => {
            !error.is_definite_failure() && operation.call.is_write()
        }
        _ => false,
    }
}

/// The keys that a call is about, each once.
pub(super) fn keys_of(call: &Call) -> Vec<LaneKey> {
    let mut keys = Vec::new();
    let mut add = |key: &Bytes, end: &Bytes| {
        let key = LaneKey::Span(key.clone(), end.clone());
        if !keys.contains(&key) {
            keys.push(key);
        }
    };
    match call {
        Call::Store(Request::Range(it)) => add(&it.key, &it.range_end),
        Call::Store(Request::DeleteRange(it)) => add(&it.key, &it.range_end),
        Call::Store(Request::Put(it)) => add(&it.key, &Bytes::new()),
        Call::Store(Request::Txn(it)) => transaction(it, &mut add),
        Call::Watch(it) => add(&it.request.key, &it.request.range_end),
        _ => {}
    }
    if keys.is_empty() {
        keys.push(LaneKey::None);
    }
    keys
}

/// Whether two calls have a key in common.
pub fn share_keys(one: &Call, other: &Call) -> bool {
    let keys = keys_of(one);
    keys_of(other).iter().any(|key| keys.contains(key))
}

fn transaction(txn: &TxnRequest, add: &mut dyn FnMut(&Bytes, &Bytes)) {
    txn.compare
        .iter()
        .for_each(|compare| add(&compare.key, &compare.range_end));
    for op in txn.success.iter().chain(&txn.failure) {
        match op {
            RequestOp::Range(it) => add(&it.key, &it.range_end),
            RequestOp::Put(it) => add(&it.key, &Bytes::new()),
            RequestOp::DeleteRange(it) => add(&it.key, &it.range_end),
            RequestOp::Txn(it) => transaction(it, add),
        }
    }
}

/// The lanes with the operations that are at least partly in sight. `left_out` counts those that are too many.
pub(super) fn lanes_of(
    session: &Session,
    wanted: &Wanted,
    plot: &Plot,
    left_out: &mut usize,
) -> Vec<Lane> {
    let mut lanes: BTreeMap<LaneKey, Vec<Placed>> = BTreeMap::new();
    let (mut drawn, mut open) = (0, 0);
    for operation in latest(session, plot.view.to()) {
        let ended = operation.returned.as_ref().map(|(at, _)| *at);
        let early = ended.is_some_and(|at| at < plot.view.start());
        if early && !(is_unknown(operation) && open < OPEN) {
            continue;
        }
        let mut keys = keys_of(&operation.call);
        keys.retain(|key| fits(key, &wanted.prefix));
        if keys.is_empty() {
            continue;
        }
        open += usize::from(early);
        if drawn == MOST_OPERATIONS {
            *left_out += 1;
            continue;
        }
        drawn += 1;
        for key in keys {
            lanes.entry(key).or_default().push(Placed {
                operation: operation.clone(),
                row: 0,
                room: f64::MAX,
            });
        }
    }
    let lane = |(key, latest_first): (LaneKey, Vec<Placed>)| Lane {
        key,
        operations: latest_first.into_iter().rev().collect(),
        y: 0.0,
    };
    lanes.into_iter().map(lane).collect()
}

pub(super) fn fits(key: &LaneKey, prefix: &str) -> bool {
    match key {
        LaneKey::Span(key, _) => prefix.is_empty() || legible(key).starts_with(prefix),
        LaneKey::None => prefix.is_empty(),
    }
}

/// The operations of the branch that were called up to a moment, the latest first, as far back as they are searched.
pub(super) fn latest(session: &Session, time: SimTime) -> impl Iterator<Item = &Operation> {
    let end = count_until(session, time);
    let places = (end.saturating_sub(LOOK_BACK)..end).rev();
    places.filter_map(|place| session.branch_operations().get(place))
}

fn count_until(session: &Session, time: SimTime) -> usize {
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
    pub fn stack(&mut self, plot: &Plot) -> usize {
        let mut ends: Vec<(f64, usize)> = Vec::new();
        for place in 0..self.operations.len() {
            let operation = &self.operations[place].operation;
            let left = plot.x_within(operation.called);
            let right = match &operation.returned {
                Some((at, _)) => plot.x_within(*at).max(left + 3.0),
                None => plot.width,
            };
            let free = ends.iter().position(|(end, _)| end + HAIR <= left);
            let row = free.unwrap_or(ends.len().min(ROWS - 1));
            if let Some((end, before)) = ends.get_mut(row) {
                self.operations[*before].room = left - HAIR;
                (*end, *before) = (right, place);
            } else {
                ends.push((right, place));
            }
            self.operations[place].row = row;
        }
        ends.len()
    }
}
