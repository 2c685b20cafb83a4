//! The playground's status line, which narrates events below the stage (cluster diagram).

use crate::ui::components::{LegendButton, button, status_color_class, view_markup};
use crate::ui::player::{Navigation, Player, ViewId};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the status line. `announcement` is the screen reader's text, which changes less often.
pub(crate) fn view_status_line(player: &Player, announcement: &AttrValue) -> Html {
    let error = player
        .error_for_view(ViewId::Stage)
        .or_else(|| player.error_for_view(ViewId::Write));
    let status = error.is_none().then_some(player.narration());
    html! {
        <div class="pg-status">
            <p>
                <span role="alert" class="pg-error">{error}</span>
                <span data-testid="status" data-tone={status.map(|s| status_color_class(s.tone))}>{status.map(|s| view_markup(&s.text, &player.frame().names))}</span>
                {" "}
                if status.is_some_and(|s| s.has_answer) { {button("say-why pg-why", tr!("why.page.ask"), Navigation::ExplainStatusLine)} }
            </p>
            <LegendButton />
            <div class="visually-hidden" role="status">{announcement}</div>
        </div>
    }
}
