//! Findings: the problems and events detected in a cluster's logs, with their members, times and supporting lines.

use super::episodes::Episode;
use super::log_event::{PeerError, Record};
use super::stamp::{SECOND, Timestamp};
use quorum_base::SharedSort;
use serde::{Deserialize, Serialize};

/// A reference to a line in a log file.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct LineRef {
    /// The index of the file in `Incident::files`.
    pub file: u16,
    /// The 1-based line number.
    pub number: u32,
}

impl From<&Record> for LineRef {
    fn from(record: &Record) -> LineRef {
        let (file, number) = (record.file, record.line_number);
        LineRef { file, number }
    }
}

/// The kind of problem or event that a [`Finding`] reports. Members are given as indices into `Incident::members`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum FindingKind {
    /// The members' data is inconsistent (`CORRUPT` alarm). No member is named if etcd can't tell which is corrupt.
    Corrupt,
    /// The cluster lost quorum: too few members were running and connected.
    #[serde(rename = "NoMajority")]
    QuorumLost,
    /// The database reached its quota, and writes were rejected (`NOSPACE` alarm).
    NoSpace,
    /// A process exited without logging anything.
    Killed,
    /// A process exited with an error.
    Failed {
        /// The error message from the log.
        #[serde(rename = "words")]
        message: String,
        /// The number of consecutive failures with this message.
        #[serde(rename = "times")]
        count: u32,
    },
    /// A member's process exited at a time that its log doesn't cover. Holds the connection error that its peers saw.
    #[serde(rename = "Gone")]
    Exited(PeerError),
    /// A process was suspended for a while and then resumed.
    Paused,
    /// A network partition separated the finding's members from `others`.
    #[serde(rename = "CutOff")]
    Partitioned {
        others: Vec<usize>,
        /// Whether a logged message between the two sides proves that the partition healed. If `false`, the partition
        /// either never healed or is assumed to have ended when connection attempts stopped failing.
        #[serde(rename = "heard")]
        reconnected: bool,
    },
    /// A member briefly lost contact with the leader.
    LostContact,
    SlowDisk {
        /// The duration of the slowest fsync in microseconds, or the longest heartbeat gap if no slow fsync was logged.
        #[serde(rename = "longest")]
        longest_us: i64,
        /// Whether etcd measured a slow fsync. If not, the slow disk is only suspected because heartbeats were late.
        #[serde(rename = "sure")]
        measured: bool,
    },
    /// A process missed Raft ticks, because it got too little CPU time or was waiting for its disk.
    #[serde(rename = "Starved")]
    CpuStarved {
        /// The longest gap between heartbeats, in microseconds, or 0 if none was late.
        #[serde(rename = "longest")]
        longest_us: i64,
    },
    /// The leader lost leadership, although it neither exited nor was partitioned. If the [`Finding`]'s `change` is
    /// `None`, the logs show only that its `members` had no leader. Otherwise its fields may give the reason:
    /// - If `members` has a second member, that member deposed the leader with a higher term.
    /// - If `until` is set, the leader stepped down for lack of a quorum.
    LeaderLost,
    /// A member belongs to a different cluster (cluster ID mismatch).
    #[serde(rename = "Foreign")]
    ClusterIdMismatch,
    /// Members rejected incoming connections because of a TLS error, such as a bad certificate.
    #[serde(rename = "Certificate")]
    TlsRejected {
        /// The host that the connections came from.
        address: String,
        /// The TLS error message from the log.
        #[serde(rename = "why")]
        error: String,
    },
    /// Peers couldn't connect to the finding's members.
    Unreachable {
        /// The peers whose connections failed.
        by: Vec<usize>,
        /// The kind of connection error that the peers logged.
        #[serde(rename = "why")]
        error: PeerError,
    },
    /// A process shut down gracefully.
    Stopped {
        /// The name of the signal that stopped the process, or empty if it isn't logged.
        signal: String,
    },
    /// Leadership was transferred to member `to` on request (`etcdctl move-leader`).
    #[serde(rename = "Moved")]
    LeadershipTransfer { to: usize },
    /// A member was removed from the cluster.
    Removed,
    /// A member was added to the cluster.
    Added,
    /// A member's database was defragmented. The member serves no requests during defragmentation.
    Defragmented {
        /// The duration of the defragmentation, in microseconds.
        #[serde(rename = "took")]
        duration: i64,
    },
    SlowRequests {
        /// The latency of the slowest request, in microseconds, or 0 if the requests timed out.
        #[serde(rename = "longest")]
        longest_us: i64,
        /// The number of warnings. etcd may log one request twice.
        #[serde(rename = "times")]
        count: u32,
    },
    /// etcd measured clock skew between a member and its peers.
    #[serde(rename = "ClockWrong")]
    ClockSkew {
        /// The amount by which the member's clock was ahead, in microseconds. Negative if it was behind.
        by: i64,
    },
    /// The cluster was started. If the [`Finding`]'s `until` is set, its first member was started with
    /// `--force-new-cluster`, and its other members were removed by that.
    #[serde(rename = "Began")]
    ClusterStarted,
}

impl FindingKind {
    /// Returns this kind's name, its severity (higher is worse), whether it makes the affected members unavailable, and
    /// whether etcd logs it directly.
    fn properties(&self) -> (&'static str, u8, bool, bool) {
        const UNAVAILABLE: bool = true;
        const AVAILABLE: bool = false;
        const LOGGED: bool = true;
        const INFERRED: bool = false;
        match self {
            FindingKind::Corrupt => ("corrupt", 9, AVAILABLE, LOGGED),
            FindingKind::QuorumLost => ("no majority", 8, AVAILABLE, INFERRED),
            FindingKind::NoSpace => ("no space", 7, AVAILABLE, LOGGED),
            FindingKind::Failed { .. } => ("failed", 5, UNAVAILABLE, LOGGED),
            FindingKind::ClusterIdMismatch => ("other cluster", 5, AVAILABLE, LOGGED),
            FindingKind::TlsRejected { .. } => ("certificate", 5, AVAILABLE, LOGGED),
            FindingKind::Killed => ("killed", 4, UNAVAILABLE, INFERRED),
            FindingKind::Exited(_) => ("gone", 4, UNAVAILABLE, INFERRED),
            FindingKind::Paused => ("paused", 4, UNAVAILABLE, INFERRED),
            FindingKind::Partitioned { .. } => ("cut off", 4, UNAVAILABLE, INFERRED),
            FindingKind::LeaderLost => ("leader lost", 4, AVAILABLE, INFERRED),
            FindingKind::LostContact => ("lost contact", 3, AVAILABLE, INFERRED),
            FindingKind::SlowDisk { measured, .. } => ("slow disk", 3, AVAILABLE, *measured),
            FindingKind::CpuStarved { .. } => ("starved", 3, AVAILABLE, INFERRED),
            FindingKind::Unreachable { .. } => ("unreachable", 3, AVAILABLE, LOGGED),
            FindingKind::Stopped { .. } => ("stopped", 2, UNAVAILABLE, LOGGED),
            FindingKind::LeadershipTransfer { .. } => ("moved the lead", 2, AVAILABLE, LOGGED),
            FindingKind::Removed => ("removed", 2, UNAVAILABLE, LOGGED),
            FindingKind::Added => ("added", 2, AVAILABLE, LOGGED),
            FindingKind::Defragmented { .. } => ("defragmented", 2, AVAILABLE, LOGGED),
            FindingKind::SlowRequests { .. } => ("slow requests", 1, AVAILABLE, LOGGED),
            FindingKind::ClockSkew { .. } => ("clock wrong", 1, AVAILABLE, LOGGED),
            FindingKind::ClusterStarted => ("began", 0, AVAILABLE, LOGGED),
        }
    }

    /// Returns the short name that identifies this kind of finding in the JSON report.
    pub fn name(&self) -> &'static str {
        self.properties().0
    }

    /// Returns whether the affected members are unavailable to the cluster for the duration of the finding.
    pub(crate) fn is_member_outage(&self) -> bool {
        self.properties().2
    }

    /// Returns whether the affected members stay available but delay the cluster: a slow disk or CPU starvation.
    pub(crate) fn is_slow_member(&self) -> bool {
        matches!(self, Self::SlowDisk { .. } | Self::CpuStarved { .. })
    }

    /// Returns whether this finding is about latency: a slow member or slow requests.
    pub(crate) fn is_latency(&self) -> bool {
        self.is_slow_member() || matches!(self, Self::SlowRequests { .. })
    }

    /// Returns whether a log line states this kind of finding directly, as opposed to it being inferred.
    pub fn is_logged(&self) -> bool {
        self.properties().3
    }

    /// Returns the members that the finding mentions in addition to [`Finding::members`].
    pub fn other_members(&self) -> Vec<usize> {
        match self {
            Self::Partitioned { others, .. } | Self::Unreachable { by: others, .. } => {
                others.clone()
            }
            Self::LeadershipTransfer { to } => vec![*to],
            _ => Vec::new(),
        }
    }

    /// Returns the strings that were copied from the logs, so that they can be anonymized.
    pub(crate) fn quoted_texts_mut(&mut self) -> Vec<&mut String> {
        match self {
            Self::Failed { message, .. } => vec![message],
            Self::TlsRejected { address, error } => vec![address, error],
            _ => Vec::new(),
        }
    }
}

/// A change of leader. Members are given as indices into `Incident::members`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct LeaderChange {
    /// The previous leader.
    #[serde(rename = "before")]
    pub old_leader: usize,
    /// The new leader, or `None` if no leader was elected before the logs end.
    #[serde(rename = "next")]
    pub new_leader: Option<usize>,
    /// The time of the new leader's election, or the end of the logs if there was none.
    pub at: Timestamp,
    /// The length of the leaderless period before `at`, in microseconds, or `LeaderChange::UNKNOWN_GAP`.
    #[serde(rename = "without")]
    pub leaderless_us: i64,
    /// Whether the change was a graceful leadership transfer.
    #[serde(rename = "in_order")]
    pub graceful: bool,
}

impl LeaderChange {
    /// The value of `without` if the logs don't show when the old leader was lost or the new one was elected.
    pub(crate) const UNKNOWN_GAP: i64 = -1;
}

/// A Raft snapshot that a lagging member received in order to catch up.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SnapshotCatchUp {
    /// The index of the member that sent the snapshot, if known.
    pub from: Option<usize>,
    /// The number of Raft log entries that the lagging member had missed, or 0 if unknown.
    pub entries: u64,
}

/// A problem or event detected in a cluster's logs, such as a crash, a partition or a slow disk.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Finding {
    #[serde(rename = "what")]
    pub kind: FindingKind,
    /// The affected members, as indices into `Incident::members`.
    pub members: Vec<usize>,
    /// The start time, or the earliest possible start if it isn't known exactly.
    pub from: Timestamp,
    /// The latest possible start time. Equal to `from` if the start is known exactly.
    pub from_latest: Timestamp,
    /// The end time, or `None` if the problem was still ongoing when the logs end.
    pub until: Option<Timestamp>,
    /// The earliest possible end time, set only if the end is uncertain. `until` is then the latest possible end time.
    pub until_earliest: Option<Timestamp>,
    /// The leader change that this problem caused, if any.
    #[serde(rename = "change")]
    pub leader_change: Option<LeaderChange>,
    /// The snapshot that the member needed to catch up afterwards. For slow requests, the one that it was waiting for.
    #[serde(rename = "caught_up")]
    pub snapshot_catch_up: Option<SnapshotCatchUp>,
    /// The log lines that support the finding.
    pub lines: Vec<LineRef>,
}

impl Finding {
    pub(crate) fn new(kind: FindingKind, members: Vec<usize>, from: Timestamp) -> Finding {
        Finding {
            kind,
            members,
            from,
            from_latest: from,
            until: None,
            until_earliest: None,
            leader_change: None,
            snapshot_catch_up: None,
            lines: Vec::new(),
        }
    }

    /// Creates a finding for `episode`, a period in which a symptom was logged, and cites its first and last lines.
    pub(crate) fn from_episode(
        kind: FindingKind,
        members: Vec<usize>,
        episode: &Episode<'_>,
    ) -> Finding {
        let ((until, earliest), lines) = (episode.end_bounds(), &episode.lines);
        let lines = lines.iter().take(2).chain(lines.last()).copied();
        let finding = Finding::new(kind, members, episode.from).with_end(until, earliest);
        finding.with_lines(lines).with_lines(episode.recovery_line)
    }

    pub(crate) fn with_end(self, until: Option<Timestamp>, earliest: Option<Timestamp>) -> Finding {
        let mut finding = self.with_until(until);
        finding.until_earliest = earliest;
        finding
    }

    /// Adds the members and log lines of `other` to this finding.
    pub(crate) fn merge(&mut self, other: Finding) {
        self.members.extend(other.members);
        self.members.shared_sort();
        self.lines.extend(other.lines);
    }

    /// Returns the earliest possible end time, or `None` if the problem was still ongoing when the logs end.
    pub(crate) fn earliest_end(&self) -> Option<Timestamp> {
        self.until_earliest.or(self.until)
    }

    /// Returns whether the start time is uncertain by more than a second.
    pub(crate) fn has_vague_start(&self) -> bool {
        self.from_latest - self.from > SECOND
    }

    /// Returns whether the logs show only that a leader was lost, but neither when nor why.
    pub(crate) fn is_unexplained_leader_loss(&self) -> bool {
        let is_plain =
            self.kind == FindingKind::LeaderLost && self.until.is_none() && self.members.len() == 1;
        is_plain
            && self
                .leader_change
                .is_some_and(|change| change.leaderless_us <= 0)
    }

    /// Returns whether the finding is a start with `--force-new-cluster`.
    pub(crate) fn is_forced_new_cluster(&self) -> bool {
        self.kind == FindingKind::ClusterStarted && self.until.is_some()
    }

    /// Returns whether the finding affects `member` at some time in `from..=until`.
    pub(crate) fn affects_during(&self, member: usize, from: Timestamp, until: Timestamp) -> bool {
        self.overlaps(from, until) && self.members.contains(&member)
    }

    pub(crate) fn with_until(mut self, until: impl Into<Option<Timestamp>>) -> Finding {
        self.until = until.into();
        self
    }

    /// Adds supporting log lines, skipping duplicates.
    pub(crate) fn with_lines<L: Into<LineRef>>(
        mut self,
        lines: impl IntoIterator<Item = L>,
    ) -> Finding {
        for line in lines.into_iter().map(Into::into) {
            if !self.lines.contains(&line) {
                self.lines.push(line);
            }
        }
        self
    }

    /// Returns whether the finding's time range overlaps `from..=until`.
    pub(crate) fn overlaps(&self, from: Timestamp, until: Timestamp) -> bool {
        self.from <= until && self.until.unwrap_or(Timestamp::MAX) >= from
    }

    /// Returns the sort key for reports: most severe first, then longest leaderless period, then earliest start.
    pub(crate) fn severity_sort_key(&self) -> (std::cmp::Reverse<(u8, i64)>, Timestamp) {
        let unplanned = self.leader_change.filter(|change| !change.graceful);
        let weight = self.kind.properties().1 + u8::from(unplanned.is_some());
        // A forced new cluster can lose data, like corruption.
        let weight = weight + 9 * u8::from(self.is_forced_new_cluster());
        let leaderless_us = unplanned.map_or(0, |change| change.leaderless_us);
        (std::cmp::Reverse((weight, leaderless_us)), self.from)
    }
}
