//! Places the clients' cards (boxes), toolbars and labels in the free space around the members of the cluster diagram.

use super::{MemberPlace, Point, Rect, StageLayout};
use quorum_base::SharedSort;
use quorum_raft::NodeId;
use std::f64::consts::PI;

/// The width and height of a client's card, in pixels.
pub const CLIENT_CARD_SIZE: (f64, f64) = (112.0, 46.0);
/// The largest overlap at which a position for a label or card still counts as free, in square pixels.
const MAX_OVERLAP: f64 = 40.0;

impl StageLayout {
    /// Returns the centre of each client's card (box). `endpoints` lists the member that each client is connected to. A
    /// card lies near its member, outside the ring of members if there is space, and always within the diagram.
    pub fn place_clients(&self, endpoints: &[NodeId]) -> Vec<Point> {
        let mut taken = self.obstacles(&[]);
        taken.extend(self.link_obstacle_rects());
        let mut cards = Vec::new();
        for id in endpoints {
            let beside = |member: &MemberPlace| {
                self.place_box_avoiding((member.at, self.outer_radius()), CLIENT_CARD_SIZE, &taken)
            };
            let card = self.member(*id).map_or(self.centre, beside);
            taken.push(Rect::around(
                card,
                CLIENT_CARD_SIZE.0 + 6.0,
                CLIENT_CARD_SIZE.1 + 6.0,
            ));
            cards.push(card);
        }
        cards
    }

    /// Returns the positions near `member` where a client card covers no member and no card in `others`, best first.
    pub(in crate::stage) fn free_card_positions(
        &self,
        member: &MemberPlace,
        others: &[Point],
    ) -> Vec<Point> {
        let taken = [self.obstacles(others), self.link_obstacle_rects()].concat();
        let is_free =
            |(_, at): &(f64, Point)| total_overlap(*at, CLIENT_CARD_SIZE, &taken) < MAX_OVERLAP;
        let spots = self.candidate_positions((member.at, self.outer_radius()), CLIENT_CARD_SIZE);
        let mut free: Vec<(f64, Point)> = spots.filter(is_free).collect();
        free.shared_sort_by(|a, b| a.0.total_cmp(&b.0));
        free.into_iter().map(|(_, at)| at).collect()
    }

    /// Returns the centre for a box, such as a toolbar, next to `anchor` (a point and a radius to keep clear).
    /// Minimizes the overlap with members, their labels, the controls and the clients centred at `cards`.
    pub fn box_beside(&self, anchor: (Point, f64), size: (f64, f64), cards: &[Point]) -> Point {
        self.best_position(anchor, size, &self.obstacles(cards)).1
    }

    /// Returns the centre for a box next to `anchor` (a point and a radius to keep clear), avoiding the `taken` areas.
    pub fn place_box_avoiding(
        &self,
        anchor: (Point, f64),
        size: (f64, f64),
        taken: &[Rect],
    ) -> Point {
        self.best_position(anchor, size, taken).1
    }

    /// Returns the centre for a line's label: next to one of its ends, or else wherever there is space along it. `line`
    /// must be densely sampled, so that the label can avoid the line itself.
    pub fn label_beside(&self, line: &[Point], size: (f64, f64), cards: &[Point]) -> Point {
        self.best_label_position(line, size, cards).0
    }

    /// Like [`Self::label_beside`], but returns `None` if the label would cover a member, card, control or the line.
    pub fn free_label_beside(
        &self,
        line: &[Point],
        size: (f64, f64),
        cards: &[Point],
    ) -> Option<Point> {
        let (at, taken) = self.best_label_position(line, size, cards);
        (total_overlap(at, size, &taken) < MAX_OVERLAP).then_some(at)
    }

    /// Returns the best centre for a line's label, and the areas that the label should avoid.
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
            // Try both ends first, and stop as soon as the overlap is negligible.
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

    /// Returns small squares that cover the links between members, so that clients aren't drawn on a link. Returns none
    /// for more than three members, because there is then space for clients outside the ring of members.
    fn link_obstacle_rects(&self) -> Vec<Rect> {
        if self.members.len() > 3 {
            return Vec::new();
        }
        let members = &self.members;
        let pairs = members.iter().enumerate();
        let pairs = pairs.flat_map(|(i, a)| members[i + 1..].iter().map(|b| (a.at, b.at)));
        let pieces = pairs.flat_map(|(from, to)| {
            let count = (from.distance(to) / 16.0) as usize;
            (1..count).map(move |piece| {
                let at = from.lerp(to, piece as f64 / count as f64);
                Rect::around(at, 16.0, 16.0)
            })
        });
        pieces.collect()
    }

    /// Returns the areas covered by all members and their labels.
    pub(in crate::stage) fn all_member_areas(&self) -> Vec<Rect> {
        let areas = |member| self.rects_of_member(member);
        self.members.iter().flat_map(areas).collect()
    }

    /// Returns the areas that a box should avoid: members, their labels, the corner controls and the client `cards`.
    pub(super) fn obstacles(&self, cards: &[Point]) -> Vec<Rect> {
        let mut taken = self.all_member_areas();
        taken.extend(self.control_areas());
        let cards = cards.iter();
        taken.extend(cards.map(|card| Rect::around(*card, CLIENT_CARD_SIZE.0, CLIENT_CARD_SIZE.1)));
        taken
    }

    /// Returns `(penalty, centre)` for the best position of a box next to `anchor`. Overlapping `taken` adds a penalty.
    fn best_position(
        &self,
        anchor: (Point, f64),
        size: (f64, f64),
        taken: &[Rect],
    ) -> (f64, Point) {
        let spots = self.candidate_positions(anchor, size);
        let costs = spots.map(|(far, at)| (10.0 * total_overlap(at, size, taken) + far, at));
        let cheapest = costs.min_by(|a, b| a.0.total_cmp(&b.0));
        cheapest.unwrap_or((f64::INFINITY, anchor.0))
    }

    /// Returns `(penalty, centre)` candidates for a box at least `rim` away from `near`. The penalty is lowest for a
    /// box that is close to `near` and on the side facing away from the centre of the ring of members.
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
        let (centre, far) = (self.centre, self.centre.distance(near));
        let outwards = if far > 0.0 {
            Point::new((near.x - centre.x) / far, (near.y - centre.y) / far)
        } else {
            Point::new(1.0, 0.0)
        };
        let offsets = DISTANCES.into_iter();
        let offsets = offsets.flat_map(|distance| ANGLES.map(|turn| (distance, turn)));
        offsets.map(move |(distance, turn)| {
            let turned = Point::on_unit_circle(turn);
            let x = outwards.x * turned.x - outwards.y * turned.y;
            let y = outwards.y * turned.x + outwards.x * turned.y;
            let reach_x = rim + 12.0 + half.0 + distance;
            let reach_y = rim + 10.0 + half.1 + distance;
            let wanted = near.moved(reach_x * x, reach_y * y);
            let at = Point::new(
                wanted.x.clamp(half.0, (self.width - half.0).max(half.0)),
                wanted.y.clamp(half.1, (self.height - half.1).max(half.1)),
            );
            let penalty = distance + 2.0 * wanted.distance(at) + 45.0 * f64::abs(turn);
            (penalty, at)
        })
    }
}

/// Returns the total overlap between a box centred at `at` and the `taken` areas, in square pixels.
fn total_overlap(at: Point, size: (f64, f64), taken: &[Rect]) -> f64 {
    let rect = Rect::around(at, size.0, size.1);
    taken.iter().map(|area| area.overlap(&rect)).sum()
}
