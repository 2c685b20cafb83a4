//! A member: a Raft node, a store and a disk behind the requests of clients.
//!
//! What survives a crash is in [`Member`]; what a process keeps in memory is in [`Server`], and a
//! crash drops all of it. A member never touches the world: it learns the time from an [`Effects`], and
//! hands to it what it wants to happen.

mod directory;
mod faults;
mod inbox;
mod life;
mod record;
mod server;

pub use directory::Directory;
pub(super) use directory::conf_at;
pub use faults::MemberSettings;
pub use record::{Receipt, Record};
pub use server::{Roster, Server, StateCopy};

use super::address::Address;
use super::client::OperationId;
use super::environment::{Alarm, Effect, Effects};
use super::fault::MemberFault;
use super::identity::{self, Owner};
use super::launch::Launch;
use super::options::{TICK_US, WorldOptions};
use super::trace::{Fact, Packet, SharedPacket, WaitReason};
use inbox::Item;
use quorum_raft::{Entry, Envelope, Index, Message, NodeId, PersistentState, Ready};
use quorum_sim::{Clock, Disk, Flight, FlightId, Layered, SimTime, Wal, rng_stream};
use std::sync::Arc;

/// A member of the cluster, running or crashed.
#[derive(Clone, Debug)]
pub struct Member {
    id: NodeId,
    /// The number of the machine that it runs on: that of the member whose usual addresses it has.
    machine: NodeId,
    owner: Owner,
    launch: Option<Arc<Launch>>,
    pub(super) name: Arc<str>,
    client_url: Arc<str>,
    /// When its process last started.
    pub(super) started_at: SimTime,
    /// The member was removed from the cluster, and knows it.
    removed: bool,
    disk: Disk<Record, Receipt>,
    settings: Layered<MemberSettings, MemberFault>,
    clock: Clock,
    /// The state that an empty disk stands for: the first configuration, and nothing else.
    empty: PersistentState,
    /// Whether the disk was replaced by an empty one since the process last ran.
    replaced: bool,
    /// The state that the durable records on the disk add up to.
    stored: PersistentState,
    failure: Option<Arc<str>>,
    /// The exit code that belongs to `failure`.
    exit_code: u8,
    server: Option<Server>,
    /// The size of the database in bytes when the process ended, with its free space.
    db_size: u64,
    /// The commit index of the process when it ended. It gets written, but nobody waits for that.
    commit: Index,
    /// The applied index of the process when it ended.
    applied: Index,
    /// How many times the process has started.
    starts: u64,
    /// Empty between steps; kept to avoid allocations.
    ready: Ready,
}

impl Member {
    /// A member that was never started, with the usual addresses of the member `like`.
    pub(super) fn idle(id: NodeId, like: NodeId, options: &WorldOptions, seed: u64) -> Member {
        let conf = quorum_raft::ConfState::from_voters(options.member_ids());
        let empty = PersistentState::new(conf);
        Member {
            id,
            machine: like,
            owner: Owner::usual(id),
            launch: None,
            name: identity::usual_name(like).into(),
            client_url: identity::usual_client_url(like).into(),
            started_at: SimTime::ZERO,
            removed: false,
            disk: Disk::new(options.disk, rng_stream(seed, "disk", [id.0, 0])),
            settings: Layered::new(MemberSettings {
                disk: options.disk,
                ..MemberSettings::default()
            }),
            clock: Clock::default(),
            stored: empty.clone(),
            empty,
            failure: None,
            exit_code: 0,
            server: None,
            db_size: 0,
            commit: Index(0),
            applied: Index(0),
            starts: 0,
            replaced: false,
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
            server.peers = peers;
        }
    }

    /// The process; `None` if the member is down.
    pub fn server(&self) -> Option<&Server> {
        self.server.as_ref()
    }

    /// The state that the durable records on its disk add up to, damaged or not.
    pub fn stored(&self) -> &PersistentState {
        &self.stored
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
    pub fn disk(&self) -> &Disk<Record, Receipt> {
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
        let since = self.server.as_ref()?.started;
        let reading = since.saturating_add(tick.saturating_mul(TICK_US));
        Some(self.clock.time_of_reading(reading))
    }

    /// Shares memory with another member where both hold the same: the log in memory and on the
    /// disk, and the store if it is equal.
    pub(super) fn share_with(
        &mut self,
        (log, disk): (&PersistentState, &Wal<Record>),
        store: Option<&quorum_kv::Store>,
    ) {
        self.stored.share_log(log);
        let key = |record: &Record| record.entries.last().map(|entry| entry.index);
        self.disk.share_with(disk, key);
        if let Some(server) = &mut self.server {
            server.node.share_log(log);
            server.share_store(store);
        }
    }

    /// How many times the process has started. This is also the number of the present process.
    pub fn starts(&self) -> u64 {
        self.starts
    }

    /// When the next timer of the process runs out; `None` if there is none, or while it is paused.
    pub(super) fn next_timer(&self) -> Option<SimTime> {
        let server = self.server.as_ref()?;
        if self.settings().paused {
            return None;
        }
        let timer = server.node.ticks_until_timer();
        let timer = timer.map(|ticks| server.ticked().saturating_add(ticks));
        let next = timer.into_iter().chain(server.look_at).min();
        self.time_of_tick(next?)
    }

    /// Lets the process notice that time has passed: a timer may have run out.
    pub(super) fn wake(&mut self, out: &mut Effects) {
        self.with_server(out, |_, _| ());
    }

    /// Why a message that arrives now has to wait; `None` if it is handled at once.
    pub(super) fn keeps_waiting(&self) -> Option<WaitReason> {
        let settings = self.settings();
        if settings.paused {
            Some(WaitReason::Paused)
        } else if settings.delay_us > 0 || self.server.as_ref().is_some_and(|s| s.waiting() > 0) {
            Some(WaitReason::Busy)
        } else {
            None
        }
    }

    /// Handles a message.
    pub(super) fn receive(&mut self, from: Address, packet: &Packet, out: &mut Effects) {
        self.with_server(out, |server, out| match packet {
            Packet::Raft(envelope) if server.roster().was_removed(envelope.from) => {
                server.send_away(from, out);
            }
            Packet::Raft(envelope) => match envelope.message {
                Message::Propose { .. } => server.node.step(server.passed_on(envelope.clone())),
                _ => match server.has_lost(envelope) {
                    Some(why) => out.end(Effect::Fail(why)),
                    None => server.node.step(envelope),
                },
            },
            Packet::Request {
                operation,
                call,
                caller,
            } => server.accept(from, *operation, (call, caller), out),
            Packet::Response { operation, result } => {
                // The leader has answered a call that was passed on to it.
                let body = result.as_ref().map(|answer| answer.body.clone());
                server.reply(*operation, body.map_err(|error| *error), out);
            }
            Packet::Upstream { operation, note } => server.upstream(from, *operation, *note, out),
            Packet::Dial { run } if server.serving => {
                out.send(from, Packet::Accepted { run: *run });
            }
            Packet::Dial { run } => out.send(from, Packet::Closed { run: *run }),
            Packet::Removed => out.end(Effect::Leave),
            Packet::Streamed { .. } | Packet::Accepted { .. } | Packet::Closed { .. } => {}
        });
    }

    /// Puts a message into the inbox, to be handled later.
    pub(super) fn keep(
        &mut self,
        id: FlightId,
        flight: Flight<Address, SharedPacket>,
        out: &mut Effects,
    ) {
        self.queue_up(Item::Message(id, flight), out);
    }

    /// Handles an alarm that this member has set.
    pub(super) fn alarm(&mut self, alarm: Alarm, out: &mut Effects) {
        match alarm {
            // The disk goes on while the process is paused or slow.
            Alarm::Synced => self.synced(out),
            Alarm::TakeIn => self.take_in(out),
            _ => {
                if self.keeps_waiting().is_some() {
                    self.queue_up(Item::Alarm(alarm), out);
                } else {
                    self.ring(alarm, out);
                }
            }
        }
    }

    fn ring(&mut self, alarm: Alarm, out: &mut Effects) {
        self.with_server(out, |server, out| match alarm {
            Alarm::RequestTimedOut(operation) => server.time_out(operation, out),
            Alarm::RetryRead(operation) => server.retry_read(operation, out),
            Alarm::Leaderless(since) => server.end_leaderless(since, out),
            Alarm::Advance(left) => server.advance(left, out),
            Alarm::Introduce => server.introduce(out),
            Alarm::Leave => server.take_leave(out),
            Alarm::Stop => out.end(Effect::Stop),
            Alarm::Synced | Alarm::TakeIn => {}
        });
    }

    /// Called when nobody waits for an answer any more: what was not proposed yet never will be.
    pub(super) fn forget(&mut self, operation: OperationId) {
        if let Some(server) = &mut self.server {
            server.forget(operation);
        }
    }

    /// Makes the oldest write durable, if its time has come.
    fn synced(&mut self, out: &mut Effects) {
        let Some((record, receipt)) = self.disk.sync(out.now) else {
            return;
        };
        out.note(|| Fact::Synced {
            member: self.id,
            entries: range_of(&record.entries),
        });
        record.write_to(&mut self.stored);
        if let Some(superseded) = record.supersedes() {
            self.disk.purge(|record| record.reaches_beyond(superseded));
        }
        self.await_sync(out);
        if self.keeps_waiting().is_some() {
            self.queue_up(Item::Receipt(receipt), out);
        } else {
            self.acknowledge(receipt, out);
        }
    }

    /// Sets an alarm for the time at which the next write is durable.
    fn await_sync(&self, out: &mut Effects) {
        if let Some(at) = self.disk.next_sync() {
            out.alarm(at, Alarm::Synced);
        }
    }

    /// Tells the process that a write is durable.
    fn acknowledge(&mut self, receipt: Receipt, out: &mut Effects) {
        send_all(receipt.after_sync.into_iter(), out);
        self.with_server(out, |server, out| {
            server.node.report_persisted(receipt.done);
            server.send_unwanted_away(out);
        });
    }

    /// Brings the clock of the process up to date, calls `act`, and carries out what follows from
    /// it.
    fn with_server(&mut self, out: &mut Effects, act: impl FnOnce(&mut Server, &mut Effects)) {
        let Some(server) = &mut self.server else {
            return;
        };
        server.catch_up(self.clock.read(out.now));
        act(server, out);
        self.pump(out);
        self.end_if_due(out);
    }

    /// Carries out everything that the node asks for. The numbers are those of the duties at [`Ready`].
    fn pump(&mut self, out: &mut Effects) {
        while let Some(server) = &mut self.server
            && server.node.has_ready()
        {
            let ready = &mut self.ready;
            server.node.ready_into(ready);
            out.learned(self.id, &mut ready.events);
            // 3 to 5: the entries, the snapshot and the reads.
            server.take_in(ready, out);
            // 1: the messages.
            send_all(ready.messages.drain(..), out);
            // 2: the write. `acknowledge` does the rest when the write is durable.
            if ready.write.is_some() {
                self.write(out);
            }
            if let Some(server) = &mut self.server {
                server.look_at_leader(out);
            }
        }
    }

    /// Hands the node's write to the disk. (Not inlined into the loop above: most messages need no
    /// write.)
    #[inline(never)]
    fn write(&mut self, out: &mut Effects) {
        let (Some(server), Some(write)) = (&self.server, self.ready.write.take()) else {
            return;
        };
        let entries = range_of(&write.entries);
        let idle = self.disk.unsynced() == 0;
        let (record, receipt) = Record::of(write, server.node.hard_state());
        let times = self.disk.write(out.now, record, receipt);
        out.note(|| Fact::Wrote {
            member: self.id,
            entries,
            written_at: times.written,
            synced_at: times.synced,
        });
        if idle {
            self.await_sync(out);
        }
    }
}

fn send_all(envelopes: impl Iterator<Item = Envelope>, out: &mut Effects) {
    for envelope in envelopes {
        out.send(envelope.to, Packet::Raft(envelope));
    }
}

/// The first and last index of these entries.
fn range_of(entries: &[Entry]) -> Option<(Index, Index)> {
    Some((entries.first()?.index, entries.last()?.index))
}
