//! Cuts of the network, drawn as lines between its sides, and the strokes that make them.

use super::geometry::{CLIENT_CARD, MemberPlace, Point, Rect, StageLayout, format_coord};
use crate::frame::LinkView;
use quorum_base::SharedSort;
use quorum_cluster::Address;
use quorum_raft::NodeId;

/// A cut around neighbours on the ring: a smooth line that separates them from all others.
#[derive(Clone, PartialEq, Debug)]
pub struct Cut {
    /// Points along the line, close together.
    pub points: Vec<Point>,
    /// The members behind it.
    pub behind: Vec<NodeId>,
}

impl Cut {
    /// The line as the `d` of an SVG path.
    pub fn path(&self) -> String {
        polyline(&self.points)
    }
}

/// Points as the `d` of an SVG path.
pub fn polyline(points: &[Point]) -> String {
    let mut path = String::with_capacity(points.len() * 14);
    for (i, point) in points.iter().enumerate() {
        path.push(if i == 0 { 'M' } else { 'L' });
        path.push_str(&format_coord(point.x));
        path.push(' ');
        path.push_str(&format_coord(point.y));
    }
    path
}

/// Whether nothing is delivered from one member to another.
pub fn is_cut(links: &[LinkView], from: Address, to: Address) -> bool {
    links
        .iter()
        .any(|link| link.cut && (link.from, link.to) == (from, to))
}

/// The groups that are cut off, each at its place: nothing gets in or out. A group that is only cut off
/// one way, or from some members only, is left empty: its links show what is cut.
pub fn isolated_groups(groups: &[Vec<NodeId>], links: &[LinkView]) -> Vec<Vec<NodeId>> {
    let is_isolated = |group: &&Vec<NodeId>| {
        let outside = groups.iter().filter(|other| other != group).flatten();
        let mut pairs = outside.flat_map(|a| group.iter().map(move |b| (*a, *b)));
        pairs.all(|(a, b)| {
            let (a, b) = (Address::Member(a), Address::Member(b));
            is_cut(links, a, b) && is_cut(links, b, a)
        })
    };
    let if_isolated = |(index, group)| {
        if index > 0 && is_isolated(&group) {
            group.clone()
        } else {
            Vec::new()
        }
    };
    groups.iter().enumerate().map(if_isolated).collect()
}

/// Whether two members are on different sides of groups that are cut off.
pub fn separates(isolated: &[Vec<NodeId>], a: NodeId, b: NodeId) -> bool {
    let mut groups = isolated.iter();
    groups.any(|group| group.contains(&a) != group.contains(&b))
}

/// Whether a link between members is cut by itself, and not with its whole group.
pub fn has_partial_cuts(groups: &[Vec<NodeId>], links: &[LinkView]) -> bool {
    let isolated = isolated_groups(groups, links);
    links.iter().any(|link| match (link.from, link.to) {
        (Address::Member(a), Address::Member(b)) => link.cut && !separates(&isolated, a, b),
        _ => false,
    })
}

/// The groups after another cut, between `far` and all others. What is split off from a group comes after all groups,
/// which keep their places.
pub fn split_groups(groups: &[Vec<NodeId>], far: &[NodeId]) -> Vec<Vec<NodeId>> {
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

/// The groups after the cut around `run` has been moved. Now it is around `behind`. Members that are let out join the
/// largest of the other groups.
pub fn regrouped(groups: &[Vec<NodeId>], run: &[NodeId], behind: &[NodeId]) -> Vec<Vec<NodeId>> {
    let mut iter = groups.iter();
    let source = iter.position(|group| run.first().is_some_and(|first| group.contains(first)));
    let others = (0..groups.len())
        .rev()
        .filter(|index| Some(*index) != source);
    let largest = others.max_by_key(|index| groups[*index].len());
    let mut moved: Vec<Vec<NodeId>> = groups
        .iter()
        .enumerate()
        .map(|(index, group)| {
            let stays = |id: &&NodeId| !behind.contains(id) && !run.contains(id);
            let mut next: Vec<NodeId> = group.iter().filter(stays).copied().collect();
            if Some(index) == source {
                next.extend(behind);
            }
            if Some(index) == largest {
                next.extend(run.iter().filter(|id| !behind.contains(id)));
            }
            next.shared_sort();
            next
        })
        .collect();
    moved.retain(|group| !group.is_empty());
    moved
}

/// The cuts that part `groups`, largest first: one around every run of neighbours on the ring that
/// belong to one of the smaller groups. A group whose members are not neighbours gets several; members
/// never change their places. Where there is another way, no line runs through a member or its name.
pub fn cuts(layout: &StageLayout, groups: &[Vec<NodeId>]) -> Vec<Cut> {
    cuts_avoiding(layout, groups, &[])
}

/// The same, but where there is another way, no line runs through one of these cards of clients either. Before it runs
/// through a member or its name, it runs through a card.
pub fn cuts_avoiding(layout: &StageLayout, groups: &[Vec<NodeId>], cards: &[Point]) -> Vec<Cut> {
    let members = layout.all_member_areas();
    let (width, height) = CLIENT_CARD;
    let cards = cards.iter();
    let cards: Vec<Rect> = cards.map(|at| Rect::around(*at, width, height)).collect();
    let cost = |point: &Point| {
        let has = |area: &Rect| area.has_point(*point);
        let circle = |member: &MemberPlace| member.at.distance(*point) <= layout.timer_radius();
        match () {
            () if layout.members.iter().any(circle) => 10_000,
            () if members.iter().any(has) => 100,
            () => usize::from(cards.iter().any(has)),
        }
    };
    let cost = |cut: &Cut| cut.points.iter().map(cost).sum::<usize>();
    let clearest = |run: Vec<usize>| {
        let mut best = cut_around(layout, &run, NO_DETOUR);
        let mut least = cost(&best);
        for detour in detours() {
            if least == 0 {
                break;
            }
            let cut = cut_around(layout, &run, detour);
            let cut_cost = cost(&cut);
            if cut_cost < least {
                (best, least) = (cut, cut_cost);
            }
        }
        best
    };
    let runs = groups
        .iter()
        .skip(1)
        .flat_map(|group| adjacent_runs(layout, group));
    runs.map(clearest).collect()
}

/// The cuts, and the cards of the clients that talk to these members. A card that is not on its member's side of a cut
/// would seem to be cut off from it, so it moves if there is room elsewhere.
pub fn cuts_and_cards(
    layout: &StageLayout,
    groups: &[Vec<NodeId>],
    endpoints: &[NodeId],
) -> (Vec<Cut>, Vec<Point>) {
    /// For how many places of a card a detour is looked for. That takes too long if there are several cuts.
    const MAX_TRIES: usize = 3;
    let mut cards = layout.place_clients(endpoints);
    let mut cuts = cuts_avoiding(layout, groups, &cards);
    for (index, id) in endpoints.iter().enumerate() {
        let member = layout.member(*id);
        let Some(member) = member.filter(|member| !is_same_side(member, cards[index], &cuts))
        else {
            continue;
        };
        let others = [&cards[..index], &cards[index + 1..]].concat();
        let mut free = layout.free_card_positions(member, &others);
        free.retain(|at| first_crossing(&cuts, member.at, *at).is_none());
        let with_detour = |at: &Point| {
            let around = cuts_avoiding(layout, groups, &[&others[..], &[*at]].concat());
            is_same_side(member, *at, &around).then_some((around, *at))
        };
        if let Some(at) = free.iter().find(|at| is_same_side(member, **at, &cuts)) {
            cards[index] = *at;
        } else if cuts.len() == 1
            && let Some(found) = free.iter().take(MAX_TRIES).find_map(with_detour)
        {
            (cuts, cards[index]) = found;
        }
    }
    (cuts, cards)
}

/// Whether all of a card is on this member's side of the cuts.
fn is_same_side(member: &MemberPlace, card: Point, cuts: &[Cut]) -> bool {
    let area = Rect::around(card, CLIENT_CARD.0, CLIENT_CARD.1);
    let mut points = cuts.iter().flat_map(|cut| &cut.points);
    !points.any(|point| area.has_point(*point)) && first_crossing(cuts, member.at, card).is_none()
}

/// A variant of a line.
#[derive(Clone, Copy)]
struct Detour {
    /// The share of its usual depth.
    depth_scale: f64,
    /// The share of its usual length outside of the ring.
    overhang_scale: f64,
    /// How much lower than usual its first and its last end are.
    end_offsets_y: [f64; 2],
}

const NO_DETOUR: Detour = Detour {
    depth_scale: 1.0,
    overhang_scale: 1.0,
    end_offsets_y: [0.0; 2],
};

fn detours() -> impl Iterator<Item = Detour> {
    const OFFSETS_Y: [f64; 7] = [0.0, -14.0, 14.0, -28.0, 28.0, -42.0, 42.0];
    let ends = OFFSETS_Y
        .into_iter()
        .flat_map(|first| OFFSETS_Y.map(|last| [first, last]));
    let shares = [1.0, 0.4]
        .into_iter()
        .flat_map(|outside| [1.0, 0.75, 0.5].map(|depth| (depth, outside)));
    ends.flat_map(move |lower| {
        let shares = shares.clone();
        shares.map(move |(depth, outside)| Detour {
            depth_scale: depth,
            overhang_scale: outside,
            end_offsets_y: lower,
        })
    })
}

/// The same lines without any detours, as the first release drew them.
pub(crate) fn cuts_without_detours(layout: &StageLayout, groups: &[Vec<NodeId>]) -> Vec<Cut> {
    let runs = groups
        .iter()
        .skip(1)
        .flat_map(|group| adjacent_runs(layout, group));
    runs.map(|run| cut_around(layout, &run, NO_DETOUR))
        .collect()
}

/// The maximal runs of neighbours, as positions on the ring.
pub(super) fn adjacent_runs(layout: &StageLayout, group: &[NodeId]) -> Vec<Vec<usize>> {
    let count = layout.members.len();
    let inside = |i: usize| group.contains(&layout.members[i % count].id);
    let starts = (0..count).filter(|i| inside(*i) && !inside(i + count - 1));
    starts
        .map(|start| {
            (start..start + count)
                .take_while(|i| inside(*i))
                .map(|i| i % count)
                .collect()
        })
        .collect()
}

fn cut_around(layout: &StageLayout, run: &[usize], detour: Detour) -> Cut {
    let first = layout.angle_before(run[0]);
    let last = layout.angle_before(run[0] + run.len());
    let middle = (first + last) / 2.0;
    let ring = layout.axes.0.min(layout.axes.1).max(1.0);
    let max_depth = 1.0 - (layout.radius + 46.0) / ring;
    let depth = detour.depth_scale
        * Point::at_angle((last - first) / 2.0)
            .x
            .min(max_depth.max(0.0));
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

/// A centripetal-like smooth curve through the points (Catmull-Rom), sampled.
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

/// Where the line from `from` to `to` first meets a cut, as a fraction of the line.
pub fn first_crossing(cuts: &[Cut], from: Point, to: Point) -> Option<f64> {
    let crossings = cuts.iter().flat_map(|cut| {
        cut.points
            .windows(2)
            .filter_map(|segment| intersect(from, to, segment[0], segment[1]))
    });
    crossings.min_by(f64::total_cmp)
}

/// Where the segment `a`–`b` crosses `c`–`d`, as a fraction of `a`–`b`.
pub(super) fn intersect(a: Point, b: Point, c: Point, d: Point) -> Option<f64> {
    let denominator = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x);
    if denominator == 0.0 {
        return None;
    }
    let t = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / denominator;
    let u = ((c.x - a.x) * (b.y - a.y) - (c.y - a.y) * (b.x - a.x)) / denominator;
    // Half open, so that a line through a corner of the cut crosses it once.
    ((0.0..1.0).contains(&t) && (0.0..1.0).contains(&u)).then_some(t)
}

/// The shortest stroke that cuts; anything shorter is a click.
const MIN_STROKE_PX: f64 = 40.0;

/// The line of a cut that is dragged by one of its points: it follows the pointer there, and the further away from
/// the middle it was grabbed, the more its other end stays where it is.
pub fn drag_line(points: &[Point], grabbed: Point, to: Point) -> Vec<Point> {
    let (x, y) = (to.x - grabbed.x, to.y - grabbed.y);
    let last = points.len().saturating_sub(1).max(1) as f64;
    let nearest = (0..points.len()).min_by(|a, b| {
        f64::total_cmp(&points[*a].distance(grabbed), &points[*b].distance(grabbed))
    });
    let grip = nearest.unwrap_or(0) as f64 / last;
    let weight = |index: usize| {
        let away = (index as f64 / last - grip).abs();
        1.0 - away * (grip - 0.5).abs() * 2.0
    };
    let moved = points.iter().enumerate().map(|(index, point)| {
        let share = weight(index);
        point.moved(x * share, y * share)
    });
    moved.collect()
}

/// The members on the two sides of a stroke: every link that the stroke crosses would be cut. A
/// stroke that ends in mid-air goes on straight; one that returns to its start is a loop around
/// its members. `None` for a stroke that is too short to mean anything; a side may be empty.
pub fn split_by_stroke(
    layout: &StageLayout,
    stroke: &[Point],
) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let length: f64 = stroke.windows(2).map(|p| p[0].distance(p[1])).sum();
    let (first, last) = (*stroke.first()?, *stroke.last()?);
    if length < MIN_STROKE_PX {
        return None;
    }
    let chord = first.distance(last);
    let mut line = stroke.to_vec();
    let reference = if chord < length * 0.2 {
        line.push(first);
        Point::new(-1e4, -1.1e4)
    } else {
        let far = 4.0 * (layout.width + layout.height) / chord;
        line.insert(0, last.towards(first, 1.0 + far));
        line.push(first.towards(last, 1.0 + far));
        layout.members.first()?.at
    };
    let beyond = |at: Point| {
        let crossings = line
            .windows(2)
            .filter(|segment| intersect(segment[0], segment[1], reference, at).is_some());
        crossings.count() % 2 == 1
    };
    let side = |is_far: bool| {
        let members = layout.members.iter();
        let members = members.filter(|member| beyond(member.at) == is_far);
        members.map(|member| member.id).collect()
    };
    Some((side(false), side(true)))
}

#[cfg(test)]
mod tests;

quorum_base::deprecated_aliases! {
    "cuts_avoiding" => pub fn cuts_beside(layout: &crate::stage::geometry::StageLayout, groups: &[Vec<quorum_raft::NodeId>], cards: &[crate::stage::geometry::Point]) -> Vec<crate::stage::cut::Cut> { cuts_avoiding(layout, groups, cards) }
    "drag_line" => pub fn dragged(points: &[crate::stage::geometry::Point], grabbed: crate::stage::geometry::Point, to: crate::stage::geometry::Point) -> Vec<crate::stage::geometry::Point> { drag_line(points, grabbed, to) }
    "first_crossing" => pub fn meets_cut(cuts: &[crate::stage::cut::Cut], from: crate::stage::geometry::Point, to: crate::stage::geometry::Point) -> Option<f64> { first_crossing(cuts, from, to) }
    "has_partial_cuts" => pub fn has_single_links(groups: &[Vec<quorum_raft::NodeId>], links: &[crate::frame::LinkView]) -> bool { has_partial_cuts(groups, links) }
    "isolated_groups" => pub fn cut_off(groups: &[Vec<quorum_raft::NodeId>], links: &[crate::frame::LinkView]) -> Vec<Vec<quorum_raft::NodeId>> { isolated_groups(groups, links) }
    "split_by_stroke" => pub fn sides(layout: &crate::stage::geometry::StageLayout, stroke: &[crate::stage::geometry::Point]) -> Option<(Vec<quorum_raft::NodeId>, Vec<quorum_raft::NodeId>)> { split_by_stroke(layout, stroke) }
    "split_groups" => pub fn refined(groups: &[Vec<quorum_raft::NodeId>], far: &[quorum_raft::NodeId]) -> Vec<Vec<quorum_raft::NodeId>> { split_groups(groups, far) }
}
