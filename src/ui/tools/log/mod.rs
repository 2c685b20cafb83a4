//! The logs of all members, one above the other. An entry under the pointer, or with the focus, shows its life on a card;
//! a click asks why it is committed or not.

mod card;
mod cells;
mod matrix;
mod row;
mod table;

use crate::raft::{Index, Term};
use crate::ui::pace::{Shared, memo};
use crate::ui::run::{Chunk, Run, Tool};
use crate::view::inspector::why::entry_history;
use card::Card;
pub use matrix::{Look, values, view};
pub use table::table;
use yew::prelude::*;

/// What a person can ask of the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Message {
    /// Shows the life of this entry on a card, or closes the card.
    Hover(Option<Hovered>),
}

/// An entry whose cell has the pointer over it, or the focus.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Hovered {
    pub index: Index,
    /// The term of the entry; 0 if it is only in snapshots.
    pub term: Term,
    /// The left and the lower edge of the entry's cell, in pixels of the window.
    pub at: (i32, i32),
}

#[derive(Default)]
pub struct State {
    hovered: Option<Hovered>,
    card: Option<Shared<Card>>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Core;

    fn update(&mut self, Message::Hover(hovered): Message, _: &mut Run) {
        self.hovered = hovered;
    }

    fn refresh(&mut self, run: &Run) {
        let card = self.hovered.map(|Hovered { index, term, at }| Card {
            life: entry_history(&run.session, index, term),
            at,
            names: run.frame.names.clone(),
        });
        Shared::refresh_option(&mut self.card, card);
    }

    fn reset(&mut self) {
        *self = State::default();
    }
}

/// Renders the card. It covers other tools, so it is not inside the logs.
pub fn card(state: &State) -> Html {
    state.card.clone().map_or_else(Html::default, memo)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::timeline::Session;

    /// A run with a leader, and its first entry.
    fn run() -> (Run, Hovered) {
        let mut run = Run::new(Session::new(WorldOptions::with_members(3), 1).unwrap());
        run.session.advance(1_000_000);
        let leader = run.session.world().leader().unwrap();
        let node = leader.server().unwrap().node();
        let index = node.last_index();
        let hovered = Hovered {
            index,
            term: node.term_at(index).unwrap(),
            at: (10, 20),
        };
        (run, hovered)
    }

    #[test]
    fn the_entry_under_the_pointer_shows_its_life() {
        let (mut run, hovered) = run();
        let mut log = State::default();
        log.refresh(&run);
        assert!(log.card.is_none());
        log.update(Message::Hover(Some(hovered)), &mut run);
        log.refresh(&run);
        let card = log.card.clone().unwrap();
        assert_eq!((card.life.index, card.at), (hovered.index, hovered.at));
        assert_eq!(card.life.copies.len(), 3);
        run.session.advance(1_000);
        log.refresh(&run);
        assert!(log.card == Some(card), "the same life is not drawn again");
        log.update(Message::Hover(None), &mut run);
        log.refresh(&run);
        assert!(log.card.is_none());
    }
}
