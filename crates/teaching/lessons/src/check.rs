//! Checks lessons: each can be played, its tasks can be done, and it is the same in every language.

mod decision;

pub use decision::compare_decisions;

use super::goal_tracker::GoalTracker;
use super::highlight::UiPart;
use super::lesson::{Lesson, Question, Step, StepExtras};
use super::lint::Lint;
use super::play::{Highlight, HighlightedText, PlayedLesson, PlayedStep, play, play_step_cluster};
use super::text::{Link, StyledSpan, Text};
use super::visibility::check_visibility;
use decision::check_decision;
use quorum_base::SharedSort;
use quorum_raft::NodeId;
use quorum_script::{Maintenance, StatementKind};
use quorum_timeline::Session;

/// Plays a lesson from its start to its end, and says what is wrong with it. [`check_file`] also plays its decisions.
pub fn check(lesson: &Lesson) -> Vec<Lint> {
    lint_lesson(lesson, &[])
}

/// The same for a lesson that was read from this text. Each answer that names a rule is played without it.
pub fn check_file(lesson: &Lesson, text: &str) -> Vec<Lint> {
    let extras = Lesson::parse_with_extras(text).map(|(_, extras)| extras);
    lint_lesson(lesson, &extras.unwrap_or_default())
}

fn lint_lesson(lesson: &Lesson, extras: &[StepExtras]) -> Vec<Lint> {
    let (mut session, played) = match play(lesson) {
        Ok(played) => played,
        Err(failure) => {
            let text = failure.to_string();
            // The flaw has the line already.
            let text = text.split_once(": ").map_or(&*text, |(_, text)| text);
            return vec![Lint {
                line: failure.line,
                message: text.to_owned(),
            }];
        }
    };
    let mut lints = Vec::new();
    for (index, (step, played_step)) in lesson.steps.iter().zip(&played.steps).enumerate() {
        if index > 0
            && lesson.cluster_start(index) != lesson.cluster_start(index - 1)
            && let Some(run) = play_step_cluster(lesson, index)
        {
            session = run;
        }
        match extras.get(index).and_then(|extra| extra.decision.as_ref()) {
            Some(decision) => {
                lints.extend(check_decision(step, played_step, decision, &mut session))
            }
            None => lints.extend(check_highlights(step, played_step, &mut session)),
        }
        lints.extend(check_goals(step, played_step, &played, &mut session));
        lints.extend(check_required_tools(lesson, index));
    }
    lints
}

/// Finds words that point at something which is not there.
fn check_highlights(step: &Step, played: &PlayedStep, session: &mut Session) -> Vec<Lint> {
    [
        check_member_references(step, played),
        check_visibility(step, played, session),
    ]
    .concat()
}

/// Finds a task that needs a tool which is not open. The workbench has every tool, but a lesson that is embedded in
/// another page shows only those that it names.
fn check_required_tools(lesson: &Lesson, index: usize) -> Option<Lint> {
    let step = &lesson.steps[index];
    step.task.as_ref()?;
    let steps = lesson.steps[..=index].iter();
    let open: Vec<UiPart> = steps.flat_map(Step::parts).collect();
    let mut script = lesson.script.statements[step.story.clone()].iter();
    let (name, text) = script.find_map(|statement| {
        let (name, tools) = required_tools(&statement.kind)?;
        let is_missing = !tools.iter().any(|tool| open.contains(tool));
        is_missing.then_some((name, &statement.text))
    })?;
    let message = format!("this task needs `show {name}` so that the student can do this: {text}");
    Some(Lint::at_step(step, message))
}

/// The tools with which a learner can do what a statement does, and the name that `show` has for the simplest of them.
/// `None` for what is done on the stage.
fn required_tools(kind: &StatementKind) -> Option<(&'static str, &'static [UiPart])> {
    match kind {
        StatementKind::Request { .. } => Some(("write", &[UiPart::Write, UiPart::Console])),
        StatementKind::Maintenance {
            work: Maintenance::MoveLeader(_),
            ..
        } => None,
        StatementKind::Membership { .. }
        | StatementKind::Maintenance { .. }
        | StatementKind::Kubectl(..) => Some(("console", &[UiPart::Console])),
        _ => None,
    }
}

/// Finds members that a text mentions but that do not exist, or that have another name.
fn check_member_references(step: &Step, played: &PlayedStep) -> Vec<Lint> {
    let mut lints = Vec::new();
    for HighlightedText { text, halos } in played.highlighted_texts(step) {
        for (mark, halo) in halos.iter().enumerate() {
            let Highlight::Members(members) = halo else {
                continue;
            };
            let links = |span: &&StyledSpan| span.link == Some(Link::Mark(mark));
            let label = text.spans().find(links).map(|span| span.text.trim());
            let named = label.and_then(|label| label.strip_prefix("infra")?.parse().ok());
            let message = match (&members[..], label, named) {
                ([], label, _) => {
                    let label = label.unwrap_or("the `look` block");
                    format!("“{label}” matches no member")
                }
                ([first, ..], Some(label), Some(named)) if !members.contains(&NodeId(named)) => {
                    format!("“{label}” refers to infra{first} at this point")
                }
                _ => continue,
            };
            lints.push(Lint::at_step(step, message));
        }
    }
    lints
}

/// Checks that the story reaches all goals, and that the first is not reached before it begins.
fn check_goals(
    step: &Step,
    played_step: &PlayedStep,
    played: &PlayedLesson,
    session: &mut Session,
) -> Option<Lint> {
    let task = step.task.as_ref()?;
    let goals = &task.goals;
    // Its branch is the only one.
    debug_assert_eq!(session.current_branch(), played.branch);
    session.seek_position(played_step.from);
    let mut watch = GoalTracker::new(session);
    watch.update(session, goals, &played_step.names);
    if watch.reached() > 0 {
        let goal = &goals[0].condition.text;
        let message = format!("this goal is already met when the task starts: {goal}");
        return Some(Lint::at_step(step, message));
    }
    if let Some(until) = &task.still_until {
        session.seek(played_step.from.time);
        if !until.holds(session.moment(), &played_step.names) {
            let until = &until.text;
            let message =
                format!("time is frozen, but the script needs it to advance to reach: {until}");
            return Some(Lint::at_step(step, message));
        }
    }
    session.seek_position(played_step.stop);
    watch.update(session, goals, &played_step.names);
    let missed = &goals.get(watch.reached())?.condition.text;
    let message = format!("the script does not reach this goal: {missed}");
    Some(Lint::at_step(step, message))
}

/// Finds differences between a lesson and its translation, other than in the words. The line numbers are those of
/// `lesson`.
pub fn compare_translation(lesson: &Lesson, other: &Lesson) -> Vec<Lint> {
    let mut lints = Vec::new();
    let mut report = |line, message: String| lints.push(Lint { line, message });
    if lesson.minutes != other.minutes {
        report(
            1,
            format!("`minutes` is {} in the other language", other.minutes),
        );
    }
    if lesson.more.is_some() != other.more.is_some() {
        report(1, "`more` is set in only one language".to_owned());
    }
    let (start, others) = (&lesson.script.start, &other.script.start);
    if (&start.options, start.seed) != (&others.options, others.seed) {
        report(
            start.line,
            "the other language starts a different cluster".to_owned(),
        );
    }
    let pairs = lesson
        .script
        .statements
        .iter()
        .zip(&other.script.statements);
    if let Some((ours, other)) =
        { pairs }.find(|(ours, other)| !is_same_statement(&ours.kind, &other.kind))
    {
        let message = format!("the other language has this instead: {}", other.text);
        report(ours.line, message);
    }
    if lesson.steps.len() != other.steps.len() {
        let message = format!("the other language has {} steps", other.steps.len());
        report(1, message);
        return lints;
    }
    for (step, other) in lesson.steps.iter().zip(&other.steps) {
        let differences = step_differences(step, other).into_iter();
        let to_lint =
            |difference| Lint::at_step(step, format!("{difference} from the other language"));
        lints.extend(differences.map(to_lint));
    }
    lints
}

/// Whether two statements do the same, whatever their lines.
fn is_same_statement(a: &StatementKind, b: &StatementKind) -> bool {
    match (a, b) {
        (StatementKind::Start(a), StatementKind::Start(b)) => {
            (&a.options, a.seed) == (&b.options, b.seed)
        }
        _ => a == b,
    }
}

fn step_differences(step: &Step, other: &Step) -> Vec<&'static str> {
    let answers = |step: &Step| {
        let choices = |question: &Question| {
            let choices = question.choices.iter();
            let choices = choices.map(|choice| (choice.is_right, sorted_targets(&choice.reply)));
            (sorted_targets(&question.text), choices.collect::<Vec<_>>())
        };
        step.question.as_ref().map(choices)
    };
    let task_key = |step: &Step| {
        let task = step.task.as_ref()?;
        let goals = task.goals.iter().map(|goal| goal.condition.tests.clone());
        let hints = task.hints.iter().map(sorted_targets);
        let goal_hints = task.goals.iter().map(|goal| goal.hints.clone());
        Some((
            task.show.clone(),
            (
                task.still_until.as_ref().map(|until| until.tests.clone()),
                goals.collect::<Vec<_>>(),
            ),
            (hints.collect::<Vec<_>>(), goal_hints.collect::<Vec<_>>()),
        ))
    };
    let (script, others) = (&step.story, &other.story);
    let alike = [
        (
            "the script differs",
            (script, &step.rest) == (others, &other.rest),
        ),
        (
            "the highlights differ",
            sorted_targets(&step.text) == sorted_targets(&other.text),
        ),
        (
            "the answers or their highlights differ",
            answers(step) == answers(other),
        ),
        ("the task differs", task_key(step) == task_key(other)),
    ];
    { alike.iter() }
        .filter(|(_, same)| !same)
        .map(|(what, _)| *what)
        .collect()
}

/// What a text refers to, sorted: another language may have another order.
fn sorted_targets(text: &Text) -> Vec<String> {
    let mut marks: Vec<String> = text.marks.iter().map(|mark| format!("{mark:?}")).collect();
    marks.shared_sort();
    marks
}
