//! Parses text into a [`Script`] by recursive descent over the tokens of each line. The grammar is in `docs/script.md`;
//! each function here reads the rule of its name.
//!
//! A bad line does not hide another one: every line is read on its own, and each can contribute
//! one error.

mod conditions;
mod cursor;
mod faults;
mod maintenance;
mod members;
mod membership;
mod reader;
mod shop;
mod start;
#[cfg(test)]
mod tests;

use super::error::{ScriptError, ScriptErrors};
use super::faults::{Fault, Side};
use super::syntax::{Condition, Script, StatementKind};
use super::token::TokenKind;
use bytes::Bytes;
use cursor::{Cursor, Parsed, is_digits};
use quorum_base::pasted;
use quorum_cluster::{ClientId, EDITION, LinkFault};
use quorum_kv::{KvError, Request};
use quorum_timeline::is_recording;
use std::collections::BTreeSet;

pub use reader::{Reader, Words};

/// The largest script, in bytes: room for some values of etcd's limit.
pub const MAX_SCRIPT_BYTES: usize = 4 * 1024 * 1024;

/// The most statements that a script can have.
pub const MAX_STATEMENTS: usize = 10_000;

/// The longest time that can be written, in microseconds: one hour.
const MAX_DURATION_US: u64 = 3_600_000_000;

/// What error messages call a duration.
const A_DURATION: &str = "a duration (200ms, 1.5s)";

/// The most events of one `step`.
const MAX_EVENTS: u64 = 1_000_000;

/// How long `wait until` waits if the script does not say, in microseconds.
const DEFAULT_WITHIN_US: u64 = 5_000_000;

/// The words that begin a statement, besides `start` and those below.
const VERBS: [&str; 21] = [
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
const MAINTENANCE: [&str; 5] = ["compact", "defrag", "disarm", "move-leader", "restore"];

/// All words that begin a statement, besides `start`.
fn verbs() -> impl Iterator<Item = &'static str> {
    let verbs = VERBS.into_iter().chain(MAINTENANCE);
    verbs.chain(faults::verbs())
}

/// What is known from the lines above.
#[derive(Debug)]
struct Context {
    /// The edition of etcd's rules, if the script names none.
    edition: u64,
    /// How many members the cluster has; the most there can be if `start` is bad.
    members: u64,
    /// The names that were given.
    names: BTreeSet<String>,
    /// Whether there was a `start`, good or bad.
    started: bool,
    /// How many workers the shop has; `None` without a shop.
    workers: Option<u8>,
    /// The client that `answer` is about: client A, or kubectl if it has asked since client A did.
    asker: ClientId,
}

impl Script {
    /// Reads a script, also in a Markdown fence or with the spaces and quotes of a web page.
    ///
    /// # Errors
    /// Everything that is wrong with it.
    pub fn parse(text: &str) -> Result<Script, ScriptErrors> {
        let (_, script) = pasted::parse_with_cleanup(text, read);
        script.map_err(|errors| match is_recording(text) {
            true => ScriptErrors::whole(
                "this is a saved run, not a script; open it in the Quorum web app".to_owned(),
            ),
            false => as_written(errors, text),
        })
    }
}

impl Condition {
    /// Reads a condition that stands alone.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse(text: &str) -> Result<Condition, ScriptError> {
        let reader = Reader::new(EDITION);
        reader.piece((1, 1), text, text, |words| words.condition())
    }
}

/// Lets errors show the lines of `text`, which may have had a margin that was not read.
fn as_written(mut errors: ScriptErrors, text: &str) -> ScriptErrors {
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

fn read(text: &str) -> Result<Script, ScriptErrors> {
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(ScriptErrors::whole(format!(
            "this script has {} bytes; the limit is {MAX_SCRIPT_BYTES}",
            text.len()
        )));
    }
    let mut reader = Reader::new(EDITION);
    let mut errors = Vec::new();
    for (number, source) in (1..).zip(text.lines()) {
        errors.extend(reader.line(number, source).err());
        if reader.count() > MAX_STATEMENTS {
            return Err(ScriptErrors::whole(format!(
                "this script has more than {MAX_STATEMENTS} statements; split it"
            )));
        }
    }
    if !errors.is_empty() {
        return Err(ScriptErrors { errors });
    }
    reader.finish().ok_or_else(|| {
        ScriptErrors::whole(
            "this script is empty; start a cluster, for example: start 5 members seed 7".to_owned(),
        )
    })
}

/// `[when] STATEMENT [for DURATION]`
fn statement(cursor: &mut Cursor<'_>, known: &mut Context) -> Parsed<StatementKind> {
    let when = faults::when(cursor)?;
    let start = cursor.position();
    let kind = plain_statement(cursor, known)?;
    if when.is_some() && !faults::can_wait(&kind) {
        let place = cursor.place_of(start);
        return Err(cursor.error_at(place, "this statement cannot be scheduled"));
    }
    known.asker = match &kind {
        StatementKind::Kubectl(..) => ClientId::KUBECTL,
        StatementKind::Request { client, .. }
        | StatementKind::Membership { client, .. }
        | StatementKind::Maintenance { client, .. }
            if *client == ClientId(0) =>
        {
            *client
        }
        _ => known.asker,
    };
    faults::timed(cursor, kind, when)
}

fn plain_statement(cursor: &mut Cursor<'_>, known: &mut Context) -> Parsed<StatementKind> {
    if cursor.peek_word() == Some("start") {
        return Err(cursor.error_here("`start` is allowed only as the first statement"));
    }
    if let Some(signal) = maintenance::signal(cursor)? {
        return Ok(signal);
    }
    let Some(verb) = verbs().find(|word| cursor.keyword(word)) else {
        return Err(unknown_statement(cursor));
    };
    Ok(match verb {
        "put" | "get" | "delete" => request(cursor, known, verb)?,
        "shop" => shop::shop(cursor, known)?,
        "kubectl" => shop::kubectl(cursor, known)?,
        "crash" if shop::is_worker_next(cursor, known) => {
            StatementKind::CrashWorkers(shop::workers(cursor, known)?)
        }
        "restart" if shop::is_worker_next(cursor, known) => {
            StatementKind::RestartWorkers(shop::workers(cursor, known)?)
        }
        "crash" => StatementKind::Crash(members::members(cursor, known)?),
        "restart" => StatementKind::Restart(members::members(cursor, known)?),
        "partition" | "cut" => partition(cursor, known, verb)?,
        "heal" => StatementKind::Heal,
        "time-out" => StatementKind::TimeOut(members::target(cursor, known)?),
        "let" => name(cursor, known)?,
        "wait" => wait(cursor, known)?,
        "step" => step(cursor)?,
        "expect" => StatementKind::Expect(conditions::condition(cursor, known)?),
        "network" => {
            cursor.need("reset")?;
            StatementKind::Fault(Fault::ResetNetwork)
        }
        "add" | "remove" | "promote" | "join" => membership::membership(cursor, known, verb)?,
        "compact" | "defrag" | "disarm" | "move-leader" | "restore" => {
            maintenance::maintenance(cursor, known, verb)?
        }
        _ => faults::fault(cursor, known, verb)?,
    })
}

/// Words that other programs use, and the word for the same thing here.
const OTHER_WORDS: [(&str, &str); 9] = [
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

fn unknown_statement(cursor: &Cursor<'_>) -> ScriptError {
    let error = cursor.unexpected();
    let mut others = OTHER_WORDS.iter();
    let other = others.find(|(word, _)| Some(*word) == cursor.peek_word());
    let meant = other.map(|(_, word)| format!("did you mean `{word}`?"));
    let all = || {
        format!(
            "valid statements: {}",
            verbs().collect::<Vec<_>>().join(", ")
        )
    };
    ScriptError {
        message: match cursor.peek() {
            Some(token) => format!("unknown statement {}", token.shown()),
            None => error.message,
        },
        help: meant.or(error.help).or_else(|| Some(all())),
        ..error
    }
}

/// `put KEY VALUE via TARGET [as CLIENT]`, `get KEY via TARGET [serializable | local] [as CLIENT]`,
/// `delete KEY via TARGET [as CLIENT]`
fn request(cursor: &mut Cursor<'_>, known: &Context, verb: &str) -> Parsed<StatementKind> {
    let start = cursor.position();
    let key = bytes(cursor, "a key")?;
    let mut request = match verb {
        "put" => Request::put(key, value(cursor)?),
        "get" => Request::get(key, false),
        _ => Request::delete(key),
    };
    checked(cursor, start, &request)?;
    cursor.need("via")?;
    let via = members::target(cursor, known)?;
    if let Request::Range(range) = &mut request {
        // `serializable` is not reserved, since released scripts may use it as a name.
        range.serializable = cursor.keyword("serializable") || cursor.keyword("local");
    }
    let client = asker(cursor)?;
    Ok(StatementKind::Request {
        request,
        via,
        client,
    })
}

/// A value: a text, or `bytes NUMBER` for any value of that length.
fn value(cursor: &mut Cursor<'_>) -> Parsed<Bytes> {
    let is_length = |word: &str| word.parse::<usize>().is_ok();
    if cursor.peek_word() == Some("bytes") && cursor.peek_second_word().is_some_and(is_length) {
        cursor.advance();
        let most = quorum_kv::MAX_REQUEST_BYTES as u64;
        let length = cursor.number("a number of bytes", 1, most)?;
        return Ok(vec![b'.'; length as usize].into());
    }
    bytes(cursor, "a value")
}

fn bytes(cursor: &mut Cursor<'_>, thing: &'static str) -> Parsed<Bytes> {
    let (text, _) = cursor.text(thing)?;
    Ok(Bytes::copy_from_slice(text.as_bytes()))
}

/// Checks etcd's limits. The key was read at `start`.
fn checked(cursor: &Cursor<'_>, start: usize, request: &Request) -> Parsed<()> {
    let Err(refused) = request.validate() else {
        return Ok(());
    };
    let place = match refused {
        KvError::EmptyKey => cursor.place_of(start),
        _ => cursor.place_since(start),
    };
    let help = match refused {
        KvError::EmptyKey => "a key cannot be empty".to_owned(),
        _ => format!(
            "the key and value can total at most {} bytes",
            quorum_kv::MAX_REQUEST_BYTES
        ),
    };
    let error = cursor.error_at(place, refused.to_string());
    Err(error.with_help(help))
}

/// `[as CLIENT]`: by default it is client A.
fn asker(cursor: &mut Cursor<'_>) -> Parsed<ClientId> {
    Ok(cursor.after("as", client)?.unwrap_or(ClientId(0)))
}

/// `[client] LETTER`
fn client(cursor: &mut Cursor<'_>) -> Parsed<ClientId> {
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
            cursor.could_be("a client (a letter from A to Z)");
            let mut error = cursor.unexpected();
            if let [letter @ b'a'..=b'z'] = word.as_bytes() {
                let upper = char::from(letter.to_ascii_uppercase());
                error.help = Some(format!("did you mean `{upper}`?"));
            }
            Err(error)
        }
    }
}

/// `( partition | cut ) MEMBERS | MEMBERS { | MEMBERS }`, where one group may be `others`, or `cut LINKS`
fn partition(cursor: &mut Cursor<'_>, known: &Context, verb: &str) -> Parsed<StatementKind> {
    let verb_place = cursor.place_of(cursor.position() - 1);
    let mut groups = Vec::new();
    let mut others = false;
    loop {
        if !others && cursor.keyword("others") {
            others = true;
            groups.push(None);
        } else {
            let side = faults::side(cursor, known)?;
            let arrow = cursor.peek().map(|token| &token.kind);
            let linked = matches!(arrow, Some(TokenKind::Arrow | TokenKind::BothWays));
            match side {
                Side::Members(members) if !linked || !groups.is_empty() => {
                    groups.push(Some(members));
                }
                _ if verb == "partition" => {
                    let message = "`partition` takes groups of members, not links or clients";
                    let help = "write partition infra1 | others, or cut infra1 -> infra2";
                    return Err(cursor.error_at(verb_place, message).with_help(help));
                }
                side => {
                    let ends = faults::ends(cursor, known, side)?;
                    return Ok(StatementKind::Fault(Fault::Links(LinkFault::Cut, ends)));
                }
            }
        }
        let bar = cursor
            .peek()
            .is_some_and(|token| token.kind == TokenKind::Bar);
        if bar {
            cursor.advance();
        } else if groups.len() < 2 {
            cursor.could_be("`|` and the other side");
            let mut error = cursor.unexpected();
            if cursor.at_end() {
                error.help = Some(format!("list both sides: {verb} infra1 | others"));
            }
            return Err(error);
        } else {
            cursor.could_be("`|`");
            return Ok(StatementKind::Cut(groups));
        }
    }
}

/// `let NAME be TARGET`
fn name(cursor: &mut Cursor<'_>, known: &mut Context) -> Parsed<StatementKind> {
    let place = cursor.place();
    let (name, quoted) = cursor.text("a name")?;
    let letters = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    let well_formed =
        name.starts_with(|c: char| c.is_ascii_lowercase()) && name.chars().all(letters);
    let meant = if quoted || !well_formed {
        Some("use lower-case letters, digits and hyphens, without quotes")
    } else if members::is_reserved(name) || name.starts_with("infra") {
        Some("this word is reserved; choose another name, such as `old`")
    } else {
        None
    };
    if let Some(help) = meant {
        let error = cursor.error_at(place, format!("`{name}` is not a valid name"));
        return Err(error.with_help(help));
    }
    cursor.need("be")?;
    let target = members::target(cursor, known)?;
    known.names.insert(name.to_owned());
    Ok(StatementKind::Let {
        name: name.to_owned(),
        target,
    })
}

/// `wait DURATION` or `wait until CONDITION [within DURATION]`
fn wait(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<StatementKind> {
    if !cursor.keyword("until") {
        return Ok(StatementKind::Wait(duration(cursor)?));
    }
    let condition = conditions::condition(cursor, known)?;
    let within_us = cursor.after("within", duration)?;
    Ok(StatementKind::WaitUntil {
        condition,
        within_us: within_us.unwrap_or(DEFAULT_WITHIN_US),
    })
}

/// `step [NUMBER]`
fn step(cursor: &mut Cursor<'_>) -> Parsed<StatementKind> {
    let events = if cursor.at_end() {
        1
    } else {
        cursor.number("the number of events", 1, MAX_EVENTS)?
    };
    Ok(StatementKind::Step(events))
}

/// A number with `us`, `ms` or `s`, with up to three decimals.
fn duration(cursor: &mut Cursor<'_>) -> Parsed<u64> {
    let word = cursor.peek_word().unwrap_or_default();
    match duration_us(word) {
        Ok(us) => {
            cursor.advance();
            Ok(us)
        }
        Err(Some(message)) => Err(cursor.error_here(message)),
        Err(None) => {
            cursor.could_be(A_DURATION);
            let mut error = cursor.unexpected();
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
fn parts_of(number: &str) -> Option<(&str, &str)> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    (is_digits(whole) && is_digits(fraction)).then_some((whole, fraction))
}

/// The microseconds of a duration. An error has a message if the word is a duration, but not an allowed one.
fn duration_us(word: &str) -> Result<u64, Option<String>> {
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
    let (whole, fraction) = parts_of(number).ok_or(None)?;
    let too_long = || Some(format!("{word} is too long; the maximum is 3600s"));
    if fraction.len() > 3 || (unit_us == 1 && fraction.bytes().any(|b| b != b'0')) {
        return Err(Some(format!(
            "{word} is too precise; use at most three decimals and whole microseconds"
        )));
    }
    let whole: u64 = whole.parse().map_err(|_| too_long())?;
    let thousandths: u64 = format!("{fraction:0<3}").parse().map_err(|_| None)?;
    let us = whole
        .checked_mul(unit_us)
        .and_then(|us| us.checked_add(thousandths * unit_us / 1_000))
        .filter(|us| *us <= MAX_DURATION_US);
    us.ok_or_else(too_long)
}
