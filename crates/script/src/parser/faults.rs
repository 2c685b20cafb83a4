//! Statements about faults.

use super::super::faults::{Ends, Fault, Side, Timing, When};
use super::super::syntax::StatementKind;
use super::super::token::TokenKind;
use super::cursor::{Cursor, Parsed};
use super::start::delay;
use super::{Context, client, duration, members, parts_of};
use quorum_cluster::{LinkFault, Links, MemberFault, MessageFault};
use quorum_raft::NodeId;
use quorum_sim::{ClockRate, DiskOptions, FlightId, PPM};

/// The words that begin a statement about a fault, besides those that only members follow.
const VERBS: [&str; 11] = [
    "slow",
    "clock",
    "disk",
    "damage",
    "mend",
    "hold",
    "release",
    "delay",
    "lose",
    "duplicate",
    "drop",
];

/// What can be done to messages, by the word before `messages`.
const OF_MESSAGES: [(&str, MessageFault); 5] = [
    ("hold", MessageFault::Hold),
    ("release", MessageFault::Release),
    ("duplicate", MessageFault::Duplicate),
    ("drop", MessageFault::Drop),
    ("deliver", MessageFault::Deliver),
];

/// All words that begin a statement about a fault.
pub(super) fn verbs() -> impl Iterator<Item = &'static str> {
    let members_only = MemberFault::SCRIPT_KEYWORDS
        .into_iter()
        .map(|(word, _)| word);
    members_only.chain(VERBS)
}

/// What error messages call a percentage.
const A_PERCENTAGE: &str = "a percentage (10%, 0.5%)";

/// Reads a statement about a fault from behind its verb.
pub(super) fn fault(
    cursor: &mut Cursor<'_>,
    known: &Context,
    verb: &'static str,
) -> Parsed<StatementKind> {
    let mut members_only = MemberFault::SCRIPT_KEYWORDS.into_iter();
    let of_members = match verb {
        "slow" => Some(MemberFault::Slow(duration(cursor)?)),
        "clock" => Some(clock(cursor)?),
        "disk" => Some(MemberFault::Disk(disk(cursor)?)),
        "damage" => {
            const BACK: &str = "a record number (0 is the newest)";
            let back = cursor.after("record", |cursor| cursor.number(BACK, 0, u64::MAX))?;
            Some(MemberFault::Damage(back.unwrap_or(0)))
        }
        _ => members_only.find_map(|(word, fault)| (word == verb).then_some(fault)),
    };
    if let Some(fault) = of_members {
        let members = members::members(cursor, known)?;
        return Ok(StatementKind::Fault(Fault::Members(fault, members)));
    }
    let mut of_messages = OF_MESSAGES.into_iter();
    if let Some((_, fault)) = of_messages.find(|(word, _)| *word == verb)
        && cursor.keyword("messages")
    {
        let ends = links(cursor, known)?;
        return Ok(StatementKind::Fault(Fault::Messages(fault, ends)));
    }
    let fault = match verb {
        "mend" => LinkFault::Mend,
        "hold" => LinkFault::Hold,
        "release" => LinkFault::Release,
        "delay" => {
            let (latency_us, jitter_us) = delay(cursor)?;
            LinkFault::Delay(latency_us, jitter_us)
        }
        "lose" => LinkFault::Lose(percentage(cursor)?),
        "duplicate" => LinkFault::Duplicate(percentage(cursor)?),
        _ => return Err(cursor.unexpected()),
    };
    let ends = links(cursor, known)?;
    Ok(StatementKind::Fault(Fault::Links(fault, ends)))
}

/// `SIDE -> SIDE` or `SIDE <-> SIDE`
fn links(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Ends> {
    let from = side(cursor, known)?;
    ends(cursor, known, from)
}

/// `MEMBERS` or `client LETTER`
pub(super) fn side(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Side> {
    if cursor.peek_word() == Some("client") {
        Ok(Side::Client(client(cursor)?))
    } else {
        Ok(Side::Members(members::members(cursor, known)?))
    }
}

/// `-> SIDE` or `<-> SIDE`, after the first side
pub(super) fn ends(cursor: &mut Cursor<'_>, known: &Context, from: Side) -> Parsed<Ends> {
    let Some(both) = arrow(cursor) else {
        cursor.could_be("`->`");
        cursor.could_be("`<->`");
        let error = cursor.unexpected();
        return Err(
            error.with_help("write a link as infra1 -> infra2, or use <-> for both directions")
        );
    };
    let to = side(cursor, known)?;
    Ok(Ends { from, to, both })
}

/// Takes the next token if it is an arrow, and says whether it points both ways.
pub(super) fn arrow(cursor: &mut Cursor<'_>) -> Option<bool> {
    let both = match cursor.peek()?.kind {
        TokenKind::Arrow => false,
        TokenKind::BothWays => true,
        _ => return None,
    };
    cursor.advance();
    Some(both)
}

/// `PERCENTAGE ( fast | slow )`, `right`, `forward DURATION`, `back DURATION`
fn clock(cursor: &mut Cursor<'_>) -> Parsed<MemberFault> {
    if cursor.keyword("right") {
        return Ok(MemberFault::ClockRate(ClockRate(0)));
    }
    if let Some(sign) = cursor.one_of(&[("forward", 1), ("back", -1)]) {
        let us = i64::try_from(duration(cursor)?).unwrap_or(i64::MAX);
        return Ok(MemberFault::ClockJump(sign * us));
    }
    let place = cursor.place();
    let ppm = any_percentage(cursor)?;
    let sign = cursor
        .one_of(&[("fast", 1), ("slow", -1)])
        .ok_or_else(|| cursor.unexpected())?;
    let rate = ClockRate(sign * i32::try_from(ppm).unwrap_or(i32::MAX));
    if (ClockRate::SLOWEST..=ClockRate::FASTEST).contains(&rate) {
        return Ok(MemberFault::ClockRate(rate));
    }
    Err(cursor.error_at(place, "a clock can be at most 90% slow or 900% fast"))
}

/// `sync DURATION [jitter DURATION] [write DURATION]`
fn disk(cursor: &mut Cursor<'_>) -> Parsed<DiskOptions> {
    let mut disk = DiskOptions::default();
    cursor.need("sync")?;
    (disk.sync_us, disk.jitter_us) = delay(cursor)?;
    if let Some(us) = cursor.after("write", duration)? {
        disk.write_us = us;
    }
    Ok(disk)
}

/// A probability as parts per million.
fn percentage(cursor: &mut Cursor<'_>) -> Parsed<u32> {
    let place = cursor.place();
    let ppm = any_percentage(cursor)?;
    if ppm > PPM {
        return Err(cursor.error_at(place, "a probability cannot exceed 100%"));
    }
    Ok(ppm)
}

/// A number with `%`, with up to four decimals, as parts per million.
fn any_percentage(cursor: &mut Cursor<'_>) -> Parsed<u32> {
    let ppm = cursor.peek_word().and_then(percentage_ppm);
    let Some(ppm) = ppm else {
        cursor.could_be(A_PERCENTAGE);
        return Err(cursor.unexpected());
    };
    cursor.advance();
    Ok(ppm)
}

fn percentage_ppm(word: &str) -> Option<u32> {
    let number = word.strip_suffix('%')?;
    let (whole, fraction) = parts_of(number).filter(|(_, fraction)| fraction.len() <= 4)?;
    let whole: u32 = whole.parse().ok()?;
    let rest: u32 = format!("{fraction:0<4}").parse().ok()?;
    whole.checked_mul(10_000)?.checked_add(rest)
}

/// `at DURATION` or `after DURATION`, before a statement
pub(super) fn when(cursor: &mut Cursor<'_>) -> Parsed<Option<When>> {
    if let Some(us) = cursor.after("at", duration)? {
        return Ok(Some(When::At(us)));
    }
    Ok(cursor.after("after", duration)?.map(When::After))
}

/// `[for DURATION]`, after a statement. Returns the statement with its timing.
pub(super) fn timed(
    cursor: &mut Cursor<'_>,
    kind: StatementKind,
    when: Option<When>,
) -> Parsed<StatementKind> {
    let for_us = match can_end(&kind) {
        true => cursor.after("for", duration)?,
        false => None,
    };
    if for_us.is_none() && when.is_none() {
        return Ok(kind);
    }
    let timing = Timing { for_us, when };
    Ok(StatementKind::Timed(Box::new(kind), timing))
}

/// Whether a fault can end by itself after a duration.
fn can_end(kind: &StatementKind) -> bool {
    match kind {
        StatementKind::Crash(_) | StatementKind::CrashWorkers(_) | StatementKind::Cut(_) => true,
        StatementKind::Fault(Fault::Members(fault, _)) => fault.action(NodeId(1)).can_end(),
        StatementKind::Fault(Fault::Links(fault, _)) => {
            fault.action(Links::BetweenMembers).can_end()
        }
        StatementKind::Fault(Fault::Messages(fault, _)) => fault.action(FlightId(1)).can_end(),
        _ => false,
    }
}

/// Whether a statement is an action, so that it can be done later.
pub(super) fn can_wait(kind: &StatementKind) -> bool {
    !matches!(
        kind,
        StatementKind::Let { .. }
            | StatementKind::Wait(_)
            | StatementKind::WaitUntil { .. }
            | StatementKind::Step(_)
            | StatementKind::Expect(_)
            | StatementKind::Start(_)
    )
}
