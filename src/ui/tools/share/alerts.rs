//! The progress and error dialogs for opening a saved simulation run, and for other actions that fail.

use super::{Message, State};
use crate::ui::components::{Dialog, button};
use crate::ui::player::dispatcher;
use quorum_timeline::ReplayProgress;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the progress dialog while a run is opening, and the error dialog if opening failed.
pub(crate) fn view_dialogs(state: &State) -> Html {
    let opening = state.replay_progress().map(view_progress_dialog);
    let error = state.error().map(|text| view_error_dialog(text, state));
    let failure = state.failure.as_deref().map(view_failure_dialog);
    // All slots are always rendered, so that Yew doesn't reuse one dialog for another.
    html! { <>{opening.unwrap_or_default()}{error.unwrap_or_default()}{failure.unwrap_or_default()}</> }
}

/// Renders the progress bar shown while a long simulation run is replayed.
fn view_progress_dialog(ReplayProgress { done, total }: ReplayProgress) -> Html {
    let title = tr!("recording.opening");
    let progress = tr!("recording.progress", done = done, total = total);
    html! {
        <Dialog label={title} on_close={dispatcher().reform(|()| Message::CancelOpening)}>
            <h2>{title}</h2>
            <progress max={total.max(1).to_string()} value={done.to_string()} aria-label={title}></progress>
            <p class="dim">{progress}</p>
            {button("btn", tr!("new.cancel"), Message::CancelOpening)}
        </Dialog>
    }
}

/// Renders the dialog that explains why a link, file or stored run could not be opened.
fn view_error_dialog(text: &str, state: &State) -> Html {
    let title = tr!("recording.trouble");
    html! {
        <Dialog label={title} alert_message_id="trouble-text" on_close={dispatcher().reform(|()| Message::DismissError)}>
            <h2>{title}</h2>
            <p id="trouble-text">{text.to_owned()}</p>
            <p class="dim">{tr!("recording.untouched")}</p>
            <div class="row">
                {button("btn primary", tr!("stage.close"), Message::DismissError)}
                if state.has_failed_run() {
                    {button("btn", tr!("recording.save-kept"), Message::SaveFailedRun)}
                }
            </div>
        </Dialog>
    }
}

fn view_failure_dialog(reason: &str) -> Html {
    let title = tr!("share.failed");
    html! {
        <Dialog label={title} alert_message_id="failure-text" on_close={dispatcher().reform(|()| Message::DismissError)}>
            <h2>{title}</h2>
            <p id="failure-text">{reason.to_owned()}</p>
            <div class="row">{button("btn primary", tr!("stage.close"), Message::DismissError)}</div>
        </Dialog>
    }
}
