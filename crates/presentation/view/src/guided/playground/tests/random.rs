//! A seeded property test: applies random actions to clusters of 1 to 9 members, and checks the view against the engine
//! after every step. `QUORUM_PLAYGROUND_RUNS` sets the number of runs.

use super::*;
use crate::guided::playground::faults::is_partitioned;
use crate::model::members::{last_index, log_entry, running_nodes};
use crate::model::replication::{MeterState, MeterSubject, QuorumMeter};
use crate::test_support::Xorshift;
use quorum_cluster::{Member, OperationId};
use quorum_raft::{Index, Node, Role};
use std::collections::{BTreeMap, BTreeSet};

/// The ground truth of a simulation run, collected from the members' own state after every step.
#[derive(Default)]
struct Oracle {
    /// The writes that have ever been in a log. `committed` has those at or below some member's commit index.
    appended: BTreeSet<OperationId>,
    committed: BTreeSet<OperationId>,
    /// The last value that each member had while it was running.
    values: BTreeMap<NodeId, Option<String>>,
    /// The writes that the view has reported as discarded or lost.
    failed: BTreeSet<OperationId>,
    /// The names of the states seen so far, used to check the test's coverage.
    seen_states: BTreeSet<String>,
}

impl Oracle {
    /// Records the members' logs and values. Returns whether a write was committed since the last call.
    fn observe(&mut self, world: &World) -> bool {
        let before = self.committed.len();
        for member in world.members() {
            for index in (1..=last_index(member).0).map(Index) {
                let entry = log_entry(member, index).unwrap();
                if let Some(id) = OperationId::from_payload(&entry.payload) {
                    self.appended.insert(id);
                    if index <= member.commit_index() {
                        self.committed.insert(id);
                    }
                }
            }
            if let Some(server) = member.server() {
                let stored = server.store().get(KEY.as_bytes());
                let value = stored.map(|it| String::from_utf8_lossy(&it.value).into_owned());
                self.values.insert(member.id(), value);
            }
        }
        self.committed.len() > before
    }

    fn check(&mut self, fixture: &mut Fixture) {
        let has_committed = self.observe(fixture.session.world());
        let (writes, replication) = (fixture.writes(), fixture.replication());
        let text = fixture.status_text();
        assert!(text.ends_with(['.', '*']), "{text}");
        let world = fixture.session.world();
        let total = world.members().count();

        let shows_commit = |meter: &QuorumMeter| meter.state == MeterState::Committed;
        assert!(!has_committed || replication.quorum_meters.iter().any(shows_commit));
        for meter in &replication.quorum_meters {
            self.seen_states.insert(format!("meter {:?}", meter.state));
            let node = world
                .member(meter.leader_or_candidate)
                .unwrap()
                .server()
                .unwrap()
                .node();
            let counted = &meter.tallies[0].counted_voters;
            let has_quorum = 2 * counted.len() > total;
            match meter.subject {
                MeterSubject::Write { index, .. } | MeterSubject::OtherEntry(index) => {
                    let is_committed = meter.state == MeterState::Committed;
                    assert_eq!(node.role(), Role::Leader);
                    assert_eq!(is_committed, node.commit_index() >= index);
                    if let MeterSubject::Write { operation, .. } = meter.subject {
                        assert!(!is_committed || self.committed.contains(&operation));
                    }
                    let is_earlier_term = meter.state == MeterState::EarlierTerm;
                    assert_eq!(
                        is_earlier_term,
                        !is_committed && node.term_at(index) < Some(node.term())
                    );
                    assert!(is_earlier_term || has_quorum == is_committed);
                    for member in world.members() {
                        let matched = node.progress(member.id()).unwrap().match_index >= index;
                        assert_eq!(counted.contains(&member.id()), matched);
                    }
                }
                _ => {
                    let is_leader = node.role() == Role::Leader;
                    assert_eq!(meter.state == MeterState::Elected, is_leader);
                    assert_eq!(has_quorum, is_leader);
                }
            }
        }

        for side in &replication.partition_sides {
            for from in &side.members {
                let running = running_nodes(world).map(Node::id);
                let reached = running.filter(|to| to == from || world.connected(*from, *to));
                assert_eq!(reached.count(), side.running_voters);
            }
            assert_eq!(side.has_quorum, 2 * side.running_voters > total);
            self.seen_states.insert(format!("side {}", side.has_quorum));
        }

        let is_leader = |node: &&Node| node.role() == Role::Leader;
        let latest_term = running_nodes(world).filter(is_leader).map(Node::term).max();
        for value in &replication.values {
            assert_eq!(value.applied, self.values[&value.member], "{value:?}");
            let node = running_nodes(world).find(|node| node.id() == value.member);
            let term = node.filter(is_leader).map(Node::term);
            assert!(value.is_stale_leader || term.is_none() || term == latest_term);
            if value.is_stale {
                let entries = node.unwrap().entries(..=node.unwrap().applied_index());
                let applied: Vec<_> = entries
                    .filter_map(|it| OperationId::from_payload(&it.payload))
                    .collect();
                let mut acknowledged = writes
                    .iter()
                    .filter(|it| matches!(it.response, Response::Ok(_)));
                assert!(acknowledged.any(|write| !applied.contains(&write.operation)));
                self.seen_states.insert("stale".to_owned());
            }
        }

        for write in &writes {
            let id = write.operation;
            let is_committed = self.committed.contains(&id);
            assert_eq!(write.state.is_committed(), is_committed, "{write:?}");
            match write.state {
                WriteState::Discarded => assert!(self.appended.contains(&id), "{write:?}"),
                WriteState::RequestLost(_) => assert!(!self.appended.contains(&id), "{write:?}"),
                _ => assert!(!self.failed.contains(&id), "{write:?}"),
            }
            if matches!(
                write.state,
                WriteState::Discarded | WriteState::RequestLost(_)
            ) {
                self.failed.insert(id);
            }
            self.seen_states.insert(write.state_text().to_owned());
        }
    }

    fn advance(&mut self, fixture: &mut Fixture, us: u64) {
        let until = fixture.session.now().after(us);
        let is_due = |next| next <= until;
        while fixture.session.world().next_time().is_some_and(is_due) {
            fixture.session.step();
            self.check(fixture);
        }
        fixture.session.advance(until.since(fixture.session.now()));
        self.check(fixture);
    }
}

fn act_randomly(fixture: &mut Fixture, random: &mut Xorshift, size: u64) {
    let member = NodeId(1 + random.below(size));
    let client = CLIENT_IDS[random.below(2) as usize];
    let world = fixture.session.world();
    let action = match random.below(14) {
        0..=5 => return drop(fixture.write(client)),
        6 => {
            fixture.clients.set_endpoint(client, member);
            return fixture.clients.fail_over_clients(&CLIENT_IDS, world);
        }
        7 | 8 => match crash_button(&fixture.session) {
            CrashButton::Crash(member) => Action::Crash { member },
            CrashButton::Restart(member) => Action::Restart { member },
            CrashButton::NoLeader => return,
        },
        9 if world.member(member).unwrap().server().is_some() => Action::Crash { member },
        9 => Action::Restart { member },
        10 | 11 if is_partitioned(world) => Action::Heal,
        10..=12 => match partition_action(world, &mut fixture.clients) {
            Some(action) => action,
            None => return,
        },
        _ => {
            let mut groups = vec![Vec::new(); 3];
            (1..=size).for_each(|id| groups[random.below(3) as usize].push(NodeId(id)));
            groups.retain(|group| !group.is_empty());
            Action::Partition { groups }
        }
    };
    if world.check(&action).is_ok() {
        fixture.act(action);
    }
}

fn run_seed(seed: u64) -> BTreeSet<String> {
    let size = 1 + seed % 9;
    println!("seed {seed}, {size} members");
    let mut random = Xorshift::new(seed);
    let (mut fixture, mut oracle) = (Fixture::new(size as usize), Oracle::default());
    oracle.observe(fixture.session.world());
    for _ in 0..24 {
        act_randomly(&mut fixture, &mut random, size);
        oracle.check(&mut fixture);
        let longest = [1, 8_000, 30_000, 30_000, 100_000, 2_500_000][random.below(6) as usize];
        oracle.advance(&mut fixture, random.below(longest));
    }
    if random.below(2) == 0 {
        oracle.advance(&mut fixture, 5_000_000);
    }

    // Repair all faults, after which every write must reach its final state.
    if is_partitioned(fixture.session.world()) {
        fixture.act(Action::Heal);
    }
    let members = fixture.session.world().members();
    let down = members.filter(|it| it.server().is_none()).map(Member::id);
    for member in down.collect::<Vec<_>>() {
        fixture.restart(member.0);
        oracle.check(&mut fixture);
    }
    while is_unsettled_or_pending(fixture.session.world()) {
        oracle.advance(&mut fixture, 200_000);
    }
    oracle.advance(&mut fixture, 300_000);
    let writes = fixture.writes();
    for write in &writes {
        let is_committed = oracle.committed.contains(&write.operation);
        let has_failed = oracle.failed.contains(&write.operation);
        assert_ne!(is_committed, has_failed, "{write:?}");
    }
    // A new tracker, as after seeking straight to the end, must report the same states.
    let after_seek = crate::test_support::writes(&mut WriteTracker::default(), &fixture.session);
    assert_eq!(after_seek, writes);
    assert_eq!(speed(&fixture), SpeedLevel::Idle);
    assert!(fixture.replication().values.iter().all(|it| !it.is_stale));
    oracle.seen_states
}

#[test]
fn view_matches_engine_after_every_step_of_random_runs() {
    let runs = std::env::var("QUORUM_PLAYGROUND_RUNS").map_or(36, |runs| runs.parse().unwrap());
    let seen: BTreeSet<String> = (0..runs).flat_map(run_seed).collect();
    for kind in [
        "meter Committed",
        "meter NoQuorum",
        "meter Elected",
        "side true",
        "side false",
        "stale",
        "No majority",
        "Leader not known",
        "Timed out: outcome unknown",
        "Discarded",
        "Dropped: leader was unreachable",
        "Lost: forwarded to a crashed leader",
    ] {
        assert!(seen.contains(kind), "no run reached {kind}: {seen:?}");
    }
}
