//! The *Try this* box.

use super::status::marked_up;
use super::{Message, State};
use crate::ui::elements::button;
use crate::ui::run::Run;
use crate::view::playground::TOUR_STEPS;
use crate::words::tr;
use yew::prelude::*;

/// Renders the button that starts the tour, unless the tour is in progress.
pub fn restart_tour(state: &State) -> Html {
    html! {
        if state.prompt.as_ref().is_none_or(|prompt| prompt.step == TOUR_STEPS) {
            <div class="pg-tour-again">{button("btn ghost", tr!("tour.again"), Message::RestartTour)}</div>
        }
    }
}

/// Renders the tour's suggestion, while the tour is shown.
pub fn tour(state: &State, run: &Run) -> Html {
    let Some(prompt) = &state.prompt else {
        return Html::default();
    };
    let progress = tr!(
        "tour.progress",
        n = TOUR_STEPS.min(prompt.step + 1),
        total = TOUR_STEPS
    );
    let steps =
        (0..TOUR_STEPS).map(|step| html! { <i data-done={(step < prompt.step).to_string()}></i> });
    html! {
        <section class="pg-tour" aria-label={tr!("tour.title")} data-step={prompt.step.to_string()}>
            <h2>{tr!("tour.title")}</h2>
            <span class="pg-steps" role="img" aria-label={progress}>{for steps}</span>
            <p role="status">{marked_up(&prompt.text, &run.frame.names)}</p>
        </section>
    }
}
