//! The glossary terms that the status line may use in the first lessons of the course.

use crate::terms::introductions;
use quorum_lessons::Lesson;
use quorum_view::narrator::Narration;
use quorum_words::glossary::{find_mentions, terms};

/// The lessons that introduce the terms of an ordinary write and election, in the order of the course.
pub const FIRST_LESSONS: [&str; 5] = [
    "keys",
    "one-member",
    "choosing-a-leader",
    "any-member",
    "majority-commit",
];

/// The terms that the course has introduced by some step. The glossary lists them first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Vocabulary {
    term_count: usize,
}

impl Vocabulary {
    /// Returns the vocabulary of each step of the lesson `name`. The list is empty unless the
    /// lesson is one of [`FIRST_LESSONS`].
    pub fn by_step(name: &str, lesson: &Lesson) -> Vec<Vocabulary> {
        if !FIRST_LESSONS.contains(&name) {
            return Vec::new();
        }
        let introduced = introductions(&[lesson]);
        // The first term that the lesson has yet to introduce ends the vocabulary.
        let at_step = |step: usize| {
            let index = |key| terms().iter().position(|term| term.key == key);
            let indexes = |is_later: bool| {
                let matching = introduced
                    .iter()
                    .filter(move |it| (it.step > step) == is_later);
                matching.filter_map(|it| index(it.term.key))
            };
            let after_last = || Some(indexes(false).max()? + 1);
            let term_count = indexes(true).min().or_else(after_last)?;
            Some(Vocabulary { term_count })
        };
        (0..lesson.steps.len()).filter_map(at_step).collect()
    }

    /// Ends the status line before its first sentence with a term that hasn't been introduced.
    pub fn restrict(self, narration: &mut Narration) {
        let taught = &terms()[..self.term_count];
        narration.keep_sentences_while(&|sentence| {
            let mentions = find_mentions(sentence);
            mentions.iter().all(|(_, term)| taught.contains(term))
        });
    }
}
