//! Finds out what happened to a real cluster, from the logs of its members.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! # From lines to facts
//! [`Reader`] takes log files piece by piece, in whatever form people have them, and finds the lines of etcd in them:
//! `lines` splits bytes into lines, `wrapper` removes what other programs have added around them, `form` knows the
//! format of each version, and `words` and `raft_words` know what the messages mean (`said::Said`).
//!
//! [`Reader::finish`] combines them: `owners` finds out which member wrote which lines, `members` which members there
//! are and what their names are, and `clocks` how far their clocks are apart. `lives` finds the processes of each
//! member, `witness` what each is a witness of, from when to when, and `leaders` who led. From this `evidence`, `conclude`
//! draws [`Finding`]s, each with the lines that show it, and `writes` the [`Outages`]. [`sentences`] puts them into words,
//! and [`ticket`] makes a report of them.
//!
//! # What is logged, and what is concluded
//! Etcd logs each vote, but not why a member asked for it, and a process that is killed logs nothing at all. So much
//! has to be concluded, and [`What::is_logged`] tells the two apart. If the lines do not show a cause, none is named.
//!
//! # Who can know it
//! A member knows only what it sent, what it heard, and when. So a member that nobody reaches may still run, and a member
//! that reaches nobody does not know whether the others have a leader. A missing line proves something only if the lines
//! around it are there.
//!
//! # Nothing is denied, and nothing panics
//! A log can contain anything. A warning or an error that is not understood is quoted: see [`Incident::unknown`].

mod archive;
mod clocks;
mod conclude;
mod evidence;
mod export;
mod fields;
mod finding;
mod form;
mod kept;
mod last_words;
mod leaders;
mod lines;
mod lives;
mod mask;
mod members;
mod outline;
mod owners;
mod quote;
mod raft_words;
mod reader;
mod report;
mod said;
pub mod sentences;
pub mod stamp;
pub mod ticket;
mod witness;
mod words;
mod wrapper;
mod writes;

pub use finding::{CaughtUp, Change, Finding, Line, What};
pub use kept::LONGEST_LINK;
pub use mask::{Mask, mask};
pub use members::Member;
pub use outline::{Standing, Stretch, Vote};
pub use quote::{Gist, gist};
pub use reader::{File, MOST_BYTES, MOST_FILES, Reader, Refusal};
pub use report::report;
pub use said::Trouble;
pub use writes::Outages;

use quorum_base::SharedSort;
use said::Topic;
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
    pub members: Vec<Member>,
    /// The worst first.
    pub findings: Vec<Finding>,
    /// Who was leader, in order of time.
    pub reigns: Vec<Reign>,
    /// The states of each member over time, in the order of `members`.
    pub lanes: Vec<Vec<Stretch>>,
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
    /// The text of the lines that findings are based on, by `file:line`. A line that is not understood has a second key,
    /// `file:line×times`, with an empty text.
    pub quotes: BTreeMap<String, String>,
}

impl Incident {
    /// The text of a line that a finding is based on.
    pub fn quote(&self, line: Line) -> Option<&str> {
        self.quotes.get(&place(line)).map(String::as_str)
    }

    /// The warnings and errors that are not understood: the first line of each kind, and how many there are of it.
    pub fn unknown(&self) -> Vec<(Line, u32)> {
        let all = self.quotes.keys().filter_map(|key| {
            let (line, times) = key.split_once('×')?;
            let (file, number) = line.split_once(':')?;
            let (file, number) = (file.parse().ok()?, number.parse().ok()?);
            Some((Line { file, number }, times.parse().ok()?))
        });
        let mut all: Vec<(Line, u32)> = all.collect();
        all.shared_sort();
        all
    }

    /// The name of the file that a line is in.
    pub fn file(&self, line: Line) -> &str {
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
fn place(line: Line) -> String {
    format!("{}:{}", line.file, line.number)
}

impl Reader {
    /// Draws the conclusions, after everything was read.
    pub fn finish(&mut self) -> Incident {
        let mut writers = members::gather(self);
        clocks::align(&mut writers);
        let evidence = evidence::Evidence::new(&writers, self);
        let findings = conclude::conclude(&evidence);
        let mut used = vec![false; self.files.len()];
        for record in writers.iter().flat_map(|writer| &writer.records) {
            used[usize::from(record.file)] = true;
        }
        let files = self.files.iter().map(|file| file.name.clone()).zip(used);
        let reigns = evidence.leaderships.iter().map(|one| Reign {
            leader: one.leader,
            term: one.term,
            from: one.from,
            elected: one.elected,
        });
        Incident {
            lanes: outline::lanes(&evidence, &findings),
            votes: outline::votes(&evidence),
            reigns: reigns.collect(),
            span: (evidence.from, evidence.to),
            election: (evidence.election, self.notes.election > 0),
            heartbeat: match self.notes.heartbeat {
                0 => evidence.election / 10,
                us => us,
            },
            voters: evidence.most_voters(),
            files: files.collect(),
            quotes: self.quotes(&findings, &unknown(&evidence, &findings)),
            members: writers.iter().map(|writer| writer.member.clone()).collect(),
            findings,
        }
    }

    /// The text of the lines that findings are based on, and of those that are not understood.
    fn quotes(&self, findings: &[Finding], unknown: &[(Line, usize)]) -> BTreeMap<String, String> {
        let mut quoted = vec![BTreeSet::new(); self.files.len()];
        let lines = findings.iter().flat_map(|finding| &finding.lines);
        for line in lines.chain(unknown.iter().map(|(line, _)| line)) {
            quoted[usize::from(line.file)].insert(line.number);
        }
        let mut quotes = BTreeMap::new();
        for (file, (of, numbers)) in (0_u16..).zip(self.files.iter().zip(quoted)) {
            let lines = of.archive.pick(numbers).into_iter();
            quotes.extend(lines.map(|(number, text)| (place(Line { file, number }), text)));
        }
        for (line, times) in unknown {
            quotes.insert(format!("{}×{times}", place(*line)), String::new());
        }
        quotes
    }
}

/// The first line of each kind of warning that is not understood, and how many there are of it. The last kind that is
/// quoted counts the further ones, too.
fn unknown(evidence: &evidence::Evidence<'_>, findings: &[Finding]) -> Vec<(Line, usize)> {
    const MOST_KINDS: usize = 20;
    let mut all: Vec<(Line, usize)> = Vec::new();
    let mut kinds = evidence.agreed(|topic| matches!(topic, Topic::Unknown(_)));
    kinds.shared_sort_by_key(|kind| (kind.from, kind.lines[0].line));
    for kind in kinds {
        let (line, times) = (Line::from(kind.lines[0]), kind.lines.len());
        let is_reason =
            |one: &Finding| matches!(one.what, What::Failed { .. }) && one.lines[0] == line;
        match all.get_mut(MOST_KINDS - 1) {
            _ if findings.iter().any(is_reason) => {}
            Some((_, last)) => *last += times,
            None => all.push((line, times)),
        }
    }
    all
}
