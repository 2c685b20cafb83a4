//! The central area of the workbench and of an incident's replay, with the switch between its views.

use super::figures::view_figure_or;
use super::logs::{figure_caption, view_edit_logs_button};
use super::panels::view_stage;
use crate::ui::components::{ViewSwitch, on_click};
use crate::ui::pages::Page;
use crate::ui::player::{Navigation, ViewId};
use crate::ui::tools::{scenarios, stage, what_if};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the workbench's central area. It shows one view of the run, or two runs side by side.
pub(crate) fn view_stage_area(page: &Page) -> Html {
    let shown = page.layout.stage_view;
    html! {
        <div class="stagewrap">
            {ViewSwitch::for_workbench(shown, page.route.info().shows_run).view()}
            if shown == ViewId::SideBySide { {view_compared_stages(page)} } else { {view_figure_or(page, || view_stage(page))} }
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

/// Renders a toggle button that opens `view` (a panel or tab). The button appears pressed if `shown` is set.
pub(crate) fn view_panel_button(view: ViewId, shown: bool, class: &'static str) -> Html {
    html! {
        <button type="button" {class} aria-pressed={shown.to_string()}
            onclick={on_click(Navigation::OpenView(view))}>{tr(view.info().title)}</button>
    }
}
