//! Determines which member wrote each log line. Most lines have no member ID, so it is inferred from nearby lines.

use super::log_event::{LogEvent, Record, SlowOp, StartupPhase, Symptom, TextsAndConfig};
use super::reader::LogStream;
use super::stamp::SECOND;
use quorum_base::CollectByInsert;
use std::collections::{BTreeMap, BTreeSet};

/// A sequence of log records written by one member.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct LogSegment {
    /// The member's ID, or 0 if no record names it.
    pub member_id: u64,
    /// The name of the pod, host or container; see [`LogStream::source_name`].
    pub source_name: Option<String>,
    /// Whether the lines are recognizably etcd's; see [`LogStream::is_etcd`].
    pub is_etcd: bool,
    pub records: Vec<Record>,
}

impl LogSegment {
    /// Returns the member name from the configuration that a process logs at startup, if any.
    pub(crate) fn configured_name<'a>(&self, metadata: &'a TextsAndConfig) -> Option<&'a str> {
        self.records.iter().find_map(|record| match record.event {
            LogEvent::Configured { name, .. } => Some(metadata.texts.get(name)),
            _ => None,
        })
    }
}

/// Splits the records from one log source into segments that were each written by a single member. One source can
/// contain several members' records, for example if log files were concatenated.
pub(crate) fn split_by_member(stream: &LogStream, metadata: &TextsAndConfig) -> Vec<LogSegment> {
    let (mut records, is_etcd) = (stream.records.clone(), stream.is_etcd);
    records.retain(|record| record.event != LogEvent::OtherProgram);
    // The start index and member ID of each segment.
    let mut starts: Vec<(usize, u64)> = vec![(0, 0)];
    for (index, record) in records.iter().enumerate() {
        let (last, id) = (starts.len() - 1, record.author_id);
        match starts[last] {
            _ if id == 0 => {}
            (start, 0) => starts[last] = (start, id),
            (_, owner) if owner == id => {}
            (start, _) => starts.push((find_segment_boundary(&records, start, index), id)),
        }
    }
    let label = &stream.source_name;
    let distinct: BTreeSet<u64> = starts.iter().map(|(_, owner)| *owner).collect_by_insert();
    if starts.len() > 4 * distinct.len() {
        return split_interleaved(records, metadata, label.as_deref());
    }
    let ends = starts.iter().skip(1).map(|(start, _)| *start);
    let spans = starts.iter().zip(ends.chain([records.len()]));
    let parts = spans.map(|((start, owner), end)| LogSegment {
        member_id: *owner,
        source_name: label.clone(),
        is_etcd,
        records: records[*start..end].to_vec(),
    });
    parts.filter(|part| !part.records.is_empty()).collect()
}

/// Returns the index at which the second of two members' concatenated logs begins. `records[from]` is the start of the
/// first log, and `records[index]` is the first record with the second member's ID. The second log may begin before
/// `index`, at a process start or where the timestamps jump backward.
fn find_segment_boundary(records: &[Record], from: usize, index: usize) -> usize {
    let last_named = (from..index).rfind(|at| records[*at].author_id != 0);
    let mut between = last_named.unwrap_or(from) + 1..index + 1;
    let begins = |at: &usize| {
        let is_back = records[*at].at < records[*at - 1].at - SECOND;
        // A process may log a warning before its first startup line.
        let is_early = records[*at].at < records[*at - 1].at;
        let mut lines = records[*at..].iter().take(1 + usize::from(is_early));
        is_back || lines.any(|line| line.event == LogEvent::Startup(StartupPhase::ProcessLaunched))
    };
    let is_start = |at: &usize| matches!(records[*at].event, LogEvent::Configured { .. });
    let boundary = between.clone().find(begins);
    boundary.or_else(|| between.find(is_start)).unwrap_or(index)
}

/// Splits a log in which several members' lines are interleaved by time into one segment per member.
///
/// Neighbouring lines say nothing about a line's author here, so lines without a member ID are assigned by kind:
/// - A startup configuration goes to the member that it names.
/// - A late-heartbeat warning goes to the current leader.
/// - An alarm goes to an arbitrary member.
/// - All other lines are left out of the diagnosis.
fn split_interleaved(
    records: Vec<Record>,
    metadata: &TextsAndConfig,
    label: Option<&str>,
) -> Vec<LogSegment> {
    let mut names: BTreeMap<&str, u64> = BTreeMap::new();
    for record in &records {
        if let LogEvent::NamePublished { id, name } = record.event {
            names.insert(metadata.texts.get(name), id);
        }
    }
    let mut parts: BTreeMap<u64, Vec<Record>> = BTreeMap::new();
    let max_id = records.iter().map(|record| record.author_id).max();
    let (mut leader, fallback) = (0, max_id.unwrap_or(0));
    for mut record in records {
        let owner = match record.event {
            _ if record.author_id != 0 => record.author_id,
            LogEvent::Configured { name, .. } => {
                names.get(metadata.texts.get(name)).copied().unwrap_or(0)
            }
            LogEvent::Slow(SlowOp::Heartbeat, _) if leader != 0 => leader,
            LogEvent::SymptomReported {
                symptom: Symptom::NoSpace | Symptom::Corrupt,
                ..
            }
            | LogEvent::AlarmDisarmed(_) => {
                // The list of warnings must not name this member as the author.
                record.warning = None;
                fallback
            }
            _ => 0,
        };
        if let LogEvent::LeaderChanged { leader: now, .. } = record.event {
            leader = now;
        }
        if owner != 0 {
            parts.entry(owner).or_default().push(record);
        }
    }
    let parts = parts.into_iter().map(|(owner, records)| LogSegment {
        member_id: owner,
        source_name: label.map(str::to_owned),
        is_etcd: true,
        records,
    });
    parts.collect()
}
