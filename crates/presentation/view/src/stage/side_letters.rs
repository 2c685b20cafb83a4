//! The letters that identify the sides of a partition where their regions alone are ambiguous.

use super::geometry::{MemberPlace, Point, Rect, StageLayout};
use super::partition_lines::adjacent_member_runs;
use quorum_raft::NodeId;

/// Returns the letter of the side at `index`. The sides after Z have numbers.
pub fn side_letter(index: usize) -> String {
    ('A'..='Z')
        .nth(index)
        .map_or_else(|| (index + 1).to_string(), String::from)
}

/// Returns whether the `sides` need letters, because they divide the stage into more than two parts.
pub fn needs_letters(layout: &StageLayout, sides: &[Vec<NodeId>]) -> bool {
    sides.len() > 2 || sides.len() == 2 && adjacent_member_runs(layout, &sides[0]).len() > 1
}

/// Returns the centre of a member's letter, relative to the member, and the width and height of its badge.
pub fn letter_badge(layout: &StageLayout) -> (Point, f64) {
    let size = (layout.radius * 0.55).clamp(13.0, 20.0);
    (Point::new(layout.radius + 2.5, 0.3 * layout.radius), size)
}

pub(super) fn letter_areas(layout: &StageLayout) -> impl Iterator<Item = Rect> {
    let (offset, size) = letter_badge(layout);
    layout
        .members
        .iter()
        .map(move |it: &MemberPlace| Rect::around(it.at.moved(offset.x, offset.y), size, size))
}
