//! Places the views that any route can show instead of the ring.

use super::loading::view_when_loaded;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{Chunk, ViewId};
use crate::ui::tools::{figures, log};
use quorum_view::commands::CommandTarget;
use yew::prelude::*;

/// Renders the view that has the stage. `ring` renders the ring.
pub(crate) fn view_figure_or(page: &Page, ring: impl FnOnce() -> Html) -> Html {
    match page.shown_view() {
        ViewId::Sequence => {
            view_when_loaded(page, Chunk::Workbench, chunks::workbench::view_sequence)
        }
        _ if page.shows_figure() => view_when_loaded(page, Chunk::Controls, |page| {
            chunks::controls::view_figure(page, false)
        }),
        _ => ring(),
    }
}

/// Renders the *Logs* view, the *States* view or the quorum table. `has_question` hides what could give away an answer.
pub(crate) fn view_figure(page: &Page, has_question: bool) -> Html {
    let (tools, player) = (&page.tools, &page.player);
    let open_member = match tools.cards.target() {
        Some(CommandTarget::Member(id)) => Some(id),
        _ => None,
    };
    match page.shown_view() {
        ViewId::States => {
            let shows_future = player.script.is_none() && !tools.lesson.is_active();
            figures::view_states(
                &tools.figures,
                player,
                figures::StatesOptions {
                    open_member,
                    shows_future,
                    is_slide: page.layout.is_slide(),
                },
            )
        }
        ViewId::QuorumTable => figures::view_quorum(&tools.figures, player),
        _ => log::enlarged::view(&tools.log, player, open_member, has_question),
    }
}
