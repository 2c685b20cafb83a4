use super::{document, query_selector, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlDocument, HtmlInputElement};

/// Selects the text of a field and copies it. Returns `false` if the browser does not allow it.
pub fn copy_field(selector: &str) -> bool {
    let Some(field) = query_selector(selector) else {
        return false;
    };
    // A `<textarea>` has the same method.
    field.unchecked_into::<HtmlInputElement>().select();
    copy_selected()
}

/// The same for the text of an element that is not a field.
pub fn copy_text(element: &Element) -> bool {
    let selection = window().get_selection().ok().flatten();
    let selected = selection.is_some_and(|all| all.select_all_children(element).is_ok());
    selected && copy_selected()
}

fn copy_selected() -> bool {
    let document: HtmlDocument = document().unchecked_into();
    // Deprecated, but it works everywhere, also where there is no clipboard interface.
    document.exec_command("copy").unwrap_or(false)
}
