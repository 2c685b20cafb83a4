//! When the label of a message can be read: while it covers no member, no name, no card and no other message.

use super::{Point, Rect, StageLayout};

/// How many moments of a flight are looked at.
const TIME_SAMPLES: u64 = 24;
/// A label that can be read for fewer of these moments only flickers.
const MIN_VISIBLE_SAMPLES: u64 = 4;
/// The size of a message without its label.
const UNLABELLED_SIZE: (f64, f64) = (15.0, 12.0);

/// The flight of a message across the stage.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Trajectory {
    /// The places where it starts and ends, and the times.
    pub from: (Point, u64),
    pub to: (Point, u64),
    /// The size of its card with the label.
    pub card: (f64, f64),
}

impl Trajectory {
    /// Where the message is at this time; `None` before it starts and after it has arrived.
    pub fn at(&self, time: u64) -> Option<Point> {
        let ((start, sent), (end, arrives)) = (self.from, self.to);
        let in_flight = (sent..=arrives).contains(&time);
        let progress =
            (time.saturating_sub(sent)) as f64 / arrives.saturating_sub(sent).max(1) as f64;
        in_flight.then(|| start.towards(end, progress))
    }
}

/// The times from which and until which a label is shown.
pub type LabelInterval = (u64, u64);

impl StageLayout {
    /// The longest time in which the label of a message covers nothing. `others` are the messages before it, with the
    /// times of their labels; they go first. `cards` are those of the clients.
    pub fn label_times(
        &self,
        path: &Trajectory,
        others: &[(Trajectory, Option<LabelInterval>)],
        cards: &[Point],
    ) -> Option<LabelInterval> {
        let mut taken = self.obstacles(cards);
        let reach = 2.0 * (self.timer_radius() + 12.0 * self.scale());
        let outlines = self
            .members
            .iter()
            .map(|member| Rect::around(member.at, reach, reach));
        taken.extend(outlines);
        self.label_times_avoiding(path, others, &taken)
    }

    /// Returns the longest time in which the label of a message covers none of the `taken` areas and none of the `others`.
    pub fn label_times_avoiding(
        &self,
        path: &Trajectory,
        others: &[(Trajectory, Option<LabelInterval>)],
        taken: &[Rect],
    ) -> Option<LabelInterval> {
        let (sent, arrives) = (path.from.1, path.to.1);
        let time = |sample: u64| sent + arrives.saturating_sub(sent) * sample / TIME_SAMPLES;
        let is_free = |sample: &u64| {
            let now = time(*sample);
            let Some(at) = path.at(now) else {
                return false;
            };
            let label = Rect::around(at, path.card.0, path.card.1);
            let collides = |(other, shown): &(Trajectory, Option<LabelInterval>)| {
                let is_shown = shown.is_some_and(|(from, until)| (from..=until).contains(&now));
                let size = if is_shown {
                    other.card
                } else {
                    UNLABELLED_SIZE
                };
                other.at(now).is_some_and(|at| {
                    Rect::around(at, size.0 + 4.0, size.1 + 4.0).overlap(&label) > 0.0
                })
            };
            self.bounds().contains(&label)
                && taken.iter().all(|area| area.overlap(&label) == 0.0)
                && !others.iter().any(collides)
        };
        let (mut best, mut from) = ((0, 0), None);
        for sample in 0..=TIME_SAMPLES + 1 {
            match (from, sample <= TIME_SAMPLES && is_free(&sample)) {
                (None, true) => from = Some(sample),
                (Some(first), false) => {
                    if sample - first > best.1 - best.0 {
                        best = (first, sample);
                    }
                    from = None;
                }
                _ => {}
            }
        }
        (best.1 - best.0 >= MIN_VISIBLE_SAMPLES).then(|| (time(best.0), time(best.1 - 1)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::NodeId;

    const CARD_SIZE: (f64, f64) = (66.0, 18.0);

    fn layout() -> StageLayout {
        let ids: Vec<NodeId> = (1..=5).map(NodeId).collect();
        StageLayout::of_lesson(&ids, 700.0, 460.0)
    }

    fn trajectory(layout: &StageLayout, from: u64, to: u64, sent: u64) -> Trajectory {
        let at = |id| layout.member(NodeId(id)).unwrap().at;
        Trajectory {
            from: (at(from), sent),
            to: (at(to), sent + 1_000),
            card: CARD_SIZE,
        }
    }

    #[test]
    fn label_is_shown_only_between_members() {
        let layout = layout();
        let path = trajectory(&layout, 1, 3, 0);
        let (from, until) = layout.label_times(&path, &[], &[]).unwrap();
        assert!(
            from > 100 && until < 900 && until - from > 300,
            "{from} {until}"
        );
        for time in from..=until {
            let label = Rect::around(path.at(time).unwrap(), CARD_SIZE.0, CARD_SIZE.1);
            for taken in layout.obstacles(&[]) {
                // Between two moments that were looked at, the label moves on by a few pixels.
                assert!(taken.overlap(&label) < 120.0, "{time}");
            }
        }
    }

    #[test]
    fn no_label_covers_another() {
        let layout = layout();
        let mut flights: Vec<(Trajectory, Option<LabelInterval>)> = Vec::new();
        for to in [2, 3, 4, 5] {
            let path = trajectory(&layout, 1, to, 0);
            let shown = layout.label_times(&path, &flights, &[]);
            flights.push((path, shown));
        }
        let shown = |now: u64| {
            let read = flights.iter().filter(move |(_, shown)| {
                shown.is_some_and(|(from, until)| from <= now && now <= until)
            });
            let areas = read.map(move |(path, _)| {
                Rect::around(path.at(now).unwrap(), CARD_SIZE.0, CARD_SIZE.1)
            });
            areas.collect::<Vec<_>>()
        };
        let mut most = 0;
        for now in (0..=1_000).step_by(10) {
            let labels = shown(now);
            most = most.max(labels.len());
            for (index, label) in labels.iter().enumerate() {
                let others = &labels[index + 1..];
                assert!(
                    others.iter().all(|other| label.overlap(other) == 0.0),
                    "at {now}"
                );
            }
        }
        assert!(most >= 3, "{most} labels at once are enough to be read");
    }

    #[test]
    fn a_label_that_would_only_flicker_is_not_shown() {
        let layout = layout();
        let near = Trajectory {
            to: (layout.member(NodeId(1)).unwrap().at.moved(30.0, 0.0), 1_000),
            ..trajectory(&layout, 1, 3, 0)
        };
        assert_eq!(layout.label_times(&near, &[], &[]), None);
    }
}
