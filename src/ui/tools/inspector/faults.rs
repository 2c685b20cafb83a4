//! The inspector's list of temporary faults in progress and faults scheduled for later.

use crate::ui::components::view_spans;
use crate::ui::player::SharedFrame;
use quorum_view::names;
use quorum_words::{key, tr, tr_with};
use yew::prelude::*;

/// Renders the list of temporary and scheduled faults, or nothing if there are none.
pub(crate) fn view_faults(frame: &SharedFrame) -> Html {
    if frame.faults.is_empty() {
        return Html::default();
    }
    let items = frame.faults.iter().map(|fault| {
        let key = if fault.scheduled { key!("faults.planned") } else { key!("faults.until") };
        let when = tr_with(key, &[("time", &names::format_seconds(fault.at))]);
        html! { <li>{view_spans(&fault.description, &frame.names)}{" "}<span class="faint">{when}</span></li> }
    });
    html! {
        <div class="sect faults">
            <h2>{tr!("faults.running")}</h2>
            <ul class="plain">{for items}</ul>
        </div>
    }
}
