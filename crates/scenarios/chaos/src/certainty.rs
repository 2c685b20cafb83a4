//! A test of the [`Certainty`] analysis against what happens in a chaos run.
//!
//! The analysis calls a log entry *certain* once it can no longer be lost. If it is right, no member commits an entry
//! before the entry is certain, and every later leader has all certain entries.

use quorum_cluster::{TraceEvent, TraceEventKind, World};
use quorum_raft::rules::Rules;
use quorum_raft::{Event, Index, NodeId, Role};
use quorum_timeline::Certainty;

/// A bug in the [`Certainty`] analysis, which decides when a Raft log entry is *certain*: replicated so widely that it
/// can no longer be lost, even if no member knows yet that it is committed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CertaintyViolation {
    /// The member committed the entry at this index too early: according to [`Certainty`], a future leader could still
    /// overwrite the entry.
    CommittedTooEarly(NodeId, Index),
    /// The member was elected leader without the entry at this index, although [`Certainty`] had concluded that the
    /// entry could no longer be lost.
    CertainEntryLost(NodeId, Index),
}

/// A checker that tests [`Certainty`], the analysis of which log entries can no longer be lost. Members must commit
/// only such entries, and every new leader must have all of them.
#[derive(Default)]
pub(super) struct CertaintyChecker {
    certainty: Certainty,
}

impl CertaintyChecker {
    /// Checks the trace events of one simulation step and returns the first violation. Must be called for every step.
    pub(crate) fn observe(
        &mut self,
        events: &[TraceEvent],
        world: &World,
    ) -> Option<CertaintyViolation> {
        self.certainty.observe(events, world);
        // The guarantees hold only if all Raft rules are enabled.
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
                    Some(CertaintyViolation::CommittedTooEarly(*member, *index))
                }
                // Ignore a delayed election win in an older term: such a leader can no longer overwrite the entry.
                Event::RoleChanged {
                    role: Role::Leader,
                    term: leader_term,
                    ..
                } if *leader_term > term => {
                    let node = world.member(*member)?.server()?.node();
                    let has_entry = node
                        .term_at(last)
                        .map_or(last < node.last_index(), |it| it == term);
                    (!has_entry).then_some(CertaintyViolation::CertainEntryLost(*member, last))
                }
                _ => None,
            }
        })
    }
}
