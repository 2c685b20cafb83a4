//! Renders a chart's [`Diagram`] as SVG.

use super::ChartScrollAnimation;
use crate::ui::components::term_style;
use crate::ui::scheduler::{Memo, MotionKind, Shared, view_animated};
use quorum_view::sequence::{Diagram, GUTTER_WIDTH, Geometry, Shape};
use quorum_view::stage::geometry::format_coord;
use yew::prelude::*;

#[derive(PartialEq)]
pub(crate) struct ChartSvgProps {
    pub diagram: Shared<Diagram>,
    pub scroll: ChartScrollAnimation,
    pub id_prefix: &'static str,
}

impl Memo for ChartSvgProps {
    fn view(&self) -> Html {
        // The playhead shades the lanes and arrows, but not the markers and labels.
        let shapes = &self.diagram.shapes;
        let is_fixed = |shape: &&Shape| !shape.style.follows_playhead();
        let (below, rest) = shapes.split_at(shapes.iter().take_while(is_fixed).count());
        let (playhead, above) = rest.split_at(rest.iter().take_while(|it| !is_fixed(it)).count());
        let below = html! { <>{view_axis(&self.diagram)}{view_shapes(below)}</> };
        let animate = |inner: Html, speed: f64| {
            let motion = MotionKind::ChartScroll(self.scroll.playhead_at_render, speed);
            view_animated("g", "", motion, inner)
        };
        let clip = format!("{}-clip", self.id_prefix);
        let (scale, scrolls) = (self.scroll.px_per_us, self.scroll.scrolls_under_playhead);
        html! {
            <svg width="100%" height="100%" aria-hidden="true">
                <clipPath id={clip.clone()}><rect x={format_coord(GUTTER_WIDTH)} y="0" width="100%" height="100%" /></clipPath>
                <g clip-path={format!("url(#{clip})")}>
                    {animate(below, if scrolls { -scale } else { 0.0 })}
                    {animate(view_shapes(playhead), if scrolls { 0.0 } else { scale })}
                    {animate(view_shapes(above), if scrolls { -scale } else { 0.0 })}
                </g>
            </svg>
        }
    }
}

/// Renders a diagram with its lane names as one `<svg>` of the given size, without animation or controls.
pub(crate) fn view_still(diagram: &Diagram, (width, height): (f64, f64)) -> Html {
    let names = diagram.lanes.iter().map(|lane| {
        html! {
            <text class="sq-lane-name" style={term_style(lane.term)} x={format_coord(GUTTER_WIDTH - 6.0)}
                y={format_coord(lane.y + 4.0)}>{lane.name.clone()}</text>
        }
    });
    html! {
        <svg class="sequence sq-still" width={format_coord(width)} height={format_coord(height)}>
            {view_axis(diagram)}{view_shapes(&diagram.shapes)}{for names}
        </svg>
    }
}

fn view_axis(diagram: &Diagram) -> Html {
    let ticks = diagram.axis.iter().map(|(x, time)| {
        html! { <text class="sq-time" x={format_coord(*x)} y="14">{time.clone()}</text> }
    });
    ticks.collect()
}

fn view_shapes(shapes: &[Shape]) -> Html {
    shapes.iter().map(view_shape).collect()
}

fn view_shape(shape: &Shape) -> Html {
    let class = classes!(shape.style.class(), shape.selected.then_some("selected"));
    let style = shape.term.map_or("", term_style);
    match &shape.geometry {
        Geometry::Path(path) => html! { <path {class} {style} d={path.clone()} /> },
        Geometry::Rect(at, width, height) => html! {
            <rect {class} {style} x={format_coord(at.x)} y={format_coord(at.y)} width={format_coord(*width)} height={format_coord(*height)} />
        },
        Geometry::Text(at, text) => html! {
            <text {class} {style} x={format_coord(at.x)} y={format_coord(at.y)}>{text.clone()}</text>
        },
    }
}
