//! Copies the text of DOM elements to the clipboard.

use super::{document, open_dialog, query_selector, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlDocument, HtmlInputElement};

/// Selects the text of an `<input>` or `<textarea>` and copies it. Returns `false` if that fails.
pub(crate) fn copy_field(selector: &str) -> bool {
    let Some(field) = query_selector(selector) else {
        return false;
    };
    // Yew runs the effects of a field before those of the dialog around it, and a closed dialog has no selection.
    open_dialog("dialog.share");
    // A `<textarea>` has the same method.
    field.unchecked_into::<HtmlInputElement>().select();
    copy_selected()
}

/// Selects the text content of an element and copies it. Returns `false` if that fails.
pub(crate) fn copy_element_text(element: &Element) -> bool {
    let selection = window().get_selection().ok().flatten();
    let selected = selection.is_some_and(|all| all.select_all_children(element).is_ok());
    selected && copy_selected()
}

fn copy_selected() -> bool {
    let document: HtmlDocument = document().unchecked_into();
    // `execCommand` also works where the Clipboard API is unavailable.
    document.exec_command("copy").unwrap_or(false)
}
