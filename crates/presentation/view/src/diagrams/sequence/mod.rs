//! The sequence diagram (space-time diagram). Time runs to the right, each client and member has a lane, and a message
//! is a slanted arrow from the sender's lane to the receiver's.
//!
//! [`Figure`] lays out the visible time range of a run as a [`Diagram`] of plain shapes. Each shape has a
//! [`ShapeStyle`], which maps to a CSS class in the app and to inline attributes in an exported SVG file ([`svg`]).
//!
//! A figure can hide heartbeats. The app draws it over the range that `fitted_window` chooses.
//!
//! Lengths are in CSS pixels and times in microseconds.

mod activity;
mod annotations;
mod episode;
mod figure;
mod fit;
pub mod labels;
pub mod lanes;
pub mod messages;
mod plot;
mod svg_export;
#[cfg(test)]
mod tests;

pub use figure::{Figure, FigureKind};
pub use fit::fitted_window;
pub use plot::MAX_LANE_NAME_CHARS;
pub use plot::{GUTTER_WIDTH, Plot, TimeWindow};
pub use svg_export::svg;

use crate::diagrams::stage::geometry::{Point, distance_to_segment};
use quorum_base::SharedSort;
use quorum_base::enum_table;
use quorum_cluster::{Address, OperationId};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::FlightId;
use quorum_timeline::Position;

/// The visible time range, size and selection of a sequence diagram.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DiagramOptions {
    pub window: TimeWindow,
    /// The width and height of the diagram, in pixels.
    pub size: (f64, f64),
    /// The selected member.
    pub member: Option<NodeId>,
    /// The selected message.
    pub message: Option<FlightId>,
    /// The selected log entry. Messages that carry or acknowledge it are highlighted.
    pub entry: Option<Index>,
}

/// A laid-out sequence diagram: the shapes for the visible time range of a run.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Diagram {
    /// The lanes, from top to bottom.
    pub lanes: Vec<LaneView>,
    /// The ticks of the time axis, as x coordinate and label.
    pub axis: Vec<(f64, String)>,
    /// The shapes in drawing order, from back to front.
    pub shapes: Vec<Shape>,
    /// The elements that the user can select, in time order.
    pub hit_targets: Vec<HitTarget>,
    /// The number of messages in the visible time range that are omitted because there are too many to draw.
    pub omitted: usize,
    /// The x coordinate of the playhead.
    pub playhead: f64,
    /// The height that the diagram needs, in pixels, or 0 if it adapts to any height.
    pub height: f64,
}

#[cfg(test)]
impl Diagram {
    /// Returns the number of shapes with the given style.
    pub(crate) fn count(&self, style: ShapeStyle) -> usize {
        let shapes = self.shapes.iter();
        shapes.filter(|shape| shape.style == style).count()
    }
}

/// A horizontal lane of a sequence diagram.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LaneView {
    /// The client or member that the lane represents, or `None` for a lane that shows the operations on an etcd key.
    pub address: Option<Address>,
    pub name: String,
    pub y: f64,
    /// The member's current Raft term, which determines the colour of the lane's name.
    pub term: Term,
    /// Whether the lane belongs to the selected member.
    pub selected: bool,
}

/// An element of a sequence diagram that the user can select.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selectable {
    Message(FlightId),
    Operation(OperationId),
    /// A user action, such as a crash or partition, identified by its position in the run.
    Action(Position),
}

/// A selectable element of a sequence diagram, with the line segment used for hit testing.
#[derive(Clone, PartialEq, Debug)]
pub struct HitTarget {
    pub target: Selectable,
    pub from: Point,
    /// The end of the line segment. For a lost message, this is short of the receiver's lane.
    pub to: Point,
    /// A text description of the element, such as a message's sender, receiver, content and delivery status.
    pub description: String,
}

/// A styled path, rectangle or text in a sequence diagram.
#[derive(Clone, PartialEq, Debug)]
pub struct Shape {
    pub style: ShapeStyle,
    pub geometry: Geometry,
    /// The Raft term that determines the shape's colour, if any.
    pub term: Option<Term>,
    /// Whether the shape is highlighted, because it is selected or its message carries the selected log entry.
    pub selected: bool,
}

/// The position and outline of a [`Shape`].
#[derive(Clone, PartialEq, Debug)]
pub enum Geometry {
    /// An SVG path, given by its `d` attribute.
    Path(String),
    /// A rectangle, given by its top-left corner, width and height.
    Rect(Point, f64, f64),
    /// A text, centred horizontally on a point of its baseline.
    Text(Point, String),
}

enum_table! {
    /// The visual style of a shape in a sequence diagram. Each style has a CSS class and a layer; higher layers are
    /// drawn on top of lower ones.
    #[derive(PartialOrd, Ord)]
    enum ShapeStyle, row: (&'static str, u8) {
        /// A band for the duration of a network partition.
        Partition: ("sq-cut", 0);
        /// A vertical grid line at a tick of the time axis.
        Grid: ("sq-grid", 1);
        /// A client's lane.
        Client: ("sq-client", 2);
        /// The lane of a follower.
        Follower: ("sq-follower", 2);
        /// The lane of a candidate.
        Candidate: ("sq-candidate", 2);
        /// The lane of a leader.
        Leader: ("sq-leader", 2);
        /// The lane of a paused member.
        Paused: ("sq-paused", 2);
        /// The lane of a crashed member.
        Crashed: ("sq-crashed", 2);
        /// The bar of a client operation. Diagrams that use `Write` for writes use this style only for reads.
        Operation: ("sq-operation", 2);
        /// The bar of a client's write operation.
        Write: ("sq-write", 2);
        /// The bar of an operation that definitely failed, or the line between the sides of a partition.
        Failed: ("sq-refused", 2);
        /// The bar of an operation that is pending or whose outcome is unknown.
        Indeterminate: ("sq-open", 2);
        /// The marker for the time at which a write takes effect.
        Effect: ("sq-effect", 6);
        /// The outline of an operation whose result contradicts those of other operations.
        Contradiction: ("sq-contradiction", 6);
        Request: ("sq-request", 3);
        Response: ("sq-reply", 3);
        /// The arrow of a message that is still in flight.
        InFlight: ("sq-flying", 3);
        /// The cross at the end of a lost message's arrow.
        Lost: ("sq-lost", 7);
        /// The cross that marks a member's crash.
        Crash: ("sq-crash", 7);
        /// The crown that marks the election of a leader.
        Elected: ("sq-elected", 7);
        /// The diamond that marks a commit.
        Commit: ("sq-commit", 7);
        /// The vertical line that marks a safety violation.
        Violation: ("sq-violation", 7);
        /// The label of a message.
        MessageLabel: ("sq-label", 8);
        /// The label of an event marker or client operation.
        MarkerLabel: ("sq-mark", 8);
        /// The shading over the time after the playhead.
        AfterPlayhead: ("sq-future", 4);
        Playhead: ("sq-playhead", 5);
    }
}

impl ShapeStyle {
    pub const fn class(self) -> &'static str {
        self.row().0
    }

    /// Returns whether shapes of this style move with the playhead instead of staying at a fixed time.
    pub fn follows_playhead(self) -> bool {
        matches!(self, ShapeStyle::AfterPlayhead | ShapeStyle::Playhead)
    }
}

impl Diagram {
    pub(crate) fn add_shape(
        &mut self,
        style: ShapeStyle,
        geometry: Geometry,
        term: Option<Term>,
    ) -> &mut Shape {
        self.shapes.push(Shape {
            style,
            geometry,
            term,
            selected: false,
        });
        let last = self.shapes.len() - 1;
        &mut self.shapes[last]
    }

    fn lane(&self, address: Address) -> Option<&LaneView> {
        self.lanes.iter().find(|lane| lane.address == Some(address))
    }

    /// Sorts the shapes into drawing order, lowest layer first.
    pub fn sort_by_layer(&mut self) {
        self.shapes.shared_sort_by_key(|shape| shape.style.row().1);
    }

    /// Returns the selectable element nearest to `at`, if it is within `reach` pixels.
    pub fn hit_test(&self, at: Point, reach: f64) -> Option<&HitTarget> {
        let distance = |target: &&HitTarget| distance_to_segment(at, target.from, target.to);
        let targets = self.hit_targets.iter();
        let nearest = targets.min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
        (distance(&nearest) <= reach).then_some(nearest)
    }

    /// Returns the selectable element after (or before) `from`, or the first one if `from` is `None` or not in the
    /// diagram.
    pub fn next_target(&self, from: Option<Selectable>, forward: bool) -> Option<&HitTarget> {
        let is_current = |target: &HitTarget| Some(target.target) == from;
        let next = match (self.hit_targets.iter().position(is_current), forward) {
            (None, _) => 0,
            (Some(index), true) => index + 1,
            (Some(index), false) => index.checked_sub(1)?,
        };
        self.hit_targets.get(next)
    }
}
