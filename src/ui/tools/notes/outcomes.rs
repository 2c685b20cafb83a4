//! Renders *What happens*: the outcome of each step, with its warnings.

use super::Message;
use crate::ui::components::{on_click, view_code_spans};
use quorum_view::scenarios::{BlockReview, ScriptProblem, StepReview};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view(review: &BlockReview) -> Html {
    // After an error, the result still shows an earlier script.
    let steps = review
        .steps
        .iter()
        .map(|step| view_step(step, review.errors.is_empty()));
    html! {
        if !review.steps.is_empty() {
            <section class="notes-outcomes">
                <h2>{tr!("review.title")}</h2>
                <ol>{for steps}</ol>
                if let Some(hash) = review.trace_hash { <p class="dim">{tr!("review.hash", hash = format!("{hash:016x}"))}</p> }
            </section>
        }
    }
}

fn view_step(step: &StepReview, can_show: bool) -> Html {
    html! {
        <li>
            <button type="button" disabled={!can_show} onclick={on_click(Message::ShowStep(step.number))}>{step.label()}</button>
            <div>
                <p>{view_code_spans(&step.outcome)}</p>
                <div role="status">{for step.warnings.iter().map(view_warning)}</div>
            </div>
        </li>
    }
}

fn view_warning(warning: &ScriptProblem) -> Html {
    let line = warning.line.as_ref().map_or(0, |it| it.0);
    html! {
        <p class="notes-warning">
            <b>{tr!("review.line", n = line)}</b>{" "}{view_code_spans(&format!("{} {}", warning.cause, warning.fix))}
        </p>
    }
}
