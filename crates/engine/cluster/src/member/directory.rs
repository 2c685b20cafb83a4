//! Data directories. A data directory holds a member's identity and write-ahead log (WAL). It can be copied, restored,
//! and used to start a member on another machine.

use super::server::restore_state;
use super::{Member, Server, WalRecord};
use crate::command::Command;
use crate::identity::DataDirOwner;
use crate::launch::{Launch, default_data_dir};
use crate::options::WorldOptions;
use quorum_kv::Store;
use quorum_raft::{ConfState, Entry, Index, NodeId, Payload, PersistentState, Term};
use quorum_sim::{SimTime, Wal};
use std::sync::Arc;

/// The contents of a member's data directory (etcd's `--data-dir`): the member's identity and its write-ahead log
/// (WAL).
#[derive(Clone, Debug)]
pub struct Directory {
    /// The IDs of the member and the cluster that the directory belongs to.
    pub owner: DataDirOwner,
    /// The Raft state on top of which the WAL is replayed: the initial cluster configuration, or a restored snapshot.
    pub(crate) base_state: PersistentState,
    pub(crate) wal: Wal<WalRecord>,
    pub(crate) db_size: u64,
    /// The highest log index that the member knew to be committed.
    pub(crate) commit_index: Index,
    /// The index and term of the last entry in the saved key-value store.
    store_position: Option<(Index, Term)>,
}

impl Directory {
    /// Returns whether `snapshot restore` created the directory. All other directories start from an empty log.
    pub fn is_restored(&self) -> bool {
        self.base_state.snapshot.index > Index(0)
    }

    /// Creates a data directory with an empty WAL.
    pub(crate) fn new(owner: DataDirOwner, base_state: PersistentState) -> Directory {
        Directory {
            owner,
            base_state,
            wal: Wal::default(),
            db_size: 0,
            commit_index: Index(0),
            store_position: None,
        }
    }

    /// Rebuilds the directory's key-value store from its latest snapshot and the committed log entries after it.
    pub fn store(&self, options: &WorldOptions) -> Store {
        let state = self.persistent_state();
        let (mut store, _) = restore_state(&state.snapshot, options);
        let commit = state.hard_state.commit.max(self.commit_index);
        let applied = state.snapshot.index;
        let is_new = |entry: &&Entry| applied < entry.index && entry.index <= commit;
        for entry in state.entries.iter().filter(is_new) {
            if let Payload::Command(data) = &entry.payload
                && let Some(command) = Command::decode(data)
                && let Some(request) = command.request()
            {
                // Ignore errors: a request that failed when it was first applied fails again here.
                let _ = store.apply_as(&command.caller, request);
            }
        }
        store
    }

    /// Returns the Raft state that results from replaying the WAL up to the first corrupt record, if any.
    pub fn persistent_state(&self) -> PersistentState {
        let mut state = self.base_state.clone();
        // Replay stops at a corrupt record and keeps the state so far.
        let _ = self.wal.read(|record| record.apply_to(&mut state));
        state
    }
}

/// Returns the cluster configuration as of log index `commit`: the snapshot's configuration, plus the configuration
/// changes in the log up to that index.
pub(crate) fn conf_state_at(state: &PersistentState, commit: Index) -> ConfState {
    let mut conf = state.snapshot.conf.clone();
    let is_new = |entry: &&Entry| state.snapshot.index < entry.index && entry.index <= commit;
    for entry in state.entries.iter().filter(is_new) {
        if let Payload::ConfChange(change) = &entry.payload {
            conf = conf.with_change(change).unwrap_or(conf);
        }
    }
    conf
}

impl Member {
    /// Returns the member and cluster IDs that are recorded in the member's data directory.
    pub fn data_dir_owner(&self) -> DataDirOwner {
        self.data_dir_owner
    }

    /// Returns the number of the simulated machine that the member runs on.
    ///
    /// The machine determines the member's default name and URLs. For example, the default name on machine 2 is
    /// `infra2`. The number can differ from the member's ID, as when the member starts from a data directory that was
    /// copied from another machine.
    pub fn machine(&self) -> NodeId {
        self.machine
    }

    /// Returns the name of the member's data directory (`--data-dir`).
    pub fn data_dir(&self) -> String {
        match &self.launch_config {
            Some(launch) => launch.data_dir.clone(),
            None => default_data_dir(&self.name),
        }
    }

    /// Returns the `etcd` command-line flags that the member was started with, or `None` if it runs with the
    /// simulation's defaults.
    pub fn launch_config(&self) -> Option<&Launch> {
        self.launch_config.as_deref()
    }

    /// Returns whether the member's data directory is initialized: the member has been started, and its disk hasn't
    /// been wiped since.
    pub fn has_data(&self) -> bool {
        !self.disk_wiped && self.starts > 0
    }

    /// Returns the index of the last log entry that the member has applied. If the member is down, returns the applied
    /// index at the time its process exited.
    pub fn applied_index(&self) -> Index {
        match &self.server {
            Some(server) => server.node().applied_index(),
            None => self.last_applied_index.min(self.commit_index()),
        }
    }

    /// Returns the member's commit index. If the member is down, returns the last known commit index, capped at the end
    /// of its persisted log.
    pub fn commit_index(&self) -> Index {
        match &self.server {
            Some(server) => server.node().commit_index(),
            None => {
                let state = &self.persistent_state;
                let last = state.entries.last().map(|entry| entry.index);
                let known = state.hard_state.commit.max(self.last_commit_index);
                known.min(last.unwrap_or(state.snapshot.index))
            }
        }
    }

    /// Returns a copy of the member's data directory. Writes that aren't durable yet are left out.
    pub fn clone_data_directory(&self) -> Directory {
        let server = self.server.as_ref();
        Directory {
            owner: self.data_dir_owner,
            base_state: self.base_state.clone(),
            wal: self.disk.durable().clone(),
            db_size: server.map_or(self.db_size, Server::db_size),
            commit_index: server.map_or(self.last_commit_index, |server| {
                server.node().commit_index()
            }),
            store_position: self.store_position(),
        }
    }

    /// Returns whether the member's data comes from `snapshot restore`, directly or by joining a restored cluster.
    pub fn has_restored_data(&self) -> bool {
        let base = &self.base_state.snapshot;
        base.index > Index(0) || base.conf.voters.is_empty()
    }

    /// Returns the data directory of a new member of this member's cluster, given its Raft and etcd IDs.
    pub(crate) fn data_directory_for_joiner(&self, node: NodeId, member: u64) -> Directory {
        let owner = DataDirOwner {
            node,
            member,
            ..self.data_dir_owner
        };
        // The new member starts from the same state as the initial members, and catches up from the log. If the cluster
        // started from a snapshot, the new member starts empty and is sent a snapshot.
        let start = match self.base_state.snapshot.index {
            Index(0) => self.base_state.clone(),
            _ => PersistentState::new(ConfState::default()),
        };
        Directory::new(owner, start)
    }

    /// Returns the index and term of the last entry that the member's key-value store contains.
    pub(super) fn store_position(&self) -> Option<(Index, Term)> {
        let Some(node) = self.server.as_ref().map(Server::node) else {
            return self.saved_store_position;
        };
        Some((node.applied_index(), node.term_at(node.applied_index())?))
    }

    /// Replaces the member's data directory. Also forgets that the member was removed from the cluster or that its
    /// process failed, so that it can start again.
    pub(crate) fn replace_data_directory(&mut self, now: SimTime, directory: Directory) {
        self.data_dir_owner = directory.owner;
        self.base_state = directory.base_state;
        self.disk.restore_wal(now, directory.wal);
        self.db_size = directory.db_size;
        self.last_commit_index = directory.commit_index;
        self.saved_store_position = directory.store_position;
        self.persistent_state = self.read_disk().unwrap_or_else(|_| self.base_state.clone());
        self.disk_wiped = false;
        self.removed = false;
        self.failure = None;
    }

    /// Gives a member that has only just started the name in `launch`. `initial_names` are those of all initial members.
    pub(crate) fn rename(&mut self, launch: Launch, initial_names: &[String]) {
        self.set_launch_config(self.machine, launch);
        if let Some(server) = &mut self.server {
            server.rename(self.name.clone(), initial_names);
        }
    }

    /// Sets the machine and the command-line flags for future starts of the member.
    pub(crate) fn set_launch_config(&mut self, machine: NodeId, launch: Launch) {
        self.machine = machine;
        self.name = launch.name.as_str().into();
        if let Some(url) = launch.listen_client_urls.first() {
            self.client_url = url.as_str().into();
        }
        self.launch_config = Some(Arc::new(launch));
    }
}
