//! Wraps each browser API that the interface needs once. The rest of the interface does not call `web_sys` for them.

mod address;
mod animation;
mod clipboard;
mod course;
mod crew;
mod drawing;
mod files;
mod focus;
mod home;
mod host;
mod listen;
mod load;
mod pieces;
mod scroll;
mod sight;
mod size;
mod storage;

pub(crate) use address::reload;
pub use address::{
    go_to, home, is_here_only, leave_incident, leave_linked_run, lesson, linked_incident,
    linked_proof, linked_run, names_run, open_page, parameter, parameters, site,
};
pub use animation::{Movement, fly, glide};
pub use clipboard::{copy, copy_text};
pub use course::{Listed, listed_lessons};
pub use crew::{Crew, serve};
pub use drawing::{drawings, picture_address, save_picture};
pub use files::{DropTarget, chosen_files, read_file, save_bytes, save_file};
pub use focus::{close_menu, focus, has_focus, open_dialog};
pub use home::{PRESS_EVENT, PlaygroundUrl, leave_home, playground_url, take_press};
pub(crate) use home::{announce_ready, press, previewed_step};
pub use host::{Call, Host};
pub use listen::Listener;
pub use load::load_text;
pub use pieces::{Piece, Reading, read_pieces};
pub use scroll::{ScrollWatch, reveal, scroll_into_view, scroll_to, show_end};
pub use sight::{SightWatch, can_fill_screen, fill_screen, is_framed};
pub use size::{SizeWatch, first_size, window_size};
pub use storage::{recall, recall_here, remember, remember_here};

use web_sys::js_sys::Date;
use web_sys::{Document, Element, Window};

/// Returns whether there is a window. Tests and the prerenderer draw the page without one, as a new visitor gets it.
fn is_page() -> bool {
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
    if !is_page() {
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
pub fn today_us() -> Option<i64> {
    is_page().then(|| (Date::now() * 1_000.0) as i64)
}

/// Writes a text into the element that the selector finds.
pub fn write(selector: &str, text: &str) {
    if let Some(element) = find(selector) {
        element.set_text_content(Some(text));
    }
}

/// Sets an attribute of the root element, for styles that depend on it.
pub fn mark_root(name: &str, value: &str) {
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
pub fn entitle(title: &str) {
    document().set_title(title);
}

/// The first element that the selector finds.
pub fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// A random seed.
///
/// # Errors
/// The browser has no source of randomness.
pub fn fresh_seed() -> Result<u64, getrandom::Error> {
    // Short enough to read out and to type again.
    Ok(getrandom::u64()? % 1_000_000_000)
}
