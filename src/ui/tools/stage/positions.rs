//! The positions of everything on the stage, and what is under the pointer.

use super::base_layout::{BaseLayout, LayoutInputs};
use super::{StageProps, messages};
use crate::cluster::Address;
use crate::raft::NodeId;
use crate::ui::scheduler::{MessagePath, Shared};
use crate::view::commands::CommandTarget;
use crate::view::replication::display_width;
use crate::view::stage::cut::{self, Cut};
use crate::view::stage::geometry::{Point, Rect, distance_to_segment, message_path};
use crate::view::stage::regions;
use crate::view::{FlightView, LinkView};
use std::ops::Deref;
use std::rc::Rc;

/// How far a message gets on a cut link that no drawn cut crosses, as a fraction of its path.
pub const DEFAULT_CUT_FRACTION: f64 = 0.5;

/// The size of a client's card, and the distance from its centre at which messages start and end, in pixels.
pub const CLIENT_CARD_SIZE: (f64, f64) = (108.0, 36.0);
const CLIENT_RADIUS_PX: f64 = 40.0;

/// The size of the caption that names the shown key, in pixels.
pub const CAPTION_SIZE: (f64, f64) = (76.0, 18.0);

/// All positions: those of the [`BaseLayout`], and those of the clients.
pub struct Positions {
    base: Rc<BaseLayout>,
    groups: Shared<Vec<Vec<NodeId>>>,
    /// The links that have faults.
    pub faulty_links: Shared<Vec<LinkView>>,
    /// The member that each client talks to.
    client_endpoints: Vec<(Address, NodeId)>,
    /// The members that show a meter during a partition.
    meter_members: Vec<NodeId>,
    /// The groups that are cut off. Groups that are not cut off are empty, so that the others keep their indexes.
    pub isolated_groups: Vec<Vec<NodeId>>,
    /// The positions of the clients' cards.
    pub clients: Vec<Point>,
    /// The position of the caption that names the shown key, if the members have no room for it.
    pub key_caption: Option<Point>,
    /// The areas that labels and buttons must not cover: members, clients and controls.
    pub occupied: Vec<Rect>,
    pub is_playground: bool,
}

impl Deref for Positions {
    type Target = BaseLayout;

    fn deref(&self) -> &BaseLayout {
        &self.base
    }
}

fn client_endpoints(props: &StageProps) -> impl Iterator<Item = (Address, NodeId)> {
    let clients = props
        .frame
        .clients
        .iter()
        .filter(|_| props.client_links.is_none());
    let clients = clients.map(|client| (client.id, client.member));
    let wires = props.client_links.iter().flatten();
    let all = clients.chain(wires.map(|wire| (wire.client, wire.member)));
    all.map(|(client, member)| (Address::Client(client), member))
}

/// Only a partition can leave the cards too little room, so other meters don't affect the positions.
fn meter_members(props: &StageProps) -> impl Iterator<Item = NodeId> {
    let is_partitioned = props.frame.groups.len() > 1;
    let meters = props.replication.meters.iter();
    meters.filter(move |_| is_partitioned).map(|m| m.member)
}

impl Positions {
    /// Computes all positions, and takes what is still right from the `previous` ones.
    pub fn new(
        inputs: LayoutInputs,
        props: &StageProps,
        previous: Option<&Positions>,
    ) -> Positions {
        let base = match previous.filter(|previous| previous.inputs == inputs) {
            Some(previous) => previous.base.clone(),
            None => Rc::new(BaseLayout::new(inputs)),
        };
        let (layout, partition) = (&base.layout, &base.partition);
        let endpoints: Vec<_> = client_endpoints(props).collect();
        let members: Vec<NodeId> = endpoints.iter().map(|(_, member)| *member).collect();
        let metered: Vec<NodeId> = meter_members(props).collect();
        let is_playground = props.client_links.is_some();
        let clients = if is_playground {
            base.covered_corners
                .iter()
                .map(regions::wire_start)
                .collect()
        } else {
            partition.place_cards(layout, &members, &metered, CLIENT_CARD_SIZE)
        };
        let cards = clients.iter().filter(|_| !is_playground);
        let cards = cards.map(|at| Rect::around(*at, CLIENT_CARD_SIZE.0, CLIENT_CARD_SIZE.1));
        let cards: Vec<Rect> = cards.collect();
        let needs_caption = !is_playground && !layout.fits_key_line();
        Positions {
            groups: props.frame.groups.clone(),
            faulty_links: props.frame.links.clone(),
            client_endpoints: endpoints,
            meter_members: metered,
            isolated_groups: cut::isolated_groups(&props.frame.groups, &props.frame.links),
            clients,
            key_caption: needs_caption
                .then(|| partition.place_caption(layout, CAPTION_SIZE, &cards))
                .flatten(),
            occupied: [
                layout.large_member_areas(),
                base.covered_corners.clone(),
                cards,
            ]
            .concat(),
            is_playground,
            base,
        }
    }

    /// Whether these positions are still right.
    pub fn is_up_to_date(&self, inputs: &LayoutInputs, props: &StageProps) -> bool {
        self.inputs == *inputs
            && self.groups == props.frame.groups
            && self.faulty_links == props.frame.links
            && client_endpoints(props).eq(self.client_endpoints.iter().copied())
            && meter_members(props).eq(self.meter_members.iter().copied())
    }

    pub fn partition_lines(&self) -> &[Cut] {
        &self.partition.cuts
    }

    /// The centre of a member or a client, and how far from it messages start and end.
    pub fn circle_of(&self, actor: Address) -> Option<(Point, f64)> {
        match actor {
            Address::Member(id) => Some((self.layout.member(id)?.at, self.layout.outer_radius())),
            Address::Client(_) => {
                let i = self
                    .client_endpoints
                    .iter()
                    .position(|(id, _)| *id == actor)?;
                // The position of a corner card is on its edge.
                let rim = if self.is_playground {
                    4.0
                } else {
                    CLIENT_RADIUS_PX
                };
                Some((*self.clients.get(i)?, rim))
            }
        }
    }

    /// The path of messages from one actor to another, for cards of this size.
    pub fn link_segment(
        &self,
        from: Address,
        to: Address,
        card: (f64, f64),
    ) -> Option<(Point, Point)> {
        // Only the API server talks to etcd: what a shop sends leaves the border above the member.
        let end = |near: Address, other: Address| match near {
            Address::Client(id) if id.is_kubernetes_client() => {
                Some((Point::new(self.circle_of(other)?.0.x, 0.0), 0.0))
            }
            _ => self.circle_of(near),
        };
        Some(message_path(end(from, to)?, end(to, from)?, card))
    }

    /// How far below the upper edge of the stage the origin is.
    pub fn top_offset(&self) -> f64 {
        self.kubernetes.as_ref().map_or(0.0, |shop| shop.height)
    }

    /// How large the stage is, in square pixels.
    pub fn area(&self) -> f64 {
        self.layout.width * self.layout.height
    }

    /// The path of a message, from the edge of its sender to that of its receiver.
    pub fn message_path(&self, flight: &FlightView) -> Option<MessagePath> {
        let layout = &self.layout;
        // Elsewhere, a label appears only where it has room.
        let card = if self.is_playground {
            layout.metrics().card_size(display_width(&flight.label))
        } else {
            messages::UNLABELLED_SIZE
        };
        let (start, full_end) = self.link_segment(flight.from, flight.to, card)?;
        let beyond_names = |from, to| layout.first_point_past_labels(from, to, card);
        let (start, end) = (beyond_names(start, full_end), beyond_names(full_end, start));
        let ends = (flight.from, flight.to);
        let mut links = self.faulty_links.iter();
        let is_cut = links.any(|link| (link.cut || link.refused) && (link.from, link.to) == ends);
        // The cut may lie behind a name, where other messages end early.
        let end = if is_cut { full_end } else { end };
        let stop = if is_cut {
            cut::first_crossing(self.partition_lines(), start, end).unwrap_or(DEFAULT_CUT_FRACTION)
        } else {
            1.0
        };
        Some(MessagePath {
            sent_at: flight.sent,
            arrives_at: flight.arrives,
            stopped_at: flight.stopped,
            start,
            end,
            max_progress: stop,
        })
    }

    /// The nearest link within reach of a point.
    pub fn link_at(&self, point: Point, reach: f64) -> Option<CommandTarget> {
        let members = &self.layout.members;
        let pairs = members.iter().enumerate().flat_map(|(i, a)| {
            let others = members[i + 1..].iter();
            others.map(|b| (Address::Member(a.id), Address::Member(b.id), a.at, b.at))
        });
        let wires = self.client_endpoints.iter().zip(&self.clients);
        let wires = wires.filter_map(|((client, member), at)| match client {
            Address::Client(id) => {
                let end = self.layout.member(*member)?.at;
                Some((Address::Client(*id), Address::Member(*member), *at, end))
            }
            Address::Member(_) => None,
        });
        let mut best = (reach, None);
        for (from, to, start, end) in pairs.chain(wires) {
            let distance = distance_to_segment(point, start, end);
            if distance < best.0 {
                best = (distance, Some(CommandTarget::Link(from, to)));
            }
        }
        best.1
    }

    /// The centre and the radius of the selected thing.
    pub fn target_circle(
        &self,
        target: CommandTarget,
        flights: &[Shared<FlightView>],
    ) -> Option<(Point, f64)> {
        match target {
            CommandTarget::Network => None,
            CommandTarget::Client(id) => match id.worker_number() {
                Some(number) => {
                    let slab = self
                        .kubernetes
                        .as_ref()?
                        .slabs
                        .get(usize::from(number) - 1)?;
                    Some((Point::new((slab.left + slab.right) / 2.0, 0.0), 0.0))
                }
                None => self.circle_of(Address::Client(id)),
            },
            CommandTarget::Member(id) => self.circle_of(Address::Member(id)),
            CommandTarget::Link(from, to) => {
                let (from, _) = self.circle_of(from)?;
                let (to, _) = self.circle_of(to)?;
                Some((from.towards(to, 0.5), 14.0))
            }
            CommandTarget::Message(id) => {
                let flight = flights.iter().find(|flight| flight.id == id)?;
                let path = self.message_path(flight)?;
                Some((path.start.towards(path.end, 0.5), 20.0))
            }
        }
    }
}
