//! Membership changes on a server: etcd's safety checks, proposing and applying a change, and the shutdown of removed
//! members. Also covers the startup steps in which a member joins its peers and publishes its name.

use super::cluster_membership::VoterCount;
use super::{CallStage, Server};
use crate::address::Address;
use crate::call::{Call, CallResponseBody};
use crate::client::{ClientError, OperationId};
use crate::command::{Command, CommandKind, ConfChangeContext, Publish};
use crate::environment::{Effect, Effects, MemberTimer};
use crate::require::require;
use crate::trace::Packet;
use quorum_base::SharedSort;
use quorum_kv::Caller;
use quorum_raft::{ConfChange, ConfChangeStep, Entry, Envelope, Message, NodeId, Payload, Role};
use quorum_sim::SimTime;
use std::sync::Arc;

/// The time that a peer must stay connected before it counts as healthy, in election timeouts. Membership changes check
/// the health of peers. The value matches etcd's `HealthInterval` of 5 s when the election timeout is 1 s.
const HEALTH_INTERVAL_ELECTION_TIMEOUTS: u64 = 5;

/// The percentage of the leader's log that a learner must have replicated before it can be promoted (etcd's
/// `readyPercent`).
const LEARNER_READY_PERCENT: u64 = 90;

/// The interval between checks for connected peers after a process starts, in microseconds. Once enough peers are
/// connected, the process shortens its first election timeout.
pub(in crate::member) const PEER_CHECK_INTERVAL_US: u64 = 50_000;
/// The maximum number of times that a newly started process rechecks for connected peers. The process shortens its
/// first election timeout once enough peers are connected, and gives up after this many checks.
pub(in crate::member) const MAX_PEER_CHECKS: u8 = 100;

/// The part of etcd's `--strict-reconfig-check` that fails with [`ClientError::UnhealthyCluster`].
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct HealthCheck {
    /// The time that a peer must stay connected before it counts as healthy, in microseconds.
    pub interval_us: u64,
    /// The number of voters in the cluster.
    pub voters: usize,
    /// The number of healthy voters that the change needs. The checking member counts as healthy.
    pub needed: usize,
    /// The voters that are not healthy, each with the age of its connection in microseconds, or `None` if it is not connected.
    pub unhealthy: Vec<(NodeId, Option<u64>)>,
}

impl HealthCheck {
    /// Returns the number of healthy voters.
    pub fn healthy(&self) -> usize {
        self.voters - self.unhealthy.len()
    }

    /// Returns whether the change is allowed.
    pub fn passes(&self) -> bool {
        self.healthy() >= self.needed
    }
}

impl Server {
    /// Checks the health of the voters for the removal of `removed`, or else for an addition. `peers` has the connected
    /// peers, each with the time at which it connected.
    pub(crate) fn check_health_of(
        &self,
        peers: &[(NodeId, SimTime)],
        now: SimTime,
        removed: Option<NodeId>,
    ) -> HealthCheck {
        let interval_us = HEALTH_INTERVAL_ELECTION_TIMEOUTS * self.election_timeout_us();
        let (mut voters, mut unhealthy, mut removes_active_voter) = (0, Vec::new(), false);
        for (id, info) in self.membership.members() {
            if info.is_learner {
                continue;
            }
            let connection = peers.iter().find(|(peer, _)| *peer == id);
            let age_us = connection.map(|(_, since)| now.since(*since));
            voters += 1;
            removes_active_voter |= removed == Some(id) && (id == self.id || age_us.is_some());
            if id != self.id && age_us < Some(interval_us) {
                unhealthy.push((id, age_us));
            }
        }
        let needed = match removed {
            None => voters,
            Some(_) if removes_active_voter => 2 + (voters - 1) / 2,
            // A learner or a disconnected member isn't part of the active quorum, so removing it is safe.
            Some(_) => 0,
        };
        HealthCheck {
            interval_us,
            voters,
            needed,
            unhealthy,
        }
    }

    /// Checks the health of the voters for the removal of `removed`, or else for an addition, with the connections that
    /// this member had when the latest membership request arrived.
    #[doc(hidden)]
    pub fn check_health(&self, now: SimTime, removed: Option<NodeId>) -> HealthCheck {
        self.check_health_of(&self.connected_peers, now, removed)
    }

    /// Handles a call that adds, removes, promotes or updates a member.
    pub(super) fn handle_membership_call(
        &mut self,
        operation: OperationId,
        call: &Call,
        out: &mut Effects,
    ) {
        let Some(pending) = self.pending_calls.get(&operation) else {
            return;
        };
        let caller = pending.caller.clone();
        let allowed = self.store.auth().check_admin(&caller);
        if matches!(call, Call::MemberPromote(_))
            && self.node.role() != Role::Leader
            && allowed.is_ok()
        {
            return self.forward_to_leader(operation, out);
        }
        let allowed = allowed.map_err(ClientError::from);
        match allowed
            .and_then(|()| self.propose_membership_change(out.now, operation, call, caller))
        {
            Ok(true) => self.set_call_stage(operation, CallStage::SubmittedToRaft),
            // There is no leader, or another membership change is in progress.
            Ok(false) => self.hold_until_leader(operation, out),
            Err(error) => self.respond(operation, Err(error), out),
        }
    }

    /// Validates and proposes the membership change that `call` requests.
    ///
    /// Returns `Ok(true)` if the change was proposed, and `Ok(false)` if Raft can't accept it now, for example because
    /// there is no leader. Returns an error if the change is invalid or unsafe.
    fn propose_membership_change(
        &mut self,
        now: SimTime,
        operation: OperationId,
        call: &Call,
        caller: Caller,
    ) -> Result<bool, ClientError> {
        let mut peer_urls = Vec::new();
        let step = match call {
            Call::MemberAdd(new) if new.peer_urls.is_empty() => return Err(ClientError::BadUrls),
            Call::MemberAdd(new) => {
                self.check_add_member(now, new.learner)?;
                self.membership.validate_add(&new.peer_urls, new.learner)?;
                // Trim and sort the URLs, as etcd's `types.NewURLs` does.
                peer_urls.extend(new.peer_urls.iter().map(|url| url.trim().to_owned()));
                peer_urls.shared_sort();
                let id = self.membership.next_id();
                if new.learner {
                    ConfChangeStep::AddLearner(id)
                } else {
                    ConfChangeStep::AddVoter(id)
                }
            }
            Call::MemberRemove(id) => {
                let member = self.membership.find_node_id(*id);
                let member = member.ok_or(ClientError::MemberNotFound)?;
                self.check_remove_member(now, member)?;
                ConfChangeStep::Remove(member)
            }
            Call::MemberPromote(id) => {
                let learner = self.membership.validate_promote(*id)?;
                require(self.is_learner_ready(learner), ClientError::LearnerNotReady)?;
                ConfChangeStep::AddVoter(learner)
            }
            Call::MemberUpdate(urls) if urls.peer_urls.is_empty() => {
                return Err(ClientError::BadUrls);
            }
            Call::MemberUpdate(urls) => {
                self.membership.validate_update(urls.id, &urls.peer_urls)?;
                let command = Command {
                    operation,
                    caller,
                    order: CommandKind::MoveMember(urls.clone()),
                };
                return Ok(self.node.propose(command.encode()).is_ok());
            }
            // No other call changes the membership.
            _ => return Ok(true),
        };
        let context = ConfChangeContext {
            operation,
            peer_urls,
        };
        let mut change = ConfChange::single(step);
        change.context = context.encode();
        Ok(self.node.propose_conf_change(change).is_ok())
    }

    /// Removes invalid membership changes from a proposal that a follower forwarded to this leader, and returns the
    /// remaining message.
    ///
    /// If a change adds a member, the leader also chooses that member's ID again, because a lagging follower may have
    /// chosen an ID that is taken. The leader knows which IDs are free, since it only accepts a change after applying
    /// all earlier ones.
    ///
    /// Real etcd needs no such filter: it derives IDs by hashing, and validates a change when applying it.
    pub(in crate::member) fn filter_forwarded_conf_changes(
        &self,
        mut envelope: Envelope,
    ) -> Envelope {
        let Message::Propose { entries } = &mut envelope.message else {
            return envelope;
        };
        let is_change = |entry: &Entry| matches!(entry.payload, Payload::ConfChange(_));
        if self.node.role() == Role::Leader && entries.iter().any(is_change) {
            let mut kept = entries.to_vec();
            kept.retain_mut(|entry| match &mut entry.payload {
                Payload::ConfChange(change) => self.admit_forwarded_conf_change(change),
                _ => true,
            });
            *entries = kept.into();
        }
        envelope
    }

    /// Returns whether a forwarded membership change is valid. If the change adds a member, also assigns the member's
    /// ID.
    fn admit_forwarded_conf_change(&self, change: &mut ConfChange) -> bool {
        let context = ConfChangeContext::decode(&change.context).unwrap_or_default();
        let learner = matches!(change.changes[..], [ConfChangeStep::AddLearner(_)]);
        match &mut change.changes[..] {
            [ConfChangeStep::AddVoter(id) | ConfChangeStep::AddLearner(id)] => {
                *id = self.membership.next_id();
                self.membership
                    .validate_add(&context.peer_urls, learner)
                    .is_ok()
            }
            _ => true,
        }
    }

    /// Checks that a member can be added safely (etcd's `--strict-reconfig-check`).
    ///
    /// - Every other voter must have been connected to this member for at least [`HEALTH_INTERVAL_ELECTION_TIMEOUTS`]
    ///   election timeouts.
    /// - To add a voter, enough voters must have started to form a quorum of the enlarged cluster. A cluster with a
    ///   single voter is exempt, because it could otherwise never grow.
    fn check_add_member(&self, now: SimTime, learner: bool) -> Result<(), ClientError> {
        let VoterCount { total, started } = self.membership.count_voters_except(None);
        let alone = total == 1 && started == 1;
        let enough = learner || alone || started > total.div_ceil(2);
        require(enough, ClientError::NotEnoughStarted)?;
        let health = self.check_health(now, None);
        require(health.passes(), ClientError::UnhealthyCluster)
    }

    /// Checks that the remaining voters still have a quorum after `member` is removed (etcd's
    /// `--strict-reconfig-check`).
    fn check_remove_member(&self, now: SimTime, member: NodeId) -> Result<(), ClientError> {
        if self
            .membership
            .get(member)
            .is_some_and(|info| info.is_learner)
        {
            return Ok(());
        }
        let VoterCount { total, started } = self.membership.count_voters_except(Some(member));
        require(started > total / 2, ClientError::NotEnoughStarted)?;
        let health = self.check_health(now, Some(member));
        require(health.passes(), ClientError::UnhealthyCluster)
    }

    fn is_learner_ready(&self, learner: NodeId) -> bool {
        let matched = |id| {
            self.node
                .progress(id)
                .map_or(0, |progress| progress.match_index.0)
        };
        matched(learner) * 100 >= matched(self.id) * LEARNER_READY_PERCENT
    }

    /// Applies a committed membership change, and responds to the call that requested it.
    pub(super) fn apply_conf_change(&mut self, change: &ConfChange, out: &mut Effects) {
        let Some(context) = ConfChangeContext::decode(&change.context) else {
            return;
        };
        let result =
            Arc::make_mut(&mut self.membership).apply_conf_change(change, context.peer_urls);
        if result.is_ok() {
            // In etcd's v2 store, a removal takes two writes: one deletes the member and one records it as removed.
            let removes = matches!(change.changes[..], [ConfChangeStep::Remove(_)]);
            self.store.advance_v2_index(if removes { 2 } else { 1 });
        }
        let added = match change.changes[..] {
            [ConfChangeStep::AddVoter(id) | ConfChangeStep::AddLearner(id)] => {
                self.membership.get(id).cloned()
            }
            _ => None,
        };
        let body = result.map(|()| CallResponseBody::Members {
            member: added.map(Box::new),
            members: self.membership.member_infos(),
        });
        self.respond(context.operation, body, out);
        if self.membership.was_removed(self.id) {
            self.schedule_removal_exit(out);
        }
    }

    fn schedule_removal_exit(&self, out: &mut Effects) {
        // etcd waits 10 × 100 ms, which equals its election timeout of 1 s.
        let exit_at = out.now.after(self.election_timeout_us());
        out.set_timer(exit_at, MemberTimer::ExitAfterRemoval);
    }

    /// Decides when the process exits, after this member has applied its own removal from the cluster.
    ///
    /// By default the member waits for a peer to confirm the removal, because its peers may not know of it yet and may
    /// still need its vote. It probes them periodically with an unsolicited heartbeat response. A peer that knows of
    /// the removal replies with [`Packet::Removed`], and the member then exits.
    ///
    /// With [`crate::WorldOptions::as_etcd`], the member exits without waiting, as etcd does. If no peer has learned of
    /// the removal by then, the cluster may never elect a leader again.
    pub(in crate::member) fn exit_or_await_removal_notice(&mut self, out: &mut Effects) {
        let behaviour = self.options.behaviour();
        let ends_by_itself = self.options.as_etcd && behaviour.removed_member_exits_like_etcd();
        if ends_by_itself || !behaviour.removed_leader_keeps_leading() {
            return out.defer(Effect::ExitAfterRemoval);
        }
        for (peer, _) in self.membership.members() {
            let heartbeat_response = Envelope {
                from: self.id,
                to: peer,
                term: Some(self.node.term()),
                message: Message::HeartbeatResponse {
                    round: None,
                    sent_at: 0,
                },
            };
            out.send(peer, Packet::Raft(heartbeat_response));
        }
        self.schedule_removal_exit(out);
    }

    /// Tells the removed member `from` that it is no longer in the cluster, which makes it exit. Called when a message
    /// from that member arrives.
    ///
    /// The removed member must keep running until the voters know of the removal, because until then they may need its
    /// vote. Two rules ensure this:
    ///
    /// - This member delays the notice until the removal is durable on its own disk. Otherwise it could crash and
    ///   forget the removal after the removed member has exited.
    /// - A learner never sends the notice. Candidates don't contact learners, so the voters might never hear of a
    ///   removal that only a learner knows of.
    pub(in crate::member) fn notify_removed_member(&mut self, from: Address, out: &mut Effects) {
        let removed_leader_stays = self.options.behaviour().removed_leader_keeps_leading();
        let is_voter = self
            .membership
            .get(self.id)
            .is_some_and(|info| !info.is_learner);
        if removed_leader_stays && !is_voter {
            return;
        }
        if !removed_leader_stays || !self.node.awaits_disk() {
            out.send(from, Packet::Removed);
        } else if !self.pending_removal_notices.contains(&from) {
            self.pending_removal_notices.push(from);
        }
    }

    /// Tells removed members of their removal, now that it is durable on this member's disk.
    pub(in crate::member) fn flush_removal_notices(&mut self, out: &mut Effects) {
        for from in std::mem::take(&mut self.pending_removal_notices) {
            out.send(from, Packet::Removed);
        }
    }

    /// Applies a committed command that changes cluster metadata: a member's name and URLs, or the cluster version.
    pub(super) fn apply_internal_command(
        &mut self,
        operation: OperationId,
        kind: CommandKind,
        out: &mut Effects,
    ) {
        match kind {
            CommandKind::Publish(publish) => {
                if publish.member == self.data_dir_owner.member && publish.start == self.incarnation
                {
                    self.attributes_published = true;
                    self.serving = true;
                }
                Arc::make_mut(&mut self.membership).update_attributes(publish);
            }
            CommandKind::MoveMember(urls) => {
                let result = self.membership.validate_update(urls.id, &urls.peer_urls);
                if result.is_ok() {
                    Arc::make_mut(&mut self.membership).update_peer_urls(urls.id, urls.peer_urls);
                }
                self.respond(operation, result.map(|_| self.member_list()), out);
            }
            CommandKind::ClusterVersion => {
                Arc::make_mut(&mut self.membership).has_cluster_version = true
            }
            CommandKind::Request(_) => return,
        }
        self.store.advance_v2_index(1);
    }

    /// Shortens the first election timeout of a newly started process, so that a leader is elected sooner.
    ///
    /// As in etcd, this only happens if the member is alone in its cluster or is connected to at least two peers.
    /// Otherwise it checks again later, up to `checks_left` more times.
    pub(in crate::member) fn maybe_advance_election_ticks(
        &mut self,
        checks_left: u8,
        out: &mut Effects,
    ) {
        let options = self.node.options();
        let (election, heartbeat) = (options.election_timeout, options.heartbeat_interval);
        let others = self.connected_peers.iter().filter(|(id, _)| *id != self.id);
        if self.membership.members().count() == 1 {
            self.node
                .advance_election_timer(election.saturating_sub(heartbeat));
        } else if others.count() > 1 {
            self.node
                .advance_election_timer(election.saturating_sub(2 * heartbeat));
        } else if checks_left > 0 {
            let next = out.now.after(PEER_CHECK_INTERVAL_US);
            out.set_timer(next, MemberTimer::AdvanceElectionTicks(checks_left - 1));
        }
    }

    /// Announces this member's name and client URLs to the cluster by proposing a log entry, unless that is already
    /// done. The leader also proposes the cluster version (the etcd version that all members run) if it isn't set.
    pub(in crate::member) fn maybe_publish_attributes(&mut self, out: &mut Effects) {
        let (now, leader) = (out.now, self.node.leader());
        if leader.is_none() {
            return;
        }
        let in_cluster = self.membership.get(self.id).is_some();
        let timeout_us = self.options.request_timeout_us;
        let can_retry =
            |last: Option<SimTime>| last.is_none_or(|last| now.since(last) >= timeout_us);
        if !self.attributes_published && in_cluster && can_retry(self.publish_proposed_at) {
            let publish = Publish {
                member: self.data_dir_owner.member,
                start: self.incarnation,
                name: self.name.as_ref().to_owned(),
                client_urls: self.client_urls.clone(),
            };
            if self.propose_internal(CommandKind::Publish(publish)) {
                self.publish_proposed_at = Some(now);
                let retry_at = now.after(timeout_us);
                out.set_timer(retry_at, MemberTimer::RetryPublish);
            }
        }
        if !self.membership.has_cluster_version
            && leader == Some(self.id)
            && can_retry(self.version_proposed_at)
            && self.propose_internal(CommandKind::ClusterVersion)
        {
            self.version_proposed_at = Some(now);
        }
    }
}
