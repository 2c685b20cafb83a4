//! Strips the envelope that journald, Kubernetes, Docker, CSV exports and terminals put around an etcd log line.
//!
//! Envelopes can be nested in any order, so there is no parser per format. Instead, this module finds where etcd's line
//! starts. It searches the text before that for a pod or host name and a timestamp, as etcd's line may have neither.

use super::json_fields::{Fields, RawValue, split_string, unescape};
use super::log_format;
use super::stamp::{self, Stamp};
use memchr::memmem;
use std::borrow::Cow;

/// An etcd log line, with the metadata extracted from the log collector's envelope around it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct UnwrappedLine<'a> {
    /// The line as etcd wrote it.
    pub payload: Cow<'a, str>,
    /// The name of the pod, host or container that wrote the log line.
    pub source_name: Option<String>,
    /// The timestamp that the log collector added.
    pub stamp: Option<Stamp>,
    /// Whether the container runtime split the line, so that it continues in the next one.
    pub is_partial: bool,
    /// Whether the metadata added by the log collector, such as a syslog tag, names etcd as the line's source.
    pub has_etcd_tag: bool,
}

impl<'a> UnwrappedLine<'a> {
    fn new(payload: impl Into<Cow<'a, str>>) -> Self {
        Self {
            payload: payload.into(),
            ..Self::default()
        }
    }
}

/// The maximum number of bytes kept of a line that spans several chunks.
pub(crate) const MAX_LINE_BYTES: usize = 1 << 20;
/// The maximum length of the prefix before an etcd log line.
const MAX_PREFIX_BYTES: usize = 300;
/// The maximum number of nested log collector wrappers (Docker, journald, …) that are stripped from a line.
const MAX_LAYERS: usize = 4;
/// The JSON fields in which Docker, Grafana, journald and others store the original line.
pub(crate) const PAYLOAD_FIELDS: [&str; 5] = ["log", "line", "MESSAGE", "message", "textPayload"];
/// The JSON fields that identify an object as etcd's own log line, rather than a log collector's wrapper.
const ETCD_FIELDS: [&str; 4] = ["caller", "level", "severity", "logger"];
pub(crate) const TIME_FIELDS: [&str; 5] = [
    "time",
    "timestamp",
    "@timestamp",
    "__REALTIME_TIMESTAMP",
    "tsNs",
];
/// The JSON fields that hold a pod or host name, best first. Log servers may nest them, as in `kubernetes.pod.name`.
pub(crate) const SOURCE_NAME_FIELDS: &str = "pod_name pod.name pod _HOSTNAME hostname host.name host container_name container.name instance";

/// Extracts etcd's own log line from `line`, stripping everything that log collectors and terminals added.
pub(crate) fn unwrap_line(line: &str) -> UnwrappedLine<'_> {
    // A log server may also add its own fields to etcd's JSON object.
    let is_etcd = |line: &str| line.starts_with("{\"level\"") && !line.contains("\"kubernetes\":");
    let mut found = UnwrappedLine::new(line);
    if !is_etcd(line) {
        found.payload = strip_markdown(line);
    }
    for _ in 0..MAX_LAYERS {
        if is_etcd(&found.payload) {
            break;
        }
        found.source_name = found
            .source_name
            .or_else(|| json_source_name(&found.payload));
        let Some(next) = unwrap_layer(&found.payload) else {
            break;
        };
        found = UnwrappedLine {
            payload: next.payload.into_owned().into(),
            source_name: next.source_name.or(found.source_name),
            stamp: next.stamp.or(found.stamp),
            is_partial: next.is_partial || found.is_partial,
            has_etcd_tag: next.has_etcd_tag || found.has_etcd_tag,
        };
    }
    found
}

/// Strips Markdown quote and code markers, and then applies [`strip_ansi_and_html`].
fn strip_markdown(line: &str) -> Cow<'_, str> {
    let line = line.trim_start_matches([' ', '`']);
    strip_ansi_and_html(line.strip_prefix("> ").unwrap_or(line))
}

/// Strips what a terminal or web page added to a line: ANSI colours, box-drawing borders and HTML entities.
pub(crate) fn strip_ansi_and_html(mut line: &str) -> Cow<'_, str> {
    if line.starts_with('│') {
        line = line.trim_end().trim_matches('│').trim();
    }
    if line.contains("&quot;") || line.contains("&#34;") {
        let text = line.trim_end().trim_end_matches("<br>");
        let text = text.replace("&quot;", "\"").replace("&#34;", "\"");
        let text = text.replace("&lt;", "<").replace("&gt;", ">");
        return text.replace("&amp;", "&").into();
    }
    if !line.contains('\x1b') {
        return line.into();
    }
    let mut rest = line;
    let mut text = String::with_capacity(line.len());
    while let Some((before, after)) = rest.split_once('\x1b') {
        text.push_str(before);
        let end = after.find(|c: char| c.is_ascii_alphabetic());
        rest = end.map_or("", |end| &after[end + 1..]);
    }
    text.push_str(rest);
    text.into()
}

/// Strips the outermost wrapper that a log collector put around a log line. Returns `None` if there is none.
fn unwrap_layer(text: &str) -> Option<UnwrappedLine<'_>> {
    if let Some(object) = text.trim_start_matches(['[', ' ']).strip_prefix('{') {
        let start = text.len() - object.len() - 1;
        return unwrap_json(Fields::new(&text[start..]));
    }
    if let Some((prefix, payload)) = split_quoted_json(text) {
        return Some(UnwrappedLine {
            payload: payload.into(),
            ..parse_prefix(prefix)
        });
    }
    let start = payload_start(text)?;
    let (prefix, payload) = text.split_at(start);
    let mut found = parse_prefix(prefix);
    found.payload = if prefix.ends_with('"') {
        quoted_payload(payload).into()
    } else {
        payload.into()
    };
    (start > 0).then_some(found)
}

/// Splits a line with escaped JSON in a quoted field (`msg="{\"level\":…}"`) into the prefix and the unescaped JSON.
fn split_quoted_json(text: &str) -> Option<(&str, String)> {
    let head = text.get(..MAX_PREFIX_BYTES).unwrap_or(text);
    let start = memmem::find(head.as_bytes(), b"\"{\\\"")?;
    let (inner, _) = split_string(&text[start + 1..]);
    let is_log_line = ["level", "msg", "message"]
        .iter()
        .any(|name| inner.contains(&format!("\"{name}\\\"")));
    let is_in_message =
        host_start(head).is_some_and(|host| host < start) && !text[..start].ends_with("msg=");
    (is_log_line && !is_in_message).then(|| (&text[..start], unescape(inner).into_owned()))
}

/// Returns whether `piece` starts a new log line, as opposed to continuing a wrapped one.
pub(crate) fn starts_new_line(piece: &str) -> bool {
    let text = piece.trim_start();
    let is_after_label = || {
        let start = json_start(text.get(..MAX_PREFIX_BYTES).unwrap_or(text).as_bytes());
        start.is_some_and(|start| !text[..start].contains('"'))
    };
    is_after_label() || stamp::parse_datetime(text).is_some() || stamp::parse_syslog(text).is_some()
}

/// Returns whether the syslog tag `name` is that of a standalone etcd, such as `microk8s.daemon-etcd`.
pub(crate) fn is_etcd_tag(name: &str) -> bool {
    name.rsplit(['.', '-']).next() == Some("etcd")
}

pub(crate) fn is_reboot_marker(line: &str) -> bool {
    let rest = line.strip_prefix("-- ");
    let text = rest.and_then(|rest| rest.strip_suffix(" --"));
    text.is_some_and(|text| text == "Reboot" || text.starts_with("Boot "))
}

/// Returns the pod or host name in a JSON object, searching nested objects too.
fn json_source_name(object: &str) -> Option<String> {
    fn best_label<'a>(object: &'a str, within: &str, depth: u8) -> Option<(usize, &'a str)> {
        let found = Fields::new(object).filter_map(|(key, value)| match value {
            RawValue::String(name) => {
                let key = key.trim_start_matches("kubernetes.");
                let is_key =
                    |field: &str| field == key || field.split_once('.') == Some((within, key));
                Some((SOURCE_NAME_FIELDS.split(' ').position(is_key)?, name))
            }
            RawValue::NonString(inner) => best_label(inner, key, depth.checked_sub(1)?),
        });
        found.min_by_key(|(rank, _)| *rank)
    }
    best_label(object.trim_start_matches(['[', ' ']), "", 3).map(|(_, name)| name.to_owned())
}

/// Extracts the log line from a JSON envelope. Returns `None` if the object isn't an envelope.
fn unwrap_json(fields: Fields<'_>) -> Option<UnwrappedLine<'_>> {
    let fields = match fields.get("_source") {
        Some(RawValue::NonString(inner)) => Fields::new(inner),
        _ => fields,
    };
    if let Some(RawValue::NonString(inner)) = fields.get("jsonPayload") {
        return Some(UnwrappedLine::new(inner));
    }
    let first_text = |names: &[&str]| {
        let mut values = names.iter().filter_map(|name| fields.get(name));
        values.find_map(|value| matches!(value, RawValue::String(_)).then(|| value.text()))
    };
    let text = first_text(&PAYLOAD_FIELDS)?;
    // An object with etcd's own fields may still be an envelope, because some log servers add a level.
    if { fields }.any(|(name, _)| ETCD_FIELDS.contains(&name)) && payload_start(&text) != Some(0) {
        return None;
    }
    let is_docker = matches!(fields.get("log"), Some(RawValue::String(_)));
    // Among the collectors of container logs, only Docker keeps the line break that ends a complete line.
    let is_partial = match fields.get_text("_p").or_else(|| fields.get_text("logtag")) {
        Some(part) => part == "P",
        None => is_docker && fields.get("kubernetes").is_none() && !text.ends_with('\n'),
    };
    let stamp = first_text(&TIME_FIELDS).and_then(|time| stamp::parse_any(&time));
    Some(UnwrappedLine {
        is_partial,
        has_etcd_tag: fields
            .get_text("SYSLOG_IDENTIFIER")
            .is_some_and(|tag| is_etcd_tag(&tag)),
        // Strip only line breaks, because a partial line may end with a significant space.
        payload: text.trim_end_matches(['\n', '\r']).to_owned().into(),
        source_name: None,
        stamp,
    })
}

/// Returns the byte offset in `text` at which the program's own log line starts: at its timestamp or JSON object, or
/// else after a syslog tag such as `etcd[123]: `, or after the prefix of a container runtime, or at a panic.
fn payload_start(text: &str) -> Option<usize> {
    let head = &text[..text.floor_char_boundary(MAX_PREFIX_BYTES)];
    let json = json_start(head.as_bytes());
    let parse_at = |at: usize| log_format::parse_timestamped(text.get(at..)?);
    let may_start = |at: &usize| matches!(head.as_bytes()[*at], b'1' | b'2' | b'r');
    let mut starts = (0..json.unwrap_or(head.len())).filter(may_start);
    let timed = starts.find(|at| parse_at(*at).is_some());
    // The message of another program may quote a JSON object.
    let is_etcd = json.is_some_and(|json| text[json..].starts_with("{\"level\""));
    let host = || host_start(&head[..json.unwrap_or(head.len())]).filter(|_| !is_etcd);
    let after_tag = || {
        let mut colons = head.match_indices(": ").enumerate();
        colons.find_map(|(nth, (at, _))| {
            let tag = head[..at].rsplit(' ').next()?;
            let (name, pid) = tag.split_once('[').unwrap_or((tag, ""));
            let has_pid = nth == 0 && pid.trim_end_matches(']').parse::<u32>().is_ok();
            (has_pid || ["etcd", "kernel", "systemd", "k3s", "rke2"].contains(&name))
                .then_some(at + 2)
        })
    };
    let after_runtime = || {
        let mut prefixes = head.match_indices(' ').map(|(at, _)| &head[..=at]);
        let prefix = prefixes.find(|prefix| {
            // Docker Compose writes `NAME  | `.
            let name = prefix.strip_suffix(" | ").map(str::trim_end);
            prefix.ends_with(" stderr F ")
                || prefix.ends_with(" stdout F ")
                || prefix.starts_with("[pod/") && prefix.ends_with("] ")
                || name.is_some_and(|name| name.len() > 1 && !name.contains(' '))
        });
        prefix.map(str::len)
    };
    // A panic may follow a line number or an unknown label. After a word or a quote, it is part of a message.
    let at_panic = || {
        let at = head
            .find(" panic: ")
            .filter(|at| !head[..*at].contains('"'))?;
        let label = head[..at].trim_end().trim_end_matches(':');
        label
            .ends_with(|c: char| c.is_ascii_digit() || ")]|".contains(c))
            .then_some(at + 1)
    };
    timed
        .or_else(host)
        .or(json)
        .or_else(after_tag)
        .or_else(after_runtime)
        .or_else(at_panic)
}

/// Returns the byte offset in `head` at which a line of a program around etcd starts.
fn host_start(head: &str) -> Option<usize> {
    let mut words = [0]
        .into_iter()
        .chain(head.match_indices(' ').map(|(at, _)| at + 1));
    words.find(|at| log_format::parse_host_line(&head[*at..]).is_some())
}

fn json_start(head: &[u8]) -> Option<usize> {
    memmem::find_iter(head, b"{\"").find(|at| {
        // Skip the key's opening quote, which is doubled in CSV.
        let key = &head[at + 2..];
        let first = key.strip_prefix(b"\"").unwrap_or(key).first();
        first.is_some_and(|byte| byte.is_ascii_alphabetic() || b"_@".contains(byte))
    })
}

/// Returns the text up to the closing quote. Inner quotes are doubled, and anything may follow.
fn quoted_payload(text: &str) -> String {
    let mut at = 0;
    let end = loop {
        match text[at..].find('"') {
            Some(found) if text[at + found + 1..].starts_with('"') => at += found + 2,
            Some(found) => break at + found,
            None => break text.len(),
        }
    };
    text[..end].replace("\"\"", "\"")
}

/// Parses the prefix that a log collector put before an etcd log line, for metadata such as the host name and time.
fn parse_prefix(prefix: &str) -> UnwrappedLine<'static> {
    let mut found = UnwrappedLine::default();
    let is_between = |c: char| c.is_whitespace() || c == ',' || c == '"';
    let mut rest = prefix.trim_start_matches(is_between);
    let mut last_name = None;
    while !rest.is_empty() {
        let stamp = stamp::parse_datetime(rest).or_else(|| stamp::parse_syslog(rest));
        if let Some((stamp, length)) = stamp {
            // A table may have several time columns, such as event time and ingestion time. Use the first.
            found.stamp.get_or_insert(stamp);
            rest = rest[length..].trim_start_matches(is_between);
            continue;
        }
        let (word, after) = rest.split_at(rest.find(is_between).unwrap_or(rest.len()));
        rest = after.trim_start_matches(is_between);
        // The keys and values in a fragment of a JSON object are no host names.
        if after.starts_with('"') && rest.starts_with(':') {
            break;
        }
        match word {
            "P" => found.is_partial = true,
            "F" | "|" | "-" | "stdout" | "stderr" => {}
            _ if word.ends_with(':') && word.contains(char::is_alphabetic) => {
                found.has_etcd_tag = is_etcd_tag(word.split(['[', ':']).next().unwrap_or(word));
                // The host name directly precedes the program name, but may follow a weekday or time zone.
                let is_syslog = found.stamp.is_some() || word.ends_with("]:") || found.has_etcd_tag;
                found.source_name = last_name.filter(|_| is_syslog).map(str::to_owned);
                break;
            }
            // A `key=value` field of the log collector.
            _ if word.contains('=') => {}
            _ if word.chars().all(|c| c.is_ascii_digit() || c == ':') => {
                let number = stamp::parse_epoch(word).filter(|_| word.len() >= 10);
                found.stamp = found.stamp.or(number);
            }
            _ => {
                // `kubectl logs --prefix` writes `[pod/NAME/CONTAINER]`.
                let pod = word.strip_prefix("[pod/");
                last_name = pod.and_then(|pod| pod.split('/').next()).or(Some(word));
                found.source_name = found.source_name.or(last_name.map(str::to_owned));
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    const ETCD_JSON_LINE: &str =
        r#"{"level":"info","ts":"2026-12-20T20:13:07.276356Z","msg":"\"x\" | y"}"#;

    fn assert_unwraps(line: &str, payload: &str, label: Option<&str>, time: Option<&str>) {
        let found = unwrap_line(line);
        assert_eq!(found.payload, payload, "{line}");
        assert_eq!(found.source_name.as_deref(), label, "{line}");
        let stamp = found.stamp.map(|stamp| stamp::format_time(stamp.at, 3));
        assert_eq!(stamp.as_deref(), time, "{line}");
    }

    #[test]
    fn strips_journald_docker_and_kubernetes_envelopes() {
        let docker = format!(
            "{{\"log\":{},\"stream\":\"stderr\",\"time\":\"2026-12-20T20:13:08.5Z\"}}",
            serde_json::to_string(&format!("{ETCD_JSON_LINE}\n")).unwrap()
        );
        let table = format!(
            "2026-12-20 20:13:08,\"{}\",1766261588000000000,x",
            ETCD_JSON_LINE.replace('"', "\"\"")
        );
        let check = |prefix: &str, label, time| {
            let line = format!("{prefix}{ETCD_JSON_LINE}");
            assert_unwraps(&line, ETCD_JSON_LINE, label, time);
        };
        check("", None, None);
        check("\x1b[32m", None, None);
        let syslog = "Dec  2 10:00:00 node-a etcd[123]: ";
        check(syslog, Some("node-a"), Some("10:00:00.000"));
        let iso_syslog = "2025-03-11T23:54:20.186394+01:00 node-a etcd[832]: ";
        check(iso_syslog, Some("node-a"), Some("22:54:20.186"));
        let cri = "2026-12-20T20:13:08.111490788Z stderr F ";
        check(cri, None, Some("20:13:08.111"));
        check("[pod/etcd-a/etcd] ", Some("etcd-a"), None);
        check("16:57:52 etcd1 | ", Some("etcd1"), None);
        check("etcd-0 etcd ", Some("etcd-0"), None);
        let columns = "1766261588500\t2026-12-20T20:13:08.500Z\t";
        check(columns, None, Some("20:13:08.500"));
        assert_unwraps(&docker, ETCD_JSON_LINE, None, Some("20:13:08.500"));
        assert_unwraps(&table, ETCD_JSON_LINE, None, Some("20:13:08.000"));
    }

    #[test]
    fn finds_start_of_legacy_text_lines() {
        let text = "2024-02-10 08:02:47.025304 W | etcdserver: a | b";
        assert_unwraps(text, text, None, None);
        assert_unwraps(&format!("etcd-0 etcd {text}"), text, Some("etcd-0"), None);
        let raft = "raft2020/05/28 14:09:59 INFO: 1a became leader at term 7";
        let line = format!("May 28 14:09:59 node-a etcd[9]: {raft}");
        assert_unwraps(&line, raft, Some("node-a"), Some("14:09:59.000"));
        let plain = "1a became follower at term 12";
        let line = format!("Apr 29 15:35:29 node-a etcd[1]: {plain}");
        assert_unwraps(&line, plain, Some("node-a"), Some("15:35:29.000"));
    }

    #[test]
    fn partial_lines_are_flagged() {
        assert!(unwrap_line("2026-12-20T20:13:08Z stderr P {\"level\":\"info\"").is_partial);
        let docker = r#"{"log":"{\"level\":\"in","time":"2026-12-20T20:13:08Z"}"#;
        assert!(unwrap_line(docker).is_partial);
        assert!(!unwrap_line(r#"{"log":"x\n","time":"2026-12-20T20:13:08Z"}"#).is_partial);
    }

    #[test]
    fn malformed_input_does_not_panic() {
        for line in [
            "",
            "{",
            "[{",
            "\x1b",
            "\x1b[",
            "\"",
            "é | W | ",
            "{\"log\":1}",
            " W | ",
            "etcd[",
            "é".repeat(400).as_str(),
        ] {
            let _ = unwrap_line(line);
        }
    }
}
