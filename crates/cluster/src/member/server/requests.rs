//! Calls: how they are accepted, checked, handed to Raft and answered.

use super::{Command, Order, Pending, Server, Stage};
use crate::address::Address;
use crate::call::{AnswerBody, Call};
use crate::client::{ClientError, OperationId};
use crate::environment::{Alarm, Effects};
use crate::require::require;
use crate::trace::{Fact, Packet};
use quorum_kv::{
    AuthRequest, Caller, Credentials, KvError, Request, Response, ResponseBody, V2Response,
};
use quorum_raft::{DropReason, Entry, Payload, Ready};
use std::sync::Arc;

/// The most committed entries that a member may still have to apply when it accepts a write (etcd's
/// `maxGapBetweenApplyAndCommitIndex`).
const MAX_GAP: u64 = 5_000;

/// The microseconds until a call for the leader is forwarded again (etcd: 50 ms).
pub(super) const PASS_ON_US: u64 = 50_000;

impl Server {
    /// Accepts a call, or refuses it.
    pub(in crate::member) fn accept(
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
        let allowed = self.may_be_asked(call);
        if let Err(error) = allowed.and_then(|()| self.may_ask(call, caller)) {
            let result = Err(error);
            return out.send(from, Packet::response(operation, result));
        }
        match &**call {
            Call::Watch(watch) => return self.watch(from, operation, (watch, caller), out),
            Call::V2Wait(wait) => return self.wait_v2(from, operation, wait, out),
            _ => {}
        }
        let pending = Pending {
            from,
            call: call.clone(),
            caller: caller.clone(),
            stage: Stage::Held,
        };
        self.pending.insert(operation, Box::new(pending));
        if let Some(result) = self.at_once(operation) {
            return self.reply(operation, result, out);
        }
        let deadline = out.now.after(self.options.request_timeout_us);
        out.alarm(deadline, Alarm::RequestTimedOut(operation));
        self.give(operation, out);
    }

    /// Checks what the caller may do. Maintenance needs the administrator (etcd's
    /// `authMaintenanceServer`); the keys of a lease are shown to users who may read them.
    fn may_ask(&self, call: &Call, caller: &Caller) -> Result<(), ClientError> {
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
    fn may_be_asked(&self, call: &Call) -> Result<(), ClientError> {
        let own = self.roster.get(self.id);
        if !own.is_some_and(|info| info.is_learner) {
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
    fn at_once(&mut self, operation: OperationId) -> Option<Result<AnswerBody, ClientError>> {
        let Pending { call, caller, .. } = &**self.pending.get(&operation)?;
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
                    return Some(read.map(AnswerBody::Store).map_err(ClientError::from));
                }
                return self.refuse_write(operation).map(Err);
            }
            Call::LeaseList => Ok(self.lease_list()),
            Call::MemberList(false) => Ok(self.member_list()),
            Call::Status => Ok(self.status()),
            Call::HashKv(revision) => self.hash_kv(*revision),
            Call::Defragment => Ok(self.defragment()),
            Call::Snapshot => Ok(AnswerBody::Snapshot(self.store.save())),
            Call::V2Leader => Ok(AnswerBody::Leader(
                self.node
                    .leader()
                    .and_then(|leader| self.roster.get(leader))
                    .map(|info| Box::new(info.clone())),
            )),
            Call::V2Health if self.node.leader().is_none() => Ok(AnswerBody::Health(false)),
            Call::V2Get(request) => {
                let mut request = request.clone();
                request.time = self.unix_us();
                Ok(AnswerBody::V2(self.store.v2().get(&request).into()))
            }
            _ => return None,
        })
    }

    /// Returns why a write is refused before it is proposed, if it is.
    fn refuse_write(&mut self, operation: OperationId) -> Option<ClientError> {
        let Call::Store(request) = &*self.pending.get(&operation)?.call else {
            return None;
        };
        let behind = self.node.commit_index().0 - self.node.applied_index().0;
        if behind > MAX_GAP && request.is_write() {
            return Some(ClientError::TooManyRequests);
        }
        let cost = request.quota_cost();
        if cost > 0 && self.options.quota_bytes > 0 {
            let size = self.db_size() + cost;
            if size >= self.options.quota_bytes {
                return Some(self.raise_no_space());
            }
        }
        None
    }

    pub(super) fn member_list(&self) -> AnswerBody {
        AnswerBody::Members {
            member: None,
            members: self.roster.infos(),
        }
    }

    /// Hands a call to Raft, or holds it until there is a leader.
    fn give(&mut self, operation: OperationId, out: &mut Effects) {
        let Some(pending) = self.pending.get(&operation) else {
            return;
        };
        let call = pending.call.clone();
        match &*call {
            // A member that is behind may not know the present users and passwords.
            Call::Store(Request::Auth(AuthRequest::Authenticate(_))) => {
                self.ask_to_read(operation, out);
            }
            Call::Store(request) if request.is_write() => self.propose(operation, request, out),
            Call::Store(_) | Call::MemberList(_) | Call::V2Health => {
                self.ask_to_read(operation, out);
            }
            Call::LeaseKeepAlive(_) | Call::LeaseTimeToLive(_) => {
                self.ask_lease(operation, &call, out);
            }
            Call::MoveLeader(target) => self.move_leader(operation, *target, out),
            _ => self.change_members(operation, &call, out),
        }
    }

    /// Proposes a write. This must happen only once, since the first copy may still commit.
    fn propose(&mut self, operation: OperationId, request: &Request, out: &mut Effects) {
        let Some(pending) = self.pending.get(&operation) else {
            return;
        };
        let caller = pending.caller.clone();
        let order = Order::Request(self.prepared(request.clone()));
        let command = Command {
            operation,
            caller,
            order,
        };
        let given = self.node.propose(command.encode());
        self.after_proposal(operation, given, out);
    }

    /// Fills in what only the member that accepts a request knows.
    fn prepared(&mut self, mut request: Request) -> Request {
        match &mut request {
            Request::LeaseGrant(grant) => {
                grant.ttl = grant.ttl.max(self.shortest_ttl());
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
    fn let_in(&mut self, operation: OperationId, login: &Credentials, out: &mut Effects) {
        if let Err(error) = self.store.auth().check_password(login) {
            return self.reply(operation, Err(error.into()), out);
        }
        let login = Request::Auth(AuthRequest::Authenticate(login.clone()));
        self.propose(operation, &login, out);
        if self.stage_of(operation) == Some(Stage::Proposed) {
            // This stage keeps it from being asked for again.
            self.set_stage(operation, Stage::Confirmed);
        }
    }

    fn after_proposal(
        &mut self,
        operation: OperationId,
        given: Result<(), DropReason>,
        out: &mut Effects,
    ) {
        match given {
            Ok(()) => self.set_stage(operation, Stage::Proposed),
            // A leader of etcd drops the call with an error while it hands over. But the call can
            // as well wait for the next leader.
            Err(DropReason::NoLeader | DropReason::Transferring | DropReason::NotAVoter) => {
                self.hold(operation, out);
            }
            Err(DropReason::TooMuchUncommitted) => {
                self.reply(operation, Err(ClientError::TooManyRequests), out);
            }
            Err(DropReason::ForwardingDisabled) => {
                self.reply(operation, Err(ClientError::NotLeader), out);
            }
        }
    }

    /// Asks the leader from which index on a read may be answered.
    fn ask_to_read(&mut self, operation: OperationId, out: &mut Effects) {
        self.read_tries += 1;
        self.reads.insert(self.read_tries, operation);
        let given = self.node.read_index(self.read_tries);
        if given.is_ok() {
            self.ask_again_later(operation, out);
        }
        self.after_proposal(operation, given, out);
    }

    pub(super) fn ask_again_later(&mut self, operation: OperationId, out: &mut Effects) {
        let retry = out.now.after(self.options.read_retry_us());
        out.alarm(retry, Alarm::RetryRead(operation));
    }

    /// Hands the calls that were held to the leader that is known now.
    pub(super) fn give_held(&mut self, out: &mut Effects) {
        if self.held.is_empty() {
            return;
        }
        for operation in std::mem::take(&mut self.held) {
            if self.stage_of(operation) == Some(Stage::Held) {
                self.give(operation, out);
            }
        }
    }

    /// Asks again for a read index, which may have been lost with a message or a leader. etcd does
    /// so from time to time, too. A write is never proposed twice.
    pub(in crate::member) fn retry_read(&mut self, operation: OperationId, out: &mut Effects) {
        if matches!(
            self.stage_of(operation),
            Some(Stage::Proposed | Stage::PassedOn)
        ) {
            self.give(operation, out);
        }
    }

    /// Called when there is another leader: calls that were forwarded to the last one are forwarded
    /// again. etcd fails the reads that are under way, and its client asks again at once. Where
    /// `as_etcd` is off, such a read is asked for again when its time has come.
    pub(super) fn leader_changed(&mut self, out: &mut Effects) {
        // The new leader has to hear from the others first.
        let soon = out.now.after(PASS_ON_US);
        for operation in self.pending_that(|pending| pending.stage == Stage::PassedOn) {
            out.alarm(soon, Alarm::RetryRead(operation));
        }
        if !self.options.as_etcd {
            return;
        }
        let reads = |call: &Call| match call {
            Call::Store(request) => !request.is_write(),
            Call::MemberList(_) | Call::V2Health => true,
            _ => false,
        };
        let waits = |pending: &Pending| {
            matches!(pending.stage, Stage::Held | Stage::Proposed) && reads(&pending.call)
        };
        for operation in self.pending_that(waits) {
            self.reply(operation, Err(ClientError::LeaderChanged), out);
        }
    }

    /// Drops a call that the client has given up, if it still waits for a leader.
    pub(in crate::member) fn forget(&mut self, operation: OperationId) {
        if self.stage_of(operation) == Some(Stage::Held) {
            self.pending.remove(&operation);
        }
    }

    /// Ends a call that has reached its time limit.
    pub(in crate::member) fn time_out(&mut self, operation: OperationId, out: &mut Effects) {
        let Some(pending) = self.pending.get(&operation) else {
            return;
        };
        let result = match (&*pending.call, &pending.stage) {
            (Call::V2Health, _) => Ok(AnswerBody::Health(false)),
            (_, Stage::Moving(_)) => Err(ClientError::TimeoutLeaderTransfer),
            // etcd's server has not even proposed the write, and reports its own time limit.
            (call, Stage::Held) if call.is_write() && self.options.as_etcd => {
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
        self.reply(operation, result, out);
    }

    /// Applies what is committed, and answers the calls that this completes. Nothing of that stays
    /// in `ready`. The numbers are those of the duties at [`Ready`].
    pub(in crate::member) fn take_in(&mut self, ready: &mut Ready, out: &mut Effects) {
        // 4: the snapshot comes before the entries.
        if let Some(snapshot) = ready.snapshot.take() {
            self.take_over(&snapshot);
            self.tell_watchers(out);
        }
        // 3: the entries.
        for entry in &ready.committed {
            self.apply(entry, out);
        }
        if let Some(last) = ready.committed.last() {
            self.node.report_applied(last.index);
            self.save_if_due();
        }
        ready.committed.clear();
        // 5: the reads.
        for read in ready.reads.drain(..) {
            let operation = self.reads.remove(&read.read.id);
            if let Some(operation) = operation
                && let Some(pending) = self.pending.get_mut(&operation)
            {
                pending.stage = Stage::Confirmed;
                self.confirmed.push((read.index, operation));
            }
        }
        self.answer_reads(out);
    }

    /// Applies an entry. (Not inlined into the loop around it: most messages bring nothing to
    /// apply.)
    #[inline(never)]
    fn apply(&mut self, entry: &Entry, out: &mut Effects) {
        let command = match &entry.payload {
            Payload::Command(data) => out.command(entry.index, data),
            Payload::Noop => None,
            Payload::ConfChange(change) => {
                self.note_applied(entry, None, out);
                return self.change_applied(change, out);
            }
        };
        let Some(command) = command else {
            return self.note_applied(entry, None, out);
        };
        let operation = command.operation;
        if let Order::Request(request) = &command.order {
            let result = self.store.apply_as(&command.caller, request);
            self.note_applied(entry, Some(operation), out);
            return self.request_applied(operation, (request, result), out);
        }
        self.note_applied(entry, None, out);
        self.own_applied(operation, command.order.clone(), out);
    }

    fn note_applied(&mut self, entry: &Entry, operation: Option<OperationId>, out: &mut Effects) {
        out.note(|| Fact::Applied {
            member: self.id,
            index: entry.index,
            operation: operation.filter(|operation| operation.0 > 0),
            revision: self.store.revision(),
        });
    }

    fn request_applied(
        &mut self,
        operation: OperationId,
        (request, result): (&Request, Result<Response, KvError>),
        out: &mut Effects,
    ) {
        self.largest = self.largest.max(self.store.size_in_use());
        if let Ok(response) = &result {
            self.lease_applied(request, response);
            if let Request::LeaseRevoke(id) = request {
                self.tell_of_end(*id, out);
            }
            if let ResponseBody::V2(V2Response::Event(_) | V2Response::Synced) = &response.body {
                self.plan_look();
                self.tell_v2_watchers(out);
            }
        }
        let body = match (request, result) {
            // The password may have been changed since it was checked.
            (Request::Auth(AuthRequest::Authenticate(login)), Ok(_)) => {
                let checked = self.store.auth().check_password(login);
                checked.map(AnswerBody::Token).map_err(ClientError::from)
            }
            (_, result) => result.map(AnswerBody::Store).map_err(ClientError::from),
        };
        self.reply(operation, body, out);
        self.tell_watchers(out);
    }

    fn answer_reads(&mut self, out: &mut Effects) {
        if self.confirmed.is_empty() {
            return;
        }
        let applied = self.node.applied_index();
        let mut due = std::mem::take(&mut self.confirmed);
        self.confirmed = due.extract_if(.., |(index, _)| *index > applied).collect();
        for (_, operation) in due {
            let Some(pending) = self.pending.get(&operation) else {
                continue;
            };
            let call = pending.call.clone();
            let result = match &*call {
                Call::Store(Request::Auth(AuthRequest::Authenticate(login))) => {
                    self.let_in(operation, login, out);
                    continue;
                }
                Call::Store(request) => {
                    let read = self.store.read(&pending.caller, request);
                    read.map(AnswerBody::Store).map_err(ClientError::from)
                }
                Call::V2Health => Ok(AnswerBody::Health(true)),
                _ => Ok(self.member_list()),
            };
            self.reply(operation, result, out);
        }
    }
}
