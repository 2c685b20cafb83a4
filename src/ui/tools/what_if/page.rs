//! The page of the comparison.

use super::{Message, State};
use crate::ui::browser::home;
use crate::ui::elements::{LinkField, broken_promise, button, copied_words, error};
use crate::ui::run::ask;
use crate::view::what_if::{ComparisonReport, ComparisonRow, MAX_SEEDS, Metric, ViolationReport};
use crate::words::tr;
use yew::prelude::*;

pub fn view(state: &State) -> Html {
    let what_if = state.what_if.as_ref();
    let found = what_if.map(|what_if| what_if.report()).unwrap_or_default();
    let plays = state.has_more();
    let (done, wanted) = found.runs;
    let changes = found
        .changes
        .iter()
        .map(|change| html! { <li>{change.clone()}</li> });
    html! {
        <div class="sect what-if" data-testid="what-if">
            {error("what-if-error", state.error.clone())}
            if what_if.is_none() { <p>{tr!("what-if.about")}</p> }
            if state.original.is_some() {
                <div class="away" data-testid="what-if-away">
                    <p>{tr!("what-if.away")}</p>
                    {button("btn primary", tr!("what-if.back"), Message::Back)}
                </div>
            }
            <ul class="plain small">{for changes}</ul>
            <div role="status" data-testid="what-if-sentence">
                if !found.broken.is_empty() {
                    <ul class="promises">{for found.broken.iter().map(broken)}</ul>
                }
                if !found.sentence.is_empty() { <p><b>{found.sentence.clone()}</b></p> }
            </div>
            if let Some(safety) = what_if.and_then(|it| it.safety_summary()) { <p data-testid="what-if-safety">{safety}</p> }
            if !found.rows.is_empty() { {table(&found)} }
            {for found.executed.iter().chain(&found.refused).chain(&found.delayed).map(|remark| html! { <p class="small">{remark.clone()}</p> })}
            if plays {
                <div class="row">
                    <progress max={wanted.to_string()} value={done.to_string()}
                        aria-label={tr!("what-if.plays")} />
                    {button("btn", tr!("what-if.stop"), Message::Stop)}
                </div>
            }
            if state.has_first() && state.original.is_none() {
                <div class="row">
                    if !plays && done < MAX_SEEDS {
                        {button("btn primary", tr!("what-if.many", n = MAX_SEEDS), Message::Many)}
                    }
                    {button("btn", tr!("what-if.both"), Message::Both)}
                    {button("btn", tr!("what-if.watch"), Message::Watch)}
                    {button("btn", tr!("what-if.link"), Message::Link)}
                </div>
                {link(state)}
            }
        </div>
    }
}

fn broken(promise: &ViolationReport) -> Html {
    let places = promise.places.iter().enumerate().map(|(number, place)| {
        let comma = if number > 0 { ", " } else { " " };
        let link = button("moment", place.text.clone(), Message::Go(place.moment));
        html! { <>{comma}{place.name}{" "}{link}</> }
    });
    broken_promise(&promise.sentence, places.collect(), promise.demand)
}

fn link(state: &State) -> Html {
    match &state.link {
        None => Html::default(),
        Some(Err(why)) => html! { <p class="error" role="alert">{why.clone()}</p> },
        Some(Ok(link)) => html! {
            <div class="row">
                <LinkField id="compare-link" name={tr!("what-if.link")} link={home() + link} copied={state.copied}
                    tell={ask().reform(Message::Copied)} />
                <b role="status">{copied_words(state.copied)}</b>
            </div>
        },
    }
}

fn table(found: &ComparisonReport) -> Html {
    let (done, _) = found.runs;
    // The broken promises stand above it.
    let rows = found.rows.iter();
    let rows = rows.filter(|row| row.figure != Metric::Violated).map(|row| {
        let values = row.written.iter();
        let values = values.map(|text| html! { <td class="num">{text.clone()}</td> });
        html! {
            <>
                <tr data-figure={format!("{:?}", row.figure)} data-differs={row.differs.to_string()}>
                    <th scope="row">{row.figure.name()}</th>{for values}
                </tr>
                if !row.spread[0].is_empty() && done > 1 { <tr class="spread"><td colspan="3">{spread(row)}</td></tr> }
            </>
        }
    });
    // Medians belong to the settings, not to one run.
    let (caption, here, there) = match done {
        1 => (String::new(), tr!("what-if.here"), tr!("what-if.there")),
        _ => (
            tr!("what-if.medians", n = done),
            tr!("what-if.these-settings"),
            tr!("what-if.other-settings"),
        ),
    };
    html! {
        <table>
            <caption>{caption}</caption>
            <thead><tr>
                <td></td>
                <th scope="col" class="num">{here}</th>
                <th scope="col" class="num">{there}</th>
            </tr></thead>
            <tbody>{for rows}</tbody>
        </table>
    }
}

/// A stroke for each seed, from 0 to the highest value: those of the run above, those of the other one below.
fn spread(row: &ComparisonRow) -> Html {
    let strokes = |places: &[u32], top: u32| {
        let strokes = places.iter().map(|place| format!("M{place} {top}v7"));
        strokes.collect::<String>()
    };
    let [here, there] = &row.spread;
    html! {
        <svg viewBox="-2 0 1004 16" preserveAspectRatio="none" aria-hidden="true">
            <path class="here" d={strokes(here, 0)} />
            <path class="there" d={strokes(there, 9)} />
        </svg>
    }
}
