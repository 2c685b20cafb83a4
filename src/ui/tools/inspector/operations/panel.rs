//! Renders the page: the chart, its legend, and the details of the selected operation.

use super::{Message, State};
use crate::sim::SimTime;
use crate::ui::elements::chart::{Chart, ChartNames, ChartProps};
use crate::ui::elements::{button, click, pair, typing};
use crate::ui::run::{Navigation, ViewId, ask};
use crate::view::inspector::operations::OperationPage;
use crate::view::inspector::why::Topic;
use crate::view::names;
use crate::view::sequence::{Diagram, Selectable, ShapeStyle};
use crate::words::{key, tr};
use yew::prelude::*;

static NAMES: ChartNames = ChartNames {
    class: "sequence clients",
    test: "clients",
    prefix: "cl",
    label: key!("clients.plot"),
    left_out: key!("clients.left-out"),
    can_be_saved: false,
};

pub fn panel(state: &State) -> Html {
    let oninput = typing(Message::Prefix);
    let picture = state.picture.as_deref();
    let empty = picture.is_some_and(|picture| picture.lanes.iter().all(|lane| lane.of.is_some()));
    let chart = ChartProps {
        names: &NAMES,
        picture: state.picture.clone(),
        pane: state.pane.clone(),
        drawn_at: state.drawn_at,
        chosen: state.chosen.map(Selectable::Operation),
        can_fit: !state.fits,
        send: ask().reform(Message::Chart),
        by_key: true,
    };
    html! {
        <div class="clients-tab">
            <input id="clients-prefix" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={tr!("clients.prefix")} placeholder={tr!("keys.prefix")}
                value={state.prefix.clone()} {oninput} />
            <Chart ..chart />
            if empty {
                <div class="clients-empty">
                    <p class="faint">{emptiness(state)}</p>
                    if state.fits && state.prefix.is_empty() {
                        {button("btn", tr!("clients.start-load"), super::super::Message::NewClient)}
                    }
                </div>
            }
            {legend(picture)}
            if let Some(page) = &state.page { {operation(page)} }
        </div>
    }
}

/// Why there is nothing in the chart.
fn emptiness(state: &State) -> &'static str {
    match (state.fits, state.prefix.is_empty()) {
        (true, true) => tr!("clients.empty"),
        (true, false) => tr!("clients.empty-prefix"),
        (false, _) => tr!("clients.elsewhere"),
    }
}

/// The legend of the shapes that are visible.
fn legend(picture: Option<&Diagram>) -> Html {
    let samples = [
        (ShapeStyle::Write, tr!("clients.legend.write")),
        (ShapeStyle::Operation, tr!("clients.legend.read")),
        (ShapeStyle::Open, tr!("clients.legend.open")),
        (ShapeStyle::Refused, tr!("clients.legend.refused")),
        (ShapeStyle::Effect, tr!("clients.legend.effect")),
        (ShapeStyle::Contradiction, tr!("clients.legend.against")),
    ];
    let in_sight = |look: ShapeStyle| {
        picture.is_some_and(|picture| picture.shapes.iter().any(|shape| shape.look == look))
    };
    let samples = samples.into_iter().filter(|(look, _)| in_sight(*look));
    let samples = samples.map(|(look, name)| {
        let class = look.class();
        let shape = match look {
            ShapeStyle::Effect => html! { <path {class} d="M8 1l3.5 4l-3.5 4l-3.5 -4z" /> },
            ShapeStyle::Open => html! { <path {class} d="M16 1H1V9H16" /> },
            _ => html! { <rect {class} x="1" y="1" width="14" height="8" /> },
        };
        html! { <li><svg class="sequence" width="16" height="10" aria-hidden="true">{shape}</svg>{name}</li> }
    });
    html! { <ul class="clients-legend" aria-label={tr!("clients.legend")}>{for samples}</ul> }
}

/// The details of an operation.
fn operation(page: &OperationPage) -> Html {
    let moment = |name: &'static str, time: SimTime| {
        pair(
            name,
            button("moment", names::seconds(time), Message::Go(time)),
        )
    };
    let answer = match page.unknown {
        true => {
            let not_known = tr!("clients.not-known");
            html! { <span class="warn">{format!("{} · {not_known}", page.answer)}</span> }
        }
        false => page.answer.clone().into(),
    };
    let why = Navigation::Why(Some(Topic::Operation(page.id)));
    html! {
        <section class="sect operation" data-testid="operation" aria-label={tr!("clients.page")}>
            <div class="row between">
                <code>{page.command.clone()}</code>
                <button type="button" class="btn ghost icon" aria-label={tr!("stage.close")}
                    onclick={click(Message::Close)}>{"×"}</button>
            </div>
            <p class="dim">{format!("{} → {}", page.client, page.member)}</p>
            <dl>
                {moment(tr!("clients.called"), page.called)}
                if let Some(time) = page.effect { {moment(tr!("clients.took-effect"), time)} }
                if let Some(time) = page.returned { {moment(tr!("clients.returned"), time)} }
                if !page.answer.is_empty() { {pair(tr!("clients.answer"), answer)} }
            </dl>
            <p class="row">
                {button("btn", tr!("why.page.ask"), why)}
                if page.against.is_some() {
                    <span class="error">{format!("✕ {}", tr!("clients.contradicts"))}</span>
                    {button("btn", tr!("clients.evidence"), Navigation::Open(ViewId::Checks))}
                }
            </p>
        </section>
    }
}
