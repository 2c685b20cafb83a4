//! Continues a code block's step after its last statement, until its requests have finished.
//!
//! A request with `via` takes no time, so a step that ends with one would otherwise stop as the request leaves the client.

use super::{APPLY_WAIT_US, LEADER_WAIT_US, is_quiet, quorum_leader, replicas};
use quorum_cluster::reachability::active_nodes;
use quorum_cluster::{Member, OperationId, ProcessId, World};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The longest wait for the responses. Clients give up sooner.
const RESPONSE_WAIT_US: u64 = 20_000_000;

/// The progress of the wait at the end of a step.
#[derive(Clone, Debug)]
pub(crate) struct StepEnd {
    phase: Phase,
    /// The time at which the current phase ends at the latest.
    deadline: SimTime,
    /// Whether the script chooses the next election, so that the wait must end before a random timeout starts one.
    precedes_election: bool,
}

/// The event that a step is waiting for.
#[derive(Clone, Debug)]
enum Phase {
    /// The responses to these requests, and the exit of these commands.
    Responses(Vec<OperationId>, Vec<ProcessId>),
    Applied,
    FirstElection,
}

impl StepEnd {
    /// Waits for the pending requests that are newer than `awaited`. Returns `None` if there are none.
    pub(crate) fn after_requests(
        session: &Session,
        awaited: Option<OperationId>,
        precedes_election: bool,
    ) -> Option<StepEnd> {
        StepEnd::new(session, awaited, Vec::new(), precedes_election)
    }

    /// Like [`StepEnd::after_requests`], but also waits for the commands from `first_command` on. A command such as `add`
    /// connects before it sends a request.
    pub(crate) fn after_last_step(
        session: &Session,
        awaited: Option<OperationId>,
        first_command: ProcessId,
    ) -> Option<StepEnd> {
        let commands = (session.world().programs())
            .filter(|it| it.run >= first_command && !it.client.is_kubernetes_client());
        StepEnd::new(session, awaited, commands.map(|it| it.run).collect(), false)
    }

    fn new(
        session: &Session,
        awaited: Option<OperationId>,
        commands: Vec<ProcessId>,
        precedes_election: bool,
    ) -> Option<StepEnd> {
        let pending = pending_requests(session.world()).filter(|it| Some(*it) > awaited);
        let ids: Vec<OperationId> = pending.collect();
        (!ids.is_empty() || !commands.is_empty()).then(|| StepEnd {
            phase: Phase::Responses(ids, commands),
            deadline: session.now().after(RESPONSE_WAIT_US),
            precedes_election,
        })
    }

    /// Waits for the first election, for a script that only starts a cluster.
    pub(crate) fn after_election(session: &Session) -> StepEnd {
        StepEnd {
            phase: Phase::FirstElection,
            deadline: session.now().after(LEADER_WAIT_US),
            precedes_election: false,
        }
    }

    /// Runs one simulation event. Returns the rest of the wait, or `None` if the step has ended.
    pub(crate) fn step(mut self, session: &mut Session) -> Option<StepEnd> {
        let world = session.world();
        let is_met = match &self.phase {
            Phase::Responses(ids, commands) => {
                !pending_requests(world).any(|it| ids.contains(&it))
                    && commands.iter().all(|id| world.program(*id).is_none())
            }
            Phase::Applied => have_replicas_applied(world),
            Phase::FirstElection => has_settled_leader(world),
        };
        let is_stuck = || match self.phase {
            Phase::Applied => is_quiet(world) && !has_commit_to_announce(world),
            _ => is_quiet(world),
        };
        if !is_met && self.precedes_election && is_stuck() {
            return None;
        }
        if !is_met && session.now() < self.deadline && session.step() {
            return Some(self);
        }
        let had_requests = matches!(self.phase, Phase::Responses(..));
        (self.phase, self.deadline) = (Phase::Applied, session.now().after(APPLY_WAIT_US));
        had_requests.then_some(self)
    }
}

fn pending_requests(world: &World) -> impl Iterator<Item = OperationId> {
    let requests = world.pending_operations();
    requests.filter_map(|it| (!it.client.is_kubernetes_client()).then_some(it.id))
}

/// Returns whether all members that reach each other have applied the same entries.
fn have_replicas_applied(world: &World) -> bool {
    active_nodes(world).all(|one| {
        let applied = || replicas(world, one.id()).map(|it| it.applied_index());
        applied().min() == applied().max()
    })
}

/// Returns whether a leader with a quorum reaches a member that has yet to apply a committed entry.
fn has_commit_to_announce(world: &World) -> bool {
    let leader = quorum_leader(world).and_then(|id| world.member(id));
    leader.is_some_and(|leader| {
        replicas(world, leader.id()).any(|it| it.applied_index() < leader.commit_index())
    })
}

/// Returns whether there is a leader, and all running members have applied its whole log.
fn has_settled_leader(world: &World) -> bool {
    let leader = world.leader().and_then(Member::server).map(|it| it.node());
    leader.is_some_and(|it| it.applied_index() == it.last_index()) && world.is_converged()
}
