//! Labels that thin out: where there is no room, the less important one is left out.

use super::plot::{GUTTER, Plot};
use super::{Diagram, Geometry, ShapeStyle};
use crate::stage::geometry::{Point, Rect};
use quorum_base::SharedSort;
use quorum_raft::Term;

/// The width of a character and the height of a line.
const CHAR_SIZE: (f64, f64) = (6.1, 12.0);

/// The least important labels need this much room without any other label: one heartbeat is labelled for its whole
/// round.
const MINOR_CLEARANCE: (f64, f64) = (120.0, 2_000.0);

/// How important a label is; the first one wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum LabelPriority {
    /// The selected message, or one that carries the selected entry.
    Selected,
    /// What happened on a lane.
    Marker,
    /// A message that was lost.
    Lost,
    /// Votes, entries, requests of clients.
    Major,
    /// Everything else.
    Minor,
}

struct Label {
    priority: LabelPriority,
    at: Point,
    text: String,
    term: Option<Term>,
}

/// The labels of one kind.
#[derive(Default)]
pub struct LabelPlacer {
    candidates: Vec<Label>,
}

impl LabelPlacer {
    /// Asks for a label around a point, if that is in sight.
    pub fn propose(
        &mut self,
        priority: LabelPriority,
        at: Point,
        text: String,
        term: Option<Term>,
        plot: &Plot,
    ) {
        let half = text.chars().count() as f64 * CHAR_SIZE.0 / 2.0;
        if at.x - half >= GUTTER && at.x + half <= plot.width {
            self.candidates.push(Label {
                priority,
                at,
                text,
                term,
            });
        }
    }

    /// Draws the labels for which there is room.
    pub fn draw(mut self, diagram: &mut Diagram, style: ShapeStyle) {
        let texts = diagram.shapes.iter().filter_map(|shape| match &shape.form {
            Geometry::Text(at, text) => Some(text_bounds(*at, text)),
            _ => None,
        });
        let mut taken: Vec<Rect> = texts.collect();
        self.candidates.shared_sort_by_key(|label| label.priority);
        for label in self.candidates {
            let area = match label.priority {
                LabelPriority::Minor => {
                    Rect::around(label.at, MINOR_CLEARANCE.0, MINOR_CLEARANCE.1)
                }
                _ => text_bounds(label.at, &label.text),
            };
            if taken.iter().all(|other| other.overlap(&area) <= 0.0) {
                taken.push(area);
                let shape =
                    diagram.add_shape(style, Geometry::Text(label.at, label.text), label.term);
                shape.selected = label.priority == LabelPriority::Selected;
            }
        }
    }
}

/// The room that a label takes.
pub(super) fn text_bounds(at: Point, text: &str) -> Rect {
    let width = text.chars().count() as f64 * CHAR_SIZE.0 + 2.0;
    Rect::around(at.moved(0.0, -CHAR_SIZE.1 / 3.0), width, CHAR_SIZE.1)
}
