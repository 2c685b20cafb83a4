//! Invariants that hold for a node whenever a `Ready` is requested, whatever messages it has received. They are checked
//! only with `debug_assertions`: in tests and randomized runs, but not in the web app.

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
            "no entry has a higher term than the node"
        );
        match &self.role {
            RoleState::Follower | RoleState::PreCandidate(_) => {}
            RoleState::Candidate(_) => {
                assert_eq!(self.vote, Some(self.id), "a candidate votes for itself");
            }
            RoleState::Leader(leader) => {
                assert_eq!(self.leader, Some(self.id), "a leader knows who leads");
                for (id, progress) in &leader.progress {
                    let (matched, next) = (progress.match_index, progress.next_index);
                    assert!(matched < next, "{id} is sent nothing that it has");
                    assert!(
                        matched <= self.log.last_index(),
                        "{id} has stored nothing that its leader lacks"
                    );
                }
            }
        }
    }
}
