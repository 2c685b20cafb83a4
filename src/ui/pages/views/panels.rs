//! The stage, and the panels beside it.

use super::cards::{card_for_stage, view_docked_card};
use super::loading::view_when_loaded;
use crate::ui::components::close_button;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, Navigation, ViewId};
use crate::ui::tools::{client, recent_runs, stage, status_line};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view_stage(page: &Page) -> Html {
    stage::view(&page.player, card_for_stage(page), false)
}

/// Renders the cluster with its status line, and the `panels` beside or below it. `styles/bench.css` arranges them.
pub(crate) fn view_stage_grid(page: &Page, stage: Html, classes: Classes, panels: Html) -> Html {
    let card = view_docked_card(page);
    html! {
        <div class="bench">
            <div class={classes!("bench-grid", classes, card.as_ref().map(|_| "has-card"))}>
                <div class="stagecol">
                    {stage}
                    if !page.hides_controls() { {status_line::view(&page.player, &page.announcement)} }
                    {view_run_notice(page)}
                </div>
                <div class="desk">{card}{panels}</div>
            </div>
        </div>
    }
}

pub(crate) fn view_run_notice(page: &Page) -> Html {
    recent_runs::view_notice(&page.tools.recent_runs)
}

pub(crate) fn view_console(page: &Page) -> Html {
    view_when_loaded(page, Chunk::Console, chunks::console::view)
}

/// Renders the client and its requests. `has_question` hides details that would give away a quiz answer.
pub(crate) fn view_client(page: &Page, commands: client::Commands, has_question: bool) -> Html {
    let playback = &page.player.playback;
    // The rate is higher while idle time is skipped, but then there is nothing to read.
    let rate = playback.rate().min(playback.speed.us_per_ms());
    let is_readable = page.frame_schedule.can_user_follow_events(rate);
    let form = &page.tools.client;
    html! {
        <>
            {client::view_form(form, &page.player, commands)}
            {client::view_list(form, &page.player, is_readable, has_question)}
        </>
    }
}

/// Renders the explanation that a *Why?* button opens, as an inline section. It is for lessons and the home page,
/// which lack the side panel that normally shows explanations.
pub(crate) fn view_inline_explanation(page: &Page) -> Html {
    let title = tr!("why.page.title");
    html! {
        <section class="lesson-why" id="lesson-why" tabindex="-1" aria-label={title}>
            <h2 class="visually-hidden">{title}</h2>
            {close_button("lesson-why-close", Navigation::CloseView(ViewId::Why))}
            {chunks::workbench::view_explanation(page)}
        </section>
    }
}

pub(crate) fn view_scenario_bar(page: &Page) -> Html {
    html! { if page.player.script.is_some() { {chunks::lesson::view_scenario_bar(page)} } }
}
