//! The status line below the stage (cluster diagram): what just happened, or what the cluster is waiting for.

use crate::ui::components::{button, view_spans};
use crate::ui::player::{Navigation, Player, WhyPlacement};
use quorum_view::narrator::Outlook;
use quorum_words::tr;
use yew::prelude::*;

/// Renders the status line. `announcement` is the screen reader's text, which changes less often so that speech can
/// keep up.
pub(crate) fn view(player: &Player, announcement: &AttrValue) -> Html {
    let notice = player
        .has_no_next_status_line()
        .then(|| Outlook::Unknown.text());
    html! {
        <div class="say">
            {view_modified_rules(player)}
            <p class="sentence" data-testid="sentence">
                if let Some(notice) = notice { {notice} } else { {view_spans(&player.frame().status_line, &player.frame().names)} }
            </p>
            if player.policy.why != WhyPlacement::None && player.narration().has_answer && notice.is_none() {
                {button("btn ghost say-why", tr!("why.page.ask"), Navigation::ExplainStatusLine)}
            }
            <p class="visually-hidden" aria-live="polite">{notice.map_or_else(|| announcement.clone(), AttrValue::from)}</p>
        </div>
    }
}

/// Renders a warning that names the Raft rules that the run has turned off, if any.
pub(crate) fn view_modified_rules(player: &Player) -> Html {
    let modified = &player.side_panel_frame().health.disabled_rules;
    html! {
        if !modified.is_empty() {
            <p class="modified" data-testid="modified">{tr!("vital.modified-note", rules = modified.join(", "))}</p>
        }
    }
}
