//! Linearizability of what clients ask and are told, checked while the run goes on.
//!
//! Every operation of a client enters a history: its call, and then its answer, or that its outcome
//! is unknown. Operations on keys that must be judged together are one [`KeyGroup`]; a transaction or a
//! range joins the groups of its keys for good. Each answer is checked when it comes: is there still
//! an order of the operations in which all answers are right?
//!
//! Serializable reads, reads of the past and requests that are not about keys are left out.

mod translate;

use super::linear::{CheckError, Fate, KeyGroup, Partition};
use super::report::{Moment, Report};
use super::spec::Input;
use quorum_cluster::{Call, Observation, OperationId, Property};
use quorum_kv::Response;
use quorum_sim::SmallMap;
use std::collections::VecDeque;
use std::sync::Arc;
pub(super) use translate::{input_of, is_by_key, is_plain, reply_of};

/// The number of answers whose times are kept, as evidence.
const RECENT: usize = 64;

/// The most operations of an order that are shown.
const SHOWN: usize = 6;

/// The histories of all keys.
#[derive(Clone, Debug, Default)]
pub(super) struct Histories {
    partition: Partition,
    groups: Vec<Arc<KeyGroup>>,
    /// The group that each group was merged into; its own index if it was not.
    moved: Vec<usize>,
    /// For each operation that waits for an answer: its group, and what was asked.
    open: SmallMap<OperationId, (usize, Arc<Call>)>,
    /// The number of calls and returns so far, which serves as a clock.
    time: u64,
    recent: VecDeque<(u64, Moment)>,
    /// The number of groups of keys for which it takes too long to decide whether their history is linearizable.
    pub undecided: u64,
    /// Whether the log says which operations have taken place. Then [`Histories::took_place`] is called for all of them.
    pub by_log: bool,
}

impl Histories {
    /// Called when the log shows the outcome of an operation.
    pub fn took_place(&mut self, operation: OperationId, fate: Fate) {
        let wonders = |group: &Arc<KeyGroup>| group.wonders(operation.0);
        let group = match self.open.get(&operation) {
            Some((group, _)) => Some(*group),
            None => self.groups.iter().position(wonders),
        };
        if let Some(group) = group {
            self.group(group).took_place(operation.0, fate);
        }
    }

    /// Called when a client sends a request that has a place in the order of all operations.
    pub fn called(&mut self, report: &mut Report, operation: OperationId, call: &Arc<Call>) {
        let Call::Store(request) = &**call else {
            return;
        };
        let Some(input) = input_of(request) else {
            return;
        };
        // Most writes are to keys that are known.
        let known = match &input {
            Input::Put { key, .. } => self.partition.part_with(key),
            _ => None,
        };
        let group = known.unwrap_or_else(|| self.group_of(report, &input.spans()));
        self.time += 1;
        Arc::make_mut(&mut self.groups[group]).called(operation.0, input, self.time);
        self.open.get_or_insert(operation, (group, call.clone()));
    }

    /// Called when a client gets an answer.
    pub fn answered(&mut self, report: &mut Report, operation: OperationId, response: &Response) {
        let Some((group, call)) = self.open.remove(&operation) else {
            return;
        };
        let Call::Store(request) = &*call else {
            return;
        };
        let reply = reply_of(request, response);
        self.time += 1;
        let time = self.time;
        let found = self.group(group).answered(operation.0, reply, time);
        self.tell(report, operation, found);
        if self.recent.len() == RECENT {
            self.recent.pop_front();
        }
        self.recent.push_back((operation.0, report.now()));
    }

    /// Called when an operation has ended without an answer. `never` says that it certainly does
    /// nothing.
    pub fn failed(&mut self, report: &mut Report, operation: OperationId, never: bool) {
        if let Some((group, _)) = self.open.remove(&operation) {
            let found = self.group(group).failed(operation.0, never);
            self.tell(report, operation, found);
        }
    }

    fn group(&mut self, mut group: usize) -> &mut KeyGroup {
        while self.moved[group] != group {
            group = self.moved[group];
        }
        Arc::make_mut(&mut self.groups[group])
    }

    /// The group that these keys belong to. If there were several, they are merged.
    fn group_of(&mut self, report: &mut Report, spans: &[super::spec::Span]) -> usize {
        let fresh = self.groups.len();
        let mut merged = Vec::new();
        let group = self
            .partition
            .claim(spans, fresh, |_, gone| merged.push(gone));
        if group == fresh {
            self.groups.push(KeyGroup::new(self.by_log).into());
            self.moved.push(group);
        }
        for gone in merged {
            let other = std::mem::take(&mut self.groups[gone]);
            // (What is left in its place is empty, and not used any more.)
            self.moved[gone] = group;
            let found = self.group(group).absorb(&other);
            self.tell(report, OperationId(0), found);
        }
        group
    }

    /// Reports the result of a check after an operation has ended.
    fn tell(&mut self, report: &mut Report, operation: OperationId, found: Result<(), CheckError>) {
        match found {
            Err(CheckError::Undecided) => self.undecided += 1,
            Ok(()) => report.expect(Property::Linearizability, true, || unreachable!("it holds")),
            Err(CheckError::Contradiction(found)) => {
                let (mut operations, mut longest) = (found.operations, found.longest);
                longest.drain(..longest.len().saturating_sub(SHOWN));
                if operations.is_empty() {
                    operations.push(operation.0);
                }
                let last = longest
                    .iter()
                    .chain(&operations)
                    .find_map(|id| self.moment_of(*id));
                let ids = |ids: Vec<u64>| ids.into_iter().map(OperationId).collect();
                report.expect(Property::Linearizability, false, || {
                    let ordered = Observation::Ordered {
                        operations: ids(longest),
                    };
                    let contradict = Observation::Contradict {
                        operations: ids(operations),
                    };
                    // Settled operations are in no order any more. But the last answer of all was
                    // in it.
                    let last = last.or_else(|| self.recent.back().map(|(_, moment)| *moment));
                    (last.unwrap_or_default().saw(ordered), contradict)
                });
            }
        }
    }

    fn moment_of(&self, operation: u64) -> Option<Moment> {
        let mut recent = self.recent.iter();
        let found = recent.find(|(id, _)| *id == operation);
        found.map(|(_, moment)| *moment)
    }
}

#[cfg(test)]
mod tests;
