//! The help dialog: keyboard shortcuts and the legend.

use crate::ui::browser::{load_local, save_local, static_pages_url};
use crate::ui::components::{Dialog, close_button, icon_button, view_legend};
use crate::ui::player::{Navigation, ViewId, dispatcher};
use quorum_lesson_view::glossary_url;
use quorum_words::{Key, tr};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use yew::prelude::*;

/// A row of the shortcut list: related keyboard keys, and the message catalogue key of their description.
pub(crate) type Shortcut = (Vec<&'static str>, Key);

const SEARCH_KEYS: [&str; 2] = ["ctrl K", "⌘ K"];
const SHORTCUTS_KEY: &str = "quorum.shortcuts";
/// The preference for this visit, in case the browser blocks local storage.
static HAS_SHORTCUTS: AtomicBool = AtomicBool::new(true);

/// Returns whether letters, digits, punctuation and Space act as shortcuts. WCAG 2.1.4 requires a way to turn them off.
pub(crate) fn has_single_key_shortcuts() -> bool {
    load_local(SHORTCUTS_KEY).map_or(HAS_SHORTCUTS.load(Relaxed), |value| value != "off")
}

fn on_shortcuts_change(event: Event) {
    let checkbox: web_sys::HtmlInputElement = event.target_unchecked_into();
    HAS_SHORTCUTS.store(checkbox.checked(), Relaxed);
    save_local(SHORTCUTS_KEY, if checkbox.checked() { "on" } else { "off" });
}

/// Renders the button that opens the help dialog. Every route that has shortcuts needs it.
pub(crate) fn view_button() -> Html {
    let toggle = Navigation::ToggleView(ViewId::Help);
    // A lesson's prerendered preview has no ids, so the style sheet needs a class.
    html! { <span class="help-button">{icon_button("help", tr!("top.keys"), html! { "?" }, toggle)}</span> }
}

/// Renders the help dialog. `can_act` adds a hint about changing the cluster with the mouse, and `has_kubernetes` adds
/// the Kubernetes symbols to the legend.
pub(crate) fn view_dialog(keys: &[Shortcut], can_act: bool, has_kubernetes: bool) -> Html {
    let (title, close) = (tr!("top.keys"), Navigation::CloseView(ViewId::Help));
    let rows = keys.iter().map(|(keys, label)| {
        let keys = keys.iter().map(|key| html! { <kbd>{*key}</kbd> });
        html! { <div><dt>{for keys}</dt><dd>{tr(*label)}</dd></div> }
    });
    html! {
        <Dialog class="help" label={title} on_close={dispatcher().reform(move |()| close)}>
            <div class="row between">
                <h2>{title}</h2>
                {close_button("close-help", close)}
            </div>
            <label><input type="checkbox" checked={has_single_key_shortcuts()} onchange={on_shortcuts_change} />{" "}{tr!("key.single")}</label>
            <p class="dim if-framed">{tr!("key.embedded")}</p>
            <dl>
                {for rows}
                // `start/search/` handles this key.
                <div class="search-key"><dt><kbd>{SEARCH_KEYS[0]}</kbd><kbd>{SEARCH_KEYS[1]}</kbd></dt><dd>{tr!("key.search")}</dd></div>
            </dl>
            if can_act { <p class="dim">{tr!("key.pointer")}</p> }
            <h2>{tr!("marks.title")}</h2>
            {view_legend(has_kubernetes)}
            if let Some(site) = static_pages_url() {
                <p><a href={site + &glossary_url()} target="_blank">{tr!("glossary.all")}</a></p>
            }
        </Dialog>
    }
}
