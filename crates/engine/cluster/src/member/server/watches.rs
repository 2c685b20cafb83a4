//! The server side of watches, which stream key changes to clients.

use super::Server;
use crate::address::Address;
use crate::call::{CallResponse, CallResponseBody, V2Wait, WatchCall, WatchResponse};
use crate::client::{ClientError, OperationId};
use crate::environment::{Effects, MemberTimer};
use crate::trace::{Packet, StreamRequest};
use quorum_kv::{Caller, KeyRange, KvError, V2Response, WatchFilter};
use quorum_sim::SimTime;

/// The error that etcd returns for a watch whose key range is empty.
const EMPTY_RANGE_MESSAGE: &str = "mvcc: watcher range is empty";

/// The server-side state of an active watch.
#[derive(Clone, Debug)]
pub(super) struct Watcher {
    operation: OperationId,
    client_address: Address,
    target: WatchTarget,
    /// The number of messages sent on the stream, which is also the sequence number of the latest message.
    messages_sent: u64,
}

#[derive(Clone, Debug)]
enum WatchTarget {
    Keys {
        filter: WatchFilter,
        require_leader: bool,
        /// The first revision that hasn't been sent to the client yet.
        next_revision: i64,
    },
    /// A watch of etcd's v2 API, which completes at the first matching change after `after_index`. `start_etcd_index`
    /// is the index at which the watch began, and is reported in the response. Both count changes to the v2 store, and
    /// aren't Raft log indexes.
    V2 {
        request: V2Wait,
        after_index: u64,
        start_etcd_index: u64,
    },
}

impl Server {
    /// Starts a v3 watch and sends any past events that it requests. Rejects the watch if its range is empty, if the
    /// caller lacks permission, or if the call sets `require_leader` and this member has no leader.
    pub(super) fn start_watch(
        &mut self,
        to: Address,
        operation: OperationId,
        call: &WatchCall,
        caller: &Caller,
        out: &mut Effects,
    ) {
        let request = &call.request;
        let range = KeyRange::new(&request.key, &request.range_end);
        let rejection = if call.require_leader && self.node.leader().is_none() {
            Some(Err(ClientError::NoLeader))
        } else if let Err(error) = self.store.check_read_permission(caller, &range) {
            Some(Ok(self.watch_canceled_response(&error, 0)))
        } else if !range.is_point() && range.bounds().is_none() {
            Some(Ok(self.watch_canceled_response(&EMPTY_RANGE_MESSAGE, 0)))
        } else {
            None
        };
        if let Some(result) = rejection {
            return out.send(to, Packet::response(operation, result));
        }
        let next = match request.start_revision {
            wanted if wanted > 0 => wanted,
            _ => self.store.revision().0 as i64 + 1,
        };
        let target = WatchTarget::Keys {
            filter: WatchFilter {
                range,
                prev_kv: request.prev_kv,
                no_put: request.no_put,
                no_delete: request.no_delete,
            },
            require_leader: call.require_leader,
            next_revision: next,
        };
        let mut watcher = self.create_watcher(operation, to, target, out);
        if self.sync_watcher(&mut watcher, out) {
            self.watchers.push(watcher);
        }
    }

    /// Creates a watcher and sends the client the "created" response.
    fn create_watcher(
        &self,
        operation: OperationId,
        to: Address,
        target: WatchTarget,
        out: &mut Effects,
    ) -> Watcher {
        let messages_sent = 0;
        let mut watcher = Watcher {
            operation,
            client_address: to,
            target,
            messages_sent,
        };
        let created = WatchResponse {
            created: true,
            ..WatchResponse::default()
        };
        watcher.send(self.watch_response(created), out);
        watcher
    }

    fn watch_response(&self, watch_response: WatchResponse) -> CallResponse {
        self.build_response(
            CallResponseBody::Watch(watch_response.into()),
            self.store.revision().0,
        )
    }

    fn watch_canceled_response(
        &self,
        error: &dyn std::fmt::Display,
        compact_revision: u64,
    ) -> CallResponse {
        let watch_response = WatchResponse {
            canceled: Some(error.to_string()),
            compact_revision,
            ..WatchResponse::default()
        };
        self.build_response(CallResponseBody::Watch(watch_response.into()), 0)
    }

    /// Sends a watcher the events that it hasn't received yet. If those revisions have been compacted, for example
    /// after the member installed a snapshot, cancels the watch and returns `false`.
    fn sync_watcher(&self, watcher: &mut Watcher, out: &mut Effects) -> bool {
        let WatchTarget::Keys {
            filter,
            next_revision: next,
            ..
        } = &mut watcher.target
        else {
            return true;
        };
        let mut batches = Vec::new();
        while *next <= self.store.revision().0 as i64 {
            match self.store.watch(filter, *next) {
                Ok(batch) => {
                    *next = batch.next;
                    if !batch.events.is_empty() {
                        batches.push(batch.events);
                    }
                }
                Err(compacted) => {
                    let result =
                        Ok(self.watch_canceled_response(&KvError::Compacted, compacted as u64));
                    out.send(
                        watcher.client_address,
                        Packet::response(watcher.operation, result),
                    );
                    return false;
                }
            }
        }
        for events in batches {
            let watch_response = WatchResponse {
                events,
                ..WatchResponse::default()
            };
            watcher.send(self.watch_response(watch_response), out);
        }
        true
    }

    /// Sends newly applied events to all v3 watchers, in revision order.
    pub(super) fn notify_watchers(&mut self, out: &mut Effects) {
        self.retain_watchers(Server::sync_watcher, out);
    }

    /// Completes the v2 watches whose awaited change has happened.
    pub(super) fn notify_v2_watchers(&mut self, out: &mut Effects) {
        self.retain_watchers(
            |server, watcher, out| !server.notify_v2_watcher(watcher, out),
            out,
        );
    }

    /// Calls `keep` on each watcher, and removes the watchers for which it returns `false`.
    fn retain_watchers(
        &mut self,
        keep: fn(&Server, &mut Watcher, &mut Effects) -> bool,
        out: &mut Effects,
    ) {
        let mut watchers = std::mem::take(&mut self.watchers);
        watchers.retain_mut(|watcher| keep(self, watcher, out));
        self.watchers = watchers;
    }

    /// Handles a client's cancel, ping or progress request on an open stream.
    pub(in crate::member) fn handle_stream_request(
        &mut self,
        from: Address,
        operation: OperationId,
        request: StreamRequest,
        out: &mut Effects,
    ) {
        let index = self.watchers.iter().position(|w| w.operation == operation);
        match (request, index) {
            (StreamRequest::Cancel, _) => {
                self.pending_calls.remove(&operation);
                self.watchers.retain(|w| w.operation != operation);
            }
            (StreamRequest::Ping, Some(index)) => {
                let response = self.build_response(CallResponseBody::Done, self.store.revision().0);
                let packet = self.watchers[index].stream_packet(response);
                out.send(from, packet);
            }
            (StreamRequest::Progress, Some(index)) => {
                let response = self.watch_response(WatchResponse::default());
                self.watchers[index].send(response, out);
            }
            (StreamRequest::Ping | StreamRequest::Progress, None) => {
                // The stream was opened before the member restarted.
                let result = Err(ClientError::ConnectionLost);
                out.send(from, Packet::response(operation, result));
            }
        }
    }

    /// Records the time at which the member lost its leader, or clears it when there is a leader again. On a loss, sets
    /// a timer to cancel the watches that were opened with `require_leader`.
    pub(super) fn update_leaderless_since(&mut self, out: &mut Effects) {
        let leaderless = self.node.leader().is_none();
        if leaderless == self.leaderless_since.is_some() {
            return;
        }
        self.leaderless_since = leaderless.then_some(out.now);
        if leaderless && self.watchers.iter().any(Watcher::needs_leader) {
            // etcd checks for a leader once per election timeout, and cancels the watches after three failed checks.
            let deadline = out.now.after(3 * self.election_timeout_us());
            out.set_timer(deadline, MemberTimer::NoLeaderTimeout(out.now));
        }
    }

    /// Cancels the watches that were opened with `require_leader`, if the member lost its leader at `since` and has had
    /// none since then.
    pub(in crate::member) fn cancel_leaderless_watches(
        &mut self,
        since: SimTime,
        out: &mut Effects,
    ) {
        if self.leaderless_since != Some(since) {
            return;
        }
        for canceled in self
            .watchers
            .extract_if(.., |watcher| watcher.needs_leader())
        {
            let result = Err(ClientError::NoLeader);
            out.send(
                canceled.client_address,
                Packet::response(canceled.operation, result),
            );
        }
    }
}

// Watches of the v2 API.

impl Server {
    /// Starts a v2 watch, which waits for the next change to a key.
    pub(super) fn start_v2_watch(
        &mut self,
        to: Address,
        operation: OperationId,
        wait: &V2Wait,
        out: &mut Effects,
    ) {
        let (index, since) = (self.store.v2().index(), wait.index.unwrap_or(0));
        let target = WatchTarget::V2 {
            request: wait.clone(),
            after_index: index.max(since.saturating_sub(1)),
            start_etcd_index: index,
        };
        // The response header is sent immediately, to confirm that the watch is established.
        let watcher = self.create_watcher(operation, to, target, out);
        let found = self.store.v2().watch(&wait.key, wait.recursive, since);
        match found.transpose() {
            None => self.watchers.push(watcher),
            Some(found) => self.finish_v2_watch(&watcher, found.into(), out),
        }
    }

    /// Sends a v2 watcher the change that it is waiting for, if the change has happened. Returns whether the watch is
    /// complete.
    fn notify_v2_watcher(&self, watcher: &Watcher, out: &mut Effects) -> bool {
        let WatchTarget::V2 {
            request: wait,
            after_index,
            start_etcd_index,
        } = &watcher.target
        else {
            return false;
        };
        let found = self
            .store
            .v2()
            .next_event(&wait.key, wait.recursive, *after_index);
        let Some(mut event) = found else {
            return false;
        };
        event.etcd_index = *start_etcd_index;
        self.finish_v2_watch(watcher, Ok(event).into(), out);
        true
    }

    fn finish_v2_watch(&self, watcher: &Watcher, v2_response: V2Response, out: &mut Effects) {
        let response =
            self.build_response(CallResponseBody::V2(v2_response), self.store.revision().0);
        out.send(
            watcher.client_address,
            Packet::response(watcher.operation, Ok(response)),
        );
    }
}

impl Watcher {
    fn needs_leader(&self) -> bool {
        matches!(self.target, WatchTarget::Keys { require_leader, .. } if require_leader)
    }

    /// Sends `response` on the watch stream with the next sequence number.
    fn send(&mut self, response: CallResponse, out: &mut Effects) {
        self.messages_sent += 1;
        out.send(self.client_address, self.stream_packet(response));
    }

    /// Wraps `response` in a stream packet with the current sequence number, without incrementing the number.
    fn stream_packet(&self, response: CallResponse) -> Packet {
        Packet::Streamed {
            operation: self.operation,
            number: self.messages_sent,
            answer: response.into(),
        }
    }
}
