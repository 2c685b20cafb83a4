//! Wraps each browser API that the interface needs once. The rest of the interface does not call `web_sys` for them.

mod animation;
mod clipboard;
mod course;
mod fetch;
mod file_stream;
mod files;
mod focus;
mod home;
mod host;
mod listener;
mod scroll;
mod size;
mod storage;
mod svg_export;
mod url;
mod visibility;
mod worker_pool;

pub use animation::{LinearMotion, animate, with_view_transition};
pub use clipboard::{copy_field, copy_text};
pub use course::{ListedLesson, listed_lessons};
pub use fetch::fetch_text;
pub use file_stream::{AbortHandle, FileEvent, stream_files};
pub use files::{DropTarget, download_bytes, download_text, read_file, take_selected_files};
pub use focus::{close_menu, focus, has_focused_element, open_dialog};
pub use home::{
    PlaygroundUrl, STATIC_CLICK_EVENT, playground_url, remove_static_home, take_static_click,
};
pub(crate) use home::{announce_ready, emit_static_click, previewed_step};
pub use host::{HostCall, HostPage};
pub use listener::Listener;
pub use scroll::{
    InViewObserver, scroll_into_view, scroll_range_into_view, scroll_to, scroll_to_end,
};
pub use size::{SizeObserver, initial_size, window_size};
pub use storage::{load_local, load_session_or_local, save_local, save_session_and_local};
pub use svg_export::{capture_svgs, download_image, svg_data_url};
pub(crate) use url::reload;
pub use url::{
    base_url, clear_linked_incident, clear_linked_run, has_run_or_lesson, is_local,
    linked_incident, linked_lesson, linked_run, linked_submission, open_in_new_tab, push_query,
    query_param, query_params, site_root,
};
pub use visibility::{VisibilityObserver, can_fullscreen, is_in_iframe, request_fullscreen};
pub use worker_pool::{WorkerPool, run_worker};

use web_sys::js_sys::Date;
use web_sys::{Document, Element, Window};

/// Returns whether there is a window. Tests and the prerenderer draw the page without one, as a new visitor gets it.
fn has_window() -> bool {
    cfg!(target_arch = "wasm32") && web_sys::window().is_some()
}

/// The window.
///
/// # Panics
/// Outside of a page.
pub fn window() -> Window {
    web_sys::window().expect("the interface runs in a page")
}

fn document() -> Document {
    window().document().expect("the interface runs in a page")
}

pub fn media_matches(query: &str) -> bool {
    if !has_window() {
        return false;
    }
    let list = window().match_media(query).ok().flatten();
    list.is_some_and(|list| list.matches())
}

/// The time of `performance.now()` in milliseconds, for measuring.
pub fn now_ms() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

/// The date and time in microseconds since 1970. `None` outside a browser.
pub fn unix_time_us() -> Option<i64> {
    has_window().then(|| (Date::now() * 1_000.0) as i64)
}

/// Writes a text into the element that the selector finds.
pub fn set_text_content(selector: &str, text: &str) {
    if let Some(element) = query_selector(selector) {
        element.set_text_content(Some(text));
    }
}

/// Sets an attribute of the root element, for styles that depend on it.
pub fn set_root_attribute(name: &str, value: &str) {
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute(name, value);
    }
}

/// Opens the browser's dialog for printing.
pub fn print() {
    // A sandboxed frame may not be allowed to.
    let _ = window().print();
}

/// Gives the tab of the page a title.
pub fn set_title(title: &str) {
    document().set_title(title);
}

/// The first element that the selector finds.
pub fn query_selector(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// A random seed.
///
/// # Errors
/// The browser has no source of randomness.
pub fn random_seed() -> Result<u64, getrandom::Error> {
    // Short enough to read out and to type again.
    Ok(getrandom::u64()? % 1_000_000_000)
}
