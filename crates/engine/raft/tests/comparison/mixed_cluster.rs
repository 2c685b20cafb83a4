//! Runs both implementations in one cluster, under message loss, duplication, reordering, partitions and crashes.

use crate::member::{Disk, DrivenMember, Implementation, Settings};
use crate::safety::{Property, SafetyChecker, Violation};
use crate::{number_from_env, seeds};
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::*;
use rand::RngExt;
use rand::seq::SliceRandom;
use rand_pcg::Pcg32;
use std::collections::BTreeMap;

const ELECTION_TIMEOUT: u64 = 10;
const TICKS_WITH_FAULTS: u64 = 100 * ELECTION_TIMEOUT;
/// The time in which a cluster without faults must commit a write.
const TICKS_TO_COMMIT: u64 = 50 * ELECTION_TIMEOUT;

/// The probability of each fault in percent: per message, or per tick for partitions and crashes.
#[derive(Clone, Copy, Default)]
struct Faults {
    loss: u32,
    duplication: u32,
    long_delay: u32,
    slow_sync: u32,
    partition: u32,
    crash: u32,
}

/// A member's place in the cluster, which outlasts its crashes.
struct Host {
    implementation: Implementation,
    /// The running member, or the disk of the crashed one.
    member: Result<DrivenMember, Disk>,
    /// The entries applied since the member started.
    applied: Vec<Entry>,
    /// The member's side of the partition.
    side: u8,
}

struct MixedCluster {
    settings: Settings,
    hosts: Vec<Host>,
    /// The messages in flight, by the tick of their arrival.
    network: BTreeMap<u64, Vec<Envelope>>,
    faults: Faults,
    now: u64,
    rng: Pcg32,
    checker: SafetyChecker,
    /// The number of injected faults of each kind.
    injected: BTreeMap<&'static str, u64>,
}

fn position(id: NodeId) -> usize {
    id.0 as usize - 1
}

impl MixedCluster {
    fn new(seed: u64, rules: Rules) -> MixedCluster {
        let mut rng = Pcg32::new(seed, 2);
        let size = rng.random_range(3..=7);
        let options = Options {
            election_timeout: ELECTION_TIMEOUT,
            election_timeout_max: 2 * ELECTION_TIMEOUT,
            heartbeat_interval: 2,
            pre_vote: rng.random(),
            check_quorum: rng.random(),
            async_storage_writes: rng.random(),
            max_bytes_per_message: if rng.random() { 1 } else { 1000 },
            max_inflight_messages: if rng.random() { 2 } else { 100 },
            rules,
            ..Options::default()
        };
        let mut implementations = vec![Implementation::Tikv; size];
        implementations[..rng.random_range(1..size)].fill(Implementation::Quorum);
        implementations.shuffle(&mut rng);
        let host = |implementation| Host {
            implementation,
            member: Err(Disk::default()),
            applied: Vec::new(),
            side: 0,
        };
        let mut cluster = MixedCluster {
            settings: Settings {
                size: size as u64,
                options,
            },
            hosts: implementations.into_iter().map(host).collect(),
            network: BTreeMap::new(),
            faults: Faults {
                loss: rng.random_range(0..20),
                duplication: rng.random_range(0..20),
                long_delay: rng.random_range(0..10),
                slow_sync: rng.random_range(0..50),
                partition: rng.random_range(0..5),
                crash: rng.random_range(0..8),
            },
            now: 0,
            rng,
            checker: SafetyChecker::default(),
            injected: BTreeMap::new(),
        };
        (0..size).for_each(|host| cluster.restart(host));
        cluster
    }

    /// Returns whether a fault with this probability happens now, and counts it.
    fn injects(&mut self, fault: &'static str, percent: u32) -> bool {
        let happens = self.rng.random_ratio(percent, 100);
        if happens {
            *self.injected.entry(fault).or_default() += 1;
        }
        happens
    }

    fn random_host(&mut self) -> usize {
        self.rng.random_range(0..self.hosts.len())
    }

    fn crash(&mut self, host: usize) {
        let host = &mut self.hosts[host];
        if let Ok(member) = &host.member {
            host.member = Err(member.durable.clone());
            host.applied.clear();
        }
    }

    fn restart(&mut self, host: usize) {
        let (id, host) = (NodeId(host as u64 + 1), &mut self.hosts[host]);
        if let Err(disk) = &host.member {
            let rng = Pcg32::new(self.rng.random(), id.0);
            let member = DrivenMember::start(host.implementation, id, &self.settings, disk, rng);
            host.member = Ok(member);
        }
    }

    /// Returns the host of the running leader with the highest term.
    fn leader(&self) -> Option<usize> {
        let term_as_leader = |(position, host): (usize, &Host)| {
            let node = &host.member.as_ref().ok()?.node;
            (node.soft_state().role == Role::Leader).then(|| (node.hard_state().term, position))
        };
        let leaders = self.hosts.iter().enumerate().filter_map(term_as_leader);
        leaders.max().map(|(_, host)| host)
    }

    fn send(&mut self, envelope: Envelope) {
        if self.injects("lost messages", self.faults.loss) {
            return;
        }
        let is_duplicated = self.injects("duplicated messages", self.faults.duplication);
        for copy in std::iter::repeat_n(envelope, 1 + usize::from(is_duplicated)) {
            let is_late = self.injects("late messages", self.faults.long_delay);
            let max_delay = if is_late { 6 * ELECTION_TIMEOUT } else { 2 };
            let arrival = self.now + self.rng.random_range(1..=max_delay);
            self.network.entry(arrival).or_default().push(copy);
        }
    }

    /// Gives a member an input if it is running, checks its effects and sends its messages.
    fn drive(
        &mut self,
        host: usize,
        input: impl FnOnce(&mut DrivenMember),
    ) -> Result<(), Violation> {
        let (id, host) = (NodeId(host as u64 + 1), &mut self.hosts[host]);
        let Ok(member) = &mut host.member else {
            return Ok(());
        };
        input(member);
        let output = member.take_output();
        if member.node.soft_state().role == Role::Leader {
            (self.checker).observe_leader(member.node.hard_state().term, id)?;
        }
        self.checker.observe_output(&output)?;
        for entry in output.applied {
            host.applied.push(entry.clone());
            assert_eq!(entry.index.0, host.applied.len() as u64, "applied in order");
        }
        output.sent.into_iter().for_each(|sent| self.send(sent));
        Ok(())
    }

    /// Advances the time by one tick, in which messages arrive in a random order and disks may complete their writes.
    fn tick(&mut self) -> Result<(), Violation> {
        self.now += 1;
        let mut arriving = self.network.remove(&self.now).unwrap_or_default();
        arriving.shuffle(&mut self.rng);
        for envelope in arriving {
            let to = position(envelope.to);
            if self.hosts[position(envelope.from)].side == self.hosts[to].side {
                self.drive(to, |member| member.node.step(&envelope))?;
            }
        }
        for host in 0..self.hosts.len() {
            self.drive(host, |member| member.node.tick())?;
            if !self.injects("slow syncs", self.faults.slow_sync) {
                self.drive(host, |member| while member.sync() {})?;
            }
        }
        Ok(())
    }

    /// Proposes a command that no other tick has, at a random member, and returns it.
    fn propose(&mut self) -> Result<Payload, Violation> {
        let (host, command) = (self.random_host(), bytes::Bytes::from(self.now.to_string()));
        self.drive(host, |member| member.node.propose(command.clone()))?;
        Ok(Payload::Command(command))
    }

    fn run_with_faults(&mut self) -> Result<(), Violation> {
        for _ in 0..TICKS_WITH_FAULTS {
            self.tick()?;
            if self.rng.random_ratio(1, 3) {
                self.propose()?;
            }
            if self.injects("partitions", self.faults.partition) {
                let sides = self.rng.random_range(2..=3);
                for host in &mut self.hosts {
                    host.side = self.rng.random_range(0..sides);
                }
            } else if self.rng.random_ratio(3, 100) {
                self.hosts.iter_mut().for_each(|host| host.side = 0);
            }
            if self.injects("crashes", self.faults.crash) {
                let leader = self.leader().filter(|_| self.rng.random());
                let host = leader.unwrap_or_else(|| self.random_host());
                self.crash(host);
            }
            if self.rng.random_ratio(1, 3) {
                let host = self.random_host();
                self.restart(host);
            }
        }
        Ok(())
    }

    /// Proposes new writes until every member has applied one. Returns the implementation of the leader that appended it.
    fn commit_new_write(&mut self) -> Result<Implementation, Violation> {
        let mut proposed = Vec::new();
        for elapsed in 0..TICKS_TO_COMMIT {
            self.tick()?;
            if elapsed % ELECTION_TIMEOUT == 0 {
                proposed.push(self.propose()?);
            }
            let applied = self.hosts.iter().map(|host| &host.applied);
            if let Some(entry) = applied
                .min_by_key(|log| log.len())
                .and_then(|log| log.last())
                && proposed.contains(&entry.payload)
            {
                let leader = self.checker.leaders[&entry.term];
                return Ok(self.hosts[position(leader)].implementation);
            }
        }
        Err(Violation {
            property: Property::Progress,
            details: format!("no write was applied by all members in {TICKS_TO_COMMIT} ticks"),
        })
    }

    /// Ends all faults. Then restarts leaders until each implementation has replicated a write to all members.
    fn heal_and_let_both_lead(&mut self) -> Result<(), Violation> {
        self.faults = Faults::default();
        for host in 0..self.hosts.len() {
            self.hosts[host].side = 0;
            self.restart(host);
        }
        let first = self.commit_new_write()?;
        for _ in 0..500 {
            if let Some(leader) = self.leader() {
                self.crash(leader);
                self.restart(leader);
            }
            if self.commit_new_write()? != first {
                return Ok(());
            }
        }
        Err(Violation {
            property: Property::Progress,
            details: format!("only {first:?} is ever elected"),
        })
    }

    fn run(&mut self) -> Result<(), Violation> {
        self.run_with_faults()?;
        self.heal_and_let_both_lead()
    }
}

#[test]
fn mixed_clusters_are_safe_and_commit_after_healing() {
    let runs = number_from_env("QUORUM_MIXED_RUNS", 200);
    let mut totals = BTreeMap::<String, u64>::new();
    for seed in seeds().take(runs as usize) {
        let mut cluster = MixedCluster::new(seed, Rules::all());
        let with_faults = cluster.run_with_faults();
        let mut add = |name: String, count| *totals.entry(name).or_default() += count;
        for entry in cluster.checker.applied.values() {
            let leader = position(cluster.checker.leaders[&entry.term]);
            let implementation = cluster.hosts[leader].implementation;
            add(
                format!("entries of {implementation:?} leaders committed under faults"),
                1,
            );
        }
        if let Err(violation) = with_faults.and_then(|()| cluster.heal_and_let_both_lead()) {
            let Violation { property, details } = violation;
            panic!("seed {seed}: {property:?} is violated: {details}");
        }
        for (fault, count) in cluster.injected {
            add(fault.into(), count);
        }
        add(format!("runs of {} members", cluster.settings.size), 1);
        add(
            format!("runs with pre-vote {}", cluster.settings.options.pre_vote),
            1,
        );
    }
    println!("{runs} runs: {totals:#?}");
    // Two implementations, six faults, five sizes, and pre-vote on and off.
    assert_eq!(totals.len(), 2 + 6 + 5 + 2, "something was never tried");
}

#[test]
fn same_seed_gives_same_run() {
    for seed in seeds().take(10) {
        let [first, second] = [(); 2].map(|()| {
            let mut cluster = MixedCluster::new(seed, Rules::all());
            cluster.run().expect("a correct run");
            (cluster.now, cluster.checker)
        });
        assert!(first == second, "seed {seed} gave two different runs");
    }
}

#[test]
fn disabled_rule_violates_its_property() {
    for (rule, expected) in [
        (Rule::UpToDateLog, Property::StateMachineSafety),
        (Rule::ConsistencyCheck, Property::LogMatching),
        (Rule::OneVotePerTerm, Property::ElectionSafety),
    ] {
        // In a broken cluster, one of TiKV's assertions may fail before a property does. Such a run doesn't count.
        let violates = |seed| {
            let run = || MixedCluster::new(seed, Rules::all().without(rule)).run();
            matches!(std::panic::catch_unwind(run), Ok(Err(found)) if found.property == expected)
        };
        assert!(
            seeds().take(500).any(violates),
            "no run without {rule:?} violates {expected:?}"
        );
    }
}
