//! Parser for Jepsen's `history.txt` and `jepsen.log`.
//!
//! An event is one line of whitespace-separated columns: process, type, function, value and an optional error. In
//! `jepsen.log`, these lines have a log prefix and are mixed with other output.

use super::edn_nesting;
use super::events::{History, ParseError};
use super::jepsen::{EVENT_TYPES, JepsenHistoryBuilder, RawEvent};
use clojure_reader::parse::{NodeKind, SourceReader, parse};
use quorum_base::pasted::is_odd_space;

const EXPECTED_LINE_HINT: &str = "expected a line such as: 0 :invoke :write 4";

/// Splits `text` into its first word and the remainder.
fn split_first_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()))
}

/// Finds a client event in `line`, skipping any log prefix, and returns the process number and the rest of the line.
/// Returns `None` for other lines, such as the events of Jepsen's fault injector (the nemesis).
fn find_client_event(line: &str) -> Option<(&str, &str)> {
    if line.trim_start().starts_with([';', '#', '{', '/']) {
        return None;
    }
    let (mut rest, mut expects_event) = (line, true);
    loop {
        let (process, after) = split_first_word(rest);
        let kind = split_first_word(after).0.strip_prefix(':');
        if process.is_empty()
            || EVENT_TYPES.contains(&process.strip_prefix(':').unwrap_or_default())
        {
            return None;
        }
        // Where an event is expected to start, accept any type, so that a malformed event is reported and not skipped.
        let is_type = kind.is_some_and(|kind| expects_event || EVENT_TYPES.contains(&kind));
        if is_type && process.parse::<u64>().is_ok() {
            return Some((process, after));
        }
        // In a log, the event starts right after the logger's name.
        expects_event = process.starts_with("jepsen.util") || expects_event && process == "-";
        rest = after;
    }
}

/// Returns whether any line of `text` is a Jepsen client's `invoke`, `ok`, `fail` or `info` event.
pub(super) fn has_client_events(text: &str) -> bool {
    let is_typed = |(_, rest): (&str, &str)| {
        EVENT_TYPES.contains(&split_first_word(rest).0.trim_start_matches(':'))
    };
    text.lines().filter_map(find_client_event).any(is_typed)
}

pub(super) fn parse_history(text: &str) -> Result<History, ParseError> {
    let mut builder = JepsenHistoryBuilder::default();
    let mut has_events = false;
    for (line, text) in (1..).zip(text.lines()) {
        let line_error = |message: &str| ParseError::new(line, message);
        let Some((process, rest)) = find_client_event(text) else {
            if has_events && text.contains("jepsen.core") && text.contains("Running test") {
                return Err(line_error(
                    "a second test starts here; put each test in its own file",
                ));
            }
            // Colour codes or invisible characters could hide an event, so don't skip the line silently.
            if text.contains(|c| c == '\u{1b}' || is_odd_space(c)) {
                return Err(line_error(
                    "this line has colour codes or invisible characters; remove them",
                ));
            }
            continue;
        };
        has_events = true;
        let (kind, rest) = split_first_word(rest);
        let (kind, (function, rest)) = (&kind[1..], split_first_word(rest));
        let Some(function) = function.strip_prefix(':') else {
            return Err(line_error(&format!(
                "the function is missing; {EXPECTED_LINE_HINT}"
            )));
        };
        // Don't parse the value of a `:fail` or `:info` event, or an error after a value: both are unused and may be
        // arbitrary text.
        let value = match kind {
            "invoke" | "ok" => {
                edn_nesting::check_first_value(rest, line)?;
                let node = parse(&mut SourceReader::new(rest)).ok();
                let node = node.filter(|_| !rest.trim().is_empty());
                node.ok_or_else(|| {
                    line_error(&format!(
                        "the value is missing or incomplete; {EXPECTED_LINE_HINT}"
                    ))
                })?
                .kind
            }
            _ => NodeKind::Nil,
        };
        builder.handle_event(&RawEvent {
            line,
            process: process.to_owned(),
            kind,
            function,
            value: &value,
        })?;
    }
    Ok(builder.finish())
}
