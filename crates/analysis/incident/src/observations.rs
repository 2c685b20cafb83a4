//! The part of an incident that needs no diagnosis: its warnings, and the lines that couldn't be read.

use super::Incident;
use super::evidence::IndexedLogs;
use super::finding::LineRef;
use super::log_event::{DataDir, LogEvent};
use super::log_format::Level;
use super::processes::ProcessLog;
use super::reader::LogStream;
use super::stamp::Timestamp;
use super::warnings::{WarningGroup, group_warnings};
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};

/// The maximum number of distinct warnings that an incident lists.
const MAX_GROUPS: usize = 200;

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Observations {
    /// The groups of warnings, errors and fatal lines, most important first.
    pub warnings: Vec<WarningGroup>,
    /// The number of lines in the groups that were omitted from `warnings` to save space.
    #[serde(rename = "omitted")]
    pub omitted_line_count: u32,
    /// The first line with an unknown format or level, and the number of such lines.
    #[serde(rename = "unread")]
    pub unparsed_lines: Option<(LineRef, u32)>,
    /// A line that contradicts an outage which other lines suggest.
    pub contradiction: Option<LineRef>,
    /// Whether any timestamp has no time zone, and was taken as UTC.
    pub has_local_times: bool,
    /// Whether k3s or RKE2 ran a temporary etcd.
    pub has_temporary_etcd: bool,
    /// Whether every member with a log is seen serving clients after its last start.
    pub is_serving: bool,
}

impl Observations {
    pub(crate) fn new(
        streams: &[LogStream],
        evidence: &IndexedLogs<'_>,
        contradiction: Option<LineRef>,
    ) -> Observations {
        let unread = streams.iter().filter_map(|stream| {
            let (file, (number, count)) = (stream.file, stream.unparsed_lines?);
            Some((LineRef { file, number }, count))
        });
        let is_serving = |process: &ProcessLog<'_>| {
            let commits = process.find(|event| event == LogEvent::EntryApplied);
            process.ready_at().is_some() || !process.has_start && commits.is_some()
        };
        let mut logged = evidence
            .member_indices()
            .filter(|member| evidence.has_log(*member));
        let mut records = streams.iter().flat_map(|stream| &stream.records);
        let mut observations = Observations {
            warnings: group_warnings(streams, evidence.logs),
            omitted_line_count: 0,
            unparsed_lines: unread
                .reduce(|(first, sum), (line, count)| (first.min(line), sum + count)),
            contradiction,
            has_local_times: streams.iter().any(|stream| stream.has_local_times),
            has_temporary_etcd: records.any(|record| record.data_dir == Some(DataDir::Temporary)),
            is_serving: logged
                .all(|member| evidence.processes[member].last().is_some_and(is_serving)),
        };
        observations.truncate(MAX_GROUPS);
        observations
    }

    /// Returns the first and the last time of each group of warnings.
    pub(crate) fn times(&self) -> impl Iterator<Item = Timestamp> {
        let ranges = self.warnings.iter().filter_map(|group| group.times);
        ranges.flat_map(|(from, to)| [from, to])
    }

    pub(crate) fn cited_lines(&self) -> impl Iterator<Item = LineRef> {
        let warnings = self.warnings.iter().map(|group| group.line);
        warnings
            .chain(self.unparsed_lines.map(|(line, _)| line))
            .chain(self.contradiction)
    }

    /// Keeps the first `max` groups of warnings, and counts the lines of the others as omitted.
    pub(crate) fn truncate(&mut self, max: usize) {
        let omitted = self.warnings.split_off(max.min(self.warnings.len()));
        self.omitted_line_count = omitted.iter().fold(self.omitted_line_count, |sum, group| {
            sum.saturating_add(group.count)
        });
    }

    /// Returns whether every line was read, and every warning is harmless.
    pub(crate) fn is_clean(&self) -> bool {
        let is_complete = self.unparsed_lines.is_none()
            && self.omitted_line_count == 0
            && self.contradiction.is_none();
        is_complete && self.warnings.iter().all(|group| group.is_harmless)
    }
}

impl Incident {
    /// Returns the first line and the number of occurrences of each kind of unrecognized warning or error. There are at
    /// most 20 kinds; the occurrences of any others are added to the last.
    pub fn unrecognized_groups(&self) -> Vec<(LineRef, u32)> {
        let mut observations = self.observations.clone();
        observations
            .warnings
            .retain(|group| !group.is_recognized && group.level != Level::Info);
        observations.truncate(20);
        let groups = observations.warnings.iter();
        let mut lines: Vec<(LineRef, u32)> =
            groups.map(|group| (group.line, group.count)).collect();
        lines.shared_sort();
        if let Some((_, last)) = lines.last_mut() {
            *last = last.saturating_add(observations.omitted_line_count);
        }
        lines
    }
}
