//! The static parts of `index.html`: the home page around the playground, and the preview that precedes the app.
//! `start/early-press.js` handles their buttons.

use super::address::{go_to, lesson, parameter};
use super::{find, is_framed, mark_root, window};

/// The event that the window gets after a press of a static button: see [`take_press`].
pub const PRESS_EVENT: &str = "quorum-press";

/// The way in which a URL asks for the playground. The first script of `index.html` decides the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum PlaygroundUrl {
    /// With the top bar and the course around it.
    Home,
    /// `?playground`.
    Alone,
}

pub fn playground_url() -> Option<PlaygroundUrl> {
    let location = window().location();
    let (query, fragment) = (location.search().ok()?, location.hash().ok()?);
    if query.is_empty() && ["", "#course"].contains(&&fragment[..]) && !is_framed() {
        return Some(PlaygroundUrl::Home);
    }
    let mut others = ["show", "workbench", "proofs", "incident"].into_iter();
    let asks_for_other = lesson().is_some() || others.any(|name| parameter(name).is_some());
    (parameter("playground").is_some() && !asks_for_other).then_some(PlaygroundUrl::Alone)
}

/// Takes the name of the static button that was pressed last.
pub fn take_press() -> Option<String> {
    let root = find("html")?;
    let name = root.get_attribute("data-pressed")?;
    // Fails only for an invalid name.
    let _ = root.remove_attribute("data-pressed");
    Some(name)
}

/// Has the app handle the button with this name, like a static one.
pub(crate) fn press(name: &str) {
    mark_root("data-pressed", name);
    dispatch(PRESS_EVENT);
}

/// Returns the step of the lesson that the preview shows, from 0, as long as there is a preview.
pub(crate) fn previewed_step() -> Option<usize> {
    find("#preview")?.get_attribute("data-step")?.parse().ok()
}

/// Tells `start/start.js` that the app has drawn what the URL asks for.
pub(crate) fn announce_ready() {
    dispatch("quorum-ready");
}

fn dispatch(kind: &str) {
    if let Ok(event) = web_sys::Event::new(kind) {
        // Fails only for an event that is being dispatched already.
        let _ = window().dispatch_event(&event);
    }
}

/// Removes the static parts, if they are still there, since another page has taken the playground's place.
pub fn leave_home() {
    let Some(root) = find("html[data-playground]") else {
        return;
    };
    let _ = root.remove_attribute("data-playground");
    mark_root("data-opens", "");
    let parts = ["#welcome-bar", "#welcome-page"].into_iter();
    parts.filter_map(find).for_each(|part| part.remove());
    if playground_url() == Some(PlaygroundUrl::Home) {
        go_to("?workbench");
    }
}
