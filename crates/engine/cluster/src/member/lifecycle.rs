//! The lifecycle of a member's process: starting from the persisted state, crashing and shutting down.

use super::server::{self, Server};
use super::{Directory, Member, MemberFault, WalRecord, conf_state_at};
use crate::command::ConfChangeContext;
use crate::environment::{Effect, Effects, MemberTimer};
use crate::options::WorldOptions;
use crate::trace::TraceEventKind;
use quorum_base::Behaviour;
use quorum_raft::{
    ConfChange, ConfChangeStep, Entry, HardState, Index, Node, Payload, PersistentState,
};
use quorum_sim::{Corruption, SimTime, rng_stream};
use std::sync::Arc;

/// The error that etcd prints when its member has been removed from the cluster.
const REMOVED_MESSAGE: &str = "the member has been permanently removed from the cluster";

/// The size of the commit index record that ends a real etcd WAL.
///
/// The simulated WAL has no such record, so [`Member::truncate_wal`] subtracts this size from the number of bytes to
/// remove.
const COMMIT_RECORD_BYTES: usize = 32;

/// The exit code of a process that panics.
const PANIC_EXIT_CODE: u8 = 2;

impl Member {
    /// Starts the member's process from the persisted state. Startup fails if, for example, the WAL is corrupt or the
    /// member was removed from the cluster. `initial_names` are the custom names of the initial members, if any.
    pub(crate) fn start(
        &mut self,
        options: &WorldOptions,
        seed: u64,
        initial_names: &[String],
        out: &mut Effects,
    ) {
        self.starts += 1;
        self.disk_wiped = false;
        self.is_shut_down = false;
        out.set_incarnation(self.starts);
        let member = self.id;
        let launch_options = self
            .launch_config
            .as_ref()
            .map(|launch| launch.effective_options(options));
        let options = Arc::new(launch_options.unwrap_or_else(|| options.clone()));
        self.failure = None;
        match self.load_raft_node(&options, seed) {
            Err(error) => self.fail_startup(error, out),
            Ok(node) => {
                if self.disk.repair_torn_tail() {
                    out.emit(|| TraceEventKind::Repaired { member });
                }
                if options.as_etcd && options.behaviour().startup_fast_forwards_election() {
                    let timer = MemberTimer::AdvanceElectionTicks(server::MAX_PEER_CHECKS);
                    out.set_timer(out.now.after(server::PEER_CHECK_INTERVAL_US), timer);
                }
                let (store, mut membership) =
                    server::restore_state(&self.persistent_state.snapshot, &options);
                // Until the first snapshot, the initial membership isn't on disk.
                if !initial_names.is_empty() {
                    Arc::make_mut(&mut membership).replace_default_names(initial_names);
                }
                self.server = Some(Server::new(
                    node,
                    (store, membership),
                    self,
                    out.now,
                    options,
                ));
                self.started_at = out.now;
                out.emit(|| TraceEventKind::Started { member });
            }
        }
        self.process_ready(out);
    }

    /// Records that the process failed to start. The exit code is 1, or 0 if the reason is that the member was removed
    /// from the cluster.
    pub(crate) fn fail_startup(&mut self, reason: String, out: &mut Effects) {
        let member = self.id;
        self.exit_code = u8::from(reason != REMOVED_MESSAGE);
        self.failure = Some(reason.as_str().into());
        out.emit(|| TraceEventKind::FailedToStart {
            member,
            error: reason,
        });
    }

    /// Like [`Member::fail_startup`], for a `reason` that the trace must record in its earlier wording, `traced`.
    pub(crate) fn fail_startup_with_traced_reason(
        &mut self,
        reason: &str,
        traced: String,
        out: &mut Effects,
    ) {
        self.fail_startup(traced, out);
        self.failure = Some(reason.into());
    }

    /// Terminates a running process as a panic does, with `reason` as its error message.
    pub(crate) fn exit_with_panic(&mut self, reason: String, out: &mut Effects) {
        if self.server.is_some() {
            self.crash(false, out);
            self.fail_startup(reason, out);
            self.exit_code = PANIC_EXIT_CODE;
        }
    }

    /// Creates the Raft node by replaying the WAL. On failure, returns the message with which the process exits.
    fn load_raft_node(&mut self, options: &WorldOptions, seed: u64) -> Result<Node, String> {
        if self.removed {
            return Err(REMOVED_MESSAGE.to_owned());
        }
        self.persistent_state = self.read_disk().map_err(|corruption| {
            if options.behaviour().corrupt_wal_uses_etcd_error() {
                "discovery failed: walpb: crc mismatch".to_owned()
            } else {
                format!("failed to read WAL, cannot be repaired: walpb: crc mismatch: {corruption}")
            }
        })?;
        let mut state = self.persistent_state.clone();
        // The WAL lacks the entry if it was truncated, or if the store came from a snapshot that was never synced.
        if options.behaviour().restart_keeps_applied_entries()
            && let Some((index, term)) = self.saved_store_position
            && state.entry(index).is_some_and(|entry| entry.term == term)
        {
            state.hard_state.commit = state.hard_state.commit.max(index);
        }
        let rng = rng_stream(seed, "member", [self.id.0, self.starts]);
        let node = Node::new(self.id, options.raft.clone(), state, rng);
        let node = node.map_err(|error| error.to_string())?;
        Ok(node.in_edition(options.edition))
    }

    /// Kills the process, losing its inbox and all unsynced writes. If `torn` is set, the write in progress is left
    /// partially on disk.
    pub(crate) fn crash(&mut self, torn: bool, out: &mut Effects) {
        let member = self.id;
        self.saved_store_position = self.store_position();
        let stopped_server = self.server.take();
        self.db_size = stopped_server
            .as_ref()
            .map_or(self.db_size, Server::db_size);
        if let Some(server) = &stopped_server {
            self.last_commit_index = self.last_commit_index.max(server.node.commit_index());
            self.last_applied_index = server.node.applied_index();
        }
        let inbox = stopped_server.map(|server| server.inbox);
        let lost_writes = if torn {
            self.disk.crash_with_torn_write(out.now)
        } else {
            self.disk.crash(out.now)
        };
        out.defer(Effect::Emit(TraceEventKind::Crashed {
            member,
            lost_writes,
        }));
        if torn {
            out.emit(|| TraceEventKind::Torn { member });
        }
        let lost = inbox.into_iter().flat_map(|inbox| inbox.into_loss_events());
        lost.for_each(|event| out.emit(|| event));
        // A pause doesn't carry over to the next process.
        self.settings.set(MemberFault::Resume);
    }

    /// Terminates the process permanently, because the member was removed from the cluster.
    pub(crate) fn exit_after_removal(&mut self, out: &mut Effects) {
        if self.server.is_some() {
            self.removed = true;
            self.crash(false, out);
            self.failure = Some(REMOVED_MESSAGE.into());
            self.exit_code = 0;
        }
    }

    /// Starts a graceful shutdown. Before the process exits, it completes its disk writes and, if it is the leader,
    /// transfers leadership.
    pub(crate) fn stop_gracefully(&mut self, out: &mut Effects) {
        self.with_server_then_process_ready(out, |server, out| server.begin_shutdown(out));
    }

    /// Completes a graceful shutdown once all writes are durable and no leadership transfer is in progress.
    pub(super) fn maybe_finish_shutdown(&self, out: &mut Effects) {
        let server = self.server.as_ref();
        if self.disk.unsynced() == 0 && server.is_some_and(Server::can_stop) {
            out.defer(Effect::Shutdown);
        }
    }

    /// Turns the member into a single-member cluster (etcd's `--force-new-cluster`).
    ///
    /// Replaces the uncommitted end of the log with entries that remove all other members, and marks these entries as
    /// committed without a quorum.
    pub(crate) fn force_new_cluster(&mut self, behaviour: Behaviour) {
        let Ok(mut state) = self.read_disk() else {
            return;
        };
        let commit = state
            .hard_state
            .commit
            .max(state.snapshot.index)
            .max(self.last_commit_index);
        let conf = conf_state_at(&state, commit);
        let last = state.entries.last().map(|entry| entry.index);
        let end = last.unwrap_or(state.snapshot.index).min(commit);
        let others = conf.members().into_iter().filter(|id| *id != self.id);
        let entries = others.zip(end.0 + 1..).map(|(other, index)| {
            let mut change = ConfChange::single(ConfChangeStep::Remove(other));
            change.context = ConfChangeContext::default().encode();
            Entry {
                term: state.hard_state.term,
                index: Index(index),
                payload: Payload::ConfChange(change.into()),
            }
        });
        let mut entries: Vec<Entry> = entries.collect();
        let commit = Index(end.0 + entries.len() as u64);
        let mut snapshot = None;
        if entries.is_empty() && last > Some(end) && behaviour.force_new_cluster_discards_tail() {
            // A WAL record truncates only by overwriting, so repeat the last committed entry, or else the snapshot.
            entries.extend(state.entry(end).cloned());
            snapshot = entries.is_empty().then(|| state.snapshot.clone());
        }
        let record = WalRecord {
            hard_state: Some(HardState {
                commit,
                ..state.hard_state
            }),
            snapshot,
            entries: entries.into(),
            compaction: None,
        };
        record.apply_to(&mut state);
        self.persistent_state = state;
        self.disk.append_and_sync_instantly(record);
    }

    /// Flips one bit in a durable WAL record. An `offset_from_end` of 0 selects the newest record.
    pub(crate) fn corrupt_wal_record(&mut self, offset_from_end: u64) {
        let log = self.disk.durable();
        let newest = (log.first_number() + log.len()).saturating_sub(1);
        self.disk
            .corrupt_record(newest.saturating_sub(offset_from_end));
    }

    /// Simulates truncating the last `bytes` bytes of etcd's WAL file.
    pub(crate) fn truncate_wal(&mut self, bytes: usize) {
        self.disk
            .truncate_tail_bytes(bytes.saturating_sub(COMMIT_RECORD_BYTES));
        self.persistent_state = self.read_disk().unwrap_or_else(|_| self.base_state.clone());
    }

    /// Erases the member's WAL and database, as if its disk had been replaced.
    pub(crate) fn wipe_disk(&mut self, now: SimTime) {
        self.replace_data_directory(
            now,
            Directory::new(self.data_dir_owner, self.base_state.clone()),
        );
        self.disk_wiped = true;
    }

    /// Replays the write-ahead log (WAL) from the beginning, as the member does at startup, and returns the resulting
    /// Raft state.
    ///
    /// Unlike the cached [`Member::persistent_state`], this takes time proportional to the size of the WAL.
    ///
    /// # Errors
    /// Returns an error that identifies the first corrupt record.
    pub fn read_disk(&self) -> Result<PersistentState, Corruption> {
        let mut state = self.base_state.clone();
        self.disk.read(|record| record.apply_to(&mut state))?;
        Ok(state)
    }
}
