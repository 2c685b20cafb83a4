//! When the label of a message can be read: while it covers no member, no name, no card and no other message.

use super::{Area, Point, StageLayout};

/// How many moments of a flight are looked at.
const MOMENTS: u64 = 24;
/// A label that can be read for fewer of these moments only flickers.
const FEWEST: u64 = 4;
/// The size of a message without its label.
const BARE: (f64, f64) = (15.0, 12.0);

/// The flight of a message across the stage.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Course {
    /// The places where it starts and ends, and the times.
    pub from: (Point, u64),
    pub to: (Point, u64),
    /// The size of its card with the label.
    pub card: (f64, f64),
}

impl Course {
    /// Where the message is at this time; `None` before it starts and after it has arrived.
    pub fn at(&self, time: u64) -> Option<Point> {
        let ((start, sent), (end, arrives)) = (self.from, self.to);
        let is_there = (sent..=arrives).contains(&time);
        let covered =
            (time.saturating_sub(sent)) as f64 / arrives.saturating_sub(sent).max(1) as f64;
        is_there.then(|| start.towards(end, covered))
    }
}

/// The times from which and until which a label is shown.
pub type Shown = (u64, u64);

impl StageLayout {
    /// The longest time in which the label of a message covers nothing. `others` are the messages before it, with the
    /// times of their labels; they go first. `cards` are those of the clients.
    pub fn label_times(
        &self,
        course: &Course,
        others: &[(Course, Option<Shown>)],
        cards: &[Point],
    ) -> Option<Shown> {
        let mut taken = self.taken(cards);
        let reach = 2.0 * (self.timer_radius() + 12.0 * self.scale());
        let outlines = self
            .members
            .iter()
            .map(|member| Area::around(member.at, reach, reach));
        taken.extend(outlines);
        self.label_times_among(course, others, &taken)
    }

    /// Returns the longest time in which the label of a message covers none of the `taken` areas and none of the `others`.
    pub fn label_times_among(
        &self,
        course: &Course,
        others: &[(Course, Option<Shown>)],
        taken: &[Area],
    ) -> Option<Shown> {
        let (sent, arrives) = (course.from.1, course.to.1);
        let time = |moment: u64| sent + arrives.saturating_sub(sent) * moment / MOMENTS;
        let is_free = |moment: &u64| {
            let now = time(*moment);
            let Some(at) = course.at(now) else {
                return false;
            };
            let label = Area::around(at, course.card.0, course.card.1);
            let meets = |(other, shown): &(Course, Option<Shown>)| {
                let is_read = shown.is_some_and(|(from, until)| (from..=until).contains(&now));
                let size = if is_read { other.card } else { BARE };
                other.at(now).is_some_and(|at| {
                    Area::around(at, size.0 + 4.0, size.1 + 4.0).overlap(&label) > 0.0
                })
            };
            self.area().contains(&label)
                && taken.iter().all(|area| area.overlap(&label) == 0.0)
                && !others.iter().any(meets)
        };
        let (mut best, mut from) = ((0, 0), None);
        for moment in 0..=MOMENTS + 1 {
            match (from, moment <= MOMENTS && is_free(&moment)) {
                (None, true) => from = Some(moment),
                (Some(first), false) => {
                    if moment - first > best.1 - best.0 {
                        best = (first, moment);
                    }
                    from = None;
                }
                _ => {}
            }
        }
        (best.1 - best.0 >= FEWEST).then(|| (time(best.0), time(best.1 - 1)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::NodeId;

    const CARD: (f64, f64) = (66.0, 18.0);

    fn layout() -> StageLayout {
        let ids: Vec<NodeId> = (1..=5).map(NodeId).collect();
        StageLayout::of_lesson(&ids, 700.0, 460.0)
    }

    fn course(layout: &StageLayout, from: u64, to: u64, sent: u64) -> Course {
        let at = |id| layout.member(NodeId(id)).unwrap().at;
        Course {
            from: (at(from), sent),
            to: (at(to), sent + 1_000),
            card: CARD,
        }
    }

    #[test]
    fn a_label_is_read_between_the_members_and_not_on_them() {
        let layout = layout();
        let course = course(&layout, 1, 3, 0);
        let (from, until) = layout.label_times(&course, &[], &[]).unwrap();
        assert!(
            from > 100 && until < 900 && until - from > 300,
            "{from} {until}"
        );
        for time in from..=until {
            let label = Area::around(course.at(time).unwrap(), CARD.0, CARD.1);
            for taken in layout.taken(&[]) {
                // Between two moments that were looked at, the label moves on by a few pixels.
                assert!(taken.overlap(&label) < 120.0, "{time}");
            }
        }
    }

    #[test]
    fn no_label_covers_another() {
        let layout = layout();
        let mut flights: Vec<(Course, Option<Shown>)> = Vec::new();
        for to in [2, 3, 4, 5] {
            let course = course(&layout, 1, to, 0);
            let shown = layout.label_times(&course, &flights, &[]);
            flights.push((course, shown));
        }
        let shown = |now: u64| {
            let read = flights.iter().filter(move |(_, shown)| {
                shown.is_some_and(|(from, until)| from <= now && now <= until)
            });
            let areas =
                read.map(move |(course, _)| Area::around(course.at(now).unwrap(), CARD.0, CARD.1));
            areas.collect::<Vec<_>>()
        };
        let mut most = 0;
        for now in (0..=1_000).step_by(10) {
            let labels = shown(now);
            most = most.max(labels.len());
            for (place, one) in labels.iter().enumerate() {
                let others = &labels[place + 1..];
                assert!(
                    others.iter().all(|other| one.overlap(other) == 0.0),
                    "at {now}"
                );
            }
        }
        assert!(most >= 3, "{most} labels at once are enough to be read");
    }

    #[test]
    fn a_label_that_would_only_flicker_is_not_shown() {
        let layout = layout();
        let near = Course {
            to: (layout.member(NodeId(1)).unwrap().at.moved(30.0, 0.0), 1_000),
            ..course(&layout, 1, 3, 0)
        };
        assert_eq!(layout.label_times(&near, &[], &[]), None);
    }
}
