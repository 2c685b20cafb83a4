//! A chart over time with lanes, which a person zooms and moves: messages, and the operations of clients.

mod gesture;
mod svg;
mod viewport;

pub use gesture::{Gesture, use_gestures};
pub use viewport::{ChartViewport, GestureResult};

use super::term_style;
use crate::cluster::Address;
use crate::sim::SimTime;
use crate::ui::player::Navigation;
use crate::ui::scheduler::{Shared, memo};
use crate::view::commands::CommandTarget;
use crate::view::sequence::{Diagram, GUTTER, LaneView, Selectable};
use crate::view::stage::geometry::Point;
use crate::words::{Key, tr, tr_with};
use svg::ChartSvgProps;
use web_sys::Element;
use yew::prelude::*;

/// A pointer that moved further than this, in pixels, is not a click any more.
const DRAG_THRESHOLD_PX: f64 = 4.0;
/// A pointer this close to something, in pixels, points at it.
pub const HIT_RADIUS_PX: f64 = 10.0;

/// How the picture moves with the playhead.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ChartScroll {
    /// The playhead when the picture was made.
    pub rendered_at: SimTime,
    /// Pixels per microsecond.
    pub px_per_us: f64,
    /// Whether the playhead stays visible.
    pub follows_playhead: bool,
    /// Whether the picture moves to the left while the playhead stands still. Otherwise the playhead moves.
    pub is_scrolling: bool,
}

impl ChartScroll {
    /// The pace of a picture that was made when the playhead was at `rendered_at`.
    pub fn new(pane: &ChartViewport, rendered_at: SimTime) -> ChartScroll {
        ChartScroll {
            rendered_at,
            px_per_us: pane.plot().scale(),
            follows_playhead: pane.follows_playhead,
            // At the beginning of a run the playhead moves, and the picture stays.
            is_scrolling: pane.follows_playhead && pane.window.from > 0,
        }
    }
}

/// The classes, ids and texts of a chart.
#[derive(PartialEq, Debug)]
pub struct ChartConfig {
    /// The class of the chart's element.
    pub class: &'static str,
    /// The `data-testid`.
    pub test_id: &'static str,
    /// The prefix of the buttons' ids.
    pub id_prefix: &'static str,
    /// The accessible name.
    pub aria_label: Key,
    /// The text that says how much is left out.
    pub omitted_text: Key,
    pub can_export: bool,
}

#[derive(Properties, PartialEq)]
pub struct ChartProps {
    pub config: &'static ChartConfig,
    /// `None` until the size of the chart is known.
    pub diagram: Option<Shared<Diagram>>,
    pub pane: ChartViewport,
    /// The playhead when the picture was made.
    pub rendered_at: SimTime,
    /// The selected thing, which is told to a screen reader.
    pub selected: Option<Selectable>,
    /// Whether there is more than what is visible, so that a button can show all of it.
    pub can_zoom_to_fit: bool,
    pub on_gesture: Callback<Gesture>,
    /// Whether the focus follows when the name of a member selects that.
    pub focus_on_select: bool,
}

#[function_component]
pub fn Chart(props: &ChartProps) -> Html {
    let (on_gesture, config) = (&props.on_gesture, props.config);
    let plot = use_gestures(on_gesture);
    let click = |gesture: Gesture| on_gesture.reform(move |_: MouseEvent| gesture);
    let button = |id: &str, name: &'static str, icon: &'static str, gesture: Gesture| {
        html! {
            <button type="button" id={format!("{}-{id}", config.id_prefix)} class="btn ghost icon"
                aria-label={name} title={name} onclick={click(gesture)}>{icon}</button>
        }
    };
    let on_key = on_gesture.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(gesture) = gesture::from_key_event(&event) {
            event.prevent_default();
            on_key.emit(gesture);
        }
    };
    let (diagram, scroll) = (
        props.diagram.as_ref(),
        ChartScroll::new(&props.pane, props.rendered_at),
    );
    let height = diagram.map_or(0.0, |diagram| diagram.height);
    let omitted = diagram.map_or(0, |diagram| diagram.left_out);
    let mut spots = diagram.iter().flat_map(|diagram| &diagram.spots);
    let selected = spots.find(|spot| Some(spot.thing) == props.selected);
    let selected = selected.map(|spot| spot.description.clone());
    html! {
        <div class={config.class} dir="ltr" data-testid={config.test_id}>
            <div class="sq-scroll">
                <div class="sq-plot" ref={&plot} tabindex="0" role="application"
                    style={format!("min-height:{}px", height as u32)} aria-label={tr(config.aria_label)} {onkeydown}>
                    if let Some(diagram) = diagram {
                        {memo(ChartSvgProps { diagram: diagram.clone(), scroll, id_prefix: config.id_prefix })}
                    }
                </div>
                if let Some(diagram) = diagram {
                    {for diagram.lanes.iter().map(|lane| view_lane_label(lane, props.focus_on_select))}
                }
                if let Some((at, text)) = &props.pane.tooltip {
                    <div class="sq-tip" data-testid={format!("{}-tip", config.test_id)} style={tooltip_style(*at, &plot)}>{text}</div>
                }
            </div>
            if omitted > 0 {
                <p class="sq-left-out" role="status">{tr_with(config.omitted_text, &[("n", &omitted)])}</p>
            }
            <p class="visually-hidden" role="status" data-testid={format!("{}-chosen", config.test_id)}>{selected}</p>
            <div class="sq-tools">
                {button("out", tr!("sequence.zoom-out"), "−", Gesture::Zoom(1_500))}
                {button("in", tr!("sequence.zoom-in"), "+", Gesture::Zoom(667))}
                if props.can_zoom_to_fit { {button("fit", tr!("clients.fit"), "↔", Gesture::ZoomToFit)} }
                if !scroll.follows_playhead {
                    {button("follow", tr!("sequence.follow"), "⇥", Gesture::FollowPlayhead)}
                }
                if config.can_export {
                    <button type="button" id={format!("{}-save", config.id_prefix)} class="btn" onclick={click(Gesture::SaveSvg)}
                        title={tr!("sequence.save")} aria-label={tr!("sequence.save")}>{"SVG"}</button>
                }
            </div>
        </div>
    }
}

/// The position of the tooltip: on the side where there is room.
fn tooltip_style(at: Point, plot: &NodeRef) -> String {
    let width = plot.cast::<Element>().map_or(0, |plot| plot.client_width());
    let (x, y) = (at.x as i32, at.y as i32 + 14);
    if x > width / 2 {
        format!("right:{}px;top:{y}px", width - x)
    } else {
        format!("left:{x}px;top:{y}px")
    }
}

/// The name of a lane. That of a member is a button that selects it.
fn view_lane_label(lane: &LaneView, focus_on_select: bool) -> Html {
    let style = format!("top:{}px;width:{}px", lane.y as i32, GUTTER as i32 - 6);
    match lane.of {
        Some(Address::Member(id)) => html! {
            <button type="button" class="sq-name" style={format!("{style};{}", term_style(lane.term))}
                data-lane={lane.name.clone()} aria-pressed={lane.selected.to_string()}
                onclick={super::on_click(Navigation::Select(CommandTarget::Member(id), focus_on_select))}>{lane.name.clone()}</button>
        },
        _ => html! {
            <span class="sq-name" {style} data-lane={lane.name.clone()} title={lane.name.clone()}>{lane.name.clone()}</span>
        },
    }
}
