//! Linearizability of what clients ask and are told, checked while the run goes on.
//!
//! Every operation of a client enters a history: its call, and then its answer, or that its outcome
//! is unknown. Operations on keys that must be judged together are one [`KeyGroupHistory`]; a transaction or a
//! range joins the groups of its keys for good. Each answer is checked when it comes: is there still
//! an order of the operations in which all answers are right?
//!
//! Serializable reads, reads of the past and requests that are not about keys are left out.

mod to_spec;

use super::linear::{CheckError, KeyGroupHistory, KeyPartition, LogOutcome};
use super::report::{Report, StepTime};
use super::spec::Input;
use quorum_cluster::{Call, Observation, OperationId, Property};
use quorum_kv::Response;
use quorum_sim::SmallMap;
use std::collections::VecDeque;
use std::sync::Arc;
pub(super) use to_spec::{
    is_sorted_by_key, is_unfiltered_range, request_to_input, response_to_reply,
};

/// The number of answers whose times are kept, as evidence.
const MAX_RECENT_RESPONSES: usize = 64;

/// The most operations of an order that are shown.
const MAX_REPORTED_OPERATIONS: usize = 6;

/// The histories of all keys.
#[derive(Clone, Debug, Default)]
pub(super) struct LinearizabilityChecker {
    key_partition: KeyPartition,
    key_groups: Vec<Arc<KeyGroupHistory>>,
    /// The group that each group was merged into; its own index if it was not.
    merged_into: Vec<usize>,
    /// For each operation that waits for an answer: its group, and what was asked.
    pending_calls: SmallMap<OperationId, (usize, Arc<Call>)>,
    /// The number of calls and returns so far, which serves as a clock.
    logical_clock: u64,
    recent_responses: VecDeque<(u64, StepTime)>,
    /// The number of groups of keys for which it takes too long to decide whether their history is linearizable.
    pub undecided_groups: u64,
    /// Whether the log says which operations have taken place. Then [`LinearizabilityChecker::on_log_outcome`] is called for all of them.
    pub use_log_hints: bool,
}

impl LinearizabilityChecker {
    /// Called when the log shows the outcome of an operation.
    pub fn on_log_outcome(&mut self, operation: OperationId, outcome: LogOutcome) {
        let is_indeterminate = |group: &Arc<KeyGroupHistory>| group.is_indeterminate(operation.0);
        let group = match self.pending_calls.get(&operation) {
            Some((group, _)) => Some(*group),
            None => self.key_groups.iter().position(is_indeterminate),
        };
        if let Some(group) = group {
            self.resolve_group_mut(group)
                .on_log_outcome(operation.0, outcome);
        }
    }

    /// Called when a client sends a request that has a place in the order of all operations.
    pub fn on_invoke(&mut self, report: &mut Report, operation: OperationId, call: &Arc<Call>) {
        let Call::Store(request) = &**call else {
            return;
        };
        let Some(input) = request_to_input(request) else {
            return;
        };
        // Most writes are to keys that are known.
        let known = match &input {
            Input::Put { key, .. } => self.key_partition.group_of(key),
            _ => None,
        };
        let group = known.unwrap_or_else(|| self.find_or_merge_group(report, &input.spans()));
        self.logical_clock += 1;
        Arc::make_mut(&mut self.key_groups[group]).on_invoke(
            operation.0,
            input,
            self.logical_clock,
        );
        self.pending_calls
            .get_or_insert(operation, (group, call.clone()));
    }

    /// Called when a client gets an answer.
    pub fn on_response(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        response: &Response,
    ) {
        let Some((group, call)) = self.pending_calls.remove(&operation) else {
            return;
        };
        let Call::Store(request) = &*call else {
            return;
        };
        let reply = response_to_reply(request, response);
        self.logical_clock += 1;
        let time = self.logical_clock;
        let result = self
            .resolve_group_mut(group)
            .on_response(operation.0, reply, time);
        self.report_result(report, operation, result);
        if self.recent_responses.len() == MAX_RECENT_RESPONSES {
            self.recent_responses.pop_front();
        }
        self.recent_responses.push_back((operation.0, report.now()));
    }

    /// Called when an operation has ended without an answer. `never` says that it certainly does
    /// nothing.
    pub fn on_failure(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        definite_failure: bool,
    ) {
        if let Some((group, _)) = self.pending_calls.remove(&operation) {
            let result = self
                .resolve_group_mut(group)
                .on_failure(operation.0, definite_failure);
            self.report_result(report, operation, result);
        }
    }

    fn resolve_group_mut(&mut self, mut group: usize) -> &mut KeyGroupHistory {
        while self.merged_into[group] != group {
            group = self.merged_into[group];
        }
        Arc::make_mut(&mut self.key_groups[group])
    }

    /// The group that these keys belong to. If there were several, they are merged.
    fn find_or_merge_group(&mut self, report: &mut Report, spans: &[super::spec::Span]) -> usize {
        let new_group = self.key_groups.len();
        let mut merged = Vec::new();
        let group = self
            .key_partition
            .assign_group(spans, new_group, |_, absorbed| merged.push(absorbed));
        if group == new_group {
            self.key_groups
                .push(KeyGroupHistory::new(self.use_log_hints).into());
            self.merged_into.push(group);
        }
        for absorbed in merged {
            let other = std::mem::take(&mut self.key_groups[absorbed]);
            // (What is left in its place is empty, and not used any more.)
            self.merged_into[absorbed] = group;
            let result = self.resolve_group_mut(group).merge(&other);
            self.report_result(report, OperationId(0), result);
        }
        group
    }

    /// Reports the result of a check after an operation has ended.
    fn report_result(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        result: Result<(), CheckError>,
    ) {
        match result {
            Err(CheckError::Undecided) => self.undecided_groups += 1,
            Ok(()) => report.check(Property::Linearizability, true, || unreachable!("it holds")),
            Err(CheckError::Contradiction(result)) => {
                let (mut operations, mut longest) = (result.operations, result.longest);
                longest.drain(..longest.len().saturating_sub(MAX_REPORTED_OPERATIONS));
                if operations.is_empty() {
                    operations.push(operation.0);
                }
                let last = longest
                    .iter()
                    .chain(&operations)
                    .find_map(|id| self.response_time(*id));
                let ids = |ids: Vec<u64>| ids.into_iter().map(OperationId).collect();
                report.check(Property::Linearizability, false, || {
                    let ordered = Observation::Ordered {
                        operations: ids(longest),
                    };
                    let contradict = Observation::Contradict {
                        operations: ids(operations),
                    };
                    // Settled operations are in no order any more. But the last answer of all was
                    // in it.
                    let last = last.or_else(|| {
                        self.recent_responses
                            .back()
                            .map(|(_, observed_at)| *observed_at)
                    });
                    (last.unwrap_or_default().to_evidence(ordered), contradict)
                });
            }
        }
    }

    fn response_time(&self, operation: u64) -> Option<StepTime> {
        let mut recent = self.recent_responses.iter();
        let found = recent.find(|(id, _)| *id == operation);
        found.map(|(_, observed_at)| *observed_at)
    }
}

#[cfg(test)]
mod tests;
