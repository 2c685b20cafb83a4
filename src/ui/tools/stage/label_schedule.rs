//! Decides when each in-flight message shows its label, so that labels cover nothing else in the cluster diagram.

use super::positions::Positions;
use crate::sim::{FlightId, SimTime};
use crate::ui::scheduler::{MessagePath, Shared};
use crate::view::FlightView;
use crate::view::replication::display_width;
use crate::view::stage::geometry::{LabelInterval, Rect, Trajectory};

/// The stage area needed per message label, in square pixels. Messages beyond that density are drawn unlabelled.
const AREA_PER_LABEL_PX2: f64 = 19_000.0;

/// The time interval in which each in-flight message shows its label, chosen so that the label covers nothing.
#[derive(Default)]
pub struct LabelSchedule {
    /// Whether the user prefers reduced motion, in which case messages stay at the midpoint of their path.
    reduced_motion: bool,
    label_intervals: Vec<(FlightId, Trajectory, Option<LabelInterval>)>,
}

impl LabelSchedule {
    pub fn new(reduced_motion: bool) -> LabelSchedule {
        LabelSchedule {
            reduced_motion,
            label_intervals: Vec::new(),
        }
    }

    /// Chooses when each message in `flights` shows its label. Keeps the previous choice if the trajectory is the same.
    pub fn refresh(&mut self, positions: &Positions, flights: &[Shared<FlightView>]) {
        let (layout, occupied) = (&positions.member_layout, &positions.occupied_areas);
        let max_labels = (positions.area_px2() / AREA_PER_LABEL_PX2).max(6.0) as usize;
        let before = std::mem::take(&mut self.label_intervals);
        let course = |flight: &Shared<FlightView>| {
            let card = layout
                .member_metrics()
                .text_badge_size(display_width(&flight.label));
            let course = to_trajectory(&positions.message_path(flight)?, card, self.reduced_motion);
            let known = before
                .iter()
                .find(|(id, old, _)| *id == flight.id && *old == course);
            Some((flight.id, course, known.map(|(.., shown)| *shown)))
        };
        let labelled = flights.iter().filter(|flight| !flight.label.is_empty());
        let courses: Vec<_> = labelled.filter_map(course).collect();
        let mut decided: Vec<_> = courses.iter().map(|(.., known)| *known).collect();
        for (i, (_, course, _)) in courses.iter().enumerate() {
            if decided[i].is_some() {
                continue;
            }
            let all = courses.iter().zip(&decided).enumerate();
            let others = all.filter(|(other, _)| *other != i);
            let others = others.map(|(_, ((_, course, _), shown))| (*course, shown.flatten()));
            let (sent, ends) = (course.from.1, course.to.1);
            let concurrent = others.filter(|(other, _)| other.from.1 <= ends && sent <= other.to.1);
            let concurrent: Vec<(Trajectory, Option<LabelInterval>)> = concurrent.collect();
            decided[i] = Some(if concurrent.len() < max_labels {
                layout.label_times_avoiding(course, &concurrent, occupied)
            } else {
                None
            });
        }
        let known = courses.into_iter().zip(decided);
        let known = known.map(|((id, course, _), shown)| (id, course, shown.flatten()));
        self.label_intervals = known.collect();
    }

    /// Returns whether the label of message `id` overlaps any of `areas` at time `now`.
    pub fn label_overlaps_areas(&self, id: FlightId, now: SimTime, areas: &[Rect]) -> bool {
        let mut known = self
            .label_intervals
            .iter()
            .filter(|(known, ..)| *known == id);
        known.any(|(_, course, _)| {
            let (width, height) = course.card;
            let label = course.at(now.0).map(|at| Rect::around(at, width, height));
            label.is_some_and(|label| areas.iter().any(|area| area.overlap(&label) > 0.0))
        })
    }

    /// Returns the part of a message's path along which its label is shown, or `None` if it is never shown.
    pub fn label_path(&self, id: FlightId, path: &MessagePath) -> Option<MessagePath> {
        let (_, course, shown) = self
            .label_intervals
            .iter()
            .find(|(known, ..)| *known == id)?;
        // A held message always shows its label, so that the user can identify it.
        if path.held_since.is_some() {
            return Some(*path);
        }
        let (from, until) = (*shown)?;
        Some(MessagePath {
            sent_at: SimTime(from),
            arrives_at: SimTime(until),
            held_since: None,
            start_point: course.at(from)?,
            end_point: course.at(until)?,
            max_progress: 1.0,
        })
    }
}

fn to_trajectory(path: &MessagePath, card: (f64, f64), is_static: bool) -> Trajectory {
    let stops = path.start_point.lerp(path.end_point, path.max_progress);
    let total_us = path.arrives_at.since(path.sent_at) as f64;
    let ends = path.sent_at.0 + (total_us * path.max_progress) as u64;
    let (start, end) = if is_static {
        [path.start_point.lerp(stops, 0.5); 2].into()
    } else {
        (path.start_point, stops)
    };
    Trajectory {
        from: (start, path.sent_at.0),
        to: (end, ends),
        card,
    }
}
