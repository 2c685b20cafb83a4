//! An RAII wrapper for DOM event listeners.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Event, EventTarget};

/// An event listener that is removed when this value is dropped.
pub(crate) struct Listener {
    target: EventTarget,
    event_type: &'static str,
    callback: Closure<dyn FnMut(Event)>,
}

impl Listener {
    /// Adds `callback` to `target` as a listener for the event type `kind`. Events are cast to `E` unchecked.
    pub(crate) fn new<E: JsCast>(
        target: &EventTarget,
        kind: &'static str,
        mut callback: impl FnMut(E) + 'static,
    ) -> Listener {
        let callback = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            callback(event.unchecked_into());
        });
        // Cannot fail: every `EventTarget` has this method.
        let _ = target.add_event_listener_with_callback(kind, callback.as_ref().unchecked_ref());
        Listener {
            target: target.clone(),
            event_type: kind,
            callback,
        }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let (target, callback) = (&self.target, self.callback.as_ref().unchecked_ref());
        let _ = target.remove_event_listener_with_callback(self.event_type, callback);
    }
}
