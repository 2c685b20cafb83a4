//! The places of members and their names.

use super::{KubernetesLayout, Point, Rect, ring_angle};
use quorum_raft::NodeId;
use std::f64::consts::TAU;

/// Where a member's name stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LabelPlace {
    /// Centred below the member, with the note on a second line.
    Below,
    /// Centred below the member, without a note.
    Name,
    /// To the left of the member.
    Left,
    /// To the right of the member.
    Right,
    /// Hidden for lack of room. The number inside the member has to be enough.
    Hidden,
}

/// Where a member stands.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MemberPlace {
    pub id: NodeId,
    /// The centre of its circle.
    pub at: Point,
    /// Its angle on the ring.
    pub angle: f64,
    pub label: LabelPlace,
}

/// The width of a member's label, for "still believes it leads".
const LABEL_WIDTH: f64 = 112.0;
/// The height of a label's two lines.
const LABEL_HEIGHT: f64 = 32.0;
/// The same in a lesson, which has larger letters and outlines names.
const LESSON_LABEL_HEIGHT: f64 = 42.0;
/// The room for the outline around a member of which a lesson speaks.
const OUTLINE_PX: f64 = 10.0;
/// The width of a name with its outline.
const NAME_WIDTH: f64 = 66.0;
/// The size of a label without its note.
const NAME_SIZE: (f64, f64) = (46.0, 17.0);
/// The room that a label beside a member takes: name and note are short there.
const SIDE_LABEL_WIDTH: f64 = 96.0;
/// The radius of a member's circle where there is no room for more.
const MIN_RADIUS: f64 = 8.0;
/// The size of the controls in each upper corner of the stage. Members and cards of clients keep clear of them.
const CONTROLS_SIZE: (f64, f64) = (240.0, 50.0);

/// The places of all members for a stage of a certain size.
#[derive(Clone, PartialEq, Debug)]
pub struct StageLayout {
    pub width: f64,
    pub height: f64,
    /// The centre of the ring.
    pub centre: Point,
    /// The ring's half axes.
    pub axes: (f64, f64),
    /// The radius of a member's circle.
    pub radius: f64,
    /// The members in the order of the ring.
    pub members: Vec<MemberPlace>,
    /// How wide the controls in each upper corner are.
    pub controls: f64,
}

impl StageLayout {
    /// Places `ids` on a ring, clockwise from the top (from the left for two), as large as the
    /// stage allows. The circles shrink and the labels move aside, then vanish, rather than
    /// overlap.
    pub fn new(ids: &[NodeId], width: f64, height: f64) -> StageLayout {
        StageLayout::best_fit((CONTROLS_SIZE.0, 0.0), ids, (width, height))
    }

    /// Places the members as [`StageLayout::new`] does, but for a lesson, which shows no controls over the stage.
    pub fn of_lesson(ids: &[NodeId], width: f64, height: f64) -> StageLayout {
        StageLayout::best_fit((0.0, 0.0), ids, (width, height))
    }

    /// Places the members below a shop, whose cards take the upper corners. Their wires go straight up to the border, so they
    /// stand between the cards, unless that makes them smaller.
    pub fn below_kubernetes(
        ids: &[NodeId],
        shop: &KubernetesLayout,
        (width, height): (f64, f64),
    ) -> StageLayout {
        let (cards, size) = (shop.cards[0].right + 2.0, (width, height - shop.height));
        let [between, wide] =
            [cards + 16.0, 0.0].map(|side| StageLayout::best_fit((cards, side), ids, size));
        let is_named = |layout: &StageLayout| {
            layout
                .members
                .iter()
                .all(|it| it.label != LabelPlace::Hidden)
        };
        if between.radius >= wide.radius.min(24.0) && is_named(&between) >= is_named(&wide) {
            between
        } else {
            wide
        }
    }

    /// `min_margin`: how far the centres of members stay from the left and the right edge.
    fn best_fit(
        (controls, min_margin): (f64, f64),
        ids: &[NodeId],
        size: (f64, f64),
    ) -> StageLayout {
        let arrange = |(radius, labels): (f64, LabelMode)| {
            let arranged = |below| {
                StageLayout::arrange((controls, min_margin, below), ids, size, radius, labels)
            };
            let layout = arranged(false);
            if layout.overlaps_controls() {
                arranged(true)
            } else {
                layout
            }
        };
        let places = [LabelMode::Below, LabelMode::Beside, LabelMode::NameOnly];
        let named = [34.0, 30.0, 27.0, 24.0, 21.0, 18.0].into_iter();
        let named = named.flat_map(|radius| places.map(|labels| (radius, labels)));
        let bare = [18.0, 16.0, 14.0, 12.0, 10.0].map(|radius| (radius, LabelMode::None));
        let mut all = named.chain(bare).map(arrange);
        let legible = all.find(StageLayout::fits_cleanly);
        legible.unwrap_or_else(|| arrange((MIN_RADIUS, LabelMode::None)))
    }

    pub fn member(&self, id: NodeId) -> Option<&MemberPlace> {
        self.members.iter().find(|place| place.id == id)
    }

    /// The radius of the election timer's arc.
    pub fn timer_radius(&self) -> f64 {
        self.radius + (self.radius * 0.3).min(7.0)
    }

    /// How much lower than half way a line between a member and its neighbour on the ring should run, so that it has as
    /// much room above as below: the name of the upper member may be there.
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

    /// How far from its centre a member's surroundings end: messages start and end here.
    pub fn outer_radius(&self) -> f64 {
        self.timer_radius() + self.scale() * 4.0
    }

    /// How large small things at a member are, from 0 to 1: smaller at small members.
    pub fn scale(&self) -> f64 {
        (self.radius / 24.0).clamp(0.4, 1.0)
    }

    /// Whether the controls in the corners cover a member.
    fn overlaps_controls(&self) -> bool {
        let (reach, middle) = (self.timer_radius(), self.width / 2.0);
        self.members.iter().any(|member| {
            let aside = (member.at.x - middle).abs() + reach;
            aside > middle - self.controls && member.at.y - reach < CONTROLS_SIZE.1
        })
    }

    /// Places the members, below the controls if `below_controls`.
    fn arrange(
        (controls, min_margin, below_controls): (f64, f64, bool),
        ids: &[NodeId],
        (width, height): (f64, f64),
        radius: f64,
        labels: LabelMode,
    ) -> Self {
        let angles: Vec<f64> = (0..ids.len()).map(|i| ring_angle(i, ids.len())).collect();
        let places: Vec<LabelPlace> = angles
            .iter()
            .map(|angle| labels.placement(*angle))
            .collect();
        let beside = places.contains(&LabelPlace::Right);
        let below = places.contains(&LabelPlace::Below);
        let named = places.contains(&LabelPlace::Name);
        let (label_height, outline) = match controls < CONTROLS_SIZE.0 {
            // Beside a table on a phone, the size of the members counts more.
            true if height < 240.0 => (LESSON_LABEL_HEIGHT, 0.0),
            true => (LESSON_LABEL_HEIGHT, OUTLINE_PX),
            false => (LABEL_HEIGHT, 0.0),
        };
        let side = match (beside, below) {
            (true, _) => radius + 16.0 + SIDE_LABEL_WIDTH,
            (false, true) => (LABEL_WIDTH / 2.0).max(radius + 12.0 + outline),
            (false, false) => radius + 12.0 + outline,
        } + 4.0
            + (width * 0.16 - 60.0).clamp(0.0, 110.0);
        let lowest_is_below = angles
            .iter()
            .zip(&places)
            .any(|(angle, place)| *place == LabelPlace::Below && Point::at_angle(*angle).y > 0.2);
        let free = if below_controls {
            CONTROLS_SIZE.1 + 14.0
        } else {
            20.0
        };
        let above = radius + outline + free;
        let under = match (lowest_is_below, named) {
            (true, _) => radius + 16.0 + label_height,
            (false, true) => radius + 16.0 + NAME_SIZE.1,
            (false, false) => radius + 18.0,
        };
        let mut layout = StageLayout {
            width,
            height,
            centre: Point::new(width / 2.0, height / 2.0),
            axes: (0.0, 0.0),
            radius,
            members: Vec::new(),
            controls,
        };
        layout.fit_to_margins(&angles, side.max(min_margin), above, under);
        let angles = match ids.len() {
            0..=9 => angles,
            count => layout.equidistant_angles(count),
        };
        layout.members = ids
            .iter()
            .zip(angles.iter().zip(places))
            .map(|(id, (&angle, label))| MemberPlace {
                id: *id,
                at: layout.on_ring(angle, 1.0),
                angle,
                label,
            })
            .collect();
        layout
    }

    /// Chooses centre and half axes so that the members just fit inside the margins.
    fn fit_to_margins(&mut self, angles: &[f64], side: f64, above: f64, under: f64) {
        let (mut top, mut bottom, mut extent) = (0.0f64, 0.0f64, 0.0f64);
        for angle in angles {
            let at = Point::at_angle(*angle);
            top = top.min(at.y);
            bottom = bottom.max(at.y);
            extent = extent.max(at.x.abs());
        }
        let free_x = (self.width / 2.0 - side).max(0.0);
        let free_y = (self.height - above - under).max(0.0);
        let x = if extent > 1e-9 { free_x / extent } else { 0.0 };
        let y = if bottom - top > 1e-9 {
            free_y / (bottom - top)
        } else {
            x
        };
        self.axes = (x.min(y * 1.9), y.min(x.max(40.0) * 1.5));
        if angles.len() <= 2 {
            self.axes = (x.min(190.0), x.min(190.0));
        }
        let free = free_y - (bottom - top) * self.axes.1;
        self.centre.y = above + free / 2.0 - top * self.axes.1;
    }

    /// Angles with the same distance along the ring between neighbours: where there are many on a flat
    /// ring, those at its ends would stand closer together than the others.
    pub(super) fn equidistant_angles(&self, count: usize) -> Vec<f64> {
        const STEPS: usize = 720;
        let point = |step: usize| self.on_ring(ring_angle(step, STEPS), 1.0);
        let lengths = (0..STEPS).map(|step| point(step).distance(point(step + 1)));
        let total: f64 = lengths.clone().sum();
        let (mut angles, mut passed) = (Vec::new(), 0.0);
        for (step, length) in lengths.enumerate() {
            while angles.len() < count {
                let wanted = total * angles.len() as f64 / count as f64;
                if wanted >= passed + length {
                    break;
                }
                let next = ring_angle(step + 1, STEPS) - ring_angle(step, STEPS);
                angles.push(ring_angle(step, STEPS) + next * (wanted - passed) / length);
            }
            passed += length;
        }
        // Rounding may have left one at the very end of the ring.
        while angles.len() < count {
            angles.push(ring_angle(angles.len(), count));
        }
        angles
    }

    /// The angle half way between a place on the ring and the one before it. Places are counted on
    /// beyond the last member, once around.
    pub fn angle_before(&self, index: usize) -> f64 {
        let count = self.members.len();
        let angle = |i: usize| self.members[i % count].angle + TAU * (i / count) as f64;
        (angle(index + count - 1) + angle(index + count)) / 2.0 - TAU
    }

    /// The point at an angle of the ring, `scale` times as far out as the members.
    pub fn on_ring(&self, angle: f64, scale: f64) -> Point {
        let at = Point::at_angle(angle);
        let (x, y) = self.axes;
        self.centre.moved(x * scale * at.x, y * scale * at.y)
    }

    /// Whether nothing that belongs to a member overlaps another one or leaves the stage.
    pub(super) fn fits_cleanly(&self) -> bool {
        let areas: Vec<Vec<Rect>> = self.members.iter().map(|m| self.covered_areas(m)).collect();
        let stage = self.bounds();
        let inside = areas.iter().flatten().all(|area| stage.contains(area));
        let apart = areas.iter().enumerate().all(|(i, mine)| {
            areas[i + 1..]
                .iter()
                .flatten()
                .all(|other| mine.iter().all(|area| area.overlap(other) == 0.0))
        });
        inside && apart
    }

    /// The stage as a whole.
    pub(super) fn bounds(&self) -> Rect {
        Rect {
            left: 0.0,
            top: 0.0,
            right: self.width,
            bottom: self.height,
        }
    }

    /// What the controls cover.
    pub(super) fn control_areas(&self) -> [Rect; 2] {
        let stage = self.bounds();
        let bottom = CONTROLS_SIZE.1;
        let (left, right) = (self.width - self.controls, self.controls);
        let [start, end] = [Rect { right, ..stage }, Rect { left, ..stage }];
        [Rect { bottom, ..start }, Rect { bottom, ..end }]
    }

    /// The height of a member's label.
    fn label_height(&self) -> f64 {
        if self.controls < CONTROLS_SIZE.0 {
            LESSON_LABEL_HEIGHT
        } else {
            LABEL_HEIGHT
        }
    }

    /// Where a message that goes from one point towards another comes out from behind the names.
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
            let at = from.towards(to, distance / length);
            if !names.iter().any(|name| name.has_point(at)) {
                return at;
            }
            distance += STEP;
        }
        from
    }

    /// What a member covers: its circle with arc and crown, and its label.
    pub(super) fn covered_areas(&self, member: &MemberPlace) -> Vec<Rect> {
        let (at, radius, scale) = (member.at, self.radius, self.scale());
        let size = 2.0 * (self.timer_radius() + 3.0 * scale);
        let circle = Rect::around(at.moved(0.0, -4.0 * scale), size, size + 8.0 * scale);
        let beside = radius + 14.0 + SIDE_LABEL_WIDTH / 2.0;
        let below = |height: f64| radius + 12.0 + height / 2.0;
        let side = (SIDE_LABEL_WIDTH, LABEL_HEIGHT);
        let high = self.label_height();
        let (x, y, (width, height)) = match member.label {
            LabelPlace::Below => (0.0, below(high), (LABEL_WIDTH * 0.8, high)),
            LabelPlace::Name => (0.0, below(NAME_SIZE.1), NAME_SIZE),
            LabelPlace::Left => (-beside, 0.0, side),
            LabelPlace::Right => (beside, 0.0, side),
            LabelPlace::Hidden => return vec![circle],
        };
        vec![circle, Rect::around(at.moved(x, y), width, height)]
    }
}

/// Where an arrangement puts the labels.
#[derive(Clone, Copy)]
enum LabelMode {
    Below,
    Beside,
    NameOnly,
    None,
}

impl LabelMode {
    fn placement(self, angle: f64) -> LabelPlace {
        match self {
            LabelMode::Below => LabelPlace::Below,
            LabelMode::NameOnly => LabelPlace::Name,
            LabelMode::None => LabelPlace::Hidden,
            LabelMode::Beside => match Point::at_angle(angle).x {
                x if x.abs() < 0.2 => LabelPlace::Below,
                x if x < 0.0 => LabelPlace::Left,
                _ => LabelPlace::Right,
            },
        }
    }
}
