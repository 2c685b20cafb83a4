//! Finds out what happened to a real cluster, from the logs of its members.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! # From lines to facts
//! [`Reader`] takes log files piece by piece, in whatever form people have them, and finds the lines of etcd in them:
//! `lines` splits bytes into lines, `wrapper` removes what other programs have added around them, `form` knows the
//! format of each version, and `words` and `raft_messages` know what the messages mean (`log_event::Said`).
//!
//! [`Reader::finish`] combines them: `owners` finds out which member wrote which lines, `members` which members there
//! are and what their names are, and `clocks` how far their clocks are apart. `lives` finds the processes of each
//! member, `witness` what each is a witness of, from when to when, and `leaders` who led. From this `evidence`, `conclude`
//! draws [`Finding`]s, each with the lines that show it, and `writes` the [`Outages`]. [`sentences`] puts them into words,
//! and [`ticket`] makes a report of them.
//!
//! # What is logged, and what is concluded
//! Etcd logs each vote, but not why a member asked for it, and a process that is killed logs nothing at all. So much
//! has to be concluded, and [`FindingKind::is_logged`] tells the two apart. If the lines do not show a cause, none is named.
//!
//! # Who can know it
//! A member knows only what it sent, what it heard, and when. So a member that nobody reaches may still run, and a member
//! that reaches nobody does not know whether the others have a leader. A missing line proves something only if the lines
//! around it are there.
//!
//! # Nothing is denied, and nothing panics
//! A log can contain anything. A warning or an error that is not understood is quoted: see [`Incident::unrecognized_lines`].

mod archive;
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
pub use mask::{Mask, mask};
pub use members::IncidentMember;
pub use outages::Outages;
pub use persistence::MAX_LINK_CHARS;
pub use quote::{LineSummary, summarize_line};
pub use reader::{File, MAX_FILES, MAX_TOTAL_BYTES, ReadError, Reader};
pub use report::json_report;
pub use state_timeline::{MemberState, StateInterval, Vote};

use log_event::Symptom;
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};
use stamp::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

/// The time during which a member is leader in a term.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Reign {
    /// The index of the leader in [`Incident::members`].
    pub leader: usize,
    /// 0 if no line names the term.
    pub term: u64,
    /// When it became leader, or the time of the first line if that was earlier.
    pub from: Timestamp,
    /// False if it was already leader when the logs begin.
    pub elected: bool,
}

/// Everything that was found out, as far as the page draws or tells it. It can be saved without the logs.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Incident {
    /// Sorted by name.
    pub members: Vec<IncidentMember>,
    /// The worst first.
    pub findings: Vec<Finding>,
    /// Who was leader, in order of time.
    pub reigns: Vec<Reign>,
    /// The states of each member over time, in the order of `members`.
    pub lanes: Vec<Vec<StateInterval>>,
    /// The votes of all elections, in the order in which they were sent.
    pub votes: Vec<Vote>,
    /// The times of the first and the last line.
    pub span: (Timestamp, Timestamp),
    /// The election timeout, in microseconds, and whether a line names it. Otherwise it is a guess.
    pub election: (i64, bool),
    /// The time between two heartbeats, in microseconds.
    pub heartbeat: i64,
    /// The most voters that there were; 0 if no line tells.
    pub voters: usize,
    /// The names of the files, and whether each has lines of a member.
    pub files: Vec<(String, bool)>,
    /// The text of the lines that findings are based on, by `file:line_number`. A line that is not understood has a second key,
    /// `file:line×times`, with an empty text.
    pub quotes: BTreeMap<String, String>,
}

impl Incident {
    /// The text of a line that a finding is based on.
    pub fn quote(&self, line: LineRef) -> Option<&str> {
        self.quotes.get(&quote_key(line)).map(String::as_str)
    }

    /// The warnings and errors that are not understood: the first line of each kind, and how many there are of it.
    pub fn unrecognized_lines(&self) -> Vec<(LineRef, u32)> {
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

    /// The name of the file that a line is in.
    pub fn file(&self, line: LineRef) -> &str {
        self.files
            .get(usize::from(line.file))
            .map_or("", |(name, _)| name)
    }

    /// Whether no line of etcd was found.
    pub fn is_empty(&self) -> bool {
        self.members.is_empty()
    }
}

/// The key of a line in `quotes`. It is a text because JSON objects have texts as keys.
fn quote_key(line: LineRef) -> String {
    format!("{}:{}", line.file, line.number)
}

impl Reader {
    /// Draws the conclusions, after everything was read.
    pub fn finish(&mut self) -> Incident {
        let mut logs = members::collect_logs(self);
        clock_skew::align_clocks(&mut logs);
        let evidence = evidence::Evidence::new(&logs, self);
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
            elected: led.was_elected,
        });
        Incident {
            lanes: state_timeline::build_lanes(&evidence, &findings),
            votes: state_timeline::collect_votes(&evidence),
            reigns: reigns.collect(),
            span: (evidence.from, evidence.to),
            election: (evidence.election_us, self.metadata.election_us > 0),
            heartbeat: match self.metadata.heartbeat_us {
                0 => evidence.election_us / 10,
                us => us,
            },
            voters: evidence.max_voters(),
            files: files.collect(),
            quotes: self.collect_quotes(&findings, &unrecognized_warnings(&evidence, &findings)),
            members: logs.iter().map(|log| log.member.clone()).collect(),
            findings,
        }
    }

    /// The text of the lines that findings are based on, and of those that are not understood.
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

/// The first line of each kind of warning that is not understood, and how many there are of it. The last kind that is
/// quoted counts the further ones, too.
fn unrecognized_warnings(
    evidence: &evidence::Evidence<'_>,
    findings: &[Finding],
) -> Vec<(LineRef, usize)> {
    const MAX_KINDS: usize = 20;
    let mut lines: Vec<(LineRef, usize)> = Vec::new();
    let mut kinds = evidence.merged_episodes(|symptom| matches!(symptom, Symptom::Unknown(_)));
    kinds.shared_sort_by_key(|kind| (kind.from, kind.lines[0].line_number));
    for kind in kinds {
        let (line, times) = (LineRef::from(kind.lines[0]), kind.lines.len());
        let is_reason = |other: &Finding| {
            matches!(other.what, FindingKind::Failed { .. }) && other.lines[0] == line
        };
        match lines.get_mut(MAX_KINDS - 1) {
            _ if findings.iter().any(is_reason) => {}
            Some((_, last)) => *last += times,
            None => lines.push((line, times)),
        }
    }
    lines
}
