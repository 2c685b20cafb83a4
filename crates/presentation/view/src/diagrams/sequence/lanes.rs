//! Draws the sequence diagram's lanes, event markers, network partitions, grid lines and playhead.

use super::labels::{LabelPlacer, LabelPriority, text_width};
use super::plot::Plot;
use super::{
    Diagram, DiagramOptions, GUTTER_WIDTH, Geometry, LaneView, MAX_LANE_NAME_CHARS, ShapeStyle,
};
use crate::diagrams::stage::geometry::{Point, format_coord};
use crate::model::member_names::Names;
use crate::model::members::term_of;
use crate::text::wording::labels::{client_name, clipped, format_call};
use quorum_base::CollectByInsert;
use quorum_cluster::{Address, ClientId, Outcome};
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Position, RunSummary, Session};
use std::collections::BTreeSet;

/// The distance by which the lines of ongoing intervals extend past the diagram's right edge. The extra length lets the
/// diagram scroll for a while before it has to be redrawn.
pub(crate) const OVERSCAN_PX: f64 = 400.0;
/// Half the width in pixels of a time axis label, such as `6.0 s`.
pub(crate) const TICK_LABEL_HALF_WIDTH: f64 = 24.0;
/// The number of characters of a request that its label shows.
const MAX_CALL_CHARS: usize = 30;

/// Draws the lanes and their markers, and adds a line to `transcript` for each client operation. Ongoing intervals
/// extend `overscan` pixels past the right edge.
pub(super) fn draw(
    diagram: &mut Diagram,
    session: &Session,
    options: &DiagramOptions,
    plot: &Plot,
    overscan: f64,
    transcript: &mut Vec<(SimTime, String)>,
) {
    diagram.lanes = lay_out_lanes(session, options, plot);
    let (summary, now, edge) = (session.summary(), session.now(), plot.width + overscan);
    draw_background(diagram, summary, now, plot, TICK_LABEL_HALF_WIDTH, edge);
    draw_client_lanes(diagram, session, plot, edge, transcript);
    // The annotations name these markers.
    draw_marker_shapes(diagram, summary, session.position(), plot, true);
}

/// Draws the grid lines, network partitions, member lanes and playhead.
///
/// Also removes axis labels less than `half_label` pixels from an edge, where `6.0 s` could be clipped to `0 s`.
pub fn draw_grid_and_lanes(
    diagram: &mut Diagram,
    summary: &RunSummary,
    now: SimTime,
    plot: &Plot,
    half_label: f64,
) {
    draw_background(
        diagram,
        summary,
        now,
        plot,
        half_label,
        plot.width + OVERSCAN_PX,
    );
}

/// Implements [`draw_grid_and_lanes`]. Ongoing intervals end at the x coordinate `edge`.
fn draw_background(
    diagram: &mut Diagram,
    summary: &RunSummary,
    now: SimTime,
    plot: &Plot,
    half_label: f64,
    edge: f64,
) {
    let (top, bottom) = plot.vertical_extent();
    for (x, _) in diagram.axis.clone() {
        diagram.add_shape(ShapeStyle::Grid, vertical_line(x, top, bottom), None);
    }
    diagram
        .axis
        .retain(|(x, _)| *x >= GUTTER_WIDTH + half_label && *x + half_label <= plot.width);
    draw_partitions(diagram, summary, now, plot, edge);
    draw_member_lanes(diagram, summary, now, plot, edge);
    draw_playhead(diagram, plot, edge);
}

/// Draws the playhead and shades the time after it.
fn draw_playhead(diagram: &mut Diagram, plot: &Plot, edge: f64) {
    let (top, bottom) = plot.vertical_extent();
    let x = diagram.playhead;
    if x <= plot.width {
        let left = x.max(GUTTER_WIDTH);
        let width = edge - left;
        let future = Geometry::Rect(Point::new(left, top), width, bottom - top);
        diagram.add_shape(ShapeStyle::AfterPlayhead, future, None);
        if x >= GUTTER_WIDTH {
            diagram.add_shape(ShapeStyle::Playhead, vertical_line(x, top, bottom), None);
        }
    }
}

fn vertical_line(x: f64, top: f64, bottom: f64) -> Geometry {
    let (x, top, bottom) = (format_coord(x), format_coord(top), format_coord(bottom));
    Geometry::Path(format!("M{x} {top}V{bottom}"))
}

/// Lays out the lanes: clients above members, each group sorted by ID.
fn lay_out_lanes(session: &Session, options: &DiagramOptions, plot: &Plot) -> Vec<LaneView> {
    let world = session.world();
    // A client that is about to send its first request already has a lane, so that the others don't move then.
    let until = plot.window.to().max(session.now());
    let operations = session.branch_operations().iter();
    let clients = operations
        .take_while(|op| op.called <= until)
        .map(|op| op.client);
    let clients: BTreeSet<ClientId> = clients.collect_by_insert();
    let members: Vec<NodeId> = world.visible_members().map(|member| member.id()).collect();
    let names = Names::from_world(world).abbreviate_all(&members, MAX_LANE_NAME_CHARS);
    let clients = clients
        .into_iter()
        .map(|id| (Address::Client(id), client_name(id)));
    let members = members.into_iter().map(Address::Member).zip(names);
    let all: Vec<(Address, String)> = clients.chain(members).collect();
    let count = all.len();
    let lane = |(index, (of, name)): (usize, (Address, String))| LaneView {
        address: Some(of),
        name,
        y: plot.lane_y(index, count),
        term: match of {
            Address::Member(id) => term_of(world, id),
            Address::Client(_) => Term(0),
        },
        selected: matches!(of, Address::Member(id) if options.member == Some(id)),
    };
    all.into_iter().enumerate().map(lane).collect()
}

/// Returns the x coordinate of the end of an interval, or `edge` if it hasn't ended by `now`.
fn interval_end_x(now: SimTime, plot: &Plot, to: Option<SimTime>, edge: f64) -> f64 {
    match to.filter(|to| *to <= now) {
        Some(to) => plot.clamped_x(to),
        None => edge,
    }
}

/// Returns whether an interval has started by `now` and overlaps the visible time range.
fn is_interval_visible(now: SimTime, plot: &Plot, from: SimTime, to: Option<SimTime>) -> bool {
    let ended_before = to.is_some_and(|to| to < plot.window.start());
    from <= plot.window.to().min(now) && !ended_before
}

fn draw_partitions(
    diagram: &mut Diagram,
    summary: &RunSummary,
    now: SimTime,
    plot: &Plot,
    edge: f64,
) {
    let (top, bottom) = plot.vertical_extent();
    for cut in summary.partitions() {
        let (from, to) = (cut.from.time, cut.to.map(|to| to.time));
        if !is_interval_visible(now, plot, from, to) || to == Some(from) {
            continue;
        }
        let (left, right) = (plot.clamped_x(from), interval_end_x(now, plot, to, edge));
        let band = Geometry::Rect(Point::new(left, top), right - left, bottom - top);
        diagram.add_shape(ShapeStyle::Partition, band, None);
    }
}

/// Draws each member's lane as line segments styled by role and term.
fn draw_member_lanes(
    diagram: &mut Diagram,
    summary: &RunSummary,
    now: SimTime,
    plot: &Plot,
    edge: f64,
) {
    for lane in summary.member_timelines() {
        let Some(y) = member_lane_y(diagram, lane.member) else {
            continue;
        };
        let after = lane
            .stretches
            .partition_point(|interval| interval.from.time <= plot.window.start());
        for index in after.saturating_sub(1)..lane.stretches.len() {
            let interval = lane.stretches[index];
            let next = lane.stretches.get(index + 1).map(|next| next.from.time);
            let from = interval.from.time;
            if from > plot.window.to() || from > now {
                break;
            }
            let left = plot.clamped_x(from);
            let right = interval_end_x(now, plot, next, edge);
            let style = match interval.standing {
                MemberStatus::Follower => ShapeStyle::Follower,
                MemberStatus::Candidate => ShapeStyle::Candidate,
                MemberStatus::Leader => ShapeStyle::Leader,
                MemberStatus::Paused => ShapeStyle::Paused,
                MemberStatus::Crashed => ShapeStyle::Crashed,
            };
            let term = (style != ShapeStyle::Crashed).then_some(interval.term);
            diagram.add_shape(style, horizontal_line(left, right, y), term);
        }
    }
}

pub(crate) fn horizontal_line(left: f64, right: f64, y: f64) -> Geometry {
    let (left, right, y) = (format_coord(left), format_coord(right), format_coord(y));
    Geometry::Path(format!("M{left} {y}H{right}"))
}

/// Draws each client's lane: a line, with a bar from the invocation to the completion of each operation.
fn draw_client_lanes(
    diagram: &mut Diagram,
    session: &Session,
    plot: &Plot,
    edge: f64,
    transcript: &mut Vec<(SimTime, String)>,
) {
    let mut labels = LabelPlacer::default();
    for lane in diagram.lanes.clone() {
        if let Some(Address::Client(_)) = lane.address {
            let line = horizontal_line(GUTTER_WIDTH, edge, lane.y);
            diagram.add_shape(ShapeStyle::Client, line, None);
        }
    }
    let (operations, now) = (session.operations(), session.now());
    for operation in operations.iter().rev() {
        let returned = operation.returned.as_ref();
        let (from, to) = (operation.called, returned.map(|(at, _)| *at));
        if !is_interval_visible(now, plot, from, to) {
            continue;
        }
        let Some(y) = diagram.lane(Address::Client(operation.client)).map(|l| l.y) else {
            continue;
        };
        let (left, right) = (plot.clamped_x(from), interval_end_x(now, plot, to, edge));
        let bar = Geometry::Rect(Point::new(left, y - 4.0), (right - left).max(1.0), 8.0);
        diagram.add_shape(ShapeStyle::Operation, bar, None);
        let symbol = match returned.map(|(_, outcome)| outcome) {
            None => "…",
            Some(Outcome::Answered(_)) => "✓",
            Some(Outcome::Failed(error)) if error.is_definite_failure() => "✕",
            Some(Outcome::Failed(_)) => "?",
        };
        let text = format!(
            "{} {symbol}",
            clipped(&format_call(&operation.call), MAX_CALL_CHARS)
        );
        transcript.push((from, format!("{}: {text}", client_name(operation.client))));
        let at = Point::new((left + text_width(&text) / 2.0).min(plot.width), y - 8.0);
        labels.propose(LabelPriority::Marker, at, text, None, plot);
    }
    labels.draw(diagram, ShapeStyle::MarkerLabel);
}

/// Draws the markers for elections, crashes and safety violations, and for commits if `commits` is set.
pub fn draw_markers(
    diagram: &mut Diagram,
    summary: &RunSummary,
    now: Position,
    plot: &Plot,
    commits: bool,
) {
    draw_marker_shapes(diagram, summary, now, plot, commits).draw(diagram, ShapeStyle::MarkerLabel);
}

/// Draws the markers without their labels, and returns the labels.
fn draw_marker_shapes(
    diagram: &mut Diagram,
    summary: &RunSummary,
    now: Position,
    plot: &Plot,
    commits: bool,
) -> LabelPlacer {
    let markers = summary.markers();
    let first = markers.partition_point(|marker| marker.at.time < plot.window.start());
    let mut labels = LabelPlacer::default();
    let (top, bottom) = plot.vertical_extent();
    let known =
        |marker: &&quorum_timeline::Marker| marker.at.time <= plot.window.to() && marker.at <= now;
    // The leader at the left edge, updated at each election below.
    let mut before = markers[..first].iter().rev();
    let mut leader = before.find_map(|marker| match marker.what {
        MarkerKind::Elected(member, term) => Some((member, term)),
        _ => None,
    });
    for marker in markers[first..].iter().take_while(known) {
        let x = plot.x(marker.at.time);
        match marker.what {
            MarkerKind::Elected(member, term) => {
                leader = Some((member, term));
                let Some(y) = member_lane_y(diagram, member) else {
                    continue;
                };
                diagram.add_shape(ShapeStyle::Elected, crown_path(x, y), Some(term));
                let at = Point::new(x, y - 15.0);
                let text = format!("T{term}");
                labels.propose(LabelPriority::Marker, at, text, Some(term), plot);
            }
            MarkerKind::Crashed(member) => {
                if let Some(y) = member_lane_y(diagram, member) {
                    diagram.add_shape(ShapeStyle::Crash, cross_path(x, y, 6.0), None);
                }
            }
            MarkerKind::Committed(_) if !commits => {}
            MarkerKind::Restarted(_) => {}
            MarkerKind::Committed(_) => {
                let Some((y, (_, term))) =
                    leader.and_then(|leader| Some((member_lane_y(diagram, leader.0)?, leader)))
                else {
                    continue;
                };
                diagram.add_shape(ShapeStyle::Commit, diamond_path(x, y), Some(term));
            }
            MarkerKind::Violated => {
                diagram.add_shape(ShapeStyle::Violation, vertical_line(x, top, bottom), None);
            }
        }
    }
    labels
}

pub(super) fn member_lane_y(diagram: &Diagram, member: NodeId) -> Option<f64> {
    diagram.lane(Address::Member(member)).map(|lane| lane.y)
}

/// Returns an X-shaped cross that extends `r` pixels from its centre `(x, y)` along each axis.
pub(super) fn cross_path(x: f64, y: f64, r: f64) -> Geometry {
    let (left, right) = (format_coord(x - r), format_coord(x + r));
    let (up, down) = (format_coord(y - r), format_coord(y + r));
    Geometry::Path(format!(
        "M{left} {up}L{right} {down}M{right} {up}L{left} {down}"
    ))
}

fn crown_path(x: f64, y: f64) -> Geometry {
    let (x, y) = (format_coord(x - 7.0), format_coord(y - 3.0));
    Geometry::Path(format!("M{x} {y}v-8l4 4l3 -6l3 6l4 -4v8z"))
}

pub(super) fn diamond_path(x: f64, y: f64) -> Geometry {
    let (x, y) = (format_coord(x), format_coord(y - 8.0));
    Geometry::Path(format!("M{x} {y}l8 8l-8 8l-8 -8z"))
}
