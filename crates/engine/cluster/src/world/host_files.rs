//! The files on the simulated machines, other than data directories: static Pod manifests and snapshot backups.

use super::World;
use crate::action_error::ActionError;
use crate::kubelet::Kubelet;
use crate::require::require;
use bytes::Bytes;
use quorum_raft::NodeId;
use quorum_sim::SmallMap;
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(super) struct HostFiles {
    /// The kubelet of each machine on which it has been changed since kubeadm set it up.
    kubelets: SmallMap<NodeId, Arc<Kubelet>>,
    /// The files of [`Action::SaveSnapshot`](crate::Action::SaveSnapshot), by path.
    snapshots: SmallMap<String, Bytes>,
}

impl World {
    /// Returns the state from the latest [`Action::SetKubelet`](crate::Action::SetKubelet) for `machine`, if any.
    pub fn kubelet(&self, machine: NodeId) -> Option<&Kubelet> {
        Some(self.host_files.kubelets.get(&machine)?)
    }

    /// Returns the path and contents of each file that [`Action::SaveSnapshot`](crate::Action::SaveSnapshot) wrote.
    pub fn saved_snapshots(&self) -> impl Iterator<Item = (&str, &Bytes)> {
        let snapshots = self.host_files.snapshots.iter();
        snapshots.map(|(path, content)| (path.as_str(), content))
    }

    pub(super) fn check_set_kubelet(&self, machine: NodeId) -> Result<(), ActionError> {
        let exists = self.member_on_machine(machine).is_some();
        require(
            exists,
            ActionError::NoSuchMember(machine, self.members.len()),
        )
    }

    pub(super) fn set_kubelet(&mut self, machine: NodeId, kubelet: Kubelet) {
        self.host_files.kubelets.insert(machine, Arc::new(kubelet));
    }

    /// Starts a member as its static Pod specifies. Returns `false`, and does nothing, if the simulation has no
    /// [`Kubelet`] for the member's machine, or if another member is running there.
    pub(super) fn start_static_pod(&mut self, id: NodeId) -> bool {
        let machine = self.members[id].machine();
        let kubelet = self.kubelet(machine).cloned();
        let Some(kubelet) = kubelet.filter(|_| self.check_launch(machine).is_ok()) else {
            return false;
        };
        let problem = match kubelet.launch {
            _ if kubelet.is_stopped => "the kubelet is stopped".to_owned(),
            Some(launch) => {
                self.launch_member(machine, launch);
                return true;
            }
            None => kubelet.problem,
        };
        self.with_member(id, |member, out| member.fail_startup(problem, out));
        true
    }

    pub(super) fn save_snapshot(&mut self, member: NodeId, path: String) {
        if let Some(server) = self.members[member].server() {
            let content = server.store().save();
            self.host_files.snapshots.insert(path, content);
        }
    }
}
