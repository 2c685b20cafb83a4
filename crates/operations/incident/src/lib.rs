//! Incident analysis: works out what happened to a real etcd cluster from the server logs of its members.
//!
//! This crate is internal. Items that have been in a release keep working, but newer ones may change at any time.
//!
//! # Pipeline
//! [`Reader`] takes log files in chunks and extracts etcd's lines: `line_splitter` splits bytes into lines, `envelope`
//! strips what log collectors added, `log_format` parses each etcd version's format, and `etcd_messages` and
//! `raft_messages` turn the messages into `LogEvent`s.
//!
//! [`Reader::finish`] combines the logs: `attribution` assigns lines to members, `members` identifies the members, and
//! `clock_skew` aligns their clocks. `processes`, `episodes` and `leaders` reconstruct restarts, symptoms and
//! leaderships. From this `evidence`, `diagnose` derives [`Finding`]s and `outages` computes the [`Outages`].
//! [`sentences`] describes them in text, and [`ticket`] formats a report.
//!
//! # Logged and inferred findings
//! etcd logs each vote but not the reason for the election, and a killed process logs nothing. Many findings are
//! therefore inferred; [`FindingKind::is_logged`] tells which. No cause is named unless the logs support it.
//!
//! A member knows only what it sent and received. An unreachable member may still be running, and an isolated member
//! doesn't know whether the others have a leader. A missing line is evidence only if the lines around it are present.
//!
//! # Unexpected input
//! No input causes a panic, and unrecognized warnings and errors are quoted: see [`Incident::unrecognized_groups`].

mod attribution;
mod clock_skew;
mod deprecated;
mod diagnose;
mod envelope;
mod episodes;
mod etcd_messages;
mod evidence;
mod fatal_errors;
mod finding;
mod journald;
mod json_fields;
mod leaders;
mod line_archive;
mod line_splitter;
mod log_event;
mod log_format;
mod mask;
mod members;
mod outages;
mod persistence;
mod processes;
mod quote;
mod raft_messages;
mod reader;
mod report;
pub mod sentences;
pub mod stamp;
mod state_timeline;
pub mod ticket;

pub use deprecated::*;
pub use finding::{Finding, FindingKind, LeaderChange, LineRef, SnapshotCatchUp};
pub use log_event::PeerError;
pub use mask::{Anonymizer, mask};
pub use members::IncidentMember;
pub use outages::Outages;
pub use persistence::MAX_LINK_CHARS;
pub use quote::{LineSummary, summarize_line};
pub use reader::{File, MAX_FILES, MAX_TOTAL_BYTES, ReadError, Reader};
pub use report::json_report;
pub use state_timeline::{MemberState, StateInterval, Vote};

use evidence::IndexedLogs;
use log_event::Symptom;
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};
use stamp::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

/// The period during which one member is leader in one term.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[doc(alias = "Leadership")]
pub struct Reign {
    /// The index of the leader in [`Incident::members`].
    pub leader: usize,
    /// The Raft term, or 0 if the logs don't show it.
    pub term: u64,
    /// The time of the election, or of the first log line if the member was already leader.
    pub from: Timestamp,
    /// Whether the logs show the election. `false` if the member was already leader when they begin.
    pub elected: bool,
}

/// The result of analysing a cluster's logs. It holds everything that the app displays, so it can be saved and reopened
/// without the log files.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Incident {
    /// The cluster's members, sorted by name.
    pub members: Vec<IncidentMember>,
    /// The detected problems and events, most severe first.
    pub findings: Vec<Finding>,
    /// The tenure of each leader, in chronological order.
    #[doc(alias = "leaderships")]
    pub reigns: Vec<Reign>,
    /// The timeline of each member's states, in the order of `members`.
    pub lanes: Vec<Vec<StateInterval>>,
    /// The vote requests and responses of all elections, sorted by send time.
    pub votes: Vec<Vote>,
    /// The times of the first and last log lines.
    pub span: (Timestamp, Timestamp),
    /// The election timeout in microseconds, and whether it was logged rather than assumed.
    #[doc(alias = "election_timeout")]
    pub election: (i64, bool),
    /// The heartbeat interval, in microseconds.
    pub heartbeat: i64,
    /// The largest number of voting members at any time, or 0 if the logs don't show it.
    pub voters: usize,
    /// The name of each input file, and whether it contains etcd log lines.
    pub files: Vec<(String, bool)>,
    /// The text of the quoted log lines, keyed by `file_index:line_number`. Extra keys with empty values count
    /// unrecognized warnings: `0:17×5` means that the warning in file 0, line 17 occurred 5 times.
    pub quotes: BTreeMap<String, String>,
}

impl Incident {
    /// Returns the text of `line`, if the incident quotes it.
    pub fn quoted_line(&self, line: LineRef) -> Option<&str> {
        self.quotes.get(&quote_key(line)).map(String::as_str)
    }

    /// Returns the first line and the number of occurrences of each kind of unrecognized warning or error.
    pub fn unrecognized_groups(&self) -> Vec<(LineRef, u32)> {
        let lines = self.quotes.keys().filter_map(|key| {
            let (line, times) = key.split_once('×')?;
            let (file, number) = line.split_once(':')?;
            let (file, number) = (file.parse().ok()?, number.parse().ok()?);
            Some((LineRef { file, number }, times.parse().ok()?))
        });
        let mut lines: Vec<(LineRef, u32)> = lines.collect();
        lines.shared_sort();
        lines
    }

    /// Returns the name of the file that contains `line`.
    pub fn file_name_of(&self, line: LineRef) -> &str {
        let file = self.files.get(usize::from(line.file));
        file.map_or("", |(name, _)| name)
    }

    /// Returns whether the input contained no etcd log lines.
    pub fn has_no_etcd_logs(&self) -> bool {
        self.members.is_empty()
    }
}

/// Returns the key of `line` in `Incident::quotes`. It is a string because JSON object keys must be strings.
fn quote_key(line: LineRef) -> String {
    format!("{}:{}", line.file, line.number)
}

impl Reader {
    /// Analyses all files that have been read and returns the resulting incident.
    pub fn finish(&mut self) -> Incident {
        let mut logs = members::collect_logs(self);
        clock_skew::align_clocks(&mut logs);
        let evidence = IndexedLogs::new(&logs, self);
        let findings = diagnose::collect_findings(&evidence);
        let mut used = vec![false; self.files.len()];
        for record in logs.iter().flat_map(|log| &log.records) {
            used[usize::from(record.file)] = true;
        }
        let files = self.files.iter().map(|file| file.name.clone()).zip(used);
        let reigns = evidence.leaderships.iter().map(|led| Reign {
            leader: led.leader,
            term: led.term,
            from: led.from,
            elected: led.is_election_logged,
        });
        Incident {
            lanes: state_timeline::build_lanes(&evidence, &findings),
            votes: state_timeline::collect_votes(&evidence),
            reigns: reigns.collect(),
            span: (evidence.from, evidence.to),
            election: (
                evidence.election_timeout_us,
                self.metadata.election_timeout_us > 0,
            ),
            heartbeat: match self.metadata.heartbeat_us {
                0 => evidence.election_timeout_us / 10,
                us => us,
            },
            voters: evidence.max_voters(),
            files: files.collect(),
            quotes: self.collect_quotes(&findings, &unrecognized_warnings(&evidence, &findings)),
            members: logs.iter().map(|log| log.member.clone()).collect(),
            findings,
        }
    }

    /// Builds `Incident::quotes` from the lines cited by `findings` and from `unknown` (warning lines with counts).
    fn collect_quotes(
        &self,
        findings: &[Finding],
        unknown: &[(LineRef, usize)],
    ) -> BTreeMap<String, String> {
        let mut quoted = vec![BTreeSet::new(); self.files.len()];
        let lines = findings.iter().flat_map(|finding| &finding.lines);
        for line in lines.chain(unknown.iter().map(|(line, _)| line)) {
            quoted[usize::from(line.file)].insert(line.number);
        }
        let mut quotes = BTreeMap::new();
        for (file, (of, numbers)) in (0_u16..).zip(self.files.iter().zip(quoted)) {
            let lines = of.archive.read_numbered(numbers).into_iter();
            quotes.extend(lines.map(|(number, text)| (quote_key(LineRef { file, number }), text)));
        }
        for (line, times) in unknown {
            quotes.insert(format!("{}×{times}", quote_key(*line)), String::new());
        }
        quotes
    }
}

/// Returns the first line and the number of occurrences of each kind of unrecognized warning. At most `MAX_KINDS` kinds
/// are listed; the occurrences of any others are added to the last entry.
fn unrecognized_warnings(
    evidence: &IndexedLogs<'_>,
    findings: &[Finding],
) -> Vec<(LineRef, usize)> {
    const MAX_KINDS: usize = 20;
    let mut lines: Vec<(LineRef, usize)> = Vec::new();
    let mut kinds = evidence.merged_episodes(|symptom| matches!(symptom, Symptom::Unknown(_)));
    kinds.shared_sort_by_key(|kind| (kind.from, kind.lines[0].line_number));
    for kind in kinds {
        let (line, times) = (LineRef::from(kind.lines[0]), kind.lines.len());
        let is_reason =
            |f: &Finding| matches!(f.what, FindingKind::Failed { .. }) && f.lines[0] == line;
        match lines.get_mut(MAX_KINDS - 1) {
            _ if findings.iter().any(is_reason) => {}
            Some((_, last)) => *last += times,
            None => lines.push((line, times)),
        }
    }
    lines
}
