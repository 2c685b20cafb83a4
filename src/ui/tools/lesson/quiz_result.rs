//! Renders the quiz result at the end of a lesson: the number of right first answers, and the missed questions.

use super::rich_text::plain_text;
use super::{Message, OpenLesson, State};
use crate::ui::components::button;
use crate::ui::router::{Location, Parameter};
use quorum_lesson_view::{AnswerState, MissedQuestion, linked_lesson_name};
use quorum_words::{language, tr};
use yew::prelude::*;

/// Returns the score as a sentence, or `None` if the lesson has no quiz question.
pub(super) fn score_text(open: &OpenLesson) -> Option<String> {
    let (right, all) = (open.score.correct_count(), open.score.question_count());
    (all > 0).then(|| tr!("lesson.score", n = right, all = all))
}

pub(super) fn view_quiz_result(open: &OpenLesson, state: &State) -> Html {
    let Some(score) = score_text(open) else {
        return Html::default();
    };
    let missed = open.score.missed_questions(open.guide.lesson());
    let unsolved = missed
        .iter()
        .filter(|it| it.state != AnswerState::Corrected);
    let unsolved: Vec<usize> = unsolved.map(|it| it.step).collect();
    html! {
        <section class="quiz-result" data-perfect={missed.is_empty().to_string()}>
            <div>
                <h2>{score}</h2>
                if !unsolved.is_empty() { {button("btn", tr!("lesson.retry"), Message::Retry(unsolved))} }
            </div>
            if !missed.is_empty() {
                <ol>{for missed.iter().map(|missed| view_missed_question(missed, open, state))}</ol>
            }
        </section>
    }
}

fn view_missed_question(missed: &MissedQuestion, open: &OpenLesson, state: &State) -> Html {
    let verdict = match missed.state {
        AnswerState::Incorrect => tr!("lesson.missed-wrong"),
        AnswerState::Corrected => tr!("lesson.missed-corrected"),
        _ => tr!("lesson.missed-skipped"),
    };
    html! {
        <li>
            <p>{plain_text(&missed.question.text)}</p>
            <p class="small">{verdict}{" "}{view_taught_in(missed, open, state)}</p>
        </li>
    }
}

/// Renders the link to the step that teaches a question. Another lesson opens in a new tab, so that the result stays.
fn view_taught_in(missed: &MissedQuestion, open: &OpenLesson, state: &State) -> Html {
    let Some(taught) = &missed.taught_in else {
        let title = &open.guide.lesson().steps[missed.step].title;
        let label = tr!("lesson.go-to", n = missed.step + 1, title = title);
        return button("quiet", label, Message::Retry(vec![missed.step]));
    };
    let name = linked_lesson_name(&open.url_id, taught.lesson);
    let listed = state.course.iter().find(|lesson| lesson.slug == name);
    let label = match listed {
        Some(lesson) => tr!("lesson.taught-in", title = lesson.title(), n = taught.step),
        None => tr!("lesson.taught-elsewhere").to_owned(),
    };
    let location = Location::of_lesson(&name).with(Parameter::Step, &taught.step.to_string());
    let href = location.with(Parameter::Lang, language().code()).to_url();
    html! { <a {href} target="_blank" rel="noopener">{label}</a> }
}
