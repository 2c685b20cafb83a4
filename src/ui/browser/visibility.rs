//! Page visibility.

use super::{Listener, document, has_window, query_selector, window};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use web_sys::{Event, IntersectionObserver, IntersectionObserverEntry};

/// Watches whether the page is visible, until this value is dropped.
pub struct VisibilityObserver {
    _listener: Listener,
    observer: Option<IntersectionObserver>,
    _callback: Closure<dyn FnMut(Array)>,
}

impl VisibilityObserver {
    /// Calls `callback` when the page becomes visible or hidden: its tab is in the background, or it is a frame or the
    /// playground, and scrolled out of view. Browsers do not draw hidden tabs, but they do draw some frames that nobody sees.
    pub fn new(callback: impl Fn(bool) + 'static) -> VisibilityObserver {
        let callback = Rc::new(callback);
        let scrolled = Rc::new(Cell::new(false));
        let (notify, away) = (callback.clone(), scrolled.clone());
        let hidden = Listener::new(&document(), "visibilitychange", move |_: Event| {
            notify(!document().hidden() && !away.get());
        });
        let report = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
            let last: IntersectionObserverEntry = entries.pop().unchecked_into();
            scrolled.set(!last.is_intersecting());
            callback(!document().hidden() && last.is_intersecting());
        });
        let watched = query_selector(if is_in_iframe() {
            "html"
        } else {
            "[data-playground] #app"
        });
        let observer = watched.map(|watched| {
            let observer = IntersectionObserver::new(report.as_ref().unchecked_ref()).ok()?;
            observer.observe(&watched);
            Some(observer)
        });
        VisibilityObserver {
            _listener: hidden,
            observer: observer.flatten(),
            _callback: report,
        }
    }
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}

/// Whether the page is a frame of another one.
pub fn is_in_iframe() -> bool {
    // The window of a page from another origin cannot be read, but it can be compared.
    !matches!(window().parent(), Ok(Some(parent)) if parent == window())
}

/// Whether the page may fill the screen. A frame may if the page around it says so.
pub fn can_fullscreen() -> bool {
    has_window() && is_in_iframe() && document().fullscreen_enabled()
}

/// Fills the screen. The browser says how to get back.
pub fn request_fullscreen() {
    if let Some(root) = document().document_element() {
        // It is refused only if nobody has pressed anything.
        let _ = root.request_fullscreen();
    }
}
