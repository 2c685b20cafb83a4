//! Decides when a message in flight shows its label. The label must not cover a member, client or other message.

use super::{Point, Rect, StageLayout};

/// The number of time steps at which a message's flight is sampled for label collisions.
const COLLISION_SAMPLE_COUNT: u64 = 24;
/// The minimum number of consecutive collision-free samples for a label to be shown. Fewer would flicker.
const MIN_VISIBLE_SAMPLES: u64 = 4;
/// The width and height of an unlabelled message, in pixels.
const UNLABELLED_MESSAGE_SIZE: (f64, f64) = (15.0, 12.0);

/// The path and timing of a message's flight across the stage (cluster diagram).
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Trajectory {
    /// The message's start point and send time.
    pub from: (Point, u64),
    pub to: (Point, u64),
    /// The width and height of the message when its label is shown, in pixels.
    pub label_size: (f64, f64),
}

impl Trajectory {
    /// Returns the message's position at `time`, or `None` if it isn't in flight then.
    pub fn position_at(&self, time: u64) -> Option<Point> {
        let ((start, sent), (end, arrives)) = (self.from, self.to);
        let in_flight = (sent..=arrives).contains(&time);
        let (elapsed, duration) = (time.saturating_sub(sent), arrives.saturating_sub(sent));
        in_flight.then(|| start.lerp(end, elapsed as f64 / duration.max(1) as f64))
    }
}

/// The first and last time at which a message's label is shown.
pub type LabelInterval = (u64, u64);

impl StageLayout {
    /// Returns the longest interval in which a message's label covers no `taken` area or other message, or `None` if
    /// that is too short for reading it. `others` lists the earlier messages and the intervals in which their labels
    /// are shown; those labels take priority.
    pub fn label_interval(
        &self,
        path: &Trajectory,
        others: &[(Trajectory, Option<LabelInterval>)],
        taken: &[Rect],
    ) -> Option<LabelInterval> {
        let (sent, arrives) = (path.from.1, path.to.1);
        let time =
            |sample: u64| sent + arrives.saturating_sub(sent) * sample / COLLISION_SAMPLE_COUNT;
        let is_free = |sample: &u64| {
            let now = time(*sample);
            let Some(at) = path.position_at(now) else {
                return false;
            };
            let label = Rect::around(at, path.label_size.0, path.label_size.1);
            let collides = |(other, shown): &(Trajectory, Option<LabelInterval>)| {
                let is_shown = shown.is_some_and(|(from, until)| (from..=until).contains(&now));
                let size = if is_shown {
                    other.label_size
                } else {
                    UNLABELLED_MESSAGE_SIZE
                };
                other.position_at(now).is_some_and(|at| {
                    Rect::around(at, size.0 + 4.0, size.1 + 4.0).overlap(&label) > 0.0
                })
            };
            self.stage_rect().contains_rect(&label)
                && taken.iter().all(|area| area.overlap(&label) == 0.0)
                && !others.iter().any(collides)
        };
        let (mut best, mut from) = ((0, 0), None);
        for sample in 0..=COLLISION_SAMPLE_COUNT + 1 {
            match (from, sample <= COLLISION_SAMPLE_COUNT && is_free(&sample)) {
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
    use super::super::tests::member_areas;
    use super::*;
    use quorum_raft::NodeId;

    const CARD_SIZE: (f64, f64) = (66.0, 18.0);

    fn layout() -> StageLayout {
        let ids: Vec<NodeId> = (1..=5).map(NodeId).collect();
        StageLayout::with_large_members(&ids, (700.0, 460.0), &[])
    }

    fn trajectory(layout: &StageLayout, from: u64, to: u64, sent: u64) -> Trajectory {
        let at = |id| layout.member(NodeId(id)).unwrap().position;
        Trajectory {
            from: (at(from), sent),
            to: (at(to), sent + 1_000),
            label_size: CARD_SIZE,
        }
    }

    #[test]
    fn label_is_shown_only_between_members() {
        let layout = layout();
        let path = trajectory(&layout, 1, 3, 0);
        let (from, until) = layout
            .label_interval(&path, &[], &member_areas(&layout))
            .unwrap();
        let is_mid_flight = from > 100 && until < 900 && until - from > 300;
        assert!(is_mid_flight, "{from} {until}");
        for time in from..=until {
            let label = Rect::around(path.position_at(time).unwrap(), CARD_SIZE.0, CARD_SIZE.1);
            for taken in member_areas(&layout) {
                // The label moves by a few pixels between two samples.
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
            let shown = layout.label_interval(&path, &flights, &member_areas(&layout));
            flights.push((path, shown));
        }
        let shown = |now: u64| {
            let read = flights.iter().filter(move |(_, shown)| {
                shown.is_some_and(|(from, until)| from <= now && now <= until)
            });
            let areas = read.map(move |(path, _)| {
                Rect::around(path.position_at(now).unwrap(), CARD_SIZE.0, CARD_SIZE.1)
            });
            areas.collect::<Vec<_>>()
        };
        let mut most = 0;
        for now in (0..=1_000).step_by(10) {
            let labels = shown(now);
            most = most.max(labels.len());
            for (index, label) in labels.iter().enumerate() {
                let mut others = labels[index + 1..].iter();
                assert!(others.all(|other| label.overlap(other) == 0.0), "at {now}");
            }
        }
        assert!(most >= 3, "at most {most} labels were shown at once");
    }

    #[test]
    fn a_label_that_would_only_flicker_is_not_shown() {
        let layout = layout();
        let near = Trajectory {
            to: (
                layout.member(NodeId(1)).unwrap().position.moved(30.0, 0.0),
                1_000,
            ),
            ..trajectory(&layout, 1, 3, 0)
        };
        assert_eq!(
            layout.label_interval(&near, &[], &member_areas(&layout)),
            None
        );
    }
}
