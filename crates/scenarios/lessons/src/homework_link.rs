//! Homework links, which hold all of a student's work on a lesson: `#by=Ana&lesson=catching-up&p=…`. `docs/homework.md`
//! describes the format.

use super::submission::{
    Submission, SubmissionError, fragment_param, percent_encode, sanitize_name,
};
use quorum_timeline::{MAX_LINK, OpenError, Saved, link_codec};
use std::collections::BTreeMap;

/// The maximum length of a student's free-text answer to an `explain` question.
pub const MAX_EXPLANATION_CHARS: usize = 10_000;

/// The URL fragment parameter of a homework link that holds the student's simulation runs and free-text answers.
const STUDENT_WORK_PARAM: &str = "p";

/// The URL fragment parameter with the time of the student's latest edit, in seconds since the Unix epoch.
const TIME_PARAM: &str = "t";

/// The separator between the entries of a homework link's payload. No entry contains it.
const SEPARATOR: char = '\0';

/// A student's solved tasks and free-text answers for one lesson. All strings are untrusted input.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Homework {
    /// The lesson's name, as in [`Submission::lesson`].
    pub lesson: String,
    /// The student's name, which may be empty.
    #[doc(alias = "student")]
    pub by: String,
    /// The encoded simulation run ([`Saved::to_base64url`]) that solved each task, keyed by 0-based step index.
    pub runs: BTreeMap<usize, String>,
    /// The student's free-text answers, keyed by step index. The key `None` is for the lesson as a whole.
    pub explanations: BTreeMap<Option<usize>, String>,
}

impl Homework {
    /// Returns whether the homework has no solved task and no non-blank free-text answer.
    pub fn is_empty(&self) -> bool {
        self.runs.is_empty() && self.nonempty_explanations().next().is_none()
    }

    /// Returns the student's trimmed free-text answer for a step (`None` for the whole lesson), unless it is blank.
    pub fn explanation(&self, step: Option<usize>) -> Option<&str> {
        let text = self.explanations.get(&step)?.trim();
        (!text.is_empty()).then_some(text)
    }

    fn nonempty_explanations(&self) -> impl Iterator<Item = (Option<usize>, &str)> {
        let steps = self.explanations.keys();
        steps.filter_map(|step| Some((*step, self.explanation(*step)?)))
    }

    /// Returns the submission for one step's task, ready for grading.
    ///
    /// # Errors
    /// Fails if the homework has no run for the step, or if the run cannot be decoded.
    pub fn step_submission(&self, step: usize) -> Result<Submission, SubmissionError> {
        let code = self.runs.get(&step).ok_or(SubmissionError::NoTask)?;
        Ok(Submission {
            lesson: self.lesson.clone(),
            step,
            student: self.by.clone(),
            run: Saved::from_text(code)?,
        })
    }

    /// Encodes the homework as a URL fragment, without checking its length.
    pub fn to_link_unchecked(&self) -> String {
        let runs = { self.runs.iter() }.map(|(step, code)| format!("r{}={code}", step + 1));
        let explanations = self.nonempty_explanations().map(|(step, text)| {
            let number = step.map_or(0, |step| step + 1);
            format!("e{number}={}", text.replace(SEPARATOR, ""))
        });
        let body = runs.chain(explanations).collect::<Vec<_>>().join("\0");
        let student = percent_encode(&sanitize_name(&self.by));
        let lesson = percent_encode(&self.lesson);
        let body = link_codec::write(body.as_bytes());
        format!("#by={student}&lesson={lesson}&{STUDENT_WORK_PARAM}={body}")
    }

    /// Encodes the homework as a URL fragment.
    ///
    /// # Errors
    /// Fails if the fragment is longer than [`MAX_LINK`].
    pub fn to_link(&self) -> Result<String, OpenError> {
        match self.to_link_unchecked() {
            link if link.len() > MAX_LINK => Err(OpenError::TooLongForALink(link.len())),
            link => Ok(link),
        }
    }

    /// Encodes the homework like [`Homework::to_link`], with the time by which a teacher's table orders resubmissions.
    ///
    /// # Errors
    /// Fails if the fragment is longer than [`MAX_LINK`].
    pub fn to_link_with_time(&self, unix_seconds: u64) -> Result<String, OpenError> {
        // It precedes the work, whose checksum then shows that an email client hasn't cut it.
        let work = format!("&{STUDENT_WORK_PARAM}=");
        Ok(self
            .to_link()?
            .replacen(&work, &format!("&{TIME_PARAM}={unix_seconds}{work}"), 1))
    }

    /// Returns the time that [`Homework::to_link_with_time`] has put into a link.
    pub fn time_in_link(link: &str) -> Option<u64> {
        fragment_param(link, TIME_PARAM)?.parse().ok()
    }

    /// Returns the lesson's name from a homework link, even if the link is truncated after it.
    pub fn lesson_in_link(link: &str) -> Option<String> {
        fragment_param(link.rsplit_once('&')?.0, "lesson")
    }

    /// Decodes a homework from a full URL or its fragment. A single [`Submission`] link yields a homework with one run.
    ///
    /// # Errors
    /// Fails if `link` is neither a valid homework link nor a valid submission link.
    pub fn from_link(link: &str) -> Result<Homework, SubmissionError> {
        let Some(body) = fragment_param(link, STUDENT_WORK_PARAM) else {
            return Submission::from_link(link).map(Homework::from);
        };
        let body = String::from_utf8(link_codec::read(&body)?).map_err(|_| OpenError::Damaged)?;
        let mut homework = Homework {
            lesson: fragment_param(link, "lesson").ok_or(SubmissionError::NoTask)?,
            by: Homework::student_in_link(link),
            ..Homework::default()
        };
        let entries = body.split(SEPARATOR);
        for (name, text) in entries.filter_map(|entry| entry.split_once('=')) {
            let step = { name.get(1..) }.and_then(|number| number.parse::<usize>().ok());
            match (name.chars().next(), step.map(|step| step.checked_sub(1))) {
                (Some('r'), Some(Some(step))) => _ = homework.runs.insert(step, text.to_owned()),
                (Some('e'), Some(step)) => {
                    let text = text.chars().take(MAX_EXPLANATION_CHARS).collect();
                    homework.explanations.insert(step, text);
                }
                // Ignore entry kinds added by later releases.
                _ => {}
            }
        }
        Ok(homework)
    }

    /// Returns the student's name from a homework link, even if the link is truncated.
    pub fn student_in_link(link: &str) -> String {
        sanitize_name(&fragment_param(link, "by").unwrap_or_default())
    }
}

impl From<Submission> for Homework {
    fn from(submission: Submission) -> Homework {
        Homework {
            lesson: submission.lesson,
            by: submission.student,
            runs: [(submission.step, submission.run.to_base64url())].into(),
            explanations: BTreeMap::new(),
        }
    }
}
