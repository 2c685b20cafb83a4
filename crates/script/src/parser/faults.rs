//! Statements about faults.

use super::super::faults::{Fault, LinkEndpoints, Side, StartTime, Timing};
use super::super::lexer::TokenKind;
use super::super::syntax::StatementKind;
use super::cursor::{Cursor, ParseResult};
use super::start::parse_delay_and_jitter;
use super::{ParseContext, members, parse_client, parse_duration, split_decimal};
use quorum_cluster::{LinkFault, Links, MemberFault, MessageFault};
use quorum_raft::NodeId;
use quorum_sim::{ClockRate, DiskOptions, FlightId, PPM};

/// The words that begin a statement about a fault, besides those that only members follow.
const FAULT_KEYWORDS: [&str; 11] = [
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
const MESSAGE_FAULT_KEYWORDS: [(&str, MessageFault); 5] = [
    ("hold", MessageFault::Hold),
    ("release", MessageFault::Release),
    ("duplicate", MessageFault::Duplicate),
    ("drop", MessageFault::Drop),
    ("deliver", MessageFault::Deliver),
];

/// All words that begin a statement about a fault.
pub(super) fn fault_keywords() -> impl Iterator<Item = &'static str> {
    let member_faults = MemberFault::SCRIPT_KEYWORDS
        .into_iter()
        .map(|(word, _)| word);
    member_faults.chain(FAULT_KEYWORDS)
}

/// What error messages call a percentage.
const PERCENTAGE_DESCRIPTION: &str = "a percentage (10%, 0.5%)";

/// Reads a statement about a fault from behind its verb.
pub(super) fn parse_fault(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    verb: &'static str,
) -> ParseResult<StatementKind> {
    let mut member_faults = MemberFault::SCRIPT_KEYWORDS.into_iter();
    let member_fault = match verb {
        "slow" => Some(MemberFault::Slow(parse_duration(cursor)?)),
        "clock" => Some(parse_clock_fault(cursor)?),
        "disk" => Some(MemberFault::Disk(parse_disk_options(cursor)?)),
        "damage" => {
            const RECORD_NUMBER_DESCRIPTION: &str = "a record number (0 is the newest)";
            let records_from_end = cursor.parse_after_keyword("record", |cursor| {
                cursor.expect_number(RECORD_NUMBER_DESCRIPTION, 0, u64::MAX)
            })?;
            Some(MemberFault::Damage(records_from_end.unwrap_or(0)))
        }
        _ => member_faults.find_map(|(word, fault)| (word == verb).then_some(fault)),
    };
    if let Some(fault) = member_fault {
        let members = members::parse_members(cursor, context)?;
        return Ok(StatementKind::Fault(Fault::Members(fault, members)));
    }
    let mut message_faults = MESSAGE_FAULT_KEYWORDS.into_iter();
    if let Some((_, fault)) = message_faults.find(|(word, _)| *word == verb)
        && cursor.eat_keyword("messages")
    {
        let endpoints = parse_links(cursor, context)?;
        return Ok(StatementKind::Fault(Fault::Messages(fault, endpoints)));
    }
    let fault = match verb {
        "mend" => LinkFault::Mend,
        "hold" => LinkFault::Hold,
        "release" => LinkFault::Release,
        "delay" => {
            let (latency_us, jitter_us) = parse_delay_and_jitter(cursor)?;
            LinkFault::Delay(latency_us, jitter_us)
        }
        "lose" => LinkFault::Lose(parse_probability_ppm(cursor)?),
        "duplicate" => LinkFault::Duplicate(parse_probability_ppm(cursor)?),
        _ => return Err(cursor.unexpected_token()),
    };
    let endpoints = parse_links(cursor, context)?;
    Ok(StatementKind::Fault(Fault::Links(fault, endpoints)))
}

/// `SIDE -> SIDE` or `SIDE <-> SIDE`
fn parse_links(cursor: &mut Cursor<'_>, context: &ParseContext) -> ParseResult<LinkEndpoints> {
    let from = parse_link_side(cursor, context)?;
    parse_link_destination(cursor, context, from)
}

/// `MEMBERS` or `client LETTER`
pub(super) fn parse_link_side(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
) -> ParseResult<Side> {
    if cursor.peek_word() == Some("client") {
        Ok(Side::Client(parse_client(cursor)?))
    } else {
        Ok(Side::Members(members::parse_members(cursor, context)?))
    }
}

/// `-> SIDE` or `<-> SIDE`, after the first side
pub(super) fn parse_link_destination(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    from: Side,
) -> ParseResult<LinkEndpoints> {
    let Some(bidirectional) = eat_arrow(cursor) else {
        cursor.record_expected("`->`");
        cursor.record_expected("`<->`");
        let error = cursor.unexpected_token();
        return Err(
            error.with_help("write a link as infra1 -> infra2, or use <-> for both directions")
        );
    };
    let to = parse_link_side(cursor, context)?;
    Ok(LinkEndpoints {
        from,
        to,
        both: bidirectional,
    })
}

/// Takes the next token if it is an arrow, and says whether it points both ways.
pub(super) fn eat_arrow(cursor: &mut Cursor<'_>) -> Option<bool> {
    let bidirectional = match cursor.peek()?.kind {
        TokenKind::Arrow => false,
        TokenKind::BidirectionalArrow => true,
        _ => return None,
    };
    cursor.advance();
    Some(bidirectional)
}

/// `PERCENTAGE ( fast | slow )`, `right`, `forward DURATION`, `back DURATION`
fn parse_clock_fault(cursor: &mut Cursor<'_>) -> ParseResult<MemberFault> {
    if cursor.eat_keyword("right") {
        return Ok(MemberFault::ClockRate(ClockRate(0)));
    }
    if let Some(sign) = cursor.eat_one_of(&[("forward", 1), ("back", -1)]) {
        let us = i64::try_from(parse_duration(cursor)?).unwrap_or(i64::MAX);
        return Ok(MemberFault::ClockJump(sign * us));
    }
    let span = cursor.peek_span();
    let ppm = parse_percentage_ppm(cursor)?;
    let sign = cursor
        .eat_one_of(&[("fast", 1), ("slow", -1)])
        .ok_or_else(|| cursor.unexpected_token())?;
    let rate = ClockRate(sign * i32::try_from(ppm).unwrap_or(i32::MAX));
    if (ClockRate::SLOWEST..=ClockRate::FASTEST).contains(&rate) {
        return Ok(MemberFault::ClockRate(rate));
    }
    Err(cursor.error_at(span, "a clock can be at most 90% slow or 900% fast"))
}

/// `sync DURATION [jitter DURATION] [write DURATION]`
fn parse_disk_options(cursor: &mut Cursor<'_>) -> ParseResult<DiskOptions> {
    let mut disk = DiskOptions::default();
    cursor.expect_keyword("sync")?;
    (disk.sync_us, disk.jitter_us) = parse_delay_and_jitter(cursor)?;
    if let Some(us) = cursor.parse_after_keyword("write", parse_duration)? {
        disk.write_us = us;
    }
    Ok(disk)
}

/// A probability as parts per million.
fn parse_probability_ppm(cursor: &mut Cursor<'_>) -> ParseResult<u32> {
    let span = cursor.peek_span();
    let ppm = parse_percentage_ppm(cursor)?;
    if ppm > PPM {
        return Err(cursor.error_at(span, "a probability cannot exceed 100%"));
    }
    Ok(ppm)
}

/// A number with `%`, with up to four decimals, as parts per million.
fn parse_percentage_ppm(cursor: &mut Cursor<'_>) -> ParseResult<u32> {
    let ppm = cursor.peek_word().and_then(percentage_to_ppm);
    let Some(ppm) = ppm else {
        cursor.record_expected(PERCENTAGE_DESCRIPTION);
        return Err(cursor.unexpected_token());
    };
    cursor.advance();
    Ok(ppm)
}

fn percentage_to_ppm(word: &str) -> Option<u32> {
    let number = word.strip_suffix('%')?;
    let (integer, fraction) = split_decimal(number).filter(|(_, fraction)| fraction.len() <= 4)?;
    let integer: u32 = integer.parse().ok()?;
    let fraction_ppm: u32 = format!("{fraction:0<4}").parse().ok()?;
    integer.checked_mul(10_000)?.checked_add(fraction_ppm)
}

/// `at DURATION` or `after DURATION`, before a statement
pub(super) fn parse_start_time(cursor: &mut Cursor<'_>) -> ParseResult<Option<StartTime>> {
    if let Some(us) = cursor.parse_after_keyword("at", parse_duration)? {
        return Ok(Some(StartTime::At(us)));
    }
    Ok(cursor
        .parse_after_keyword("after", parse_duration)?
        .map(StartTime::After))
}

/// `[for DURATION]`, after a statement. Returns the statement with its timing.
pub(super) fn parse_timing_suffix(
    cursor: &mut Cursor<'_>,
    kind: StatementKind,
    when: Option<StartTime>,
) -> ParseResult<StatementKind> {
    let for_us = match can_have_duration(&kind) {
        true => cursor.parse_after_keyword("for", parse_duration)?,
        false => None,
    };
    if for_us.is_none() && when.is_none() {
        return Ok(kind);
    }
    let timing = Timing { for_us, when };
    Ok(StatementKind::Timed(Box::new(kind), timing))
}

/// Whether a fault can end by itself after a duration.
fn can_have_duration(kind: &StatementKind) -> bool {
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
pub(super) fn can_be_scheduled(kind: &StatementKind) -> bool {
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
