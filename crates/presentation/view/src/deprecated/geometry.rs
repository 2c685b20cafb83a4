//! Deprecated items of [`crate::stage::geometry`].

use super::small_ring::{CORNER_CONTROLS_SIZE, LABEL_HEIGHT};
use crate::diagrams::stage::geometry::placement::total_overlap;
use crate::diagrams::stage::geometry::{
    KubernetesLayout, LABEL_OFFSET_PX, LabelInterval, LabelPlace, LabelSide, MemberPlace, POD_SIZE,
    Point, Rect, StageLayout, StageMarker, Trajectory, distance_to_segment, elapsed_fraction,
    format_coord, message_path, svg_translate, wavy_line_path,
};
use quorum_base::SharedSort;
use quorum_raft::NodeId;

/// The width of a member's name including its highlight outline, in pixels.
const NAME_WIDTH: f64 = 66.0;

/// The width and height of a client's card, in pixels.
#[deprecated = "use `stage::playground_layout`"]
pub const CLIENT_CARD_SIZE: (f64, f64) = (112.0, 46.0);

/// The largest overlap at which a position for a label or card still counts as free, in square pixels.
const MAX_OVERLAP: f64 = 40.0;

impl StageLayout {
    /// Returns the centre of each client's card (box). `endpoints` lists the member that each client is connected to. A
    /// card lies near its member, outside the ring of members if there is space, and always within the diagram.
    #[deprecated = "use `stage::playground_layout`"]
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
    pub(super) fn free_card_positions(&self, member: &MemberPlace, others: &[Point]) -> Vec<Point> {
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
    #[deprecated = "use `place_box_avoiding`"]
    pub fn box_beside(&self, anchor: (Point, f64), size: (f64, f64), cards: &[Point]) -> Point {
        self.best_position(anchor, size, &self.obstacles(cards)).1
    }

    /// Returns the centre for a line's label: next to one of its ends, or else wherever there is space along it. `line`
    /// must be densely sampled, so that the label can avoid the line itself.
    #[deprecated = "use `stage::partition_areas`"]
    pub fn label_beside(&self, line: &[Point], size: (f64, f64), cards: &[Point]) -> Point {
        self.best_label_position(line, size, cards).0
    }

    /// Like [`Self::label_beside`], but returns `None` if the label would cover a member, card, control or the line.
    #[deprecated = "use `stage::partition_areas`"]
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
    pub(super) fn all_member_areas(&self) -> Vec<Rect> {
        let areas = |member| self.rects_of_member(member);
        self.members.iter().flat_map(areas).collect()
    }

    /// Returns the areas that a box should avoid: members, their labels, the corner controls and the client `cards`.
    pub(crate) fn obstacles(&self, cards: &[Point]) -> Vec<Rect> {
        let mut taken = self.all_member_areas();
        taken.extend(self.control_areas());
        let cards = cards.iter();
        taken.extend(cards.map(|card| Rect::around(*card, CLIENT_CARD_SIZE.0, CLIENT_CARD_SIZE.1)));
        taken
    }

    /// Returns the longest interval in which a message's label covers no member, client or other message. Returns
    /// `None` if that interval is too short for reading the label. `others` lists the earlier messages and the
    /// intervals in which their labels are shown; those labels take priority.
    #[deprecated = "use `label_times_avoiding`"]
    pub fn label_visible_interval(
        &self,
        path: &Trajectory,
        others: &[(Trajectory, Option<LabelInterval>)],
        cards: &[Point],
    ) -> Option<LabelInterval> {
        let mut taken = self.obstacles(cards);
        let reach = 2.0 * (self.timer_radius() + 12.0 * self.decoration_scale());
        let outline = |member: &MemberPlace| Rect::around(member.at, reach, reach);
        taken.extend(self.members.iter().map(outline));
        self.label_times_avoiding(path, others, &taken)
    }

    /// Like [`StageLayout::new`], but for a lesson, which has no controls in the corners of the stage.
    #[deprecated = "use `with_large_members`"]
    pub fn of_lesson(ids: &[NodeId], width: f64, height: f64) -> StageLayout {
        StageLayout::best_fit((0.0, 0.0), ids, (width, height))
    }

    /// Lays out the members below the Kubernetes demo's API server. Each member has a vertical line up to the server,
    /// and these lines should miss the kubectl and controller boxes at the left and right. Members are therefore kept
    /// between the boxes, unless that would make their circles too small or hide their names.
    #[deprecated = "use `stage::playground_layout`"]
    pub fn below_kubernetes(
        ids: &[NodeId],
        kube: &KubernetesLayout,
        (width, height): (f64, f64),
    ) -> StageLayout {
        let (cards, size) = (kube.cards[0].right + 2.0, (width, height - kube.height));
        let [between, wide] =
            [cards + 16.0, 0.0].map(|side| StageLayout::best_fit((cards, side), ids, size));
        let has_name = |member: &MemberPlace| member.label != LabelPlace::Hidden;
        let is_named = |layout: &StageLayout| layout.members.iter().all(has_name);
        if between.radius >= wide.radius.min(24.0) && is_named(&between) >= is_named(&wide) {
            between
        } else {
            wide
        }
    }

    /// Returns the downward offset of a partition line that passes between members `index - 1` and `index`. If the two
    /// members are stacked vertically, the offset keeps the line clear of the upper member's label.
    #[deprecated = "use `stage::partition_areas`"]
    pub fn cut_offset_y(&self, index: usize) -> f64 {
        let count = self.members.len();
        let [a, b] = [index + count - 1, index].map(|i| &self.members[i % count]);
        let upper = if a.at.y < b.at.y { a } else { b };
        let is_stacked = (a.at.y - b.at.y).abs() > 2.0 * self.radius;
        match upper.label {
            LabelPlace::Below if is_stacked => LABEL_HEIGHT / 2.0,
            _ => 0.0,
        }
    }

    /// Returns the areas of the controls in the two upper corners of the stage.
    pub(super) fn control_areas(&self) -> [Rect; 2] {
        let stage = self.stage_rect();
        let bottom = CORNER_CONTROLS_SIZE.1;
        let (left, right) = (self.width - self.controls, self.controls);
        let [start, end] = [Rect { right, ..stage }, Rect { left, ..stage }];
        [Rect { bottom, ..start }, Rect { bottom, ..end }]
    }

    /// Returns the first point on the way from `from` to `to` that isn't under a member's name, or `from` if there is
    /// no such point in the first third of the way.
    #[deprecated = "the app no longer uses it"]
    pub fn first_point_past_names(&self, from: Point, to: Point) -> Point {
        const STEP: f64 = 3.0;
        let named = |member: &MemberPlace| match member.label {
            LabelPlace::Below | LabelPlace::Name => {
                let height = self.label_height() + 12.0;
                let middle = member.at.moved(0.0, self.radius + 8.0 + height / 2.0);
                Some(Rect::around(middle, NAME_WIDTH, height))
            }
            _ => None,
        };
        let names: Vec<Rect> = self.members.iter().filter_map(named).collect();
        let length = from.distance(to).max(1.0);
        let mut distance = 0.0;
        while distance < length / 3.0 {
            let at = from.lerp(to, distance / length);
            if !names.iter().any(|name| name.has_point(at)) {
                return at;
            }
            distance += STEP;
        }
        from
    }

    /// Returns the side on which to draw each marker's label, or `None` if neither is free. A label must lie within the
    /// stage and cover no member, client card, marker or earlier label.
    #[deprecated = "use `marker_sides_avoiding`"]
    pub fn marker_label_sides(
        &self,
        marks: &[StageMarker],
        cards: &[Point],
    ) -> Vec<Option<LabelSide>> {
        self.marker_sides_avoiding(marks, self.obstacles(cards))
    }
}

quorum_base::deprecated_aliases! {
    "CLIENT_CARD_SIZE" => pub const CLIENT_CARD: (f64, f64) = CLIENT_CARD_SIZE;
    "KubernetesLayout" => pub type ShopLayout = KubernetesLayout;
    "LABEL_OFFSET_PX" => pub const NAME_OFF: f64 = LABEL_OFFSET_PX;
    "LabelInterval" => pub type Shown = LabelInterval;
    "LabelSide" => pub use crate::diagrams::stage::geometry::LabelSide as Side;
    "POD_SIZE" => pub const POD: (f64, f64) = POD_SIZE;
    "Rect" => pub type Area = Rect;
    "StageMarker" => pub type Mark = StageMarker;
    "Trajectory" => pub type Course = Trajectory;
    "distance_to_segment" => pub fn off_the_way(point: crate::diagrams::stage::geometry::Point, from: crate::diagrams::stage::geometry::Point, to: crate::diagrams::stage::geometry::Point) -> f64 { distance_to_segment(point, from, to) }
    "elapsed_fraction" => pub fn timer_fraction(started: u64, now: u64, scale: u64) -> f64 { elapsed_fraction(started, now, scale) }
    "format_coord" => pub fn tenths(value: f64) -> String { format_coord(value) }
    "message_path" => pub fn lane(arg0: (crate::diagrams::stage::geometry::Point, f64), arg1: (crate::diagrams::stage::geometry::Point, f64), card: (f64, f64)) -> (crate::diagrams::stage::geometry::Point, crate::diagrams::stage::geometry::Point) { message_path(arg0, arg1, card) }
    "svg_translate" => pub fn translate(at: crate::diagrams::stage::geometry::Point) -> String { svg_translate(at) }
    "wavy_line_path" => pub fn wave(from: crate::diagrams::stage::geometry::Point, to: crate::diagrams::stage::geometry::Point) -> String { wavy_line_path(from, to) }
}
