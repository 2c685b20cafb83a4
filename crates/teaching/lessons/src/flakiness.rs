//! Plays the story of each puzzle at many moments, as learners do it: they let time pass before they begin, and read
//! between two moves.

use super::guide::{Guide, StepPhase};
use super::lesson::{Lesson, Step};
use super::lint::Lint;
use super::play::play;
use quorum_script::{Progress, Runner, StatementKind, Verdict};
use quorum_timeline::Session;

/// How many learners try each puzzle.
const SIMULATED_STUDENTS: u64 = 60;
/// How much later each of them begins than the one before, in microseconds: all of them together cover several heartbeats
/// and more than an election timeout.
const START_STAGGER_US: u64 = 7_300;
/// How long a learner reads before the next move, in microseconds of the run: at least so long, and at most so much longer.
/// At the usual speed a second of wall-clock time is 20 ms of the run, and ten times as much while no message is on its way.
const READING_DELAY_US: (u64, u64) = (20_000, 230_000);
/// How long a learner waits for the goal after the last move, and how long after that it has to be reached still.
const GOAL_TIMEOUT_US: u64 = 5_000_000;
const MIN_GOAL_HOLD_US: u64 = 2_000_000;
/// How often a learner looks, in microseconds.
const POLL_INTERVAL_US: u64 = 2_000;

/// Finds puzzles that are solved only with luck, or not for long. Such a lesson can be played all the same. `text` is the
/// file of the lesson.
pub fn find_flaky_puzzles(lesson: &Lesson, text: &str) -> Vec<Lint> {
    let Ok((mut session, played)) = play(lesson) else {
        return Vec::new();
    };
    let mut guide = Guide::new(lesson.clone(), played, &mut session);
    guide.load_extras(text, &mut session);
    let mut notes = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        guide.open_step(index, &mut session);
        if guide.is_puzzle() {
            let results = (0..SIMULATED_STUDENTS)
                .map(|student| simulate_attempt(student, &guide, &session, step));
            notes.extend(flakiness_lint(step, &results.collect::<Vec<_>>()));
        }
    }
    notes
}

/// How an attempt ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum AttemptOutcome {
    Solved,
    /// This goal was not reached.
    MissedGoal(usize),
    /// The last goal was reached, and soon after that it was gone.
    SolvedBriefly,
}

fn flakiness_lint(step: &Step, results: &[AttemptOutcome]) -> Option<Lint> {
    let goals = &step.task.as_ref()?.goals;
    let count = |wanted: fn(&AttemptOutcome) -> bool| {
        results.iter().filter(|result| wanted(result)).count()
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

/// Follows the story of a puzzle at which the guide is.
fn simulate_attempt(student: u64, guide: &Guide, session: &Session, step: &Step) -> AttemptOutcome {
    let (mut guide, mut session) = (guide.clone(), session.clone());
    let script = guide.lesson().script.clone();
    let mut runner =
        Runner::new_at_statement(script, step.story.start, guide.played_step().names.clone());
    let mut delay_us = 0;
    advance_until_frozen(student * START_STAGGER_US, &mut guide, &mut session);
    while runner.statement_index() < step.story.end && guide.phase() == StepPhase::Doing {
        let waits = runner.statement().is_some_and(|statement| {
            matches!(
                statement.kind,
                StatementKind::Wait(_) | StatementKind::WaitUntil { .. } | StatementKind::Step(_)
            )
        });
        if !waits {
            // While time stands still it does not matter how long somebody reads.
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
        if guide.phase() != StepPhase::Doing {
            break;
        }
        advance_until_frozen(POLL_INTERVAL_US, &mut guide, &mut session);
    }
    if guide.phase() == StepPhase::Doing {
        return AttemptOutcome::MissedGoal(guide.goals_reached());
    }
    session.advance(MIN_GOAL_HOLD_US);
    let last = guide.task().and_then(|task| task.goals.last());
    let names = &guide.played_step().names;
    if last.is_some_and(|goal| goal.condition.holds(session.moment(), names)) {
        AttemptOutcome::Solved
    } else {
        AttemptOutcome::SolvedBriefly
    }
}

/// Lets time pass until a goal is reached, where it stands still.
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
