//! Page visibility, iframe detection and fullscreen.

use super::{Listener, document, has_window, query_selector, window};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use web_sys::{Event, IntersectionObserver, IntersectionObserverEntry};

/// An observer of whether the app is visible. It disconnects when dropped.
pub(crate) struct VisibilityObserver {
    _tab_listener: Listener,
    observer: Option<IntersectionObserver>,
    _callback: Closure<dyn FnMut(Array)>,
}

impl VisibilityObserver {
    /// Calls `callback` with `true` when the app becomes visible, and with `false` when it becomes hidden.
    ///
    /// The app is hidden in a background tab, and when it is scrolled out of view on the home page or in an iframe.
    /// Scrolling is observed because browsers keep rendering some off-screen iframes. `start/slides.js` sets
    /// `data-concealed` on a hidden slide.
    pub(crate) fn new(callback: impl Fn(bool) + 'static) -> VisibilityObserver {
        let callback = Rc::new(move |is_in_view: bool| {
            let is_concealed = query_selector("html[data-concealed]").is_some();
            callback(is_in_view && !document().hidden() && !is_concealed);
        });
        if is_in_iframe() {
            callback(true);
        }
        let scrolled = Rc::new(Cell::new(false));
        let (notify, away) = (callback.clone(), scrolled.clone());
        let hidden = Listener::new(&document(), "visibilitychange", move |_: Event| {
            notify(!away.get());
        });
        let report = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
            let last: IntersectionObserverEntry = entries.pop().unchecked_into();
            scrolled.set(!last.is_intersecting());
            callback(last.is_intersecting());
        });
        let selector = if is_in_iframe() {
            "html"
        } else {
            "[data-playground] #app"
        };
        let observer = query_selector(selector).and_then(|watched| {
            let observer = IntersectionObserver::new(report.as_ref().unchecked_ref()).ok()?;
            observer.observe(&watched);
            Some(observer)
        });
        VisibilityObserver {
            _tab_listener: hidden,
            observer,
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

pub(crate) fn is_in_iframe() -> bool {
    // A cross-origin parent window can't be read, but it can be compared.
    !matches!(window().parent(), Ok(Some(parent)) if parent == window())
}

/// Like [`is_in_iframe`], but `false` outside a browser.
pub(crate) fn has_host_page() -> bool {
    has_window() && is_in_iframe()
}

/// Returns whether the app is in an iframe that its host page allows to go fullscreen.
pub(crate) fn can_fullscreen() -> bool {
    has_host_page() && document().fullscreen_enabled()
}

pub(crate) fn is_fullscreen() -> bool {
    document().fullscreen_element().is_some()
}

pub(crate) fn exit_fullscreen() {
    document().exit_fullscreen();
}

pub(crate) fn request_fullscreen() {
    if let Some(root) = document().document_element() {
        // Refused only without a preceding user gesture.
        let _ = root.request_fullscreen();
    }
}
