//! Decides whether a selection opens a card, and places the card on the stage or beside it.

use super::{Page, chunks};
use crate::ui::browser::media_matches;
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::player::{CardPlacement, Navigation, ViewId};
use crate::ui::tools::{cards, stage};
use crate::view::commands::CommandTarget;
use crate::words::tr;
use yew::prelude::*;

/// Media query for windows whose stage has no room for a card.
const SMALL_STAGE_QUERY: &str = "(width < 75em), (height < 36em)";
/// Like [`SMALL_STAGE_QUERY`], for a stage with no panel beside it.
const SMALL_WINDOW_QUERY: &str = "(width < 40em), (height < 26em)";

impl Page {
    /// Returns whether the route has an inspector for the selection.
    pub(super) fn has_inspector(&self) -> bool {
        self.player.policy.cards == CardPlacement::StageOrInspector
    }

    /// Returns whether selecting `target` opens a card. An open inspector shows the same, and more.
    pub(super) fn has_card(&self, target: CommandTarget) -> bool {
        let world = self.player.session.world();
        let has_actions = match target {
            CommandTarget::Client(id) if id.is_kubernetes_client() => target.is_worker_node(),
            CommandTarget::Client(id) => world.has_process(id) || world.workload_of(id).is_some(),
            CommandTarget::Message(id) => {
                self.shows_logs_view() || world.messages_in_flight().any(|it| it.0 == id)
            }
            _ => true,
        };
        let shows_inspector = if media_matches("(width < 75em)") {
            self.layout.sheet_area == Some(layout::PageArea::Inspector)
        } else {
            self.layout.inspector_open
        };
        has_actions && !(self.has_inspector() && shows_inspector)
    }

    /// Returns whether the open card is beside or below the stage, and not on it.
    pub(super) fn has_docked_card(&self) -> bool {
        let placement = self.player.policy.cards;
        self.tools.cards.target().is_some_and(|target| {
            target == CommandTarget::Network
                || self.player.kubernetes().is_some()
                || self.layout.stage_view != ViewId::Stage
                || self.shows_logs_view()
                || self.tools.cards.has_checks()
                || placement == CardPlacement::OverClient { always: true }
                || media_matches(if placement == CardPlacement::OnStage {
                    SMALL_WINDOW_QUERY
                } else {
                    SMALL_STAGE_QUERY
                })
        })
    }

    pub(super) fn card_for_stage(&self) -> Option<stage::OpenCard> {
        Some(stage::OpenCard {
            target: self.tools.cards.target()?,
            content: (!self.has_docked_card())
                .then(|| chunks::controls::view_card(self))
                .flatten(),
            draft_sides: self.tools.cards.draft_sides(),
        })
    }

    pub(super) fn view_docked_card(&self) -> Option<Html> {
        self.has_docked_card()
            .then(|| chunks::controls::view_card(self))?
    }

    /// Renders the open card with this route's additions.
    pub(super) fn view_card(&self) -> Option<Html> {
        let lesson = &self.tools.lesson;
        let more = html! {
            <>
                // The playback bar offers only *Heal* now.
                if lesson.is_solving_puzzle() && self.player.has_cut_link() { {button("btn", tr!("cut.open"), Navigation::ChooseSides)} }
                // A task may need a fault that only the inspector has.
                if self.has_inspector() || lesson.guide().is_some_and(|it| it.task().is_some()) {
                    {button("btn", tr!("command.more"), Navigation::OpenView(ViewId::Selected))}
                }
            </>
        };
        cards::view(&self.tools.cards, &self.player, more)
    }
}
