//! Checks lessons: each can be played, its tasks can be done, and it is the same in every language.

mod decision;

pub use decision::compare_decisions;

use super::flaw::Flaw;
use super::lesson::{Besides, Lesson, Question, Step};
use super::mark::Part;
use super::play::{Halo, Played, PlayedStep, Read, play, run_of};
use super::sight::unseen;
use super::text::{Link, Span, Text};
use super::watch::Watch;
use decision::decided;
use quorum_base::SharedSort;
use quorum_raft::NodeId;
use quorum_script::{Maintenance, StatementKind};
use quorum_timeline::Session;

/// Plays a lesson from its start to its end, and says what is wrong with it. [`check_file`] also plays its decisions.
pub fn check(lesson: &Lesson) -> Vec<Flaw> {
    flaws(lesson, &[])
}

/// The same for a lesson that was read from this text. Each answer that names a rule is played without it.
pub fn check_file(lesson: &Lesson, text: &str) -> Vec<Flaw> {
    let besides = Lesson::read(text).map(|(_, besides)| besides);
    flaws(lesson, &besides.unwrap_or_default())
}

fn flaws(lesson: &Lesson, besides: &[Besides]) -> Vec<Flaw> {
    let (mut session, played) = match play(lesson) {
        Ok(played) => played,
        Err(failure) => {
            let text = failure.to_string();
            // The flaw has the line already.
            let text = text.split_once(": ").map_or(&*text, |(_, text)| text);
            return vec![Flaw {
                line: failure.line,
                message: text.to_owned(),
            }];
        }
    };
    let mut flaws = Vec::new();
    for (number, (step, place)) in lesson.steps.iter().zip(&played.steps).enumerate() {
        if number > 0
            && lesson.start_of(number) != lesson.start_of(number - 1)
            && let Some(own) = run_of(lesson, number)
        {
            session = own;
        }
        match besides.get(number).and_then(|it| it.decision.as_ref()) {
            Some(decision) => flaws.extend(decided(step, place, decision, &mut session)),
            None => flaws.extend(pointless(step, place, &mut session)),
        }
        flaws.extend(goals(step, place, &played, &mut session));
        flaws.extend(missing_tool(lesson, number));
    }
    flaws
}

/// Finds words that point at something which is not there.
fn pointless(step: &Step, place: &PlayedStep, session: &mut Session) -> Vec<Flaw> {
    [strangers(step, place), unseen(step, place, session)].concat()
}

/// Finds a task that needs a tool which is not open. The workbench has every tool, but a lesson that is embedded in
/// another page shows only those that it names.
fn missing_tool(lesson: &Lesson, number: usize) -> Option<Flaw> {
    let step = &lesson.steps[number];
    step.task.as_ref()?;
    let steps = lesson.steps[..=number].iter();
    let open: Vec<Part> = steps.flat_map(Step::parts).collect();
    let mut story = lesson.script.statements[step.story.clone()].iter();
    let (name, text) = story.find_map(|statement| {
        let (name, tools) = tools(&statement.kind)?;
        let is_missing = !tools.iter().any(|tool| open.contains(tool));
        is_missing.then_some((name, &statement.text))
    })?;
    let message = format!("this task needs `show {name}` so that the student can do this: {text}");
    Some(Flaw::of(step, message))
}

/// The tools with which a learner can do what a statement does, and the name that `show` has for the simplest of them.
/// `None` for what is done on the stage.
fn tools(kind: &StatementKind) -> Option<(&'static str, &'static [Part])> {
    match kind {
        StatementKind::Request { .. } => Some(("write", &[Part::Write, Part::Console])),
        StatementKind::Maintenance {
            work: Maintenance::MoveLeader(_),
            ..
        } => None,
        StatementKind::Membership { .. }
        | StatementKind::Maintenance { .. }
        | StatementKind::Kubectl(..) => Some(("console", &[Part::Console])),
        _ => None,
    }
}

/// Finds members that a text mentions but that do not exist, or that have another name.
fn strangers(step: &Step, place: &PlayedStep) -> Vec<Flaw> {
    let mut flaws = Vec::new();
    for Read { text, halos } in place.read(step) {
        for (mark, halo) in halos.iter().enumerate() {
            let Halo::Members(who) = halo else {
                continue;
            };
            let links = |span: &&Span| span.link == Some(Link::Mark(mark));
            let words = text.spans().find(links).map(|span| span.text.trim());
            let named = words.and_then(|words| words.strip_prefix("infra")?.parse().ok());
            let message = match (&who[..], words, named) {
                ([], words, _) => {
                    let words = words.unwrap_or("the `look` block");
                    format!("“{words}” matches no member")
                }
                ([one, ..], Some(words), Some(named)) if !who.contains(&NodeId(named)) => {
                    format!("“{words}” refers to infra{one} at this point")
                }
                _ => continue,
            };
            flaws.push(Flaw::of(step, message));
        }
    }
    flaws
}

/// Checks that the story reaches all goals, and that the first is not reached before it begins.
fn goals(step: &Step, place: &PlayedStep, played: &Played, session: &mut Session) -> Option<Flaw> {
    let task = step.task.as_ref()?;
    let goals = &task.goals;
    // Its branch is the only one.
    debug_assert_eq!(session.current_branch(), played.branch);
    session.seek_position(place.from);
    let mut watch = Watch::new(session);
    watch.look(session, goals, &place.names);
    if watch.reached() > 0 {
        let goal = &goals[0].condition.text;
        let message = format!("this goal is already met when the task starts: {goal}");
        return Some(Flaw::of(step, message));
    }
    if let Some(until) = &task.still_until {
        session.seek(place.from.time);
        if !until.holds(session.moment(), &place.names) {
            let until = &until.text;
            let message =
                format!("time is frozen, but the script needs it to advance to reach: {until}");
            return Some(Flaw::of(step, message));
        }
    }
    session.seek_position(place.stop);
    watch.look(session, goals, &place.names);
    let missed = &goals.get(watch.reached())?.condition.text;
    let message = format!("the script does not reach this goal: {missed}");
    Some(Flaw::of(step, message))
}

/// Finds differences between a lesson and its translation, other than in the words. The line numbers are those of
/// `lesson`.
pub fn compare(lesson: &Lesson, other: &Lesson) -> Vec<Flaw> {
    let mut flaws = Vec::new();
    let mut whole = |line, message: String| flaws.push(Flaw { line, message });
    if lesson.minutes != other.minutes {
        whole(
            1,
            format!("`minutes` is {} in the other language", other.minutes),
        );
    }
    if lesson.more.is_some() != other.more.is_some() {
        whole(1, "`more` is set in only one language".to_owned());
    }
    let (start, others) = (&lesson.script.start, &other.script.start);
    if (&start.options, start.seed) != (&others.options, others.seed) {
        whole(
            start.line,
            "the other language starts a different cluster".to_owned(),
        );
    }
    let pairs = lesson
        .script
        .statements
        .iter()
        .zip(&other.script.statements);
    if let Some((one, other)) = { pairs }.find(|(one, other)| !is_alike(&one.kind, &other.kind)) {
        let message = format!("the other language has this instead: {}", other.text);
        whole(one.line, message);
    }
    if lesson.steps.len() != other.steps.len() {
        let message = format!("the other language has {} steps", other.steps.len());
        whole(1, message);
        return flaws;
    }
    for (step, other) in lesson.steps.iter().zip(&other.steps) {
        let differences = differences(step, other).into_iter();
        let told = |what| Flaw::of(step, format!("{what} from the other language"));
        flaws.extend(differences.map(told));
    }
    flaws
}

/// Whether two statements do the same, whatever their lines.
fn is_alike(one: &StatementKind, other: &StatementKind) -> bool {
    match (one, other) {
        (StatementKind::Start(one), StatementKind::Start(other)) => {
            (&one.options, one.seed) == (&other.options, other.seed)
        }
        _ => one == other,
    }
}

fn differences(step: &Step, other: &Step) -> Vec<&'static str> {
    let answers = |step: &Step| {
        let choices = |question: &Question| {
            let choices = question.choices.iter();
            let choices = choices.map(|choice| (choice.is_right, marks(&choice.reply)));
            (marks(&question.text), choices.collect::<Vec<_>>())
        };
        step.question.as_ref().map(choices)
    };
    let does = |step: &Step| {
        let task = step.task.as_ref()?;
        let goals = task.goals.iter().map(|goal| goal.condition.tests.clone());
        let hints = task.hints.iter().map(marks);
        let helped = task.goals.iter().map(|goal| goal.hints.clone());
        Some((
            task.show.clone(),
            (
                task.still_until.as_ref().map(|until| until.tests.clone()),
                goals.collect::<Vec<_>>(),
            ),
            (hints.collect::<Vec<_>>(), helped.collect::<Vec<_>>()),
        ))
    };
    let (story, others) = (&step.story, &other.story);
    let alike = [
        (
            "the script differs",
            (story, &step.rest) == (others, &other.rest),
        ),
        (
            "the highlights differ",
            marks(&step.text) == marks(&other.text),
        ),
        (
            "the answers or their highlights differ",
            answers(step) == answers(other),
        ),
        ("the task differs", does(step) == does(other)),
    ];
    { alike.iter() }
        .filter(|(_, same)| !same)
        .map(|(what, _)| *what)
        .collect()
}

/// What a text refers to, sorted: another language may have another order.
fn marks(text: &Text) -> Vec<String> {
    let mut marks: Vec<String> = text.marks.iter().map(|mark| format!("{mark:?}")).collect();
    marks.shared_sort();
    marks
}
