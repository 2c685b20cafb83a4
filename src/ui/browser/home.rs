//! Access to the static HTML in `index.html`: the home page's content, and the prerendered preview that is shown while
//! the app loads. `start/early-press.js` handles clicks on the buttons in this HTML.

use super::files::take_files;
use super::{query_selector, set_root_attribute, set_text_content, window};
use wasm_bindgen::JsCast;
use web_sys::File;

/// The window event that fires after a click on a static button of `index.html`: see [`take_static_click`].
pub(crate) const STATIC_CLICK_EVENT: &str = "quorum-press";

/// Returns and clears the name of the static `index.html` button that was clicked last.
pub(crate) fn take_static_click() -> Option<String> {
    let root = query_selector("html")?;
    let name = root.get_attribute("data-pressed")?;
    // Fails only for an invalid name.
    let _ = root.remove_attribute("data-pressed");
    Some(name)
}

/// Simulates a click on the static `index.html` button with the given name.
pub(crate) fn click_static_button(name: &str) {
    set_root_attribute("data-pressed", name);
    dispatch_event(STATIC_CLICK_EVENT);
}

/// Returns the file that the user has chosen for *Import*, and clears that field.
pub(crate) fn take_imported_file() -> Option<File> {
    take_files(query_selector("#welcome-open")?.unchecked_ref()).pop()
}

/// Shows the result of *Import*, and tells `start/course/overview.js` to read the progress again.
pub(crate) fn show_import_result(text: &str) {
    set_text_content("#welcome-said", text);
    dispatch_event("quorum-progress");
}

/// Returns the zero-based index of the lesson step that is shown as prerendered HTML while the app loads, if any.
pub(crate) fn previewed_step() -> Option<usize> {
    let preview = query_selector("#preview")?;
    preview.get_attribute("data-step")?.parse().ok()
}

/// Fires `quorum-ready`, which tells the startup script (`start/start.js`) that the requested page has rendered.
pub(crate) fn dispatch_ready_event() {
    dispatch_event("quorum-ready");
}

fn dispatch_event(kind: &str) {
    if let Ok(event) = web_sys::Event::new(kind) {
        // Fails only for an event that is being dispatched already.
        let _ = window().dispatch_event(&event);
    }
}

/// Removes the home page's static HTML, if it is still there. Call it when the user navigates to another route.
pub(crate) fn remove_static_home() {
    let Some(root) = query_selector("html[data-playground]") else {
        return;
    };
    let _ = root.remove_attribute("data-playground");
    set_root_attribute("data-opens", "");
    let parts = ["#welcome-bar", "#welcome-page"].into_iter();
    for part in parts.filter_map(query_selector) {
        part.remove();
    }
}
