//! Finds out who wrote which lines. Most lines do not say it: they belong to the member that the lines around them
//! name.

use super::log_event::{LogEvent, LogMetadata, Record, SlowOp, StartupPhase, Symptom};
use super::reader::LogStream;
use super::stamp::SECOND;
use quorum_base::CollectByInsert;
use std::collections::{BTreeMap, BTreeSet};

/// Lines of one member, in order.
#[derive(Clone, PartialEq, Debug)]
pub struct LogSegment {
    /// The id of the member; 0 if no line names it.
    pub member_id: u64,
    /// The name of its pod, host or container: see [`LogStream::label`].
    pub label: Option<String>,
    /// Whether a line shows that etcd has written this: see [`LogStream::is_etcd`].
    pub is_etcd: bool,
    pub records: Vec<Record>,
}

impl LogSegment {
    /// The name of the member, if a process logs that it is configured to have it.
    pub fn configured_name<'a>(&self, metadata: &'a LogMetadata) -> Option<&'a str> {
        self.records.iter().find_map(|record| match record.event {
            LogEvent::Configured(name) => Some(metadata.texts.get(name)),
            _ => None,
        })
    }
}

/// Splits a stream into the parts of its members. There are several if log files were joined.
pub fn split_by_member(stream: LogStream, metadata: &LogMetadata) -> Vec<LogSegment> {
    let (records, is_etcd) = (stream.records, stream.is_etcd);
    // Where each part begins, and its owner.
    let mut starts: Vec<(usize, u64)> = vec![(0, 0)];
    for (index, record) in records.iter().enumerate() {
        let (last, id) = (starts.len() - 1, record.author_id);
        match starts[last] {
            _ if id == 0 => {}
            (start, 0) => starts[last] = (start, id),
            (_, owner) if owner == id => {}
            (start, _) => starts.push((find_boundary(&records, start, index), id)),
        }
    }
    let label = stream.label;
    let distinct: BTreeSet<u64> = starts.iter().map(|(_, owner)| *owner).collect_by_insert();
    if starts.len() > 4 * distinct.len() {
        return split_interleaved(records, metadata, label.as_deref());
    }
    let ends = starts.iter().skip(1).map(|(start, _)| *start);
    let ends = ends.chain([records.len()]);
    let parts = starts
        .iter()
        .zip(ends)
        .map(|((start, owner), end)| LogSegment {
            member_id: *owner,
            label: label.clone(),
            is_etcd,
            records: records[*start..end].to_vec(),
        });
    parts.filter(|part| !part.records.is_empty()).collect()
}

/// Finds where the lines of the next member begin. The line at `index` is the first one that names it, but its lines
/// can begin earlier: where a process starts, or where the time goes back.
fn find_boundary(records: &[Record], from: usize, index: usize) -> usize {
    let last_named = (from..index)
        .rev()
        .find(|at| records[*at].author_id != 0)
        .unwrap_or(from);
    let between = last_named + 1..index + 1;
    let begins = |at: &usize| {
        let is_back = records[*at].at < records[*at - 1].at - SECOND;
        // A process may log a warning before its start.
        let is_early = records[*at].at < records[*at - 1].at;
        let mut lines = records[*at..].iter().take(1 + usize::from(is_early));
        is_back || lines.any(|line| line.event == LogEvent::Begins(StartupPhase::Program))
    };
    let is_start = |at: &usize| matches!(records[*at].event, LogEvent::Configured(_));
    let mut indices = between.clone();
    indices
        .find(begins)
        .or_else(|| between.clone().find(is_start))
        .unwrap_or(index)
}

/// Splits the lines of several members that somebody has sorted by time. The lines around a line say nothing about its
/// owner then. Settings of starting processes name theirs, late heartbeats are those of the leader, and an alarm is the same
/// for all. Of other lines that name no member only the warnings are kept, to be quoted.
fn split_interleaved(
    records: Vec<Record>,
    metadata: &LogMetadata,
    label: Option<&str>,
) -> Vec<LogSegment> {
    let mut names: BTreeMap<&str, u64> = BTreeMap::new();
    for record in &records {
        if let LogEvent::Named { id, name } = record.event {
            names.insert(metadata.texts.get(name), id);
        }
    }
    let mut parts: BTreeMap<u64, Vec<Record>> = BTreeMap::new();
    let (mut leader, fallback) = (0, records.iter().map(|record| record.author_id).max());
    for mut record in records {
        let owner = match record.event {
            _ if record.author_id != 0 => record.author_id,
            LogEvent::Configured(name) => names.get(metadata.texts.get(name)).copied().unwrap_or(0),
            LogEvent::Slow(SlowOp::Heartbeat, _) if leader != 0 => leader,
            LogEvent::Tells { topic: symptom, .. } | LogEvent::Disarmed(symptom)
                if matches!(
                    symptom,
                    Symptom::Full | Symptom::Corrupt | Symptom::Unknown(_)
                ) =>
            {
                fallback.unwrap_or(0)
            }
            LogEvent::Slow(..)
            | LogEvent::Tells { .. }
            | LogEvent::Fails(_)
            | LogEvent::Unannounced => {
                record.event = LogEvent::symptom(Symptom::Unknown(0), 0, 0);
                fallback.unwrap_or(0)
            }
            _ => 0,
        };
        if let LogEvent::Follows { leader: now, .. } = record.event {
            leader = now;
        }
        if owner != 0 {
            parts.entry(owner).or_default().push(record);
        }
    }
    let parts = parts.into_iter().map(|(owner, records)| LogSegment {
        member_id: owner,
        label: label.map(str::to_owned),
        is_etcd: true,
        records,
    });
    parts.collect()
}
