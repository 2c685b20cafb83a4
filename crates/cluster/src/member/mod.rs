//! A member: a Raft node, a store and a disk behind the requests of clients.
//!
//! What survives a crash is in [`Member`]; what a process keeps in memory is in [`Server`], and a
//! crash drops all of it. A member never touches the world: it learns the time from an [`Effects`], and
//! hands to it what it wants to happen.

mod directory;
mod faults;
mod inbox;
mod lifecycle;
mod record;
mod server;

pub use directory::Directory;
pub(super) use directory::conf_state_at;
pub use faults::MemberSettings;
pub use record::{SyncCompletion, WalRecord};
pub use server::{ClusterMembership, Server, StateSnapshot};

use super::address::Address;
use super::client::OperationId;
use super::environment::{Effect, Effects, MemberTimer};
use super::fault::MemberFault;
use super::identity::{self, DataDirOwner};
use super::launch::Launch;
use super::options::{TICK_US, WorldOptions};
use super::trace::{Packet, SharedPacket, TraceEventKind, WaitReason};
use inbox::InboxItem;
use quorum_raft::{Entry, Envelope, Index, Message, NodeId, PersistentState, Ready};
use quorum_sim::{Clock, Disk, Flight, FlightId, Layered, SimTime, Wal, rng_stream};
use std::sync::Arc;

/// A member of the cluster, running or crashed.
#[derive(Clone, Debug)]
pub struct Member {
    id: NodeId,
    /// The number of the machine that it runs on: that of the member whose usual addresses it has.
    machine: NodeId,
    data_dir_owner: DataDirOwner,
    launch_config: Option<Arc<Launch>>,
    pub(super) name: Arc<str>,
    client_url: Arc<str>,
    /// When its process last started.
    pub(super) started_at: SimTime,
    /// The member was removed from the cluster, and knows it.
    removed: bool,
    disk: Disk<WalRecord, SyncCompletion>,
    settings: Layered<MemberSettings, MemberFault>,
    clock: Clock,
    /// The state that an empty disk stands for: the first configuration, and nothing else.
    base_state: PersistentState,
    /// Whether the disk was replaced by an empty one since the process last ran.
    disk_wiped: bool,
    /// The state that the durable records on the disk add up to.
    persistent_state: PersistentState,
    failure: Option<Arc<str>>,
    /// The exit code that belongs to `failure`.
    exit_code: u8,
    server: Option<Server>,
    /// The size of the database in bytes when the process ended, with its free space.
    db_size: u64,
    /// The commit index of the process when it ended. It gets written, but nobody waits for that.
    last_commit_index: Index,
    /// The applied index of the process when it ended.
    last_applied_index: Index,
    /// How many times the process has started.
    starts: u64,
    /// Empty between steps; kept to avoid allocations.
    ready: Ready,
}

impl Member {
    /// A member that was never started, with the usual addresses of the member `like`.
    pub(super) fn new_unstarted(
        id: NodeId,
        machine: NodeId,
        options: &WorldOptions,
        seed: u64,
    ) -> Member {
        let conf = quorum_raft::ConfState::from_voters(options.member_ids());
        let empty = PersistentState::new(conf);
        Member {
            id,
            machine,
            data_dir_owner: DataDirOwner::in_initial_cluster(id),
            launch_config: None,
            name: identity::default_name(machine).into(),
            client_url: identity::default_client_url(machine).into(),
            started_at: SimTime::ZERO,
            removed: false,
            disk: Disk::new(options.disk, rng_stream(seed, "disk", [id.0, 0])),
            settings: Layered::new(MemberSettings {
                disk: options.disk,
                ..MemberSettings::default()
            }),
            clock: Clock::default(),
            persistent_state: empty.clone(),
            base_state: empty,
            failure: None,
            exit_code: 0,
            server: None,
            db_size: 0,
            last_commit_index: Index(0),
            last_applied_index: Index(0),
            starts: 0,
            disk_wiped: false,
            ready: Ready::default(),
        }
    }

    /// The number of the member in Raft.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Its name, as etcd's documentation names members: `infra1`.
    pub fn name(&self) -> String {
        self.name.as_ref().to_owned()
    }

    /// The URL at which clients reach it.
    pub fn client_url(&self) -> &str {
        &self.client_url
    }

    /// When the running process started; `None` if the member is down.
    pub(super) fn running_since(&self) -> Option<SimTime> {
        self.server.as_ref().map(|_| self.started_at)
    }

    /// Tells the process which members are connected to it, and since when.
    pub(super) fn set_peers(&mut self, peers: Vec<(NodeId, SimTime)>) {
        if let Some(server) = &mut self.server {
            server.connected_peers = peers;
        }
    }

    /// The process; `None` if the member is down.
    pub fn server(&self) -> Option<&Server> {
        self.server.as_ref()
    }

    /// The state that the durable records on its disk add up to, damaged or not.
    pub fn persistent_state(&self) -> &PersistentState {
        &self.persistent_state
    }

    /// Why the last process refused to start or ended by itself, in etcd's words; `None` if it did
    /// neither.
    pub fn failure(&self) -> Option<&str> {
        self.failure.as_deref()
    }

    /// The exit code that belongs to [`Member::failure`].
    pub fn exit_code(&self) -> Option<u8> {
        self.failure.as_ref().map(|_| self.exit_code)
    }

    /// Returns whether the member was removed from the cluster and knows it. Its process has ended,
    /// and never starts again.
    pub fn was_removed(&self) -> bool {
        self.removed
    }

    /// The disk, with what is durable and what is still being written.
    pub fn disk(&self) -> &Disk<WalRecord, SyncCompletion> {
        &self.disk
    }

    /// The clock of its machine, which may be wrong and run too fast or too slow.
    pub fn clock(&self) -> &Clock {
        &self.clock
    }

    /// The settings that are in force now, including those of faults.
    pub fn settings(&self) -> &MemberSettings {
        self.settings.current()
    }

    /// When the clock of its process reaches a tick, or about when it did. `None` if the member is
    /// down.
    pub fn time_of_tick(&self, tick: u64) -> Option<SimTime> {
        let start_clock_us = self.server.as_ref()?.start_clock_us;
        let clock_us = start_clock_us.saturating_add(tick.saturating_mul(TICK_US));
        Some(self.clock.time_of_reading(clock_us))
    }

    /// Shares memory with another member where both hold the same: the log in memory and on the
    /// disk, and the store if it is equal.
    pub(super) fn share_memory_with(
        &mut self,
        (log, disk): (&PersistentState, &Wal<WalRecord>),
        store: Option<&quorum_kv::Store>,
    ) {
        self.persistent_state.share_log(log);
        let key = |record: &WalRecord| record.entries.last().map(|entry| entry.index);
        self.disk.share_with(disk, key);
        if let Some(server) = &mut self.server {
            server.node.share_log(log);
            server.share_store_memory(store);
        }
    }

    /// How many times the process has started. This is also the number of the present process.
    pub fn starts(&self) -> u64 {
        self.starts
    }

    /// When the next timer of the process runs out; `None` if there is none, or while it is paused.
    pub(super) fn next_timer_deadline(&self) -> Option<SimTime> {
        let server = self.server.as_ref()?;
        if self.settings().paused {
            return None;
        }
        let timer = server.node.ticks_until_timer();
        let timer = timer.map(|ticks| server.tick_count().saturating_add(ticks));
        let next = timer.into_iter().chain(server.next_expiry_check_tick).min();
        self.time_of_tick(next?)
    }

    /// Lets the process notice that time has passed: a timer may have run out.
    pub(super) fn advance_timers(&mut self, out: &mut Effects) {
        self.with_server(out, |_, _| ());
    }

    /// Why a message that arrives now has to wait; `None` if it is handled at once.
    pub(super) fn wait_reason(&self) -> Option<WaitReason> {
        let settings = self.settings();
        if settings.paused {
            Some(WaitReason::Paused)
        } else if settings.delay_us > 0 || self.server.as_ref().is_some_and(|s| s.inbox_len() > 0) {
            Some(WaitReason::Busy)
        } else {
            None
        }
    }

    /// Handles a message.
    pub(super) fn handle_packet(&mut self, from: Address, packet: &Packet, out: &mut Effects) {
        self.with_server(out, |server, out| match packet {
            Packet::Raft(envelope) if server.membership().was_removed(envelope.from) => {
                server.notify_removed_member(from, out);
            }
            Packet::Raft(envelope) => match envelope.message {
                Message::Propose { .. } => server
                    .node
                    .step(server.filter_forwarded_proposals(envelope.clone())),
                _ => match server.detect_lost_log(envelope) {
                    Some(reason) => out.defer(Effect::ExitWithError(reason)),
                    None => server.node.step(envelope),
                },
            },
            Packet::Request {
                operation,
                call,
                caller,
            } => server.handle_call(from, *operation, (call, caller), out),
            Packet::Response { operation, result } => {
                // The leader has answered a call that was passed on to it.
                let body = result.as_ref().map(|response| response.body.clone());
                server.respond(*operation, body.map_err(|error| *error), out);
            }
            Packet::Upstream {
                operation,
                note: request,
            } => server.handle_stream_request(from, *operation, *request, out),
            Packet::Dial { run: process } if server.serving => {
                out.send(from, Packet::Accepted { run: *process });
            }
            Packet::Dial { run: process } => out.send(from, Packet::Closed { run: *process }),
            Packet::Removed => out.defer(Effect::ExitRemoved),
            Packet::Streamed { .. } | Packet::Accepted { .. } | Packet::Closed { .. } => {}
        });
    }

    /// Puts a message into the inbox, to be handled later.
    pub(super) fn enqueue_message(
        &mut self,
        id: FlightId,
        flight: Flight<Address, SharedPacket>,
        out: &mut Effects,
    ) {
        self.enqueue(InboxItem::Message(id, flight), out);
    }

    /// Handles an alarm that this member has set.
    pub(super) fn handle_timer(&mut self, timer: MemberTimer, out: &mut Effects) {
        match timer {
            // The disk goes on while the process is paused or slow.
            MemberTimer::DiskSynced => self.handle_disk_sync(out),
            MemberTimer::ProcessInbox => self.process_next_inbox_item(out),
            _ => {
                if self.wait_reason().is_some() {
                    self.enqueue(InboxItem::Timer(timer), out);
                } else {
                    self.fire_timer(timer, out);
                }
            }
        }
    }

    fn fire_timer(&mut self, timer: MemberTimer, out: &mut Effects) {
        self.with_server(out, |server, out| match timer {
            MemberTimer::RequestTimedOut(operation) => server.handle_call_timeout(operation, out),
            MemberTimer::RetryReadIndex(operation) => server.retry_read(operation, out),
            MemberTimer::NoLeaderTimeout(since) => server.cancel_leaderless_watches(since, out),
            MemberTimer::AdvanceElectionTicks(checks_left) => {
                server.maybe_advance_election_ticks(checks_left, out)
            }
            MemberTimer::RetryPublish => server.maybe_publish_attributes(out),
            MemberTimer::ExitAfterRemoval => server.try_exit_after_removal(out),
            MemberTimer::ShutdownTimeout => out.defer(Effect::Shutdown),
            MemberTimer::DiskSynced | MemberTimer::ProcessInbox => {}
        });
    }

    /// Called when nobody waits for an answer any more: what was not proposed yet never will be.
    pub(super) fn cancel_call(&mut self, operation: OperationId) {
        if let Some(server) = &mut self.server {
            server.cancel_call(operation);
        }
    }

    /// Makes the oldest write durable, if its time has come.
    fn handle_disk_sync(&mut self, out: &mut Effects) {
        let Some((record, completion)) = self.disk.sync(out.now) else {
            return;
        };
        out.emit(|| TraceEventKind::Synced {
            member: self.id,
            entries: index_range(&record.entries),
        });
        record.apply_to(&mut self.persistent_state);
        if let Some(superseded) = record.superseded_index() {
            self.disk
                .purge(|record| record.has_entries_after(superseded));
        }
        self.schedule_sync_timer(out);
        if self.wait_reason().is_some() {
            self.enqueue(InboxItem::SyncCompletion(completion), out);
        } else {
            self.complete_write(completion, out);
        }
    }

    /// Sets an alarm for the time at which the next write is durable.
    fn schedule_sync_timer(&self, out: &mut Effects) {
        if let Some(at) = self.disk.next_sync() {
            out.set_timer(at, MemberTimer::DiskSynced);
        }
    }

    /// Tells the process that a write is durable.
    fn complete_write(&mut self, completion: SyncCompletion, out: &mut Effects) {
        send_all(completion.after_sync.into_iter(), out);
        self.with_server(out, |server, out| {
            server.node.report_persisted(completion.done);
            server.flush_removal_notices(out);
        });
    }

    /// Brings the clock of the process up to date, calls `act`, and carries out what follows from
    /// it.
    fn with_server(&mut self, out: &mut Effects, action: impl FnOnce(&mut Server, &mut Effects)) {
        let Some(server) = &mut self.server else {
            return;
        };
        server.advance_clock(self.clock.read(out.now));
        action(server, out);
        self.process_ready(out);
        self.maybe_finish_shutdown(out);
    }

    /// Carries out everything that the node asks for. The numbers are those of the duties at [`Ready`].
    fn process_ready(&mut self, out: &mut Effects) {
        while let Some(server) = &mut self.server
            && server.node.has_ready()
        {
            let ready = &mut self.ready;
            server.node.ready_into(ready);
            out.emit_raft_events(self.id, &mut ready.events);
            // 3 to 5: the entries, the snapshot and the reads.
            server.apply_ready(ready, out);
            // 1: the messages.
            send_all(ready.messages.drain(..), out);
            // 2: the write. `acknowledge` does the rest when the write is durable.
            if ready.write.is_some() {
                self.write_to_disk(out);
            }
            if let Some(server) = &mut self.server {
                server.check_leader_change(out);
            }
        }
    }

    /// Hands the node's write to the disk. (Not inlined into the loop above: most messages need no
    /// write.)
    #[inline(never)]
    fn write_to_disk(&mut self, out: &mut Effects) {
        let (Some(server), Some(write)) = (&self.server, self.ready.write.take()) else {
            return;
        };
        let entries = index_range(&write.entries);
        let idle = self.disk.unsynced() == 0;
        let (record, completion) = WalRecord::from_write(write, server.node.hard_state());
        let times = self.disk.write(out.now, record, completion);
        out.emit(|| TraceEventKind::Wrote {
            member: self.id,
            entries,
            written_at: times.written,
            synced_at: times.synced,
        });
        if idle {
            self.schedule_sync_timer(out);
        }
    }
}

fn send_all(envelopes: impl Iterator<Item = Envelope>, out: &mut Effects) {
    for envelope in envelopes {
        out.send(envelope.to, Packet::Raft(envelope));
    }
}

/// The first and last index of these entries.
fn index_range(entries: &[Entry]) -> Option<(Index, Index)> {
    Some((entries.first()?.index, entries.last()?.index))
}
