//! The reason why *Step* finds no next sentence.

use super::stepping::SEARCH_US;
use crate::model::members::running_nodes;
use quorum_cluster::{TICK_US, World};
use quorum_raft::{Index, NodeId, Role, Term};
use quorum_timeline::Session;
use quorum_words::tr;

/// A prediction about a run whose status line has stopped changing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outlook {
    /// No role, term, log or request changes until the user acts.
    Idle,
    /// Members keep campaigning, but none wins, and no log or request changes.
    FailingElections,
    /// Something may still happen, without a sentence or later than a step searches.
    Unknown,
}

impl Outlook {
    /// Predicts the future of a run that has no faults but crashes and partitions, by running a copy of it.
    pub fn new(session: &Session) -> Outlook {
        let mut world = session.world().clone();
        // CheckQuorum can take two election timeouts, and the election after it a third.
        let may_change_later = 3 * world.options().raft.election_timeout_max * TICK_US > SEARCH_US
            || session.next_action().is_some()
            || world.pending_operations().next().is_some()
            || world
                .members()
                .filter_map(|it| it.server())
                .any(|it| !it.store().leases().is_empty());
        if may_change_later {
            return Outlook::Unknown;
        }
        let (end, before) = (world.now().after(SEARCH_US), progress(&world));
        while world.next_time().is_some_and(|at| at <= end) && world.step() {
            if progress(&world) != before {
                return Outlook::Unknown;
            }
        }
        if has_campaign(&world) {
            Outlook::FailingElections
        } else if roles(&world) != roles(session.world()) {
            Outlook::Unknown
        } else {
            Outlook::Idle
        }
    }

    pub fn text(self) -> &'static str {
        match self {
            Outlook::Idle => tr!("playground.no-next-step"),
            Outlook::FailingElections => tr!("playground.only-failing-elections"),
            Outlook::Unknown => tr!("playground.no-step-soon"),
        }
    }
}

/// Returns whether each running member leads, and its last index and its applied index.
fn progress(world: &World) -> Vec<(bool, Index, Index)> {
    running_nodes(world)
        .map(|it| {
            (
                it.role() == Role::Leader,
                it.last_index(),
                it.applied_index(),
            )
        })
        .collect()
}

/// Returns the role, the term and the known leader of each running member.
fn roles(world: &World) -> Vec<(Role, Term, Option<NodeId>)> {
    running_nodes(world)
        .map(|it| (it.role(), it.term(), it.leader()))
        .collect()
}

fn has_campaign(world: &World) -> bool {
    running_nodes(world).any(|it| matches!(it.role(), Role::PreCandidate | Role::Candidate))
}
