//! The SVG elements of both figures.

use crate::ui::components::view_text_lines;
use quorum_view::figure::{Align, Label};
use quorum_view::stage::geometry::{Point, Rect, format_coord};
use yew::prelude::*;

/// Renders a figure of `size`, drawn at `scale`.
pub(crate) fn view_svg(
    class: &'static str,
    (width, height): (f64, f64),
    scale: f64,
    content: Html,
) -> Html {
    let pixels = |length: f64| format_coord((length * scale).floor());
    let view_box = format!("0 0 {} {}", format_coord(width), format_coord(height));
    html! { <svg class={classes!("figure-svg", class)} width={pixels(width)} height={pixels(height)} viewBox={view_box}>{content}</svg> }
}

/// Renders a figure in the middle of an area of `size`.
pub(crate) fn view_centred((width, height): (f64, f64), figure: Html) -> Html {
    html! { <div class="figure-centred" style={format!("width:{}px;height:{}px", format_coord(width), format_coord(height))}>{figure}</div> }
}

pub(crate) fn view_rect(class: &'static str, rect: Rect, corner: f64) -> Html {
    html! {
        <rect {class} x={format_coord(rect.left)} y={format_coord(rect.top)} width={format_coord(rect.width())} height={format_coord(rect.height())}
            rx={format_coord(corner)} />
    }
}

/// Renders a label, which screen readers skip: the element that it belongs to has a description.
/// It must not be inside a button, whose name would then have to contain its text.
pub(crate) fn view_label(class: &'static str, label: &Label) -> Html {
    let anchor = match label.align {
        Align::Start => "start",
        Align::Middle => "middle",
        _ => "end",
    };
    let x = label.bounds.left + label.bounds.width() * label.align.fraction();
    html! { <g {class} text-anchor={anchor} aria-hidden="true">{view_text_lines(&label.lines, (x, label.bounds.top), label.font_size)}</g> }
}

pub(crate) fn view_optional_label(class: &'static str, label: Option<&Label>) -> Html {
    label.map(|it| view_label(class, it)).unwrap_or_default()
}

/// Returns the path command `command` with its point.
pub(crate) fn path_to(command: &str, to: Point) -> String {
    format!("{command}{} {}", format_coord(to.x), format_coord(to.y))
}
