//! Translates pointer, wheel, keyboard and resize events on a chart or timeline into [`Gesture`]s.

use crate::ui::browser::{Listener, SizeObserver};
use quorum_view::stage::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// User input to a chart or timeline. Pointer variants carry the DOM `pointerId` and the position within the element.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Gesture {
    /// The element's new width and height, in pixels.
    Resize(f64, f64),
    PointerDown(i32, Point),
    PointerMove(i32, Point),
    /// A pointer was released. This counts as a click if it has not been dragged.
    PointerUp(i32, Point),
    PointerCancel(i32),
    PointerLeave,
    /// A wheel event: the pointer position, then the horizontal and vertical scroll distances in pixels.
    Wheel(Point, f64, f64),
    /// Scales the visible time span by this factor, in thousandths: 500 zooms in, and 2000 zooms out.
    Zoom(u64),
    /// Pans by this many thousandths of the chart's width; negative is left.
    Pan(i32),
    /// Keeps the playhead visible from now on.
    FollowPlayhead,
    /// Returns to the time range that the chart chooses by itself.
    ZoomToFit,
    /// Selects the chart's next item (`true`) or previous item (`false`).
    MoveSelection(bool),
    /// Moves the playhead to the time of the selected item.
    SeekToSelected,
    /// Downloads the chart as an SVG file.
    SaveSvg,
    /// Shows or hides the sequence diagram's heartbeats.
    ToggleHeartbeats,
}

const EVENT_TYPES: [&str; 6] = [
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "pointerleave",
    "wheel",
];

/// Returns a `NodeRef` to attach to an element. That element's gestures and size changes are sent to `on_gesture`.
///
/// The hook uses native DOM listeners instead of Yew's, to stop the wheel from scrolling the page and to capture drags.
#[hook]
pub fn use_gestures(on_gesture: &Callback<Gesture>) -> NodeRef {
    let (node, on_gesture) = (use_node_ref(), on_gesture.clone());
    let plot = node.clone();
    use_effect_with((), move |()| {
        let listeners = plot.cast::<Element>().map(|plot| {
            let listeners = EVENT_TYPES.map(|kind| {
                let (element, on_gesture) = (plot.clone(), on_gesture.clone());
                Listener::new(&plot, kind, move |event: PointerEvent| {
                    if let Some(gesture) = from_pointer_event(kind, &event, &element) {
                        on_gesture.emit(gesture);
                    }
                })
            });
            let resized = move |width, height| on_gesture.emit(Gesture::Resize(width, height));
            (listeners, SizeObserver::new(plot, resized))
        });
        move || drop(listeners)
    });
    node
}

fn from_pointer_event(kind: &str, event: &PointerEvent, plot: &Element) -> Option<Gesture> {
    let rect = plot.get_bounding_client_rect();
    let at = Point::new(
        f64::from(event.client_x()) - rect.left(),
        f64::from(event.client_y()) - rect.top(),
    );
    let id = event.pointer_id();
    Some(match kind {
        "pointerdown" if event.button() == 0 => {
            // Capturing fails if the pointer has already been released.
            let _ = plot.set_pointer_capture(id);
            Gesture::PointerDown(id, at)
        }
        "pointermove" => Gesture::PointerMove(id, at),
        "pointerup" => Gesture::PointerUp(id, at),
        "pointercancel" => Gesture::PointerCancel(id),
        "pointerleave" => Gesture::PointerLeave,
        "wheel" => {
            let wheel: &WheelEvent = event.unchecked_ref();
            // A reader who scrolls the host page past an embedded chart doesn't mean to zoom. A pinch has Ctrl set.
            let is_plain = !wheel.ctrl_key() && !wheel.shift_key();
            if is_plain
                && wheel.delta_y() != 0.0
                && plot.matches("[data-framed] .sq-plot") == Ok(true)
            {
                return None;
            }
            event.prevent_default();
            // Some browsers report lines instead of pixels.
            let scale = if wheel.delta_mode() == 0 { 1.0 } else { 20.0 };
            let (dx, dy) = (wheel.delta_x() * scale, wheel.delta_y() * scale);
            if wheel.shift_key() && dx == 0.0 {
                Gesture::Wheel(at, dy, 0.0)
            } else {
                Gesture::Wheel(at, dx, dy)
            }
        }
        _ => return None,
    })
}

/// Maps a key press on the focused chart to a gesture. Returns `None` for unbound keys and with Ctrl, Alt or Meta.
pub(crate) fn from_key_event(event: &KeyboardEvent) -> Option<Gesture> {
    if event.ctrl_key() || event.alt_key() || event.meta_key() {
        return None;
    }
    Some(match &event.key()[..] {
        "ArrowLeft" => Gesture::Pan(-150),
        "ArrowRight" => Gesture::Pan(150),
        "PageUp" => Gesture::Pan(-900),
        "PageDown" => Gesture::Pan(900),
        "ArrowDown" => Gesture::MoveSelection(true),
        "ArrowUp" => Gesture::MoveSelection(false),
        "+" | "=" => Gesture::Zoom(667),
        "-" => Gesture::Zoom(1_500),
        "Enter" => Gesture::SeekToSelected,
        "End" => Gesture::FollowPlayhead,
        "Home" => Gesture::ZoomToFit,
        _ => return None,
    })
}
