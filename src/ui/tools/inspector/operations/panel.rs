//! Renders the inspector's operations tab: the chart, its legend, and the details of the selected operation.

use super::{Message, State};
use crate::ui::components::chart::{Chart, ChartConfig, ChartProps};
use crate::ui::components::{button, name_value_row, on_click, on_input};
use crate::ui::player::{Navigation, ViewId, dispatcher};
use quorum_sim::SimTime;
use quorum_view::inspector::operations::OperationDetails;
use quorum_view::inspector::why::Topic;
use quorum_view::names;
use quorum_view::sequence::{Diagram, Selectable, ShapeStyle};
use quorum_words::{key, tr};
use yew::prelude::*;

static CHART_CONFIG: ChartConfig = ChartConfig {
    class: "sequence clients",
    test_id: "clients",
    id_prefix: "cl",
    aria_label: key!("clients.plot"),
    omitted_notice_key: key!("clients.left-out"),
    can_export: false,
};

pub(crate) fn view_panel(state: &State) -> Html {
    let oninput = on_input(Message::SetPrefix);
    let diagram = state.diagram.as_deref();
    let empty =
        diagram.is_some_and(|diagram| diagram.lanes.iter().all(|lane| lane.address.is_some()));
    let chart = ChartProps {
        config: &CHART_CONFIG,
        diagram: state.diagram.clone(),
        viewport: state.viewport.clone(),
        playhead_at_render: state.drawn_at,
        selected: state.selected.map(Selectable::Operation),
        shows_zoom_to_fit: !state.auto_zooms_to_fit,
        on_gesture: dispatcher().reform(Message::ChartGesture),
        lane_focuses_commands: true,
        tools: Html::default(),
    };
    html! {
        <div class="clients-tab">
            <input id="clients-prefix" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={tr!("clients.prefix")} placeholder={tr!("keys.prefix")}
                value={state.prefix.clone()} {oninput} />
            <Chart ..chart />
            if empty {
                <div class="clients-empty">
                    <p class="faint">{empty_state_text(state)}</p>
                    if state.auto_zooms_to_fit && state.prefix.is_empty() {
                        {button("btn", tr!("clients.start-load"), super::super::Message::SelectUnusedClient)}
                    }
                </div>
            }
            {view_legend(diagram)}
            if let Some(page) = &state.details { {view_details(page)} }
        </div>
    }
}

/// Returns the message that explains why the operations chart is empty.
fn empty_state_text(state: &State) -> &'static str {
    match (state.auto_zooms_to_fit, state.prefix.is_empty()) {
        (true, true) => tr!("clients.empty"),
        (true, false) => tr!("clients.empty-prefix"),
        (false, _) => tr!("clients.elsewhere"),
    }
}

/// Renders the operations chart's legend, which lists only the symbols that the chart currently contains.
fn view_legend(diagram: Option<&Diagram>) -> Html {
    let samples = [
        (ShapeStyle::Write, tr!("clients.legend.write")),
        (ShapeStyle::Operation, tr!("clients.legend.read")),
        (ShapeStyle::Indeterminate, tr!("clients.legend.open")),
        (ShapeStyle::Failed, tr!("clients.legend.refused")),
        (ShapeStyle::Effect, tr!("clients.legend.effect")),
        (ShapeStyle::Contradiction, tr!("clients.legend.against")),
    ];
    let is_visible = |style: ShapeStyle| {
        diagram.is_some_and(|diagram| diagram.shapes.iter().any(|shape| shape.style == style))
    };
    let samples = samples.into_iter().filter(|(style, _)| is_visible(*style));
    let samples = samples.map(|(style, name)| {
        let class = style.class();
        let shape = match style {
            ShapeStyle::Effect => html! { <path {class} d="M8 1l3.5 4l-3.5 4l-3.5 -4z" /> },
            ShapeStyle::Indeterminate => html! { <path {class} d="M16 1H1V9H16" /> },
            _ => html! { <rect {class} x="1" y="1" width="14" height="8" /> },
        };
        html! { <li><svg class="sequence" width="16" height="10" aria-hidden="true">{shape}</svg>{name}</li> }
    });
    html! { <ul class="clients-legend" aria-label={tr!("clients.legend")}>{for samples}</ul> }
}

fn view_details(page: &OperationDetails) -> Html {
    let time_row = |name: &'static str, time: SimTime| {
        let link = button("moment", names::format_seconds(time), Message::Seek(time));
        name_value_row(name, link)
    };
    let response = if page.is_indeterminate {
        let not_known = tr!("clients.not-known");
        html! { <span class="warn">{format!("{} · {not_known}", page.response)}</span> }
    } else {
        page.response.clone().into()
    };
    let why = Navigation::Explain(Some(Topic::Operation(page.id)));
    html! {
        <section class="sect operation" data-testid="operation" aria-label={tr!("clients.page")}>
            <div class="row between">
                <code>{page.command.clone()}</code>
                <button type="button" class="btn ghost icon" aria-label={tr!("stage.close")}
                    onclick={on_click(Message::CloseDetails)}>{"×"}</button>
            </div>
            <p class="dim">{format!("{} → {}", page.client, page.member)}</p>
            <dl>
                {time_row(tr!("clients.called"), page.called)}
                if let Some(time) = page.applied_at { {time_row(tr!("clients.took-effect"), time)} }
                if let Some(time) = page.returned { {time_row(tr!("clients.returned"), time)} }
                if !page.response.is_empty() { {name_value_row(tr!("clients.answer"), response)} }
            </dl>
            <p class="row">
                {button("btn", tr!("why.page.ask"), why)}
                if page.violation.is_some() {
                    <span class="error">{format!("✕ {}", tr!("clients.contradicts"))}</span>
                    {button("btn", tr!("clients.evidence"), Navigation::OpenView(ViewId::Checks))}
                }
            </p>
        </section>
    }
}
