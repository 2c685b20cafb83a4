//! The futures of an entry: the power fails everywhere, just enough members for a majority start again, and the others
//! never return. All who are left have to vote, so only the newest log can win: the entry stays if that one has it. So no
//! future has to be played: it is enough to compare the ends of the logs on the disks.

use quorum_base::SharedSort;
use quorum_cluster::{Action, Member, World};
use quorum_raft::quorum::majority;
use quorum_raft::{Index, NodeId, Term};
use quorum_timeline::{Position, Session};

/// The most futures that are shown each in a row of its own: those of five members.
const ROWS: u64 = 10;

/// What a disk has at some moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Disk {
    member: NodeId,
    /// The term and the index of its last entry.
    last: (Term, Index),
    has_it: bool,
}

/// The disks since a moment, in microseconds after the first one.
type History = Vec<(u64, Vec<Disk>)>;

/// One future, and when the entry stays in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Future {
    /// The members that never return.
    pub without: Vec<NodeId>,
    /// From when to when the entry stays if the power fails then, in microseconds; the last one may have no end.
    pub kept: Vec<(u64, Option<u64>)>,
}

/// In how many of all futures the entry stays.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Share {
    /// Since when, in microseconds.
    pub from_us: u64,
    pub kept: u64,
    pub all: u64,
}

/// What the disks say of an entry.
#[derive(Debug, Default)]
pub(super) struct Futures {
    /// A row for each future; none if there are too many, or if the voters change meanwhile.
    pub rows: Vec<Future>,
    pub shares: Vec<Share>,
    /// When it came to the disk of a member, oldest first.
    pub stored: Vec<(NodeId, Position)>,
}

/// Looks at the disks from one position to another. Times count from that of the first one.
pub(super) fn futures(
    session: &Session,
    entry: (Index, Term),
    [from, to]: [Position; 2],
) -> Futures {
    let (mut futures, mut history) = (Futures::default(), History::new());
    let mut all_voters: Vec<Vec<NodeId>> = Vec::new();
    session.visit_range(from, to, &mut |world: &World| {
        let disks: Vec<Disk> = world.members().map(|member| disk(member, entry)).collect();
        let (voters, time) = (world.conf_state().voters, world.now());
        let before = history.last().map_or(&[][..], |(_, before)| before);
        if before == disks && all_voters.last() == Some(&voters) {
            return;
        }
        let had_it = |id: NodeId| before.iter().any(|it| it.member == id && it.has_it);
        let new = disks.iter().filter(|it| it.has_it && !had_it(it.member));
        let step = world.steps();
        futures
            .stored
            .extend(new.map(|it| (it.member, Position { step, time })));
        futures
            .shares
            .push(share(&disks, &voters, time.since(from.time)));
        history.push((time.since(from.time), disks));
        all_voters.push(voters);
        all_voters.dedup();
    });
    futures.shares.dedup_by_key(|share| (share.kept, share.all));
    let is_few = futures.shares.iter().all(|share| share.all <= ROWS);
    if let ([voters], true) = (&all_voters[..], is_few) {
        let groups = groups(voters, majority(voters.len()));
        futures.rows = groups
            .iter()
            .map(|group| row(group, voters, &history))
            .collect();
        futures.rows.shared_sort_by_key(|row| {
            let since = row.kept.last().map_or(u64::MAX, |(from, _)| *from);
            (since, row.without.clone())
        });
    }
    futures
}

fn disk(member: &Member, (index, term): (Index, Term)) -> Disk {
    let stored = member.persistent_state();
    let last = match stored.entries.last() {
        Some(entry) => (entry.term, entry.index),
        None => (stored.snapshot.term, stored.snapshot.index),
    };
    // No snapshot has it yet, since only what is certain comes into one.
    let has_it = stored.entry(index).is_some_and(|entry| entry.term == term);
    Disk {
        member: member.id(),
        last,
        has_it,
    }
}

fn row(group: &[NodeId], voters: &[NodeId], history: &History) -> Future {
    let mut kept: Vec<(u64, Option<u64>)> = Vec::new();
    for (at, disks) in history {
        let own = disks.iter().filter(|disk| group.contains(&disk.member));
        let stays = own
            .max_by_key(|disk| disk.last)
            .is_some_and(|disk| disk.has_it);
        match kept.last_mut().filter(|(_, to)| to.is_none()) {
            Some((_, to)) if !stays => *to = Some(*at),
            None if stays => kept.push((*at, None)),
            _ => {}
        }
    }
    let without = voters.iter().filter(|id| !group.contains(id));
    Future {
        without: without.copied().collect(),
        kept,
    }
}

/// Counts the futures without listing them: those whose newest log is that of the nth voter are as many as there are ways to
/// choose the rest from those behind it.
fn share(disks: &[Disk], voters: &[NodeId], from_us: u64) -> Share {
    let mut disks: Vec<&Disk> = disks
        .iter()
        .filter(|it| voters.contains(&it.member))
        .collect();
    disks.shared_sort_by_key(|disk| disk.last);
    let others = (majority(voters.len()) - 1) as u64;
    let ways = disks
        .iter()
        .zip(0..)
        .map(|(disk, behind)| (disk.has_it, choose(behind, others)));
    let ways: Vec<(bool, u64)> = ways.collect();
    Share {
        from_us,
        kept: ways
            .iter()
            .filter(|(has_it, _)| *has_it)
            .map(|(_, ways)| ways)
            .sum(),
        all: ways.iter().map(|(_, ways)| ways).sum(),
    }
}

/// In how many ways `some` can be chosen of so many.
fn choose(of: u64, some: u64) -> u64 {
    match some > of {
        true => 0,
        false => (0..some).fold(1, |ways, i| ways * (of - i) / (i + 1)),
    }
}

/// All groups of this size.
fn groups(members: &[NodeId], size: usize) -> Vec<Vec<NodeId>> {
    let Some((first, rest)) = members.split_first().filter(|_| size > 0) else {
        return if size == 0 {
            vec![Vec::new()]
        } else {
            Vec::new()
        };
    };
    let mut with = groups(rest, size - 1);
    with.iter_mut().for_each(|group| group.insert(0, *first));
    with.extend(groups(rest, size));
    with
}

/// What has to be done for a future to happen now.
pub fn actions(world: &World, without: &[NodeId]) -> Vec<Action> {
    let members = || world.members().map(|member| member.id());
    let running = members().filter(|id| world.member(*id).is_some_and(|it| it.server().is_some()));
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
            .is_some_and(|it| it.settings().disk != disk)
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
    fn five_members_have_ten_futures_and_each_has_its_own_members() {
        let ids = [1, 2, 3, 4, 5].map(NodeId);
        let groups = groups(&ids, 3);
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
            (choose(4, 2), choose(1, 2), choose(24, 12)),
            (6, 0, 2_704_156)
        );
    }
}
