//! Client programs and workloads under random faults, with all checkers enabled.

use crate::support::sessions::SECOND;
use quorum_check::Checker;
use quorum_cluster::{
    Action, Call, ClientId, ClientSubcommand, Elect, Input, Links, Lock, NewMember, OperationId,
    ProcessId, Program, ProgramEvent, TimeToLive, TraceEventKind, V2ClientSubcommand, V2Wait,
    WatchRequest, Workload, World, WorldOptions, default_client_url, member_id,
};
use quorum_kv::{CompactionRequest, LeaseGrantRequest, LeaseId, Request, V2Method, V2Request};
use quorum_raft::NodeId;
use rand::{Rng, RngExt, SeedableRng};
use rand_pcg::Pcg32;
use std::collections::BTreeSet;

struct FaultInjector {
    world: World,
    checker: Checker,
    rng: Pcg32,
    /// The client operations that have been invoked but have not completed.
    pending_operations: BTreeSet<OperationId>,
    exited_processes: BTreeSet<ProcessId>,
}

impl FaultInjector {
    fn new(seed: u64, options: WorldOptions) -> FaultInjector {
        FaultInjector {
            world: World::new(options, seed).unwrap(),
            checker: Checker::default(),
            rng: Pcg32::seed_from_u64(seed),
            pending_operations: BTreeSet::new(),
            exited_processes: BTreeSet::new(),
        }
    }

    fn check_new_events(&mut self) {
        let events = self.world.take_trace();
        let violations = self.checker.observe(&events, &self.world);
        assert_eq!(violations.len(), 0, "{}", violations[0]);
        for event in events {
            match event.fact {
                TraceEventKind::Called { operation, .. } => {
                    assert!(self.pending_operations.insert(operation))
                }
                TraceEventKind::Returned { operation, .. } => {
                    assert!(
                        self.pending_operations.remove(&operation),
                        "{operation:?} returns twice"
                    );
                }
                TraceEventKind::Ran { run, event, .. } => {
                    assert!(
                        !self.exited_processes.contains(&run),
                        "{run:?} emitted an event after exiting"
                    );
                    if matches!(*event, ProgramEvent::Ended(_)) {
                        self.exited_processes.insert(run);
                    }
                }
                _ => {}
            }
        }
    }

    fn try_act(&mut self, action: Action) -> bool {
        let done = self.world.act(action).is_ok();
        self.check_new_events();
        done
    }

    fn advance(&mut self, us: u64) {
        let until = self.world.now().after(us);
        while self.world.next_time().is_some_and(|next| next <= until) {
            self.world.step();
            self.check_new_events();
        }
        self.world.advance_to_if_idle(until);
    }

    fn random_member(&mut self) -> NodeId {
        let ids: Vec<NodeId> = self.world.members().map(|member| member.id()).collect();
        ids[self.rng.random_range(0..ids.len())]
    }

    fn random_key(&mut self) -> String {
        format!("k{}", self.rng.random_range(0..3))
    }

    fn random_call(&mut self) -> Call {
        let key = self.random_key();
        let lease = LeaseId(self.rng.random_range(0..5));
        match self.rng.random_range(0..17) {
            0..3 => Call::Store(Request::put(key, self.rng.next_u32().to_string())),
            3..5 => Call::Store(Request::get(key, false)),
            5 => Call::Store(Request::get(key, true)),
            6 => Call::Store(Request::delete(key)),
            7 => Call::Store(Request::LeaseGrant(LeaseGrantRequest { ttl: 2, id: lease })),
            8 => Call::LeaseKeepAlive(lease),
            9 => Call::LeaseTimeToLive(TimeToLive {
                id: lease,
                keys: true,
            }),
            10 => Call::MemberList(true),
            11 => Call::MemberAdd(NewMember {
                peer_urls: vec![format!("http://127.0.0.1:{}", self.rng.random_range(1..9))],
                learner: self.rng.random_range(0..2) == 0,
            }),
            12 => Call::MemberRemove(member_id(self.random_member())),
            13 => Call::MemberPromote(member_id(self.random_member())),
            14 => Call::HashKv(0),
            15 => Call::Store(Request::V2(V2Request {
                method: V2Method::Put,
                path: key,
                value: "v".to_owned(),
                expiration: self.rng.random_range(0..2) * SECOND,
                ..V2Request::default()
            })),
            _ => Call::Store(Request::Compaction(CompactionRequest {
                revision: self.rng.random_range(0..20),
                physical: false,
            })),
        }
    }

    fn random_subcommand(&mut self) -> ClientSubcommand {
        let watch = WatchRequest {
            key: self.random_key().into(),
            start_revision: self.rng.random_range(0..20),
            ..WatchRequest::default()
        };
        let wait = V2Wait {
            key: self.random_key(),
            ..V2Wait::default()
        };
        match self.rng.random_range(0..24) {
            0..5 => ClientSubcommand::Call(self.random_call()),
            5 => ClientSubcommand::Each(self.random_call()),
            6 => ClientSubcommand::EachMember(Call::Status),
            7 => ClientSubcommand::Health,
            8 => ClientSubcommand::Watch(vec![watch]),
            9 => ClientSubcommand::KeepAlive(LeaseId(self.rng.random_range(0..5))),
            10 => ClientSubcommand::Lock(Lock {
                name: "m".into(),
                ttl: 3,
                hold: self.rng.random_range(0..2) == 0,
            }),
            11 => ClientSubcommand::Elect(Elect {
                name: "e".into(),
                proposal: "p".into(),
                ttl: 3,
            }),
            12 => ClientSubcommand::Observe("e".into()),
            13 => ClientSubcommand::MoveLeader(member_id(self.random_member())),
            14 => ClientSubcommand::V2(V2ClientSubcommand::WatchForever(wait)),
            15 => ClientSubcommand::V2(V2ClientSubcommand::Members),
            16 => ClientSubcommand::V2(V2ClientSubcommand::ClusterHealth),
            17 => ClientSubcommand::V2(V2ClientSubcommand::MemberRemove(member_id(
                self.random_member(),
            ))),
            18 => ClientSubcommand::HealthOfMembers,
            19 => ClientSubcommand::Disarm,
            20 => ClientSubcommand::UserDetail("root".to_owned()),
            21 => ClientSubcommand::AuthEnable,
            22 => ClientSubcommand::Patient(self.random_call()),
            _ => ClientSubcommand::V2(V2ClientSubcommand::Call(self.random_call())),
        }
    }

    fn random_action(&mut self) -> Action {
        let member = self.random_member();
        let client = ClientId(self.rng.random_range(0..3));
        let run = ProcessId(self.rng.random_range(0..self.world.next_process_id().0 + 1));
        let links = Links::Of(member);
        let for_us = self.rng.random_range(1..2 * SECOND);
        match self.rng.random_range(0..26) {
            0..9 => {
                let count = self.rng.random_range(1..4);
                let endpoints = (0..count)
                    .map(|_| default_client_url(self.random_member()))
                    .collect();
                Action::Run {
                    client,
                    program: Box::new(Program::new(endpoints, self.random_subcommand())),
                    typed: String::new(),
                }
            }
            9..12 => Action::Interrupt { run },
            12 => Action::Feed {
                run,
                input: Input::Watch(WatchRequest::default()),
            },
            13 => Action::Join {
                member: NodeId(self.rng.random_range(4..8)),
            },
            14 => Action::SetLoad {
                client,
                load: Some(Workload::default()),
            }
            .during(for_us),
            15 | 16 => Action::Crash { member }.during(for_us),
            17 => Action::Pause { member }.during(for_us),
            18 => Action::CutLinks { links }.during(for_us),
            19 => Action::SetLoss {
                links: Links::between(
                    quorum_cluster::Address::Client(client),
                    quorum_cluster::Address::Member(member),
                ),
                loss_ppm: 200_000,
            }
            .during(for_us),
            20 => Action::SetDuplication {
                links: Links::between(
                    quorum_cluster::Address::Client(client),
                    quorum_cluster::Address::Member(member),
                ),
                duplicate_ppm: 300_000,
            }
            .during(for_us),
            21 => Action::JumpClock {
                member,
                by_us: self.rng.random_range(-3_000_000..3_000_000),
            },
            22 => Action::TimeOutNow { member },
            23 => Action::Restart { member },
            24 => Action::SlowDown {
                member,
                delay_us: 20_000,
            }
            .during(for_us),
            _ => Action::Partition {
                groups: vec![vec![member]],
            }
            .during(for_us),
        }
    }
}

#[test]
fn programs_exit_and_safety_holds_under_random_faults() {
    let factor = std::env::var("STORM_FACTOR").map_or(1, |factor| factor.parse().unwrap());
    for seed in 0..12 * factor {
        let mut options = match seed % 2 {
            0 => WorldOptions::etcd(),
            _ => WorldOptions::with_members(3),
        };
        options.raft.compaction_distance = 30;
        options.raft.compaction_tail = 3;
        let mut injector = FaultInjector::new(seed, options);
        injector.advance(2 * SECOND);
        for _ in 0..150 {
            let action = injector.random_action();
            injector.try_act(action);
            let gap = injector.rng.random_range(1..300_000);
            injector.advance(gap);
        }
        // Wait long enough for every program that terminates on its own to exit.
        injector.advance(60 * SECOND);
        for running in injector.world.programs() {
            let may_still_run = matches!(
                running.program.job,
                ClientSubcommand::Patient(_)
                    | ClientSubcommand::UserDetail(_)
                    | ClientSubcommand::AuthEnable
                    | ClientSubcommand::Watch(_)
                    | ClientSubcommand::KeepAlive(_)
                    | ClientSubcommand::Lock(_)
                    | ClientSubcommand::Elect(_)
                    | ClientSubcommand::Observe(_)
                    | ClientSubcommand::V2(V2ClientSubcommand::WatchForever(_))
            );
            assert!(
                may_still_run,
                "seed {seed}: {:?} should have ended",
                running.program
            );
        }
        let running: Vec<ProcessId> = injector
            .world
            .programs()
            .map(|running| running.run)
            .collect();
        for run in running {
            injector.try_act(Action::Interrupt { run });
        }
        for member in (1..8).map(NodeId) {
            injector.try_act(Action::Restart { member });
        }
        injector.try_act(Action::Heal);
        injector.advance(20 * SECOND);
    }
}
