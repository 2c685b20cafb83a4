//! The certainty chart, which shows when a write becomes impossible to lose. It plots over time which failure scenarios
//! (a power outage after which some members never restart) the write would survive.

use super::Message;
use crate::ui::components::{button, view_spans};
use crate::ui::player::dispatcher;
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_view::Names;
use quorum_view::certainty::{
    CertaintyDiagram, CertaintyStatus, FailureScenario, LogScaleTimeAxis, SurvivalCount,
};
use quorum_view::names::format_duration;
use quorum_words::tr;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The width of the chart, in SVG user units like all lengths in this module.
const CHART_WIDTH: f64 = 312.0;
/// The x coordinate where the time axis starts.
const PLOT_LEFT: f64 = 46.0;
const ROW_HEIGHT: f64 = 16.0;
const BAR_HEIGHT: f64 = 11.0;
/// The space above the chart's rows. Its labels show how many failure scenarios the write survives.
const TOP_MARGIN: f64 = 18.0;
/// The space below the rows, for the labels of the time markers.
const BOTTOM_MARGIN: f64 = 38.0;
/// The height of the area plot that replaces the rows when there are too many failure scenarios to list.
const AREA_PLOT_HEIGHT: f64 = 96.0;
/// The minimum distance between the centers of two marker labels.
const LABEL_SPACING: f64 = 48.0;
const CHAR_WIDTH: f64 = 6.1;

/// Renders whether a log entry can still be lost, as a sentence and a chart.
pub(crate) fn view(certainty: &CertaintyDiagram) -> Html {
    let verdict = match certainty.status {
        CertaintyStatus::Certain => "certain",
        CertaintyStatus::Undecided => "open",
        CertaintyStatus::Lost => "gone",
    };
    let caption = if certainty.failure_scenarios.is_empty() {
        let all = certainty
            .survival_counts
            .last()
            .map_or(0, |share| share.total);
        tr!("certain.futures-many", all = all)
    } else {
        tr!("certain.futures").to_owned()
    };
    html! {
        <div class="sect certainty" data-testid="certainty" data-verdict={verdict}>
            if certainty.is_noop {
                <p>{tr!("why.life.noop")}</p>
            } else {
                <p><code>{certainty.command.clone()}</code></p>
            }
            <p class="dim">{certainty.origin.clone()}</p>
            <h2 class="verdict">{certainty.headline.clone()}</h2>
            <p>{certainty.remark.clone()}</p>
            {view_chart(certainty)}
            <p class="faint small">{caption}</p>
        </div>
    }
}

/// Renders the events in the life of a write, each with a button that seeks to it.
pub(crate) fn view_event_list(certainty: &CertaintyDiagram, names: &Names) -> Html {
    let events = certainty.events.iter().map(|event| {
        html! {
            <li>{button("moment", event.elapsed_ms_text.clone(), Message::SeekTime(event.at))}<span>{view_spans(&event.description, names)}</span></li>
        }
    });
    html! {
        <div class="sect">
            <h2>{tr!("certain.happened")}</h2>
            <ol class="plain told">{for events}</ol>
        </div>
    }
}

fn x_at(axis: &LogScaleTimeAxis, us: u64) -> f64 {
    PLOT_LEFT + axis.fraction_at(us) * (CHART_WIDTH - PLOT_LEFT)
}

pub(crate) fn view_chart(certainty: &CertaintyDiagram) -> Html {
    let axis = &certainty.axis;
    let rows = match certainty.failure_scenarios.len() {
        0 => AREA_PLOT_HEIGHT,
        rows => rows as f64 * ROW_HEIGHT,
    };
    let (end, height) = (TOP_MARGIN + rows, TOP_MARGIN + rows + BOTTOM_MARGIN);
    let decided = certainty
        .survival_counts
        .last()
        .map_or(0, |share| share.from_us);
    let default_time = axis.begin.after(decided);
    let certain = certainty
        .milestones
        .iter()
        .find(|milestone| milestone.is_certain);
    let certain_x = certain.map_or(CHART_WIDTH, |milestone| x_at(axis, milestone.at_us));
    let scenarios = certainty.failure_scenarios.iter().enumerate();
    let scenarios = scenarios.map(|(index, scenario)| {
        let y = TOP_MARGIN + index as f64 * ROW_HEIGHT;
        view_scenario_row(scenario, axis, y, certain_x, default_time)
    });
    html! {
        <svg class="futures" viewBox={format!("0 0 {CHART_WIDTH} {height}")} role="group" aria-label={certainty.headline.clone()}>
            <text class="without" x="0" y="11">{if certainty.failure_scenarios.is_empty() { "" } else { tr!("certain.without") }}</text>
            {for view_survival_counts(&certainty.survival_counts, axis)}
            {for scenarios}
            if certainty.failure_scenarios.is_empty() {
                <path class="stays" d={area_path(&certainty.survival_counts, axis, end)} />
                <path class="lost" d={format!("M{PLOT_LEFT} {end}H{CHART_WIDTH}")} />
            }
            {for view_markers(certainty, end)}
        </svg>
    }
}

/// Renders labels that show how many failure scenarios the write survives, one for each change in that count. Labels
/// are placed from right to left, so that the latest count, which matters most, always fits.
fn view_survival_counts(shares: &[SurvivalCount], axis: &LogScaleTimeAxis) -> Vec<Html> {
    let mut max_x = CHART_WIDTH;
    let mut labels = Vec::new();
    let width = |text: &str| text.chars().count() as f64 * CHAR_WIDTH;
    // Skip the period before any member has persisted the entry.
    let first = shares
        .iter()
        .take_while(|share| share.survived == 0)
        .count();
    for share in shares[first..].iter().rev() {
        let long_text = tr!("certain.share", kept = share.survived, all = share.total);
        let anchor = x_at(axis, share.from_us);
        let text = if labels.is_empty() || anchor + width(&long_text) <= max_x {
            long_text
        } else {
            share.survived.to_string()
        };
        let from = anchor.min(max_x - width(&text));
        // A label shifted too far from its time would be misleading.
        if !labels.is_empty() && from < anchor - 3.0 * CHAR_WIDTH {
            continue;
        }
        max_x = from - CHAR_WIDTH;
        let survives_all = share.survived == share.total;
        let class = if survives_all { "all" } else { "some" };
        labels.push(html! { <text {class} x={format!("{from:.1}")} y="11">{text}</text> });
    }
    labels
}

/// Renders the chart row of one failure scenario, with a bar over the times when the write would survive it. The bar
/// changes style at `certain_x`, the x coordinate from which the write can no longer be lost.
///
/// A click on the row simulates a power failure at the clicked time. Keyboard activation uses `default_time`.
fn view_scenario_row(
    scenario: &FailureScenario,
    axis: &LogScaleTimeAxis,
    y: f64,
    certain_x: f64,
    default_time: SimTime,
) -> Html {
    let failed_members: Vec<String> = scenario
        .failed_members
        .iter()
        .map(NodeId::to_string)
        .collect();
    let label = if failed_members.is_empty() {
        tr!("certain.nobody").to_owned()
    } else {
        failed_members.join(" ")
    };
    let bar = |class: &'static str, from: f64, to: f64| {
        let (x, width) = (format!("{from:.1}"), format!("{:.1}", to - from));
        html! { <rect {class} {x} y={format!("{:.1}", y + 2.0)} {width} height={BAR_HEIGHT.to_string()} /> }
    };
    let bars = scenario.survival_intervals.iter().map(|(from, to)| {
        let from = x_at(axis, *from);
        let to = to.map_or(CHART_WIDTH, |to| x_at(axis, to));
        // Until the write is certain, it can still be lost in another scenario.
        let certain_x = certain_x.clamp(from, to);
        html! {
            <>
                if certain_x > from { {bar("kept", from, certain_x)} }
                if to > certain_x { {bar("stays", certain_x, to)} }
            </>
        }
    });
    let (axis, group) = (*axis, scenario.failed_members.clone());
    let play = move |at| dispatcher().emit(Message::PlayFailureScenario(at, group.clone()));
    let onclick = {
        let play = play.clone();
        move |event: MouseEvent| play(time_at_pointer(&event, &axis).unwrap_or(default_time))
    };
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(&event.key()[..], "Enter" | " ") {
            event.prevent_default();
            play(default_time);
        }
    };
    html! {
        <g class="future" key={label.clone()} role="button" tabindex="0" aria-label={tr!("certain.watch", members = label)} {onclick} {onkeydown}>
            <rect class="whole" x="0" y={format!("{y:.1}")} width={CHART_WIDTH.to_string()} height={ROW_HEIGHT.to_string()} />
            <text x="0" y={format!("{:.1}", y + 11.5)}>{label}</text>
            <path class="lost" d={format!("M{PLOT_LEFT} {:.1}H{CHART_WIDTH}", y + 2.0 + BAR_HEIGHT / 2.0)} />
            {for bars}
        </g>
    }
}

/// Returns the simulated time under the pointer, or `None` for a click on a row's label or one without a pointer (from
/// a screen reader, for example).
fn time_at_pointer(event: &MouseEvent, axis: &LogScaleTimeAxis) -> Option<SimTime> {
    if event.detail() == 0 {
        return None;
    }
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let rect = target.closest("svg").ok()??.get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - rect.left()) / rect.width() * CHART_WIDTH;
    (x >= PLOT_LEFT).then(|| axis.time_at((x - PLOT_LEFT) / (CHART_WIDTH - PLOT_LEFT)))
}

/// Returns the SVG path of an area plot of the fraction of failure scenarios that the write survives.
fn area_path(shares: &[SurvivalCount], axis: &LogScaleTimeAxis, end: f64) -> String {
    let mut path = format!("M{PLOT_LEFT} {end}");
    for share in shares {
        let y = end - AREA_PLOT_HEIGHT * share.survived as f64 / share.total.max(1) as f64;
        path += &format!("H{:.1}V{y:.1}", x_at(axis, share.from_us));
    }
    path + &format!("H{CHART_WIDTH}V{end}Z")
}

/// Renders a vertical line for each time marker, labeled below the chart. Overlapping labels are moved apart, and their
/// lines bend to reach them.
fn view_markers(
    CertaintyDiagram {
        milestones, axis, ..
    }: &CertaintyDiagram,
    end: f64,
) -> Vec<Html> {
    let mut label_xs: Vec<f64> = milestones
        .iter()
        .map(|milestone| x_at(axis, milestone.at_us))
        .collect();
    for i in 0..label_xs.len() {
        let min_x = match i {
            0 => PLOT_LEFT + LABEL_SPACING / 2.0,
            _ => label_xs[i - 1] + LABEL_SPACING,
        };
        label_xs[i] = label_xs[i].max(min_x);
    }
    let mut max_x = CHART_WIDTH - LABEL_SPACING / 2.0;
    for x in label_xs.iter_mut().rev() {
        *x = x.min(max_x);
        max_x = *x - LABEL_SPACING;
    }
    let y = format!("{:.1}", end + 21.0);
    let markers = milestones.iter().zip(label_xs).map(|(milestone, middle)| {
        let class = if milestone.is_certain { "sure" } else { "learns" };
        let (from, top) = (x_at(axis, milestone.at_us), TOP_MARGIN - 4.0);
        let (bend, bottom) = (end + 1.0, end + 10.0);
        let line = format!("M{from:.1} {top}V{bend:.1}L{middle:.1} {bottom:.1}");
        let x = format!("{middle:.1}");
        html! {
            <g {class} text-anchor="middle">
                <path d={line} />
                <text class="ms" x={x.clone()} y={y.clone()}>{format_duration(milestone.at_us)}</text>
                <text {x} y={format!("{:.1}", end + 34.0)}>{milestone.label.clone()}</text>
            </g>
        }
    });
    let zero =
        html! { <text x={PLOT_LEFT.to_string()} y={y.clone()} text-anchor="middle">{"0"}</text> };
    markers.chain([zero]).collect()
}
