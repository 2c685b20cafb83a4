//! Splits a line of etcd into time, level, message and fields. Version 3.3 writes text, later ones JSON. The messages
//! of the Raft library are worded the same in both.

use super::fields::Fields;
use super::stamp::{self, Stamp};
use std::borrow::Cow;

/// The severity of a line.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Level {
    /// The line does not show it.
    Unknown,
    /// Everything that is not worse, debug messages included.
    Info,
    /// A warning, or an error after which the process goes on.
    Warning,
    /// An error that ends the process.
    Fatal,
}

#[derive(Clone, Debug)]
pub struct Message<'a> {
    /// The time in the line, if it has one.
    pub stamp: Option<Stamp>,
    pub level: Level,
    /// The text of the message.
    pub words: Cow<'a, str>,
    /// The other fields of a JSON line. Lines of version 3.3 have everything in their text.
    pub fields: Option<Fields<'a>>,
    /// Whether the name of etcd or of one of its packages stands before the text.
    pub is_named: bool,
}

impl Message<'_> {
    /// Whether the line shows that etcd has written it, or is about etcd: other programs write lines of the same form.
    pub fn is_etcds(&self) -> bool {
        let caller = self.fields.and_then(|fields| fields.text("caller"));
        let is_known = caller.is_some_and(|caller| is_package(caller.split('/').next()));
        self.is_named || is_known || self.fields.is_none() && self.words.contains("etcd")
    }

    /// The text together with the error in the fields.
    pub fn gist(&self) -> String {
        match self.fields.and_then(|fields| fields.text("error")) {
            Some(error) if !error.is_empty() => format!("{}: {error}", self.words),
            _ => self.words.to_string(),
        }
    }
}

/// Returns `None` if the line has the form of another program. `is_tagged`: whether another program says that it is etcd's.
pub fn read(line: &str, is_tagged: bool) -> Option<Message<'_>> {
    let mut message = match stamp::full(without_raft(line)) {
        _ if line.starts_with('{') => json(line),
        Some(_) => timed(line),
        // Here `raft` can also begin the message itself: `raft.node: …`.
        None => Some(bare(line)),
    }?;
    message.is_named |= is_tagged;
    Some(message)
}

fn without_raft(line: &str) -> &str {
    line.strip_prefix("raft").unwrap_or(line)
}

/// A line with its time in front: `2024-02-10 08:02:47.025304 W | etcdserver: …`, `raft2020/05/28 14:09:59 INFO: …`, or
/// columns with tabs between them.
pub fn timed(line: &str) -> Option<Message<'_>> {
    let inner = without_raft(line);
    let (stamp, length) = stamp::full(inner)?;
    let rest = &inner[length..];
    if inner.len() < line.len() {
        let (level, words) = rest.trim_start().split_once(": ")?;
        return Some(message(stamp, level_of(level), words));
    }
    match rest.as_bytes() {
        [b' ', b'A'..=b'Z', b' ', b'|', b' ', ..] => {
            Some(message(stamp, level_of(&rest[1..2]), &rest[5..]))
        }
        // The library for gRPC writes the local time, also between lines that have a time zone.
        _ if rest.starts_with(" WARNING: ") => Some(bare(&rest[1..])),
        [b'\t', ..] => table(stamp, &rest[1..]),
        _ => None,
    }
}

fn message(stamp: Stamp, level: Level, words: &str) -> Message<'_> {
    Message {
        stamp: Some(stamp),
        level,
        ..bare(words)
    }
}

/// A JSON line, as versions 3.4 to 3.6 write it.
fn json(line: &str) -> Option<Message<'_>> {
    let fields = Fields::of(line);
    let (mut stamp, mut level, mut words) = (None, Level::Info, None);
    for (name, value) in fields {
        match name {
            "ts" | "timestamp" | "time" | "@timestamp" => stamp = stamp::any(&value.text()),
            "level" | "severity" => level = level_of(&value.text()),
            "msg" | "message" => words = Some(value.text()),
            _ => {}
        }
        // The level comes before the last of these two, so nothing more is needed.
        if words.is_some() && stamp.is_some() {
            break;
        }
    }
    Some(Message {
        stamp,
        level,
        words: words?,
        fields: Some(fields),
        is_named: false,
    })
}

/// The rest of a line of 3.6 with `--log-format console`: level, logger, caller, words and fields, with tabs between
/// them.
fn table(stamp: Stamp, rest: &str) -> Option<Message<'_>> {
    let mut columns = rest.split('\t');
    let level = level_of(columns.next()?);
    let columns: Vec<&str> = columns.collect();
    // Other programs make tables, too, with JSON lines in one of the columns.
    let is_caller = |column: &&str| column.contains(".go:") && !column.contains('{');
    let caller = columns.iter().position(is_caller)?;
    Some(Message {
        fields: columns.get(caller + 2).map(|fields| Fields::of(fields)),
        ..message(stamp, level, columns.get(caller + 1)?)
    })
}

/// A line without a time. Old versions write such lines to the journal, and the Go runtime when a process crashes.
fn bare(line: &str) -> Message<'_> {
    let package = line.split_once(": ").filter(|(package, _)| {
        !package.contains(' ') && is_package(package.trim_start_matches("pkg/").split('/').next())
    });
    let words = package.map_or(line, |(_, words)| words);
    let is_last = words.starts_with("panic: ") || words.starts_with("fatal error: ");
    let is_trace = line.starts_with("go.etcd.io/bbolt") || line.contains("/etcdmain.");
    Message {
        stamp: None,
        level: if is_last {
            Level::Fatal
        } else {
            Level::Unknown
        },
        words: words.into(),
        fields: None,
        is_named: package.is_some() || is_trace,
    }
}

/// Whether this is a package of etcd, and so a folder of its source.
fn is_package(name: Option<&str>) -> bool {
    const PACKAGES: &str = "raft etcdserver rafthttp etcdmain embed wal mvcc snap osutil netutil fileutil membership lease backend \
        storage v3rpc etcdhttp txn auth";
    PACKAGES.split(' ').any(|package| Some(package) == name)
}

fn level_of(text: &str) -> Level {
    match text {
        "W" | "E" | "warn" | "error" | "WARN" | "WARNING" | "ERROR" | "warning" | "dpanic" => {
            Level::Warning
        }
        "C" | "fatal" | "panic" | "FATAL" | "PANIC" | "CRITICAL" => Level::Fatal,
        _ => Level::Info,
    }
}

/// Parses the id of a member as etcd writes it: hexadecimal without leading zeros. 0 means nobody.
pub fn id(text: &str) -> Option<u64> {
    let is_hex = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
    // Shorter ones are words, such as "a" or "added"; etcd computes ids from hashes.
    let looks = (9..=16).contains(&text.len()) || text == "0";
    (looks && text.bytes().all(is_hex)).then(|| u64::from_str_radix(text, 16).ok())?
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(line: &str, level: Level, words: &str, time: Option<&str>) {
        let read = read(line, false).unwrap_or_else(|| panic!("{line}"));
        assert_eq!((read.level, &*read.words), (level, words), "{line}");
        let stamp = read.stamp.map(|stamp| stamp::format_time(stamp.at, 3));
        assert_eq!(stamp.as_deref(), time, "{line}");
    }

    #[test]
    fn every_version_says_the_same() {
        let words = "1a2b3c4d5e6f7081 became candidate at term 7";
        let time = Some("14:09:59.100");
        for line in [
            format!(
                "{{\"level\":\"info\",\"ts\":\"2024-05-28T14:09:59.100Z\",\"logger\":\"raft\",\"msg\":\"{words}\"}}"
            ),
            format!(
                "{{\"caller\":\"raft.go:1\",\"message\":\"{words}\",\"severity\":\"info\",\"timestamp\":\"2024-05-28T16:09:59.100+02:00\"}}"
            ),
            format!("2024-05-28 14:09:59.100204 I | raft: {words}"),
            format!("2024-05-28T14:09:59.100Z\tinfo\traft\tetcdserver/zap_raft.go:77\t{words}"),
        ] {
            check(&line, Level::Info, words, time);
        }
        check(
            &format!("raft2024/05/28 14:09:59 INFO: {words}"),
            Level::Info,
            words,
            Some("14:09:59.000"),
        );
        check(words, Level::Unknown, words, None);
        let leader = "raft.node: 1a2b3c4d5e6f7081 lost leader 1a2b3c4d5e6f7081 at term 7";
        check(leader, Level::Unknown, leader, None);
        let panic = "panic: tocommit(9) is out of range";
        check(panic, Level::Fatal, panic, None);
    }

    #[test]
    fn what_others_write_is_none_of_it() {
        for line in [
            "",
            "goroutine 1 [running]:",
            "time=\"2025-09-25T14:13:29Z\" level=info msg=\"x\"",
            "I1202 20:45:13.065564 8976 trace.go:116] Trace",
            "2026/12/20 20:18:22 WARNING: [core] [Server #5]grpc: x",
            "{\"a\":1}",
        ] {
            let is_etcds = read(line, false).is_some_and(|read| read.is_etcds());
            assert!(!is_etcds, "{line}");
        }
    }
}
