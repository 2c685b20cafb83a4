//! Local storage. Where the browser blocks it (private windows, sandboxed iframes), writes are ignored.

use super::{has_window, window};

pub fn save_local(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(key, value);
    }
}

pub fn load_local(key: &str) -> Option<String> {
    if !has_window() {
        return None;
    }
    let storage = window().local_storage().ok().flatten()?;
    storage.get_item(key).ok().flatten()
}
