//! A chart over time with lanes, which a person zooms and moves: messages, and the operations of clients.

mod drawing;
mod gesture;
mod pane;

pub use gesture::{Gesture, use_gestures};
pub use pane::{Did, Pane};

use super::term_style;
use crate::cluster::Address;
use crate::sim::SimTime;
use crate::ui::pace::{Shared, memo};
use crate::ui::run::Navigation;
use crate::view::commands::CommandTarget;
use crate::view::sequence::{Diagram, GUTTER, LaneView, Selectable};
use crate::view::stage::geometry::Point;
use crate::words::{Key, tr, tr_with};
use drawing::Drawing;
use web_sys::Element;
use yew::prelude::*;

/// A pointer that moved further than this, in pixels, is not a click any more.
const CLICK: f64 = 4.0;
/// A pointer this close to something, in pixels, points at it.
pub const REACH: f64 = 10.0;

/// How the picture moves with the playhead.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ChartPace {
    /// The playhead when the picture was made.
    pub drawn_at: SimTime,
    /// Pixels per microsecond.
    pub scale: f64,
    /// Whether the playhead stays visible.
    pub follows: bool,
    /// Whether the picture moves to the left while the playhead stands still. Otherwise the playhead moves.
    pub scrolls: bool,
}

impl ChartPace {
    /// The pace of a picture that was made when the playhead was at `drawn_at`.
    pub fn of(pane: &Pane, drawn_at: SimTime) -> ChartPace {
        ChartPace {
            drawn_at,
            scale: pane.plot().scale(),
            follows: pane.follows,
            // At the beginning of a run the playhead moves, and the picture stays.
            scrolls: pane.follows && pane.view.from > 0,
        }
    }
}

/// The classes, ids and texts of a chart.
#[derive(PartialEq, Debug)]
pub struct ChartNames {
    /// The class of the chart's element.
    pub class: &'static str,
    /// The `data-testid`.
    pub test: &'static str,
    /// The prefix of the buttons' ids.
    pub prefix: &'static str,
    /// The accessible name.
    pub label: Key,
    /// The text that says how much is left out.
    pub left_out: Key,
    pub can_be_saved: bool,
}

#[derive(Properties, PartialEq)]
pub struct ChartProps {
    pub names: &'static ChartNames,
    /// `None` until the size of the chart is known.
    pub picture: Option<Shared<Diagram>>,
    pub pane: Pane,
    /// The playhead when the picture was made.
    pub drawn_at: SimTime,
    /// The selected thing, which is told to a screen reader.
    pub chosen: Option<Selectable>,
    /// Whether there is more than what is visible, so that a button can show all of it.
    pub can_fit: bool,
    pub send: Callback<Gesture>,
    /// Whether the focus follows when the name of a member selects that.
    pub by_key: bool,
}

#[function_component]
pub fn Chart(props: &ChartProps) -> Html {
    let (send, names) = (&props.send, props.names);
    let plot = use_gestures(send);
    let click = |gesture: Gesture| send.reform(move |_: MouseEvent| gesture);
    let button = |id: &str, name: &'static str, sign: &'static str, gesture: Gesture| {
        html! {
            <button type="button" id={format!("{}-{id}", names.prefix)} class="btn ghost icon"
                aria-label={name} title={name} onclick={click(gesture)}>{sign}</button>
        }
    };
    let keys = send.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(gesture) = gesture::by_key(&event) {
            event.prevent_default();
            keys.emit(gesture);
        }
    };
    let (picture, pace) = (
        props.picture.as_ref(),
        ChartPace::of(&props.pane, props.drawn_at),
    );
    let height = picture.map_or(0.0, |picture| picture.height);
    let left_out = picture.map_or(0, |picture| picture.left_out);
    let mut spots = picture.iter().flat_map(|picture| &picture.spots);
    let chosen = spots.find(|spot| Some(spot.thing) == props.chosen);
    let chosen = chosen.map(|spot| spot.description.clone());
    html! {
        <div class={names.class} dir="ltr" data-testid={names.test}>
            <div class="sq-scroll">
                <div class="sq-plot" ref={&plot} tabindex="0" role="application"
                    style={format!("min-height:{}px", height as u32)} aria-label={tr(names.label)} {onkeydown}>
                    if let Some(picture) = picture {
                        {memo(Drawing { picture: picture.clone(), pace, prefix: names.prefix })}
                    }
                </div>
                if let Some(picture) = picture {
                    {for picture.lanes.iter().map(|lane| name(lane, props.by_key))}
                }
                if let Some((at, words)) = &props.pane.tip {
                    <div class="sq-tip" data-testid={format!("{}-tip", names.test)} style={beside(*at, &plot)}>{words}</div>
                }
            </div>
            if left_out > 0 {
                <p class="sq-left-out" role="status">{tr_with(names.left_out, &[("n", &left_out)])}</p>
            }
            <p class="visually-hidden" role="status" data-testid={format!("{}-chosen", names.test)}>{chosen}</p>
            <div class="sq-tools">
                {button("out", tr!("sequence.zoom-out"), "−", Gesture::Zoom(1_500))}
                {button("in", tr!("sequence.zoom-in"), "+", Gesture::Zoom(667))}
                if props.can_fit { {button("fit", tr!("clients.fit"), "↔", Gesture::Fit)} }
                if !pace.follows {
                    {button("follow", tr!("sequence.follow"), "⇥", Gesture::Follow)}
                }
                if names.can_be_saved {
                    <button type="button" id={format!("{}-save", names.prefix)} class="btn" onclick={click(Gesture::Save)}
                        title={tr!("sequence.save")} aria-label={tr!("sequence.save")}>{"SVG"}</button>
                }
            </div>
        </div>
    }
}

/// The position of the tooltip: on the side where there is room.
fn beside(at: Point, plot: &NodeRef) -> String {
    let width = plot.cast::<Element>().map_or(0, |plot| plot.client_width());
    let (x, y) = (at.x as i32, at.y as i32 + 14);
    match x > width / 2 {
        true => format!("right:{}px;top:{y}px", width - x),
        false => format!("left:{x}px;top:{y}px"),
    }
}

/// The name of a lane. That of a member is a button that selects it.
fn name(lane: &LaneView, by_key: bool) -> Html {
    let style = format!("top:{}px;width:{}px", lane.y as i32, GUTTER as i32 - 6);
    match lane.of {
        Some(Address::Member(id)) => html! {
            <button type="button" class="sq-name" style={format!("{style};{}", term_style(lane.term))}
                data-lane={lane.name.clone()} aria-pressed={lane.selected.to_string()}
                onclick={super::click(Navigation::Select(CommandTarget::Member(id), by_key))}>{lane.name.clone()}</button>
        },
        _ => html! {
            <span class="sq-name" {style} data-lane={lane.name.clone()} title={lane.name.clone()}>{lane.name.clone()}</span>
        },
    }
}
