//! Shrinking of failing runs to smaller counterexamples.
//!
//! The algorithm is greedy: it keeps every simplification that preserves the kind of failure. It stops when no
//! simplification is left, or after it has tried [`MAX_TRIALS`] schedules.

use super::failure::Failure;
use super::schedule::{FaultSchedule, Outcome, TimedAction};
use quorum_cluster::Action;
use quorum_raft::NodeId;
use quorum_sim::SimTime;

/// The maximum number of schedules to replay while shrinking one failure.
const MAX_TRIALS: u32 = 600;

/// Searches for a schedule with fewer members, fewer actions and less time that fails in the same way as `failure`.
///
/// `play` executes each schedule to try: use [`replay`](super::replay), or a wrapper that catches panics. Returns the
/// outcome of the smallest failing run found, or `None` if `schedule` doesn't reproduce the failure.
pub fn shrink(
    schedule: &FaultSchedule,
    failure: &Failure,
    mut play: impl FnMut(&FaultSchedule) -> Outcome,
) -> Option<Outcome> {
    let mut trials = 0;
    let mut fails = |schedule: &FaultSchedule| {
        if trials == MAX_TRIALS {
            return None;
        }
        trials += 1;
        let outcome = play(schedule);
        let same = outcome
            .failure
            .as_ref()
            .is_some_and(|other| other.is_same_kind(failure));
        same.then_some(outcome)
    };
    let mut best = fails(schedule)?;
    loop {
        let before = best.schedule.clone();
        for members in 1..before.options.members {
            if let Some(outcome) = fails(&with_member_count(&best.schedule, members)) {
                best = outcome;
                break;
            }
        }
        best = shrink_actions(best, &mut fails);
        best = shrink_waits(best, &mut fails);
        if best.schedule == before {
            return Some(best);
        }
    }
}

/// Returns a copy of `schedule` for a smaller cluster of `members` members.
///
/// Partition actions are edited to leave out the members that no longer exist. Other actions on those members stay in
/// the schedule, and replay skips them as invalid.
fn with_member_count(schedule: &FaultSchedule, members: usize) -> FaultSchedule {
    let mut smaller = schedule.clone();
    smaller.options.members = members;
    let exists = |id: &NodeId| id.0 <= members as u64;
    for timed in &mut smaller.actions {
        if let Action::Partition { groups } = &mut timed.action {
            groups.iter_mut().for_each(|group| group.retain(exists));
        }
    }
    smaller
}

/// Removes batches of actions as long as the run still fails. The batch size starts at the whole schedule and halves
/// after each pass.
fn shrink_actions(
    mut best: Outcome,
    fails: &mut impl FnMut(&FaultSchedule) -> Option<Outcome>,
) -> Outcome {
    let mut size = best.schedule.actions.len();
    while size > 0 {
        let mut at = 0;
        while at < best.schedule.actions.len() {
            let mut shorter = best.schedule.clone();
            let end = (at + size).min(shorter.actions.len());
            shorter.actions.drain(at..end);
            match fails(&shorter) {
                Some(outcome) => best = outcome,
                None => at = end,
            }
        }
        size /= 2;
    }
    best
}

/// Shortens the wait before each action and before the end of the schedule, as long as the run still fails. Tries
/// removing all, half, then a quarter of each wait.
fn shrink_waits(
    mut best: Outcome,
    fails: &mut impl FnMut(&FaultSchedule) -> Option<Outcome>,
) -> Outcome {
    for index in 0..=best.schedule.actions.len() {
        for divisor in [1, 2, 4] {
            let Some(shorter) = shorten_wait(&best.schedule, index, divisor) else {
                break;
            };
            if let Some(outcome) = fails(&shorter) {
                best = outcome;
                break;
            }
        }
    }
    best
}

/// Returns a copy of `schedule` with a shorter wait before action `index`. A `divisor` of 1 removes the whole wait, 2
/// removes half, and so on. Returns `None` if this would save less than 1 ms.
///
/// If `index` is past the last action, shortens the wait before the end of the schedule.
fn shorten_wait(schedule: &FaultSchedule, index: usize, divisor: u64) -> Option<FaultSchedule> {
    let time_of = |timed: &TimedAction| timed.time;
    let before = index
        .checked_sub(1)
        .and_then(|before| schedule.actions.get(before));
    let before = before.map_or(SimTime::ZERO, time_of);
    let at = schedule.actions.get(index).map_or(schedule.end, time_of);
    let cut = at.since(before) / divisor;
    if cut < 1_000 {
        return None;
    }
    let earlier = |time: SimTime| SimTime(time.0 - cut);
    let mut shorter = schedule.clone();
    for timed in &mut shorter.actions[index.min(schedule.actions.len())..] {
        timed.time = earlier(timed.time);
    }
    shorter.end = earlier(shorter.end);
    Some(shorter)
}

#[cfg(test)]
mod tests {
    use super::super::{Case, Outcome, Profile, play, replay};
    use super::*;
    use quorum_cluster::WorldOptions;
    use quorum_raft::rules::{Rule, Rules};

    #[test]
    fn shrinking_members_filters_partition_groups() {
        let groups = |groups: &[&[u64]]| Action::Partition {
            groups: groups
                .iter()
                .map(|group| group.iter().copied().map(NodeId).collect())
                .collect(),
        };
        let schedule = FaultSchedule {
            options: WorldOptions::with_members(5),
            seed: 7,
            actions: vec![TimedAction {
                time: SimTime::ZERO,
                action: groups(&[&[1, 5], &[2, 3, 4]]),
            }],
            end: SimTime::ZERO,
        };
        let smaller = with_member_count(&schedule, 3);
        assert_eq!(smaller.actions[0].action, groups(&[&[1], &[2, 3]]));
    }

    fn runs_without_majority() -> impl Iterator<Item = Outcome> {
        let case = |seed| Case {
            seed,
            members: 4,
            steps: 2000,
            profile: Profile::Everything,
            rules: Rules::all().without(Rule::MajorityQuorum),
        };
        (0..50).map(move |seed| play(&case(seed), |_| ()))
    }

    #[test]
    fn shrinking_stops_replaying_at_its_limit() {
        let mut found = runs_without_majority()
            .find(|it| it.failure.is_some())
            .unwrap();
        let heal = TimedAction {
            time: SimTime::ZERO,
            action: Action::Heal,
        };
        found.schedule.actions = vec![heal; MAX_TRIALS as usize];
        let mut replays = 0;
        let shrunk = shrink(
            &found.schedule,
            found.failure.as_ref().unwrap(),
            |schedule| {
                replays += 1;
                let failure = found
                    .failure
                    .clone()
                    .filter(|_| *schedule == found.schedule);
                Outcome {
                    failure,
                    ..found.clone()
                }
            },
        );
        assert_eq!(shrunk.unwrap().schedule, found.schedule);
        assert_eq!(replays, MAX_TRIALS);
    }

    #[test]
    fn shrunk_run_is_shorter_with_same_failure() {
        // Skip runs that fail during the first election, because they leave nothing to shrink.
        let is_late =
            |outcome: &Outcome| outcome.failure.is_some() && outcome.schedule.end.0 > 1_000_000;
        let found = runs_without_majority().find(is_late);
        let found = found.expect("some seed fails without majority quorums");
        let failure = found.failure.expect("the run failed");
        let shrunk = shrink(&found.schedule, &failure, |schedule| {
            replay(schedule, |_| ())
        })
        .expect("the failure reproduces");
        assert!(
            shrunk
                .failure
                .is_some_and(|other| other.is_same_kind(&failure))
        );
        let (before, after) = (found.schedule.actions.len(), shrunk.schedule.actions.len());
        assert!(after <= before / 4, "{before} actions became {after}");
        assert!(shrunk.schedule.end < found.schedule.end);
        assert!(
            shrunk.schedule.options.members < 4,
            "the cluster should shrink"
        );
    }
}
