//! What the pointer does on the stage: strokes that cut, cuts that are dragged, clicks on links.

use super::Message;
use super::positions::Positions;
use crate::raft::NodeId;
use crate::ui::player::{Navigation, dispatcher};
use crate::view::stage::cut::{self, polyline};
use crate::view::stage::geometry::{Point, format_coord};
use yew::prelude::*;

/// A pointer that has moved less than this has clicked, in CSS pixels.
const MAX_CLICK_DISTANCE_PX: f64 = 8.0;
/// How near a link a click has to be: with a mouse, and with a finger.
const HIT_RADII_PX: (f64, f64) = (10.0, 22.0);

/// A gesture that is going on.
pub enum Gesture {
    /// A stroke across the ring.
    DrawLine(Vec<Point>),
    /// A cut is dragged from one point to another.
    DragCut(usize, Point, Point),
}

/// The larger and the smaller side of a stroke.
fn split_members(positions: &Positions, stroke: &[Point]) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let (near, far) = cut::split_by_stroke(&positions.layout, stroke)?;
    Some(if far.len() <= near.len() {
        (near, far)
    } else {
        (far, near)
    })
}

/// How near a link the pointer has to be.
pub fn hit_radius(event: &PointerEvent) -> f64 {
    match event.pointer_type().as_str() {
        "mouse" | "pen" => HIT_RADII_PX.0,
        _ => HIT_RADII_PX.1,
    }
}

impl Gesture {
    /// Follows the pointer to another position. Returns whether there is anything to draw.
    pub fn move_to(&mut self, at: Point) -> bool {
        match self {
            Gesture::DrawLine(stroke) => {
                let far = stroke.last().is_none_or(|last| last.distance(at) > 3.0);
                if far {
                    stroke.push(at);
                }
                far
            }
            Gesture::DragCut(_, _, to) => {
                *to = at;
                true
            }
        }
    }

    /// Whether the gesture is more than a click, and draws a line.
    pub fn is_drawing_line(&self) -> bool {
        let Gesture::DrawLine(stroke) = self else {
            return false;
        };
        let ends = stroke.first().zip(stroke.last());
        ends.is_some_and(|(first, last)| first.distance(*last) > MAX_CLICK_DISTANCE_PX)
    }

    /// The line that the gesture draws.
    fn points(&self, positions: &Positions) -> Vec<Point> {
        match self {
            Gesture::DrawLine(stroke) => stroke.clone(),
            Gesture::DragCut(index, from, to) => match positions.partition_lines().get(*index) {
                Some(cut) => cut::drag_line(&cut.points, *from, *to),
                None => Vec::new(),
            },
        }
    }

    /// The members that a dragged cut would be around: the side that has more of those that it is around
    /// now.
    fn enclosed_members(
        positions: &Positions,
        from_members: &[NodeId],
        line: &[Point],
    ) -> Option<Vec<NodeId>> {
        let (near, far) = cut::split_by_stroke(&positions.layout, line)?;
        let kept = |side: &[NodeId]| from_members.iter().filter(|id| side.contains(id)).count();
        let (a, b) = (kept(&near), kept(&far));
        let smaller = if near.len() < far.len() { &near } else { &far };
        Some(match a.cmp(&b) {
            std::cmp::Ordering::Greater => near,
            std::cmp::Ordering::Less => far,
            std::cmp::Ordering::Equal => smaller.clone(),
        })
    }

    /// Ends the gesture when the pointer goes up, and returns what it asks of the stage. `radius`: how near a link a click has
    /// to be.
    pub fn finish(self, positions: &Positions, radius: f64) -> Option<Message> {
        match &self {
            Gesture::DrawLine(stroke) => {
                let (first, last) = (*stroke.first()?, *stroke.last()?);
                if let Some((_, cut_off)) = split_members(positions, stroke) {
                    return Some(Message::Isolate(cut_off));
                }
                if first.distance(last) > MAX_CLICK_DISTANCE_PX {
                    return None;
                }
                let Some(link) = positions.link_at(first, radius) else {
                    return Some(Message::CloseActionBar);
                };
                dispatcher().emit(Navigation::Select(link, false));
                None
            }
            Gesture::DragCut(index, from, to) => {
                let from_members = positions.partition_lines().get(*index)?.behind.clone();
                let to = if from.distance(*to) < MAX_CLICK_DISTANCE_PX {
                    Vec::new()
                } else {
                    Gesture::enclosed_members(positions, &from_members, &self.points(positions))?
                };
                (to != from_members).then_some(Message::MoveCut {
                    from: from_members,
                    to,
                })
            }
        }
    }

    /// Draws the line, with the sizes of the two sides.
    pub fn view(&self, positions: &Positions) -> Html {
        let line = self.points(positions);
        let sizes = match self {
            Gesture::DrawLine(_) => {
                split_members(positions, &line).map(|(a, b)| (a.len(), b.len()))
            }
            Gesture::DragCut(index, ..) => {
                positions.partition_lines().get(*index).and_then(|cut| {
                    let enclosed = Gesture::enclosed_members(positions, &cut.behind, &line)?.len();
                    Some((positions.layout.members.len() - enclosed, enclosed))
                })
            }
        };
        let (Some((larger, smaller)), Some(end)) = (sizes, line.last()) else {
            return html! { <g class="stroke"></g> };
        };
        let layout = &positions.layout;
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
