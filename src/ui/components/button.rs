//! Buttons that dispatch a message when clicked: text, icon, tab and segment.

use crate::ui::player::{Dispatch, Navigation, PlayerMessage, ViewId, dispatcher};
use quorum_words::{Key, tr};
use yew::prelude::*;

/// Returns a click handler that dispatches `request`.
pub(crate) fn on_click<R: Dispatch + Clone>(request: R) -> Callback<MouseEvent> {
    Callback::from(move |_| dispatcher().emit(request.clone()))
}

/// Returns a `keydown` handler that dispatches `request` for Enter and, if `takes_space`, for Space.
pub(crate) fn on_activation_key<R: Dispatch + Copy>(
    request: R,
    takes_space: bool,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" || takes_space && event.key() == " " {
            event.prevent_default();
            dispatcher().emit(request);
        }
    })
}

pub(crate) fn button<R: Dispatch + Clone>(
    class: &'static str,
    text: impl Into<AttrValue>,
    request: R,
) -> Html {
    html! { <button type="button" {class} onclick={on_click(request)}>{text.into()}</button> }
}

/// Renders one button of a segmented control (a row of mutually exclusive choices).
pub(crate) fn segment_button<R: Dispatch + Clone>(
    text: impl Into<AttrValue>,
    is_selected: bool,
    request: R,
) -> Html {
    html! {
        <button type="button" aria-pressed={is_selected.to_string()} onclick={on_click(request)}>{text.into()}</button>
    }
}

/// Renders a tab that opens the UI panel `view`.
pub(crate) fn tab_button(view: ViewId, is_open: bool, name: impl Into<AttrValue>) -> Html {
    html! {
        <button type="button" id={view.info().tab_id} class="tab" role="tab" aria-selected={is_open.to_string()}
            onclick={on_click(Navigation::OpenView(view))}>{name.into()}</button>
    }
}

/// Renders an icon-only button. `name` is its tooltip and accessible name.
pub(crate) fn icon_button<R: Dispatch + Clone>(
    id: &'static str,
    name: &'static str,
    icon: Html,
    request: R,
) -> Html {
    html! {
        <button type="button" {id} class="btn ghost icon" aria-label={name} title={name}
            onclick={on_click(request)}>{icon}</button>
    }
}

pub(crate) fn close_button<R: Dispatch + Clone>(id: &'static str, request: R) -> Html {
    icon_button(id, tr!("stage.close"), html! { "×" }, request)
}

/// Renders a button whose icon is the 14×14 SVG `path`. `name` is its tooltip and accessible name.
pub(crate) fn svg_icon_button<R: Dispatch + Clone>(
    class: &'static str,
    name: Key,
    path: &'static str,
    request: R,
) -> Html {
    let name = tr(name);
    html! {
        <button type="button" {class} onclick={on_click(request)} aria-label={name} title={name}>
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d={path} fill="currentColor" /></svg>
        </button>
    }
}

/// Renders a *Play* button styled as a link, for use beside an etcd request that can't complete while paused.
pub(crate) fn resume_button() -> Html {
    button("why-more", tr!("play.play"), PlayerMessage::Play)
}
