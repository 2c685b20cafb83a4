//! Places the *Logs* view, which any route can show instead of the ring.

use super::{Page, chunks};
use crate::ui::components::on_click;
use crate::ui::player::Chunk;
use crate::ui::tools::{cards, log, log_editor};
use crate::view::commands::CommandTarget;
use crate::words::tr;
use yew::prelude::*;

impl Page {
    /// Returns whether the *Logs* view has the stage. The ring returns while the user chooses the sides of a partition.
    pub(super) fn shows_logs_view(&self) -> bool {
        self.route.selects_logs_view(self)
            && self.route.shows_run()
            && !self.tools.cards.is_choosing_sides()
    }

    /// Renders the *Logs* view if it has the stage, and otherwise `ring`.
    pub(super) fn view_logs_or(&self, ring: impl FnOnce() -> Html) -> Html {
        if self.shows_logs_view() {
            self.view_when_loaded(Chunk::Controls, |page| {
                chunks::controls::view_logs(page, false)
            })
        } else {
            ring()
        }
    }

    pub(super) fn view_logs(&self, has_question: bool) -> Html {
        let open_member = match self.tools.cards.target() {
            Some(CommandTarget::Member(id)) => Some(id),
            _ => None,
        };
        log::enlarged::view(&self.tools.log, &self.player, open_member, has_question)
    }

    /// Returns the caption of the figure from the Raft paper that the *Logs* view shows, unless a scenario's bar has it.
    pub(super) fn figure_caption(&self) -> Option<&'static str> {
        (self.shows_logs_view() && self.player.script.is_none() && Chunk::Controls.is_loaded())
            .then(|| chunks::controls::figure_caption(&self.player))?
    }

    pub(super) fn view_edit_logs_button(&self) -> Html {
        html! { <button type="button" class="btn" id="edit-logs" onclick={on_click(log_editor::Message::Open)}>{tr!("given.title")}</button> }
    }

    /// Renders the checks of the message that was just delivered, for which the small log has made room.
    pub(super) fn view_latest_checks(&self) -> Html {
        cards::view_just_delivered(&self.tools.cards, &self.player)
    }
}
