//! The messages in the *Logs* view. During playback they travel between the rows. In a still picture each rests at its
//! follower's row, because halfway it would seem to belong to another one.

use super::{view_rect, view_text};
use crate::ui::components::term_style;
use crate::ui::player::{Navigation, Player, dispatcher};
use crate::ui::scheduler::{Memo, MessagePath, MotionKind, keyed_memo, view_animated};
use quorum_raft::Term;
use quorum_view::commands::CommandTarget;
use quorum_view::logs_view::{Layout, LogsView, RowMessage};
use quorum_view::stage::geometry::{Point, svg_translate};
use yew::prelude::*;

pub(crate) fn view_at_rest(logs: &LogsView) -> Html {
    let messages = logs.messages.iter().map(|message| {
        let top = if message.is_response { message.from_top } else { message.to_top };
        html! { <g transform={svg_translate(Point::new(0.0, top))}>{view_message(message, &logs.layout)}</g> }
    });
    html! { <g aria-hidden="true">{for messages}</g> }
}

pub(crate) fn view_moving(logs: &LogsView, player: &Player, scale: f64) -> Html {
    // The frame leaves out the messages that will be sent after the next change of speed.
    let last = player
        .frame()
        .messages_in_flight
        .iter()
        .map(|it| it.id)
        .max();
    let messages = logs.messages.iter().filter(|it| Some(it.flight.id) <= last);
    let messages =
        messages.map(|it| keyed_memo(it.flight.id.0, MovingMessage(it.clone(), logs.layout)));
    html! { <div class="logs-messages" style={format!("scale:{scale:.3}")} aria-hidden="true">{for messages}</div> }
}

#[derive(PartialEq)]
struct MovingMessage(RowMessage, Layout);

impl Memo for MovingMessage {
    fn view(&self) -> Html {
        let MovingMessage(message, layout) = self;
        let path = MessagePath {
            sent_at: message.flight.sent,
            arrives_at: message.flight.arrives,
            held_since: message.flight.held_since,
            start_point: Point::new(0.0, message.from_top),
            end_point: Point::new(0.0, message.to_top),
            max_progress: 1.0,
        };
        view_animated(
            "svg",
            "",
            MotionKind::Message(path),
            view_message(message, layout),
        )
    }
}

fn view_message(message: &RowMessage, layout: &Layout) -> Html {
    let flight = &message.flight;
    let select = Navigation::Select(CommandTarget::Message(flight.id), false);
    let (x, y) = (layout.lane_x, layout.cell_middle());
    html! {
        // A moving message has often left the pointer before a click ends.
        <g class="row-message" data-flight={flight.id.0.to_string()} onpointerdown={dispatcher().reform(move |_: PointerEvent| select)}>
            <title>{flight.description.clone()}</title>
            if message.entries.is_empty() {
                <g class="small-entry" style="--term:var(--ink)">
                    {view_rect("", (x - 7.5, y - 7.5), (15.0, 15.0), if message.is_response { 7.5 } else { 2.0 })}
                    {view_text("", (x, y), Some(11.0), message.symbol.to_owned())}
                </g>
            }
            {for message.entries.iter().map(|(position, term)| view_small_entry(*position, *term, layout))}
        </g>
    }
}

/// Renders an entry on the upper right corner of a cell, where it leaves the cell's own term readable.
pub(crate) fn view_small_entry(position: usize, term: Term, layout: &Layout) -> Html {
    let (text, height) = (
        term.to_string(),
        (0.44 * layout.cell_height.min(layout.cell_width)).clamp(12.0, 20.0),
    );
    let width = height * (0.55 + 0.45 * text.len() as f64);
    let (left, top) = (
        layout.column_left(position) + layout.cell_width - width + 2.0,
        layout.cell_top - 0.45 * height,
    );
    html! {
        <g class="small-entry" style={term_style(term)}>
            {view_rect("", (left, top), (width, height), 3.0)}
            {view_text("", (left + width / 2.0, top + height / 2.0), Some((0.72 * height).max(10.0)), text)}
        </g>
    }
}
