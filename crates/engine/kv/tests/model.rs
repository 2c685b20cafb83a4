//! A model-based test: applies the same random requests to the store and to a naive reference implementation.

use super::naive::{KEYS, NaiveStore};
use super::naive_validate::validate;
use bytes::Bytes;
use quorum_kv::{
    CompactionRequest, Compare, CompareResult, CompareTarget, DeleteRangeRequest, KeyRange,
    LeaseGrantRequest, LeaseId, PutRequest, RangeRequest, Request, RequestOp, SortOrder,
    SortTarget, Store, TxnRequest, WatchFilter,
};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

/// The default number of random request sequences, each on a new store. `QUORUM_KV_RUNS` overrides it.
const DEFAULT_RUNS: u64 = 20_000;
const REQUESTS_PER_RUN: usize = 50;

struct RequestGenerator(Pcg64Mcg);

impl RequestGenerator {
    fn int_below(&mut self, limit: u32) -> u32 {
        self.0.random_range(0..limit)
    }

    fn one_in(&mut self, times: u32) -> bool {
        self.int_below(times) == 0
    }

    fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[self.int_below(from.len() as u32) as usize]
    }

    fn key(&mut self) -> Bytes {
        if self.one_in(200) {
            return Bytes::new();
        }
        Bytes::from_static(self.pick(&KEYS).as_bytes())
    }

    /// Generates a `(key, range_end)` pair. `range_end` is often empty, and sometimes sorts before the key.
    fn range(&mut self) -> (Bytes, Bytes) {
        let end = match self.int_below(5) {
            0 => Bytes::from_static(&[0]),
            1 | 2 => self.key(),
            _ => Bytes::new(),
        };
        (self.key(), end)
    }

    fn value(&mut self) -> Bytes {
        Bytes::from_static(self.pick(&["", "x", "y", "yy"]).as_bytes())
    }

    fn lease(&mut self) -> LeaseId {
        match self.int_below(3) {
            0 => LeaseId(i64::from(self.int_below(4))),
            _ => LeaseId(0),
        }
    }

    /// Generates a revision. It is usually 0, and otherwise in or just outside the range of existing revisions.
    fn revision(&mut self, current_revision: i64) -> i64 {
        match self.int_below(4) {
            0 => i64::from(self.int_below(current_revision as u32 + 5)) - 3,
            _ => 0,
        }
    }

    fn revision_bound(&mut self, current_revision: i64) -> i64 {
        match self.int_below(12) {
            0 => self.revision(current_revision),
            _ => 0,
        }
    }

    fn range_request(&mut self, current_revision: i64) -> RangeRequest {
        let (key, range_end) = self.range();
        RangeRequest {
            key,
            range_end,
            limit: i64::from(self.int_below(5)) - 1,
            revision: self.revision(current_revision),
            sort_order: self.pick(&[SortOrder::None, SortOrder::Ascend, SortOrder::Descend]),
            sort_target: self.pick(&[
                SortTarget::Key,
                SortTarget::Version,
                SortTarget::Create,
                SortTarget::Mod,
                SortTarget::Value,
            ]),
            serializable: self.one_in(2),
            keys_only: self.one_in(4),
            count_only: self.one_in(6),
            min_mod_revision: self.revision_bound(current_revision),
            max_mod_revision: self.revision_bound(current_revision),
            min_create_revision: self.revision_bound(current_revision),
            max_create_revision: self.revision_bound(current_revision),
        }
    }

    fn put(&mut self) -> PutRequest {
        PutRequest {
            key: self.key(),
            value: self.value(),
            lease: self.lease(),
            prev_kv: self.one_in(3),
            ignore_value: self.one_in(8),
            ignore_lease: self.one_in(8),
        }
    }

    fn delete(&mut self) -> DeleteRangeRequest {
        let (key, range_end) = self.range();
        DeleteRangeRequest {
            key,
            range_end,
            prev_kv: self.one_in(2),
        }
    }

    fn compare(&mut self, current_revision: i64) -> Compare {
        let (key, range_end) = self.range();
        let number = i64::from(self.int_below(4));
        Compare {
            key,
            range_end,
            result: self.pick(&[
                CompareResult::Equal,
                CompareResult::NotEqual,
                CompareResult::Greater,
                CompareResult::Less,
            ]),
            target: match self.int_below(5) {
                0 => CompareTarget::Version(number),
                1 => CompareTarget::Create(i64::from(self.int_below(current_revision as u32 + 1))),
                2 => CompareTarget::Mod(i64::from(self.int_below(current_revision as u32 + 1))),
                3 => CompareTarget::Value(self.value()),
                _ => CompareTarget::Lease(number),
            },
        }
    }

    fn txn(&mut self, current_revision: i64, depth: u32) -> TxnRequest {
        let compares = self.int_below(3);
        TxnRequest {
            compare: (0..compares)
                .map(|_| self.compare(current_revision))
                .collect(),
            success: self.ops(current_revision, depth),
            failure: self.ops(current_revision, depth),
        }
    }

    fn ops(&mut self, current_revision: i64, depth: u32) -> Vec<RequestOp> {
        let count = self.int_below(4);
        let op = |random: &mut RequestGenerator| match random.int_below(8) {
            0 | 1 => RequestOp::Range(random.range_request(current_revision)),
            2..=4 => RequestOp::Put(random.put()),
            5 => RequestOp::DeleteRange(random.delete()),
            _ if depth > 2 => RequestOp::Put(random.put()),
            _ => RequestOp::Txn(random.txn(current_revision, depth + 1)),
        };
        (0..count).map(|_| op(self)).collect()
    }

    fn request(&mut self, current_revision: i64) -> Request {
        match self.int_below(20) {
            0..=7 => Request::Put(self.put()),
            8..=10 => Request::Range(self.range_request(current_revision)),
            11 | 12 => Request::DeleteRange(self.delete()),
            13..=16 => Request::Txn(self.txn(current_revision, 0)),
            17 => Request::LeaseGrant(LeaseGrantRequest {
                id: self.lease(),
                ttl: self.pick(&[2, 60, 9_000_000_000, 9_000_000_001]),
            }),
            18 => Request::LeaseRevoke(LeaseId(i64::from(self.int_below(4)))),
            _ => Request::Compaction(CompactionRequest {
                revision: self.revision(current_revision),
                physical: self.one_in(2),
            }),
        }
    }
}

/// Applies a request to both stores and asserts that their responses are equal.
fn assert_same_response(store: &mut Store, naive: &mut NaiveStore, request: &Request) {
    let valid = validate(request);
    assert_eq!(request.validate(), valid, "{request:?}");
    if valid.is_err() {
        return;
    }
    if !request.is_write() {
        let read = store.read(&Default::default(), request);
        assert_eq!(read, naive.clone().apply(request), "{request:?}");
    }
    let before = store.clone();
    let response = store.apply(request);
    assert_eq!(response, naive.apply(request), "{request:?}");
    assert_eq!(store.revision().0 as i64, naive.revision());
    if response.is_err() {
        assert_eq!(*store, before, "a rejected request changed the store");
    }
}

/// Asserts that both stores agree on the events of a random watch, the keys of each lease and the compaction revision.
fn assert_same_state(store: &Store, naive: &mut NaiveStore, random: &mut RequestGenerator) {
    let (key, range_end) = random.range();
    let filter = WatchFilter {
        range: KeyRange { key, range_end },
        prev_kv: random.one_in(2),
        no_put: random.one_in(5),
        no_delete: random.one_in(5),
    };
    let from = random.revision(naive.revision());
    let actual = store.watch(&filter, from).map(|batch| {
        let next = naive.revision() + 1;
        assert_eq!(batch.next, from.max(next));
        batch.events
    });
    let expected = naive.watch(&filter, from);
    // Compare only events at or after the compaction revision. It is unspecified which earlier events survive.
    let kept = |events: Vec<_>| -> Vec<_> {
        let events = events.into_iter();
        let since = naive.compact_revision();
        events
            .filter(|event: &quorum_kv::Event| event.kv.mod_revision.0 as i64 >= since)
            .collect()
    };
    assert_eq!(actual.map(kept), expected, "{filter:?} from {from}");
    for id in (0..4).map(LeaseId) {
        assert_eq!(store.lease_keys(id), naive.lease_keys(id));
    }
    assert_eq!(store.compact_revision(), naive.compact_revision());
}

#[test]
fn store_matches_naive_model() {
    let runs = std::env::var("QUORUM_KV_RUNS");
    let runs = runs.map_or(DEFAULT_RUNS, |runs| {
        runs.parse().expect("QUORUM_KV_RUNS must be a number")
    });
    for seed in 0..runs {
        let mut random = RequestGenerator(Pcg64Mcg::seed_from_u64(seed));
        let (mut store, mut naive) = (Store::default(), NaiveStore::new());
        let mut checkpoint = (store.clone(), naive.clone());
        for _ in 0..REQUESTS_PER_RUN {
            let request = random.request(naive.revision());
            assert_same_response(&mut store, &mut naive, &request);
            match random.int_below(25) {
                0..=3 => assert_same_state(&store, &mut naive, &mut random),
                4 => checkpoint = (store.clone(), naive.clone()),
                5 => (store, naive) = checkpoint.clone(),
                6 => {
                    let restored =
                        Store::restore(&store.save()).expect("a saved store can be restored");
                    assert_eq!(restored, store);
                    assert_eq!(restored.hash_kv(0), store.hash_kv(0));
                    store = restored;
                }
                _ => {}
            }
        }
    }
}
