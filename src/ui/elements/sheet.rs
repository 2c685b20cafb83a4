//! The head of a tool that becomes a sheet where there is little room; the style shows its button only there.

use super::click;
use crate::ui::run::Request;
use crate::words::tr;
use yew::prelude::*;

/// The head: a title, more beside it, and a button that closes the sheet.
pub fn sheet_head<R: Request + Clone>(title: &'static str, more: Html, close: R) -> Html {
    html! {
        <div class="sheet-head">
            <h2>{title}</h2>
            {more}
            <button type="button" class="btn ghost icon sheet-close" aria-label={tr!("stage.close")}
                onclick={click(close)}>{"×"}</button>
        </div>
    }
}
