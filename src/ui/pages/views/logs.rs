//! Places the *Logs* view, which any route can show instead of the ring.

use super::loading::view_when_loaded;
use crate::ui::components::on_click;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::Chunk;
use crate::ui::tools::{cards, log, log_editor};
use crate::view::commands::CommandTarget;
use crate::words::tr;
use yew::prelude::*;

/// Renders the *Logs* view if it has the stage, and otherwise `ring`.
pub fn view_logs_or(page: &Page, ring: impl FnOnce() -> Html) -> Html {
    if page.shows_logs_view() {
        view_when_loaded(page, Chunk::Controls, |page| {
            chunks::controls::view_logs(page, false)
        })
    } else {
        ring()
    }
}

pub fn view_logs(page: &Page, has_question: bool) -> Html {
    let open_member = match page.tools.cards.target() {
        Some(CommandTarget::Member(id)) => Some(id),
        _ => None,
    };
    log::enlarged::view(&page.tools.log, &page.player, open_member, has_question)
}

/// Returns the caption of the figure from the Raft paper that the *Logs* view shows, unless a scenario's bar has it.
pub fn figure_caption(page: &Page) -> Option<&'static str> {
    (page.shows_logs_view() && page.player.script.is_none() && Chunk::Controls.is_loaded())
        .then(|| chunks::controls::figure_caption(&page.player))?
}

pub fn view_edit_logs_button() -> Html {
    html! { <button type="button" class="btn" id="edit-logs" onclick={on_click(log_editor::Message::Open)}>{tr!("given.title")}</button> }
}

/// Renders the checks of the message that was just delivered, for which the small log has made room.
pub fn view_latest_checks(page: &Page) -> Html {
    cards::view_just_delivered(&page.tools.cards, &page.player)
}
