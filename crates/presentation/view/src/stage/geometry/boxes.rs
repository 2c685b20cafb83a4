//! The places of what stands beside the members: cards of clients, buttons and labels.

use super::{Area, MemberPlace, Point, StageLayout};
use quorum_base::SharedSort;
use quorum_raft::NodeId;
use std::f64::consts::PI;

/// The size of a client's card.
pub const CLIENT_CARD: (f64, f64) = (112.0, 46.0);
/// How much a label may cover, in square pixels.
const MAX_OVERLAP: f64 = 40.0;

impl StageLayout {
    /// Places the cards of clients, each as near as possible to the member that it talks to and
    /// outside the ring if there is room. Every card lies inside the stage.
    pub fn clients(&self, talks_to: &[NodeId]) -> Vec<Point> {
        let mut taken = self.taken(&[]);
        taken.extend(self.ways());
        let mut cards = Vec::new();
        for id in talks_to {
            let beside =
                |member: &MemberPlace| self.beside((member.at, self.rim()), CLIENT_CARD, &taken).1;
            let card = self.member(*id).map_or(self.centre, beside);
            taken.push(Area::around(card, CLIENT_CARD.0 + 6.0, CLIENT_CARD.1 + 6.0));
            cards.push(card);
        }
        cards
    }

    /// The places for the card of a client of this member where it covers no member and none of the `others`, nearest first.
    pub(in crate::stage) fn free_for_client(
        &self,
        member: &MemberPlace,
        others: &[Point],
    ) -> Vec<Point> {
        let taken = [self.taken(others), self.ways()].concat();
        let is_free = |(_, at): &(f64, Point)| covered(*at, CLIENT_CARD, &taken) < MAX_OVERLAP;
        let places = self.places_beside((member.at, self.rim()), CLIENT_CARD);
        let mut free: Vec<(f64, Point)> = places.filter(is_free).collect();
        free.shared_sort_by(|a, b| a.0.total_cmp(&b.0));
        free.into_iter().map(|(_, at)| at).collect()
    }

    /// The centre of a box of this size beside something: the actions for a member, a link or a
    /// message. It covers as little as possible of what is taken: members, their labels, and `cards`.
    pub fn box_beside(&self, what: (Point, f64), size: (f64, f64), cards: &[Point]) -> Point {
        self.beside(what, size, &self.taken(cards)).1
    }

    /// Returns the centre of a box beside a point and its surroundings, where it covers the least of the `taken` areas.
    pub fn box_among(&self, what: (Point, f64), size: (f64, f64), taken: &[Area]) -> Point {
        self.beside(what, size, taken).1
    }

    /// The centre of a label of this size beside one end of a line, or where there is room along it.
    /// The line is given as points that are close together; the label is off it too.
    pub fn label_beside(&self, line: &[Point], size: (f64, f64), cards: &[Point]) -> Point {
        self.label_place(line, size, cards).0
    }

    /// The same, but `None` if the label would cover a member, a name, a card, a control, or the line.
    pub fn free_label_beside(
        &self,
        line: &[Point],
        size: (f64, f64),
        cards: &[Point],
    ) -> Option<Point> {
        let (at, taken) = self.label_place(line, size, cards);
        (covered(at, size, &taken) < MAX_OVERLAP).then_some(at)
    }

    /// The place of a label, and everything that it should not cover.
    fn label_place(&self, line: &[Point], size: (f64, f64), cards: &[Point]) -> (Point, Vec<Area>) {
        let mut taken = self.taken(cards);
        taken.extend(line.iter().map(|point| Area::around(*point, 10.0, 10.0)));
        let ends = [line.first(), line.last()].into_iter().flatten();
        let along = line.iter().step_by(line.len() / 8 + 1);
        let mut best = (f64::INFINITY, self.centre);
        for (tries, point) in ends.chain(along).enumerate() {
            // An end where the label covers next to nothing is good enough.
            if tries >= 2 && best.0 < 10.0 * MAX_OVERLAP {
                break;
            }
            let place = self.beside((*point, 0.0), size, &taken);
            if place.0 < best.0 {
                best = place;
            }
        }
        (best.1, taken)
    }

    /// The ways of messages between two or three members, piece by piece. In a larger ring, cards have room outside.
    fn ways(&self) -> Vec<Area> {
        let members = if self.members.len() <= 3 {
            &self.members[..]
        } else {
            &[]
        };
        let pairs = members.iter().enumerate();
        let pairs = pairs
            .flat_map(|(place, one)| members[place + 1..].iter().map(|other| (one.at, other.at)));
        let pieces = pairs.flat_map(|(from, to)| {
            let count = (from.distance(to) / 16.0) as usize;
            (1..count).map(move |piece| {
                let at = from.towards(to, piece as f64 / count as f64);
                Area::around(at, 16.0, 16.0)
            })
        });
        pieces.collect()
    }

    /// What the members cover, with their names.
    pub(in crate::stage) fn taken_by_members(&self) -> Vec<Area> {
        self.members.iter().flat_map(|m| self.areas(m)).collect()
    }

    /// What a box should not cover.
    pub(super) fn taken(&self, cards: &[Point]) -> Vec<Area> {
        let mut taken = self.taken_by_members();
        taken.extend(self.corners());
        let cards = cards.iter();
        taken.extend(cards.map(|card| Area::around(*card, CLIENT_CARD.0, CLIENT_CARD.1)));
        taken
    }

    /// The cheapest place beside a point and its surroundings, on the outer side of the ring if
    /// possible, and what it costs.
    fn beside(&self, what: (Point, f64), size: (f64, f64), taken: &[Area]) -> (f64, Point) {
        let places = self.places_beside(what, size);
        let costs = places.map(|(far, at)| (10.0 * covered(at, size, taken) + far, at));
        let cheapest = costs.min_by(|a, b| a.0.total_cmp(&b.0));
        cheapest.unwrap_or((f64::INFINITY, what.0))
    }

    /// The places on the stage for a box of this size beside a point and its surroundings, each with how far it is from
    /// the best one.
    fn places_beside(
        &self,
        (near, rim): (Point, f64),
        size: (f64, f64),
    ) -> impl Iterator<Item = (f64, Point)> {
        const DISTANCES: [f64; 6] = [0.0, 14.0, 30.0, 50.0, 75.0, 105.0];
        const TURNS: [f64; 14] = [
            0.0, 0.3, -0.3, 0.6, -0.6, 0.9, -0.9, 1.3, -1.3, 1.8, -1.8, 2.4, -2.4, PI,
        ];
        let half = (size.0 / 2.0 + 4.0, size.1 / 2.0 + 4.0);
        let far = self.centre.distance(near);
        let outwards = match far > 0.0 {
            true => Point::new(
                (near.x - self.centre.x) / far,
                (near.y - self.centre.y) / far,
            ),
            false => Point::new(1.0, 0.0),
        };
        let ways = DISTANCES.into_iter();
        let ways = ways.flat_map(|distance| TURNS.map(|turn| (distance, turn)));
        ways.map(move |(distance, turn)| {
            let turned = Point::at_angle(turn);
            let (x, y) = (
                outwards.x * turned.x - outwards.y * turned.y,
                outwards.y * turned.x + outwards.x * turned.y,
            );
            let reach = (
                rim + 12.0 + half.0 + distance,
                rim + 10.0 + half.1 + distance,
            );
            let wanted = near.moved(reach.0 * x, reach.1 * y);
            let at = Point::new(
                wanted.x.clamp(half.0, (self.width - half.0).max(half.0)),
                wanted.y.clamp(half.1, (self.height - half.1).max(half.1)),
            );
            let far = distance + 2.0 * wanted.distance(at) + 45.0 * f64::abs(turn);
            (far, at)
        })
    }
}

/// How much of what is taken a box of this size covers, in square pixels.
fn covered(at: Point, size: (f64, f64), taken: &[Area]) -> f64 {
    let own = Area::around(at, size.0, size.1);
    taken.iter().map(|area| area.overlap(&own)).sum()
}
