use crate::ui::browser::{Listener, SizeObserver};
use crate::view::stage::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// What a person does to a chart with a pointer, the wheel, a key or a button.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Gesture {
    /// The chart has this width and height now.
    Resize(f64, f64),
    PointerDown(i32, Point),
    PointerMove(i32, Point),
    /// A pointer went up: without having moved, it was a click.
    PointerUp(i32, Point),
    /// The browser has cancelled a pointer.
    PointerCancel(i32),
    /// No pointer is over the chart any more.
    PointerLeave,
    /// The wheel was turned: where, and how far horizontally and vertically.
    Wheel(Point, f64, f64),
    /// Show less or more time, in thousandths of what is shown.
    Zoom(u64),
    /// Go left or right by this share of the width, in thousandths.
    Pan(i32),
    /// Keep the playhead in sight.
    FollowPlayhead,
    /// Show all that there is, as far as it can be told apart.
    ZoomToFit,
    /// Choose the message after the one that is selected, or the one before.
    MoveSelection(bool),
    /// Go to the moment of what is chosen.
    SeekToSelected,
    /// Save the picture as a file.
    SaveSvg,
}

const EVENT_TYPES: [&str; 6] = [
    "pointerdown",
    "pointermove",
    "pointerup",
    "pointercancel",
    "pointerleave",
    "wheel",
];

/// Reports the gestures over the element that has this reference, and its size.
///
/// It listens to the element directly, without Yew: the wheel must not scroll the page, and a drag has to stay with the
/// chart wherever the pointer goes.
#[hook]
pub fn use_gestures(on_gesture: &Callback<Gesture>) -> NodeRef {
    let (node, on_gesture) = (use_node_ref(), on_gesture.clone());
    let plot = node.clone();
    use_effect_with((), move |()| {
        let listening = plot.cast::<Element>().map(|plot| {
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
        move || drop(listening)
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
            // A pointer that is gone already cannot be captured.
            let _ = plot.set_pointer_capture(id);
            Gesture::PointerDown(id, at)
        }
        "pointermove" => Gesture::PointerMove(id, at),
        "pointerup" => Gesture::PointerUp(id, at),
        "pointercancel" => Gesture::PointerCancel(id),
        "pointerleave" => Gesture::PointerLeave,
        "wheel" => {
            event.prevent_default();
            let wheel: &WheelEvent = event.unchecked_ref();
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

/// What a key does while the chart has the focus.
pub fn from_key_event(event: &KeyboardEvent) -> Option<Gesture> {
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
