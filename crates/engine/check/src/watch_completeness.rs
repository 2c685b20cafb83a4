//! Watch Completeness: a watch delivers every change to its keys exactly once and in order, even if it resumes on
//! another member. The changes of one revision are never split across responses.
//!
//! The responses that a client receives on a watch stream are compared with the [`KeyHistory`], and the client's
//! printed output is compared with those responses. A client that reconnects opens a new stream for the same RPC, so a
//! watch's state carries over from one stream to the next.

use super::key_history::{KeyChange, KeyHistory, RecordDigest};
use super::report::{Report, StepTime};
use super::spec::Span;
use bytes::Bytes;
use quorum_cluster::{
    CallResponse, CallResponseBody, Observation, OperationId, ProcessId, Property, RpcId,
    WatchRequest, WatchResponse,
};
use quorum_kv::{Event, EventType};
use std::sync::Arc;

/// Checks that each active watch delivers every change to its keys exactly once and in order (Watch Completeness).
#[derive(Clone, Debug, Default)]
pub(super) struct WatchChecker {
    active_watches: Vec<TrackedWatch>,
    /// The responses that `etcdctl watch` processes have received but not yet printed. A process must print a response
    /// in the same simulation step in which it arrives.
    unprinted_responses: Vec<(ProcessId, Arc<CallResponse>)>,
}

/// The request and progress of one watch. A client that reconnects continues the same watch on a new stream.
#[derive(Clone, Debug)]
struct TrackedWatch {
    rpc_id: RpcId,
    request: Arc<WatchRequest>,
    key_range: Span,
    /// Whether the client is `etcdctl watch`, which must print the watch responses that it receives.
    prints_events: bool,
    /// The lowest revision whose changes the watch hasn't received yet, or `None` until a member confirms the watch's
    /// creation.
    next_revision: Option<u64>,
    /// The step in which the watch last received a response, or was opened if it has received none.
    last_progress_at: StepTime,
    /// The watch's open stream, or `None` while the client is disconnected.
    current_stream: Option<WatchStream>,
}

/// An open stream on which a client receives watch responses.
#[derive(Clone, Copy, Debug)]
struct WatchStream {
    /// The client operation that opened the stream.
    operation: OperationId,
    /// The number of messages that the client has received in sequence on this stream. Duplicate and out-of-order
    /// messages don't count.
    received_count: u64,
}

impl WatchChecker {
    /// Starts tracking a new watch. A client that reconnects reuses its `rpc_id`, in which case the new stream is
    /// attached to the existing watch.
    pub(crate) fn on_stream_opened(
        &mut self,
        report: &Report,
        operation: OperationId,
        rpc_id: RpcId,
        request: &WatchRequest,
        prints_events: bool,
    ) {
        let stream = Some(WatchStream {
            operation,
            received_count: 0,
        });
        let known = |watch: &&mut TrackedWatch| watch.rpc_id == rpc_id;
        if let Some(watch) = self.active_watches.iter_mut().find(known) {
            watch.current_stream = stream;
            return;
        }
        self.active_watches.push(TrackedWatch {
            rpc_id,
            key_range: Span::range(&request.key, &request.range_end),
            request: Arc::new(request.clone()),
            prints_events,
            next_revision: None,
            last_progress_at: report.now(),
            current_stream: stream,
        });
    }

    /// Detaches a closed stream from its watch, which may resume on another stream. If the final `response` cancels the
    /// watch because of a compaction, checks that the watch needed a compacted revision.
    pub(crate) fn on_stream_closed(
        &mut self,
        report: &mut Report,
        history: &KeyHistory,
        operation: OperationId,
        response: Option<&Arc<CallResponse>>,
    ) {
        let Some(position) = self.find_by_stream(operation) else {
            return;
        };
        if let Some(response) = response
            && let CallResponseBody::Watch(watch_response) = &response.body
        {
            self.active_watches[position].check_compaction_cancel(
                report,
                history,
                operation,
                watch_response,
            );
        }
        self.active_watches[position].current_stream = None;
    }

    /// Stops tracking the watches of a client process that has exited.
    pub(crate) fn on_process_exit(&mut self, process: ProcessId) {
        self.active_watches
            .retain(|watch| watch.rpc_id.run != process);
    }

    /// Checks that a response delivered to a client contains the events that its watch should receive next.
    ///
    /// `number` is the response's sequence number on the stream. Duplicate and out-of-order responses are ignored,
    /// because the client ignores them too.
    pub(crate) fn on_stream_message(
        &mut self,
        report: &mut Report,
        history: &KeyHistory,
        operation: OperationId,
        number: u64,
        response: &Arc<CallResponse>,
    ) {
        let Some(position) = self.find_by_stream(operation) else {
            return;
        };
        let watch = &mut self.active_watches[position];
        let (Some(stream), CallResponseBody::Watch(watch_response)) =
            (&mut watch.current_stream, &response.body)
        else {
            return;
        };
        if number != stream.received_count + 1 {
            return;
        }
        stream.received_count = number;
        if watch_response.created {
            let start_revision = u64::try_from(watch.request.start_revision).unwrap_or(0);
            let from_now = response.header.revision + 1;
            watch.next_revision.get_or_insert(if start_revision > 0 {
                start_revision
            } else {
                from_now
            });
            watch.last_progress_at = report.now();
            return;
        }
        watch.check_response(
            report,
            history,
            operation,
            watch_response,
            response.header.revision,
        );
        if watch.prints_events {
            self.unprinted_responses
                .push((watch.rpc_id.run, response.clone()));
        }
    }

    /// Checks that `response`, which `process` has just printed, equals the oldest watch response that the process has
    /// received but not yet printed.
    pub(crate) fn check_printed_response(
        &mut self,
        report: &mut Report,
        process: ProcessId,
        response: &CallResponse,
    ) {
        let CallResponseBody::Watch(watch_response) = &response.body else {
            return;
        };
        // The watch may belong to another cluster.
        let is_known = self
            .active_watches
            .iter()
            .any(|watch| watch.rpc_id.run == process);
        if watch_response.canceled.is_some() || !is_known {
            return;
        }
        let is_of_process = |(other, _): &(ProcessId, Arc<CallResponse>)| *other == process;
        let position = self.unprinted_responses.iter().position(is_of_process);
        let received = position.map(|position| self.unprinted_responses.remove(position).1);
        let same = received.as_deref() == Some(response);
        self.report_output_check(report, process, same, &watch_response.events);
    }

    /// Reports a violation for each response that an `etcdctl watch` process received in this step but didn't print.
    pub(crate) fn report_unprinted_responses(&mut self, report: &mut Report) {
        if self.unprinted_responses.is_empty() {
            return;
        }
        for (process, response) in std::mem::take(&mut self.unprinted_responses) {
            // The process may have exited in the same step.
            if let CallResponseBody::Watch(watch_response) = &response.body
                && self
                    .active_watches
                    .iter()
                    .any(|watch| watch.rpc_id.run == process)
            {
                self.report_output_check(report, process, false, &watch_response.events);
            }
        }
    }

    /// Returns the number of watches that have yet to receive a change that `history` records for their keys. A watch
    /// counts only after a member has confirmed its creation.
    pub(crate) fn lagging_count(&self, history: &KeyHistory) -> usize {
        let behind = self.active_watches.iter().filter(|watch| {
            let next = watch.next_revision.unwrap_or(u64::MAX);
            (next..=history.current_revision)
                .any(|revision| watch.matching_changes(history, revision).next().is_some())
        });
        behind.count()
    }

    fn find_by_stream(&self, operation: OperationId) -> Option<usize> {
        let is_on_stream = |watch: &TrackedWatch| {
            watch
                .current_stream
                .is_some_and(|stream| stream.operation == operation)
        };
        self.active_watches.iter().position(is_on_stream)
    }

    /// Records one Watch Completeness check of the output of an `etcdctl watch` process.
    ///
    /// `same` says whether the process printed exactly the response that it received. If it didn't, this reports a
    /// violation that shows `events`, the events that were printed wrongly or not at all.
    fn report_output_check(
        &self,
        report: &mut Report,
        process: ProcessId,
        same: bool,
        events: &[Event],
    ) {
        let is_of_process = |watch: &&TrackedWatch| watch.rpc_id.run == process;
        report.check(Property::WholeWatches, same, || {
            let watch = self.active_watches.iter().find(is_of_process);
            let (operation, next, last_progress_at) =
                watch.map_or_else(Default::default, |watch| {
                    let operation = watch.current_stream.map(|stream| stream.operation);
                    (
                        operation.unwrap_or_default(),
                        watch.next_revision,
                        watch.last_progress_at,
                    )
                });
            let revision = |event: &Event| event.kv.mod_revision.0;
            let progress = Observation::Knows {
                operation,
                before: next.unwrap_or_default(),
            };
            let observation = Observation::Told {
                operation,
                revision: events.first().map_or(0, revision),
                keys: events.iter().map(|event| event.kv.key.clone()).collect(),
            };
            (last_progress_at.to_evidence(progress), observation)
        });
    }
}

impl TrackedWatch {
    /// Returns the changes in `revision` that match this watch's key range and filters.
    fn matching_changes<'a>(
        &'a self,
        history: &'a KeyHistory,
        revision: u64,
    ) -> impl Iterator<Item = &'a KeyChange> {
        let list = history
            .changes_at(revision)
            .map_or(&[][..], |changes| &changes.key_changes);
        list.iter().filter(|change| {
            let unwanted = match change.new_record {
                Some(_) => self.request.no_put,
                None => self.request.no_delete,
            };
            !unwanted && self.key_range.contains(&change.key)
        })
    }

    /// Checks that a response contains exactly the events that this watch should receive next, and moves
    /// `next_revision` past them.
    ///
    /// A response without events is a progress notification. It is correct only if the watch has already received all
    /// of its events up to `revision`, the revision in the response header.
    fn check_response(
        &mut self,
        report: &mut Report,
        history: &KeyHistory,
        operation: OperationId,
        watch_response: &WatchResponse,
        revision: u64,
    ) {
        let (Some(next), false) = (self.next_revision, history.is_incomplete) else {
            return;
        };
        let last = watch_response
            .events
            .last()
            .map(|event| event.kv.mod_revision.0);
        let up_to = last.unwrap_or(revision);
        let mut events = watch_response.events.iter().peekable();
        let mut mismatch = None;
        // An event from an earlier revision, or from one that doesn't exist yet, matches none of these changes and is
        // left over.
        for revision in next..=up_to.min(history.current_revision) {
            for change in self.matching_changes(history, revision) {
                if events
                    .next_if(|event| self.event_matches_change(history, event, revision, change))
                    .is_none()
                {
                    mismatch = mismatch.or(Some(revision));
                }
            }
            if mismatch.is_some() {
                break;
            }
        }
        if let Some(event) = events.peek() {
            mismatch = mismatch.or(Some(event.kv.mod_revision.0));
        }
        let is_complete = mismatch.is_none() && up_to <= history.current_revision;
        let last_progress_at = self.last_progress_at;
        report.check(Property::WholeWatches, is_complete, || {
            let revision = mismatch.unwrap_or(up_to);
            let is_at_revision = |event: &&Event| event.kv.mod_revision.0 == revision;
            let keys = watch_response
                .events
                .iter()
                .filter(is_at_revision)
                .map(|event| event.kv.key.clone());
            let observation = Observation::Told {
                operation,
                revision,
                keys: keys.collect(),
            };
            match history.changes_at(revision) {
                Some(changes) if revision >= next => {
                    let keys = self
                        .matching_changes(history, revision)
                        .map(|change| change.key.clone());
                    let keys: Vec<Bytes> = keys.collect();
                    (
                        changes
                            .observed_at
                            .to_evidence(Observation::Changed { revision, keys }),
                        observation,
                    )
                }
                _ => {
                    let before = next;
                    (
                        last_progress_at.to_evidence(Observation::Knows { operation, before }),
                        observation,
                    )
                }
            }
        });
        self.next_revision = Some(next.max(up_to + 1));
        self.last_progress_at = report.now();
    }

    /// Returns whether a watch event correctly describes `change`, including the previous key-value pair if the watch
    /// requested it.
    fn event_matches_change(
        &self,
        history: &KeyHistory,
        event: &Event,
        revision: u64,
        change: &KeyChange,
    ) -> bool {
        let new_record = match event.kind {
            EventType::Put => Some(RecordDigest::from_key_value(&event.kv)),
            EventType::Delete => None,
        };
        let same = event.kv.key == change.key
            && event.kv.mod_revision.0 == revision
            && new_record == change.new_record;
        let before = history.key_change_at(&change.key, change.prev_revision);
        let before = before.and_then(|before| before.new_record);
        let prev_record = event.prev_kv.as_ref().map(RecordDigest::from_key_value);
        same && match (self.request.prev_kv, prev_record) {
            (true, None) => before.is_none() || revision <= history.compact_revision,
            (true, prev_record) => prev_record == before,
            (false, prev_record) => prev_record.is_none(),
        }
    }

    /// Checks that a watch cancelled because of compaction really needed a compacted revision.
    fn check_compaction_cancel(
        &mut self,
        report: &mut Report,
        history: &KeyHistory,
        operation: OperationId,
        watch_response: &WatchResponse,
    ) {
        let compact_revision = watch_response.compact_revision;
        if compact_revision == 0 || history.is_incomplete {
            return;
        }
        let start_revision = u64::try_from(self.request.start_revision).unwrap_or(0);
        let next = self.next_revision.unwrap_or(start_revision);
        let is_justified = next < compact_revision && compact_revision <= history.compact_revision;
        let last_progress_at = self.last_progress_at;
        report.check(Property::WholeWatches, is_justified, || {
            let before = next;
            let observation = Observation::Told {
                operation,
                revision: compact_revision,
                keys: Vec::new(),
            };
            (
                last_progress_at.to_evidence(Observation::Knows { operation, before }),
                observation,
            )
        });
    }
}

#[cfg(test)]
mod tests;
