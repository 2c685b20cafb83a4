//! The places of what stands beside the members: cards of clients, buttons and labels.

use super::{MemberPlace, Point, Rect, StageLayout};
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
    pub fn place_clients(&self, endpoints: &[NodeId]) -> Vec<Point> {
        let mut taken = self.obstacles(&[]);
        taken.extend(self.link_areas());
        let mut cards = Vec::new();
        for id in endpoints {
            let beside = |member: &MemberPlace| {
                self.best_position((member.at, self.outer_radius()), CLIENT_CARD, &taken)
                    .1
            };
            let card = self.member(*id).map_or(self.centre, beside);
            taken.push(Rect::around(card, CLIENT_CARD.0 + 6.0, CLIENT_CARD.1 + 6.0));
            cards.push(card);
        }
        cards
    }

    /// The places for the card of a client of this member where it covers no member and none of the `others`, nearest first.
    pub(in crate::stage) fn free_card_positions(
        &self,
        member: &MemberPlace,
        others: &[Point],
    ) -> Vec<Point> {
        let taken = [self.obstacles(others), self.link_areas()].concat();
        let is_free = |(_, at): &(f64, Point)| overlap_area(*at, CLIENT_CARD, &taken) < MAX_OVERLAP;
        let spots = self.candidate_positions((member.at, self.outer_radius()), CLIENT_CARD);
        let mut free: Vec<(f64, Point)> = spots.filter(is_free).collect();
        free.shared_sort_by(|a, b| a.0.total_cmp(&b.0));
        free.into_iter().map(|(_, at)| at).collect()
    }

    /// The centre of a box of this size beside something: the actions for a member, a link or a
    /// message. It covers as little as possible of what is taken: members, their labels, and `cards`.
    pub fn box_beside(&self, anchor: (Point, f64), size: (f64, f64), cards: &[Point]) -> Point {
        self.best_position(anchor, size, &self.obstacles(cards)).1
    }

    /// Returns the centre of a box beside a point and its surroundings, where it covers the least of the `taken` areas.
    pub fn place_box_avoiding(
        &self,
        anchor: (Point, f64),
        size: (f64, f64),
        taken: &[Rect],
    ) -> Point {
        self.best_position(anchor, size, taken).1
    }

    /// The centre of a label of this size beside one end of a line, or where there is room along it.
    /// The line is given as points that are close together; the label is off it too.
    pub fn label_beside(&self, line: &[Point], size: (f64, f64), cards: &[Point]) -> Point {
        self.best_label_position(line, size, cards).0
    }

    /// The same, but `None` if the label would cover a member, a name, a card, a control, or the line.
    pub fn free_label_beside(
        &self,
        line: &[Point],
        size: (f64, f64),
        cards: &[Point],
    ) -> Option<Point> {
        let (at, taken) = self.best_label_position(line, size, cards);
        (overlap_area(at, size, &taken) < MAX_OVERLAP).then_some(at)
    }

    /// The place of a label, and everything that it should not cover.
    fn best_label_position(
        &self,
        line: &[Point],
        size: (f64, f64),
        cards: &[Point],
    ) -> (Point, Vec<Rect>) {
        let mut taken = self.obstacles(cards);
        taken.extend(line.iter().map(|point| Rect::around(*point, 10.0, 10.0)));
        let ends = [line.first(), line.last()].into_iter().flatten();
        let along = line.iter().step_by(line.len() / 8 + 1);
        let mut best = (f64::INFINITY, self.centre);
        for (tries, point) in ends.chain(along).enumerate() {
            // An end where the label covers next to nothing is good enough.
            if tries >= 2 && best.0 < 10.0 * MAX_OVERLAP {
                break;
            }
            let candidate = self.best_position((*point, 0.0), size, &taken);
            if candidate.0 < best.0 {
                best = candidate;
            }
        }
        (best.1, taken)
    }

    /// The ways of messages between two or three members, piece by piece. In a larger ring, cards have room outside.
    fn link_areas(&self) -> Vec<Rect> {
        let members = if self.members.len() <= 3 {
            &self.members[..]
        } else {
            &[]
        };
        let pairs = members.iter().enumerate();
        let pairs = pairs.flat_map(|(i, a)| members[i + 1..].iter().map(|b| (a.at, b.at)));
        let pieces = pairs.flat_map(|(from, to)| {
            let count = (from.distance(to) / 16.0) as usize;
            (1..count).map(move |piece| {
                let at = from.towards(to, piece as f64 / count as f64);
                Rect::around(at, 16.0, 16.0)
            })
        });
        pieces.collect()
    }

    /// What the members cover, with their names.
    pub(in crate::stage) fn all_member_areas(&self) -> Vec<Rect> {
        self.members
            .iter()
            .flat_map(|m| self.covered_areas(m))
            .collect()
    }

    /// What a box should not cover.
    pub(super) fn obstacles(&self, cards: &[Point]) -> Vec<Rect> {
        let mut taken = self.all_member_areas();
        taken.extend(self.control_areas());
        let cards = cards.iter();
        taken.extend(cards.map(|card| Rect::around(*card, CLIENT_CARD.0, CLIENT_CARD.1)));
        taken
    }

    /// The cheapest place beside a point and its surroundings, on the outer side of the ring if
    /// possible, and what it costs.
    fn best_position(
        &self,
        anchor: (Point, f64),
        size: (f64, f64),
        taken: &[Rect],
    ) -> (f64, Point) {
        let spots = self.candidate_positions(anchor, size);
        let costs = spots.map(|(far, at)| (10.0 * overlap_area(at, size, taken) + far, at));
        let cheapest = costs.min_by(|a, b| a.0.total_cmp(&b.0));
        cheapest.unwrap_or((f64::INFINITY, anchor.0))
    }

    /// The places on the stage for a box of this size beside a point and its surroundings, each with how far it is from
    /// the best one.
    fn candidate_positions(
        &self,
        (near, rim): (Point, f64),
        size: (f64, f64),
    ) -> impl Iterator<Item = (f64, Point)> {
        const DISTANCES: [f64; 6] = [0.0, 14.0, 30.0, 50.0, 75.0, 105.0];
        const ANGLES: [f64; 14] = [
            0.0, 0.3, -0.3, 0.6, -0.6, 0.9, -0.9, 1.3, -1.3, 1.8, -1.8, 2.4, -2.4, PI,
        ];
        let half = (size.0 / 2.0 + 4.0, size.1 / 2.0 + 4.0);
        let far = self.centre.distance(near);
        let outwards = if far > 0.0 {
            Point::new(
                (near.x - self.centre.x) / far,
                (near.y - self.centre.y) / far,
            )
        } else {
            Point::new(1.0, 0.0)
        };
        let offsets = DISTANCES.into_iter();
        let offsets = offsets.flat_map(|distance| ANGLES.map(|turn| (distance, turn)));
        offsets.map(move |(distance, turn)| {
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
fn overlap_area(at: Point, size: (f64, f64), taken: &[Rect]) -> f64 {
    let rect = Rect::around(at, size.0, size.1);
    taken.iter().map(|area| area.overlap(&rect)).sum()
}
