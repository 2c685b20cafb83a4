//! The members' names for functions that get no frame, such as [`Wording::wording`](super::Wording::wording).

use crate::model::member_names::Names;
use std::cell::RefCell;

thread_local! {
    /// The names that a program has set, and those of the latest frame.
    pub(crate) static KNOWN: RefCell<[Names; 2]> = RefCell::default();
}

/// Stores a frame's names for this thread.
pub(crate) fn remember(names: &Names) {
    KNOWN.with_borrow_mut(|known| known[1].clone_from(names));
}

/// Returns the names that are stored for this thread.
pub(crate) fn known() -> Names {
    KNOWN.with_borrow(|known| Names(known.iter().flat_map(|names| names.0.clone()).collect()))
}
