//! The options of a world.

use super::localized_enums::{localized_enums, phrase};
use quorum_base::{Behaviour, Phrase};
use quorum_raft::NodeId;
use quorum_sim::{DiskOptions, LinkOptions};
use thiserror::Error;

/// The most members that a cluster can start with.
pub const MAX_MEMBERS: usize = 25;

/// The longest duration that an option can have, in microseconds: one hour.
pub const MAX_DURATION_US: u64 = 3_600_000_000;

/// The length of a tick of a member's clock, in microseconds.
pub const TICK_US: u64 = 1_000;

/// Everything that determines a run, besides its seed and its actions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WorldOptions {
    /// How many members the cluster starts with, from 1 to [`MAX_MEMBERS`].
    pub members: usize,
    /// The options of Raft. A tick is a millisecond of the member's clock.
    pub raft: quorum_raft::Options,
    /// Delays and losses on the links between members.
    pub network: LinkOptions,
    /// Delays and losses on the links between clients and members.
    pub client_network: LinkOptions,
    /// The speed of every member's disk.
    pub disk: DiskOptions,
    /// How long a client waits for an answer, in microseconds (etcdctl's `--command-timeout`).
    pub client_timeout_us: u64,
    /// How long a member waits for a request to commit, in microseconds, before it tells the
    /// client that the request timed out. In etcd 5 s plus two election timeouts.
    pub request_timeout_us: u64,
    /// Whether clients retry as etcd's client library does. It is off in runs that were recorded
    /// before they did: there, a request is sent once, and no client learns that a process is gone.
    pub client_retries: bool,
    /// Whether members treat clients exactly as etcd does, where the default world is simpler: a
    /// process announces its name through the log and serves clients only when that is applied,
    /// reads that wait while the leader changes fail, so that the client asks again, and a removed
    /// member ends although nobody else may know of its removal.
    pub as_etcd: bool,
    /// The largest size of a member's database, in bytes (`--quota-backend-bytes`); 0 for no limit.
    pub quota_bytes: u64,
    /// How close the behaviour of members and clients is to etcd. A recorded run keeps the edition
    /// that it was made with, so that it plays as it did. 0 is the behaviour before [`EDITION`] was
    /// 1.
    pub edition: u64,
}

/// The current [`WorldOptions::edition`]. [`Behaviour`] says what changed in each.
pub const EDITION: u64 = 4;

impl Default for WorldOptions {
    /// Five members in a lab network, with the election timeouts of the Raft paper (150 to 300 ms,
    /// §9.3). Everything else keeps etcd's proportions: a heartbeat is a fraction of the election
    /// timeout, a client waits for five of the longest election timeouts, and a member waits longer
    /// than its clients.
    fn default() -> Self {
        WorldOptions {
            members: 5,
            raft: quorum_raft::Options {
                election_timeout: 150,
                election_timeout_max: 300,
                heartbeat_interval: 50,
                ..quorum_raft::Options::default()
            },
            network: LinkOptions {
                latency_us: 9_000,
                jitter_us: 3_000,
                ..LinkOptions::default()
            },
            client_network: LinkOptions {
                latency_us: 4_000,
                jitter_us: 1_000,
                ..LinkOptions::default()
            },
            disk: DiskOptions {
                write_us: 1_000,
                sync_us: 3_000,
                jitter_us: 2_000,
            },
            client_timeout_us: 1_500_000,
            request_timeout_us: 2_100_000,
            client_retries: true,
            as_etcd: false,
            quota_bytes: 0,
            edition: EDITION,
        }
    }
}

localized_enums! {
    /// Why options are refused.
    #[derive(Clone, PartialEq, Eq, Debug, Error)]
    pub enum WorldOptionsError {
        /// Too few or too many members.
        Members(n: usize) => phrase!("error.members",
            "a cluster must have between 1 and {most} members (got {n})", most = MAX_MEMBERS, n);
        /// A time is too long. `what` is the name of the option, in words.
        TooLong { what: &'static str, us: u64 } => phrase!("error.too-long",
            "{what} cannot exceed one hour (got {n} microseconds)", what = Phrase::from_english(what), n = us);
        /// The options ask for an edition that this version of the program does not know.
        Edition(n: u64) => phrase!("error.edition",
            "edition {n} of the simulated etcd rules is not supported; this version of Quorum supports 0 to {most}", most = EDITION, n);
        /// The protocol's options are refused.
        Raft(#[from] error: quorum_raft::OptionsError) => error.phrase();
    }
}

impl WorldOptions {
    /// The default world with another number of members.
    pub fn with_members(members: usize) -> WorldOptions {
        WorldOptions {
            members,
            ..WorldOptions::default()
        }
    }

    /// Three members with the timings of etcd on one machine: what `etcdctl` sessions run against.
    pub fn etcd() -> WorldOptions {
        let quick = LinkOptions {
            latency_us: 200,
            jitter_us: 100,
            ..LinkOptions::default()
        };
        WorldOptions {
            members: 3,
            raft: quorum_raft::Options {
                compaction_distance: 100_000,
                ..quorum_raft::Options::default()
            },
            network: quick,
            client_network: quick,
            disk: DiskOptions {
                write_us: 100,
                sync_us: 400,
                jitter_us: 200,
            },
            client_timeout_us: 5_000_000,
            request_timeout_us: 7_000_000,
            as_etcd: true,
            ..WorldOptions::default()
        }
    }

    /// What members and clients do in this edition.
    pub fn behaviour(&self) -> Behaviour {
        Behaviour::of_edition(self.edition)
    }

    /// Checks every option.
    ///
    /// # Errors
    /// The first invalid option, with the values that are allowed.
    pub fn validate(&self) -> Result<(), WorldOptionsError> {
        if !(1..=MAX_MEMBERS).contains(&self.members) {
            return Err(WorldOptionsError::Members(self.members));
        }
        let too_long = |(_, us): &(_, u64)| *us > MAX_DURATION_US;
        if self.edition > EDITION {
            return Err(WorldOptionsError::Edition(self.edition));
        }
        if let Some((what, us)) = self.durations().into_iter().find(too_long) {
            return Err(WorldOptionsError::TooLong { what, us });
        }
        Ok(self.raft.validate()?)
    }

    /// All options that are times, in microseconds.
    fn durations(&self) -> [(&'static str, u64); 11] {
        let ticks = |ticks: u64| ticks.saturating_mul(TICK_US);
        let (network, clients, raft) = (&self.network, &self.client_network, &self.raft);
        [
            ("the network latency", network.latency_us),
            ("the network jitter", network.jitter_us),
            ("the client link latency", clients.latency_us),
            ("the client link jitter", clients.jitter_us),
            ("the disk write time", self.disk.write_us),
            ("the fsync time", self.disk.sync_us),
            ("the fsync jitter", self.disk.jitter_us),
            ("the client timeout", self.client_timeout_us),
            ("the server request timeout", self.request_timeout_us),
            ("the election timeout", ticks(raft.election_timeout)),
            (
                "the maximum election timeout",
                ticks(raft.election_timeout_max),
            ),
        ]
    }

    /// How long a member waits for a read index before it asks again, in microseconds: half an
    /// election timeout, as in etcd (500 ms of 1 s).
    pub fn read_retry_us(&self) -> u64 {
        self.raft.election_timeout * TICK_US / 2
    }

    /// The ids of the members that the cluster starts with.
    pub fn member_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.members as u64).map(NodeId)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_over_one_hour_are_rejected() {
        let check = |change: fn(&mut WorldOptions)| {
            let mut options = WorldOptions::default();
            change(&mut options);
            options.validate().map_err(|error| error.to_string())
        };
        assert_eq!(check(|o| o.disk.sync_us = MAX_DURATION_US), Ok(()));
        assert_eq!(
            check(|o| o.disk.sync_us = MAX_DURATION_US + 1).unwrap_err(),
            "the fsync time cannot exceed one hour (got 3600000001 microseconds)"
        );
        let huge: [fn(&mut WorldOptions); 10] = [
            |o| o.network.latency_us = u64::MAX,
            |o| o.network.jitter_us = u64::MAX,
            |o| o.client_network.latency_us = u64::MAX,
            |o| o.client_network.jitter_us = u64::MAX,
            |o| o.disk.write_us = u64::MAX,
            |o| o.disk.jitter_us = u64::MAX,
            |o| o.client_timeout_us = u64::MAX,
            |o| o.request_timeout_us = u64::MAX,
            |o| o.raft.election_timeout = u64::MAX,
            |o| o.raft.election_timeout_max = u64::MAX,
        ];
        assert!(huge.into_iter().all(|change| check(change).is_err()));
    }
}
