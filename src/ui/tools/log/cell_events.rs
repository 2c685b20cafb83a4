//! Mouse and keyboard handlers of the log matrix. Hovering or focusing a cell shows its entry's tooltip, and a click
//! opens the entry's *Why?* explanation. A click on a collapsed range expands it.
//!
//! There are many cells, so the listeners are on the matrix (event delegation).

use super::{HoveredEntry, Message};
use crate::ui::player::{Navigation, dispatcher};
use quorum_raft::{Index, NodeId, Term};
use quorum_view::inspector::why::Topic;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, HtmlElement};
use yew::prelude::*;

/// Returns the log entry of the cell that contains an event's target, or `None` if there is no cell or it is empty.
fn entry_at_event_target(target: Option<EventTarget>) -> Option<HoveredEntry> {
    let cell = target?.dyn_into::<Element>().ok()?;
    let cell = cell.closest(".cell").ok()??;
    if cell.get_attribute("data-state")? == "missing" {
        return None;
    }
    let rect = cell.get_bounding_client_rect();
    Some(HoveredEntry {
        index: Index(parse_attribute(&cell, "data-index")?),
        term: Term(parse_attribute(&cell, "data-term")?),
        anchor_position: (rect.left() as i32, rect.bottom() as i32),
    })
}

fn parse_attribute(element: &Element, name: &str) -> Option<u64> {
    element.get_attribute(name)?.parse().ok()
}

/// Opens *Why?* for the entry at an event's target, or passes the last index of a collapsed range to `expand`. Returns
/// `None` if the target is in neither.
fn activate(event: &Event, expand: &Callback<u64>) -> Option<()> {
    if let Some(entry) = entry_at_event_target(event.target()) {
        dispatcher().emit(Navigation::Explain(Some(Topic::Entry(
            entry.index,
            entry.term,
        ))));
        return Some(());
    }
    let range = event
        .target_dyn_into::<Element>()?
        .closest(".collapsed")
        .ok()??;
    // The range is about to leave the DOM.
    focus(&range.closest(".scroller").ok()??);
    expand.emit(parse_attribute(&range, "data-index")?);
    Some(())
}

fn focus(element: &Element) {
    // An SVG element has the same method, and focusing doesn't fail.
    let _ = element.unchecked_ref::<HtmlElement>().focus();
}

pub(crate) fn on_click(expand: Callback<u64>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| _ = activate(&event, &expand))
}

pub(crate) fn handle_hover(event: MouseEvent) {
    dispatcher().emit(Message::Hover(entry_at_event_target(event.target())));
}

pub(crate) fn handle_focus(event: FocusEvent) {
    dispatcher().emit(Message::Hover(entry_at_event_target(event.target())));
}

pub(crate) fn handle_mouse_leave(_: MouseEvent) {
    dispatcher().emit(Message::Hover(None));
}

/// Handles a key press in the log matrix: arrows move the focus, Enter and Space open *Why?*, Escape closes the
/// tooltip.
pub(crate) fn handle_key_down(event: &KeyboardEvent, selected: NodeId, expand: &Callback<u64>) {
    match &event.key()[..] {
        "Enter" | " " if activate(event, expand).is_some() => {}
        // No `prevent_default`: the app also handles Escape, to close other things.
        "Escape" => return dispatcher().emit(Message::Hover(None)),
        key @ ("ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown") => {
            let Some(cell) = adjacent_cell(event, key, selected) else {
                return;
            };
            // The browser scrolls to the focused cell by itself.
            focus(&cell);
        }
        _ => return,
    }
    event.prevent_default();
}

/// Returns the cell that an arrow key moves to. If no cell has the focus, returns the `selected` member's last cell.
fn adjacent_cell(event: &KeyboardEvent, key: &str, selected: NodeId) -> Option<Element> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let Ok(Some(cell)) = target.closest("[data-index]") else {
        let last = format!(".logrow[data-member=\"{selected}\"] [data-index]:last-child");
        let matrix = target.closest(".scroller").ok()??;
        // That member's row may be out of view.
        return matrix
            .query_selector(&last)
            .ok()?
            .or(matrix.query_selector(".cell").ok()?);
    };
    let row = cell.closest(".logrow").ok()??;
    let row = match key {
        "ArrowLeft" => return cell.previous_element_sibling(),
        "ArrowRight" => return cell.next_element_sibling(),
        "ArrowUp" => row.previous_element_sibling()?,
        _ => row.next_element_sibling()?,
    };
    let index = parse_attribute(&cell, "data-index")?;
    row.query_selector(&format!("[data-index=\"{index}\"]"))
        .ok()?
}
