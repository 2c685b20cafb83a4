//! Leadership transfer to a chosen member (dissertation §3.10).

use super::{Node, RoleState};
use crate::message::Message;
use crate::ready::{DropReason, Event, InvalidMessage, RoleReason};
use crate::types::NodeId;

impl Node {
    /// Starts a leadership transfer to `target`. A follower forwards the request to the leader.
    ///
    /// The leader stops accepting proposals, waits for the target to catch up, and tells it to start an election
    /// immediately. The transfer is aborted if it does not complete within an election timeout.
    pub fn transfer_leader(&mut self, target: NodeId) {
        let is_voter = self.joint_config().contains(target);
        let self_id = self.id;
        let RoleState::Leader(leader) = &mut self.role else {
            return match self.leader {
                Some(leader) => self.send_without_term(leader, Message::TransferLeader { target }),
                None => self.outbox.emit(Event::Dropped {
                    reason: DropReason::NoLeader,
                }),
            };
        };
        if leader.transfer_target == Some(target) || (target != self_id && !is_voter) {
            return;
        }
        // A new target replaces an earlier one. A transfer to the leader itself only cancels the transfer in progress.
        self.abort_transfer();
        if target == self_id {
            return;
        }
        if let RoleState::Leader(leader) = &mut self.role {
            leader.transfer_target = Some(target);
        }
        self.timers.election_elapsed = 0;
        self.outbox.emit(Event::TransferStarted { target });
        self.maybe_send_timeout_now(target);
    }

    /// Sends TimeoutNow to member `id` if it is the transfer target and has caught up with the leader's log.
    pub(super) fn maybe_send_timeout_now(&mut self, id: NodeId) {
        let last = self.log.last_index();
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        let is_caught_up = leader
            .progress(id)
            .is_some_and(|progress| progress.match_index == last);
        // Test: section_3_10_target_gets_timeout_now
        if leader.transfer_target == Some(id) && is_caught_up {
            leader.sent_timeout_now_in_term = true;
            self.send(id, Message::TimeoutNow);
        }
    }

    /// Handles TimeoutNow, the leader's order to start an election immediately.
    pub(super) fn handle_timeout_now(&mut self, from: NodeId) {
        if self.leader != Some(from) && self.leader.is_some() {
            return self.report_invalid_message(from, InvalidMessage::SecondLeader);
        }
        // Test: section_3_10_target_campaigns
        if self.may_campaign_or_emit_reason() {
            // No pre-vote: the leader wants to be replaced.
            self.become_candidate(RoleReason::ToldToCampaign, true);
        }
    }
}
