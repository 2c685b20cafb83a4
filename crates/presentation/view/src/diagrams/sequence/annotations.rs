//! Names the events on the members' lanes and the network partitions, so that the diagram needs no legend.

use super::labels::{LabelPlacer, LabelPriority, text_width};
use super::lanes::{horizontal_line, member_lane_y};
use super::plot::{GUTTER_WIDTH, Plot};
use super::{Diagram, LaneView, ShapeStyle};
use crate::diagrams::stage::geometry::Point;
use quorum_cluster::{Address, TraceEventKind};
use quorum_raft::{Event, NodeId, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::{MemberStatus, Session};
use quorum_words::tr;

/// The offsets of a label's baseline from its lane, in pixels. The upper one clears a leader's crown.
const ABOVE_PX: f64 = -7.0;
const BELOW_PX: f64 = 17.0;
/// The horizontal distance between a marker's centre and its label, in pixels.
const MARKER_GAP_PX: f64 = 7.0;

/// A label for an event, or for a state that began before the visible time range.
pub(super) struct Annotation {
    pub time: SimTime,
    /// The member on whose lane the label is, or `None` for the network.
    pub member: Option<NodeId>,
    pub text: String,
    term: Option<Term>,
}

/// Returns the annotations of the visible time range, up to the playhead.
pub(super) fn annotations(session: &Session, plot: &Plot) -> Vec<Annotation> {
    let (summary, now) = (session.summary(), session.position());
    let (start, end) = (plot.window.start(), plot.window.to());
    let mut all = Vec::new();
    let mut add = |time, member, text, term| {
        all.push(Annotation {
            time,
            member,
            text,
            term,
        })
    };
    let with_term = |role: &str, term: Term| format!("{role} T{term}");
    for event in session.trace().between(start, end.after(1)) {
        let TraceEventKind::Learned {
            member,
            event: raft,
        } = &event.fact
        else {
            continue;
        };
        let (text, term) = match *raft {
            Event::RoleChanged { role, term, .. } => match role {
                Role::Follower => continue,
                Role::PreCandidate => (tr!("role.asks-pre-votes").to_owned(), Some(term)),
                Role::Candidate => (with_term(tr!("role.candidate"), term), Some(term)),
                Role::Leader => (with_term(tr!("role.leader"), term), Some(term)),
            },
            Event::Committed { index } if is_leader(session, *member, event.step) => {
                (tr!("sequence.committed", index = index), None)
            }
            _ => continue,
        };
        add(event.time, Some(*member), text, term);
    }
    for timeline in summary.member_timelines() {
        let intervals = &timeline.stretches;
        let first = intervals
            .partition_point(|it| it.from.time < start && it.from <= now)
            .saturating_sub(1);
        let mut previous = None;
        for interval in intervals[first..]
            .iter()
            .take_while(|it| it.from <= now && it.from.time <= end)
        {
            let (time, term) = (interval.from.time, interval.term);
            let text = match (previous.replace(interval.standing), interval.standing) {
                (_, MemberStatus::Crashed) => {
                    Some((tr!("sequence.legend.crashed").to_owned(), None))
                }
                (_, MemberStatus::Paused) => Some((tr!("sequence.legend.paused").to_owned(), None)),
                (None, MemberStatus::Leader) if time < start => {
                    Some((with_term(tr!("role.leader"), term), Some(term)))
                }
                (Some(before), MemberStatus::Follower) if before != MemberStatus::Follower => {
                    Some((with_term(tr!("role.follower"), term), Some(term)))
                }
                _ => None,
            };
            if let Some((text, term)) = text {
                add(time.max(start), Some(timeline.member), text, term);
            }
        }
    }
    for cut in summary.partitions() {
        let has_ended = cut
            .to
            .is_some_and(|to| to <= now && to.time <= start.max(cut.from.time));
        if cut.from <= now && cut.from.time <= end && !has_ended {
            add(
                cut.from.time.max(start),
                None,
                tr!("sequence.legend.cut").to_owned(),
                None,
            );
        }
    }
    all
}

/// Returns whether a member was a leader just after the given step.
fn is_leader(session: &Session, member: NodeId, step: u64) -> bool {
    let mut timelines = session.summary().member_timelines().iter();
    timelines
        .find(|it| it.member == member)
        .is_some_and(|timeline| {
            let known = timeline
                .stretches
                .partition_point(|it| it.from.step <= step);
            timeline.stretches[..known]
                .last()
                .is_some_and(|it| it.standing == MemberStatus::Leader)
        })
}

/// Draws each annotation beside its event, preferably on the side of the lane that has fewer arrows.
pub(super) fn draw(diagram: &mut Diagram, annotations: &[Annotation], plot: &Plot) {
    let mut labels = LabelPlacer::default();
    let last_lane_y = diagram.lanes.last().map(|lane| lane.y);
    for note in annotations {
        let x = plot.clamped_x(note.time);
        let shift = text_width(&note.text) / 2.0 + MARKER_GAP_PX;
        let (first, second) = match note.member.map(|member| member_lane_y(diagram, member)) {
            None => (
                plot.vertical_extent().1 - 4.0,
                plot.vertical_extent().0 + 12.0,
            ),
            Some(None) => continue,
            Some(Some(y)) if Some(y) == last_lane_y => (y + BELOW_PX, y + ABOVE_PX),
            Some(Some(y)) => (y + ABOVE_PX, y + BELOW_PX),
        };
        let positions = [
            Point::new((x + shift).min(plot.width), first),
            Point::new((x + shift).min(plot.width), second),
            Point::new(x - shift, first),
            Point::new(x - shift, second),
        ];
        labels.propose_any(
            LabelPriority::Marker,
            &positions,
            note.text.clone(),
            note.term,
            plot,
        );
    }
    labels.draw(diagram, ShapeStyle::MarkerLabel);
}

/// Draws a line between two neighbouring lanes if the partition at the playhead cuts all links across that line.
pub(super) fn draw_partition_sides(diagram: &mut Diagram, session: &Session, plot: &Plot) {
    let now = session.position();
    let mut partitions = session.summary().partitions().iter().rev();
    let current = partitions.find(|it| it.from <= now && it.to.is_none_or(|to| now < to));
    let Some(current) = current.filter(|it| it.from.time <= plot.window.to()) else {
        return;
    };
    let is_member = |lane: &&LaneView| matches!(lane.address, Some(Address::Member(_)));
    let lanes: Vec<LaneView> = diagram.lanes.iter().filter(is_member).cloned().collect();
    let index_of = |address| lanes.iter().position(|lane| lane.address == Some(address));
    // For each lane, whether a working link crosses the gap below it.
    let mut is_crossed = vec![false; lanes.len()];
    for ((from, to), link) in session.world().links() {
        if let Some((from, to)) = index_of(from)
            .zip(index_of(to))
            .filter(|_| !link.settings().cut)
        {
            is_crossed[from.min(to)..from.max(to)].fill(true);
        }
    }
    for (pair, is_crossed) in lanes.windows(2).zip(is_crossed) {
        if !is_crossed {
            let left = plot.x(current.from.time).max(GUTTER_WIDTH);
            let line = horizontal_line(left, plot.width, (pair[0].y + pair[1].y) / 2.0);
            diagram.add_shape(ShapeStyle::Failed, line, None);
        }
    }
}
