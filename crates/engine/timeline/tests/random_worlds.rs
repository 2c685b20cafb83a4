//! Property tests with random actions on random clusters: nothing panics, Raft's safety properties hold after every
//! step, and the cluster recovers once all faults are healed.
//!
//! The test cases are deterministic. To run different or more cases:
//! `PROPTEST_RNG_SEED=2 PROPTEST_CASES=5000 cargo test --release -p quorum-timeline random_worlds`.

use bytes::Bytes;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{RngSeed, TestRunner};
use quorum_cluster::{Action, ClientId, Packet, TraceEventKind, WorldOptions};
use quorum_kv::{Request, Store};
use quorum_raft::{Entry, Event, Index, Message, NodeId, Role, Term, VoteVerdict};
use quorum_timeline::Session;
use std::collections::BTreeMap;

/// A randomly generated action or wait. Its numbers are taken modulo the number of members, keys or clients.
#[derive(Clone, Debug)]
enum RandomAction {
    Put(u8, u8, u8),
    Get(u8, u8, bool),
    Delete(u8, u8),
    Crash(u8),
    Restart(u8),
    Partition(u16),
    ThreeWayPartition(u16, u16),
    Heal,
    ElectionTimeout(u8),
    RunSteps(u8),
    Wait(u32),
}

fn random_action() -> impl Strategy<Value = RandomAction> {
    prop_oneof![
        4 => any::<(u8, u8, u8)>().prop_map(|(member, key, value)| RandomAction::Put(member, key, value)),
        2 => any::<(u8, u8, bool)>().prop_map(|(member, key, serializable)| RandomAction::Get(member, key, serializable)),
        1 => any::<(u8, u8)>().prop_map(|(member, key)| RandomAction::Delete(member, key)),
        2 => any::<u8>().prop_map(RandomAction::Crash),
        2 => any::<u8>().prop_map(RandomAction::Restart),
        1 => any::<u16>().prop_map(RandomAction::Partition),
        1 => any::<(u16, u16)>().prop_map(|(one, two)| RandomAction::ThreeWayPartition(one, two)),
        2 => Just(RandomAction::Heal),
        1 => any::<u8>().prop_map(RandomAction::ElectionTimeout),
        6 => any::<u8>().prop_map(RandomAction::RunSteps),
        3 => (0..400_000_u32).prop_map(RandomAction::Wait),
    ]
}

fn random_options() -> impl Strategy<Value = WorldOptions> {
    let members = prop_oneof![1 => Just(1), 1 => Just(2), 4 => Just(3), 1 => Just(4), 4 => Just(5), 1 => Just(9)];
    let network = (0..20_000_u64, 0..40_000_u64);
    let disk = (0..20_000_u64, 0..20_000_u64);
    let switches = any::<(bool, bool, bool)>();
    (members, network, disk, switches).prop_map(|(members, network, disk, switches)| {
        let mut options = WorldOptions::with_members(members);
        (options.network.latency_us, options.network.jitter_us) = network;
        (options.disk.sync_us, options.disk.jitter_us) = disk;
        // Pre-vote and check-quorum are enabled in most cases, as they are in etcd.
        options.raft.pre_vote = switches.0 || switches.2;
        options.raft.check_quorum = switches.1 || switches.2;
        options
    })
}

impl RandomAction {
    /// Converts this to a simulator action, or returns `None` if it only lets the simulation run.
    fn to_action(&self, members: u64) -> Option<Action> {
        let id = |number: u8| NodeId(u64::from(number) % members + 1);
        let key = |number: u8| Bytes::from(vec![b'a' + number % 3]);
        let client = |number: u8| ClientId(number % 4);
        let request = |client, member, request| Action::Request {
            client,
            member,
            request,
        };
        let side = |bits: u16, shift: u16| -> Vec<NodeId> {
            let inside = |id: &NodeId| (u64::from(bits) >> (id.0 + u64::from(shift) - 1)) & 1 == 1;
            (1..=members).map(NodeId).filter(inside).collect()
        };
        Some(match self {
            RandomAction::Put(m, k, v) => {
                let (key, value) = (key(*k), vec![*v]);
                request(client(*v), id(*m), Request::put(key, value))
            }
            RandomAction::Get(m, k, serializable) => {
                let (key, serializable) = (key(*k), *serializable);
                request(client(*k), id(*m), Request::get(key, serializable))
            }
            RandomAction::Delete(m, k) => {
                let key = key(*k);
                request(client(*m), id(*m), Request::delete(key))
            }
            RandomAction::Crash(m) => Action::Crash { member: id(*m) },
            RandomAction::Restart(m) => Action::Restart { member: id(*m) },
            RandomAction::Partition(bits) => Action::Partition {
                groups: vec![side(*bits, 0)],
            },
            RandomAction::ThreeWayPartition(one, two) => Action::Partition {
                groups: vec![side(*one & !*two, 0), side(*two, 0)],
            },
            RandomAction::Heal => Action::Heal,
            RandomAction::ElectionTimeout(m) => Action::TimeOutNow { member: id(*m) },
            RandomAction::RunSteps(_) | RandomAction::Wait(_) => return None,
        })
    }
}

/// A monitor that panics if a Raft safety property is violated. It uses only the trace and the members' logs,
/// independently of the built-in checkers.
#[derive(Default)]
struct SafetyMonitor {
    checked_events: usize,
    leaders: BTreeMap<Term, NodeId>,
    /// The candidate that each voter voted for in each term.
    votes: BTreeMap<(NodeId, Term), NodeId>,
    /// All log entries that any member has committed.
    committed_entries: Vec<Entry>,
    /// The index up to which each member's log has been compared with `committed_entries`. It is reset when the member
    /// restarts.
    compared_index: BTreeMap<NodeId, Index>,
    store_by_applied_index: BTreeMap<Index, Store>,
}

impl SafetyMonitor {
    fn check(&mut self, session: &Session) {
        self.check_new_events(session);
        for member in session.world().members() {
            let Some(server) = member.server() else {
                self.compared_index.remove(&member.id());
                continue;
            };
            let node = server.node();
            assert!(
                node.commit_index() <= node.last_index(),
                "commit index exceeds last index"
            );
            assert!(
                node.applied_index() <= node.commit_index(),
                "applied index exceeds commit index"
            );
            let from = self
                .compared_index
                .get(&member.id())
                .copied()
                .unwrap_or_default();
            assert!(from <= node.commit_index(), "commit index decreased");
            for index in from.0 + 1..=node.commit_index().0 {
                let entry = node
                    .entry(Index(index))
                    .expect("committed entries are in the log");
                let slot = usize::try_from(index - 1).unwrap();
                match self.committed_entries.get(slot) {
                    Some(known) => assert_eq!(entry, known, "State Machine Safety violated"),
                    None => self.committed_entries.push(entry.clone()),
                }
            }
            self.compared_index.insert(member.id(), node.commit_index());
            let known = self.store_by_applied_index.entry(node.applied_index());
            let store = known.or_insert_with(|| server.store().clone());
            assert_eq!(
                store,
                server.store(),
                "stores differ at the same applied index"
            );
        }
    }

    fn check_new_events(&mut self, session: &Session) {
        for event in session.trace().iter_from(self.checked_events) {
            match &event.fact {
                TraceEventKind::Learned {
                    member,
                    event:
                        Event::RoleChanged {
                            role: Role::Leader,
                            term,
                            ..
                        },
                } => {
                    let first = *self.leaders.entry(*term).or_insert(*member);
                    assert_eq!(
                        first, *member,
                        "two leaders in term {term} (Election Safety)"
                    );
                    self.check_leader_completeness(session, *member);
                }
                TraceEventKind::Sent { packet, .. } => {
                    if let Packet::Raft(envelope) = &**packet
                        && let (Message::VoteResponse { verdict }, Some(term)) =
                            (&envelope.message, envelope.term)
                        && *verdict == VoteVerdict::Granted
                    {
                        let vote = self.votes.entry((envelope.from, term));
                        let first = *vote.or_insert(envelope.to);
                        assert_eq!(first, envelope.to, "two votes in term {term}");
                    }
                }
                _ => {}
            }
        }
        self.checked_events = session.trace().len();
    }

    /// Checks Leader Completeness: a new leader has all committed entries.
    fn check_leader_completeness(&self, session: &Session, leader: NodeId) {
        let member = session
            .world()
            .member(leader)
            .expect("the leader is a member");
        if let Some(server) = member.server() {
            for entry in &self.committed_entries {
                let leader_entry = server.node().entry(entry.index);
                assert_eq!(
                    leader_entry,
                    Some(entry),
                    "the new leader has all committed entries"
                );
            }
        }
    }
}

/// Executes one random action, checking the safety properties after every step.
fn execute(session: &mut Session, monitor: &mut SafetyMonitor, step: &RandomAction) {
    if let Some(action) = step.to_action(session.options().members as u64) {
        let before = (
            session.steps(),
            session.trace().len(),
            session.recording().clone(),
        );
        if session.act(action).is_err() {
            let after = (
                session.steps(),
                session.trace().len(),
                session.recording().clone(),
            );
            assert_eq!(before, after, "a rejected action changes nothing");
        }
    }
    monitor.check(session);
    match step {
        RandomAction::RunSteps(count) => {
            for _ in 0..*count {
                session.step();
                monitor.check(session);
            }
        }
        RandomAction::Wait(us) => advance(session, monitor, u64::from(*us)),
        _ => {}
    }
}

fn advance(session: &mut Session, monitor: &mut SafetyMonitor, us: u64) {
    let end = session.now().after(us);
    while session.world().next_time().is_some_and(|next| next <= end) {
        session.step();
        monitor.check(session);
    }
    session.advance(end.since(session.now()));
}

/// Heals all faults and waits, then checks that there is a leader, that logs and stores have converged, and that no
/// request is pending.
fn heal_and_check_convergence(session: &mut Session, monitor: &mut SafetyMonitor) {
    let _ = session.act(Action::Heal);
    let all: Vec<NodeId> = session.world().members().map(|m| m.id()).collect();
    for member in all {
        let _ = session.act(Action::Restart { member });
    }
    advance(session, monitor, 10_000_000);
    let put = Request::put("last", "word");
    let member = session
        .world()
        .leader()
        .expect("a leader is elected after healing")
        .id();
    let last = Action::Request {
        client: ClientId(25),
        member,
        request: put,
    };
    session.act(last).expect("the request is valid");
    advance(session, monitor, 3_000_000);
    let (first, others) = {
        let mut servers = session
            .world()
            .members()
            .filter_map(|member| member.server());
        (
            servers.next().expect("all members are running"),
            servers.collect::<Vec<_>>(),
        )
    };
    assert!(
        first.store().get(b"last").is_some(),
        "the final write is applied"
    );
    for other in others {
        assert_eq!(first.store(), other.store(), "all stores are equal");
        assert_eq!(first.node().last_index(), other.node().last_index());
        assert_eq!(first.node().commit_index(), other.node().commit_index());
    }
    let waiting: Vec<_> = session.world().pending_operations().collect();
    assert!(
        waiting.is_empty(),
        "requests are still pending: {waiting:?}"
    );
}

fn proptest_config() -> ProptestConfig {
    let from_environment = ProptestConfig::default();
    let chosen = std::env::var_os("PROPTEST_RNG_SEED").is_some();
    ProptestConfig {
        cases: match std::env::var_os("PROPTEST_CASES") {
            Some(_) => from_environment.cases,
            None => 200,
        },
        rng_seed: if chosen {
            from_environment.rng_seed
        } else {
            RngSeed::Fixed(1)
        },
        failure_persistence: None,
        ..from_environment
    }
}

/// Validates the monitor itself: with a Raft rule disabled, some random cluster must violate a safety property.
#[test]
fn disabled_rule_causes_violation() {
    use quorum_raft::rules::{Rule, Rules};
    for rule in [
        Rule::MajorityQuorum,
        Rule::OneVotePerTerm,
        Rule::UpToDateLog,
    ] {
        let mut runner = TestRunner::new(proptest_config());
        let strategy = (random_options(), any::<u64>(), vec(random_action(), 1..60));
        let violated = (0..400).any(|_| {
            let tree = strategy
                .new_tree(&mut runner)
                .expect("the strategy generates a case");
            let (mut options, seed, steps) = tree.current();
            options.raft.rules = Rules::all().without(rule);
            let played = std::panic::catch_unwind(|| {
                let mut session = Session::new(options, seed).unwrap();
                let mut monitor = SafetyMonitor::default();
                for step in &steps {
                    execute(&mut session, &mut monitor, step);
                }
            });
            played.is_err()
        });
        assert!(violated, "no violation with {rule:?} disabled");
    }
}

proptest! {
    #![proptest_config(proptest_config())]

    #[test]
    fn random_actions_preserve_safety(
        options in random_options(),
        seed in any::<u64>(),
        actions in vec(random_action(), 1..60),
    ) {
        let mut session = Session::new(options, seed).unwrap();
        let mut monitor = SafetyMonitor::default();
        for action in &actions {
            execute(&mut session, &mut monitor, action);
        }
        heal_and_check_convergence(&mut session, &mut monitor);

        let again = session.recording().replay().unwrap();
        prop_assert_eq!(again.trace_hash(), session.trace_hash());
        prop_assert_eq!(again.now(), session.now());
        prop_assert!(!session.checker().is_violated());
    }
}
