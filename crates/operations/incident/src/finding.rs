//! A finding: one thing that happened, to which members, when, and the lines that show it.

use super::episodes::Episode;
use super::log_event::{PeerError, Record};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};

/// A line of a log that a finding is based on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub struct LineRef {
    /// The index of the file in `Incident::files`.
    pub file: u16,
    /// Its number in the file, from 1.
    pub number: u32,
}

impl From<&Record> for LineRef {
    fn from(record: &Record) -> LineRef {
        let (file, number) = (record.file, record.line_number);
        LineRef { file, number }
    }
}

/// What happened.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum FindingKind {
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
    Gone(PeerError),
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
        why: PeerError,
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

impl FindingKind {
    /// Its name for programs that read the JSON report; how bad it is; whether its members are missing from the cluster
    /// as long as it lasts; and whether a line says it directly, or it is concluded from several lines.
    fn properties(&self) -> (&'static str, u8, bool, bool) {
        const UNAVAILABLE: bool = true;
        const AVAILABLE: bool = false;
        const LOGGED: bool = true;
        const INFERRED: bool = false;
        match self {
            FindingKind::Corrupt => ("corrupt", 9, AVAILABLE, LOGGED),
            FindingKind::NoMajority => ("no majority", 8, AVAILABLE, INFERRED),
            FindingKind::NoSpace => ("no space", 7, AVAILABLE, LOGGED),
            FindingKind::Failed { .. } => ("failed", 5, UNAVAILABLE, LOGGED),
            FindingKind::Foreign => ("other cluster", 5, AVAILABLE, LOGGED),
            FindingKind::Certificate { .. } => ("certificate", 5, AVAILABLE, LOGGED),
            FindingKind::Killed => ("killed", 4, UNAVAILABLE, INFERRED),
            FindingKind::Gone(_) => ("gone", 4, UNAVAILABLE, INFERRED),
            FindingKind::Paused => ("paused", 4, UNAVAILABLE, INFERRED),
            FindingKind::CutOff { .. } => ("cut off", 4, UNAVAILABLE, INFERRED),
            FindingKind::LeaderLost => ("leader lost", 4, AVAILABLE, INFERRED),
            FindingKind::LostContact => ("lost contact", 3, AVAILABLE, INFERRED),
            FindingKind::SlowDisk { sure, .. } => ("slow disk", 3, AVAILABLE, *sure),
            FindingKind::Starved { .. } => ("starved", 3, AVAILABLE, INFERRED),
            FindingKind::Unreachable { .. } => ("unreachable", 3, AVAILABLE, LOGGED),
            FindingKind::Stopped { .. } => ("stopped", 2, UNAVAILABLE, LOGGED),
            FindingKind::Moved { .. } => ("moved the lead", 2, AVAILABLE, LOGGED),
            FindingKind::Removed => ("removed", 2, UNAVAILABLE, LOGGED),
            FindingKind::Added => ("added", 2, AVAILABLE, LOGGED),
            FindingKind::Defragmented { .. } => ("defragmented", 2, AVAILABLE, LOGGED),
            FindingKind::SlowRequests { .. } => ("slow requests", 1, AVAILABLE, LOGGED),
            FindingKind::ClockWrong { .. } => ("clock wrong", 1, AVAILABLE, LOGGED),
            FindingKind::Began => ("began", 0, AVAILABLE, LOGGED),
        }
    }

    /// A short name for programs that read the JSON report.
    pub fn name(&self) -> &'static str {
        self.properties().0
    }

    /// Whether the members that it happened to are missing from the cluster as long as it lasts.
    pub fn makes_unavailable(&self) -> bool {
        self.properties().2
    }

    /// Whether its members take part, but hold up the others.
    pub(crate) fn is_slow(&self) -> bool {
        matches!(
            self,
            FindingKind::SlowDisk { .. } | FindingKind::Starved { .. }
        )
    }

    /// Whether a line says it directly. Otherwise it is concluded from several lines.
    pub fn is_logged(&self) -> bool {
        self.properties().3
    }

    /// The members that it mentions besides [`Finding::members`].
    pub fn other_members(&self) -> Vec<usize> {
        match self {
            FindingKind::CutOff { others, .. } | FindingKind::Unreachable { by: others, .. } => {
                others.clone()
            }
            FindingKind::Moved { to } => vec![*to],
            _ => Vec::new(),
        }
    }

    /// The texts that it quotes from the logs.
    pub fn quoted_texts_mut(&mut self) -> Vec<&mut String> {
        match self {
            FindingKind::Failed { words, .. } => vec![words],
            FindingKind::Certificate { address, why } => vec![address, why],
            _ => Vec::new(),
        }
    }
}

/// A change of leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LeaderChange {
    /// The previous leader.
    pub before: usize,
    /// The new leader; `None` if nobody was elected before the logs end.
    pub next: Option<usize>,
    /// When it was elected, or when the logs end.
    pub at: Timestamp,
    /// How long there was no leader before that, in microseconds, or [`LeaderChange::UNKNOWN_GAP`].
    pub without: i64,
    /// Whether the previous leader handed over.
    pub in_order: bool,
}

impl LeaderChange {
    /// Stands for a time without a leader that nobody knows: no line tells when the old one was lost, or when the new
    /// one was elected.
    pub const UNKNOWN_GAP: i64 = -1;
}

/// A member was so far behind that it received a snapshot of the whole store.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SnapshotCatchUp {
    /// The member that sent it, if it is known.
    pub from: Option<usize>,
    /// How many log entries it had missed.
    pub entries: u64,
}

/// One thing that happened.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Finding {
    pub what: FindingKind,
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
    pub change: Option<LeaderChange>,
    /// The snapshot that the member needed afterwards.
    pub caught_up: Option<SnapshotCatchUp>,
    /// The lines that show it.
    pub lines: Vec<LineRef>,
}

impl Finding {
    pub fn new(what: FindingKind, members: Vec<usize>, from: Timestamp) -> Finding {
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
    pub(crate) fn from_episode(
        what: FindingKind,
        members: Vec<usize>,
        episode: &Episode<'_>,
    ) -> Finding {
        let ((until, earliest), lines) = (episode.end_bounds(), &episode.lines);
        let lines = lines.iter().take(2).chain(lines.last()).copied();
        let finding = Finding::new(what, members, episode.from).with_end(until, earliest);
        finding.with_lines(lines).with_lines(episode.end_line)
    }

    pub(crate) fn with_end(
        mut self,
        until: Option<Timestamp>,
        earliest: Option<Timestamp>,
    ) -> Finding {
        (self.until, self.until_earliest) = (until, earliest);
        self
    }

    /// Adds the members and the lines of another finding.
    pub(crate) fn merge(&mut self, other: Finding) {
        self.members.extend(other.members);
        self.members.shared_sort();
        self.lines.extend(other.lines);
    }

    /// Until when it lasted for certain; `None` if it still went on when the logs end.
    pub(crate) fn earliest_end(&self) -> Option<Timestamp> {
        self.until_earliest.or(self.until)
    }

    /// Whether no line tells when it began.
    pub(crate) fn has_vague_start(&self) -> bool {
        self.from_latest - self.from > SECOND
    }

    /// Whether the lines tell only that a leader was lost, but neither when nor why.
    pub(crate) fn is_bare_leader_loss(&self) -> bool {
        let is_plain =
            self.what == FindingKind::LeaderLost && self.until.is_none() && self.members.len() == 1;
        is_plain && self.change.is_some_and(|change| change.without <= 0)
    }

    /// Whether it happened to this member, at any moment between these.
    pub(crate) fn affects(&self, member: usize, from: Timestamp, until: Timestamp) -> bool {
        self.overlaps(from, until) && self.members.contains(&member)
    }

    pub fn until(self, until: impl Into<Option<Timestamp>>) -> Finding {
        Finding {
            until: until.into(),
            ..self
        }
    }

    /// Adds lines that show it.
    pub fn with_lines<L: Into<LineRef>>(mut self, lines: impl IntoIterator<Item = L>) -> Finding {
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
        let weight = self.what.properties().1 + u8::from(unplanned.is_some());
        let without = unplanned.map_or(0, |change| change.without);
        (std::cmp::Reverse((weight, without)), self.from)
    }
}
