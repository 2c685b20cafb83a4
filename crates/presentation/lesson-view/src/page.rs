//! The view model of the current lesson step: its text, quiz question, goals, hints and script.

use quorum_lessons::{
    ForwardLabel, Guide, Highlight, HighlightedText, Lesson, StepPhase, StyledSpan, Text,
};
use quorum_timeline::Session;
use quorum_words::tr;
use std::ops::Range;

/// A passage of lesson text, and the UI elements that its links highlight.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Passage {
    pub text: Text,
    /// The UI elements that the links in `text` highlight. A `Link::Highlight(i)` in `text` refers to element `i`.
    pub highlights: Vec<Highlight>,
    /// Whether the passage's highlights are currently shown.
    pub is_highlighted: bool,
}

/// The view model of the current lesson step, or of the lesson's closing summary.
#[derive(Clone, PartialEq, Debug)]
pub struct LessonPage {
    /// The title of the entire lesson.
    pub title: String,
    /// The one-based number of the current step, and the total number of steps.
    pub step: (usize, usize),
    /// The heading of the current step.
    pub heading: String,
    /// The step's main text, which precedes any quiz question.
    pub text: Passage,
    /// The step's quiz question and its answer choices.
    pub question: Option<(Passage, Vec<Vec<StyledSpan>>)>,
    /// The index of the answer that the student chose.
    pub chosen_answer: Option<usize>,
    /// The feedback on the chosen quiz answer, and whether that answer is correct.
    pub feedback: Option<(Passage, bool)>,
    /// The index of the correct quiz answer, or `None` until the feedback is shown.
    pub correct_answer: Option<usize>,
    /// The goals of the step's task, and the number that the student has reached.
    pub goals: (Vec<Vec<StyledSpan>>, usize),
    /// The hints revealed so far.
    pub hints: Vec<Passage>,
    pub phase: StepPhase,
    /// The label of the button that advances the lesson.
    pub forward_label: ForwardLabel,
    pub can_go_back: bool,
    /// Whether the student has left the lesson's scripted run to experiment.
    pub is_exploring: bool,
    /// The lesson's closing text, as `(main takeaway, optional suggestion of what to try next)`.
    pub conclusion: (String, Option<String>),
}

fn to_passage(source: HighlightedText<'_>, is_highlighted: bool) -> Passage {
    Passage {
        text: source.text.clone(),
        highlights: source.highlights.to_vec(),
        is_highlighted,
    }
}

/// Builds the view model of the current lesson step. `guide` tracks the student's progress through the lesson.
pub fn step_page(guide: &Guide, session: &Session) -> LessonPage {
    let (phase, lesson) = (guide.phase(), guide.lesson());
    let hints = guide.revealed_hints();
    let is_exploring = guide.is_exploring(session);
    let is_reading = match phase {
        StepPhase::Reading | StepPhase::Asking => true,
        StepPhase::Solving => hints.is_empty(),
        _ => false,
    };
    let is_highlighted = is_reading && !is_exploring;
    let question = guide.question().map(|question| {
        let choices = question.choices.iter().map(|choice| choice.text.clone());
        let source = HighlightedText {
            text: &question.text,
            highlights: &guide.played_step().question_highlights,
        };
        (to_passage(source, is_highlighted), choices.collect())
    });
    let feedback = guide.feedback().map(|reply| {
        let answer = guide.chosen_answer();
        let chosen = answer.and_then(|index| guide.question()?.choices.get(index));
        let is_correct = chosen.is_some_and(|choice| choice.is_correct);
        (to_passage(reply, !is_exploring), is_correct)
    });
    let correct_answer = feedback.as_ref().and_then(|_| {
        let mut choices = guide.question()?.choices.iter();
        choices.position(|choice| choice.is_correct)
    });
    let goals = guide.task().map_or(&[][..], |task| &task.goals);
    let goals = goals.iter().map(|goal| goal.text.clone());
    let (last, is_solving) = (hints.len(), phase == StepPhase::Solving && !is_exploring);
    let hint_text = |(index, hint)| to_passage(hint, is_solving && index + 1 == last);
    LessonPage {
        title: lesson.title.clone(),
        step: (guide.step_index() + 1, lesson.steps.len()),
        heading: guide.step().title.clone(),
        text: to_passage(guide.text(), is_highlighted),
        question,
        chosen_answer: guide.chosen_answer(),
        feedback,
        correct_answer,
        goals: (goals.collect(), guide.goals_reached()),
        hints: hints.into_iter().enumerate().map(hint_text).collect(),
        phase,
        forward_label: guide.forward_label(),
        can_go_back: guide.can_go_back(),
        is_exploring,
        conclusion: (lesson.objective.clone(), lesson.further_practice.clone()),
    }
}

/// Returns the script of lesson step `step` as written in the lesson's source `text`, or "" if the step has none.
pub(crate) fn step_script(text: &str, lesson: &Lesson, step: usize) -> String {
    let Some(first) = lesson.steps.get(step).map(|step| step.line) else {
        return String::new();
    };
    let next_step = lesson.steps.get(step + 1);
    let next = next_step.map_or(usize::MAX, |next| next.line);
    // The first step also includes the setup script before it, which starts the cluster.
    let from = if step == 0 { 1 } else { first };
    extract_script(text, from..next)
}

/// Returns the current step's script as the student may see it. Until the task is done or the quiz question is
/// answered, a comment replaces the statements that would give away the solution.
pub fn spoiler_free_script(text: &str, guide: &Guide) -> String {
    let comment = match guide.phase() {
        StepPhase::Solving | StepPhase::Demonstrating => tr!("lesson.script-after-task"),
        StepPhase::Asking => tr!("lesson.script-after-answer"),
        _ => return step_script(text, guide.lesson(), guide.step_index()),
    };
    let setup = match guide.step_index() {
        0 => extract_script(text, 1..guide.step().line),
        _ => String::new(),
    };
    format!("{setup}# {comment}\n")
}

/// Returns the contents of the Markdown code blocks with the language tag `quorum`. Searches only `lines`, a range of
/// one-based line numbers in `text`.
fn extract_script(text: &str, lines: Range<usize>) -> String {
    let lines = text.lines().skip(lines.start - 1).take(lines.len());
    let mut inside = false;
    let mut script = String::new();
    for line in lines {
        if line.trim_start().starts_with("```") {
            inside = !inside && line.trim() == "```quorum";
        } else if inside {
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
        let asked = step_page(&guide, &session);
        let (question, choices) = asked.question.unwrap();
        assert!(question.is_highlighted && choices.len() == 2 && asked.feedback.is_none());
        assert_eq!(asked.correct_answer, None);
        guide.choose_answer(0, &mut session);
        session.advance(200_000);
        guide.poll(&mut session);
        let stopped = step_page(&guide, &session);
        assert!(!stopped.question.unwrap().0.is_highlighted);
        let (reply, is_correct) = stopped.feedback.unwrap();
        assert!(reply.is_highlighted && !is_correct);
        assert_eq!(stopped.correct_answer, Some(1));
        assert_eq!(reply.highlights.len(), 1);
    }

    #[test]
    fn script_of_a_question_is_hidden_until_it_is_answered() {
        let lesson = Lesson::parse(LESSON).unwrap();
        let (mut session, played) = play(&lesson).unwrap();
        let mut guide = Guide::new(lesson, played, &mut session);
        let asked = spoiler_free_script(LESSON, &guide);
        assert!(asked.starts_with("start 2"), "{asked}");
        assert!(!asked.contains("crash old"), "{asked}");
        guide.choose_answer(0, &mut session);
        assert!(spoiler_free_script(LESSON, &guide).contains("crash old"));
    }

    #[test]
    fn step_script_matches_lesson_source() {
        let lesson = Lesson::parse(LESSON).unwrap();
        let first = step_script(LESSON, &lesson, 0);
        assert!(first.starts_with("start 2 members seed 7\n"));
        assert!(first.ends_with("crash old\nwait 100ms\n"));
        assert_eq!(step_script(LESSON, &lesson, 1), "");
    }
}
