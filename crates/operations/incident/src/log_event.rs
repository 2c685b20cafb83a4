//! What a line means for the cluster. The code that uses it needs to know neither the versions of etcd nor the wording.

use super::log_format::Level;
use super::stamp::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::HashMap;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum LoggedRole {
    Follower,
    /// It asks whether it would win an election.
    PreCandidate,
    Candidate,
    Leader,
}

/// How far the start of a process has come. Each phase comes once in the life of a process, in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum StartupPhase {
    /// The program was started.
    Program,
    /// It has read its settings.
    Server,
    /// It knows which member it is.
    MemberLoaded,
    /// It has started Raft.
    Raft,
    /// It applies the entries of its log.
    Entries,
}

/// The answer to a request for a vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VoteReply {
    Granted,
    Refused,
    /// There is no answer: the voter has heard from a leader a short time ago.
    Ignored,
}

/// Why a member cannot reach another one, as far as its error shows it. The most specific reasons come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum PeerError {
    /// The other side closed the connection in order (`EOF`): its process was stopped.
    Left,
    /// The connection broke (`unexpected EOF`, `reset by peer`): its process ended.
    Ended,
    /// The machine answers, but no process listens on the port.
    Refused,
    /// Nobody answers: a timeout, or no route.
    Silent,
    /// The name of the host cannot be resolved.
    NoSuchHost,
    /// TLS refused a certificate.
    Certificate,
    /// The member itself is stopping.
    Stopping,
    Other,
}

impl PeerError {
    /// Recognizes the error messages of etcd and Go.
    pub fn classify(error: &str) -> PeerError {
        const PATTERNS: [(PeerError, &[&str]); 10] = [
            // One side speaks no TLS, or another version of it. That is no matter of certificates.
            (
                PeerError::Other,
                &[
                    "does not look like a TLS",
                    "oversized record",
                    "unsupported version",
                ],
            ),
            (PeerError::Certificate, &["x509", "tls:", "certificate"]),
            (
                PeerError::Stopping,
                &["context canceled", "use of closed", "server is stopping"],
            ),
            (
                PeerError::Stopping,
                &["failed to find local node", "failed to find member"],
            ),
            (PeerError::Refused, &["connection refused"]),
            (
                PeerError::Silent,
                &["timeout", "Timeout", "timed out", "deadline"],
            ),
            (PeerError::Silent, &["no route", "unreachable"]),
            (
                PeerError::NoSuchHost,
                &["no such host", "server misbehaving"],
            ),
            (PeerError::Left, &["(EOF)"]),
            (PeerError::Ended, &["EOF", "reset by peer", "broken pipe"]),
        ];
        if error == "EOF" {
            return PeerError::Left;
        }
        let is_in = |(_, patterns): &&(PeerError, &[&str])| {
            patterns.iter().any(|part| error.contains(part))
        };
        let found = PATTERNS.iter().find(is_in);
        found.map_or(PeerError::Other, |(kind, _)| *kind)
    }
}

/// The index of a text in [`TextInterner`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct TextId(u32);

/// Texts from the logs that are needed later. Each is stored once.
#[derive(Clone, Debug, Default)]
pub struct TextInterner {
    pub strings: Vec<Box<str>>,
    ids: HashMap<Box<str>, TextId>,
}

impl TextInterner {
    /// Longer texts are cut off, in bytes.
    const MAX_TEXT_BYTES: usize = 4_000;
    /// The most texts that are stored. Logs repeat themselves, so real ones need fewer. All further texts share one id,
    /// that of the last one.
    const MAX_TEXTS: usize = 20_000;

    pub fn intern(&mut self, text: &str) -> TextId {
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

    pub fn get(&self, id: TextId) -> &str {
        &self.strings[id.0 as usize]
    }
}

/// A question whether a member gets a vote, as one of the two logs it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Ballot {
    /// The other member: the voter in the lines of the candidate, and the candidate in those of the voter.
    pub peer: u64,
    pub term: u64,
    /// Whether the candidate only asks if it would get the vote (pre-vote).
    pub pre: bool,
}

/// What a member can be a witness of, for a moment or for a while.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Symptom {
    /// It cannot reach another member.
    PeerUnreachable,
    /// It has no leader.
    Leaderless,
    /// Another member asks for its vote, while it hears the leader itself.
    Ignored,
    /// Its requests do not finish in time.
    Stalled,
    /// Its disk, its timers or its writes are slow.
    Slow,
    /// Its reads are slow, which is no sign of a slow disk.
    SlowReads,
    Defragmented,
    /// The store has reached its quota.
    Full,
    /// The data of members differ.
    Corrupt,
    /// Another member belongs to another cluster.
    Foreign,
    /// It refuses connections from this machine because of TLS, for this reason.
    Refused {
        host: TextId,
        why: TextId,
    },
    /// Its clock is ahead of that of another member.
    Ahead,
    MemberAdded,
    Removed,
    /// A warning or an error that is not understood. Lines of the same kind have the same number.
    Unknown(u32),
}

/// What took long.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SlowOp {
    /// The time between two heartbeats of a leader.
    Heartbeat,
    /// A tick of Raft's timer: the process did not get to run.
    Tick,
    /// A write to the disk.
    Sync,
    Write,
    Read,
}

/// What a line means. Members are given by the ids that etcd uses; 0 means nobody. Durations are in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LogEvent {
    /// Nothing but that the process runs.
    Runs,
    /// A process starts, and has reached this phase.
    Begins(StartupPhase),
    /// A process starts, and its member is configured to have this name.
    Configured(TextId),
    /// It is ready to serve clients.
    Ready,
    /// It runs, but its first write does not finish, so it does not serve yet.
    Unannounced,
    /// It received this signal to stop.
    ToldToStop(TextId),
    /// It closes its ports, with warnings.
    Closes,
    /// It has stopped in order.
    Stopped,
    /// The error that ends the process.
    Fails(TextId),
    /// The machine of the process was rebooted after this line. The text is what the journal writes then.
    Rebooted(TextId),
    /// The service manager says with these words that the process has ended.
    Exits(TextId),

    /// A member has this name.
    Named { id: u64, name: TextId },
    /// A member has these URLs. `joins`: it may have been added just now.
    Lives { id: u64, urls: TextId, joins: bool },
    /// The members that vote, as etcd lists them.
    Voters(TextId),
    /// The member that wrote the line was removed from the cluster.
    IsRemoved,

    /// It has not heard from a leader for an election timeout, and asks for votes.
    Campaigns { term: u64 },
    /// It has this role from now on, in this term.
    Becomes(LoggedRole, u64),
    /// It asks a member for its vote.
    Asks(Ballot),
    /// It answers a candidate.
    Answers(Ballot, VoteReply),
    /// It receives the answer to its own request for a vote, and whether it is granted.
    Hears(Ballot, bool),
    /// It follows another leader from now on, or none. `before`: the leader until now.
    Follows { leader: u64, before: u64, term: u64 },
    /// It receives a message with a higher term than its own.
    IsBehind { peer: u64, term: u64 },
    /// It was leader, and steps down because it has not heard from a majority for too long.
    StepsDown,
    /// It is leader, and transfers the leadership to another member.
    HandsOver { peer: u64, term: u64 },
    /// The leader has told it to take over.
    TakesOver { peer: u64, term: u64 },

    /// It is connected to another member.
    Reaches { peer: u64 },
    /// It has lost the connection to another member, or cannot connect.
    Misses { peer: u64, why: PeerError },
    /// A check of the connection to another member has failed before. Etcd repeats that for some seconds after the
    /// member is back.
    HasMissed { peer: u64, why: PeerError },

    /// Something took this long.
    Slow(SlowOp, i64),
    /// Anything else that it is a witness of. `peer` and `us` are 0 unless the line names a member or a duration.
    Tells { topic: Symptom, peer: u64, us: i64 },
    /// An alarm was disarmed.
    Disarmed(Symptom),
    /// It has received a snapshot from this member.
    GotStore { peer: u64, index: u64 },
    /// It starts with a log that is committed up to this index.
    Restarts { index: u64 },
}

impl LogEvent {
    pub const fn symptom(symptom: Symptom, peer: u64, duration_us: i64) -> LogEvent {
        LogEvent::Tells {
            topic: symptom,
            peer,
            us: duration_us,
        }
    }

    /// Whether it is a warning or an error that is not understood.
    pub fn is_unrecognized(self) -> bool {
        matches!(self, LogEvent::Tells { topic: symptom, .. } if matches!(symptom, Symptom::Unknown(_)))
    }

    /// The ids of the members that it names.
    pub fn member_ids_mut(&mut self) -> impl Iterator<Item = &mut u64> {
        let ids = match self {
            LogEvent::Follows { leader, before, .. } => [Some(leader), Some(before)],
            LogEvent::Named { id, .. }
            | LogEvent::Lives { id, .. }
            | LogEvent::Asks(Ballot { peer: id, .. })
            | LogEvent::Answers(Ballot { peer: id, .. }, _)
            | LogEvent::Hears(Ballot { peer: id, .. }, _)
            | LogEvent::IsBehind { peer: id, .. }
            | LogEvent::HandsOver { peer: id, .. }
            | LogEvent::TakesOver { peer: id, .. }
            | LogEvent::GotStore { peer: id, .. }
            | LogEvent::Reaches { peer: id }
            | LogEvent::Misses { peer: id, .. }
            | LogEvent::HasMissed { peer: id, .. }
            | LogEvent::Tells { peer: id, .. } => [Some(id), None],
            _ => [None, None],
        };
        ids.into_iter().flatten().filter(|id| **id != 0)
    }
}

/// Texts and settings from all logs.
#[derive(Clone, Debug, Default)]
pub struct LogMetadata {
    pub texts: TextInterner,
    /// The members with which each process was told to create the cluster.
    pub initial_clusters: Vec<InitialCluster>,
    /// The same from version 3.3, which has a line for each setting.
    pub legacy_initial_cluster: InitialCluster,
    /// The longest time between two heartbeats that a process is configured to have, in microseconds; 0 if no line
    /// names it.
    pub heartbeat_us: i64,
    /// The same for the election timeout.
    pub election_us: i64,
    /// When the Raft log was shortest and longest, and how many entries it had then.
    pub log_length_range: Option<[(Timestamp, u64); 2]>,
}

impl LogMetadata {
    /// Notes how many entries the log of a member has.
    pub fn record_log_length(&mut self, at: Timestamp, entries: u64) {
        let [shortest, longest] = self.log_length_range.get_or_insert([(at, entries); 2]);
        if entries < shortest.1 {
            *shortest = (at, entries);
        }
        if entries > longest.1 {
            *longest = (at, entries);
        }
    }
}

/// The members with which a cluster was created.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct InitialCluster {
    /// By name, with their URLs: `infra1=http://10.0.0.1:2380,…`.
    pub members: String,
    /// The cluster token, from which etcd computes the ids of members.
    pub token: String,
}

/// A line with a meaning.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Record {
    /// When it was written: by the clock of the member, until `clocks::align_clocks` corrects it.
    pub at: Timestamp,
    /// Its number in its file, from 1.
    pub line_number: u32,
    /// The index of its file in `Reader::files`.
    pub file: u16,
    /// A hash of its text: copies of a line have the same.
    pub text_hash: u32,
    /// The id of the member that wrote it; 0 if the line does not contain it.
    pub author_id: u64,
    pub level: Level,
    pub event: LogEvent,
}
