//! Detects flaky puzzles by playing each reference solution with varied start times and pauses, as students would.

use super::guide::{Guide, StepPhase};
use super::lesson::{Lesson, Step};
use super::lint::Lint;
use super::play::play;
use quorum_script::{Progress, Runner, StatementKind, Verdict};
use quorum_timeline::Session;

/// The number of attempts simulated for each puzzle.
const SIMULATED_STUDENTS: u64 = 60;
/// The interval between the times at which successive simulated students start a puzzle. Together, their start times
/// span several heartbeats and more than one election timeout.
const START_STAGGER_US: u64 = 7_300;
/// The simulated time that a student spends reading between two moves, as (minimum, maximum extra). At the default
/// speed, one wall-clock second is 20 ms of simulated time, or 200 ms while no message is in flight.
const READING_DELAY_US: (u64, u64) = (20_000, 230_000);
/// The simulated time to wait for the goal after the last move.
const GOAL_TIMEOUT_US: u64 = 5_000_000;
/// The simulated time to wait after a puzzle is solved before checking that its last goal still holds.
const MIN_GOAL_HOLD_US: u64 = 2_000_000;
/// The simulated time between two checks of the puzzle's goals.
const POLL_INTERVAL_US: u64 = 2_000;

/// Reports puzzles whose reference solution depends on lucky timing, or whose last goal holds only briefly. These are
/// warnings; the lesson is still playable.
pub fn find_flaky_puzzles(lesson: &Lesson) -> Vec<Lint> {
    let Ok((mut session, played)) = play(lesson) else {
        return Vec::new();
    };
    let mut guide = Guide::new(lesson.clone(), played, &mut session);
    let mut notes = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        guide.open_step(index, &mut session);
        if guide.is_puzzle() {
            let results = (0..SIMULATED_STUDENTS)
                .map(|student| simulate_attempt(student, &guide, &session, step));
            notes.extend(lint_attempts(step, &results.collect::<Vec<_>>()));
        }
    }
    notes
}

/// The outcome of one simulated attempt at a puzzle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum AttemptOutcome {
    Solved,
    /// The goal with the given index was not reached.
    MissedGoal(usize),
    /// The last goal was reached, but no longer held shortly afterwards.
    SolvedBriefly,
}

fn lint_attempts(step: &Step, results: &[AttemptOutcome]) -> Option<Lint> {
    let goals = &step.task.as_ref()?.goals;
    let count = |predicate: fn(&AttemptOutcome) -> bool| {
        results.iter().filter(|result| predicate(result)).count()
    };
    let failed = count(|result| matches!(result, AttemptOutcome::MissedGoal(_)));
    let brief = count(|result| *result == AttemptOutcome::SolvedBriefly);
    let missed = results.iter().find_map(|result| match result {
        AttemptOutcome::MissedGoal(goal) => goals.get(*goal),
        _ => None,
    });
    let all = results.len();
    let message = match (missed, goals.last()) {
        (Some(missed), _) => format!(
            "the solution is unreliable: it misses this goal at {failed} of {all} start times: {}",
            missed.condition.text
        ),
        (None, Some(last)) if brief > 0 => format!(
            "at {brief} of {all} start times, this goal is met only briefly: {}",
            last.condition.text
        ),
        _ => return None,
    };
    Some(Lint::at_step(step, message))
}

/// Plays the current puzzle's reference solution as simulated student number `student`. Each number has its own timing.
fn simulate_attempt(student: u64, guide: &Guide, session: &Session, step: &Step) -> AttemptOutcome {
    let (mut guide, mut session) = (guide.clone(), session.clone());
    let script = guide.lesson().script.clone();
    let mut runner = Runner::new_at_statement(
        script,
        step.script.start,
        guide.played_step().name_bindings.clone(),
    );
    let mut delay_us = 0;
    advance_until_frozen(student * START_STAGGER_US, &mut guide, &mut session);
    while runner.statement_index() < step.script.end && guide.phase() == StepPhase::Solving {
        let waits = matches!(
            runner.statement().map(|statement| &statement.kind),
            Some(StatementKind::Wait(_) | StatementKind::WaitUntil { .. } | StatementKind::Step(_))
        );
        if !waits {
            // Reading takes no simulated time while time is frozen.
            if !guide.is_frozen() {
                advance_until_frozen(delay_us, &mut guide, &mut session);
            }
            let (min, spread) = READING_DELAY_US;
            delay_us = min + student * 37_000 % spread;
        }
        let index = runner.statement_index();
        while runner.statement_index() == index {
            let limit = session.now().after(POLL_INTERVAL_US);
            if let Progress::Finished(Verdict::Failed(_)) = runner.next(&mut session, limit) {
                return AttemptOutcome::MissedGoal(guide.goals_reached());
            }
            guide.poll(&mut session);
        }
    }
    for _ in 0..GOAL_TIMEOUT_US / POLL_INTERVAL_US {
        if guide.phase() != StepPhase::Solving {
            break;
        }
        advance_until_frozen(POLL_INTERVAL_US, &mut guide, &mut session);
    }
    if guide.phase() == StepPhase::Solving {
        return AttemptOutcome::MissedGoal(guide.goals_reached());
    }
    session.advance(MIN_GOAL_HOLD_US);
    let last = guide.task().and_then(|task| task.goals.last());
    let names = &guide.played_step().name_bindings;
    if last.is_some_and(|goal| goal.condition.holds(session.moment(), names)) {
        AttemptOutcome::Solved
    } else {
        AttemptOutcome::SolvedBriefly
    }
}

/// Advances the session by `us` microseconds. Stops early if the puzzle freezes time to wait for the student's move.
fn advance_until_frozen(us: u64, guide: &mut Guide, session: &mut Session) {
    let until = session.now().after(us);
    while session.now() < until {
        session.advance(POLL_INTERVAL_US.min(until.since(session.now())));
        guide.poll(session);
        if guide.is_frozen() {
            return;
        }
    }
}
