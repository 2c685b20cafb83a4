//! Page visibility.

use super::{Listener, document, find, is_page, window};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use web_sys::{Event, IntersectionObserver, IntersectionObserverEntry};

/// Watches whether the page is visible, until this value is dropped.
pub struct SightWatch {
    _hidden: Listener,
    observer: Option<IntersectionObserver>,
    _callback: Closure<dyn FnMut(Array)>,
}

impl SightWatch {
    /// Calls `callback` when the page becomes visible or hidden: its tab is in the background, or it is a frame or the
    /// playground, and scrolled out of view. Browsers do not draw hidden tabs, but they do draw some frames that nobody sees.
    pub fn new(callback: impl Fn(bool) + 'static) -> SightWatch {
        let callback = Rc::new(callback);
        let scrolled = Rc::new(Cell::new(false));
        let (tell, away) = (callback.clone(), scrolled.clone());
        let hidden = Listener::new(&document(), "visibilitychange", move |_: Event| {
            tell(!document().hidden() && !away.get());
        });
        let report = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
            let last: IntersectionObserverEntry = entries.pop().unchecked_into();
            scrolled.set(!last.is_intersecting());
            callback(!document().hidden() && last.is_intersecting());
        });
        let watched = find(if is_framed() {
            "html"
        } else {
            "[data-playground] #app"
        });
        let observer = watched.map(|watched| {
            let observer = IntersectionObserver::new(report.as_ref().unchecked_ref()).ok()?;
            observer.observe(&watched);
            Some(observer)
        });
        SightWatch {
            _hidden: hidden,
            observer: observer.flatten(),
            _callback: report,
        }
    }
}

impl Drop for SightWatch {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}

/// Whether the page is a frame of another one.
pub fn is_framed() -> bool {
    // The window of a page from another origin cannot be read, but it can be compared.
    !matches!(window().parent(), Ok(Some(parent)) if parent == window())
}

/// Whether the page may fill the screen. A frame may if the page around it says so.
pub fn can_fill_screen() -> bool {
    is_page() && is_framed() && document().fullscreen_enabled()
}

/// Fills the screen. The browser says how to get back.
pub fn fill_screen() {
    if let Some(whole) = document().document_element() {
        // It is refused only if nobody has pressed anything.
        let _ = whole.request_fullscreen();
    }
}
