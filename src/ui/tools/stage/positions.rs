//! The positions of members, clients and messages on the stage, and hit testing for links.

use super::StageProps;
use super::base_layout::{BaseLayout, LayoutInputs};
use crate::ui::scheduler::{MessagePath, Shared};
use quorum_cluster::Address;
use quorum_raft::NodeId;
use quorum_view::commands::CommandTarget;
use quorum_view::replication::display_width;
use quorum_view::stage::geometry::{LabelPlace, Point, Rect, distance_to_segment, message_path};
use quorum_view::stage::partition_areas::{self, ClientCardSize};
use quorum_view::stage::partition_lines::{self, Cut};
use quorum_view::{InFlightMessageView, LinkView};
use std::ops::Deref;
use std::rc::Rc;

/// The point at which a message is dropped on a cut link, as a fraction of the link's length. If a partition line
/// crosses the link, the crossing point is used instead.
pub(crate) const DEFAULT_CUT_FRACTION: f64 = 0.5;

/// The minimum radius at which a member's circle fits two lines of text, in pixels.
pub(crate) const MIN_TWO_LINE_RADIUS_PX: f64 = 18.0;

/// The pixel width and height of the caption that names the etcd key whose value each member shows.
pub(crate) const CAPTION_SIZE: (f64, f64) = (76.0, 18.0);

/// The complete layout of the stage: the cached [`BaseLayout`] plus the positions of the clients.
pub(crate) struct Positions {
    base: Rc<BaseLayout>,
    partition_groups: Shared<Vec<Vec<NodeId>>>,
    pub faulty_links: Shared<Vec<LinkView>>,
    client_endpoints: Vec<(Address, NodeId)>,
    /// The members of each side of the partition, in the order of `partition_groups`. A side's list is empty unless all
    /// its links to other sides are cut both ways. The first side is the main cluster, so its list is always empty.
    pub isolated_groups: Vec<Vec<NodeId>>,
    /// The start of each client's line to its endpoint.
    client_positions: Vec<Point>,
    /// The size and the area of each client's card, unless the clients' forms are in the corners.
    pub client_cards: Vec<(ClientCardSize, Rect)>,
    /// The position of a caption naming the etcd key whose value each member shows. `None` if the key fits in the
    /// members' circles, or there is no room for the caption.
    pub key_caption_position: Option<Point>,
    /// The areas that labels and buttons must not cover: members, clients and controls.
    pub occupied_areas: Vec<Rect>,
    pub can_select_links: bool,
}

impl Deref for Positions {
    type Target = BaseLayout;

    fn deref(&self) -> &BaseLayout {
        &self.base
    }
}

fn client_endpoints(props: &StageProps) -> impl Iterator<Item = (Address, NodeId)> {
    let drawn = props
        .drawn_clients()
        .map(|(client, _)| (client.id, client.member));
    let all = drawn.chain(
        props
            .client_links
            .iter()
            .map(|link| (link.client, link.member)),
    );
    all.map(|(client, member)| (Address::Client(client), member))
}

impl Positions {
    /// Computes the stage's layout, reusing the [`BaseLayout`] of `previous` if its inputs are unchanged.
    pub(crate) fn new(
        inputs: LayoutInputs,
        props: &StageProps,
        previous: Option<&Positions>,
    ) -> Self {
        let base = match previous.filter(|previous| previous.inputs == inputs) {
            Some(previous) => previous.base.clone(),
            None => Rc::new(BaseLayout::new(inputs)),
        };
        let (layout, partition, corners) = (
            &base.member_layout,
            &base.partition_layout,
            &base.covered_corners,
        );
        let endpoints: Vec<_> = client_endpoints(props).collect();
        let members: Vec<NodeId> = props.drawn_clients().map(|it| it.0.member).collect();
        let client_cards = partition.fit_client_cards(layout, &members);
        let cards: Vec<Rect> = client_cards.iter().map(|it| it.1).collect();
        // A line starts at the point of its card that is nearest to the member.
        let nearest = cards.iter().zip(&members).map(|(card, id)| {
            let at = layout.member(*id).map_or(layout.centre, |it| it.position);
            Point::new(
                at.x.clamp(card.left, card.right),
                at.y.clamp(card.top, card.bottom),
            )
        });
        let below_forms = corners.iter().map(partition_areas::client_link_start);
        let clients = nearest.chain(below_forms).take(endpoints.len()).collect();
        let names_key = layout.radius >= MIN_TWO_LINE_RADIUS_PX
            && layout
                .members
                .iter()
                .all(|it| it.label != LabelPlace::Hidden);
        let needs_caption = !(layout.fits_key_name() || names_key);
        Positions {
            partition_groups: props.frame.partition_groups.clone(),
            faulty_links: props.frame.faulty_links.clone(),
            client_endpoints: endpoints,
            isolated_groups: partition_lines::isolated_groups(
                &props.frame.partition_groups,
                &props.frame.faulty_links,
            ),
            client_positions: clients,
            key_caption_position: needs_caption
                .then(|| partition.place_caption(layout, CAPTION_SIZE, &cards))
                .flatten(),
            occupied_areas: [layout.large_member_areas(), corners.clone(), cards].concat(),
            client_cards,
            can_select_links: props.can_select_links,
            base,
        }
    }

    pub(crate) fn is_up_to_date(&self, inputs: &LayoutInputs, props: &StageProps) -> bool {
        self.inputs == *inputs
            && self.partition_groups == props.frame.partition_groups
            && self.faulty_links == props.frame.faulty_links
            && client_endpoints(props).eq(self.client_endpoints.iter().copied())
    }

    pub(crate) fn partition_lines(&self) -> &[Cut] {
        &self.partition_layout.cuts
    }

    /// Returns the centre of a member or client, and the radius at which its messages start and end.
    pub(crate) fn centre_and_radius(&self, actor: Address) -> Option<(Point, f64)> {
        match actor {
            Address::Member(id) => Some((
                self.member_layout.member(id)?.position,
                self.member_layout.outer_radius(),
            )),
            Address::Client(_) => {
                let mut clients = self.client_endpoints.iter();
                let index = clients.position(|(id, _)| *id == actor)?;
                // The position is already on the card's edge.
                Some((*self.client_positions.get(index)?, 4.0))
            }
        }
    }

    /// Returns the start and end points of a link, leaving space for a message card of size `card`.
    pub(crate) fn link_segment(
        &self,
        from: Address,
        to: Address,
        card: (f64, f64),
    ) -> Option<(Point, Point)> {
        // Only the API server talks to etcd, so Kubernetes requests start on its band, directly above the member.
        let end = |near: Address, other: Address| match near {
            Address::Client(id) if id.is_kubernetes_client() => {
                Some((Point::new(self.centre_and_radius(other)?.0.x, 0.0), 0.0))
            }
            _ => self.centre_and_radius(near),
        };
        Some(message_path(end(from, to)?, end(to, from)?, card))
    }

    /// Returns the height of the Kubernetes demo, which is drawn above y = 0. Returns 0 if the demo isn't shown.
    pub(crate) fn kubernetes_height(&self) -> f64 {
        self.kubernetes.as_ref().map_or(0.0, |demo| demo.height)
    }

    pub(crate) fn area_px2(&self) -> f64 {
        self.member_layout.width * self.member_layout.height
    }

    /// Returns the path of a message from its sender to its receiver, with room for its label at both ends.
    pub(crate) fn message_path(&self, flight: &InFlightMessageView) -> Option<MessagePath> {
        let layout = &self.member_layout;
        let card = layout
            .member_metrics()
            .text_badge_size(display_width(&flight.label));
        let (start, full_end) = self.link_segment(flight.from, flight.to, card)?;
        let beyond_names = |from, to| layout.first_point_past_labels(from, to, card);
        let (start, end) = (beyond_names(start, full_end), beyond_names(full_end, start));
        let ends = (flight.from, flight.to);
        let mut links = self.faulty_links.iter();
        let is_cut =
            links.any(|link| (link.cut || link.is_tls_rejected) && (link.from, link.to) == ends);
        // On a cut link, use the full length: the partition line may lie past the name label where messages usually
        // end.
        let end = if is_cut { full_end } else { end };
        // With a wide label or a narrow side, the message would start beyond the line that stops it.
        let is_behind_line = |sender: &Point| {
            is_cut
                && partition_lines::cut_crossing_fraction(self.partition_lines(), *sender, start)
                    .is_some()
        };
        let sender = self.centre_and_radius(flight.from).map(|it| it.0);
        let start = sender.filter(is_behind_line).unwrap_or(start);
        let stop = if is_cut {
            partition_lines::cut_crossing_fraction(self.partition_lines(), start, end)
                .unwrap_or(DEFAULT_CUT_FRACTION)
        } else {
            1.0
        };
        Some(MessagePath {
            sent_at: flight.sent,
            arrives_at: flight.arrives,
            held_since: flight.held_since,
            start_point: start,
            end_point: end,
            max_progress: stop,
        })
    }

    /// Returns the link nearest to `point`, if it is less than `reach` pixels away.
    pub(crate) fn link_at(&self, point: Point, hit_radius: f64) -> Option<CommandTarget> {
        let members = &self.member_layout.members;
        let pairs = members.iter().enumerate().flat_map(|(i, a)| {
            let others = members[i + 1..].iter();
            others.map(|b| {
                (
                    Address::Member(a.id),
                    Address::Member(b.id),
                    a.position,
                    b.position,
                )
            })
        });
        let wires = self.client_endpoints.iter().zip(&self.client_positions);
        let wires = wires.filter_map(|((client, member), at)| {
            let end = self.member_layout.member(*member)?.position;
            Some((*client, Address::Member(*member), *at, end))
        });
        let mut best = (hit_radius, None);
        for (from, to, start, end) in pairs.chain(wires) {
            let distance = distance_to_segment(point, start, end);
            if distance < best.0 {
                best = (distance, Some(CommandTarget::Link(from, to)));
            }
        }
        best.1
    }

    /// Returns the centre and radius of a selectable item, or `None` if it has no position on the stage.
    pub(crate) fn selection_anchor_circle(
        &self,
        target: CommandTarget,
        flights: &[Shared<InFlightMessageView>],
    ) -> Option<(Point, f64)> {
        match target {
            CommandTarget::Network => None,
            CommandTarget::Client(id) => self.centre_and_radius(Address::Client(id)),
            CommandTarget::Member(id) => self.centre_and_radius(Address::Member(id)),
            CommandTarget::Link(from, to) => {
                let (from, _) = self.centre_and_radius(from)?;
                let (to, _) = self.centre_and_radius(to)?;
                Some((from.lerp(to, 0.5), 14.0))
            }
            CommandTarget::Message(id) => {
                let flight = flights.iter().find(|flight| flight.id == id)?;
                let path = self.message_path(flight)?;
                Some((path.start_point.lerp(path.end_point, 0.5), 20.0))
            }
        }
    }
}
