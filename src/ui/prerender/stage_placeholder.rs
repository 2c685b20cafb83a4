//! A static, scalable stand-in for the stage (cluster diagram), shown until the app or an embedded app has loaded.

use crate::ui::components::{crash_cross, leader_crown};
use crate::ui::player::StageCorners;
use crate::ui::tools::stage::{layout_members, zoom_for_size};
use quorum_raft::NodeId;
use quorum_view::stage::geometry::{Point, format_coord, ring_angle};
use quorum_view::stage::partition_lines::polyline;
use serde_json::json;
use yew::prelude::*;

/// The most members that the placeholder diagram supports. In larger clusters, each member's angle on the ring depends
/// on the diagram's size, which is unknown at build time.
pub(super) const MAX_MEMBERS: usize = 9;

/// Draws the members on an ellipse that fills the `<svg>`. `roles` has one letter per member: `L` (leader), `f`
/// (follower), `c` (candidate) or `x` (crashed).
pub(super) fn draw_placeholder(roles: &str) -> Html {
    let count = roles.len();
    // Coordinates are percentages of the `<svg>`'s size.
    let point = |i| {
        let direction = Point::on_unit_circle(ring_angle(i, count));
        Point::new(50.0, 50.0).lerp(direction.moved(50.0, 50.0), 50.0)
    };
    let pairs = (0..count).flat_map(|i| (0..i).map(move |j| [point(i), point(j)]));
    let members = roles.chars().enumerate().map(|(i, letter)| html! {
        <svg class={letter.to_string()} x={format_coord(point(i).x) + "%"} y={format_coord(point(i).y) + "%"}>
            <g>
                {leader_crown(22.0, 0.9)}<circle r="25" />{crash_cross(25.0)}<text y="5">{i + 1}</text>
            </g>
        </svg>
    });
    html! {
        <svg class="ring-placeholder" aria-hidden="true">
            <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                <path class="links" d={pairs.map(|pair| polyline(&pair)).collect::<String>()} />
            </svg>
            {for members}
        </svg>
    }
}

/// Draws an embed poster (click-to-load placeholder) for each cluster size, with one leader. `start/poster.js` changes
/// the roles if the URL specifies them.
pub(super) fn draw_posters() -> Html {
    let posters = (1..=MAX_MEMBERS).map(|count| {
        let roles: String = (0..count)
            .map(|i| if i == count / 2 { 'L' } else { 'f' })
            .collect();
        html! {
            <svg data-members={count.to_string()} viewBox="-180 -150 360 300" aria-hidden="true">
                <svg x="-135" y="-100" width="270" height="200">{draw_placeholder(&roles)}</svg>
                <circle class="play" r="30" /><path class="sign" d="M-9 -13l22 13 -22 13z" />
            </svg>
        }
    });
    posters.collect()
}

/// Computes the ellipse on which the stage (cluster diagram) places the members, for a grid of stage sizes, as JSON.
/// The actual size is known only in the browser, where `start/ring-layout.js` interpolates between these samples.
///
/// `rings[i][j]` is for a stage of `widths[i]` × `heights[j]`. It holds the y of the ellipse's centre, the two
/// semi-axes and the radius of a member, in pixels. Each is stored as the difference from `rings[i][j - 1]`, which
/// compresses much better.
pub(super) fn layout_samples_json(members: usize, corners: StageCorners) -> String {
    // Sample small sizes densely, because the layout changes in steps there. At large sizes it is nearly linear.
    let sizes = |min: u32| {
        let large = (0..20).map(|i| 600 + 20 * i + 4 * i * i);
        (min..600).step_by(8).chain(large).collect::<Vec<u32>>()
    };
    layout_table_json(members, corners, &sizes(200), &sizes(120))
}

/// Like [`layout_samples_json`], for the given sizes.
pub(super) fn layout_table_json(
    members: usize,
    corners: StageCorners,
    widths: &[u32],
    heights: &[u32],
) -> String {
    let ids: Vec<NodeId> = (1..=members as u64).map(NodeId).collect();
    let ring = |width: u32, height: u32| {
        let size = (f64::from(width), f64::from(height));
        let zoom = zoom_for_size(size, false);
        let layout = layout_members(&ids, (size.0 / zoom, size.1 / zoom), zoom, corners);
        [layout.centre.y, layout.axes.0, layout.axes.1, layout.radius]
            .map(|pixels| (pixels * zoom).round() as i32)
    };
    let rings = widths.iter().map(|width| {
        let mut previous = [0; 4];
        let row = heights.iter().map(|height| {
            let current = ring(*width, *height);
            let before = std::mem::replace(&mut previous, current);
            [0, 1, 2, 3].map(|k| current[k] - before[k])
        });
        row.collect::<Vec<_>>()
    });
    json!({ "widths": widths, "heights": heights, "rings": rings.collect::<Vec<_>>() }).to_string()
}
