//! The page of a lesson that the learner reads now.

use quorum_lessons::{
    ForwardLabel, Guide, Highlight, HighlightedText, Lesson, StepPhase, StyledSpan, Text,
};
use quorum_timeline::Session;
use quorum_words::tr;
use std::ops::Range;

/// A text, and what it refers to.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct PageText {
    pub text: Text,
    /// What has a halo for each mark of the text.
    pub halos: Vec<Highlight>,
    /// Whether the halos are shown now.
    pub lit: bool,
}

/// A step of a lesson as somebody reads it, or its end.
#[derive(Clone, PartialEq, Debug)]
pub struct LessonPage {
    /// The title of the lesson.
    pub title: String,
    /// The number of the step, from 1, and how many there are.
    pub step: (usize, usize),
    /// The heading of the step.
    pub heading: String,
    /// What is read first.
    pub text: PageText,
    /// The question, and its answers.
    pub question: Option<(PageText, Vec<Vec<StyledSpan>>)>,
    /// The chosen answer, as a place among the answers.
    pub answer: Option<usize>,
    /// The reply to the chosen answer, and whether that answer is right.
    pub reply: Option<(PageText, bool)>,
    /// The right answer, once the run has shown it.
    pub right: Option<usize>,
    /// The goals of the task, and how many of them are reached.
    pub goals: (Vec<Vec<StyledSpan>>, usize),
    /// The hints that were given.
    pub hints: Vec<PageText>,
    pub phase: StepPhase,
    /// The label of the button that goes forward.
    pub forward: ForwardLabel,
    /// Whether there is something to go back to.
    pub can_go_back: bool,
    /// Whether the learner has gone their own way.
    pub is_exploring: bool,
    /// Whether the lesson shows its own run again, although the learner did the previous task in another one.
    pub has_own_run: bool,
    /// What learners know at the end of the lesson, and what they may try then.
    pub end: (String, Option<String>),
}

fn page_text(source: HighlightedText<'_>, lit: bool) -> PageText {
    PageText {
        text: source.text.clone(),
        halos: source.halos.to_vec(),
        lit,
    }
}

/// The page of a lesson at this moment.
pub fn page(guide: &Guide, session: &Session) -> LessonPage {
    let (phase, lesson) = (guide.phase(), guide.lesson());
    let hints = guide.revealed_hints();
    let is_exploring = guide.is_exploring(session);
    let is_reading = match phase {
        StepPhase::Reading | StepPhase::Asking => true,
        StepPhase::Doing => hints.is_empty(),
        _ => false,
    };
    let lit = is_reading && !is_exploring;
    let question = guide.question().map(|question| {
        let choices = question.choices.iter().map(|choice| choice.text.clone());
        let source = HighlightedText {
            text: &question.text,
            halos: &guide.played_step().question,
        };
        (page_text(source, lit), choices.collect())
    });
    let reply = guide.feedback().map(|reply| {
        let chosen = guide
            .chosen_answer()
            .and_then(|at| guide.question()?.choices.get(at));
        let is_right = chosen.is_some_and(|choice| choice.is_right);
        (page_text(reply, !is_exploring), is_right)
    });
    let right = reply.as_ref().and_then(|_| {
        let mut choices = guide.question()?.choices.iter();
        choices.position(|choice| choice.is_right)
    });
    let goals = guide.task().map_or(&[][..], |task| &task.goals);
    let last = hints.len();
    LessonPage {
        title: lesson.title.clone(),
        step: (guide.step_index() + 1, lesson.steps.len()),
        heading: guide.step().title.clone(),
        text: page_text(guide.text(), lit),
        question,
        answer: guide.chosen_answer(),
        reply,
        right,
        goals: (
            goals.iter().map(|goal| goal.text.clone()).collect(),
            guide.goals_reached(),
        ),
        hints: hints
            .into_iter()
            .enumerate()
            .map(|(index, hint)| {
                page_text(
                    hint,
                    index + 1 == last && phase == StepPhase::Doing && !is_exploring,
                )
            })
            .collect(),
        phase,
        forward: guide.forward_label(),
        can_go_back: guide.can_go_back(),
        is_exploring,
        has_own_run: guide.has_student_run(),
        end: (lesson.learn.clone(), lesson.more.clone()),
    }
}

/// The story of a step as it is written in the lesson's file; empty if it has none.
pub fn step_script(text: &str, lesson: &Lesson, step: usize) -> String {
    let Some(first) = lesson.steps.get(step).map(|step| step.line) else {
        return String::new();
    };
    let next = lesson
        .steps
        .get(step + 1)
        .map_or(usize::MAX, |next| next.line);
    // What comes before the first step is its story, too: it says which cluster this is.
    let from = if step == 0 { 1 } else { first };
    extract_script(text, from..next)
}

/// Returns the script that the student may see in the guide's step. Until a task is done or a question is answered, a comment
/// replaces the statements that would give it away.
pub fn visible_script(text: &str, guide: &Guide) -> String {
    let comment = match guide.phase() {
        StepPhase::Doing | StepPhase::Showing => tr!("lesson.script-after-task"),
        StepPhase::Asking => tr!("lesson.script-after-answer"),
        _ => return step_script(text, guide.lesson(), guide.step_index()),
    };
    let setup = match guide.step_index() {
        0 => extract_script(text, 1..guide.step().line),
        _ => String::new(),
    };
    format!("{setup}# {comment}\n")
}

/// Returns the contents of the `quorum` blocks in these lines, which are numbered from 1.
fn extract_script(text: &str, lines: Range<usize>) -> String {
    let lines = text.lines().skip(lines.start - 1).take(lines.len());
    let mut inside = false;
    let mut script = String::new();
    for line in lines {
        if line.trim_start().starts_with("```") {
            inside = !inside && line.trim() == "```quorum";
            continue;
        }
        if inside {
            script += line;
            script.push('\n');
        }
    }
    script
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_lessons::play;

    const LESSON: &str = "---
title: Two members
minutes: 1
learn: L.
---
```quorum
start 2 members seed 7
wait until leader
let old be leader
```
## Guess
```ask
What if the [leader](#old) crashes?
- Nothing. | Look at [it](#old).
+ Nobody leads. | Yes.
```
```quorum
crash old
wait 100ms
```
## Do
Words.
";

    #[test]
    fn highlights_move_from_question_to_feedback_on_answer() {
        let lesson = Lesson::parse(LESSON).unwrap();
        let (mut session, played) = play(&lesson).unwrap();
        let mut guide = Guide::new(lesson, played, &mut session);
        let asked = page(&guide, &session);
        let (question, choices) = asked.question.unwrap();
        assert!(question.lit && choices.len() == 2 && asked.reply.is_none());
        assert_eq!(asked.right, None);
        guide.answer(0, &mut session);
        session.advance(200_000);
        guide.poll(&mut session);
        let stopped = page(&guide, &session);
        assert!(!stopped.question.unwrap().0.lit);
        let (reply, is_right) = stopped.reply.unwrap();
        assert!(reply.lit && !is_right);
        assert_eq!(stopped.right, Some(1));
        assert_eq!(reply.halos.len(), 1);
    }

    #[test]
    fn script_of_a_question_is_hidden_until_it_is_answered() {
        let lesson = Lesson::parse(LESSON).unwrap();
        let (mut session, played) = play(&lesson).unwrap();
        let mut guide = Guide::new(lesson, played, &mut session);
        let asked = visible_script(LESSON, &guide);
        assert!(
            asked.starts_with("start 2") && !asked.contains("crash old"),
            "{asked}"
        );
        guide.answer(0, &mut session);
        assert!(visible_script(LESSON, &guide).contains("crash old"));
    }

    #[test]
    fn step_script_matches_lesson_source() {
        let lesson = Lesson::parse(LESSON).unwrap();
        let first = step_script(LESSON, &lesson, 0);
        assert!(
            first.starts_with("start 2 members seed 7\n")
                && first.ends_with("crash old\nwait 100ms\n")
        );
        assert_eq!(step_script(LESSON, &lesson, 1), "");
    }
}
