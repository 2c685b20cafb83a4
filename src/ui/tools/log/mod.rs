//! The logs of all members, one above the other. An entry under the pointer, or with the focus, shows its life on a card;
//! a click asks why it is committed or not.

mod cell_events;
mod matrix;
mod print_table;
mod row;
mod tooltip;

use crate::raft::{Index, Term};
use crate::ui::player::{Chunk, Player, Tool};
use crate::ui::scheduler::{Shared, memo};
use crate::view::inspector::why::entry_history;
pub use matrix::{MatrixStyle, render_values, view};
pub use print_table::render_print_table;
use tooltip::EntryTooltipProps;
use yew::prelude::*;

/// What a person can ask of the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Message {
    /// Shows the life of this entry on a card, or closes the card.
    Hover(Option<HoveredEntry>),
}

/// An entry whose cell has the pointer over it, or the focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HoveredEntry {
    pub index: Index,
    /// The term of the entry; 0 if it is only in snapshots.
    pub term: Term,
    /// The left and the lower edge of the entry's cell, in pixels of the window.
    pub anchor: (i32, i32),
}

#[derive(Default)]
pub struct State {
    hovered: Option<HoveredEntry>,
    tooltip: Option<Shared<EntryTooltipProps>>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, Message::Hover(hovered): Message, _: &mut Player) {
        self.hovered = hovered;
    }

    fn refresh(&mut self, player: &Player) {
        let tooltip = self.hovered.map(
            |HoveredEntry {
                 index,
                 term,
                 anchor: at,
             }| EntryTooltipProps {
                history: entry_history(&player.session, index, term),
                anchor: at,
                names: player.frame.names.clone(),
            },
        );
        Shared::set_option(&mut self.tooltip, tooltip);
    }

    fn reset(&mut self) {
        *self = State::default();
    }
}

/// Renders the card. It covers other tools, so it is not inside the logs.
pub fn render_tooltip(state: &State) -> Html {
    state.tooltip.clone().map_or_else(Html::default, memo)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::timeline::Session;

    /// A run with a leader, and its first entry.
    fn player_with_entry() -> (Player, HoveredEntry) {
        let mut player = Player::new(Session::new(WorldOptions::with_members(3), 1).unwrap());
        player.session.advance(1_000_000);
        let leader = player.session.world().leader().unwrap();
        let node = leader.server().unwrap().node();
        let index = node.last_index();
        let hovered = HoveredEntry {
            index,
            term: node.term_at(index).unwrap(),
            anchor: (10, 20),
        };
        (player, hovered)
    }

    #[test]
    fn hovering_an_entry_shows_its_history() {
        let (mut player, hovered) = player_with_entry();
        let mut log = State::default();
        log.refresh(&player);
        assert!(log.tooltip.is_none());
        log.update(Message::Hover(Some(hovered)), &mut player);
        log.refresh(&player);
        let tooltip = log.tooltip.clone().unwrap();
        assert_eq!(
            (tooltip.history.index, tooltip.anchor),
            (hovered.index, hovered.anchor)
        );
        assert_eq!(tooltip.history.copies.len(), 3);
        player.session.advance(1_000);
        log.refresh(&player);
        assert!(
            log.tooltip == Some(tooltip),
            "the same life is not drawn again"
        );
        log.update(Message::Hover(None), &mut player);
        log.refresh(&player);
        assert!(log.tooltip.is_none());
    }
}
