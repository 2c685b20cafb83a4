//! Draws messages as slanted arrows between the lanes of the sequence diagram.

use super::activity::{Activity, ActivityKind, Scan, carries_entries};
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
use quorum_words::{key, tr, tr_with};
use std::sync::Arc;

/// The maximum number of messages drawn. Those with the lowest priority are omitted first.
const MAX_MESSAGES: usize = 500;
/// The longest message latency that the diagram allows for. To find messages that arrive after the visible time range,
/// the trace is searched at most this far past the end of that range.
const MAX_LATENCY_US: u64 = 2_000_000;
/// The vertical distance between the rows of labels in a gap between lanes, in pixels.
const LABEL_ROW_PX: f64 = 15.0;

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

/// Draws the messages, and adds a line to `transcript` for each.
pub(super) fn draw(
    diagram: &mut Diagram,
    session: &Session,
    options: &DiagramOptions,
    plot: &Plot,
    shows_heartbeats: bool,
    transcript: &mut Vec<(SimTime, String)>,
) {
    let (start, end) = (plot.window.start(), plot.window.to());
    // The messages at the start of the range count before they are sent, so that heartbeats don't flash up there.
    let scan = Scan::new(session.branch_trace(), start, end);
    let opening_end = start.after(plot.window.span_us / 4);
    let is_other_message = |it: &Activity| {
        let is_known = it.at <= session.position() || it.from <= opening_end;
        matches!(it.kind, ActivityKind::Message | ActivityKind::Error)
            && it.from >= start
            && is_known
    };
    let hides_heartbeats = !shows_heartbeats && scan.activities.iter().any(is_other_message);
    let mut arrows = Vec::new();
    for (arrow, packet) in visible_messages(session, plot) {
        let is_routine = scan.is_routine(arrow.message_id, &packet);
        let is_hidden = hides_heartbeats && is_routine && options.message != Some(arrow.message_id);
        if !is_hidden {
            let priority = label_priority(&arrow, &packet, options, is_routine);
            arrows.push((arrow, packet, priority));
        }
    }
    diagram.omitted = arrows.len().saturating_sub(MAX_MESSAGES);
    // For each priority, the rank of its next message: all higher-priority messages, plus its own drawn so far.
    let mut before = [0; LabelPriority::Minor as usize + 1];
    for (_, _, priority) in &arrows {
        let less = *priority as usize + 1;
        before[less..].iter_mut().for_each(|count| *count += 1);
    }
    let (names, mut labels) = (Names::from_world(session.world()), LabelPlacer::default());
    for (arrow, packet, priority) in arrows {
        let count = &mut before[priority as usize];
        *count += 1;
        if *count > MAX_MESSAGES {
            continue;
        }
        let (label, is_bold) = (arrow_label(&names, &packet), carries_entries(&packet));
        let drawn = diagram.hit_targets.len();
        arrow.draw_weighted(diagram, label, priority, plot, &mut labels, is_bold);
        let hit_target = diagram.hit_targets.get(drawn);
        transcript
            .extend(hit_target.map(|hit_target| (arrow.sent_at, hit_target.description.clone())));
    }
    labels.draw(diagram, ShapeStyle::MessageLabel);
}

/// Returns the label that a message has in the ring, except where that would read as a commit.
fn arrow_label(names: &Names, packet: &Packet) -> MessageLabel {
    let mut label = names.packet_label(packet);
    if let Packet::Raft(envelope) = packet {
        match &envelope.message {
            Message::AppendAccepted { match_index } => {
                label.label = tr!("sequence.ack", index = match_index)
            }
            Message::AppendRequest {
                entries,
                commit: Index(0),
                ..
            } if entries.is_empty() => {
                label.label = tr!("label.heartbeat").to_owned();
            }
            _ => {}
        }
    }
    label
}

/// Returns the messages that overlap the visible time range, in the order in which they were sent.
fn visible_messages(session: &Session, plot: &Plot) -> Vec<(MessageArrow, Arc<Packet>)> {
    let world = session.world();
    let (start, to) = (plot.window.start(), plot.window.to());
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
    is_routine: bool,
) -> LabelPriority {
    let has_entry = |index| carries_or_acks_entry(packet, index);
    if options.message == Some(arrow.message_id) || options.entry.is_some_and(has_entry) {
        return LabelPriority::Selected;
    }
    if arrow.status == DeliveryStatus::Lost {
        return LabelPriority::Lost;
    }
    if is_routine {
        LabelPriority::Minor
    } else {
        LabelPriority::Major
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
        self.draw_weighted(diagram, label, priority, plot, labels, false);
    }

    /// Implements [`MessageArrow::draw`]. A bold arrow marks a message that carries log entries.
    fn draw_weighted(
        &self,
        diagram: &mut Diagram,
        label: MessageLabel,
        priority: LabelPriority,
        plot: &Plot,
        labels: &mut LabelPlacer,
        is_bold: bool,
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
            (DeliveryStatus::InFlight, _) => ShapeStyle::InFlight,
            (_, MessageShape::Request) => ShapeStyle::Request,
            _ => ShapeStyle::Response,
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
        let is_bold = is_bold && self.status != DeliveryStatus::InFlight;
        let path = Geometry::Path(arrow_path(left, right, has_head && right == end, is_bold));
        diagram.add_shape(style, path, label.term).selected = selected;
        if self.status == DeliveryStatus::Lost && (GUTTER_WIDTH..=plot.width).contains(&end.x) {
            diagram.add_shape(ShapeStyle::Lost, cross_path(end.x, end.y, 4.5), None);
        }
        // The arrows of a broadcast, and of the responses to it, are furthest apart at the followers' ends.
        let (spread, joined) = match label.shape {
            MessageShape::Request => (arrival, start),
            _ => (start, arrival),
        };
        let pitch =
            (plot.lane_y(1, diagram.lanes.len()) - plot.lane_y(0, diagram.lanes.len())).max(1.0);
        let mut positions = label_positions(spread, joined, pitch);
        positions.retain(|at| match self.status {
            DeliveryStatus::Delivered => true,
            DeliveryStatus::Lost => (at.y - 4.0 - end.y).abs() >= LABEL_ROW_PX * 0.75,
            DeliveryStatus::InFlight => at.x <= diagram.playhead,
        });
        labels.propose_any(priority, &positions, label.label, label.term, plot);
        diagram.hit_targets.push(HitTarget {
            target: Selectable::Message(self.message_id),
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

/// Returns the possible positions of a label on the line from `best` to `worst`, between lanes that are `pitch` pixels
/// apart. The middle of each gap between lanes comes first, then the rows above and below it.
fn label_positions(best: Point, worst: Point, pitch: f64) -> Vec<Point> {
    let height = (worst.y - best.y).abs();
    let on_line = |distance: f64| best.lerp(worst, distance / height.max(1.0)).moved(0.0, 4.0);
    let mut positions = Vec::new();
    for row in [
        0.0,
        -LABEL_ROW_PX,
        LABEL_ROW_PX,
        -2.0 * LABEL_ROW_PX,
        2.0 * LABEL_ROW_PX,
    ] {
        let mut distance = pitch / 2.0 + row;
        let clears_lanes = row == 0.0 || row.abs() + LABEL_ROW_PX / 2.0 < pitch / 2.0;
        while clears_lanes && distance < height {
            positions.push(on_line(distance));
            distance += pitch;
        }
    }
    positions
}

/// Returns the SVG path data of a line, with an arrowhead at `to` if `head` is set. A bold arrow is a narrow outline
/// that its stroke fills, so it needs no style of its own.
fn arrow_path(from: Point, to: Point, head: bool, is_bold: bool) -> String {
    let length = from.distance(to);
    if length < 1.0 {
        return polyline(&[from, to]);
    }
    let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
    let beside =
        |at: Point, back: f64, side: f64| at.moved(-x * back - y * side, -y * back + x * side);
    let mut path = polyline(&[from, to]);
    if is_bold {
        let back = if head { 8.0_f64.min(length) } else { 0.0 };
        for side in [-0.9, 0.9] {
            path += &polyline(&[beside(from, 0.0, side), beside(to, back, side)]);
        }
    }
    let half_widths: &[f64] = match (head, is_bold) {
        (false, _) => &[],
        (true, false) => &[3.0],
        (true, true) => &[1.5, 3.0, 4.5],
    };
    let back = if is_bold { 11.0 } else { 7.0 };
    for side in half_widths {
        path += &polyline(&[beside(to, back, *side), to, beside(to, back, -side)]);
    }
    path
}
