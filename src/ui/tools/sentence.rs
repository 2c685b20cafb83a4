//! The one sentence below the stage: what just happened, or what everybody waits for.

use crate::ui::elements::{button, sentence};
use crate::ui::run::{Navigation, Run};
use crate::words::tr;
use yew::prelude::*;

/// `said`: the text for a screen reader. It changes less often than the sentence, or the screen reader would never
/// stop.
pub fn view(run: &Run, said: &AttrValue) -> Html {
    let modified = &run.side_frame.vitals.modified;
    html! {
        <div class="say">
            if !modified.is_empty() {
                <p class="modified" data-testid="modified">
                    {tr!("vital.modified-note", rules = modified.join(", "))}
                </p>
            }
            <p class="sentence" data-testid="sentence">{sentence(&run.side_frame.sentence, &run.side_frame.names)}</p>
            if run.incident.is_none() {
                {button("btn ghost say-why", tr!("why.page.ask"), Navigation::Why(None))}
            }
            <p class="visually-hidden" aria-live="polite">{said}</p>
        </div>
    }
}
