//! The sequence view: a space-time diagram. Time runs to the right, every client and every member
//! has a lane, and a message is a slanted line from the lane of its sender to that of its receiver.
//!
//! [`sequence`] makes a [`Diagram`] of the part of the run that is in sight: plain shapes with
//! places, each with the look that it has on the page ([`ShapeStyle`]) and on paper (module `paper`).
//! Only what is in sight becomes a shape; labels thin out until none covers another.
//!
//! Units are CSS pixels, moments are microseconds.

pub(super) mod labels;
pub(super) mod lanes;
pub(super) mod messages;
mod plot;
mod svg_export;
#[cfg(test)]
mod tests;

#[doc(hidden)]
pub use plot::MAX_LANE_NAME_CHARS;
pub use plot::{GUTTER, Plot, TimeWindow};
pub use svg_export::svg;
pub(crate) use svg_export::term_colour;

use super::enum_table::enum_table;
use super::stage::geometry::{Point, distance_to_segment};
use quorum_base::SharedSort;
use quorum_cluster::{Address, OperationId};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::FlightId;
use quorum_timeline::{Position, Session};

/// What the picture shows.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct DiagramOptions {
    /// The time in sight.
    pub view: TimeWindow,
    /// The size of the picture.
    pub size: (f64, f64),
    /// The selected member.
    pub member: Option<NodeId>,
    /// The selected message.
    pub message: Option<FlightId>,
    /// The selected entry. Messages that carry it stand out.
    pub entry: Option<Index>,
}

/// The part of a run that is in sight, as shapes.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Diagram {
    /// The lanes from the top.
    pub lanes: Vec<LaneView>,
    /// The marks of the axis: place and time.
    pub axis: Vec<(f64, String)>,
    /// The shapes, from the back to the front.
    pub shapes: Vec<Shape>,
    /// Everything that can be selected, in order of time.
    pub spots: Vec<HitTarget>,
    /// How many messages in sight are not drawn.
    pub left_out: usize,
    /// Where the playhead is.
    pub playhead: f64,
    /// The height that it needs; 0 if it fits into any.
    pub height: f64,
}

#[cfg(test)]
impl Diagram {
    /// For tests: how many shapes look like this.
    pub fn count(&self, look: ShapeStyle) -> usize {
        let shapes = self.shapes.iter();
        shapes.filter(|shape| shape.look == look).count()
    }
}

#[derive(Clone, PartialEq, Debug, Default)]
pub struct LaneView {
    /// A client or a member; `None` for the lane of a key.
    pub of: Option<Address>,
    pub name: String,
    /// The vertical position.
    pub y: f64,
    /// The hue of its name: the term at the right end.
    pub term: Term,
    /// Whether it is the lane of the selected member.
    pub selected: bool,
}

/// Something in a picture that can be selected.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Selectable {
    Message(FlightId),
    Operation(OperationId),
    /// An action on the world. The variant has its released name, since a variant cannot have two.
    Deed(Position),
}

/// Something that can be pointed at, as a line.
#[derive(Clone, PartialEq, Debug)]
pub struct HitTarget {
    pub thing: Selectable,
    pub from: Point,
    /// Where it ends; for a lost message, where it was lost.
    pub to: Point,
    /// A whole phrase: who, what, and what became of it.
    pub description: String,
}

/// Something that is drawn.
#[derive(Clone, PartialEq, Debug)]
pub struct Shape {
    pub look: ShapeStyle,
    pub form: Geometry,
    /// The term that gives it its hue.
    pub term: Option<Term>,
    /// Whether it is selected, or carries the selected entry.
    pub selected: bool,
}

/// Where something is, and its outline.
#[derive(Clone, PartialEq, Debug)]
pub enum Geometry {
    /// The `d` of a path.
    Path(String),
    /// The left upper corner, width and height.
    Rect(Point, f64, f64),
    /// The middle of the base line, and the words.
    Text(Point, String),
}

enum_table! {
    /// How something looks. The page has this CSS class for each, the paper a style. The number is that of its layer: higher
    /// ones are drawn over lower ones.
    #[derive(PartialOrd, Ord)]
    enum ShapeStyle, row: (&'static str, u8) {
        /// The time in which the network is cut.
        Cut: ("sq-cut", 0);
        /// A line of the axis.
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
        /// An operation of a client while it waits; where writes have a look of their own, a read.
        Operation: ("sq-operation", 2);
        /// A write of a client while it waits.
        Write: ("sq-write", 2);
        /// An operation that was refused.
        Refused: ("sq-refused", 2);
        /// An operation of which nobody knows whether it takes effect.
        Open: ("sq-open", 2);
        /// Where a write takes effect.
        Effect: ("sq-effect", 4);
        /// An operation that contradicts others.
        Contradiction: ("sq-contradiction", 4);
        Request: ("sq-request", 3);
        Reply: ("sq-reply", 3);
        /// A message that has not arrived.
        Flying: ("sq-flying", 3);
        /// Where a message was lost.
        Lost: ("sq-lost", 5);
        /// Where a member crashed.
        Crash: ("sq-crash", 5);
        /// Where a leader was elected.
        Elected: ("sq-elected", 5);
        /// Where an entry was committed.
        Commit: ("sq-commit", 5);
        /// Where a violation was found.
        Violation: ("sq-violation", 5);
        /// The label of a message.
        Label: ("sq-label", 6);
        /// The label of a mark.
        Mark: ("sq-mark", 6);
        /// The time after the playhead.
        Future: ("sq-future", 7);
        Playhead: ("sq-playhead", 8);
    }
}

impl ShapeStyle {
    pub const fn class(self) -> &'static str {
        self.row().0
    }

    /// Whether it belongs to the playhead, and not to a moment.
    pub fn follows_playhead(self) -> bool {
        matches!(self, ShapeStyle::Future | ShapeStyle::Playhead)
    }
}

/// Draws the part of the run that is in sight.
pub fn sequence(session: &Session, options: &DiagramOptions) -> Diagram {
    let plot = Plot::new(options.view, options.size);
    let mut diagram = Diagram {
        playhead: plot.x(session.now()),
        axis: plot.axis(),
        ..Diagram::default()
    };
    lanes::draw(&mut diagram, session, options, &plot);
    messages::draw(&mut diagram, session, options, &plot);
    diagram.sort_by_layer();
    diagram
}

impl Diagram {
    pub(crate) fn add_shape(
        &mut self,
        look: ShapeStyle,
        form: Geometry,
        term: Option<Term>,
    ) -> &mut Shape {
        self.shapes.push(Shape {
            look,
            form,
            term,
            selected: false,
        });
        let last = self.shapes.len() - 1;
        &mut self.shapes[last]
    }

    /// The lane of an actor.
    fn lane(&self, address: Address) -> Option<&LaneView> {
        self.lanes.iter().find(|lane| lane.of == Some(address))
    }

    /// Sorts the shapes, the lowest layer first.
    #[doc(hidden)]
    pub fn sort_by_layer(&mut self) {
        self.shapes.shared_sort_by_key(|shape| shape.look.row().1);
    }

    /// The nearest spot to a point, if it is within `reach`.
    pub fn hit_test(&self, at: Point, reach: f64) -> Option<&HitTarget> {
        let distance = |target: &&HitTarget| distance_to_segment(at, target.from, target.to);
        let nearest = self
            .spots
            .iter()
            .min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
        (distance(&nearest) <= reach).then_some(nearest)
    }

    /// The spot after `from`, or before it. Without `from`, the first one.
    pub fn next_target(&self, from: Option<Selectable>, forward: bool) -> Option<&HitTarget> {
        let index = self
            .spots
            .iter()
            .position(|target| Some(target.thing) == from);
        let next = match (index, forward) {
            (None, _) => 0,
            (Some(index), true) => index + 1,
            (Some(index), false) => index.checked_sub(1)?,
        };
        self.spots.get(next)
    }
}

quorum_base::deprecated_aliases! {
    "Diagram" => pub type Picture = Diagram;
    "DiagramOptions" => pub type Wanted = DiagramOptions;
    "Geometry" => pub use self::Geometry as Form;
    "HitTarget" => pub type Spot = HitTarget;
    "Selectable" => pub use self::Selectable as Thing;
    "ShapeStyle" => pub use ShapeStyle as Look;
    "TimeWindow" => pub type View = TimeWindow;
}
