//! The playground's guided tour: the *Try this* box and its restart button.

use super::{Message, State};
use crate::ui::components::{button, view_markup};
use crate::ui::player::Player;
use quorum_view::playground::TOUR_STEP_COUNT;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the button that starts the tour, unless the tour is in progress.
pub(crate) fn view_restart_tour_button(state: &State) -> Html {
    html! {
        if state.tour_prompt.as_ref().is_none_or(|prompt| prompt.step == TOUR_STEP_COUNT) {
            {button("btn ghost", tr!("tour.again"), Message::RestartTour)}
        }
    }
}

/// Renders the current step of the guided tour, or nothing if the tour isn't shown. `next` follows its last prompt.
pub(crate) fn view_tour(state: &State, player: &Player, next: Html) -> Html {
    let Some(prompt) = &state.tour_prompt else {
        return Html::default();
    };
    let current = TOUR_STEP_COUNT.min(prompt.step + 1);
    let progress = tr!("tour.progress", n = current, total = TOUR_STEP_COUNT);
    let steps = (0..TOUR_STEP_COUNT)
        .map(|step| html! { <i data-done={(step < prompt.step).to_string()}></i> });
    html! {
        <section class="pg-tour" aria-label={tr!("tour.title")} data-step={prompt.step.to_string()}>
            <h2>{tr!("tour.title")}</h2>
            <span class="pg-steps" role="img" aria-label={progress}>{for steps}</span>
            <p role="status">
                {view_markup(&prompt.text, &player.frame().names)}
                if prompt.step == TOUR_STEP_COUNT { {" "}{next} }
            </p>
        </section>
    }
}
