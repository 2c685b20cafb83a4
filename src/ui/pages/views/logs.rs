//! The caption, the button and the checks that accompany the *Logs* view.

use crate::ui::components::on_click;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::Chunk;
use crate::ui::tools::{cards, log_editor};
use quorum_words::tr;
use yew::prelude::*;

/// Returns the caption of the figure from the Raft paper that the *Logs* view shows, unless a scenario's bar has it.
pub(crate) fn figure_caption(page: &Page) -> Option<&'static str> {
    (page.shows_logs_view() && page.player.script.is_none() && Chunk::Controls.is_loaded())
        .then(|| chunks::controls::figure_caption(&page.player))?
}

pub(crate) fn view_edit_logs_button() -> Html {
    html! { <button type="button" class="btn" id="edit-logs" onclick={on_click(log_editor::Message::Open)}>{tr!("given.title")}</button> }
}

/// Renders the checks of the message that was just delivered, for which the small log has made room.
pub(crate) fn view_latest_checks(page: &Page) -> Html {
    cards::view_just_delivered(&page.tools.cards, &page.player)
}
