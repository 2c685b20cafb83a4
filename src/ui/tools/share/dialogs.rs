//! The dialogs about a run that is being opened, or cannot be.

use super::{Message, State};
use crate::timeline::ReplayProgress;
use crate::ui::elements::{Dialog, button};
use crate::ui::run::ask;
use crate::words::tr;
use yew::prelude::*;

/// The dialogs that are needed now, usually none.
pub fn dialogs(state: &State) -> Html {
    let opening = state.progress().map(opening);
    let trouble = state.trouble().map(|why| trouble(why, state));
    // Both always have a place in the list of elements, so that Yew does not confuse them.
    html! { <>{opening.unwrap_or_default()}{trouble.unwrap_or_default()}</> }
}

/// Shown while a long run is being opened.
fn opening(ReplayProgress { done, total }: ReplayProgress) -> Html {
    let title = tr!("recording.opening");
    let progress = tr!("recording.progress", done = done, total = total);
    html! {
        <Dialog label={title} close={ask().reform(|()| Message::Cancel)}>
            <h2>{title}</h2>
            <progress max={total.max(1).to_string()} value={done.to_string()} aria-label={title}></progress>
            <p class="dim">{progress}</p>
            {button("btn", tr!("new.cancel"), Message::Cancel)}
        </Dialog>
    }
}

/// Says why something could not be opened.
fn trouble(why: &str, state: &State) -> Html {
    let title = tr!("recording.trouble");
    html! {
        <Dialog label={title} news="trouble-text" close={ask().reform(|()| Message::Dismiss)}>
            <h2>{title}</h2>
            <p id="trouble-text">{why.to_owned()}</p>
            <p class="dim">{tr!("recording.untouched")}</p>
            <div class="row">
                {button("btn primary", tr!("stage.close"), Message::Dismiss)}
                if state.has_unopened() {
                    {button("btn", tr!("recording.save-kept"), Message::SaveUnopened)}
                }
            </div>
        </Dialog>
    }
}
