//! Statements about the maintenance of a cluster, and about the processes of clients.

use super::super::members::Target;
use super::super::syntax::{Maintenance, StatementKind};
use super::cursor::{Cursor, ParseResult};
use super::{ParseContext, members, parse_as_client, parse_client};
use quorum_cluster::Signal;

/// Words before `client`, and the signal that each sends to the client's process.
const SIGNAL_KEYWORDS: [(&str, Signal); 3] = [
    ("pause", Signal::Stop),
    ("resume", Signal::Continue),
    ("kill", Signal::Kill),
];

/// `compact REVISION via MEMBER [as CLIENT]`, `defrag via MEMBER [as CLIENT]`, `disarm via MEMBER [as CLIENT]`,
/// `move-leader MEMBER [as CLIENT]`, `restore MEMBER at MEMBERS`
pub(super) fn parse_maintenance_statement(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    verb: &str,
) -> ParseResult<StatementKind> {
    let operation = match verb {
        "restore" => {
            let from = members::parse_target(cursor, context)?;
            cursor.expect_keyword("at")?;
            let restored = members::parse_members(cursor, context)?;
            return Ok(StatementKind::Restore(restored, from));
        }
        "compact" => {
            Maintenance::Compact(cursor.expect_number("a revision", 1, i64::MAX as u64)?)
        }
        "defrag" => Maintenance::Defrag,
        "disarm" => Maintenance::Disarm,
        _ => Maintenance::MoveLeader(members::parse_target(cursor, context)?),
    };
    let via = match &operation {
        // Only the leader can transfer the leadership.
        Maintenance::MoveLeader(_) => Target::Leader,
        _ => {
            cursor.expect_keyword("via")?;
            members::parse_target(cursor, context)?
        }
    };
    let client = parse_as_client(cursor)?;
    Ok(StatementKind::Maintenance {
        work: operation,
        via,
        client,
    })
}

/// `pause client A`, `resume client A`, `kill client A`; `None` if another statement begins here.
pub(super) fn maybe_parse_client_signal(
    cursor: &mut Cursor<'_>,
) -> ParseResult<Option<StatementKind>> {
    let word = cursor.peek_word().unwrap_or_default();
    let signal = SIGNAL_KEYWORDS.iter().find(|(verb, _)| *verb == word);
    match signal {
        Some((_, signal)) if cursor.peek_second_word() == Some("client") => {
            cursor.advance();
            Ok(Some(StatementKind::Client(*signal, parse_client(cursor)?)))
        }
        _ => Ok(None),
    }
}
