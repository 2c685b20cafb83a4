//! The run and the other one, side by side at the same moment.

use crate::ui::components::view_spans;
use crate::ui::player::Player;
use crate::words::tr;
use yew::prelude::*;

/// `baseline` and `variant`: the stages of the two runs. The other run accepts no input.
pub fn view_side_by_side(baseline: Html, variant: Html, other: &Player) -> Html {
    html! {
        <div class="both" data-testid="both">
            <figure>{baseline}<figcaption><b>{tr!("what-if.here")}</b></figcaption></figure>
            <figure>
                <div inert=true>{variant}</div>
                <figcaption>
                    <b>{tr!("what-if.there")}</b>{": "}{view_spans(&other.frame.sentence, &other.frame.names)}
                </figcaption>
            </figure>
        </div>
    }
}
