//! Everything that a learner has done in a lesson, in one link: `#by=Ana&lesson=catching-up&p=…`. `docs/homework.md`
//! describes the format.

use super::proof::{Proof, ProofError, escaped, field, tidy};
use quorum_timeline::{MAX_LINK, OpenError, Saved, link_codec};
use std::collections::BTreeMap;

/// The longest explanation, in characters.
pub const MAX_EXPLANATION: usize = 10_000;

/// The key of the runs and the explanations in the fragment of a link.
const LINK_KEY: &str = "p";

/// Separates the parts. None of them contains it.
const BETWEEN: char = '\0';

/// What a learner hands in. All its texts are untrusted.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Homework {
    /// The lesson, as a [`Proof`] names it.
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
        self.runs.is_empty() && self.explained().next().is_none()
    }

    /// The explanation of a step, or of the whole lesson; `None` if there is only space in it.
    pub fn explanation(&self, step: Option<usize>) -> Option<&str> {
        let text = self.explanations.get(&step)?.trim();
        (!text.is_empty()).then_some(text)
    }

    fn explained(&self) -> impl Iterator<Item = (Option<usize>, &str)> {
        let steps = self.explanations.keys();
        steps.filter_map(|step| Some((*step, self.explanation(*step)?)))
    }

    /// The proof of one task, to be judged.
    ///
    /// # Errors
    /// The learner has not done this task, or its run cannot be read.
    pub fn proof(&self, step: usize) -> Result<Proof, ProofError> {
        let code = self.runs.get(&step).ok_or(ProofError::NoTask)?;
        Ok(Proof {
            lesson: self.lesson.clone(),
            step,
            by: self.by.clone(),
            run: Saved::from_text(code)?,
        })
    }

    /// The fragment of a link, however long it is.
    pub fn to_text(&self) -> String {
        let runs = { self.runs.iter() }.map(|(step, code)| format!("r{}={code}", step + 1));
        let explanations = self.explained().map(|(step, text)| {
            let number = step.map_or(0, |step| step + 1);
            format!("e{number}={}", text.replace(BETWEEN, ""))
        });
        let body = runs.chain(explanations).collect::<Vec<_>>().join("\0");
        let (by, lesson) = (escaped(&tidy(&self.by)), escaped(&self.lesson));
        let body = link_codec::write(body.as_bytes());
        format!("#by={by}&lesson={lesson}&{LINK_KEY}={body}")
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

    /// Reads a link: the whole of it, or what follows the `#`. That of a single [`Proof`] is a homework with one run.
    ///
    /// # Errors
    /// Text that is neither.
    pub fn from_link(link: &str) -> Result<Homework, ProofError> {
        let Some(body) = field(link, LINK_KEY) else {
            return Proof::from_link(link).map(Homework::from);
        };
        let body = String::from_utf8(link_codec::read(&body)?).map_err(|_| OpenError::Damaged)?;
        let mut homework = Homework {
            lesson: field(link, "lesson").ok_or(ProofError::NoTask)?,
            by: Homework::named_in(link),
            ..Homework::default()
        };
        for (name, text) in body.split(BETWEEN).filter_map(|part| part.split_once('=')) {
            let step = { name.get(1..) }.and_then(|number| number.parse::<usize>().ok());
            match (name.chars().next(), step.map(|step| step.checked_sub(1))) {
                (Some('r'), Some(Some(step))) => _ = homework.runs.insert(step, text.to_owned()),
                (Some('e'), Some(step)) => {
                    let text = text.chars().take(MAX_EXPLANATION).collect();
                    homework.explanations.insert(step, text);
                }
                // A later release may hand in more.
                _ => {}
            }
        }
        Ok(homework)
    }

    /// The name of the learner in a link, also if its end is lost.
    pub fn named_in(link: &str) -> String {
        tidy(&field(link, "by").unwrap_or_default())
    }
}

impl From<Proof> for Homework {
    fn from(proof: Proof) -> Homework {
        Homework {
            lesson: proof.lesson,
            by: proof.by,
            runs: [(proof.step, proof.run.to_base64url())].into(),
            explanations: BTreeMap::new(),
        }
    }
}
