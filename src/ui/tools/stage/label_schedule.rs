//! Decides when each in-flight message shows its label, so that labels cover nothing else in the cluster diagram.

use super::positions::Positions;
use crate::ui::scheduler::MessagePath;
use quorum_sim::{FlightId, SimTime};
use quorum_view::stage::geometry::{LabelInterval, Trajectory};
use quorum_view::stage::message_placement::are_labels_crowded;

/// The stage area needed per message label, in square pixels. Messages beyond that density are drawn unlabelled.
const AREA_PER_LABEL_PX2: f64 = 19_000.0;

/// The time interval in which each in-flight message shows its label, chosen so that the label covers nothing.
#[derive(Default)]
pub(crate) struct LabelSchedule {
    label_intervals: Vec<(FlightId, Trajectory, Option<LabelInterval>)>,
}

impl LabelSchedule {
    /// Chooses when each message in `flights` shows its label. Keeps the previous choice if the trajectory is the same.
    /// Each comes with its path and the size of its label. With `keeps_labels`, a label is shown along the whole path
    /// unless the labels crowd.
    pub(crate) fn refresh(
        &mut self,
        positions: &Positions,
        flights: &[(FlightId, MessagePath, (f64, f64))],
        keeps_labels: bool,
    ) {
        let (layout, occupied) = (&positions.member_layout, &positions.occupied_areas);
        let max_labels = (positions.area_px2() / AREA_PER_LABEL_PX2).max(6.0) as usize;
        let before = std::mem::take(&mut self.label_intervals);
        let courses = Vec::from_iter(flights.iter().map(|(flight, path, size)| {
            let course = to_trajectory(path, *size);
            let known = before
                .iter()
                .find(|(id, old, _)| id == flight && *old == course);
            (*flight, course, known.map(|(.., shown)| *shown))
        }));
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
            let halfway = courses
                .iter()
                .filter(|it| it.1.position_at(sent.midpoint(ends)).is_some());
            decided[i] = Some(
                if keeps_labels
                    && !are_labels_crowded(
                        layout,
                        halfway
                            .map(|it| it.1.label_size.0 * it.1.label_size.1)
                            .sum(),
                    )
                {
                    Some((sent, ends))
                } else if concurrent.len() < max_labels {
                    layout.label_interval(course, &concurrent, occupied)
                } else {
                    None
                },
            );
        }
        let known = courses.into_iter().zip(decided);
        let known = known.map(|((id, course, _), shown)| (id, course, shown.flatten()));
        self.label_intervals = known.collect();
    }

    /// Returns the part of a message's path along which its label is shown, or `None` if it is never shown.
    pub(crate) fn label_path(&self, id: FlightId, path: &MessagePath) -> Option<MessagePath> {
        let (_, course, shown) = self
            .label_intervals
            .iter()
            .find(|(known, ..)| *known == id)?;
        let (from, until) = (*shown)?;
        if (from, until) == (course.from.1, course.to.1) {
            return Some(*path);
        }
        Some(MessagePath {
            sent_at: SimTime(from),
            arrives_at: SimTime(until),
            held_since: None,
            start_point: course.position_at(from)?,
            end_point: course.position_at(until)?,
            max_progress: 1.0,
        })
    }
}

fn to_trajectory(path: &MessagePath, label_size: (f64, f64)) -> Trajectory {
    let stops = path.start_point.lerp(path.end_point, path.max_progress);
    let total_us = path.arrives_at.since(path.sent_at) as f64;
    let ends = path.sent_at.0 + (total_us * path.max_progress) as u64;
    Trajectory {
        from: (path.start_point, path.sent_at.0),
        to: (stops, ends),
        label_size,
    }
}
