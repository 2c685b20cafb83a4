//! Renders the picture of a chart as SVG.

use super::ChartPace;
use crate::ui::elements::term_style;
use crate::ui::pace::{Memo, Moving, Shared, mover};
use crate::view::sequence::{Diagram, GUTTER, Geometry, Shape};
use crate::view::stage::geometry::format_coord;
use yew::prelude::*;

#[derive(PartialEq)]
pub struct Drawing {
    pub picture: Shared<Diagram>,
    pub pace: ChartPace,
    pub prefix: &'static str,
}

impl Memo for Drawing {
    fn view(&self) -> Html {
        let axis = self.picture.axis.iter().map(|(x, time)| {
            html! { <text class="sq-time" x={format_coord(*x)} y="14">{time.clone()}</text> }
        });
        let (head, still): (Vec<&Shape>, Vec<&Shape>) = self
            .picture
            .shapes
            .iter()
            .partition(|shape| shape.look.follows_playhead());
        let picture: Html = axis.chain(still.into_iter().map(shape)).collect();
        let head: Html = head.into_iter().map(shape).collect();
        let moved = |content: Html, speed: f64| {
            let moving = Moving::Scroll(self.pace.drawn_at, speed);
            mover("g", "", moving, content)
        };
        let clip = format!("{}-clip", self.prefix);
        let (scale, scrolls) = (self.pace.scale, self.pace.scrolls);
        html! {
            <svg width="100%" height="100%" aria-hidden="true">
                <clipPath id={clip.clone()}><rect x={format_coord(GUTTER)} y="0" width="100%" height="100%" /></clipPath>
                <g clip-path={format!("url(#{clip})")}>
                    {moved(picture, if scrolls { -scale } else { 0.0 })}
                    {moved(head, if scrolls { 0.0 } else { scale })}
                </g>
            </svg>
        }
    }
}

fn shape(shape: &Shape) -> Html {
    let class = classes!(shape.look.class(), shape.selected.then_some("selected"));
    let style = shape.term.map_or("", term_style);
    match &shape.form {
        Geometry::Path(path) => html! { <path {class} {style} d={path.clone()} /> },
        Geometry::Rect(at, width, height) => html! {
            <rect {class} {style} x={format_coord(at.x)} y={format_coord(at.y)} width={format_coord(*width)} height={format_coord(*height)} />
        },
        Geometry::Text(at, words) => html! {
            <text {class} {style} x={format_coord(at.x)} y={format_coord(at.y)}>{words.clone()}</text>
        },
    }
}
