//! The geometry of network partitions: the lines ("cuts") drawn between their sides, and the pointer strokes with which
//! the user draws or moves those lines.

use super::geometry::{Point, StageLayout, format_coord};
use crate::model::frame::LinkView;
use quorum_base::SharedSort;
use quorum_cluster::Address;
use quorum_raft::NodeId;

/// A line that shows a network partition on the stage (cluster diagram). Members are drawn in a ring, and the line
/// separates one or more adjacent members from the rest.
#[derive(Clone, PartialEq, Debug)]
pub struct Cut {
    /// The vertices of the line, in order. A curved line is sampled densely.
    pub points: Vec<Point>,
    /// The members that the line separates from the rest of the cluster.
    pub isolated_members: Vec<NodeId>,
}

impl Cut {
    /// Returns the line as SVG path data (the `d` attribute).
    pub fn path(&self) -> String {
        polyline(&self.points)
    }
}

/// Returns SVG path data (the `d` attribute) that connects the points with straight lines.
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

/// Returns whether the directed link from `from` to `to` is cut.
pub(crate) fn is_cut(links: &[LinkView], from: Address, to: Address) -> bool {
    let mut cut_links = links.iter().filter(|link| link.cut);
    cut_links.any(|link| (link.from, link.to) == (from, to))
}

/// Returns a copy of `groups` in which only the fully isolated groups keep their members. A group is fully isolated if
/// all its links to other groups are cut both ways. The first group is the main cluster, and is always returned empty.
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

/// Returns whether one of the `isolated` groups contains exactly one of the members `a` and `b`.
pub fn is_pair_separated(isolated: &[Vec<NodeId>], a: NodeId, b: NodeId) -> bool {
    let mut groups = isolated.iter();
    groups.any(|group| group.contains(&a) != group.contains(&b))
}

/// Returns whether any link between members is cut other than by the isolation of a whole group.
pub fn has_partial_cuts(groups: &[Vec<NodeId>], links: &[LinkView]) -> bool {
    let isolated = isolated_groups(groups, links);
    links.iter().any(|link| match (link.from, link.to) {
        (Address::Member(a), Address::Member(b)) => link.cut && !is_pair_separated(&isolated, a, b),
        _ => false,
    })
}

/// Returns the partition's new groups after the user has dragged a partition line. The line enclosed the members in
/// `run` before the drag, and now encloses those in `behind`. Members no longer enclosed join the largest other group.
pub fn groups_after_drag(
    groups: &[Vec<NodeId>],
    run: &[NodeId],
    isolated_members: &[NodeId],
) -> Vec<Vec<NodeId>> {
    let is_source = |group: &Vec<NodeId>| run.first().is_some_and(|first| group.contains(first));
    let source = groups.iter().position(is_source);
    let others = (0..groups.len()).filter(|index| Some(*index) != source);
    let largest = others.rev().max_by_key(|index| groups[*index].len());
    let regroup = |(index, group): (usize, &Vec<NodeId>)| {
        let stays = |id: &&NodeId| !isolated_members.contains(id) && !run.contains(id);
        let mut next: Vec<NodeId> = group.iter().filter(stays).copied().collect();
        if Some(index) == source {
            next.extend(isolated_members);
        }
        if Some(index) == largest {
            next.extend(run.iter().filter(|id| !isolated_members.contains(id)));
        }
        next.shared_sort();
        next
    };
    let mut moved: Vec<Vec<NodeId>> = groups.iter().enumerate().map(regroup).collect();
    moved.retain(|group| !group.is_empty());
    moved
}

/// Splits `group` into maximal runs of members that are adjacent on the ring, as indexes into `layout.members`.
pub(crate) fn adjacent_member_runs(layout: &StageLayout, group: &[NodeId]) -> Vec<Vec<usize>> {
    let count = layout.members.len();
    let inside = |i: usize| group.contains(&layout.members[i % count].id);
    let starts = (0..count).filter(|i| inside(*i) && !inside(i + count - 1));
    let run_from = |start: usize| {
        let run = (start..start + count).take_while(|i| inside(*i));
        run.map(|i| i % count).collect()
    };
    starts.map(run_from).collect()
}

/// Returns the fraction of the way from `from` to `to` at which the segment first crosses a partition line, if any.
pub fn cut_crossing_fraction(cuts: &[Cut], from: Point, to: Point) -> Option<f64> {
    let segments = cuts.iter().flat_map(|cut| cut.points.windows(2));
    let crossings =
        segments.filter_map(|segment| crossing_fraction(from, to, segment[0], segment[1]));
    crossings.min_by(f64::total_cmp)
}

/// Returns the fraction of the way from `a` to `b` at which that segment crosses the segment `c`–`d`, if it does.
pub(super) fn crossing_fraction(a: Point, b: Point, c: Point, d: Point) -> Option<f64> {
    let denominator = (b.x - a.x) * (d.y - c.y) - (b.y - a.y) * (d.x - c.x);
    if denominator == 0.0 {
        return None;
    }
    let t = ((c.x - a.x) * (d.y - c.y) - (c.y - a.y) * (d.x - c.x)) / denominator;
    let u = ((c.x - a.x) * (b.y - a.y) - (c.y - a.y) * (b.x - a.x)) / denominator;
    // The ranges are half-open, so that a line through a vertex of a polyline crosses it only once.
    ((0.0..1.0).contains(&t) && (0.0..1.0).contains(&u)).then_some(t)
}

/// The minimum length of a pointer stroke that partitions the network. Anything shorter is a click.
const MIN_DRAG_LENGTH_PX: f64 = 40.0;

/// Returns a partition line's points after dragging it from `grabbed` to `to`. Grabbing the middle moves the whole
/// line; the closer to one end it is grabbed, the less the other end moves.
pub fn points_after_drag(points: &[Point], grabbed: Point, to: Point) -> Vec<Point> {
    let (x, y) = (to.x - grabbed.x, to.y - grabbed.y);
    let last = points.len().saturating_sub(1).max(1) as f64;
    let nearest = (0..points.len()).min_by(|a, b| {
        f64::total_cmp(&points[*a].distance(grabbed), &points[*b].distance(grabbed))
    });
    let grab_fraction = nearest.unwrap_or(0) as f64 / last;
    let weight = |index: usize| {
        let away = (index as f64 / last - grab_fraction).abs();
        1.0 - away * (grab_fraction - 0.5).abs() * 2.0
    };
    let moved = points.iter().enumerate().map(|(index, point)| {
        let share = weight(index);
        point.moved(x * share, y * share)
    });
    moved.collect()
}

/// Splits the members into the two sides of a line that the user has drawn. An open stroke is extended in both
/// directions, and one that ends near its start is closed into a loop. Either side may be empty. Returns `None` if the
/// stroke is short enough to be a click.
pub fn split_by_stroke(
    layout: &StageLayout,
    stroke: &[Point],
) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let length: f64 = stroke.windows(2).map(|p| p[0].distance(p[1])).sum();
    let (first, last) = (*stroke.first()?, *stroke.last()?);
    if length < MIN_DRAG_LENGTH_PX {
        return None;
    }
    let chord = first.distance(last);
    let mut line = stroke.to_vec();
    let reference = if chord < length * 0.2 {
        line.push(first);
        Point::new(-1e4, -1.1e4)
    } else {
        let far = 4.0 * (layout.width + layout.height) / chord;
        line.insert(0, last.lerp(first, 1.0 + far));
        line.push(first.lerp(last, 1.0 + far));
        layout.members.first()?.position
    };
    let beyond = |at: Point| {
        let crosses =
            |ends: &&[Point]| crossing_fraction(ends[0], ends[1], reference, at).is_some();
        line.windows(2).filter(crosses).count() % 2 == 1
    };
    let side = |is_far: bool| {
        let members = layout.members.iter();
        let members = members.filter(|member| beyond(member.position) == is_far);
        members.map(|member| member.id).collect()
    };
    Some((side(false), side(true)))
}

#[cfg(test)]
pub(crate) mod tests;
