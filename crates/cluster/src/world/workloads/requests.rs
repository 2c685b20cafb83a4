//! The requests that a workload makes up.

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

/// The weight of the first key with [`KeyChoice::Zipf`]: large, so that the weights of the later
/// ones differ, too.
const WEIGHT: u64 = 1 << 32;

/// Makes up the requests of a client, and the time between them.
#[derive(Clone, Debug)]
pub(super) struct Requests {
    pub workload: Workload,
    /// The number of the workload in the run.
    pub number: u64,
    client: ClientId,
    rng: Pcg32,
    /// The number of requests that were made up.
    made: u64,
    /// The revision at which the client last saw each key; 0 for one that it never saw.
    seen: Vec<i64>,
    /// The lease in use, and for how many puts it was used: 0 while it is still being granted.
    lease: Option<(LeaseId, u64)>,
    leases: u64,
}

impl Requests {
    pub fn new(workload: Workload, number: u64, client: ClientId, seed: u64) -> Requests {
        let keys = usize::try_from(workload.keys).unwrap_or(0);
        Requests {
            workload,
            number,
            client,
            rng: rng_stream(seed, "load", [u64::from(client.0), number]),
            made: 0,
            seen: vec![0; keys],
            lease: None,
            leases: 0,
        }
    }

    /// The time until the next request, in microseconds.
    pub fn gap_us(&mut self) -> u64 {
        let twice = 2_000_000 / self.workload.per_second;
        self.rng.random_range(0..=twice).max(1)
    }

    /// Called when a request has ended: remembers what the client saw of the key.
    pub fn learn(&mut self, call: &Call, outcome: &Outcome) {
        let Outcome::Answered(answer) = outcome else {
            if *outcome == Outcome::Failed(KvError::LeaseNotFound.into()) {
                self.lease = None;
            }
            return;
        };
        let (Call::Store(request), Some(response)) = (call, answer.response()) else {
            return;
        };
        let key = match request {
            Request::Txn(txn) => txn.compare.first().map(|compare| &compare.key),
            other => other.key(),
        };
        let number = key.and_then(|key| number_of(key));
        let Some(seen) = number.and_then(|number| self.seen.get_mut(number)) else {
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

    /// Makes up a request. Returns it with its number, which decides who is asked.
    pub fn make_up(&mut self) -> (Request, u64) {
        let turn = self.made;
        self.made += 1;
        let number = self.choose_key();
        let key = key_of(number);
        let draw = self.rng.random_range(0..100);
        if draw < self.workload.reads {
            let stale =
                self.workload.stale > 0 && self.rng.random_range(0..100) < self.workload.stale;
            return (Request::get(key, stale), turn);
        }
        let value = self.value();
        if draw >= self.workload.reads + self.workload.swaps {
            let leased =
                self.workload.leased > 0 && self.rng.random_range(0..100) < self.workload.leased;
            let request = match leased {
                true => self.with_lease(key, value),
                false => Request::put(key, value),
            };
            return (request, turn);
        }
        let compare = Compare {
            key: key.clone(),
            target: CompareTarget::Mod(self.seen[number]),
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
        (Request::Txn(swap), turn)
    }

    /// A put with a lease, or the grant or the end of a lease that has to come first.
    fn with_lease(&mut self, key: Bytes, value: Bytes) -> Request {
        let Some((id, puts)) = &mut self.lease else {
            self.leases += 1;
            let parts = [u64::from(self.client.0) + 1, self.number, self.leases];
            let id = parts
                .iter()
                .fold(0, |id, part| id << 20 | (part & 0xf_ffff));
            let id = LeaseId(i64::try_from(id & i64::MAX as u64).unwrap_or(1));
            self.lease = Some((id, 0));
            return Request::LeaseGrant(LeaseGrantRequest {
                ttl: Workload::LEASE_SECONDS,
                id,
            });
        };
        let lease = *id;
        if *puts == Workload::PUTS_PER_LEASE {
            self.lease = None;
            if self.leases.is_multiple_of(2) {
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

    /// A value that no other request writes.
    fn value(&self) -> Bytes {
        let mut value = format!("{}.{}.{}", self.client.0, self.number, self.made).into_bytes();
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
                let all = (1..=keys).map(|rank| WEIGHT / rank).sum();
                let mut draw = self.rng.random_range(0..all);
                let mut number = 0;
                while draw >= WEIGHT / (number + 1) {
                    draw -= WEIGHT / (number + 1);
                    number += 1;
                }
                number
            }
        };
        usize::try_from(number).unwrap_or(0)
    }
}

fn key_of(number: usize) -> Bytes {
    format!("load/{number}").into()
}

fn number_of(key: &[u8]) -> Option<usize> {
    let text = str::from_utf8(key).ok()?;
    text.strip_prefix("load/")?.parse().ok()
}
