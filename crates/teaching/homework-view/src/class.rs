//! Judges what a class has sent, a few links at a time. The page loads the lessons that the proofs name.

use super::assignment::Assignment;
use super::sent::{Sent, sent};
use quorum_base::{CollectByInsert, pasted};
use quorum_lessons::{Grade, Homework, Lesson, SharedLesson, SubmissionError};
use quorum_sim::SimTime;
use quorum_words::language;
use std::collections::BTreeMap;

/// A run is shown from this long before the first thing that the student has done, in microseconds.
const LEAD_US: u64 = 30_000;
/// A class is judged in so many rounds at most. Drawing the table after each link would take longer than judging it.
const ROUNDS: usize = 20;

/// The proofs of a class, and the lessons that judge them.
#[derive(Default)]
pub struct Class {
    pub(super) sent: Vec<Sent>,
    /// What is in each link that was sent, or why it cannot be read.
    pub(super) links: BTreeMap<String, Result<Marked, SubmissionError>>,
    pub(super) assignments: Vec<Assignment>,
    /// The lessons that the proofs name.
    named: BTreeMap<String, Named>,
    /// The assignments that were opened from files, the last one first. They judge the proofs whose lesson is missing.
    own: Vec<usize>,
}

/// A homework, as far as it is judged.
pub(super) struct Marked {
    pub homework: Homework,
    /// Its place among the assignments, once that is known.
    pub assignment: Option<usize>,
    /// By the step, from 0.
    pub verdicts: BTreeMap<usize, Verdict>,
    /// Whether it waits for a lesson that only the teacher has.
    pub lacks: bool,
}

/// What a run is worth.
#[derive(Clone, PartialEq, Debug)]
pub enum Verdict {
    /// The run was played. The student began to act just after this moment.
    Judged(Grade, SimTime),
    /// The run cannot be judged, for this reason.
    Unclear(SubmissionError),
}

#[derive(Clone, Copy, PartialEq)]
enum Named {
    /// Its text is being loaded.
    Coming,
    Here(usize),
    /// It is not on the page's server, or cannot be read.
    Missing,
}

impl Verdict {
    pub fn is_reached(&self) -> bool {
        matches!(self, Verdict::Judged(judged, _) if judged.is_reached)
    }

    fn of(homework: &Homework, step: usize, lesson: &Lesson) -> Verdict {
        let judged = homework.submission(step).and_then(|proof| {
            let judged = proof.grade(lesson)?;
            let actions = proof.run.branches.iter().flat_map(|branch| &branch.actions);
            let first = actions.rev().take(judged.actions).last();
            let began = first.map_or(proof.run.playhead.time, |action| action.time);
            Ok(Verdict::Judged(
                judged,
                SimTime(began.0.saturating_sub(LEAD_US)),
            ))
        });
        judged.unwrap_or_else(Verdict::Unclear)
    }
}

impl Marked {
    fn new(homework: Homework) -> Marked {
        Marked {
            homework,
            assignment: None,
            verdicts: BTreeMap::new(),
            lacks: false,
        }
    }
}

impl Class {
    /// Takes the text in the place of the last one. Returns the names of the lessons to load: see [`Class::take`].
    pub fn paste(&mut self, text: &str) -> Vec<String> {
        self.sent = sent(text);
        let mut known = std::mem::take(&mut self.links);
        let links = self.sent.iter().flat_map(|sent| sent.links.clone());
        for link in links.collect::<Vec<_>>() {
            if self.links.contains_key(&link) {
                continue;
            }
            let marked = known.remove(&link).unwrap_or_else(|| self.read(&link));
            self.links.insert(link, marked);
        }
        let names = self
            .links
            .values()
            .flatten()
            .map(|marked| &marked.homework.lesson);
        let mut wanted = Vec::new();
        for name in names {
            if !self.named.contains_key(name) {
                self.named.insert(name.clone(), Named::Coming);
                wanted.push(name.clone());
            }
        }
        wanted
    }

    /// Reads a link, and the lesson in it if it has one. The name of that is added to its title: a student could write an easier
    /// lesson with the same title.
    fn read(&mut self, link: &str) -> Result<Marked, SubmissionError> {
        let homework = Homework::from_link(link)?;
        let name = &homework.lesson;
        if !matches!(self.named.get(name), Some(Named::Here(_)))
            && let Some(Ok(handout)) = SharedLesson::from_link(link)
            && handout.name() == *name
            && let Ok(place) = self.add(handout.in_language(language().code()))
        {
            self.assignments[place].lesson.title += &format!(" ({name})");
            self.named.insert(name.clone(), Named::Here(place));
            self.judge_again();
        }
        Ok(Marked::new(homework))
    }

    /// Adds the lesson in a text to the assignments, and returns its place.
    fn add(&mut self, text: &str) -> Result<usize, String> {
        let (text, lesson) = pasted::parse_with_cleanup(text, Lesson::parse);
        let lesson = lesson.map_err(|errors| errors.render("lesson"))?;
        self.assignments.push(Assignment::new(lesson, &text));
        Ok(self.assignments.len() - 1)
    }

    /// The names of the lessons that are being loaded.
    pub fn coming(&self) -> impl Iterator<Item = &str> {
        let coming = self
            .named
            .iter()
            .filter(|(_, named)| **named == Named::Coming);
        coming.map(|(name, _)| &name[..])
    }

    /// Takes the text that was loaded for a lesson. Returns `false`, and goes on waiting, if it is none.
    pub fn take(&mut self, name: &str, text: &str) -> bool {
        let place = self.add(text);
        place
            .map(|place| self.named.insert(name.to_owned(), Named::Here(place)))
            .is_ok()
    }

    /// Stops waiting for a lesson: the server does not have it.
    pub fn miss(&mut self, name: &str) {
        self.named.insert(name.to_owned(), Named::Missing);
    }

    /// Takes the file of a lesson that only the teacher has.
    ///
    /// # Errors
    /// The mistakes in it.
    pub fn open(&mut self, text: &str) -> Result<(), String> {
        let place = self.add(text)?;
        self.own.insert(0, place);
        self.judge_again();
        Ok(())
    }

    fn judge_again(&mut self) {
        self.links
            .values_mut()
            .flatten()
            .for_each(|marked| marked.lacks = false);
    }

    /// Whether there are proofs that wait for the file of their lesson.
    pub fn lacks(&self) -> bool {
        self.links.values().flatten().any(|marked| marked.lacks)
    }

    /// Whether [`Class::judge`] has something to do.
    pub fn has_work(&self) -> bool {
        self.next().is_some()
    }

    /// The next link to judge.
    fn next(&self) -> Option<&String> {
        let is_due = |marked: &Marked| {
            let is_coming = self.named.get(&marked.homework.lesson) == Some(&Named::Coming);
            marked.assignment.is_none() && !marked.lacks && !is_coming
        };
        let mut links = self.sent.iter().flat_map(|sent| &sent.links);
        links.find(|link| matches!(self.links.get(*link), Some(Ok(marked)) if is_due(marked)))
    }

    /// Plays the runs of the next few links.
    pub fn judge(&mut self) {
        (0..self.links.len().div_ceil(ROUNDS)).for_each(|_| self.judge_next());
    }

    fn judge_next(&mut self) {
        let next = self.next().cloned();
        let Some(Ok(marked)) = next.and_then(|link| self.links.get_mut(&link)) else {
            return;
        };
        let homework = &marked.homework;
        let by = |place: usize| {
            let Assignment { lesson, columns } = &self.assignments[place];
            let steps = columns.iter().map(|column| column.step);
            let done = steps.filter(|step| homework.runs.contains_key(step));
            let verdicts = done.map(|step| (step, Verdict::of(homework, step, lesson)));
            (place, verdicts.collect_by_insert::<BTreeMap<_, _>>())
        };
        let found = match self.named.get(&homework.lesson) {
            Some(Named::Here(place)) => Some(by(*place)),
            // Of the teacher's files, it is the first one whose runs begin in the same way.
            _ => self
                .own
                .iter()
                .map(|place| by(*place))
                .find(|(_, verdicts)| {
                    homework.runs.is_empty()
                        || verdicts
                            .values()
                            .any(|it| matches!(it, Verdict::Judged(..)))
                }),
        };
        match found {
            Some((place, verdicts)) => {
                (marked.assignment, marked.verdicts) = (Some(place), verdicts)
            }
            None => marked.lacks = true,
        }
    }
}
