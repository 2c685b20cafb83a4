//! The names of marks on the stage, such as the crosses where messages were lost.

use super::{Area, Point, StageLayout};
use quorum_base::SharedSort;

/// The size of a mark, and the height of its name.
const MARK: f64 = 13.0;
/// How far from the middle of a mark its name begins.
pub const NAME_OFF: f64 = 11.0;

/// Left or right of something.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Side {
    Left,
    Right,
}

/// Something small on the stage that has a name.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Mark {
    /// Its middle.
    pub at: Point,
    /// The width of its name; 0 if it has none.
    pub name: f64,
    /// The side that is preferred for its name.
    pub side: Side,
}

impl Mark {
    fn name_at(&self, side: Side) -> Area {
        let off = NAME_OFF + self.name / 2.0;
        let middle = match side {
            Side::Left => self.at.moved(-off, 0.0),
            Side::Right => self.at.moved(off, 0.0),
        };
        Area::around(middle, self.name, MARK)
    }
}

impl StageLayout {
    /// Which side of each mark has room for its name, if one has. A name lies on the stage and covers no member, no
    /// card of a client, no mark, and no name of a mark before it.
    pub fn sides(&self, marks: &[Mark], cards: &[Point]) -> Vec<Option<Side>> {
        self.sides_among(marks, self.taken(cards))
    }

    /// Returns the side of each mark on which its name covers none of the `taken` areas, no mark and no other name.
    pub fn sides_among(&self, marks: &[Mark], mut taken: Vec<Area>) -> Vec<Option<Side>> {
        taken.extend(marks.iter().map(|mark| Area::around(mark.at, MARK, MARK)));
        let side = |mark: &Mark| {
            let mut sides = [Side::Left, Side::Right];
            sides.shared_sort_by_key(|side| *side != mark.side);
            let side = sides.into_iter().find(|side| {
                let name = mark.name_at(*side);
                let is_free = taken.iter().all(|area| area.overlap(&name) == 0.0);
                is_free && self.area().contains(&name)
            })?;
            taken.push(mark.name_at(side));
            Some(side)
        };
        marks.iter().map(side).collect()
    }
}
