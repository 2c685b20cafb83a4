//! Messages on their way, and where they were lost.

use crate::ui::components::{on_click, term_style};
use crate::ui::player::Navigation;
use crate::ui::scheduler::{Memo, MessagePath, MotionKind, Shared, view_animated};
use crate::view::commands::CommandTarget;
use crate::view::replication::display_width;
use crate::view::stage::aria_labels::loss_label;
use crate::view::stage::geometry::{
    LabelSide, MemberMetrics, NAME_OFFSET, Point, StageMarker, flight_fraction, format_coord,
    translate,
};
use crate::view::{FlightView, LossView, MessageShape};
use yew::prelude::*;

/// A message: a solid card for a request, a hollow pill for a reply, and a dot if it has no label.
#[derive(PartialEq)]
pub struct MessageProps {
    pub message: Shared<FlightView>,
    pub path: MessagePath,
    pub is_selected: bool,
    /// Whether the text of a lesson refers to the message (`true`), or to one of its ends (`false`).
    pub highlight: Option<bool>,
    /// The path of its label, while that can be read.
    pub label_path: Option<MessagePath>,
    pub metrics: MemberMetrics,
    /// The scale of small shapes, from 0 to 1.
    pub scale: f64,
}

/// The size of a card without its label, in pixels.
pub const UNLABELLED_SIZE: (f64, f64) = (15.0, 10.0);

/// The width of a label in the monospaced face.
fn label_width(label: &str) -> f64 {
    label.chars().count() as f64 * 6.7
}

fn color_style(flight: &FlightView) -> &'static str {
    flight.term.map_or("--term:var(--ink2)", term_style)
}

impl Memo for MessageProps {
    fn view(&self) -> Html {
        let flight = &self.message;
        let onclick = on_click(Navigation::Select(CommandTarget::Message(flight.id), false));
        if flight.label.is_empty() {
            let dot = html! { <circle r={format_coord(2.0 + 2.0 * self.scale)} /> };
            return html! {
                <div class="flight dot" style={color_style(flight)} aria-hidden="true" data-flight={flight.id.0.to_string()} {onclick}>
                    {view_animated("svg", "", MotionKind::Message(self.path), dot)}
                </div>
            };
        }
        let card = self.metrics.card_size(display_width(&flight.label));
        let unlabelled = (
            UNLABELLED_SIZE.0 * self.scale,
            UNLABELLED_SIZE.1 * self.scale,
        );
        let (shape, corner) = match flight.shape {
            MessageShape::Request => ("request", 0.2),
            MessageShape::Granted | MessageShape::Refused => ("reply", 0.5),
        };
        let held = flight.stopped.is_some();
        let class = classes!(
            "flight",
            shape,
            held.then_some("held"),
            self.is_selected.then_some("selected")
        );
        let highlighted = self
            .highlight
            .map(|is_self| if is_self { "itself" } else { "end" });
        let frame = |(width, height): (f64, f64), grow: f64| {
            html! {
                <rect x={format_coord(-width / 2.0 - grow)} y={format_coord(-height / 2.0 - grow)}
                    width={format_coord(width + 2.0 * grow)} height={format_coord(height + 2.0 * grow)} rx={format_coord(corner * (height + 2.0 * grow))} />
            }
        };
        let shape = |size: (f64, f64)| {
            html! {
                <>
                    if self.is_selected || self.highlight == Some(true) { <g class="frame">{frame(size, 4.0)}</g> }
                    {frame(size, 0.0)}
                    if held { <path class="bars" d={format!("M{0} -6v12m4 -12v12", format_coord(size.0 / 2.0 + 4.0))} /> }
                </>
            }
        };
        let label = self.label_path.map(|path| {
            let text = html! {
                <>{shape(card)}<g font-size={format_coord(self.metrics.chip_font)}><text dy="0.34em">{flight.label.clone()}</text></g></>
            };
            view_animated("svg", "label", MotionKind::Message(path), text)
        });
        html! {
            <div {class} style={color_style(flight)} role="img" data-spoken={highlighted} data-flight={flight.id.0.to_string()}
                {onclick} aria-label={flight.description.clone()}>
                // A label that is shown all the way needs no shape below it.
                if self.label_path != Some(self.path) { {view_animated("svg", "", MotionKind::Message(self.path), shape(unlabelled))} }
                {label}
            </div>
        }
    }
}

/// A cross where a message was lost, with what it was.
#[derive(PartialEq)]
pub struct LostMessageProps {
    pub loss: Shared<LossView>,
    pub position: Point,
    /// The side with room for the name; `None` if there is no room.
    pub label_side: Option<LabelSide>,
}

impl LostMessageProps {
    /// The place where a message was lost, and its name, which prefers the side that the message came from.
    pub fn marker(loss: &LossView, path: &MessagePath) -> StageMarker {
        let fraction =
            flight_fraction(path.sent_at.0, path.arrives_at.0, loss.at.0).min(path.max_progress);
        StageMarker {
            at: path.start.towards(path.end, fraction),
            name: label_width(&loss.flight.label),
            side: if path.start.x <= path.end.x {
                LabelSide::Left
            } else {
                LabelSide::Right
            },
        }
    }
}

impl Memo for LostMessageProps {
    fn view(&self) -> Html {
        let flight = &self.loss.flight;
        let name = self.label_side.map(|side| {
            let (x, anchor) = match side {
                LabelSide::Left => (-NAME_OFFSET, "end"),
                LabelSide::Right => (NAME_OFFSET, "start"),
            };
            html! { <text x={format_coord(x)} y="4" text-anchor={anchor}>{flight.label.clone()}</text> }
        });
        html! {
            <g class="loss" transform={translate(self.position)} style={color_style(flight)} role="img" data-testid="loss"
                aria-label={loss_label(&self.loss)}>
                <path d="M-6 -6L6 6M6 -6L-6 6" />
                {name}
            </g>
        }
    }
}
