//! The display lines `view NAME` and `hide controls`, which choose what a code block shows.
//!
//! They belong to the [`Outline`](crate::Outline) and never become statements, so they can't change the run.

use super::cursor::{Cursor, ParseResult};
use crate::block_view::BlockView;
use crate::error::{ScriptError, closest_match};
use crate::lexer::tokenize;

/// Words that authors try after `view`, each with the view that they mean.
const VIEW_SUGGESTIONS: [(&str, &str); 7] = [
    ("cluster", "ring"),
    ("stage", "ring"),
    ("terms", "states"),
    ("roles", "states"),
    ("messages", "sequence"),
    ("seq", "sequence"),
    ("table", "quorum"),
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum DisplayLine {
    View(BlockView),
    HideControls,
}

/// Returns whether a line begins with `view` or `hide`, or with `show`, which is a common mistake for `view`.
pub fn is_display_line(source: &str) -> bool {
    matches!(
        source.split_whitespace().next(),
        Some("view" | "hide" | "show")
    )
}

/// Parses a line for which [`is_display_line`] holds. `number` is its line number.
pub(super) fn parse_display_line(number: usize, source: &str) -> ParseResult<DisplayLine> {
    let tokens = tokenize(number, source)?;
    let mut cursor = Cursor::new(number, source, &tokens);
    let line = if cursor.eat_keyword("view") {
        let view = parse_view(&mut cursor)?;
        let end = cursor.expect_end();
        end.map_err(|error| error.with_help("name one view; it applies from this step on"))?;
        DisplayLine::View(view)
    } else if cursor.eat_keyword("hide") {
        let help = "write `hide controls`, which leaves only the caption, the picture and the step buttons";
        let controls = cursor.expect_keyword("controls");
        controls.map_err(|error| error.with_help(help))?;
        DisplayLine::HideControls
    } else {
        let error = cursor.error_here("unknown statement `show`");
        return Err(error.with_help(match cursor.peek_second_word() {
            Some("controls") => "remove this line; a block shows its controls by default".into(),
            name => view_advice(name),
        }));
    };
    cursor.expect_end()?;
    Ok(line)
}

fn parse_view(cursor: &mut Cursor<'_>) -> ParseResult<BlockView> {
    let view = cursor.eat_one_of(&BlockView::ALL.map(|view| (view.name(), view)));
    view.ok_or_else(|| {
        let help = view_advice(cursor.peek_word());
        cursor.unexpected_token().with_help(help)
    })
}

/// Returns the advice for an author who has asked for the view `name`.
fn view_advice(name: Option<&str>) -> String {
    // Lessons have longer names, such as `logs-view` and `quorum-table`.
    let name = name.and_then(|it| it.split('-').next()).unwrap_or_default();
    let known = VIEW_SUGGESTIONS.iter().map(|it| it.0);
    let closest = closest_match(name, BlockView::NAMES.into_iter().chain(known));
    let meant = VIEW_SUGGESTIONS.iter().find(|it| Some(it.0) == closest);
    match meant.map(|it| it.1).or(closest) {
        Some(view) => format!("did you mean `view {view}`?"),
        None => format!(
            "write `view` and one of these names: {}",
            BlockView::NAMES.join(", ")
        ),
    }
}

/// Returns the error for a display line outside a script file or code block.
pub(super) fn misplaced_line_error(cursor: &Cursor<'_>) -> ScriptError {
    let keyword = cursor.describe_next_token();
    cursor.error_here(format!("{keyword} is not allowed here"))
}

/// Returns the advice for an unknown statement that is `view` or `hide` after `after` or `at`, or resembles them.
pub(super) fn keyword_advice(cursor: &Cursor<'_>) -> Option<String> {
    let word = cursor.peek_word()?;
    let keyword = closest_match(word, ["view", "hide"])?;
    Some(if word == keyword {
        format!("`{keyword}` can't be scheduled; write it at the start of its line")
    } else {
        format!("did you mean `{keyword}`?")
    })
}
