//! The host's side of the `postMessage` protocol, for a page of the app that embeds the app.

use super::host::{get_number, get_string, post_message};
use super::{Listener, window};
use serde_json::json;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::js_sys::Reflect;
use web_sys::{Element, Event, MessageEvent, Window};

/// A connection to the app in an iframe. It ends when this value is dropped.
pub(crate) struct GuestFrame {
    window: Window,
    _listeners: [Listener; 3],
}

impl GuestFrame {
    /// Connects to `iframe` whenever its app is ready, and reports each height that it asks for.
    pub(crate) fn new(iframe: &Element, on_height: impl Fn(u32) + 'static) -> Option<GuestFrame> {
        let content = Reflect::get(iframe, &"contentWindow".into()).ok()?;
        let guest: Window = (!content.is_null()).then(|| content.unchecked_into())?;
        let target = guest.clone();
        let listener = Listener::new(&window(), "message", move |event: MessageEvent| {
            if event.source().map(JsValue::from).as_ref() != Some(target.as_ref()) {
                return;
            }
            let data = event.data();
            match (&get_string(&data, "event")[..], get_number(&data, "height")) {
                ("ready", _) => post_message(&target, "*", json!({ "method": "connect" })),
                ("height", Some(height)) => on_height(height as u32),
                _ => {}
            }
        });
        // A file that is dropped on the iframe is meant for this page. There are no pointer events during a drag.
        let on = |event, is_dragging| {
            let iframe = iframe.clone();
            Listener::new(&window(), event, move |_: Event| {
                let _ = iframe.toggle_attribute_with_force("inert", is_dragging);
            })
        };
        Some(GuestFrame {
            window: guest,
            _listeners: [listener, on("dragenter", true), on("pointermove", false)],
        })
    }

    /// Asks the app to show the end of a scenario's step.
    pub(crate) fn show_step(&self, number: usize) {
        post_message(
            &self.window,
            "*",
            json!({ "method": "step", "argument": number.to_string() }),
        );
    }

    /// Navigates the iframe without adding to the tab's history.
    pub(crate) fn replace_url(&self, url: &str) {
        // Fails only for an invalid URL.
        let _ = self.window.location().replace(url);
    }
}
