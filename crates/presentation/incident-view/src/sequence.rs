//! The sequence diagram of an incident, which shows the vote requests and responses found in the etcd logs.

use super::axis::tick_times;
use super::{IncidentViewModel, member_id, sim_time_to_position};
use quorum_cluster::Address;
use quorum_incident::Vote;
use quorum_incident::stamp::{self, Timestamp};
use quorum_raft::{NodeId, Term};
use quorum_sim::{FlightId, SimTime};
pub(crate) use quorum_view::sequence::labels::{LabelPlacer, LabelPriority};
pub(crate) use quorum_view::sequence::lanes::{draw_grid_and_lanes, draw_markers};
pub(crate) use quorum_view::sequence::messages::{DeliveryStatus, MessageArrow};
use quorum_view::sequence::{Diagram, LaneView, MAX_LANE_NAME_CHARS, Plot, ShapeStyle, TimeWindow};
use quorum_view::{MessageLabel, MessageShape};
use quorum_words::{key, tr, tr_with};

/// The maximum number of message arrows in the diagram.
const MAX_MESSAGES: usize = 400;
const TICK_LABEL_HALF_WIDTH_PX: f64 = 40.0;
/// The length of time to search back from the start of the visible window for vote messages that are still in flight.
/// Only a network partition can delay a message for longer than this.
pub(super) const MAX_VOTE_FLIGHT_US: i64 = 30 * stamp::SECOND;

pub(crate) fn sequence_diagram(
    model: &IncidentViewModel,
    view: TimeWindow,
    size: (f64, f64),
    now: SimTime,
    selected: Option<NodeId>,
) -> Diagram {
    let plot = Plot::new(view, size);
    let mut diagram = Diagram {
        playhead: plot.x(now),
        lanes: lane_views(model, &plot, selected),
        axis: axis_labels(model, &plot),
        ..Diagram::default()
    };
    let summary = &model.summary;
    draw_grid_and_lanes(&mut diagram, summary, now, &plot, TICK_LABEL_HALF_WIDTH_PX);
    draw_votes(&mut diagram, model, &plot, now);
    draw_markers(
        &mut diagram,
        summary,
        sim_time_to_position(now),
        &plot,
        false,
    );
    diagram.sort_by_layer();
    diagram
}

fn lane_views(model: &IncidentViewModel, plot: &Plot, selected: Option<NodeId>) -> Vec<LaneView> {
    let all: Vec<NodeId> = (0..model.incident.members.len()).map(member_id).collect();
    let names = model.names().abbreviate_all(&all, MAX_LANE_NAME_CHARS);
    let lanes = names.into_iter().enumerate().map(|(index, name)| {
        let intervals = &model.incident.state_timelines[index];
        let end = model.timestamp(plot.window.to());
        let last = intervals.iter().rev().find(|interval| interval.from <= end);
        LaneView {
            address: Some(Address::Member(member_id(index))),
            name,
            y: plot.lane_y(index, all.len()),
            term: Term(last.map_or(0, |last| last.term)),
            selected: selected == Some(member_id(index)),
        }
    });
    lanes.collect()
}

/// Returns the x position and the text of each label on the time axis.
fn axis_labels(model: &IncidentViewModel, plot: &Plot) -> Vec<(f64, String)> {
    let (ticks, digits) = tick_times(plot.window.start(), plot.window.to(), plot.width as u64);
    let label = |time| stamp::format_time(model.timestamp(time), digits);
    ticks.map(|time| (plot.x(time), label(time))).collect()
}

/// Returns the vote messages sent in `from..=to`, each with its index in `Incident::votes`.
pub(super) fn votes_between(
    model: &IncidentViewModel,
    from: Timestamp,
    to: Timestamp,
) -> impl Iterator<Item = (usize, &Vote)> {
    let all = &model.incident.votes;
    let first = all.partition_point(|vote| vote.sent < from);
    let votes = all.iter().enumerate().skip(first);
    votes.take_while(move |(_, vote)| vote.sent <= to)
}

fn draw_votes(diagram: &mut Diagram, model: &IncidentViewModel, plot: &Plot, now: SimTime) {
    let start = plot.window.start();
    let last = model.timestamp(plot.window.to().min(now));
    let visible = votes_between(model, model.timestamp(start) - MAX_VOTE_FLIGHT_US, last);
    let visible =
        visible.filter(|(_, vote)| model.sim_time(vote.arrived.unwrap_or(vote.sent)) >= start);
    let visible: Vec<(usize, &Vote)> = visible.collect();
    diagram.omitted = visible.len().saturating_sub(MAX_MESSAGES);
    let mut labels = LabelPlacer::default();
    for (index, vote) in visible.into_iter().take(MAX_MESSAGES) {
        let sent = model.sim_time(vote.sent);
        // A message with no logged arrival is drawn with the latency of the fastest ones.
        let arrived = vote.arrived.map(|at| model.sim_time(at));
        let arrives = arrived.unwrap_or(sent.after(500));
        let status = match arrived {
            None => DeliveryStatus::Lost,
            Some(_) if arrives > now => DeliveryStatus::InFlight,
            Some(_) => DeliveryStatus::Delivered,
        };
        let message = MessageArrow {
            message_id: FlightId(index as u64),
            from: Address::Member(member_id(vote.from)),
            to: Address::Member(member_id(vote.to)),
            sent_at: sent,
            ended_at: arrives,
            status,
        };
        let label = vote_label(vote);
        message.draw(diagram, label, LabelPriority::Major, plot, &mut labels);
    }
    labels.draw(diagram, ShapeStyle::MessageLabel);
}

pub(super) fn vote_label(vote: &Vote) -> MessageLabel {
    let shape = match vote.granted {
        None => MessageShape::Request,
        Some(true) => MessageShape::Success,
        Some(false) => MessageShape::Failure,
    };
    let (label, description) = match (vote.granted, vote.is_pre_vote) {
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
