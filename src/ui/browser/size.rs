//! Element and window sizes.

use super::{has_window, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};

/// A `ResizeObserver` for one element. It disconnects when dropped.
pub(crate) struct SizeObserver {
    observer: Option<ResizeObserver>,
    _callback: Closure<dyn FnMut()>,
}

impl SizeObserver {
    /// Calls `callback` with width and height in CSS pixels, now and whenever they change.
    pub(crate) fn new(element: Element, callback: impl Fn(f64, f64) + 'static) -> SizeObserver {
        SizeObserver::from_boxed(element, Box::new(callback))
    }

    /// Calls `callback` with the whole pixels that a drawing in `element` can use without causing a scroll bar.
    pub(crate) fn for_drawing(element: Element, callback: fn(u32, u32)) -> SizeObserver {
        // The height may have been rounded up.
        SizeObserver::new(element, move |width, height| {
            callback(width as u32, (height - 1.0) as u32)
        })
    }

    fn from_boxed(element: Element, callback: Box<dyn Fn(f64, f64)>) -> SizeObserver {
        let watched = element.clone();
        let mut known = None;
        let mut report = move || {
            let area = watched.get_bounding_client_rect();
            let size = (area.width().round(), area.height().round());
            if known.replace(size) != Some(size) {
                callback(size.0, size.1);
            }
        };
        // The observer also reports the initial size, but only after the browser's next frame.
        report();
        let report = Closure::<dyn FnMut()>::new(report);
        let observer = ResizeObserver::new(report.as_ref().unchecked_ref()).ok();
        if let Some(observer) = &observer {
            observer.observe(&element);
        }
        SizeObserver {
            observer,
            _callback: report,
        }
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}

/// Returns the size to assume for an element before it is mounted: zero in a browser, where a [`SizeObserver`] reports
/// the real size, and a fixed size in native tests.
pub(crate) fn initial_element_size() -> (f64, f64) {
    if cfg!(target_arch = "wasm32") {
        (0.0, 0.0)
    } else {
        (900.0, 560.0)
    }
}

/// Returns the window's inner width and height in CSS pixels, or a desktop size outside a browser.
pub(crate) fn window_size() -> (i32, i32) {
    if !has_window() {
        return (1440, 900);
    }
    let window = window();
    let size = |value: Result<wasm_bindgen::JsValue, _>| {
        value.ok().and_then(|v| v.as_f64()).unwrap_or(1000.0) as i32
    };
    (size(window.inner_width()), size(window.inner_height()))
}
