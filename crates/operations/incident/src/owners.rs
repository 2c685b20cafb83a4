//! Finds out who wrote which lines. Most lines do not say it: they belong to the member that the lines around them
//! name.

use super::reader::Stream;
use super::said::{Notes, Phase, Record, Said, Slow, Topic};
use super::stamp::SECOND;
use quorum_base::CollectByInsert;
use std::collections::{BTreeMap, BTreeSet};

/// Lines of one member, in order.
#[derive(Clone, PartialEq, Debug)]
pub struct Part {
    /// The id of the member; 0 if no line names it.
    pub owner: u64,
    /// The name of its pod, host or container: see [`Stream::label`].
    pub label: Option<String>,
    /// Whether a line shows that etcd has written this: see [`Stream::is_etcd`].
    pub is_etcd: bool,
    pub records: Vec<Record>,
}

impl Part {
    /// The name of the member, if a process logs that it is configured to have it.
    pub fn configured_name<'a>(&self, notes: &'a Notes) -> Option<&'a str> {
        self.records.iter().find_map(|record| match record.said {
            Said::Configured(name) => Some(notes.texts.get(name)),
            _ => None,
        })
    }
}

/// Splits a stream into the parts of its members. There are several if log files were joined.
pub fn parts(stream: Stream, notes: &Notes) -> Vec<Part> {
    let (records, is_etcd) = (stream.records, stream.is_etcd);
    // Where each part begins, and its owner.
    let mut starts: Vec<(usize, u64)> = vec![(0, 0)];
    for (place, record) in records.iter().enumerate() {
        let (last, own) = (starts.len() - 1, record.own);
        match starts[last] {
            _ if own == 0 => {}
            (start, 0) => starts[last] = (start, own),
            (_, owner) if owner == own => {}
            (start, _) => starts.push((change(&records, start, place), own)),
        }
    }
    let label = stream.label;
    let distinct: BTreeSet<u64> = starts.iter().map(|(_, owner)| *owner).collect_by_insert();
    if starts.len() > 4 * distinct.len() {
        return merged(records, notes, label.as_deref());
    }
    let ends = starts.iter().skip(1).map(|(start, _)| *start);
    let ends = ends.chain([records.len()]);
    let parts = starts.iter().zip(ends).map(|((start, owner), end)| Part {
        owner: *owner,
        label: label.clone(),
        is_etcd,
        records: records[*start..end].to_vec(),
    });
    parts.filter(|part| !part.records.is_empty()).collect()
}

/// Finds where the lines of the next member begin. The line at `place` is the first one that names it, but its lines
/// can begin earlier: where a process starts, or where the time goes back.
fn change(records: &[Record], from: usize, place: usize) -> usize {
    let last_named = (from..place)
        .rev()
        .find(|at| records[*at].own != 0)
        .unwrap_or(from);
    let between = last_named + 1..place + 1;
    let begins = |at: &usize| {
        let is_back = records[*at].at < records[*at - 1].at - SECOND;
        // A process may log a warning before its start.
        let is_early = records[*at].at < records[*at - 1].at;
        let mut lines = records[*at..].iter().take(1 + usize::from(is_early));
        is_back || lines.any(|line| line.said == Said::Begins(Phase::Program))
    };
    let is_start = |at: &usize| matches!(records[*at].said, Said::Configured(_));
    let mut places = between.clone();
    places
        .find(begins)
        .or_else(|| between.clone().find(is_start))
        .unwrap_or(place)
}

/// Splits the lines of several members that somebody has sorted by time. The lines around a line say nothing about its
/// owner then. Settings of starting processes name theirs, late heartbeats are those of the leader, and an alarm is the same
/// for all. Of other lines that name no member only the warnings are kept, to be quoted.
fn merged(records: Vec<Record>, notes: &Notes, label: Option<&str>) -> Vec<Part> {
    let mut names: BTreeMap<&str, u64> = BTreeMap::new();
    for record in &records {
        if let Said::Named { id, name } = record.said {
            names.insert(notes.texts.get(name), id);
        }
    }
    let mut parts: BTreeMap<u64, Vec<Record>> = BTreeMap::new();
    let (mut leader, anybody) = (0, records.iter().map(|record| record.own).max());
    for mut record in records {
        let owner = match record.said {
            _ if record.own != 0 => record.own,
            Said::Configured(name) => names.get(notes.texts.get(name)).copied().unwrap_or(0),
            Said::Slow(Slow::Heartbeat, _) if leader != 0 => leader,
            Said::Tells { topic, .. } | Said::Disarmed(topic)
                if matches!(topic, Topic::Full | Topic::Corrupt | Topic::Unknown(_)) =>
            {
                anybody.unwrap_or(0)
            }
            Said::Slow(..) | Said::Tells { .. } | Said::Fails(_) | Said::Unannounced => {
                record.said = Said::tells(Topic::Unknown(0), 0, 0);
                anybody.unwrap_or(0)
            }
            _ => 0,
        };
        if let Said::Follows { leader: now, .. } = record.said {
            leader = now;
        }
        if owner != 0 {
            parts.entry(owner).or_default().push(record);
        }
    }
    let parts = parts.into_iter().map(|(owner, records)| Part {
        owner,
        label: label.map(str::to_owned),
        is_etcd: true,
        records,
    });
    parts.collect()
}
