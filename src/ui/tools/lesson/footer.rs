//! The lesson's *Back* and *Next* buttons, and the *Back to the lesson* notice.

use super::next_button::{NextButton, view_arrow};
use super::{Message, State};
use crate::ui::browser::base_url;
use crate::ui::components::{button, on_click};
use quorum_lesson_view::LessonPage;
use quorum_lessons::{ForwardLabel, Guide, StepPhase};
use quorum_words::tr;
use yew::prelude::*;

/// Renders a notice with a *Back to the lesson* button while the student is exploring outside the lesson's script.
pub(crate) fn view_exploring_notice(state: &State) -> Html {
    if !state
        .step_view_model
        .as_ref()
        .is_some_and(|page| page.is_exploring)
    {
        return Html::default();
    }
    html! {
        <div class="exploring" role="status">
            {tr!("lesson.exploring")}
            {button("btn", tr!("lesson.return"), Message::ReturnToLesson)}
        </div>
    }
}

pub(crate) fn view_footer(state: &State) -> Html {
    let Some(page) = &state.step_view_model else {
        return Html::default();
    };
    let disabled_rule = state.guide().and_then(Guide::broken_rule);
    let is_retry = disabled_rule.is_some() && page.phase == StepPhase::Stopped;
    html! {
        <div class="lesson-foot" data-returns={is_retry.to_string()}>
            <button type="button" class="btn big" id="lesson-back" data-press="back" disabled={!page.can_go_back}
                onclick={on_click(Message::Back)}>{view_arrow("M13 8H3m4-4L3 8l4 4")}<span>{tr!("lesson.back")}</span></button>
            {view_next_button(page, state, is_retry)}
        </div>
    }
}

/// Renders the lesson's *Next* button. `is_retry` is whether it leads back to a decision that the student got wrong.
fn view_next_button(page: &LessonPage, state: &State, is_retry: bool) -> Html {
    let plays_script = state.guide().is_some_and(Guide::next_plays_script);
    let label = match page.forward_label {
        _ if plays_script => tr!("lesson.watch").to_owned(),
        ForwardLabel::Next if is_retry => tr!("lesson.again").to_owned(),
        ForwardLabel::Next | ForwardLabel::Continue => tr!("lesson.next").to_owned(),
        ForwardLabel::Skip if page.phase == StepPhase::Playing && page.chosen_answer.is_some() => {
            tr!("lesson.skip-to-result").to_owned()
        }
        ForwardLabel::Skip => tr!("lesson.skip").to_owned(),
        ForwardLabel::NextLesson => match state.next_in_course() {
            Some(next) => next.title().to_owned(),
            // A standalone lesson has no next lesson and no course page.
            None if state.course.is_empty() => return Html::default(),
            None => {
                let primary = state.next_parts().is_empty().then_some("primary");
                return html! {
                    <a class={classes!("btn", "big", primary, "forward")} id="lesson-next" href={base_url() + "#course"}>{tr!("lesson.course")}</a>
                };
            }
        },
    };
    let is_primary = page.forward_label != ForwardLabel::Skip && !page.is_exploring;
    let step_id = format!("{} {}", state.name().unwrap_or_default(), page.step.0);
    html! { <NextButton {label} {is_primary} {is_retry} {plays_script} {step_id} phase={page.phase} /> }
}
