//! The names of marks on the stage, such as the crosses where messages were lost.

use super::{Point, Rect, StageLayout};
use quorum_base::SharedSort;

/// The size of a mark, and the height of its name.
const MARKER_SIZE: f64 = 13.0;
/// How far from the middle of a mark its name begins.
pub const NAME_OFFSET: f64 = 11.0;

/// Left or right of something.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LabelSide {
    Left,
    Right,
}

/// Something small on the stage that has a name.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct StageMarker {
    /// Its middle.
    pub at: Point,
    /// The width of its name; 0 if it has none.
    pub name: f64,
    /// The side that is preferred for its name.
    pub side: LabelSide,
}

impl StageMarker {
    fn name_area(&self, side: LabelSide) -> Rect {
        let offset = NAME_OFFSET + self.name / 2.0;
        let middle = match side {
            LabelSide::Left => self.at.moved(-offset, 0.0),
            LabelSide::Right => self.at.moved(offset, 0.0),
        };
        Rect::around(middle, self.name, MARKER_SIZE)
    }
}

impl StageLayout {
    /// Which side of each mark has room for its name, if one has. A name lies on the stage and covers no member, no
    /// card of a client, no mark, and no name of a mark before it.
    pub fn label_sides(&self, marks: &[StageMarker], cards: &[Point]) -> Vec<Option<LabelSide>> {
        self.label_sides_avoiding(marks, self.obstacles(cards))
    }

    /// Returns the side of each mark on which its name covers none of the `taken` areas, no mark and no other name.
    pub fn label_sides_avoiding(
        &self,
        marks: &[StageMarker],
        mut taken: Vec<Rect>,
    ) -> Vec<Option<LabelSide>> {
        taken.extend(
            marks
                .iter()
                .map(|mark| Rect::around(mark.at, MARKER_SIZE, MARKER_SIZE)),
        );
        let side = |mark: &StageMarker| {
            let mut sides = [LabelSide::Left, LabelSide::Right];
            sides.shared_sort_by_key(|side| *side != mark.side);
            let side = sides.into_iter().find(|side| {
                let name = mark.name_area(*side);
                let is_free = taken.iter().all(|area| area.overlap(&name) == 0.0);
                is_free && self.bounds().contains(&name)
            })?;
            taken.push(mark.name_area(side));
            Some(side)
        };
        marks.iter().map(side).collect()
    }
}
