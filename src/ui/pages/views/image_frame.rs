//! Composes a frame of an exported image from a view of the run, the status line, and a scenario's title and caption.

use super::handout_panel;
use super::image_figure::view_figure;
use crate::ui::components::{status_color_class, view_text_lines};
use crate::ui::player::Player;
use crate::ui::tools::image_export::{Drawings, FrameOptions, LAYOUT_SIZE};
use crate::ui::tools::stage;
use quorum_script::BlockView;
use quorum_sharing::image_export::animation::MessageMotion;
use quorum_view::scenarios::{Handout, HandoutPanel};
use quorum_view::stage::geometry::format_coord;
use quorum_view::text_layout::{LINE_HEIGHT_EM, StyledText};
use yew::prelude::*;

/// The height of the caption and of the status line, which have room for two lines each.
const BAR_HEIGHT: f64 = 50.0;
const TITLE_HEIGHT: f64 = 28.0;
const FONT_SIZE: f64 = 17.0;
/// The width of the log beside the ring: the members' names, and four entries with their values.
const LOG_WIDTH: f64 = 344.0;
const LOG_MARGIN: f64 = 8.0;

pub(crate) struct ImageDrawings;

impl Drawings for ImageDrawings {
    fn frame(player: &Player, options: FrameOptions) -> Html {
        let (width, height) = LAYOUT_SIZE;
        let title_height = if options.title.is_empty() {
            0.0
        } else {
            TITLE_HEIGHT
        };
        let top = title_height + options.caption.map_or(0.0, |_| BAR_HEIGHT);
        let inner_height = height - top - BAR_HEIGHT;
        let has_ring = options.view == BlockView::Ring;
        let has_figure = !has_ring || options.has_log;
        let figure_left = match (has_ring, has_figure) {
            (true, true) => width - LOG_WIDTH,
            (true, false) => width,
            (false, _) => 0.0,
        };
        let size = (width - figure_left, inner_height - LOG_MARGIN);
        let place =
            |x: f64, y: f64| format!("left:{}px;top:{}px", format_coord(x), format_coord(y));
        let status = StyledText::of_status_line(player.narration(), &player.frame().names);
        html! {
            <div class="image-frame" style={format!("width:{}px;height:{}px", format_coord(width), format_coord(height))}>
                if has_ring {
                    <div style={place(0.0, top)}>{stage::view_for_image(player, (figure_left, inner_height), options.motion)}</div>
                }
                // The panels cover anything that reaches beyond the stage.
                <svg width={format_coord(width)} height={format_coord(height)}>
                    if has_ring && has_figure { {view_panel((figure_left, top), (LOG_WIDTH, inner_height))} }
                    if title_height > 0.0 { <g class="frame-title">{view_bar(0.0, title_height, &StyledText::strong(options.title))}</g> }
                    if let Some(caption) = options.caption { <g class="frame-caption">{view_bar(title_height, BAR_HEIGHT, &StyledText::plain(caption))}</g> }
                    <g class="frame-status" data-tone={status_color_class(player.narration().tone)}>{view_bar(top + inner_height, BAR_HEIGHT, &status)}</g>
                </svg>
                if has_figure { <div style={place(figure_left, top + LOG_MARGIN)}>{view_figure(player, size, options)}</div> }
            </div>
        }
    }

    fn ring(player: &Player, size: (f64, f64)) -> Html {
        stage::view_for_image(player, size, MessageMotion::Resting)
    }

    fn panel(handout: &Handout, panel: &HandoutPanel) -> Html {
        handout_panel::view_panel(handout, panel)
    }
}

fn view_panel((x, y): (f64, f64), (width, height): (f64, f64)) -> Html {
    html! { <rect class="frame-panel" x={format_coord(x)} y={format_coord(y)} width={format_coord(width)} height={format_coord(height)} /> }
}

/// Renders a bar across the frame, with centred text.
fn view_bar(top: f64, height: f64, text: &StyledText) -> Html {
    let width = LAYOUT_SIZE.0;
    let (font_size, lines) = text.fit((width - 24.0, height - 4.0), FONT_SIZE);
    let margin = (height - lines.len() as f64 * font_size * LINE_HEIGHT_EM) / 2.0;
    html! { <>{view_panel((0.0, top), (width, height))}{view_text_lines(&lines, (width / 2.0, top + margin), font_size)}</> }
}
