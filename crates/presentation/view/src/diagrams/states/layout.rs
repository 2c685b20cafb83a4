//! The places of the boxes, the arrows and their labels: in a row, or stacked if that can be drawn larger.

use super::chip_size::{FULL_NAME_FONT_SIZE, MinNameFontSize};
use super::{Transition, Viewport, bars, role_view};
use crate::diagrams::figure::Align::{self, End, Middle, Start};
use crate::diagrams::stage::geometry::{Point, Rect};
use crate::model::frame::RoleView;
use quorum_raft::Role::{self, Candidate, Follower, Leader, PreCandidate};
use std::ops::RangeInclusive;

const MARGIN: f64 = 10.0;
/// The size above which the whole drawing is scaled up, as for a projector.
const UNSCALED_SIZE: (f64, f64) = (820.0, 440.0);
/// The scale below which a view on screen scrolls instead.
const MIN_SCALE: f64 = 0.8;
/// The scales that a slide tries, in percent. Below them, full-size names would leave the other labels too small.
const SLIDE_SCALES: RangeInclusive<u8> = 65..=100;
const CRASHED_BOX_HEIGHT: f64 = 26.0;
/// The height of a loop above its box.
const LOOP_HEIGHT: f64 = 22.0;
/// The height of an arrow that runs past several boxes, with its label.
const LANE_HEIGHT: f64 = 24.0;
const STACKED_MIN_WIDTH: f64 = 350.0;
const STACKED_GAP: f64 = 26.0;

const SKIPS_PRE_VOTE: Transition = Transition::new(Follower, Candidate);

pub(super) struct BoxPlace {
    pub role: RoleView,
    pub rect: Rect,
    pub title: Rect,
    pub title_size: f64,
    pub title_align: Align,
    /// The area for the chips.
    pub content: Rect,
}

pub(super) struct Route {
    pub transition: Transition,
    pub points: Vec<Point>,
    pub label: Rect,
    pub label_align: (Align, Align),
}

pub(super) struct Layout {
    pub size: (f64, f64),
    pub scale: f64,
    /// The font size of the arrows' labels.
    pub font_size: f64,
    pub min_name_font_size: MinNameFontSize,
    /// The boxes in the order of an election, and then the tray.
    pub boxes: Vec<BoxPlace>,
    pub routes: Vec<Route>,
    /// Two arrows that join, and have one label.
    pub shared_label: Option<[Transition; 2]>,
    pub terms: Rect,
}

/// The contents that the layout needs room for.
#[derive(Clone, Copy)]
struct LayoutRequirements<'a> {
    transitions: &'a [Transition],
    roles: &'static [Role],
    members: usize,
    min_name_font_size: MinNameFontSize,
}

impl Layout {
    pub(crate) fn new(transitions: &[Transition], members: usize, viewport: Viewport) -> Layout {
        let has_pre_vote = transitions.iter().any(|it| it.to == PreCandidate);
        let roles: &[Role] = if has_pre_vote {
            &[Follower, PreCandidate, Candidate, Leader]
        } else {
            &[Follower, Candidate, Leader]
        };
        let requirements = LayoutRequirements {
            transitions,
            roles,
            members,
            min_name_font_size: MinNameFontSize::default(),
        };
        let (width, height) = (viewport.size.0.max(1.0), viewport.size.1.max(1.0));
        let scale_to = |size: (f64, f64)| (width / size.0).min(height / size.1);
        if viewport.is_slide
            && let Some(layout) = requirements.on_slide(width, height)
        {
            return layout;
        }
        let (row, stack) = (requirements.row_size(), requirements.stack_size());
        let is_stacked =
            scale_to(stack).min(1.0) > scale_to(row) || viewport.can_scroll && width < row.0 * 0.7;
        let min_size = if is_stacked { stack } else { row };
        let smallest = if viewport.can_scroll {
            MIN_SCALE.min(width / min_size.0)
        } else {
            0.0
        };
        let scale = scale_to(min_size)
            .min(scale_to(UNSCALED_SIZE).max(1.0))
            .max(smallest);
        let (width, spare_height) = (width / scale, (height / scale - min_size.1).max(0.0));
        let mut layout = if is_stacked {
            requirements.stacked(width, spare_height)
        } else {
            requirements.in_row(width, spare_height)
        };
        layout.scale = scale;
        layout
    }

    /// Returns the layout with the timeline of terms below the tray, which is the last of `boxes`.
    fn above_terms(width: f64, gap: f64, boxes: Vec<BoxPlace>, routes: Vec<Route>) -> Layout {
        let top = boxes.last().map_or(0.0, |it| it.rect.bottom) + gap;
        let terms = Rect::sized(MARGIN, top, width - 2.0 * MARGIN, bars::HEIGHT);
        Layout {
            size: (width, terms.bottom + 2.0),
            scale: 1.0,
            font_size: 11.0,
            min_name_font_size: MinNameFontSize::default(),
            boxes,
            routes,
            shared_label: None,
            terms,
        }
    }
}

impl LayoutRequirements<'_> {
    fn has_pre_vote(&self) -> bool {
        self.roles.len() == 4
    }

    /// Returns the height of the lane above the boxes, which only an election without a pre-vote needs.
    fn top_lane_height(&self) -> f64 {
        if self.has_pre_vote() && self.transitions.contains(&SKIPS_PRE_VOTE) {
            LANE_HEIGHT
        } else {
            0.0
        }
    }

    fn index_of(&self, role: Role) -> usize {
        self.roles.iter().position(|it| *it == role).unwrap_or(0)
    }

    fn routes(&self, route: impl Fn(Transition) -> RouteParts) -> Vec<Route> {
        let routes = self.transitions.iter().map(|transition| {
            let (points, label, label_align) = route(*transition);
            let points = points.into_iter().map(|(x, y)| Point::new(x, y)).collect();
            Route {
                transition: *transition,
                points,
                label,
                label_align,
            }
        });
        routes.collect()
    }
}

/// The points of an arrow, the area of its label, and the label's alignment.
type RouteParts = (Vec<(f64, f64)>, Rect, (Align, Align));

// The boxes in a row.

impl LayoutRequirements<'_> {
    /// Returns the number of lanes below the boxes, for the arrows back to the followers.
    fn bottom_lane_count(&self) -> f64 {
        f64::from(
            1 + u8::from(self.has_pre_vote())
                + u8::from(self.transitions.contains(&Transition::CHECK_QUORUM)),
        )
    }

    fn row_box_height(&self) -> f64 {
        let columns = if self.members > 12 { 3 } else { 2 };
        (34.0 + 20.0 * self.members.div_ceil(columns) as f64)
            .max(32.0 + self.min_name_font_size.column_height(self.members))
            .max(if self.has_pre_vote() { 120.0 } else { 132.0 })
    }

    fn row_crashed_box_height(&self) -> f64 {
        CRASHED_BOX_HEIGHT.max(6.0 + self.min_name_font_size.column_height(1))
    }

    fn row_size(&self) -> (f64, f64) {
        let box_width = (self.min_name_font_size.chip_size(1).0 / 0.9).max(if self.members > 12 {
            150.0
        } else {
            104.0
        });
        let width = if self.has_pre_vote() {
            4.0 * box_width + 270.0
        } else {
            3.0 * box_width + 260.0
        };
        let arrows = self.top_lane_height()
            + LOOP_HEIGHT
            + 10.0
            + 15.0
            + self.bottom_lane_count() * LANE_HEIGHT;
        (
            width,
            arrows + self.row_box_height() + self.row_crashed_box_height() + bars::HEIGHT + 8.0,
        )
    }

    /// Returns the largest row in which each box has room for all names at their full size.
    fn on_slide(&self, width: f64, height: f64) -> Option<Layout> {
        SLIDE_SCALES.rev().find_map(|percent| {
            let scale = f64::from(percent) / 100.0;
            let requirements = LayoutRequirements {
                min_name_font_size: MinNameFontSize(FULL_NAME_FONT_SIZE / scale),
                ..*self
            };
            let (width, height, min_size) =
                (width / scale, height / scale, requirements.row_size());
            (width >= min_size.0 && height >= min_size.1).then(|| Layout {
                scale,
                // A smaller drawing has wider gaps, in which the labels can keep their size.
                font_size: (12.0 / scale).min(14.0).floor(),
                min_name_font_size: requirements.min_name_font_size,
                ..requirements.in_row(width, height - min_size.1)
            })
        })
    }

    fn in_row(&self, width: f64, spare_height: f64) -> Layout {
        let count = self.roles.len() as f64;
        let free = (width - self.row_size().0).min(400.0);
        let gap = if self.has_pre_vote() { 83.0 } else { 120.0 } + free * 0.4 / (count - 1.0);
        let box_width = (width - 2.0 * MARGIN - gap * (count - 1.0)) / count;
        let preferred_height = 36.0 + 40.0 * self.members.max(3) as f64;
        let grown = spare_height
            .min(preferred_height - self.row_box_height())
            .max(0.0);
        let extra_gap = ((spare_height - grown) / 3.0).min(16.0);
        let (top, height) = (
            self.top_lane_height() + LOOP_HEIGHT + 10.0 + extra_gap,
            self.row_box_height() + grown,
        );
        let mut boxes: Vec<BoxPlace> = self
            .roles
            .iter()
            .zip(0..)
            .map(|(role, index)| {
                let rect = Rect::sized(
                    MARGIN + f64::from(index) * (box_width + gap),
                    top,
                    box_width,
                    height,
                );
                BoxPlace::with_title_above(*role, rect, 28.0, Middle)
            })
            .collect();
        let crashed_box_top =
            top + height + 15.0 + self.bottom_lane_count() * LANE_HEIGHT + extra_gap;
        let crashed_box = Rect::between(
            MARGIN + 124.0,
            crashed_box_top,
            width - MARGIN,
            crashed_box_top + self.row_crashed_box_height(),
        );
        let routes = self.routes(|it| self.route_in_row(it, &boxes, crashed_box));
        boxes.push(BoxPlace::crashed_box(crashed_box));
        Layout {
            font_size: 12.0,
            shared_label: self
                .has_pre_vote()
                .then(|| [PreCandidate, Candidate].map(|it| Transition::new(it, Follower))),
            ..Layout::above_terms(width, 6.0 + extra_gap, boxes, routes)
        }
    }

    fn route_in_row(
        &self,
        transition: Transition,
        boxes: &[BoxPlace],
        crashed_box: Rect,
    ) -> RouteParts {
        let to = boxes[self.index_of(transition.to)].rect;
        let Some(role) = transition.from else {
            let (x, y) = (to.left + 12.0, crashed_box.top + 6.0);
            return (
                vec![(crashed_box.left, y), (x, y), (x, to.bottom)],
                Rect::between(to.left, y + 3.0, crashed_box.left - 2.0, crashed_box.bottom),
                (Start, Start),
            );
        };
        let from = boxes[self.index_of(role)].rect;
        let (forward, back) = (from.top + 57.0, from.top + 72.0);
        match (role, transition.to) {
            (PreCandidate, PreCandidate) | (Candidate, Candidate) => {
                let (x, top) = (from.left + 28.0, from.top - LOOP_HEIGHT);
                let points = vec![
                    (x, from.top),
                    (x, top),
                    (x + 22.0, top),
                    (x + 22.0, from.top),
                ];
                (
                    points,
                    Rect::sized(x + 30.0, top - 10.0, 130.0, LOOP_HEIGHT + 8.0),
                    (Start, End),
                )
            }
            (Follower, Candidate) if self.has_pre_vote() => {
                let (left, right, y) = (
                    from.centre().x,
                    to.left + 14.0,
                    from.top - LOOP_HEIGHT - 14.0,
                );
                (
                    vec![(left, from.top), (left, y), (right, y), (right, to.top)],
                    Rect::between(left, y - 17.0, right, y - 2.0),
                    (Middle, End),
                )
            }
            _ if from.left < to.left => {
                let label = Rect::between(from.right + 2.0, from.top, to.left - 2.0, forward - 5.0);
                (
                    vec![(from.right, forward), (to.left, forward)],
                    label,
                    (Middle, End),
                )
            }
            (_, Follower) if role == Leader || self.has_pre_vote() => {
                let lane = if role == Leader {
                    f64::from(u8::from(self.has_pre_vote()) + u8::from(transition.is_check_quorum))
                } else {
                    0.0
                };
                let source = if role == Leader {
                    from
                } else {
                    boxes[self.index_of(Candidate)].rect
                };
                let (left, right) = (
                    to.left + 76.0 - 20.0 * lane,
                    from.centre().x + 16.0 * lane - 16.0,
                );
                let y = from.bottom + 16.0 + lane * LANE_HEIGHT;
                let label = Rect::between(left, y + 1.5, source.centre().x + 16.0 * lane, y + 16.6);
                (
                    vec![
                        (right, from.bottom),
                        (right, y),
                        (left, y),
                        (left, to.bottom),
                    ],
                    label,
                    (Middle, Start),
                )
            }
            _ => {
                let label = Rect::between(to.right + 2.0, back + 5.0, from.left - 2.0, from.bottom);
                (
                    vec![(from.left, back), (to.right, back)],
                    label,
                    (Middle, Start),
                )
            }
        }
    }
}

// The boxes in a stack. The arrows back to the followers join on its right.

impl LayoutRequirements<'_> {
    fn stacked_box_height(&self, role: Role) -> f64 {
        let rows = self.members.div_ceil(if self.members > 12 { 4 } else { 3 }) as f64;
        match role {
            Follower => 22.0 + 21.0 * rows.max(1.5),
            Leader => 54.0,
            _ => (22.0 + 15.0 * rows - 3.0).max(48.0),
        }
    }

    fn stack_size(&self) -> (f64, f64) {
        let boxes: f64 = self
            .roles
            .iter()
            .map(|it| self.stacked_box_height(*it) + STACKED_GAP)
            .sum();
        (
            STACKED_MIN_WIDTH,
            self.top_lane_height() + boxes - STACKED_GAP + CRASHED_BOX_HEIGHT + bars::HEIGHT + 18.0,
        )
    }

    fn stacked(&self, width: f64, spare_height: f64) -> Layout {
        let (box_width, count) = (width * 0.57 - MARGIN, self.roles.len() as f64);
        // The followers get two shares.
        let grown = (spare_height / (count + 1.0)).min(24.0);
        let mut top = self.top_lane_height() + 4.0;
        let mut boxes: Vec<BoxPlace> = self
            .roles
            .iter()
            .map(|role| {
                let height = self.stacked_box_height(*role)
                    + if *role == Follower {
                        2.0 * grown
                    } else {
                        grown
                    };
                let rect = Rect::sized(MARGIN, top, box_width, height);
                top = rect.bottom + STACKED_GAP;
                BoxPlace::with_title_above(*role, rect, 20.0, Start)
            })
            .collect();
        let crashed_box = Rect::sized(
            MARGIN,
            top - STACKED_GAP + 8.0,
            box_width,
            CRASHED_BOX_HEIGHT,
        );
        let routes =
            self.routes(|it| self.route_in_stack(it, &boxes, crashed_box, width - MARGIN + 4.0));
        boxes.push(BoxPlace::crashed_box(crashed_box));
        Layout::above_terms(width, 4.0, boxes, routes)
    }

    /// Returns the route of an arrow. Those to the followers run up at `right`.
    fn route_in_stack(
        &self,
        transition: Transition,
        boxes: &[BoxPlace],
        crashed_box: Rect,
        right: f64,
    ) -> RouteParts {
        let to = boxes[self.index_of(transition.to)].rect;
        let from = transition
            .from
            .map_or(crashed_box, |it| boxes[self.index_of(it)].rect);
        let (x, beside) = (from.right - 12.0, |top: f64| {
            Rect::sized(from.right - 2.0, top, right - from.right - 2.0, STACKED_GAP)
        });
        match (transition.from, transition.to) {
            (role, Follower) => {
                let (top, y) = match role {
                    Some(Leader) if transition.is_check_quorum => {
                        (from.top + 22.0, from.bottom - 3.0)
                    }
                    Some(Leader) => (from.top, from.top + 19.0),
                    _ => (from.top, from.bottom - 7.0),
                };
                let points = vec![
                    (from.right, y),
                    (right, y),
                    (right, to.centre().y),
                    (to.right, to.centre().y),
                ];
                (
                    points,
                    Rect::between(from.right + 5.0, top, right - 4.0, y - 2.0),
                    (Start, End),
                )
            }
            (Some(Candidate), Candidate) if self.has_pre_vote() => {
                let (y, end) = (from.bottom, from.bottom + LOOP_HEIGHT - 2.0);
                (
                    vec![(x - 22.0, y), (x - 22.0, end), (x, end), (x, y)],
                    beside(y),
                    (Start, Middle),
                )
            }
            (Some(role), _) if role == transition.to => {
                let end = from.top - LOOP_HEIGHT + 2.0;
                (
                    vec![
                        (x - 22.0, from.top),
                        (x - 22.0, end),
                        (x, end),
                        (x, from.top),
                    ],
                    beside(from.top - STACKED_GAP),
                    (Start, Middle),
                )
            }
            (Some(Follower), Candidate) if self.has_pre_vote() => {
                let (start, y) = (from.left + 20.0, from.top - 12.0);
                let points = vec![
                    (start, from.top),
                    (start, y),
                    (2.0, y),
                    (2.0, to.centre().y),
                    (to.left, to.centre().y),
                ];
                (
                    points,
                    Rect::between(start + 8.0, y - 8.0, right, from.top - 2.0),
                    (Start, Middle),
                )
            }
            _ if from.top < to.top => {
                let label = Rect::between(from.left + 28.0, from.bottom, x - 28.0, to.top);
                (
                    vec![(from.left + 18.0, from.bottom), (from.left + 18.0, to.top)],
                    label,
                    (Start, Middle),
                )
            }
            _ => (
                vec![(x, from.top), (x, to.bottom)],
                beside(to.bottom),
                (Start, Middle),
            ),
        }
    }
}

impl BoxPlace {
    fn with_title_above(role: Role, rect: Rect, title_height: f64, title_align: Align) -> BoxPlace {
        let padding = (rect.width() * 0.05).min(title_height / 4.0);
        BoxPlace {
            role: role_view(Some(role)),
            rect,
            title: Rect::sized(
                rect.left + padding,
                rect.top + 1.0,
                rect.width() - 2.0 * padding,
                title_height,
            ),
            title_size: (title_height * 0.62)
                .min(rect.width() / 8.4)
                .floor()
                .max(12.0),
            title_align,
            content: Rect::between(
                rect.left + padding,
                rect.top + title_height,
                rect.right - padding,
                rect.bottom - 4.0,
            ),
        }
    }

    fn crashed_box(rect: Rect) -> BoxPlace {
        const TITLE_WIDTH: f64 = 62.0;
        BoxPlace {
            role: RoleView::Crashed,
            rect,
            title: Rect::sized(rect.left + 7.0, rect.top, TITLE_WIDTH - 7.0, rect.height()),
            title_size: 12.0,
            title_align: Start,
            content: Rect::between(
                rect.left + TITLE_WIDTH,
                rect.top + 3.0,
                rect.right - 4.0,
                rect.bottom - 3.0,
            ),
        }
    }
}
