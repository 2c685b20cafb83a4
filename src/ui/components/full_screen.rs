//! The *Full screen* button of an embedded playground.

use crate::ui::browser::{
    can_fullscreen, current_url, exit_fullscreen, has_host_page, is_fullscreen, request_fullscreen,
    toggle_host_full_screen,
};
use crate::ui::player::BlockMode;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the button, or a link to a new tab if the host page doesn't allow full screen. Renders nothing outside an iframe.
pub(crate) fn full_screen_button(block: Option<BlockMode>) -> Html {
    if !has_host_page() {
        return Html::default();
    }
    if !can_fullscreen() {
        return html! { <a class="btn ghost full-screen" target="_blank" href={current_url()}>{view_label(tr!("embed.fill"))}</a> };
    }
    let (is_full, toggle): (_, fn()) = match block {
        Some(mode) => (mode == BlockMode::FullScreen, toggle_host_full_screen),
        None if is_fullscreen() => (true, exit_fullscreen),
        None => (false, request_fullscreen),
    };
    let label = if is_full {
        tr!("embed.exit-full-screen")
    } else {
        tr!("embed.fill")
    };
    html! { <button type="button" class="btn ghost full-screen" title={label} onclick={move |_| toggle()}>{view_label(label)}</button> }
}

/// Renders the label and an icon. The style sheet shows one of them.
fn view_label(label: &'static str) -> Html {
    html! {
        <>
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
                <path d="M1 5V1h4M9 1h4v4M13 9v4H9M5 13H1V9" fill="none" stroke="currentColor" stroke-width="1.6" />
            </svg>
            <span>{label}</span>
        </>
    }
}
