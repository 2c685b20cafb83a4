//! The deprecated API for leaderless intervals, kept for backward compatibility.

use crate::position::Position;
use crate::summary::{MemberStatus, Outage, RunSummary};

/// An interval during which the cluster had no leader.
#[doc(hidden)]
#[deprecated(note = "use `Outage`")]
pub type Vacancy = Outage;

/// A change in one member's term or status.
struct StatusChange {
    at: Position,
    /// The member's index in `RunSummary::member_timelines`.
    slot: usize,
    is_leader: bool,
}

impl RunSummary {
    /// Returns all intervals without a leader, oldest first. A stale leader, which doesn't yet know that it was
    /// replaced, counts as a leader.
    #[doc(hidden)]
    #[deprecated(
        note = "use `outages`: a cluster with a leader can be unavailable for writes, too"
    )]
    pub fn vacancies(&self) -> &[Outage] {
        self.vacancies.get_or_init(|| {
            let mut changes = Vec::new();
            for (slot, timeline) in self.member_timelines().iter().enumerate() {
                changes.extend(timeline.stretches.iter().map(|interval| StatusChange {
                    at: interval.from,
                    slot,
                    is_leader: interval.standing == MemberStatus::Leader,
                }));
            }
            changes.sort_by_key(|change| change.at);
            let mut leads = vec![false; self.member_timelines().len()];
            let mut vacancies: Vec<Outage> = Vec::new();
            for step in changes.chunk_by(|a, b| a.at == b.at) {
                for change in step {
                    leads[change.slot] = change.is_leader;
                }
                let (from, has_leader) = (step[0].at, leads.contains(&true));
                match vacancies.last_mut().filter(|last| last.to.is_none()) {
                    Some(last) if has_leader => last.to = Some(from),
                    None if !has_leader => vacancies.push(Outage { from, to: None }),
                    _ => {}
                }
            }
            vacancies
        })
    }
}
