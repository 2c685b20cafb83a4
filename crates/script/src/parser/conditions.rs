//! Conditions: what `wait until` waits for and `expect` demands.

use super::super::members::{Members, MembersItem};
use super::super::number::{Comparison, Number, Quantity};
use super::super::syntax::{Answer, Condition, EntryState, Equality, RoleWord, Test, Trait};
use super::cursor::{Cursor, Parsed};
use super::members::{begins_who, members, target, who};
use super::{Context, bytes, checked, client, shop};
use quorum_cluster::ClientId;
use quorum_kv::Request;
use quorum_raft::{Index, Term};

const ROLES: [(&str, RoleWord); 5] = [
    ("crashed", RoleWord::Crashed),
    ("running", RoleWord::Running),
    ("follower", RoleWord::Follower),
    ("candidate", RoleWord::Candidate),
    ("pre-candidate", RoleWord::PreCandidate),
];

const STATES: [(&str, EntryState); 5] = [
    ("stored", EntryState::Stored),
    ("synced", EntryState::Synced),
    ("committed", EntryState::Committed),
    ("applied", EntryState::Applied),
    ("missing", EntryState::Missing),
];

/// `[not] TEST { and [not] TEST }`
pub(super) fn condition(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Condition> {
    let start = cursor.position();
    let mut tests = Vec::new();
    loop {
        let negated = cursor.keyword("not");
        let (inverted, test) = test(cursor, known)?;
        tests.push((negated != inverted, test));
        if !cursor.keyword("and") {
            break;
        }
    }
    Ok(Condition {
        text: cursor.text_since(start),
        tests,
    })
}

/// A test, and whether it has to fail.
fn test(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<(bool, Test)> {
    if cursor.keyword("no") {
        return no(cursor, known);
    }
    if let Some(test) = shop::test(cursor, known)? {
        return Ok(test);
    }
    if cursor.peek_second_word() == Some("can")
        && let Some(nobody) = cursor.one_of(&[("somebody", false), ("nobody", true)])
    {
        cursor.need("can")?;
        cursor.need("write")?;
        return Ok((nobody, Test::CanWrite));
    }
    if let Some(quantity) = cursor.one_of(&Quantity::WORDS) {
        return Ok((false, number(cursor, known, quantity)?));
    }
    let words = ["safe", "value", "entry", "log", "logs", "stores", "answer"];
    let test = match words.into_iter().find(|word| cursor.keyword(word)) {
        Some("safe") => Test::Safe,
        Some("value") => value(cursor, known)?,
        Some("entry") => entry(cursor, known)?,
        Some("log") => log(cursor, known)?,
        Some("logs") => equal(cursor, known, Equality::Logs)?,
        Some("stores") => equal(cursor, known, Equality::Stores)?,
        Some(_) => answer(cursor, known)?,
        None => about_members(cursor, known)?,
    };
    Ok((false, test))
}

/// `no leader`, `no value KEY at WHO`
fn no(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<(bool, Test)> {
    if cursor.keyword("leader") {
        return Ok((true, Test::LeaderKnown));
    }
    cursor.need("value")?;
    let key = key(cursor)?;
    Ok((false, at(cursor, known, Trait::Value(key, None))?))
}

fn key(cursor: &mut Cursor<'_>) -> Parsed<bytes::Bytes> {
    let start = cursor.position();
    let key = bytes(cursor, "a key")?;
    let request = Request::delete(key.clone());
    checked(cursor, start, &request)?;
    Ok(key)
}

/// `at WHO`, which completes a test of members
fn at(cursor: &mut Cursor<'_>, known: &Context, what: Trait) -> Parsed<Test> {
    cursor.need("at")?;
    Ok(Test::Members(who(cursor, known)?, what))
}

/// `QUANTITY [COMPARISON] NUMBER [at WHO]`
fn number(cursor: &mut Cursor<'_>, known: &Context, quantity: Quantity) -> Parsed<Test> {
    let comparison = cursor.comparison().unwrap_or(Comparison::Equal);
    let number = Number {
        quantity,
        comparison,
        number: cursor.number("a number", 0, u64::MAX)?,
    };
    let who = cursor.after("at", |cursor| who(cursor, known))?;
    Ok(match who {
        Some(who) => Test::Members(who, Trait::Number(number)),
        None => Test::Highest(number),
    })
}

/// `value KEY = VALUE at WHO`
fn value(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Test> {
    let key = key(cursor)?;
    match cursor.comparison() {
        Some(Comparison::Equal) => {}
        Some(_) => {
            let error = cursor.error_here("values can only be compared with `=`");
            return Err(error.with_help("write: not value KEY = VALUE at …"));
        }
        None => return Err(cursor.unexpected()),
    }
    let value = bytes(cursor, "a value")?;
    at(cursor, known, Trait::Value(key, Some(value)))
}

/// `entry INDEX [of term TERM] is STATE at WHO`
fn entry(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Test> {
    let index = Index(cursor.number("the index", 1, u64::MAX)?);
    let term = cursor.after("of", |cursor| {
        cursor.need("term")?;
        Ok(Term(cursor.number("the term", 1, u64::MAX)?))
    })?;
    cursor.need("is")?;
    let state = cursor.one_of(&STATES).ok_or_else(|| cursor.unexpected())?;
    at(cursor, known, Trait::Entry(index, term, state))
}

/// `log has put KEY VALUE at WHO`, `log has delete KEY at WHO`, `log has lost write at WHO`
fn log(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Test> {
    cursor.need("has")?;
    if cursor.keyword("lost") {
        cursor.need("write")?;
        return at(cursor, known, Trait::LostWrite);
    }
    let request = write(cursor)?;
    at(cursor, known, Trait::LogHas(request))
}

/// `put KEY VALUE`, `delete KEY`
fn write(cursor: &mut Cursor<'_>) -> Parsed<Request> {
    if cursor.keyword("put") {
        let key = key(cursor)?;
        let value = bytes(cursor, "a value")?;
        return Ok(Request::put(key, value));
    }
    cursor.need("delete")?;
    Ok(Request::delete(key(cursor)?))
}

/// `logs equal [at MEMBERS]`, `stores equal [at MEMBERS]`
fn equal(cursor: &mut Cursor<'_>, known: &Context, what: Equality) -> Parsed<Test> {
    cursor.need("equal")?;
    let members = cursor.after("at", |cursor| members(cursor, known))?;
    Ok(Test::Equal(what, members.unwrap_or_else(Members::all)))
}

/// `answer [of CLIENT | of kubectl | of any]`, and then nothing, `is OK`, `is pending`, `is nothing`, `is TEXT`, `fails [with TEXT]`,
/// `was stale` or `lacks own write`;
/// `answer to put KEY VALUE is pending`
fn answer(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Test> {
    if cursor.keyword("to") {
        let request = write(cursor)?;
        cursor.need("is")?;
        cursor.need("pending")?;
        return Ok(Test::Awaited(request));
    }
    let of_any = cursor.peek_word() == Some("of") && cursor.peek_second_word() == Some("any");
    let client = if of_any {
        cursor.advance();
        cursor.advance();
        None
    } else if cursor.keyword("of") {
        match known.workers.is_some() && cursor.keyword("kubectl") {
            true => Some(ClientId::KUBECTL),
            false => Some(client(cursor)?),
        }
    } else {
        Some(known.asker)
    };
    if cursor.keyword("lacks") {
        cursor.need("own")?;
        cursor.need("write")?;
        return Ok(Test::LacksOwnWrite(client));
    }
    if cursor.peek_word() == Some("was") {
        cursor.need("was")?;
        cursor.need("stale")?;
        return Ok(Test::Stale(client));
    }
    let answer = if cursor.keyword("is") {
        match cursor.text("`OK`, `pending`, `nothing` or a value")? {
            ("pending", false) => Answer::Pending,
            ("nothing", false) => Answer::Nothing,
            (text, _) => Answer::Is(text.to_owned()),
        }
    } else if cursor.keyword("fails") {
        if cursor.keyword("with") || !is_over(cursor) {
            Answer::Fails(Some(cursor.text("an error message")?.0.to_owned()))
        } else {
            Answer::Fails(None)
        }
    } else {
        Answer::Given
    };
    Ok(match client {
        Some(client) => Test::Answer(client, answer),
        None => Test::AnyAnswer(answer),
    })
}

/// Whether the test ends here.
fn is_over(cursor: &Cursor<'_>) -> bool {
    cursor.at_end() || matches!(cursor.peek_word(), Some("and" | "within"))
}

/// `leader`, `leader is infra2`, `WHO leads`, `WHO follows [TARGET]`, `WHO is ROLE`,
/// `WHO reaches MEMBERS`
fn about_members(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Test> {
    let alone = cursor.peek_word() == Some("leader")
        && !matches!(
            cursor.peek_second_word(),
            Some(word) if !matches!(word, "and" | "within")
        );
    if alone {
        cursor.advance();
        return Ok(Test::LeaderKnown);
    }
    if !cursor.peek_word().is_some_and(begins_who) {
        let mut error = cursor.unexpected();
        error.message = format!("expected a condition, found {}", cursor.found());
        error.help.get_or_insert_with(|| {
            "for example: leader, infra1 is crashed, value name = joe at all, logs equal".to_owned()
        });
        return Err(error);
    }
    let who = who(cursor, known)?;
    if cursor.keyword("leads") || cursor.keyword("lead") {
        return Ok(Test::Members(who, Trait::Role(RoleWord::Leader)));
    }
    if cursor.keyword("follows") || cursor.keyword("follow") {
        let leader = match is_over(cursor) {
            true => None,
            false => Some(target(cursor, known)?),
        };
        return Ok(Test::Members(who, Trait::Follows(leader)));
    }
    if cursor.keyword("reaches") || cursor.keyword("reach") {
        let others = members(cursor, known)?;
        return Ok(Test::Members(who, Trait::Reaches(others)));
    }
    if !cursor.keyword("is") && !cursor.keyword("are") {
        return Err(cursor.unexpected());
    }
    if let Some(role) = cursor.one_of(&ROLES) {
        return Ok(Test::Members(who, Trait::Role(role)));
    }
    match who.members.items.as_slice() {
        [MembersItem::One(one)] if who.members.except.is_empty() => {
            Ok(Test::Same(one.clone(), target(cursor, known)?))
        }
        _ => Err(cursor.unexpected()),
    }
}
