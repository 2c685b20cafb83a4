//! The recovery phase of a chaos run, which heals all faults and checks liveness.

use super::failure::{LivenessFailure, MAX_ELECTION_TIMEOUTS};
use super::membership::{current_conf_state, is_operator_busy};
use super::replace::replace_failed_members;
use super::run::CheckedRun;
use quorum_base::SharedSort;
use quorum_cluster::{Action, ClientId, Links, Member, MemberFault, TICK_US, World};
use quorum_kv::Request;
use quorum_raft::{Node, NodeId, Role};
use quorum_sim::DiskOptions;

/// The maximum number of times that the recovery phase starts newly added members and waits for them to serve clients.
/// Once may not be enough, because a delayed request can add another member in the meantime.
const MAX_JOIN_ATTEMPTS: usize = 3;

/// The time limit for watches to reconnect and receive all events, in microseconds. It is long because clients back off
/// between reconnection attempts.
const WATCH_CATCH_UP_TIMEOUT_US: u64 = 20_000_000;

/// The network latency in the recovery phase, in microseconds.
///
/// It is low because elections are reliable only if messages take far less time than the election timeout (Raft paper
/// §5.6). With slow links and disks, a cluster of four occasionally splits the vote ten times in a row.
const HEALED_LATENCY_US: u64 = 2_000;
/// The disk latencies in the recovery phase, low enough that elections finish quickly.
const HEALED_DISK: DiskOptions = DiskOptions {
    write_us: 0,
    sync_us: 1_000,
    jitter_us: 0,
};

/// The key that is read and written to test the healed cluster.
const PROBE_KEY: &str = "calm";

/// Heals all faults, and checks that the cluster makes progress.
pub(super) fn recover(run: &mut CheckedRun<'_>) -> Result<(), LivenessFailure> {
    heal_all_faults(run);
    let options = run.world.options();
    let timeout = options.raft.election_timeout_max * TICK_US;
    let max_wait_us = options
        .client_timeout_us
        .max(timeout * MAX_ELECTION_TIMEOUTS);
    if !run.wait_until(timeout * MAX_ELECTION_TIMEOUTS, has_agreed_leader) {
        let members = describe_nodes(&run.world, |node| {
            format!("{:?} in term {}", node.role(), node.term())
        });
        return Err(LivenessFailure::NoLeader { members });
    }
    // Wait for earlier requests to finish before sending new ones. Faults may have dropped them, and a leader rejects
    // new proposals while too many entries are uncommitted.
    let no_pending_requests =
        |world: &World| world.pending_operations().next().is_none() && !is_operator_busy(world);
    let old_requests_ended = run.wait_until(max_wait_us, no_pending_requests);
    replace_failed_members(run, max_wait_us);
    // A delayed request from the fault injection phase may still add a member.
    for _ in 0..MAX_JOIN_ATTEMPTS {
        start_added_members(run);
        if run.wait_until(max_wait_us, |world| {
            has_agreed_leader(world) && all_voters_serving(world)
        }) {
            break;
        }
    }
    // A delayed request may also remove a member, which then stops responding to clients. Wait until all logs are
    // applied before requiring responses.
    run.wait_until(max_wait_us, logs_converged);
    run.start_counting_timeouts();
    // Send reads first, to check that a new leader can serve them before any client has written in its term.
    send_to_all_voters(run, |_| Request::get(PROBE_KEY, false));
    let all_ended = run.wait_until(max_wait_us, no_pending_requests);
    send_to_all_voters(run, |member| Request::put(PROBE_KEY, member.to_string()));
    let all_ended = run.wait_until(max_wait_us, no_pending_requests) && all_ended;
    let requests = run.timeout_count() + run.world.pending_operations().count();
    if !old_requests_ended || !all_ended || requests > 0 {
        return Err(LivenessFailure::RequestsTimedOut { requests });
    }
    if !run.wait_until(max_wait_us, logs_converged) {
        let members = describe_nodes(&run.world, |node| {
            format!(
                "ends at {}, committed {}",
                node.last_index(),
                node.commit_index()
            )
        });
        return Err(LivenessFailure::LogsDiffer { members });
    }
    let until = run.world.now().after(WATCH_CATCH_UP_TIMEOUT_US);
    while run.lagging_watch_count() > 0 {
        if run.world.next_time().is_none_or(|next| next > until) || !run.step() {
            let watches = run.lagging_watch_count();
            return match run.failure {
                Some(_) => Ok(()),
                None => Err(LivenessFailure::WatchesBehind { watches }),
            };
        }
    }
    Ok(())
}

/// Heals all network and member faults, stops the client workloads, and starts newly added members.
fn heal_all_faults(run: &mut CheckedRun<'_>) {
    let mut members: Vec<&Member> = run.world.members().collect();
    // Start wiped members last, so that their running peers can tell them that they already belong to the cluster.
    members.shared_sort_by_key(|member| !member.has_data());
    let healed = members.into_iter().flat_map(|member| {
        let remedies = MemberFault::recovery_steps(HEALED_DISK);
        remedies.map(|remedy| remedy.action(member.id()))
    });
    let low_latency = Action::SetDelay {
        links: Links::BetweenMembers,
        latency_us: HEALED_LATENCY_US,
        jitter_us: 0,
    };
    let mut actions = vec![Action::ResetNetwork, low_latency];
    // Stop the client workloads.
    let clients = (0..ClientId::COUNT).map(ClientId);
    let with_workload = clients.filter(|client| run.world.workload_of(*client).is_some());
    actions.extend(with_workload.map(|client| Action::SetLoad { client, load: None }));
    actions.extend(healed);
    for action in actions {
        // Ignore errors: the world rejects an action that heals a fault that isn't present.
        let _ = run.execute_action(action);
    }
    start_added_members(run);
}

/// Starts the members that were added to the cluster but have never run.
fn start_added_members(run: &mut CheckedRun<'_>) {
    let added =
        current_conf_state(&run.world).map(|conf| [&conf.voters[..], &conf.learners].concat());
    for member in added.into_iter().flatten() {
        // Ignore errors: the world rejects `Join` for members that already exist.
        let _ = run.execute_action(Action::Join { member });
    }
}

/// Sends a request to every voter.
fn send_to_all_voters(run: &mut CheckedRun<'_>, request: impl Fn(NodeId) -> Request) {
    let voters = current_conf_state(&run.world).map(|conf| conf.voters.clone());
    for member in voters.unwrap_or_default() {
        let action = Action::Request {
            client: ClientId(ClientId::COUNT - 1),
            member,
            request: request(member),
        };
        // Sending a request to an existing member can't be rejected.
        let _ = run.execute_action(action);
    }
}

/// Returns the Raft nodes of all running members that still belong to the cluster. A removed member may keep running,
/// because it may never learn of its removal.
fn running_nodes(world: &World) -> impl Iterator<Item = &Node> {
    let conf = current_conf_state(world);
    let is_member = move |id: NodeId| {
        conf.is_some_and(|conf| conf.voters.contains(&id) || conf.learners.contains(&id))
    };
    let servers = world.members().filter_map(|member| member.server());
    let nodes = servers.map(|server| server.node());
    nodes.filter(move |node| is_member(node.id()))
}

/// Returns whether there is exactly one leader and all running members follow it.
fn has_agreed_leader(world: &World) -> bool {
    let mut leaders = running_nodes(world).filter(|node| node.role() == Role::Leader);
    let (Some(leader), None) = (leaders.next(), leaders.next()) else {
        return false;
    };
    running_nodes(world)
        .all(|node| node.leader() == Some(leader.id()) && node.term() == leader.term())
}

/// Returns whether every voter is running and serving clients.
fn all_voters_serving(world: &World) -> bool {
    let serves = |id: &NodeId| {
        let server = world.member(*id).and_then(|member| member.server());
        server.is_some_and(|server| server.is_serving())
    };
    current_conf_state(world).is_some_and(|conf| conf.voters.iter().all(serves))
}

/// Returns whether all running members have the same last log entry, and have committed and applied it. Earlier entries
/// need no comparison here, because the safety checkers already compare them.
fn logs_converged(world: &World) -> bool {
    let log_state = |node: &Node| {
        let last = node.last_index();
        (
            last,
            node.term_at(last),
            node.commit_index(),
            node.applied_index(),
        )
    };
    let mut states = running_nodes(world).map(log_state);
    let first = states.next();
    first.is_some_and(|(last, _, commit, applied)| commit == last && applied == last)
        && states.all(|other| Some(other) == first)
}

fn describe_nodes(world: &World, describe_node: impl Fn(&Node) -> String) -> String {
    let members =
        running_nodes(world).map(|node| format!("infra{} {}", node.id(), describe_node(node)));
    members.collect::<Vec<_>>().join(", ")
}
