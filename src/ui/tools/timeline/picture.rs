//! The picture of the run over time, with its playhead.

use super::drawing::Drawing;
use super::message::Message;
use super::plan::Plan;
use super::signs::{legend, scale};
use crate::sim::SimTime;
use crate::ui::elements::chart::use_gestures;
use crate::ui::elements::click;
use crate::ui::pace::{Moving, Shared, memo, mover};
use crate::ui::run::ask;
use crate::view::timeline::{BranchView, OutageView, RequestMark, TimelineView};
use crate::words::tr;
use yew::prelude::*;

/// How many branches are drawn. The panel lists all of them.
const BRANCHES: usize = 4;

#[derive(Properties, PartialEq)]
pub struct PictureProps {
    /// The lanes, the axis, the branches.
    pub picture: Shared<TimelineView>,
    /// The marks of attempts that were retried.
    pub retried: Shared<Vec<RequestMark>>,
    /// The height of the lanes and the marks above them, in pixels.
    pub height: u32,
    /// The position of the tooltip in pixels, and its text.
    pub tip: Option<(u32, String)>,
    /// Whether the pointer is on the mark of a request.
    pub points: bool,
    /// The mark of the request that is selected.
    pub selected: Option<RequestMark>,
    /// The result of the last step, undo or branch, as a sentence.
    pub status: Option<String>,
    /// How long nobody could write, as a sentence.
    pub outages: Option<String>,
    /// The playhead in words, while the run is paused.
    pub playhead: String,
    /// The playhead and the end of the branch, for a screen reader, while the run is paused.
    pub place: (SimTime, SimTime),
    /// What lies over the lanes, and what stands between them and the axis.
    pub over: Html,
    pub below: Html,
}

#[function_component]
pub fn Picture(props: &PictureProps) -> Html {
    let area = use_gestures(&ask().reform(Message::Gesture));
    let picture = &*props.picture;
    let (window, width) = (picture.window, picture.width);
    let milliseconds = |time: SimTime| (time.0 / 1_000).to_string();
    let zoom = |notches, name: &'static str, sign: &'static str| {
        html! {
            <button type="button" class="btn ghost icon" aria-label={name} title={name}
                onclick={click(Message::Zoom(notches))}>{sign}</button>
        }
    };
    let label = |(x, text): &(u32, String)| {
        html! { <span style={format!("left:{x}px")}>{text.clone()}</span> }
    };
    let plan = Plan::of(props.height, picture);
    // Words about the place under the pointer keep to one line, or that place would move.
    let is_long = !props.points
        && props
            .status
            .as_ref()
            .is_some_and(|status| status.contains(". "));
    html! {
        <section class={classes!("timeline", picture.has_marks.then_some("with-marks"), plan.is_low().then_some("low"))}
            aria-label={tr!("time.label")} dir="ltr">
            <div class="tl-bar">
                <p class={classes!("tl-told", is_long.then_some("long"))} role="status" data-testid="time-told">{props.status.clone()}</p>
                if props.status.is_none() {
                    <div class="tl-facts">
                        if let Some(words) = &props.outages {
                            <p class="tl-outages" data-testid="outages">{words.clone()}</p>
                        }
                        if picture.has_marks {
                            {legend(picture, &props.retried)}
                        } else {
                            <p class="tl-told faint">{props.playhead.clone()}</p>
                        }
                    </div>
                }
                {zoom(-2, tr!("time.zoom-out"), "−")}
                {zoom(2, tr!("time.zoom-in"), "+")}
                {zoom(-99, tr!("time.zoom-all"), "↔")}
            </div>
            if picture.has_marks { {scale(plan)} }
            <div class={classes!("tl-area", props.points.then_some("points"))} ref={&area} role="slider" tabindex="0"
                aria-label={tr!("time.playhead-label")} aria-valuemin="0"
                aria-valuemax={milliseconds(props.place.1)} aria-valuenow={milliseconds(props.place.0)}
                aria-valuetext={props.playhead.clone()}>
                {memo(Drawing { picture: props.picture.clone(), retried: props.retried.clone(), height: props.height })}
                {for picture.outages.iter().filter(|outage| !outage.label.is_empty()).map(outage)}
                if let Some(mark) = props.selected {
                    <i class="tl-selected" style={format!("left:{}px;top:{}px", mark.x, plan.place(mark.height))} />
                }
                {mover("div", "tl-rest", Moving::End(window, width), Html::default())}
                {mover("div", "tl-future", Moving::Playhead(window, width), Html::default())}
                {mover("div", "tl-playhead", Moving::Playhead(window, width), Html::default())}
                {props.over.clone()}
                if let Some((x, words)) = &props.tip {
                    <div class="tl-tip" data-testid="time-tip" style={beside(*x, width)}>{words.clone()}</div>
                }
            </div>
            {props.below.clone()}
            <div class="tl-axis" aria-hidden="true">{for picture.axis.iter().map(label)}</div>
            if !picture.branches.is_empty() {
                <div class="tl-branches">
                    {for drawn_branches(&picture.branches).map(|one| branch(one, picture))}
                </div>
            }
        </section>
    }
}

/// What a band is called, at its beginning.
fn outage(outage: &OutageView) -> Html {
    html! {
        <span class="tl-outage-for" data-testid="outage" style={format!("left:{}px", outage.from)}>
            {outage.label.clone()}
        </span>
    }
}

/// The position of the tooltip: on the side of the pointer where there is room.
fn beside(x: u32, width: u32) -> String {
    match x > width / 2 {
        true => format!("right:{}px", width.saturating_sub(x) + 8),
        false => format!("left:{}px", x + 8),
    }
}

/// The current branch, and the latest others.
fn drawn_branches(branches: &[BranchView]) -> impl Iterator<Item = &BranchView> {
    let left_out = branches.len().saturating_sub(BRANCHES);
    let (early, late) = branches.split_at(left_out);
    early.iter().filter(|branch| branch.current).chain(late)
}

fn branch(branch: &BranchView, picture: &TimelineView) -> Html {
    // The end of the current branch moves: its bar goes to the edge, and `tl-rest` covers what has not happened yet.
    let to = match branch.current {
        true => picture.width,
        false => branch.to,
    };
    let (from, width) = (branch.from, to.saturating_sub(branch.from).max(2));
    let rest = Moving::End(picture.window, picture.width);
    let name = tr!("time.switch", branch = branch.name);
    html! {
        <button type="button" class="tl-branch" aria-pressed={branch.current.to_string()}
            title={name.clone()} aria-label={name} onclick={click(Message::Switch(branch.id))}>
            <i style={format!("left:{from}px;width:{width}px")}></i>
            if branch.current {
                {mover("div", "tl-rest", rest, Html::default())}
            }
            <span style={format!("left:{from}px")}>{branch.name.clone()}</span>
        </button>
    }
}
