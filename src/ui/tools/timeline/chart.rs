//! The Yew component of the timeline chart: the SVG with its playhead, axes, tooltip, zoom buttons and branch bars.

use super::layout::{MIN_LANE_HEIGHT_PX, VerticalLayout};
use super::message::Message;
use super::request_marks::{view_latency_axis, view_legend};
use super::svg::TimelineSvgProps;
use crate::ui::components::chart::use_gestures;
use crate::ui::components::on_click;
use crate::ui::player::dispatcher;
use crate::ui::scheduler::{MotionKind, Shared, memo, view_animated};
use quorum_sim::SimTime;
use quorum_view::Names;
use quorum_view::timeline::{BranchView, OutageView, RequestMark, TimelineView};
use quorum_words::tr;
use yew::prelude::*;

/// The number of history branches drawn below the timeline. Older ones are only listed in the branches panel.
const MAX_BRANCHES_SHOWN: usize = 4;
/// The length of a name that fits beside a lane.
const MAX_NAME_CHARS: usize = 7;

#[derive(Properties, PartialEq)]
pub(crate) struct TimelineChartProps {
    pub timeline: Shared<TimelineView>,
    pub names: Shared<Names>,
    /// The plotted points of the failed request attempts that a client retried.
    pub retried_marks: Shared<Vec<RequestMark>>,
    /// The height of the plot area (request marks and member lanes), in pixels.
    pub height: u32,
    /// The tooltip's x position in pixels, and its text.
    pub tooltip: Option<(u32, String)>,
    /// Whether the pointer is over a request's mark.
    pub is_over_request: bool,
    /// The mark of the selected request.
    pub selected_mark: Option<RequestMark>,
    /// The status message about the user's last operation, such as stepping or undoing.
    pub status_message: Option<String>,
    /// A sentence that says how long writes were unavailable.
    pub outage_summary: Option<String>,
    /// A description of the playhead's position. Empty during playback.
    pub playhead_description: String,
    /// The slider's `(aria-valuenow, aria-valuemax)`. While paused, these are the playhead's time and the run's end
    /// time. During playback, they are zero and the end of the visible range.
    pub aria_now_and_max: (SimTime, SimTime),
}

#[function_component]
pub(crate) fn TimelineChart(props: &TimelineChartProps) -> Html {
    let area = use_gestures(&dispatcher().reform(Message::Gesture));
    let timeline = &*props.timeline;
    let (window, width) = (timeline.window, timeline.width);
    let milliseconds = |time: SimTime| (time.0 / 1_000).to_string();
    let zoom = |notches, name: &'static str, symbol: &'static str| {
        html! {
            <button type="button" class="btn ghost icon" aria-label={name} title={name}
                onclick={on_click(Message::ZoomBySteps(notches))}>{symbol}</button>
        }
    };
    let label = |(x, text): &(u32, String)| {
        html! { <span style={format!("left:{x}px")}>{text.clone()}</span> }
    };
    let layout = VerticalLayout::new(props.height, timeline);
    // While a request is hovered, keep the status to one line, or the chart would shift under the pointer.
    let status = props.status_message.as_ref();
    let is_long = !props.is_over_request && status.is_some_and(|status| status.contains(". "));
    html! {
        <section class={classes!("timeline", timeline.has_request_marks.then_some("with-marks"), layout.is_compact().then_some("low"))}
            style={format!("--lanes:{}", timeline.lanes.len())} aria-label={tr!("time.label")} dir="ltr">
            <div class="tl-bar">
                <p class={classes!("tl-told", is_long.then_some("long"))} role="status" data-testid="time-told">{props.status_message.clone()}</p>
                if props.status_message.is_none() {
                    <div class="tl-facts">
                        if let Some(text) = &props.outage_summary {
                            <p class="tl-outages" data-testid="outages">{text.clone()}</p>
                        }
                        if timeline.has_request_marks {
                            {view_legend(timeline, &props.retried_marks)}
                        } else {
                            <p class="tl-told faint">{props.playhead_description.clone()}</p>
                        }
                    </div>
                }
                {zoom(-2, tr!("time.zoom-out"), "−")}
                {zoom(2, tr!("time.zoom-in"), "+")}
                {zoom(-99, tr!("time.zoom-all"), "↔")}
            </div>
            if timeline.has_request_marks { {view_latency_axis(layout)} }
            {view_lane_names(timeline, &props.names, layout)}
            <div class={classes!("tl-area", props.is_over_request.then_some("points"))} ref={&area} role="slider" tabindex="0"
                aria-label={tr!("time.playhead-label")} aria-valuemin="0"
                aria-valuemax={milliseconds(props.aria_now_and_max.1)} aria-valuenow={milliseconds(props.aria_now_and_max.0)}
                aria-valuetext={props.playhead_description.clone()}>
                {memo(TimelineSvgProps { timeline: props.timeline.clone(), retried_marks: props.retried_marks.clone(), height: props.height })}
                {for timeline.outages.iter().filter(|outage| !outage.label.is_empty()).map(view_outage_label)}
                if let Some(mark) = props.selected_mark {
                    <i class="tl-selected" style={format!("left:{}px;top:{}px", mark.x, layout.latency_to_y(mark.latency_bucket))} />
                }
                {view_animated("div", "tl-rest", MotionKind::BranchEnd(window, width), Html::default())}
                {view_animated("div", "tl-future", MotionKind::Playhead(window, width), Html::default())}
                {view_animated("div", "tl-playhead", MotionKind::Playhead(window, width), Html::default())}
                if let Some((x, text)) = &props.tooltip {
                    <div class="tl-tip" data-testid="time-tip" style={tooltip_style(*x, width)}>{text.clone()}</div>
                }
            </div>
            <div class="tl-axis" aria-hidden="true">{for timeline.axis.iter().map(label)}</div>
            if !timeline.branches.is_empty() {
                <div class="tl-branches">
                    {for visible_branches(&timeline.branches).map(|b| view_branch(b, timeline))}
                </div>
            }
        </section>
    }
}

/// Renders each member's name beside its lane. If the lanes are lower than a name, only every few have one.
fn view_lane_names(timeline: &TimelineView, names: &Names, layout: VerticalLayout) -> Html {
    let members: Vec<_> = timeline.lanes.iter().map(|lane| lane.member).collect();
    let stride = MIN_LANE_HEIGHT_PX.div_ceil(layout.lane(0, members.len()).1) as usize;
    let names = names.abbreviate_all(&members, MAX_NAME_CHARS).into_iter();
    let labels = names.enumerate().step_by(stride).map(|(index, name)| {
        let (top, height) = layout.lane(index, members.len());
        html! { <span style={format!("top:{}px", top + height / 2)}>{name}</span> }
    });
    html! { <div class="tl-names" aria-hidden="true">{for labels}</div> }
}

/// Renders the label of a write outage (a period in which writes were unavailable) at the outage's start time.
fn view_outage_label(outage: &OutageView) -> Html {
    html! {
        <span class="tl-outage-for" data-testid="outage" style={format!("left:{}px", outage.from)}>
            {outage.label.clone()}
        </span>
    }
}

/// Returns the inline CSS that places the tooltip on the side of `x` with more space.
fn tooltip_style(x: u32, width: u32) -> String {
    if x > width / 2 {
        format!("right:{}px", width.saturating_sub(x) + 8)
    } else {
        format!("left:{}px", x + 8)
    }
}

/// Returns the branches of the run's history to draw: the latest `MAX_BRANCHES_SHOWN`, and always the current one.
fn visible_branches(branches: &[BranchView]) -> impl Iterator<Item = &BranchView> {
    let omitted_count = branches.len().saturating_sub(MAX_BRANCHES_SHOWN);
    let (early, late) = branches.split_at(omitted_count);
    early.iter().filter(|branch| branch.current).chain(late)
}

fn view_branch(branch: &BranchView, timeline: &TimelineView) -> Html {
    // The current branch keeps growing, so its bar spans the chart and `tl-rest` masks the part that is in the future.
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
