//! Composes a panel of a scenario's handout: the step's caption, its picture and its outcome.

use super::image_figure::view_figure;
use crate::ui::components::view_text_lines;
use crate::ui::player::Player;
use crate::ui::tools::image_export::FrameOptions;
use crate::ui::tools::stage;
use quorum_script::BlockView;
use quorum_sharing::image_export::animation::MessageMotion;
use quorum_view::scenarios::{Handout, HandoutPanel, text_direction};
use quorum_view::stage::geometry::format_coord;
use quorum_view::text_layout::{LINE_HEIGHT_EM, StyledText};
use yew::prelude::*;

/// The width for which a panel is laid out. `styles/print.css` scales it down.
const WIDTH: f64 = 800.0;
const LOG_WIDTH: f64 = 352.0;
const PADDING: f64 = 14.0;
const CAPTION_FONT_SIZE: f64 = 18.0;
const OUTCOME_FONT_SIZE: f64 = 15.0;

pub(crate) fn view_panel(handout: &Handout, panel: &HandoutPanel) -> Html {
    let shows_logs = panel.view == BlockView::Logs;
    let player = Player::of_block(handout.session_of(panel), &handout.usage, shows_logs);
    let number = panel.number.map(|it| format!("{it}. ")).unwrap_or_default();
    let caption = StyledText::strong(&(number + &panel.caption));
    let (caption, top) = view_paragraph(&caption, &panel.caption, PADDING, CAPTION_FONT_SIZE);
    let picture_height = figure_height(panel.view, &player, handout);
    let (outcome, bottom) = view_paragraph(
        &StyledText::with_code(&panel.outcome),
        "",
        top + picture_height + PADDING / 2.0,
        OUTCOME_FONT_SIZE,
    );
    let height = (bottom + PADDING / 2.0).round();
    let has_ring = panel.view == BlockView::Ring;
    let mut members = player.frame().members.iter();
    let has_log = !handout.usage.hides_controls && members.any(|it| it.log.is_some());
    let ring_width = match (has_ring, has_log) {
        (true, true) => WIDTH - LOG_WIDTH,
        (true, false) => WIDTH,
        (false, _) => PADDING / 2.0,
    };
    let figure_size = (WIDTH - ring_width - PADDING / 2.0, picture_height);
    let options = FrameOptions::at_rest(panel.view, panel.range);
    let place = |x: f64| format!("left:{}px;top:{}px", format_coord(x), format_coord(top));
    html! {
        <div class="image-frame handout-panel" style={format!("width:{}px;height:{}px", format_coord(WIDTH), format_coord(height))}>
            if has_ring { <div style={place(0.0)}>{stage::view_for_image(&player, (ring_width, picture_height), MessageMotion::Resting)}</div> }
            if !has_ring || has_log { <div style={place(ring_width)}>{view_figure(&player, figure_size, options)}</div> }
            <svg width={format_coord(WIDTH)} height={format_coord(height)}>
                <rect class="panel-border" x="0.5" y="0.5" width={format_coord(WIDTH - 1.0)} height={format_coord(height - 1.0)} rx="8" />
                <g class="panel-caption">{caption}</g>
                <g class="panel-outcome">{outcome}</g>
            </svg>
        </div>
    }
}

fn figure_height(view: BlockView, player: &Player, handout: &Handout) -> f64 {
    let usage = &handout.usage;
    let members = usage.max_members as f64;
    let clients = (usage.clients.len() + usage.other_clients.len()) as f64;
    let sides = player.frame().replication.partition_sides.len() as f64;
    match view {
        BlockView::Logs => (members * 44.0 + sides * 22.0 + 90.0).min(620.0),
        BlockView::States => (members * 12.0 + 334.0).min(520.0),
        BlockView::Sequence => ((members + clients) * 40.0 + 110.0).min(620.0),
        BlockView::Quorum => 310.0,
        _ if player.kubernetes().is_some() => 560.0,
        _ if members < 2.0 => 190.0,
        _ => (members * 44.0 + 116.0).clamp(262.0, 440.0),
    }
}

/// Renders `text` from `top` on, aligned for the writing direction of `sample`. Returns it with its bottom edge.
fn view_paragraph(text: &StyledText, sample: &str, top: f64, font_size: f64) -> (Html, f64) {
    let lines = text.wrap_with_direction((WIDTH - 2.0 * PADDING) / font_size);
    let (x, anchor) = match text_direction(sample) {
        "rtl" => (WIDTH - PADDING, "end"),
        _ => (PADDING, "start"),
    };
    let bottom = top + lines.len() as f64 * font_size * LINE_HEIGHT_EM;
    let lines = view_text_lines(&lines, (x, top), font_size);
    (html! { <g text-anchor={anchor}>{lines}</g> }, bottom + 4.0)
}
