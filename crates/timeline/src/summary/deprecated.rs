//! The deprecated API for leaderless intervals, kept for backward compatibility.

use super::{MemberStatus, Outage, RunSummary};
use crate::position::Position;

/// An interval during which the cluster had no leader.
#[deprecated(note = "use `Outage`")]
pub type Vacancy = Outage;

impl RunSummary {
    /// Returns all intervals without a leader, oldest first. A stale leader, which doesn't yet know that it was
    /// replaced, counts as a leader.
    #[deprecated(
        note = "use `outages`: with a leader, too, there are times in which nobody can write"
    )]
    pub fn vacancies(&self) -> &[Outage] {
        self.vacancies.get_or_init(|| {
            let stretches = self
                .member_timelines
                .iter()
                .enumerate()
                .flat_map(|(lane, it)| {
                    let changes = it.stretches.iter();
                    changes.map(move |it| (it.from, lane, it.standing == MemberStatus::Leader))
                });
            let mut changes: Vec<(Position, usize, bool)> = stretches.collect();
            changes.sort_by_key(|(at, ..)| *at);
            let mut leads = vec![false; self.member_timelines.len()];
            let mut vacancies: Vec<Outage> = Vec::new();
            for step in changes.chunk_by(|(one, ..), (other, ..)| one == other) {
                for (_, lane, is_leader) in step {
                    leads[*lane] = *is_leader;
                }
                let (from, is_led) = (step[0].0, leads.contains(&true));
                match vacancies.last_mut().filter(|last| last.to.is_none()) {
                    Some(last) if is_led => last.to = Some(from),
                    None if !is_led => vacancies.push(Outage { from, to: None }),
                    _ => {}
                }
            }
            vacancies
        })
    }
}
