//! Changes of the membership, which a client asks for.

use super::super::syntax::{Membership, StatementKind};
use super::cursor::{Cursor, Parsed};
use super::{Context, asker, members};
use quorum_cluster::{MAX_MEMBERS, check_url};
use quorum_raft::NodeId;

/// `add NEW [learner] [at URL] via MEMBER [as CLIENT]`, `remove MEMBER via MEMBER [as CLIENT]`,
/// `promote MEMBER via MEMBER [as CLIENT]`, `join MEMBERS`
pub(super) fn membership(
    cursor: &mut Cursor<'_>,
    known: &mut Context,
    verb: &str,
) -> Parsed<StatementKind> {
    let change = match verb {
        "join" => return Ok(StatementKind::Join(members::members(cursor, known)?)),
        "add" => {
            let member = new_member(cursor, known)?;
            let learner = cursor.keyword("learner");
            let at = cursor.after("at", url)?;
            Membership::Add {
                member,
                learner,
                at,
            }
        }
        "remove" => Membership::Remove(members::target(cursor, known)?),
        _ => Membership::Promote(members::target(cursor, known)?),
    };
    cursor.need("via")?;
    let via = members::target(cursor, known)?;
    let client = asker(cursor)?;
    Ok(StatementKind::Membership {
        change,
        via,
        client,
    })
}

/// A peer URL, by etcd's rules.
fn url(cursor: &mut Cursor<'_>) -> Parsed<String> {
    let place = cursor.place();
    let (url, _) = cursor.text("a URL in quotes")?;
    match check_url(url) {
        Ok(()) => Ok(url.to_owned()),
        Err(why) => Err(cursor.error_at(place, why)),
    }
}

/// The name of a member that is added. It has the next number.
fn new_member(cursor: &mut Cursor<'_>, known: &mut Context) -> Parsed<NodeId> {
    let next = known.members + 1;
    if next > MAX_MEMBERS as u64 {
        let most = format!("a script can have at most {MAX_MEMBERS} members");
        return Err(cursor.error_here(most));
    }
    let name = format!("infra{next}");
    if cursor.peek_word() != Some(&name) {
        return Err(cursor.error_here(format!("the next new member must be named {name}")));
    }
    cursor.advance();
    known.members = next;
    Ok(NodeId(next))
}
