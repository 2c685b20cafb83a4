//! Quorum arithmetic for the cluster size planner: fault tolerance, network partitions, availability and downtime.
//!
//! Everything except [`nines`] is exact. One member's failure probability is an integer number of ten-thousandths. A
//! probability for a cluster of `n` members is the integer numerator of a fraction with denominator 10 000ⁿ.

mod zones;

pub use zones::{MAX_ZONES, ZoneLoss, isolated_zone_cluster_with_version, zone_losses};

use quorum_cluster::{Action, EtcdVersion, Member, WorldOptionsError};
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;
use quorum_view::quorum_table::QuorumSize;
use quorum_view::settings::Preset;

/// The largest cluster size that the planner offers.
pub const MAX_CLUSTER_SIZE: usize = 9;

/// The selectable probabilities that a member is down, in ten-thousandths.
pub const FAILURE_RATES_PER_10K: [u32; 14] = [
    1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 3000, 4000, 5000,
];

/// The index of the default in [`FAILURE_RATES_PER_10K`]: 1 %.
pub const DEFAULT_RATE_INDEX: usize = 6;

/// The seed of the example clusters that the planner simulates.
const SEED: u64 = 7;

/// The length of a year of 365¼ days.
const SECONDS_PER_YEAR: u128 = 31_557_600;

/// Returns the number of members that can fail without the cluster losing quorum.
pub fn fault_tolerance(members: usize) -> usize {
    QuorumSize::of(members).fault_tolerance
}

/// A network partition of a cluster, described by the sizes of its sides.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NetworkSplit {
    /// The number of members on each side, largest first.
    pub sides: Vec<usize>,
    /// The number of distinct ways to assign the members to sides of these sizes.
    pub ways: u64,
    /// The number of further failures that the majority side tolerates, or `None` if no side has a quorum.
    #[doc(alias = "remaining_fault_tolerance")]
    pub spare: Option<usize>,
}

/// Returns every partition of `members` members into `sides` non-empty sides, from the most uneven to the most even.
pub fn splits(members: usize, sides: usize) -> Vec<NetworkSplit> {
    let mut found = Vec::new();
    let mut chosen = Vec::new();
    collect_integer_partitions(members, sides, members, &mut chosen, &mut found);
    let split = |sides: Vec<usize>| NetworkSplit {
        ways: count_groupings(&sides),
        spare: sides[0].checked_sub(majority(members)),
        sides,
    };
    found.into_iter().map(split).collect()
}

/// Recursively enumerates the ways to write `left` as a sum of `sides` integers in `1..=max_size`, largest first. For
/// each way, pushes `chosen` (the integers picked so far) followed by those integers onto `found`.
fn collect_integer_partitions(
    left: usize,
    sides: usize,
    max_size: usize,
    chosen: &mut Vec<usize>,
    found: &mut Vec<Vec<usize>>,
) {
    if sides == 0 {
        if left == 0 {
            found.push(chosen.clone());
        }
        return;
    }
    for size in (1..=max_size.min(left)).rev() {
        chosen.push(size);
        collect_integer_partitions(left - size, sides - 1, size, chosen, found);
        chosen.pop();
    }
}

/// Counts the ways to divide members into unlabelled groups of the given sizes, which must be sorted largest first.
fn count_groupings(sides: &[usize]) -> u64 {
    let mut left = sides.iter().sum::<usize>() as u64;
    let (mut ways, mut alike) = (1, 1);
    for (index, size) in sides.iter().enumerate() {
        ways *= binomial(left, *size as u64);
        left -= *size as u64;
        // Swapping groups of the same size gives the same split.
        let is_repeat = index > 0 && sides[index - 1] == *size;
        alike = if is_repeat { alike + 1 } else { 1 };
        ways /= alike;
    }
    ways
}

/// Returns the binomial coefficient "`all` choose `chosen`".
fn binomial(all: u64, chosen: u64) -> u64 {
    (0..chosen).fold(1, |ways, i| ways * (all - i) / (i + 1))
}

/// Returns the probability that a cluster has no quorum, multiplied by `10_000.pow(members)` to make it an integer.
/// Each member fails independently with probability `chance / 10_000`.
pub(crate) fn outage_probability(members: usize, chance: u32) -> u128 {
    let (fails, works) = (u128::from(chance), u128::from(10_000 - chance));
    let all = members as u32;
    let too_many = fault_tolerance(members) as u32 + 1..=all;
    too_many
        .map(|failed| {
            let ways = binomial(all.into(), failed.into());
            u128::from(ways) * fails.pow(failed) * works.pow(all - failed)
        })
        .sum()
}

/// Formats the probability that a cluster has a quorum as a percentage, rounded down to two decimals. Near 100 %, adds
/// decimals until two digits follow the leading nines, as in `99.9985`.
pub fn availability_percent(members: usize, chance: u32) -> String {
    let total = 10_000u128.pow(members as u32);
    let out = outage_probability(members, chance);
    // The number of decimals in the exact percentage.
    let decimals = 4 * members - 2;
    let digits = format!("{:0>width$}", total - out, width = decimals + 1);
    let (percent, rest) = digits.split_at(digits.len() - decimals);
    // The decimal position of the outage percentage's first significant digit; 0 if it is at least 1 %.
    let first = (decimals + 1).saturating_sub(out.to_string().len());
    let rest = &rest[..(first + 1).max(2).min(decimals)];
    let text = format!("{percent}.{rest}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// A cluster's yearly downtime, in a unit that keeps the number small.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Downtime {
    Days(u64),
    Hours(u64),
    Minutes(u64),
    /// Whole seconds; 0 means less than one second.
    Seconds(u64),
}

/// Returns the expected time per year without a quorum, rounded down.
pub fn yearly_downtime(members: usize, chance: u32) -> Downtime {
    let mut total = 10_000u128.pow(members as u32);
    let mut out = outage_probability(members, chance);
    while total > 10_u128.pow(28) {
        total /= 10;
        out /= 10;
    }
    let seconds = (out * SECONDS_PER_YEAR / total) as u64;
    match seconds {
        0..120 => Downtime::Seconds(seconds),
        120..7_200 => Downtime::Minutes(seconds / 60),
        7_200..172_800 => Downtime::Hours(seconds / 3_600),
        _ => Downtime::Days(seconds / 86_400),
    }
}

/// Returns the "number of nines" of availability (−log₁₀ of the outage probability) times 100, so 200 for 99 %.
pub fn nines(members: usize, chance: u32) -> u32 {
    let share = outage_probability(members, chance) as f64 / 10_000f64.powi(members as i32);
    // The epsilon keeps floating-point error from truncating a whole number of nines.
    (-100.0 * share.log10() + 1e-6) as u32
}

/// The maximum number of simulation steps to wait for all members of a new cluster to know the leader.
const MAX_ELECTION_STEPS: u64 = 100_000;

/// Runs a new cluster until all members agree on a leader, and returns the leader's id. Returns `None` if they still
/// don't agree after `MAX_ELECTION_STEPS` steps.
fn run_until_leader(session: &mut Session) -> Option<NodeId> {
    let leader = |session: &Session| {
        let leader = session.world().leader()?.id();
        let mut servers = session.world().members().filter_map(Member::server);
        let known = servers.all(|server| server.node().leader() == Some(leader));
        known.then_some(leader)
    };
    for _ in 0..MAX_ELECTION_STEPS {
        if leader(session).is_some() || !session.step() {
            break;
        }
    }
    leader(session)
}

/// Creates a cluster, lets it elect a leader, and partitions it into sides of the given sizes (largest first). The
/// leader is on the smallest side, which is the most interesting case. A single side means no partition.
///
/// # Errors
/// Fails if the total number of members is invalid.
pub fn partitioned_cluster_with_version(
    sides: &[usize],
    version: EtcdVersion,
) -> Result<Session, WorldOptionsError> {
    let options = Preset::default().options_with_members(sides.iter().sum());
    let mut session = Session::with_etcd_version(options, SEED, version)?;
    if let (Some(leader), 2..) = (run_until_leader(&mut session), sides.len()) {
        let mut ids: Vec<NodeId> = session.options().member_ids().collect();
        ids.retain(|id| *id != leader);
        ids.insert(0, leader);
        let mut ids = ids.into_iter();
        let smallest_first = sides.iter().rev();
        let groups = smallest_first.map(|size| ids.by_ref().take(*size).collect());
        let groups = groups.collect();
        // Cannot fail: every member is in exactly one group.
        let _ = session.act(Action::Partition { groups });
    }
    Ok(session)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    /// Returns the side sizes, largest first, of every assignment of members to `sides` non-empty, labelled sides.
    fn brute_force_splits(members: usize, sides: usize) -> Vec<Vec<usize>> {
        let mut found = Vec::new();
        for code in 0..sides.pow(members as u32) {
            let mut sizes = vec![0; sides];
            let mut rest = code;
            for _ in 0..members {
                sizes[rest % sides] += 1;
                rest /= sides;
            }
            if sizes.iter().all(|size| *size > 0) {
                sizes.sort_unstable_by(|a, b| b.cmp(a));
                found.push(sizes);
            }
        }
        found
    }

    #[test]
    fn splits_match_brute_force() {
        for members in 1..=MAX_CLUSTER_SIZE {
            for sides in 2..=3 {
                let mut counted: BTreeMap<Vec<usize>, u64> = BTreeMap::new();
                for sizes in brute_force_splits(members, sides) {
                    *counted.entry(sizes).or_default() += 1;
                }
                let orders = if sides == 2 { 2 } else { 6 };
                let expected: BTreeMap<_, _> = counted
                    .into_iter()
                    .map(|(sizes, count)| (sizes, count / orders))
                    .collect();
                let found = splits(members, sides);
                let ways = found.iter().map(|split| (split.sides.clone(), split.ways));
                assert_eq!(ways.collect::<BTreeMap<_, _>>(), expected);
                for split in found {
                    let majority_side = split.sides.iter().find(|size| **size * 2 > members);
                    let spare = majority_side.map(|size| size - (members / 2 + 1));
                    assert_eq!(split.spare, spare, "{:?}", split.sides);
                }
            }
        }
    }

    #[test]
    fn outage_probability_matches_brute_force() {
        for members in 1..=MAX_CLUSTER_SIZE {
            for chance in FAILURE_RATES_PER_10K {
                let (fails, works) = (u128::from(chance), u128::from(10_000 - chance));
                let mut out = 0;
                for running in 0..1u32 << members {
                    let up = running.count_ones();
                    if up as usize * 2 <= members {
                        out += works.pow(up) * fails.pow(members as u32 - up);
                    }
                }
                let computed = outage_probability(members, chance);
                assert_eq!(computed, out, "{members} members, {chance}");
            }
        }
    }

    #[test]
    fn even_cluster_size_adds_no_fault_tolerance() {
        for odd in (1..MAX_CLUSTER_SIZE).step_by(2) {
            assert_eq!(fault_tolerance(odd + 1), fault_tolerance(odd));
            // From a failure rate of 50 %, more members make things worse anyway.
            let rates = FAILURE_RATES_PER_10K.into_iter();
            for chance in rates.filter(|chance| *chance < 5000) {
                let outage = |members| outage_probability(members, chance);
                assert!(outage(odd + 1) > outage(odd) * 10_000);
                if odd > 1 {
                    assert!(outage(odd) < outage(odd - 2) * 100_000_000);
                }
            }
            let halves = splits(odd + 1, 2).pop().unwrap();
            assert_eq!(halves.spare, None, "half of the members are not a quorum");
            let odd_splits = splits(odd, 2);
            assert!(odd_splits.iter().all(|split| split.spare.is_some()));
        }
    }

    #[test]
    fn availability_is_formatted_with_significant_digits() {
        assert_eq!(availability_percent(1, 100), "99");
        assert_eq!(availability_percent(1, 1), "99.99");
        assert_eq!(availability_percent(2, 100), "98.01");
        assert_eq!(availability_percent(3, 100), "99.97");
        assert_eq!(availability_percent(5, 100), "99.99901");
        assert_eq!(availability_percent(5, 200), "99.9922");
        assert_eq!(availability_percent(3, 5000), "50");
        assert_eq!(availability_percent(2, 5000), "25");
        for members in 1..=MAX_CLUSTER_SIZE {
            for chance in FAILURE_RATES_PER_10K {
                let written: f64 = availability_percent(members, chance).parse().unwrap();
                let out =
                    outage_probability(members, chance) as f64 / 10_000f64.powi(members as i32);
                let exact = 100.0 - out * 100.0;
                assert!(written <= exact + 1e-12, "{members}, {chance}: {written}");
                assert!(exact - written <= out * 10.0 + 1e-12, "{members}, {chance}");
                let exact = -out.log10() * 100.0;
                let near = f64::from(nines(members, chance));
                assert!((near - exact).abs() < 1.5, "{members}, {chance}: {near}");
            }
        }
    }

    #[test]
    fn yearly_downtime_uses_a_fitting_unit() {
        assert_eq!(yearly_downtime(1, 100), Downtime::Days(3));
        assert_eq!(yearly_downtime(3, 100), Downtime::Hours(2));
        assert_eq!(yearly_downtime(5, 100), Downtime::Minutes(5));
        assert_eq!(yearly_downtime(9, 1), Downtime::Seconds(0));
        assert_eq!(yearly_downtime(9, 5000), Downtime::Days(182));
    }

    #[test]
    fn split_cluster_has_leader_exactly_when_predicted() {
        assert!(partitioned_cluster_with_version(&[0], EtcdVersion::default()).is_err());
        for members in 1..=MAX_CLUSTER_SIZE {
            let unsplit = NetworkSplit {
                sides: vec![members],
                ways: 1,
                spare: Some(fault_tolerance(members)),
            };
            let shapes = [vec![unsplit], splits(members, 2), splits(members, 3)];
            for split in shapes.into_iter().flatten() {
                let mut session =
                    partitioned_cluster_with_version(&split.sides, EtcdVersion::default()).unwrap();
                let leader = session.world().leader().unwrap().id();
                let vitals = quorum_view::frame(&session).health;
                assert_eq!(vitals.leader, Some(leader));
                if let Some(Action::Partition { groups }) =
                    session.last_action().map(|recorded| recorded.action)
                {
                    assert!(groups[0].contains(&leader), "leader on the smallest side");
                    let sizes: Vec<usize> = groups.iter().rev().map(Vec::len).collect();
                    assert_eq!(sizes, split.sides);
                }
                assert!(session.is_live());
                session.advance(3_000_000);
                let frame = quorum_view::frame(&session);
                let leads = frame.health.leader.is_some();
                assert_eq!(leads, split.spare.is_some(), "{:?}", split.sides);
            }
        }
    }
}
