//! A zoomable, pannable swimlane chart over time, used for the message sequence diagram and the client history.

mod gesture;
mod svg;
mod viewport;

pub(crate) use gesture::{Gesture, use_gestures};
pub(crate) use svg::view_still;
pub(crate) use viewport::{ChartViewport, GestureResult};

use super::term_style;
use crate::ui::player::Navigation;
use crate::ui::scheduler::{Shared, memo};
use quorum_cluster::Address;
use quorum_sim::SimTime;
use quorum_view::commands::CommandTarget;
use quorum_view::sequence::{Diagram, GUTTER_WIDTH, LaneView, Selectable};
use quorum_view::stage::geometry::Point;
use quorum_words::{Key, tr, tr_with};
use svg::ChartSvgProps;
use web_sys::Element;
use yew::prelude::*;

/// The distance that a pressed pointer must move to count as a drag instead of a click.
const DRAG_THRESHOLD_PX: f64 = 4.0;
/// The maximum distance between the pointer and an item for hovering or clicking it.
pub(crate) const HIT_RADIUS_PX: f64 = 10.0;

/// The parameters for animating a chart between renders as the playhead advances.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct ChartScrollAnimation {
    /// The playhead time at which the diagram was laid out.
    pub playhead_at_render: SimTime,
    pub px_per_us: f64,
    /// Whether the chart pans automatically to keep the playhead visible.
    pub follows_playhead: bool,
    /// Whether the content scrolls left under a fixed playhead. Otherwise the playhead moves over fixed content.
    pub scrolls_under_playhead: bool,
}

impl ChartScrollAnimation {
    pub(crate) fn new(viewport: &ChartViewport, rendered_at: SimTime) -> ChartScrollAnimation {
        ChartScrollAnimation {
            playhead_at_render: rendered_at,
            px_per_us: viewport.plot_scale().px_per_us(),
            follows_playhead: viewport.follows_playhead,
            // Until the first window of a run is full, the playhead moves instead of the content.
            scrolls_under_playhead: viewport.follows_playhead && viewport.time_window.from > 0,
        }
    }
}

/// The CSS class, element ids and labels of one kind of chart.
#[derive(PartialEq, Debug)]
pub(crate) struct ChartConfig {
    pub class: &'static str,
    pub test_id: &'static str,
    /// The prefix of the ids of the chart's buttons and SVG clip path.
    pub id_prefix: &'static str,
    pub aria_label: Key,
    /// The translation key of the notice that some items are not drawn. Its placeholder `{n}` is their number.
    pub omitted_notice_key: Key,
    pub can_export: bool,
}

#[derive(Properties, PartialEq)]
pub(crate) struct ChartProps {
    pub config: &'static ChartConfig,
    /// `None` until the size of the chart is known.
    pub diagram: Option<Shared<Diagram>>,
    pub viewport: ChartViewport,
    /// The playhead time at which `diagram` was laid out.
    pub playhead_at_render: SimTime,
    /// The selected item, whose description is announced to screen readers.
    pub selected: Option<Selectable>,
    /// Whether to show the zoom-to-fit button.
    pub shows_zoom_to_fit: bool,
    pub on_gesture: Callback<Gesture>,
    /// Whether selecting a member by clicking its lane label also moves the keyboard focus to its command buttons.
    pub lane_focuses_commands: bool,
    /// The tool's own elements, which precede the zoom buttons.
    pub tools: Html,
}

#[function_component]
pub(crate) fn Chart(props: &ChartProps) -> Html {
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
    let diagram = props.diagram.as_ref();
    let scroll = ChartScrollAnimation::new(&props.viewport, props.playhead_at_render);
    let height = diagram.map_or(0.0, |diagram| diagram.height);
    let omitted = diagram.map_or(0, |diagram| diagram.omitted);
    let mut hit_targets = diagram.iter().flat_map(|diagram| &diagram.hit_targets);
    let selected = hit_targets.find(|hit_target| Some(hit_target.target) == props.selected);
    let selected = selected.map(|hit_target| hit_target.description.clone());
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
                    {for diagram.lanes.iter().map(|lane| view_lane_label(lane, props.lane_focuses_commands))}
                }
                if let Some((at, text)) = &props.viewport.tooltip {
                    <div class="sq-tip" data-testid={format!("{}-tip", config.test_id)} style={tooltip_style(*at, &plot)}>{text}</div>
                }
            </div>
            if omitted > 0 {
                <p class="sq-left-out" role="status">{tr_with(config.omitted_notice_key, &[("n", &omitted)])}</p>
            }
            <p class="visually-hidden" role="status" data-testid={format!("{}-chosen", config.test_id)}>{selected}</p>
            <div class="sq-tools">
                {props.tools.clone()}
                {button("out", tr!("sequence.zoom-out"), "−", Gesture::Zoom(1_500))}
                {button("in", tr!("sequence.zoom-in"), "+", Gesture::Zoom(667))}
                if props.shows_zoom_to_fit { {button("fit", tr!("clients.fit"), "↔", Gesture::ZoomToFit)} }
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

/// Returns the CSS that positions the tooltip below `at`, extending towards the side with more space.
fn tooltip_style(at: Point, plot: &NodeRef) -> String {
    let width = plot.cast::<Element>().map_or(0, |plot| plot.client_width());
    let (x, y) = (at.x as i32, at.y as i32 + 14);
    if x > width / 2 {
        format!("right:{}px;top:{y}px", width - x)
    } else {
        format!("left:{x}px;top:{y}px")
    }
}

/// Renders a lane's label. A member's label is a button that selects the member.
fn view_lane_label(lane: &LaneView, focus_on_select: bool) -> Html {
    let style = format!(
        "top:{}px;width:{}px",
        lane.y as i32,
        GUTTER_WIDTH as i32 - 6
    );
    match lane.address {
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
