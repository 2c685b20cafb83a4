//! Frozen copies of puzzles from an earlier release (cluster, goals and solution), kept so that old submissions can
//! still be graded. Never edit them.

use super::lesson::Lesson;

/// Pairs of a lesson name and the Markdown source of its puzzle in an earlier release.
const ARCHIVED_SOURCES: [(&str, &str); 7] = [
    ("back-to-power", include_str!("earlier/back-to-power.md")),
    ("done-unheard", include_str!("earlier/done-unheard.md")),
    ("late-success", include_str!("earlier/late-success.md")),
    ("old-answer", include_str!("earlier/old-answer.md")),
    ("one-rule-less", include_str!("earlier/one-rule-less.md")),
    ("two-had-it", include_str!("earlier/two-had-it.md")),
    ("two-leaders", include_str!("earlier/two-leaders.md")),
];

/// Returns the earlier release's version of the named puzzle lesson, if there is one.
pub(super) fn archived_puzzle(name: &str) -> Option<Lesson> {
    let (_, text) = ARCHIVED_SOURCES.iter().find(|(known, _)| *known == name)?;
    Lesson::parse(text).ok()
}
