//! Watches: streams of the changes of keys.

use super::Server;
use crate::address::Address;
use crate::call::{Answer, AnswerBody, V2Wait, WatchAnswer, WatchCall};
use crate::client::{ClientError, OperationId};
use crate::environment::{Alarm, Effects};
use crate::trace::{Packet, Upstream};
use quorum_kv::{Caller, KeyRange, KvError, V2Response, WatchFilter};
use quorum_sim::SimTime;

/// The error for a range that ends before it begins.
const EMPTY_RANGE: &str = "mvcc: watcher range is empty";

/// A watch that is under way.
#[derive(Clone, Debug)]
pub(super) struct Watcher {
    operation: OperationId,
    to: Address,
    what: Watched,
    /// The number of messages that were sent.
    parts: u64,
}

#[derive(Clone, Debug)]
enum Watched {
    Keys {
        filter: WatchFilter,
        require_leader: bool,
        /// The first revision that was not sent yet.
        next: i64,
    },
    /// Waits for one change of the version 2 store after the index `seen`. `index` was that of the
    /// store when the wait began.
    V2 { wait: V2Wait, seen: u64, index: u64 },
}

impl Server {
    /// Begins a watch.
    pub(super) fn watch(
        &mut self,
        to: Address,
        operation: OperationId,
        (call, caller): (&WatchCall, &Caller),
        out: &mut Effects,
    ) {
        let request = &call.request;
        let range = KeyRange::new(&request.key, &request.range_end);
        let refused = if call.require_leader && self.node.leader().is_none() {
            Some(Err(ClientError::NoLeader))
        } else if let Err(error) = self.store.check_read_permission(caller, &range) {
            Some(Ok(self.canceled(&error, 0)))
        } else if !range.is_point() && range.bounds().is_none() {
            Some(Ok(self.canceled(&EMPTY_RANGE, 0)))
        } else {
            None
        };
        if let Some(result) = refused {
            return out.send(to, Packet::response(operation, result));
        }
        let next = match request.start_revision {
            wanted if wanted > 0 => wanted,
            _ => self.store.revision().0 as i64 + 1,
        };
        let what = Watched::Keys {
            filter: WatchFilter {
                range,
                prev_kv: request.prev_kv,
                no_put: request.no_put,
                no_delete: request.no_delete,
            },
            require_leader: call.require_leader,
            next,
        };
        let mut watcher = self.set_up(operation, to, what, out);
        if self.tell(&mut watcher, out) {
            self.watchers.push(watcher);
        }
    }

    /// Tells a client that its watch is set up.
    fn set_up(
        &self,
        operation: OperationId,
        to: Address,
        what: Watched,
        out: &mut Effects,
    ) -> Watcher {
        let parts = 0;
        let mut watcher = Watcher {
            operation,
            to,
            what,
            parts,
        };
        let created = WatchAnswer {
            created: true,
            ..WatchAnswer::default()
        };
        watcher.send(self.watch_answer(created), out);
        watcher
    }

    fn watch_answer(&self, part: WatchAnswer) -> Answer {
        self.answer_of(AnswerBody::Watch(part.into()), self.store.revision().0)
    }

    fn canceled(&self, error: &dyn std::fmt::Display, compact_revision: u64) -> Answer {
        let part = WatchAnswer {
            canceled: Some(error.to_string()),
            compact_revision,
            ..WatchAnswer::default()
        };
        self.answer_of(AnswerBody::Watch(part.into()), 0)
    }

    /// Sends a watcher the events that it has not got yet. Returns `false` if they are compacted,
    /// because a snapshot has overtaken the watcher.
    fn tell(&self, watcher: &mut Watcher, out: &mut Effects) -> bool {
        let Watched::Keys { filter, next, .. } = &mut watcher.what else {
            return true;
        };
        let mut parts = Vec::new();
        while *next <= self.store.revision().0 as i64 {
            match self.store.watch(filter, *next) {
                Ok(batch) => {
                    *next = batch.next;
                    if !batch.events.is_empty() {
                        parts.push(batch.events);
                    }
                }
                Err(compacted) => {
                    let result = Ok(self.canceled(&KvError::Compacted, compacted as u64));
                    out.send(watcher.to, Packet::response(watcher.operation, result));
                    return false;
                }
            }
        }
        for events in parts {
            let part = WatchAnswer {
                events,
                ..WatchAnswer::default()
            };
            watcher.send(self.watch_answer(part), out);
        }
        true
    }

    /// Called when entries were applied: sends the watchers what is new, revision by revision.
    pub(super) fn tell_watchers(&mut self, out: &mut Effects) {
        self.tell_each(Server::tell, out);
    }

    /// Called when the store of version 2 has changed.
    pub(super) fn tell_v2_watchers(&mut self, out: &mut Effects) {
        self.tell_each(|server, watcher, out| !server.tell_v2(watcher, out), out);
    }

    /// Keeps the watchers for which `tell` returns `true`.
    fn tell_each(
        &mut self,
        tell: fn(&Server, &mut Watcher, &mut Effects) -> bool,
        out: &mut Effects,
    ) {
        let mut watchers = std::mem::take(&mut self.watchers);
        watchers.retain_mut(|watcher| tell(self, watcher, out));
        self.watchers = watchers;
    }

    /// Handles a message of a client about its stream.
    pub(in crate::member) fn upstream(
        &mut self,
        from: Address,
        operation: OperationId,
        note: Upstream,
        out: &mut Effects,
    ) {
        let place = self.watchers.iter().position(|w| w.operation == operation);
        match (note, place) {
            (Upstream::Cancel, _) => {
                self.pending.remove(&operation);
                self.watchers.retain(|w| w.operation != operation);
            }
            (Upstream::Ping, Some(place)) => {
                let answer = self.answer_of(AnswerBody::Done, self.store.revision().0);
                let packet = self.watchers[place].message(answer);
                out.send(from, packet);
            }
            (Upstream::Progress, Some(place)) => {
                let answer = self.watch_answer(WatchAnswer::default());
                self.watchers[place].send(answer, out);
            }
            (Upstream::Ping | Upstream::Progress, None) => {
                // An earlier process began the stream.
                let result = Err(ClientError::ConnectionLost);
                out.send(from, Packet::response(operation, result));
            }
        }
    }

    /// Notes when the member loses its leader, and when it has one again.
    pub(super) fn judge_leaderless(&mut self, out: &mut Effects) {
        let leaderless = self.node.leader().is_none();
        if leaderless == self.leaderless_since.is_some() {
            return;
        }
        self.leaderless_since = leaderless.then_some(out.now);
        if leaderless && self.watchers.iter().any(Watcher::needs_leader) {
            // etcd checks once per election timeout whether there is a leader, and gives up at the
            // third check without one.
            let third = out.now.after(3 * self.election_us());
            out.alarm(third, Alarm::Leaderless(out.now));
        }
    }

    /// Ends the streams that need a leader, if there has been none since `since`.
    pub(in crate::member) fn end_leaderless(&mut self, since: SimTime, out: &mut Effects) {
        if self.leaderless_since != Some(since) {
            return;
        }
        for ended in self
            .watchers
            .extract_if(.., |watcher| watcher.needs_leader())
        {
            let result = Err(ClientError::NoLeader);
            out.send(ended.to, Packet::response(ended.operation, result));
        }
    }
}

// Version 2.

impl Server {
    /// Begins to wait for the next change of a key.
    pub(super) fn wait_v2(
        &mut self,
        to: Address,
        operation: OperationId,
        wait: &V2Wait,
        out: &mut Effects,
    ) {
        let (index, since) = (self.store.v2().index(), wait.index.unwrap_or(0));
        let what = Watched::V2 {
            wait: wait.clone(),
            seen: index.max(since.saturating_sub(1)),
            index,
        };
        // The header of the answer is sent at once, to say that the watch is set up.
        let watcher = self.set_up(operation, to, what, out);
        let found = self.store.v2().watch(&wait.key, wait.recursive, since);
        match found.transpose() {
            None => self.watchers.push(watcher),
            Some(found) => self.end_wait(&watcher, found.into(), out),
        }
    }

    /// Sends the change that a client waits for. Returns whether it has happened.
    fn tell_v2(&self, watcher: &Watcher, out: &mut Effects) -> bool {
        let Watched::V2 { wait, seen, index } = &watcher.what else {
            return false;
        };
        let found = self.store.v2().next_event(&wait.key, wait.recursive, *seen);
        let Some(mut event) = found else {
            return false;
        };
        event.etcd_index = *index;
        self.end_wait(watcher, Ok(event).into(), out);
        true
    }

    fn end_wait(&self, watcher: &Watcher, response: V2Response, out: &mut Effects) {
        let answer = self.answer_of(AnswerBody::V2(response), self.store.revision().0);
        out.send(watcher.to, Packet::response(watcher.operation, Ok(answer)));
    }
}

impl Watcher {
    fn needs_leader(&self) -> bool {
        matches!(self.what, Watched::Keys { require_leader, .. } if require_leader)
    }

    /// Sends the next message of the stream.
    fn send(&mut self, answer: Answer, out: &mut Effects) {
        self.parts += 1;
        out.send(self.to, self.message(answer));
    }

    /// A message with the number of the last one.
    fn message(&self, answer: Answer) -> Packet {
        Packet::Streamed {
            operation: self.operation,
            number: self.parts,
            answer: answer.into(),
        }
    }
}
