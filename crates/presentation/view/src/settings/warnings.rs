//! Warnings about the options of a cluster, before it starts.

use crate::rules::consequence_if_off;
use crate::wording::names::format_decimal;
use quorum_cluster::WorldOptions;
use quorum_raft::ReadMode;
use quorum_sim::PPM;
use quorum_words::{Key, key, tr, tr_with};

/// `12.5` ms for microseconds.
fn format_ms(us: u64) -> String {
    format_decimal(us, 1_000)
}

/// Options can be so large that their sum is not a number any more.
fn saturating_sum(parts: &[u64]) -> u64 {
    parts.iter().copied().fold(0, u64::saturating_add)
}

/// How far apart the members are, one way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Latencies {
    /// The latency between the best placed member and the farthest one that it needs for a majority, in microseconds.
    pub nearest_majority_us: u64,
    /// The latency between the two members that are farthest apart, in microseconds.
    pub farthest_us: u64,
}

impl Latencies {
    /// The distances if all links have the latency of the network.
    pub fn uniform(options: &WorldOptions) -> Latencies {
        Latencies {
            nearest_majority_us: options.network.latency_us,
            farthest_us: options.network.latency_us,
        }
    }
}

/// Warnings about these options, the most important first.
pub fn warnings(options: &WorldOptions) -> Vec<String> {
    warnings_with_latencies(options, &Latencies::uniform(options))
}

/// Warnings about these options, for members in different places.
pub fn warnings_with_latencies(options: &WorldOptions, latencies: &Latencies) -> Vec<String> {
    let mut warnings = Vec::new();
    push_timing_warnings(options, latencies, &mut warnings);
    if let Some(silent) = all_heartbeats_lost_ppm(options) {
        let share = format_decimal(silent, 10_000);
        warnings.push(tr!("warn.loss", share = share));
    }
    let (client, nearest) = (
        options.client_network.latency_us,
        latencies.nearest_majority_us,
    );
    let disk = saturating_sum(&[options.disk.write_us, options.disk.sync_us]);
    let write = saturating_sum(&[client, client, nearest, nearest, disk]);
    if write >= options.client_timeout_us {
        warnings.push(tr!("warn.client-timeout", least = format_ms(write)));
    }
    let raft = &options.raft;
    let switches = [
        (raft.read_mode == ReadMode::LeaseBased, key!("warn.lease")),
        (!raft.pre_vote, key!("warn.pre-vote")),
        (!raft.check_quorum, key!("warn.check-quorum")),
    ];
    let risky = switches.into_iter().filter(|(is_risky, _)| *is_risky);
    warnings.extend(risky.map(|(_, key)| tr(key).to_owned()));
    let members = options.members;
    if members.is_multiple_of(2) {
        let fewer = members - 1;
        warnings.push(tr!("warn.even", members = members, fewer = fewer));
    }
    if members > 7 {
        let quorum = members / 2 + 1;
        warnings.push(tr!("warn.many", quorum = quorum));
    }
    for rule in options.raft.rules.switched_off() {
        let info = rule.info();
        warnings.push(tr!(
            "warn.rule",
            rule = info.name,
            without = consequence_if_off(rule)
        ));
    }
    warnings
}

/// Warns of timers that do not fit the network and the disks.
fn push_timing_warnings(options: &WorldOptions, latencies: &Latencies, warnings: &mut Vec<String>) {
    let (raft, network) = (&options.raft, &options.network);
    let us = |ticks: u64| ticks.saturating_mul(quorum_cluster::TICK_US);
    let (min, max) = (us(raft.election_timeout), us(raft.election_timeout_max));
    let heartbeat = us(raft.heartbeat_interval);
    let delay = saturating_sum(&[latencies.farthest_us, network.jitter_us]);
    let (disk, jitter) = (&options.disk, options.disk.jitter_us);
    let persist = saturating_sum(&[disk.write_us, disk.sync_us]);
    let nearest = latencies.nearest_majority_us;
    let quickest_vote = saturating_sum(&[nearest, nearest, persist]);
    let slowest_vote = saturating_sum(&[delay, delay, persist, jitter]);
    // A leader that has something to write sends its next heartbeat when that is durable.
    let heartbeats_apart = saturating_sum(&[heartbeat, network.jitter_us, persist, jitter]);
    let mut warn = |key: Key, time: u64, timer: u64| {
        warnings.push(tr_with(
            key,
            &[("time", &format_ms(time)), ("timer", &format_ms(timer))],
        ));
    };
    if options.members > 1 {
        if quickest_vote >= max {
            warn(key!("warn.no-election"), quickest_vote, max);
        } else if delay >= min {
            warn(key!("warn.outlive"), delay, min);
        } else if heartbeats_apart >= min {
            warn(key!("warn.late-heartbeat"), heartbeats_apart, min);
        } else if slowest_vote >= min {
            warn(key!("warn.slow-votes"), slowest_vote, min);
        }
        if max.saturating_sub(min) < delay.saturating_mul(2) {
            let range = max.saturating_sub(min);
            warn(key!("warn.narrow"), delay.saturating_mul(2), range);
        }
    }
    if min < heartbeat.saturating_mul(3) {
        warn(key!("warn.few-heartbeats"), heartbeat, min);
    }
    if min > 50_000_000 {
        warn(key!("warn.etcd-most"), min, 50_000_000);
    }
}

/// How often all heartbeats of an election timeout are lost, in parts per million, if that is not rare.
fn all_heartbeats_lost_ppm(options: &WorldOptions) -> Option<u64> {
    /// Rarer than this is not worth a warning: one of two thousand.
    const WARNING_THRESHOLD_PPM: u64 = 500;
    let loss = u64::from(options.network.loss_ppm);
    let heartbeats = options.raft.election_timeout / options.raft.heartbeat_interval.max(1);
    let million = u64::from(PPM);
    let mut silent = million;
    for _ in 0..heartbeats.clamp(1, 64) {
        silent = silent * loss / million;
    }
    (options.members > 1 && silent >= WARNING_THRESHOLD_PPM).then_some(silent)
}
