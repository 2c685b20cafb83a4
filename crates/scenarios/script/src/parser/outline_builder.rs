//! Builds a script's [`Outline`] from its comments and display lines.

use super::display::{DisplayLine, is_display_line, parse_display_line};
use crate::block_view::BlockView;
use crate::lexer::{LineKind, line_kind};
use crate::outline::{Comment, Outline, OutlineStep, ViewLine};
use quorum_base::pasted::is_odd_space;
use std::ops::Range;

impl Outline {
    /// Returns the outline of a script that is known to parse without any cleanup, such as a built-in scenario.
    pub fn of_valid_script(text: &str) -> Outline {
        Outline::of_cleaned_script(text, text)
    }

    /// Builds the outline from the text that the parser has accepted. The comments refer to `source`, from which that
    /// text was derived, so that they keep their typography.
    pub(super) fn of_cleaned_script(cleaned: &str, source: &str) -> Outline {
        let (mut builder, mut offset) = (OutlineBuilder::default(), 0);
        for ((cleaned, text), line) in cleaned.lines().zip(source.split_inclusive('\n')).zip(1..) {
            match line_kind(cleaned) {
                LineKind::Blank => builder.add_blank_line(),
                LineKind::Comment => {
                    let span = comment_span(text);
                    let span = offset + span.start..offset + span.end;
                    builder.add_comment(Comment { line, span });
                }
                LineKind::Statement if !is_display_line(cleaned) => builder.add_statement(line),
                LineKind::Statement => match parse_display_line(line, cleaned) {
                    Ok(DisplayLine::View(view)) => builder.add_view(line, view),
                    Ok(DisplayLine::HideControls) => builder.outline.hides_controls = true,
                    Err(_) => {}
                },
            }
            offset += text.len();
        }
        builder.finish()
    }
}

/// An outline that is being read line by line.
#[derive(Default)]
struct OutlineBuilder {
    outline: Outline,
    /// The comments that aren't yet a title or a step's caption.
    caption: Vec<Comment>,
    /// The first `view` line below `caption`, if that comes after `start`.
    caption_view_line: Option<usize>,
    /// The number of views above a blank line, until a comment or a statement follows that line.
    leading_views: Option<usize>,
}

impl OutlineBuilder {
    fn add_blank_line(&mut self) {
        // A caption needs a view or a statement of its own first.
        if self.caption.is_empty() || self.caption_view_line.is_some() {
            self.leading_views.get_or_insert(self.outline.views.len());
        }
    }

    fn add_comment(&mut self, comment: Comment) {
        self.finish_view_step();
        self.caption.push(comment);
        // The views between a blank line and a caption belong to that caption.
        if let Some(first) = self.leading_views.take() {
            let step = self.step_number();
            for view in &mut self.outline.views[first..] {
                view.step = step;
            }
        }
    }

    fn add_view(&mut self, line: usize, view: BlockView) {
        if !self.caption.is_empty() && !self.outline.statement_lines.is_empty() {
            self.caption_view_line.get_or_insert(line);
        }
        let step = self.step_number();
        self.outline.views.push(ViewLine { line, view, step });
    }

    fn add_statement(&mut self, line: usize) {
        let caption = std::mem::take(&mut self.caption);
        if self.outline.statement_lines.is_empty() {
            self.outline.title = caption;
        } else if !caption.is_empty() {
            self.outline.steps.push(OutlineStep { caption, line });
        }
        self.outline.statement_lines.push(line);
        (self.caption_view_line, self.leading_views) = (None, None);
    }

    /// Returns the [number](ViewLine::step) of the step that the latest caption begins.
    fn step_number(&self) -> usize {
        let has_caption = !self.caption.is_empty() && !self.outline.statement_lines.is_empty();
        self.outline.steps.len() + usize::from(has_caption)
    }

    /// Adds a step without statements if the latest caption has a `view` line.
    fn finish_view_step(&mut self) {
        if let Some(line) = self.caption_view_line.take() {
            let caption = std::mem::take(&mut self.caption);
            self.outline.steps.push(OutlineStep { caption, line });
        }
    }

    fn finish(mut self) -> Outline {
        // A block that is only one captioned figure has nothing to conclude.
        if self.outline.statement_lines.len() == 1 && self.outline.steps.is_empty() {
            self.finish_view_step();
        }
        self.outline.conclusion = self.caption;
        self.outline
    }
}

/// Returns the part of a comment's line that follows the `#`, without the spaces around it.
fn comment_span(line: &str) -> Range<usize> {
    let is_space = |c: char| c.is_whitespace() || is_odd_space(c);
    let rest = line.split_once('#').map_or("", |it| it.1);
    let rest = rest.trim_start_matches('#').trim_start();
    let start = line.len() - rest.len();
    start..start + rest.trim_end_matches(is_space).len()
}
