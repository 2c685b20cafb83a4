//! Request latencies, pre-aggregated so that drawing a long run doesn't have to visit every request.

use super::RunSummary;
use super::request::{Request, RequestEnd, RequestKind};
use quorum_sim::SimTime;
use std::collections::BTreeSet;
use std::ops::Range;

/// A latency bucket from 0 to 63 on a logarithmic scale from 10 ms to 10 s. Latencies outside that range fall into the
/// first or last bucket.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct LatencyBucket(pub u8);

impl LatencyBucket {
    /// The highest bucket, which includes all latencies of 10 s or more.
    pub const MAX: LatencyBucket = LatencyBucket(63);

    /// Returns the bucket for a latency of `us` microseconds.
    pub fn from_micros(us: u64) -> LatencyBucket {
        const LOG_MIN: u64 = log2_fixed_point(10_000);
        const LOG_RANGE: u64 = log2_fixed_point(10_000_000) - LOG_MIN;
        let above = log2_fixed_point(us).saturating_sub(LOG_MIN).min(LOG_RANGE);
        LatencyBucket(((above * u64::from(LatencyBucket::MAX.0) + LOG_RANGE / 2) / LOG_RANGE) as u8)
    }
}

/// Returns approximately `256 * log2(n)`, by linear interpolation between powers of two. The result divided by 256 is
/// within 0.1 of the exact logarithm.
const fn log2_fixed_point(n: u64) -> u64 {
    let n = if n == 0 { 1 } else { n };
    let exponent = n.ilog2();
    let rest = n - (1 << exponent);
    exponent as u64 * 256
        + if exponent > 8 {
            rest >> (exponent - 8)
        } else {
            rest << (8 - exponent)
        }
}

/// The category under which latency charts show a read or write, such as successful read or failed request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum RequestClass {
    /// A successful write.
    Write,
    /// A successful read.
    Read,
    /// An indeterminate write: the client does not know whether it took effect.
    #[doc(alias = "Indeterminate")]
    Unknown,
    /// A read or write that definitely failed.
    Failed,
    /// A pending read or write, which has no response yet.
    #[doc(alias = "Pending")]
    Waiting,
}

impl Request {
    /// Returns the request's class for latency charts, or `None` if the request is neither a read nor a write (a watch,
    /// for example).
    pub fn class(&self) -> Option<RequestClass> {
        Some(match (self.kind, self.end) {
            (RequestKind::Other, _) => return None,
            (_, RequestEnd::Waiting) => RequestClass::Waiting,
            (_, RequestEnd::Unknown) => RequestClass::Unknown,
            (_, RequestEnd::Failed) => RequestClass::Failed,
            (RequestKind::Write, RequestEnd::Answered) => RequestClass::Write,
            (RequestKind::Read, RequestEnd::Answered) => RequestClass::Read,
        })
    }
}

/// A coarse latency histogram of a group of requests. For each [`RequestClass`], it records which [`LatencyBucket`]s
/// contain at least one request. It keeps no counts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct OccupiedLatencyBuckets {
    all_attempt_masks: [u64; 4],
    last_attempt_masks: [u64; 4],
}

impl OccupiedLatencyBuckets {
    /// Returns a mask in which bit `n` is set if a request of `class` falls into [`LatencyBucket`] `n`. The mask is 0
    /// for [`RequestClass::Waiting`], because pending requests have no latency yet.
    pub fn bucket_mask(&self, class: RequestClass) -> u64 {
        self.all_attempt_masks
            .get(class as usize)
            .copied()
            .unwrap_or(0)
    }

    /// Returns a mask in which bit `n` is set if a request of `class` falls into [`LatencyBucket`] `n`. Unlike
    /// [`OccupiedLatencyBuckets::bucket_mask`], it ignores requests that the client later retried.
    pub fn last_attempt_bucket_mask(&self, class: RequestClass) -> u64 {
        self.last_attempt_masks
            .get(class as usize)
            .copied()
            .unwrap_or(0)
    }

    fn add(&mut self, request: &Request) {
        if let (Some(class), Some(returned)) = (request.class(), request.returned) {
            let bucket_bit = 1 << LatencyBucket::from_micros(returned.since(request.called)).0;
            self.all_attempt_masks[class as usize] |= bucket_bit;
            if request.next_attempt().is_none() {
                self.last_attempt_masks[class as usize] |= bucket_bit;
            }
        }
    }

    fn merge(&mut self, other: &OccupiedLatencyBuckets) {
        for class in 0..self.all_attempt_masks.len() {
            self.all_attempt_masks[class] |= other.all_attempt_masks[class];
            self.last_attempt_masks[class] |= other.last_attempt_masks[class];
        }
    }
}

/// The number of consecutive requests that one block of the [`LatencyIndex`] summarizes.
const REQUESTS_PER_BLOCK: usize = 16;

/// Pre-aggregated latencies of all requests, in blocks of [`REQUESTS_PER_BLOCK`], for fast range queries.
#[derive(Clone, Debug, Default)]
pub(super) struct LatencyIndex {
    blocks: Vec<OccupiedLatencyBuckets>,
    /// The indices in [`RunSummary::requests`] of the reads and writes that are still pending.
    pending_requests: BTreeSet<usize>,
}

impl LatencyIndex {
    pub(crate) fn from_requests(requests: &[Request]) -> LatencyIndex {
        let mut latency_index = LatencyIndex::default();
        for (index, request) in requests.iter().enumerate() {
            latency_index.record(index, request);
        }
        latency_index
    }

    /// Records that `request` was sent or has completed. `index` is its index in [`RunSummary::requests`].
    pub(crate) fn record(&mut self, index: usize, request: &Request) {
        match request.class() {
            Some(RequestClass::Waiting) => _ = self.pending_requests.insert(index),
            _ => _ = self.pending_requests.remove(&index),
        }
        self.blocks.resize(
            self.blocks.len().max(index / REQUESTS_PER_BLOCK + 1),
            OccupiedLatencyBuckets::default(),
        );
        self.blocks[index / REQUESTS_PER_BLOCK].add(request);
    }

    /// Recomputes the [`OccupiedLatencyBuckets`] of the block that contains `requests[index]`.
    ///
    /// Call this when that request is retried, to remove it from the block's `last_attempt_masks`. Just clearing its
    /// bit would be wrong, because other requests may fall into the same latency bucket.
    pub(crate) fn rebuild_block(&mut self, index: usize, requests: &[Request]) {
        let block = &mut self.blocks[index / REQUESTS_PER_BLOCK];
        *block = OccupiedLatencyBuckets::default();
        for request in requests[index / REQUESTS_PER_BLOCK * REQUESTS_PER_BLOCK..]
            .iter()
            .take(REQUESTS_PER_BLOCK)
        {
            block.add(request);
        }
    }
}

impl RunSummary {
    /// Returns the number of requests sent strictly before `time`.
    pub fn count_requests_before(&self, time: SimTime) -> usize {
        self.requests
            .partition_point(|request| request.called < time)
    }

    /// Returns the latency distribution of the requests at the given indices of [`RunSummary::requests`].
    pub fn occupied_latency_buckets(&self, indices: Range<usize>) -> OccupiedLatencyBuckets {
        let mut distribution = OccupiedLatencyBuckets::default();
        let (first, last) = (
            indices.start.div_ceil(REQUESTS_PER_BLOCK),
            indices.end / REQUESTS_PER_BLOCK,
        );
        let mut add_each = |indices: Range<usize>| {
            for request in self.requests.get(indices).into_iter().flatten() {
                distribution.add(request);
            }
        };
        if first >= last {
            add_each(indices);
            return distribution;
        }
        add_each(indices.start..first * REQUESTS_PER_BLOCK);
        add_each(last * REQUESTS_PER_BLOCK..indices.end);
        for block in &self.latency_index.blocks[first..last] {
            distribution.merge(block);
        }
        distribution
    }

    /// Returns the indices of the pending reads and writes within the given range of [`RunSummary::requests`], oldest
    /// first.
    pub fn pending_requests_in_range(
        &self,
        indices: Range<usize>,
    ) -> impl DoubleEndedIterator<Item = usize> {
        let indices = indices.start..indices.end.max(indices.start);
        self.latency_index.pending_requests.range(indices).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_are_logarithmic() {
        let buckets =
            [0, 10_000, 100_000, 1_000_000, 10_000_000, u64::MAX].map(LatencyBucket::from_micros);
        assert_eq!(buckets, [0, 0, 21, 42, 63, 63].map(LatencyBucket));
        let all = (0..2_000).map(|n| LatencyBucket::from_micros(n * 6_000));
        assert!(all.is_sorted(), "buckets must be monotonic");
    }
}
