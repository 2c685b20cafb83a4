//! Renders the what-if panel: the changed settings, safety violations and the table of metrics.

use super::{Message, State};
use crate::ui::browser::base_url;
use crate::ui::components::{AutoCopyField, button, copy_status_text, error_alert, violation_item};
use crate::ui::player::dispatcher;
use quorum_words::tr;
use quorum_workbench::what_if::{
    ComparisonReport, ComparisonRow, MAX_SEEDS, Metric, ViolationReport,
};
use yew::prelude::*;

pub(crate) fn view(state: &State) -> Html {
    let what_if = state.comparison.as_ref();
    let report = what_if.map(|what_if| what_if.report()).unwrap_or_default();
    let is_running = state.is_comparing();
    let (done, total) = report.seed_progress;
    let changes = report.changes.iter();
    let changes = changes.map(|change| html! { <li>{change.clone()}</li> });
    html! {
        <div class="sect what-if" data-testid="what-if">
            {error_alert("what-if-error", state.error.clone())}
            if what_if.is_none() { <p>{tr!("what-if.about")}</p> }
            if state.original_session.is_some() {
                <div class="away" data-testid="what-if-away">
                    <p>{tr!("what-if.away")}</p>
                    {button("btn primary", tr!("what-if.back"), Message::ReturnToOriginal)}
                </div>
            }
            <ul class="plain small">{for changes}</ul>
            <div role="status" data-testid="what-if-sentence">
                if !report.violations.is_empty() {
                    <ul class="promises">{for report.violations.iter().map(view_violation)}</ul>
                }
                if !report.summary.is_empty() { <p><b>{report.summary.clone()}</b></p> }
            </div>
            if let Some(safety) = what_if.and_then(|what_if| what_if.no_violation_text()) { <p data-testid="what-if-safety">{safety}</p> }
            if !report.rows.is_empty() { {view_table(&report)} }
            {for report.indeterminate_writes_note.iter().chain(&report.rejected).chain(&report.delay_note).map(|remark| html! { <p class="small">{remark.clone()}</p> })}
            if is_running {
                <div class="row">
                    <progress max={total.to_string()} value={done.to_string()}
                        aria-label={tr!("what-if.plays")} />
                    {button("btn", tr!("what-if.stop"), Message::Stop)}
                </div>
            }
            if state.is_first_seed_done() && state.original_session.is_none() {
                <div class="row">
                    if !is_running && done < MAX_SEEDS {
                        {button("btn primary", tr!("what-if.many", n = MAX_SEEDS), Message::RunManySeeds)}
                    }
                    {button("btn", tr!("what-if.both"), Message::ShowSideBySide)}
                    {button("btn", tr!("what-if.watch"), Message::OpenVariant)}
                    {button("btn", tr!("what-if.link"), Message::CreateLink)}
                </div>
                {view_link(state)}
            }
        </div>
    }
}

fn view_violation(violated: &ViolationReport) -> Html {
    let links = violated.links.iter().enumerate().map(|(index, target)| {
        let comma = if index > 0 { ", " } else { " " };
        let message = Message::GoToViolation(target.moment);
        let link = button("moment", target.text.clone(), message);
        html! { <>{comma}{target.label}{" "}{link}</> }
    });
    violation_item(&violated.title, links.collect(), violated.description)
}

fn view_link(state: &State) -> Html {
    match &state.link {
        None => Html::default(),
        Some(Err(message)) => html! { <p class="error" role="alert">{message.clone()}</p> },
        Some(Ok(link)) => html! {
            <div class="row">
                <AutoCopyField id="compare-link" aria_label={tr!("what-if.link")} text={base_url() + link} succeeded={state.link_copy_succeeded}
                    on_result={dispatcher().reform(Message::LinkCopied)} />
                <b role="status">{copy_status_text(state.link_copy_succeeded)}</b>
            </div>
        },
    }
}

fn view_table(report: &ComparisonReport) -> Html {
    let (done, _) = report.seed_progress;
    // Safety violations are listed above the table.
    let rows = report.rows.iter();
    let rows = rows.filter(|row| row.metric != Metric::Violations).map(|row| {
        let values = row.formatted.iter();
        let values = values.map(|text| html! { <td class="num">{text.clone()}</td> });
        html! {
            <>
                <tr data-metric={format!("{:?}", row.metric)} data-differs={row.differs.to_string()}>
                    <th scope="row">{row.metric.name()}</th>{for values}
                </tr>
                if !row.distribution[0].is_empty() && done > 1 { <tr class="spread"><td colspan="3">{view_distribution(row)}</td></tr> }
            </>
        }
    });
    // Medians describe the settings rather than a single run.
    let (caption, baseline, variant) = match done {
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
                <th scope="col" class="num">{baseline}</th>
                <th scope="col" class="num">{variant}</th>
            </tr></thead>
            <tbody>{for rows}</tbody>
        </table>
    }
}

/// Renders a strip plot of one metric, with a tick for each seed's value on an axis from 0 to the largest value. The
/// top row is for the original settings, and the bottom row for the changed settings.
fn view_distribution(row: &ComparisonRow) -> Html {
    let strokes = |values: &[u32], top: u32| {
        let strokes = values.iter().map(|x| format!("M{x} {top}v7"));
        strokes.collect::<String>()
    };
    let [baseline, variant] = &row.distribution;
    html! {
        <svg viewBox="-2 0 1004 16" preserveAspectRatio="none" aria-hidden="true">
            <path class="here" d={strokes(baseline, 0)} />
            <path class="there" d={strokes(variant, 9)} />
        </svg>
    }
}
