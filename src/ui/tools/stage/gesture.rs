//! Pointer gestures on the stage: drawing a line to partition the network, dragging a partition line or a member,
//! and clicking a link.

use super::Message;
use super::positions::Positions;
use crate::ui::player::{Navigation, dispatcher};
use quorum_raft::NodeId;
use quorum_view::stage::geometry::{Point, format_coord};
use quorum_view::stage::partition_lines::{self, polyline};
use yew::prelude::*;

/// The maximum pointer movement that still counts as a click, in CSS pixels.
const MAX_CLICK_DISTANCE_PX: f64 = 8.0;
/// The maximum distance from a link at which a click selects it, as `(mouse or pen, touch)`.
const MOUSE_TOUCH_HIT_RADII_PX: (f64, f64) = (10.0, 22.0);

/// A pointer gesture in progress on the stage.
pub(crate) enum Gesture {
    /// Drawing a freehand line through the given points, to partition the network.
    DrawLine(Vec<Point>),
    /// Dragging an existing partition line: its index, the start of the drag and the current pointer position.
    DragPartitionLine(usize, Point, Point),
    /// Dragging a member to another side of a partition: the start of the drag and the current pointer position.
    DragMember(NodeId, Point, Point),
}

/// Returns the members on each side of a line that the user drew, larger group first. `None` if the line is too short.
fn split_members(positions: &Positions, stroke: &[Point]) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let (near, far) = partition_lines::split_by_stroke(&positions.member_layout, stroke)?;
    Some(if far.len() <= near.len() {
        (near, far)
    } else {
        (far, near)
    })
}

/// Returns the maximum distance at which the event's pointer hits a link, in pixels. It is larger for touch.
pub(crate) fn hit_radius(event: &PointerEvent) -> f64 {
    match event.pointer_type().as_str() {
        "mouse" | "pen" => MOUSE_TOUCH_HIT_RADII_PX.0,
        _ => MOUSE_TOUCH_HIT_RADII_PX.1,
    }
}

/// Handles `touchmove`, so that a finger drags a member or a partition line instead of scrolling the page. Browsers
/// ignore `touch-action` inside an SVG, and Yew's touch listeners are passive.
pub(crate) fn prevent_scroll_during_drag(event: Event) {
    let target = event.target_unchecked_into::<web_sys::Element>();
    if let Ok(Some(_)) = target.closest(".stage:has(.wall) :is(.member, .member-text, .wall)") {
        event.prevent_default();
    }
}

impl Gesture {
    /// Returns the gesture that starts at `at`, other than on a partition line.
    pub(crate) fn new(positions: &Positions, at: Point) -> Gesture {
        let can_move = !positions.partition_lines().is_empty();
        match positions.member_layout.member_at(at).filter(|_| can_move) {
            Some(member) => Gesture::DragMember(member, at, at),
            None => Gesture::DrawLine(vec![at]),
        }
    }

    /// Updates the gesture with a new pointer position. Returns whether the stage needs to re-render.
    pub(crate) fn move_to(&mut self, at: Point) -> bool {
        match self {
            Gesture::DrawLine(stroke) => {
                let far = stroke.last().is_none_or(|last| last.distance(at) > 3.0);
                if far {
                    stroke.push(at);
                }
                far
            }
            Gesture::DragPartitionLine(_, _, to) | Gesture::DragMember(_, _, to) => {
                *to = at;
                true
            }
        }
    }

    /// Returns whether the gesture has moved too far to be a click on a member.
    pub(crate) fn is_drag(&self) -> bool {
        let ends = match self {
            Gesture::DrawLine(stroke) => stroke.first().zip(stroke.last()),
            Gesture::DragMember(_, from, to) => Some((from, to)),
            Gesture::DragPartitionLine(..) => None,
        };
        ends.is_some_and(|(first, last)| first.distance(*last) > MAX_CLICK_DISTANCE_PX)
    }

    /// Returns the points of the line that previews the gesture.
    fn preview_line_points(&self, positions: &Positions) -> Vec<Point> {
        match self {
            Gesture::DrawLine(stroke) => stroke.clone(),
            Gesture::DragMember(..) => Vec::new(),
            Gesture::DragPartitionLine(index, from, to) => {
                match positions.partition_lines().get(*index) {
                    Some(cut) => partition_lines::points_after_drag(&cut.points, *from, *to),
                    None => Vec::new(),
                }
            }
        }
    }

    /// Returns the members that a partition line encloses after being dragged to `line`. `from_members` are those it
    /// enclosed before. Picks the side of `line` that contains more of `from_members`, or the smaller side on a tie.
    fn members_after_drag(
        positions: &Positions,
        from_members: &[NodeId],
        line: &[Point],
    ) -> Option<Vec<NodeId>> {
        let (near, far) = partition_lines::split_by_stroke(&positions.member_layout, line)?;
        let kept = |side: &[NodeId]| from_members.iter().filter(|id| side.contains(id)).count();
        let (a, b) = (kept(&near), kept(&far));
        let smaller = if near.len() < far.len() { &near } else { &far };
        Some(match a.cmp(&b) {
            std::cmp::Ordering::Greater => near,
            std::cmp::Ordering::Less => far,
            std::cmp::Ordering::Equal => smaller.clone(),
        })
    }

    /// Ends the gesture on `pointerup` and returns the `Message` that applies it, if any. If the gesture was a click
    /// within `radius` pixels of a network link, selects that link and returns `None`.
    pub(crate) fn finish(self, positions: &Positions, radius: f64) -> Option<Message> {
        match &self {
            Gesture::DragMember(member, _, to) => Some(Message::MoveMember {
                member: *member,
                peer: *positions.partition_layout.side_at(*to)?.members.first()?,
            }),
            Gesture::DrawLine(stroke) => {
                let (first, last) = (*stroke.first()?, *stroke.last()?);
                if let Some((rest, isolated)) = split_members(positions, stroke) {
                    return Some(Message::Split(rest, isolated));
                }
                if first.distance(last) > MAX_CLICK_DISTANCE_PX {
                    return None;
                }
                let Some(link) = positions.link_at(first, radius) else {
                    return Some(Message::ClickBackground);
                };
                dispatcher().emit(Navigation::Select(link, false));
                None
            }
            Gesture::DragPartitionLine(index, from, to) => {
                let members = positions
                    .partition_lines()
                    .get(*index)?
                    .isolated_members
                    .clone();
                let to = if from.distance(*to) < MAX_CLICK_DISTANCE_PX {
                    Vec::new()
                } else {
                    Gesture::members_after_drag(
                        positions,
                        &members,
                        &self.preview_line_points(positions),
                    )?
                };
                (to != members).then_some(Message::MovePartitionLine {
                    from_members: members,
                    to_members: to,
                })
            }
        }
    }

    /// Renders the gesture's preview line, labelled with the number of members on each side.
    pub(crate) fn view(&self, positions: &Positions) -> Html {
        let (line, cuts) = (
            self.preview_line_points(positions),
            positions.partition_lines(),
        );
        let sizes = match self {
            Gesture::DragMember(_, _, to) => {
                let [cx, cy, r] = [to.x, to.y, positions.member_layout.radius].map(format_coord);
                return html! { if self.is_drag() { <circle class="dragged-member" {cx} {cy} {r} /> } };
            }
            Gesture::DrawLine(_) => {
                split_members(positions, &line).map(|(a, b)| (a.len(), b.len()))
            }
            Gesture::DragPartitionLine(index, ..) => cuts.get(*index).and_then(|cut| {
                let enclosed =
                    Gesture::members_after_drag(positions, &cut.isolated_members, &line)?.len();
                Some((positions.member_layout.members.len() - enclosed, enclosed))
            }),
        };
        let (Some((larger, smaller)), Some(end)) = (sizes, line.last()) else {
            return html! { <g class="stroke"></g> };
        };
        let layout = &positions.member_layout;
        let x = (end.x + 12.0).clamp(10.0, (layout.width - 50.0).max(10.0));
        let y = (end.y - 8.0).clamp(16.0, (layout.height - 10.0).max(16.0));
        html! {
            <g class="stroke">
                <path d={polyline(&line)} />
                <text x={format_coord(x)} y={format_coord(y)}>{format!("{larger} | {smaller}")}</text>
            </g>
        }
    }
}
