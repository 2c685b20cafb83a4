//! The positions of everything on the stage, and what is under the pointer.

use super::RingProps;
use super::flight;
use crate::cluster::Address;
use crate::raft::NodeId;
use crate::ui::pace::{FlightPath, Shared};
use crate::view::commands::Target;
use crate::view::replication::columns;
use crate::view::stage::cut::{self, Cut};
use crate::view::stage::geometry::{
    Area, Point, ShopLayout, StageLayout, is_roomy, lane, off_the_way,
};
use crate::view::stage::regions::{self, Region};
use crate::view::{FlightView, LinkView};

/// How far a message gets on a cut link that no drawn cut crosses, as a fraction of its path.
pub const CUT_AT: f64 = 0.5;

/// How far from the centre of a client's card messages start and end, in pixels.
const CARD_RIM: f64 = 46.0;

/// All positions, and what they depend on.
pub struct Places {
    size: (f64, f64),
    ids: Shared<Vec<NodeId>>,
    groups: Shared<Vec<Vec<NodeId>>>,
    /// The links that have faults.
    pub links: Shared<Vec<LinkView>>,
    /// The member that each client talks to.
    talks_to: Vec<(Address, NodeId)>,
    /// The positions in the shop, if there is one. The origin is below it.
    pub shop: Option<ShopLayout>,
    /// The positions of the members.
    pub layout: StageLayout,
    /// The groups that are cut off. Groups that are not cut off are empty, so that the others keep their indexes.
    pub cut_off: Vec<Vec<NodeId>>,
    /// The positions of the clients' cards.
    pub clients: Vec<Point>,
    pub cuts: Vec<Cut>,
    /// The region of each side, or one for the whole stage. Empty unless the stage shows values.
    pub regions: Vec<Region>,
}

fn talks_to(props: &RingProps) -> impl Iterator<Item = (Address, NodeId)> {
    let wires = props.values.iter().flat_map(|values| &values.wires);
    let clients = props
        .frame
        .clients
        .iter()
        .filter(|_| props.values.is_none());
    let clients = clients.map(|client| (client.id, client.member));
    let all = clients.chain(wires.map(|wire| (wire.client, wire.member)));
    all.map(|(client, member)| (Address::Client(client), member))
}

fn workers(props: &RingProps) -> Option<usize> {
    props.shop.as_ref().map(|shop| shop.workers.len())
}

/// Returns the two upper corners that the playground's client cards cover. `styles/playground/clients.css` agrees.
fn corner_cards((width, height): (f64, f64), zoom: f64) -> [Area; 2] {
    let (inset, wide, bottom) = if is_roomy((width, height)) {
        (14.0, 188.0, 128.0)
    } else {
        (8.0, 112.0, 82.0)
    };
    let [inset, wide, bottom] = [inset, wide, bottom].map(|pixels: f64| pixels / zoom);
    [inset, width - inset - wide].map(|left| Area {
        left,
        top: 0.0,
        right: left + wide,
        bottom,
    })
}

impl Places {
    /// Computes all positions. `zoom` is the factor by which the stage is enlarged on screen.
    pub fn new(size: (f64, f64), zoom: f64, props: &RingProps) -> Places {
        let talks_to: Vec<_> = talks_to(props).collect();
        let members: Vec<NodeId> = talks_to.iter().map(|(_, member)| *member).collect();
        let shop = workers(props).map(|workers| ShopLayout::new(workers, size, props.in_lesson));
        let cards = corner_cards(size, zoom);
        let layout = match &shop {
            _ if props.values.is_some() => StageLayout::large(&props.frame.ids, size, &cards),
            Some(shop) => StageLayout::below_shop(&props.frame.ids, shop, size),
            None if props.in_lesson => StageLayout::of_lesson(&props.frame.ids, size.0, size.1),
            None => StageLayout::new(&props.frame.ids, size.0, size.1),
        };
        let cut_off = cut::cut_off(&props.frame.groups, &props.frame.links);
        let (cuts, clients, regions) = match &props.values {
            Some(values) => {
                let sides = values.replication.sides.iter();
                let sides: Vec<_> = sides.map(|side| side.members.clone()).collect();
                let wired: Vec<_> = cards.into_iter().zip(members).collect();
                let (cuts, regions) = regions::divide(&layout, &sides, &wired);
                (
                    cuts,
                    cards.map(|card| regions::wire_start(&card)).to_vec(),
                    regions,
                )
            }
            None => {
                let (cuts, clients) = cut::cuts_and_cards(&layout, &cut_off, &members);
                (cuts, clients, Vec::new())
            }
        };
        Places {
            size,
            ids: props.frame.ids.clone(),
            groups: props.frame.groups.clone(),
            links: props.frame.links.clone(),
            talks_to,
            cuts,
            regions,
            clients,
            cut_off,
            shop,
            layout,
        }
    }

    /// Whether these positions are still right.
    pub fn are_for(&self, size: (f64, f64), props: &RingProps) -> bool {
        self.size == size
            && self.shop.as_ref().map(|shop| shop.slabs.len()) == workers(props)
            && self.ids == props.frame.ids
            && self.groups == props.frame.groups
            && self.links == props.frame.links
            && talks_to(props).eq(self.talks_to.iter().copied())
    }

    pub fn has_values(&self) -> bool {
        !self.regions.is_empty()
    }

    /// The centre of a member or a client, and how far from it messages start and end.
    pub fn actor(&self, actor: Address) -> Option<(Point, f64)> {
        match actor {
            Address::Member(id) => Some((self.layout.member(id)?.at, self.layout.rim())),
            Address::Client(_) => {
                let i = self.talks_to.iter().position(|(id, _)| *id == actor)?;
                // The position of a corner card is on its edge.
                let rim = if self.has_values() { 4.0 } else { CARD_RIM };
                Some((*self.clients.get(i)?, rim))
            }
        }
    }

    /// The path of messages from one actor to another, for cards of this size.
    pub fn lane(&self, from: Address, to: Address, card: (f64, f64)) -> Option<(Point, Point)> {
        // Only the API server talks to etcd: what a shop sends leaves the border above the member.
        let end = |own: Address, other: Address| match own {
            Address::Client(id) if id.is_of_shop() => {
                Some((Point::new(self.actor(other)?.0.x, 0.0), 0.0))
            }
            _ => self.actor(own),
        };
        Some(lane(end(from, to)?, end(to, from)?, card))
    }

    /// How far below the upper edge of the stage the origin is.
    pub fn top(&self) -> f64 {
        self.shop.as_ref().map_or(0.0, |shop| shop.height)
    }

    /// How large the stage is, in square pixels.
    pub fn area(&self) -> f64 {
        self.size.0 * self.size.1
    }

    /// The path of a message, from the edge of its sender to that of its receiver.
    pub fn way(&self, flight: &FlightView) -> Option<FlightPath> {
        let card = match self.has_values() {
            true => self.layout.large_sizes().card(columns(&flight.label)),
            false => flight::BARE,
        };
        let (start, full_end) = self.lane(flight.from, flight.to, card)?;
        let layout = &self.layout;
        let beyond_names = |from, to| match self.has_values() {
            true => layout.beyond_large_labels(from, to, card),
            false => layout.beyond_names(from, to),
        };
        let (start, end) = (beyond_names(start, full_end), beyond_names(full_end, start));
        let ends = (flight.from, flight.to);
        let mut links = self.links.iter();
        let is_cut = links.any(|link| (link.cut || link.refused) && (link.from, link.to) == ends);
        // The cut may lie behind a name, where other messages end early.
        let end = if is_cut && self.has_values() {
            full_end
        } else {
            end
        };
        let stop = match is_cut {
            true => cut::meets_cut(&self.cuts, start, end).unwrap_or(CUT_AT),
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
    pub fn link_at(&self, point: Point, reach: f64) -> Option<Target> {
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
            let off = off_the_way(point, start, end);
            if off < best.0 {
                best = (off, Some(Target::Link(from, to)));
            }
        }
        best.1
    }

    /// The centre and the radius of the selected thing.
    pub fn target(&self, target: Target, flights: &[Shared<FlightView>]) -> Option<(Point, f64)> {
        match target {
            Target::Network => None,
            Target::Client(id) => match id.worker_number() {
                Some(number) => {
                    let slab = self.shop.as_ref()?.slabs.get(usize::from(number) - 1)?;
                    Some((Point::new((slab.left + slab.right) / 2.0, 0.0), 0.0))
                }
                None => self.actor(Address::Client(id)),
            },
            Target::Member(id) => self.actor(Address::Member(id)),
            Target::Link(from, to) => {
                let (from, _) = self.actor(from)?;
                let (to, _) = self.actor(to)?;
                Some((from.towards(to, 0.5), 14.0))
            }
            Target::Message(id) => {
                let flight = flights.iter().find(|flight| flight.id == id)?;
                let way = self.way(flight)?;
                Some((way.start.towards(way.end, 0.5), 20.0))
            }
        }
    }
}
