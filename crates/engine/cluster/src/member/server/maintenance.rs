//! etcd's maintenance API (status, hash, defragmentation and leadership transfer) and graceful shutdown.

use super::{CallStage, PendingCall, Server};
use crate::call::{CallResponseBody, Status};
use crate::client::{ClientError, OperationId};
use crate::environment::{Effects, MemberTimer};
use crate::identity::member_id;
use quorum_kv::{AlarmAction, AlarmMember, AlarmRequest, AlarmType, KvError, Request};
use quorum_raft::Role;

impl Server {
    /// Returns the database size in bytes. Freed space counts until the database is defragmented.
    pub(in crate::member) fn db_size(&self) -> u64 {
        self.peak_db_size.max(self.store.size_in_use())
    }

    /// Defragments the database, shrinking it to the size in use.
    pub(super) fn defragment(&mut self) -> CallResponseBody {
        self.peak_db_size = self.store.size_in_use();
        CallResponseBody::Done
    }

    /// Returns the member's status, as shown by `etcdctl endpoint status`.
    pub(super) fn status(&self) -> CallResponseBody {
        let leader = self.node.leader();
        let mut errors: Vec<String> = Vec::new();
        if leader.is_none() {
            errors.push(ClientError::NoLeader.to_string());
        }
        errors.extend(self.store.alarms().iter().map(format_alarm));
        let local_member = self.membership.get(self.id);
        CallResponseBody::Status(Box::new(Status {
            db_size: self.db_size(),
            db_size_in_use: self.store.size_in_use(),
            leader: leader.map_or(0, |leader| {
                let known = self.membership.get(leader);
                known.map_or_else(|| member_id(leader), |info| info.id)
            }),
            raft_index: self.node.commit_index().0,
            raft_term: self.reported_term(),
            raft_applied_index: self.node.applied_index().0,
            errors,
            is_learner: local_member.is_some_and(|info| info.is_learner),
        }))
    }

    /// Returns the hash of all keys and their history up to `revision`, as shown by `etcdctl endpoint hashkv`.
    pub(super) fn hash_kv(&self, revision: i64) -> Result<CallResponseBody, ClientError> {
        let hash = self.store.hash_kv(revision)?;
        Ok(CallResponseBody::HashKv {
            hash: hash.hash,
            compact_revision: hash.compact_revision,
        })
    }

    /// Proposes a NOSPACE alarm for this member, and returns the error for the write that exceeded the quota.
    pub(super) fn raise_no_space_alarm(&mut self) -> ClientError {
        let alarm = AlarmRequest {
            action: AlarmAction::Activate,
            member: self.data_dir_owner.member,
            alarm: AlarmType::NoSpace,
        };
        self.propose_internal(crate::command::CommandKind::Request(Request::Alarm(alarm)));
        ClientError::Refused(KvError::NoSpace)
    }

    /// Handles a client's request to transfer leadership to the member with the ID `target`.
    pub(super) fn move_leader(&mut self, operation: OperationId, target: u64, out: &mut Effects) {
        if self.node.role() != Role::Leader {
            return self.respond(operation, Err(ClientError::NotLeader), out);
        }
        let voter = self
            .membership
            .find_node_id(target)
            .filter(|id| self.node.conf().is_voter(*id));
        let Some(voter) = voter else {
            return self.respond(operation, Err(ClientError::BadTransferee), out);
        };
        if voter == self.id {
            return self.respond(operation, Ok(CallResponseBody::Done), out);
        }
        self.node.transfer_leader(voter);
        self.set_call_stage(operation, CallStage::TransferringLeadership(voter));
    }

    /// Begins a graceful shutdown. A leader first transfers leadership to the voter that has been connected the longest
    /// (etcd's `TryLeadershipTransferOnShutdown`).
    pub(in crate::member) fn begin_shutdown(&mut self, out: &mut Effects) {
        self.stopping = true;
        if self.node.role() == Role::Leader {
            let excludes_self = self
                .options
                .behaviour()
                .shutdown_transfers_to_another_voter();
            let voters = self
                .connected_peers
                .iter()
                .filter(|(id, _)| self.node.conf().is_voter(*id))
                .filter(|(id, _)| !excludes_self || *id != self.node.id());
            if let Some((transferee, _)) = voters.min_by_key(|(_, since)| *since) {
                self.node.transfer_leader(*transferee);
                let deadline = out.now.after(self.options.request_timeout_us);
                out.set_timer(deadline, MemberTimer::ShutdownTimeout);
            }
        }
    }

    /// Returns whether a shutdown has been requested and no leadership transfer is in progress.
    pub(in crate::member) fn can_stop(&self) -> bool {
        self.stopping && self.node.transfer_target().is_none()
    }

    /// Responds to the `move-leader` calls whose target has become the leader.
    pub(super) fn complete_leader_transfers(&mut self, out: &mut Effects) {
        let leader = self.node.leader();
        let is_transfer_to_leader = |pending: &PendingCall| matches!(pending.stage, CallStage::TransferringLeadership(target) if Some(target) == leader);
        for operation in self.find_pending_calls(is_transfer_to_leader) {
            self.respond(operation, Ok(CallResponseBody::Done), out);
        }
    }
}

/// Formats an alarm as etcd prints it.
fn format_alarm(alarm: &AlarmMember) -> String {
    let name = match alarm.alarm {
        AlarmType::NoSpace => "NOSPACE",
        AlarmType::Corrupt => "CORRUPT",
        AlarmType::None => "NONE",
    };
    format!("memberID:{} alarm:{name} ", alarm.member)
}
