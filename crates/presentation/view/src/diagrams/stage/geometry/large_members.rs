//! Places the members on the stage (cluster diagram), as circles that are large enough to show a key's value.
//! Also sizes the quorum meter, a box that counts votes or acknowledgements.

use super::layout::{LabelPlace, MemberPlace, StageLayout};
use super::{Point, Rect, ring_angle};
use crate::diagrams::stage::side_letters::letter_areas;
use quorum_raft::NodeId;

/// The largest radius of a member's circle, in pixels.
const MAX_MEMBER_RADIUS: f64 = 50.0;
/// The same for one or two members.
const MAX_RADIUS_WITHOUT_RING: f64 = 66.0;
const MIN_MEMBER_RADIUS: f64 = 12.0;
/// The radii to try, in pixels, when members are too small for names and show only their numbers.
const UNLABELLED_MEMBER_RADII: [f64; 6] = [18.0, 16.0, 14.0, 12.0, 10.0, 8.0];
/// The maximum number of members for the cluster diagram's detailed layout. Larger clusters are spaced by arc length
/// instead of by angle, and their vote and acknowledgement counters omit the member numbers.
const SMALL_CLUSTER_MAX: usize = 9;
/// The smallest radius at which a member's role is shown below its name, in pixels.
const MIN_RADIUS_FOR_ROLE_LABEL: f64 = 30.0;
/// The smallest radius at which a small stage shows the roles, in pixels.
const MIN_RADIUS_ON_SMALL_STAGE: f64 = 18.0;
/// The height of the stage (cluster diagram) below which the quorum meter (vote counter) shrinks, as on a phone.
const COMPACT_METER_THRESHOLD_PX: f64 = 200.0;
/// The largest width-to-height ratio of the ring of members.
const MAX_ASPECT: f64 = 2.8;
/// The distances to try, in pixels, when moving the ring down. The last two are for the playground's full-size cards.
const TOP_MARGINS: [f64; 7] = [0.0, 15.0, 30.0, 50.0, 75.0, 105.0, 140.0];
/// The width of a character in the monospaced font, relative to the font size.
const CHAR_WIDTH_EM: f64 = 0.6;
/// The smallest font for a value that is condensed so that it needn't be shortened, in pixels.
const MIN_CONDENSED_FONT_PX: f64 = 9.0;

/// Returns whether a stage (cluster diagram) is large enough to draw the playground page's clients at full size.
pub(crate) fn fits_full_client_cards((width, height): (f64, f64)) -> bool {
    width >= 640.0 && height >= 400.0
}

/// Returns whether a stage (cluster diagram) is large enough for secondary text, such as the members' roles.
fn stage_fits_details(size: (f64, f64)) -> bool {
    fits_full_client_cards(size) || size.0 >= 450.0 && size.1 >= 450.0
}

/// Returns the width of a label with a role and a term, in pixels. A small stage has a smaller font.
fn role_label_width(size: (f64, f64)) -> f64 {
    if stage_fits_details(size) {
        124.0
    } else {
        104.0
    }
}

/// The pixel dimensions of a member drawn as a large circle around a key's value. Positions are relative to the centre.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MemberMetrics {
    radius: f64,
    /// The scale factor for the leader's crown and the election timer.
    pub decoration_scale: f64,
    pub name_font_size: f64,
    pub name_baseline: f64,
    pub role_baseline: f64,
    /// The font size of message labels, and of the badge that shows a member's unapplied write.
    pub badge_font_size: f64,
}

impl MemberMetrics {
    pub fn new(radius: f64) -> MemberMetrics {
        let zoom = radius / MAX_MEMBER_RADIUS;
        let name_font = (16.0 * zoom).max(if radius < 22.0 { 11.0 } else { 13.0 });
        let name_baseline = radius + (radius * 0.3).min(7.0) + 3.0 + name_font;
        MemberMetrics {
            radius,
            decoration_scale: (1.4 * zoom).max((radius / 28.0).min(1.0)),
            name_font_size: name_font,
            name_baseline,
            role_baseline: name_baseline + 16.0,
            badge_font_size: (15.0 * zoom).max(11.0),
        }
    }

    /// Returns the number of monospace columns that fit into the member's circle at the smallest font size.
    pub fn max_value_chars(&self) -> usize {
        ((self.radius * 1.7 / (self.min_value_font_size() * CHAR_WIDTH_EM)) as usize).max(3)
    }

    /// Returns the font size at which a value that is `columns` wide fits into the member's circle.
    pub fn value_font_size(&self, columns: usize) -> f64 {
        let fitting = self.radius * 1.7 / (columns.max(1) as f64 * CHAR_WIDTH_EM);
        fitting
            .min(self.radius * 0.56)
            .max(self.min_value_font_size())
    }

    /// Like [`Self::value_font_size`], but goes below the usual minimum if the value would leave the circle.
    pub fn condensed_font_size(&self, columns: usize) -> f64 {
        let fitting = self.radius * 1.9 / (columns.max(1) as f64 * CHAR_WIDTH_EM);
        self.value_font_size(columns).min(fitting)
    }

    /// Returns the number of columns for the members' values, of which the longest has `widest`. That is all of them if
    /// a condensed font is still legible.
    pub fn value_columns(&self, widest: usize) -> usize {
        if self.condensed_font_size(widest) >= MIN_CONDENSED_FONT_PX {
            widest
        } else {
            self.max_value_chars()
        }
    }

    fn min_value_font_size(&self) -> f64 {
        (self.radius * 0.28).max(11.0)
    }

    /// Returns the width and height of a badge with `columns` characters, such as the label of a message.
    pub fn text_badge_size(&self, columns: usize) -> (f64, f64) {
        let height = self.badge_font_size * 1.7;
        let width = (columns as f64 * CHAR_WIDTH_EM + 1.0) * self.badge_font_size;
        (width.max(height), height)
    }

    /// Returns the centre of the badge that shows the member's unapplied write. `width` is the badge's width, and
    /// `space` is the member's distance from the diagram's right edge.
    pub fn unapplied_badge_centre(&self, width: f64, space: f64) -> Point {
        let x = self.radius * 0.55 + width / 2.0;
        Point::new(x.min(space - width / 2.0 - 2.0), -self.radius * 0.8)
    }

    /// Returns the centre and the radius of the member's power button.
    pub fn power_button(&self) -> (Point, f64) {
        let radius = (self.radius * 0.4).clamp(8.0, 12.0);
        let distance = self.radius + radius / 2.0;
        (Point::new(-0.78 * distance, -0.62 * distance), radius)
    }

    /// Returns the distance from the member's centre to the top of the leader's crown.
    fn top_extent(&self) -> f64 {
        self.radius + 17.0 * self.decoration_scale
    }

    fn bottom_extent(&self, label: LabelPlace) -> f64 {
        match label {
            LabelPlace::Below => self.role_baseline + 4.0,
            LabelPlace::Hidden => self.radius + 8.0,
            _ => self.name_baseline + 3.0,
        }
    }
}

/// The pixel dimensions of a quorum meter, a box that counts votes or acknowledgements with one slot per voter.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct QuorumMeterSize {
    pub width: f64,
    pub height: f64,
    /// The diameter of a slot, the circle that stands for one voter.
    pub slot_diameter: f64,
    pub gap: f64,
    /// Whether there is space for a heading at the top of the meter.
    pub has_heading: bool,
}

impl StageLayout {
    /// Places members on a ring with circles as large as possible, clear of the `reserved` areas.
    pub(crate) fn with_large_members(
        ids: &[NodeId],
        size: (f64, f64),
        reserved: &[Rect],
    ) -> StageLayout {
        // Few members would look lost at the size that suits a ring.
        let (across, down, limit) = match ids.len() {
            ..=1 => (5.0, 4.2, MAX_RADIUS_WITHOUT_RING),
            2 => (7.0, 5.0, MAX_RADIUS_WITHOUT_RING),
            3 => (10.0, 10.0, MAX_MEMBER_RADIUS),
            _ => (12.6, 12.6, MAX_MEMBER_RADIUS),
        };
        let largest = (size.0 / across).min(size.1 / down);
        let largest = largest.clamp(22.0, limit).floor();
        // On a small stage, prefer a wide ring, since a partition's quorum meters need the full width.
        let aspects = if fits_full_client_cards(size) && ids.len() <= SMALL_CLUSTER_MAX {
            [1.25, 1.1, 1.5, 0.95, 1.9]
        } else {
            [1.6, 1.9, 1.25, 1.1, 0.95]
        };
        let named = (0..).map(|step| largest - 2.0 * f64::from(step));
        let named = named.take_while(|radius| *radius > MIN_MEMBER_RADIUS);
        let named = named.map(|radius| {
            if radius >= MIN_RADIUS_FOR_ROLE_LABEL && stage_fits_details(size) {
                (radius, LabelPlace::Below)
            } else {
                (radius, LabelPlace::NameOnly)
            }
        });
        let unnamed = UNLABELLED_MEMBER_RADII.map(|radius| (radius, LabelPlace::Hidden));
        // To clear the reserved corners, try other aspect ratios first, and then move the ring down.
        let has_tall_cards = !reserved.is_empty() && fits_full_client_cards(size);
        let margins = match reserved {
            [] => &TOP_MARGINS[..1],
            _ if has_tall_cards => &TOP_MARGINS,
            _ => &TOP_MARGINS[..5],
        };
        for member in named.chain(unnamed) {
            for margin in margins {
                for aspect in aspects.into_iter().chain([MAX_ASPECT]) {
                    // A ring that is squeezed between the cards has no room for the meter in its centre.
                    if has_tall_cards && aspect < 1.0 {
                        continue;
                    }
                    let layout = fit_ring(ids, size, member, *margin, aspect);
                    if layout.members_avoid(reserved) {
                        return layout;
                    }
                }
            }
        }
        let [.., smallest] = unnamed;
        fit_ring(ids, size, smallest, 0.0, MAX_ASPECT)
    }

    /// Returns the largest ring that shows each member's role and term and has room for the quorum meter, if any fits.
    /// `largest` is the radius without roles.
    pub(in crate::diagrams::stage) fn small_ring_with_roles(
        ids: &[NodeId],
        size: (f64, f64),
        reserved: &[Rect],
        largest: f64,
    ) -> Option<StageLayout> {
        let radii =
            (0..).map(|step| largest.max(MIN_RADIUS_FOR_ROLE_LABEL) - 2.0 * f64::from(step));
        let radii = radii.take_while(|it| *it >= MIN_RADIUS_ON_SMALL_STAGE);
        let rings = radii.flat_map(|radius| {
            let member = (radius, LabelPlace::Below);
            [1.6, 1.9, MAX_ASPECT, 1.25].map(|aspect| fit_ring(ids, size, member, 0.0, aspect))
        });
        let mut rings = rings.filter(|it| it.members_avoid(reserved));
        let largest = rings.next()?;
        if largest.has_room_for_meter() {
            return Some(largest);
        }
        rings
            .find(StageLayout::has_room_for_meter)
            .or(Some(largest))
    }

    /// Returns whether a quorum meter fits at the ring's centre or a little below it.
    fn has_room_for_meter(&self) -> bool {
        let (meter, taken) = (self.quorum_meter_size(1), self.large_member_areas());
        [0.0, 15.0, 30.0, 45.0].into_iter().any(|drop| {
            let area = Rect::around(self.centre.moved(0.0, drop), meter.width, meter.height);
            taken.iter().all(|it| it.overlap(&area) == 0.0)
        })
    }

    /// Returns whether the stage is large enough for full-size role labels and meters.
    pub fn fits_details(&self) -> bool {
        stage_fits_details((self.width, self.height))
    }

    pub fn member_metrics(&self) -> MemberMetrics {
        MemberMetrics::new(self.radius)
    }

    /// Returns the size of a quorum meter (vote or acknowledgement counter) with `rows` rows of one slot per voter.
    pub(crate) fn quorum_meter_size(&self, rows: usize) -> QuorumMeterSize {
        self.meter_size_with_heading(rows, self.fits_details())
    }

    pub(in crate::diagrams::stage) fn meter_size_with_heading(
        &self,
        rows: usize,
        has_heading: bool,
    ) -> QuorumMeterSize {
        let is_low = self.height < COMPACT_METER_THRESHOLD_PX;
        let (slot, gap) = match (has_heading, self.members.len()) {
            (true, count) if count > SMALL_CLUSTER_MAX => (8.0, 2.0),
            (false, count) if count > SMALL_CLUSTER_MAX => (5.0, 1.0),
            (true, ..=5) if self.radius >= 44.0 => (26.0, 5.0),
            (true, ..=7) => (22.0, 4.0),
            (true, _) => (19.0, 3.0),
            (false, ..=6) if !is_low => (16.0, 3.0),
            (false, _) => (14.0, 2.0),
        };
        let row = self.members.len() as f64 * (slot + gap) + gap;
        let (padding, min_width, text) = if has_heading {
            (24.0, 186.0, 58.0)
        } else if is_low {
            (10.0, 108.0, 20.0)
        } else {
            (10.0, 120.0, 26.0)
        };
        QuorumMeterSize {
            width: (row + padding).max(min_width),
            height: rows as f64 * (slot + 6.0) + text,
            slot_diameter: slot,
            gap,
            has_heading,
        }
    }

    /// Returns whether the members' circles have space for the name of an etcd key above its value. If not, they show
    /// the Raft term there.
    pub fn fits_key_name(&self) -> bool {
        self.members.iter().all(|it| it.label == LabelPlace::Below)
    }

    /// Returns whether the members' circles have space for a key's value. If names are hidden, a circle must be large
    /// enough to hold the member's number too.
    pub fn fits_values(&self) -> bool {
        self.radius >= 16.0 || self.members.iter().all(|it| it.label != LabelPlace::Hidden)
    }

    /// Returns whether there is space for the chips (badges) that show unapplied writes next to the members.
    pub fn fits_unapplied_badges(&self) -> bool {
        self.members.len() <= SMALL_CLUSTER_MAX && self.fits_values()
    }

    /// Returns the areas of all members' circles, labels and leader crowns. Badges for unapplied writes are excluded.
    pub fn large_member_areas(&self) -> Vec<Rect> {
        let areas = |member| {
            let [circle, label, crown, _chip] = self.member_part_areas(member);
            [circle, label, crown]
        };
        self.members.iter().flat_map(areas).collect()
    }

    /// Returns the areas of a member's circle, label, leader crown and badge for an unapplied write, in that order.
    pub(crate) fn member_part_areas(&self, member: &MemberPlace) -> [Rect; 4] {
        let (sizes, at, reach) = (
            self.member_metrics(),
            member.position,
            self.timer_radius() + 2.0,
        );
        let strip = |width: f64, top: f64, bottom: f64| {
            Rect::around(at.moved(0.0, (top + bottom) / 2.0), width, bottom - top)
        };
        let label_width = match member.label {
            LabelPlace::Below => role_label_width((self.width, self.height)),
            LabelPlace::Hidden => 0.0,
            _ => sizes.name_font_size * 3.4,
        };
        let (width, height) = if self.fits_unapplied_badges() {
            sizes.text_badge_size(4)
        } else {
            (0.0, 0.0)
        };
        let chip = sizes.unapplied_badge_centre(width, self.width - at.x);
        let crown_width = 24.0 * sizes.decoration_scale;
        [
            Rect::around(at, 2.0 * reach, 2.0 * reach),
            strip(label_width, reach, sizes.bottom_extent(member.label)),
            strip(crown_width, -sizes.top_extent(), -self.radius),
            Rect::around(at.moved(chip.x, chip.y), width, height),
        ]
    }

    /// Returns the areas of the lines with the members' roles, if each is `width` pixels wide and lies inside the stage.
    pub(crate) fn role_line_areas(&self, width: f64) -> impl Iterator<Item = Rect> {
        let sizes = self.member_metrics();
        let members = self.members.iter();
        let with_role = members.filter(|it| it.label == LabelPlace::Below);
        with_role.map(move |member| {
            let left = (member.position.x - width / 2.0)
                .min(self.width - width)
                .max(0.0);
            Rect {
                left,
                top: member.position.y + sizes.name_baseline,
                right: left + width,
                bottom: member.position.y + sizes.bottom_extent(member.label),
            }
        })
    }

    /// Returns the first point on the way from `from` to `to` at which a message of size `card` covers no member's
    /// label, or `from` if there is no such point in the first third of the way.
    pub fn first_point_past_labels(&self, from: Point, to: Point, card: (f64, f64)) -> Point {
        const STEPS: u32 = 12;
        // In a larger ring, messages pass so many labels that the search isn't worth its cost.
        if self.members.len() > SMALL_CLUSTER_MAX {
            return from;
        }
        let label_area = |member| self.member_part_areas(member)[1];
        let labels: Vec<Rect> = self.members.iter().map(label_area).collect();
        let is_free = |at: &Point| {
            let area = Rect::around(*at, card.0, card.1);
            labels.iter().all(|label| label.overlap(&area) == 0.0)
        };
        let mut points =
            (0..=STEPS).map(|step| from.lerp(to, f64::from(step) / f64::from(3 * STEPS)));
        points.find(is_free).unwrap_or(from)
    }

    pub(in crate::diagrams::stage) fn power_button_area(&self, member: &MemberPlace) -> Rect {
        let (offset, radius) = self.member_metrics().power_button();
        Rect::around(
            member.position.moved(offset.x, offset.y),
            2.0 * radius,
            2.0 * radius,
        )
    }

    fn members_avoid(&self, reserved: &[Rect]) -> bool {
        // The client cards would hide the letter of a member's side.
        let is_hidden = |letter: Rect| reserved.iter().any(|it| it.overlap(&letter) > 0.0);
        if letter_areas(self).any(is_hidden) {
            return false;
        }
        let mut taken = reserved.to_vec();
        self.members.iter().all(|member| {
            let [circle, label, crown, chip] = self.member_part_areas(member);
            let areas = [circle, label, crown, chip, self.power_button_area(member)];
            let is_free = |area: &Rect| taken.iter().all(|other| area.overlap(other) == 0.0);
            let is_clear = areas.iter().all(is_free) && label.bottom <= self.height;
            taken.extend(areas);
            is_clear
        })
    }
}

/// Fits a ring of members into the diagram, below a top `margin`. `aspect` is the ring's maximum width-to-height ratio.
fn fit_ring(
    ids: &[NodeId],
    size: (f64, f64),
    (radius, label): (f64, LabelPlace),
    margin: f64,
    aspect: f64,
) -> StageLayout {
    let ((width, height), sizes) = (size, MemberMetrics::new(radius));
    let side = match label {
        LabelPlace::Below => (role_label_width(size) / 2.0 + 8.0).max(radius + 16.0),
        _ => radius + 14.0,
    };
    let angles = || (0..ids.len()).map(|index| ring_angle(index, ids.len()));
    let extent = |coord: fn(Point) -> f64| {
        angles()
            .map(Point::on_unit_circle)
            .map(coord)
            .fold(0.0, f64::max)
    };
    let top = sizes.top_extent() + 8.0 + margin;
    let bottom = sizes.bottom_extent(label) + 4.0;
    let (free_x, free_y) = (width / 2.0 - side, (height - top - bottom).max(0.0));
    let mut centre = Point::new(width / 2.0, top + free_y / 2.0);
    let axes = match ids.len() {
        0..=1 => (0.0, 0.0),
        // Two members are placed in a row above the quorum meter.
        2 => (free_x.min(free_y * 0.5 * aspect), free_y / 2.0),
        _ => {
            let span = 1.0 + extent(|at| at.y);
            let max_x = free_x / extent(|at| at.x.abs());
            // Only a narrow ring gains from being stretched.
            let y = (free_y / span).min((max_x * 1.5).min(220.0).max(max_x * 1.1));
            centre.y += y * (1.0 - span / 2.0);
            (max_x.min(y * aspect), y)
        }
    };
    let mut layout = StageLayout {
        width,
        height,
        centre,
        axes,
        radius,
        members: Vec::new(),
    };
    let angles = match ids.len() {
        ..=SMALL_CLUSTER_MAX => angles().collect(),
        count => layout.equidistant_angles(count),
    };
    let place = |(id, angle): (&NodeId, f64)| MemberPlace {
        id: *id,
        position: layout.on_ring(angle, 1.0),
        angle,
        label,
    };
    layout.members = ids.iter().zip(angles).map(place).collect();
    layout
}
