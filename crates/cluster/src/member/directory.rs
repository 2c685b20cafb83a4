//! A data directory: the identity of a member, and its log. It can be copied, restored, and started elsewhere.

use super::server::restore_state;
use super::{Member, Server, WalRecord};
use crate::command::Command;
use crate::identity::DataDirOwner;
use crate::launch::{Launch, default_data_dir};
use crate::options::WorldOptions;
use quorum_kv::Store;
use quorum_raft::{ConfState, Entry, Index, NodeId, Payload, PersistentState};
use quorum_sim::{SimTime, Wal};
use std::sync::Arc;

/// The contents of a data directory.
#[derive(Clone, Debug)]
pub struct Directory {
    /// The member that it belongs to.
    pub owner: DataDirOwner,
    /// The state that an empty log stands for: how the cluster began, or a restored snapshot.
    pub(crate) base_state: PersistentState,
    pub(crate) wal: Wal<WalRecord>,
    pub(crate) db_size: u64,
    /// The last index that was known to be committed.
    pub(crate) commit_index: Index,
}

impl Directory {
    /// A directory whose log is empty.
    pub(crate) fn new(owner: DataDirOwner, base_state: PersistentState) -> Directory {
        Directory {
            owner,
            base_state,
            wal: Wal::default(),
            db_size: 0,
            commit_index: Index(0),
        }
    }

    /// The store in its database, to which everything that is known to be committed is applied.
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
                // A request that failed when it was first applied fails again.
                let _ = store.apply_as(&command.caller, request);
            }
        }
        store
    }

    /// The Raft state that the log adds up to, as far as it can be read.
    pub fn persistent_state(&self) -> PersistentState {
        let mut state = self.base_state.clone();
        // Records after a damaged one do not count.
        let _ = self.wal.read(|record| record.apply_to(&mut state));
        state
    }
}

/// The configuration on a disk where the entries up to an index are committed: that of its snapshot, with the changes after
/// it.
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
    /// The identity that its data directory gives it.
    pub fn data_dir_owner(&self) -> DataDirOwner {
        self.data_dir_owner
    }

    /// The number of the machine that it runs on: that of the member whose usual addresses it has.
    pub fn machine(&self) -> NodeId {
        self.machine
    }

    /// The name of its data directory.
    pub fn data_dir(&self) -> String {
        match &self.launch_config {
            Some(launch) => launch.data_dir.clone(),
            None => default_data_dir(&self.name),
        }
    }

    /// The flags with which it was started; `None` if it was started without any.
    pub fn launch_config(&self) -> Option<&Launch> {
        self.launch_config.as_deref()
    }

    /// Returns whether a process has written to its data directory.
    pub fn has_data(&self) -> bool {
        !self.disk_wiped && self.starts > 0
    }

    /// Returns the last entry that its process has applied or, while it is down, had applied when it ended.
    pub fn applied_index(&self) -> Index {
        match &self.server {
            Some(server) => server.node().applied_index(),
            None => self.last_applied_index.min(self.commit_index()),
        }
    }

    /// The last entry that is known to be committed: to its process or, while it is down, by what its disk says.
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

    /// A copy of its data directory as it is now.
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
        }
    }

    /// Replaces the data directory by another one.
    pub(crate) fn replace_data_directory(&mut self, now: SimTime, directory: Directory) {
        self.data_dir_owner = directory.owner;
        self.base_state = directory.base_state;
        self.disk.restore_wal(now, directory.wal);
        self.db_size = directory.db_size;
        self.last_commit_index = directory.commit_index;
        self.persistent_state = self.read_disk().unwrap_or_else(|_| self.base_state.clone());
        self.disk_wiped = false;
        self.removed = false;
        self.failure = None;
    }

    /// Sets the machine and the flags with which it is started from now on.
    pub(crate) fn set_launch_config(&mut self, machine: NodeId, launch: Launch) {
        self.machine = machine;
        self.name = launch.name.as_str().into();
        if let Some(url) = launch.listen_client_urls.first() {
            self.client_url = url.as_str().into();
        }
        self.launch_config = Some(Arc::new(launch));
    }
}
