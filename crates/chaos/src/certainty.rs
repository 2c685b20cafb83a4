//! Tries to refute the rule that says when an entry is certain: nobody may consider an entry committed before it is
//! certain, and no later leader may lack a certain one.

use quorum_cluster::{TraceEvent, TraceEventKind, World};
use quorum_raft::rules::Rules;
use quorum_raft::{Event, Index, NodeId, Role};
use quorum_timeline::Certainty;

/// What has refuted the rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CertaintyViolation {
    /// A member considered this entry committed, and it was not certain.
    Early(NodeId, Index),
    /// This entry was certain, and a member was elected that did not have it.
    Lost(NodeId, Index),
}

/// Looks for a refutation in one run.
#[derive(Default)]
pub(super) struct CertaintyChecker {
    certainty: Certainty,
}

impl CertaintyChecker {
    /// Has to see the facts of every step.
    pub fn observe(&mut self, events: &[TraceEvent], world: &World) -> Option<CertaintyViolation> {
        self.certainty.observe(events, world);
        // Without a rule of Raft, no promise holds.
        if world.options().raft.rules != Rules::all() {
            return None;
        }
        let (term, last) = self.certainty.last_certain();
        events.iter().find_map(|event| {
            let TraceEventKind::Learned { member, event } = &event.fact else {
                return None;
            };
            let cluster = world.member(*member).map(|it| it.data_dir_owner().cluster);
            if cluster != world.main_cluster() {
                return None;
            }
            match event {
                Event::Committed { index } if *index > last => {
                    Some(CertaintyViolation::Early(*member, *index))
                }
                // A leader of an older term can be elected late, when it can do no harm any more.
                Event::RoleChanged {
                    role: Role::Leader,
                    term: leader_term,
                    ..
                } if *leader_term > term => {
                    let node = world.member(*member)?.server()?.node();
                    let has_entry = node
                        .term_at(last)
                        .map_or(last < node.last_index(), |it| it == term);
                    (!has_entry).then_some(CertaintyViolation::Lost(*member, last))
                }
                _ => None,
            }
        })
    }
}
