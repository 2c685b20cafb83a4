//! The ring of small members behind [`StageLayout::new`].

use crate::diagrams::stage::geometry::{
    LabelPlace, MemberPlace, Point, Rect, StageLayout, ring_angle,
};
use quorum_raft::NodeId;

/// The width of a member's label in pixels, enough for the status note of a stale leader.
const LABEL_WIDTH: f64 = 112.0;
/// The height of a member's two-line label, in pixels.
pub(crate) const LABEL_HEIGHT: f64 = 32.0;
/// The height of a member's label in lessons, where the font is larger and names can have a highlight outline.
const LESSON_LABEL_HEIGHT: f64 = 42.0;
/// The space reserved around a member for a highlight outline, which appears when a lesson mentions the member.
const HIGHLIGHT_MARGIN_PX: f64 = 10.0;
/// The width and height of a label that has only the member's name, in pixels.
const NAME_ONLY_LABEL_SIZE: (f64, f64) = (46.0, 17.0);
/// The width of a label to the left or right of a member, in pixels.
const SIDE_LABEL_WIDTH: f64 = 96.0;
/// The radius of a member's circle when no larger one fits, in pixels.
const MIN_MEMBER_RADIUS: f64 = 8.0;
/// The size of the controls in each upper corner of the stage. Members and client cards avoid them.
pub(crate) const CORNER_CONTROLS_SIZE: (f64, f64) = (240.0, 50.0);

impl StageLayout {
    /// Places `ids` clockwise on the largest ring that fits, starting at the top (or at the left for two members). To
    /// avoid overlaps, labels move aside, circles shrink, and finally labels are hidden.
    #[deprecated = "use `with_large_members`"]
    pub fn new(ids: &[NodeId], width: f64, height: f64) -> StageLayout {
        StageLayout::best_fit((CORNER_CONTROLS_SIZE.0, 0.0), ids, (width, height))
    }

    /// Returns the largest layout without overlaps. Member centres stay `min_margin` from the left and right edges.
    pub(crate) fn best_fit(
        (controls, min_margin): (f64, f64),
        ids: &[NodeId],
        size: (f64, f64),
    ) -> StageLayout {
        let arrange = |(radius, labels): (f64, MemberLabelMode)| {
            let arranged = |below| {
                StageLayout::with_member_radius(
                    (controls, min_margin, below),
                    ids,
                    size,
                    radius,
                    labels,
                )
            };
            let layout = arranged(false);
            if layout.controls_cover_member() {
                arranged(true)
            } else {
                layout
            }
        };
        let places = [
            MemberLabelMode::Below,
            MemberLabelMode::Beside,
            MemberLabelMode::NameOnly,
        ];
        let named = [34.0, 30.0, 27.0, 24.0, 21.0, 18.0].into_iter();
        let named = named.flat_map(|radius| places.map(|labels| (radius, labels)));
        let bare = [18.0, 16.0, 14.0, 12.0, 10.0].map(|radius| (radius, MemberLabelMode::None));
        let mut all = named.chain(bare).map(arrange);
        let legible = all.find(StageLayout::fits_cleanly);
        legible.unwrap_or_else(|| arrange((MIN_MEMBER_RADIUS, MemberLabelMode::None)))
    }

    /// Returns whether the corner controls cover any member.
    fn controls_cover_member(&self) -> bool {
        let (reach, middle) = (self.timer_radius(), self.width / 2.0);
        self.members.iter().any(|member| {
            let aside = (member.at.x - middle).abs() + reach;
            aside > middle - self.controls && member.at.y - reach < CORNER_CONTROLS_SIZE.1
        })
    }

    /// Lays out the members with a fixed radius and label mode. If `below_controls` is set, all members are placed
    /// lower than the controls in the diagram's upper corners.
    fn with_member_radius(
        (controls, min_margin, below_controls): (f64, f64, bool),
        ids: &[NodeId],
        (width, height): (f64, f64),
        radius: f64,
        labels: MemberLabelMode,
    ) -> Self {
        let angles: Vec<f64> = (0..ids.len()).map(|i| ring_angle(i, ids.len())).collect();
        let place = |angle: &f64| labels.placement(*angle);
        let places: Vec<LabelPlace> = angles.iter().map(place).collect();
        let beside = places.contains(&LabelPlace::Right);
        let below = places.contains(&LabelPlace::Below);
        let named = places.contains(&LabelPlace::Name);
        let (label_height, outline) = if controls < CORNER_CONTROLS_SIZE.0 {
            // On a low stage, such as next to a table on a phone, member size matters more than the outline.
            let margin = if height < 240.0 {
                0.0
            } else {
                HIGHLIGHT_MARGIN_PX
            };
            (LESSON_LABEL_HEIGHT, margin)
        } else {
            (LABEL_HEIGHT, 0.0)
        };
        let side = match (beside, below) {
            (true, _) => radius + 16.0 + SIDE_LABEL_WIDTH,
            (false, true) => (LABEL_WIDTH / 2.0).max(radius + 12.0 + outline),
            (false, false) => radius + 12.0 + outline,
        } + 4.0
            + (width * 0.16 - 60.0).clamp(0.0, 110.0);
        let lowest_is_below = angles.iter().zip(&places).any(|(angle, place)| {
            *place == LabelPlace::Below && Point::on_unit_circle(*angle).y > 0.2
        });
        let free = if below_controls {
            CORNER_CONTROLS_SIZE.1 + 14.0
        } else {
            20.0
        };
        let above = radius + outline + free;
        let under = match (lowest_is_below, named) {
            (true, _) => radius + 16.0 + label_height,
            (false, true) => radius + 16.0 + NAME_ONLY_LABEL_SIZE.1,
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
        let member = |(id, (&angle, label)): (&NodeId, (&f64, LabelPlace))| MemberPlace {
            id: *id,
            at: layout.on_ring(angle, 1.0),
            angle,
            label,
        };
        let slots = angles.iter().zip(places);
        layout.members = ids.iter().zip(slots).map(member).collect();
        layout
    }

    /// Sets the ring's centre and semi-axes so that the members just fit inside the margins.
    fn fit_to_margins(&mut self, angles: &[f64], side: f64, above: f64, under: f64) {
        let (mut top, mut bottom, mut extent) = (0.0f64, 0.0f64, 0.0f64);
        for angle in angles {
            let at = Point::on_unit_circle(*angle);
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

    /// Returns whether all members and their labels lie within the stage without overlapping each other.
    pub(crate) fn fits_cleanly(&self) -> bool {
        let areas: Vec<Vec<Rect>> = self
            .members
            .iter()
            .map(|m| self.rects_of_member(m))
            .collect();
        let stage = self.stage_rect();
        let inside = areas.iter().flatten().all(|area| stage.contains_rect(area));
        let apart = areas.iter().enumerate().all(|(i, own)| {
            let mut others = areas[i + 1..].iter().flatten();
            others.all(|other| own.iter().all(|area| area.overlap(other) == 0.0))
        });
        inside && apart
    }

    pub(crate) fn label_height(&self) -> f64 {
        if self.controls < CORNER_CONTROLS_SIZE.0 {
            LESSON_LABEL_HEIGHT
        } else {
            LABEL_HEIGHT
        }
    }

    /// Returns the areas that a member covers: its circle with election timer and crown, and its label.
    pub(crate) fn rects_of_member(&self, member: &MemberPlace) -> Vec<Rect> {
        let (at, radius, scale) = (member.at, self.radius, self.decoration_scale());
        let size = 2.0 * (self.timer_radius() + 3.0 * scale);
        let circle = Rect::around(at.moved(0.0, -4.0 * scale), size, size + 8.0 * scale);
        let beside = radius + 14.0 + SIDE_LABEL_WIDTH / 2.0;
        let below = |height: f64| radius + 12.0 + height / 2.0;
        let side = (SIDE_LABEL_WIDTH, LABEL_HEIGHT);
        let high = self.label_height();
        let (x, y, (width, height)) = match member.label {
            LabelPlace::Below => (0.0, below(high), (LABEL_WIDTH * 0.8, high)),
            LabelPlace::Name => (0.0, below(NAME_ONLY_LABEL_SIZE.1), NAME_ONLY_LABEL_SIZE),
            LabelPlace::Left => (-beside, 0.0, side),
            LabelPlace::Right => (beside, 0.0, side),
            LabelPlace::Hidden => return vec![circle],
        };
        vec![circle, Rect::around(at.moved(x, y), width, height)]
    }
}

/// The strategy for placing the labels of all members.
#[derive(Clone, Copy)]
enum MemberLabelMode {
    Below,
    Beside,
    NameOnly,
    None,
}

impl MemberLabelMode {
    fn placement(self, angle: f64) -> LabelPlace {
        match self {
            MemberLabelMode::Below => LabelPlace::Below,
            MemberLabelMode::NameOnly => LabelPlace::Name,
            MemberLabelMode::None => LabelPlace::Hidden,
            MemberLabelMode::Beside => match Point::on_unit_circle(angle).x {
                x if x.abs() < 0.2 => LabelPlace::Below,
                x if x < 0.0 => LabelPlace::Left,
                _ => LabelPlace::Right,
            },
        }
    }
}
