//! The set-up of a run: the choices that are recorded as actions before its first step.

use quorum_cluster::{EtcdVersion, World};

/// The result of a run's [set-up actions](quorum_cluster::Action::is_setup). All branches share it.
///
/// Custom member names are set-up too, but aren't part of this type. See [`quorum_cluster::Action::NameMembers`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Setup {
    /// The etcd version that the cluster imitates.
    pub etcd_version: EtcdVersion,
    /// Whether the run uses the preset *Basic Raft (Figure 2)*. See [`quorum_cluster::Action::UsePaperPreset`].
    pub uses_paper_preset: bool,
}

impl Setup {
    /// Returns the set-up that selects only an etcd version.
    pub fn new(etcd_version: EtcdVersion) -> Setup {
        Setup {
            etcd_version,
            uses_paper_preset: false,
        }
    }

    /// Returns this set-up with or without the preset *Basic Raft (Figure 2)*.
    #[must_use]
    pub fn with_paper_preset(self, uses_paper_preset: bool) -> Setup {
        Setup {
            uses_paper_preset,
            ..self
        }
    }

    pub(super) fn of(world: &World) -> Setup {
        Setup::new(world.etcd_version()).with_paper_preset(world.uses_paper_preset())
    }
}
