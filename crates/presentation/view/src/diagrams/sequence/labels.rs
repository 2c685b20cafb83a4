//! Label placement for the sequence diagram. Each label has several possible positions and takes the first free one. A
//! label without a free position is omitted, so labels never overlap.

use super::plot::{GUTTER_WIDTH, Plot};
use super::{Diagram, Geometry, Shape, ShapeStyle};
use crate::diagrams::stage::geometry::{Point, Rect};
use quorum_base::SharedSort;
use quorum_raft::Term;

/// The character width and line height of a label, in pixels. They must match `styles/sequence.css`.
const CHAR_SIZE: (f64, f64) = (6.7, 14.0);

/// The width and height in pixels around a label of `Minor` priority in which no other one is drawn. The area is large
/// so that only one of the heartbeats that a leader sends together gets a label.
const MINOR_LABEL_CLEARANCE_PX: (f64, f64) = (120.0, 2_000.0);
/// The maximum number of nearby labels with the same text, such as those of a broadcast in a large cluster.
const MAX_REPEATS: usize = 2;
/// The horizontal distance in pixels within which labels with the same text count as repeats.
const REPEAT_DISTANCE_PX: f64 = 100.0;

/// The priority of a label in the sequence diagram, highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum LabelPriority {
    /// The highest priority, for the selected message and for messages that carry the selected log entry.
    Selected,
    /// The priority of labels for events on a lane, such as elections, commits and client operations.
    Marker,
    Lost,
    /// The priority of messages that carry votes, log entries, acknowledgements or client requests.
    Major,
    /// The lowest priority, for heartbeats.
    Minor,
}

struct Label {
    priority: LabelPriority,
    /// The possible positions, best first. Never empty.
    positions: Vec<Point>,
    text: String,
    term: Option<Term>,
    /// The number of earlier labels nearby with the same text.
    repeats: usize,
}

impl Label {
    fn repeats_label(&self, at: Point, text: &str) -> bool {
        (self.positions[0].x - at.x).abs() < REPEAT_DISTANCE_PX && self.text == text
    }
}

/// Collects candidate labels of one style, then draws those that don't overlap.
#[derive(Default)]
pub struct LabelPlacer {
    candidates: Vec<Label>,
}

impl LabelPlacer {
    /// Adds a candidate label centred on `at`.
    pub(crate) fn propose(
        &mut self,
        priority: LabelPriority,
        at: Point,
        text: String,
        term: Option<Term>,
        plot: &Plot,
    ) {
        self.propose_any(priority, &[at], text, term, plot);
    }

    /// Adds a candidate label centred on the first of `positions` that is free. A position near the plot's left or
    /// right edge moves inwards.
    pub(super) fn propose_any(
        &mut self,
        priority: LabelPriority,
        positions: &[Point],
        text: String,
        term: Option<Term>,
        plot: &Plot,
    ) {
        let half = text_width(&text) / 2.0;
        let (left, right) = (GUTTER_WIDTH + half, plot.width - half);
        let (top, bottom) = (
            plot.vertical_extent().0 + CHAR_SIZE.1 / 2.0,
            plot.height - 3.0,
        );
        let is_inside = |at: &&Point| {
            left <= right
                && (GUTTER_WIDTH..=plot.width).contains(&at.x)
                && (top..=bottom).contains(&at.y)
        };
        let inside = positions.iter().filter(is_inside);
        let positions: Vec<Point> = inside
            .map(|at| Point::new(at.x.clamp(left, right), at.y))
            .collect();
        if positions.is_empty() {
            return;
        }
        let mut label = Label {
            priority,
            positions,
            text,
            term,
            repeats: 0,
        };
        let earlier = self.candidates.iter();
        label.repeats = earlier
            .filter(|it| label.repeats_label(it.positions[0], &it.text))
            .count();
        self.candidates.push(label);
    }

    /// Draws the candidates that find a position clear of the text already in the diagram. The first label of a
    /// broadcast is placed before any repeat, so that each kind of message is named.
    pub fn draw(mut self, diagram: &mut Diagram, style: ShapeStyle) {
        let texts = diagram
            .shapes
            .iter()
            .filter_map(|shape| match &shape.geometry {
                Geometry::Text(at, text) => Some(text_bounds(*at, text)),
                _ => None,
            });
        let mut taken: Vec<Rect> = texts.collect();
        let first_label = diagram.shapes.len();
        let mut minor_areas: Vec<Rect> = Vec::new();
        self.candidates
            .shared_sort_by_key(|label| match label.priority {
                LabelPriority::Lost | LabelPriority::Major => (LabelPriority::Lost, label.repeats),
                priority => (priority, 0),
            });
        let is_free = |taken: &[Rect], area: Rect| taken.iter().all(|it| it.overlap(&area) <= 0.0);
        let clearance =
            |at| Rect::around(at, MINOR_LABEL_CLEARANCE_PX.0, MINOR_LABEL_CLEARANCE_PX.1);
        for label in self.candidates {
            let is_minor = label.priority == LabelPriority::Minor;
            let is_limited = matches!(label.priority, LabelPriority::Lost | LabelPriority::Major);
            let is_repeat = |shape: &&Shape| matches!(&shape.geometry, Geometry::Text(at, text) if label.repeats_label(*at, text));
            if is_limited
                && diagram.shapes[first_label..]
                    .iter()
                    .filter(is_repeat)
                    .count()
                    >= MAX_REPEATS
            {
                continue;
            }
            let Some(at) = label.positions.into_iter().find(|at| {
                is_free(&taken, text_bounds(*at, &label.text))
                    && (!is_minor || is_free(&minor_areas, clearance(*at)))
            }) else {
                continue;
            };
            taken.push(text_bounds(at, &label.text));
            minor_areas.extend(is_minor.then(|| clearance(at)));
            let shape = diagram.add_shape(style, Geometry::Text(at, label.text), label.term);
            shape.selected = label.priority == LabelPriority::Selected;
        }
    }
}

/// Returns the width of a label with its outline, in pixels.
pub(super) fn text_width(text: &str) -> f64 {
    text.chars().count() as f64 * CHAR_SIZE.0 + 6.0
}

pub(super) fn text_bounds(at: Point, text: &str) -> Rect {
    Rect::around(at.moved(0.0, -4.0), text_width(text), CHAR_SIZE.1)
}
