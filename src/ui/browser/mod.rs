//! Thin wrappers around the browser APIs that the UI needs. The rest of the UI calls these instead of `web_sys`.

mod clipboard;
mod fetch;
mod file_stream;
mod files;
mod focus;
mod guest;
mod home;
mod host;
mod lesson_list;
mod listener;
mod raster;
mod scroll;
mod size;
mod storage;
mod svg_export;
mod url;
mod visibility;
mod web_animations;
mod worker_pool;

pub(crate) use clipboard::{copy_element_text, copy_field};
pub(crate) use fetch::fetch_text;
pub(crate) use file_stream::{AbortHandle, FileEvent, stream_files};
pub(crate) use files::{
    DropTarget, PendingDownload, download_bytes, download_text, read_bytes, read_text_file,
    take_selected_files,
};
pub(crate) use focus::{focus, has_focused_element, open_dialog};
pub(crate) use guest::GuestFrame;
pub(crate) use home::{
    STATIC_CLICK_EVENT, remove_static_home, show_import_result, take_imported_file,
    take_static_click,
};
pub(crate) use home::{click_static_button, dispatch_ready_event, previewed_step};
pub(crate) use host::{HostCall, HostPage, toggle_host_full_screen};
pub(crate) use lesson_list::{ListedLesson, listed_lessons};
pub(crate) use listener::Listener;
pub(crate) use raster::{
    download_image, embedded_fonts, png_bytes, rasterize, svg_data_url, with_fonts,
    yield_to_browser,
};
pub(crate) use scroll::{
    InViewObserver, reveal_in_container, scroll_into_view, scroll_range_into_view, scroll_to_end,
};
pub(crate) use size::{SizeObserver, initial_element_size, window_size};
pub(crate) use storage::{changed_storage_key, load_local, save_local, student_key_prefix};
pub(crate) use svg_export::capture_svgs;
pub(crate) use url::{
    base_url, current_url, is_localhost_or_file, is_sandboxed, is_single_file, open_app_in_new_tab,
    reload, set_url, static_pages_url,
};
pub(crate) use visibility::{
    VisibilityObserver, can_fullscreen, exit_fullscreen, has_host_page, is_fullscreen,
    is_in_iframe, request_fullscreen,
};
pub(crate) use web_animations::request_animation_frame;
pub(crate) use web_animations::{LinearMotion, animate, with_view_transition};
pub(crate) use worker_pool::{WorkerPool, run_worker};

use web_sys::js_sys::Date;
use web_sys::{Document, Element, Window};

/// Returns whether the global `window` exists. It doesn't in native tests and during prerendering, where the app
/// renders as it would for a first-time visitor.
fn has_window() -> bool {
    cfg!(target_arch = "wasm32") && web_sys::window().is_some()
}

/// Returns the global `window`. Panics if there is none, as in a Web Worker or a native test.
pub(crate) fn window() -> Window {
    web_sys::window().expect("no global `window`")
}

fn document() -> Document {
    window().document().expect("`window` has no document")
}

pub(crate) fn media_matches(query: &str) -> bool {
    if !has_window() {
        return false;
    }
    let list = window().match_media(query).ok().flatten();
    list.is_some_and(|list| list.matches())
}

/// Returns `performance.now()`.
pub(crate) fn now_ms() -> f64 {
    window().performance().map_or(0.0, |clock| clock.now())
}

/// Returns the microseconds since the Unix epoch, or `None` outside a browser.
pub(crate) fn unix_time_us() -> Option<i64> {
    has_window().then(|| (Date::now() * 1_000.0) as i64)
}

/// Formats a time as the browser's locale and time zone write it. Outside a browser, it uses RFC 3339.
pub(crate) fn format_local_time(unix_ms: u64) -> String {
    if cfg!(not(target_arch = "wasm32")) {
        return quorum_base::calendar::rfc_3339(unix_ms as i64 * 1_000);
    }
    let locale = window()
        .navigator()
        .language()
        .unwrap_or_else(|| "en".to_owned());
    Date::new(&(unix_ms as f64).into())
        .to_locale_string(&locale, &wasm_bindgen::JsValue::UNDEFINED)
        .into()
}

/// Sets the text of the first element that matches `selector`, if any.
pub(crate) fn set_text_content(selector: &str, text: &str) {
    if let Some(element) = query_selector(selector) {
        element.set_text_content(Some(text));
    }
}

/// Sets an attribute of `<html>`, for use in CSS selectors.
pub(crate) fn set_root_attribute(name: &str, value: &str) {
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute(name, value);
    }
}

/// Opens the browser's print dialog.
pub(crate) fn print() {
    // A sandboxed iframe may not be allowed to print.
    let _ = window().print();
}

pub(crate) fn set_title(title: &str) {
    document().set_title(title);
}

pub(crate) fn query_selector(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// Returns a random simulation seed of at most nine digits, short enough to read out and retype.
///
/// # Errors
/// Fails if the browser has no source of randomness.
pub(crate) fn random_seed() -> Result<u64, getrandom::Error> {
    Ok(getrandom::u64()? % 1_000_000_000)
}
