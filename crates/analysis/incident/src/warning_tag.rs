//! Decides whether a log line is a warning, and computes the tag by which [`super::warnings`] groups it.

use super::host_messages::unit_name;
use super::log_event::{LogEvent, Symptom, WarningTag};
use super::log_format::{Level, LogMessage, Origin, parse_member_id};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::LazyLock;

/// Keywords that mark a line as a warning whatever its level. The journal shows no level for etcd 3.3, systemd and the
/// kernel, and k3s logs many failures at info level.
const KEYWORDS: &str = "error,warn,fatal,panic:,x509,failed,failure,cannot,could not,couldn't,unable,refused,denied,timed out,too many,too long,\
    limit is used,invalid,mismatch,corrupted,exceeded,no such,already in use,already been,rejected,rejecting,not healthy,unhealthy,\
    not ready,must be removed,unequal,dropped,dropping,killed,oom-kill,blocked for more,process exited,restart counter,\
    stopping rke2,stopping rancher,trace[";

/// Returns whether the start of `text` has a word that suggests a failure. Stack traces don't count.
pub(crate) fn has_keyword(text: &str) -> bool {
    let head = text[..text.floor_char_boundary(160)].to_ascii_lowercase();
    let is_trace = head.contains("0x") && (head.ends_with(')') || head.contains(" +0x"));
    static LIST: LazyLock<Vec<&[u8]>> =
        LazyLock::new(|| KEYWORDS.split(',').map(str::as_bytes).collect());
    // Most lines get here, so look only at the start of each word.
    let head = head.as_bytes();
    let mut starts = (0..head.len()).filter(|at| *at == 0 || !head[at - 1].is_ascii_alphabetic());
    !is_trace
        && starts.any(|at| {
            LIST.iter()
                .any(|it| it[0] == head[at] && head[at..].starts_with(it))
        })
}

/// Returns the tag by which `message` is grouped, or `None` if it is no warning. `line` is its text as logged.
pub(crate) fn tag(
    line: &str,
    message: &LogMessage<'_>,
    event: LogEvent,
    has_time: bool,
    position: u8,
) -> Option<WarningTag> {
    use LogEvent::*;
    let is_warning = match event {
        _ if message.level >= Level::Warning => true,
        SymptomReported { symptom, .. } => symptom != Symptom::Defragmented,
        Routine | ProcessExited(_) => {
            has_keyword(&message.text) && !message.text.contains("status=0/")
        }
        FatalError(_) | Unrecognized | Harmless | ForcesNewCluster => true,
        PublishFailed
        | PeerConnectionFailed { .. }
        | PeerProbeFailed { .. }
        | Slow(..)
        | StepsDown => true,
        _ => false,
    };
    let text = is_warning.then(|| message.text_with_error().to_ascii_lowercase())?;
    let words = text.split(' ').filter(|word| !word.contains('/'));
    let words = words.map(|word| word.trim_matches(|c: char| c.is_ascii_punctuation()));
    let is_letter = |c: char| c.is_alphabetic() || "-_'".contains(c);
    // Lines about different members stay apart.
    let is_id =
        |word: &str| word.len() > 14 && parse_member_id(word).is_some() && word.contains(is_letter);
    let words = words.filter(|word| !word.is_empty() && word.chars().all(is_letter) || is_id(word));
    let mut hasher = DefaultHasher::new();
    // The unit is the subject of systemd's messages, and may contain dots and digits.
    (message.level as u8, unit_name(&text)).hash(&mut hasher);
    words.take(32).for_each(|word| word.hash(&mut hasher));
    let is_client = message.origin == Origin::Host && message.fields.is_some();
    let has_level = message.level != Level::Unknown || line.contains("\"level\"");
    let is_prose = !has_time && !has_level && !line.contains(".go:");
    let mut names = ["etcd", "raft", "mvcc", "rke2-server", "k3s"].into_iter();
    Some(WarningTag {
        message_hash: hasher.finish() as u32,
        position,
        has_time,
        mentions_etcd: is_client || !is_prose && names.any(|name| line.contains(name)),
    })
}
