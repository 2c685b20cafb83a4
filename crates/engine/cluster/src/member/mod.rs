//! A cluster member: a Raft node, a key-value store and a disk that together serve client requests.
//!
//! [`Member`] holds the state that survives a crash. [`Server`] holds the in-memory state of the member's process,
//! which a crash discards. A member never accesses the simulated world directly: it reads the time, sends messages,
//! sets timers and emits trace events through [`Effects`].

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
pub use server::{ClusterMembership, HealthCheck, Server, StateSnapshot};

use super::address::Address;
use super::client::OperationId;
use super::environment::{Effect, Effects, MemberTimer};
use super::fault::MemberFault;
use super::identity::{self, DataDirOwner};
use super::launch::Launch;
use super::options::{MAX_DURATION_US, TICK_US, WorldOptions};
use super::trace::{Packet, SharedPacket, TraceEventKind, WaitReason};
use inbox::InboxItem;
use quorum_raft::{Entry, Envelope, Index, Message, NodeId, PersistentState, Ready, Term};
use quorum_sim::{Clock, Disk, Flight, FlightId, Layered, SimTime, Wal, rng_stream};
use std::sync::Arc;

/// A simulated etcd member, running or down. Owns the disk, the clock and, while running, the [`Server`] process.
#[derive(Clone, Debug)]
pub struct Member {
    id: NodeId,
    /// The number of the simulated machine that the member runs on. It determines the member's default name and URLs.
    /// For example, the default name on machine 2 is `infra2`.
    machine: NodeId,
    data_dir_owner: DataDirOwner,
    launch_config: Option<Arc<Launch>>,
    pub(super) name: Arc<str>,
    client_url: Arc<str>,
    /// The time at which the member's process last started.
    pub(super) started_at: SimTime,
    /// Whether the member has exited after learning that it was removed from the cluster.
    removed: bool,
    /// Whether the last process ended with a graceful shutdown.
    pub(super) is_shut_down: bool,
    disk: Disk<WalRecord, SyncCompletion>,
    settings: Layered<MemberSettings, MemberFault>,
    clock: Clock,
    /// The Raft state on top of which the WAL is replayed: the initial cluster configuration, or a restored snapshot.
    base_state: PersistentState,
    /// Whether the disk has been wiped since the process last ran.
    disk_wiped: bool,
    /// The Raft state that results from replaying the durable WAL records.
    persistent_state: PersistentState,
    failure: Option<Arc<str>>,
    /// The exit code of the failed process. Only meaningful if `failure` is set.
    exit_code: u8,
    server: Option<Server>,
    /// The database size in bytes, including free space, when the process last exited.
    db_size: u64,
    /// The highest commit index that the member knew of when its process last exited.
    ///
    /// Real etcd writes the commit index to its WAL without an fsync, so the index usually survives a process crash.
    /// The simulation skips that write and keeps the index here instead.
    last_commit_index: Index,
    /// The applied index when the process last exited.
    last_applied_index: Index,
    /// The index and term of the last entry in the saved key-value store. A restart applies the log up to this entry.
    saved_store_position: Option<(Index, Term)>,
    /// The number of times that the process has been started.
    starts: u64,
    /// A buffer for the Raft node's output, reused to avoid allocations. It is empty except while
    /// [`Member::process_ready`] runs.
    ready: Ready,
}

impl Member {
    /// Creates a member that has never been started, with the default name and client URL of `machine`.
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
            is_shut_down: false,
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
            saved_store_position: None,
            starts: 0,
            disk_wiped: false,
            ready: Ready::default(),
        }
    }

    /// Returns the member's Raft node ID.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the member's name, such as `infra1`. The default names follow etcd's documentation.
    pub fn name(&self) -> String {
        self.name.as_ref().to_owned()
    }

    /// Returns the URL at which the member serves clients.
    pub fn client_url(&self) -> &str {
        &self.client_url
    }

    /// Returns whether the member serves clients over TLS.
    pub fn uses_tls(&self) -> bool {
        self.client_url.starts_with("https://")
    }

    /// Returns the start time of the running process, or `None` if the member is down.
    pub(super) fn running_since(&self) -> Option<SimTime> {
        self.server.as_ref().map(|_| self.started_at)
    }

    /// Sets the peers that are connected to this member, each with the time at which it connected.
    pub(super) fn set_peers(&mut self, peers: Vec<(NodeId, SimTime)>) {
        if let Some(server) = &mut self.server {
            server.connected_peers = peers;
        }
    }

    /// Returns the member's running process, or `None` if the member is down.
    pub fn server(&self) -> Option<&Server> {
        self.server.as_ref()
    }

    /// Returns the Raft state that the member has persisted to its write-ahead log (WAL).
    ///
    /// Unlike [`Member::read_disk`], this returns a cached value and doesn't detect corrupt records.
    pub fn persistent_state(&self) -> &PersistentState {
        &self.persistent_state
    }

    /// Returns etcd's error message if the member's last process failed to start or exited on its own, and `None`
    /// otherwise.
    pub fn failure(&self) -> Option<&str> {
        self.failure.as_deref()
    }

    /// Returns the exit code if the member's last process failed to start or exited on its own, and `None` otherwise.
    /// [`Member::failure`] returns the error message.
    pub fn exit_code(&self) -> Option<u8> {
        self.failure.as_ref().map(|_| self.exit_code)
    }

    /// Returns whether the member has exited after learning that it was removed from the cluster. A removed member
    /// can't be restarted.
    pub fn was_removed(&self) -> bool {
        self.removed
    }

    /// Returns whether the member is down after a graceful shutdown.
    pub fn is_shut_down(&self) -> bool {
        self.is_shut_down
    }

    /// Returns the member's disk, which holds both durable records and writes that aren't synced yet.
    pub fn disk(&self) -> &Disk<WalRecord, SyncCompletion> {
        &self.disk
    }

    /// Returns the clock of the member's machine, which may be subject to skew and drift.
    pub fn clock(&self) -> &Clock {
        &self.clock
    }

    /// Returns the member's current settings, including changes made by active faults.
    pub fn settings(&self) -> &MemberSettings {
        self.settings.current()
    }

    /// Returns the simulation time at which the member's Raft node reaches `tick`. Ticks are milliseconds on the
    /// member's own clock since its process started. Returns `None` if the member is down.
    ///
    /// For a past tick the result is an estimate, because the clock may have jumped or changed its rate since.
    pub fn time_of_tick(&self, tick: u64) -> Option<SimTime> {
        let start_clock_us = self.server.as_ref()?.start_clock_us;
        let clock_us = start_clock_us.saturating_add(tick.saturating_mul(TICK_US));
        Some(self.clock.time_of_reading(clock_us))
    }

    /// Reduces the simulator's memory use by sharing allocations with another member, whose log, WAL and key-value
    /// store are passed in. Only identical data is shared, so behaviour doesn't change.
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

    /// Returns the number of times that the member's process has been started, including failed starts.
    pub fn starts(&self) -> u64 {
        self.starts
    }

    /// Returns the time of the next Raft timeout or lease expiry check. Returns `None` if neither is scheduled, or if
    /// the member is down or paused.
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

    /// Sets the timeout of the running election timer, in ticks. Does nothing if the member is down.
    pub(super) fn set_election_timeout(&mut self, ticks: u64) {
        if let Some(server) = &mut self.server {
            server
                .node
                .set_election_timeout(ticks.min(MAX_DURATION_US / TICK_US));
        }
    }

    /// Advances the process's clock to the current time, firing any Raft timeout or lease expiry check that is due.
    pub(super) fn advance_timers(&mut self, out: &mut Effects) {
        self.with_server_then_process_ready(out, |_, _| ());
    }

    /// Returns the reason why an incoming message must wait in the inbox, or `None` if the member can handle it
    /// immediately.
    pub(super) fn inbox_wait_reason(&self) -> Option<WaitReason> {
        let settings = self.settings();
        if settings.paused {
            Some(WaitReason::Paused)
        } else if settings.delay_us > 0 || self.server.as_ref().is_some_and(|s| s.inbox_len() > 0) {
            Some(WaitReason::Busy)
        } else {
            None
        }
    }

    /// Handles a packet from a peer or a client. Does nothing if the member is down.
    pub(super) fn handle_packet(&mut self, from: Address, packet: &Packet, out: &mut Effects) {
        self.with_server_then_process_ready(out, |server, out| match packet {
            Packet::Raft(envelope) if server.membership().was_removed(envelope.from) => {
                server.notify_removed_member(from, out);
            }
            Packet::Raft(envelope) => match envelope.message {
                Message::Propose { .. } => server
                    .node
                    .step(server.filter_forwarded_conf_changes(envelope.clone())),
                _ => match server.detect_lost_log(envelope) {
                    Some(reason) => out.defer(Effect::ExitWithError(reason)),
                    None => server.node.step(envelope),
                },
            },
            Packet::Request {
                operation,
                call,
                caller,
            } => server.handle_call(from, *operation, call, caller, out),
            Packet::Response { operation, result } => {
                // The leader has responded to a call that this member forwarded.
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
            Packet::Removed => out.defer(Effect::ExitAfterRemoval),
            Packet::Streamed { .. } | Packet::Accepted { .. } | Packet::Closed { .. } => {}
        });
    }

    /// Queues a message in the inbox until the paused or slow process can handle it.
    pub(super) fn enqueue_message(
        &mut self,
        id: FlightId,
        flight: Flight<Address, SharedPacket>,
        out: &mut Effects,
    ) {
        self.enqueue(InboxItem::Message(id, flight), out);
    }

    /// Handles an expired timer that this member set, or queues it if the process is paused or busy.
    pub(super) fn fire_or_enqueue_timer(&mut self, timer: MemberTimer, out: &mut Effects) {
        match timer {
            // The disk keeps working while the process is paused or slow.
            MemberTimer::DiskSynced => self.handle_disk_sync(out),
            MemberTimer::HandleNextInboxItem => self.process_next_inbox_item(out),
            _ => {
                if self.inbox_wait_reason().is_some() {
                    self.enqueue(InboxItem::Timer(timer), out);
                } else {
                    self.fire_timer(timer, out);
                }
            }
        }
    }

    fn fire_timer(&mut self, timer: MemberTimer, out: &mut Effects) {
        self.with_server_then_process_ready(out, |server, out| match timer {
            MemberTimer::RequestTimedOut(operation) => server.handle_call_timeout(operation, out),
            MemberTimer::RetryReadIndex(operation) => {
                server.retry_read_or_forwarded_call(operation, out)
            }
            MemberTimer::NoLeaderTimeout(since) => server.cancel_leaderless_watches(since, out),
            MemberTimer::AdvanceElectionTicks(checks_left) => {
                server.maybe_advance_election_ticks(checks_left, out)
            }
            MemberTimer::RetryPublish => server.maybe_publish_attributes(out),
            MemberTimer::ExitAfterRemoval => server.exit_or_await_removal_notice(out),
            MemberTimer::ShutdownTimeout => out.defer(Effect::Shutdown),
            MemberTimer::DiskSynced | MemberTimer::HandleNextInboxItem => {}
        });
    }

    /// Cancels a call that its client has abandoned. If the call hasn't been proposed yet, it never will be.
    pub(super) fn cancel_call(&mut self, operation: OperationId) {
        if let Some(server) = &mut self.server {
            server.cancel_call_if_awaiting_leader(operation);
        }
    }

    /// Completes the fsync of the oldest pending write, if it is due, and notifies the process.
    fn handle_disk_sync(&mut self, out: &mut Effects) {
        let Some((record, completion)) = self.disk.sync(out.now) else {
            return;
        };
        out.emit(|| TraceEventKind::Synced {
            member: self.id,
            entries: index_range(&record.entries),
        });
        record.apply_to(&mut self.persistent_state);
        if let Some(superseded) = record.last_compacted_index() {
            self.disk
                .purge(|record| record.has_entries_after(superseded));
        }
        self.schedule_sync_timer(out);
        if self.inbox_wait_reason().is_some() {
            self.enqueue(InboxItem::SyncCompletion(completion), out);
        } else {
            self.handle_durable_write(completion, out);
        }
    }

    /// Sets a timer for the completion of the disk's next fsync.
    fn schedule_sync_timer(&self, out: &mut Effects) {
        if let Some(at) = self.disk.next_sync() {
            out.set_timer(at, MemberTimer::DiskSynced);
        }
    }

    /// Sends the messages that were waiting for a write to become durable, and reports the write to the Raft node.
    fn handle_durable_write(&mut self, completion: SyncCompletion, out: &mut Effects) {
        send_all(completion.after_sync.into_iter(), out);
        self.with_server_then_process_ready(out, |server, out| {
            server.node.report_persisted(completion.done);
            server.flush_removal_notices(out);
        });
    }

    /// Advances the process's clock, runs `action` on the server, and then processes the Raft node's output. Does
    /// nothing if the member is down.
    fn with_server_then_process_ready(
        &mut self,
        out: &mut Effects,
        action: impl FnOnce(&mut Server, &mut Effects),
    ) {
        let Some(server) = &mut self.server else {
            return;
        };
        server.advance_clock_and_tick(self.clock.read(out.now));
        action(server, out);
        self.process_ready(out);
        self.maybe_finish_shutdown(out);
    }

    /// Processes the Raft node's pending output: applies committed entries, sends messages and starts disk writes.
    ///
    /// The numbered comments in the body follow the list of steps in the documentation of [`Ready`].
    fn process_ready(&mut self, out: &mut Effects) {
        while let Some(server) = &mut self.server
            && server.node.has_ready()
        {
            let ready = &mut self.ready;
            server.node.ready_into(ready);
            out.emit_raft_events(self.id, &mut ready.events);
            // Steps 3 to 5: apply the snapshot and the committed entries, and serve reads.
            server.apply_ready(ready, out);
            // Step 1: send the messages.
            send_all(ready.messages.drain(..), out);
            // Step 2: start the disk write. `handle_durable_write` finishes this step once the write is durable.
            if ready.write.is_some() {
                self.write_to_disk(out);
            }
            if let Some(server) = &mut self.server {
                server.check_leader_change(out);
            }
        }
    }

    /// Starts writing the Raft node's pending write to disk.
    ///
    /// Never inlined, so that the common path stays small: most messages cause no write.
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

/// Returns the indexes of the first and last entry, or `None` if `entries` is empty.
fn index_range(entries: &[Entry]) -> Option<(Index, Index)> {
    Some((entries.first()?.index, entries.last()?.index))
}
