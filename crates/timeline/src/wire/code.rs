//! Encodes and decodes a session. `docs/recording.md` specifies the bytes.

use super::action::action;
use super::coder::Coder;
use super::error::OpenError;
use super::letters;
use super::options::options;
use crate::position::Position;
use crate::recording::RecordedAction;
use crate::replay::{MAX_ACTIONS, MAX_BRANCHES};
use crate::saved::{Saved, SavedBranch};
use crate::session::Session;
use quorum_cluster::Action;
use quorum_sim::SimTime;

/// How far a position is after another one.
#[derive(Default)]
struct Distance {
    steps: u64,
    us: u64,
}

impl Distance {
    fn between(from: Position, to: Position) -> Distance {
        Distance {
            steps: to.step.saturating_sub(from.step),
            us: to.time.since(from.time),
        }
    }

    /// Writes or reads the steps as this field, and the microseconds as the next one.
    fn code(&mut self, coder: &mut Coder<'_>, field: u32) {
        coder.number(field, &mut self.steps);
        coder.number(field + 1, &mut self.us);
    }

    fn after(&self, from: Position) -> Result<Position, OpenError> {
        let step = from.step.checked_add(self.steps);
        let time = from.time.0.checked_add(self.us);
        place(step, time).ok_or(OpenError::Value("a step or time is out of range"))
    }

    fn before(&self, end: Position) -> Result<Position, OpenError> {
        let step = end.step.checked_sub(self.steps);
        let time = end.time.0.checked_sub(self.us);
        place(step, time).ok_or(OpenError::Value("the playhead is before the start"))
    }
}

fn place(step: Option<u64>, time: Option<u64>) -> Option<Position> {
    Some(Position {
        step: step?,
        time: SimTime(time?),
    })
}

pub(super) fn write(saved: &Saved) -> String {
    let mut coder = Coder::writer();
    let written = session(&mut coder, &mut saved.clone());
    written.expect("only what is read can be wrong");
    letters::write(&coder.written())
}

pub(super) fn read(text: &str) -> Result<Saved, OpenError> {
    let body = letters::read(text)?;
    let mut coder = Coder::reader(&body);
    let mut saved = Saved::default();
    session(&mut coder, &mut saved)?;
    coder.finish()?;
    Ok(saved)
}

/// Writes or reads a message about the session, and then its branches.
fn session(coder: &mut Coder<'_>, saved: &mut Saved) -> Result<(), OpenError> {
    let mut more_branches = (saved.branches.len() as u64).saturating_sub(1);
    let mut current = saved.current as u64;
    let end = saved.branches.get(saved.current);
    let end = end.map_or(saved.playhead, |branch| branch.end);
    let mut before_end = Distance::between(saved.playhead, end);
    coder.framed(&mut |coder| {
        coder.number(1, &mut saved.seed);
        coder.message(2, &mut |coder| options(coder, &mut saved.options));
        coder.number(3, &mut more_branches);
        coder.number(4, &mut current);
        before_end.code(coder, 5);
    });
    coder.check()?;
    if coder.reads() {
        let more = count(more_branches, MAX_BRANCHES - 1)?;
        saved.branches = vec![SavedBranch::default(); more + 1];
        saved.current = count(current, more)?;
    }
    let mut actions_left = MAX_ACTIONS;
    for (number, known) in saved.branches.iter_mut().enumerate() {
        branch(coder, known, number, actions_left)?;
        actions_left = actions_left.saturating_sub(known.actions.len());
    }
    if coder.reads() {
        saved.playhead = before_end.before(saved.branches[saved.current].end)?;
    }
    Ok(())
}

/// Writes or reads a message about a branch, and then its actions. At most `actions_left` are read.
fn branch(
    coder: &mut Coder<'_>,
    branch: &mut SavedBranch,
    number: usize,
    actions_left: usize,
) -> Result<(), OpenError> {
    // The first branch has no name if it has the usual one.
    if branch.parent.is_none() && branch.name == Session::FIRST_BRANCH {
        branch.name.clear();
    }
    let mut parent = branch.parent.unwrap_or(0) as u64;
    let mut actions = branch.actions.len() as u64;
    let last = branch.actions.last();
    let last = last.map_or(branch.fork, RecordedAction::position);
    let mut after_last = Distance::between(last, branch.end);
    coder.framed(&mut |coder| {
        coder.text(1, &mut branch.name);
        coder.number(2, &mut parent);
        coder.number(3, &mut branch.fork.step);
        coder.number(4, &mut branch.fork.time.0);
        coder.number(5, &mut actions);
        after_last.code(coder, 6);
    });
    coder.check()?;
    let mut last = branch.fork;
    if !coder.reads() {
        for known in &mut branch.actions {
            last = recorded(coder, known, last)?;
        }
        return Ok(());
    }
    for _ in 0..count(actions, actions_left)? {
        let mut read = RecordedAction {
            step: 0,
            time: SimTime::ZERO,
            action: Action::Heal,
        };
        last = recorded(coder, &mut read, last)?;
        branch.actions.push(read);
    }
    branch.end = after_last.after(last)?;
    if branch.name.is_empty() {
        branch.name = Session::FIRST_BRANCH.to_owned();
    }
    if number > 0 {
        branch.parent = Some(count(parent, number - 1)?);
    }
    Ok(())
}

/// Writes or reads an action. Returns its position. `last` is that of the action before it, or of the fork.
fn recorded(
    coder: &mut Coder<'_>,
    known: &mut RecordedAction,
    last: Position,
) -> Result<Position, OpenError> {
    // The action is a step itself, which is not counted.
    let from = Position {
        step: last.step.saturating_add(1),
        ..last
    };
    let mut distance = Distance::between(from, known.position());
    coder.framed(&mut |coder| {
        distance.code(coder, 1);
        action(coder, &mut known.action);
    });
    coder.check()?;
    if coder.reads() {
        Position {
            step: known.step,
            time: known.time,
        } = distance.after(from)?;
    }
    Ok(known.position())
}

fn count(value: u64, limit: usize) -> Result<usize, OpenError> {
    let count = usize::try_from(value).ok().filter(|count| *count <= limit);
    count.ok_or(OpenError::Value("too many branches or actions"))
}
