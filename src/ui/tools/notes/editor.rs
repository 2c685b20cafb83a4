//! The script's text area, with line numbers and marks on the lines that have a problem.
//!
//! A text area can't number its lines, which may wrap. So it lies over an invisible copy of its text, which has one
//! element for each line and gives it its height.

use super::Message;
use crate::ui::components::on_input;
use quorum_script::Block;
use quorum_view::scenarios::{BlockReview, ScriptProblem};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the editor. A block of a file is read-only, and has the file's line numbers, after `line_offset`.
pub(crate) fn view(script: String, review: &BlockReview, line_offset: usize) -> Html {
    // A text that is too long to play has its remaining lines in the last element.
    let lines = script
        .splitn(Block::MAX_LINES + 1, '\n')
        .zip(line_offset + 1..);
    let lines = lines.map(|(text, number)| {
        let is_here = |problem: &ScriptProblem| problem.line.as_ref().is_some_and(|it| it.0 == number);
        let mark = if review.errors.iter().any(is_here) {
            Some("error")
        } else {
            review.warnings().any(is_here).then_some("warning")
        };
        html! { <div data-line={number.to_string()} data-text={text.to_owned()} data-mark={mark} /> }
    });
    let lines: Html = lines.collect();
    html! {
        <div class="script-editor">
            <div>
                <div class="script-lines" aria-hidden="true">{lines}</div>
                <textarea aria-label={tr!("scenario.script")} aria-invalid={(!review.errors.is_empty()).then_some("true")}
                    readonly={line_offset > 0} spellcheck="false" autocapitalize="off" value={script} oninput={on_input(Message::SetScript)} />
            </div>
        </div>
    }
}
