//! The `lock` and `elect` subcommands, built from leases, transactions and watches as in etcd's `concurrency` package.
//!
//! A *candidate* here is a client that competes for a lock or an election; it has nothing to do with Raft's candidates.
//! Each candidate creates the key `NAME/LEASE_ID`, attached to its own lease, where `NAME` is the name of the lock or
//! election. The keys form a queue, ordered by create revision, and the oldest key wins. Every other candidate waits
//! until its *predecessor*, the key just ahead of its own, is deleted.

use super::{Step, store_response_body, watch_events};
use crate::call::{Call, CallResponse, WatchRequest};
use crate::client_runtime::ClientProgram;
use crate::environment::ProgramContext;
use crate::program::{ClientSubcommand, ProgramError, ProgramEvent, ProgramExit};
use bytes::Bytes;
use quorum_kv::{
    Compare, CompareTarget, DeleteRangeRequest, EventType, KeyValue, LeaseId, PutRequest,
    RangeRequest, Request, RequestOp, ResponseBody, SortOrder, SortTarget, TxnRequest,
};

/// The key that a client creates to queue for `etcdctl lock` or `etcdctl elect`. The client with the oldest key wins.
#[derive(Clone, Debug)]
pub(in crate::client_runtime) struct ContenderKey {
    key: Bytes,
    /// The revision at which the key was created. Among the clients that compete for a lock or an election, the one
    /// with the lowest create revision wins.
    create_revision: u64,
}

/// A step of `etcdctl lock` or `etcdctl elect`.
#[derive(Clone, Debug)]
pub(in crate::client_runtime) enum ContenderStep {
    /// Requesting a lease for the key that this client will create to compete for the lock or election. The lease makes
    /// the key disappear if the client dies.
    GrantLease,
    /// Creating the given key, which puts this client in the queue for the lock or election.
    CreateKey(Bytes),
    /// Looking up the key just ahead of this client's key in the queue for the lock or election, if there is one.
    FindPredecessor(ContenderKey),
    /// Watching the key just ahead of this client's key in the queue for the lock or election, until that key is
    /// deleted.
    WaitForPredecessor(ContenderKey),
    /// Checking that this client's key still exists, now that it is first in the queue for the lock or election. The
    /// key's lease may have expired during the wait.
    ConfirmOwnership(ContenderKey),
    /// Deleting this client's key, to release the lock or to resign from `etcdctl elect`.
    DeleteKey,
}

impl ClientProgram {
    pub(super) fn handle_candidate_step(
        &mut self,
        ctx: &mut ProgramContext,
        step: ContenderStep,
        response: CallResponse,
    ) {
        match step {
            ContenderStep::GrantLease => {
                let lease = self.start_session(ctx, &response);
                self.create_candidate_key(ctx, lease);
            }
            ContenderStep::CreateKey(key) => {
                let Some(ResponseBody::Txn(txn)) = store_response_body(&response) else {
                    return;
                };
                let existing = txn
                    .responses
                    .first()
                    .and_then(|existing| first_key_value(&existing.body));
                let create_revision =
                    existing.map_or(response.header.revision, |kv| kv.create_revision.0);
                let candidate_key = ContenderKey {
                    key,
                    create_revision,
                };
                self.key_to_release = Some(candidate_key.clone());
                ctx.emit(ProgramEvent::Ready);
                self.find_predecessor(ctx, candidate_key);
            }
            ContenderStep::FindPredecessor(candidate_key) => match store_response_body(&response)
                .and_then(first_key_value)
            {
                Some(predecessor) => {
                    let request =
                        single_key_watch(predecessor.key.clone(), response.header.revision);
                    self.start_watch_rpc(
                        ctx,
                        Step::Campaign(ContenderStep::WaitForPredecessor(candidate_key)),
                        request,
                    );
                }
                None => {
                    let call =
                        Call::Store(Request::Range(single_key_range(candidate_key.key.clone())));
                    self.start_rpc_without_deadline(
                        ctx,
                        Step::Campaign(ContenderStep::ConfirmOwnership(candidate_key)),
                        call,
                    );
                }
            },
            // The watch on the predecessor has ended, so look for a predecessor again.
            ContenderStep::WaitForPredecessor(candidate_key) => {
                self.find_predecessor(ctx, candidate_key)
            }
            ContenderStep::ConfirmOwnership(candidate_key) => match &self.program.job {
                ClientSubcommand::Lock(lock) => {
                    if store_response_body(&response)
                        .and_then(first_key_value)
                        .is_none()
                    {
                        return self.exit(ctx, ProgramExit::Failed(ProgramError::SessionExpired));
                    }
                    let (hold, key) = (lock.hold, candidate_key.key.clone());
                    ctx.emit(ProgramEvent::Locked {
                        answer: response,
                        key,
                    });
                    if hold {
                        self.enable_exit_on_lease_expiry(ctx);
                    } else {
                        self.delete_candidate_key(ctx, candidate_key);
                    }
                }
                // As in etcd, a candidate in an election does not check whether its lease has expired.
                _ => {
                    ctx.emit_response(response);
                    self.enable_exit_on_lease_expiry(ctx);
                }
            },
            ContenderStep::DeleteKey => self.exit(ctx, ProgramExit::Done),
        }
    }

    /// Handles watch events on the key just ahead of this client's in the queue for a lock or an election. If that key
    /// was deleted, checks whether another key is still ahead.
    pub(super) fn handle_predecessor_events(
        &mut self,
        ctx: &mut ProgramContext,
        index: usize,
        response: &CallResponse,
    ) {
        if watch_events(response)
            .iter()
            .any(|event| event.kind == EventType::Delete)
            && let Step::Campaign(ContenderStep::WaitForPredecessor(candidate_key)) =
                self.cancel_stream(ctx, index)
        {
            self.find_predecessor(ctx, candidate_key);
        }
    }

    /// Joins the queue for the lock or election by creating the key `NAME/LEASE_ID`, attached to `lease`. An existing
    /// key is left unchanged.
    fn create_candidate_key(&mut self, ctx: &mut ProgramContext, lease: LeaseId) {
        let id = format!("{:x}", lease.0);
        let key = Bytes::from([&self.candidate_key_prefix()[..], id.as_bytes()].concat());
        let value = match &self.program.job {
            ClientSubcommand::Elect(elect) => elect.proposal.clone(),
            _ => Bytes::new(),
        };
        let put = RequestOp::Put(PutRequest {
            key: key.clone(),
            value,
            lease,
            ..PutRequest::default()
        });
        let get = RequestOp::Range(single_key_range(key.clone()));
        let call = txn_if_created_at(0, key.clone(), vec![put], vec![get]);
        self.start_rpc_without_deadline(ctx, Step::Campaign(ContenderStep::CreateKey(key)), call);
    }

    /// Looks up the key just ahead of `candidate_key` in the queue for the lock or election: the newest key that was
    /// created before it.
    fn find_predecessor(&mut self, ctx: &mut ProgramContext, candidate_key: ContenderKey) {
        let max_create_revision = candidate_key.create_revision as i64 - 1;
        let call = self.oldest_or_newest_key_call(SortOrder::Descend, max_create_revision);
        self.start_rpc_without_deadline(
            ctx,
            Step::Campaign(ContenderStep::FindPredecessor(candidate_key)),
            call,
        );
    }

    /// Deletes this client's key, to release the lock or to resign from `etcdctl elect`. The lease isn't revoked.
    pub(in crate::client_runtime) fn delete_candidate_key(
        &mut self,
        ctx: &mut ProgramContext,
        candidate_key: ContenderKey,
    ) {
        self.key_to_release = None;
        let delete = DeleteRangeRequest {
            key: candidate_key.key.clone(),
            ..DeleteRangeRequest::default()
        };
        let call = match self.program.job {
            ClientSubcommand::Lock(_) => Call::Store(Request::DeleteRange(delete)),
            _ => {
                let delete = vec![RequestOp::DeleteRange(delete)];
                txn_if_created_at(
                    candidate_key.create_revision,
                    candidate_key.key,
                    delete,
                    Vec::new(),
                )
            }
        };
        self.start_rpc_without_deadline(ctx, Step::Campaign(ContenderStep::DeleteKey), call);
    }

    /// Returns `NAME/`, where `NAME` is the name of the lock or election. The key of every competing client starts with
    /// this prefix.
    pub(super) fn candidate_key_prefix(&self) -> Bytes {
        let name = match &self.program.job {
            ClientSubcommand::Lock(lock) => &lock.name,
            ClientSubcommand::Elect(elect) => &elect.name,
            ClientSubcommand::Observe(name) => name,
            _ => return Bytes::new(),
        };
        [&name[..], b"/"].concat().into()
    }

    /// Builds a range request for one key in the queue for the lock or election: the oldest if `sort_order` is
    /// ascending, and the newest if it is descending.
    ///
    /// Keys created after `max_create_revision` are ignored, unless it is 0.
    pub(super) fn oldest_or_newest_key_call(
        &self,
        sort_order: SortOrder,
        max_create_revision: i64,
    ) -> Call {
        let prefix = self.candidate_key_prefix();
        Call::Store(Request::Range(RangeRequest {
            range_end: quorum_kv::prefix_end(&prefix),
            key: prefix,
            limit: 1,
            sort_order,
            sort_target: SortTarget::Create,
            max_create_revision,
            ..RangeRequest::default()
        }))
    }
}

/// Builds a transaction that runs `success` if `key` was created at `revision`, and `failure` otherwise. A `revision`
/// of 0 matches a key that doesn't exist.
fn txn_if_created_at(
    revision: u64,
    key: Bytes,
    success: Vec<RequestOp>,
    failure: Vec<RequestOp>,
) -> Call {
    let compare = Compare {
        key,
        target: CompareTarget::Create(revision as i64),
        ..Compare::default()
    };
    Call::Store(Request::Txn(TxnRequest {
        compare: vec![compare],
        success,
        failure,
    }))
}

pub(super) fn first_key_value(body: &ResponseBody) -> Option<&KeyValue> {
    match body {
        ResponseBody::Range(range) => range.kvs.first(),
        _ => None,
    }
}

fn single_key_range(key: Bytes) -> RangeRequest {
    RangeRequest {
        key,
        ..RangeRequest::default()
    }
}

pub(super) fn single_key_watch(key: Bytes, start_revision: u64) -> WatchRequest {
    WatchRequest {
        key,
        start_revision: start_revision as i64,
        ..WatchRequest::default()
    }
}
