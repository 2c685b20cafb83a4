//! The picture of the run over time, with its playhead.

use super::layout::VerticalLayout;
use super::message::Message;
use super::request_marks::{render_latency_axis, render_legend};
use super::svg::TimelineSvgProps;
use crate::sim::SimTime;
use crate::ui::components::chart::use_gestures;
use crate::ui::components::on_click;
use crate::ui::player::dispatcher;
use crate::ui::scheduler::{MotionKind, Shared, memo, view_animated};
use crate::view::timeline::{BranchView, OutageView, RequestMark, TimelineView};
use crate::words::tr;
use yew::prelude::*;

/// How many branches are drawn. The panel lists all of them.
const MAX_BRANCHES_SHOWN: usize = 4;

#[derive(Properties, PartialEq)]
pub struct TimelineChartProps {
    /// The lanes, the axis, the branches.
    pub timeline: Shared<TimelineView>,
    /// The marks of attempts that were retried.
    pub retried: Shared<Vec<RequestMark>>,
    /// The height of the lanes and the marks above them, in pixels.
    pub height: u32,
    /// The position of the tooltip in pixels, and its text.
    pub tooltip: Option<(u32, String)>,
    /// Whether the pointer is on the mark of a request.
    pub is_over_request: bool,
    /// The mark of the request that is selected.
    pub selected: Option<RequestMark>,
    /// The result of the last step, undo or branch, as a sentence.
    pub status: Option<String>,
    /// How long nobody could write, as a sentence.
    pub outage_summary: Option<String>,
    /// The playhead in words, while the run is paused.
    pub playhead_text: String,
    /// The playhead and the end of the branch, for a screen reader, while the run is paused.
    pub aria_times: (SimTime, SimTime),
    /// What lies over the lanes, and what stands between them and the axis.
    pub overlay: Html,
    pub footer: Html,
}

#[function_component]
pub fn TimelineChart(props: &TimelineChartProps) -> Html {
    let area = use_gestures(&dispatcher().reform(Message::Gesture));
    let timeline = &*props.timeline;
    let (window, width) = (timeline.window, timeline.width);
    let milliseconds = |time: SimTime| (time.0 / 1_000).to_string();
    let zoom = |notches, name: &'static str, sign: &'static str| {
        html! {
            <button type="button" class="btn ghost icon" aria-label={name} title={name}
                onclick={on_click(Message::Zoom(notches))}>{sign}</button>
        }
    };
    let label = |(x, text): &(u32, String)| {
        html! { <span style={format!("left:{x}px")}>{text.clone()}</span> }
    };
    let layout = VerticalLayout::new(props.height, timeline);
    // Words about the place under the pointer keep to one line, or that place would move.
    let is_long = !props.is_over_request
        && props
            .status
            .as_ref()
            .is_some_and(|status| status.contains(". "));
    html! {
        <section class={classes!("timeline", timeline.has_marks.then_some("with-marks"), layout.is_compact().then_some("low"))}
            aria-label={tr!("time.label")} dir="ltr">
            <div class="tl-bar">
                <p class={classes!("tl-told", is_long.then_some("long"))} role="status" data-testid="time-told">{props.status.clone()}</p>
                if props.status.is_none() {
                    <div class="tl-facts">
                        if let Some(text) = &props.outage_summary {
                            <p class="tl-outages" data-testid="outages">{text.clone()}</p>
                        }
                        if timeline.has_marks {
                            {render_legend(timeline, &props.retried)}
                        } else {
                            <p class="tl-told faint">{props.playhead_text.clone()}</p>
                        }
                    </div>
                }
                {zoom(-2, tr!("time.zoom-out"), "−")}
                {zoom(2, tr!("time.zoom-in"), "+")}
                {zoom(-99, tr!("time.zoom-all"), "↔")}
            </div>
            if timeline.has_marks { {render_latency_axis(layout)} }
            <div class={classes!("tl-area", props.is_over_request.then_some("points"))} ref={&area} role="slider" tabindex="0"
                aria-label={tr!("time.playhead-label")} aria-valuemin="0"
                aria-valuemax={milliseconds(props.aria_times.1)} aria-valuenow={milliseconds(props.aria_times.0)}
                aria-valuetext={props.playhead_text.clone()}>
                {memo(TimelineSvgProps { timeline: props.timeline.clone(), retried: props.retried.clone(), height: props.height })}
                {for timeline.outages.iter().filter(|outage| !outage.label.is_empty()).map(render_outage_label)}
                if let Some(mark) = props.selected {
                    <i class="tl-selected" style={format!("left:{}px;top:{}px", mark.x, layout.latency_to_y(mark.height))} />
                }
                {view_animated("div", "tl-rest", MotionKind::BranchEnd(window, width), Html::default())}
                {view_animated("div", "tl-future", MotionKind::Playhead(window, width), Html::default())}
                {view_animated("div", "tl-playhead", MotionKind::Playhead(window, width), Html::default())}
                {props.overlay.clone()}
                if let Some((x, text)) = &props.tooltip {
                    <div class="tl-tip" data-testid="time-tip" style={tooltip_style(*x, width)}>{text.clone()}</div>
                }
            </div>
            {props.footer.clone()}
            <div class="tl-axis" aria-hidden="true">{for timeline.axis.iter().map(label)}</div>
            if !timeline.branches.is_empty() {
                <div class="tl-branches">
                    {for visible_branches(&timeline.branches).map(|b| render_branch(b, timeline))}
                </div>
            }
        </section>
    }
}

/// What a band is called, at its beginning.
fn render_outage_label(outage: &OutageView) -> Html {
    html! {
        <span class="tl-outage-for" data-testid="outage" style={format!("left:{}px", outage.from)}>
            {outage.label.clone()}
        </span>
    }
}

/// The position of the tooltip: on the side of the pointer where there is room.
fn tooltip_style(x: u32, width: u32) -> String {
    if x > width / 2 {
        format!("right:{}px", width.saturating_sub(x) + 8)
    } else {
        format!("left:{}px", x + 8)
    }
}

/// The current branch, and the latest others.
fn visible_branches(branches: &[BranchView]) -> impl Iterator<Item = &BranchView> {
    let left_out = branches.len().saturating_sub(MAX_BRANCHES_SHOWN);
    let (early, late) = branches.split_at(left_out);
    early.iter().filter(|branch| branch.current).chain(late)
}

fn render_branch(branch: &BranchView, timeline: &TimelineView) -> Html {
    // The end of the current branch moves: its bar goes to the edge, and `tl-rest` covers what has not happened yet.
    let to = if branch.current {
        timeline.width
    } else {
        branch.to
    };
    let (from, width) = (branch.from, to.saturating_sub(branch.from).max(2));
    let rest = MotionKind::BranchEnd(timeline.window, timeline.width);
    let name = tr!("time.switch", branch = branch.name);
    html! {
        <button type="button" class="tl-branch" aria-pressed={branch.current.to_string()}
            title={name.clone()} aria-label={name} onclick={on_click(Message::SwitchBranch(branch.id))}>
            <i style={format!("left:{from}px;width:{width}px")}></i>
            if branch.current {
                {view_animated("div", "tl-rest", rest, Html::default())}
            }
            <span style={format!("left:{from}px")}>{branch.name.clone()}</span>
        </button>
    }
}
