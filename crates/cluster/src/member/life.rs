//! How the process of a member starts from what its disk holds, and how it ends.

use super::server::{self, Server};
use super::{Directory, Member, MemberFault, Record, conf_at};
use crate::command::ChangeNote;
use crate::environment::{Alarm, Effect, Effects};
use crate::options::WorldOptions;
use crate::trace::Fact;
use quorum_raft::{
    ConfChange, ConfChangeStep, Entry, HardState, Index, Node, Payload, PersistentState,
};
use quorum_sim::{Corruption, SimTime, rng_stream};
use std::sync::Arc;

/// The message of a member that was removed from the cluster.
const REMOVED: &str = "the member has been permanently removed from the cluster";

/// The last bytes of etcd's log say what is committed. Here nobody waits for that write, so it is no record.
const COMMIT_RECORD: usize = 32;

/// The exit code of a process that panics.
const PANIC: u8 = 2;

impl Member {
    /// Starts the process from what the disk holds, unless that is damaged.
    pub(crate) fn start(&mut self, options: &WorldOptions, seed: u64, out: &mut Effects) {
        self.starts += 1;
        self.replaced = false;
        out.started(self.starts);
        let member = self.id;
        let launched = self.launch.as_ref().map(|launch| launch.options(options));
        let options = Arc::new(launched.unwrap_or_else(|| options.clone()));
        self.failure = None;
        match self.open(&options, seed) {
            Err(error) => self.refuse(error, out),
            Ok(node) => {
                if self.disk.repair_torn_tail() {
                    out.note(|| Fact::Repaired { member });
                }
                if options.as_etcd && options.behaviour().startup_fast_forwards_election() {
                    let look = Alarm::Advance(server::ADVANCES);
                    out.alarm(out.now.after(server::ADVANCE_US), look);
                }
                let state = server::restore(&self.stored.snapshot, &options);
                self.server = Some(Server::new(node, state, self, out.now, options));
                self.started_at = out.now;
                out.note(|| Fact::Started { member });
            }
        }
        self.pump(out);
    }

    /// Ends a process that refuses to start.
    pub(crate) fn refuse(&mut self, why: String, out: &mut Effects) {
        let member = self.id;
        self.exit_code = u8::from(why != REMOVED);
        self.failure = Some(why.as_str().into());
        out.note(|| Fact::FailedToStart { member, error: why });
    }

    /// Ends a running process that reports an error, as a panic does.
    pub(crate) fn fail(&mut self, why: String, out: &mut Effects) {
        if self.server.is_some() {
            self.crash(false, out);
            self.refuse(why, out);
            self.exit_code = PANIC;
        }
    }

    /// Creates the Raft node from what the disk holds.
    fn open(&mut self, options: &WorldOptions, seed: u64) -> Result<Node, String> {
        if self.removed {
            return Err(REMOVED.to_owned());
        }
        self.stored = self.read_disk().map_err(|damage| {
            match options.behaviour().corrupt_wal_uses_etcd_error() {
                false => {
                    format!("failed to read WAL, cannot be repaired: walpb: crc mismatch: {damage}")
                }
                true => "discovery failed: walpb: crc mismatch".to_owned(),
            }
        })?;
        let stored = self.stored.clone();
        let rng = rng_stream(seed, "member", [self.id.0, self.starts]);
        let node = Node::new(self.id, options.raft.clone(), stored, rng);
        let node = node.map_err(|error| error.to_string())?;
        Ok(node.in_edition(options.edition))
    }

    /// Ends the process at once; if `torn`, in the middle of a write.
    pub(crate) fn crash(&mut self, torn: bool, out: &mut Effects) {
        let member = self.id;
        let ended = self.server.take();
        self.db_size = ended.as_ref().map_or(self.db_size, Server::db_size);
        if let Some(server) = &ended {
            self.commit = self.commit.max(server.node.commit_index());
            self.applied = server.node.applied_index();
        }
        let waiting = ended.map(|server| server.inbox);
        let lost_writes = match torn {
            true => self.disk.crash_with_torn_write(out.now),
            false => self.disk.crash(out.now),
        };
        out.end(Effect::Note(Fact::Crashed {
            member,
            lost_writes,
        }));
        if torn {
            out.note(|| Fact::Torn { member });
        }
        let lost = waiting.into_iter().flat_map(|inbox| inbox.lost());
        lost.for_each(|fact| out.note(|| fact));
        // A new process is not paused.
        self.settings.set(MemberFault::Resume);
    }

    /// Ends the process for good, because the member was removed from the cluster.
    pub(crate) fn leave(&mut self, out: &mut Effects) {
        if self.server.is_some() {
            self.removed = true;
            self.crash(false, out);
            self.failure = Some(REMOVED.into());
            self.exit_code = 0;
        }
    }

    /// Asks the process to end. It first completes its writes, and a leader hands over its leadership.
    pub(crate) fn stop(&mut self, out: &mut Effects) {
        self.with_server(out, |server, out| server.stop(out));
    }

    /// Ends a process that was asked to end, once nothing keeps it any more.
    pub(super) fn end_if_due(&self, out: &mut Effects) {
        let server = self.server.as_ref();
        if self.disk.unsynced() == 0 && server.is_some_and(Server::may_stop) {
            out.end(Effect::Stop);
        }
    }

    /// Lets the only survivor go on alone (`--force-new-cluster`): drops what is not committed, and removes the other
    /// members by entries in its own log, where no quorum is needed.
    pub(crate) fn stand_alone(&mut self) {
        let Ok(mut stored) = self.read_disk() else {
            return;
        };
        let commit = stored
            .hard_state
            .commit
            .max(stored.snapshot.index)
            .max(self.commit);
        let conf = conf_at(&stored, commit);
        let last = stored.entries.last().map(|entry| entry.index);
        let end = last.unwrap_or(stored.snapshot.index).min(commit);
        let others = conf.members().into_iter().filter(|id| *id != self.id);
        let entries = others.zip(end.0 + 1..).map(|(other, index)| {
            let mut change = ConfChange::single(ConfChangeStep::Remove(other));
            change.context = ChangeNote::default().encode();
            Entry {
                term: stored.hard_state.term,
                index: Index(index),
                payload: Payload::ConfChange(change.into()),
            }
        });
        let entries: Vec<Entry> = entries.collect();
        let commit = Index(end.0 + entries.len() as u64);
        let record = Record {
            hard_state: Some(HardState {
                commit,
                ..stored.hard_state
            }),
            snapshot: None,
            entries: entries.into(),
            compaction: None,
        };
        record.write_to(&mut stored);
        self.stored = stored;
        self.disk.append(record);
    }

    /// Flips one bit of a durable record. `back` counts from the newest one, which is 0.
    pub(crate) fn damage_disk(&mut self, back: u64) {
        let log = self.disk.durable();
        let newest = (log.first_number() + log.len()).saturating_sub(1);
        self.disk.corrupt_record(newest.saturating_sub(back));
    }

    /// Cuts off the last bytes of the log.
    pub(crate) fn cut_log(&mut self, bytes: usize) {
        self.disk
            .truncate_tail_bytes(bytes.saturating_sub(COMMIT_RECORD));
        self.stored = self.read_disk().unwrap_or_else(|_| self.empty.clone());
    }

    /// Replaces the disk by an empty one.
    pub(crate) fn wipe_disk(&mut self, now: SimTime) {
        self.put_back(now, Directory::new(self.owner, self.empty.clone()));
        self.replaced = true;
    }

    /// Reads the disk from the beginning, as a start does. The result is that of [`Member::stored`], but takes time in
    /// proportion to what the disk holds.
    ///
    /// # Errors
    /// The first damaged record.
    pub fn read_disk(&self) -> Result<PersistentState, Corruption> {
        let mut stored = self.empty.clone();
        self.disk.read(|record| record.write_to(&mut stored))?;
        Ok(stored)
    }
}
