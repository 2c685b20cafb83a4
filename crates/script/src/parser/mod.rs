//! Parses text into a [`Script`] by recursive descent over the tokens of each line. The grammar is in `docs/script.md`;
//! each function here reads the rule of its name.
//!
//! A bad line does not hide another one: every line is read on its own, and each can contribute
//! one error.

mod conditions;
mod cursor;
mod faults;
mod kubernetes;
mod line_parser;
mod maintenance;
mod members;
mod membership;
mod start;
#[cfg(test)]
mod tests;

use super::error::{ScriptError, ScriptErrors};
use super::faults::{Fault, Side};
use super::lexer::TokenKind;
use super::syntax::{Condition, Script, StatementKind};
use bytes::Bytes;
use cursor::{Cursor, ParseResult, is_digits};
use quorum_base::pasted;
use quorum_cluster::{ClientId, EDITION, LinkFault};
use quorum_kv::{KvError, Request};
use quorum_timeline::is_recording;
use std::collections::BTreeSet;

pub use line_parser::{FragmentParser, LineParser};

/// The largest script, in bytes: room for some values of etcd's limit.
pub const MAX_SCRIPT_BYTES: usize = 4 * 1024 * 1024;

/// The most statements that a script can have.
pub const MAX_STATEMENTS: usize = 10_000;

/// The longest time that can be written, in microseconds: one hour.
const MAX_DURATION_US: u64 = 3_600_000_000;

/// What error messages call a duration.
const DURATION_DESCRIPTION: &str = "a duration (200ms, 1.5s)";

/// The most events of one `step`.
const MAX_EVENTS_PER_STEP: u64 = 1_000_000;

/// How long `wait until` waits if the script does not say, in microseconds.
const DEFAULT_WAIT_TIMEOUT_US: u64 = 5_000_000;

/// The words that begin a statement, besides `start` and those below.
const STATEMENT_KEYWORDS: [&str; 21] = [
    "put",
    "get",
    "delete",
    "crash",
    "restart",
    "partition",
    "cut",
    "heal",
    "time-out",
    "let",
    "wait",
    "step",
    "expect",
    "network",
    "deliver",
    "add",
    "remove",
    "promote",
    "join",
    "shop",
    "kubectl",
];

/// The words that begin a statement about maintenance.
const MAINTENANCE_KEYWORDS: [&str; 5] = ["compact", "defrag", "disarm", "move-leader", "restore"];

/// All words that begin a statement, besides `start`.
fn statement_keywords() -> impl Iterator<Item = &'static str> {
    let verbs = STATEMENT_KEYWORDS.into_iter().chain(MAINTENANCE_KEYWORDS);
    verbs.chain(faults::fault_keywords())
}

/// What is known from the lines above.
#[derive(Debug)]
struct ParseContext {
    /// The edition of etcd's rules, if the script names none.
    edition: u64,
    /// How many members the cluster has; the most there can be if `start` is bad.
    member_count: u64,
    /// The names that were given.
    defined_names: BTreeSet<String>,
    /// Whether there was a `start`, good or bad.
    has_start_statement: bool,
    /// How many workers the shop has; `None` without a shop.
    worker_count: Option<u8>,
    /// The client that `answer` is about: client A, or kubectl if it has asked since client A did.
    default_client: ClientId,
}

impl Script {
    /// Reads a script, also in a Markdown fence or with the spaces and quotes of a web page.
    ///
    /// # Errors
    /// Everything that is wrong with it.
    pub fn parse(text: &str) -> Result<Script, ScriptErrors> {
        let (_, script) = pasted::parse_with_cleanup(text, parse_script);
        script.map_err(|errors| match is_recording(text) {
            true => ScriptErrors::from_message(
                "this is a saved run, not a script; open it in the Quorum web app".to_owned(),
            ),
            false => remap_errors_to_source(errors, text),
        })
    }
}

impl Condition {
    /// Reads a condition that stands alone.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse(text: &str) -> Result<Condition, ScriptError> {
        let parser = LineParser::new(EDITION);
        parser.parse_fragment((1, 1), text, text, |fragment| fragment.condition())
    }
}

/// Lets errors show the lines of `text`, which may have had a margin that was not read.
fn remap_errors_to_source(mut errors: ScriptErrors, text: &str) -> ScriptErrors {
    let lines: Vec<&str> = text.lines().collect();
    for error in errors
        .errors
        .iter_mut()
        .filter(|error| !error.source.is_empty())
    {
        if let Some(line) = lines.get(error.place.line - 1) {
            error.place.column += line
                .chars()
                .count()
                .saturating_sub(error.source.chars().count());
            (*line).clone_into(&mut error.source);
        }
    }
    errors
}

fn parse_script(text: &str) -> Result<Script, ScriptErrors> {
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(ScriptErrors::from_message(format!(
            "this script has {} bytes; the limit is {MAX_SCRIPT_BYTES}",
            text.len()
        )));
    }
    let mut parser = LineParser::new(EDITION);
    let mut errors = Vec::new();
    for (number, source) in (1..).zip(text.lines()) {
        errors.extend(parser.parse_line(number, source).err());
        if parser.statement_count() > MAX_STATEMENTS {
            return Err(ScriptErrors::from_message(format!(
                "this script has more than {MAX_STATEMENTS} statements; split it"
            )));
        }
    }
    if !errors.is_empty() {
        return Err(ScriptErrors { errors });
    }
    parser.finish().ok_or_else(|| {
        ScriptErrors::from_message(
            "this script is empty; start a cluster, for example: start 5 members seed 7".to_owned(),
        )
    })
}

/// `[when] STATEMENT [for DURATION]`
fn parse_statement(
    cursor: &mut Cursor<'_>,
    context: &mut ParseContext,
) -> ParseResult<StatementKind> {
    let when = faults::parse_start_time(cursor)?;
    let start = cursor.token_index();
    let kind = parse_untimed_statement(cursor, context)?;
    if when.is_some() && !faults::can_be_scheduled(&kind) {
        let span = cursor.span_at(start);
        return Err(cursor.error_at(span, "this statement cannot be scheduled"));
    }
    context.default_client = match &kind {
        StatementKind::Kubectl(..) => ClientId::KUBECTL,
        StatementKind::Request { client, .. }
        | StatementKind::Membership { client, .. }
        | StatementKind::Maintenance { client, .. }
            if *client == ClientId(0) =>
        {
            *client
        }
        _ => context.default_client,
    };
    faults::parse_timing_suffix(cursor, kind, when)
}

fn parse_untimed_statement(
    cursor: &mut Cursor<'_>,
    context: &mut ParseContext,
) -> ParseResult<StatementKind> {
    if cursor.peek_word() == Some("start") {
        return Err(cursor.error_here("`start` is allowed only as the first statement"));
    }
    if let Some(signal) = maintenance::maybe_parse_client_signal(cursor)? {
        return Ok(signal);
    }
    let Some(verb) = statement_keywords().find(|word| cursor.eat_keyword(word)) else {
        return Err(unknown_statement_error(cursor));
    };
    Ok(match verb {
        "put" | "get" | "delete" => parse_request(cursor, context, verb)?,
        "shop" => kubernetes::parse_start_demo(cursor, context)?,
        "kubectl" => kubernetes::parse_kubectl(cursor, context)?,
        "crash" if kubernetes::is_worker_next(cursor, context) => {
            StatementKind::CrashWorkers(kubernetes::parse_workers(cursor, context)?)
        }
        "restart" if kubernetes::is_worker_next(cursor, context) => {
            StatementKind::RestartWorkers(kubernetes::parse_workers(cursor, context)?)
        }
        "crash" => StatementKind::Crash(members::parse_members(cursor, context)?),
        "restart" => StatementKind::Restart(members::parse_members(cursor, context)?),
        "partition" | "cut" => parse_partition(cursor, context, verb)?,
        "heal" => StatementKind::Heal,
        "time-out" => StatementKind::TimeOut(members::parse_target(cursor, context)?),
        "let" => parse_let(cursor, context)?,
        "wait" => parse_wait(cursor, context)?,
        "step" => parse_step(cursor)?,
        "expect" => StatementKind::Expect(conditions::parse_condition(cursor, context)?),
        "network" => {
            cursor.expect_keyword("reset")?;
            StatementKind::Fault(Fault::ResetNetwork)
        }
        "add" | "remove" | "promote" | "join" => {
            membership::parse_membership_statement(cursor, context, verb)?
        }
        "compact" | "defrag" | "disarm" | "move-leader" | "restore" => {
            maintenance::parse_maintenance_statement(cursor, context, verb)?
        }
        _ => faults::parse_fault(cursor, context, verb)?,
    })
}

/// Words that other programs use, and the word for the same thing here.
const KEYWORD_SUGGESTIONS: [(&str, &str); 9] = [
    ("kill", "crash"),
    ("stop", "crash"),
    ("del", "delete"),
    ("set", "put"),
    ("write", "put"),
    ("read", "get"),
    ("assert", "expect"),
    ("sleep", "wait"),
    ("timeout", "time-out"),
];

fn unknown_statement_error(cursor: &Cursor<'_>) -> ScriptError {
    let error = cursor.unexpected_token();
    let mut others = KEYWORD_SUGGESTIONS.iter();
    let other = others.find(|(word, _)| Some(*word) == cursor.peek_word());
    let suggestion = other.map(|(_, word)| format!("did you mean `{word}`?"));
    let all = || {
        format!(
            "valid statements: {}",
            statement_keywords().collect::<Vec<_>>().join(", ")
        )
    };
    ScriptError {
        message: match cursor.peek() {
            Some(token) => format!("unknown statement {}", token.to_display_string()),
            None => error.message,
        },
        help: suggestion.or(error.help).or_else(|| Some(all())),
        ..error
    }
}

/// `put KEY VALUE via TARGET [as CLIENT]`, `get KEY via TARGET [serializable | local] [as CLIENT]`,
/// `delete KEY via TARGET [as CLIENT]`
fn parse_request(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    verb: &str,
) -> ParseResult<StatementKind> {
    let start = cursor.token_index();
    let key = parse_bytes(cursor, "a key")?;
    let mut request = match verb {
        "put" => Request::put(key, parse_value(cursor)?),
        "get" => Request::get(key, false),
        _ => Request::delete(key),
    };
    validate_request(cursor, start, &request)?;
    cursor.expect_keyword("via")?;
    let via = members::parse_target(cursor, context)?;
    if let Request::Range(range) = &mut request {
        // `serializable` is not reserved, since released scripts may use it as a name.
        range.serializable = cursor.eat_keyword("serializable") || cursor.eat_keyword("local");
    }
    let client = parse_as_client(cursor)?;
    Ok(StatementKind::Request {
        request,
        via,
        client,
    })
}

/// A value: a text, or `bytes NUMBER` for any value of that length.
fn parse_value(cursor: &mut Cursor<'_>) -> ParseResult<Bytes> {
    let is_length = |word: &str| word.parse::<usize>().is_ok();
    if cursor.peek_word() == Some("bytes") && cursor.peek_second_word().is_some_and(is_length) {
        cursor.advance();
        let max = quorum_kv::MAX_REQUEST_BYTES as u64;
        let length = cursor.expect_number("a number of bytes", 1, max)?;
        return Ok(vec![b'.'; length as usize].into());
    }
    parse_bytes(cursor, "a value")
}

fn parse_bytes(cursor: &mut Cursor<'_>, description: &'static str) -> ParseResult<Bytes> {
    let (text, _) = cursor.expect_text(description)?;
    Ok(Bytes::copy_from_slice(text.as_bytes()))
}

/// Checks etcd's limits. The key was read at `start`.
fn validate_request(cursor: &Cursor<'_>, start: usize, request: &Request) -> ParseResult<()> {
    let Err(kv_error) = request.validate() else {
        return Ok(());
    };
    let span = match kv_error {
        KvError::EmptyKey => cursor.span_at(start),
        _ => cursor.span_since(start),
    };
    let help = match kv_error {
        KvError::EmptyKey => "a key cannot be empty".to_owned(),
        _ => format!(
            "the key and value can total at most {} bytes",
            quorum_kv::MAX_REQUEST_BYTES
        ),
    };
    let error = cursor.error_at(span, kv_error.to_string());
    Err(error.with_help(help))
}

/// `[as CLIENT]`: by default it is client A.
fn parse_as_client(cursor: &mut Cursor<'_>) -> ParseResult<ClientId> {
    Ok(cursor
        .parse_after_keyword("as", parse_client)?
        .unwrap_or(ClientId(0)))
}

/// `[client] LETTER`
fn parse_client(cursor: &mut Cursor<'_>) -> ParseResult<ClientId> {
    if cursor.peek_word() == Some("client") {
        cursor.advance();
    }
    let word = cursor.peek_word().unwrap_or_default();
    match word.as_bytes() {
        [letter @ b'A'..=b'Z'] => {
            cursor.advance();
            Ok(ClientId(letter - b'A'))
        }
        _ => {
            cursor.record_expected("a client (a letter from A to Z)");
            let mut error = cursor.unexpected_token();
            if let [letter @ b'a'..=b'z'] = word.as_bytes() {
                let upper = char::from(letter.to_ascii_uppercase());
                error.help = Some(format!("did you mean `{upper}`?"));
            }
            Err(error)
        }
    }
}

/// `( partition | cut ) MEMBERS | MEMBERS { | MEMBERS }`, where one group may be `others`, or `cut LINKS`
fn parse_partition(
    cursor: &mut Cursor<'_>,
    context: &ParseContext,
    verb: &str,
) -> ParseResult<StatementKind> {
    let verb_span = cursor.span_at(cursor.token_index() - 1);
    let mut groups = Vec::new();
    let mut has_others = false;
    loop {
        if !has_others && cursor.eat_keyword("others") {
            has_others = true;
            groups.push(None);
        } else {
            let side = faults::parse_link_side(cursor, context)?;
            let arrow = cursor.peek().map(|token| &token.kind);
            let is_link = matches!(
                arrow,
                Some(TokenKind::Arrow | TokenKind::BidirectionalArrow)
            );
            match side {
                Side::Members(members) if !is_link || !groups.is_empty() => {
                    groups.push(Some(members));
                }
                _ if verb == "partition" => {
                    let message = "`partition` takes groups of members, not links or clients";
                    let help = "write partition infra1 | others, or cut infra1 -> infra2";
                    return Err(cursor.error_at(verb_span, message).with_help(help));
                }
                side => {
                    let endpoints = faults::parse_link_destination(cursor, context, side)?;
                    return Ok(StatementKind::Fault(Fault::Links(
                        LinkFault::Cut,
                        endpoints,
                    )));
                }
            }
        }
        let has_pipe = cursor
            .peek()
            .is_some_and(|token| token.kind == TokenKind::Pipe);
        if has_pipe {
            cursor.advance();
        } else if groups.len() < 2 {
            cursor.record_expected("`|` and the other side");
            let mut error = cursor.unexpected_token();
            if cursor.at_end() {
                error.help = Some(format!("list both sides: {verb} infra1 | others"));
            }
            return Err(error);
        } else {
            cursor.record_expected("`|`");
            return Ok(StatementKind::Cut(groups));
        }
    }
}

/// `let NAME be TARGET`
fn parse_let(cursor: &mut Cursor<'_>, context: &mut ParseContext) -> ParseResult<StatementKind> {
    let span = cursor.peek_span();
    let (name, quoted) = cursor.expect_text("a name")?;
    let is_name_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let well_formed =
        name.starts_with(|c: char| c.is_ascii_lowercase()) && name.chars().all(is_name_char);
    let problem = if quoted || !well_formed {
        Some("use lower-case letters, digits and hyphens, without quotes")
    } else if members::is_reserved(name) || name.starts_with("infra") {
        Some("this word is reserved; choose another name, such as `old`")
    } else {
        None
    };
    if let Some(help) = problem {
        let error = cursor.error_at(span, format!("`{name}` is not a valid name"));
        return Err(error.with_help(help));
    }
    cursor.expect_keyword("be")?;
    let target = members::parse_target(cursor, context)?;
    context.defined_names.insert(name.to_owned());
    Ok(StatementKind::Let {
        name: name.to_owned(),
        target,
    })
}

/// `wait DURATION` or `wait until CONDITION [within DURATION]`
fn parse_wait(cursor: &mut Cursor<'_>, context: &ParseContext) -> ParseResult<StatementKind> {
    if !cursor.eat_keyword("until") {
        return Ok(StatementKind::Wait(parse_duration(cursor)?));
    }
    let condition = conditions::parse_condition(cursor, context)?;
    let within_us = cursor.parse_after_keyword("within", parse_duration)?;
    Ok(StatementKind::WaitUntil {
        condition,
        within_us: within_us.unwrap_or(DEFAULT_WAIT_TIMEOUT_US),
    })
}

/// `step [NUMBER]`
fn parse_step(cursor: &mut Cursor<'_>) -> ParseResult<StatementKind> {
    let events = if cursor.at_end() {
        1
    } else {
        cursor.expect_number("the number of events", 1, MAX_EVENTS_PER_STEP)?
    };
    Ok(StatementKind::Step(events))
}

/// A number with `us`, `ms` or `s`, with up to three decimals.
fn parse_duration(cursor: &mut Cursor<'_>) -> ParseResult<u64> {
    let word = cursor.peek_word().unwrap_or_default();
    match duration_us_from_str(word) {
        Ok(us) => {
            cursor.advance();
            Ok(us)
        }
        Err(Some(message)) => Err(cursor.error_here(message)),
        Err(None) => {
            cursor.record_expected(DURATION_DESCRIPTION);
            let mut error = cursor.unexpected_token();
            if !word.is_empty() && word.bytes().all(|b| b.is_ascii_digit() || b == b'.') {
                error.help = Some(format!("add a unit: {word}ms or {word}s"));
            } else if word.starts_with(|c: char| c.is_ascii_digit()) {
                error.help = Some("the units are us, ms and s".to_owned());
            }
            Err(error)
        }
    }
}

/// The digits of a number before and behind its point; `None` if it is none.
fn split_decimal(number: &str) -> Option<(&str, &str)> {
    let (integer, fraction) = number.split_once('.').unwrap_or((number, "0"));
    (is_digits(integer) && is_digits(fraction)).then_some((integer, fraction))
}

/// The microseconds of a duration. An error has a message if the word is a duration, but not an allowed one.
fn duration_us_from_str(word: &str) -> Result<u64, Option<String>> {
    let digits = word
        .find(|c: char| !c.is_ascii_digit() && c != '.')
        .unwrap_or(word.len());
    let (number, unit) = word.split_at(digits);
    let unit_us: u64 = match unit {
        "us" | "µs" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        _ => return Err(None),
    };
    let (integer, fraction) = split_decimal(number).ok_or(None)?;
    let too_long = || Some(format!("{word} is too long; the maximum is 3600s"));
    if fraction.len() > 3 || (unit_us == 1 && fraction.bytes().any(|b| b != b'0')) {
        return Err(Some(format!(
            "{word} is too precise; use at most three decimals and whole microseconds"
        )));
    }
    let integer: u64 = integer.parse().map_err(|_| too_long())?;
    let thousandths: u64 = format!("{fraction:0<3}").parse().map_err(|_| None)?;
    let us = integer
        .checked_mul(unit_us)
        .and_then(|us| us.checked_add(thousandths * unit_us / 1_000))
        .filter(|us| *us <= MAX_DURATION_US);
    us.ok_or_else(too_long)
}
