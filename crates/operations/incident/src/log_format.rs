//! Parses an etcd log line into timestamp, level, message and fields. etcd 3.3 logs text; later versions log JSON.

use super::json_fields::Fields;
use super::stamp::{self, Stamp};
use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Level {
    /// The line has no log level.
    Unknown,
    /// Info or debug.
    Info,
    /// A warning, or an error that the process survives.
    Warning,
    /// An error that terminates the process.
    Fatal,
}

#[derive(Clone, Debug)]
pub struct LogMessage<'a> {
    pub stamp: Option<Stamp>,
    pub level: Level,
    pub text: Cow<'a, str>,
    /// The fields of a JSON line. `None` for text lines, which have all details in `text`.
    pub fields: Option<Fields<'a>>,
    /// Whether the message is prefixed with `etcd` or the name of an etcd package.
    pub has_etcd_prefix: bool,
}

impl LogMessage<'_> {
    /// Returns whether the line is recognizably from or about etcd. Other programs use the same log formats.
    pub fn is_from_etcd(&self) -> bool {
        let caller = self.fields.and_then(|fields| fields.get_text("caller"));
        let is_known = caller.is_some_and(|caller| is_etcd_package(caller.split('/').next()));
        self.has_etcd_prefix || is_known || self.fields.is_none() && self.text.contains("etcd")
    }

    /// Returns the message text, followed by the `error` field if there is one.
    pub fn text_with_error(&self) -> String {
        match self.fields.and_then(|fields| fields.get_text("error")) {
            Some(error) if !error.is_empty() => format!("{}: {error}", self.text),
            _ => self.text.to_string(),
        }
    }
}

/// Parses a log line, or returns `None` if its format isn't etcd's. `has_etcd_tag` says whether a wrapper such as
/// syslog attributed the line to etcd.
pub fn parse_line(line: &str, has_etcd_tag: bool) -> Option<LogMessage<'_>> {
    let mut message = match stamp::parse_datetime(strip_raft_prefix(line)) {
        _ if line.starts_with('{') => parse_json(line),
        Some(_) => parse_timestamped(line),
        // Without a timestamp, a leading `raft` may be part of the message, as in `raft.node: …`.
        None => Some(parse_unstamped(line)),
    }?;
    message.has_etcd_prefix |= has_etcd_tag;
    Some(message)
}

fn strip_raft_prefix(line: &str) -> &str {
    line.strip_prefix("raft").unwrap_or(line)
}

/// Parses a text line that starts with a timestamp: `2024-02-10 08:02:47.025304 W | etcdserver: …`,
/// `raft2020/05/28 14:09:59 INFO: …`, or tab-separated columns.
pub fn parse_timestamped(line: &str) -> Option<LogMessage<'_>> {
    let inner = strip_raft_prefix(line);
    let (stamp, length) = stamp::parse_datetime(inner)?;
    let rest = &inner[length..];
    if inner.len() < line.len() {
        let (level, text) = rest.trim_start().split_once(": ")?;
        return Some(new_message(stamp, parse_level(level), text));
    }
    match rest.as_bytes() {
        [b' ', b'A'..=b'Z', b' ', b'|', b' ', ..] => {
            Some(new_message(stamp, parse_level(&rest[1..2]), &rest[5..]))
        }
        // The gRPC library logs local time, even between lines that have a time zone, so its timestamp is dropped.
        _ if rest.starts_with(" WARNING: ") => Some(parse_unstamped(&rest[1..])),
        [b'\t', ..] => parse_console_format(stamp, &rest[1..]),
        _ => None,
    }
}

fn new_message(stamp: Stamp, level: Level, text: &str) -> LogMessage<'_> {
    LogMessage {
        stamp: Some(stamp),
        level,
        ..parse_unstamped(text)
    }
}

/// Parses a JSON log line of etcd 3.4 to 3.6.
fn parse_json(line: &str) -> Option<LogMessage<'_>> {
    let fields = Fields::new(line);
    let (mut stamp, mut level, mut text) = (None, Level::Info, None);
    for (name, value) in fields {
        match name {
            "ts" | "timestamp" | "time" | "@timestamp" => stamp = stamp::parse_any(&value.text()),
            "level" | "severity" => level = parse_level(&value.text()),
            "msg" | "message" => text = Some(value.text()),
            _ => {}
        }
        // The level precedes the later of these two fields, so the rest can be skipped.
        if text.is_some() && stamp.is_some() {
            break;
        }
    }
    Some(LogMessage {
        stamp,
        level,
        text: text?,
        fields: Some(fields),
        has_etcd_prefix: false,
    })
}

/// Parses the columns after the timestamp in etcd 3.6's `--log-format console`: level, logger, caller, message, fields.
fn parse_console_format(stamp: Stamp, rest: &str) -> Option<LogMessage<'_>> {
    let mut columns = rest.split('\t');
    let level = parse_level(columns.next()?);
    let columns: Vec<&str> = columns.collect();
    // Other programs write tab-separated lines too, with a JSON log line in one column.
    let is_caller = |column: &&str| column.contains(".go:") && !column.contains('{');
    let caller = columns.iter().position(is_caller)?;
    Some(LogMessage {
        fields: columns.get(caller + 2).map(|fields| Fields::new(fields)),
        ..new_message(stamp, level, columns.get(caller + 1)?)
    })
}

/// Parses a line without a timestamp, as written by old etcd versions under journald or by a crashing Go runtime.
fn parse_unstamped(line: &str) -> LogMessage<'_> {
    let package = line.split_once(": ").filter(|(package, _)| {
        let name = package.trim_start_matches("pkg/").split('/').next();
        !package.contains(' ') && is_etcd_package(name)
    });
    let text = package.map_or(line, |(_, text)| text);
    let is_fatal = text.starts_with("panic: ") || text.starts_with("fatal error: ");
    let is_trace = line.starts_with("go.etcd.io/bbolt") || line.contains("/etcdmain.");
    LogMessage {
        stamp: None,
        level: if is_fatal {
            Level::Fatal
        } else {
            Level::Unknown
        },
        text: text.into(),
        fields: None,
        has_etcd_prefix: package.is_some() || is_trace,
    }
}

/// Returns whether `name` is one of etcd's Go packages.
fn is_etcd_package(name: Option<&str>) -> bool {
    const PACKAGES: &str = "raft etcdserver rafthttp etcdmain embed wal mvcc snap osutil netutil fileutil membership lease backend \
        storage v3rpc etcdhttp txn auth";
    PACKAGES.split(' ').any(|package| Some(package) == name)
}

fn parse_level(text: &str) -> Level {
    match text {
        "W" | "E" | "warn" | "error" | "WARN" | "WARNING" | "ERROR" | "warning" | "dpanic" => {
            Level::Warning
        }
        "C" | "fatal" | "panic" | "FATAL" | "PANIC" | "CRITICAL" => Level::Fatal,
        _ => Level::Info,
    }
}

/// Parses a member ID as etcd logs it: hexadecimal without leading zeros. 0 means no member.
pub fn parse_member_id(text: &str) -> Option<u64> {
    let is_hex = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
    // IDs are hashes, so shorter strings are ordinary words such as "a" or "added".
    let is_id = (9..=16).contains(&text.len()) || text == "0";
    (is_id && text.bytes().all(is_hex)).then(|| u64::from_str_radix(text, 16).ok())?
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assert_parses(line: &str, level: Level, text: &str, time: Option<&str>) {
        let message = parse_line(line, false).unwrap_or_else(|| panic!("{line}"));
        assert_eq!((message.level, &*message.text), (level, text), "{line}");
        let stamp = message.stamp.map(|stamp| stamp::format_time(stamp.at, 3));
        assert_eq!(stamp.as_deref(), time, "{line}");
    }

    #[test]
    fn all_log_formats_yield_the_same_message() {
        let text = "1a2b3c4d5e6f7081 became candidate at term 7";
        let time = Some("14:09:59.100");
        for line in [
            format!(
                "{{\"level\":\"info\",\"ts\":\"2024-05-28T14:09:59.100Z\",\"logger\":\"raft\",\"msg\":\"{text}\"}}"
            ),
            format!(
                "{{\"caller\":\"raft.go:1\",\"message\":\"{text}\",\"severity\":\"info\",\"timestamp\":\"2024-05-28T16:09:59.100+02:00\"}}"
            ),
            format!("2024-05-28 14:09:59.100204 I | raft: {text}"),
            format!("2024-05-28T14:09:59.100Z\tinfo\traft\tetcdserver/zap_raft.go:77\t{text}"),
        ] {
            assert_parses(&line, Level::Info, text, time);
        }
        let raft = format!("raft2024/05/28 14:09:59 INFO: {text}");
        assert_parses(&raft, Level::Info, text, Some("14:09:59.000"));
        assert_parses(text, Level::Unknown, text, None);
        let leader = "raft.node: 1a2b3c4d5e6f7081 lost leader 1a2b3c4d5e6f7081 at term 7";
        assert_parses(leader, Level::Unknown, leader, None);
        let panic = "panic: tocommit(9) is out of range";
        assert_parses(panic, Level::Fatal, panic, None);
    }

    #[test]
    fn lines_of_other_programs_are_not_etcd() {
        for line in [
            "",
            "goroutine 1 [running]:",
            "time=\"2025-09-25T14:13:29Z\" level=info msg=\"x\"",
            "I1202 20:45:13.065564 8976 trace.go:116] Trace",
            "2026/12/20 20:18:22 WARNING: [core] [Server #5]grpc: x",
            "{\"a\":1}",
        ] {
            let is_etcd = parse_line(line, false).is_some_and(|message| message.is_from_etcd());
            assert!(!is_etcd, "{line}");
        }
    }
}
