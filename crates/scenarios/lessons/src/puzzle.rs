//! Finds a lesson's puzzles (tasks whose moves are counted) and compares them between translations.

use super::lesson::StepExtras;
use super::lint::{Lint, compare_translated_extras};
use super::markdown::Section;
use super::parser::step_sections;

/// Returns, for each step in a lesson's Markdown source, whether it is a puzzle.
pub fn is_puzzle_by_step(lesson: &str) -> Vec<bool> {
    let is_puzzle = |section: Section<'_>| section.fences_tagged("do").any(|fence| fence.is_puzzle);
    step_sections(lesson).map(is_puzzle).collect()
}

/// Reports puzzles that trigger hints or feedback differently in two translations. Line numbers refer to `lesson`.
pub fn compare_translated_puzzles(lesson: &str, other: &str) -> Vec<Lint> {
    let key = |extras: &StepExtras| -> Option<(Vec<_>, Vec<_>)> {
        let puzzle = extras.puzzle.clone()?;
        let misses = puzzle.near_misses.into_iter();
        let misses = misses.map(|miss| (miss.goal_index, miss.condition.tests));
        let skip_if = puzzle.hint_skip_conditions.into_iter();
        let skip_if = skip_if.map(|condition| condition.map(|condition| condition.tests));
        Some((misses.collect(), skip_if.collect()))
    };
    let message = "the puzzle differs from the other language";
    compare_translated_extras(lesson, other, message, &|a, b| key(a) != key(b))
}
