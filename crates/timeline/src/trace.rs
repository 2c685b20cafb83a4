//! The trace of a run.

use super::history::BranchHistory;
use quorum_cluster::TraceEvent;
use quorum_sim::SimTime;
use std::ops::Range;
use std::slice::Iter;

/// The facts of a run up to a moment, oldest first. It can be used like a slice. Facts of older
/// segments are replayed when they are needed.
#[derive(Clone, Copy, Debug)]
pub struct Trace<'a> {
    history: &'a BranchHistory,
    len: usize,
    /// The facts of one segment, up to the end of this trace.
    partial_segment: Option<SegmentPrefix<'a>>,
}

/// The index of a segment, and its first facts.
pub(super) type SegmentPrefix<'a> = (usize, &'a [TraceEvent]);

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

    /// The number of facts.
    pub fn len(self) -> usize {
        self.len
    }

    /// Returns whether there are no facts. Every run has some, from the start of its members.
    pub fn is_empty(self) -> bool {
        self.len == 0
    }

    /// The fact at this index.
    pub fn get(self, index: usize) -> Option<&'a TraceEvent> {
        self.range(index, index.saturating_add(1)).next()
    }

    pub fn last(self) -> Option<&'a TraceEvent> {
        self.get(self.len.checked_sub(1)?)
    }

    pub fn iter(self) -> TraceIter<'a> {
        self.range(0, self.len)
    }

    /// The facts from index `from` on.
    pub fn iter_from(self, from: usize) -> TraceIter<'a> {
        self.range(from, self.len)
    }

    /// The facts from the time `from` (included) to the time `to` (excluded).
    pub fn between(self, from: SimTime, to: SimTime) -> TraceIter<'a> {
        self.range(
            self.history.count_events_before(from),
            self.history.count_events_before(to),
        )
    }

    /// The facts from index `from` (included) to `to` (excluded). Indices after the end are
    /// allowed.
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

/// An iterator over facts. It is a type of its own because the compiler would instantiate nested
/// adapters of the standard library anew for every caller.
#[derive(Clone, Debug)]
pub struct TraceIter<'a> {
    trace: Trace<'a>,
    /// The segments that have not been read from either end yet.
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
            Some((index, events)) if index == segment => events,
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
