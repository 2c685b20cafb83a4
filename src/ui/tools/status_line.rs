//! The one sentence below the stage: what just happened, or what everybody waits for.

use crate::ui::components::{button, view_spans};
use crate::ui::player::{Navigation, Player};
use crate::words::tr;
use yew::prelude::*;

/// `announcement`: the text for a screen reader. It changes less often than the sentence, or the screen reader would never
/// stop.
pub fn view(player: &Player, announcement: &AttrValue) -> Html {
    let modified = &player.panel_frame.vitals.modified;
    html! {
        <div class="say">
            if !modified.is_empty() {
                <p class="modified" data-testid="modified">
                    {tr!("vital.modified-note", rules = modified.join(", "))}
                </p>
            }
            <p class="sentence" data-testid="sentence">{view_spans(&player.panel_frame.sentence, &player.panel_frame.names)}</p>
            if player.incident.is_none() {
                {button("btn ghost say-why", tr!("why.page.ask"), Navigation::Explain(None))}
            }
            <p class="visually-hidden" aria-live="polite">{announcement}</p>
        </div>
    }
}
