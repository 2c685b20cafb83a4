//! The files that belong to the simulation run: the static Pod manifests of the console's machine, and the snapshot
//! backups that a script has saved.
//!
//! All other files belong to the console. They are shared by all machines and branches, and aren't rewound.

use super::{Env, FsEntry};
use crate::manifests::initial_state;
use crate::paths::absolute;
use crate::snapshot_file::SnapshotFile;
use quorum_cluster::{Kubelet, ManifestFile};

/// The number of membership records in a one-member cluster's database: the member and the cluster version.
const ONE_MEMBER_RECORDS: u64 = 2;

impl Env {
    /// Returns the kubelet of the console's machine, or `None` if the machine isn't a control plane node.
    pub(crate) fn kubelet(&self) -> Option<&Kubelet> {
        self.kubelet.as_deref()
    }

    pub(crate) fn set_kubelet(&mut self, state: Kubelet) {
        (self.kubelet, self.is_kubelet_recorded) = (Some(state.into()), true);
    }

    /// Returns whether the kubelet's state is stored in the run. Until then, its manifests follow the member's flags.
    pub(crate) fn is_kubelet_recorded(&self) -> bool {
        self.is_kubelet_recorded
    }

    /// Returns the machine's manifests, sorted by path.
    pub(crate) fn manifests(&self) -> Vec<ManifestFile> {
        let manifests = self.files.iter().filter_map(|(path, entry)| match entry {
            FsEntry::Manifest(text) => Some(ManifestFile::new(path.clone(), text.clone())),
            _ => None,
        });
        manifests.collect()
    }

    /// Returns whether a command has changed a manifest, and the kubelet hasn't seen the change yet.
    pub(crate) fn has_changed_manifests(&self) -> bool {
        self.kubelet()
            .is_some_and(|known| known.manifests != self.manifests())
    }

    /// Replaces the manifests by those of the console's machine in the run, unless a change is still pending.
    pub(super) fn load_manifests(&mut self) {
        if self.has_changed_manifests() {
            return;
        }
        let machine = self.host_machine();
        let world = self.world_copy.as_ref().filter(|_| self.is_control_plane());
        let recorded = world.and_then(|world| world.kubelet(machine)).cloned();
        self.is_kubelet_recorded = recorded.is_some();
        let mut state = recorded.or_else(|| initial_state(world?, machine, self.release()));
        self.files
            .retain(|_, entry| !matches!(entry, FsEntry::Manifest(_)));
        for file in state.iter().flat_map(|state| &state.manifests) {
            let entry = FsEntry::Manifest(file.text.clone());
            self.files.insert(absolute(&file.path), entry);
        }
        if let Some(state) = &mut state {
            // A recording may list them in any order.
            state.manifests = self.manifests();
        }
        self.kubelet = state.map(Into::into);
    }

    /// Copies each snapshot backup that a script has saved into the console's files, once.
    pub(super) fn load_saved_snapshots(&mut self) {
        let Some(world) = self.world_copy.clone() else {
            return;
        };
        for (path, content) in world.saved_snapshots() {
            if self.loaded_snapshots.get(path) != Some(content) {
                self.loaded_snapshots
                    .insert(path.to_owned(), content.clone());
                let records = self.membership_record_counts.values().next().copied();
                let records = records.unwrap_or(ONE_MEMBER_RECORDS);
                self.save_snapshot(path, SnapshotFile::new(content.clone(), records, true));
            }
        }
    }

    /// Forgets the previous run, so that the next [`Env::sync_with`] loads the manifests and backups afresh.
    pub(crate) fn forget_run(&mut self) {
        self.kubelet = None;
        self.loaded_snapshots.clear();
    }
}
