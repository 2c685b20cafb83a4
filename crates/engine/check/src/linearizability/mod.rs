//! Linearizability of client operations, checked incrementally during a run.
//!
//! Each operation adds its call to a history, followed by its response or its failure. The history is partitioned into
//! groups of keys, each with its own [`KeyGroupHistory`]. A transaction or range request permanently merges the groups
//! of its keys. As responses arrive, the group checks that its history still has a valid linearization.
//!
//! Serializable reads, reads of past revisions and requests that don't access keys are excluded.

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

/// The number of recent responses for which the checker remembers the simulation step and time of arrival. A violation
/// report uses these to say when its operations returned.
const MAX_RECENT_RESPONSES: usize = 64;

/// The maximum number of operations that a violation report shows as context, besides the conflicting operations. The
/// context is the end of the longest sequence that the search managed to linearize.
const MAX_CONTEXT_OPERATIONS_IN_REPORT: usize = 6;

/// Checks the linearizability of client operations, keeping one history per independent group of keys.
#[derive(Clone, Debug, Default)]
pub(super) struct LinearizabilityChecker {
    key_partition: KeyPartition,
    key_groups: Vec<Arc<KeyGroupHistory>>,
    /// For each key group, the index of the group it was merged into, or its own index if it wasn't merged.
    merged_into: Vec<usize>,
    pending_calls: SmallMap<OperationId, PendingCall>,
    /// The number of calls and returns so far, used to timestamp them.
    logical_clock: u64,
    recent_responses: VecDeque<(u64, StepTime)>,
    /// The number of key groups whose check was abandoned because it exceeded the search budget.
    pub undecided_groups: u64,
    /// Whether new key groups use the Raft log to decide which operations without a response took effect. If set,
    /// [`LinearizabilityChecker::on_log_outcome`] must be called for every applied operation.
    pub use_log_hints: bool,
}

/// A client's call that is waiting for its response.
#[derive(Clone, Debug)]
struct PendingCall {
    /// The index in `LinearizabilityChecker::key_groups` of the history that the call was added to. That history may
    /// since have been merged into another.
    group: usize,
    client_request: Arc<Call>,
}

impl LinearizabilityChecker {
    /// Records whether applying the Raft log entry of `operation` changed any key. This helps to check the operation if
    /// the client gets no response.
    pub(crate) fn on_log_outcome(&mut self, operation: OperationId, outcome: LogOutcome) {
        let is_indeterminate = |group: &Arc<KeyGroupHistory>| group.is_indeterminate(operation.0);
        let group = match self.pending_calls.get(&operation) {
            Some(pending) => Some(pending.group),
            None => self.key_groups.iter().position(is_indeterminate),
        };
        if let Some(group) = group {
            self.resolve_group_mut(group)
                .on_log_outcome(operation.0, outcome);
        }
    }

    /// Adds a client's call to the history of the keys that it accesses. Ignores serializable reads, reads of past
    /// revisions and requests that don't access keys.
    pub(crate) fn on_invoke(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        call: &Arc<Call>,
    ) {
        let Call::Store(request) = &**call else {
            return;
        };
        let Some(input) = request_to_input(request) else {
            return;
        };
        // Fast path: most puts are to a key that already has a group.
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
        self.pending_calls.get_or_insert(
            operation,
            PendingCall {
                group,
                client_request: call.clone(),
            },
        );
    }

    /// Adds a response to the history of the keys that `operation` accessed, and checks that the history is still
    /// linearizable.
    pub(crate) fn on_response(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        response: &Response,
    ) {
        let Some(PendingCall {
            group,
            client_request: call,
        }) = self.pending_calls.remove(&operation)
        else {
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

    /// Records that an operation ended without a response, and checks the history of the keys that it accessed.
    ///
    /// `definite_failure` means that the operation didn't take effect and never will.
    pub(crate) fn on_failure(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        definite_failure: bool,
    ) {
        if let Some(PendingCall { group, .. }) = self.pending_calls.remove(&operation) {
            let result = self
                .resolve_group_mut(group)
                .on_failure(operation.0, definite_failure);
            self.report_result(report, operation, result);
        }
    }

    /// Returns the history of key group `group`, following any merges.
    fn resolve_group_mut(&mut self, mut group: usize) -> &mut KeyGroupHistory {
        while self.merged_into[group] != group {
            group = self.merged_into[group];
        }
        Arc::make_mut(&mut self.key_groups[group])
    }

    /// Returns the index of the key group that covers `spans`, creating a group or merging several as needed.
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
            // The absorbed group's slot keeps an empty history that is never used.
            self.merged_into[absorbed] = group;
            let result = self.resolve_group_mut(group).merge(&other);
            self.report_result(report, OperationId(0), result);
        }
        group
    }

    /// Records the result of checking one group of keys for linearizability: it passed, it has a violation, or the
    /// search exceeded its budget.
    fn report_result(
        &mut self,
        report: &mut Report,
        operation: OperationId,
        result: Result<(), CheckError>,
    ) {
        match result {
            Err(CheckError::Undecided) => self.undecided_groups += 1,
            Ok(()) => report.check(Property::Linearizability, true, || {
                unreachable!("a passed check needs no evidence")
            }),
            Err(CheckError::Contradiction(result)) => {
                let (mut operations, mut longest) = (result.operations, result.longest);
                longest.drain(
                    ..longest
                        .len()
                        .saturating_sub(MAX_CONTEXT_OPERATIONS_IN_REPORT),
                );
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
                    // If none of these operations has a recorded time (the checked prefix is discarded), use the latest
                    // response, which was still linearizable.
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
