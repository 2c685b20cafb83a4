//! The buttons that lead back and forward, always at the same place; and what leads back to the lesson.

use super::next_button::{NextButton, view_arrow};
use super::{Message, State};
use crate::lessons::{ForwardLabel as Leads, StepPhase};
use crate::ui::browser::base_url;
use crate::ui::components::{button, on_click};
use crate::view::lesson::LessonPage;
use crate::words::tr;
use yew::prelude::*;

/// Says that the learner has left the way of the lesson, and leads back.
pub fn view_exploring_notice(state: &State) -> Html {
    if !state.page.as_ref().is_some_and(|page| page.is_exploring) {
        return Html::default();
    }
    html! {
        <div class="exploring" role="status">
            {tr!("lesson.exploring")}
            {button("btn", tr!("lesson.return"), Message::ReturnToLesson)}
        </div>
    }
}

/// Leads to the run in which the learner did the previous task, above the text of the next step.
pub(super) fn view_student_run_link(page: &LessonPage) -> Html {
    if !page.has_own_run {
        return Html::default();
    }
    html! {
        <p class="small own-run">
            {tr!("lesson.its-run")}{" "}
            {button("quiet", tr!("lesson.your-run"), Message::ShowStudentRun)}
        </p>
    }
}

pub fn view_footer(state: &State) -> Html {
    let Some(page) = &state.page else {
        return Html::default();
    };
    let is_broken = state
        .guide()
        .is_some_and(|guide| guide.broken_rule().is_some());
    let is_retry = is_broken && page.phase == StepPhase::Stopped;
    html! {
        <div class="lesson-foot" data-returns={is_retry.to_string()}>
            <button type="button" class="btn big" id="lesson-back" data-press="back" disabled={!page.can_go_back}
                onclick={on_click(Message::Back)}>{view_arrow("M13 8H3m4-4L3 8l4 4")}<span>{tr!("lesson.back")}</span></button>
            {view_next_button(page, state, is_retry)}
        </div>
    }
}

/// `is_retry`: whether it leads back to a decision.
fn view_next_button(page: &LessonPage, state: &State, is_retry: bool) -> Html {
    let label = match page.forward {
        Leads::Next if is_retry => tr!("lesson.again").to_owned(),
        Leads::Next => tr!("lesson.next").to_owned(),
        Leads::Skip => tr!("lesson.skip").to_owned(),
        Leads::GoOn => tr!("lesson.go-on").to_owned(),
        Leads::NextLesson => match state.next_in_course() {
            Some(next) => next.label(),
            // The lesson is in no course, so its end leads nowhere.
            None if state.course.is_empty() => return Html::default(),
            None => {
                return html! {
                    <a class="btn big primary forward" id="lesson-next" href={base_url()}>{tr!("lesson.course")}</a>
                };
            }
        },
    };
    let is_primary = page.forward != Leads::Skip && !page.is_exploring;
    let step_id = format!("{} {}", state.name().unwrap_or_default(), page.step.0);
    html! { <NextButton {label} {is_primary} {is_retry} {step_id} phase={page.phase} /> }
}
