//! Which tasks are puzzles, and whether they say the same in another language.

use super::flaw::Flaw;
use super::lesson::{Besides, Lesson, Puzzle};
use super::markdown::Section;
use super::parser::steps;

/// Whether each step in the file of a lesson is a puzzle.
pub fn puzzles(lesson: &str) -> Vec<bool> {
    let counts = |section: Section<'_>| section.fenced("do").any(|fence| fence.counts_moves);
    steps(lesson).map(counts).collect()
}

/// Finds puzzles that say something else than in another language. Only the words may differ. The line numbers are
/// those of `lesson`.
pub fn compare_puzzles(lesson: &str, other: &str) -> Vec<Flaw> {
    let (Ok((lesson, puzzles)), Ok((_, others))) = (Lesson::read(lesson), Lesson::read(other))
    else {
        return Vec::new();
    };
    let says = |besides: &Besides| {
        let Puzzle {
            near_misses,
            needless,
        } = besides.puzzle.clone()?;
        let near_misses = near_misses.into_iter();
        let needless = needless.into_iter();
        Some((
            near_misses
                .map(|miss| (miss.goal, miss.condition.tests))
                .collect::<Vec<_>>(),
            needless
                .map(|condition| condition.map(|condition| condition.tests))
                .collect::<Vec<_>>(),
        ))
    };
    let pairs = lesson.steps.iter().zip(puzzles.iter().zip(&others));
    let differ = pairs.filter(|(_, (one, other))| says(one) != says(other));
    differ
        .map(|(step, _)| Flaw::of(step, "the puzzle differs from the other language"))
        .collect()
}
