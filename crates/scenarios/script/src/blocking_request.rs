//! Requests without `via`, which block the script as `etcdctl` blocks a shell.
//!
//! Such a request waits for a leader, then for the response, and then for the members to apply the write. Each wait
//! has a deadline, and a missed deadline only ends that wait.

use quorum_cluster::{Action, ActionError, ClientId, Member, OperationId, Outcome, World};
use quorum_kv::Request;
use quorum_raft::quorum::majority;
use quorum_raft::{Index, Node, NodeId, Role};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The longest wait for a connected quorum to elect a leader.
const LEADER_WAIT_US: u64 = 5_000_000;

/// The longest wait for the reachable members to apply a successful write.
const APPLY_WAIT_US: u64 = 1_000_000;

/// The progress of a request without `via`.
#[derive(Clone, Copy, Debug)]
pub(super) struct BlockingRequest {
    phase: Phase,
    /// The time at which the current phase ends at the latest.
    pub(super) deadline: SimTime,
}

/// The event that a request is waiting for.
#[derive(Clone, Copy, Debug)]
enum Phase {
    Election,
    Response {
        operation: OperationId,
        member: NodeId,
        /// The last known applied index of `member`, which may crash while its response is in flight.
        applied: Index,
    },
    /// The members that `member` reaches have yet to apply the log up to `index`.
    Apply {
        member: NodeId,
        index: Index,
    },
}

/// The next thing that a [`BlockingRequest`] needs from the runner.
pub(super) enum Poll {
    /// The request has entered its next phase, and must be polled again.
    Advanced,
    /// The simulation must run, at most until the deadline.
    Pending,
    Done,
}

impl BlockingRequest {
    pub(super) fn new(now: SimTime) -> BlockingRequest {
        BlockingRequest {
            phase: Phase::Election,
            deadline: now.after(LEADER_WAIT_US),
        }
    }

    /// Ends the current phase if its condition holds or its deadline has passed. Doesn't advance the clock.
    pub(super) fn poll(
        &mut self,
        session: &mut Session,
        request: &Request,
        client: ClientId,
    ) -> Result<Poll, ActionError> {
        let (world, now) = (session.world(), session.now());
        // Events that are due exactly at the deadline, such as the client's timeout, still belong to the phase.
        let is_overdue =
            now >= self.deadline && world.next_time().is_none_or(|next| next > self.deadline);
        match &mut self.phase {
            Phase::Election => {
                let member = match quorum_leader(world) {
                    Some(leader) => leader,
                    None if !is_overdue && has_connected_quorum(world) => return Ok(Poll::Pending),
                    None => fallback_member(world),
                };
                self.deadline = now.after(world.options().client_timeout_us);
                let request = request.clone();
                session.act(Action::Request {
                    client,
                    member,
                    request,
                })?;
                let Some(operation) = session.moment().operations().last().map(|it| it.id) else {
                    return Ok(Poll::Done);
                };
                let applied = Index(0);
                self.phase = Phase::Response {
                    operation,
                    member,
                    applied,
                };
                Ok(Poll::Advanced)
            }
            Phase::Response {
                operation,
                member,
                applied,
            } => {
                if let Some(node) = world.member(*member).and_then(active_node) {
                    *applied = node.applied_index().max(*applied);
                }
                let mut operations = session.moment().operations().iter().rev();
                let sent = operations.find(|it| it.id == *operation);
                match sent.and_then(|it| it.returned.as_ref()) {
                    None if !is_overdue => Ok(Poll::Pending),
                    Some((_, Outcome::Answered(_))) if !matches!(request, Request::Range(_)) => {
                        self.phase = Phase::Apply {
                            member: *member,
                            index: *applied,
                        };
                        self.deadline = now.after(APPLY_WAIT_US);
                        Ok(Poll::Advanced)
                    }
                    _ => Ok(Poll::Done),
                }
            }
            Phase::Apply { member, index } => {
                let removed = world.removed_members();
                let is_applied = reachable_nodes(world, *member)
                    .all(|node| node.applied_index() >= *index || removed.contains(&node.id()));
                Ok(if is_applied || is_overdue {
                    Poll::Done
                } else {
                    Poll::Pending
                })
            }
        }
    }
}

/// Returns whether a quorum of running voters is connected, so that an election can succeed.
pub(super) fn has_connected_quorum(world: &World) -> bool {
    let voters = world.conf_state().voters;
    let mut nodes = world.members().filter_map(active_node);
    nodes.any(|node| reaches_quorum(world, node, &voters))
}

/// Returns the leader that is connected to a quorum and serves clients, if there is one.
fn quorum_leader(world: &World) -> Option<NodeId> {
    let serving = world
        .members()
        .filter(|member| world.not_serving_reason(member.id()).is_none());
    let mut leaders = serving
        .filter_map(active_node)
        .filter(|node| node.role() == Role::Leader);
    let leader = leaders.find(|leader| {
        // A leader steps down as soon as it hears of a higher term.
        let is_current =
            reachable_nodes(world, leader.id()).all(|node| node.term() <= leader.term());
        is_current && reaches_quorum(world, leader, &world.conf_state().voters)
    });
    leader.map(Node::id)
}

/// Returns the member to send to if no quorum has a leader: any leader, or else the first running member. If all
/// members are down, the first one refuses the connection.
fn fallback_member(world: &World) -> NodeId {
    let running = || world.members().find(|member| member.server().is_some());
    world
        .leader()
        .or_else(running)
        .map_or(NodeId(1), Member::id)
}

fn reaches_quorum(world: &World, node: &Node, voters: &[NodeId]) -> bool {
    let reached = reachable_nodes(world, node.id()).filter(|other| voters.contains(&other.id()));
    voters.contains(&node.id()) && reached.count() >= majority(voters.len())
}

/// Returns the running members that can exchange messages with `from`, including `from` itself.
fn reachable_nodes(world: &World, from: NodeId) -> impl Iterator<Item = &Node> {
    let nodes = world.members().filter_map(active_node);
    nodes.filter(move |node| world.peers_can_communicate(from, node.id()))
}

/// Returns the member's Raft node, unless its process is down or paused.
fn active_node(member: &Member) -> Option<&Node> {
    let server = member.server().filter(|_| !member.settings().paused)?;
    Some(server.node())
}
