//! The title, the captioned steps and the conclusion that a script's comments give its run.

use super::{ScriptTimeline, Step};
use quorum_base::pasted::is_odd_space;
use quorum_timeline::Position;

/// A script's run, divided into steps by the script's comments.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Outline {
    /// The comments above `start`.
    pub title: String,
    /// The steps after the setup; never empty. A conclusion is a last step that takes no time.
    pub timeline: ScriptTimeline,
    /// The caption of each step in `timeline`.
    pub captions: Vec<String>,
    pub has_conclusion: bool,
    /// Whether a caption describes the state in which its step starts, as in a figure, instead of the step's events.
    pub(super) describes_states: bool,
}

impl Outline {
    /// Groups the `statements` of `script` by comment. `translate` gets the line number and the text of each comment.
    pub(super) fn new<'a>(
        script: &'a str,
        statements: &ScriptTimeline,
        translate: &dyn Fn(usize, &'a str) -> &'a str,
    ) -> Outline {
        let (mut title, mut steps, mut captions) = (None, Vec::new(), Vec::new());
        let mut comments: Vec<&str> = Vec::new();
        let mut remaining = statements.steps.iter().peekable();
        let join = |comments: &mut Vec<&str>| std::mem::take(comments).join(" ").trim().to_owned();
        for (text, line) in script.lines().zip(1..) {
            if let Some(comment) = comment_text(text) {
                comments.push(translate(line, comment));
            } else if !text.chars().all(is_space) && title.is_none() {
                title = Some(join(&mut comments));
            } else if let Some(step) = remaining.next_if(|it| it.line == line)
                && !comments.is_empty()
            {
                steps.push(step.clone());
                captions.push(join(&mut comments));
            }
        }
        let end = statements.end;
        let at_end = Step { line: 0, from: end };
        if steps.is_empty() {
            steps.push(statements.steps.first().unwrap_or(&at_end).clone());
            captions.push(String::new());
        }
        let has_conclusion = !comments.is_empty();
        if has_conclusion {
            steps.push(at_end);
            captions.push(join(&mut comments));
        }
        Outline {
            title: title.unwrap_or_default(),
            timeline: ScriptTimeline { steps, end },
            captions,
            has_conclusion,
            describes_states: false,
        }
    }

    /// Makes the steps before `position` part of the setup.
    pub(super) fn skip_to(&mut self, position: Position) {
        let steps = &mut self.timeline.steps;
        let skipped = steps.partition_point(|it| it.from < position);
        let skipped = skipped.min(steps.len() - 1);
        steps.drain(..skipped);
        self.captions.drain(..skipped);
    }

    /// Returns the position at which the setup ends.
    pub fn start(&self) -> Position {
        self.timeline.steps[0].from
    }

    /// Returns the number of steps, without the conclusion.
    pub fn step_count(&self) -> usize {
        self.captions.len() - usize::from(self.has_conclusion)
    }

    pub fn end_of(&self, step: usize) -> Position {
        let next = self.timeline.steps.get(step + 1);
        next.map_or(self.timeline.end, |it| it.from)
    }

    /// Returns the step to show at `position`. A boundary belongs to the steps on both sides, so `shown` stays if it fits.
    pub fn step_at(&self, position: Position, shown: usize) -> usize {
        let (steps, end) = (&self.timeline.steps, self.timeline.end);
        let position = position.clamp(self.start(), end);
        let contains = |step: &usize| (steps[*step].from..=self.end_of(*step)).contains(&position);
        let mut candidates = [shown.min(steps.len() - 1)]
            .into_iter()
            .chain(0..steps.len());
        let step = candidates.find(contains).unwrap_or(0);
        // A caption stays until the reader moves on, so that it is there when its result is.
        let next_is_due = self.describes_states && position > steps[step].from
            || self.captions[step].is_empty() && position > self.start();
        step + usize::from(next_is_due && position == self.end_of(step) && step + 1 < steps.len())
    }
}

/// Returns the text of `line` without its `#`, if the whole line is a comment.
pub(super) fn comment_text(line: &str) -> Option<&str> {
    let comment = line.trim_matches(is_space).strip_prefix('#')?;
    Some(comment.trim_start_matches('#').trim_start())
}

fn is_space(c: char) -> bool {
    c.is_whitespace() || is_odd_space(c)
}
