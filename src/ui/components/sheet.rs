//! The head of a tool that becomes a sheet where there is little room; the style shows its button only there.

use super::on_click;
use crate::ui::player::Dispatch;
use crate::words::tr;
use yew::prelude::*;

/// The head: a title, more beside it, and a button that closes the sheet.
pub fn sheet_header<R: Dispatch + Clone>(title: &'static str, extra: Html, close: R) -> Html {
    html! {
        <div class="sheet-head">
            <h2>{title}</h2>
            {extra}
            <button type="button" class="btn ghost icon sheet-close" aria-label={tr!("stage.close")}
                onclick={on_click(close)}>{"×"}</button>
        </div>
    }
}
