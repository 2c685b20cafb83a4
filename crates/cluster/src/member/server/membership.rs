//! Membership changes: etcd's checks, and the way through the log.

use super::{Server, Stage};
use crate::address::Address;
use crate::call::{AnswerBody, Call};
use crate::client::{ClientError, OperationId};
use crate::command::{ChangeNote, Command, Order, Publish};
use crate::environment::{Alarm, Effect, Effects};
use crate::require::require;
use crate::trace::Packet;
use quorum_base::SharedSort;
use quorum_kv::Caller;
use quorum_raft::{ConfChange, ConfChangeStep, Entry, Envelope, Message, NodeId, Payload, Role};
use quorum_sim::SimTime;
use std::sync::Arc;

/// The number of election timeouts for which members must have been connected before the membership can change (etcd's
/// `HealthInterval` is 5 s, with election timeouts of 1 s).
const HEALTHY_ELECTIONS: u64 = 5;

/// The percentage of the leader's log that a learner must have to be promoted (etcd's `readyPercent`).
const READY_PERCENT: u64 = 90;

/// The microseconds between two checks of a new process whether others are there. It makes up to [`ADVANCES`] checks.
pub(in crate::member) const ADVANCE_US: u64 = 50_000;
pub(in crate::member) const ADVANCES: u8 = 100;

impl Server {
    /// The number of voters, and of those that have been connected for long enough.
    fn healthy_voters(&self, now: SimTime) -> (usize, usize) {
        let needed_us = HEALTHY_ELECTIONS * self.election_us();
        let is_healthy = |id: NodeId| {
            let mut peers = self.peers.iter();
            id == self.id
                || peers.any(|(peer, since)| *peer == id && now.since(*since) >= needed_us)
        };
        let voters = self.roster.members().filter(|(_, info)| !info.is_learner);
        voters.fold((0, 0), |(all, healthy), (id, _)| {
            (all + 1, healthy + usize::from(is_healthy(id)))
        })
    }

    /// Handles a call that changes the membership.
    pub(super) fn change_members(
        &mut self,
        operation: OperationId,
        call: &Call,
        out: &mut Effects,
    ) {
        let Some(pending) = self.pending.get(&operation) else {
            return;
        };
        let caller = pending.caller.clone();
        let allowed = self.store.auth().check_admin(&caller);
        if matches!(call, Call::MemberPromote(_))
            && self.node.role() != Role::Leader
            && allowed.is_ok()
        {
            return self.pass_on(operation, out);
        }
        let allowed = allowed.map_err(ClientError::from);
        match allowed.and_then(|()| self.propose_change(out.now, operation, call, caller)) {
            Ok(true) => self.set_stage(operation, Stage::Proposed),
            // There is no leader, or another change is under way.
            Ok(false) => self.hold(operation, out),
            Err(error) => self.reply(operation, Err(error), out),
        }
    }

    /// Proposes the change that a call asks for. Returns whether that was possible now.
    fn propose_change(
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
                self.may_add(now, new.learner)?;
                self.roster.may_add(&new.peer_urls, new.learner)?;
                // Trimmed and sorted, as by etcd's `types.NewURLs`.
                peer_urls.extend(new.peer_urls.iter().map(|url| url.trim().to_owned()));
                peer_urls.shared_sort();
                let id = self.roster.next_id();
                match new.learner {
                    true => ConfChangeStep::AddLearner(id),
                    false => ConfChangeStep::AddVoter(id),
                }
            }
            Call::MemberRemove(id) => {
                let member = self.roster.node_of(*id);
                let member = member.ok_or(ClientError::MemberNotFound)?;
                self.may_remove(now, member)?;
                ConfChangeStep::Remove(member)
            }
            Call::MemberPromote(id) => {
                let learner = self.roster.may_promote(*id)?;
                require(self.has_caught_up(learner), ClientError::LearnerNotReady)?;
                ConfChangeStep::AddVoter(learner)
            }
            Call::MemberUpdate(urls) if urls.peer_urls.is_empty() => {
                return Err(ClientError::BadUrls);
            }
            Call::MemberUpdate(urls) => {
                self.roster.may_move(urls.id, &urls.peer_urls)?;
                let command = Command {
                    operation,
                    caller,
                    order: Order::MoveMember(urls.clone()),
                };
                return Ok(self.node.propose(command.encode()).is_ok());
            }
            // No other call changes the membership.
            _ => return Ok(true),
        };
        let note = ChangeNote {
            operation,
            peer_urls,
        };
        let mut change = ConfChange::single(step);
        change.context = note.encode();
        Ok(self.node.propose_conf_change(change).is_ok())
    }

    /// Checks the membership changes that another member forwards to the leader. A member that is behind may give a new
    /// member an id that is taken by now. The leader has applied every earlier change when it takes a new one, so it
    /// assigns a free id. It drops a change that it would not accept from a client either. (etcd's ids are hashes, and
    /// it checks when it applies.)
    pub(in crate::member) fn passed_on(&self, mut envelope: Envelope) -> Envelope {
        let Message::Propose { entries } = &mut envelope.message else {
            return envelope;
        };
        let is_change = |entry: &Entry| matches!(entry.payload, Payload::ConfChange(_));
        if self.node.role() == Role::Leader && entries.iter().any(is_change) {
            let mut kept = entries.to_vec();
            kept.retain_mut(|entry| match &mut entry.payload {
                Payload::ConfChange(change) => self.takes_over(change),
                _ => true,
            });
            *entries = kept.into();
        }
        envelope
    }

    /// Returns whether a forwarded change is possible. One that adds a member gets its id here.
    fn takes_over(&self, change: &mut ConfChange) -> bool {
        let note = ChangeNote::decode(&change.context).unwrap_or_default();
        let learner = matches!(change.changes[..], [ConfChangeStep::AddLearner(_)]);
        match &mut change.changes[..] {
            [ConfChangeStep::AddVoter(id) | ConfChangeStep::AddLearner(id)] => {
                *id = self.roster.next_id();
                self.roster.may_add(&note.peer_urls, learner).is_ok()
            }
            _ => true,
        }
    }

    /// `--strict-reconfig-check`: no member is added while a voter is away, and no voter that could cost the quorum. A
    /// single member can always be joined by a second one.
    fn may_add(&self, now: SimTime, learner: bool) -> Result<(), ClientError> {
        let (voters, started) = self.roster.voters_without(None);
        let alone = (voters, started) == (1, 1);
        let enough = learner || alone || started > voters.div_ceil(2);
        require(enough, ClientError::NotEnoughStarted)?;
        let (all, healthy) = self.healthy_voters(now);
        require(healthy == all, ClientError::UnhealthyCluster)
    }

    /// `--strict-reconfig-check`: a member is removed only if the others still have a quorum.
    fn may_remove(&self, now: SimTime, member: NodeId) -> Result<(), ClientError> {
        if self.roster.get(member).is_some_and(|info| info.is_learner) {
            return Ok(());
        }
        let (voters, started) = self.roster.voters_without(Some(member));
        require(started > voters / 2, ClientError::NotEnoughStarted)?;
        let connected = member == self.id || self.peers.iter().any(|(id, _)| *id == member);
        if !connected {
            // The member is not part of the active quorum.
            return Ok(());
        }
        let (all, healthy) = self.healthy_voters(now);
        require(healthy > 1 + (all - 1) / 2, ClientError::UnhealthyCluster)
    }

    fn has_caught_up(&self, learner: NodeId) -> bool {
        let matched = |id| {
            self.node
                .progress(id)
                .map_or(0, |known| known.match_index.0)
        };
        matched(learner) * 100 >= matched(self.id) * READY_PERCENT
    }

    /// Called when a membership change is applied.
    pub(super) fn change_applied(&mut self, change: &ConfChange, out: &mut Effects) {
        let Some(note) = ChangeNote::decode(&change.context) else {
            return;
        };
        let result = Arc::make_mut(&mut self.roster).change(change, note.peer_urls);
        if result.is_ok() {
            // etcd removes a member from its old store and remembers that it was there.
            let removes = matches!(change.changes[..], [ConfChangeStep::Remove(_)]);
            self.store.advance_v2_index(if removes { 2 } else { 1 });
        }
        let added = match change.changes[..] {
            [ConfChangeStep::AddVoter(id) | ConfChangeStep::AddLearner(id)] => {
                self.roster.get(id).cloned()
            }
            _ => None,
        };
        let body = result.map(|()| AnswerBody::Members {
            member: added.map(Box::new),
            members: self.roster.infos(),
        });
        self.reply(note.operation, body, out);
        if self.roster.was_removed(self.id) {
            self.leave_later(out);
        }
    }

    fn leave_later(&self, out: &mut Effects) {
        // etcd waits ten times 100 ms, with election timeouts of 1 s.
        let then = out.now.after(self.election_us());
        out.alarm(then, Alarm::Leave);
    }

    /// Ends the process of a member that was removed a while ago. This member may be the only one that knows, and the
    /// others may still need its vote. So it keeps sending heartbeat responses, until another member answers that it
    /// was removed. etcd's process ends by itself (`WorldOptions::as_etcd`). If nobody else has heard of the removal then,
    /// the cluster never has a leader again.
    pub(in crate::member) fn take_leave(&mut self, out: &mut Effects) {
        let behaviour = self.options.behaviour();
        let ends_by_itself = self.options.as_etcd && behaviour.removed_member_exits_like_etcd();
        if ends_by_itself || !behaviour.removed_leader_keeps_leading() {
            return out.end(Effect::Leave);
        }
        for (other, _) in self.roster.members() {
            let still_here = Envelope {
                from: self.id,
                to: other,
                term: Some(self.node.term()),
                message: Message::HeartbeatResponse {
                    round: None,
                    sent_at: 0,
                },
            };
            out.send(other, Packet::Raft(still_here));
        }
        self.leave_later(out);
    }

    /// Called for a message from a removed member: tells it that it was removed, so that it ends. That must wait until
    /// the removal is on this member's disk, or a crash could leave nobody who knows of it. And only a voter may say
    /// it: the others never ask a learner for its vote, so they would not hear of the removal from one.
    pub(in crate::member) fn send_away(&mut self, from: Address, out: &mut Effects) {
        let has_farewells = self.options.behaviour().removed_leader_keeps_leading();
        let votes = self.roster.get(self.id).is_some_and(|own| !own.is_learner);
        if has_farewells && !votes {
            return;
        }
        if !has_farewells || !self.node.awaits_disk() {
            out.send(from, Packet::Removed);
        } else if !self.unwanted.contains(&from) {
            self.unwanted.push(from);
        }
    }

    /// Called when a write is durable: tells the removed members that had to wait for it.
    pub(in crate::member) fn send_unwanted_away(&mut self, out: &mut Effects) {
        for from in std::mem::take(&mut self.unwanted) {
            out.send(from, Packet::Removed);
        }
    }

    /// Applies an entry of the cluster's own.
    pub(super) fn own_applied(&mut self, operation: OperationId, order: Order, out: &mut Effects) {
        match order {
            Order::Publish(publish) => {
                if publish.member == self.owner.member && publish.start == self.start {
                    self.published = true;
                    self.serving = true;
                }
                Arc::make_mut(&mut self.roster).publish(publish);
            }
            Order::MoveMember(urls) => {
                let moved = self.roster.may_move(urls.id, &urls.peer_urls);
                if moved.is_ok() {
                    Arc::make_mut(&mut self.roster).move_to(urls.id, urls.peer_urls);
                }
                self.reply(operation, moved.map(|_| self.member_list()), out);
            }
            Order::ClusterVersion => Arc::make_mut(&mut self.roster).has_version = true,
            Order::Request(_) => return,
        }
        self.store.advance_v2_index(1);
    }

    /// Shortens the first election timeout of a process that has just started, if the others are there or if there are
    /// none.
    pub(in crate::member) fn advance(&mut self, left: u8, out: &mut Effects) {
        let options = self.node.options();
        let (election, beat) = (options.election_timeout, options.heartbeat_interval);
        let others = self.peers.iter().filter(|(id, _)| *id != self.id);
        if self.roster.members().count() == 1 {
            self.node
                .advance_election_timer(election.saturating_sub(beat));
        } else if others.count() > 1 {
            self.node
                .advance_election_timer(election.saturating_sub(2 * beat));
        } else if left > 0 {
            let next = out.now.after(ADVANCE_US);
            out.alarm(next, Alarm::Advance(left - 1));
        }
    }

    /// Announces the name of this member through the log, if that is still needed, and on the leader the cluster's
    /// version.
    pub(in crate::member) fn introduce(&mut self, out: &mut Effects) {
        let (now, leader) = (out.now, self.node.leader());
        if leader.is_none() {
            return;
        }
        let in_cluster = self.roster.get(self.id).is_some();
        let timeout_us = self.options.request_timeout_us;
        let may_again =
            |last: Option<SimTime>| last.is_none_or(|last| now.since(last) >= timeout_us);
        if !self.published && in_cluster && may_again(self.introduced) {
            let publish = Publish {
                member: self.owner.member,
                start: self.start,
                name: self.name.as_ref().to_owned(),
                client_urls: self.client_urls.clone(),
            };
            if self.propose_own(Order::Publish(publish)) {
                self.introduced = Some(now);
                let again = now.after(timeout_us);
                out.alarm(again, Alarm::Introduce);
            }
        }
        if !self.roster.has_version
            && leader == Some(self.id)
            && may_again(self.versioned)
            && self.propose_own(Order::ClusterVersion)
        {
            self.versioned = Some(now);
        }
    }
}
