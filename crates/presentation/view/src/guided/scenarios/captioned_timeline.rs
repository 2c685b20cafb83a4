//! A script's outline, placed on the timeline of its run.

use super::{ScriptTimeline, Step};
use quorum_script::{BlockView, Comment, Outline};
use quorum_timeline::Position;

/// A script's run, divided into steps by the script's comments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CaptionedTimeline {
    /// The comments above `start`.
    pub title: String,
    /// The steps after the setup; never empty. A conclusion is a last step that takes no time.
    pub timeline: ScriptTimeline,
    /// The caption of each step in `timeline`.
    pub captions: Vec<String>,
    pub has_conclusion: bool,
    /// Whether a caption describes the state in which its step starts, as in a figure, instead of the step's events.
    pub(super) describes_states: bool,
    /// The view of each step in `timeline`.
    views: Vec<Option<BlockView>>,
    hides_controls: bool,
}

impl CaptionedTimeline {
    /// Places the steps of `outline` at the positions of their first `statements`. `text` returns a comment's text.
    pub(super) fn new<'a>(
        outline: &Outline,
        statements: &ScriptTimeline,
        text: &dyn Fn(&Comment) -> &'a str,
    ) -> CaptionedTimeline {
        let (mut steps, mut captions, mut views) = (Vec::new(), Vec::new(), Vec::new());
        let end = statements.end;
        for (step, number) in outline.steps.iter().zip(1..) {
            // A step without statements begins and ends where the next statement begins.
            let next = statements.steps.iter().find(|it| it.line >= step.line);
            steps.push(Step {
                line: step.line,
                start: next.map_or(end, |it| it.start),
            });
            captions.push(join_comments(&step.caption, text));
            views.push(outline.view_of(number));
        }
        let at_end = Step {
            line: 0,
            start: end,
        };
        if steps.is_empty() {
            steps.push(statements.steps.first().unwrap_or(&at_end).clone());
            captions.push(String::new());
            views.push(outline.view_of(0));
        }
        let has_conclusion = !outline.conclusion.is_empty();
        if has_conclusion {
            steps.push(at_end);
            captions.push(join_comments(&outline.conclusion, text));
            views.push(outline.view_of(outline.steps.len() + 1));
        }
        CaptionedTimeline {
            title: join_comments(&outline.title, text),
            timeline: ScriptTimeline { steps, end },
            captions,
            has_conclusion,
            describes_states: false,
            views,
            hides_controls: outline.hides_controls,
        }
    }

    /// Makes the steps before `position` part of the setup.
    pub(super) fn skip_to(&mut self, position: Position) {
        let steps = &mut self.timeline.steps;
        let skipped = steps.partition_point(|it| it.start < position);
        let skipped = skipped.min(steps.len() - 1);
        steps.drain(..skipped);
        self.captions.drain(..skipped);
        self.views.drain(..skipped);
    }

    /// Returns the view of a step, which is an index into `captions`. Returns `None` if no `view` line applies yet.
    pub fn view_of(&self, step: usize) -> Option<BlockView> {
        *self.views.get(step)?
    }

    /// Returns each view that a `view` line gives to some step, once.
    pub(crate) fn views(&self) -> impl Iterator<Item = BlockView> {
        let all = BlockView::ALL.into_iter();
        all.filter(|view| self.views.contains(&Some(*view)))
    }

    /// Returns whether the script has a line `hide controls`.
    pub fn hides_controls(&self) -> bool {
        self.hides_controls
    }

    /// Returns the position at which the setup ends.
    pub fn start(&self) -> Position {
        self.timeline.steps[0].start
    }

    /// Returns the number of steps, without the conclusion.
    pub fn step_count(&self) -> usize {
        self.captions.len() - usize::from(self.has_conclusion)
    }

    pub fn end_of(&self, step: usize) -> Position {
        let next = self.timeline.steps.get(step + 1);
        next.map_or(self.timeline.end, |it| it.start)
    }

    /// Returns the step to show at `position`. A boundary belongs to the steps on both sides, so `shown` stays if it fits.
    pub fn step_at(&self, position: Position, shown: usize) -> usize {
        let (steps, end) = (&self.timeline.steps, self.timeline.end);
        let position = position.clamp(self.start(), end);
        let contains = |step: &usize| (steps[*step].start..=self.end_of(*step)).contains(&position);
        let mut candidates = [shown.min(steps.len() - 1)]
            .into_iter()
            .chain(0..steps.len());
        let step = candidates.find(contains).unwrap_or(0);
        // A caption stays until the reader moves on, so that it is there when its result is.
        let next_is_due = self.describes_states && position > steps[step].start
            || self.captions[step].is_empty() && position > self.start();
        step + usize::from(next_is_due && position == self.end_of(step) && step + 1 < steps.len())
    }
}

/// Joins the lines of a caption. `text` returns a comment's text.
pub(super) fn join_comments<'a>(
    comments: &[Comment],
    text: &dyn Fn(&Comment) -> &'a str,
) -> String {
    let lines: Vec<&str> = comments.iter().map(text).collect();
    lines.join(" ").trim().to_owned()
}
