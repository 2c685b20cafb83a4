//! Scrolls elements into view, and observes whether they are visible in a scroll container.

use super::{query_selector, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::js_sys::Array;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};

/// An `IntersectionObserver` for an element in a scroll container. It disconnects when dropped.
pub(crate) struct InViewObserver {
    observer: Option<IntersectionObserver>,
    _callback: Closure<dyn FnMut(Array)>,
}

impl InViewObserver {
    /// Calls `callback` with whether `element` is fully visible in `within`: initially, and whenever that changes.
    pub(crate) fn new(
        element: &Element,
        container: &Element,
        callback: impl Fn(bool) + 'static,
    ) -> Self {
        /// The visible fraction that counts as fully visible. It is below 1 because of rounding.
        const MIN_VISIBLE_RATIO: f64 = 0.95;
        let report = Closure::<dyn FnMut(Array)>::new(move |entries: Array| {
            let last: IntersectionObserverEntry = entries.pop().unchecked_into();
            callback(last.intersection_ratio() >= MIN_VISIBLE_RATIO);
        });
        let options = IntersectionObserverInit::new();
        options.set_root(Some(container));
        options.set_threshold(&MIN_VISIBLE_RATIO.into());
        let observer =
            IntersectionObserver::new_with_options(report.as_ref().unchecked_ref(), &options).ok();
        if let Some(observer) = &observer {
            observer.observe(element);
        }
        InViewObserver {
            observer,
            _callback: report,
        }
    }
}

impl Drop for InViewObserver {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}

/// Scrolls the container that matches `within` until the element that matches `selector` is visible.
pub(crate) fn reveal_in_container(selector: &str, container: &str) {
    /// The space to leave above and below the element.
    const PADDING_PX: f64 = 40.0;
    if let (Some(element), Some(container)) = (query_selector(selector), query_selector(container))
    {
        let inner = element.get_bounding_client_rect();
        let outer = container.get_bounding_client_rect();
        let above = (inner.top() - PADDING_PX - outer.top()).min(0.0);
        let below = (inner.bottom() + PADDING_PX - outer.bottom()).max(0.0);
        container.set_scroll_top(container.scroll_top() + (above + below) as i32);
    }
}

/// Scrolls `element` as little as needed to show its content from `top` to `top + height`, in pixels.
pub(crate) fn scroll_range_into_view(element: &Element, top: i32, height: i32) {
    let (from, visible) = (element.scroll_top(), element.client_height());
    if top < from {
        element.set_scroll_top(top);
    } else if top + height > from + visible {
        element.set_scroll_top(top + height - visible);
    }
}

/// Scrolls the nearest scrollable ancestor as little as needed to show `element`, or its top if it is too tall. Unlike
/// the browser's `scrollIntoView`, this never scrolls the page around the app's iframe.
pub(crate) fn scroll_into_view(element: &Element) {
    /// The space to leave above and below the element.
    const MARGIN_PX: f64 = 8.0;
    let scrolls = |ancestor: &Element| {
        let style = window().get_computed_style(ancestor).ok().flatten();
        let overflow = style.and_then(|style| style.get_property_value("overflow-y").ok());
        matches!(overflow.as_deref(), Some("auto" | "scroll"))
    };
    let mut ancestors =
        std::iter::successors(element.parent_element(), |node| node.parent_element());
    if let Some(container) = ancestors.find(scrolls) {
        let inner = element.get_bounding_client_rect();
        let outer = container.get_bounding_client_rect();
        let below = (inner.bottom() + MARGIN_PX - outer.bottom()).max(0.0);
        let scroll_px = below.min(inner.top() - MARGIN_PX - outer.top());
        container.set_scroll_top(container.scroll_top() + scroll_px as i32);
    }
}

/// Scrolls a list with the CSS class `sticky` to the bottom. Such lists use `column-reverse`, so `scrollTop` 0 is the
/// bottom.
pub(crate) fn scroll_to_end(selector: &str) {
    if let Some(list) = query_selector(selector) {
        list.set_scroll_top(0);
    }
}
