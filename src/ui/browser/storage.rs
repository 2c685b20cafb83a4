//! Values that the browser stores. Where it forbids that (a private window, a sandboxed frame), nothing is stored and
//! everything else works.

use super::{has_window, window};
use web_sys::Storage;

/// Stores a value for the next visit, if the browser allows it.
pub fn save_local(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(key, value);
    }
}

/// Session storage (this tab) and local storage (the whole browser), as far as the browser allows them.
fn storages() -> impl Iterator<Item = Storage> {
    let window = window();
    let both = [window.session_storage(), window.local_storage()];
    both.into_iter()
        .filter_map(|storage| storage.ok().flatten())
}

/// Stores a value for this tab and for the next visit. Returns `false` if it does not fit.
pub fn save_session_and_local(key: &str, value: &str) -> bool {
    storages().all(|storage| storage.set_item(key, value).is_ok())
}

/// The value that this tab has stored, or else the value that any tab has stored last.
pub fn load_session_or_local(key: &str) -> Option<String> {
    storages().find_map(|storage| storage.get_item(key).ok().flatten())
}

/// Reads a value that [`save_local`] has stored.
pub fn load_local(key: &str) -> Option<String> {
    if !has_window() {
        return None;
    }
    let storage = window().local_storage().ok().flatten()?;
    storage.get_item(key).ok().flatten()
}
