//! Draws a message in flight (a Raft RPC or a client request) on the stage, and the cross that marks a lost one.

use crate::ui::components::{on_activation_key, term_style};
use crate::ui::player::{Navigation, dispatcher};
use crate::ui::scheduler::{Memo, MessagePath, MotionKind, Shared, view_animated};
use quorum_view::commands::CommandTarget;
use quorum_view::replication::display_width;
use quorum_view::stage::aria_labels::lost_message_label;
use quorum_view::stage::geometry::{
    LABEL_OFFSET_PX, LabelSide, MemberMetrics, Point, StageMarker, flight_fraction, format_coord,
    svg_translate,
};
use quorum_view::stage::message_placement::UNLABELLED_SIZE;
use quorum_view::{InFlightMessageView, LostMessageView, MessageShape, Names};
use yew::prelude::*;

/// Props of a message in flight, drawn as a solid card (request), a hollow pill (reply) or a dot (no label).
#[derive(PartialEq)]
pub(crate) struct MessageProps {
    pub message: Shared<InFlightMessageView>,
    pub path: MessagePath,
    pub is_selected: bool,
    pub names: Shared<Names>,
    /// Whether the keyboard can reach the message.
    pub is_button: bool,
    /// Whether the lesson highlights this message.
    pub is_highlighted: bool,
    /// The part of the path along which the label is shown, or `None` if it is never shown.
    pub label_path: Option<MessagePath>,
    pub size_metrics: MemberMetrics,
    /// The scale factor, at most 1, at which the message is drawn when it has no label.
    pub unlabelled_scale: f64,
}

/// Estimates the width of a label in the monospace font, in pixels.
fn label_width(label: &str) -> f64 {
    label.chars().count() as f64 * 6.7
}

fn color_style(flight: &InFlightMessageView) -> &'static str {
    flight.term.map_or("--term:var(--ink2)", term_style)
}

impl Memo for MessageProps {
    fn view(&self) -> Html {
        let flight = &self.message;
        let is_button = self.is_button;
        let target = CommandTarget::Message(flight.id);
        let select = Navigation::Select(target, false);
        // A moving message has often left the pointer before a click ends.
        let onpointerdown = dispatcher().reform(move |_: PointerEvent| select);
        if flight.label.is_empty() {
            let class = classes!(
                "flight",
                "dot",
                is_button.then_some("paused"),
                self.is_selected.then_some("selected")
            );
            let dot = html! { <circle r={format_coord(2.0 + 2.0 * self.unlabelled_scale)} /> };
            return html! {
                <div class={class} style={color_style(flight)} aria-hidden="true"
                    data-flight={flight.id.0.to_string()} {onpointerdown}>
                    {view_animated("svg", "", MotionKind::Message(self.path), dot)}
                </div>
            };
        }
        let card = self
            .size_metrics
            .text_badge_size(display_width(&flight.label));
        let (width, height) = UNLABELLED_SIZE;
        let unlabelled = (
            width * self.unlabelled_scale,
            height * self.unlabelled_scale,
        );
        let (shape, corner) = match flight.shape {
            MessageShape::Request => ("request", 0.2),
            MessageShape::Success | MessageShape::Failure => ("reply", 0.5),
        };
        let held = flight.held_since.is_some();
        let selected = self.is_selected.then_some("selected");
        let class = classes!("flight", shape, held.then_some("held"), selected);
        let highlighted = self.is_highlighted.then_some("itself");
        let frame = |(width, height): (f64, f64), grow: f64| {
            html! {
                <rect x={format_coord(-width / 2.0 - grow)} y={format_coord(-height / 2.0 - grow)}
                    width={format_coord(width + 2.0 * grow)} height={format_coord(height + 2.0 * grow)} rx={format_coord(corner * (height + 2.0 * grow))} />
            }
        };
        let shape = |size: (f64, f64)| {
            html! {
                <>
                    if self.is_selected || self.is_highlighted { <g class="frame">{frame(size, 4.0)}</g> }
                    {frame(size, 0.0)}
                    if held { <path class="bars" d={format!("M{0} -6v12m4 -12v12", format_coord(size.0 / 2.0 + 4.0))} /> }
                </>
            }
        };
        let [from, to] = [flight.from, flight.to].map(|end| self.names.address_name(end));
        let name = format!("{}, {from} → {to}: {}", flight.label, flight.description);
        let label = self.label_path.map(|path| {
            let text = html! {
                <>{shape(card)}<g font-size={format_coord(self.size_metrics.badge_font_size)}><text dy="0.34em">{flight.label.clone()}</text></g></>
            };
            view_animated("svg", "label", MotionKind::Message(path), text)
        });
        html! {
            <div {class} style={color_style(flight)} role={if is_button { "button" } else { "img" }} tabindex={is_button.then_some("0")}
                {onpointerdown} onkeydown={is_button.then(|| on_activation_key(Navigation::Select(target, true), true))}
                data-spoken={highlighted} data-flight={flight.id.0.to_string()}
                aria-label={name}>
                // A label that is shown along the whole path needs no unlabelled card under it.
                if self.label_path != Some(self.path) { {view_animated("svg", "", MotionKind::Message(self.path), shape(unlabelled))} }
                {label}
            </div>
        }
    }
}

/// Props of the labelled cross that marks where a message was lost.
#[derive(PartialEq)]
pub(crate) struct LostMessageProps {
    pub loss: Shared<LostMessageView>,
    pub position: Point,
    /// The side of the cross on which the label is drawn, or `None` if it fits on neither.
    pub label_side: Option<LabelSide>,
}

impl LostMessageProps {
    /// Returns the marker for a lost message: the position of its cross, the width of its label, and the label's
    /// preferred side (left or right, towards the sender).
    pub(crate) fn marker_placement(loss: &LostMessageView, path: &MessagePath) -> StageMarker {
        let fraction =
            flight_fraction(path.sent_at.0, path.arrives_at.0, loss.at.0).min(path.max_progress);
        StageMarker {
            position: path.start_point.lerp(path.end_point, fraction),
            label_width: label_width(&loss.message.label),
            side: if path.start_point.x <= path.end_point.x {
                LabelSide::Left
            } else {
                LabelSide::Right
            },
        }
    }
}

impl Memo for LostMessageProps {
    fn view(&self) -> Html {
        let flight = &self.loss.message;
        let name = self.label_side.map(|side| {
            let (x, anchor) = match side {
                LabelSide::Left => (-LABEL_OFFSET_PX, "end"),
                LabelSide::Right => (LABEL_OFFSET_PX, "start"),
            };
            html! { <text x={format_coord(x)} y="4" text-anchor={anchor}>{flight.label.clone()}</text> }
        });
        html! {
            <g class="loss" transform={svg_translate(self.position)} style={color_style(flight)} role="img" data-testid="loss"
                aria-label={lost_message_label(&self.loss)}>
                <path d="M-6 -6L6 6M6 -6L-6 6" />
                {name}
            </g>
        }
    }
}
