//! Parses membership change statements.

use super::super::syntax::{MembershipChange, StatementKind};
use super::cursor::{Cursor, ParseResult};
use super::{ParseContext, members, parse_as_client};
use quorum_cluster::{MAX_MEMBERS, check_url};
use quorum_raft::NodeId;

/// Parses the rest of a membership statement, whose first keyword is `verb`:
///
/// - `add NAME [learner] [at URL] via MEMBER [as CLIENT]`
/// - `remove MEMBER via MEMBER [as CLIENT]`
/// - `promote MEMBER via MEMBER [as CLIENT]`
/// - `join MEMBERS`
pub(super) fn parse_membership_statement(
    cursor: &mut Cursor<'_>,
    context: &mut ParseContext,
    verb: &str,
) -> ParseResult<StatementKind> {
    let change = match verb {
        "join" => {
            return Ok(StatementKind::Join(members::parse_members(
                cursor, context,
            )?));
        }
        "add" => {
            let member = parse_new_member(cursor, context)?;
            let learner = cursor.eat_keyword("learner");
            let at = cursor.parse_after_keyword("at", parse_peer_url)?;
            MembershipChange::Add {
                member,
                learner,
                at,
            }
        }
        "remove" => MembershipChange::Remove(members::parse_target(cursor, context)?),
        _ => MembershipChange::Promote(members::parse_target(cursor, context)?),
    };
    context.is_size_uncertain = true;
    cursor.expect_keyword("via")?;
    let via = members::parse_target(cursor, context)?;
    let client = parse_as_client(cursor)?;
    Ok(StatementKind::Membership {
        change,
        via,
        client,
    })
}

/// Parses a peer URL and validates it as etcd does.
fn parse_peer_url(cursor: &mut Cursor<'_>) -> ParseResult<String> {
    let span = cursor.peek_span();
    let url = cursor.expect_text("a URL in quotes")?.text;
    match check_url(url) {
        Ok(()) => Ok(url.to_owned()),
        Err(message) => Err(cursor.error_at(span, message)),
    }
}

/// Parses the name of a member being added, and increments the member count. The name must use the next free number,
/// such as `infra6` in a five-member cluster.
fn parse_new_member(cursor: &mut Cursor<'_>, context: &mut ParseContext) -> ParseResult<NodeId> {
    let next = context.member_count + 1;
    if next > MAX_MEMBERS as u64 {
        let message = format!("a script can have at most {MAX_MEMBERS} members");
        return Err(cursor.error_here(message));
    }
    let name = format!("infra{next}");
    if cursor.peek_word() != Some(&name) {
        return Err(cursor.error_here(format!("the next new member must be named {name}")));
    }
    cursor.advance();
    context.member_count = next;
    Ok(NodeId(next))
}
