//! The keys of the selected member: a list that may be long, of which only the visible rows exist; the open key with
//! its history; the revisions of the stores; the leases.

mod details;
mod labels;
mod list;
mod panel;
#[cfg(test)]
mod tests;

use crate::raft::NodeId;
use crate::timeline::BranchId;
use crate::ui::player::Player;
use crate::ui::scheduler::Shared;
use crate::view::inspector::keys::{Filter, KeyQuery, KeysView, keys_view, list_keys};
use bytes::Bytes;
use list::ScrollRequest;
pub use panel::view_panel;

/// How many rows exist beyond each edge of the list.
const OVERSCAN_ROWS: usize = 8;

#[derive(Clone, PartialEq, Debug)]
pub enum Message {
    /// Shows the keys with this prefix.
    SetPrefix(String),
    SetFilter(Filter),
    /// The list was scrolled: the first visible row, and the number of visible rows.
    Scrolled(usize, usize),
    /// Opens a key, or none.
    Select(Option<Bytes>),
    /// Opens the key that is this many rows after the open one, or before it if the number is negative.
    MoveSelection(isize),
}

pub struct State {
    query: KeyQuery,
    /// The first row that exists, and the number of rows.
    row_window: (usize, usize),
    selected_key: Option<Bytes>,
    /// The last row that the list had to scroll to.
    scroll: ScrollRequest,
    /// All keys of the list, and what it was made from.
    listed_keys: Vec<Bytes>,
    cache_key: Option<(BranchId, u64, KeyQuery)>,
    /// What the page shows; `None` while it is hidden.
    pub(super) view: Option<Shared<KeysView>>,
}

impl Default for State {
    fn default() -> State {
        State {
            query: KeyQuery {
                member: NodeId(1),
                prefix: String::new(),
                filter: Filter::Present,
            },
            row_window: (0, 40),
            selected_key: None,
            scroll: ScrollRequest::default(),
            listed_keys: Vec::new(),
            cache_key: None,
            view: None,
        }
    }
}

impl State {
    pub fn update(&mut self, message: Message) {
        match message {
            Message::SetPrefix(prefix) => {
                self.query.prefix = prefix;
                self.scroll_to_top();
            }
            Message::SetFilter(filter) => {
                self.query.filter = filter;
                self.scroll_to_top();
            }
            Message::Scrolled(first, count) => {
                // Rounded, so that not every scrolled row renders the list again.
                let first = first.saturating_sub(OVERSCAN_ROWS) / OVERSCAN_ROWS * OVERSCAN_ROWS;
                self.row_window = (
                    first,
                    (count + 3 * OVERSCAN_ROWS) / OVERSCAN_ROWS * OVERSCAN_ROWS,
                );
            }
            Message::Select(key) => self.selected_key = key,
            Message::MoveSelection(rows) => self.move_selection(rows),
        }
    }

    /// Handles a message, and shows a key that it opens on the stage.
    pub(super) fn update_and_highlight(&mut self, message: Message, player: &mut Player) {
        let selects = matches!(message, Message::Select(_) | Message::MoveSelection(_));
        self.update(message);
        let open = self.selected_key.as_ref().filter(|_| selects);
        if let Some(key) = open.and_then(|key| std::str::from_utf8(key).ok()) {
            player.shown_key.select(key);
        }
    }

    /// Scrolls to the top, since this is another list.
    fn scroll_to_top(&mut self) {
        self.row_window.0 = 0;
        self.scroll.scroll_to(0);
    }

    /// Opens another key of the list, and scrolls to it.
    fn move_selection(&mut self, rows: isize) {
        let open = self.selected_key.as_ref();
        let index = open.and_then(|key| self.listed_keys.binary_search(key).ok());
        let last = self.listed_keys.len().saturating_sub(1);
        let next = match index {
            Some(index) => index.saturating_add_signed(rows).min(last),
            None if rows == isize::MAX => last,
            None => 0,
        };
        if let Some(key) = self.listed_keys.get(next) {
            self.selected_key = Some(key.clone());
            self.scroll.scroll_to(next);
        }
    }

    /// Refreshes the list and the open key.
    pub fn refresh(&mut self, player: &Player) {
        let session = &player.session;
        self.query.member = player.selected_member;
        let (query, open) = (&self.query, self.selected_key.as_ref());
        let cache_key = (session.current_branch(), session.steps(), query.clone());
        if self.cache_key.as_ref() != Some(&cache_key) {
            self.listed_keys = list_keys(session.world(), query);
        }
        let view = keys_view(
            session.world(),
            query,
            &self.listed_keys,
            self.row_window,
            open,
        );
        Shared::set_option(&mut self.view, Some(view));
        self.cache_key = Some(cache_key);
    }

    /// Drops the keys while the page is hidden. When it opens again, the list is at its top.
    pub fn hide(&mut self) {
        (self.view, self.cache_key) = (None, None);
        (self.row_window.0, self.scroll) = (0, ScrollRequest::default());
    }
}
