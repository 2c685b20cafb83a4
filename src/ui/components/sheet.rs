//! The header of a UI panel. It has a close button on small screens, where the panel covers the cluster diagram.

use super::on_click;
use crate::ui::player::Dispatch;
use quorum_words::tr;
use yew::prelude::*;

/// Renders a panel's title, `extra` content, and a close button that CSS shows only while the panel is an overlay
/// sheet.
pub(crate) fn sheet_header<R: Dispatch + Clone>(
    title: &'static str,
    extra: Html,
    close: R,
) -> Html {
    html! {
        <div class="sheet-head">
            <h2>{title}</h2>
            {extra}
            <button type="button" class="btn ghost icon sheet-close" aria-label={tr!("stage.close")}
                onclick={on_click(close)}>{"×"}</button>
        </div>
    }
}
