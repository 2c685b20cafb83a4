//! Assertions about a node's internal state, checked each time it builds a `Ready`. They must hold whatever messages
//! the node has received. They run only in builds with `debug_assertions`, such as tests.

use super::{Node, RoleState};

impl Node {
    pub(super) fn assert_invariants(&self) {
        // Runs with a disabled rule are meant to show violations, so they must not panic here.
        if !self.rules().all_on() {
            return;
        }
        self.log.assert_invariants();
        assert!(
            self.log.last_term() <= self.term,
            "last entry's term exceeds the current term"
        );
        match &self.role {
            RoleState::Follower | RoleState::PreCandidate(_) => {}
            RoleState::Candidate(_) => {
                assert_eq!(self.vote, Some(self.id), "candidate must vote for itself");
            }
            RoleState::Leader(leader) => {
                assert_eq!(self.leader, Some(self.id), "leader ID must be its own");
                for (id, progress) in &leader.progress {
                    let (matched, next) = (progress.match_index, progress.next_index);
                    assert!(
                        matched < next,
                        "next index of {id} must exceed its match index"
                    );
                    assert!(
                        matched <= self.log.last_index(),
                        "match index of {id} is beyond the leader's log"
                    );
                }
            }
        }
    }
}
