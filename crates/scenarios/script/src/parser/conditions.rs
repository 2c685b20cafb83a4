//! Parses the conditions of `expect` and `wait until` statements.

use super::super::comparison::{Comparison, MemberMetric, NumericPredicate};
use super::super::members::{Members, MembersItem};
use super::super::syntax::{
    ComparedState, Condition, EntryState, ExpectedResponse, ExpectedRole, MemberPredicate,
    Predicate,
};
use super::cursor::{Cursor, ParseResult};
use super::members::{can_start_selection, parse_members, parse_selection, parse_target};
use super::{
    ParseContext, ParsedPredicate, backup, kubernetes, parse_client, parse_text_as_bytes,
    validate_request,
};
use quorum_cluster::ClientId;
use quorum_kv::Request;
use quorum_raft::{Index, Term};

const ROLE_KEYWORDS: [(&str, ExpectedRole); 5] = [
    ("crashed", ExpectedRole::Crashed),
    ("running", ExpectedRole::Running),
    ("follower", ExpectedRole::Follower),
    ("candidate", ExpectedRole::Candidate),
    ("pre-candidate", ExpectedRole::PreCandidate),
];

const ENTRY_STATE_KEYWORDS: [(&str, EntryState); 5] = [
    ("stored", EntryState::Stored),
    ("synced", EntryState::Synced),
    ("committed", EntryState::Committed),
    ("applied", EntryState::Applied),
    ("missing", EntryState::Missing),
];

impl From<Predicate> for ParsedPredicate {
    fn from(predicate: Predicate) -> Self {
        ParsedPredicate {
            predicate,
            inverted: false,
        }
    }
}

/// Parses a condition: `[not] PREDICATE { and [not] PREDICATE }`.
pub(super) fn parse_condition(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Condition> {
    let start = cursor.token_index();
    let mut predicates = Vec::new();
    loop {
        let negated = cursor.eat_keyword("not");
        let parsed = parse_predicate(cursor, context)?;
        predicates.push((negated != parsed.inverted, parsed.predicate));
        if !cursor.eat_keyword("and") {
            break;
        }
    }
    Ok(Condition {
        text: cursor.text_since(start),
        tests: predicates,
    })
}

/// Parses one predicate of a condition, after any leading `not`.
fn parse_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<ParsedPredicate> {
    if cursor.eat_keyword("no") {
        return parse_no_leader_or_value(cursor, context);
    }
    if let Some(predicate) = kubernetes::maybe_parse_predicate(cursor, context)? {
        return Ok(predicate);
    }
    if let Some(predicate) = backup::maybe_parse_predicate(cursor, context)? {
        return Ok(predicate.into());
    }
    if cursor.peek_second_word() == Some("can")
        && let Some(nobody) = cursor.eat_one_of(&[("somebody", false), ("nobody", true)])
    {
        cursor.expect_keyword("can")?;
        cursor.expect_keyword("write")?;
        return Ok(ParsedPredicate {
            predicate: Predicate::CanWrite,
            inverted: nobody,
        });
    }
    if let Some(metric) = cursor.eat_one_of(&MemberMetric::KEYWORDS) {
        return Ok(parse_numeric_predicate(cursor, context, metric)?.into());
    }
    let words = ["safe", "value", "entry", "log", "logs", "stores", "answer"];
    let predicate = match words.into_iter().find(|word| cursor.eat_keyword(word)) {
        Some("safe") => Predicate::Safe,
        Some("value") => parse_value_predicate(cursor, context)?,
        Some("entry") => parse_entry_predicate(cursor, context)?,
        Some("log") => parse_log_predicate(cursor, context)?,
        Some("logs") => parse_equality_predicate(cursor, context, ComparedState::Logs)?,
        Some("stores") => parse_equality_predicate(cursor, context, ComparedState::Stores)?,
        Some(_) => parse_response_predicate(cursor, context)?,
        None => parse_member_predicate(cursor, context)?,
    };
    Ok(predicate.into())
}

/// Parses the rest of `no leader` or `no value KEY at SELECTION`.
fn parse_no_leader_or_value(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<ParsedPredicate> {
    if cursor.eat_keyword("leader") {
        return Ok(ParsedPredicate {
            predicate: Predicate::LeaderKnown,
            inverted: true,
        });
    }
    cursor.expect_keyword("value")?;
    let key = parse_key(cursor)?;
    Ok(parse_at_members_clause(cursor, context, MemberPredicate::Value(key, None))?.into())
}

fn parse_key(cursor: &mut Cursor<'_>) -> ParseResult<bytes::Bytes> {
    let start = cursor.token_index();
    let key = parse_text_as_bytes(cursor, "a key")?;
    let request = Request::delete(key.clone());
    validate_request(cursor, start, &request)?;
    Ok(key)
}

/// Parses an `at SELECTION` clause, such as `at any of minority`. Returns a [`Predicate::Members`] that applies
/// `predicate` to the selected members.
fn parse_at_members_clause(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    predicate: MemberPredicate,
) -> ParseResult<Predicate> {
    cursor.expect_keyword("at")?;
    Ok(Predicate::Members(
        parse_selection(cursor, context)?,
        predicate,
    ))
}

/// Parses the rest of `METRIC [COMPARISON] NUMBER [at SELECTION]`, as in `term >= 2 at all`. The operator defaults to
/// `=`.
fn parse_numeric_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    metric: MemberMetric,
) -> ParseResult<Predicate> {
    let comparison = cursor.eat_comparison().unwrap_or(Comparison::Equal);
    let number = NumericPredicate {
        quantity: metric,
        comparison,
        number: cursor.expect_number("a number", 0, u64::MAX)?,
    };
    let selection = cursor.parse_after_keyword("at", |cursor| parse_selection(cursor, context))?;
    Ok(match selection {
        Some(selection) => Predicate::Members(selection, MemberPredicate::Number(number)),
        None => Predicate::Highest(number),
    })
}

/// Parses the rest of `value KEY = VALUE at SELECTION`, as in `value name = joe at all`.
fn parse_value_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Predicate> {
    let key = parse_key(cursor)?;
    match cursor.eat_comparison() {
        Some(Comparison::Equal) => {}
        Some(_) => {
            let error = cursor.error_here("values can only be compared with `=`");
            return Err(error.with_help("write: not value KEY = VALUE at …"));
        }
        None => return Err(cursor.unexpected_token()),
    }
    let value = parse_text_as_bytes(cursor, "a value")?;
    parse_at_members_clause(cursor, context, MemberPredicate::Value(key, Some(value)))
}

/// Parses the rest of `entry INDEX [of term TERM] is STATE at SELECTION`, as in `entry 4 is committed at leader`.
fn parse_entry_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Predicate> {
    let index = Index(cursor.expect_number("the index", 1, u64::MAX)?);
    let term = cursor.parse_after_keyword("of", |cursor| {
        cursor.expect_keyword("term")?;
        Ok(Term(cursor.expect_number("the term", 1, u64::MAX)?))
    })?;
    cursor.expect_keyword("is")?;
    let state = cursor
        .eat_one_of(&ENTRY_STATE_KEYWORDS)
        .ok_or_else(|| cursor.unexpected_token())?;
    parse_at_members_clause(cursor, context, MemberPredicate::Entry(index, term, state))
}

/// Parses the rest of `log has ( put KEY VALUE | delete KEY | lost write ) at SELECTION`, as in `log has put name joe
/// at all`.
fn parse_log_predicate(cursor: &mut Cursor<'_>, context: &ParseContext) -> ParseResult<Predicate> {
    cursor.expect_keyword("has")?;
    if cursor.eat_keyword("lost") {
        cursor.expect_keyword("write")?;
        return parse_at_members_clause(cursor, context, MemberPredicate::LostWrite);
    }
    let request = parse_write_request(cursor)?;
    parse_at_members_clause(cursor, context, MemberPredicate::LogHas(request))
}

/// Parses `put KEY VALUE` or `delete KEY` inside a predicate.
fn parse_write_request(cursor: &mut Cursor<'_>) -> ParseResult<Request> {
    if cursor.eat_keyword("put") {
        let key = parse_key(cursor)?;
        let value = parse_text_as_bytes(cursor, "a value")?;
        return Ok(Request::put(key, value));
    }
    cursor.expect_keyword("delete")?;
    Ok(Request::delete(parse_key(cursor)?))
}

/// Parses the rest of `logs equal [at MEMBERS]` or `stores equal [at MEMBERS]`.
fn parse_equality_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    compared: ComparedState,
) -> ParseResult<Predicate> {
    cursor.expect_keyword("equal")?;
    let members = cursor.parse_after_keyword("at", |cursor| parse_members(cursor, context))?;
    Ok(Predicate::Equal(
        compared,
        members.unwrap_or_else(Members::all),
    ))
}

/// Parses the rest of an `answer` predicate, which checks the response to a client's request. There are two forms:
///
/// - `answer [of CLIENT | of kubectl | of any]`, optionally followed by `is TEXT`, `is pending`, `is nothing`, `fails
///   [with TEXT]`, `was stale` or `lacks own write`
/// - `answer to ( put KEY VALUE | delete KEY ) is pending`
fn parse_response_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Predicate> {
    if cursor.eat_keyword("to") {
        let request = parse_write_request(cursor)?;
        cursor.expect_keyword("is")?;
        cursor.expect_keyword("pending")?;
        return Ok(Predicate::Awaited(request));
    }
    let of_any = cursor.peek_word() == Some("of") && cursor.peek_second_word() == Some("any");
    let client = if of_any {
        cursor.advance();
        cursor.advance();
        None
    } else if cursor.eat_keyword("of") {
        if context.worker_count.is_some() && cursor.eat_keyword("kubectl") {
            Some(ClientId::KUBECTL)
        } else {
            Some(parse_client(cursor)?)
        }
    } else {
        Some(context.default_client_for_predicates)
    };
    if cursor.eat_keyword("lacks") {
        cursor.expect_keyword("own")?;
        cursor.expect_keyword("write")?;
        return Ok(Predicate::LacksOwnWrite(client));
    }
    if cursor.peek_word() == Some("was") {
        cursor.expect_keyword("was")?;
        cursor.expect_keyword("stale")?;
        return Ok(Predicate::Stale(client));
    }
    let expected = if cursor.eat_keyword("is") {
        let token = cursor.expect_text("`OK`, `pending`, `nothing` or a value")?;
        match token.text {
            "pending" if !token.is_quoted => ExpectedResponse::Pending,
            "nothing" if !token.is_quoted => ExpectedResponse::Nothing,
            text => ExpectedResponse::Is(text.to_owned()),
        }
    } else if cursor.eat_keyword("fails") {
        if cursor.eat_keyword("with") || !is_at_predicate_end(cursor) {
            let message = cursor.expect_text("an error message")?.text;
            ExpectedResponse::Fails(Some(message.to_owned()))
        } else {
            ExpectedResponse::Fails(None)
        }
    } else {
        ExpectedResponse::Given
    };
    Ok(match client {
        Some(client) => Predicate::Answer(client, expected),
        None => Predicate::AnyAnswer(expected),
    })
}

/// Returns whether the current predicate is complete: the line ends, or the next word is `and` or `within`.
fn is_at_predicate_end(cursor: &Cursor<'_>) -> bool {
    cursor.at_end() || matches!(cursor.peek_word(), Some("and" | "within"))
}

/// Parses a predicate that begins with a member expression. The forms are:
///
/// - `leader`
/// - `TARGET is TARGET`, as in `leader is infra2`
/// - `SELECTION leads`, as in `any of minority leads`
/// - `SELECTION follows [TARGET]`
/// - `SELECTION is ROLE`
/// - `SELECTION reaches MEMBERS`
///
/// `TARGET` is one member. `SELECTION` is a set of members with an optional quantifier, such as `any of`.
fn parse_member_predicate(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Predicate> {
    let is_bare_leader = cursor.peek_word() == Some("leader")
        && !matches!(
            cursor.peek_second_word(),
            Some(word) if !matches!(word, "and" | "within")
        );
    if is_bare_leader {
        cursor.advance();
        return Ok(Predicate::LeaderKnown);
    }
    if !cursor.peek_word().is_some_and(can_start_selection) {
        let mut error = cursor.unexpected_token();
        error.message = format!(
            "expected a condition, found {}",
            cursor.describe_next_token()
        );
        error.help.get_or_insert_with(|| {
            "for example: leader, infra1 is crashed, value name = joe at all, logs equal".to_owned()
        });
        return Err(error);
    }
    let selection = parse_selection(cursor, context)?;
    if cursor.eat_keyword("leads") || cursor.eat_keyword("lead") {
        return Ok(Predicate::Members(
            selection,
            MemberPredicate::Role(ExpectedRole::Leader),
        ));
    }
    if cursor.eat_keyword("follows") || cursor.eat_keyword("follow") {
        let leader = if is_at_predicate_end(cursor) {
            None
        } else {
            Some(parse_target(cursor, context)?)
        };
        return Ok(Predicate::Members(
            selection,
            MemberPredicate::Follows(leader),
        ));
    }
    if cursor.eat_keyword("reaches") || cursor.eat_keyword("reach") {
        let others = parse_members(cursor, context)?;
        return Ok(Predicate::Members(
            selection,
            MemberPredicate::Reaches(others),
        ));
    }
    if !cursor.eat_keyword("is") && !cursor.eat_keyword("are") {
        return Err(cursor.unexpected_token());
    }
    if let Some(role) = cursor.eat_one_of(&ROLE_KEYWORDS) {
        return Ok(Predicate::Members(selection, MemberPredicate::Role(role)));
    }
    match selection.members.items.as_slice() {
        [MembersItem::One(first)] if selection.members.except.is_empty() => Ok(Predicate::Same(
            first.clone(),
            parse_target(cursor, context)?,
        )),
        _ => Err(cursor.unexpected_token()),
    }
}
