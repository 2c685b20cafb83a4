//! Calls: how they are accepted, checked, handed to Raft and answered.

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

/// The most committed entries that a member may still have to apply when it accepts a write (etcd's
/// `maxGapBetweenApplyAndCommitIndex`).
const MAX_COMMIT_APPLY_GAP: u64 = 5_000;

/// The microseconds until a call for the leader is forwarded again (etcd: 50 ms).
pub(super) const FORWARD_RETRY_US: u64 = 50_000;

impl Server {
    /// Accepts a call, or refuses it.
    pub(in crate::member) fn handle_call(
        &mut self,
        from: Address,
        operation: OperationId,
        (call, caller): (&Arc<Call>, &Caller),
        out: &mut Effects,
    ) {
        if !self.serving {
            if self.options.behaviour().port_closed_until_serving() {
                // The port of the process is not open yet.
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
            Call::Watch(watch) => return self.start_watch(from, operation, (watch, caller), out),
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
        self.dispatch_call(operation, out);
    }

    /// Checks what the caller may do. Maintenance needs the administrator (etcd's
    /// `authMaintenanceServer`); the keys of a lease are shown to users who may read them.
    fn check_permission(&self, call: &Call, caller: &Caller) -> Result<(), ClientError> {
        match call {
            Call::HashKv(_) | Call::Defragment | Call::Snapshot => {
                Ok(self.store.auth().check_admin(caller)?)
            }
            Call::LeaseTimeToLive(lease) if lease.keys => {
                let is_known = !self.store.auth().status().enabled || !caller.user.is_empty();
                require(is_known, ClientError::from(KvError::UserEmpty))?;
                Ok(self.store.check_lease_permission(caller, lease.id)?)
            }
            _ => Ok(()),
        }
    }

    /// Checks that this member can answer the call. A learner answers only serializable reads and
    /// questions about itself, and can be copied.
    fn check_learner_support(&self, call: &Call) -> Result<(), ClientError> {
        let local_member = self.membership.get(self.id);
        if !local_member.is_some_and(|info| info.is_learner) {
            return Ok(());
        }
        let possible = match call {
            Call::Store(request @ Request::Range(_)) => request.is_serializable(),
            Call::Status | Call::Snapshot | Call::V2Get(_) | Call::V2Leader => true,
            _ => false,
        };
        require(possible, ClientError::NotSupportedForLearner)
    }

    /// Answers a call that needs no other member; `None` if it needs one.
    fn try_serve_locally(
        &mut self,
        operation: OperationId,
    ) -> Option<Result<CallResponseBody, ClientError>> {
        let PendingCall { call, caller, .. } = &**self.pending_calls.get(&operation)?;
        Some(match &**call {
            Call::Store(request) => {
                if let Err(error) = request.validate_with(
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

    /// Returns why a write is refused before it is proposed, if it is.
    fn maybe_reject_write(&mut self, operation: OperationId) -> Option<ClientError> {
        let Call::Store(request) = &*self.pending_calls.get(&operation)?.call else {
            return None;
        };
        let behind = self.node.commit_index().0 - self.node.applied_index().0;
        if behind > MAX_COMMIT_APPLY_GAP && request.is_write() {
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

    /// Hands a call to Raft, or holds it until there is a leader.
    fn dispatch_call(&mut self, operation: OperationId, out: &mut Effects) {
        let Some(pending) = self.pending_calls.get(&operation) else {
            return;
        };
        let call = pending.call.clone();
        match &*call {
            // A member that is behind may not know the present users and passwords.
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

    /// Proposes a write. This must happen only once, since the first copy may still commit.
    fn propose(&mut self, operation: OperationId, request: &Request, out: &mut Effects) {
        let Some(pending) = self.pending_calls.get(&operation) else {
            return;
        };
        let caller = pending.caller.clone();
        let kind = CommandKind::Request(self.prepare_request(request.clone()));
        let command = Command {
            operation,
            caller,
            order: kind,
        };
        let result = self.node.propose(command.encode());
        self.handle_proposal_result(operation, result, out);
    }

    /// Fills in what only the member that accepts a request knows.
    fn prepare_request(&mut self, mut request: Request) -> Request {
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

    /// Goes on with a login when this member knows the present passwords: proposes it, unless the
    /// password is wrong.
    fn authenticate(&mut self, operation: OperationId, login: &Credentials, out: &mut Effects) {
        if let Err(error) = self.store.auth().check_password(login) {
            return self.respond(operation, Err(error.into()), out);
        }
        let login = Request::Auth(AuthRequest::Authenticate(login.clone()));
        self.propose(operation, &login, out);
        if self.call_stage(operation) == Some(CallStage::Proposed) {
            // This stage keeps it from being asked for again.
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
            Ok(()) => self.set_call_stage(operation, CallStage::Proposed),
            // A leader of etcd drops the call with an error while it hands over. But the call can
            // as well wait for the next leader.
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

    /// Asks the leader from which index on a read may be answered.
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

    /// Hands the calls that were held to the leader that is known now.
    pub(super) fn dispatch_held_calls(&mut self, out: &mut Effects) {
        if self.awaiting_leader.is_empty() {
            return;
        }
        for operation in std::mem::take(&mut self.awaiting_leader) {
            if self.call_stage(operation) == Some(CallStage::AwaitingLeader) {
                self.dispatch_call(operation, out);
            }
        }
    }

    /// Asks again for a read index, which may have been lost with a message or a leader. etcd does
    /// so from time to time, too. A write is never proposed twice.
    pub(in crate::member) fn retry_read(&mut self, operation: OperationId, out: &mut Effects) {
        if matches!(
            self.call_stage(operation),
            Some(CallStage::Proposed | CallStage::Forwarded)
        ) {
            self.dispatch_call(operation, out);
        }
    }

    /// Called when there is another leader: calls that were forwarded to the last one are forwarded
    /// again. etcd fails the reads that are under way, and its client asks again at once. Where
    /// `as_etcd` is off, such a read is asked for again when its time has come.
    pub(super) fn handle_leader_change(&mut self, out: &mut Effects) {
        // The new leader has to hear from the others first.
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
                CallStage::AwaitingLeader | CallStage::Proposed
            ) && is_read(&pending.call)
        };
        for operation in self.find_pending_calls(is_pending_read) {
            self.respond(operation, Err(ClientError::LeaderChanged), out);
        }
    }

    /// Drops a call that the client has given up, if it still waits for a leader.
    pub(in crate::member) fn cancel_call(&mut self, operation: OperationId) {
        if self.call_stage(operation) == Some(CallStage::AwaitingLeader) {
            self.pending_calls.remove(&operation);
        }
    }

    /// Ends a call that has reached its time limit.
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
            // etcd's server has not even proposed the write, and reports its own time limit.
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

    /// Applies what is committed, and answers the calls that this completes. Nothing of that stays
    /// in `ready`. The numbers are those of the duties at [`Ready`].
    pub(in crate::member) fn apply_ready(&mut self, ready: &mut Ready, out: &mut Effects) {
        // 4: the snapshot comes before the entries.
        if let Some(snapshot) = ready.snapshot.take() {
            self.apply_snapshot(&snapshot);
            self.notify_watchers(out);
        }
        // 3: the entries.
        for entry in &ready.committed {
            self.apply_entry(entry, out);
        }
        if let Some(last) = ready.committed.last() {
            self.node.report_applied(last.index);
            self.maybe_trigger_snapshot();
        }
        ready.committed.clear();
        // 5: the reads.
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

    /// Applies an entry. (Not inlined into the loop around it: most messages bring nothing to
    /// apply.)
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
            return self.handle_request_applied(operation, (request, result), out);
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
        (request, result): (&Request, Result<Response, KvError>),
        out: &mut Effects,
    ) {
        self.peak_db_size = self.peak_db_size.max(self.store.size_in_use());
        if let Ok(response) = &result {
            self.track_lease_change(request, response);
            if let Request::LeaseRevoke(id) = request {
                self.fail_pending_keep_alives(*id, out);
            }
            if let ResponseBody::V2(V2Response::Event(_) | V2Response::Synced) = &response.body {
                self.schedule_expiry_check();
                self.notify_v2_watchers(out);
            }
        }
        let body = match (request, result) {
            // The password may have been changed since it was checked.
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
                    self.authenticate(operation, login, out);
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
