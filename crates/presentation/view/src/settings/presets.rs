//! Kinds of clusters to start from.

use super::Field;
use crate::enum_table::enum_table;
use quorum_cluster::WorldOptions;
use quorum_raft::Options;
use quorum_sim::{DiskOptions, LinkOptions};
use quorum_words::{Key, key};

enum_table! {
    /// The options of a kind of cluster. The times of `raft` follow etcd's tuning guide: a heartbeat of about a round trip,
    /// an election timeout of ten.
    #[derive(Default)]
    enum Preset, pub name: Key {
        /// Messages slow enough to watch, and etcd's own timers.
        #[default]
        Lab: key!("preset.lab");
        /// The same with the timers of the Raft paper, which are shorter.
        Paper: key!("preset.paper");
        /// One data centre.
        DataCentre: key!("preset.data-centre");
        /// Three continents.
        Continents: key!("preset.continents");
    }
}

impl Preset {
    /// The preset with these options. The members and the rules may differ.
    pub fn from_options(options: &WorldOptions) -> Option<Preset> {
        Preset::ALL.into_iter().find(|preset| {
            let defaults = preset.options();
            let mut fields = Field::ALL.iter();
            fields.all(|field| field.value(options) == field.value(&defaults))
        })
    }

    /// The options, with this number of members.
    pub fn with_members(self, members: usize) -> WorldOptions {
        WorldOptions {
            members,
            ..self.options()
        }
    }

    pub fn options(self) -> WorldOptions {
        let link = |latency_us, jitter_us| LinkOptions {
            latency_us,
            jitter_us,
            ..LinkOptions::default()
        };
        let etcd = |heartbeat_interval, election_timeout, client_timeout_us| WorldOptions {
            raft: Options {
                heartbeat_interval,
                election_timeout,
                election_timeout_max: 2 * election_timeout,
                ..Options::default()
            },
            client_timeout_us,
            request_timeout_us: client_timeout_us + 2_000_000,
            ..WorldOptions::default()
        };
        match self {
            Preset::Lab => etcd(100, 1_000, 5_000_000),
            Preset::Paper => WorldOptions::default(),
            Preset::DataCentre => WorldOptions {
                network: link(200, 300),
                client_network: link(200, 300),
                disk: DiskOptions {
                    write_us: 100,
                    sync_us: 900,
                    jitter_us: 1_000,
                },
                ..etcd(100, 1_000, 5_000_000)
            },
            Preset::Continents => WorldOptions {
                network: link(70_000, 40_000),
                client_network: link(5_000, 5_000),
                ..etcd(250, 2_500, 10_000_000)
            },
        }
    }
}
