//! How long requests took, gathered so that a picture of a long run needs no look at each of them.

use super::Chronicle;
use super::request::{Request, RequestEnd, RequestKind};
use quorum_sim::SimTime;
use std::collections::BTreeSet;
use std::ops::Range;

/// A time from 10 ms to 10 s as a height on a logarithmic scale. Shorter and longer ones are at its ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Height(pub u8);

impl Height {
    pub const MOST: Height = Height(63);

    pub fn of(us: u64) -> Height {
        const LEAST: u64 = logarithm(10_000);
        const SCALE: u64 = logarithm(10_000_000) - LEAST;
        let above = logarithm(us).saturating_sub(LEAST).min(SCALE);
        Height(((above * u64::from(Height::MOST.0) + SCALE / 2) / SCALE) as u8)
    }
}

/// The logarithm to base 2, in parts of 256. Between powers of 2 it is a straight line, which is off by less than a tenth.
const fn logarithm(n: u64) -> u64 {
    let n = if n == 0 { 1 } else { n };
    let whole = n.ilog2();
    let rest = n - (1 << whole);
    whole as u64 * 256
        + if whole > 8 {
            rest >> (whole - 8)
        } else {
            rest << (8 - whole)
        }
}

/// What the mark of a request says.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Sign {
    Write,
    Read,
    /// The client does not know whether its write was carried out.
    Unknown,
    Failed,
    /// The client has no answer yet.
    Waiting,
}

impl Request {
    /// What its mark says; `None` if it has none, since nobody waits for it to end.
    pub fn sign(&self) -> Option<Sign> {
        Some(match (self.kind, self.end) {
            (RequestKind::Other, _) => return None,
            (_, RequestEnd::Waiting) => Sign::Waiting,
            (_, RequestEnd::Unknown) => Sign::Unknown,
            (_, RequestEnd::Failed) => Sign::Failed,
            (RequestKind::Write, RequestEnd::Answered) => Sign::Write,
            (RequestKind::Read, RequestEnd::Answered) => Sign::Read,
        })
    }
}

/// How long the requests of a stretch took: for each sign, the heights at which there is one, as bits.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Waits {
    all: [u64; 4],
    last_attempts: [u64; 4],
}

impl Waits {
    /// The heights at which there is a request with this sign, as bits. Those that wait have none yet.
    pub fn of(&self, sign: Sign) -> u64 {
        self.all.get(sign as usize).copied().unwrap_or(0)
    }

    /// Returns the same as [`Waits::of`], without the attempts that were retried.
    pub fn of_last_attempts(&self, sign: Sign) -> u64 {
        self.last_attempts.get(sign as usize).copied().unwrap_or(0)
    }

    fn add(&mut self, request: &Request) {
        if let (Some(sign), Some(returned)) = (request.sign(), request.returned) {
            let height = 1 << Height::of(returned.since(request.called)).0;
            self.all[sign as usize] |= height;
            if request.next_attempt().is_none() {
                self.last_attempts[sign as usize] |= height;
            }
        }
    }

    fn join(&mut self, other: &Waits) {
        for sign in 0..self.all.len() {
            self.all[sign] |= other.all[sign];
            self.last_attempts[sign] |= other.last_attempts[sign];
        }
    }
}

/// As many requests are gathered in advance.
const BLOCK: usize = 16;

/// The waits of all requests, gathered in advance.
#[derive(Clone, Debug, Default)]
pub(super) struct GatheredWaits {
    blocks: Vec<Waits>,
    /// The places of the requests that wait.
    waiting: BTreeSet<usize>,
}

impl GatheredWaits {
    pub fn of(requests: &[Request]) -> GatheredWaits {
        let mut gathered = GatheredWaits::default();
        for (place, request) in requests.iter().enumerate() {
            gathered.note(place, request);
        }
        gathered
    }

    /// Notes a request that was sent, or that has ended.
    pub fn note(&mut self, place: usize, request: &Request) {
        match request.sign() {
            Some(Sign::Waiting) => _ = self.waiting.insert(place),
            _ => _ = self.waiting.remove(&place),
        }
        self.blocks
            .resize(self.blocks.len().max(place / BLOCK + 1), Waits::default());
        self.blocks[place / BLOCK].add(request);
    }

    /// Recomputes the block of a request that has been retried: a bit cannot be removed on its own.
    pub fn gather_again(&mut self, place: usize, requests: &[Request]) {
        let block = &mut self.blocks[place / BLOCK];
        *block = Waits::default();
        for request in requests[place / BLOCK * BLOCK..].iter().take(BLOCK) {
            block.add(request);
        }
    }
}

impl Chronicle {
    /// How many requests were sent before this time.
    pub fn sent_before(&self, time: SimTime) -> usize {
        self.requests
            .partition_point(|request| request.called < time)
    }

    /// How long the requests at these places took.
    pub fn waits(&self, places: Range<usize>) -> Waits {
        let mut waits = Waits::default();
        let (first, last) = (places.start.div_ceil(BLOCK), places.end / BLOCK);
        let mut one_by_one = |places: Range<usize>| {
            for request in self.requests.get(places).into_iter().flatten() {
                waits.add(request);
            }
        };
        if first >= last {
            one_by_one(places);
            return waits;
        }
        one_by_one(places.start..first * BLOCK);
        one_by_one(last * BLOCK..places.end);
        for block in &self.waits.blocks[first..last] {
            waits.join(block);
        }
        waits
    }

    /// The places of the requests that wait for an answer, oldest first.
    pub fn waiting(&self, places: Range<usize>) -> impl DoubleEndedIterator<Item = usize> {
        let places = places.start..places.end.max(places.start);
        self.waits.waiting.range(places).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heights_are_those_of_a_logarithmic_scale() {
        let heights = [0, 10_000, 100_000, 1_000_000, 10_000_000, u64::MAX].map(Height::of);
        assert_eq!(heights, [0, 0, 21, 42, 63, 63].map(Height));
        let all = (0..2_000).map(|n| Height::of(n * 6_000));
        assert!(all.is_sorted(), "longer is never lower");
    }
}
