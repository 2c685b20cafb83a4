//! The timeline of a lesson: its steps at equal distances, and who led between them.

use quorum_base::SharedSort;
use quorum_lessons::PlayedLesson;
use quorum_raft::Term;
use quorum_timeline::{MemberStatus, Position, Session};

/// The length of the line.
const LENGTH_PERMILLE: u64 = 1_000;

/// From this position on a member leads in this term, or nobody leads.
pub type LeaderChange = (Position, Option<Term>);

/// The timeline of a lesson. Places are thousandths of its length.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LessonTimeline {
    /// Where the steps begin.
    pub steps: Vec<u64>,
    /// Who led, as far as the learner has seen it, from left to right.
    pub reigns: Vec<LeaderBar>,
    /// Where the learner is.
    pub here: u64,
}

/// A part of the line in which the same member led, or nobody.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LeaderBar {
    pub from: u64,
    pub to: u64,
    /// The leader's term; `None` if nobody led.
    pub term: Option<Term>,
    /// How long nobody led, in microseconds. Known once the learner has seen the next leader.
    pub vacant_us: Option<u64>,
}

/// Who led when, in a run that has been played to its end.
pub fn leader_changes(session: &Session) -> Vec<LeaderChange> {
    let lanes = session.summary().member_timelines();
    let intervals = lanes.iter().flat_map(|lane| &lane.stretches);
    let mut positions: Vec<Position> = intervals.map(|interval| interval.from).collect();
    positions.shared_sort();
    let mut changes: Vec<LeaderChange> = Vec::new();
    for at in positions {
        let terms = lanes.iter().filter_map(|lane| {
            let after = lane
                .stretches
                .partition_point(|interval| interval.from <= at);
            let now = lane.stretches.get(after.checked_sub(1)?)?;
            (now.standing == MemberStatus::Leader).then_some(now.term)
        });
        // An old leader may not know yet that it has been replaced.
        let term = terms.max();
        match changes.last_mut() {
            Some(last) if last.0 == at => last.1 = term,
            Some(last) if last.1 == term => {}
            _ => changes.push((at, term)),
        }
    }
    changes
}

/// The timeline of a lesson that the learner has seen up to `seen`. They are at this position of a step now.
pub fn timeline(
    played: &PlayedLesson,
    changes: &[LeaderChange],
    seen: Position,
    (step, current): (usize, Position),
) -> LessonTimeline {
    let count = played.steps.len() as u64;
    let step_start = |step: usize| step as u64 * LENGTH_PERMILLE / count;
    let offset_in = |number: usize, position: Position| {
        let place = &played.steps[number];
        let all = place.end.time.since(place.from.time);
        let passed = position.time.min(place.end.time).since(place.from.time);
        let length = step_start(number + 1) - step_start(number);
        step_start(number) + (passed * length).checked_div(all).unwrap_or(0)
    };
    let mut bars: Vec<LeaderBar> = Vec::new();
    for (number, place) in played.steps.iter().enumerate() {
        let offset_of = |position: Position| offset_in(number, position);
        // A step in which no time passes counts as seen when the next one has begun.
        let is_seen = seen > place.end
            || played
                .steps
                .get(number + 1)
                .is_some_and(|next| step > number && next.from <= seen);
        let until = match is_seen {
            true => step_start(number + 1),
            false if seen > place.from => offset_of(seen),
            false => break,
        };
        let first = changes.partition_point(|change| change.0 <= place.from);
        let mut from = step_start(number);
        for (place, (since, term)) in changes.iter().enumerate().skip(first.saturating_sub(1)) {
            let next = changes.get(place + 1).map(|next| next.0);
            let ends = next.filter(|next| *next < played.steps[number].end);
            let to = ends.map_or(until, |next| offset_of(next).min(until));
            let over = next.filter(|next| term.is_none() && *next <= seen);
            push_merged(
                &mut bars,
                LeaderBar {
                    from,
                    to,
                    term: *term,
                    vacant_us: over.map(|next| next.time.since(since.time)),
                },
            );
            from = to;
            if ends.is_none() || to >= until {
                break;
            }
        }
    }
    LessonTimeline {
        steps: (0..played.steps.len()).map(step_start).collect(),
        reigns: bars,
        here: played
            .steps
            .get(step)
            .map_or(0, |_| offset_in(step, current)),
    }
}

/// Adds a bar. Bars that touch and have the same leader become one.
fn push_merged(bars: &mut Vec<LeaderBar>, bar: LeaderBar) {
    match bars.last_mut() {
        Some(last) if last.to == bar.from && last.term == bar.term => {
            (last.to, last.vacant_us) = (bar.to, bar.vacant_us);
        }
        _ if bar.from < bar.to => bars.push(bar),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_lessons::{Lesson, play};

    const LESSON: &str = "---
title: T
minutes: 1
learn: L.
---
```quorum
start 3 members seed 7
wait until leader
```
## Read
Words.
## See
Words.
```quorum
crash leader
wait until leader
```
## Read again
Words.
";

    fn play_lesson() -> (PlayedLesson, Vec<LeaderChange>) {
        let (session, played) = play(&Lesson::parse(LESSON).unwrap()).unwrap();
        (played, leader_changes(&session))
    }

    #[test]
    fn unseen_steps_have_no_bars() {
        let (played, changes) = play_lesson();
        let starts: Vec<Position> = played.steps.iter().map(|step| step.from).collect();
        let partial = timeline(&played, &changes, starts[0], (0, starts[0]));
        assert_eq!(
            (partial.steps, partial.reigns, partial.here),
            (vec![0, 333, 666], vec![], 0)
        );
        // The first step takes no time.
        let asked = timeline(&played, &changes, starts[1], (1, starts[1]));
        let first = LeaderBar {
            from: 0,
            to: 333,
            term: Some(Term(1)),
            vacant_us: None,
        };
        assert_eq!((asked.reigns, asked.here), (vec![first], 333));
    }

    #[test]
    fn leaderless_bar_separates_two_terms() {
        let (played, changes) = play_lesson();
        let last = played.steps[2].from;
        let all = timeline(&played, &changes, last, (2, last));
        let terms: Vec<Option<Term>> = all.reigns.iter().map(|bar| bar.term).collect();
        assert_eq!(terms, [Some(Term(1)), None, Some(Term(2))]);
        assert!(
            all.reigns.windows(2).all(|two| two[0].to == two[1].from),
            "without gaps"
        );
        assert_eq!((all.here, all.reigns[2].to), (666, 666));
        let crash = changes.iter().rposition(|bar| bar.1.is_none()).unwrap();
        let vacant = changes[crash + 1].0.time.since(changes[crash].0.time);
        assert_eq!(all.reigns[1].vacant_us, Some(vacant));
        // While nobody leads, nobody knows how long that will last.
        let meanwhile = Position {
            time: changes[crash].0.time.after(vacant / 2),
            ..changes[crash].0
        };
        let partial = timeline(&played, &changes, meanwhile, (1, meanwhile));
        assert_eq!(partial.reigns.last().unwrap().vacant_us, None);
    }
}
