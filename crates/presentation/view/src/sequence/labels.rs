//! Labels that thin out: where there is no room, the less important one is left out.

use super::plot::{GUTTER, Plot};
use super::{Form, Look, Picture};
use crate::stage::geometry::{Area, Point};
use quorum_base::SharedSort;
use quorum_raft::Term;

/// The width of a character and the height of a line.
const LETTER: (f64, f64) = (6.1, 12.0);

/// The least important labels need this much room without any other label: one heartbeat is labelled for its whole
/// round.
const ALONE: (f64, f64) = (120.0, 2_000.0);

/// How important a label is; the first one wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Priority {
    /// The selected message, or one that carries the selected entry.
    Selected,
    /// What happened on a lane.
    Mark,
    /// A message that was lost.
    Lost,
    /// Votes, entries, requests of clients.
    Major,
    /// Everything else.
    Minor,
}

struct Label {
    priority: Priority,
    at: Point,
    words: String,
    term: Option<Term>,
}

/// The labels of one kind.
#[derive(Default)]
pub struct Labels {
    wanted: Vec<Label>,
}

impl Labels {
    /// Asks for a label around a point, if that is in sight.
    pub fn place(
        &mut self,
        priority: Priority,
        at: Point,
        words: String,
        term: Option<Term>,
        plot: &Plot,
    ) {
        let half = words.chars().count() as f64 * LETTER.0 / 2.0;
        if at.x - half >= GUTTER && at.x + half <= plot.width {
            self.wanted.push(Label {
                priority,
                at,
                words,
                term,
            });
        }
    }

    /// Draws the labels for which there is room.
    pub fn draw(mut self, picture: &mut Picture, look: Look) {
        let texts = picture.shapes.iter().filter_map(|shape| match &shape.form {
            Form::Text(at, words) => Some(area(*at, words)),
            _ => None,
        });
        let mut taken: Vec<Area> = texts.collect();
        self.wanted.shared_sort_by_key(|label| label.priority);
        for label in self.wanted {
            let area = match label.priority {
                Priority::Minor => Area::around(label.at, ALONE.0, ALONE.1),
                _ => area(label.at, &label.words),
            };
            if taken.iter().all(|other| other.overlap(&area) <= 0.0) {
                taken.push(area);
                let shape = picture.add(look, Form::Text(label.at, label.words), label.term);
                shape.selected = label.priority == Priority::Selected;
            }
        }
    }
}

/// The room that a label takes.
pub(super) fn area(at: Point, words: &str) -> Area {
    let width = words.chars().count() as f64 * LETTER.0 + 2.0;
    Area::around(at.moved(0.0, -LETTER.1 / 3.0), width, LETTER.1)
}
