//! Places the labels of small markers on the stage, such as the crosses that show where messages were lost.

use super::{Point, Rect, StageLayout};
use quorum_base::SharedSort;

/// The width and height of a marker, and the height of its label, in pixels.
const MARKER_SIZE: f64 = 13.0;
/// The horizontal distance from a marker's centre to the near edge of its label, in pixels.
pub const LABEL_OFFSET_PX: f64 = 11.0;

/// The side of a marker on which its label is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LabelSide {
    Left,
    Right,
}

/// A small labelled symbol on the stage (cluster diagram), such as the cross for a lost message.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct StageMarker {
    /// The marker's centre.
    pub position: Point,
    /// The width of the marker's label in pixels, or 0 if it has none.
    pub label_width: f64,
    /// The preferred side for the label.
    pub side: LabelSide,
}

impl StageMarker {
    fn label_rect(&self, side: LabelSide) -> Rect {
        let offset = LABEL_OFFSET_PX + self.label_width / 2.0;
        let middle = match side {
            LabelSide::Left => self.position.moved(-offset, 0.0),
            LabelSide::Right => self.position.moved(offset, 0.0),
        };
        Rect::around(middle, self.label_width, MARKER_SIZE)
    }
}

impl StageLayout {
    /// Returns the side on which to draw each marker's label, or `None` if neither is free. A label must lie within the
    /// stage and cover no `taken` area, marker or earlier label.
    pub fn marker_label_sides(
        &self,
        markers: &[StageMarker],
        mut taken: Vec<Rect>,
    ) -> Vec<Option<LabelSide>> {
        let area = |marker: &StageMarker| Rect::around(marker.position, MARKER_SIZE, MARKER_SIZE);
        taken.extend(markers.iter().map(area));
        let side = |marker: &StageMarker| {
            let mut sides = [LabelSide::Left, LabelSide::Right];
            sides.shared_sort_by_key(|side| *side != marker.side);
            let side = sides.into_iter().find(|side| {
                let name = marker.label_rect(*side);
                let is_free = taken.iter().all(|area| area.overlap(&name) == 0.0);
                is_free && self.stage_rect().contains_rect(&name)
            })?;
            taken.push(marker.label_rect(side));
            Some(side)
        };
        markers.iter().map(side).collect()
    }
}
