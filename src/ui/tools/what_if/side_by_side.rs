//! The side-by-side view of a what-if comparison: both runs' cluster diagrams at the same moment.

use crate::ui::components::view_spans;
use crate::ui::player::Player;
use quorum_words::tr;
use yew::prelude::*;

/// Renders two cluster diagrams side by side: the original run (`baseline`) and its rerun with changed settings
/// (`variant`). The rerun's diagram ignores user input. `other` is the rerun's `Player`, which supplies its caption.
pub(crate) fn view_side_by_side(baseline: Html, variant: Html, other: &Player) -> Html {
    html! {
        <div class="both" data-testid="both">
            <figure>{baseline}<figcaption><b>{tr!("what-if.here")}</b></figcaption></figure>
            <figure>
                <div inert=true>{variant}</div>
                <figcaption>
                    <b>{tr!("what-if.there")}</b>{": "}{view_spans(&other.frame().status_line, &other.frame().names)}
                </figcaption>
            </figure>
        </div>
    }
}
