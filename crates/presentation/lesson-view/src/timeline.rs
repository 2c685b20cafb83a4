//! The lesson timeline: a progress bar with evenly spaced steps, which also shows when the cluster had a leader.

use quorum_base::SharedSort;
use quorum_lessons::{PlayedLesson, PlayedStep};
use quorum_raft::Term;
use quorum_timeline::{MemberStatus, Position, Session};

/// The length of the lesson timeline. Offsets on it are in thousandths.
const LENGTH_PERMILLE: u64 = 1_000;

/// A change of leadership: its position in the simulation run, and the new leader's term (`None` for no leader).
pub type LeaderChange = (Position, Option<Term>);

/// The view model of a lesson's progress bar. All offsets are in thousandths of its length.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LessonTimeline {
    /// The offset at which each lesson step starts.
    pub step_offsets: Vec<u64>,
    /// The periods with and without a leader, from left to right, as far as the student has played the lesson.
    pub leader_bars: Vec<LeaderBar>,
    /// The offset of the playhead.
    pub playhead: u64,
}

/// A segment of the lesson timeline during which the cluster had the same leader, or no leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LeaderBar {
    pub from: u64,
    pub to: u64,
    /// The leader's term, or `None` if the cluster had no leader.
    pub term: Option<Term>,
    /// The duration of a period without a leader. It is `None` until the student has seen the next leader elected.
    pub leaderless_us: Option<u64>,
}

/// Returns the changes of leadership, in order, in a simulation run that has been played to its end.
pub fn leader_changes(session: &Session) -> Vec<LeaderChange> {
    let lanes = session.summary().member_timelines();
    let intervals = lanes.iter().flat_map(|lane| &lane.stretches);
    let mut positions: Vec<Position> = intervals.map(|interval| interval.from).collect();
    positions.shared_sort();
    let mut changes: Vec<LeaderChange> = Vec::new();
    for at in positions {
        let terms = lanes.iter().filter_map(|lane| {
            let intervals = &lane.stretches;
            let after = intervals.partition_point(|interval| interval.from <= at);
            let now = intervals.get(after.checked_sub(1)?)?;
            (now.standing == MemberStatus::Leader).then_some(now.term)
        });
        // A stale leader may not know yet that it has been replaced, so the highest term wins.
        let term = terms.max();
        match changes.last_mut() {
            Some(last) if last.0 == at => last.1 = term,
            Some(last) if last.1 == term => {}
            _ => changes.push((at, term)),
        }
    }
    changes
}

/// Lays out the lesson's progress bar. Periods with and without a leader are shown only up to `seen`, the furthest
/// position that the student has watched. `step` is the current lesson step, and `current` the playhead's position.
pub fn timeline(
    played: &PlayedLesson,
    changes: &[LeaderChange],
    seen: Position,
    (step, current): (usize, Position),
) -> LessonTimeline {
    let steps = &played.steps;
    let count = steps.len() as u64;
    let step_start = |step: usize| step as u64 * LENGTH_PERMILLE / count;
    let offset_in = |number: usize, position: Position| {
        let span = &steps[number];
        let total = span.end.time.since(span.start.time);
        let passed = position.time.min(span.end.time).since(span.start.time);
        let length = step_start(number + 1) - step_start(number);
        step_start(number) + (passed * length).checked_div(total).unwrap_or(0)
    };
    let mut bars: Vec<LeaderBar> = Vec::new();
    for (number, span) in steps.iter().enumerate() {
        let offset_of = |position: Position| offset_in(number, position);
        // A step in which no time passes counts as seen when the next one has begun.
        let has_started = |next: &PlayedStep| step > number && next.start <= seen;
        let until = if seen > span.end || steps.get(number + 1).is_some_and(has_started) {
            step_start(number + 1)
        } else if seen > span.start {
            offset_of(seen)
        } else {
            break;
        };
        let first = changes.partition_point(|change| change.0 <= span.start);
        let mut from = step_start(number);
        for (index, (since, term)) in changes.iter().enumerate().skip(first.saturating_sub(1)) {
            let next = changes.get(index + 1).map(|next| next.0);
            let ends = next.filter(|next| *next < span.end);
            let to = ends.map_or(until, |next| offset_of(next).min(until));
            let over = next.filter(|next| term.is_none() && *next <= seen);
            let bar = LeaderBar {
                from,
                to,
                term: *term,
                leaderless_us: over.map(|next| next.time.since(since.time)),
            };
            push_merged(&mut bars, bar);
            from = to;
            if ends.is_none() || to >= until {
                break;
            }
        }
    }
    LessonTimeline {
        step_offsets: (0..steps.len()).map(step_start).collect(),
        leader_bars: bars,
        playhead: steps.get(step).map_or(0, |_| offset_in(step, current)),
    }
}

/// Appends `bar`, or extends the last bar if the two are adjacent and have the same term. Empty bars are dropped.
fn push_merged(bars: &mut Vec<LeaderBar>, bar: LeaderBar) {
    match bars.last_mut() {
        Some(last) if last.to == bar.from && last.term == bar.term => {
            (last.to, last.leaderless_us) = (bar.to, bar.leaderless_us);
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
        let starts: Vec<Position> = played.steps.iter().map(|step| step.start).collect();
        let partial = timeline(&played, &changes, starts[0], (0, starts[0]));
        assert_eq!(partial.step_offsets, [0, 333, 666]);
        assert_eq!((partial.leader_bars, partial.playhead), (vec![], 0));
        // The first step takes no time.
        let asked = timeline(&played, &changes, starts[1], (1, starts[1]));
        let first = LeaderBar {
            from: 0,
            to: 333,
            term: Some(Term(1)),
            leaderless_us: None,
        };
        assert_eq!((asked.leader_bars, asked.playhead), (vec![first], 333));
    }

    #[test]
    fn leaderless_bar_separates_two_terms() {
        let (played, changes) = play_lesson();
        let last = played.steps[2].start;
        let all = timeline(&played, &changes, last, (2, last));
        let terms: Vec<Option<Term>> = all.leader_bars.iter().map(|bar| bar.term).collect();
        assert_eq!(terms, [Some(Term(1)), None, Some(Term(2))]);
        let mut pairs = all.leader_bars.windows(2);
        assert!(pairs.all(|pair| pair[0].to == pair[1].from), "no gaps");
        assert_eq!((all.playhead, all.leader_bars[2].to), (666, 666));
        let crash = changes.iter().rposition(|bar| bar.1.is_none()).unwrap();
        let vacant = changes[crash + 1].0.time.since(changes[crash].0.time);
        assert_eq!(all.leader_bars[1].leaderless_us, Some(vacant));
        // The duration of a leaderless period is not revealed while it lasts.
        let meanwhile = Position {
            time: changes[crash].0.time.after(vacant / 2),
            ..changes[crash].0
        };
        let partial = timeline(&played, &changes, meanwhile, (1, meanwhile));
        assert_eq!(partial.leader_bars.last().unwrap().leaderless_us, None);
    }
}
