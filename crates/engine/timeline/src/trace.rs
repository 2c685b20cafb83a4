//! A read-only view of a run's trace events.

use super::history::BranchHistory;
use quorum_cluster::TraceEvent;
use quorum_sim::SimTime;
use std::ops::Range;
use std::slice::Iter;

/// A slice-like view of a run's trace events up to some position, oldest first.
///
/// Only recent events are kept in memory. Older events are regenerated on demand by replaying part of the run.
#[derive(Clone, Copy, Debug)]
pub struct Trace<'a> {
    history: &'a BranchHistory,
    len: usize,
    /// The last events of this trace, if they are cached. Rewinding a session replays part of a
    /// [`Segment`](crate::segment::Segment), which produces these events. Without the cache, reading the end of the
    /// trace would replay that whole segment again.
    partial_segment: Option<SegmentPrefix<'a>>,
}

/// The trace events from the start of a [`Segment`](crate::segment::Segment) up to the position to which the session
/// was rewound.
#[derive(Clone, Copy, Debug)]
pub(super) struct SegmentPrefix<'a> {
    pub segment: usize,
    pub events: &'a [TraceEvent],
}

impl<'a> Trace<'a> {
    pub(super) fn new(
        history: &'a BranchHistory,
        len: usize,
        partial_segment: Option<SegmentPrefix<'a>>,
    ) -> Trace<'a> {
        Trace {
            history,
            len,
            partial_segment,
        }
    }

    /// Returns the number of trace events.
    pub fn len(self) -> usize {
        self.len
    }

    /// Returns whether the trace has no events. A run's trace is never empty, because starting the members emits
    /// events.
    pub fn is_empty(self) -> bool {
        self.len == 0
    }

    /// Returns the event at `index`, or `None` if the index is out of bounds.
    pub fn get(self, index: usize) -> Option<&'a TraceEvent> {
        self.range(index, index.saturating_add(1)).next()
    }

    /// Returns the most recent event, or `None` if the trace is empty.
    pub fn last(self) -> Option<&'a TraceEvent> {
        self.get(self.len.checked_sub(1)?)
    }

    /// Returns an iterator over all events, oldest first.
    pub fn iter(self) -> TraceIter<'a> {
        self.range(0, self.len)
    }

    /// Returns an iterator over the events starting at index `from`. It is empty if `from` is out of bounds.
    pub fn iter_from(self, from: usize) -> TraceIter<'a> {
        self.range(from, self.len)
    }

    /// Returns an iterator over the events whose time is in `from..to`.
    pub fn between(self, from: SimTime, to: SimTime) -> TraceIter<'a> {
        self.range(
            self.history.count_events_before(from),
            self.history.count_events_before(to),
        )
    }

    /// Returns an iterator over the events with indices in `from..to`, clamped to the length of the trace.
    fn range(self, from: usize, to: usize) -> TraceIter<'a> {
        let to = to.min(self.len);
        let from = from.min(to);
        TraceIter {
            trace: self,
            remaining_segments: self.history.segments_for_events(from, to),
            start_index: from,
            end_index: to,
            front: [].iter(),
            back: [].iter(),
        }
    }
}

/// An iterator over the events of a [`Trace`].
///
/// This is a dedicated type to keep the binary small: a chain of standard iterator adapters would be compiled again for
/// every caller.
#[derive(Clone, Debug)]
pub struct TraceIter<'a> {
    trace: Trace<'a>,
    /// The indices of the [`Segment`](crate::segment::Segment)s that neither `next` nor `next_back` has started to
    /// read.
    remaining_segments: Range<usize>,
    start_index: usize,
    end_index: usize,
    front: Iter<'a, TraceEvent>,
    back: Iter<'a, TraceEvent>,
}

impl<'a> TraceIter<'a> {
    fn segment_events(&self, segment: usize) -> Iter<'a, TraceEvent> {
        let history = self.trace.history;
        let events = match self.trace.partial_segment {
            Some(prefix) if prefix.segment == segment => prefix.events,
            _ => history.segment_events(segment),
        };
        let first = history.first_event_index(segment);
        events[self.start_index.saturating_sub(first)..(self.end_index - first).min(events.len())]
            .iter()
    }
}

impl<'a> Iterator for TraceIter<'a> {
    type Item = &'a TraceEvent;

    fn next(&mut self) -> Option<&'a TraceEvent> {
        loop {
            if let Some(event) = self.front.next() {
                return Some(event);
            }
            match self.remaining_segments.next() {
                Some(segment) => self.front = self.segment_events(segment),
                None => return self.back.next(),
            }
        }
    }
}

impl<'a> DoubleEndedIterator for TraceIter<'a> {
    fn next_back(&mut self) -> Option<&'a TraceEvent> {
        loop {
            if let Some(event) = self.back.next_back() {
                return Some(event);
            }
            match self.remaining_segments.next_back() {
                Some(segment) => self.back = self.segment_events(segment),
                None => return self.front.next_back(),
            }
        }
    }
}
