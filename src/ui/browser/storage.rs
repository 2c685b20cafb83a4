//! Local and session storage. Where the browser blocks them (private windows, sandboxed iframes), writes are ignored.

use super::{has_window, window};
use web_sys::Storage;

pub fn save_local(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(key, value);
    }
}

/// Returns session storage, then local storage, skipping any that the browser blocks.
fn storages() -> impl Iterator<Item = Storage> {
    let window = window();
    let both = [window.session_storage(), window.local_storage()];
    both.into_iter().filter_map(|storage| storage.ok()?)
}

/// Writes a value to both session and local storage. Returns `false` if storage is full.
pub fn save_session_and_local(key: &str, value: &str) -> bool {
    storages().all(|storage| storage.set_item(key, value).is_ok())
}

/// Reads a value from session storage (this tab), or else from local storage (the last write by any tab).
pub fn load_session_or_local(key: &str) -> Option<String> {
    storages().find_map(|storage| storage.get_item(key).ok().flatten())
}

/// Writes a value for this tab only. Returns `false` if session storage is full or blocked.
pub(crate) fn save_session(key: &str, value: &str) -> bool {
    matches!(window().session_storage(), Ok(Some(storage)) if storage.set_item(key, value).is_ok())
}

pub(crate) fn load_session(key: &str) -> Option<String> {
    window().session_storage().ok()??.get_item(key).ok()?
}

pub fn load_local(key: &str) -> Option<String> {
    if !has_window() {
        return None;
    }
    let storage = window().local_storage().ok().flatten()?;
    storage.get_item(key).ok().flatten()
}
