//! Failure scenarios for a log entry: every member loses power, a bare majority restarts, and the rest never return.
//!
//! A candidate then needs every survivor's vote, so only the most up-to-date log can win, and the entry survives if
//! that log contains it. Comparing the last persisted entries is therefore enough; no scenario has to be simulated.

use quorum_base::SharedSort;
use quorum_cluster::{Action, Member, World};
use quorum_raft::quorum::majority;
use quorum_raft::{Index, NodeId, Term};
use quorum_timeline::{Position, Session};

/// The maximum number of power-outage scenarios (one per bare majority) to list. A five-member cluster has ten.
const MAX_LISTED_SCENARIOS: u64 = 10;

/// A summary of one member's persisted log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct DiskState {
    member: NodeId,
    /// The term and index of the last persisted entry.
    last_entry: (Term, Index),
    has_entry: bool,
}

/// The states of all disks after each change, with the microseconds elapsed since the analyzed write began.
type DiskHistory = Vec<(u64, Vec<DiskState>)>;

/// A hypothetical cluster-wide power outage after which some members never restart, and the periods during which a
/// given log entry would survive such an outage.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureScenario {
    /// The members that never return.
    pub failed_members: Vec<NodeId>,
    /// The `(start, end)` intervals in which the entry survives an outage, in microseconds since the write began. The
    /// last interval may be open-ended.
    pub survival_intervals: Vec<(u64, Option<u64>)>,
}

/// The number of power-outage scenarios that a log entry would survive (`kept`), out of the total (`all`). There is one
/// scenario for each bare majority of voters that could restart after the outage.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct SurvivalCount {
    /// The time from which the count applies, in microseconds since the write began.
    pub from_us: u64,
    pub survived: u64,
    pub total: u64,
}

/// The durability of a log entry over time, derived from the members' disks.
#[derive(Debug, Default)]
pub(super) struct ScenarioAnalysis {
    /// One scenario for each bare majority that could restart after a power outage. Empty if there are more than
    /// `MAX_LISTED_SCENARIOS`, or if the set of voters changes during the analyzed period.
    pub scenarios: Vec<FailureScenario>,
    pub survival_over_time: Vec<SurvivalCount>,
    /// The simulation step and time at which each member persisted the entry, oldest first.
    pub persisted_at: Vec<(NodeId, Position)>,
}

/// Determines which power outages `entry` would survive at each moment between `from` and `to`, by examining the
/// members' disks. Durations in the result are measured from `from`.
pub(super) fn analyze(
    session: &Session,
    entry: (Index, Term),
    [from, to]: [Position; 2],
) -> ScenarioAnalysis {
    let (mut history, mut persisted_at) = (DiskHistory::new(), Vec::new());
    let mut survival_counts = Vec::new();
    let mut all_voters: Vec<Vec<NodeId>> = Vec::new();
    session.visit_range(from, to, &mut |world: &World| {
        let disks = world.members().map(|member| disk_state(member, entry));
        let disks: Vec<DiskState> = disks.collect();
        let (voters, time) = (world.conf_state().voters, world.now());
        let before = history.last().map_or(&[][..], |(_, before)| before);
        if before == disks && all_voters.last() == Some(&voters) {
            return;
        }
        let had_entry = |id| before.iter().any(|old| old.member == id && old.has_entry);
        let is_new = |disk: &&DiskState| disk.has_entry && !had_entry(disk.member);
        let (new, step) = (disks.iter().filter(is_new), world.steps());
        persisted_at.extend(new.map(|disk| (disk.member, Position { step, time })));
        survival_counts.push(count_survivals(&disks, &voters, time.since(from.time)));
        history.push((time.since(from.time), disks));
        all_voters.push(voters);
        all_voters.dedup();
    });
    survival_counts.dedup_by_key(|count| (count.survived, count.total));
    let can_list_all = survival_counts
        .iter()
        .all(|count| count.total <= MAX_LISTED_SCENARIOS);
    let mut scenarios = Vec::new();
    if let ([voters], true) = (&all_voters[..], can_list_all) {
        scenarios = combinations(voters, majority(voters.len()))
            .iter()
            .map(|group| evaluate_scenario(group, voters, &history))
            .collect();
        scenarios.shared_sort_by_key(|row: &FailureScenario| {
            let since = row
                .survival_intervals
                .last()
                .map_or(u64::MAX, |(from, _)| *from);
            (since, row.failed_members.clone())
        });
    }
    ScenarioAnalysis {
        scenarios,
        survival_over_time: survival_counts,
        persisted_at,
    }
}

fn disk_state(member: &Member, (index, term): (Index, Term)) -> DiskState {
    let stored = member.persistent_state();
    let last = match stored.entries.last() {
        Some(entry) => (entry.term, entry.index),
        None => (stored.snapshot.term, stored.snapshot.index),
    };
    // The entry can't be in a snapshot yet, because snapshots only contain entries that can no longer be lost.
    let has_entry = stored.entry(index).is_some_and(|entry| entry.term == term);
    DiskState {
        member: member.id(),
        last_entry: last,
        has_entry,
    }
}

fn evaluate_scenario(
    group: &[NodeId],
    voters: &[NodeId],
    history: &DiskHistory,
) -> FailureScenario {
    let mut survival_intervals: Vec<(u64, Option<u64>)> = Vec::new();
    for (at, disks) in history {
        let survivors = disks.iter().filter(|disk| group.contains(&disk.member));
        let survives = survivors
            .max_by_key(|disk| disk.last_entry)
            .is_some_and(|disk| disk.has_entry);
        match survival_intervals.last_mut().filter(|(_, to)| to.is_none()) {
            Some((_, to)) if !survives => *to = Some(*at),
            None if survives => survival_intervals.push((*at, None)),
            _ => {}
        }
    }
    let without = voters.iter().filter(|id| !group.contains(id));
    FailureScenario {
        failed_members: without.copied().collect(),
        survival_intervals,
    }
}

/// Counts the bare majorities of `voters` in which the most up-to-date log has the entry, without enumerating them.
///
/// The voters are sorted from least to most up to date. With a quorum size of `q`, the voter at index `i` has the most
/// up-to-date log in `binomial(i, q - 1)` majorities.
fn count_survivals(disks: &[DiskState], voters: &[NodeId], from_us: u64) -> SurvivalCount {
    let mut disks: Vec<&DiskState> = disks
        .iter()
        .filter(|disk| voters.contains(&disk.member))
        .collect();
    disks.shared_sort_by_key(|disk| disk.last_entry);
    let others = (majority(voters.len()) - 1) as u64;
    let mut count = SurvivalCount {
        from_us,
        ..SurvivalCount::default()
    };
    for (disk, rank) in disks.iter().zip(0..) {
        let ways = binomial(rank, others);
        count.total += ways;
        count.survived += if disk.has_entry { ways } else { 0 };
    }
    count
}

fn binomial(n: u64, k: u64) -> u64 {
    if k > n {
        return 0;
    }
    (0..k).fold(1, |ways, i| ways * (n - i) / (i + 1))
}

fn combinations(members: &[NodeId], size: usize) -> Vec<Vec<NodeId>> {
    if size == 0 {
        return vec![Vec::new()];
    }
    let Some((first, rest)) = members.split_first() else {
        return Vec::new();
    };
    let mut with = combinations(rest, size - 1);
    with.iter_mut().for_each(|group| group.insert(0, *first));
    with.extend(combinations(rest, size));
    with
}

/// Returns the actions that trigger a failure scenario: crash every member, then restart the voters not in `without`.
pub fn scenario_actions(world: &World, failed_members: &[NodeId]) -> Vec<Action> {
    let members = || world.members().map(|member| member.id());
    let running = members().filter(|id| world.member(*id).is_some_and(|m| m.server().is_some()));
    let mut actions: Vec<Action> = running.map(|member| Action::Crash { member }).collect();
    actions.push(Action::ResetNetwork);
    let voters = world.conf_state().voters;
    for member in members().filter(|id| voters.contains(id) && !failed_members.contains(id)) {
        actions.push(Action::Resume { member });
        actions.push(Action::ResumeDisk { member });
        // Restore the default disk: slow disks could keep the survivors from electing a leader, regardless of their
        // logs.
        let disk = world.options().disk;
        let member_disk = world.member(member).map(|m| m.settings().disk);
        if member_disk.is_some_and(|member_disk| member_disk != disk) {
            actions.push(Action::SetDisk { member, disk });
        }
        actions.push(Action::Restart { member });
    }
    actions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn five_members_have_ten_distinct_majorities() {
        let ids = [1, 2, 3, 4, 5].map(NodeId);
        let groups = combinations(&ids, 3);
        assert_eq!(groups.len(), 10);
        let distinct: std::collections::BTreeSet<_> = groups.iter().collect();
        assert_eq!(distinct.len(), 10);
        assert!(groups.iter().all(|group| group.len() == 3));
        assert_eq!((binomial(4, 2), binomial(1, 2)), (6, 0));
        assert_eq!(binomial(24, 12), 2_704_156);
    }
}
