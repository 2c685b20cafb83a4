//! Finds the `view` lines that no step shows, because a later one replaces them.

use super::super::ScriptProblem;
use crate::text::wording::ToLocalizedString;
use quorum_base::phrase;
use quorum_script::{Outline, ViewLine};

/// Returns a warning for each such line, with the number of its step.
pub(super) fn replaced_views<'a>(
    outline: &'a Outline,
    script: &'a str,
) -> impl Iterator<Item = (usize, ScriptProblem)> + 'a {
    // The setup's view is the first step's. Without captions, that step has no number of its own.
    let first_step = usize::from(!outline.steps.is_empty());
    let step = move |view: &ViewLine| view.step.max(first_step);
    let pairs = outline.views.iter().zip(outline.views.iter().skip(1));
    pairs
        .filter(move |(one, next)| step(one) == step(next) && one.view != next.view)
        .map(move |(one, next)| {
            let cause = phrase!(
                "review.replaced-view",
                "No step shows this view, because `view {view}` replaces it in the same step.",
                view = next.view.name().to_owned()
            );
            let fix = phrase!(
                "review.fix-replaced-view",
                "Remove one of the two lines, or write each below a caption of its own."
            );
            let problem = ScriptProblem::new(script, one.line, &cause.localize(), &fix.localize());
            (step(one), problem)
        })
}
