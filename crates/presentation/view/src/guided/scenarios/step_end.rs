//! Continues a scenario's step after its last statement, until its requests have finished.
//!
//! A request with `via` takes no time, so a step that ends with one would otherwise stop as the request leaves the client.

use crate::guided::playground::has_settled;
use quorum_cluster::{OperationId, World};
use quorum_script::{Statement, StatementKind};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The longest waits, in simulated microseconds. Clients give up sooner than the first.
const RESPONSE_WAIT_US: u64 = 20_000_000;
const APPLY_WAIT_US: u64 = 1_000_000;
const ELECTION_WAIT_US: u64 = 5_000_000;

/// The event that ends a step, with the time at which the step ends at the latest.
pub(super) enum StepEnd {
    Responses(Vec<OperationId>, SimTime),
    Applied(SimTime),
    Election(SimTime),
}

impl StepEnd {
    /// Waits for the pending requests that are newer than `awaited`. Returns `None` if there are none.
    pub fn after_requests(session: &Session, awaited: Option<OperationId>) -> Option<StepEnd> {
        let pending = pending_requests(session.world()).filter(|it| Some(*it) > awaited);
        let ids: Vec<OperationId> = pending.collect();
        let deadline = session.now().after(RESPONSE_WAIT_US);
        (!ids.is_empty()).then_some(StepEnd::Responses(ids, deadline))
    }

    /// Waits for the first election, for a script that only starts a cluster.
    pub fn after_election(session: &Session) -> StepEnd {
        StepEnd::Election(session.now().after(ELECTION_WAIT_US))
    }

    /// Runs one simulation event. Returns the rest of the wait, or `None` if the step has ended.
    pub fn step(self, session: &mut Session) -> Option<StepEnd> {
        let world = session.world();
        let (is_met, deadline) = match &self {
            StepEnd::Responses(ids, until) => {
                (!pending_requests(world).any(|it| ids.contains(&it)), *until)
            }
            StepEnd::Applied(until) => (connected_members_agree(world), *until),
            StepEnd::Election(until) => (has_settled(world), *until),
        };
        if !is_met && session.now() < deadline && session.step() {
            return Some(self);
        }
        let deadline = session.now().after(APPLY_WAIT_US);
        matches!(self, StepEnd::Responses(..)).then_some(StepEnd::Applied(deadline))
    }
}

/// Returns whether the statement's only purpose is to let time pass.
pub(super) fn is_wait(statement: &Statement) -> bool {
    matches!(
        statement.kind,
        StatementKind::Wait(_) | StatementKind::WaitUntil { .. } | StatementKind::Step(_)
    )
}

fn pending_requests(world: &World) -> impl Iterator<Item = OperationId> {
    let requests = world.pending_operations();
    requests.filter_map(|it| (!it.client.is_kubernetes_client()).then_some(it.id))
}

/// Returns whether all running members that reach each other have applied the same entries.
fn connected_members_agree(world: &World) -> bool {
    let nodes = || world.members().filter_map(|it| Some(it.server()?.node()));
    nodes().all(|one| {
        let mut reached = nodes().filter(|it| world.peers_can_communicate(one.id(), it.id()));
        reached.all(|other| other.applied_index() == one.applied_index())
    })
}
