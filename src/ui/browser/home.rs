//! The static parts of `index.html`: the home page around the playground, and the preview that precedes the app.
//! `start/early-press.js` handles their buttons.

use super::url::{linked_lesson, push_query, query_param};
use super::{is_in_iframe, query_selector, set_root_attribute, window};

/// The event that the window gets after a press of a static button: see [`take_static_click`].
pub const STATIC_CLICK_EVENT: &str = "quorum-press";

/// The way in which a URL asks for the playground. The first script of `index.html` decides the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum PlaygroundUrl {
    /// With the top bar and the course around it.
    Home,
    /// `?playground`.
    Standalone,
}

pub fn playground_url() -> Option<PlaygroundUrl> {
    let location = window().location();
    let (query, fragment) = (location.search().ok()?, location.hash().ok()?);
    if query.is_empty() && ["", "#course"].contains(&&fragment[..]) && !is_in_iframe() {
        return Some(PlaygroundUrl::Home);
    }
    let mut others = ["show", "workbench", "proofs", "incident"].into_iter();
    let asks_for_other =
        linked_lesson().is_some() || others.any(|name| query_param(name).is_some());
    (query_param("playground").is_some() && !asks_for_other).then_some(PlaygroundUrl::Standalone)
}

/// Takes the name of the static button that was pressed last.
pub fn take_static_click() -> Option<String> {
    let root = query_selector("html")?;
    let name = root.get_attribute("data-pressed")?;
    // Fails only for an invalid name.
    let _ = root.remove_attribute("data-pressed");
    Some(name)
}

/// Has the app handle the button with this name, like a static one.
pub(crate) fn emit_static_click(name: &str) {
    set_root_attribute("data-pressed", name);
    dispatch_event(STATIC_CLICK_EVENT);
}

/// Returns the step of the lesson that the preview shows, from 0, as long as there is a preview.
pub(crate) fn previewed_step() -> Option<usize> {
    query_selector("#preview")?
        .get_attribute("data-step")?
        .parse()
        .ok()
}

/// Tells `start/start.js` that the app has drawn what the URL asks for.
pub(crate) fn announce_ready() {
    dispatch_event("quorum-ready");
}

fn dispatch_event(kind: &str) {
    if let Ok(event) = web_sys::Event::new(kind) {
        // Fails only for an event that is being dispatched already.
        let _ = window().dispatch_event(&event);
    }
}

/// Removes the static parts, if they are still there, since another page has taken the playground's place.
pub fn remove_static_home() {
    let Some(root) = query_selector("html[data-playground]") else {
        return;
    };
    let _ = root.remove_attribute("data-playground");
    set_root_attribute("data-opens", "");
    let parts = ["#welcome-bar", "#welcome-page"].into_iter();
    parts
        .filter_map(query_selector)
        .for_each(|part| part.remove());
    if playground_url() == Some(PlaygroundUrl::Home) {
        push_query("?workbench");
    }
}
