//! The request path of a server: validating client calls, submitting them to Raft, applying committed entries and
//! responding.

use super::{CallStage, Command, CommandKind, PendingCall, Server};
use crate::address::Address;
use crate::call::{Call, CallResponseBody};
use crate::client::{ClientError, OperationId};
use crate::environment::{Effects, MemberTimer};
use crate::require::require;
use crate::trace::{Packet, TraceEventKind};
use quorum_kv::{
    AuthRequest, Caller, Credentials, KvError, Request, Response, ResponseBody, V2Response,
};
use quorum_raft::{DropReason, Entry, Payload, Ready};
use std::sync::Arc;

/// The maximum number of committed but unapplied entries. A member that is further behind rejects writes (etcd's
/// `maxGapBetweenApplyAndCommitIndex`).
const MAX_COMMIT_APPLY_GAP: u64 = 5_000;

/// The delay before a call is forwarded to the leader again, in microseconds (50 ms, as in etcd).
pub(super) const FORWARD_RETRY_US: u64 = 50_000;

impl Server {
    /// Handles an incoming call: rejects it, serves it from local state, or dispatches it to Raft.
    pub(in crate::member) fn handle_call(
        &mut self,
        from: Address,
        operation: OperationId,
        call: &Arc<Call>,
        caller: &Caller,
        out: &mut Effects,
    ) {
        if !self.serving {
            if self.options.behaviour().port_closed_until_serving() {
                // The process hasn't opened its client port yet.
                let result = Err(ClientError::ConnectionRefused);
                out.send(from, Packet::response(operation, result));
            }
            return;
        }
        let allowed = self.check_learner_support(call);
        if let Err(error) = allowed.and_then(|()| self.check_permission(call, caller)) {
            let result = Err(error);
            return out.send(from, Packet::response(operation, result));
        }
        match &**call {
            Call::Watch(watch) => return self.start_watch(from, operation, watch, caller, out),
            Call::V2Wait(wait) => return self.start_v2_watch(from, operation, wait, out),
            _ => {}
        }
        let pending = PendingCall {
            from,
            call: call.clone(),
            caller: caller.clone(),
            stage: CallStage::AwaitingLeader,
        };
        self.pending_calls.insert(operation, Box::new(pending));
        if let Some(result) = self.try_serve_locally(operation) {
            return self.respond(operation, result, out);
        }
        let deadline = out.now.after(self.options.request_timeout_us);
        out.set_timer(deadline, MemberTimer::RequestTimedOut(operation));
        self.submit_or_forward_call(operation, out);
    }

    /// Checks that the caller is authorized to make the call. Maintenance calls require admin rights (etcd's
    /// `authMaintenanceServer`), and listing a lease's keys requires permission to read them.
    fn check_permission(&self, call: &Call, caller: &Caller) -> Result<(), ClientError> {
        match call {
            Call::HashKv(_) | Call::Defragment | Call::Snapshot => {
                Ok(self.store.auth().check_admin(caller)?)
            }
            Call::LeaseTimeToLive(lease) if lease.keys => {
                let is_known = !self.store.auth().status().enabled || !caller.user.is_empty();
                require(is_known, ClientError::from(KvError::UserEmpty))?;
                Ok(self
                    .store
                    .check_lease_keys_read_permission(caller, lease.id)?)
            }
            _ => Ok(()),
        }
    }

    /// Rejects the call if this member is a learner and learners don't support the call. A learner only serves
    /// serializable (non-linearizable) reads, v2 reads, status requests and snapshot downloads.
    fn check_learner_support(&self, call: &Call) -> Result<(), ClientError> {
        let local_member = self.membership.get(self.id);
        if !local_member.is_some_and(|info| info.is_learner) {
            return Ok(());
        }
        let is_supported = match call {
            Call::Store(request @ Request::Range(_)) => request.is_serializable(),
            Call::Status | Call::Snapshot | Call::V2Get(_) | Call::V2Leader => true,
            _ => false,
        };
        require(is_supported, ClientError::NotSupportedForLearner)
    }

    /// Returns the result of a call that can be served or rejected from local state, or `None` if the call needs other
    /// members.
    fn try_serve_locally(
        &mut self,
        operation: OperationId,
    ) -> Option<Result<CallResponseBody, ClientError>> {
        let PendingCall { call, caller, .. } = &**self.pending_calls.get(&operation)?;
        Some(match &**call {
            Call::Store(request) => {
                if let Err(error) = request.validate_with_open_range_check(
                    !self
                        .options
                        .behaviour()
                        .txn_allows_put_with_open_ended_delete(),
                ) {
                    return Some(Err(error.into()));
                }
                if request.is_serializable() {
                    let read = self.store.read(caller, request);
                    return Some(read.map(CallResponseBody::Store).map_err(ClientError::from));
                }
                return self.maybe_reject_write(operation).map(Err);
            }
            Call::LeaseList => Ok(self.lease_list()),
            Call::MemberList(false) => Ok(self.member_list()),
            Call::Status => Ok(self.status()),
            Call::HashKv(revision) => self.hash_kv(*revision),
            Call::Defragment => Ok(self.defragment()),
            Call::Snapshot => Ok(CallResponseBody::Snapshot(self.store.save())),
            Call::V2Leader => Ok(CallResponseBody::Leader(
                self.node
                    .leader()
                    .and_then(|leader| self.membership.get(leader))
                    .map(|info| Box::new(info.clone())),
            )),
            Call::V2Health if self.node.leader().is_none() => Ok(CallResponseBody::Health(false)),
            Call::V2Get(request) => {
                let mut request = request.clone();
                request.time = self.unix_us();
                Ok(CallResponseBody::V2(self.store.v2().get(&request).into()))
            }
            _ => return None,
        })
    }

    /// Returns an error if a write must be rejected before it is proposed, because too many committed entries are
    /// unapplied or the storage quota is exceeded. Exceeding the quota also raises the NOSPACE alarm.
    fn maybe_reject_write(&mut self, operation: OperationId) -> Option<ClientError> {
        let Call::Store(request) = &*self.pending_calls.get(&operation)?.call else {
            return None;
        };
        let apply_lag = self.node.commit_index().0 - self.node.applied_index().0;
        if apply_lag > MAX_COMMIT_APPLY_GAP && request.is_write() {
            return Some(ClientError::TooManyRequests);
        }
        let cost = request.quota_cost();
        if cost > 0 && self.options.quota_bytes > 0 {
            let size = self.db_size() + cost;
            if size >= self.options.quota_bytes {
                return Some(self.raise_no_space_alarm());
            }
        }
        None
    }

    pub(super) fn member_list(&self) -> CallResponseBody {
        CallResponseBody::Members {
            member: None,
            members: self.membership.member_infos(),
        }
    }

    /// Submits a pending call to Raft or forwards it to the leader. If no leader is known, queues the call until there
    /// is one.
    fn submit_or_forward_call(&mut self, operation: OperationId, out: &mut Effects) {
        let Some(pending) = self.pending_calls.get(&operation) else {
            return;
        };
        let call = pending.call.clone();
        match &*call {
            // A lagging member may have stale users and passwords, so a login starts with a ReadIndex request.
            Call::Store(Request::Auth(AuthRequest::Authenticate(_))) => {
                self.request_read_index(operation, out);
            }
            Call::Store(request) if request.is_write() => self.propose(operation, request, out),
            Call::Store(_) | Call::MemberList(_) | Call::V2Health => {
                self.request_read_index(operation, out);
            }
            Call::LeaseKeepAlive(_) | Call::LeaseTimeToLive(_) => {
                self.handle_lease_call(operation, &call, out);
            }
            Call::MoveLeader(target) => self.move_leader(operation, *target, out),
            _ => self.handle_membership_call(operation, &call, out),
        }
    }

    /// Proposes a write to Raft. A write must never be proposed twice, because the first proposal may still commit.
    fn propose(&mut self, operation: OperationId, request: &Request, out: &mut Effects) {
        let Some(pending) = self.pending_calls.get(&operation) else {
            return;
        };
        let caller = pending.caller.clone();
        let kind = CommandKind::Request(self.fill_in_ids_and_times(request.clone()));
        let command = Command {
            operation,
            caller,
            order: kind,
        };
        let result = self.node.propose(command.encode());
        self.handle_proposal_result(operation, result, out);
    }

    /// Fills in the parts of a request that must be decided before it enters the log, so that all members apply the
    /// same values. Gives a new lease an ID and at least the minimum TTL, and sets a v2 request's timestamps.
    fn fill_in_ids_and_times(&mut self, mut request: Request) -> Request {
        match &mut request {
            Request::LeaseGrant(grant) => {
                grant.ttl = grant.ttl.max(self.min_lease_ttl());
                if !grant.id.is_some() {
                    grant.id = self.new_lease_id();
                }
            }
            Request::V2(v2) => {
                v2.time = self.unix_us();
                if v2.expiration > 0 {
                    v2.expiration = v2.expiration.saturating_add(v2.time);
                }
            }
            _ => {}
        }
        request
    }

    /// Checks a login's password and, if it is correct, proposes the login to Raft. Called after a ReadIndex request
    /// has brought this member up to date, so that it doesn't check against an old password.
    fn verify_and_propose_login(
        &mut self,
        operation: OperationId,
        login: &Credentials,
        out: &mut Effects,
    ) {
        if let Err(error) = self.store.auth().check_password(login) {
            return self.respond(operation, Err(error.into()), out);
        }
        let login = Request::Auth(AuthRequest::Authenticate(login.clone()));
        self.propose(operation, &login, out);
        if self.call_stage(operation) == Some(CallStage::SubmittedToRaft) {
            // This stage stops `retry_read_or_forwarded_call` from dispatching the login again.
            self.set_call_stage(operation, CallStage::ReadIndexConfirmed);
        }
    }

    fn handle_proposal_result(
        &mut self,
        operation: OperationId,
        result: Result<(), DropReason>,
        out: &mut Effects,
    ) {
        match result {
            Ok(()) => self.set_call_stage(operation, CallStage::SubmittedToRaft),
            // During a leadership transfer, etcd's leader fails the call. Here the call waits for the next leader
            // instead.
            Err(DropReason::NoLeader | DropReason::Transferring | DropReason::NotAVoter) => {
                self.hold_until_leader(operation, out);
            }
            Err(DropReason::TooMuchUncommitted) => {
                self.respond(operation, Err(ClientError::TooManyRequests), out);
            }
            Err(DropReason::ForwardingDisabled) => {
                self.respond(operation, Err(ClientError::NotLeader), out);
            }
        }
    }

    /// Sends a ReadIndex request, which asks the leader for the log index that must be applied before a linearizable
    /// read can be served.
    fn request_read_index(&mut self, operation: OperationId, out: &mut Effects) {
        self.last_read_id += 1;
        self.read_index_requests
            .insert(self.last_read_id, operation);
        let result = self.node.read_index(self.last_read_id);
        if result.is_ok() {
            self.schedule_read_retry(operation, out);
        }
        self.handle_proposal_result(operation, result, out);
    }

    pub(super) fn schedule_read_retry(&mut self, operation: OperationId, out: &mut Effects) {
        let retry = out.now.after(self.options.read_retry_us());
        out.set_timer(retry, MemberTimer::RetryReadIndex(operation));
    }

    /// Dispatches the calls that were queued while no leader was available.
    pub(super) fn dispatch_held_calls(&mut self, out: &mut Effects) {
        if self.awaiting_leader.is_empty() {
            return;
        }
        for operation in std::mem::take(&mut self.awaiting_leader) {
            if self.call_stage(operation) == Some(CallStage::AwaitingLeader) {
                self.submit_or_forward_call(operation, out);
            }
        }
    }

    /// Sends a pending call's ReadIndex request again, or forwards the call to the leader again. Writes are never
    /// retried.
    ///
    /// Like etcd, the server retries periodically, because a dropped message or a leader change can lose an attempt.
    pub(in crate::member) fn retry_read_or_forwarded_call(
        &mut self,
        operation: OperationId,
        out: &mut Effects,
    ) {
        if matches!(
            self.call_stage(operation),
            Some(CallStage::SubmittedToRaft | CallStage::Forwarded)
        ) {
            self.submit_or_forward_call(operation, out);
        }
    }

    /// Updates pending calls after a leader change.
    ///
    /// Calls that were forwarded to the old leader are forwarded again. Pending reads wait for their retry timer by
    /// default. With [`crate::WorldOptions::as_etcd`] they fail instead, as in etcd, and the client retries
    /// immediately.
    pub(super) fn handle_leader_change(&mut self, out: &mut Effects) {
        // Wait briefly, because the new leader must first hear from its followers.
        let retry_at = out.now.after(FORWARD_RETRY_US);
        for operation in self.find_pending_calls(|pending| pending.stage == CallStage::Forwarded) {
            out.set_timer(retry_at, MemberTimer::RetryReadIndex(operation));
        }
        if !self.options.as_etcd {
            return;
        }
        let is_read = |call: &Call| match call {
            Call::Store(request) => !request.is_write(),
            Call::MemberList(_) | Call::V2Health => true,
            _ => false,
        };
        let is_pending_read = |pending: &PendingCall| {
            matches!(
                pending.stage,
                CallStage::AwaitingLeader | CallStage::SubmittedToRaft
            ) && is_read(&pending.call)
        };
        for operation in self.find_pending_calls(is_pending_read) {
            self.respond(operation, Err(ClientError::LeaderChanged), out);
        }
    }

    /// Drops a call that the client has abandoned, if the call is still waiting for a leader.
    pub(in crate::member) fn cancel_call_if_awaiting_leader(&mut self, operation: OperationId) {
        if self.call_stage(operation) == Some(CallStage::AwaitingLeader) {
            self.pending_calls.remove(&operation);
        }
    }

    /// Fails a pending call whose server-side request timeout has expired.
    pub(in crate::member) fn handle_call_timeout(
        &mut self,
        operation: OperationId,
        out: &mut Effects,
    ) {
        let Some(pending) = self.pending_calls.get(&operation) else {
            return;
        };
        let result = match (&*pending.call, &pending.stage) {
            (Call::V2Health, _) => Ok(CallResponseBody::Health(false)),
            (_, CallStage::TransferringLeadership(_)) => Err(ClientError::TimeoutLeaderTransfer),
            // The write was never proposed, so etcd's server reports that its own deadline was exceeded.
            (call, CallStage::AwaitingLeader) if call.is_write() && self.options.as_etcd => {
                Err(ClientError::DeadlineExceeded)
            }
            (Call::LeaseKeepAlive(_), _)
                if self.options.behaviour().keep_alive_needs_leader()
                    && self.node.leader().is_none() =>
            {
                Err(ClientError::NoLeader)
            }
            _ => Err(ClientError::RequestTimedOut),
        };
        self.respond(operation, result, out);
    }

    /// Applies the snapshot and the committed entries in `ready`, and responds to the writes and reads that they
    /// complete. Removes the snapshot, entries and reads from `ready`.
    ///
    /// The numbered comments in the body follow the list of steps in the documentation of [`Ready`].
    pub(in crate::member) fn apply_ready(&mut self, ready: &mut Ready, out: &mut Effects) {
        // Step 4: apply the snapshot before any entries.
        if let Some(snapshot) = ready.snapshot.take() {
            self.apply_snapshot(&snapshot);
            self.notify_watchers(out);
        }
        // Step 3: apply the committed entries.
        for entry in &ready.committed {
            self.apply_entry(entry, out);
        }
        if let Some(last) = ready.committed.last() {
            self.node.report_applied(last.index);
            self.maybe_trigger_snapshot();
        }
        ready.committed.clear();
        // Step 5: serve the reads whose read index has been applied.
        for read in ready.reads.drain(..) {
            let operation = self.read_index_requests.remove(&read.read.id);
            if let Some(operation) = operation
                && let Some(pending) = self.pending_calls.get_mut(&operation)
            {
                pending.stage = CallStage::ReadIndexConfirmed;
                self.reads_awaiting_apply.push((read.index, operation));
            }
        }
        self.serve_confirmed_reads(out);
    }

    /// Applies a committed entry to the state machine.
    ///
    /// Never inlined, so that the common path stays small: most messages commit nothing.
    #[inline(never)]
    fn apply_entry(&mut self, entry: &Entry, out: &mut Effects) {
        let command = match &entry.payload {
            Payload::Command(data) => out.decode_command(entry.index, data),
            Payload::Noop => None,
            Payload::ConfChange(change) => {
                self.emit_applied_event(entry, None, out);
                return self.apply_conf_change(change, out);
            }
        };
        let Some(command) = command else {
            return self.emit_applied_event(entry, None, out);
        };
        let operation = command.operation;
        if let CommandKind::Request(request) = &command.order {
            let result = self.store.apply_as(&command.caller, request);
            self.emit_applied_event(entry, Some(operation), out);
            return self.handle_request_applied(operation, request, result, out);
        }
        self.emit_applied_event(entry, None, out);
        self.apply_internal_command(operation, command.order.clone(), out);
    }

    fn emit_applied_event(
        &mut self,
        entry: &Entry,
        operation: Option<OperationId>,
        out: &mut Effects,
    ) {
        out.emit(|| TraceEventKind::Applied {
            member: self.id,
            index: entry.index,
            operation: operation.filter(|operation| operation.0 > 0),
            revision: self.store.revision(),
        });
    }

    fn handle_request_applied(
        &mut self,
        operation: OperationId,
        request: &Request,
        result: Result<Response, KvError>,
        out: &mut Effects,
    ) {
        self.peak_db_size = self.peak_db_size.max(self.store.size_in_use());
        if let Ok(response) = &result {
            self.track_lease_change(request, response);
            if let Request::LeaseRevoke(id) = request {
                self.fail_expired_lease_keep_alives(*id, out);
            }
            if let ResponseBody::V2(V2Response::Event(_) | V2Response::Synced) = &response.body {
                self.schedule_expiry_check();
                self.notify_v2_watchers(out);
            }
        }
        let body = match (request, result) {
            // The password may have changed since it was checked before the proposal.
            (Request::Auth(AuthRequest::Authenticate(login)), Ok(_)) => {
                let checked = self.store.auth().check_password(login);
                checked
                    .map(CallResponseBody::Token)
                    .map_err(ClientError::from)
            }
            (_, result) => result
                .map(CallResponseBody::Store)
                .map_err(ClientError::from),
        };
        self.respond(operation, body, out);
        self.notify_watchers(out);
    }

    fn serve_confirmed_reads(&mut self, out: &mut Effects) {
        if self.reads_awaiting_apply.is_empty() {
            return;
        }
        let applied = self.node.applied_index();
        let mut due = std::mem::take(&mut self.reads_awaiting_apply);
        self.reads_awaiting_apply = due.extract_if(.., |(index, _)| *index > applied).collect();
        for (_, operation) in due {
            let Some(pending) = self.pending_calls.get(&operation) else {
                continue;
            };
            let call = pending.call.clone();
            let result = match &*call {
                Call::Store(Request::Auth(AuthRequest::Authenticate(login))) => {
                    self.verify_and_propose_login(operation, login, out);
                    continue;
                }
                Call::Store(request) => {
                    let read = self.store.read(&pending.caller, request);
                    read.map(CallResponseBody::Store).map_err(ClientError::from)
                }
                Call::V2Health => Ok(CallResponseBody::Health(true)),
                _ => Ok(self.member_list()),
            };
            self.respond(operation, result, out);
        }
    }
}
