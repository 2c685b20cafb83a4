//! Messages on their way, and where they were lost.

use crate::ui::elements::{click, term_style};
use crate::ui::pace::{FlightPath, Memo, Moving, Shared, mover};
use crate::ui::run::Navigation;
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
pub struct Flight {
    pub flight: Shared<FlightView>,
    pub way: FlightPath,
    pub selected: bool,
    /// Whether the text of a lesson refers to the message (`true`), or to one of its ends (`false`).
    pub highlighted: Option<bool>,
    /// The path of its label, while that can be read.
    pub label: Option<FlightPath>,
    pub sizes: MemberMetrics,
    /// The scale of small shapes, from 0 to 1.
    pub scale: f64,
}

/// The size of a card without its label, in pixels.
pub const BARE: (f64, f64) = (15.0, 10.0);

/// The width of a label in the monospaced face.
fn width(label: &str) -> f64 {
    label.chars().count() as f64 * 6.7
}

fn hue(flight: &FlightView) -> &'static str {
    flight.term.map_or("--term:var(--ink2)", term_style)
}

impl Memo for Flight {
    fn view(&self) -> Html {
        let flight = &self.flight;
        let onclick = click(Navigation::Select(CommandTarget::Message(flight.id), false));
        if flight.label.is_empty() {
            let dot = html! { <circle r={format_coord(2.0 + 2.0 * self.scale)} /> };
            return html! {
                <div class="flight dot" style={hue(flight)} aria-hidden="true" data-flight={flight.id.0.to_string()} {onclick}>
                    {mover("svg", "", Moving::Flight(self.way), dot)}
                </div>
            };
        }
        let card = self.sizes.card_size(display_width(&flight.label));
        let bare = (BARE.0 * self.scale, BARE.1 * self.scale);
        let (shape, corner) = match flight.shape {
            MessageShape::Request => ("request", 0.2),
            MessageShape::Granted | MessageShape::Refused => ("reply", 0.5),
        };
        let held = flight.stopped.is_some();
        let class = classes!(
            "flight",
            shape,
            held.then_some("held"),
            self.selected.then_some("selected")
        );
        let highlighted = self
            .highlighted
            .map(|itself| if itself { "itself" } else { "end" });
        let frame = |(width, height): (f64, f64), grow: f64| {
            html! {
                <rect x={format_coord(-width / 2.0 - grow)} y={format_coord(-height / 2.0 - grow)}
                    width={format_coord(width + 2.0 * grow)} height={format_coord(height + 2.0 * grow)} rx={format_coord(corner * (height + 2.0 * grow))} />
            }
        };
        let shape = |size: (f64, f64)| {
            html! {
                <>
                    if self.selected || self.highlighted == Some(true) { <g class="frame">{frame(size, 4.0)}</g> }
                    {frame(size, 0.0)}
                    if held { <path class="bars" d={format!("M{0} -6v12m4 -12v12", format_coord(size.0 / 2.0 + 4.0))} /> }
                </>
            }
        };
        let label = self.label.map(|path| {
            let text = html! {
                <>{shape(card)}<g font-size={format_coord(self.sizes.chip_font)}><text dy="0.34em">{flight.label.clone()}</text></g></>
            };
            mover("svg", "label", Moving::Flight(path), text)
        });
        html! {
            <div {class} style={hue(flight)} role="img" data-spoken={highlighted} data-flight={flight.id.0.to_string()}
                {onclick} aria-label={flight.description.clone()}>
                // A label that is shown all the way needs no shape below it.
                if self.label != Some(self.way) { {mover("svg", "", Moving::Flight(self.way), shape(bare))} }
                {label}
            </div>
        }
    }
}

/// A cross where a message was lost, with what it was.
#[derive(PartialEq)]
pub struct Loss {
    pub loss: Shared<LossView>,
    pub at: Point,
    /// The side with room for the name; `None` if there is no room.
    pub side: Option<LabelSide>,
}

impl Loss {
    /// The place where a message was lost, and its name, which prefers the side that the message came from.
    pub fn mark(loss: &LossView, way: &FlightPath) -> StageMarker {
        let fraction = flight_fraction(way.sent.0, way.arrives.0, loss.at.0).min(way.stop);
        StageMarker {
            at: way.start.towards(way.end, fraction),
            name: width(&loss.flight.label),
            side: match way.start.x <= way.end.x {
                true => LabelSide::Left,
                false => LabelSide::Right,
            },
        }
    }
}

impl Memo for Loss {
    fn view(&self) -> Html {
        let flight = &self.loss.flight;
        let name = self.side.map(|side| {
            let (x, anchor) = match side {
                LabelSide::Left => (-NAME_OFFSET, "end"),
                LabelSide::Right => (NAME_OFFSET, "start"),
            };
            html! { <text x={format_coord(x)} y="4" text-anchor={anchor}>{flight.label.clone()}</text> }
        });
        html! {
            <g class="loss" transform={translate(self.at)} style={hue(flight)} role="img" data-testid="loss"
                aria-label={loss_label(&self.loss)}>
                <path d="M-6 -6L6 6M6 -6L-6 6" />
                {name}
            </g>
        }
    }
}
