//! Configurations come into force when they are applied (as in etcd), not when they are appended
//! (as in the paper).
//!
//! So a truncated entry needs no rollback of the configuration, since only committed ones count.
//! But members switch at different moments, each when it applies the entry. Two rules make up for
//! it: the next change waits until the leader has applied the previous one
//! ([`Rule::OneChangeAtATime`]), and no member campaigns with a committed change that it has not
//! applied ([`Rule::CampaignAfterConf`]).
//!
//! The others must also learn that a change is committed. A leader that has removed itself may be
//! the only one that knows. The others go on counting it: two members of which one has left, or
//! four of which another one is down, would never elect a leader again. (In the paper, members
//! count by the new configuration as soon as it is in their logs. The paper has another problem
//! instead: a server that still leads, or even campaigns, without being part of its own
//! configuration, dissertation §4.2.2.) So
//!
//! - a leader that is no longer a voter goes on leading for an election timeout, without taking
//!   proposals: its heartbeats announce what is committed. (In etcd it does so until its process
//!   ends);
//! - a voter that a candidate asks for a vote, and that has reason to think that the candidate
//!   counts the wrong members, tells it what is committed
//!   ([`Message::Committed`](crate::Message::Committed), `election.rs`);
//! - a member writes at once that a change is committed, since it may be the only one that knows.
//!
//! Then the others can elect a leader as long as they reach one member that knows it, which may be
//! the removed one. The driver of that one decides when it stops: not before another member has
//! told it that it was removed.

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
        // Test: section_4_1_a_new_leader
        if !rules.may_change_conf_in_term(self.has_committed_in_term()) {
            return Err(ConfChangeRefusal::NothingCommittedYet);
        }
        // Test: section_4_1_the_next_change
        if !rules.may_change_conf_again(leader.pending_conf_index, self.log.applied()) {
            return Err(ConfChangeRefusal::Pending {
                index: leader.pending_conf_index,
            });
        }
        let changed = self.conf.with_change(change);
        changed.map(|_| ()).map_err(ConfChangeRefusal::Invalid)
    }

    /// Called when the application has applied everything up to `index`. Membership changes among
    /// these entries come into force now.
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

    /// The configuration after the entries up to `index`, from the latest snapshot on.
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

    /// For the experiment in which a configuration comes into force when it is appended, and stays
    /// in force even if its entry is truncated.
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
                self.has_unpersisted_conf_change |= is_new && self.announces_leader_removal();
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
            if !self.announces_leader_removal() {
                self.replicate();
                return self.become_follower(self.term, None, RoleReason::Removed);
            }
            // The removed leader leads for one more election timeout from now on, see `timer.rs`.
            self.timers.election_elapsed = 0;
        }
        self.sync_progress_with_conf();
        // Test: section_4_1_a_smaller_majority
        // A smaller quorum may have been reached already.
        self.maybe_commit();
    }

    /// Keeps one [`Progress`] for each member of the configuration.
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
                // A new member gets the benefit of the doubt until the next CheckQuorum.
                progress.recent_active = true;
                leader.progress.insert(position, (id, progress));
            }
        }
        let target_gone = |target| !self.conf.is_voter(target);
        if leader.transfer_target.is_some_and(target_gone) {
            self.abort_transfer();
        }
    }

    /// Proposes to leave a joint configuration, if this node leads and the configuration asks for
    /// it.
    fn maybe_auto_leave_joint(&mut self) {
        let RoleState::Leader(leader) = &self.role else {
            return;
        };
        let rules = self.options.rules;
        // Test: section_4_3_the_joint_configuration_is_left
        if self.conf.auto_leave
            && self.conf.is_joint()
            && rules.may_change_conf_again(leader.pending_conf_index, self.log.applied())
            && rules.may_change_conf_in_term(self.has_committed_in_term())
        {
            self.append_entries([Payload::ConfChange(Box::new(ConfChange::leave()))]);
        }
    }
}
