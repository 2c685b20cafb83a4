//! A finding: one thing that happened, to which members, when, and the lines that show it.

use super::said::{Record, Trouble};
use super::stamp::{SECOND, Timestamp};
use super::witness::Testimony;
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};

/// A line of a log that a finding is based on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct Line {
    /// The index of the file in `Incident::files`.
    pub file: u16,
    /// Its number in the file, from 1.
    pub number: u32,
}

impl From<&Record> for Line {
    fn from(record: &Record) -> Line {
        let (file, number) = (record.file, record.line);
        Line { file, number }
    }
}

/// What happened.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum What {
    /// The data of the members differ (alarm `CORRUPT`). Nobody is named if etcd does not know whose are wrong.
    Corrupt,
    /// So few members were running and connected that they were no majority.
    NoMajority,
    /// The database has reached its quota, and writes were refused (alarm `NOSPACE`).
    NoSpace,
    /// A process ended without logging anything.
    Killed,
    /// A process ended with an error.
    Failed {
        /// The last message in its log.
        words: String,
        /// How many times in a row.
        times: u32,
    },
    /// A process ended whose log of that time is missing, as the others saw it.
    Gone(Trouble),
    /// A process did nothing for a while, and then went on.
    Paused,
    /// Members could not reach others over the network.
    CutOff {
        /// The members that they could not reach.
        others: Vec<usize>,
        /// Whether they heard from each other again. If not, an end only means that the network worked again: the
        /// members had not connected yet.
        heard: bool,
    },
    /// A member heard nothing from the leader for a moment.
    LostContact,
    SlowDisk {
        /// The longest write, or the longest time between two heartbeats, in microseconds.
        longest: i64,
        /// Whether etcd measured a slow write. Otherwise it only suspects the disk, because heartbeats were late.
        sure: bool,
    },
    /// The process did not get enough processor time.
    Starved {
        /// The longest time between two heartbeats, in microseconds; 0 if none was late.
        longest: i64,
    },
    /// The leader was lost, and nothing else happened to it. A second member has pushed it out with a higher term. If the
    /// finding has an end, it stepped down then for want of a majority. Without a change of leader: this member knew of none.
    LeaderLost,
    /// A member belongs to another cluster.
    Foreign,
    /// Members refused connections because of a certificate.
    Certificate {
        /// The host that the connections came from.
        address: String,
        /// The error in the log.
        why: String,
    },
    /// Others could not reach this member.
    Unreachable {
        /// The members that could not reach it.
        by: Vec<usize>,
        /// The reason, as far as their errors show it.
        why: Trouble,
    },
    /// A process was told to stop, and did.
    Stopped {
        /// The name of the signal; empty if the log does not have it.
        signal: String,
    },
    /// The leadership was moved to another member on request.
    Moved {
        /// The new leader.
        to: usize,
    },
    /// A member was removed from the cluster.
    Removed,
    /// A member was added to the cluster.
    Added,
    /// The database of a member was defragmented. The member answers no requests meanwhile.
    Defragmented {
        /// How long it took, in microseconds.
        took: i64,
    },
    SlowRequests {
        /// The longest, in microseconds; 0 if they did not finish in time.
        longest: i64,
        /// How many requests were slow.
        times: u32,
    },
    /// A clock was wrong, as measured by members.
    ClockWrong {
        /// How far it was ahead, in microseconds; negative if it was behind.
        by: i64,
    },
    /// The cluster was started.
    Began,
}

impl What {
    /// Its name for programs that read the JSON report; how bad it is; whether its members are missing from the cluster
    /// as long as it lasts; and whether a line says it directly, or it is concluded from several lines.
    fn kind(&self) -> (&'static str, u8, bool, bool) {
        const OUT: bool = true;
        const IN: bool = false;
        const LOGGED: bool = true;
        const CONCLUDED: bool = false;
        match self {
            What::Corrupt => ("corrupt", 9, IN, LOGGED),
            What::NoMajority => ("no majority", 8, IN, CONCLUDED),
            What::NoSpace => ("no space", 7, IN, LOGGED),
            What::Failed { .. } => ("failed", 5, OUT, LOGGED),
            What::Foreign => ("other cluster", 5, IN, LOGGED),
            What::Certificate { .. } => ("certificate", 5, IN, LOGGED),
            What::Killed => ("killed", 4, OUT, CONCLUDED),
            What::Gone(_) => ("gone", 4, OUT, CONCLUDED),
            What::Paused => ("paused", 4, OUT, CONCLUDED),
            What::CutOff { .. } => ("cut off", 4, OUT, CONCLUDED),
            What::LeaderLost => ("leader lost", 4, IN, CONCLUDED),
            What::LostContact => ("lost contact", 3, IN, CONCLUDED),
            What::SlowDisk { sure, .. } => ("slow disk", 3, IN, *sure),
            What::Starved { .. } => ("starved", 3, IN, CONCLUDED),
            What::Unreachable { .. } => ("unreachable", 3, IN, LOGGED),
            What::Stopped { .. } => ("stopped", 2, OUT, LOGGED),
            What::Moved { .. } => ("moved the lead", 2, IN, LOGGED),
            What::Removed => ("removed", 2, OUT, LOGGED),
            What::Added => ("added", 2, IN, LOGGED),
            What::Defragmented { .. } => ("defragmented", 2, IN, LOGGED),
            What::SlowRequests { .. } => ("slow requests", 1, IN, LOGGED),
            What::ClockWrong { .. } => ("clock wrong", 1, IN, LOGGED),
            What::Began => ("began", 0, IN, LOGGED),
        }
    }

    /// A short name for programs that read the JSON report.
    pub fn name(&self) -> &'static str {
        self.kind().0
    }

    /// Whether the members that it happened to are missing from the cluster as long as it lasts.
    pub fn takes_out(&self) -> bool {
        self.kind().2
    }

    /// Whether its members take part, but hold up the others.
    pub(crate) fn is_slow(&self) -> bool {
        matches!(self, What::SlowDisk { .. } | What::Starved { .. })
    }

    /// Whether a line says it directly. Otherwise it is concluded from several lines.
    pub fn is_logged(&self) -> bool {
        self.kind().3
    }

    /// The members that it mentions besides [`Finding::members`].
    pub fn others(&self) -> Vec<usize> {
        match self {
            What::CutOff { others, .. } | What::Unreachable { by: others, .. } => others.clone(),
            What::Moved { to } => vec![*to],
            _ => Vec::new(),
        }
    }

    /// The texts that it quotes from the logs.
    pub fn texts(&mut self) -> Vec<&mut String> {
        match self {
            What::Failed { words, .. } => vec![words],
            What::Certificate { address, why } => vec![address, why],
            _ => Vec::new(),
        }
    }
}

/// A change of leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Change {
    /// The previous leader.
    pub before: usize,
    /// The new leader; `None` if nobody was elected before the logs end.
    pub next: Option<usize>,
    /// When it was elected, or when the logs end.
    pub at: Timestamp,
    /// How long there was no leader before that, in microseconds, or [`Change::UNKNOWN`].
    pub without: i64,
    /// Whether the previous leader handed over.
    pub in_order: bool,
}

impl Change {
    /// Stands for a time without a leader that nobody knows: no line tells when the old one was lost, or when the new
    /// one was elected.
    pub const UNKNOWN: i64 = -1;
}

/// A member was so far behind that it received a snapshot of the whole store.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct CaughtUp {
    /// The member that sent it, if it is known.
    pub from: Option<usize>,
    /// How many log entries it had missed.
    pub entries: u64,
}

/// One thing that happened.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Finding {
    pub what: What,
    /// The members that it happened to, as indices into `Incident::members`.
    pub members: Vec<usize>,
    /// When it began. If that is not known exactly, the earliest possible time.
    pub from: Timestamp,
    /// The latest time at which it can have begun. Mostly the same as `from`.
    pub from_latest: Timestamp,
    /// When it was over; `None` if it still went on when the logs end.
    pub until: Option<Timestamp>,
    /// The earliest time at which it can have been over, if that is not known exactly. Then it may also last until the logs
    /// end, if `until` is their end.
    pub until_earliest: Option<Timestamp>,
    /// The change of leader that it caused.
    pub change: Option<Change>,
    /// The snapshot that the member needed afterwards.
    pub caught_up: Option<CaughtUp>,
    /// The lines that show it.
    pub lines: Vec<Line>,
}

impl Finding {
    pub fn new(what: What, members: Vec<usize>, from: Timestamp) -> Finding {
        Finding {
            what,
            members,
            from,
            from_latest: from,
            until: None,
            until_earliest: None,
            change: None,
            caught_up: None,
            lines: Vec::new(),
        }
    }

    /// A finding that lasts as long as its witnesses say, and rests on their first and last lines.
    pub(crate) fn told(what: What, members: Vec<usize>, told: &Testimony<'_>) -> Finding {
        let ((until, earliest), lines) = (told.until(), &told.lines);
        let lines = lines.iter().take(2).chain(lines.last()).copied();
        let finding = Finding::new(what, members, told.from).ends(until, earliest);
        finding.because(lines).because(told.end)
    }

    pub(crate) fn ends(mut self, until: Option<Timestamp>, earliest: Option<Timestamp>) -> Finding {
        (self.until, self.until_earliest) = (until, earliest);
        self
    }

    /// Adds the members and the lines of another finding.
    pub(crate) fn join(&mut self, other: Finding) {
        self.members.extend(other.members);
        self.members.shared_sort();
        self.lines.extend(other.lines);
    }

    /// Until when it lasted for certain; `None` if it still went on when the logs end.
    pub(crate) fn sure_until(&self) -> Option<Timestamp> {
        self.until_earliest.or(self.until)
    }

    /// Whether no line tells when it began.
    pub(crate) fn is_unsure(&self) -> bool {
        self.from_latest - self.from > SECOND
    }

    /// Whether the lines tell only that a leader was lost, but neither when nor why.
    pub(crate) fn is_seen_late(&self) -> bool {
        let is_plain =
            self.what == What::LeaderLost && self.until.is_none() && self.members.len() == 1;
        is_plain && self.change.is_some_and(|change| change.without <= 0)
    }

    /// Whether it happened to this member, at any moment between these.
    pub(crate) fn hits(&self, member: usize, from: Timestamp, until: Timestamp) -> bool {
        self.overlaps(from, until) && self.members.contains(&member)
    }

    pub fn until(self, until: impl Into<Option<Timestamp>>) -> Finding {
        Finding {
            until: until.into(),
            ..self
        }
    }

    /// Adds lines that show it.
    pub fn because<L: Into<Line>>(mut self, lines: impl IntoIterator<Item = L>) -> Finding {
        for line in lines {
            let line = line.into();
            if !self.lines.contains(&line) {
                self.lines.push(line);
            }
        }
        self
    }

    /// Whether it lasted at any moment between these.
    pub fn overlaps(&self, from: Timestamp, until: Timestamp) -> bool {
        self.from <= until && self.until.unwrap_or(Timestamp::MAX) >= from
    }

    /// The sort key of reports: the worst first, then the longest time without a leader, then by time.
    pub fn rank(&self) -> (std::cmp::Reverse<(u8, i64)>, Timestamp) {
        let unplanned = self.change.filter(|change| !change.in_order);
        let weight = self.what.kind().1 + u8::from(unplanned.is_some());
        let without = unplanned.map_or(0, |change| change.without);
        (std::cmp::Reverse((weight, without)), self.from)
    }
}
