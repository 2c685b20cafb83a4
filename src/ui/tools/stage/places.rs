//! The positions of everything on the stage, and what is under the pointer.

use super::ground::{Ground, Inputs};
use super::{RingProps, flight};
use crate::cluster::Address;
use crate::raft::NodeId;
use crate::ui::pace::{FlightPath, Shared};
use crate::view::commands::CommandTarget;
use crate::view::replication::display_width;
use crate::view::stage::cut::{self, Cut};
use crate::view::stage::geometry::{Point, Rect, distance_to_segment, message_path};
use crate::view::stage::regions;
use crate::view::{FlightView, LinkView};
use std::ops::Deref;
use std::rc::Rc;

/// How far a message gets on a cut link that no drawn cut crosses, as a fraction of its path.
pub const CUT_AT: f64 = 0.5;

/// The size of a client's card, and the distance from its centre at which messages start and end, in pixels.
pub const CLIENT_CARD: (f64, f64) = (108.0, 36.0);
const CLIENT_RIM: f64 = 40.0;

/// The size of the caption that names the shown key, in pixels.
pub const CAPTION: (f64, f64) = (76.0, 18.0);

/// All positions: those of the [`Ground`], and those of the clients.
pub struct Places {
    ground: Rc<Ground>,
    groups: Shared<Vec<Vec<NodeId>>>,
    /// The links that have faults.
    pub links: Shared<Vec<LinkView>>,
    /// The member that each client talks to.
    talks_to: Vec<(Address, NodeId)>,
    /// The members that show a meter during a partition.
    counting: Vec<NodeId>,
    /// The groups that are cut off. Groups that are not cut off are empty, so that the others keep their indexes.
    pub cut_off: Vec<Vec<NodeId>>,
    /// The positions of the clients' cards.
    pub clients: Vec<Point>,
    /// The position of the caption that names the shown key, if the members have no room for it.
    pub caption: Option<Point>,
    /// The areas that labels and buttons must not cover: members, clients and controls.
    pub taken: Vec<Rect>,
    pub is_playground: bool,
}

impl Deref for Places {
    type Target = Ground;

    fn deref(&self) -> &Ground {
        &self.ground
    }
}

fn talks_to(props: &RingProps) -> impl Iterator<Item = (Address, NodeId)> {
    let clients = props.frame.clients.iter().filter(|_| props.wires.is_none());
    let clients = clients.map(|client| (client.id, client.member));
    let wires = props.wires.iter().flatten();
    let all = clients.chain(wires.map(|wire| (wire.client, wire.member)));
    all.map(|(client, member)| (Address::Client(client), member))
}

/// Only a partition can leave the cards too little room, so other meters don't affect the positions.
fn counting(props: &RingProps) -> impl Iterator<Item = NodeId> {
    let is_partitioned = props.frame.groups.len() > 1;
    let meters = props.replication.meters.iter();
    meters.filter(move |_| is_partitioned).map(|it| it.member)
}

impl Places {
    /// Computes all positions, and takes what is still right from the `earlier` ones.
    pub fn new(inputs: Inputs, props: &RingProps, earlier: Option<&Places>) -> Places {
        let ground = match earlier.filter(|earlier| earlier.inputs == inputs) {
            Some(earlier) => earlier.ground.clone(),
            None => Rc::new(Ground::new(inputs)),
        };
        let (layout, division) = (&ground.layout, &ground.division);
        let talks_to: Vec<_> = talks_to(props).collect();
        let members: Vec<NodeId> = talks_to.iter().map(|(_, member)| *member).collect();
        let counting: Vec<NodeId> = counting(props).collect();
        let is_playground = props.wires.is_some();
        let clients = match is_playground {
            true => ground.corners.iter().map(regions::wire_start).collect(),
            false => division.place_cards(layout, &members, &counting, CLIENT_CARD),
        };
        let cards = clients.iter().filter(|_| !is_playground);
        let cards = cards.map(|at| Rect::around(*at, CLIENT_CARD.0, CLIENT_CARD.1));
        let cards: Vec<Rect> = cards.collect();
        let needs_caption = !is_playground && !layout.fits_key_line();
        Places {
            groups: props.frame.groups.clone(),
            links: props.frame.links.clone(),
            talks_to,
            counting,
            cut_off: cut::isolated_groups(&props.frame.groups, &props.frame.links),
            clients,
            caption: needs_caption
                .then(|| division.place_caption(layout, CAPTION, &cards))
                .flatten(),
            taken: [layout.large_member_areas(), ground.corners.clone(), cards].concat(),
            is_playground,
            ground,
        }
    }

    /// Whether these positions are still right.
    pub fn are_for(&self, inputs: &Inputs, props: &RingProps) -> bool {
        self.inputs == *inputs
            && self.groups == props.frame.groups
            && self.links == props.frame.links
            && talks_to(props).eq(self.talks_to.iter().copied())
            && counting(props).eq(self.counting.iter().copied())
    }

    pub fn cuts(&self) -> &[Cut] {
        &self.division.cuts
    }

    /// The centre of a member or a client, and how far from it messages start and end.
    pub fn actor(&self, actor: Address) -> Option<(Point, f64)> {
        match actor {
            Address::Member(id) => Some((self.layout.member(id)?.at, self.layout.outer_radius())),
            Address::Client(_) => {
                let i = self.talks_to.iter().position(|(id, _)| *id == actor)?;
                // The position of a corner card is on its edge.
                let rim = if self.is_playground { 4.0 } else { CLIENT_RIM };
                Some((*self.clients.get(i)?, rim))
            }
        }
    }

    /// The path of messages from one actor to another, for cards of this size.
    pub fn lane(&self, from: Address, to: Address, card: (f64, f64)) -> Option<(Point, Point)> {
        // Only the API server talks to etcd: what a shop sends leaves the border above the member.
        let end = |own: Address, other: Address| match own {
            Address::Client(id) if id.is_kubernetes_client() => {
                Some((Point::new(self.actor(other)?.0.x, 0.0), 0.0))
            }
            _ => self.actor(own),
        };
        Some(message_path(end(from, to)?, end(to, from)?, card))
    }

    /// How far below the upper edge of the stage the origin is.
    pub fn top(&self) -> f64 {
        self.shop.as_ref().map_or(0.0, |shop| shop.height)
    }

    /// How large the stage is, in square pixels.
    pub fn area(&self) -> f64 {
        self.layout.width * self.layout.height
    }

    /// The path of a message, from the edge of its sender to that of its receiver.
    pub fn way(&self, flight: &FlightView) -> Option<FlightPath> {
        let layout = &self.layout;
        // Elsewhere, a label appears only where it has room.
        let card = match self.is_playground {
            true => layout.metrics().card_size(display_width(&flight.label)),
            false => flight::BARE,
        };
        let (start, full_end) = self.lane(flight.from, flight.to, card)?;
        let beyond_names = |from, to| layout.first_point_past_labels(from, to, card);
        let (start, end) = (beyond_names(start, full_end), beyond_names(full_end, start));
        let ends = (flight.from, flight.to);
        let mut links = self.links.iter();
        let is_cut = links.any(|link| (link.cut || link.refused) && (link.from, link.to) == ends);
        // The cut may lie behind a name, where other messages end early.
        let end = if is_cut { full_end } else { end };
        let stop = match is_cut {
            true => cut::first_crossing(self.cuts(), start, end).unwrap_or(CUT_AT),
            false => 1.0,
        };
        Some(FlightPath {
            sent: flight.sent,
            arrives: flight.arrives,
            stopped: flight.stopped,
            start,
            end,
            stop,
        })
    }

    /// The nearest link within reach of a point.
    pub fn link_at(&self, point: Point, reach: f64) -> Option<CommandTarget> {
        let members = &self.layout.members;
        let pairs = members.iter().enumerate().flat_map(|(i, a)| {
            let others = members[i + 1..].iter();
            others.map(|b| (Address::Member(a.id), Address::Member(b.id), a.at, b.at))
        });
        let wires = self.talks_to.iter().zip(&self.clients);
        let wires = wires.filter_map(|((client, member), at)| match client {
            Address::Client(id) => {
                let end = self.layout.member(*member)?.at;
                Some((Address::Client(*id), Address::Member(*member), *at, end))
            }
            Address::Member(_) => None,
        });
        let mut best = (reach, None);
        for (from, to, start, end) in pairs.chain(wires) {
            let off = distance_to_segment(point, start, end);
            if off < best.0 {
                best = (off, Some(CommandTarget::Link(from, to)));
            }
        }
        best.1
    }

    /// The centre and the radius of the selected thing.
    pub fn target(
        &self,
        target: CommandTarget,
        flights: &[Shared<FlightView>],
    ) -> Option<(Point, f64)> {
        match target {
            CommandTarget::Network => None,
            CommandTarget::Client(id) => match id.worker_number() {
                Some(number) => {
                    let slab = self.shop.as_ref()?.slabs.get(usize::from(number) - 1)?;
                    Some((Point::new((slab.left + slab.right) / 2.0, 0.0), 0.0))
                }
                None => self.actor(Address::Client(id)),
            },
            CommandTarget::Member(id) => self.actor(Address::Member(id)),
            CommandTarget::Link(from, to) => {
                let (from, _) = self.actor(from)?;
                let (to, _) = self.actor(to)?;
                Some((from.towards(to, 0.5), 14.0))
            }
            CommandTarget::Message(id) => {
                let flight = flights.iter().find(|flight| flight.id == id)?;
                let way = self.way(flight)?;
                Some((way.start.towards(way.end, 0.5), 20.0))
            }
        }
    }
}
