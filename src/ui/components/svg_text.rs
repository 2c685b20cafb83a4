//! Text in an SVG drawing that is exported as an image.

use super::term_style;
use quorum_view::stage::geometry::format_coord;
use quorum_view::text_layout::{LINE_HEIGHT_EM, StyledText, TextStyle};
use yew::prelude::*;

/// Renders `lines` below `top`. CSS decides whether they start at `x` or are centred on it.
pub(crate) fn view_text_lines(lines: &[StyledText], (x, top): (f64, f64), font_size: f64) -> Html {
    let lines = lines.iter().enumerate().map(|(row, line)| {
        let runs = line.runs().map(|(text, style)| match style {
            TextStyle::Emphasis => html! { <tspan class="text-emphasis">{text}</tspan> },
            TextStyle::Member(term) => html! { <tspan class="text-member" style={term_style(term)}>{text}</tspan> },
            TextStyle::Code => html! { <tspan class="text-code">{text}</tspan> },
            _ => text.into(),
        });
        let y = top + (row as f64 + 0.5) * LINE_HEIGHT_EM * font_size;
        html! { <text x={format_coord(x)} y={format_coord(y)} dy="0.36em" font-size={format_coord(font_size)}>{for runs}</text> }
    });
    lines.collect()
}
