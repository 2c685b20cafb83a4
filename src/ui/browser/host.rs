//! The `postMessage` protocol between the app in an iframe and its host page. See `docs/embedding.md`.

use super::{Listener, is_in_iframe, query_selector, window, window_size};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::js_sys::{JSON, Reflect};
use web_sys::{MessageEvent, Window};

const PROTOCOL_VERSION: f64 = 1.0;

/// A `postMessage` request from the host page to the app in its iframe.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct HostCall {
    /// The request ID, which the response repeats.
    pub id: f64,
    pub method: String,
    /// The argument: a string as is, any other value as JSON, or empty if there is none.
    pub argument: String,
}

/// The `postMessage` connection to the page that embeds the app in an iframe.
pub(crate) struct HostPage {
    parent: Window,
    /// The host page's origin; `None` until its first request.
    origin: Rc<RefCell<Option<String>>>,
    /// The last height sent, in CSS pixels.
    sent_height: i32,
    _listener: Listener,
}

impl HostPage {
    /// Starts listening for requests from the page that embeds the app. Returns `None` outside an iframe. Requests from
    /// an origin other than `allowed` get an error response. If `allowed` is `None`, the first request sets the origin.
    pub(crate) fn new(
        allowed: Option<String>,
        on_call: impl Fn(HostCall) + 'static,
    ) -> Option<HostPage> {
        let parent = window().parent().ok()?.filter(|_| is_in_iframe())?;
        let origin = Rc::new(RefCell::new(None::<String>));
        let (known, host) = (origin.clone(), parent.clone());
        let listener = Listener::new(&window(), "message", move |event: MessageEvent| {
            let source = event.source().map(JsValue::from);
            let from_host = source.is_some_and(|source| source == JsValue::from(host.clone()));
            let data = event.data();
            let Some(version) = get_number(&data, "quorum").filter(|_| from_host) else {
                return;
            };
            let (id, from) = (get_number(&data, "id").unwrap_or_default(), event.origin());
            let expected = allowed.clone().or_else(|| known.borrow().clone());
            let origin_error = match expected.filter(|expected| *expected != from) {
                Some(expected) => Some(format!(
                    "this iframe listens to {expected}, not to {from}: check its host parameter"
                )),
                None if version == PROTOCOL_VERSION => None,
                None => Some(
                    "this iframe uses another version of the message protocol: see docs/embedding.md"
                        .to_owned(),
                ),
            };
            if let Some(error) = origin_error {
                return post_message(&host, &from, json!({ "id": id, "error": error }));
            }
            *known.borrow_mut() = Some(from);
            on_call(HostCall {
                id,
                method: get_string(&data, "method"),
                argument: get_string(&data, "argument"),
            });
        });
        // Any origin may receive this message, since it says only that the app is ready.
        post_message(&parent, "*", json!({ "event": "ready" }));
        Some(HostPage {
            parent,
            origin,
            sent_height: 0,
            _listener: listener,
        })
    }

    /// Returns whether the host page has sent at least one accepted request.
    pub(crate) fn is_connected(&self) -> bool {
        self.origin.borrow().is_some()
    }

    pub(crate) fn respond(&self, id: f64, result: Result<Value, String>) {
        self.post(match result {
            Ok(value) => json!({ "id": id, "answer": value }),
            Err(error) => json!({ "id": id, "error": error }),
        });
    }

    /// Sends an event to the host page, if it is connected. `details` must be a JSON object or null.
    pub(crate) fn send_event(&self, event: &str, mut details: Value) {
        details["event"] = event.into();
        self.post(details);
    }

    /// Sends the height that the iframe needs to show everything without scrolling, if it has changed.
    pub(crate) fn send_height(&mut self) {
        if query_selector("[data-unknown-height]").is_some() {
            return;
        }
        let height = preferred_height().unwrap_or_else(height_without_scrolling);
        if std::mem::replace(&mut self.sent_height, height) != height {
            self.send_event("height", json!({ "height": height }));
        }
    }

    fn post(&self, message: Value) {
        if let Some(origin) = &*self.origin.borrow() {
            post_message(&self.parent, origin, message);
        }
    }
}

/// Asks the host page of a code block to enter or leave full screen. It scales the iframe, which it can't do if that is
/// the full-screen element itself.
pub(crate) fn toggle_host_full_screen() {
    if let Ok(Some(parent)) = window().parent() {
        post_message(&parent, "*", json!({ "event": "full-screen" }));
    }
}

/// Returns the height of a layout that has one of its own, whatever the window's height.
///
/// The element with `data-fixed-height` is the whole layout. If a part of it stretches to fill the window, that part
/// counts with the height of `.height-ruler`.
fn preferred_height() -> Option<i32> {
    let height = |selector| {
        Some(
            query_selector(selector)?
                .get_bounding_client_rect()
                .height(),
        )
    };
    let stretched = height(".pg-stage, .bench").zip(height(".height-ruler"));
    let excess = stretched.map_or(0.0, |(actual, preferred)| actual - preferred);
    Some((height("[data-fixed-height]")? - excess).round() as i32)
}

fn height_without_scrolling() -> i32 {
    const SCROLL_CONTAINERS: [&str; 6] = [
        ".given",
        ".given-figure",
        ".lesson-text",
        ".playground",
        ".embedded .desk",
        ".embedded .scroller",
    ];
    let scrolled = SCROLL_CONTAINERS.into_iter().filter_map(query_selector);
    let hidden = scrolled.map(|area| area.scroll_height() - area.client_height());
    window_size().1 + hidden.max().unwrap_or_default()
}

pub(super) fn post_message(to: &Window, origin: &str, mut message: Value) {
    message["quorum"] = PROTOCOL_VERSION.into();
    // Can't fail: the input is serialized JSON.
    let message = JSON::parse(&message.to_string()).unwrap_or_default();
    // `file:` pages and sandboxed iframes have an opaque origin, which can't be a target origin.
    let origin = if origin == "null" { "*" } else { origin };
    // Fails only for a window that is gone.
    let _ = to.post_message(&message, origin);
}

fn get_property(data: &JsValue, name: &str) -> Option<JsValue> {
    if !data.is_object() {
        return None;
    }
    let value = Reflect::get(data, &name.into()).ok();
    value.filter(|value| !value.is_undefined())
}

pub(super) fn get_number(data: &JsValue, name: &str) -> Option<f64> {
    get_property(data, name)?.as_f64()
}

pub(super) fn get_string(data: &JsValue, name: &str) -> String {
    let Some(value) = get_property(data, name) else {
        return String::new();
    };
    let to_json = || JSON::stringify(&value).ok().map(String::from);
    value.as_string().or_else(to_json).unwrap_or_default()
}
