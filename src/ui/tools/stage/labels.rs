//! Decides which messages have a label, and when it is shown.

use super::places::Places;
use crate::sim::{FlightId, SimTime};
use crate::ui::pace::{FlightPath, Shared};
use crate::view::FlightView;
use crate::view::replication::display_width;
use crate::view::stage::geometry::{LabelInterval, Rect, Trajectory};

/// The area of the stage per message with a label, in square pixels. If there are more messages, only their shapes are
/// drawn.
const ROOM: f64 = 19_000.0;

/// A message appears without its label, which is shown once it covers nothing, and disappears before it does.
#[derive(Default)]
pub struct Labels {
    /// Whether messages stay in the middle of their way, since the person prefers reduced motion.
    still: bool,
    known: Vec<(FlightId, Trajectory, Option<LabelInterval>)>,
}

impl Labels {
    /// `still`: whether messages stay in the middle of their way.
    pub fn new(still: bool) -> Labels {
        Labels {
            still,
            known: Vec::new(),
        }
    }

    /// Decides when the labels of these messages are shown. What was decided for a message stays, unless its way has
    /// changed.
    pub fn refresh(&mut self, places: &Places, flights: &[Shared<FlightView>]) {
        let most = (places.area() / ROOM).max(6.0) as usize;
        let before = std::mem::take(&mut self.known);
        let course = |flight: &Shared<FlightView>| {
            let card = places
                .layout
                .metrics()
                .card_size(display_width(&flight.label));
            let course = course(&places.way(flight)?, card, self.still);
            let known = before
                .iter()
                .find(|(id, old, _)| *id == flight.id && *old == course);
            Some((flight.id, course, known.map(|(.., shown)| *shown)))
        };
        let labelled = flights.iter().filter(|flight| !flight.label.is_empty());
        let courses: Vec<_> = labelled.filter_map(course).collect();
        let mut decided: Vec<Option<Option<LabelInterval>>> =
            courses.iter().map(|it| it.2).collect();
        for (place, (_, course, _)) in courses.iter().enumerate() {
            if decided[place].is_some() {
                continue;
            }
            let all = courses.iter().zip(&decided).enumerate();
            let others = all.filter(|(other, _)| *other != place);
            let others = others.map(|(_, ((_, course, _), shown))| (*course, shown.flatten()));
            let sent = course.from.1;
            let beside =
                others.filter(|(other, _)| other.from.1 <= course.to.1 && sent <= other.to.1);
            let beside: Vec<(Trajectory, Option<LabelInterval>)> = beside.collect();
            let has_room = beside.len() < most;
            decided[place] = Some(match has_room {
                true => places
                    .layout
                    .label_times_avoiding(course, &beside, &places.taken),
                false => None,
            });
        }
        let known = courses.into_iter().zip(decided);
        let known = known.map(|((id, course, _), shown)| (id, course, shown.flatten()));
        self.known = known.collect();
    }

    /// Returns whether the label of a message covers one of the `areas` at this moment.
    pub fn covers(&self, id: FlightId, now: SimTime, areas: &[Rect]) -> bool {
        let mut known = self.known.iter().filter(|(known, ..)| *known == id);
        known.any(|(_, course, _)| {
            let label = course
                .at(now.0)
                .map(|at| Rect::around(at, course.card.0, course.card.1));
            label.is_some_and(|label| areas.iter().any(|area| area.overlap(&label) > 0.0))
        })
    }

    /// The path of a message's label, from where it is shown to where it disappears; `None` if it is never shown.
    pub fn path(&self, id: FlightId, way: &FlightPath) -> Option<FlightPath> {
        let (_, course, shown) = self.known.iter().find(|(known, ..)| *known == id)?;
        // Somebody holds the message, and wants to know what it is.
        if way.stopped.is_some() {
            return Some(*way);
        }
        let (from, until) = (*shown)?;
        Some(FlightPath {
            sent: SimTime(from),
            arrives: SimTime(until),
            stopped: None,
            start: course.at(from)?,
            end: course.at(until)?,
            stop: 1.0,
        })
    }
}

fn course(way: &FlightPath, card: (f64, f64), still: bool) -> Trajectory {
    let stops = way.start.towards(way.end, way.stop);
    let whole = way.arrives.since(way.sent) as f64;
    let ends = way.sent.0 + (whole * way.stop) as u64;
    let (start, end) = match still {
        true => [way.start.towards(stops, 0.5); 2].into(),
        false => (way.start, stops),
    };
    Trajectory {
        from: (start, way.sent.0),
        to: (end, ends),
        card,
    }
}
