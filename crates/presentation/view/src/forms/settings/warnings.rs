//! Warnings about risky cluster options, shown before the cluster starts.

use crate::text::rules::consequence_if_off;
use crate::text::wording::names::format_decimal;
use quorum_cluster::WorldOptions;
use quorum_raft::ReadMode;
use quorum_sim::PPM;
use quorum_words::{Key, key, tr, tr_with};

/// Formats microseconds as milliseconds without a unit, such as `12.5`.
fn format_ms(us: u64) -> String {
    format_decimal(us, 1_000)
}

/// Adds durations without overflowing, since options can be arbitrarily large.
fn saturating_sum(parts: &[u64]) -> u64 {
    parts.iter().copied().fold(0, u64::saturating_add)
}

/// The one-way network latencies between members that the timing warnings depend on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OneWayLatencies {
    /// The shortest time in which a broadcast from any one member can reach a majority, in microseconds.
    pub nearest_majority_us: u64,
    /// The latency between the two members that are farthest apart, in microseconds.
    pub farthest_us: u64,
}

impl OneWayLatencies {
    /// Returns the latencies of a cluster in which every link has the network's default latency.
    pub fn uniform(options: &WorldOptions) -> OneWayLatencies {
        OneWayLatencies {
            nearest_majority_us: options.network.latency_us,
            farthest_us: options.network.latency_us,
        }
    }
}

/// Returns localized warnings about `options` for a cluster whose links have different latencies.
pub fn option_warnings(options: &WorldOptions, latencies: &OneWayLatencies) -> Vec<String> {
    let mut warnings = Vec::new();
    push_timing_warnings(options, latencies, &mut warnings);
    if let Some(all_lost_ppm) = all_heartbeats_lost_ppm(options) {
        let share = format_decimal(all_lost_ppm, 10_000);
        warnings.push(tr!("warn.loss", share = share));
    }
    let client = options.client_network.latency_us;
    let nearest = latencies.nearest_majority_us;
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
        let (name, consequence) = (rule.info().name, consequence_if_off(rule));
        warnings.push(tr!("warn.rule", rule = name, without = consequence));
    }
    warnings
}

/// Adds warnings for heartbeat intervals and election timeouts that don't suit the network and disk latencies.
fn push_timing_warnings(
    options: &WorldOptions,
    latencies: &OneWayLatencies,
    warnings: &mut Vec<String>,
) {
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
    // A leader with a pending disk write sends its next heartbeat only after the write is durable.
    let heartbeats_apart = saturating_sum(&[heartbeat, network.jitter_us, persist, jitter]);
    let mut warn = |key: Key, time: u64, timer: u64| {
        let (time, timer) = (format_ms(time), format_ms(timer));
        warnings.push(tr_with(key, &[("time", &time), ("timer", &timer)]));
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

/// Returns the probability (in ppm) of losing every heartbeat within one election timeout, or `None` if negligible.
fn all_heartbeats_lost_ppm(options: &WorldOptions) -> Option<u64> {
    /// The lowest probability that is worth a warning: 1 in 2,000.
    const WARNING_THRESHOLD_PPM: u64 = 500;
    let loss = u64::from(options.network.loss_ppm);
    let heartbeats = options.raft.election_timeout / options.raft.heartbeat_interval.max(1);
    let million = u64::from(PPM);
    let mut all_lost_ppm = million;
    for _ in 0..heartbeats.clamp(1, 64) {
        all_lost_ppm = all_lost_ppm * loss / million;
    }
    (options.members > 1 && all_lost_ppm >= WARNING_THRESHOLD_PPM).then_some(all_lost_ppm)
}
