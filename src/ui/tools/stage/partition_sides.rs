//! The background tint, the label and the letter of each side of a network partition.

use super::positions::Positions;
use crate::ui::components::view_centred_rect;
use quorum_raft::NodeId;
use quorum_view::replication::PartitionSide;
use quorum_view::stage::geometry::{Point, format_coord, svg_translate};
use quorum_view::stage::partition_areas::PartitionArea;
use quorum_view::stage::partition_lines::polyline;
use yew::prelude::*;

/// The members of each side, and the sides' letters.
pub(crate) type LetteredSides<'a> = (&'a [Vec<NodeId>], Vec<String>);

fn zip_with_areas<'a>(
    positions: &'a Positions,
    sides: &'a [PartitionSide],
) -> impl Iterator<Item = (&'a PartitionSide, &'a PartitionArea)> {
    sides.iter().zip(&positions.partition_layout.side_areas)
}

fn leaderless_class(side: &PartitionSide) -> Option<&'static str> {
    side.awaits_leader().then_some("leaderless")
}

/// Renders the background tint of each side of a partition, coloured by whether the side has a quorum.
pub(crate) fn view_tints(positions: &Positions, sides: &[PartitionSide]) -> Html {
    let tints = zip_with_areas(positions, sides).map(|(side, region)| {
        let polygons = region.polygons.iter();
        let d: String = polygons.map(|points| polyline(points) + "Z").collect();
        html! { <path class={classes!("side-tint", leaderless_class(side))} data-quorum={side.has_quorum.to_string()} {d} /> }
    });
    html! { <g>{for tints}</g> }
}

/// Returns the letter of a member's side, as in the partition's announcement, or `None` if there is no partition.
pub(crate) fn letter_of((ordered_sides, letters): &LetteredSides, id: NodeId) -> Option<String> {
    let index = ordered_sides.iter().position(|side| side.contains(&id))?;
    (ordered_sides.len() > 1).then(|| letters[index].clone())
}

/// Renders a side's letter in a square of `size` pixels.
pub(crate) fn view_letter(letter: &str, (at, size): (Point, f64)) -> Html {
    html! {
        <g class="side-letter" transform={svg_translate(at)}>
            {view_centred_rect((size, size), 3.0)}
            <text dy="0.36em" font-size={format_coord((0.7 * size).max(11.0))}>{letter}</text>
        </g>
    }
}

pub(crate) fn view_labels(
    positions: &Positions,
    sides: &[PartitionSide],
    ordered_sides: &LetteredSides,
) -> Html {
    let labels = zip_with_areas(positions, sides).filter_map(|(side, region)| {
        let (at, is_full) = region.label_placement?;
        let (class, title, detail) = if is_full {
            let detail = side.can_commit_text().to_owned();
            ("side-label", side.title(), detail)
        } else {
            let title = side.majority_label().to_owned();
            ("side-label small", title, side.voter_count_text())
        };
        let letter = letter_of(ordered_sides, *side.members.first()?).filter(|_| positions.has_side_letters);
        // A short label has room for the letter only beside its second line.
        let badge = if is_full { (Point::new(-63.0, -2.0), 20.0) } else { (Point::new(-19.0, 6.0), 13.0) };
        let indent = letter.as_ref().map(|_| "10");
        Some(html! {
            <g class={classes!(class, leaderless_class(side))} transform={svg_translate(at)} data-quorum={side.has_quorum.to_string()}>
                {letter.map(|it| view_letter(&it, badge))}
                <text class="side-title" x={indent.filter(|_| is_full)} dy="-0.35em">{title}</text>
                <text class="side-verdict" x={indent} dy="0.85em">{detail}</text>
            </g>
        })
    });
    html! { <g>{for labels}</g> }
}
