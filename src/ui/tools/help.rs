//! The help dialog: keyboard shortcuts and the legend.

use crate::ui::browser::static_pages_url;
use crate::ui::components::{Dialog, close_button, view_legend};
use crate::ui::player::{Navigation, ViewId, dispatcher};
use crate::view::lesson::glossary_url;
use crate::words::{Key, tr};
use yew::prelude::*;

/// A row of the shortcut list: related keyboard keys, and the message catalogue key of their description.
pub type Shortcut = (Vec<&'static str>, Key);

/// Renders the help dialog. `can_act` adds a hint about changing the cluster with the mouse, and `has_kubernetes` adds
/// the Kubernetes symbols to the legend.
pub fn view_dialog(keys: &[Shortcut], can_act: bool, has_kubernetes: bool) -> Html {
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
            <dl>{for rows}</dl>
            if can_act { <p class="dim">{tr!("key.pointer")}</p> }
            <h2>{tr!("marks.title")}</h2>
            {view_legend(has_kubernetes)}
            if let Some(site) = static_pages_url() {
                <p><a href={site + &glossary_url()} target="_blank">{tr!("glossary.all")}</a></p>
            }
        </Dialog>
    }
}
