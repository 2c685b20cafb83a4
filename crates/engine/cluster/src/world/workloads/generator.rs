//! Random request generation for workloads.

use crate::call::Call;
use crate::client::{ClientId, Outcome};
use crate::workload::{KeyChoice, Workload};
use bytes::Bytes;
use quorum_kv::{
    Compare, CompareTarget, KvError, LeaseGrantRequest, LeaseId, PutRequest, RangeRequest, Request,
    RequestOp, ResponseBody, TxnRequest,
};
use quorum_sim::rng_stream;
use rand::RngExt;
use rand_pcg::Pcg32;

/// The weight of the most popular key under [`KeyChoice::Zipf`]. The *n*th key's weight is this value divided by *n*.
/// The value is large so that integer division still gives each key a different weight.
const ZIPF_BASE_WEIGHT: u64 = 1 << 32;

/// A generator of a workload's random requests, and of the delays between them.
#[derive(Clone, Debug)]
pub(super) struct RequestGenerator {
    pub workload: Workload,
    /// The workload's id, unique within a simulation run.
    pub workload_id: u64,
    client: ClientId,
    rng: Pcg32,
    /// The number of requests generated so far.
    request_count: u64,
    /// The modification revision that the client last saw for each key, or 0 if it hasn't seen the key. Index *n* is
    /// the key `load/n`. Compare-and-swaps compare against this revision.
    seen_revisions: Vec<i64>,
    /// The lease to attach to the next put that uses a lease, or `None` if a new lease has to be granted first.
    current_lease: Option<LeaseUsage>,
    lease_count: u64,
}

/// A lease that a workload attaches to its puts.
#[derive(Clone, Debug)]
struct LeaseUsage {
    id: LeaseId,
    /// The number of puts that have used the lease so far.
    puts: u64,
}

impl RequestGenerator {
    pub(crate) fn new(
        workload: Workload,
        workload_id: u64,
        client: ClientId,
        seed: u64,
    ) -> RequestGenerator {
        let keys = usize::try_from(workload.keys).unwrap_or(0);
        RequestGenerator {
            workload,
            workload_id,
            client,
            rng: rng_stream(seed, "load", [u64::from(client.0), workload_id]),
            request_count: 0,
            seen_revisions: vec![0; keys],
            current_lease: None,
            lease_count: 0,
        }
    }

    /// Samples the delay until the next request, in microseconds.
    pub(crate) fn next_delay_us(&mut self) -> u64 {
        let max_delay_us = 2_000_000 / self.workload.per_second;
        self.rng.random_range(0..=max_delay_us).max(1)
    }

    /// Remembers the revision of the key that a completed request read or wrote, for use in later compare-and-swaps. If
    /// the request failed because a lease wasn't found, forgets the current lease instead.
    pub(crate) fn record_outcome(&mut self, call: &Call, outcome: &Outcome) {
        let Outcome::Answered(call_response) = outcome else {
            if *outcome == Outcome::Failed(KvError::LeaseNotFound.into()) {
                self.current_lease = None;
            }
            return;
        };
        let (Call::Store(request), Some(response)) = (call, call_response.response()) else {
            return;
        };
        let key = match request {
            Request::Txn(txn) => txn.compare.first().map(|compare| &compare.key),
            other => other.key(),
        };
        let number = key.and_then(|key| parse_key_index(key));
        let Some(seen) = number.and_then(|number| self.seen_revisions.get_mut(number)) else {
            return;
        };
        let found = match &response.body {
            ResponseBody::Txn(txn) if !txn.succeeded => txn.responses.first().map(|r| &r.body),
            body => Some(body),
        };
        *seen = match found {
            Some(ResponseBody::Range(range)) => {
                range.kvs.first().map_or(0, |kv| kv.mod_revision.0 as i64)
            }
            _ => response.revision.0 as i64,
        };
    }

    /// Returns the number of requests generated so far, which is also the sequence number of the next request.
    pub(crate) fn request_count(&self) -> u64 {
        self.request_count
    }

    /// Generates the next random request.
    pub(crate) fn next_request(&mut self) -> Request {
        self.request_count += 1;
        let number = self.choose_key();
        let key = format_key(number);
        let sample = self.rng.random_range(0..100);
        if sample < self.workload.reads {
            let stale =
                self.workload.stale > 0 && self.rng.random_range(0..100) < self.workload.stale;
            return Request::get(key, stale);
        }
        let value = self.unique_value();
        if sample >= self.workload.reads + self.workload.swaps {
            let leased =
                self.workload.leased > 0 && self.rng.random_range(0..100) < self.workload.leased;
            return if leased {
                self.next_leased_request(key, value)
            } else {
                Request::put(key, value)
            };
        }
        let compare = Compare {
            key: key.clone(),
            target: CompareTarget::Mod(self.seen_revisions[number]),
            ..Compare::default()
        };
        let put = PutRequest {
            key: key.clone(),
            value,
            ..PutRequest::default()
        };
        let get = RangeRequest {
            key,
            ..RangeRequest::default()
        };
        let swap = TxnRequest {
            compare: vec![compare],
            success: vec![RequestOp::Put(put)],
            failure: vec![RequestOp::Range(get)],
        };
        Request::Txn(swap)
    }

    /// Returns the next request in the lease cycle: a lease grant, then [`Workload::PUTS_PER_LEASE`] puts with that
    /// lease, and finally either a revocation or a plain put that leaves the lease to expire.
    fn next_leased_request(&mut self, key: Bytes, value: Bytes) -> Request {
        let Some(LeaseUsage { id, puts }) = &mut self.current_lease else {
            self.lease_count += 1;
            let parts = [
                u64::from(self.client.0) + 1,
                self.workload_id,
                self.lease_count,
            ];
            let id = parts
                .iter()
                .fold(0, |id, part| id << 20 | (part & 0xf_ffff));
            let id = LeaseId(i64::try_from(id & i64::MAX as u64).unwrap_or(1));
            self.current_lease = Some(LeaseUsage { id, puts: 0 });
            return Request::LeaseGrant(LeaseGrantRequest {
                ttl: Workload::LEASE_SECONDS,
                id,
            });
        };
        let lease = *id;
        if *puts == Workload::PUTS_PER_LEASE {
            self.current_lease = None;
            if self.lease_count.is_multiple_of(2) {
                return Request::LeaseRevoke(lease);
            }
            return Request::put(key, value);
        }
        *puts += 1;
        Request::Put(PutRequest {
            key,
            value,
            lease,
            ..PutRequest::default()
        })
    }

    /// Returns a value that no other request in the run writes.
    fn unique_value(&self) -> Bytes {
        let mut value = format!(
            "{}.{}.{}",
            self.client.0, self.workload_id, self.request_count
        )
        .into_bytes();
        let length = usize::try_from(self.workload.value_bytes).unwrap_or(0);
        if value.len() < length {
            value.resize(length, b'.');
        }
        value.into()
    }

    fn choose_key(&mut self) -> usize {
        let keys = self.workload.keys;
        let number = match self.workload.choice {
            KeyChoice::Uniform => self.rng.random_range(0..keys),
            KeyChoice::Zipf => {
                let total_weight = (1..=keys).map(|rank| ZIPF_BASE_WEIGHT / rank).sum();
                let mut sample = self.rng.random_range(0..total_weight);
                let mut number = 0;
                while sample >= ZIPF_BASE_WEIGHT / (number + 1) {
                    sample -= ZIPF_BASE_WEIGHT / (number + 1);
                    number += 1;
                }
                number
            }
        };
        usize::try_from(number).unwrap_or(0)
    }
}

fn format_key(number: usize) -> Bytes {
    format!("load/{number}").into()
}

fn parse_key_index(key: &[u8]) -> Option<usize> {
    let text = str::from_utf8(key).ok()?;
    text.strip_prefix("load/")?.parse().ok()
}
