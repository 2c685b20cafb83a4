//! What the pointer does on the stage: strokes that cut, cuts that are dragged, clicks on links.

use super::Message;
use super::places::Places;
use crate::raft::NodeId;
use crate::ui::run::{Navigation, ask};
use crate::view::stage::cut::{self, polyline};
use crate::view::stage::geometry::{Point, format_coord};
use yew::prelude::*;

/// A pointer that has moved less than this has clicked, in CSS pixels.
const CLICK: f64 = 8.0;
/// How near a link a click has to be: with a mouse, and with a finger.
const REACH: (f64, f64) = (10.0, 22.0);

/// A gesture that is going on.
pub enum Gesture {
    /// A stroke across the ring.
    Stroke(Vec<Point>),
    /// A cut is dragged from one point to another.
    Cut(usize, Point, Point),
}

/// The larger and the smaller side of a stroke.
fn sides(places: &Places, stroke: &[Point]) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let (near, far) = cut::split_by_stroke(&places.layout, stroke)?;
    Some(if far.len() <= near.len() {
        (near, far)
    } else {
        (far, near)
    })
}

/// How near a link the pointer has to be.
pub fn reach(event: &PointerEvent) -> f64 {
    match event.pointer_type().as_str() {
        "mouse" | "pen" => REACH.0,
        _ => REACH.1,
    }
}

impl Gesture {
    /// Follows the pointer to another position. Returns whether there is anything to draw.
    pub fn follow(&mut self, at: Point) -> bool {
        match self {
            Gesture::Stroke(stroke) => {
                let far = stroke.last().is_none_or(|last| last.distance(at) > 3.0);
                if far {
                    stroke.push(at);
                }
                far
            }
            Gesture::Cut(_, _, to) => {
                *to = at;
                true
            }
        }
    }

    /// Whether the gesture is more than a click, and draws a line.
    pub fn is_stroke(&self) -> bool {
        let Gesture::Stroke(stroke) = self else {
            return false;
        };
        let ends = stroke.first().zip(stroke.last());
        ends.is_some_and(|(first, last)| first.distance(*last) > CLICK)
    }

    /// The line that the gesture draws.
    fn line(&self, places: &Places) -> Vec<Point> {
        match self {
            Gesture::Stroke(stroke) => stroke.clone(),
            Gesture::Cut(place, from, to) => match places.cuts().get(*place) {
                Some(cut) => cut::drag_line(&cut.points, *from, *to),
                None => Vec::new(),
            },
        }
    }

    /// The members that a dragged cut would be around: the side that has more of those that it is around
    /// now.
    fn behind(places: &Places, around: &[NodeId], line: &[Point]) -> Option<Vec<NodeId>> {
        let (near, far) = cut::split_by_stroke(&places.layout, line)?;
        let kept = |side: &[NodeId]| around.iter().filter(|id| side.contains(id)).count();
        let (a, b) = (kept(&near), kept(&far));
        let smaller = if near.len() < far.len() { &near } else { &far };
        Some(match a.cmp(&b) {
            std::cmp::Ordering::Greater => near,
            std::cmp::Ordering::Less => far,
            std::cmp::Ordering::Equal => smaller.clone(),
        })
    }

    /// Ends the gesture when the pointer goes up, and returns what it asks of the stage. `reach`: how near a link a click has
    /// to be.
    pub fn end(self, places: &Places, reach: f64) -> Option<Message> {
        match &self {
            Gesture::Stroke(stroke) => {
                let (first, last) = (*stroke.first()?, *stroke.last()?);
                if let Some((_, cut_off)) = sides(places, stroke) {
                    return Some(Message::CutOff(cut_off));
                }
                if first.distance(last) > CLICK {
                    return None;
                }
                let Some(link) = places.link_at(first, reach) else {
                    return Some(Message::CloseBar);
                };
                ask().emit(Navigation::Select(link, false));
                None
            }
            Gesture::Cut(place, from, to) => {
                let around = places.cuts().get(*place)?.behind.clone();
                let to = match from.distance(*to) < CLICK {
                    true => Vec::new(),
                    false => Gesture::behind(places, &around, &self.line(places))?,
                };
                (to != around).then_some(Message::MoveCut { around, to })
            }
        }
    }

    /// Draws the line, with the sizes of the two sides.
    pub fn view(&self, places: &Places) -> Html {
        let line = self.line(places);
        let sizes = match self {
            Gesture::Stroke(_) => sides(places, &line).map(|(a, b)| (a.len(), b.len())),
            Gesture::Cut(place, ..) => places.cuts().get(*place).and_then(|cut| {
                let behind = Gesture::behind(places, &cut.behind, &line)?.len();
                Some((places.layout.members.len() - behind, behind))
            }),
        };
        let (Some((larger, smaller)), Some(end)) = (sizes, line.last()) else {
            return html! { <g class="stroke"></g> };
        };
        let layout = &places.layout;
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
