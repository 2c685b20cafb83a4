//! Presets for the cluster settings form.

use super::Field;
use quorum_base::enum_table;
use quorum_cluster::WorldOptions;
use quorum_raft::Options;
use quorum_sim::{DiskOptions, LinkOptions};
use quorum_words::{Key, key};

enum_table! {
    /// A predefined set of cluster options. The Raft timers follow etcd's tuning guide: a heartbeat interval of about
    /// one round trip, and an election timeout of ten heartbeats.
    #[derive(Default)]
    enum Preset, pub name: Key {
        /// A network that is slow enough to watch messages travel, with etcd's default timers.
        #[default]
        Lab: key!("preset.lab");
        /// The network of `Lab`, with the shorter timers of the Raft paper.
        Paper: key!("preset.paper");
        /// Members in one data centre, with sub-millisecond latency.
        DataCentre: key!("preset.data-centre");
        /// Members on three continents, with high latency and longer timers.
        Continents: key!("preset.continents");
    }
}

impl Preset {
    /// Returns the preset that matches `options`, ignoring the member count and the Raft rules.
    pub fn from_options(options: &WorldOptions) -> Option<Preset> {
        Preset::ALL.into_iter().find(|preset| {
            let defaults = preset.options();
            let mut fields = Field::ALL.iter();
            fields.all(|field| field.value(options) == field.value(&defaults))
        })
    }

    /// Returns the preset's options for a cluster of the given size.
    pub fn options_with_members(self, members: usize) -> WorldOptions {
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
