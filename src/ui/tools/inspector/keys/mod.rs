//! The keys of the selected member: a list that may be long, of which only the visible rows exist; the open key with
//! its history; the revisions of the stores; the leases.

mod list;
mod page;
mod panel;
#[cfg(test)]
mod tests;
mod wording;

use crate::raft::NodeId;
use crate::timeline::BranchId;
use crate::ui::pace::Shared;
use crate::ui::run::Run;
use crate::view::inspector::keys::{Filter, KeyQuery, KeysView, keys_view, list_keys};
use bytes::Bytes;
use list::Reveal;
pub use panel::panel;

/// How many rows exist beyond each edge of the list.
const MARGIN: usize = 8;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Shows the keys with this prefix.
    Prefix(String),
    Filter(Filter),
    /// The list was scrolled: the first visible row, and the number of visible rows.
    Scroll(usize, usize),
    /// Opens a key, or none.
    Open(Option<Bytes>),
    /// Opens the key that is this many rows after the open one, or before it if the number is negative.
    Move(isize),
}

pub struct State {
    wanted: KeyQuery,
    /// The first row that exists, and the number of rows.
    rows: (usize, usize),
    open: Option<Bytes>,
    /// The last row that the list had to scroll to.
    reveal: Reveal,
    /// All keys of the list, and what it was made from.
    list: Vec<Bytes>,
    made_of: Option<(BranchId, u64, KeyQuery)>,
    /// What the page shows; `None` while it is hidden.
    pub(super) view: Option<Shared<KeysView>>,
}

impl Default for State {
    fn default() -> State {
        State {
            wanted: KeyQuery {
                member: NodeId(1),
                prefix: String::new(),
                filter: Filter::Present,
            },
            rows: (0, 40),
            open: None,
            reveal: Reveal::default(),
            list: Vec::new(),
            made_of: None,
            view: None,
        }
    }
}

impl State {
    pub fn update(&mut self, message: Message) {
        match message {
            Message::Prefix(prefix) => {
                self.wanted.prefix = prefix;
                self.begin_anew();
            }
            Message::Filter(filter) => {
                self.wanted.filter = filter;
                self.begin_anew();
            }
            Message::Scroll(first, count) => {
                // Rounded, so that not every scrolled row renders the list again.
                let first = first.saturating_sub(MARGIN) / MARGIN * MARGIN;
                self.rows = (first, (count + 3 * MARGIN) / MARGIN * MARGIN);
            }
            Message::Open(key) => self.open = key,
            Message::Move(rows) => self.move_by(rows),
        }
    }

    /// Handles a message, and shows a key that it opens on the stage.
    pub(super) fn update_and_show(&mut self, message: Message, run: &mut Run) {
        let selects = matches!(message, Message::Open(_) | Message::Move(_));
        self.update(message);
        let open = self.open.as_ref().filter(|_| selects);
        if let Some(key) = open.and_then(|key| std::str::from_utf8(key).ok()) {
            run.shown_key.select(key);
        }
    }

    /// Scrolls to the top, since this is another list.
    fn begin_anew(&mut self) {
        self.rows.0 = 0;
        self.reveal.again(0);
    }

    /// Opens another key of the list, and scrolls to it.
    fn move_by(&mut self, rows: isize) {
        let open = self.open.as_ref();
        let place = open.and_then(|key| self.list.binary_search(key).ok());
        let last = self.list.len().saturating_sub(1);
        let next = match place {
            Some(place) => place.saturating_add_signed(rows).min(last),
            None if rows == isize::MAX => last,
            None => 0,
        };
        if let Some(key) = self.list.get(next) {
            self.open = Some(key.clone());
            self.reveal.again(next);
        }
    }

    /// Refreshes the list and the open key.
    pub fn refresh(&mut self, run: &Run) {
        let session = &run.session;
        self.wanted.member = run.member;
        let (wanted, open) = (&self.wanted, self.open.as_ref());
        let made_of = (session.current_branch(), session.steps(), wanted.clone());
        if self.made_of.as_ref() != Some(&made_of) {
            self.list = list_keys(session.world(), wanted);
        }
        let view = keys_view(session.world(), wanted, &self.list, self.rows, open);
        Shared::refresh_option(&mut self.view, Some(view));
        self.made_of = Some(made_of);
    }

    /// Drops the keys while the page is hidden. When it opens again, the list is at its top.
    pub fn hide(&mut self) {
        (self.view, self.made_of) = (None, None);
        (self.rows.0, self.reveal) = (0, Reveal::default());
    }
}
