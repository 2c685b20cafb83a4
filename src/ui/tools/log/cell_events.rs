//! Mouse and keyboard handlers of the log matrix. Hovering or focusing a cell shows its entry's tooltip, and a click
//! opens the entry's *Why?* explanation.
//!
//! There are many cells, so the listeners are on the matrix (event delegation).

use super::{HoveredEntry, Message};
use crate::raft::{Index, NodeId, Term};
use crate::ui::player::{Navigation, dispatcher};
use crate::view::inspector::why::Topic;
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

/// Returns the message that opens the *Why?* panel for a log entry. `target` is a DOM node in the entry's cell.
fn explain_entry_message(target: Option<EventTarget>) -> Option<Navigation> {
    let entry = entry_at_event_target(target)?;
    let topic = Topic::Entry(entry.index, entry.term);
    Some(Navigation::Explain(Some(topic)))
}

pub fn handle_click(event: MouseEvent) {
    if let Some(message) = explain_entry_message(event.target()) {
        dispatcher().emit(message);
    }
}

pub fn handle_hover(event: MouseEvent) {
    dispatcher().emit(Message::Hover(entry_at_event_target(event.target())));
}

pub fn handle_focus(event: FocusEvent) {
    dispatcher().emit(Message::Hover(entry_at_event_target(event.target())));
}

pub fn handle_mouse_leave(_: MouseEvent) {
    dispatcher().emit(Message::Hover(None));
}

/// Handles a key press in the log matrix: arrows move the focus, Enter and Space open *Why?*, Escape closes the
/// tooltip.
pub fn handle_key_down(event: &KeyboardEvent, selected: NodeId) {
    match &event.key()[..] {
        "Enter" | " " => match explain_entry_message(event.target()) {
            Some(message) => dispatcher().emit(message),
            None => return,
        },
        // No `prevent_default`: the app also handles Escape, to close other things.
        "Escape" => return dispatcher().emit(Message::Hover(None)),
        key @ ("ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown") => {
            let Some(cell) = adjacent_cell(event, key, selected) else {
                return;
            };
            // The browser scrolls to the focused cell by itself.
            let _ = cell.focus();
        }
        _ => return,
    }
    event.prevent_default();
}

/// Returns the cell that an arrow key moves to. If no cell has the focus, returns the `selected` member's last cell.
fn adjacent_cell(event: &KeyboardEvent, key: &str, selected: NodeId) -> Option<HtmlElement> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let Ok(Some(cell)) = target.closest(".cell") else {
        let last = format!(".logrow[data-member=\"{selected}\"] .cell:last-child");
        let matrix = target.closest(".scroller").ok()??;
        return matrix.query_selector(&last).ok()??.dyn_into().ok();
    };
    let index = parse_attribute(&cell, "data-index")?;
    let row = cell.closest(".logrow").ok()??;
    let (row, index) = match key {
        "ArrowLeft" => (row, index.checked_sub(1)?),
        "ArrowRight" => (row, index + 1),
        "ArrowUp" => (row.previous_element_sibling()?, index),
        _ => (row.next_element_sibling()?, index),
    };
    let selector = format!("[data-index=\"{index}\"]");
    row.query_selector(&selector).ok()??.dyn_into().ok()
}
