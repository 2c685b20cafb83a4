//! Preferences in local storage. Where the browser blocks it (private windows, sandboxed iframes), writes are ignored.

use super::{has_window, window};
use web_sys::StorageEvent;

/// The start of the name that `embed/scorm.js` gives its iframe. The student's ID follows.
const STUDENT_IFRAME_PREFIX: &str = "quorum.student.";

pub(crate) fn save_local(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(key, value);
    }
}

pub(crate) fn load_local(key: &str) -> Option<String> {
    if !has_window() {
        return None;
    }
    let storage = window().local_storage().ok().flatten()?;
    storage.get_item(key).ok().flatten()
}

/// Returns the prefix of the keys of runs and saved work. It is empty except in an LMS, whose students may share a browser.
pub(crate) fn student_key_prefix() -> String {
    let name = window().name().ok();
    name.filter(|it| it.starts_with(STUDENT_IFRAME_PREFIX))
        .unwrap_or_default()
}

/// Returns the key of a `storage` event without this student's prefix, or `None` if the whole storage was cleared.
pub(crate) fn changed_storage_key(event: &StorageEvent) -> Option<String> {
    let key = event.key()?;
    let unprefixed = key.strip_prefix(&student_key_prefix());
    Some(unprefixed.unwrap_or(&key).to_owned())
}
