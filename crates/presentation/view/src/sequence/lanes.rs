//! The lanes with what happens on them, the cuts, the axis and the playhead.

use super::labels::{Labels, Priority};
use super::plot::Plot;
use super::{Form, GUTTER, LETTERS, LaneView, Look, Picture, Wanted};
use crate::member_names::Names;
use crate::members::term_of;
use crate::stage::geometry::{Point, tenths};
use crate::wording::labels::{call_line, client_name};
use quorum_base::CollectByInsert;
use quorum_cluster::{Address, ClientId, Outcome};
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Position, RunSummary, Session};
use std::collections::BTreeSet;

/// How far lines without an end reach beyond the right edge, so that the picture can move to the left for a while
/// before it has to be drawn again.
pub(crate) const BEYOND: f64 = 400.0;
/// Half the width of a moment on the axis: seconds since the beginning of a run.
pub(crate) const HALF_MOMENT: f64 = 24.0;

pub(super) fn draw(picture: &mut Picture, session: &Session, wanted: &Wanted, plot: &Plot) {
    picture.lanes = lanes(session, wanted, plot);
    let (chronicle, now) = (session.summary(), session.now());
    background(picture, chronicle, now, plot, HALF_MOMENT);
    operations(picture, session, plot);
    marks(picture, chronicle, session.position(), plot, true);
}

/// What every picture has: lines for the moments of its axis, the cuts, the lanes of the members, and the playhead. A
/// moment is written only if half of it (`half_moment`) has room at the left edge: of 6.0 s that might leave 0 s.
pub fn background(
    picture: &mut Picture,
    chronicle: &RunSummary,
    now: SimTime,
    plot: &Plot,
    half_moment: f64,
) {
    let (top, bottom) = plot.edges();
    for (x, _) in picture.axis.clone() {
        picture.add(Look::Grid, vertical(x, top, bottom), None);
    }
    picture.axis.retain(|(x, _)| *x >= GUTTER + half_moment);
    cuts(picture, chronicle, now, plot);
    members(picture, chronicle, now, plot);
    playhead(picture, plot);
}

/// The playhead, and what has not happened yet.
fn playhead(picture: &mut Picture, plot: &Plot) {
    let (top, bottom) = plot.edges();
    let x = picture.playhead;
    if x <= plot.width {
        let left = x.max(GUTTER);
        let future = Form::Rect(
            Point::new(left, top),
            plot.width + BEYOND - left,
            bottom - top,
        );
        picture.add(Look::Future, future, None);
        picture.add(Look::Playhead, vertical(x, top, bottom), None);
    }
}

fn vertical(x: f64, top: f64, bottom: f64) -> Form {
    Form::Path(format!("M{} {}V{}", tenths(x), tenths(top), tenths(bottom)))
}

/// Clients above members, each in the order of their ids.
fn lanes(session: &Session, wanted: &Wanted, plot: &Plot) -> Vec<LaneView> {
    let world = session.world();
    let clients: BTreeSet<ClientId> = session
        .operations()
        .iter()
        .map(|it| it.client)
        .collect_by_insert();
    let members: Vec<NodeId> = world.visible_members().map(|member| member.id()).collect();
    let names = Names::of(world).short(&members, LETTERS);
    let clients = clients
        .into_iter()
        .map(|id| (Address::Client(id), client_name(id)));
    let members = members.into_iter().map(Address::Member).zip(names);
    let all: Vec<(Address, String)> = clients.chain(members).collect();
    let count = all.len();
    let lane = |(place, (of, name)): (usize, (Address, String))| LaneView {
        of: Some(of),
        name,
        y: plot.y(place, count),
        term: match of {
            Address::Member(id) => term_of(world, id),
            Address::Client(_) => Term(0),
        },
        selected: matches!(of, Address::Member(id) if wanted.member == Some(id)),
    };
    all.into_iter().enumerate().map(lane).collect()
}

/// Where something that is in sight ends. If it has not ended by now, it goes on beyond the right edge.
fn end(now: SimTime, plot: &Plot, to: Option<SimTime>) -> f64 {
    match to.filter(|to| *to <= now) {
        Some(to) => plot.x_within(to),
        None => plot.width + BEYOND,
    }
}

/// Whether something has begun by now and can be seen.
fn is_seen(now: SimTime, plot: &Plot, from: SimTime, to: Option<SimTime>) -> bool {
    let ended_before = to.is_some_and(|to| to < plot.view.start());
    from <= plot.view.to().min(now) && !ended_before
}

fn cuts(picture: &mut Picture, chronicle: &RunSummary, now: SimTime, plot: &Plot) {
    let (top, bottom) = plot.edges();
    for cut in chronicle.partitions() {
        let (from, to) = (cut.from.time, cut.to.map(|to| to.time));
        if !is_seen(now, plot, from, to) || to == Some(from) {
            continue;
        }
        let (left, right) = (plot.x_within(from), end(now, plot, to));
        let band = Form::Rect(Point::new(left, top), right - left, bottom - top);
        picture.add(Look::Cut, band, None);
    }
}

/// The stretches of a member's lane.
fn members(picture: &mut Picture, chronicle: &RunSummary, now: SimTime, plot: &Plot) {
    for lane in chronicle.member_timelines() {
        let Some(y) = y_of(picture, lane.member) else {
            continue;
        };
        let after = lane
            .stretches
            .partition_point(|stretch| stretch.from.time <= plot.view.start());
        for place in after.saturating_sub(1)..lane.stretches.len() {
            let stretch = lane.stretches[place];
            let next = lane.stretches.get(place + 1).map(|next| next.from.time);
            let from = stretch.from.time;
            if from > plot.view.to() || from > now {
                break;
            }
            let left = plot.x_within(from);
            let right = end(now, plot, next);
            let look = match stretch.standing {
                MemberStatus::Follower => Look::Follower,
                MemberStatus::Candidate => Look::Candidate,
                MemberStatus::Leader => Look::Leader,
                MemberStatus::Paused => Look::Paused,
                MemberStatus::Crashed => Look::Crashed,
            };
            let term = (look != Look::Crashed).then_some(stretch.term);
            picture.add(look, horizontal(left, right, y), term);
        }
    }
}

pub(crate) fn horizontal(left: f64, right: f64, y: f64) -> Form {
    Form::Path(format!("M{} {}H{}", tenths(left), tenths(y), tenths(right)))
}

/// The lanes of clients: a line, and a bar for each operation while it waits.
fn operations(picture: &mut Picture, session: &Session, plot: &Plot) {
    let mut labels = Labels::default();
    for lane in picture.lanes.clone() {
        if let Some(Address::Client(_)) = lane.of {
            let end = plot.width + BEYOND;
            picture.add(Look::Client, horizontal(GUTTER, end, lane.y), None);
        }
    }
    let (operations, now) = (session.operations(), session.now());
    for operation in operations.iter().rev() {
        let returned = operation.returned.as_ref();
        let (from, to) = (operation.called, returned.map(|(at, _)| *at));
        if !is_seen(now, plot, from, to) {
            continue;
        }
        let Some(y) = picture.lane(Address::Client(operation.client)).map(|l| l.y) else {
            continue;
        };
        let (left, right) = (plot.x_within(from), end(now, plot, to));
        let bar = Form::Rect(Point::new(left, y - 4.0), (right - left).max(1.0), 8.0);
        picture.add(Look::Operation, bar, None);
        let sign = match returned.map(|(_, outcome)| outcome) {
            None => "…",
            Some(Outcome::Answered(_)) => "✓",
            Some(Outcome::Failed(error)) if error.is_definite_failure() => "✕",
            Some(Outcome::Failed(_)) => "?",
        };
        let words = format!("{} {sign}", call_line(&operation.call));
        let room = words.chars().count() as f64 * 3.1;
        let at = Point::new((left + room).max(GUTTER + room), y - 8.0);
        labels.place(Priority::Mark, at, words, None, plot);
    }
    labels.draw(picture, Look::Mark);
}

/// Elections, crashes and violations, and commits if they are wanted.
pub fn marks(
    picture: &mut Picture,
    chronicle: &RunSummary,
    now: Position,
    plot: &Plot,
    commits: bool,
) {
    let marks = chronicle.markers();
    let first = marks.partition_point(|mark| mark.at.time < plot.view.start());
    let mut labels = Labels::default();
    let (top, bottom) = plot.edges();
    let known = |mark: &&quorum_timeline::Marker| mark.at.time <= plot.view.to() && mark.at <= now;
    // Who led at the left edge, and then who leads at each mark.
    let mut before = marks[..first].iter().rev();
    let mut leader = before.find_map(|mark| match mark.what {
        MarkerKind::Elected(member, term) => Some((member, term)),
        _ => None,
    });
    for mark in marks[first..].iter().take_while(known) {
        let x = plot.x(mark.at.time);
        match mark.what {
            MarkerKind::Elected(member, term) => {
                leader = Some((member, term));
                let Some(y) = y_of(picture, member) else {
                    continue;
                };
                picture.add(Look::Elected, crown(x, y), Some(term));
                let at = Point::new(x, y - 15.0);
                let words = format!("T{term}");
                labels.place(Priority::Mark, at, words, Some(term), plot);
            }
            MarkerKind::Crashed(member) => {
                if let Some(y) = y_of(picture, member) {
                    picture.add(Look::Crash, cross(x, y, 6.0), None);
                }
            }
            MarkerKind::Committed(_) if !commits => {}
            MarkerKind::Restarted(_) => {}
            MarkerKind::Committed(index) => {
                let Some((y, (_, term))) =
                    leader.and_then(|leader| Some((y_of(picture, leader.0)?, leader)))
                else {
                    continue;
                };
                picture.add(Look::Commit, diamond(x, y), Some(term));
                let at = Point::new(x, y + 17.0);
                let words = format!("✓ {index}");
                labels.place(Priority::Mark, at, words, None, plot);
            }
            MarkerKind::Violated => {
                picture.add(Look::Violation, vertical(x, top, bottom), None);
            }
        }
    }
    labels.draw(picture, Look::Mark);
}

fn y_of(picture: &Picture, member: NodeId) -> Option<f64> {
    picture.lane(Address::Member(member)).map(|lane| lane.y)
}

/// A cross around a point.
pub(super) fn cross(x: f64, y: f64, r: f64) -> Form {
    let (left, right) = (tenths(x - r), tenths(x + r));
    let (up, down) = (tenths(y - r), tenths(y + r));
    Form::Path(format!(
        "M{left} {up}L{right} {down}M{right} {up}L{left} {down}"
    ))
}

fn crown(x: f64, y: f64) -> Form {
    let (x, y) = (tenths(x - 7.0), tenths(y - 3.0));
    Form::Path(format!("M{x} {y}v-8l4 4l3 -6l3 6l4 -4v8z"))
}

pub(super) fn diamond(x: f64, y: f64) -> Form {
    Form::Path(format!(
        "M{} {}l5 5l-5 5l-5 -5z",
        tenths(x),
        tenths(y - 5.0)
    ))
}
