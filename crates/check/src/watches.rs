//! Whole watches: a watch reports every change of its keys once, in order, with all changes of a
//! revision together, even if it has to begin again at another member.
//!
//! Two things are compared with the past of the keys ([`Past`]): the messages of each stream as the
//! client accepts them, and what the client's program reports of them. A program that opens a
//! stream again asks the same question, so the state of a watch goes on from stream to stream.

use super::past::{Change, Past, Print};
use super::report::{Moment, Report};
use super::spec::Span;
use bytes::Bytes;
use quorum_cluster::{
    CallResponse, CallResponseBody, Observation, OperationId, ProcessId, Property, RpcId,
    WatchRequest, WatchResponse,
};
use quorum_kv::{Event, EventType};
use std::sync::Arc;

/// All watches that are under way.
#[derive(Clone, Debug, Default)]
pub(super) struct Watches {
    list: Vec<Watch>,
    /// The messages that programs have accepted in this step, and still have to report.
    taken: Vec<(ProcessId, Arc<CallResponse>)>,
}

#[derive(Clone, Debug)]
struct Watch {
    question: RpcId,
    request: Arc<WatchRequest>,
    span: Span,
    /// Whether its program reports what it receives.
    told: bool,
    /// The first revision that was not received yet; `None` before the watch is set up.
    next: Option<u64>,
    /// When that was last found out.
    heard: Moment,
    /// Its present stream, and the number of messages that have come on it.
    stream: Option<(OperationId, u64)>,
}

impl Watches {
    /// Called when a stream begins.
    pub fn called(
        &mut self,
        report: &Report,
        operation: OperationId,
        question: RpcId,
        request: &WatchRequest,
        told: bool,
    ) {
        let stream = Some((operation, 0));
        let known = |watch: &&mut Watch| watch.question == question;
        if let Some(watch) = self.list.iter_mut().find(known) {
            watch.stream = stream;
            return;
        }
        self.list.push(Watch {
            question,
            span: Span::range(&request.key, &request.range_end),
            request: Arc::new(request.clone()),
            told,
            next: None,
            heard: report.now(),
            stream,
        });
    }

    /// Called when a stream ends. Its watch may go on with another one.
    pub fn returned(
        &mut self,
        report: &mut Report,
        past: &Past,
        operation: OperationId,
        answer: Option<&Arc<CallResponse>>,
    ) {
        let Some(place) = self.listening(operation) else {
            return;
        };
        if let Some(answer) = answer
            && let CallResponseBody::Watch(part) = &answer.body
        {
            self.list[place].ends(report, past, operation, part);
        }
        self.list[place].stream = None;
    }

    /// Called when a program ends, and its watches with it.
    pub fn ended(&mut self, run: ProcessId) {
        self.list.retain(|watch| watch.question.run != run);
    }

    /// Called when a message of a stream reaches its client, which accepts it if it is the next
    /// one.
    pub fn arrived(
        &mut self,
        report: &mut Report,
        past: &Past,
        (operation, number): (OperationId, u64),
        answer: &Arc<CallResponse>,
    ) {
        let Some(place) = self.listening(operation) else {
            return;
        };
        let watch = &mut self.list[place];
        let (Some((_, parts)), CallResponseBody::Watch(part)) = (&mut watch.stream, &answer.body)
        else {
            return;
        };
        if number != *parts + 1 {
            return;
        }
        *parts = number;
        if part.created {
            let wanted = u64::try_from(watch.request.start_revision).unwrap_or(0);
            let from_now = answer.header.revision + 1;
            watch
                .next
                .get_or_insert(if wanted > 0 { wanted } else { from_now });
            watch.heard = report.now();
            return;
        }
        watch.takes(report, past, operation, part, answer.header.revision);
        if watch.told {
            self.taken.push((watch.question.run, answer.clone()));
        }
    }

    /// Checks what a program reports to its user.
    pub fn says(&mut self, report: &mut Report, run: ProcessId, answer: &CallResponse) {
        let CallResponseBody::Watch(part) = &answer.body else {
            return;
        };
        // The watch may be one of another cluster.
        let is_known = self.list.iter().any(|watch| watch.question.run == run);
        if part.canceled.is_some() || !is_known {
            return;
        }
        let of_run = |(other, _): &(ProcessId, Arc<CallResponse>)| *other == run;
        let place = self.taken.iter().position(of_run);
        let taken = place.map(|place| self.taken.remove(place).1);
        let same = taken.as_deref() == Some(answer);
        self.expect_said(report, run, same, &part.events);
    }

    /// Called at the end of a step: programs must have reported everything that they have accepted.
    pub fn end_step(&mut self, report: &mut Report) {
        if self.taken.is_empty() {
            return;
        }
        for (run, answer) in std::mem::take(&mut self.taken) {
            // The program may have ended in the same step.
            if let CallResponseBody::Watch(part) = &answer.body
                && self.list.iter().any(|watch| watch.question.run == run)
            {
                self.expect_said(report, run, false, &part.events);
            }
        }
    }

    /// The number of watches that are set up and have not received everything yet, of programs that
    /// still run.
    pub fn behind(&self, past: &Past) -> usize {
        let behind = self.list.iter().filter(|watch| {
            let next = watch.next.unwrap_or(u64::MAX);
            (next..=past.revision).any(|revision| watch.wanted(past, revision).next().is_some())
        });
        behind.count()
    }

    fn listening(&self, operation: OperationId) -> Option<usize> {
        let hears = |watch: &Watch| watch.stream.is_some_and(|(it, _)| it == operation);
        self.list.iter().position(hears)
    }

    fn expect_said(&self, report: &mut Report, run: ProcessId, same: bool, events: &[Event]) {
        let of_run = |watch: &&Watch| watch.question.run == run;
        report.expect(Property::WholeWatches, same, || {
            let watch = self.list.iter().find(of_run);
            let (operation, next, heard) = watch.map_or_else(Default::default, |watch| {
                let operation = watch.stream.map(|(operation, _)| operation);
                (operation.unwrap_or_default(), watch.next, watch.heard)
            });
            let revision = |event: &Event| event.kv.mod_revision.0;
            let knows = Observation::Knows {
                operation,
                before: next.unwrap_or_default(),
            };
            let told = Observation::Told {
                operation,
                revision: events.first().map_or(0, revision),
                keys: events.iter().map(|event| event.kv.key.clone()).collect(),
            };
            (heard.saw(knows), told)
        });
    }
}

impl Watch {
    /// The changes of a revision that the watch asks for.
    fn wanted<'a>(&'a self, past: &'a Past, revision: u64) -> impl Iterator<Item = &'a Change> {
        let list = past
            .changes(revision)
            .map_or(&[][..], |changes| &changes.list);
        list.iter().filter(|change| {
            let unwanted = match change.now {
                Some(_) => self.request.no_put,
                None => self.request.no_delete,
            };
            !unwanted && self.span.contains(&change.key)
        })
    }

    /// Checks a message: events, or none, which says that there are none up to the store's
    /// revision.
    fn takes(
        &mut self,
        report: &mut Report,
        past: &Past,
        operation: OperationId,
        part: &WatchResponse,
        revision: u64,
    ) {
        let (Some(next), false) = (self.next, past.blind) else {
            return;
        };
        let last = part.events.last().map(|event| event.kv.mod_revision.0);
        let up_to = last.unwrap_or(revision);
        let mut told = part.events.iter().peekable();
        let mut wrong = None;
        // Events from before, or of a revision that does not exist yet, match none of these
        // changes.
        for revision in next..=up_to.min(past.revision) {
            for change in self.wanted(past, revision) {
                if told
                    .next_if(|event| self.tells(past, event, revision, change))
                    .is_none()
                {
                    wrong = wrong.or(Some(revision));
                }
            }
            if wrong.is_some() {
                break;
            }
        }
        if let Some(event) = told.peek() {
            wrong = wrong.or(Some(event.kv.mod_revision.0));
        }
        let whole = wrong.is_none() && up_to <= past.revision;
        let heard = self.heard;
        report.expect(Property::WholeWatches, whole, || {
            let revision = wrong.unwrap_or(up_to);
            let of = |event: &&Event| event.kv.mod_revision.0 == revision;
            let keys = part
                .events
                .iter()
                .filter(of)
                .map(|event| event.kv.key.clone());
            let claim = Observation::Told {
                operation,
                revision,
                keys: keys.collect(),
            };
            match past.changes(revision) {
                Some(changes) if revision >= next => {
                    let keys = self.wanted(past, revision).map(|change| change.key.clone());
                    let keys: Vec<Bytes> = keys.collect();
                    (
                        changes.seen.saw(Observation::Changed { revision, keys }),
                        claim,
                    )
                }
                _ => {
                    let before = next;
                    (heard.saw(Observation::Knows { operation, before }), claim)
                }
            }
        });
        self.next = Some(next.max(up_to + 1));
        self.heard = report.now();
    }

    /// Returns whether an event describes a change correctly.
    fn tells(&self, past: &Past, event: &Event, revision: u64, change: &Change) -> bool {
        let kind = match event.kind {
            EventType::Put => Some(Print::of_told(&event.kv)),
            EventType::Delete => None,
        };
        let same =
            event.kv.key == change.key && event.kv.mod_revision.0 == revision && kind == change.now;
        let before = past.change_of(&change.key, change.before);
        let before = before.and_then(|before| before.now);
        let told = event.prev_kv.as_ref().map(Print::of_told);
        same && match (self.request.prev_kv, told) {
            (true, None) => before.is_none() || revision <= past.compacted,
            (true, told) => told == before,
            (false, told) => told.is_none(),
        }
    }

    /// Checks the end of a stream. If the member says that what the watch asks for is compacted, it
    /// must be.
    fn ends(
        &mut self,
        report: &mut Report,
        past: &Past,
        operation: OperationId,
        part: &WatchResponse,
    ) {
        let forgotten = part.compact_revision;
        if forgotten == 0 || past.blind {
            return;
        }
        let wanted = u64::try_from(self.request.start_revision).unwrap_or(0);
        let next = self.next.unwrap_or(wanted);
        let true_words = next < forgotten && forgotten <= past.compacted;
        let heard = self.heard;
        report.expect(Property::WholeWatches, true_words, || {
            let before = next;
            let told = Observation::Told {
                operation,
                revision: forgotten,
                keys: Vec::new(),
            };
            (heard.saw(Observation::Knows { operation, before }), told)
        });
    }
}

#[cfg(test)]
mod tests;
