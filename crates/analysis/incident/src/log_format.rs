//! Parses an etcd log line into timestamp, level, message and fields. etcd 3.3 logs text; later versions log JSON.

use super::host_format;
use super::json_fields::Fields;
use super::stamp::{self, Stamp};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub enum Level {
    /// The line has no log level.
    #[default]
    Unknown,
    /// Info or debug.
    Info,
    Warning,
    /// An error that the process survives.
    Error,
    /// An error that terminates the process.
    Fatal,
}

impl Level {
    /// Returns the level's name as logs spell it, which is empty if the level is unknown.
    pub(crate) fn name(self) -> &'static str {
        ["", "info", "warning", "error", "fatal"][self as usize]
    }
}

/// The program that wrote a line, as far as the line itself shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Origin {
    Unknown,
    /// The etcd server, according to the line's tag, package or stack trace.
    Etcd,
    /// A program around etcd, such as k3s or an etcd client.
    Host,
}

#[derive(Clone, Debug)]
pub(crate) struct LogMessage<'a> {
    pub stamp: Option<Stamp>,
    pub level: Level,
    pub text: Cow<'a, str>,
    /// The fields of a JSON line. `None` for text lines, which have all details in `text`.
    pub fields: Option<Fields<'a>>,
    pub origin: Origin,
}

impl LogMessage<'_> {
    /// Returns whether the line is recognizably from or about etcd. Other programs use the same log formats.
    pub(crate) fn is_from_etcd(&self) -> bool {
        let field = |name| self.fields?.get_text(name);
        let by_caller = || field("caller").map(|caller| is_etcd_package(caller.split('/').next()));
        let by_trace = field("stacktrace").map(|trace| is_etcd_trace(&trace));
        self.origin == Origin::Etcd || by_trace.or_else(by_caller) == Some(true)
    }

    /// Returns the message text, followed by the `error` field if there is one.
    pub(crate) fn text_with_error(&self) -> String {
        let field = |name| self.fields?.get_text(name);
        match field("error").or_else(|| field("panic")) {
            Some(error) if !error.is_empty() => format!("{}: {error}", self.text),
            _ => self.text.to_string(),
        }
    }
}

/// Parses a log line. Text in an unknown format gets [`Level::Unknown`]. `has_etcd_tag` says whether a wrapper such as
/// syslog attributed the line to etcd.
pub(crate) fn parse_line(line: &str, has_etcd_tag: bool) -> LogMessage<'_> {
    let known = if line.starts_with('{') {
        parse_json(line)
    } else {
        parse_timestamped(line).or_else(|| parse_host_line(line))
    };
    let mut message = known.unwrap_or_else(|| match stamp::parse_datetime(line) {
        Some((stamp, length)) => LogMessage {
            stamp: Some(stamp),
            ..parse_unstamped(line[length..].trim_start())
        },
        None => parse_unstamped(line),
    });
    if has_etcd_tag && message.origin == Origin::Unknown {
        message.origin = Origin::Etcd;
    }
    message
}

/// Parses a line of a program around etcd.
pub(crate) fn parse_host_line(line: &str) -> Option<LogMessage<'_>> {
    let (stamp, level, text) = host_format::parse_line(line)?;
    Some(LogMessage {
        stamp,
        level: parse_level(level),
        text,
        fields: None,
        origin: Origin::Host,
    })
}

fn strip_raft_prefix(line: &str) -> &str {
    line.strip_prefix("raft").unwrap_or(line)
}

/// Parses a text line that starts with a timestamp: `2024-02-10 08:02:47.025304 W | etcdserver: …`,
/// `raft2020/05/28 14:09:59 INFO: …`, or tab-separated columns.
pub(crate) fn parse_timestamped(line: &str) -> Option<LogMessage<'_>> {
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
        [b'\t' | b' ', ..] => parse_console_format(stamp, rest.trim_start()),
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
    let (mut stamp, mut level, mut text) = (None, Level::Unknown, None);
    let mut origin = Origin::Unknown;
    for (name, value) in fields {
        match name {
            "ts" | "timestamp" | "time" | "@timestamp" => stamp = stamp::parse_any(&value.text()),
            "level" | "severity" => level = parse_level(&value.text()),
            "msg" | "message" => text = Some(value.text()),
            "caller" if value.text().contains("/retry_interceptor.go") => origin = Origin::Host,
            _ => {}
        }
        if text.is_some() && stamp.is_some() && level != Level::Unknown {
            break;
        }
    }
    Some(LogMessage {
        stamp,
        level,
        // A warning may be truncated before its message.
        text: text.or((level >= Level::Warning).then_some(line.into()))?,
        fields: Some(fields),
        origin,
    })
}

/// Parses the columns after the timestamp in etcd 3.6's `--log-format console`: level, logger, caller, message, fields.
/// A terminal turns the tabs between them into spaces.
fn parse_console_format(stamp: Stamp, rest: &str) -> Option<LogMessage<'_>> {
    let mut words = rest.split_whitespace();
    let level = Some(parse_level(words.next()?)).filter(|level| *level != Level::Unknown)?;
    // Other programs write tab-separated lines too, with a JSON log line in one column.
    let caller = words
        .take(2)
        .find(|word| word.contains(".go:") && !word.contains(['{', '[']))?;
    let rest = rest.split_once(caller)?.1.trim();
    let (text, fields) = rest.split_at(rest.find("{\"").unwrap_or(rest.len()));
    Some(LogMessage {
        fields: (!fields.is_empty()).then(|| Fields::new(fields)),
        ..new_message(stamp, level, text.trim_end())
    })
}

/// The prefixes of the messages with which any Go program exits.
const FATAL_PREFIXES: [&str; 3] = ["panic: ", "fatal error: ", "flag provided but not defined"];

/// Parses a line without a timestamp, as written by old etcd versions under journald or by a crashing Go runtime.
fn parse_unstamped(line: &str) -> LogMessage<'_> {
    let package = line.split_once(": ").filter(|(package, _)| {
        let name = package.trim_start_matches("pkg/").split('/').next();
        !package.contains(' ') && is_etcd_package(name)
    });
    let text = package.map_or(line, |(_, text)| text);
    let is_fatal = FATAL_PREFIXES.iter().any(|start| text.starts_with(start));
    let is_etcd =
        package.is_some() || is_etcd_trace(line) || line.trim_end().ends_with("etcd [flags]");
    LogMessage {
        stamp: None,
        level: if is_fatal {
            Level::Fatal
        } else {
            Level::Unknown
        },
        text: text.into(),
        fields: None,
        origin: if is_etcd {
            Origin::Etcd
        } else {
            Origin::Unknown
        },
    }
}

/// Returns whether `text` has a stack frame of the etcd server. Other programs use its client and bbolt too.
fn is_etcd_trace(text: &str) -> bool {
    const PACKAGES: &str = "etcd/server/v3/ etcd/pkg/v3/ etcd/etcdserver. etcd/etcdmain. etcd/mvcc etcd/raft go.etcd.io/raft";
    PACKAGES.split(' ').any(|package| text.contains(package))
}

/// Returns whether `name` is one of etcd's Go packages.
fn is_etcd_package(name: Option<&str>) -> bool {
    const PACKAGES: &str = "raft etcdserver rafthttp etcdmain embed wal mvcc snap osutil netutil fileutil membership lease backend \
        storage v3rpc etcdhttp txn auth apply schema schedule flags version traceutil v3compactor v2discovery v3discovery";
    PACKAGES.split(' ').any(|package| Some(package) == name)
}

pub(crate) fn parse_level(text: &str) -> Level {
    match text {
        "W" | "warn" | "WARN" | "WARNING" | "warning" => Level::Warning,
        "E" | "error" | "ERROR" | "dpanic" => Level::Error,
        "C" | "F" | "fatal" | "panic" | "FATAL" | "PANIC" | "CRITICAL" => Level::Fatal,
        "I" | "N" | "D" | "info" | "debug" | "trace" | "INFO" | "DEBUG" => Level::Info,
        _ => Level::Unknown,
    }
}

/// Parses a member ID as etcd logs it: hexadecimal without leading zeros. 0 means no member.
pub(crate) fn parse_member_id(text: &str) -> Option<u64> {
    let is_hex = |byte: u8| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte);
    // IDs are hashes, so shorter strings are ordinary words such as "a" or "added".
    let is_id = (9..=16).contains(&text.len()) || text == "0";
    (is_id && text.bytes().all(is_hex)).then(|| u64::from_str_radix(text, 16).ok())?
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assert_parses(line: &str, level: Level, text: &str, time: Option<&str>) {
        let message = parse_line(line, false);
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
            format!("2024-05-28T14:09:59.1Z info    raft    v3/raft.go:77   {text}  {{\"a\": 1}}"),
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
            assert!(!parse_line(line, false).is_from_etcd(), "{line}");
        }
    }
}
