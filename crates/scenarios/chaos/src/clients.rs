//! Random client traffic. Most of it comes from workloads, which are clients that send requests continuously. Watches
//! and single requests make up the rest.

use super::case::Case;
use bytes::Bytes;
use quorum_cluster::{
    Action, ClientId, ClientSubcommand, KeyChoice, Program, WatchRequest, Workload, World,
    default_client_url,
};
use quorum_kv::{
    CompactionRequest, Compare, CompareTarget, DeleteRangeRequest, LeaseGrantRequest, LeaseId,
    PutRequest, RangeRequest, Request, RequestOp, SortOrder, SortTarget, TxnRequest,
};
use quorum_raft::NodeId;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

// Most writes affect a single key, to keep the linearizability check fast. See `random_two_key_request`.

/// The number of clients that run a continuous workload. These clients have the lowest IDs.
const WORKLOAD_CLIENT_COUNT: u8 = 3;
/// The number of clients that send single requests and start watches.
const AD_HOC_CLIENT_COUNT: u8 = 3;

/// The limit on concurrent client commands, such as `etcdctl watch`. No new watch starts while this many are running.
const MAX_CLIENT_PROCESSES: usize = 4;

/// A generator of random client actions. Each action sends a single request, starts or interrupts a watch, or makes a
/// client send requests continuously.
#[derive(Clone, Debug)]
pub(super) struct ClientActionGenerator {
    rng: Pcg32,
    /// The number of setup actions generated so far. The first [`WORKLOAD_CLIENT_COUNT`] of them each make one client send
    /// requests continuously, and the last one starts a watch.
    setup_actions_done: u8,
    value_counter: u64,
}

impl ClientActionGenerator {
    pub(crate) fn new(case: &Case) -> ClientActionGenerator {
        ClientActionGenerator {
            rng: case.rng_stream("chaos clients"),
            setup_actions_done: 0,
            value_counter: 0,
        }
    }

    /// Returns the next setup action, or `None` once setup is complete. Setup makes several clients send requests
    /// continuously, and then starts a watch.
    pub(crate) fn next_setup_action(&mut self, world: &World) -> Option<Action> {
        if self.setup_actions_done > WORKLOAD_CLIENT_COUNT {
            return None;
        }
        self.setup_actions_done += 1;
        Some(match self.setup_actions_done {
            ..=WORKLOAD_CLIENT_COUNT => self.random_workload(ClientId(self.setup_actions_done - 1)),
            _ => self.random_watch(world),
        })
    }

    /// Generates a random client action, usually a single request. [`World::act`] may reject the action.
    pub(crate) fn next_action(&mut self, world: &World) -> Action {
        match self.rng.random_range(0..40) {
            0 => {
                let client = ClientId(self.rng.random_range(0..WORKLOAD_CLIENT_COUNT));
                self.random_workload(client)
            }
            1..4 if world.programs().count() < MAX_CLIENT_PROCESSES => self.random_watch(world),
            4 => self.interrupt_watch(world),
            _ => {
                let request = self.random_request(world);
                Action::Request {
                    client: self.random_ad_hoc_client(),
                    member: random_member(&mut self.rng, world),
                    request,
                }
            }
        }
    }

    fn random_ad_hoc_client(&mut self) -> ClientId {
        ClientId(
            self.rng
                .random_range(WORKLOAD_CLIENT_COUNT..WORKLOAD_CLIENT_COUNT + AD_HOC_CLIENT_COUNT),
        )
    }

    fn random_workload(&mut self, client: ClientId) -> Action {
        let reads = self.rng.random_range(10..70);
        let workload = Workload {
            per_second: self.rng.random_range(1..=15),
            keys: self.rng.random_range(1..=4),
            choice: if self.rng.random_ratio(1, 2) {
                KeyChoice::Uniform
            } else {
                KeyChoice::Zipf
            },
            reads,
            swaps: self.rng.random_range(0..30),
            value_bytes: self.rng.random_range(0..60),
            members: Vec::new(),
            stale: self.rng.random_range(0..60),
            // Keep leased keys rare. Lease expiry deletes keys without a request, so each indeterminate put to such a
            // key doubles the number of orderings that the linearizability check must try.
            leased: self.rng.random_range(0..12),
        };
        let load = Some(workload);
        Action::SetLoad { client, load }
    }

    /// Generates an action that starts a watch on a random key range, from the current revision or an explicit one. The
    /// watching client can connect to any member.
    fn random_watch(&mut self, world: &World) -> Action {
        let mut members: Vec<NodeId> = world.members().map(|member| member.id()).collect();
        let rotation = self.rng.random_range(0..members.len());
        members.rotate_left(rotation);
        let ranges = [
            ("", "\0"),
            ("load/", "load0"),
            ("load/0", ""),
            ("key", "kez"),
            ("key1", "load/1"),
        ];
        let (key, range_end) = choose_one(&mut self.rng, &ranges);
        let latest = latest_revision(world);
        let request = WatchRequest {
            key: key.into(),
            range_end: range_end.into(),
            start_revision: match self.rng.random_range(0..4) {
                0 => 1,
                1 => self.rng.random_range(1..=latest + 3),
                _ => 0,
            },
            prev_kv: self.rng.random_ratio(1, 2),
            progress_notify: self.rng.random_ratio(1, 4),
            no_put: self.rng.random_ratio(1, 8),
            no_delete: self.rng.random_ratio(1, 8),
        };
        let program = Program {
            endpoints: members.into_iter().map(default_client_url).collect(),
            command_timeout_us: Program::COMMAND_TIMEOUT_US,
            job: ClientSubcommand::Watch(vec![request]),
            ..Program::default()
        };
        Action::Run {
            client: self.random_ad_hoc_client(),
            program: Box::new(program),
            typed: String::new(),
        }
    }

    /// Generates an action that interrupts a running watch, as Ctrl-C would. If no watch is running, the action names a
    /// client process that doesn't exist, and [`World::act`] rejects it.
    fn interrupt_watch(&mut self, world: &World) -> Action {
        let is_watch =
            |subcommand: &ClientSubcommand| matches!(subcommand, ClientSubcommand::Watch(_));
        let running = world.programs().find(|it| is_watch(&it.program.job));
        let process = running.map_or(world.next_process_id(), |running| running.run);
        Action::Interrupt { run: process }
    }

    fn random_key(&mut self) -> Bytes {
        format!("key{}", self.rng.random_range(0..4)).into()
    }

    fn next_value(&mut self) -> Bytes {
        self.value_counter += 1;
        self.value_counter.to_string().into()
    }

    fn random_request(&mut self, world: &World) -> Request {
        let key = self.random_key();
        match self.rng.random_range(0..40) {
            0..16 => Request::put(key, self.next_value()),
            16..21 => Request::delete(key),
            21..28 => Request::get(key, false),
            28 => Request::get(key, true),
            29..33 => Request::Range(self.random_stale_range(world)),
            33 | 34 => self.random_two_key_request(),
            35 => Request::LeaseGrant(LeaseGrantRequest {
                ttl: 1,
                id: LeaseId(self.rng.random_range(1..4)),
            }),
            36 | 37 => Request::Put(PutRequest {
                key: "leased".into(),
                value: self.next_value(),
                lease: LeaseId(self.rng.random_range(1..4)),
                prev_kv: true,
                ..PutRequest::default()
            }),
            38 => Request::get("leased", false),
            _ => Request::Compaction(CompactionRequest {
                revision: latest_revision(world) - self.rng.random_range(0..20),
                physical: false,
            }),
        }
    }

    /// Generates a range read that may return stale data, because it is serializable or reads an old revision.
    fn random_stale_range(&mut self, world: &World) -> RangeRequest {
        let random_or_zero = |rng: &mut Pcg32, max: i64| {
            if rng.random_ratio(1, 2) {
                rng.random_range(0..=max)
            } else {
                0
            }
        };
        let latest = latest_revision(world);
        let ranges = [("\0", "\0"), ("key", "kez"), ("load/", "load0")];
        let (key, range_end) = choose_one(&mut self.rng, &ranges);
        let revision = random_or_zero(&mut self.rng, latest);
        let orders = [SortOrder::None, SortOrder::Ascend, SortOrder::Descend];
        let targets = [SortTarget::Key, SortTarget::Mod, SortTarget::Value];
        RangeRequest {
            key: key.into(),
            range_end: range_end.into(),
            limit: random_or_zero(&mut self.rng, 4),
            revision,
            sort_order: choose_one(&mut self.rng, &orders),
            sort_target: choose_one(&mut self.rng, &targets),
            serializable: revision == 0 || self.rng.random_ratio(1, 2),
            keys_only: self.rng.random_ratio(1, 4),
            count_only: self.rng.random_ratio(1, 8),
            min_mod_revision: random_or_zero(&mut self.rng, latest) / 4,
            ..RangeRequest::default()
        }
    }

    /// Generates a request that covers the two keys `pair0` and `pair1`.
    ///
    /// No other kind of request writes these keys, so their history stays short. This keeps the linearizability check
    /// fast: it must check all keys of a request together, which is slow if they have a long history.
    fn random_two_key_request(&mut self) -> Request {
        let [first, second] = [Bytes::from_static(b"pair0"), Bytes::from_static(b"pair1")];
        let end = Bytes::from_static(b"pair2");
        let delete = DeleteRangeRequest {
            key: first.clone(),
            range_end: end.clone(),
            prev_kv: true,
        };
        let value = self.next_value();
        let put = |key: &Bytes| {
            RequestOp::Put(PutRequest {
                key: key.clone(),
                value: value.clone(),
                ..PutRequest::default()
            })
        };
        match self.rng.random_range(0..4) {
            0 => Request::DeleteRange(delete),
            1 => Request::Range(RangeRequest {
                key: first,
                range_end: end,
                ..RangeRequest::default()
            }),
            _ => {
                let missing = Compare {
                    key: first.clone(),
                    target: CompareTarget::Create(0),
                    ..Compare::default()
                };
                Request::Txn(TxnRequest {
                    compare: vec![missing],
                    success: vec![put(&first), put(&second)],
                    failure: vec![RequestOp::DeleteRange(delete)],
                })
            }
        }
    }
}

pub(super) fn random_member(rng: &mut Pcg32, world: &World) -> NodeId {
    let ids: Vec<NodeId> = world.members().map(|member| member.id()).collect();
    choose_one(rng, &ids)
}

fn choose_one<T: Copy>(rng: &mut Pcg32, items: &[T]) -> T {
    *items.choose(rng).expect("the slice is not empty")
}

/// Returns the highest store revision of any running member.
fn latest_revision(world: &World) -> i64 {
    let servers = world.members().filter_map(|member| member.server());
    let revisions = servers.map(|server| server.store().revision().0);
    i64::try_from(revisions.max().unwrap_or(1)).unwrap_or(i64::MAX)
}
