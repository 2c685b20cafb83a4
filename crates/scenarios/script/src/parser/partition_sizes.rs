//! Parses partitions whose groups are given by size, such as `partition 3 | 2`.

use super::super::error::ScriptError;
use super::super::lexer::TokenKind;
use super::super::partition::size_of_others;
use super::super::syntax::StatementKind;
use super::ParseContext;
use super::cursor::{Cursor, ParseResult, is_digits};
use quorum_cluster::MAX_MEMBERS;

/// Returns whether the groups of a partition begin with a size, or with `others |` and a size.
pub(super) fn is_size_next(cursor: &Cursor<'_>) -> bool {
    let skipped = if cursor.peek_word() == Some("others") {
        2
    } else {
        0
    };
    cursor
        .word_at(cursor.token_index() + skipped)
        .is_some_and(is_digits)
}

/// Parses `SIZE | SIZE { | SIZE }`, where one size may be `others`. `verb` is the statement's first keyword.
pub(super) fn parse_sizes(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    verb: &str,
) -> ParseResult<StatementKind> {
    let first = cursor.token_index();
    let with_example = |error: ScriptError| {
        error.with_help(format!("give each group's size, as in `{verb} 2 | 1`, or its members, as in `{verb} infra1 | others`"))
    };
    let mut sizes = Vec::new();
    loop {
        if !sizes.contains(&None) && cursor.eat_keyword("others") {
            sizes.push(None);
        } else {
            let size = cursor.expect_number("the size of a group", 1, MAX_MEMBERS as u64);
            sizes.push(Some(size.map_err(with_example)? as usize));
        }
        if cursor
            .peek()
            .is_none_or(|token| token.kind != TokenKind::Pipe)
        {
            break;
        }
        cursor.advance();
    }
    cursor.record_expected("`|`");
    if sizes.len() < 2 || !cursor.at_end() && cursor.peek_word() != Some("for") {
        return Err(with_example(cursor.unexpected_token()));
    }
    // The runner checks the sizes too, against the members that exist by then.
    if !context.is_size_uncertain
        && let Err(error) = size_of_others(&sizes, context.member_count as usize)
    {
        return Err(cursor
            .error_at(cursor.span_since(first), error.message)
            .with_help(error.help));
    }
    Ok(StatementKind::PartitionBySize(sizes))
}
