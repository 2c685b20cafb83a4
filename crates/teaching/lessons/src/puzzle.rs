//! Which tasks are puzzles, and whether they say the same in another language.

use super::lesson::{Lesson, Puzzle, StepExtras};
use super::lint::Lint;
use super::markdown::Section;
use super::parser::step_sections;

/// Whether each step in the file of a lesson is a puzzle.
pub fn puzzle_flags(lesson: &str) -> Vec<bool> {
    let is_puzzle = |section: Section<'_>| section.fences_tagged("do").any(|fence| fence.is_puzzle);
    step_sections(lesson).map(is_puzzle).collect()
}

/// Finds puzzles that say something else than in another language. Only the words may differ. The line numbers are
/// those of `lesson`.
pub fn compare_puzzles(lesson: &str, other: &str) -> Vec<Lint> {
    let (Ok((lesson, puzzles)), Ok((_, others))) = (
        Lesson::parse_with_extras(lesson),
        Lesson::parse_with_extras(other),
    ) else {
        return Vec::new();
    };
    let key = |extras: &StepExtras| {
        let Puzzle {
            near_misses,
            hint_skip_conditions: skip_if,
        } = extras.puzzle.clone()?;
        let near_misses = near_misses.into_iter();
        let skip_if = skip_if.into_iter();
        Some((
            near_misses
                .map(|miss| (miss.goal, miss.condition.tests))
                .collect::<Vec<_>>(),
            skip_if
                .map(|condition| condition.map(|condition| condition.tests))
                .collect::<Vec<_>>(),
        ))
    };
    let pairs = lesson.steps.iter().zip(puzzles.iter().zip(&others));
    let differ = pairs.filter(|(_, (ours, other))| key(ours) != key(other));
    differ
        .map(|(step, _)| Lint::at_step(step, "the puzzle differs from the other language"))
        .collect()
}
