//! Keyboard focus, menus and modal dialogs.

use super::{document, is_in_iframe, query_selector};
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement, HtmlInputElement};

/// Tries each of the comma-separated `selectors` in order, and focuses the first element that accepts the focus.
pub(crate) fn focus(selectors: &str) {
    // An iframe must not steal the focus from its host page.
    if is_in_iframe() && !document().has_focus().unwrap_or(true) {
        return;
    }
    for selector in selectors.split(", ") {
        let Some(element) = query_selector(selector) else {
            continue;
        };
        // Focusing it again would scroll to it.
        if selector.ends_with(":focus") {
            return;
        }
        // SVG elements have the method `focus` too, though they are not HTML elements.
        let _ = element.unchecked_ref::<HtmlElement>().focus();
        if document().active_element().as_ref() == Some(&element) {
            // Select a field's text, as Tab does, so that typing replaces it.
            if let Some(field) = element.dyn_ref::<HtmlInputElement>() {
                field.select();
            }
            return;
        }
    }
}

pub(crate) fn has_focused_element() -> bool {
    let active = document().active_element();
    active.is_some_and(|element| element.tag_name() != "BODY")
}

/// Calls `showModal` on the `<dialog>` that matches the selector, unless it is already open.
pub(crate) fn open_dialog(selector: &str) {
    let dialog = query_selector(selector).and_then(|found| found.dyn_into().ok());
    if let Some(dialog) = dialog.filter(|dialog: &HtmlDialogElement| !dialog.open()) {
        // Fails only for a dialog that is open.
        let _ = dialog.show_modal();
    }
}
