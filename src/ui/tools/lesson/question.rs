//! Renders a quiz question: its choices, the verdict on the student's answer, and the feedback.

use super::rich_text::{plain_text, view_text, view_unlinked_span};
use super::{Message, OpenLesson};
use crate::ui::components::on_click;
use quorum_lesson_view::LessonPage;
use quorum_lessons::{StepPhase, StyledSpan};
use quorum_words::tr;
use yew::prelude::*;

pub(super) fn view_question(page: &LessonPage, open: &OpenLesson, is_graded: bool) -> Html {
    let Some((question, choices)) = &page.question else {
        return Html::default();
    };
    let choices = choices.iter().enumerate();
    let choices = choices.map(|(index, choice)| view_choice(page, open, index, choice));
    html! {
        <div class="lesson-question" id="lesson-question" role="group" tabindex="-1" aria-label={plain_text(&question.text)}>
            {view_text(question, &open.url_id)}
            <div class="choices">{for choices}</div>
            if is_graded && page.phase == StepPhase::Asking { <p class="small">{tr!("lesson.marked")}</p> }
        </div>
    }
}

fn view_choice(page: &LessonPage, open: &OpenLesson, index: usize, choice: &[StyledSpan]) -> Html {
    let text: Html = choice.iter().map(view_unlinked_span).collect();
    let Some(answer) = page.chosen_answer else {
        return html! {
            <button type="button" class="choice" data-press={format!("answer:{index}")} onclick={on_click(Message::Answer(index))}>
                <i class="choice-mark" /><span>{text}</span>
            </button>
        };
    };
    // No choice is marked until the simulation has played and the feedback is shown.
    let (is_chosen, is_correct) = (answer == index, page.correct_answer == Some(index));
    let is_wrong = is_chosen && page.correct_answer.is_some() && !is_correct;
    let is_decision = open.guide.decision().is_some();
    // After a wrong decision, the simulation shows the consequences instead of marking the correct choice.
    if is_decision && !is_chosen && (open.guide.broken_rule().is_some() || !is_correct) {
        return Html::default();
    }
    let label = if is_wrong {
        Some(tr!("lesson.wrong"))
    } else if !is_chosen {
        is_correct.then(|| tr!("lesson.right"))
    } else if is_decision {
        Some(tr!("lesson.decided"))
    } else {
        Some(tr!("lesson.guess"))
    };
    let class = classes!(
        "choice",
        if is_chosen { "chosen" } else { "other" },
        is_wrong.then_some("wrong")
    );
    html! {
        <div {class} data-right={is_correct.to_string()}>
            <i class="choice-mark" aria-hidden="true">if is_correct { {"✓"} } else if is_wrong { {"✕"} }</i>
            <span>if let Some(label) = label { <span class="guess">{label}</span> }{text}</span>
            if let Some((feedback, _)) = page.feedback.as_ref().filter(|_| is_chosen) {
                <div class="choice-reply" data-testid="reply">{view_text(feedback, &open.url_id)}</div>
            }
        </div>
    }
}
