//! Membership changes. A configuration takes effect when its entry is applied (as in etcd), not when it is appended (as
//! in the paper).
//!
//! Only committed changes take effect, so truncating the log never rolls a configuration back. However, members switch
//! at different times, each when it applies the entry. Two rules keep this safe: the leader proposes the next change
//! only after applying the previous one ([`Rule::OneChangeAtATime`]), and no member campaigns with a committed change
//! that it has not applied ([`Rule::CampaignAfterConf`]).
//!
//! Members must also learn that a change is committed. If a leader removes itself, it may be the only member that knows
//! of the commit. The others then still count it as a voter, and may need its vote for a majority. For example, in a
//! cluster of two, the remaining member could never win an election. Three measures prevent this deadlock:
//!
//! - A leader that is no longer a voter stays leader for one election timeout, so that its heartbeats spread the commit
//!   index. It accepts no proposals in that time. (In etcd, it stays leader until its process exits.)
//! - A member that receives a vote request sends back its commit index if the candidate may have an outdated
//!   configuration ([`Message::Committed`](crate::Message::Committed)).
//! - A member persists its commit index immediately after applying a change, since it may be the only member that knows
//!   of the commit.
//!
//! The remaining members can then elect a leader as long as they reach one member that knows of the commit, even the
//! removed one. The code that runs the removed member decides when to shut it down, and should wait until another
//! member confirms the removal.
//!
//! The paper avoids the deadlock by using a configuration as soon as it is in the log. In exchange, a server may have
//! to lead, or even campaign, without being part of its own configuration (dissertation §4.2.2).

use super::{Node, RoleState};
use crate::progress::Progress;
use crate::ready::{ConfChangeRefusal, Event, RoleReason};
use crate::rules::Rule;
use crate::types::{ConfChange, ConfState, Entry, Index, Payload};

impl Node {
    /// Checks that a leader may propose this change now.
    pub(super) fn check_conf_change(&self, change: &ConfChange) -> Result<(), ConfChangeRefusal> {
        let RoleState::Leader(leader) = &self.role else {
            return Ok(());
        };
        let rules = self.options.rules;
        // Test: section_4_1_new_leader
        if !rules.may_change_conf_in_term(self.has_committed_in_term()) {
            return Err(ConfChangeRefusal::NothingCommittedYet);
        }
        // Test: section_4_1_next_change
        if !rules.may_change_conf_again(leader.pending_conf_index, self.log.applied()) {
            return Err(ConfChangeRefusal::Pending {
                index: leader.pending_conf_index,
            });
        }
        let changed = self.conf.with_change(change);
        changed.map(|_| ()).map_err(ConfChangeRefusal::Invalid)
    }

    /// Reports that the application has applied all entries up to `index`. Membership changes among these entries take
    /// effect now.
    pub fn report_applied(&mut self, index: Index) {
        let before = self.log.applied();
        self.log.applied_to(index);
        let newly_applied = before.next()..=self.log.applied();
        let is_change = |entry: &Entry| matches!(entry.payload, Payload::ConfChange(_));
        if self.rules().is_on(Rule::ConfAtApply)
            && self.log.range(newly_applied.clone()).any(is_change)
        {
            let entries: Vec<Entry> = self.log.range(newly_applied).cloned().collect();
            for entry in &entries {
                self.apply_conf_change(entry);
            }
        }
        self.maybe_auto_leave_joint();
    }

    /// Returns the configuration as of `index`, by replaying the membership changes since the latest snapshot.
    pub(super) fn conf_at(&self, index: Index) -> ConfState {
        let snapshot = self.log.snapshot();
        let mut conf = snapshot.conf.clone();
        for entry in self.log.range(snapshot.index.next()..=index) {
            if let Payload::ConfChange(change) = &entry.payload
                && let Ok(changed) = conf.with_change(change)
            {
                conf = changed;
            }
        }
        conf
    }

    /// Applies the membership change in a newly appended entry, but only if [`Rule::ConfAtApply`] is disabled. The
    /// change then stays in effect even if its entry is truncated.
    pub(super) fn maybe_apply_conf_on_append(&mut self, entry: &Entry) {
        if !self.rules().is_on(Rule::ConfAtApply) {
            self.apply_conf_change(entry);
        }
    }

    fn apply_conf_change(&mut self, entry: &Entry) {
        let Payload::ConfChange(change) = &entry.payload else {
            return;
        };
        match self.conf.with_change(change) {
            Ok(conf) => {
                let is_new = entry.index > self.outbox.written_commit_index();
                self.has_unpersisted_conf_commit |=
                    is_new && self.is_leader_removal_announcement_enabled();
                self.switch_to_conf(conf);
            }
            Err(_) => self
                .outbox
                .emit(Event::ConfChangeIgnored { index: entry.index }),
        }
    }

    fn switch_to_conf(&mut self, conf: ConfState) {
        self.conf = conf.clone().into();
        let conf = Box::new(conf);
        self.outbox.emit(Event::ConfChanged { conf });
        if !matches!(self.role, RoleState::Leader(_)) {
            return;
        }
        if self.is_removed_leader() {
            if !self.is_leader_removal_announcement_enabled() {
                self.replicate();
                return self.become_follower(self.term, None, RoleReason::Removed);
            }
            // The removed leader steps down one election timeout from now; see `fire_leader_timers`.
            self.timers.election_elapsed = 0;
        }
        self.sync_progress_with_conf();
        // Test: section_4_1_smaller_majority
        // If the quorum shrank, more entries may now be committed.
        self.maybe_commit();
    }

    /// Adds and removes [`Progress`] records so that the leader has one for each member of the configuration.
    fn sync_progress_with_conf(&mut self) {
        let last = self.log.last_index();
        let members = self.conf.members();
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        leader.needs_replication = true;
        leader.progress.retain(|(id, _)| members.contains(id));
        for id in members {
            let position = leader.progress.binary_search_by_key(&id, |(id, _)| *id);
            if let Err(position) = position {
                let mut progress = Progress::new(last.max(Index(1)));
                // A new member counts as active until the next CheckQuorum, since it has had no time to respond.
                progress.recent_active = true;
                leader.progress.insert(position, (id, progress));
            }
        }
        let target_gone = |target| !self.conf.is_voter(target);
        if leader.transfer_target.is_some_and(target_gone) {
            self.abort_transfer();
        }
    }

    /// Proposes leaving joint consensus if this node is the leader and the configuration has [`ConfState::auto_leave`]
    /// set. Does nothing until the leader has applied the previous change and committed an entry of its own term.
    fn maybe_auto_leave_joint(&mut self) {
        let RoleState::Leader(leader) = &self.role else {
            return;
        };
        let rules = self.options.rules;
        // Test: section_4_3_joint_configuration_is_left
        if self.conf.auto_leave
            && self.conf.is_joint()
            && rules.may_change_conf_again(leader.pending_conf_index, self.log.applied())
            && rules.may_change_conf_in_term(self.has_committed_in_term())
        {
            self.append_entries([Payload::ConfChange(Box::new(ConfChange::leave()))]);
        }
    }
}
