//! The timeline of a lesson: its steps at equal distances, and who led between them.

use quorum_base::SharedSort;
use quorum_lessons::PlayedLesson;
use quorum_raft::Term;
use quorum_timeline::{MemberStatus, Position, Session};

/// The length of the line.
const LENGTH: u64 = 1_000;

/// From this position on a member leads in this term, or nobody leads.
pub type Reign = (Position, Option<Term>);

/// The timeline of a lesson. Places are thousandths of its length.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LessonLine {
    /// Where the steps begin.
    pub steps: Vec<u64>,
    /// Who led, as far as the learner has seen it, from left to right.
    pub reigns: Vec<Bar>,
    /// Where the learner is.
    pub here: u64,
}

/// A part of the line in which the same member led, or nobody.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bar {
    pub from: u64,
    pub to: u64,
    /// The leader's term; `None` if nobody led.
    pub term: Option<Term>,
    /// How long nobody led, in microseconds. Known once the learner has seen the next leader.
    pub vacant_us: Option<u64>,
}

/// Who led when, in a run that has been played to its end.
pub fn reigns(session: &Session) -> Vec<Reign> {
    let lanes = session.summary().member_timelines();
    let stretches = lanes.iter().flat_map(|lane| &lane.stretches);
    let mut changes: Vec<Position> = stretches.map(|stretch| stretch.from).collect();
    changes.shared_sort();
    let mut reigns: Vec<Reign> = Vec::new();
    for at in changes {
        let terms = lanes.iter().filter_map(|lane| {
            let after = lane.stretches.partition_point(|stretch| stretch.from <= at);
            let now = lane.stretches.get(after.checked_sub(1)?)?;
            (now.standing == MemberStatus::Leader).then_some(now.term)
        });
        // An old leader may not know yet that it has been replaced.
        let term = terms.max();
        match reigns.last_mut() {
            Some(last) if last.0 == at => last.1 = term,
            Some(last) if last.1 == term => {}
            _ => reigns.push((at, term)),
        }
    }
    reigns
}

/// The timeline of a lesson that the learner has seen up to `seen`. They are at this position of a step now.
pub fn line(
    played: &PlayedLesson,
    reigns: &[Reign],
    seen: Position,
    (step, here): (usize, Position),
) -> LessonLine {
    let count = played.steps.len() as u64;
    let begin = |step: usize| step as u64 * LENGTH / count;
    let place_in = |number: usize, position: Position| {
        let place = &played.steps[number];
        let all = place.end.time.since(place.from.time);
        let passed = position.time.min(place.end.time).since(place.from.time);
        let length = begin(number + 1) - begin(number);
        begin(number) + (passed * length).checked_div(all).unwrap_or(0)
    };
    let mut bars: Vec<Bar> = Vec::new();
    for (number, place) in played.steps.iter().enumerate() {
        let place_of = |position: Position| place_in(number, position);
        // A step in which no time passes counts as seen when the next one has begun.
        let is_seen = seen > place.end
            || played
                .steps
                .get(number + 1)
                .is_some_and(|next| step > number && next.from <= seen);
        let until = match is_seen {
            true => begin(number + 1),
            false if seen > place.from => place_of(seen),
            false => break,
        };
        let first = reigns.partition_point(|reign| reign.0 <= place.from);
        let mut from = begin(number);
        for (place, (since, term)) in reigns.iter().enumerate().skip(first.saturating_sub(1)) {
            let next = reigns.get(place + 1).map(|next| next.0);
            let ends = next.filter(|next| *next < played.steps[number].end);
            let to = ends.map_or(until, |next| place_of(next).min(until));
            let over = next.filter(|next| term.is_none() && *next <= seen);
            join(
                &mut bars,
                Bar {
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
    LessonLine {
        steps: (0..played.steps.len()).map(begin).collect(),
        reigns: bars,
        here: played.steps.get(step).map_or(0, |_| place_in(step, here)),
    }
}

/// Adds a bar. Bars that touch and have the same leader become one.
fn join(bars: &mut Vec<Bar>, bar: Bar) {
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

    fn lesson() -> (PlayedLesson, Vec<Reign>) {
        let (session, played) = play(&Lesson::parse(LESSON).unwrap()).unwrap();
        (played, reigns(&session))
    }

    #[test]
    fn what_was_not_seen_yet_is_not_drawn() {
        let (played, reigns) = lesson();
        let places: Vec<Position> = played.steps.iter().map(|step| step.from).collect();
        let begun = line(&played, &reigns, places[0], (0, places[0]));
        assert_eq!(
            (begun.steps, begun.reigns, begun.here),
            (vec![0, 333, 666], vec![], 0)
        );
        // The first step takes no time.
        let asked = line(&played, &reigns, places[1], (1, places[1]));
        let first = Bar {
            from: 0,
            to: 333,
            term: Some(Term(1)),
            vacant_us: None,
        };
        assert_eq!((asked.reigns, asked.here), (vec![first], 333));
    }

    #[test]
    fn between_two_leaders_nobody_leads() {
        let (played, reigns) = lesson();
        let last = played.steps[2].from;
        let all = line(&played, &reigns, last, (2, last));
        let terms: Vec<Option<Term>> = all.reigns.iter().map(|reign| reign.term).collect();
        assert_eq!(terms, [Some(Term(1)), None, Some(Term(2))]);
        assert!(
            all.reigns.windows(2).all(|two| two[0].to == two[1].from),
            "without gaps"
        );
        assert_eq!((all.here, all.reigns[2].to), (666, 666));
        let crash = reigns.iter().rposition(|reign| reign.1.is_none()).unwrap();
        let vacant = reigns[crash + 1].0.time.since(reigns[crash].0.time);
        assert_eq!(all.reigns[1].vacant_us, Some(vacant));
        // While nobody leads, nobody knows how long that will last.
        let meanwhile = Position {
            time: reigns[crash].0.time.after(vacant / 2),
            ..reigns[crash].0
        };
        let begun = line(&played, &reigns, meanwhile, (1, meanwhile));
        assert_eq!(begun.reigns.last().unwrap().vacant_us, None);
    }
}
