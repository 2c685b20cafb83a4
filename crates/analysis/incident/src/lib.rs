//! Incident analysis: works out what happened to a real etcd cluster from the server logs of its members.
//!
//! # Pipeline
//! [`Reader`] takes log files in chunks and extracts etcd's lines: `line_splitter` splits bytes into lines, `envelope`
//! strips what log collectors added, `log_format` parses each etcd version's format, and `etcd_messages` and
//! `raft_messages` turn the messages into `LogEvent`s. `host_format` and `host_messages` do the same for the programs
//! around etcd, such as k3s and systemd.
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
//! # Evidence before conclusions
//! A partial answer is acceptable, but a wrong one sends an operator to the wrong machine. So `warnings` lists every
//! distinct warning independently of the diagnosis, `diagnose` withdraws a conclusion that another line contradicts,
//! and "no problems" requires that every line was read. No input causes a panic.

mod addresses;
mod attribution;
mod clock_skew;
mod diagnose;
mod envelope;
mod episodes;
mod etcd_messages;
mod evidence;
mod exports;
mod fatal_errors;
mod finding;
mod host_format;
mod host_messages;
mod journald;
mod json_fields;
mod leaders;
mod line_archive;
mod line_splitter;
mod log_event;
mod log_format;
mod mask;
mod members;
mod observations;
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
mod warning_tag;
mod warnings;

pub use finding::{Finding, FindingKind, LeaderChange, LineRef, SnapshotCatchUp};
pub use log_event::PeerError;
pub use mask::{Anonymizer, anonymize};
pub use members::IncidentMember;
pub use outages::Outages;
pub use persistence::MAX_LINK_CHARS;
pub use quote::{LineSummary, summarize_line};
pub use reader::{File, MAX_FILES, MAX_TOTAL_BYTES, ReadError, Reader};
pub use report::json_report;
pub use state_timeline::{MemberState, StateInterval, Vote};

use evidence::IndexedLogs;
use log_event::Record;
use log_format::Level;
use members::MemberLog;
pub use observations::Observations;
use reader::LogStream;
use serde::{Deserialize, Serialize};
use stamp::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

/// The period during which one member is leader in one term.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Leadership {
    /// The index of the leader in [`Incident::members`].
    pub leader: usize,
    /// The Raft term, or 0 if the logs don't show it.
    pub term: u64,
    /// The time of the election, or of the first log line if the member was already leader.
    pub from: Timestamp,
    /// Whether the logs show the election. `false` if the member was already leader when they begin.
    #[serde(rename = "elected")]
    pub is_election_logged: bool,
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
    #[serde(rename = "reigns")]
    pub leaderships: Vec<Leadership>,
    /// The timeline of each member's states, in the order of `members`.
    #[serde(rename = "lanes")]
    pub state_timelines: Vec<Vec<StateInterval>>,
    /// The vote requests and responses of all elections, sorted by send time.
    pub votes: Vec<Vote>,
    /// The times of the first and last log lines.
    pub span: (Timestamp, Timestamp),
    /// The election timeout in microseconds, and whether it was logged rather than assumed.
    #[serde(rename = "election")]
    pub election_timeout: (i64, bool),
    /// The heartbeat interval, in microseconds.
    #[serde(rename = "heartbeat")]
    pub heartbeat_us: i64,
    /// The largest number of voting members at any time, or 0 if the logs don't show it.
    #[serde(rename = "voters")]
    pub max_voters: usize,
    /// The name of each input file, and whether it contains etcd log lines.
    pub files: Vec<(String, bool)>,
    /// The text of the quoted log lines, keyed by `file_index:line_number`.
    pub quotes: BTreeMap<String, String>,
    /// The warnings, and the lines that couldn't be read.
    #[serde(default = "persistence::missing_observations")]
    pub observations: Observations,
}

impl Incident {
    /// Returns the text of `line`, if the incident quotes it.
    pub fn quoted_line(&self, line: LineRef) -> Option<&str> {
        self.quotes.get(&quote_key(line)).map(String::as_str)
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
        // Leave the reader's streams intact, so that more files can be added later.
        let mut streams = self.streams.clone();
        members::fill_missing_times(&mut streams, self.now);
        let mut logs = members::collect_logs(self, &streams);
        let mut used = vec![false; self.files.len()];
        for record in logs.iter().flat_map(|log| &log.records) {
            used[usize::from(record.file)] = true;
        }
        logs.iter_mut()
            .for_each(|log| processes::remove_temporary(&mut log.records));
        if logs.is_empty() {
            logs.extend(placeholder_member(&streams));
        }
        clock_skew::align_clocks(&mut logs);
        let evidence = IndexedLogs::new(&logs, &streams, self);
        let (findings, contradiction) = diagnose::collect_findings(&evidence);
        let observations = Observations::new(&streams, &evidence, contradiction);
        let records = streams.iter().flat_map(|stream| &stream.records);
        let times = records.map(|record| record.at);
        let span = match evidence.to {
            0 => (times.clone().min().unwrap_or(0), times.max().unwrap_or(0)),
            to => (evidence.from, to),
        };
        let files = self.files.iter().map(|file| file.name.clone()).zip(used);
        let leaderships = evidence.leaderships.iter().map(|leadership| Leadership {
            leader: leadership.leader,
            term: leadership.term,
            from: leadership.from,
            is_election_logged: leadership.is_election_logged,
        });
        Incident {
            state_timelines: state_timeline::build_state_timelines(&evidence, &findings),
            votes: state_timeline::collect_votes(&evidence),
            leaderships: leaderships.collect(),
            span,
            election_timeout: (
                evidence.election_timeout_us,
                self.metadata.election_timeout_us > 0,
            ),
            heartbeat_us: match self.metadata.heartbeat_us {
                0 => evidence.election_timeout_us / 10,
                us => us,
            },
            max_voters: evidence.max_voters(),
            files: files.collect(),
            quotes: self.collect_quotes(&findings, &observations),
            members: logs.iter().map(|log| log.member.clone()).collect(),
            findings,
            observations,
        }
    }

    /// Builds `Incident::quotes` from the lines cited by `findings` and `observations`.
    fn collect_quotes(
        &self,
        findings: &[Finding],
        observations: &Observations,
    ) -> BTreeMap<String, String> {
        let mut quoted = vec![BTreeSet::new(); self.files.len()];
        let lines = findings.iter().flat_map(|finding| &finding.lines);
        for line in lines.copied().chain(observations.cited_lines()) {
            quoted[usize::from(line.file)].insert(line.number);
        }
        let mut quotes = BTreeMap::new();
        for (file, (of, numbers)) in (0_u16..).zip(self.files.iter().zip(quoted)) {
            let lines = of.archive.read_numbered(numbers).into_iter();
            quotes.extend(lines.map(|(number, text)| (quote_key(LineRef { file, number }), text)));
        }
        // A terminal or `jq` may have spread a warning over several lines.
        for (file, number, text) in self.first_warnings.values() {
            let (file, number) = (*file, *number);
            let quote = quotes.get_mut(&quote_key(LineRef { file, number }));
            quote
                .into_iter()
                .filter(|it| it.len() < text.len())
                .for_each(|it| it.clone_from(text));
        }
        quotes
    }
}

/// Returns a member without a log if no line is recognizably etcd's, but one is fatal or warns about etcd. An incident
/// without members would be rejected as containing no etcd logs.
fn placeholder_member(streams: &[LogStream]) -> Option<MemberLog> {
    let is_relevant = |record: &Record| {
        record.level == Level::Fatal || record.warning.is_some_and(|tag| tag.mentions_etcd)
    };
    let mut log = MemberLog::default();
    "etcd".clone_into(&mut log.member.name);
    let mut records = streams.iter().flat_map(|stream| &stream.records);
    records.any(is_relevant).then_some(log)
}
