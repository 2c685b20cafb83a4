//! The log tool: the Raft logs of all members, one row each. Hovering or focusing an entry shows its history in a
//! tooltip; a click opens the *Why?* explanation of whether it is committed.
//!
//! `matrix` is the small table beside the stage. `enlarged` is the *Logs* view, which takes the stage's place.

mod cell_events;
pub(crate) mod enlarged;
mod matrix;
mod matrix_columns;
mod row;
mod tooltip;

use crate::ui::player::{Chunk, Player, Tool};
use crate::ui::scheduler::{Shared, memo};
pub(crate) use matrix::{MatrixPlacement, view};
use quorum_raft::{Index, Term};
use quorum_view::inspector::why::entry_history;
use tooltip::EntryTooltipProps;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Shows the tooltip of a log entry. `None` closes the tooltip.
    Hover(Option<HoveredEntry>),
    /// Reports the width and height of the *Logs* view.
    Resized(u32, u32),
    /// Reports the vertical scroll offset of the *Logs* view.
    Scrolled(u32),
    /// Moves the *Logs* view to an index, or back to the latest entries.
    MoveTo(Option<u64>),
}

/// The log entry whose cell is hovered or focused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct HoveredEntry {
    pub index: Index,
    /// The entry's term, or 0 if the entry survives only in snapshots.
    pub term: Term,
    /// The bottom left corner of the entry's cell, in viewport pixels.
    pub anchor_position: (i32, i32),
}

#[derive(Default)]
pub(crate) struct State {
    hovered: Option<HoveredEntry>,
    tooltip_props: Option<Shared<EntryTooltipProps>>,
    enlarged: enlarged::ViewState,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, message: Message, _: &mut Player) {
        match message {
            Message::Hover(hovered) => self.hovered = hovered,
            Message::Resized(width, height) => {
                self.enlarged.size = Some((width.into(), height.into()))
            }
            Message::Scrolled(top) => self.enlarged.scroll_top = top,
            Message::MoveTo(index) => self.enlarged.anchor = index,
        }
    }

    fn refresh(&mut self, player: &Player) {
        let tooltip = self.hovered.map(|entry| EntryTooltipProps {
            history: entry_history(&player.session, entry.index, entry.term),
            anchor_position: entry.anchor_position,
            names: player.frame().names.clone(),
        });
        Shared::set_option_if_changed(&mut self.tooltip_props, tooltip);
    }

    fn reset(&mut self) {
        (self.hovered, self.tooltip_props, self.enlarged.anchor) = (None, None, None);
    }
}

/// Renders the hovered log entry's tooltip. It overlaps other tools, so it is rendered outside the log matrix.
pub(crate) fn view_tooltip(state: &State) -> Html {
    state.tooltip_props.clone().map_or_else(Html::default, memo)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::WorldOptions;
    use quorum_timeline::Session;

    /// Returns a player whose cluster has a leader, and the leader's only log entry.
    fn player_with_entry() -> (Player, HoveredEntry) {
        let mut player = Player::new(Session::new(WorldOptions::with_members(3), 1).unwrap());
        player.session.advance(1_000_000);
        let leader = player.session.world().leader().unwrap();
        let node = leader.server().unwrap().node();
        let index = node.last_index();
        let hovered = HoveredEntry {
            index,
            term: node.term_at(index).unwrap(),
            anchor_position: (10, 20),
        };
        (player, hovered)
    }

    #[test]
    fn hovering_an_entry_shows_its_history() {
        let (mut player, hovered) = player_with_entry();
        let mut log = State::default();
        log.refresh(&player);
        assert!(log.tooltip_props.is_none());
        log.update(Message::Hover(Some(hovered)), &mut player);
        log.refresh(&player);
        let tooltip = log.tooltip_props.clone().unwrap();
        assert_eq!(tooltip.history.index, hovered.index);
        assert_eq!(tooltip.anchor_position, hovered.anchor_position);
        assert_eq!(tooltip.history.copies.len(), 3);
        player.session.advance(1_000);
        log.refresh(&player);
        assert!(
            log.tooltip_props == Some(tooltip),
            "unchanged props are reused"
        );
        log.update(Message::Hover(None), &mut player);
        log.refresh(&player);
        assert!(log.tooltip_props.is_none());
    }
}
