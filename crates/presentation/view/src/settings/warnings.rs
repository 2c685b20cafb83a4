//! Warnings about the options of a cluster, before it starts.

use crate::rules::without;
use crate::wording::names::decimal;
use quorum_cluster::WorldOptions;
use quorum_raft::ReadMode;
use quorum_sim::PPM;
use quorum_words::{Key, key, tr, tr_with};

/// `12.5` ms for microseconds.
fn ms(us: u64) -> String {
    decimal(us, 1_000)
}

/// Options can be so large that their sum is not a number any more.
fn sum(parts: &[u64]) -> u64 {
    parts.iter().copied().fold(0, u64::saturating_add)
}

/// How far apart the members are, one way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Distances {
    /// The latency between the best placed member and the farthest one that it needs for a majority, in microseconds.
    pub nearest_majority_us: u64,
    /// The latency between the two members that are farthest apart, in microseconds.
    pub farthest_us: u64,
}

impl Distances {
    /// The distances if all links have the latency of the network.
    pub fn even(options: &WorldOptions) -> Distances {
        Distances {
            nearest_majority_us: options.network.latency_us,
            farthest_us: options.network.latency_us,
        }
    }
}

/// Warnings about these options, the most important first.
pub fn warnings(options: &WorldOptions) -> Vec<String> {
    warnings_at(options, &Distances::even(options))
}

/// Warnings about these options, for members in different places.
pub fn warnings_at(options: &WorldOptions, distances: &Distances) -> Vec<String> {
    let mut found = Vec::new();
    elections(options, distances, &mut found);
    if let Some(silent) = silent_ppm(options) {
        let share = decimal(silent, 10_000);
        found.push(tr!("warn.loss", share = share));
    }
    let (client, nearest) = (
        options.client_network.latency_us,
        distances.nearest_majority_us,
    );
    let disk = sum(&[options.disk.write_us, options.disk.sync_us]);
    let write = sum(&[client, client, nearest, nearest, disk]);
    if write >= options.client_timeout_us {
        found.push(tr!("warn.client-timeout", least = ms(write)));
    }
    let raft = &options.raft;
    let switches = [
        (raft.read_mode == ReadMode::LeaseBased, key!("warn.lease")),
        (!raft.pre_vote, key!("warn.pre-vote")),
        (!raft.check_quorum, key!("warn.check-quorum")),
    ];
    let wrong = switches.into_iter().filter(|(is_wrong, _)| *is_wrong);
    found.extend(wrong.map(|(_, key)| tr(key).to_owned()));
    let members = options.members;
    if members.is_multiple_of(2) {
        let fewer = members - 1;
        found.push(tr!("warn.even", members = members, fewer = fewer));
    }
    if members > 7 {
        let quorum = members / 2 + 1;
        found.push(tr!("warn.many", quorum = quorum));
    }
    for rule in options.raft.rules.switched_off() {
        let info = rule.info();
        found.push(tr!("warn.rule", rule = info.name, without = without(rule)));
    }
    found
}

/// Warns of timers that do not fit the network and the disks.
fn elections(options: &WorldOptions, distances: &Distances, found: &mut Vec<String>) {
    let (raft, network) = (&options.raft, &options.network);
    let us = |ticks: u64| ticks.saturating_mul(quorum_cluster::TICK_US);
    let (least, most) = (us(raft.election_timeout), us(raft.election_timeout_max));
    let heartbeat = us(raft.heartbeat_interval);
    let longest = sum(&[distances.farthest_us, network.jitter_us]);
    let (disk, jitter) = (&options.disk, options.disk.jitter_us);
    let stored = sum(&[disk.write_us, disk.sync_us]);
    let nearest = distances.nearest_majority_us;
    let quickest_vote = sum(&[nearest, nearest, stored]);
    let slowest_vote = sum(&[longest, longest, stored, jitter]);
    // A leader that has something to write sends its next heartbeat when that is durable.
    let heartbeats_apart = sum(&[heartbeat, network.jitter_us, stored, jitter]);
    let mut say_times = |key: Key, time: u64, timer: u64| {
        found.push(tr_with(key, &[("time", &ms(time)), ("timer", &ms(timer))]));
    };
    if options.members > 1 {
        if quickest_vote >= most {
            say_times(key!("warn.no-election"), quickest_vote, most);
        } else if longest >= least {
            say_times(key!("warn.outlive"), longest, least);
        } else if heartbeats_apart >= least {
            say_times(key!("warn.late-heartbeat"), heartbeats_apart, least);
        } else if slowest_vote >= least {
            say_times(key!("warn.slow-votes"), slowest_vote, least);
        }
        if most.saturating_sub(least) < longest.saturating_mul(2) {
            let range = most.saturating_sub(least);
            say_times(key!("warn.narrow"), longest.saturating_mul(2), range);
        }
    }
    if least < heartbeat.saturating_mul(3) {
        say_times(key!("warn.few-heartbeats"), heartbeat, least);
    }
    if least > 50_000_000 {
        say_times(key!("warn.etcd-most"), least, 50_000_000);
    }
}

/// How often all heartbeats of an election timeout are lost, in parts per million, if that is not rare.
fn silent_ppm(options: &WorldOptions) -> Option<u64> {
    /// Rarer than this is not worth a warning: one of two thousand.
    const RARE: u64 = 500;
    let loss = u64::from(options.network.loss_ppm);
    let heartbeats = options.raft.election_timeout / options.raft.heartbeat_interval.max(1);
    let million = u64::from(PPM);
    let mut silent = million;
    for _ in 0..heartbeats.clamp(1, 64) {
        silent = silent * loss / million;
    }
    (options.members > 1 && silent >= RARE).then_some(silent)
}
