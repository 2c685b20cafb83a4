//! The futures of an entry: the power fails everywhere, just enough members for a majority start again, and the others
//! never return. All who are left have to vote, so only the newest log can win: the entry stays if that one has it. So no
//! future has to be played: it is enough to compare the ends of the logs on the disks.

use quorum_base::SharedSort;
use quorum_cluster::{Action, Member, World};
use quorum_raft::quorum::majority;
use quorum_raft::{Index, NodeId, Term};
use quorum_timeline::{Position, Session};

/// The most futures that are shown each in a row of its own: those of five members.
const MAX_ROWS: u64 = 10;

/// What a disk has at some moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct DiskState {
    member: NodeId,
    /// The term and the index of its last entry.
    last_entry: (Term, Index),
    has_entry: bool,
}

/// The disks since a moment, in microseconds after the first one.
type DiskHistory = Vec<(u64, Vec<DiskState>)>;

/// One future, and when the entry stays in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailureScenario {
    /// The members that never return.
    pub without: Vec<NodeId>,
    /// From when to when the entry stays if the power fails then, in microseconds; the last one may have no end.
    pub kept: Vec<(u64, Option<u64>)>,
}

/// In how many of all futures the entry stays.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct SurvivalCount {
    /// Since when, in microseconds.
    pub from_us: u64,
    pub kept: u64,
    pub all: u64,
}

/// What the disks say of an entry.
#[derive(Debug, Default)]
pub(super) struct ScenarioAnalysis {
    /// A row for each future; none if there are too many, or if the voters change meanwhile.
    pub scenarios: Vec<FailureScenario>,
    pub survival_counts: Vec<SurvivalCount>,
    /// When it came to the disk of a member, oldest first.
    pub persisted_at: Vec<(NodeId, Position)>,
}

/// Looks at the disks from one position to another. Times count from that of the first one.
pub(super) fn analyze(
    session: &Session,
    entry: (Index, Term),
    [from, to]: [Position; 2],
) -> ScenarioAnalysis {
    let (mut analysis, mut history) = (ScenarioAnalysis::default(), DiskHistory::new());
    let mut all_voters: Vec<Vec<NodeId>> = Vec::new();
    session.visit_range(from, to, &mut |world: &World| {
        let disks: Vec<DiskState> = world
            .members()
            .map(|member| disk_state(member, entry))
            .collect();
        let (voters, time) = (world.conf_state().voters, world.now());
        let before = history.last().map_or(&[][..], |(_, before)| before);
        if before == disks && all_voters.last() == Some(&voters) {
            return;
        }
        let had_entry = |id: NodeId| {
            before
                .iter()
                .any(|disk| disk.member == id && disk.has_entry)
        };
        let new = disks
            .iter()
            .filter(|disk| disk.has_entry && !had_entry(disk.member));
        let step = world.steps();
        analysis
            .persisted_at
            .extend(new.map(|disk| (disk.member, Position { step, time })));
        analysis
            .survival_counts
            .push(count_survivals(&disks, &voters, time.since(from.time)));
        history.push((time.since(from.time), disks));
        all_voters.push(voters);
        all_voters.dedup();
    });
    analysis
        .survival_counts
        .dedup_by_key(|share| (share.kept, share.all));
    let is_few = analysis
        .survival_counts
        .iter()
        .all(|share| share.all <= MAX_ROWS);
    if let ([voters], true) = (&all_voters[..], is_few) {
        let groups = combinations(voters, majority(voters.len()));
        analysis.scenarios = groups
            .iter()
            .map(|group| evaluate_scenario(group, voters, &history))
            .collect();
        analysis.scenarios.shared_sort_by_key(|row| {
            let since = row.kept.last().map_or(u64::MAX, |(from, _)| *from);
            (since, row.without.clone())
        });
    }
    analysis
}

fn disk_state(member: &Member, (index, term): (Index, Term)) -> DiskState {
    let stored = member.persistent_state();
    let last = match stored.entries.last() {
        Some(entry) => (entry.term, entry.index),
        None => (stored.snapshot.term, stored.snapshot.index),
    };
    // No snapshot has it yet, since only what is certain comes into one.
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
    let mut kept: Vec<(u64, Option<u64>)> = Vec::new();
    for (at, disks) in history {
        let survivors = disks.iter().filter(|disk| group.contains(&disk.member));
        let stays = survivors
            .max_by_key(|disk| disk.last_entry)
            .is_some_and(|disk| disk.has_entry);
        match kept.last_mut().filter(|(_, to)| to.is_none()) {
            Some((_, to)) if !stays => *to = Some(*at),
            None if stays => kept.push((*at, None)),
            _ => {}
        }
    }
    let without = voters.iter().filter(|id| !group.contains(id));
    FailureScenario {
        without: without.copied().collect(),
        kept,
    }
}

/// Counts the futures without listing them: those whose newest log is that of the nth voter are as many as there are ways to
/// choose the rest from those behind it.
fn count_survivals(disks: &[DiskState], voters: &[NodeId], from_us: u64) -> SurvivalCount {
    let mut disks: Vec<&DiskState> = disks
        .iter()
        .filter(|disk| voters.contains(&disk.member))
        .collect();
    disks.shared_sort_by_key(|disk| disk.last_entry);
    let others = (majority(voters.len()) - 1) as u64;
    let ways = disks
        .iter()
        .zip(0..)
        .map(|(disk, rank)| (disk.has_entry, binomial(rank, others)));
    let ways: Vec<(bool, u64)> = ways.collect();
    SurvivalCount {
        from_us,
        kept: ways
            .iter()
            .filter(|(has_entry, _)| *has_entry)
            .map(|(_, ways)| ways)
            .sum(),
        all: ways.iter().map(|(_, ways)| ways).sum(),
    }
}

/// In how many ways `k` can be chosen of so many.
fn binomial(n: u64, k: u64) -> u64 {
    if k > n {
        0
    } else {
        (0..k).fold(1, |ways, i| ways * (n - i) / (i + 1))
    }
}

/// All groups of this size.
fn combinations(members: &[NodeId], size: usize) -> Vec<Vec<NodeId>> {
    let Some((first, rest)) = members.split_first().filter(|_| size > 0) else {
        return if size == 0 {
            vec![Vec::new()]
        } else {
            Vec::new()
        };
    };
    let mut with = combinations(rest, size - 1);
    with.iter_mut().for_each(|group| group.insert(0, *first));
    with.extend(combinations(rest, size));
    with
}

/// What has to be done for a future to happen now.
pub fn scenario_actions(world: &World, without: &[NodeId]) -> Vec<Action> {
    let members = || world.members().map(|member| member.id());
    let running = members().filter(|id| world.member(*id).is_some_and(|m| m.server().is_some()));
    let mut actions: Vec<Action> = running.map(|member| Action::Crash { member }).collect();
    actions.push(Action::ResetNetwork);
    let voters = world.conf_state().voters;
    for member in members().filter(|id| voters.contains(id) && !without.contains(id)) {
        actions.push(Action::Resume { member });
        actions.push(Action::ResumeDisk { member });
        // With slow disks the rest may never elect a leader, which is another question.
        let disk = world.options().disk;
        if world
            .member(member)
            .is_some_and(|m| m.settings().disk != disk)
        {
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
        assert_eq!(
            groups
                .iter()
                .collect::<std::collections::BTreeSet<_>>()
                .len(),
            10
        );
        assert!(groups.iter().all(|group| group.len() == 3));
        assert_eq!(
            (binomial(4, 2), binomial(1, 2), binomial(24, 12)),
            (6, 0, 2_704_156)
        );
    }
}
