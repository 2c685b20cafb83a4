//! Renders a chart's [`Diagram`] as SVG.

use super::ChartScrollAnimation;
use crate::ui::components::term_style;
use crate::ui::scheduler::{Memo, MotionKind, Shared, view_animated};
use crate::view::sequence::{Diagram, GUTTER_WIDTH, Geometry, Shape};
use crate::view::stage::geometry::format_coord;
use yew::prelude::*;

#[derive(PartialEq)]
pub struct ChartSvgProps {
    pub diagram: Shared<Diagram>,
    pub scroll: ChartScrollAnimation,
    pub id_prefix: &'static str,
}

impl Memo for ChartSvgProps {
    fn view(&self) -> Html {
        let axis = self.diagram.axis.iter().map(|(x, time)| {
            html! { <text class="sq-time" x={format_coord(*x)} y="14">{time.clone()}</text> }
        });
        let shapes = self.diagram.shapes.iter();
        let (playhead, fixed): (Vec<&Shape>, Vec<&Shape>) =
            shapes.partition(|shape| shape.look.follows_playhead());
        let content: Html = axis.chain(fixed.into_iter().map(view_shape)).collect();
        let playhead: Html = playhead.into_iter().map(view_shape).collect();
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
                    {animate(content, if scrolls { -scale } else { 0.0 })}
                    {animate(playhead, if scrolls { 0.0 } else { scale })}
                </g>
            </svg>
        }
    }
}

/// Renders a diagram with its lane names as one `<svg>` of the given size, without animation or controls.
pub fn view_still(diagram: &Diagram, (width, height): (f64, f64)) -> Html {
    let axis = diagram.axis.iter().map(|(x, time)| {
        html! { <text class="sq-time" x={format_coord(*x)} y="14">{time.clone()}</text> }
    });
    let names = diagram.lanes.iter().map(|lane| {
        html! {
            <text class="sq-lane-name" style={term_style(lane.term)} x={format_coord(GUTTER_WIDTH - 6.0)}
                y={format_coord(lane.y + 4.0)}>{lane.name.clone()}</text>
        }
    });
    html! {
        <svg class="sequence sq-still" width={format_coord(width)} height={format_coord(height)}>
            {for axis.chain(diagram.shapes.iter().map(view_shape)).chain(names)}
        </svg>
    }
}

fn view_shape(shape: &Shape) -> Html {
    let class = classes!(shape.look.class(), shape.selected.then_some("selected"));
    let style = shape.term.map_or("", term_style);
    match &shape.form {
        Geometry::Path(path) => html! { <path {class} {style} d={path.clone()} /> },
        Geometry::Rect(at, width, height) => html! {
            <rect {class} {style} x={format_coord(at.x)} y={format_coord(at.y)} width={format_coord(*width)} height={format_coord(*height)} />
        },
        Geometry::Text(at, text) => html! {
            <text {class} {style} x={format_coord(at.x)} y={format_coord(at.y)}>{text.clone()}</text>
        },
    }
}
