//! Messages as slanted lines.

use super::labels::{Labels, Priority};
use super::lanes::cross;
use super::plot::{GUTTER, Plot};
use super::{Form, Look, Picture, Spot, Thing, Wanted};
use crate::frame::MessageShape;
use crate::member_names::Names;
use crate::packets::{ends_of, flight_of};
use crate::stage::cut::polyline;
use crate::stage::geometry::Point;
use crate::wording::labels::MessageLabel;
use quorum_base::SharedSort;
use quorum_cluster::{Address, Packet, TraceEventKind, World};
use quorum_raft::{Index, Message};
use quorum_sim::{FlightId, SimTime};
use quorum_timeline::Session;
use quorum_words::{key, tr_with};
use std::sync::Arc;

/// How many messages are drawn: the most important ones.
const MOST_MESSAGES: usize = 500;
/// How far beyond the time in sight the arrival of a message is looked for at most, in microseconds: a message may be
/// sent before the time in sight and arrive after it.
const LONGEST_US: u64 = 2_000_000;

/// How a message ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    Delivered,
    Lost,
    Flying,
}

/// A message in sight.
pub struct Journey {
    pub flight: FlightId,
    pub from: Address,
    pub to: Address,
    pub sent: SimTime,
    pub end: SimTime,
    pub how: End,
}

pub(super) fn draw(picture: &mut Picture, session: &Session, wanted: &Wanted, plot: &Plot) {
    let ways = ways(session, plot);
    picture.left_out = ways.len().saturating_sub(MOST_MESSAGES);
    // For each priority, how many messages come before its next one: all that matter more, and its own so far.
    let mut before = [0; Priority::Minor as usize + 1];
    for (way, packet) in &ways {
        let less = priority(way, packet, wanted) as usize + 1;
        before[less..].iter_mut().for_each(|count| *count += 1);
    }
    let (names, mut labels) = (Names::of(session.world()), Labels::default());
    for (way, packet) in &ways {
        let priority = priority(way, packet, wanted);
        let count = &mut before[priority as usize];
        *count += 1;
        if *count <= MOST_MESSAGES {
            let label = names.packet_label(packet);
            way.draw(picture, label, priority, plot, &mut labels);
        }
    }
    labels.draw(picture, Look::Label);
}

/// The messages of which a part is in sight, in the order of sending.
fn ways(session: &Session, plot: &Plot) -> Vec<(Journey, Arc<Packet>)> {
    let world = session.world();
    let (start, to) = (plot.view.start(), plot.view.to());
    let last = SimTime(to.0.saturating_add(longest(world)));
    let mut ways = Vec::new();
    for event in session.trace().between(start, last) {
        let (sent, how) = match event.fact {
            TraceEventKind::Delivered { sent, .. } => (sent, End::Delivered),
            TraceEventKind::Lost { sent, .. } => (sent, End::Lost),
            _ => continue,
        };
        let message = ends_of(&event.fact).zip(flight_of(&event.fact));
        ways.extend(message.map(|((from, to), (flight, packet))| {
            let end = event.time;
            let journey = Journey {
                flight,
                from,
                to,
                sent,
                end,
                how,
            };
            (journey, packet.clone())
        }));
    }
    ways.extend(world.messages_in_flight().map(|(flight, way)| {
        let journey = Journey {
            flight,
            from: way.from,
            to: way.to,
            sent: way.sent,
            end: way.arrives.max(world.now()),
            how: End::Flying,
        };
        (journey, way.payload.clone())
    }));
    ways.retain(|(way, _)| way.sent <= to && way.end >= start);
    ways.shared_sort_by_key(|(way, _)| (way.sent, way.flight));
    ways
}

/// The longest time that a message may need now.
fn longest(world: &World) -> u64 {
    let times = world.links().map(|(_, link)| {
        let options = &link.settings().options;
        options.latency_us.saturating_add(options.jitter_us)
    });
    times.max().unwrap_or(0).min(LONGEST_US)
}

/// How important a message is.
fn priority(way: &Journey, packet: &Packet, wanted: &Wanted) -> Priority {
    if wanted.message == Some(way.flight) || wanted.entry.is_some_and(|e| carries(packet, e)) {
        return Priority::Selected;
    }
    if way.how == End::Lost {
        return Priority::Lost;
    }
    let Packet::Raft(envelope) = packet else {
        return Priority::Major;
    };
    match &envelope.message {
        Message::Heartbeat { .. } | Message::HeartbeatResponse { .. } => Priority::Minor,
        Message::AppendRequest { entries, .. } if entries.is_empty() => Priority::Minor,
        Message::AppendAccepted { .. } => Priority::Minor,
        _ => Priority::Major,
    }
}

/// Whether a message brings an entry, or acknowledges it.
fn carries(packet: &Packet, index: Index) -> bool {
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

impl Journey {
    /// Draws it, and asks for its label.
    pub fn draw(
        &self,
        picture: &mut Picture,
        label: MessageLabel,
        priority: Priority,
        plot: &Plot,
        labels: &mut Labels,
    ) {
        let lanes = (picture.lane(self.from), picture.lane(self.to));
        let (Some(from), Some(to)) = lanes else {
            return;
        };
        let start = Point::new(plot.x(self.sent), from.y);
        let arrival = Point::new(plot.x(self.end), to.y);
        // A cross on the lane of the receiver would look as if that had crashed.
        let end = match self.how {
            End::Lost => start.towards(arrival, 0.88),
            _ => arrival,
        };
        let look = match (self.how, label.shape) {
            (End::Flying, _) => Look::Flying,
            (_, MessageShape::Request) => Look::Request,
            _ => Look::Reply,
        };
        let fate = match self.how {
            End::Delivered => key!("sequence.delivered"),
            End::Lost => key!("sequence.lost"),
            End::Flying => key!("sequence.flying"),
        };
        let fills: [(&str, &dyn std::fmt::Display); 4] = [
            ("from", &from.name),
            ("to", &to.name),
            ("what", &label.description),
            ("time", &self.end),
        ];
        let description = tr_with(fate, &fills);
        let (left, right) = within(start, end, plot);
        let selected = priority == Priority::Selected;
        let arrow = self.how == End::Delivered;
        let path = Form::Path(arrow_path(left, right, arrow && right == end));
        picture.add(look, path, label.term).selected = selected;
        if self.how == End::Lost && (GUTTER..=plot.width).contains(&end.x) {
            picture.add(Look::Lost, cross(end.x, end.y, 4.5), None);
        }
        // Near the sender, so that the labels of one round stand apart.
        let at = left.towards(right, 0.36).moved(0.0, -3.0);
        labels.place(priority, at, label.label, label.term, plot);
        picture.spots.push(Spot {
            thing: Thing::Message(self.flight),
            from: left,
            to: right,
            description,
        });
    }
}

/// The part of a line that is in sight.
fn within(start: Point, end: Point, plot: &Plot) -> (Point, Point) {
    let cut = |x: f64| {
        let width = (end.x - start.x).max(1e-9);
        start.towards(end, ((x - start.x) / width).clamp(0.0, 1.0))
    };
    let left = if start.x < GUTTER { cut(GUTTER) } else { start };
    let right = if end.x > plot.width {
        cut(plot.width)
    } else {
        end
    };
    (left, right)
}

/// A line, with a head if it ends there.
fn arrow_path(from: Point, to: Point, head: bool) -> String {
    let path = polyline(&[from, to]);
    let length = from.distance(to);
    if !head || length < 1.0 {
        return path;
    }
    let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
    let back = to.moved(-x * 7.0, -y * 7.0);
    let (one, other) = (back.moved(-y * 3.0, x * 3.0), back.moved(y * 3.0, -x * 3.0));
    path + &polyline(&[one, to, other])
}
