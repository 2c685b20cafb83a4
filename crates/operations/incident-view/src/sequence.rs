//! The votes of an incident, drawn as messages over time.

use super::axis::moments;
use super::{DrawnIncident, member, position};
use quorum_cluster::Address;
use quorum_incident::stamp::Timestamp;
use quorum_incident::{Vote, stamp};
use quorum_raft::{NodeId, Term};
use quorum_sim::{FlightId, SimTime};
use quorum_view::MessageLabel;
use quorum_view::MessageShape;
use quorum_view::internal::{DeliveryStatus, MessageArrow};
use quorum_view::internal::{LabelPlacer, LabelPriority};
use quorum_view::internal::{draw_background, draw_markers};
use quorum_view::sequence::{Diagram, LaneView, MAX_LANE_NAME_CHARS, Plot, ShapeStyle, TimeWindow};
use quorum_words::{key, tr, tr_with};

/// The most messages that are drawn at once.
const MOST_MESSAGES: usize = 400;
/// Half the width of a time of day on the axis.
const HALF_MOMENT: f64 = 40.0;
/// How far before the visible time votes are looked for, in microseconds. Those that took longer waited for a network
/// that was cut.
pub(super) const LONGEST: i64 = 30 * stamp::SECOND;

pub fn sequence(
    drawn: &DrawnIncident,
    view: TimeWindow,
    size: (f64, f64),
    now: SimTime,
    selected: Option<NodeId>,
) -> Diagram {
    let plot = Plot::new(view, size);
    let mut picture = Diagram {
        playhead: plot.x(now),
        lanes: lanes(drawn, &plot, selected),
        axis: axis(drawn, &plot),
        ..Diagram::default()
    };
    draw_background(&mut picture, &drawn.chronicle, now, &plot, HALF_MOMENT);
    votes(&mut picture, drawn, &plot, now);
    draw_markers(&mut picture, &drawn.chronicle, position(now), &plot, false);
    picture.sort_by_layer();
    picture
}

fn lanes(drawn: &DrawnIncident, plot: &Plot, selected: Option<NodeId>) -> Vec<LaneView> {
    let all: Vec<NodeId> = (0..drawn.incident.members.len()).map(member).collect();
    let names = drawn
        .names()
        .abbreviated(&all, MAX_LANE_NAME_CHARS)
        .into_iter();
    let lanes = names.enumerate().map(|(place, name)| {
        let stretches = &drawn.incident.lanes[place];
        let end = drawn.moment(plot.view.to());
        let last = stretches.iter().rev().find(|stretch| stretch.from <= end);
        LaneView {
            of: Some(Address::Member(member(place))),
            name,
            y: plot.y(place, all.len()),
            term: Term(last.map_or(0, |last| last.term)),
            selected: selected == Some(member(place)),
        }
    });
    lanes.collect()
}

/// The moments of the axis, with the times of the logs.
fn axis(drawn: &DrawnIncident, plot: &Plot) -> Vec<(f64, String)> {
    let (moments, digits) = moments(plot.view.start(), plot.view.to(), plot.width as u64);
    let label = |time| (plot.x(time), stamp::format_time(drawn.moment(time), digits));
    moments.map(label).collect()
}

/// The votes that were sent between two moments, with their indices in `Incident::votes`.
pub(super) fn sent_between(
    drawn: &DrawnIncident,
    from: Timestamp,
    to: Timestamp,
) -> impl Iterator<Item = (usize, &Vote)> {
    let all = &drawn.incident.votes;
    let first = all.partition_point(|vote| vote.sent < from);
    all.iter()
        .enumerate()
        .skip(first)
        .take_while(move |(_, vote)| vote.sent <= to)
}

fn votes(picture: &mut Diagram, drawn: &DrawnIncident, plot: &Plot, now: SimTime) {
    let start = plot.view.start();
    let last = drawn.moment(plot.view.to().min(now));
    let seen = sent_between(drawn, drawn.moment(start) - LONGEST, last);
    let seen = seen.filter(|(_, vote)| drawn.time(vote.arrived.unwrap_or(vote.sent)) >= start);
    let seen: Vec<(usize, &Vote)> = seen.collect();
    picture.left_out = seen.len().saturating_sub(MOST_MESSAGES);
    let mut labels = LabelPlacer::default();
    for (number, vote) in seen.into_iter().take(MOST_MESSAGES) {
        let sent = drawn.time(vote.sent);
        // A message that nobody saw arrive is drawn as long as the fastest ones.
        let arrives = vote
            .arrived
            .map_or(sent.after(500), |arrived| drawn.time(arrived));
        let how = match vote.arrived {
            None => DeliveryStatus::Lost,
            Some(_) if arrives > now => DeliveryStatus::InFlight,
            Some(_) => DeliveryStatus::Delivered,
        };
        let message = MessageArrow {
            flight: FlightId(number as u64),
            from: Address::Member(member(vote.from)),
            to: Address::Member(member(vote.to)),
            sent_at: sent,
            ended_at: arrives,
            status: how,
        };
        message.draw(
            picture,
            label(vote),
            LabelPriority::Major,
            plot,
            &mut labels,
        );
    }
    labels.draw(picture, ShapeStyle::Label);
}

pub(super) fn label(vote: &Vote) -> MessageLabel {
    let shape = match vote.answer {
        None => MessageShape::Request,
        Some(true) => MessageShape::Granted,
        Some(false) => MessageShape::Refused,
    };
    let (label, description) = match (vote.answer, vote.pre) {
        (None, true) => (tr!("label.pre-vote?"), key!("incident.asks-first")),
        (None, false) => (tr!("label.vote?"), key!("incident.asks")),
        (Some(true), _) => ("✓", key!("incident.grants")),
        (Some(false), _) => ("✕", key!("incident.refuses")),
    };
    MessageLabel {
        shape,
        term: Some(Term(vote.term)),
        label: label.to_owned(),
        description: tr_with(description, &[("term", &vote.term)]),
    }
}
