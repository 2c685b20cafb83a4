//! Removes what other programs have put around a line of etcd: journald, Kubernetes, docker, `tail`, tables, terminals.
//!
//! There is no format for each combination of them. The line of etcd is found wherever it begins, and what stands
//! before it is searched for what etcd's own line may lack: who wrote it, and when.

use super::json_fields::{Fields, RawValue};
use super::log_format;
use super::stamp::{self, Stamp};
use memchr::memmem;
use std::borrow::Cow;

/// A line without what was around it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct UnwrappedLine<'a> {
    /// The line as etcd wrote it.
    pub payload: Cow<'a, str>,
    /// The name of the pod, host or container that wrote it.
    pub label: Option<String>,
    /// The time that another program has added.
    pub stamp: Option<Stamp>,
    /// Whether the line goes on in the next one.
    pub is_partial: bool,
    /// Whether the name of the program that stands before it is etcd's.
    pub has_etcd_tag: bool,
}

/// The line of etcd must begin within this many bytes.
const MAX_PREFIX_BYTES: usize = 300;
/// How many programs can have wrapped the line, one around the other.
const MAX_LAYERS: usize = 4;
/// The JSON fields in which docker, Grafana, journald and others put the line.
const PAYLOAD_FIELDS: [&str; 5] = ["log", "line", "MESSAGE", "message", "textPayload"];
/// The JSON fields that only etcd's own lines have.
const ETCD_FIELDS: [&str; 4] = ["caller", "level", "severity", "logger"];
/// The JSON fields with the time.
const TIME_FIELDS: [&str; 5] = [
    "time",
    "timestamp",
    "@timestamp",
    "__REALTIME_TIMESTAMP",
    "tsNs",
];
/// The JSON fields with the name of the pod or host, the best first. Log servers nest them: `kubernetes.pod.name`.
const LABEL_FIELDS: &str = "pod_name pod.name pod _HOSTNAME hostname host.name host container_name container.name instance";

/// Removes everything that is around a line.
pub fn unwrap_line(line: &str) -> UnwrappedLine<'_> {
    // A log server may also add its fields to those of etcd.
    let is_etcd = |line: &str| line.starts_with("{\"level\"") && !line.contains("\"kubernetes\":");
    let mut found = UnwrappedLine {
        payload: if is_etcd(line) {
            line.into()
        } else {
            strip_markdown(line)
        },
        ..UnwrappedLine::default()
    };
    for _ in 0..MAX_LAYERS {
        if is_etcd(&found.payload) {
            break;
        }
        found.label = found.label.or_else(|| find_label(&found.payload));
        let Some(next) = unwrap_layer(&found.payload) else {
            break;
        };
        found = UnwrappedLine {
            payload: next.payload.into_owned().into(),
            label: next.label.or(found.label),
            stamp: next.stamp.or(found.stamp),
            is_partial: next.is_partial || found.is_partial,
            has_etcd_tag: next.has_etcd_tag || found.has_etcd_tag,
        };
    }
    found
}

/// Removes the marks of quoted text, and what [`strip_decoration`] removes.
fn strip_markdown(line: &str) -> Cow<'_, str> {
    let line = line.trim_start_matches(['\u{feff}', ' ', '`']);
    strip_decoration(line.strip_prefix("> ").unwrap_or(line))
}

/// Removes what a terminal or a web page has added: colours, a frame, and other names for characters.
pub fn strip_decoration(line: &str) -> Cow<'_, str> {
    let line = if line.starts_with('│') {
        line.trim_end().trim_matches('│').trim()
    } else {
        line
    };
    if line.contains("&quot;") || line.contains("&#34;") {
        let named = [
            ("&quot;", "\""),
            ("&#34;", "\""),
            ("&lt;", "<"),
            ("&gt;", ">"),
            ("&amp;", "&"),
        ];
        let text = line.trim_end().trim_end_matches("<br>").to_owned();
        let text = { named }
            .iter()
            .fold(text, |text, (name, is)| text.replace(name, is));
        return text.into();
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

/// Removes what one program has added, if there is anything.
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
        parse_csv_field(payload)
    } else {
        payload.into()
    };
    (start > 0).then_some(found)
}

/// A line that a program has put into a field of its own, such as `msg="{\"level\":…}" component=etcd`: what stands before
/// it, and the line.
fn split_quoted_json(text: &str) -> Option<(&str, String)> {
    let head = text.get(..MAX_PREFIX_BYTES).unwrap_or(text);
    let start = memmem::find(head.as_bytes(), b"\"{\\\"")?;
    let (inner, _) = super::json_fields::split_string(&text[start + 1..]);
    Some((
        &text[..start],
        super::json_fields::unescape(inner).into_owned(),
    ))
}

/// Whether a line begins here, and not a piece of the one before.
pub fn starts_new_line(piece: &str) -> bool {
    let text = piece.trim_start();
    let is_after_label = || {
        let start = json_start(text.get(..MAX_PREFIX_BYTES).unwrap_or(text).as_bytes());
        start.is_some_and(|start| !text[..start].contains('"'))
    };
    is_after_label() || stamp::parse_datetime(text).is_some() || stamp::parse_syslog(text).is_some()
}

/// Whether the journal says here that the machine was rebooted.
pub fn is_reboot(line: &str) -> bool {
    let text = line
        .strip_prefix("-- ")
        .and_then(|rest| rest.strip_suffix(" --"));
    text.is_some_and(|text| text == "Reboot" || text.starts_with("Boot "))
}

/// The name of the pod or host in the fields of an object, at any depth.
fn find_label(object: &str) -> Option<String> {
    fn best_label<'a>(object: &'a str, within: &str, depth: u8) -> Option<(usize, &'a str)> {
        let found = Fields::new(object).filter_map(|(key, value)| match value {
            RawValue::String(name) => {
                let key = key.trim_start_matches("kubernetes.");
                let is_meant =
                    |field: &str| field == key || field.split_once('.') == Some((within, key));
                Some((LABEL_FIELDS.split(' ').position(is_meant)?, name))
            }
            RawValue::NonString(inner) => best_label(inner, key, depth.checked_sub(1)?),
        });
        found.min_by_key(|(rank, _)| *rank)
    }
    best_label(object.trim_start_matches(['[', ' ']), "", 3).map(|(_, name)| name.to_owned())
}

/// The log line that a JSON object contains, if there is one.
fn unwrap_json(fields: Fields<'_>) -> Option<UnwrappedLine<'_>> {
    if let Some(RawValue::NonString(inner)) = fields.get("_source") {
        return unwrap_json(Fields::new(inner));
    }
    if let Some(RawValue::NonString(inner)) = fields.get("jsonPayload") {
        return Some(UnwrappedLine {
            payload: inner.into(),
            ..UnwrappedLine::default()
        });
    }
    let first_text = |names: &[&str]| {
        let mut values = names.iter().filter_map(|name| fields.get(name));
        values.find_map(|value| matches!(value, RawValue::String(_)).then(|| value.text()))
    };
    let text = first_text(&PAYLOAD_FIELDS)?;
    // Log servers may add a level of their own to the line.
    if { fields }.any(|(name, _)| ETCD_FIELDS.contains(&name)) && payload_start(&text) != Some(0) {
        return None;
    }
    let is_docker = matches!(fields.get("log"), Some(RawValue::String(_)));
    // Of the programs that collect the files of container runtimes, only docker keeps the line break at the end.
    let mut part = ["_p", "logtag"]
        .iter()
        .filter_map(|name| fields.get_text(name));
    let is_partial = match part.next() {
        Some(part) => part == "P",
        None => is_docker && fields.get("kubernetes").is_none() && !text.ends_with('\n'),
    };
    let stamp = first_text(&TIME_FIELDS).and_then(|time| stamp::parse_any(&time));
    Some(UnwrappedLine {
        is_partial,
        has_etcd_tag: fields
            .get_text("SYSLOG_IDENTIFIER")
            .is_some_and(|program| program == "etcd"),
        // Only line breaks are removed: a part of a line may end with a blank that belongs to it.
        payload: text.trim_end_matches(['\n', '\r']).to_owned().into(),
        label: None,
        stamp,
    })
}

/// Where the line of etcd begins. A line without a time of its own begins after the name of the process.
fn payload_start(text: &str) -> Option<usize> {
    let head = text.get(..MAX_PREFIX_BYTES).unwrap_or(text);
    let json = json_start(head.as_bytes());
    let is_timed = |at: &usize| {
        text.get(*at..)
            .and_then(log_format::parse_timestamped)
            .is_some()
    };
    let timed = (0..json.unwrap_or(head.len())).find(is_timed);
    timed.or(json).or_else(|| {
        let head = head.as_bytes();
        let tags = ["etcd[", "etcd: ", "kernel: ", "systemd[", "systemd: "];
        let tag = tags.map(|tag| memmem::find(head, tag.as_bytes()));
        let tag = tag.into_iter().flatten().min()?;
        let colon = memmem::find(&head[tag..], b": ")?;
        Some(tag + colon + 2)
    })
}

fn json_start(head: &[u8]) -> Option<usize> {
    let starts = memmem::find_iter(head, b"{\"");
    { starts }.find(|at| {
        let key = &head[at + 1..];
        let key = key
            .strip_prefix(b"\"\"")
            .or(key.strip_prefix(b"\""))
            .unwrap_or(key);
        key.first()
            .is_some_and(|byte| byte.is_ascii_alphabetic() || b"_@".contains(byte))
    })
}

/// Reads a column of a CSV table in quotes. Quotes within it are doubled.
fn parse_csv_field(text: &str) -> Cow<'_, str> {
    let mut at = 0;
    let end = loop {
        match text[at..].find('"') {
            Some(found) if text[at + found + 1..].starts_with('"') => at += found + 2,
            Some(found) => break at + found,
            None => break text.len(),
        }
    };
    text[..end].replace("\"\"", "\"").into()
}

/// Finds out who wrote the line, and when, from what stands before it.
fn parse_prefix(prefix: &str) -> UnwrappedLine<'static> {
    let mut found = UnwrappedLine::default();
    let is_between = |c: char| c.is_whitespace() || c == ',' || c == '"';
    let mut rest = prefix.trim_start_matches(is_between);
    let mut last_name = None;
    while !rest.is_empty() {
        let stamp = stamp::parse_datetime(rest).or_else(|| stamp::parse_syslog(rest));
        if let Some((stamp, length)) = stamp {
            // Tables can have columns for the day, for the time of the line and for that of its arrival: the first one
            // counts.
            found.stamp.get_or_insert(stamp);
            rest = rest[length..].trim_start_matches(is_between);
            continue;
        }
        let (word, after) = rest.split_at(rest.find(is_between).unwrap_or(rest.len()));
        rest = after.trim_start_matches(is_between);
        match word {
            "P" => found.is_partial = true,
            "F" | "|" | "-" | "stdout" | "stderr" => {}
            _ if word.ends_with(':') && word.contains(char::is_alphabetic) => {
                found.has_etcd_tag = word.starts_with("etcd[") || word == "etcd:";
                // The host stands before the program, whatever else does: a weekday, a time zone.
                found.label = last_name.map(str::to_owned);
                break;
            }
            // A field of another program.
            _ if word.contains('=') => {}
            _ if word
                .bytes()
                .all(|byte| byte.is_ascii_digit() || byte == b':') =>
            {
                let number = stamp::parse_epoch(word).filter(|_| word.len() >= 10);
                found.stamp = found.stamp.or(number);
            }
            _ => {
                // `[pod/NAME/CONTAINER]`
                let name = word
                    .strip_prefix("[pod/")
                    .and_then(|name| name.split('/').next());
                last_name = name.or(Some(word));
                found.label = found.label.or(last_name.map(str::to_owned));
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
        assert_eq!(found.label.as_deref(), label, "{line}");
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
        let some = Some;
        for (line, label, time) in [
            (ETCD_JSON_LINE.to_owned(), None, None),
            (format!("\u{feff}\x1b[32m{ETCD_JSON_LINE}"), None, None),
            (
                format!("Dec  2 10:00:00 node-a etcd[123]: {ETCD_JSON_LINE}"),
                some("node-a"),
                some("10:00:00.000"),
            ),
            (
                format!("2025-03-11T23:54:20.186394+01:00 node-a etcd[832]: {ETCD_JSON_LINE}"),
                some("node-a"),
                some("22:54:20.186"),
            ),
            (
                format!("2026-12-20T20:13:08.111490788Z stderr F {ETCD_JSON_LINE}"),
                None,
                some("20:13:08.111"),
            ),
            (
                format!("[pod/etcd-a/etcd] {ETCD_JSON_LINE}"),
                some("etcd-a"),
                None,
            ),
            (
                format!("16:57:52 etcd1 | {ETCD_JSON_LINE}"),
                some("etcd1"),
                None,
            ),
            (
                format!("etcd-0 etcd {ETCD_JSON_LINE}"),
                some("etcd-0"),
                None,
            ),
            (
                format!("1766261588500\t2026-12-20T20:13:08.500Z\t{ETCD_JSON_LINE}"),
                None,
                some("20:13:08.500"),
            ),
            (docker, None, some("20:13:08.500")),
            (table, None, some("20:13:08.000")),
        ] {
            assert_unwraps(&line, ETCD_JSON_LINE, label, time);
        }
    }

    #[test]
    fn finds_start_of_legacy_text_lines() {
        let text = "2024-02-10 08:02:47.025304 W | etcdserver: a | b";
        assert_unwraps(text, text, None, None);
        assert_unwraps(&format!("etcd-0 etcd {text}"), text, Some("etcd-0"), None);
        let raft = "raft2020/05/28 14:09:59 INFO: 1a became leader at term 7";
        assert_unwraps(
            &format!("May 28 14:09:59 node-a etcd[9]: {raft}"),
            raft,
            Some("node-a"),
            Some("14:09:59.000"),
        );
        assert_unwraps(
            "Apr 29 15:35:29 node-a etcd[1]: 1a became follower at term 12",
            "1a became follower at term 12",
            Some("node-a"),
            Some("15:35:29.000"),
        );
    }

    #[test]
    fn partial_lines_are_flagged() {
        assert!(unwrap_line("2026-12-20T20:13:08Z stderr P {\"level\":\"info\"").is_partial);
        assert!(
            unwrap_line(r#"{"log":"{\"level\":\"in","time":"2026-12-20T20:13:08Z"}"#).is_partial
        );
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
