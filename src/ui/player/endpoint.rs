//! The member that receives the console's commands, and the requests of a screen's only form.

use super::Player;
use quorum_raft::NodeId;

pub(super) struct EndpointChoice {
    member: NodeId,
    /// Whether the user has chosen `member`.
    is_pinned: bool,
}

impl Default for EndpointChoice {
    fn default() -> EndpointChoice {
        EndpointChoice {
            member: NodeId(1),
            is_pinned: false,
        }
    }
}

impl Player {
    pub(crate) fn endpoint(&self) -> NodeId {
        self.endpoint.member
    }

    /// Sends client requests and console commands to `member` from now on.
    pub(crate) fn pin_endpoint(&mut self, member: NodeId) {
        (self.endpoint.member, self.endpoint.is_pinned) = (member, true);
    }

    /// Unpins the endpoint and resets it to the first member.
    pub(crate) fn reset_endpoint(&mut self) {
        let first = self.frame().member_ids.first().copied();
        (self.endpoint.member, self.endpoint.is_pinned) =
            (first.unwrap_or(self.endpoint.member), false);
    }

    /// During a network partition, moves the endpoint (the member that receives client requests) to the majority side.
    /// An endpoint that the user has chosen is kept, unless that member is no longer in the cluster.
    pub(super) fn auto_select_endpoint(&mut self) {
        if !self.frame().member_ids.contains(&self.endpoint.member) {
            // The member was removed, or has not joined yet.
            self.reset_endpoint();
        }
        let members = self.frame().member_ids.len();
        if let Some(largest) = self.frame().partition_groups.first()
            && 2 * largest.len() > members
            && !self.endpoint.is_pinned
            && !largest.contains(&self.endpoint.member)
        {
            self.endpoint.member = largest[0];
        }
    }
}
