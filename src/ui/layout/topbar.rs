//! View functions for the top bar's parts that several routes share: the logo, the switch between a lesson and the full
//! simulator, and the theme and language buttons.

use super::Message;
use crate::ui::browser::{base_url, with_view_transition};
use crate::ui::components::on_click;
use crate::ui::player::dispatcher;
use crate::words::{Language, language, tr};
use yew::prelude::*;

/// Renders the top bar for routes that show no simulation.
pub fn view_plain_topbar(dark: bool) -> Html {
    html! {
        <header class="topbar">
            {view_brand()}
            <span class="spacer"></span>
            {view_language_button()}
            {view_theme_button(dark)}
        </header>
    }
}

/// Renders the logo and product name as a link to the home page.
pub fn view_brand() -> Html {
    html! { <a class="brand" href={base_url()}>{view_logo()}{tr!("top.brand")}</a> }
}

/// Renders the switch between showing a lesson on its own and inside the full simulator. `lesson_only` is the current
/// choice.
pub fn view_lesson_workbench_toggle(lesson_only: bool) -> Html {
    let choice = |value: bool, name: &'static str| {
        let onclick = move |_: MouseEvent| {
            with_view_transition(move || dispatcher().emit(Message::SetLessonOnly(value)))
        };
        html! {
            <button type="button" aria-pressed={(value == lesson_only).to_string()} data-press={format!("show-lesson:{value}")} {onclick}>{name}</button>
        }
    };
    html! {
        <div class="segments faces" role="group" aria-label={tr!("lesson.faces")}>
            {choice(true, tr!("lesson.face"))}{choice(false, tr!("lesson.workbench"))}
        </div>
    }
}

pub fn view_theme_button(dark: bool) -> Html {
    let name = if dark {
        tr!("top.to-light")
    } else {
        tr!("top.to-dark")
    };
    html! {
        <button type="button" id="theme" class="btn ghost icon" aria-label={name} title={name} data-press="theme"
            onclick={on_click(Message::ToggleTheme)}>{view_theme_icon()}</button>
    }
}

pub(crate) fn view_theme_icon() -> Html {
    html! {
        <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
            <circle cx="8" cy="8" r="6" fill="none" stroke="currentColor" stroke-width="1.5" />
            <path d="M8 2a6 6 0 0 1 0 12z" fill="currentColor" />
        </svg>
    }
}

/// Renders the button that switches to the next UI language, labelled with that language's code.
pub fn view_language_button() -> Html {
    let all = Language::ALL;
    let index = all.iter().position(|other| *other == language());
    let next = all[index.map_or(0, |index| (index + 1) % all.len())];
    let subtag = next.tag().split('-').next();
    let code = subtag.unwrap_or_default().to_ascii_uppercase();
    html! {
        <button type="button" id="language" class="btn ghost icon" lang={next.tag()} data-press={format!("speak:{}", next.tag())}
            aria-label={format!("{code}: {}", next.name())} title={next.name()}
            onclick={on_click(Message::SetLanguage(next))}>{code}</button>
    }
}

pub(crate) fn view_logo() -> Html {
    html! {
        <svg width="22" height="22" viewBox="0 0 22 22" aria-hidden="true">
            <circle cx="11" cy="11" r="9" fill="none" stroke="var(--ink)" stroke-width="2" />
            <path d="M11 2a9 9 0 0 1 7.8 13.5L11 11z" fill="var(--t3)" />
            <path d="M18.8 15.5A9 9 0 0 1 3.2 15.5L11 11z" fill="var(--t1)" />
        </svg>
    }
}
