//! Encoding and decoding of a saved session. `docs/recording.md` specifies the byte format.

use super::action::visit_action;
use super::error::OpenError;
use super::field_codec::FieldCodec;
use super::link_codec;
use super::options::visit_options;
use crate::position::Position;
use crate::recording::RecordedAction;
use crate::replay::{MAX_ACTIONS, MAX_BRANCHES};
use crate::saved::{Saved, SavedBranch};
use crate::session::Session;
use quorum_cluster::Action;
use quorum_sim::SimTime;

/// The distance between two positions in a run, in steps and in simulated time.
#[derive(Default)]
struct PositionDelta {
    steps: u64,
    duration_us: u64,
}

impl PositionDelta {
    fn between(from: Position, to: Position) -> PositionDelta {
        PositionDelta {
            steps: to.step.saturating_sub(from.step),
            duration_us: to.time.since(from.time),
        }
    }

    /// Reads or writes the delta as two fields: the step count in `field`, and the duration in microseconds in `field +
    /// 1`.
    fn visit(&mut self, coder: &mut FieldCodec<'_>, field: u32) {
        coder.visit_u64(field, &mut self.steps);
        coder.visit_u64(field + 1, &mut self.duration_us);
    }

    fn add_to(&self, from: Position) -> Result<Position, OpenError> {
        let step = from.step.checked_add(self.steps);
        let time = from.time.0.checked_add(self.duration_us);
        checked_position(step, time).ok_or(OpenError::Value("a step or time is out of range"))
    }

    fn subtract_from(&self, end: Position) -> Result<Position, OpenError> {
        let step = end.step.checked_sub(self.steps);
        let time = end.time.0.checked_sub(self.duration_us);
        checked_position(step, time).ok_or(OpenError::Value("the playhead is before the start"))
    }
}

fn checked_position(step: Option<u64>, time: Option<u64>) -> Option<Position> {
    Some(Position {
        step: step?,
        time: SimTime(time?),
    })
}

pub(super) fn encode_session(saved: &Saved) -> String {
    let mut coder = FieldCodec::writer();
    let written = visit_session(&mut coder, &mut saved.clone());
    written.expect("encoding never fails");
    link_codec::write(&coder.into_bytes())
}

pub(super) fn decode_session(text: &str) -> Result<Saved, OpenError> {
    let body = link_codec::read(text)?;
    let mut coder = FieldCodec::reader(&body);
    let mut saved = Saved::default();
    visit_session(&mut coder, &mut saved)?;
    coder.finish()?;
    Ok(saved)
}

/// Reads or writes the session's header message, followed by its branches.
fn visit_session(coder: &mut FieldCodec<'_>, saved: &mut Saved) -> Result<(), OpenError> {
    let mut more_branches = (saved.branches.len() as u64).saturating_sub(1);
    let mut current = saved.current as u64;
    let end = saved.branches.get(saved.current);
    let end = end.map_or(saved.playhead, |branch| branch.end);
    let mut before_end = PositionDelta::between(saved.playhead, end);
    coder.visit_length_prefixed(&mut |coder| {
        coder.visit_u64(1, &mut saved.seed);
        coder.visit_message(2, &mut |coder| visit_options(coder, &mut saved.options));
        coder.visit_u64(3, &mut more_branches);
        coder.visit_u64(4, &mut current);
        before_end.visit(coder, 5);
    });
    coder.check_error()?;
    if coder.is_reading() {
        let more = check_count(more_branches, MAX_BRANCHES - 1)?;
        saved.branches = vec![SavedBranch::default(); more + 1];
        saved.current = check_count(current, more)?;
    }
    let mut actions_left = MAX_ACTIONS;
    for (number, saved_branch) in saved.branches.iter_mut().enumerate() {
        visit_branch(coder, saved_branch, number, actions_left)?;
        actions_left = actions_left.saturating_sub(saved_branch.actions.len());
    }
    if coder.is_reading() {
        saved.playhead = before_end.subtract_from(saved.branches[saved.current].end)?;
    }
    Ok(())
}

/// Reads or writes a branch's header message, followed by its actions. Reading fails if the branch has more than
/// `actions_left` actions.
fn visit_branch(
    coder: &mut FieldCodec<'_>,
    branch: &mut SavedBranch,
    number: usize,
    actions_left: usize,
) -> Result<(), OpenError> {
    // The first branch's name is omitted if it is the default name.
    if branch.parent.is_none() && branch.name == Session::FIRST_BRANCH {
        branch.name.clear();
    }
    let mut parent = branch.parent.unwrap_or(0) as u64;
    let mut actions = branch.actions.len() as u64;
    let last = branch.actions.last();
    let last = last.map_or(branch.fork, RecordedAction::position);
    let mut after_last = PositionDelta::between(last, branch.end);
    coder.visit_length_prefixed(&mut |coder| {
        coder.visit_string(1, &mut branch.name);
        coder.visit_u64(2, &mut parent);
        coder.visit_u64(3, &mut branch.fork.step);
        coder.visit_u64(4, &mut branch.fork.time.0);
        coder.visit_u64(5, &mut actions);
        after_last.visit(coder, 6);
    });
    coder.check_error()?;
    let mut last = branch.fork;
    if !coder.is_reading() {
        for action in &mut branch.actions {
            last = visit_recorded_action(coder, action, last)?;
        }
        return Ok(());
    }
    for _ in 0..check_count(actions, actions_left)? {
        let mut decoded = RecordedAction {
            step: 0,
            time: SimTime::ZERO,
            action: Action::Heal,
        };
        last = visit_recorded_action(coder, &mut decoded, last)?;
        branch.actions.push(decoded);
    }
    branch.end = after_last.add_to(last)?;
    if branch.name.is_empty() {
        branch.name = Session::FIRST_BRANCH.to_owned();
    }
    if number > 0 {
        branch.parent = Some(check_count(parent, number - 1)?);
    }
    Ok(())
}

/// Reads or writes one action and returns its position. The position is encoded relative to `last`, which is the
/// position of the previous action. For a branch's first action, `last` is the position where the branch forked.
fn visit_recorded_action(
    coder: &mut FieldCodec<'_>,
    record: &mut RecordedAction,
    last: Position,
) -> Result<Position, OpenError> {
    // The encoded delta excludes the action's own step. Set-up has none.
    let origin = |action: &Action| Position {
        step: last.step.saturating_add(u64::from(!action.is_setup())),
        ..last
    };
    let mut delta = PositionDelta::between(origin(&record.action), record.position());
    coder.visit_length_prefixed(&mut |coder| {
        delta.visit(coder, 1);
        visit_action(coder, &mut record.action);
    });
    coder.check_error()?;
    if coder.is_reading() {
        Position {
            step: record.step,
            time: record.time,
        } = delta.add_to(origin(&record.action))?;
    }
    Ok(record.position())
}

fn check_count(value: u64, limit: usize) -> Result<usize, OpenError> {
    let count = usize::try_from(value).ok().filter(|count| *count <= limit);
    count.ok_or(OpenError::Value("too many branches or actions"))
}
