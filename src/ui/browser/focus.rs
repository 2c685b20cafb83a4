//! Keyboard focus, and dialogs, which take it.

use super::{document, is_in_iframe, query_selector};
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement, HtmlInputElement};

/// Focuses the first element that can have the focus; hidden elements cannot. `selectors` has commas between them.
pub fn focus(selectors: &str) {
    // A frame does not take the focus from the page that embeds it.
    if is_in_iframe() && !document().has_focus().unwrap_or(true) {
        return;
    }
    for selector in selectors.split(", ") {
        let Some(element) = query_selector(selector) else {
            continue;
        };
        // SVG elements have the method `focus` too, though they are not HTML elements.
        let _ = element.unchecked_ref::<HtmlElement>().focus();
        if document().active_element().as_ref() == Some(&element) {
            // Select the text of a field, as Tab does, so that typing replaces it. In the console, a line is continued
            // instead.
            match element.dyn_ref::<HtmlInputElement>() {
                Some(field) if field.id() != "console-line" => field.select(),
                _ => {}
            }
            return;
        }
    }
}

/// Closes the menu of a button, which gets the focus back. Returns whether the menu was open.
pub fn close_menu(button: &str) -> bool {
    let Some(open) = query_selector(&format!("{button}[aria-expanded=true]")) else {
        return false;
    };
    // Fails only for a name that no attribute can have.
    let _ = open.set_attribute("aria-expanded", "false");
    focus(button);
    true
}

pub fn has_focused_element() -> bool {
    let active = document().active_element();
    active.is_some_and(|element| element.tag_name() != "BODY")
}

/// Opens a dialog as a modal one, unless it is open.
pub fn open_dialog(selector: &str) {
    let dialog =
        query_selector(selector).and_then(|found| found.dyn_into::<HtmlDialogElement>().ok());
    if let Some(dialog) = dialog.filter(|dialog| !dialog.open()) {
        // Fails only for a dialog that is open.
        let _ = dialog.show_modal();
    }
}
