//! Draws messages as slanted arrows between the lanes of the sequence diagram.

use super::labels::{LabelPlacer, LabelPriority};
use super::lanes::cross_path;
use super::plot::{GUTTER_WIDTH, Plot};
use super::{Diagram, DiagramOptions, Geometry, HitTarget, Selectable, ShapeStyle};
use crate::diagrams::stage::geometry::Point;
use crate::diagrams::stage::partition_lines::polyline;
use crate::model::frame::MessageShape;
use crate::model::member_names::Names;
use crate::model::packets::{event_endpoints, event_packet};
use crate::text::wording::labels::MessageLabel;
use quorum_base::SharedSort;
use quorum_cluster::{Address, Packet, TraceEventKind, World};
use quorum_raft::{Index, Message};
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::Session;
use quorum_words::{key, tr_with};
use std::sync::Arc;

/// The maximum number of messages drawn. Those with the lowest priority are omitted first.
const MAX_MESSAGES: usize = 500;
/// The longest message latency that the diagram allows for. To find messages that arrive after the visible time range,
/// the trace is searched at most this far past the end of that range.
const MAX_LATENCY_US: u64 = 2_000_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeliveryStatus {
    Delivered,
    Lost,
    InFlight,
}

/// A message that is at least partly within the sequence diagram's visible time range.
pub struct MessageArrow {
    pub message_id: FlightId,
    pub from: Address,
    pub to: Address,
    pub sent_at: SimTime,
    pub ended_at: SimTime,
    pub status: DeliveryStatus,
}

pub(super) fn draw(
    diagram: &mut Diagram,
    session: &Session,
    options: &DiagramOptions,
    plot: &Plot,
) {
    let arrows = visible_messages(session, plot);
    diagram.left_out = arrows.len().saturating_sub(MAX_MESSAGES);
    // For each priority, the rank of its next message: all higher-priority messages, plus its own drawn so far.
    let mut before = [0; LabelPriority::Minor as usize + 1];
    for (arrow, packet) in &arrows {
        let less = label_priority(arrow, packet, options) as usize + 1;
        before[less..].iter_mut().for_each(|count| *count += 1);
    }
    let (names, mut labels) = (Names::from_world(session.world()), LabelPlacer::default());
    for (arrow, packet) in &arrows {
        let priority = label_priority(arrow, packet, options);
        let count = &mut before[priority as usize];
        *count += 1;
        if *count <= MAX_MESSAGES {
            let label = names.packet_label(packet);
            arrow.draw(diagram, label, priority, plot, &mut labels);
        }
    }
    labels.draw(diagram, ShapeStyle::Label);
}

/// Returns the messages that overlap the visible time range, in the order in which they were sent.
fn visible_messages(session: &Session, plot: &Plot) -> Vec<(MessageArrow, Arc<Packet>)> {
    let world = session.world();
    let (start, to) = (plot.view.start(), plot.view.to());
    let last = SimTime(to.0.saturating_add(max_latency_us(world)));
    let mut arrows = Vec::new();
    for event in session.trace().between(start, last) {
        let (sent, status) = match event.fact {
            TraceEventKind::Delivered { sent, .. } => (sent, DeliveryStatus::Delivered),
            TraceEventKind::Lost { sent, .. } => (sent, DeliveryStatus::Lost),
            _ => continue,
        };
        let message = event_endpoints(&event.fact).zip(event_packet(&event.fact));
        arrows.extend(message.map(|((from, to), (flight, packet))| {
            let arrow = MessageArrow {
                message_id: flight,
                from,
                to,
                sent_at: sent,
                ended_at: event.time,
                status,
            };
            (arrow, packet.clone())
        }));
    }
    arrows.extend(world.messages_in_flight().map(|(flight, message)| {
        let arrow = MessageArrow {
            message_id: flight,
            from: message.from,
            to: message.to,
            sent_at: message.sent,
            ended_at: message.arrives.max(world.now()),
            status: DeliveryStatus::InFlight,
        };
        (arrow, message.payload.clone())
    }));
    arrows.retain(|(message, _)| message.sent_at <= to && message.ended_at >= start);
    arrows.shared_sort_by_key(|(message, _)| (message.sent_at, message.message_id));
    arrows
}

/// Returns the highest current latency of any link, including jitter, capped at `MAX_LATENCY_US`.
fn max_latency_us(world: &World) -> u64 {
    let times = world.links().map(|(_, link)| {
        let options = &link.settings().options;
        options.latency_us.saturating_add(options.jitter_us)
    });
    times.max().unwrap_or(0).min(MAX_LATENCY_US)
}

fn label_priority(
    arrow: &MessageArrow,
    packet: &Packet,
    options: &DiagramOptions,
) -> LabelPriority {
    let has_entry = |index| carries_or_acks_entry(packet, index);
    if options.message == Some(arrow.message_id) || options.entry.is_some_and(has_entry) {
        return LabelPriority::Selected;
    }
    if arrow.status == DeliveryStatus::Lost {
        return LabelPriority::Lost;
    }
    let Packet::Raft(envelope) = packet else {
        return LabelPriority::Major;
    };
    match &envelope.message {
        Message::Heartbeat { .. } | Message::HeartbeatResponse { .. } => LabelPriority::Minor,
        Message::AppendRequest { entries, .. } if entries.is_empty() => LabelPriority::Minor,
        Message::AppendAccepted { .. } => LabelPriority::Minor,
        _ => LabelPriority::Major,
    }
}

fn carries_or_acks_entry(packet: &Packet, index: Index) -> bool {
    let Packet::Raft(envelope) = packet else {
        return false;
    };
    match &envelope.message {
        Message::AppendRequest { entries, .. } => entries.iter().any(|e| e.index == index),
        Message::AppendAccepted { match_index } => *match_index == index,
        Message::SnapshotRequest { snapshot } => snapshot.index >= index,
        _ => false,
    }
}

impl MessageArrow {
    /// Draws the arrow, makes it selectable and adds its label to `labels`. Does nothing if an endpoint has no lane.
    pub fn draw(
        &self,
        diagram: &mut Diagram,
        label: MessageLabel,
        priority: LabelPriority,
        plot: &Plot,
        labels: &mut LabelPlacer,
    ) {
        let lanes = (diagram.lane(self.from), diagram.lane(self.to));
        let (Some(from), Some(to)) = lanes else {
            return;
        };
        let start = Point::new(plot.x(self.sent_at), from.y);
        let arrival = Point::new(plot.x(self.ended_at), to.y);
        // Stop short: a cross on the receiver's lane would look like a crash.
        let end = match self.status {
            DeliveryStatus::Lost => start.lerp(arrival, 0.88),
            _ => arrival,
        };
        let style = match (self.status, label.shape) {
            (DeliveryStatus::InFlight, _) => ShapeStyle::Flying,
            (_, MessageShape::Request) => ShapeStyle::Request,
            _ => ShapeStyle::Reply,
        };
        let description_key = match self.status {
            DeliveryStatus::Delivered => key!("sequence.delivered"),
            DeliveryStatus::Lost => key!("sequence.lost"),
            DeliveryStatus::InFlight => key!("sequence.flying"),
        };
        let args: [(&str, &dyn std::fmt::Display); 4] = [
            ("from", &from.name),
            ("to", &to.name),
            ("what", &label.description),
            ("time", &self.ended_at),
        ];
        let description = tr_with(description_key, &args);
        let (left, right) = clip_to_plot(start, end, plot);
        let selected = priority == LabelPriority::Selected;
        let has_head = self.status == DeliveryStatus::Delivered;
        let path = Geometry::Path(arrow_path(left, right, has_head && right == end));
        diagram.add_shape(style, path, label.term).selected = selected;
        if self.status == DeliveryStatus::Lost && (GUTTER_WIDTH..=plot.width).contains(&end.x) {
            diagram.add_shape(ShapeStyle::Lost, cross_path(end.x, end.y, 4.5), None);
        }
        // Place the label near the sender, so that the labels of one broadcast are spread apart.
        let at = left.lerp(right, 0.36).moved(0.0, -3.0);
        labels.propose(priority, at, label.label, label.term, plot);
        diagram.spots.push(HitTarget {
            thing: Selectable::Message(self.message_id),
            from: left,
            to: right,
            description,
        });
    }
}

/// Clips a line segment to the left and right edges of the plot.
fn clip_to_plot(start: Point, end: Point, plot: &Plot) -> (Point, Point) {
    let cut = |x: f64| {
        let width = (end.x - start.x).max(1e-9);
        start.lerp(end, ((x - start.x) / width).clamp(0.0, 1.0))
    };
    let left = if start.x < GUTTER_WIDTH {
        cut(GUTTER_WIDTH)
    } else {
        start
    };
    let right = if end.x > plot.width {
        cut(plot.width)
    } else {
        end
    };
    (left, right)
}

/// Returns the SVG path data of a line, with an arrowhead at `to` if `head` is set.
fn arrow_path(from: Point, to: Point, head: bool) -> String {
    let path = polyline(&[from, to]);
    let length = from.distance(to);
    if !head || length < 1.0 {
        return path;
    }
    let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
    let back = to.moved(-x * 7.0, -y * 7.0);
    let (left, right) = (back.moved(-y * 3.0, x * 3.0), back.moved(y * 3.0, -x * 3.0));
    path + &polyline(&[left, to, right])
}
