//! A data directory: the identity of a member, and its log. It can be copied, restored, and started elsewhere.

use super::server::restore;
use super::{Member, Record, Server};
use crate::command::Command;
use crate::identity::Owner;
use crate::launch::{Launch, usual_data_dir};
use crate::options::WorldOptions;
use quorum_kv::Store;
use quorum_raft::{ConfState, Entry, Index, NodeId, Payload, PersistentState};
use quorum_sim::{SimTime, Wal};
use std::sync::Arc;

/// The contents of a data directory.
#[derive(Clone, Debug)]
pub struct Directory {
    /// The member that it belongs to.
    pub owner: Owner,
    /// The state that an empty log stands for: how the cluster began, or a restored snapshot.
    pub(crate) start: PersistentState,
    pub(crate) log: Wal<Record>,
    pub(crate) db_size: u64,
    /// The last index that was known to be committed.
    pub(crate) commit: Index,
}

impl Directory {
    /// A directory whose log is empty.
    pub(crate) fn new(owner: Owner, start: PersistentState) -> Directory {
        Directory {
            owner,
            start,
            log: Wal::default(),
            db_size: 0,
            commit: Index(0),
        }
    }

    /// The store in its database, to which everything that is known to be committed is applied.
    pub fn store(&self, options: &WorldOptions) -> Store {
        let stored = self.stored();
        let (mut store, _) = restore(&stored.snapshot, options);
        let commit = stored.hard_state.commit.max(self.commit);
        let applied = stored.snapshot.index;
        let is_new = |entry: &&Entry| applied < entry.index && entry.index <= commit;
        for entry in stored.entries.iter().filter(is_new) {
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
    pub fn stored(&self) -> PersistentState {
        let mut stored = self.start.clone();
        // Records after a damaged one do not count.
        let _ = self.log.read(|record| record.write_to(&mut stored));
        stored
    }
}

/// The configuration on a disk where the entries up to an index are committed: that of its snapshot, with the changes after
/// it.
pub(crate) fn conf_at(stored: &PersistentState, commit: Index) -> ConfState {
    let mut conf = stored.snapshot.conf.clone();
    let is_new = |entry: &&Entry| stored.snapshot.index < entry.index && entry.index <= commit;
    for entry in stored.entries.iter().filter(is_new) {
        if let Payload::ConfChange(change) = &entry.payload {
            conf = conf.with_change(change).unwrap_or(conf);
        }
    }
    conf
}

impl Member {
    /// The identity that its data directory gives it.
    pub fn owner(&self) -> Owner {
        self.owner
    }

    /// The number of the machine that it runs on: that of the member whose usual addresses it has.
    pub fn machine(&self) -> NodeId {
        self.machine
    }

    /// The name of its data directory.
    pub fn data_dir(&self) -> String {
        match &self.launch {
            Some(launch) => launch.data_dir.clone(),
            None => usual_data_dir(&self.name),
        }
    }

    /// The flags with which it was started; `None` if it was started without any.
    pub fn launch(&self) -> Option<&Launch> {
        self.launch.as_deref()
    }

    /// Returns whether a process has written to its data directory.
    pub fn has_data(&self) -> bool {
        !self.replaced && self.starts > 0
    }

    /// Returns the last entry that its process has applied or, while it is down, had applied when it ended.
    pub fn applied_index(&self) -> Index {
        match &self.server {
            Some(server) => server.node().applied_index(),
            None => self.applied.min(self.commit_index()),
        }
    }

    /// The last entry that is known to be committed: to its process or, while it is down, by what its disk says.
    pub fn commit_index(&self) -> Index {
        match &self.server {
            Some(server) => server.node().commit_index(),
            None => {
                let stored = &self.stored;
                let last = stored.entries.last().map(|entry| entry.index);
                let known = stored.hard_state.commit.max(self.commit);
                known.min(last.unwrap_or(stored.snapshot.index))
            }
        }
    }

    /// A copy of its data directory as it is now.
    pub fn directory(&self) -> Directory {
        let server = self.server.as_ref();
        Directory {
            owner: self.owner,
            start: self.empty.clone(),
            log: self.disk.durable().clone(),
            db_size: server.map_or(self.db_size, Server::db_size),
            commit: server.map_or(self.commit, |server| server.node().commit_index()),
        }
    }

    /// Replaces the data directory by another one.
    pub(crate) fn put_back(&mut self, now: SimTime, directory: Directory) {
        self.owner = directory.owner;
        self.empty = directory.start;
        self.disk.restore_wal(now, directory.log);
        self.db_size = directory.db_size;
        self.commit = directory.commit;
        self.stored = self.read_disk().unwrap_or_else(|_| self.empty.clone());
        self.replaced = false;
        self.removed = false;
        self.failure = None;
    }

    /// Sets the machine and the flags with which it is started from now on.
    pub(crate) fn set_launch(&mut self, machine: NodeId, launch: Launch) {
        self.machine = machine;
        self.name = launch.name.as_str().into();
        if let Some(url) = launch.listen_client_urls.first() {
            self.client_url = url.as_str().into();
        }
        self.launch = Some(Arc::new(launch));
    }
}
