//! Judges what a class has sent, a few links at a time. The page loads the lessons that the proofs name.

use super::assignment::Assignment;
use super::responses::{FormResponse, parse_responses};
use quorum_base::{CollectByInsert, pasted};
use quorum_lessons::{Grade, Homework, Lesson, SharedLesson, SubmissionError};
use quorum_sim::SimTime;
use quorum_words::language;
use std::collections::BTreeMap;

/// A run is shown from this long before the first thing that the student has done, in microseconds.
const LEAD_IN_US: u64 = 30_000;
/// A class is judged in so many rounds at most. Drawing the table after each link would take longer than judging it.
const MAX_BATCHES: usize = 20;

/// The proofs of a class, and the lessons that judge them.
#[derive(Default)]
pub struct Gradebook {
    pub(super) responses: Vec<FormResponse>,
    /// What is in each link that was sent, or why it cannot be read.
    pub(super) links: BTreeMap<String, Result<GradedHomework, SubmissionError>>,
    pub(super) assignments: Vec<Assignment>,
    /// The lessons that the proofs name.
    lessons_by_name: BTreeMap<String, LessonStatus>,
    /// The assignments that were opened from files, the last one first. They judge the proofs whose lesson is missing.
    local_assignments: Vec<usize>,
}

/// A homework, as far as it is judged.
pub(super) struct GradedHomework {
    pub homework: Homework,
    /// Its place among the assignments, once that is known.
    pub assignment: Option<usize>,
    /// By the step, from 0.
    pub grades: BTreeMap<usize, TaskGrade>,
    /// Whether it waits for a lesson that only the teacher has.
    pub needs_lesson: bool,
}

/// What a run is worth.
#[derive(Clone, PartialEq, Debug)]
pub enum TaskGrade {
    /// The run was played. The student began to act just after this moment.
    Judged(Grade, SimTime),
    /// The run cannot be judged, for this reason.
    Unclear(SubmissionError),
}

#[derive(Clone, Copy, PartialEq)]
enum LessonStatus {
    /// Its text is being loaded.
    Loading,
    Loaded(usize),
    /// It is not on the page's server, or cannot be read.
    Missing,
}

impl TaskGrade {
    pub fn is_goal_met(&self) -> bool {
        matches!(self, TaskGrade::Judged(grade, _) if grade.is_reached)
    }

    fn new(homework: &Homework, step: usize, lesson: &Lesson) -> TaskGrade {
        let grade = homework.submission(step).and_then(|submission| {
            let grade = submission.grade(lesson)?;
            let actions = submission
                .run
                .branches
                .iter()
                .flat_map(|branch| &branch.actions);
            let first = actions.rev().take(grade.actions).last();
            let start = first.map_or(submission.run.playhead.time, |action| action.time);
            Ok(TaskGrade::Judged(
                grade,
                SimTime(start.0.saturating_sub(LEAD_IN_US)),
            ))
        });
        grade.unwrap_or_else(TaskGrade::Unclear)
    }
}

impl GradedHomework {
    fn new(homework: Homework) -> GradedHomework {
        GradedHomework {
            homework,
            assignment: None,
            grades: BTreeMap::new(),
            needs_lesson: false,
        }
    }
}

impl Gradebook {
    /// Takes the text in the place of the last one. Returns the names of the lessons to load: see [`Gradebook::add_loaded_lesson`].
    pub fn set_input(&mut self, text: &str) -> Vec<String> {
        self.responses = parse_responses(text);
        let mut known = std::mem::take(&mut self.links);
        let links = self
            .responses
            .iter()
            .flat_map(|response| response.links.clone());
        for link in links.collect::<Vec<_>>() {
            if self.links.contains_key(&link) {
                continue;
            }
            let graded = known
                .remove(&link)
                .unwrap_or_else(|| self.parse_link(&link));
            self.links.insert(link, graded);
        }
        let names = self
            .links
            .values()
            .flatten()
            .map(|graded| &graded.homework.lesson);
        let mut wanted = Vec::new();
        for name in names {
            if !self.lessons_by_name.contains_key(name) {
                self.lessons_by_name
                    .insert(name.clone(), LessonStatus::Loading);
                wanted.push(name.clone());
            }
        }
        wanted
    }

    /// Reads a link, and the lesson in it if it has one. The name of that is added to its title: a student could write an easier
    /// lesson with the same title.
    fn parse_link(&mut self, link: &str) -> Result<GradedHomework, SubmissionError> {
        let homework = Homework::from_link(link)?;
        let name = &homework.lesson;
        if !matches!(
            self.lessons_by_name.get(name),
            Some(LessonStatus::Loaded(_))
        ) && let Some(Ok(handout)) = SharedLesson::from_link(link)
            && handout.name() == *name
            && let Ok(index) = self.add_assignment(handout.in_language(language().code()))
        {
            self.assignments[index].lesson.title += &format!(" ({name})");
            self.lessons_by_name
                .insert(name.clone(), LessonStatus::Loaded(index));
            self.retry_unmatched();
        }
        Ok(GradedHomework::new(homework))
    }

    /// Adds the lesson in a text to the assignments, and returns its place.
    fn add_assignment(&mut self, text: &str) -> Result<usize, String> {
        let (text, lesson) = pasted::parse_with_cleanup(text, Lesson::parse);
        let lesson = lesson.map_err(|errors| errors.render("lesson"))?;
        self.assignments.push(Assignment::new(lesson, &text));
        Ok(self.assignments.len() - 1)
    }

    /// The names of the lessons that are being loaded.
    pub fn pending_lessons(&self) -> impl Iterator<Item = &str> {
        let pending = self
            .lessons_by_name
            .iter()
            .filter(|(_, status)| **status == LessonStatus::Loading);
        pending.map(|(name, _)| &name[..])
    }

    /// Takes the text that was loaded for a lesson. Returns `false`, and goes on waiting, if it is none.
    pub fn add_loaded_lesson(&mut self, name: &str, text: &str) -> bool {
        let index = self.add_assignment(text);
        index
            .map(|index| {
                self.lessons_by_name
                    .insert(name.to_owned(), LessonStatus::Loaded(index))
            })
            .is_ok()
    }

    /// Stops waiting for a lesson: the server does not have it.
    pub fn mark_lesson_missing(&mut self, name: &str) {
        self.lessons_by_name
            .insert(name.to_owned(), LessonStatus::Missing);
    }

    /// Takes the file of a lesson that only the teacher has.
    ///
    /// # Errors
    /// The mistakes in it.
    pub fn add_local_lesson(&mut self, text: &str) -> Result<(), String> {
        let index = self.add_assignment(text)?;
        self.local_assignments.insert(0, index);
        self.retry_unmatched();
        Ok(())
    }

    fn retry_unmatched(&mut self) {
        self.links
            .values_mut()
            .flatten()
            .for_each(|graded| graded.needs_lesson = false);
    }

    /// Whether there are proofs that wait for the file of their lesson.
    pub fn needs_lesson(&self) -> bool {
        self.links
            .values()
            .flatten()
            .any(|graded| graded.needs_lesson)
    }

    /// Whether [`Gradebook::grade_batch`] has something to do.
    pub fn has_work(&self) -> bool {
        self.next_ungraded().is_some()
    }

    /// The next link to judge.
    fn next_ungraded(&self) -> Option<&String> {
        let is_due = |graded: &GradedHomework| {
            let is_loading =
                self.lessons_by_name.get(&graded.homework.lesson) == Some(&LessonStatus::Loading);
            graded.assignment.is_none() && !graded.needs_lesson && !is_loading
        };
        let mut links = self.responses.iter().flat_map(|response| &response.links);
        links.find(|link| matches!(self.links.get(*link), Some(Ok(graded)) if is_due(graded)))
    }

    /// Plays the runs of the next few links.
    pub fn grade_batch(&mut self) {
        (0..self.links.len().div_ceil(MAX_BATCHES)).for_each(|_| self.grade_next());
    }

    fn grade_next(&mut self) {
        let next = self.next_ungraded().cloned();
        let Some(Ok(graded)) = next.and_then(|link| self.links.get_mut(&link)) else {
            return;
        };
        let homework = &graded.homework;
        let grade_with = |index: usize| {
            let Assignment { lesson, columns } = &self.assignments[index];
            let steps = columns.iter().map(|column| column.step);
            let done = steps.filter(|step| homework.runs.contains_key(step));
            let grades = done.map(|step| (step, TaskGrade::new(homework, step, lesson)));
            (index, grades.collect_by_insert::<BTreeMap<_, _>>())
        };
        let found = match self.lessons_by_name.get(&homework.lesson) {
            Some(LessonStatus::Loaded(index)) => Some(grade_with(*index)),
            // Of the teacher's files, it is the first one whose runs begin in the same way.
            _ => self
                .local_assignments
                .iter()
                .map(|index| grade_with(*index))
                .find(|(_, grades)| {
                    homework.runs.is_empty()
                        || grades
                            .values()
                            .any(|grade| matches!(grade, TaskGrade::Judged(..)))
                }),
        };
        match found {
            Some((index, grades)) => (graded.assignment, graded.grades) = (Some(index), grades),
            None => graded.needs_lesson = true,
        }
    }
}
