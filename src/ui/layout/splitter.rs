//! Splitters: drag handles that resize the dock (the panel with the write form and the console) and the inspector (the
//! side panel with details of the selection).
//!
//! Each size is a CSS variable on `<html>`, so dragging causes no re-render. Sizes are saved in local storage.

use crate::ui::browser::{self, load_local, query_selector, save_local, window_size};
use quorum_words::tr;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// The distance that one arrow key press moves a splitter.
const KEY_STEP_PX: i32 = 16;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Splitter {
    /// The top edge of the dock, the panel with the write form and the console.
    Dock,
    /// The edge of the inspector (the details side panel) that faces the cluster diagram.
    Inspector,
}

impl Splitter {
    /// Returns the local storage key and the CSS variable that hold the pane's size.
    fn key_and_css_var(self) -> (&'static str, &'static str) {
        match self {
            Splitter::Dock => ("quorum.dock", "--dock"),
            Splitter::Inspector => ("quorum.side", "--side"),
        }
    }

    /// Returns the pane's minimum and maximum size, in pixels.
    fn size_range(self) -> (i32, i32) {
        let (width, height) = window_size();
        match self {
            Splitter::Dock => (84, (height - 240).max(120)),
            Splitter::Inspector => (280, (width - 480).max(344)),
        }
    }

    fn saved_size(self) -> Option<i32> {
        load_local(self.key_and_css_var().0)?.parse().ok()
    }

    /// Measures the pane that contains `handle` along the splitter's axis, in pixels.
    fn pane_size(self, handle: &Element) -> i32 {
        let Some(pane) = handle.parent_element() else {
            return 0;
        };
        let area = pane.get_bounding_client_rect();
        match self {
            Splitter::Dock => area.height() as i32,
            Splitter::Inspector => area.width() as i32,
        }
    }
}

/// Sets the CSS variables for the pane sizes from local storage.
pub(crate) fn restore_pane_sizes() {
    let style = |splitter: Splitter| {
        let (_, css_var) = splitter.key_and_css_var();
        Some(format!("{css_var}:{}px;", splitter.saved_size()?))
    };
    let splitters = [Splitter::Dock, Splitter::Inspector];
    let style: String = splitters.into_iter().filter_map(style).collect();
    browser::set_root_attribute("style", &style);
}

/// Sets and saves a pane's size in pixels. `None` restores the default.
fn resize_pane(splitter: Splitter, size: Option<i32>, handle: &Element) {
    let (min, max) = splitter.size_range();
    let size = size.map(|size| size.clamp(min, max));
    let text = size.map_or_else(String::new, |size| size.to_string());
    save_local(splitter.key_and_css_var().0, &text);
    restore_pane_sizes();
    // Fails only for invalid names.
    let _ = handle.set_attribute("aria-valuenow", &splitter.pane_size(handle).to_string());
}

/// Returns the pane size that puts the splitter under the pointer.
fn size_at_pointer(splitter: Splitter, event: &PointerEvent, handle: &Element) -> Option<i32> {
    let pane = handle.parent_element()?.get_bounding_client_rect();
    let grip = handle.get_bounding_client_rect();
    let size = match splitter {
        Splitter::Dock => pane.bottom() - f64::from(event.client_y()),
        // In a right-to-left language, the inner edge is the right one.
        Splitter::Inspector if grip.left() - pane.left() > pane.width() / 2.0 => {
            f64::from(event.client_x()) - pane.left()
        }
        Splitter::Inspector => pane.right() - f64::from(event.client_x()),
    };
    Some(size as i32)
}

/// Renders a splitter's drag handle, which must be the first child of the pane that it resizes.
pub(crate) fn view_splitter(splitter: Splitter) -> Html {
    let on_down = |event: PointerEvent| {
        let handle = event.target_unchecked_into::<Element>();
        // Fails only if the pointer is already gone.
        let _ = handle.set_pointer_capture(event.pointer_id());
        event.prevent_default();
    };
    let on_move = move |event: PointerEvent| {
        let handle = event.target_unchecked_into::<Element>();
        if handle.has_pointer_capture(event.pointer_id()) {
            let size = size_at_pointer(splitter, &event, &handle);
            resize_pane(splitter, size, &handle);
        }
    };
    let on_key = move |event: KeyboardEvent| {
        let handle: Element = event.target_unchecked_into();
        let rtl = query_selector("[dir=rtl]").is_some_and(|root| root.contains(Some(&handle)));
        let (min, max) = splitter.size_range();
        let now = splitter.pane_size(&handle);
        let next = match (splitter, &event.key()[..], rtl) {
            (Splitter::Dock, "ArrowUp", _)
            | (Splitter::Inspector, "ArrowLeft", false)
            | (Splitter::Inspector, "ArrowRight", true) => Some(now + KEY_STEP_PX),
            (Splitter::Dock, "ArrowDown", _)
            | (Splitter::Inspector, "ArrowRight" | "ArrowLeft", _) => Some(now - KEY_STEP_PX),
            (_, "Home", _) => Some(min),
            (_, "End", _) => Some(max),
            (_, "Enter", _) => None,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        resize_pane(splitter, next, &handle);
    };
    // A double click resizes without dragging: it restores the default size, or enlarges a pane that has it.
    let on_reset = move |event: MouseEvent| {
        let size = splitter.saved_size().is_none().then_some(i32::MAX);
        resize_pane(splitter, size, &event.target_unchecked_into::<Element>());
    };
    let (class, label, orientation) = match splitter {
        Splitter::Dock => ("split split-dock", tr!("split.dock"), "horizontal"),
        Splitter::Inspector => ("split split-side", tr!("split.side"), "vertical"),
    };
    let (min, max) = splitter.size_range();
    let now = splitter.saved_size().unwrap_or(min);
    html! {
        <div {class} role="separator" tabindex="0" aria-label={label} title={label}
            aria-orientation={orientation} aria-valuemin={min.to_string()} aria-valuemax={max.to_string()}
            aria-valuenow={now.to_string()} onpointerdown={on_down}
            onpointermove={on_move} onkeydown={on_key}
            ondblclick={on_reset}></div>
    }
}
