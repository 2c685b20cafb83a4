//! The inspector's keys tab: a virtualized list of the selected member's keys, the selected key's details and history,
//! each member's store revision, and the leases.

mod details;
mod labels;
mod list;
mod panel;
#[cfg(test)]
mod tests;

use crate::ui::player::Player;
use crate::ui::scheduler::Shared;
use bytes::Bytes;
use list::ScrollRequest;
pub(crate) use panel::view_panel;
use quorum_raft::NodeId;
use quorum_timeline::BranchId;
use quorum_view::inspector::keys::{Filter, KeyQuery, KeysView, keys_view, matching_keys};

/// The number of extra rows rendered above and below the visible part of the key list.
const OVERSCAN_ROWS: usize = 8;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Filters the list by key prefix.
    SetPrefix(String),
    SetStatusFilter(Filter),
    /// Reports a scroll of the list, with the index of the first visible row and the number of visible rows.
    Scrolled(usize, usize),
    /// Opens the details of a key. `None` closes them.
    Select(Option<Bytes>),
    /// Moves the selection down by the given number of rows, or up if the number is negative.
    MoveSelection(isize),
}

pub(crate) struct State {
    query: KeyQuery,
    /// The index of the first rendered row, and the number of rendered rows.
    row_window: (usize, usize),
    selected_key: Option<Bytes>,
    scroll_request: ScrollRequest,
    /// All keys that match `query`, sorted.
    listed_keys: Vec<Bytes>,
    /// The branch, step count and query that `listed_keys` was computed for.
    cache_key: Option<(BranchId, u64, KeyQuery)>,
    /// The view model of the keys tab, or `None` while the tab is hidden.
    pub(super) view_model: Option<Shared<KeysView>>,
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
            scroll_request: ScrollRequest::default(),
            listed_keys: Vec::new(),
            cache_key: None,
            view_model: None,
        }
    }
}

impl State {
    pub(crate) fn update(&mut self, message: Message) {
        match message {
            Message::SetPrefix(prefix) => {
                self.query.prefix = prefix;
                self.scroll_to_top();
            }
            Message::SetStatusFilter(filter) => {
                self.query.filter = filter;
                self.scroll_to_top();
            }
            Message::Scrolled(first, count) => {
                // Round to whole blocks of rows, so that the list doesn't re-render for every row scrolled.
                let first = first.saturating_sub(OVERSCAN_ROWS) / OVERSCAN_ROWS * OVERSCAN_ROWS;
                let count = (count + 3 * OVERSCAN_ROWS) / OVERSCAN_ROWS * OVERSCAN_ROWS;
                self.row_window = (first, count);
            }
            Message::Select(key) => self.selected_key = key,
            Message::MoveSelection(rows) => self.move_selection(rows),
        }
    }

    /// Handles a message. If it selects a key, also shows that key on the stage (cluster diagram).
    pub(super) fn update_and_highlight_key(&mut self, message: Message, player: &mut Player) {
        let selects = matches!(message, Message::Select(_) | Message::MoveSelection(_));
        self.update(message);
        let open = self.selected_key.as_ref().filter(|_| selects);
        if let Some(key) = open.and_then(|key| std::str::from_utf8(key).ok()) {
            player.show_key(key);
        }
    }

    fn scroll_to_top(&mut self) {
        self.row_window.0 = 0;
        self.scroll_request.scroll_to(0);
    }

    /// Moves the selection by `rows` and scrolls the newly selected key into view.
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
            self.scroll_request.scroll_to(next);
        }
    }

    /// Recomputes the key list and the selected key's details for the selected member at the playhead.
    pub(crate) fn refresh(&mut self, player: &Player) {
        let session = &player.session;
        self.query.member = player.selected_member();
        let (query, open) = (&self.query, self.selected_key.as_ref());
        let cache_key = (session.current_branch(), session.steps(), query.clone());
        if self.cache_key.as_ref() != Some(&cache_key) {
            self.listed_keys = matching_keys(session.world(), query);
        }
        let keys = &self.listed_keys;
        let view = keys_view(session.world(), query, keys, self.row_window, open);
        Shared::set_option_if_changed(&mut self.view_model, Some(view));
        self.cache_key = Some(cache_key);
    }

    /// Drops the view model while the keys tab is hidden. The list reopens scrolled to the top.
    pub(crate) fn drop_view_model(&mut self) {
        (self.view_model, self.cache_key) = (None, None);
        (self.row_window.0, self.scroll_request) = (0, ScrollRequest::default());
    }
}
