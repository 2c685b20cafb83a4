//! Deprecated items of [`crate::stage`].

use crate::diagrams::stage::look_ahead::look_ahead_with;
use crate::diagrams::stage::{CutDraft, LookAhead};
use crate::facts::flights::default_label;
use quorum_raft::NodeId;
use quorum_timeline::Session;

/// Predicts the events of the next `us` microseconds, or of a shorter time if the step limit is reached first.
#[deprecated = "use `replication::ValueLabeller::look_ahead`"]
pub fn look_ahead(session: &Session, us: u64) -> LookAhead {
    look_ahead_with(session, us, &default_label)
}

impl CutDraft {
    /// Moves a member to the next group, or from the last one back to the first.
    #[deprecated = "the app no longer uses it"]
    pub fn cycle_group(&mut self, member: NodeId) {
        for (_, group) in self.members.iter_mut().filter(|(id, _)| *id == member) {
            *group = (*group + 1) % self.groups;
        }
    }

    /// Sets the number of groups, clamped to between two and the number of members.
    #[deprecated = "the app no longer uses it"]
    pub fn set_group_count(&mut self, groups: usize) {
        self.groups = groups.clamp(2, self.members.len().max(2));
        for (_, group) in &mut self.members {
            *group = (*group).min(self.groups - 1);
        }
    }
}

quorum_base::deprecated_aliases! {
    "aria_labels" => pub mod wording { pub use crate::diagrams::stage::aria_labels::*; }
    "partition_lines" => pub mod cut { pub use crate::diagrams::stage::partition_lines::*; }
}
