//! The cells of the log matrix under pointer and keyboard: a cell under the pointer, or with the
//! focus, shows the life of its entry, and a click asks about it.
//!
//! The matrix listens for all of its cells, since there are many of them.

use super::{HoveredEntry, Message};
use crate::raft::{Index, NodeId, Term};
use crate::ui::player::{Navigation, dispatcher};
use crate::view::inspector::why::Topic;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, HtmlElement};
use yew::prelude::*;

/// The entry of the cell in which something happened, and where the cell stands.
fn entry_at(target: Option<EventTarget>) -> Option<HoveredEntry> {
    let cell = target?.dyn_into::<Element>().ok()?;
    let cell = cell.closest(".cell").ok()??;
    if cell.get_attribute("data-state")? == "missing" {
        return None;
    }
    let rect = cell.get_bounding_client_rect();
    Some(HoveredEntry {
        index: Index(parse_attribute(&cell, "data-index")?),
        term: Term(parse_attribute(&cell, "data-term")?),
        anchor: (rect.left() as i32, rect.bottom() as i32),
    })
}

fn parse_attribute(element: &Element, name: &str) -> Option<u64> {
    element.get_attribute(name)?.parse().ok()
}

/// The question about the entry of a cell.
fn explain_entry_message(target: Option<EventTarget>) -> Option<Navigation> {
    let entry = entry_at(target)?;
    let topic = Topic::Entry(entry.index, entry.term);
    Some(Navigation::Explain(Some(topic)))
}

/// A click asks about the entry.
pub fn on_click(event: MouseEvent) {
    if let Some(message) = explain_entry_message(event.target()) {
        dispatcher().emit(message);
    }
}

/// The pointer over a cell shows the entry's life.
pub fn on_hover(event: MouseEvent) {
    dispatcher().emit(Message::Hover(entry_at(event.target())));
}

/// The focus on a cell shows the entry's life, too.
pub fn on_focus(event: FocusEvent) {
    dispatcher().emit(Message::Hover(entry_at(event.target())));
}

/// The card closes when the pointer leaves the matrix.
pub fn on_mouse_leave(_: MouseEvent) {
    dispatcher().emit(Message::Hover(None));
}

/// The arrows go from cell to cell, Enter and space ask, Escape closes the card.
pub fn on_key_down(event: &KeyboardEvent, selected: NodeId) {
    match &event.key()[..] {
        "Enter" | " " => match explain_entry_message(event.target()) {
            Some(message) => dispatcher().emit(message),
            None => return,
        },
        // The page handles Escape, too, and closes more.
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

/// The cell beside the one with the focus; the last cell of the selected member if none has it.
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
