//! Plays the story of each puzzle at many moments, as learners do it: they let time pass before they begin, and read
//! between two moves.

use super::flaw::Flaw;
use super::guide::{Guide, Phase};
use super::lesson::{Lesson, Step};
use super::play::play;
use quorum_script::{Progress, Runner, StatementKind, Verdict};
use quorum_timeline::Session;

/// How many learners try each puzzle.
const LEARNERS: u64 = 60;
/// How much later each of them begins than the one before, in microseconds: all of them together cover several heartbeats
/// and more than an election timeout.
const LATER_US: u64 = 7_300;
/// How long a learner reads before the next move, in microseconds of the run: at least so long, and at most so much longer.
/// At the usual speed a second of wall-clock time is 20 ms of the run, and ten times as much while no message is on its way.
const READS_US: (u64, u64) = (20_000, 230_000);
/// How long a learner waits for the goal after the last move, and how long after that it has to be reached still.
const PATIENCE_US: u64 = 5_000_000;
const LASTS_US: u64 = 2_000_000;
/// How often a learner looks, in microseconds.
const GLANCE_US: u64 = 2_000;

/// Finds puzzles that are solved only with luck, or not for long. Such a lesson can be played all the same. `text` is the
/// file of the lesson.
pub fn notes(lesson: &Lesson, text: &str) -> Vec<Flaw> {
    let Ok((mut session, played)) = play(lesson) else {
        return Vec::new();
    };
    let mut guide = Guide::new(lesson.clone(), played, &mut session);
    guide.read_file(text, &mut session);
    let mut notes = Vec::new();
    for (number, step) in lesson.steps.iter().enumerate() {
        guide.open(number, &mut session);
        if guide.is_puzzle() {
            let results = (0..LEARNERS).map(|learner| attempt(learner, &guide, &session, step));
            notes.extend(note(step, &results.collect::<Vec<_>>()));
        }
    }
    notes
}

/// How an attempt ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Attempt {
    Solved,
    /// This goal was not reached.
    Failed(usize),
    /// The last goal was reached, and soon after that it was gone.
    Gone,
}

fn note(step: &Step, results: &[Attempt]) -> Option<Flaw> {
    let goals = &step.task.as_ref()?.goals;
    let count = |wanted: fn(&Attempt) -> bool| results.iter().filter(|one| wanted(one)).count();
    let failed = count(|one| matches!(one, Attempt::Failed(_)));
    let gone = count(|one| *one == Attempt::Gone);
    let missed = results.iter().find_map(|one| match one {
        Attempt::Failed(goal) => goals.get(*goal),
        _ => None,
    });
    let all = results.len();
    let message = match (missed, goals.last()) {
        (Some(missed), _) => format!(
            "the solution is unreliable: it misses this goal at {failed} of {all} start times: {}",
            missed.condition.text
        ),
        (None, Some(last)) if gone > 0 => format!(
            "at {gone} of {all} start times, this goal is met only briefly: {}",
            last.condition.text
        ),
        _ => return None,
    };
    Some(Flaw::of(step, message))
}

/// Follows the story of a puzzle at which the guide is.
fn attempt(learner: u64, guide: &Guide, session: &Session, step: &Step) -> Attempt {
    let (mut guide, mut session) = (guide.clone(), session.clone());
    let script = guide.lesson().script.clone();
    let mut runner =
        Runner::new_at_statement(script, step.story.start, guide.place().names.clone());
    let mut reads = 0;
    pass(learner * LATER_US, &mut guide, &mut session);
    while runner.statement_index() < step.story.end && guide.phase() == Phase::Doing {
        let waits = runner.statement().is_some_and(|statement| {
            matches!(
                statement.kind,
                StatementKind::Wait(_) | StatementKind::WaitUntil { .. } | StatementKind::Step(_)
            )
        });
        if !waits {
            // While time stands still it does not matter how long somebody reads.
            if !guide.is_still() {
                pass(reads, &mut guide, &mut session);
            }
            let (least, most) = READS_US;
            reads = least + learner * 37_000 % most;
        }
        let place = runner.statement_index();
        while runner.statement_index() == place {
            let limit = session.now().after(GLANCE_US);
            if let Progress::Finished(Verdict::Failed(_)) = runner.next(&mut session, limit) {
                return Attempt::Failed(guide.reached());
            }
            guide.watch(&mut session);
        }
    }
    for _ in 0..PATIENCE_US / GLANCE_US {
        if guide.phase() != Phase::Doing {
            break;
        }
        pass(GLANCE_US, &mut guide, &mut session);
    }
    if guide.phase() == Phase::Doing {
        return Attempt::Failed(guide.reached());
    }
    session.advance(LASTS_US);
    let last = guide.task().and_then(|task| task.goals.last());
    let names = &guide.place().names;
    match last.is_some_and(|goal| goal.condition.holds(session.moment(), names)) {
        true => Attempt::Solved,
        false => Attempt::Gone,
    }
}

/// Lets time pass until a goal is reached, where it stands still.
fn pass(us: u64, guide: &mut Guide, session: &mut Session) {
    let until = session.now().after(us);
    while session.now() < until {
        session.advance(GLANCE_US.min(until.since(session.now())));
        guide.watch(session);
        if guide.is_still() {
            return;
        }
    }
}
