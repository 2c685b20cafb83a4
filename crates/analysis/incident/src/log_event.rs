//! The events that log lines are parsed into, independent of etcd's version and wording.

use super::log_format::Level;
use super::stamp::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::HashMap;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum LoggedRole {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// A stage of etcd's startup. Every process passes each stage once, in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum StartupPhase {
    /// The etcd binary has been launched.
    ProcessLaunched,
    /// The server has read its configuration.
    ConfigLoaded,
    /// The server has loaded its member ID.
    MemberLoaded,
    /// The Raft node has started.
    RaftStarted,
    /// The server is applying the entries of its Raft log.
    ApplyingEntries,
}

/// A member's response to a vote request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VoteReply {
    Granted,
    Rejected,
    /// The voter sent no response, because it recently heard from a leader (leader stickiness).
    Ignored,
}

/// The kind of error that a member logs when it can't reach a peer, ordered from most to least specific.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum PeerError {
    /// The peer closed the connection cleanly (`EOF`), so it was shut down.
    #[serde(rename = "Left")]
    Closed,
    /// The connection broke (`unexpected EOF`, `reset by peer`), so the peer's process has exited.
    #[serde(rename = "Ended")]
    ConnectionReset,
    /// The connection was refused: the peer's machine is up, but no process listens on the port.
    Refused,
    /// The peer didn't respond: a timeout, or no route to the host.
    #[serde(rename = "Silent")]
    Timeout,
    /// The peer's host name can't be resolved.
    NoSuchHost,
    /// The TLS handshake failed because of a certificate.
    Certificate,
    /// The member that logs the error is itself shutting down.
    Stopping,
    Other,
}

impl PeerError {
    /// Classifies a connection error message from etcd or Go.
    pub(crate) fn classify(error: &str) -> PeerError {
        let has = |patterns: &[&str]| patterns.iter().any(|part| error.contains(part));
        match error {
            "EOF" => Self::Closed,
            // One side uses no TLS or another TLS version, which isn't a certificate problem.
            _ if has(&["does not look like a TLS", "oversized record"]) => Self::Other,
            _ if has(&["unsupported version"]) => Self::Other,
            _ if has(&["x509", "tls:", "certificate"]) => Self::Certificate,
            _ if has(&["context canceled", "use of closed", "server is stopping"]) => {
                Self::Stopping
            }
            _ if has(&["failed to find local node", "failed to find member"]) => Self::Stopping,
            _ if has(&["permanently removed"]) => Self::Stopping,
            _ if has(&["connection refused"]) => Self::Refused,
            _ if has(&["timeout", "Timeout", "timed out", "deadline"]) => Self::Timeout,
            _ if has(&["no route", "unreachable"]) => Self::Timeout,
            _ if has(&["no such host", "server misbehaving"]) => Self::NoSuchHost,
            _ if has(&["(EOF)"]) => Self::Closed,
            _ if has(&["EOF", "reset by peer", "broken pipe"]) => Self::ConnectionReset,
            _ => Self::Other,
        }
    }
}

/// The index of a string in a [`TextInterner`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct TextId(u32);

/// Deduplicated storage for the strings from log lines that are needed after parsing.
#[derive(Clone, Debug, Default)]
pub(crate) struct TextInterner {
    pub strings: Vec<Box<str>>,
    ids: HashMap<Box<str>, TextId>,
}

impl TextInterner {
    /// The length to which longer strings are truncated.
    const MAX_TEXT_BYTES: usize = 4_000;
    /// The maximum number of distinct strings; any further strings share one ID. Real logs stay below this limit.
    const MAX_TEXTS: usize = 20_000;

    pub(crate) fn intern(&mut self, text: &str) -> TextId {
        let text = &text[..text.floor_char_boundary(TextInterner::MAX_TEXT_BYTES)];
        if let Some(id) = self.ids.get(text) {
            return *id;
        }
        let id = TextId(self.strings.len().min(TextInterner::MAX_TEXTS) as u32);
        if self.strings.len() <= TextInterner::MAX_TEXTS {
            self.strings.push(text.into());
            self.ids.insert(text.into(), id);
        }
        id
    }

    pub(crate) fn get(&self, id: TextId) -> &str {
        &self.strings[id.0 as usize]
    }
}

/// The details of a vote request or response, as logged by the candidate or the voter.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Ballot {
    /// The other member's ID: the voter in the candidate's log, and the candidate in the voter's log.
    pub peer: u64,
    pub term: u64,
    /// Whether this is a pre-vote.
    pub is_pre_vote: bool,
}

/// A condition or one-off occurrence that a member reports in its log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Symptom {
    /// The member can't reach a peer.
    PeerUnreachable,
    /// The member has no leader.
    Leaderless,
    /// The member ignores a peer's vote request, because it is still hearing from the leader.
    VoteRequestIgnored,
    /// Requests to the member time out.
    RequestTimeouts,
    /// The member's fsyncs, heartbeats, ticks or writes are slow.
    Slow,
    /// The member's reads are slow. Unlike slow writes, slow reads don't indicate a slow disk.
    SlowReads,
    /// The member has finished defragmenting its database.
    Defragmented,
    /// The database has reached its quota (`NOSPACE` alarm).
    NoSpace,
    /// The members' data is inconsistent (`CORRUPT` alarm).
    Corrupt,
    /// A peer belongs to a different cluster (cluster ID mismatch).
    ClusterIdMismatch,
    /// The member rejects connections from `host` with the TLS error message `why`.
    TlsRejected { host: TextId, error: TextId },
    /// The member's clock is ahead of a peer's clock.
    ClockAhead,
    /// A member was added to the cluster.
    MemberAdded,
    /// A member was removed from the cluster.
    MemberRemoved,
}

/// The kind of operation that etcd logged as slow.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SlowOp {
    /// The interval between two of a leader's heartbeats.
    Heartbeat,
    /// A Raft tick, missed because the process was blocked or not scheduled.
    Tick,
    /// An fsync of the write-ahead log.
    Sync,
    Write,
    Read,
}

/// The meaning of one etcd log line. "The member" is the line's author, and `peer` is another member's ID.
///
/// An ID of 0 means no member. Variant and field names appear in the golden file `tests/messages.txt`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LogEvent {
    /// An uninteresting line, which only shows that the process is running.
    Routine,
    /// A warning that healthy members log too.
    Harmless,
    /// An unrecognized warning or error.
    Unrecognized,
    /// A warning that may be from another program. It is listed, but takes no part in diagnosis.
    OtherProgram,
    /// The member applies a committed entry, such as a compaction.
    EntryApplied,
    /// A starting process removes all other members, because of `--force-new-cluster`.
    ForcesNewCluster,
    /// A starting process has reached the given startup phase.
    Startup(StartupPhase),
    /// A starting process logs its configuration, with its member name. In the text format (`is_text`), this is never
    /// the first startup line, and etcd 3.3 logs it only after opening the database.
    Configured { name: TextId, is_text_format: bool },
    /// The member is ready to serve client requests.
    Ready,
    /// The member failed to publish its attributes through Raft, so it isn't serving clients yet.
    PublishFailed,
    /// The process received the named shutdown signal. The name is empty if only the service manager reports the stop.
    ShutdownSignal(TextId),
    /// The process has shut down gracefully.
    Stopped,
    /// The process logs a fatal error with the given message.
    FatalError(TextId),
    /// The machine rebooted after the previous log line. Holds journald's reboot marker.
    Rebooted(TextId),
    /// The service manager reports that the process has exited, with the given message.
    ProcessExited(TextId),

    /// Member `id` has published its name.
    NamePublished { id: u64, name: TextId },
    /// Member `id` has the peer URLs `urls`. `joins` is set for "added member" lines, which may announce a new member.
    PeerUrls {
        id: u64,
        urls: TextId,
        is_added: bool,
    },
    /// The Raft configuration has changed. Holds the message that lists the voters.
    Voters(TextId),

    /// The member starts an election. `term` is its term before the election.
    ElectionStarted { term: u64 },
    /// The member takes on the given Raft role in the given term.
    RoleChanged(LoggedRole, u64),
    /// The member sends a vote request.
    VoteRequestSent(Ballot),
    /// The member grants, rejects or ignores a candidate's vote request.
    VoteRequestHandled(Ballot, VoteReply),
    /// The member receives a response to its vote request. The flag is whether the vote was granted.
    VoteResponseReceived(Ballot, bool),
    /// The member's known leader changes from `before` to `leader`. Either is 0 for no leader.
    LeaderChanged {
        leader: u64,
        previous_leader: u64,
        term: u64,
    },
    /// The member receives a message from `peer` with `term`, which is higher than its own.
    HigherTermSeen { peer: u64, term: u64 },
    /// The leader steps down because it hasn't heard from a quorum (CheckQuorum).
    StepsDown,
    /// The leader starts a leadership transfer to `peer`.
    TransferStarted { peer: u64, term: u64 },
    /// The member receives `MsgTimeoutNow` from the leader `peer`, as the target of a leadership transfer.
    TimeoutNowReceived { peer: u64, term: u64 },

    /// The member has established a connection to `peer`.
    PeerConnected { peer: u64 },
    /// The member has lost its connection to `peer` or can't connect, with the error `why`.
    PeerConnectionFailed { peer: u64, error: PeerError },
    /// A recent health check of `peer` failed with `why`. etcd repeats this line for seconds after the peer is back.
    PeerProbeFailed { peer: u64, error: PeerError },

    /// An operation was slow, and took the given number of microseconds.
    Slow(SlowOp, i64),
    /// The member reports a symptom (`topic`), with the peer involved and a duration in microseconds (`us`). `peer` and
    /// `us` are 0 if the log line doesn't give them.
    SymptomReported {
        symptom: Symptom,
        peer: u64,
        duration_us: i64,
    },
    /// An etcd alarm was disarmed. Holds the symptom that the alarm stands for, such as `Symptom::NoSpace` for `NOSPACE`.
    AlarmDisarmed(Symptom),
    /// The member starts to receive a database snapshot from `peer`.
    SnapshotReceiveStarted { peer: u64 },
    /// The member has received a database snapshot at Raft index `index` from `peer`.
    SnapshotReceived { peer: u64, index: u64 },
    /// The member starts or restarts with the commit index `index`, which is 0 on first boot.
    RaftStarted { index: u64 },
}

impl LogEvent {
    pub(crate) const fn from_symptom(symptom: Symptom, peer: u64, duration_us: i64) -> LogEvent {
        LogEvent::SymptomReported {
            symptom,
            peer,
            duration_us,
        }
    }

    pub(crate) fn is_recognized(self) -> bool {
        !matches!(
            self,
            Self::Routine | Self::Unrecognized | Self::OtherProgram
        )
    }

    /// Returns the nonzero member IDs that the event mentions.
    pub(crate) fn member_ids_mut(&mut self) -> impl Iterator<Item = &mut u64> {
        let ids = match self {
            LogEvent::LeaderChanged {
                leader,
                previous_leader,
                ..
            } => [Some(leader), Some(previous_leader)],
            LogEvent::NamePublished { id, .. }
            | LogEvent::PeerUrls { id, .. }
            | LogEvent::VoteRequestSent(Ballot { peer: id, .. })
            | LogEvent::VoteRequestHandled(Ballot { peer: id, .. }, _)
            | LogEvent::VoteResponseReceived(Ballot { peer: id, .. }, _)
            | LogEvent::HigherTermSeen { peer: id, .. }
            | LogEvent::TransferStarted { peer: id, .. }
            | LogEvent::TimeoutNowReceived { peer: id, .. }
            | LogEvent::SnapshotReceived { peer: id, .. }
            | LogEvent::SnapshotReceiveStarted { peer: id }
            | LogEvent::PeerConnected { peer: id }
            | LogEvent::PeerConnectionFailed { peer: id, .. }
            | LogEvent::PeerProbeFailed { peer: id, .. }
            | LogEvent::SymptomReported { peer: id, .. } => [Some(id), None],
            _ => [None, None],
        };
        ids.into_iter().flatten().filter(|id| **id != 0)
    }
}

/// The interned strings and etcd settings collected from all logs.
#[derive(Clone, Debug, Default)]
pub(crate) struct TextsAndConfig {
    pub texts: TextInterner,
    /// The `--initial-cluster` setting of each process that logged its configuration.
    pub initial_clusters: Vec<InitialCluster>,
    /// The `--initial-cluster` setting from etcd 3.3, which logs each setting on a separate line.
    pub legacy_initial_cluster: InitialCluster,
    /// The longest heartbeat interval configured for any process, or 0 if none is logged.
    pub heartbeat_us: i64,
    /// The longest election timeout configured for any process, or 0 if none is logged.
    pub election_timeout_us: i64,
    /// The shortest and the longest Raft log that any member reported, each as `(time, number of entries)`.
    pub raft_log_length_range: Option<[(Timestamp, u64); 2]>,
}

impl TextsAndConfig {
    /// Records that a member's Raft log had `entries` entries at time `at`.
    pub(crate) fn record_raft_log_length(&mut self, at: Timestamp, entries: u64) {
        let [shortest, longest] = self.raft_log_length_range.get_or_insert([(at, entries); 2]);
        if entries < shortest.1 {
            *shortest = (at, entries);
        }
        if entries > longest.1 {
            *longest = (at, entries);
        }
    }
}

/// etcd's bootstrap settings: `--initial-cluster` and `--initial-cluster-token`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct InitialCluster {
    /// The member names and peer URLs, as in `infra1=http://10.0.0.1:2380,…`.
    pub members: String,
    /// The cluster token, from which etcd derives member IDs.
    pub token: String,
}

/// A parsed log line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Record {
    /// The timestamp. It is on the member's own clock until `align_clocks` corrects it.
    pub at: Timestamp,
    /// The 1-based line number in the file.
    pub line_number: u32,
    /// The index of the file in `Reader::files`.
    pub file: u16,
    /// A hash of the line's text, used to detect duplicates.
    pub text_hash: u32,
    /// The ID of the member that wrote the line, or 0 if the line doesn't say.
    pub author_id: u64,
    pub level: Level,
    pub event: LogEvent,
    /// The tag by which the line is grouped, if it is a warning, an error or fatal.
    pub warning: Option<WarningTag>,
    /// The kind of data directory that the line names, if any.
    pub data_dir: Option<DataDir>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum DataDir {
    Real,
    /// The copy on which k3s and RKE2 run a temporary etcd.
    Temporary,
}

/// The properties of a warning that are needed to group and rank it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct WarningTag {
    /// A hash that is equal for similar messages.
    pub message_hash: u32,
    /// The number of messages before this one on the same line.
    pub position: u8,
    /// Whether the line has a timestamp of its own. Otherwise its record has the time of a neighbouring line.
    pub has_time: bool,
    pub mentions_etcd: bool,
}
