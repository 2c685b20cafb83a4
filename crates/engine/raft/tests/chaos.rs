//! Randomized runs with crashes, message loss, partitions, membership changes and compaction, checked against the
//! safety properties in Figure 3 of the Raft paper.
//!
//! The checks only observe: they share nothing with the protocol but its types.

use crate::cluster::*;
use crate::print;
use bytes::Bytes;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::*;
use rand::RngExt;
use rand_pcg::Pcg32;
use std::collections::BTreeMap;

/// The time that a cluster gets to elect a leader after the last fault, in maximum election timeouts.
const RECOVERY_ELECTION_TIMEOUTS: u64 = 30;

/// A randomized test run: a cluster, a random fault injector, and the history that the safety checks need.
pub(crate) struct ChaosRun {
    pub cluster: Cluster,
    rng: Pcg32,
    faults: FaultOptions,
    /// The leader of each term.
    leader_by_term: BTreeMap<Term, NodeId>,
    /// Every entry seen to be committed on any member, in log order.
    committed: Vec<CommittedEntry>,
    /// For each read, keyed by member and read ID, the highest index applied on any member when the read began.
    read_lower_bounds: BTreeMap<(NodeId, u64), Index>,
    last_request_id: u64,
    steps: u64,
    /// The number of completed reads, used to check that a run made progress.
    pub completed_reads: usize,
}

/// A log entry that some member has committed.
struct CommittedEntry {
    entry: Entry,
    /// The term of the member on which the entry was first seen to be committed.
    commit_term: Term,
}

/// The kinds of faults and operations that a randomized run may inject.
#[derive(Clone, Copy)]
pub(crate) struct FaultOptions {
    pub crashes: bool,
    pub message_loss: bool,
    pub membership_changes: bool,
    pub compaction: bool,
    /// Whether all clocks advance together, as leader leases require.
    pub synchronized_clocks: bool,
}

pub(crate) const ALL_FAULTS: FaultOptions = FaultOptions {
    crashes: true,
    message_loss: true,
    membership_changes: true,
    compaction: true,
    synchronized_clocks: false,
};

impl ChaosRun {
    pub(crate) fn new(seed: u64, voters: u64, options: Options, faults: FaultOptions) -> ChaosRun {
        let mut cluster = Cluster::new(voters, options.clone());
        cluster.auto_sync = false;
        if faults.membership_changes {
            for number in voters + 1..=voters + 2 {
                cluster.add(
                    id(number),
                    options.clone(),
                    PersistentState::new(ConfState::default()),
                );
            }
        }
        ChaosRun {
            cluster,
            rng: Pcg32::new(seed, 1),
            faults,
            leader_by_term: BTreeMap::new(),
            committed: Vec::new(),
            read_lower_bounds: BTreeMap::new(),
            last_request_id: 0,
            steps: 0,
            completed_reads: 0,
        }
    }

    fn sample_percent(&mut self, percent: u32) -> bool {
        self.rng.random_range(0..100) < percent
    }

    fn random_node_id(&mut self) -> NodeId {
        id(self.rng.random_range(1..=self.cluster.members.len() as u64))
    }

    /// Executes one random action, then checks the safety properties. An error names the violated property.
    pub(crate) fn step(&mut self) -> Result<(), String> {
        let node_id = self.random_node_id();
        match self.rng.random_range(0..1000) {
            0..400 => {
                self.deliver();
                self.deliver();
            }
            400..650 => {
                self.cluster.process_ready(node_id);
            }
            650..800 => {
                self.cluster.sync_one(node_id);
            }
            800..920 => self.tick(node_id),
            920..960 => self.propose(node_id),
            960..985 => self.read(node_id),
            985..988 => self.crash_or_restart(node_id),
            988..990 => self.partition(),
            990..994 => self.transfer_or_change_conf(node_id),
            994..997 => self.call_random_driver_method(node_id),
            _ => self.compact(node_id),
        }
        self.check_safety()
    }

    fn deliver(&mut self) {
        let len = self.cluster.network.len();
        if len == 0 {
            return;
        }
        let position = if self.sample_percent(70) {
            0
        } else {
            self.rng.random_range(0..len)
        };
        let envelope = self.cluster.network.remove(position).expect("in range");
        if self.faults.message_loss && self.sample_percent(3) {
            return;
        }
        if self.faults.message_loss && self.sample_percent(3) {
            self.cluster.network.push_back(envelope.clone());
        }
        self.cluster.deliver(envelope);
    }

    fn tick(&mut self, node_id: NodeId) {
        let ticks = self.rng.random_range(1..4);
        let synchronized = self.faults.synchronized_clocks;
        for (id, member) in &mut self.cluster.members {
            if let Some(node) = &mut member.node
                && (synchronized || *id == node_id)
            {
                node.tick(ticks);
            }
        }
    }

    fn propose(&mut self, node_id: NodeId) {
        self.last_request_id += 1;
        let data = Bytes::from(format!("{}", self.last_request_id));
        if let Some(node) = &mut self.cluster.member(node_id.0).node {
            let _ = node.propose(data);
        }
    }

    fn read(&mut self, node_id: NodeId) {
        self.last_request_id += 1;
        let number = self.last_request_id;
        let applied = |member: &Member| member.node.as_ref().map(Node::applied_index);
        let lower_bound = self.cluster.members.values().filter_map(applied).max();
        if let Some(node) = &mut self.cluster.member(node_id.0).node
            && node.read_index(number).is_ok()
        {
            self.read_lower_bounds
                .insert((node_id, number), lower_bound.unwrap_or_default());
        }
    }

    fn crash_or_restart(&mut self, node_id: NodeId) {
        let crashed = self.cluster.member(node_id.0).node.is_none();
        if crashed || (self.faults.crashes && self.sample_percent(60)) {
            self.cluster.restart(node_id.0);
        } else if self.faults.crashes {
            self.cluster.crash(node_id.0);
        }
    }

    fn partition(&mut self) {
        self.cluster.heal();
        if self.faults.message_loss && self.sample_percent(60) {
            let node_id = self.random_node_id().0;
            let other = self.random_node_id().0;
            self.cluster.isolate(&[node_id, other]);
        }
    }

    fn transfer_or_change_conf(&mut self, node_id: NodeId) {
        let kind = self.rng.random_range(0..6);
        let target = self.random_node_id();
        let other = self.random_node_id();
        let Some(node) = &mut self.cluster.member(node_id.0).node else {
            return;
        };
        if kind == 0 {
            return node.transfer_leader(target);
        }
        if !self.faults.membership_changes {
            return;
        }
        let step = |id: NodeId, kind| match kind {
            1 | 2 => ConfChangeStep::AddVoter(id),
            3 => ConfChangeStep::AddLearner(id),
            _ => ConfChangeStep::Remove(id),
        };
        let mut change = ConfChange::single(step(target, kind));
        if self.rng.random_range(0..2) == 0 {
            change.changes.push(step(other, 1));
        }
        let _ = node.propose_conf_change(change);
    }

    /// Calls a random one of the less common `Node` methods, such as `campaign` or `report_unreachable`.
    fn call_random_driver_method(&mut self, node_id: NodeId) {
        let (kind, other) = (self.rng.random_range(0..4), self.random_node_id());
        let ticks = self
            .rng
            .random_range(1..=small_options().election_timeout_max);
        let Some(node) = &mut self.cluster.member(node_id.0).node else {
            return;
        };
        match kind {
            0 => node.campaign(),
            1 => node.advance_election_timer(ticks),
            2 => node.report_unreachable(other),
            _ => node.report_snapshot(other, ticks % 2 == 0),
        }
    }

    fn compact(&mut self, node_id: NodeId) {
        if self.faults.compaction
            && let Some(node) = &mut self.cluster.member(node_id.0).node
        {
            let _ = node.compact(node.applied_index(), SnapshotData::default());
        }
    }

    /// Checks the safety properties in Figure 3 of the Raft paper, and that reads are linearizable.
    fn check_safety(&mut self) -> Result<(), String> {
        for (id, member) in &mut self.cluster.members {
            let Some(node) = &member.node else { continue };
            check_state_machine_safety(&mut self.committed, node)?;
            if node.role() == Role::Leader {
                let leader = *self.leader_by_term.entry(node.term()).or_insert(*id);
                if leader != *id {
                    return Err(format!(
                        "Election Safety: {leader} and {id} lead {}",
                        node.term()
                    ));
                }
                check_leader_completeness(&self.committed, node)?;
            }
            for state in std::mem::take(&mut member.reads) {
                let lower_bound = self.read_lower_bounds.get(&(*id, state.read.id));
                self.completed_reads += 1;
                if lower_bound.is_some_and(|lower_bound| state.index < *lower_bound) {
                    return Err(format!(
                        "Linearizable Reads: {state:?} misses {lower_bound:?}"
                    ));
                }
            }
            if let Some(Event::Nonsense { from, reason }) =
                member.events.drain(..).find(is_invalid_message)
            {
                return Err(format!(
                    "{id} got an invalid message from {from}: {reason:?}"
                ));
            }
        }
        // Log Matching is the most expensive check, and a violation persists for a while, so check it only every 16
        // steps.
        self.steps += 1;
        if self.steps.is_multiple_of(16) {
            self.check_log_matching()?;
        }
        Ok(())
    }

    /// Checks Log Matching: two logs that have an entry with the same index and term are identical up to that entry.
    fn check_log_matching(&self) -> Result<(), String> {
        let nodes = || {
            self.cluster
                .members
                .values()
                .filter_map(|m| m.node.as_ref())
        };
        for one in nodes() {
            for other in nodes().filter(|other| other.id() > one.id()) {
                let first = one.first_index().max(other.first_index());
                let last = one.last_index().min(other.last_index());
                let mut agreed = false;
                for index in (first.0..=last.0).rev().map(Index) {
                    let same = one.entry(index) == other.entry(index);
                    let same_term = one.term_at(index) == other.term_at(index);
                    if (agreed || same_term) && !same {
                        return Err(format!(
                            "Log Matching: {} {} at {index}",
                            one.id(),
                            other.id()
                        ));
                    }
                    agreed |= same_term;
                }
            }
        }
        Ok(())
    }

    pub(crate) fn committed_count(&self) -> usize {
        self.committed.len()
    }

    /// Heals all faults and checks liveness: a leader must soon commit an entry in its term, whichever members were
    /// removed or demoted.
    fn recover(&mut self) -> Result<(), String> {
        self.cluster.heal();
        self.cluster.auto_sync = true;
        let numbers: Vec<u64> = self.cluster.members.keys().map(|id| id.0).collect();
        for number in numbers {
            if self.cluster.member(number).node.is_none() {
                self.cluster.restart(number);
            }
        }
        let longest = small_options().election_timeout_max;
        for _ in 0..RECOVERY_ELECTION_TIMEOUTS * longest {
            self.cluster.tick(1);
            if self.has_established_leader() {
                return Ok(());
            }
        }
        let nodes = self
            .cluster
            .members
            .values()
            .filter_map(|m| m.node.as_ref());
        let states =
            nodes.map(|node| format!("{}, {}", print::state(node), print::conf(node.conf())));
        Err(format!(
            "Progress: no leader\n{}",
            states.collect::<Vec<_>>().join("\n")
        ))
    }

    fn has_established_leader(&self) -> bool {
        let leader = self
            .cluster
            .leader()
            .and_then(|id| self.cluster.members[&id].node.as_ref());
        leader.is_some_and(|leader| {
            !leader.is_removed_leader()
                && leader.term_at(leader.commit_index()) == Some(leader.term())
        })
    }
}

fn is_invalid_message(event: &Event) -> bool {
    matches!(event, Event::Nonsense { .. })
}

/// Checks that the node's recently committed entries equal those committed on other nodes, and records new ones in
/// `committed`.
fn check_state_machine_safety(
    committed: &mut Vec<CommittedEntry>,
    node: &Node,
) -> Result<(), String> {
    let from = Index(node.commit_index().0.saturating_sub(30)).max(node.first_index());
    for entry in node.entries(from..=node.commit_index()) {
        let position = entry.index.0 as usize - 1;
        match committed.get(position).map(|known| &known.entry) {
            Some(known) if known == entry => {}
            Some(known) => {
                return Err(format!(
                    "State Machine Safety: {known:?} and {entry:?} on {}",
                    node.id()
                ));
            }
            None if position == committed.len() => committed.push(CommittedEntry {
                entry: entry.clone(),
                commit_term: node.term(),
            }),
            None => {}
        }
    }
    Ok(())
}

/// Checks that a leader has the most recent entries that were committed in earlier terms.
fn check_leader_completeness(committed: &[CommittedEntry], node: &Node) -> Result<(), String> {
    for CommittedEntry { entry, commit_term } in committed.iter().rev().take(30) {
        let compacted = entry.index < node.first_index();
        if *commit_term < node.term() && !compacted && node.entry(entry.index) != Some(entry) {
            return Err(format!(
                "Leader Completeness: {} lacks {entry:?}",
                node.id()
            ));
        }
    }
    Ok(())
}

/// Runs a randomized test for `steps` steps, stopping with an error at the first safety violation.
pub(crate) fn run(
    seed: u64,
    voters: u64,
    options: Options,
    faults: FaultOptions,
    steps: u32,
) -> Result<ChaosRun, String> {
    let mut chaos = ChaosRun::new(seed, voters, options, faults);
    for number in 0..steps {
        chaos
            .step()
            .map_err(|e| format!("seed {seed}, step {number}: {e}"))?;
    }
    Ok(chaos)
}

fn small_options() -> Options {
    Options {
        max_inflight_messages: 4,
        max_bytes_per_message: 8,
        compaction_tail: 3,
        election_timeout: 20,
        election_timeout_max: 40,
        heartbeat_interval: 3,
        ..test_options()
    }
}

fn assert_properties_hold(
    seeds: std::ops::Range<u64>,
    voters: u64,
    options: &Options,
    faults: FaultOptions,
) {
    let (mut commits, mut completed_reads) = (0, 0);
    // For a longer search: CHAOS_FACTOR=100 cargo test -p quorum-raft chaos
    let factor = std::env::var("CHAOS_FACTOR").map_or(1, |f| f.parse().expect("a number"));
    let seeds = seeds.start..seeds.start + (seeds.end - seeds.start) * factor;
    for seed in seeds {
        let run = run(seed, voters, options.clone(), faults, 5_000);
        let recovered = run.and_then(|mut chaos| {
            let end = chaos
                .recover()
                .map_err(|e| format!("seed {seed}, recovery: {e}"));
            end.map(|()| chaos)
        });
        match recovered {
            Ok(chaos) => {
                commits += chaos.committed_count();
                completed_reads += chaos.completed_reads;
            }
            Err(error) => panic!("{error}"),
        }
    }
    assert!(commits > 100, "only {commits} commits");
    assert!(completed_reads > 20, "only {completed_reads} reads");
}

#[test]
fn properties_hold_with_three_voters() {
    assert_properties_hold(0..10, 3, &small_options(), ALL_FAULTS);
}

#[test]
fn properties_hold_with_five_voters() {
    assert_properties_hold(100..105, 5, &small_options(), ALL_FAULTS);
}

#[test]
fn properties_hold_with_async_storage_writes() {
    let options = Options {
        async_storage_writes: true,
        ..small_options()
    };
    assert_properties_hold(150..158, 3, &options, ALL_FAULTS);
}

#[test]
fn properties_hold_without_pre_vote_and_check_quorum() {
    let options = Options {
        pre_vote: false,
        check_quorum: false,
        ..small_options()
    };
    assert_properties_hold(200..208, 3, &options, ALL_FAULTS);
}

#[test]
fn properties_hold_with_leases_and_synchronized_clocks() {
    let options = Options {
        read_mode: ReadMode::LeaseBased,
        election_timeout: 60,
        election_timeout_max: 120,
        heartbeat_interval: 8,
        ..small_options()
    };
    let faults = FaultOptions {
        synchronized_clocks: true,
        ..ALL_FAULTS
    };
    assert_properties_hold(300..308, 3, &options, faults);
}

/// Tests the checks themselves: they must find a violation when a Raft rule is disabled.
#[test]
fn checks_detect_violation_with_rule_disabled() {
    for rule in [Rule::MajorityQuorum, Rule::UpToDateLog, Rule::DurableAck] {
        let options = Options {
            rules: Rules::all().without(rule),
            ..small_options()
        };
        let broken = (0..80).find_map(|s| run(s, 3, options.clone(), ALL_FAULTS, 5_000).err());
        assert!(broken.is_some(), "no violation with {rule:?} disabled");
    }
}
