//! Messages between a framed page and the page that embeds it. `docs/embedding.md` describes them.

use super::{Listener, is_in_iframe, query_selector, window, window_size};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::js_sys::{JSON, Reflect};
use web_sys::{MessageEvent, Window};

/// The version of the messages.
const PROTOCOL_VERSION: f64 = 1.0;

/// A request of the embedding page.
#[derive(Clone, PartialEq, Debug)]
pub struct HostCall {
    /// The number that the answer has to repeat.
    pub id: f64,
    pub method: String,
    /// A string, or other values as JSON; empty if there is no argument.
    pub argument: String,
}

/// The connection to the embedding page.
pub struct HostPage {
    parent: Window,
    /// The origin of the embedding page, known since its first request.
    origin: Rc<RefCell<Option<String>>>,
    /// The height in CSS pixels that was sent last.
    sent_height: i32,
    _listener: Listener,
}

impl HostPage {
    /// Listens to the embedding page; `None` if there is none. `allowed`: the one origin whose requests are answered.
    pub fn new(allowed: Option<String>, on_call: impl Fn(HostCall) + 'static) -> Option<HostPage> {
        let parent = window()
            .parent()
            .ok()
            .flatten()
            .filter(|_| is_in_iframe())?;
        let origin = Rc::new(RefCell::new(None::<String>));
        let (known, host) = (origin.clone(), parent.clone());
        let listener = Listener::new(&window(), "message", move |event: MessageEvent| {
            let from_host = event
                .source()
                .is_some_and(|source| JsValue::from(source) == JsValue::from(host.clone()));
            let data = event.data();
            let Some(version) = get_number(&data, "quorum").filter(|_| from_host) else {
                return;
            };
            let (id, from) = (get_number(&data, "id").unwrap_or_default(), event.origin());
            let expected = allowed.clone().or_else(|| known.borrow().clone());
            let refused = match expected.filter(|expected| *expected != from) {
                Some(expected) => Some(format!(
                    "this iframe listens to {expected}, not to {from}: check its host parameter"
                )),
                None if version == PROTOCOL_VERSION => None,
                None => Some(
                    "this iframe uses another version of the message protocol: see docs/embedding.md"
                        .to_owned(),
                ),
            };
            if let Some(error) = refused {
                return post_message(&host, &from, json!({ "id": id, "error": error }));
            }
            *known.borrow_mut() = Some(from);
            on_call(HostCall {
                id,
                method: get_string(&data, "method"),
                argument: get_string(&data, "argument"),
            });
        });
        // Any origin may receive this message, since it says only that the program is ready.
        post_message(&parent, "*", json!({ "event": "ready" }));
        Some(HostPage {
            parent,
            origin,
            sent_height: 0,
            _listener: listener,
        })
    }

    /// Whether the embedding page has ever sent a request.
    pub fn is_connected(&self) -> bool {
        self.origin.borrow().is_some()
    }

    pub fn respond(&self, id: f64, answer: Result<Value, String>) {
        self.post(match answer {
            Ok(value) => json!({ "id": id, "answer": value }),
            Err(error) => json!({ "id": id, "error": error }),
        });
    }

    /// Sends an event, if the embedding page has ever sent a request. `details`: an object, or nothing.
    pub fn send_event(&self, event: &str, mut details: Value) {
        details["event"] = event.into();
        self.post(details);
    }

    /// Sends the height that the frame needs to show everything without scrolling, if that has changed.
    pub fn send_height(&mut self) {
        const SCROLL_CONTAINERS: [&str; 4] = [
            ".lesson-text",
            ".playground",
            ".embedded .desk",
            ".embedded .scroller",
        ];
        let scrolled = SCROLL_CONTAINERS.into_iter().filter_map(query_selector);
        let hidden = scrolled.map(|area| area.scroll_height() - area.client_height());
        let hidden: i32 = hidden.max().unwrap_or_default();
        let height = window_size().1 + hidden;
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

fn post_message(to: &Window, origin: &str, mut message: Value) {
    message["quorum"] = PROTOCOL_VERSION.into();
    // What was written as JSON can be read.
    let message = JSON::parse(&message.to_string()).unwrap_or_default();
    // Files and frames in a sandbox have no origin that a message could be sent to.
    let origin = if origin == "null" { "*" } else { origin };
    // Fails only for a window that is gone.
    let _ = to.post_message(&message, origin);
}

fn get_property(data: &JsValue, name: &str) -> Option<JsValue> {
    let value = data
        .is_object()
        .then(|| Reflect::get(data, &name.into()).ok())?;
    value.filter(|value| !value.is_undefined())
}

fn get_number(data: &JsValue, name: &str) -> Option<f64> {
    get_property(data, name)?.as_f64()
}

fn get_string(data: &JsValue, name: &str) -> String {
    let Some(value) = get_property(data, name) else {
        return String::new();
    };
    let written = || JSON::stringify(&value).ok().map(String::from);
    value.as_string().or_else(written).unwrap_or_default()
}
