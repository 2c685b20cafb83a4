//! The title, the captioned steps and the conclusion that a script's comments give it, and the view of each step.

use crate::block_view::BlockView;
use std::ops::Range;

/// A line that has only a comment.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Comment {
    /// The line number, starting at 1.
    pub line: usize,
    pub(crate) span: Range<usize>,
}

impl Comment {
    /// Returns the comment without its `#`. `source` must be the text that the outline belongs to.
    pub fn text<'a>(&self, source: &'a str) -> &'a str {
        source.get(self.span.clone()).unwrap_or_default()
    }
}

/// The statements from one caption to the next.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct OutlineStep {
    /// The lines of the caption; never empty.
    pub caption: Vec<Comment>,
    /// The line number of the first statement, or of the `view` line in a step without statements.
    pub line: usize,
}

/// A `view` line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ViewLine {
    /// The line number, starting at 1.
    pub line: usize,
    /// The view that the line names.
    pub view: BlockView,
    /// The number of the line's step: 0 for the setup, from 1 for [`Outline::steps`], and the next for the conclusion.
    pub step: usize,
}

/// The structure of a script. The statements before the first step are its setup.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Outline {
    /// The comments above `start`.
    pub title: Vec<Comment>,
    /// The steps that have a caption.
    pub steps: Vec<OutlineStep>,
    /// The comments below the last statement.
    pub conclusion: Vec<Comment>,
    /// The line numbers of all statements, beginning with `start`.
    pub statement_lines: Vec<usize>,
    /// The `view` lines, in order.
    pub views: Vec<ViewLine>,
    /// Whether the script has a line `hide controls`.
    pub hides_controls: bool,
}

impl Outline {
    /// Returns the view of the step with this [number](ViewLine::step), if a `view` line applies to it.
    pub fn view_of(&self, step: usize) -> Option<BlockView> {
        let line = self.views.iter().rfind(|it| it.step <= step);
        line.map(|it| it.view)
    }

    /// Returns all comments, in order.
    pub fn comments(&self) -> impl Iterator<Item = &Comment> {
        let captions = self.steps.iter().flat_map(|step| &step.caption);
        self.title.iter().chain(captions).chain(&self.conclusion)
    }

    /// Returns whether a caption comes directly before the statement in this line.
    pub fn starts_step(&self, line: usize) -> bool {
        self.steps.iter().any(|step| step.line == line)
    }
}
