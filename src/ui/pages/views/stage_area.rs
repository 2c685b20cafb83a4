//! The central area of the workbench and of an incident's replay, with the switch between its views.

use super::logs::{figure_caption, view_edit_logs_button, view_logs_or};
use super::panels::view_stage;
use crate::ui::components::on_click;
use crate::ui::pages::Page;
use crate::ui::player::{Navigation, ViewId};
use crate::ui::tools::{scenarios, sequence, stage, what_if};
use crate::words::tr;
use yew::prelude::*;

/// Renders the workbench's central area. It shows the ring, the logs, the sequence diagram or two runs side by side.
pub fn view_stage_area(page: &Page) -> Html {
    let shown = page.layout.stage_view;
    html! {
        <div class="stagewrap">
            // Server logs don't reveal the Raft logs.
            {view_stage_switch(shown, page.route.info().shows_run)}
            {match shown {
                ViewId::Sequence => sequence::view(&page.tools.sequence, &page.player),
                ViewId::SideBySide => view_compared_stages(page),
                _ => view_logs_or(page, || view_stage(page)),
            }}
            if page.shows_logs_view() {
                <p class="logs-caption">{logs_caption(page)}</p>
                {view_edit_logs_button()}
                {scenarios::view_panel_buttons(&page.tools.scenarios)}
            }
            if shown == ViewId::Stage {
                <button type="button" class="btn ghost ask-marks"
                    onclick={on_click(Navigation::ToggleView(ViewId::Help))}>{tr!("marks.title")}</button>
            }
        </div>
    }
}

/// Returns the text above the *Logs* view: the run's caption unless the sidebar shows it, or else the preset.
fn logs_caption(page: &Page) -> Option<&str> {
    let caption = page
        .tools
        .scenarios
        .current_caption()
        .or_else(|| figure_caption(page))
        .filter(|_| !page.layout.is_open(ViewId::Scenarios));
    caption.or(page.tools.log_editor.caption.as_deref()).or(page
        .player
        .session
        .world()
        .uses_paper_preset()
        .then(|| tr!("preset.basic-raft")))
}

/// Renders two cluster diagrams side by side: the current simulation run, and a rerun with different settings.
fn view_compared_stages(page: &Page) -> Html {
    let current = view_stage(page);
    let Some(other) = page.tools.what_if.variant_player() else {
        return current;
    };
    let variant = stage::view_variant(other, &page.player.policy);
    what_if::view_side_by_side(current, variant, other)
}

/// Renders the buttons that choose between the ring, the logs and the sequence diagram.
pub fn view_stage_switch(shown: ViewId, has_logs: bool) -> Html {
    let views = [ViewId::Stage, ViewId::Logs, ViewId::Sequence]
        .into_iter()
        .filter(|view| *view != ViewId::Logs || has_logs);
    let buttons = views.map(|view| view_panel_button(view, view == shown, "btn"));
    html! { <div class="switch" role="group" aria-label={tr!("sequence.views")}>{for buttons}</div> }
}

/// Renders a toggle button that opens `view` (a panel or tab). The button appears pressed if `shown` is set.
pub fn view_panel_button(view: ViewId, shown: bool, class: &'static str) -> Html {
    html! {
        <button type="button" {class} aria-pressed={shown.to_string()}
            onclick={on_click(Navigation::OpenView(view))}>{tr(view.info().title)}</button>
    }
}
