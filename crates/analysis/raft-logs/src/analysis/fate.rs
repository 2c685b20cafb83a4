//! The fate of each entry, assuming that no member is leader and no message is in flight.
//!
//! A member that can't be elected now may be elected later, once its voters' newer entries are overwritten. If two
//! electable logs conflict, their members can take turns as leader and cut all other logs back to the first conflicting
//! entry. Every log that is at least as up to date as that entry is then electable, and may add an earlier conflict.
//!
//! No other log ever is. A log is truncated only at a conflict with a leader's, so the members that are electable now
//! never fall below the earliest such conflict, and every majority includes one of them.

use super::history::LogHistory;
use super::logs::{EntryId, GivenLogs, common_length};

/// The future of an entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryFate {
    /// Every future leader has the entry.
    Durable,
    /// The entry can still commit, or be overwritten.
    Undecided,
    /// No future leader has the entry.
    Lost,
}

impl EntryFate {
    /// Returns the name in JSON and CSS.
    pub fn id(self) -> &'static str {
        match self {
            EntryFate::Durable => "durable",
            EntryFate::Undecided => "undecided",
            EntryFate::Lost => "lost",
        }
    }
}

/// An outcome that a run can demonstrate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DemonstrationGoal {
    /// The member wins the next election.
    Win(usize),
    /// Every member commits the entry.
    Commit(EntryId),
    /// No member has the entry any more.
    Overwrite(EntryId),
}

/// The first entry of `holder`'s log that conflicts with the log of `rival`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Conflict {
    entry: EntryId,
    holder: usize,
    rival: usize,
}

impl GivenLogs {
    /// Returns the members that can be elected with their present logs, now or later.
    pub(crate) fn future_leaders(&self) -> Vec<usize> {
        let mut leaders = self.electable();
        while let Some(conflict) = self.earliest_conflict(&leaders) {
            let more: Vec<usize> = self
                .members()
                .filter(|it| self.last_entry(*it) >= conflict.entry)
                .collect();
            if more.len() <= leaders.len() {
                break;
            }
            leaders = more;
        }
        leaders
    }

    /// Returns the fate of each of `GivenLogs::entries`.
    pub fn fates(&self) -> Vec<(EntryId, EntryFate)> {
        let leaders = self.future_leaders();
        let fate = |entry: EntryId| match leaders
            .iter()
            .filter(|it| entry.is_in(&self.rows[**it]))
            .count()
        {
            0 => EntryFate::Lost,
            count if count == leaders.len() => EntryFate::Durable,
            _ => EntryFate::Undecided,
        };
        self.entries()
            .into_iter()
            .map(|entry| (entry, fate(entry)))
            .collect()
    }

    /// Returns the most up-to-date member that can become leader and achieve `goal`.
    pub(crate) fn leader_for(&self, goal: DemonstrationGoal) -> Option<usize> {
        let achieves_goal = |member: &usize| match goal {
            DemonstrationGoal::Win(candidate) => {
                *member == candidate && self.is_electable(candidate)
            }
            DemonstrationGoal::Commit(entry) => entry.is_in(&self.rows[*member]),
            DemonstrationGoal::Overwrite(entry) => !entry.is_in(&self.rows[*member]),
        };
        self.future_leaders()
            .into_iter()
            .filter(achieves_goal)
            .rev()
            .max_by_key(|it| self.last_entry(*it))
    }

    fn earliest_conflict(&self, members: &[usize]) -> Option<Conflict> {
        let pairs = members
            .iter()
            .flat_map(|a| members.iter().map(move |b| (*a, *b)));
        let conflicts = pairs.filter_map(|(holder, rival)| {
            let common = common_length(&self.rows[holder], &self.rows[rival]);
            let entry = EntryId::last_of(self.rows[holder].get(..=common)?);
            (common < self.rows[rival].len()).then_some(Conflict {
                entry,
                holder,
                rival,
            })
        });
        conflicts.min()
    }
}

impl LogHistory {
    /// Returns this history followed by terms that achieve `goal`, or `None` if no run can.
    pub fn continued(&self, goal: DemonstrationGoal) -> Option<LogHistory> {
        let leader = self.final_logs().leader_for(goal)?;
        let mut history = self.clone();
        while !history.final_logs().is_electable(leader) {
            history.enable_next_candidate(leader)?;
        }
        if let DemonstrationGoal::Win(_) = goal {
            history.push(history.next_term(), leader, 0);
        } else {
            // Only an entry from the leader's own term commits older ones, and conflicts with all extra ones.
            let logs = history.push(history.next_term(), leader, 1);
            logs.rows = vec![logs.rows[leader].clone(); logs.rows.len()];
        }
        Some(history)
    }

    /// Makes `target` electable or, if that takes an earlier conflict, the member that adds the earliest one.
    fn enable_next_candidate(&mut self, target: usize) -> Option<()> {
        let logs = self.final_logs().clone();
        let Conflict {
            entry,
            holder,
            rival,
        } = logs.earliest_conflict(&logs.electable())?;
        let candidate = if logs.last_entry(target) >= entry {
            target
        } else {
            let within_reach = logs.members().filter(|it| logs.last_entry(*it) >= entry);
            within_reach
                .filter_map(|it| Some((logs.earliest_conflict(&[holder, it])?, it)))
                .min()?
                .1
        };
        let deniers = logs
            .members()
            .filter(|it| *it != holder && !logs.grants_vote(*it, candidate));
        let (mut matching, mut voters): (Vec<usize>, Vec<usize>) =
            deniers.partition(|it| entry.is_in(&logs.rows[*it]));
        let missing = logs.quorum() - logs.voters(candidate).count();
        voters.truncate(missing);
        matching.truncate(missing - voters.len());
        if !matching.is_empty() {
            // `holder` can't truncate a log that matches its own, so `rival` overwrites those first.
            let mut attempt = self.clone();
            attempt.push_replication(rival, &matching, entry.index);
            if !attempt.final_logs().is_electable(holder) {
                self.push(self.next_term(), holder, 1);
            }
            self.push_replication(rival, &matching, entry.index);
        }
        self.push_replication(holder, &[voters, matching].concat(), entry.index);
        Some(())
    }

    fn push_replication(&mut self, leader: usize, followers: &[usize], length: usize) {
        let logs = self.push(self.next_term(), leader, 0);
        for follower in followers {
            logs.replicate(leader, *follower, length);
        }
    }
}
