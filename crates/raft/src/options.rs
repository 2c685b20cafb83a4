//! The options of a node, and the check that they fit together.

use super::rules::{Rule, Rules};
use quorum_base::{Localize, Phrase, impl_localized_display, phrase};
use thiserror::Error;

/// How a node behaves. All members of a cluster should have the same options.
///
/// Times are in ticks. The driver decides how long a tick is. Quorum uses one millisecond of the
/// member's own clock, and the defaults are etcd's: an election timeout of 1000 ms and a heartbeat
/// every 100 ms.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Options {
    /// A follower campaigns when it has heard from no leader for at least this many ticks. For the
    /// same time a voter ignores candidates after it heard from a leader. A leader without a quorum
    /// steps down (CheckQuorum), or gives up a transfer, after as many ticks.
    pub election_timeout: u64,
    /// Each wait for an election is drawn at random from `election_timeout` (included) up to
    /// this (excluded), so that members seldom campaign at once (paper §5.2).
    pub election_timeout_max: u64,
    /// Ticks between two heartbeats of a leader.
    pub heartbeat_interval: u64,
    /// Whether a member asks if it could win before it really campaigns, so that one that comes
    /// back from a partition does not depose a healthy leader (dissertation §9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down when it has not heard from a quorum for an election timeout, and
    /// voters ignore candidates while they hear from a leader (dissertation §6.2 and §4.2.3).
    pub check_quorum: bool,
    /// How a leader makes sure that it still leads before it answers a read.
    pub read_mode: ReadMode,
    /// How much faster one member's clock may run than another's, in thousandths. A lease is
    /// shorter than the election timeout by this much (dissertation §6.4.1). Only for
    /// [`ReadMode::LeaseBased`].
    pub clock_drift_permille: u64,
    /// The most payload bytes of entries in one message. A larger single entry is still sent.
    pub max_bytes_per_message: u64,
    /// The most messages with entries that may be on their way to one follower.
    pub max_inflight_messages: usize,
    /// The most payload bytes that may be on their way to one follower. One message always may.
    pub max_inflight_bytes: u64,
    /// A leader refuses commands while this many payload bytes of its term wait to be committed. A
    /// single command is never refused for its own size.
    pub max_uncommitted_bytes: u64,
    /// Whether a follower forwards commands to the leader.
    pub forward_proposals: bool,
    /// A snapshot is due when this many entries were applied since the last one
    /// ([`Node::snapshot_due`](super::Node::snapshot_due)). The application takes it.
    pub compaction_distance: u64,
    /// The number of entries before a snapshot that stay in the log, for followers that are a
    /// little behind.
    pub compaction_tail: u64,
    /// Whether a member goes on while a write is on its way to its disk (`AsyncStorageWrites` of
    /// etcd's library). If not, as in etcd's server, it only listens until the write is durable: it
    /// sends nothing, not even heartbeats, applies nothing, and none of its timers fires.
    /// Everything that arrives meanwhile is then written together and answered once. So a slow disk
    /// makes larger writes, not a longer queue of them, and a very slow one costs a leader its
    /// followers.
    pub async_storage_writes: bool,
    /// The rules of Raft that are in force: all of them, except in an experiment.
    pub rules: Rules,
}

/// How a leader makes sure that it still leads before it answers a read (dissertation §6.4).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum ReadMode {
    /// The leader asks a quorum, by a round of heartbeats (ReadIndex).
    #[default]
    Safe,
    /// The leader relies on the promise of a quorum to elect nobody else for an election timeout.
    /// This is faster, but only as safe as the clocks.
    LeaseBased,
}

impl Default for Options {
    fn default() -> Options {
        Options {
            election_timeout: 1000,
            election_timeout_max: 2000,
            heartbeat_interval: 100,
            pre_vote: true,
            check_quorum: true,
            read_mode: ReadMode::Safe,
            clock_drift_permille: 100,
            max_bytes_per_message: 512 * 1024,
            max_inflight_messages: 512,
            max_inflight_bytes: u64::MAX,
            max_uncommitted_bytes: 64 * 1024 * 1024,
            forward_proposals: true,
            compaction_distance: 10_000,
            compaction_tail: 5000,
            async_storage_writes: false,
            rules: Rules::all(),
        }
    }
}

impl Options {
    /// Checks that the options fit together.
    ///
    /// # Errors
    /// The first contradiction, as a sentence that names what to change.
    pub fn validate(&self) -> Result<(), OptionsError> {
        if self.heartbeat_interval == 0 {
            return Err(OptionsError::NoHeartbeat);
        }
        if self.election_timeout <= self.heartbeat_interval {
            return Err(OptionsError::HeartbeatTooSlow {
                heartbeat_interval: self.heartbeat_interval,
                election_timeout: self.election_timeout,
            });
        }
        if self.election_timeout_max <= self.election_timeout {
            return Err(OptionsError::EmptyRange {
                election_timeout: self.election_timeout,
                election_timeout_max: self.election_timeout_max,
            });
        }
        if self.max_inflight_messages == 0 {
            return Err(OptionsError::NothingInFlight);
        }
        if self.read_mode == ReadMode::LeaseBased {
            if !self.check_quorum {
                return Err(OptionsError::LeaseWithoutCheckQuorum);
            }
            let drift = self.clock_drift_permille;
            if drift >= 1000 {
                return Err(OptionsError::DriftTooLarge { drift });
            }
        }
        Ok(())
    }

    /// The length of a lease in ticks: the election timeout, shortened by the drift of the clocks.
    /// For this long after a quorum was known to follow, a leader may answer reads without asking.
    pub fn lease_ticks(&self) -> u64 {
        let drift = self
            .election_timeout
            .saturating_mul(self.clock_drift_permille);
        self.election_timeout.saturating_sub(drift.div_ceil(1000))
    }

    /// Returns whether a node runs a pre-vote first: the option is set, and the rule is in force.
    pub(super) fn is_pre_vote_enabled(&self) -> bool {
        self.pre_vote && self.rules.is_on(Rule::PreVote)
    }
}

/// Why a node cannot start.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub enum OptionsError {
    /// `heartbeat_interval` is 0.
    NoHeartbeat,
    /// Followers would campaign between two heartbeats of a healthy leader.
    HeartbeatTooSlow {
        /// The configured heartbeat interval, in ticks.
        heartbeat_interval: u64,
        /// The configured election timeout, in ticks.
        election_timeout: u64,
    },
    /// The range from which election timeouts are drawn is empty.
    EmptyRange {
        /// The lower end, included.
        election_timeout: u64,
        /// The upper end, excluded.
        election_timeout_max: u64,
    },
    /// `max_inflight_messages` is 0.
    NothingInFlight,
    /// Leases need CheckQuorum, which makes voters ignore other candidates.
    LeaseWithoutCheckQuorum,
    /// With this much drift a lease would have no length.
    DriftTooLarge {
        /// The configured drift, in thousandths.
        drift: u64,
    },
    /// `NodeId(0)` stands for "no node".
    NoId,
    /// The disk holds no valid Raft state.
    Stored(&'static str),
}

impl Localize for OptionsError {
    fn phrase(&self) -> Phrase {
        match self {
            OptionsError::NoHeartbeat => phrase!(
                "error.no-heartbeat",
                "the heartbeat interval must be at least 1 ms, because a leader needs heartbeats to stay leader"
            ),
            OptionsError::HeartbeatTooSlow {
                heartbeat_interval,
                election_timeout,
            } => phrase!(
                "error.heartbeat-slow",
                "the heartbeat interval ({heartbeat} ms) must be shorter than the election timeout ({election} ms), or followers will time out between heartbeats",
                heartbeat = heartbeat_interval,
                election = election_timeout
            ),
            OptionsError::EmptyRange {
                election_timeout,
                election_timeout_max,
            } => phrase!(
                "error.empty-range",
                "the election timeout range, {least} to {most} ms, is empty; make the maximum greater than the minimum",
                least = election_timeout,
                most = election_timeout_max
            ),
            OptionsError::NothingInFlight => phrase!(
                "error.nothing-in-flight",
                "the limit on in-flight messages per follower must be at least 1, or nothing can be replicated"
            ),
            OptionsError::LeaseWithoutCheckQuorum => phrase!(
                "error.lease-check-quorum",
                "lease-based reads require check_quorum; otherwise, another leader could be elected before the lease expires"
            ),
            OptionsError::DriftTooLarge { drift } => phrase!(
                "error.drift",
                "the maximum clock drift ({n} parts per thousand) must be below 1000, or the leader's lease would expire immediately",
                n = drift
            ),
            OptionsError::NoId => phrase!(
                "error.no-node-id",
                "a node ID must not be 0, which etcd reserves to mean “none”"
            ),
            // This text is part of the trace hash when a member fails to start.
            OptionsError::Stored(why) => phrase!(
                "error.stored",
                "the data on disk is not a valid Raft state: {why}",
                why = Phrase::from_english(why)
            ),
        }
    }
}

impl_localized_display!(OptionsError);
