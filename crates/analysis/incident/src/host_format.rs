//! Parses the log formats of the programs around etcd: logrus (k3s, RKE2, k0s, containerd) and klog (Kubernetes).

use super::json_fields::{split_string, unescape};
use super::stamp::{self, Stamp};
use std::borrow::Cow;

/// The timestamp, level and message of a line.
type HostLineParts<'a> = (Option<Stamp>, &'a str, Cow<'a, str>);

pub(crate) fn parse_line(line: &str) -> Option<HostLineParts<'_>> {
    let parsed = parse_logfmt(line).or_else(|| parse_terminal(line));
    parsed.or_else(|| parse_klog(line))
}

/// Parses `time="2026-03-10T10:00:05Z" level=warning msg="…" error="…"`.
fn parse_logfmt(line: &str) -> Option<HostLineParts<'_>> {
    let (time, rest) = line
        .strip_prefix("time=\"")
        .map_or(("", line), split_string);
    let (level, rest) = rest.trim_start().strip_prefix("level=")?.split_once(' ')?;
    let (message, fields) = rest.strip_prefix("msg=\"").map_or(("", rest), split_string);
    let text = format!("{}{fields}", unescape(message));
    Some((stamp::parse_any(time), level, text.into()))
}

/// Parses logrus's terminal format, `WARN[0052] …`. The brackets hold the seconds since startup, or a timestamp.
fn parse_terminal(line: &str) -> Option<HostLineParts<'_>> {
    let level = match line.get(..5)? {
        "DEBU[" | "INFO[" => "info",
        "WARN[" => "warning",
        "ERRO[" => "error",
        "FATA[" | "PANI[" => "fatal",
        _ => return None,
    };
    let (time, text) = line[5..].split_once(']')?;
    let stamp = stamp::parse_datetime(time).map(|(stamp, _)| stamp);
    Some((stamp, level, text.trim().into()))
}

/// Parses `E0310 10:00:00.123456     700 leaderelection.go:332] …`.
fn parse_klog(line: &str) -> Option<HostLineParts<'_>> {
    let level = line.get(..1).filter(|level| "IWEF".contains(level))?;
    let (month, day) = (line.get(1..3)?, line.get(3..5)?);
    let time = line.get(5..21).filter(|time| time.starts_with(' '))?;
    let date = format!("{}-{month}-{day}{time}", stamp::PLACEHOLDER_YEAR);
    let (mut stamp, _) = stamp::parse_datetime(&date)?;
    stamp.has_year = false;
    let (_, text) = line.split_once("] ")?;
    Some((Some(stamp), level, text.into()))
}
