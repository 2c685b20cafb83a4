//! Preferences in local storage. Where the browser blocks it (private windows, sandboxed iframes), writes are ignored.

use super::{has_window, window};
use web_sys::Event;
use web_sys::js_sys::Reflect;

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

/// Returns the key of a `storage` event, or `None` if the whole storage was cleared.
pub fn changed_storage_key(event: &Event) -> Option<String> {
    Reflect::get(event, &"key".into()).ok()?.as_string()
}
