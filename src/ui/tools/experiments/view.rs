//! Renders the list of experiments, and the prompt of the one in progress.

use super::{Message, State};
use crate::ui::components::{button, close_button, on_click, view_markup};
use crate::ui::player::{Permissions, Player};
use crate::ui::router::{Location, Parameter};
use quorum_view::playground::experiments::{EXPERIMENTS, Experiment};
use quorum_words::{language, tr};
use yew::prelude::*;

/// Renders a button that opens the list. It doesn't need the experiments' Wasm chunk.
pub(crate) fn view_list_button(class: &'static str, label: &'static str) -> Html {
    html! { <button type="button" {class} data-press="experiments" onclick={on_click(Message::ToggleList)}>{label}</button> }
}

/// Renders the list if it is open, or else the current prompt. `link_target` is the `target` of the link to a lesson.
pub(crate) fn view(state: &State, player: &Player, link_target: Option<&'static str>) -> Html {
    if state.is_list_open {
        return view_list(&player.saved_work.finished_experiments());
    }
    let Some((experiment, prompt)) = state.active(player).zip(state.prompt.as_ref()) else {
        return Html::default();
    };
    let lesson = experiment.lesson();
    let url = Location::of_lesson(lesson.name)
        .with(Parameter::Lang, language().code())
        .to_url();
    html! {
        <section class="pg-experiment" key={experiment.name} tabindex="-1" aria-label={experiment.title()} data-step={prompt.step.to_string()}>
            <h2>{experiment.title()}</h2>
            // Another experiment's setup may have faults that the host page doesn't allow.
            if player.permissions == Permissions::default() { {view_list_button("pg-link", tr!("experiment.all"))} }
            <p role="status">
                {view_markup(&prompt.text, &player.frame().names)}{" "}
                if let Some((label, actions)) = &prompt.button { {button("btn suggested", *label, Message::Act(actions.clone()))} }
                if prompt.needs_restart { {button("btn", tr!("experiment.again"), Message::Start(experiment.name.to_owned()))} }
                if prompt.is_conclusion { <a href={url} target={link_target}>{lesson.title}</a> }
            </p>
        </section>
    }
}

fn view_list(finished: &[String]) -> Html {
    let has_finished = |experiment: &Experiment| finished.iter().any(|it| it == experiment.name);
    let done = EXPERIMENTS.iter().filter(|it| has_finished(it)).count();
    let item = |experiment: &Experiment| {
        html! {
            <li>
                <button type="button" onclick={on_click(Message::Start(experiment.name.to_owned()))}>
                    {experiment.title()}
                    if has_finished(experiment) {
                        <b role="img" aria-label={tr!("experiment.done")}>{"✓"}</b>
                    } else {
                        <span aria-hidden="true">{"›"}</span>
                    }
                </button>
            </li>
        }
    };
    html! {
        <section class="pg-experiments" key="list" tabindex="-1" aria-label={tr!("experiment.title")}>
            <div class="card-head">
                <h2>{tr!("experiment.title")}</h2>
                <span>{tr!("experiment.progress", n = done, total = EXPERIMENTS.len())}</span>
                {close_button("close-experiments", Message::ToggleList)}
            </div>
            <ol>{for EXPERIMENTS.iter().map(item)}</ol>
        </section>
    }
}
