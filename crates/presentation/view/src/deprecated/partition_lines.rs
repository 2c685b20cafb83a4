//! Deprecated items of [`crate::stage::partition_lines`].

use crate::diagrams::stage::geometry::{CLIENT_CARD_SIZE, MemberPlace, Point, Rect, StageLayout};
use crate::diagrams::stage::partition_lines::{
    Cut, adjacent_member_runs, cut_crossing_fraction, groups_after_drag, has_partial_cuts,
    is_pair_separated, isolated_groups, points_after_drag, split_by_stroke,
};
use quorum_raft::NodeId;

/// Splits each group into the members that are in `far` and those that aren't. Existing groups keep their indexes, and
/// the parts that are split off are appended.
#[deprecated = "the app no longer uses it"]
pub fn split_off_members(groups: &[Vec<NodeId>], far: &[NodeId]) -> Vec<Vec<NodeId>> {
    let (mut parts, mut split_off) = (Vec::new(), Vec::new());
    for group in groups {
        let is_far = |id: &NodeId| far.contains(id);
        let (inside, outside): (Vec<NodeId>, Vec<NodeId>) = group.iter().copied().partition(is_far);
        if outside.is_empty() {
            parts.push(inside)
        } else {
            parts.push(outside);
            split_off.push(inside);
        }
    }
    parts.extend(split_off);
    parts.retain(|part| !part.is_empty());
    parts
}

/// Returns the partition lines between `groups`, which must be ordered largest first. Each group but the first is
/// enclosed, with one line per block of adjacent members. Lines avoid members and their names where possible.
#[deprecated = "use `stage::partition_areas`"]
pub fn cuts(layout: &StageLayout, groups: &[Vec<NodeId>]) -> Vec<Cut> {
    cuts_avoiding(layout, groups, &[])
}

/// Like [`cuts`], but also avoids the clients' boxes, centred at `cards`. Avoiding members and names takes priority.
#[deprecated = "use `stage::partition_areas`"]
pub fn cuts_avoiding(layout: &StageLayout, groups: &[Vec<NodeId>], cards: &[Point]) -> Vec<Cut> {
    let members = layout.all_member_areas();
    let (width, height) = CLIENT_CARD_SIZE;
    let cards = cards.iter();
    let cards: Vec<Rect> = cards.map(|at| Rect::around(*at, width, height)).collect();
    let cost = |point: &Point| {
        let has = |area: &Rect| area.has_point(*point);
        let circle = |member: &MemberPlace| member.at.distance(*point) <= layout.timer_radius();
        if layout.members.iter().any(circle) {
            10_000
        } else if members.iter().any(has) {
            100
        } else {
            usize::from(cards.iter().any(has))
        }
    };
    let cost = |cut: &Cut| cut.points.iter().map(cost).sum::<usize>();
    let clearest = |run: Vec<usize>| {
        let mut best = cut_around_members(layout, &run, DEFAULT_CUT_SHAPE);
        let mut least = cost(&best);
        for detour in cut_shape_candidates() {
            if least == 0 {
                break;
            }
            let cut = cut_around_members(layout, &run, detour);
            let cut_cost = cost(&cut);
            if cut_cost < least {
                (best, least) = (cut, cut_cost);
            }
        }
        best
    };
    member_runs_to_enclose(layout, groups)
        .map(clearest)
        .collect()
}

/// Returns the partition lines and the centre of each client's card (box). `endpoints` lists the member that each
/// client is connected to. If a line separates a card from its member, the card is moved where space allows, so that
/// the client doesn't look cut off.
#[deprecated = "use `stage::partition_areas`"]
pub fn place_cuts_and_clients(
    layout: &StageLayout,
    groups: &[Vec<NodeId>],
    endpoints: &[NodeId],
) -> (Vec<Cut>, Vec<Point>) {
    /// The number of card positions for which rerouting the line is tried. With several lines, rerouting is too slow.
    const MAX_TRIES: usize = 3;
    let mut cards = layout.place_clients(endpoints);
    let mut cuts = cuts_avoiding(layout, groups, &cards);
    for (index, id) in endpoints.iter().enumerate() {
        let member = layout.member(*id);
        let Some(member) =
            member.filter(|member| !is_card_on_member_side(member, cards[index], &cuts))
        else {
            continue;
        };
        let others = [&cards[..index], &cards[index + 1..]].concat();
        let mut free = layout.free_card_positions(member, &others);
        free.retain(|at| cut_crossing_fraction(&cuts, member.at, *at).is_none());
        let with_detour = |at: &Point| {
            let around = cuts_avoiding(layout, groups, &[&others[..], &[*at]].concat());
            is_card_on_member_side(member, *at, &around).then_some((around, *at))
        };
        if let Some(at) = free
            .iter()
            .find(|at| is_card_on_member_side(member, **at, &cuts))
        {
            cards[index] = *at;
        } else if cuts.len() == 1
            && let Some(found) = free.iter().take(MAX_TRIES).find_map(with_detour)
        {
            (cuts, cards[index]) = found;
        }
    }
    (cuts, cards)
}

/// Returns whether the client's box centred at `card` lies entirely on `member`'s side of every partition line.
fn is_card_on_member_side(member: &MemberPlace, card: Point, cuts: &[Cut]) -> bool {
    let area = Rect::around(card, CLIENT_CARD_SIZE.0, CLIENT_CARD_SIZE.1);
    let mut points = cuts.iter().flat_map(|cut| &cut.points);
    !points.any(|point| area.has_point(*point))
        && cut_crossing_fraction(cuts, member.at, card).is_none()
}

/// An adjustment to a partition line's default shape, used to route it around obstacles.
#[derive(Clone, Copy)]
struct CutShapeAdjustment {
    /// The factor applied to the distance between the line's midpoint and the centre of the ring of members.
    depth_scale: f64,
    /// The factor applied to the length by which the line's ends stick out of the ring of members.
    overhang_scale: f64,
    /// The downward offsets of the line's first and last end, in pixels.
    end_offsets_y: [f64; 2],
}

const DEFAULT_CUT_SHAPE: CutShapeAdjustment = CutShapeAdjustment {
    depth_scale: 1.0,
    overhang_scale: 1.0,
    end_offsets_y: [0.0; 2],
};

fn cut_shape_candidates() -> impl Iterator<Item = CutShapeAdjustment> {
    const OFFSETS_Y: [f64; 7] = [0.0, -14.0, 14.0, -28.0, 28.0, -42.0, 42.0];
    let ends = OFFSETS_Y.map(|first| OFFSETS_Y.map(|last| [first, last]));
    let scales = [1.0, 0.4].map(|overhang| [1.0, 0.75, 0.5].map(|depth| (depth, overhang)));
    ends.into_iter().flatten().flat_map(move |end_offsets_y| {
        let scales = scales.into_iter().flatten();
        scales.map(move |(depth_scale, overhang_scale)| CutShapeAdjustment {
            depth_scale,
            overhang_scale,
            end_offsets_y,
        })
    })
}

/// Like [`cuts`], but without routing the lines around obstacles. The deprecated `walls` function needs this behaviour.
pub(crate) fn cuts_ignoring_obstacles(layout: &StageLayout, groups: &[Vec<NodeId>]) -> Vec<Cut> {
    let cut = |run: Vec<usize>| cut_around_members(layout, &run, DEFAULT_CUT_SHAPE);
    member_runs_to_enclose(layout, groups).map(cut).collect()
}

/// Returns the blocks of adjacent members to enclose with a partition line, as indexes into `layout.members`. The first
/// group is not enclosed.
fn member_runs_to_enclose(
    layout: &StageLayout,
    groups: &[Vec<NodeId>],
) -> impl Iterator<Item = Vec<usize>> {
    let enclosed = groups.iter().skip(1);
    enclosed.flat_map(|group| adjacent_member_runs(layout, group))
}

fn cut_around_members(layout: &StageLayout, run: &[usize], detour: CutShapeAdjustment) -> Cut {
    let first = layout.gap_angle_before_member(run[0]);
    let last = layout.gap_angle_before_member(run[0] + run.len());
    let middle = (first + last) / 2.0;
    let ring = layout.axes.0.min(layout.axes.1).max(1.0);
    let max_depth = 1.0 - (layout.radius + 46.0) / ring;
    let chord_depth = Point::on_unit_circle((last - first) / 2.0).x;
    let depth = detour.depth_scale * chord_depth.min(max_depth.max(0.0));
    let outside = 1.0 + detour.overhang_scale * (layout.radius + 24.0) / ring;
    let inside = (1.0 + depth.max(0.0)) / 2.0;
    let down = layout.cut_offset_y(run[0]) + detour.end_offsets_y[0];
    let down_at_last = layout.cut_offset_y(run[0] + run.len()) + detour.end_offsets_y[1];
    let corners = [
        layout.on_ring(first, outside).moved(0.0, down),
        layout.on_ring(first, inside).moved(0.0, down),
        layout.on_ring(middle, depth),
        layout.on_ring(last, inside).moved(0.0, down_at_last),
        layout.on_ring(last, outside).moved(0.0, down_at_last),
    ];
    let on_stage = |p: Point| {
        Point::new(
            p.x.clamp(4.0, (layout.width - 4.0).max(4.0)),
            p.y.clamp(4.0, (layout.height - 4.0).max(4.0)),
        )
    };
    Cut {
        points: catmull_rom(&corners.map(on_stage)),
        behind: run.iter().map(|i| layout.members[*i].id).collect(),
    }
}

/// Samples a uniform Catmull-Rom spline through the points.
fn catmull_rom(points: &[Point]) -> Vec<Point> {
    const SAMPLES: usize = 14;
    let mut curve = vec![points[0]];
    for i in 0..points.len() - 1 {
        let (p1, p2) = (points[i], points[i + 1]);
        let p0 = if i == 0 { p1 } else { points[i - 1] };
        let p3 = points.get(i + 2).copied().unwrap_or(p2);
        let at = |a: f64, b: f64, c: f64, d: f64, t: f64| {
            let (t2, t3) = (t * t, t * t * t);
            0.5 * (2.0 * b
                + (c - a) * t
                + (2.0 * a - 5.0 * b + 4.0 * c - d) * t2
                + (3.0 * b - a - 3.0 * c + d) * t3)
        };
        for sample in 1..=SAMPLES {
            let t = sample as f64 / SAMPLES as f64;
            curve.push(Point::new(
                at(p0.x, p1.x, p2.x, p3.x, t),
                at(p0.y, p1.y, p2.y, p3.y, t),
            ));
        }
    }
    curve
}

quorum_base::deprecated_aliases! {
    "cuts_avoiding" => pub fn cuts_beside(layout: &crate::diagrams::stage::geometry::StageLayout, groups: &[Vec<quorum_raft::NodeId>], cards: &[crate::diagrams::stage::geometry::Point]) -> Vec<crate::diagrams::stage::partition_lines::Cut> { cuts_avoiding(layout, groups, cards) }
    "cut_crossing_fraction" => pub fn meets_cut(cuts: &[crate::diagrams::stage::partition_lines::Cut], from: crate::diagrams::stage::geometry::Point, to: crate::diagrams::stage::geometry::Point) -> Option<f64> { cut_crossing_fraction(cuts, from, to) }
    "groups_after_drag" => pub fn regrouped(groups: &[Vec<quorum_raft::NodeId>], run: &[quorum_raft::NodeId], behind: &[quorum_raft::NodeId]) -> Vec<Vec<quorum_raft::NodeId>> { groups_after_drag(groups, run, behind) }
    "has_partial_cuts" => pub fn has_single_links(groups: &[Vec<quorum_raft::NodeId>], links: &[crate::model::frame::LinkView]) -> bool { has_partial_cuts(groups, links) }
    "is_pair_separated" => pub fn separates(isolated: &[Vec<quorum_raft::NodeId>], a: quorum_raft::NodeId, b: quorum_raft::NodeId) -> bool { is_pair_separated(isolated, a, b) }
    "isolated_groups" => pub fn cut_off(groups: &[Vec<quorum_raft::NodeId>], links: &[crate::model::frame::LinkView]) -> Vec<Vec<quorum_raft::NodeId>> { isolated_groups(groups, links) }
    "place_cuts_and_clients" => pub fn cuts_and_cards(layout: &crate::diagrams::stage::geometry::StageLayout, groups: &[Vec<quorum_raft::NodeId>], endpoints: &[quorum_raft::NodeId]) -> (Vec<crate::diagrams::stage::partition_lines::Cut>, Vec<crate::diagrams::stage::geometry::Point>) { place_cuts_and_clients(layout, groups, endpoints) }
    "points_after_drag" => pub fn dragged(points: &[crate::diagrams::stage::geometry::Point], grabbed: crate::diagrams::stage::geometry::Point, to: crate::diagrams::stage::geometry::Point) -> Vec<crate::diagrams::stage::geometry::Point> { points_after_drag(points, grabbed, to) }
    "split_by_stroke" => pub fn sides(layout: &crate::diagrams::stage::geometry::StageLayout, stroke: &[crate::diagrams::stage::geometry::Point]) -> Option<(Vec<quorum_raft::NodeId>, Vec<quorum_raft::NodeId>)> { split_by_stroke(layout, stroke) }
    "split_off_members" => pub fn refined(groups: &[Vec<quorum_raft::NodeId>], far: &[quorum_raft::NodeId]) -> Vec<Vec<quorum_raft::NodeId>> { split_off_members(groups, far) }
}

#[cfg(test)]
mod tests;
