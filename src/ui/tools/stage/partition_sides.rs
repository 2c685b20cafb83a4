//! The background tint and the label of each side of a network partition.

use super::positions::Positions;
use crate::view::replication::PartitionSide;
use crate::view::stage::geometry::svg_translate;
use crate::view::stage::partition_areas::PartitionArea;
use crate::view::stage::partition_lines::polyline;
use yew::prelude::*;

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
pub fn view_tints(positions: &Positions, sides: &[PartitionSide]) -> Html {
    let tints = zip_with_areas(positions, sides).map(|(side, region)| {
        let polygons = region.polygons.iter();
        let d: String = polygons.map(|points| polyline(points) + "Z").collect();
        html! { <path class={classes!("side-tint", leaderless_class(side))} data-quorum={side.has_quorum.to_string()} {d} /> }
    });
    html! { <g>{for tints}</g> }
}

pub fn view_labels(positions: &Positions, sides: &[PartitionSide]) -> Html {
    let labels = zip_with_areas(positions, sides).filter_map(|(side, region)| {
        let (at, is_full) = region.label_placement?;
        let (class, title, detail) = if is_full {
            let detail = side.can_commit_text().to_owned();
            ("side-label", side.title(), detail)
        } else {
            let title = side.majority_label().to_owned();
            ("side-label small", title, side.voter_count_text())
        };
        Some(html! {
            <g class={classes!(class, leaderless_class(side))} transform={svg_translate(at)} data-quorum={side.has_quorum.to_string()}>
                <text class="side-title" dy="-0.35em">{title}</text>
                <text class="side-verdict" dy="0.85em">{detail}</text>
            </g>
        })
    });
    html! { <g>{for labels}</g> }
}
