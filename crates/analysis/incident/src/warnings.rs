//! Groups the warnings, errors and fatal lines of all programs by message. This needs no knowledge of a message and no
//! diagnosis, so it also works for messages that a later etcd version introduces.

use super::finding::LineRef;
use super::log_event::{LogEvent, Record};
use super::log_format::Level;
use super::members::MemberLog;
use super::reader::LogStream;
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};
use std::collections::HashMap;

/// The time after which a normally harmless warning counts as persistent.
const MAX_HARMLESS_US: i64 = 60 * SECOND;
/// The time for which a log must continue after a normally harmless warning, to show that the warning has stopped.
const MIN_SILENCE_US: i64 = 10 * SECOND;

/// The log lines that have the same message, apart from numbers, addresses and paths.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct WarningGroup {
    /// The first line.
    pub line: LineRef,
    /// The number of other messages before this one on the first line.
    pub position: u8,
    pub count: u32,
    /// The times of the earliest and the latest line, if the lines have timestamps.
    pub times: Option<(Timestamp, Timestamp)>,
    /// The indices of the members that are known to have logged the lines.
    pub members: Vec<usize>,
    pub level: Level,
    /// Whether diagnosis knows the message and which member logged it.
    pub is_recognized: bool,
    /// Whether healthy members log this message too, and it stopped soon.
    pub is_harmless: bool,
}

impl WarningGroup {
    /// Adds a line that `member` logged at the corrected time `at`, `silence_us` before the end of its log.
    fn add(
        &mut self,
        line: LineRef,
        member: Option<usize>,
        at: Option<Timestamp>,
        silence_us: i64,
    ) {
        (self.line, self.count) = (self.line.min(line), self.count + 1);
        let new = member.filter(|member| !self.members.contains(member));
        self.members.extend(new);
        let widen = |at: Timestamp| {
            self.times
                .map_or((at, at), |it| (it.0.min(at), it.1.max(at)))
        };
        self.times = at.map(widen).or(self.times);
        let is_brief = self
            .times
            .is_none_or(|(from, to)| to - from < MAX_HARMLESS_US);
        self.is_harmless &= is_brief && silence_us >= MIN_SILENCE_US;
    }
}

/// Returns the groups of warnings in `streams`: fatal lines first, then those about etcd, then the most severe and
/// frequent. `logs` supplies each line's member and corrected time.
pub(crate) fn group_warnings(streams: &[LogStream], logs: &[MemberLog]) -> Vec<WarningGroup> {
    // Rotated files may overlap. `files` holds the file whose copy of a line counts, by the line's time and hash.
    let (mut authors, mut files, mut indices) = (HashMap::new(), HashMap::new(), HashMap::new());
    for (member, log) in logs.iter().enumerate() {
        for line in log.records.iter().filter(|line| line.warning.is_some()) {
            authors.insert(LineRef::from(line), (member, line.at));
            files.insert(
                (line.at + log.member.clock_ahead_us, line.text_hash),
                line.file,
            );
        }
    }
    let mut groups: Vec<(WarningGroup, &Record, bool)> = Vec::new();
    for stream in streams {
        let end = stream.records.iter().fold(0, |end, line| line.at.max(end));
        for (line, tag) in stream
            .records
            .iter()
            .filter_map(|it| Some((it, it.warning?)))
        {
            let (member, at) = authors.get(&line.into()).copied().unzip();
            let file = files.entry((line.at, line.text_hash)).or_insert(line.file);
            if member.is_none() && *file != line.file {
                continue;
            }
            let index = *indices.entry(tag.message_hash).or_insert(groups.len());
            if index == groups.len() {
                let is_etcd = stream.is_etcd && line.event != LogEvent::OtherProgram;
                let is_harmless = line.event == LogEvent::Harmless;
                let group = WarningGroup {
                    line: line.into(),
                    level: line.level,
                    is_recognized: is_harmless || line.event.is_recognized() && member.is_some(),
                    is_harmless,
                    ..WarningGroup::default()
                };
                groups.push((group, line, is_etcd || tag.mentions_etcd));
            }
            let (group, ..) = &mut groups[index];
            if group.count == 0 || LineRef::from(line) < group.line {
                group.position = tag.position;
            }
            let at = tag.has_time.then(|| at.unwrap_or(line.at));
            group.add(line.into(), member, at, end - line.at);
        }
    }
    groups.shared_sort_by_key(|(group, first, is_etcd)| {
        let is_fatal = group.level == Level::Fatal
            || matches!(
                first.event,
                LogEvent::FatalError(_) | LogEvent::ProcessExited(_)
            );
        let is_notice = first.event == LogEvent::Harmless;
        let rank = (is_fatal, !is_notice, *is_etcd, group.level, group.count);
        (std::cmp::Reverse(rank), group.line)
    });
    groups.into_iter().map(|(group, ..)| group).collect()
}
