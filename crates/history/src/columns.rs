//! Jepsen's `history.txt`: process, type, function, value and perhaps an error, with tabs or spaces between them. Its
//! `jepsen.log` has the same lines behind a prefix, among others.

use super::events::{History, Unreadable};
use super::jepsen::{Reader, TYPES, WrittenEvent};
use clojure_reader::parse::{NodeKind, SourceReader, parse};
use quorum_base::pasted::is_odd_space;

const EXAMPLE: &str = "expected a line such as: 0 :invoke :write 4";

/// The first word of a text, and the rest.
fn word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()))
}

/// The process of a client's event, and the rest of its line. `None` for any other line, such as one of the nemesis.
fn event(line: &str) -> Option<(&str, &str)> {
    if line.trim_start().starts_with([';', '#', '{', '/']) {
        return None;
    }
    let (mut rest, mut is_first) = (line, true);
    loop {
        let (process, after) = word(rest);
        let kind = word(after).0.strip_prefix(':');
        if process.is_empty() || TYPES.contains(&process.strip_prefix(':').unwrap_or_default()) {
            return None;
        }
        // At the beginning of a line any type counts, so that a damaged event is not overlooked.
        let is_type = kind.is_some_and(|kind| is_first || TYPES.contains(&kind));
        if is_type && process.parse::<u64>().is_ok() {
            return Some((process, after));
        }
        // The logger's name comes directly before the event.
        is_first = process.starts_with("jepsen.util") || is_first && process == "-";
        rest = after;
    }
}

/// Whether any line is an event of a client.
pub(super) fn has_operations(text: &str) -> bool {
    let is_typed = |(_, rest): (&str, &str)| TYPES.contains(&word(rest).0.trim_start_matches(':'));
    text.lines().filter_map(event).any(is_typed)
}

pub(super) fn read(text: &str) -> Result<History, Unreadable> {
    let mut reader = Reader::default();
    let mut has_begun = false;
    for (line, text) in (1..).zip(text.lines()) {
        let wrong = |why: &str| Unreadable::new(line, why);
        let Some((process, rest)) = event(text) else {
            if has_begun && text.contains("jepsen.core") && text.contains("Running test") {
                return Err(wrong(
                    "a second test starts here; put each test in its own file",
                ));
            }
            // Such a line would be skipped, and with it what may be an event.
            if text.contains(|c| c == '\u{1b}' || is_odd_space(c)) {
                return Err(wrong(
                    "this line has colour codes or invisible characters; remove them",
                ));
            }
            continue;
        };
        has_begun = true;
        let (kind, rest) = word(rest);
        let (kind, (f, rest)) = (&kind[1..], word(rest));
        let Some(f) = f.strip_prefix(':') else {
            return Err(wrong(&format!("the function is missing; {EXAMPLE}")));
        };
        // The value of a failure says nothing, and may be any text. So may the error after a value.
        let value = match kind {
            "invoke" | "ok" => {
                let node = parse(&mut SourceReader::new(rest)).ok();
                let node = node.filter(|_| !rest.trim().is_empty());
                node.ok_or_else(|| {
                    wrong(&format!("the value is missing or incomplete; {EXAMPLE}"))
                })?
                .kind
            }
            _ => NodeKind::Nil,
        };
        reader.happen(&WrittenEvent {
            line,
            process: process.to_owned(),
            kind,
            f,
            value: &value,
        })?;
    }
    Ok(reader.finish())
}
