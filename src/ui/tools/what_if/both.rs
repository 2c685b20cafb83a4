//! The run and the other one, side by side at the same moment.

use crate::ui::elements::sentence;
use crate::ui::run::Run;
use crate::words::tr;
use yew::prelude::*;

/// `here` and `there`: the stages of the two runs. The other run accepts no input.
pub fn both(here: Html, there: Html, other: &Run) -> Html {
    html! {
        <div class="both" data-testid="both">
            <figure>{here}<figcaption><b>{tr!("what-if.here")}</b></figcaption></figure>
            <figure>
                <div inert=true>{there}</div>
                <figcaption>
                    <b>{tr!("what-if.there")}</b>{": "}{sentence(&other.frame.sentence, &other.frame.names)}
                </figcaption>
            </figure>
        </div>
    }
}
