//! Puzzles of the course as they were in an earlier release, so that its proofs stay valid: the cluster, the goals and a
//! way to reach them. Nothing here is ever changed.

use super::lesson::Lesson;

/// The names of these puzzles, and their files.
const LEGACY_PUZZLES: [(&str, &str); 7] = [
    ("back-to-power", include_str!("earlier/back-to-power.md")),
    ("done-unheard", include_str!("earlier/done-unheard.md")),
    ("late-success", include_str!("earlier/late-success.md")),
    ("old-answer", include_str!("earlier/old-answer.md")),
    ("one-rule-less", include_str!("earlier/one-rule-less.md")),
    ("two-had-it", include_str!("earlier/two-had-it.md")),
    ("two-leaders", include_str!("earlier/two-leaders.md")),
];

/// A puzzle as it was, by the name of its lesson.
pub(super) fn legacy_puzzle(name: &str) -> Option<Lesson> {
    let (_, text) = LEGACY_PUZZLES.iter().find(|(known, _)| *known == name)?;
    Lesson::parse(text).ok()
}
