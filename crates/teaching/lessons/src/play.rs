//! Plays the story of a lesson, and notes where its steps are in the run.

use super::highlight::{HighlightTarget, UiPart};
use super::lesson::{Lesson, Step};
use super::text::Text;
use quorum_cluster::World;
use quorum_raft::{Index, NodeId};
use quorum_script::{Failure, NameBindings, Progress, Runner, StatementKind, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::{BranchId, Position, RecordedAction, Session};
use std::ops::Range;

/// The run of a lesson.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PlayedLesson {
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
    pub text: Vec<Highlight>,
    /// The same for the question's text.
    pub question: Vec<Highlight>,
    /// For each hint of the task, and for each of its marks, what has a halo.
    pub hints: Vec<Vec<Highlight>>,
    /// For each choice, and for each mark of its reply, what has a halo at the stop.
    pub replies: Vec<Vec<Highlight>>,
    /// The members that the names of the script stand for at `from`.
    pub names: NameBindings,
}

/// A text, and for each of its marks what has a halo.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct HighlightedText<'a> {
    pub text: &'a Text,
    /// One for each mark, in the same order.
    pub halos: &'a [Highlight],
}

impl PlayedStep {
    /// All texts of this step: what is read at first, the question, the replies, the hints.
    pub fn highlighted_texts<'a>(
        &'a self,
        step: &'a Step,
    ) -> impl Iterator<Item = HighlightedText<'a>> {
        let question = step.question.iter().map(|_| &self.question);
        let halos = [&self.text].into_iter().chain(question);
        let halos = halos.chain(&self.replies).chain(&self.hints);
        let pair = |(text, halos): (&'a Text, &'a Vec<Highlight>)| HighlightedText { text, halos };
        step.texts().zip(halos).map(pair)
    }
}

/// Something that is shown with a halo.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Highlight {
    /// Empty if the lesson refers to a member that does not exist.
    Members(Vec<NodeId>),
    /// The link between two members.
    Link(NodeId, NodeId),
    /// All messages in flight.
    Messages,
    /// This entry in the logs.
    Entry(Index),
    /// A part of the page.
    Part(UiPart),
}

/// Plays a lesson to its end. The session returns to the beginning of the first step, with the rest of the run ahead. If
/// steps start clusters of their own, it has that of the first step.
///
/// # Errors
/// The statement that fails. Its line is that of the lesson's file.
pub fn play(lesson: &Lesson) -> Result<(Session, PlayedLesson), Failure> {
    play_for_step(lesson, 0)
}

/// The same, but the session has the cluster of this step.
pub(super) fn play_for_step(
    lesson: &Lesson,
    wanted: usize,
) -> Result<(Session, PlayedLesson), Failure> {
    let mut runner = Runner::new(lesson.script.clone());
    let session = lesson.script.session(None);
    let mut session = session.map_err(|error| start_failure(lesson, error.to_string()))?;
    let (mut steps, mut saved) = (Vec::new(), None);
    for (index, step) in lesson.steps.iter().enumerate() {
        let is_over = index > wanted && lesson.cluster_start(index) != lesson.cluster_start(wanted);
        if is_over && saved.is_none() {
            saved = Some(session.clone());
        }
        run_statements(0..step.story.start, &mut runner, &mut session)?;
        steps.push(play_step(step, &mut runner, &mut session)?);
    }
    // The last statement may have violated a safety property.
    run_statements(0..usize::MAX, &mut runner, &mut session)?;
    let mut session = saved.unwrap_or(session);
    let branch = session.current_branch();
    if let Some(played) = steps.get(wanted) {
        session.seek_position(played.from);
    }
    Ok((session, PlayedLesson { branch, steps }))
}

/// The run of the cluster of a step, to its end. The other clusters are not played. `None` if the story fails.
pub(super) fn play_step_cluster(lesson: &Lesson, step: usize) -> Option<Session> {
    let start = lesson.cluster_start(step);
    let mut steps = lesson.steps.iter().enumerate();
    let (_, last) = steps.rfind(|(other, _)| lesson.cluster_start(*other) == start)?;
    let mut session = lesson.script.session(None).ok()?;
    let mut runner = Runner::new_at_statement(
        lesson.script.clone(),
        start.unwrap_or(0),
        NameBindings::new(),
    );
    run_statements(0..last.rest.end, &mut runner, &mut session).ok()?;
    Some(session)
}

/// Plays a lesson that was read from a text. If the text names no edition, and the story succeeds only by the rules of an
/// older one, the lesson gets that edition.
///
/// # Errors
/// The statement that fails by today's rules, or by those that the text names.
pub fn play_with_edition_fallback(
    lesson: &mut Lesson,
    text: &str,
) -> Result<(Session, PlayedLesson), Failure> {
    let latest = play(lesson);
    if latest.is_err() {
        for edition in lesson.script.older_editions(text) {
            let mut older = lesson.clone();
            older.script.start.options.edition = edition;
            if let Ok(played) = play(&older) {
                *lesson = older;
                return Ok(played);
            }
        }
    }
    latest
}

fn start_failure(lesson: &Lesson, found: String) -> Failure {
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
    let calm_us = stable_duration_us(session);
    let resolve = |text: &Text| resolve_highlights(text, session, &names);
    let text = resolve(&step.text);
    let question = step.question.as_ref();
    let prompt = question.map(|question| resolve(&question.text));
    let hints = step.task.iter().flat_map(|task| &task.hints);
    let hints = hints.map(resolve).collect();
    let mut moments = run_statements(step.story.clone(), runner, session)?;
    let stop = session.position();
    let mut actions = session.recording().actions;
    actions.retain(|action| action.step > from.step);
    let choices = question.into_iter().flat_map(|question| &question.choices);
    let replies = choices.map(|choice| resolve_highlights(&choice.reply, session, runner.names()));
    let replies = replies.collect();
    moments.extend(run_statements(step.rest.clone(), runner, session)?);
    moments.dedup();
    Ok(PlayedStep {
        from,
        stop,
        end: session.position(),
        calm_us,
        moments,
        actions,
        text,
        question: prompt.unwrap_or_default(),
        hints,
        replies,
        names,
    })
}

/// How many microseconds the members keep their roles, terms and logs if nobody acts. Looks no further ahead than
/// `LOOKAHEAD_US`.
fn stable_duration_us(session: &Session) -> u64 {
    const LOOKAHEAD_US: u64 = 3_000_000;
    let state = |world: &World| -> Vec<_> {
        let states = world.members().map(|member| {
            let node = member.server()?.node();
            let log = (node.last_index(), node.commit_index());
            Some((node.role(), node.term(), log))
        });
        states.collect()
    };
    let (now, first) = (session.now(), state(session.world()));
    let mut change = None;
    session.look_ahead(LOOKAHEAD_US, &mut |world| {
        if change.is_none() && state(world) != first {
            change = Some(world.now());
        }
    });
    // Until just before it.
    change.map_or(LOOKAHEAD_US, |at| at.since(now).saturating_sub(1))
}

/// Plays the statements before the end of a range, and returns where a `wait until` came true.
fn run_statements(
    range: Range<usize>,
    runner: &mut Runner,
    session: &mut Session,
) -> Result<Vec<Position>, Failure> {
    let mut moments = Vec::new();
    while runner.statement_index() < range.end {
        let index = runner.statement_index();
        let waits = runner
            .statement()
            .is_some_and(|statement| matches!(statement.kind, StatementKind::WaitUntil { .. }));
        match runner.next(session, SimTime(u64::MAX)) {
            Progress::Finished(Verdict::Passed) => break,
            Progress::Finished(Verdict::Failed(failure)) => return Err(*failure),
            _ if waits && runner.statement_index() > index => moments.push(session.position()),
            _ => {}
        }
    }
    Ok(moments)
}

pub(super) fn resolve_highlights(
    text: &Text,
    session: &Session,
    names: &NameBindings,
) -> Vec<Highlight> {
    let world = session.world();
    let resolve = |mark: &HighlightTarget| match mark {
        HighlightTarget::Members(members) => Highlight::Members(members.resolve(world, names)),
        HighlightTarget::Link(a, b) => match (a.resolve(world, names), b.resolve(world, names)) {
            (Some(a), Some(b)) => Highlight::Link(a, b),
            _ => Highlight::Members(Vec::new()),
        },
        HighlightTarget::Messages => Highlight::Messages,
        HighlightTarget::Entry(index) => Highlight::Entry(*index),
        HighlightTarget::Part(part) => Highlight::Part(*part),
    };
    text.marks.iter().map(resolve).collect()
}
