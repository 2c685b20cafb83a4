//! The leader's state, proposals, and advancing the commit index (paper §5.3, §5.4.2).

use super::reads::ReadQueue;
use super::{Node, RoleState};
use crate::message::Message;
use crate::progress::Progress;
use crate::ready::{ConfChangeRefusal, DropReason, Event, RoleReason};
use crate::rules::Rule;
use crate::types::{ConfChange, Entry, Index, NodeId, Payload};
use bytes::Bytes;

/// The state that only a leader has (paper Figure 2, "Volatile state on leaders").
#[derive(Clone, Debug)]
pub(super) struct Leader {
    /// The replication progress of each member, including the leader, sorted by ID.
    pub progress: Vec<(NodeId, Progress)>,
    /// The index up to which the log must be applied before another membership change is allowed. Normally it is the
    /// index of the latest change. A new leader starts with its last log index, since any entry might be a change.
    pub pending_conf_index: Index,
    /// The payload bytes of entries of this term that are not committed yet.
    pub uncommitted_bytes: u64,
    /// The target of the leadership transfer in progress, if any.
    pub transfer_target: Option<NodeId>,
    /// Whether the leader has sent TimeoutNow in this term to transfer leadership. If so, it can no longer rely on its
    /// lease for reads: the message may arrive at any later time, and triggers an election that ignores leases.
    pub sent_timeout_now_in_term: bool,
    pub reads: ReadQueue,
    /// Whether there may be something to send to the followers in the next `Ready`.
    pub needs_replication: bool,
}

impl Leader {
    #[inline]
    pub(crate) fn progress(&self, id: NodeId) -> Option<&Progress> {
        Some(&self.progress[self.progress_position(id)?].1)
    }

    pub(crate) fn progress_mut(&mut self, id: NodeId) -> Option<&mut Progress> {
        let position = self.progress_position(id)?;
        Some(&mut self.progress[position].1)
    }

    #[inline]
    pub(crate) fn progress_position(&self, id: NodeId) -> Option<usize> {
        // Fast path: IDs usually count from 1.
        let position = id.0.wrapping_sub(1) as usize;
        match self.progress.get(position) {
            Some((found, _)) if *found == id => Some(position),
            _ => {
                let position = self.progress.binary_search_by_key(&id, |(id, _)| *id);
                position.ok()
            }
        }
    }
}

// Becoming leader.

impl Node {
    /// Becomes leader after winning an election, and appends the no-op entry that starts the term.
    pub(super) fn become_leader(&mut self) {
        let last = self.log.last_index();
        self.reset_for_role_change(self.term);
        self.leader = Some(self.id);
        let members = self.conf.members();
        let fresh = |id| {
            let mut progress = Progress::new(last.next());
            if id == self.id {
                // The leader's own progress tracks how much of its log is durable.
                progress.become_replicate();
                progress.recent_active = true;
            }
            (id, progress)
        };
        let progress = members.into_iter().map(fresh).collect();
        self.role = RoleState::Leader(Box::new(Leader {
            progress,
            // Assume that any unapplied entry may be a membership change; scanning the log would gain little.
            pending_conf_index: last,
            uncommitted_bytes: 0,
            transfer_target: None,
            sent_timeout_now_in_term: false,
            reads: ReadQueue::default(),
            needs_replication: true,
        }));
        self.emit_role_changed(RoleReason::ElectionWon);
        // Test: section_8
        if self.rules().is_on(Rule::NoopAtStart) {
            self.append_entries([Payload::Noop]);
        }
        self.advance_own_match_index();
    }
}

// Proposals.

impl Node {
    /// Proposes a command. A follower forwards it to the leader.
    ///
    /// `Ok` does not guarantee that the command will be committed. It is committed when it appears in
    /// [`Ready::committed`](crate::Ready::committed).
    ///
    /// # Errors
    /// Returns the reason if this node drops the command. The leader may also drop a forwarded command, which is not
    /// reported here.
    pub fn propose(&mut self, data: Bytes) -> Result<(), DropReason> {
        self.propose_or_forward(Payload::Command(data))
    }

    /// Proposes a membership change; a follower forwards it to the leader.
    ///
    /// # Errors
    /// Returns the reason if this node rejects the change. The leader may also reject a forwarded change, which is not
    /// reported here.
    pub fn propose_conf_change(&mut self, change: ConfChange) -> Result<(), ConfChangeRefusal> {
        if matches!(self.role, RoleState::Leader(_)) {
            self.check_conf_change(&change)?;
        }
        self.propose_or_forward(Payload::ConfChange(Box::new(change)))
            .map_err(ConfChangeRefusal::Dropped)
    }

    fn propose_or_forward(&mut self, payload: Payload) -> Result<(), DropReason> {
        if matches!(self.role, RoleState::Leader(_)) {
            return self.propose_as_leader(payload);
        }
        let leader = self.leader.ok_or(DropReason::NoLeader)?;
        if !self.options.forward_proposals {
            return Err(DropReason::ForwardingDisabled);
        }
        let entry = Entry {
            term: Default::default(),
            index: Default::default(),
            payload,
        };
        let entries = [entry].into();
        self.send_without_term(leader, Message::Propose { entries });
        Ok(())
    }

    fn propose_as_leader(&mut self, payload: Payload) -> Result<(), DropReason> {
        let max = self.options.max_uncommitted_bytes;
        let is_removed = self.is_removed_leader();
        let RoleState::Leader(leader) = &mut self.role else {
            return Err(DropReason::NoLeader);
        };
        if is_removed {
            return Err(DropReason::NotAVoter);
        }
        if leader.transfer_target.is_some() {
            return Err(DropReason::Transferring);
        }
        let bytes = payload.byte_len();
        let total = leader.uncommitted_bytes.saturating_add(bytes);
        // The limit never applies to an empty command, or when no bytes are uncommitted.
        if bytes > 0 && leader.uncommitted_bytes > 0 && total > max {
            return Err(DropReason::TooMuchUncommitted);
        }
        self.append_entries([payload]);
        Ok(())
    }

    /// Handles proposals that a follower forwarded.
    pub(super) fn handle_propose(&mut self, from: NodeId, entries: &[Entry]) {
        if from == NodeId(0) {
            return;
        }
        for entry in entries {
            let payload = entry.payload.clone();
            if let Payload::ConfChange(change) = payload {
                if let Err(reason) = self.propose_conf_change(*change) {
                    self.outbox.emit(Event::ConfChangeRefused { reason });
                }
            } else if let Err(reason) = self.propose_or_forward(payload) {
                self.outbox.emit(Event::Dropped { reason });
            }
        }
    }

    /// Appends new entries to the leader's own log. The next `Ready` replicates them, batched with any other proposals
    /// made before then.
    pub(super) fn append_entries(&mut self, payloads: impl IntoIterator<Item = Payload>) {
        let first = self.log.last_index().next();
        for payload in payloads {
            let index = self.log.last_index().next();
            let RoleState::Leader(leader) = &mut self.role else {
                return;
            };
            if matches!(payload, Payload::ConfChange(_)) {
                leader.pending_conf_index = index;
            }
            leader.uncommitted_bytes = leader.uncommitted_bytes.saturating_add(payload.byte_len());
            leader.needs_replication = true;
            let entry = Entry {
                term: self.term,
                index,
                payload,
            };
            self.maybe_apply_conf_on_append(&entry);
            self.log.push(entry);
        }
        let last = self.log.last_index();
        self.outbox.emit(Event::Appended { first, last });
        self.advance_own_match_index();
    }
}

// Commits.

impl Node {
    /// Advances the leader's own match index to its persisted index, which may commit entries.
    pub(super) fn advance_own_match_index(&mut self) {
        let durable = if self.rules().is_on(Rule::DurableAck) {
            self.log.persisted()
        } else {
            self.log.last_index()
        };
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        let Some(progress) = leader.progress_mut(self.id) else {
            return;
        };
        if progress.update_match_index(durable, false) {
            self.outbox.emit(Event::Matched {
                node: self.id,
                match_index: durable,
            });
            self.maybe_commit();
        }
    }

    /// Commits the highest entry that a quorum has persisted, if it is from the leader's own term (paper §5.4.2).
    /// Returns whether the commit index advanced.
    ///
    /// Figure 8 of the paper shows why the term matters. With entries shown as their terms:
    ///
    /// ```text
    /// index   1 2
    /// S1      1 2    leader in term 4
    /// S2      1 2
    /// S3      1 2
    /// S4      1
    /// S5      1 3    was leader in term 3, then isolated
    /// ```
    ///
    /// A quorum has entry 2 of term 2, but S5 could still win the next election, since its last term is higher, and
    /// overwrite that entry. Once a quorum has an entry of term 4 too, S5 cannot win.
    pub(super) fn maybe_commit(&mut self) -> bool {
        let RoleState::Leader(leader) = &self.role else {
            return false;
        };
        let matched = |id| leader.progress(id).map_or(Index(0), |p| p.match_index);
        let Some(index) = self.joint_config().quorum_value(matched) else {
            return false;
        };
        let before = self.log.committed();
        // Test: leaders_commit, figure_8_old_entries_are_not_counted
        if index <= before
            || !(self.rules()).may_commit_by_counting(self.log.term_at(index), self.term)
            || !self.commit_to(index)
        {
            return false;
        }
        self.reduce_uncommitted_bytes(before);
        self.resume_reads_after_commit();
        true
    }

    /// Subtracts the payload bytes of this term's newly committed entries from the leader's `uncommitted_bytes`.
    /// `committed_before` is the previous commit index.
    fn reduce_uncommitted_bytes(&mut self, committed_before: Index) {
        let newly_committed = committed_before.next()..=self.log.committed();
        let is_current_term = |entry: &&Entry| entry.term == self.term;
        let bytes: u64 = (self.log.range(newly_committed).filter(is_current_term))
            .map(|entry| entry.payload.byte_len())
            .sum();
        if let RoleState::Leader(leader) = &mut self.role {
            leader.uncommitted_bytes = leader.uncommitted_bytes.saturating_sub(bytes);
            leader.needs_replication = true;
        }
    }
}
