//! The letters that identify the sides of a partition where their regions alone are ambiguous.

use super::geometry::{MemberPlace, Point, Rect, StageLayout};
use super::partition_lines::adjacent_member_runs;
use crate::model::member_names::Names;
use crate::text::wording::labels::client_letter;
use quorum_cluster::ClientId;
use quorum_raft::NodeId;

/// Returns the letters of `count` sides. They skip the letters that are the name of a member or of one of `clients`.
/// Clients are named from A upwards, so the sides start at X.
pub fn side_letters(count: usize, names: &Names, clients: &[ClientId]) -> Vec<String> {
    let letters = || ('X'..='Z').chain(('A'..='W').rev());
    let numbered = (1..).flat_map(|round: u32| letters().map(move |it| format!("{it}{round}")));
    let is_free = |letter: &String| {
        let mut clients = clients.iter().map(|it| client_letter(*it));
        !names
            .0
            .iter()
            .any(|(_, name)| name.eq_ignore_ascii_case(letter))
            && !clients.any(|it| it == *letter)
    };
    let all = letters().map(String::from).chain(numbered);
    all.filter(is_free).take(count).collect()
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
    layout.members.iter().map(move |it: &MemberPlace| {
        Rect::around(it.position.moved(offset.x, offset.y), size, size)
    })
}
