//! Entry points that execute or replay a chaos run.

use super::case::Case;
use super::failure::Failure;
use super::nemesis::Nemesis;
use super::recovery::recover;
use super::run::{CheckedRun, FailurePredicate};
use super::schedule::{FaultSchedule, Outcome};
use quorum_cluster::TraceEvent;

/// Executes a chaos run: injects random faults, then heals them and checks that the cluster recovers.
///
/// Calls `on_step` with the trace events of each simulation step, such as a message delivery or a timer expiry.
pub fn play(case: &Case, on_step: impl FnMut(&[TraceEvent])) -> Outcome {
    play_with_predicate(case, None, on_step)
}

/// Executes a chaos run with an optional custom failure condition: injects random faults, then heals them.
///
/// If `fails_when` is given, it replaces the built-in checks: the run fails if and only if the predicate returns `true`
/// after some simulation step. With `None`, this is the same as [`play`].
pub fn play_with_predicate(
    case: &Case,
    fails_when: Option<FailurePredicate<'_>>,
    on_step: impl FnMut(&[TraceEvent]),
) -> Outcome {
    run_with_nemesis(case, false, fails_when, on_step)
}

/// Executes a chaos run that also simulates an operator error: restarting a member under its old identity after its
/// disk was wiped. This error can lose data.
///
/// If `fails_when` is given, it replaces the built-in checks, as in [`play_with_predicate`]. `on_step` receives the
/// trace events of each simulation step.
pub fn play_with_operator_errors(
    case: &Case,
    fails_when: Option<FailurePredicate<'_>>,
    on_step: impl FnMut(&[TraceEvent]),
) -> Outcome {
    run_with_nemesis(case, true, fails_when, on_step)
}

fn run_with_nemesis(
    case: &Case,
    restarts_wiped_members: bool,
    fails_when: Option<FailurePredicate<'_>>,
    mut on_step: impl FnMut(&[TraceEvent]),
) -> Outcome {
    let mut nemesis = Nemesis::new(case, restarts_wiped_members);
    let mut run = CheckedRun::new(case.options(), case.seed, fails_when, &mut on_step);
    while run.failure.is_none() && run.world.steps() < case.steps {
        if let Some(action) = nemesis.poll_action(run.world.steps(), &run.world) {
            run.run_due_events();
            run.inject_and_add_to_schedule(action);
        }
        if run.failure.is_none() && !run.step() {
            match nemesis.restart_when_idle(&run.world) {
                Some(action) => run.inject_and_add_to_schedule(action),
                None => break,
            }
        }
    }
    run.run_due_events();
    finish_with_recovery(run)
}

/// Replays the actions of `schedule` at their recorded times, then heals all faults and checks that the cluster
/// recovers. Skips actions that are no longer valid, as can happen after shrinking.
pub fn replay(schedule: &FaultSchedule, on_step: impl FnMut(&[TraceEvent])) -> Outcome {
    replay_with_predicate(schedule, None, on_step)
}

/// Replays the actions of `schedule` at their recorded times, with an optional custom failure condition.
///
/// If `fails_when` is given, it replaces the built-in checks: the run fails if and only if the predicate returns `true`
/// after some simulation step. With `None`, this is the same as [`replay`].
pub fn replay_with_predicate(
    schedule: &FaultSchedule,
    fails_when: Option<FailurePredicate<'_>>,
    mut on_step: impl FnMut(&[TraceEvent]),
) -> Outcome {
    let mut run = CheckedRun::new(
        schedule.options.clone(),
        schedule.seed,
        fails_when,
        &mut on_step,
    );
    for timed in &schedule.actions {
        run.advance_to(timed.time);
        run.inject_and_add_to_schedule(timed.action.clone());
    }
    run.advance_to(schedule.end);
    finish_with_recovery(run)
}

/// Ends fault injection, runs the recovery phase unless the run has already failed, and returns the outcome.
fn finish_with_recovery(mut run: CheckedRun<'_>) -> Outcome {
    run.end_schedule();
    if run.failure.is_none()
        && let Err(liveness_failure) = recover(&mut run)
    {
        run.fail(Failure::LivenessFailure(liveness_failure));
    }
    run.into_outcome()
}

#[cfg(test)]
mod tests {
    use super::super::Profile;
    use super::*;
    use quorum_raft::rules::Rules;
    use quorum_timeline::trace_hash;

    fn run_and_hash_trace(play: impl FnOnce(&mut Vec<TraceEvent>) -> Outcome) -> (u64, Outcome) {
        let mut trace = Vec::new();
        let outcome = play(&mut trace);
        (trace_hash(trace.iter()), outcome)
    }

    #[test]
    fn schedule_and_recording_reproduce_trace() {
        for seed in 0..20 {
            let case = Case {
                seed,
                members: 3,
                steps: 500,
                profile: Profile::Everything,
                rules: Rules::all(),
            };
            let (first, outcome) =
                run_and_hash_trace(|trace| play(&case, |events| trace.extend_from_slice(events)));
            let schedule = &outcome.schedule;
            let (again, _) = run_and_hash_trace(|trace| {
                replay(schedule, |events| trace.extend_from_slice(events))
            });
            assert_eq!(first, again, "seed {seed}");
            let recorded = outcome.recording.replay().expect("the recording is valid");
            assert_eq!(recorded.trace_hash(), first, "seed {seed}");
        }
    }
}
