//! Everything that a learner has done in a lesson, in one link: `#by=Ana&lesson=catching-up&p=…`. `docs/homework.md`
//! describes the format.

use super::submission::{
    Submission, SubmissionError, fragment_param, percent_encode, sanitize_name,
};
use quorum_timeline::{MAX_LINK, OpenError, Saved, link_codec};
use std::collections::BTreeMap;

/// The longest explanation, in characters.
pub const MAX_EXPLANATION_CHARS: usize = 10_000;

/// The key of the runs and the explanations in the fragment of a link.
const FRAGMENT_KEY: &str = "p";

/// Separates the parts. None of them contains it.
const SEPARATOR: char = '\0';

/// What a learner hands in. All its texts are untrusted.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Homework {
    /// The lesson, as a [`Submission`] names it.
    pub lesson: String,
    /// The name of the learner; can be empty.
    pub by: String,
    /// The [code](Saved::to_code) of the run that has done each task, by the number of its step, from 0.
    pub runs: BTreeMap<usize, String>,
    /// The explanations, by the step that has asked for each. That of `None` is about the whole lesson.
    pub explanations: BTreeMap<Option<usize>, String>,
}

impl Homework {
    /// Whether the learner has done no task, and explained nothing.
    pub fn is_empty(&self) -> bool {
        self.runs.is_empty() && self.nonempty_explanations().next().is_none()
    }

    /// The explanation of a step, or of the whole lesson; `None` if there is only space in it.
    pub fn explanation(&self, step: Option<usize>) -> Option<&str> {
        let text = self.explanations.get(&step)?.trim();
        (!text.is_empty()).then_some(text)
    }

    fn nonempty_explanations(&self) -> impl Iterator<Item = (Option<usize>, &str)> {
        let steps = self.explanations.keys();
        steps.filter_map(|step| Some((*step, self.explanation(*step)?)))
    }

    /// The proof of one task, to be judged.
    ///
    /// # Errors
    /// The learner has not done this task, or its run cannot be read.
    pub fn submission(&self, step: usize) -> Result<Submission, SubmissionError> {
        let code = self.runs.get(&step).ok_or(SubmissionError::NoTask)?;
        Ok(Submission {
            lesson: self.lesson.clone(),
            step,
            by: self.by.clone(),
            run: Saved::from_text(code)?,
        })
    }

    /// The fragment of a link, however long it is.
    pub fn to_text(&self) -> String {
        let runs = { self.runs.iter() }.map(|(step, code)| format!("r{}={code}", step + 1));
        let explanations = self.nonempty_explanations().map(|(step, text)| {
            let number = step.map_or(0, |step| step + 1);
            format!("e{number}={}", text.replace(SEPARATOR, ""))
        });
        let body = runs.chain(explanations).collect::<Vec<_>>().join("\0");
        let (by, lesson) = (
            percent_encode(&sanitize_name(&self.by)),
            percent_encode(&self.lesson),
        );
        let body = link_codec::write(body.as_bytes());
        format!("#by={by}&lesson={lesson}&{FRAGMENT_KEY}={body}")
    }

    /// The fragment of a link.
    ///
    /// # Errors
    /// It is too long for a link.
    pub fn to_link(&self) -> Result<String, OpenError> {
        match self.to_text() {
            link if link.len() > MAX_LINK => Err(OpenError::TooLongForALink(link.len())),
            link => Ok(link),
        }
    }

    /// Reads a link: the whole of it, or what follows the `#`. That of a single [`Submission`] is a homework with one run.
    ///
    /// # Errors
    /// Text that is neither.
    pub fn from_link(link: &str) -> Result<Homework, SubmissionError> {
        let Some(body) = fragment_param(link, FRAGMENT_KEY) else {
            return Submission::from_link(link).map(Homework::from);
        };
        let body = String::from_utf8(link_codec::read(&body)?).map_err(|_| OpenError::Damaged)?;
        let mut homework = Homework {
            lesson: fragment_param(link, "lesson").ok_or(SubmissionError::NoTask)?,
            by: Homework::parse_student_name(link),
            ..Homework::default()
        };
        for (name, text) in body
            .split(SEPARATOR)
            .filter_map(|part| part.split_once('='))
        {
            let step = { name.get(1..) }.and_then(|number| number.parse::<usize>().ok());
            match (name.chars().next(), step.map(|step| step.checked_sub(1))) {
                (Some('r'), Some(Some(step))) => _ = homework.runs.insert(step, text.to_owned()),
                (Some('e'), Some(step)) => {
                    let text = text.chars().take(MAX_EXPLANATION_CHARS).collect();
                    homework.explanations.insert(step, text);
                }
                // A later release may hand in more.
                _ => {}
            }
        }
        Ok(homework)
    }

    /// The name of the learner in a link, also if its end is lost.
    pub fn parse_student_name(link: &str) -> String {
        sanitize_name(&fragment_param(link, "by").unwrap_or_default())
    }
}

impl From<Submission> for Homework {
    fn from(submission: Submission) -> Homework {
        Homework {
            lesson: submission.lesson,
            by: submission.by,
            runs: [(submission.step, submission.run.to_base64url())].into(),
            explanations: BTreeMap::new(),
        }
    }
}
