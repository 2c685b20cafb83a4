//! Plays the story of a lesson, and notes where its steps are in the run.

use super::lesson::{Lesson, Step};
use super::mark::{Mark, Part};
use super::text::Text;
use quorum_cluster::World;
use quorum_raft::{Index, NodeId};
use quorum_script::{Failure, NameBindings, Progress, Runner, StatementKind, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Position, RecordedAction, Session};
use std::ops::Range;

/// The run of a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Played {
    pub branch: BranchId,
    /// In the order of the lesson's steps.
    pub steps: Vec<PlayedStep>,
}

/// Where a step is in the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedStep {
    /// Where the run stands while the text is read.
    pub from: Position,
    /// Where the run stops by itself, and the reply is read.
    pub stop: Position,
    /// Where the next step begins.
    pub end: Position,
    /// How many microseconds may pass after `from` while the text stays true: until a member changes its role, its term
    /// or its log.
    pub calm_us: u64,
    /// The decisive moments from `from` to `end`, where a `wait until` came true. The page may play the run fast
    /// between them, and slowly just before them.
    pub moments: Vec<Position>,
    /// What the story does from `from` to `stop`: in a task, what *Show me* does.
    pub actions: Vec<RecordedAction>,
    /// What has a halo for each mark of the step's text.
    pub text: Vec<Halo>,
    /// The same for the question's text.
    pub question: Vec<Halo>,
    /// For each hint of the task, and for each of its marks, what has a halo.
    pub hints: Vec<Vec<Halo>>,
    /// For each choice, and for each mark of its reply, what has a halo at the stop.
    pub replies: Vec<Vec<Halo>>,
    /// The members that the names of the script stand for at `from`.
    pub names: NameBindings,
}

/// A text, and for each of its marks what has a halo.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Read<'a> {
    pub text: &'a Text,
    /// One for each mark, in the same order.
    pub halos: &'a [Halo],
}

impl PlayedStep {
    /// All texts of this step: what is read at first, the question, the replies, the hints.
    pub fn read<'a>(&'a self, step: &'a Step) -> impl Iterator<Item = Read<'a>> {
        let question = step.question.iter().map(|_| &self.question);
        let halos = [&self.text].into_iter().chain(question);
        let halos = halos.chain(&self.replies).chain(&self.hints);
        let read = |(text, halos): (&'a Text, &'a Vec<Halo>)| Read { text, halos };
        step.texts().zip(halos).map(read)
    }
}

/// Something that is shown with a halo.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Halo {
    /// Empty if the lesson refers to a member that does not exist.
    Members(Vec<NodeId>),
    /// The link between two members.
    Link(NodeId, NodeId),
    /// All messages in flight.
    Messages,
    /// This entry in the logs.
    Entry(Index),
    /// A part of the page.
    Part(Part),
}

/// Plays a lesson to its end. The session returns to the beginning of the first step, with the rest of the run ahead. If
/// steps start clusters of their own, it has that of the first step.
///
/// # Errors
/// The statement that fails. Its line is that of the lesson's file.
pub fn play(lesson: &Lesson) -> Result<(Session, Played), Failure> {
    play_for(lesson, 0)
}

/// The same, but the session has the cluster of this step.
pub(super) fn play_for(lesson: &Lesson, wanted: usize) -> Result<(Session, Played), Failure> {
    let mut runner = Runner::new(lesson.script.clone());
    let session = lesson.script.session(None);
    let mut session = session.map_err(|error| impossible(lesson, error.to_string()))?;
    let (mut steps, mut kept) = (Vec::new(), None);
    for (number, step) in lesson.steps.iter().enumerate() {
        let is_over = number > wanted && lesson.start_of(number) != lesson.start_of(wanted);
        if is_over && kept.is_none() {
            kept = Some(session.clone());
        }
        statements(0..step.story.start, &mut runner, &mut session)?;
        steps.push(play_step(step, &mut runner, &mut session)?);
    }
    // The last statement may have violated a safety property.
    statements(0..usize::MAX, &mut runner, &mut session)?;
    let mut session = kept.unwrap_or(session);
    let branch = session.current_branch();
    if let Some(place) = steps.get(wanted) {
        session.seek_position(place.from);
    }
    Ok((session, Played { branch, steps }))
}

/// The run of the cluster of a step, to its end. The other clusters are not played. `None` if the story fails.
pub(super) fn run_of(lesson: &Lesson, step: usize) -> Option<Session> {
    let start = lesson.start_of(step);
    let mut steps = lesson.steps.iter().enumerate();
    let (_, last) = steps.rfind(|(other, _)| lesson.start_of(*other) == start)?;
    let mut session = lesson.script.session(None).ok()?;
    let mut runner = Runner::new_at_statement(
        lesson.script.clone(),
        start.unwrap_or(0),
        NameBindings::new(),
    );
    statements(0..last.rest.end, &mut runner, &mut session).ok()?;
    Some(session)
}

/// Plays a lesson that was read from a text. If the text names no edition, and the story succeeds only by the rules of an
/// older one, the lesson gets that edition.
///
/// # Errors
/// The statement that fails by today's rules, or by those that the text names.
pub fn play_text(lesson: &mut Lesson, text: &str) -> Result<(Session, Played), Failure> {
    let today = play(lesson);
    if today.is_err() {
        for edition in lesson.script.older_editions(text) {
            let mut older = lesson.clone();
            older.script.start.options.edition = edition;
            if let Ok(played) = play(&older) {
                *lesson = older;
                return Ok(played);
            }
        }
    }
    today
}

fn impossible(lesson: &Lesson, found: String) -> Failure {
    Failure {
        line: lesson.script.start.line,
        statement: "start".to_owned(),
        kind: quorum_script::FailureKind::Impossible,
        found,
        time: SimTime::ZERO,
        state: Vec::new(),
    }
}

fn play_step(
    step: &Step,
    runner: &mut Runner,
    session: &mut Session,
) -> Result<PlayedStep, Failure> {
    let (from, names) = (session.position(), runner.names().clone());
    let calm_us = calm(session);
    let halos_now = |text: &Text| halos(text, session, &names);
    let text = halos_now(&step.text);
    let question = step.question.as_ref();
    let asked = question.map(|question| halos_now(&question.text));
    let hints = step.task.iter().flat_map(|task| &task.hints);
    let hints = hints.map(halos_now).collect();
    let mut moments = statements(step.story.clone(), runner, session)?;
    let stop = session.position();
    let mut actions = session.recording().actions;
    actions.retain(|action| action.step > from.step);
    let choices = question.into_iter().flat_map(|question| &question.choices);
    let replies = choices.map(|choice| halos(&choice.reply, session, runner.names()));
    let replies = replies.collect();
    moments.extend(statements(step.rest.clone(), runner, session)?);
    moments.dedup();
    Ok(PlayedStep {
        from,
        stop,
        end: session.position(),
        calm_us,
        moments,
        actions,
        text,
        question: asked.unwrap_or_default(),
        hints,
        replies,
        names,
    })
}

/// How many microseconds the members keep their roles, terms and logs if nobody acts. Looks no further ahead than
/// `LONGEST_US`.
fn calm(session: &Session) -> u64 {
    const LONGEST_US: u64 = 3_000_000;
    let state = |world: &World| -> Vec<_> {
        let standing = world.members().map(|member| {
            let node = member.server()?.node();
            let log = (node.last_index(), node.commit_index());
            Some((node.role(), node.term(), log))
        });
        standing.collect()
    };
    let (now, first) = (session.now(), state(session.world()));
    let mut change = None;
    session.look_ahead(LONGEST_US, &mut |world| {
        if change.is_none() && state(world) != first {
            change = Some(world.now());
        }
    });
    // Until just before it.
    change.map_or(LONGEST_US, |at| at.since(now).saturating_sub(1))
}

/// Plays the statements before the end of a range, and returns where a `wait until` came true.
fn statements(
    range: Range<usize>,
    runner: &mut Runner,
    session: &mut Session,
) -> Result<Vec<Position>, Failure> {
    let mut moments = Vec::new();
    while runner.statement_index() < range.end {
        let place = runner.statement_index();
        let waits = runner
            .statement()
            .is_some_and(|statement| matches!(statement.kind, StatementKind::WaitUntil { .. }));
        match runner.next(session, SimTime(u64::MAX)) {
            Progress::Finished(Verdict::Passed) => break,
            Progress::Finished(Verdict::Failed(failure)) => return Err(*failure),
            _ if waits && runner.statement_index() > place => moments.push(session.position()),
            _ => {}
        }
    }
    Ok(moments)
}

pub(super) fn halos(text: &Text, session: &Session, names: &NameBindings) -> Vec<Halo> {
    let world = session.world();
    let halo = |mark: &Mark| match mark {
        Mark::Members(members) => Halo::Members(members.resolve(world, names)),
        Mark::Link(one, other) => match (one.resolve(world, names), other.resolve(world, names)) {
            (Some(one), Some(other)) => Halo::Link(one, other),
            _ => Halo::Members(Vec::new()),
        },
        Mark::Messages => Halo::Messages,
        Mark::Entry(index) => Halo::Entry(*index),
        Mark::Part(part) => Halo::Part(*part),
    };
    text.marks.iter().map(halo).collect()
}
