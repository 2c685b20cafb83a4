//! Label placement for the sequence diagram: when two labels would overlap, the one with lower priority is omitted.

use super::plot::{GUTTER_WIDTH, Plot};
use super::{Diagram, Geometry, ShapeStyle};
use crate::diagrams::stage::geometry::{Point, Rect};
use quorum_base::SharedSort;
use quorum_raft::Term;

/// The character width and line height of a label, in pixels.
const CHAR_SIZE: (f64, f64) = (6.1, 12.0);

/// The width and height in pixels that must be free around a label of `Minor` priority. The area is large so that only
/// one of the heartbeats that a leader sends together gets a label.
const MINOR_LABEL_CLEARANCE_PX: (f64, f64) = (120.0, 2_000.0);

/// The priority of a label in the sequence diagram, highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum LabelPriority {
    /// The highest priority, for the selected message and for messages that carry the selected log entry.
    Selected,
    /// The priority of labels for events on a lane, such as elections, commits and client operations.
    Marker,
    Lost,
    /// The priority of messages that carry votes, log entries or client requests.
    Major,
    /// The lowest priority, for heartbeats, empty appends and append acknowledgements.
    Minor,
}

struct Label {
    priority: LabelPriority,
    position: Point,
    text: String,
    term: Option<Term>,
}

/// Collects candidate labels of one style, then draws those that don't overlap.
#[derive(Default)]
pub struct LabelPlacer {
    candidates: Vec<Label>,
}

impl LabelPlacer {
    /// Adds a candidate label centred on `at`, unless it would extend beyond the plot's left or right edge.
    pub fn propose(
        &mut self,
        priority: LabelPriority,
        at: Point,
        text: String,
        term: Option<Term>,
        plot: &Plot,
    ) {
        let half = text.chars().count() as f64 * CHAR_SIZE.0 / 2.0;
        if at.x - half >= GUTTER_WIDTH && at.x + half <= plot.width {
            self.candidates.push(Label {
                priority,
                position: at,
                text,
                term,
            });
        }
    }

    /// Draws the candidates in order of priority, skipping any that would overlap text already in the diagram.
    pub fn draw(mut self, diagram: &mut Diagram, style: ShapeStyle) {
        let texts = diagram.shapes.iter().filter_map(|shape| match &shape.form {
            Geometry::Text(at, text) => Some(text_bounds(*at, text)),
            _ => None,
        });
        let mut taken: Vec<Rect> = texts.collect();
        self.candidates.shared_sort_by_key(|label| label.priority);
        for label in self.candidates {
            let area = match label.priority {
                LabelPriority::Minor => Rect::around(
                    label.position,
                    MINOR_LABEL_CLEARANCE_PX.0,
                    MINOR_LABEL_CLEARANCE_PX.1,
                ),
                _ => text_bounds(label.position, &label.text),
            };
            if taken.iter().all(|other| other.overlap(&area) <= 0.0) {
                taken.push(area);
                let shape = diagram.add_shape(
                    style,
                    Geometry::Text(label.position, label.text),
                    label.term,
                );
                shape.selected = label.priority == LabelPriority::Selected;
            }
        }
    }
}

pub(super) fn text_bounds(at: Point, text: &str) -> Rect {
    let width = text.chars().count() as f64 * CHAR_SIZE.0 + 2.0;
    Rect::around(at.moved(0.0, -CHAR_SIZE.1 / 3.0), width, CHAR_SIZE.1)
}
