//! The recovery: all faults are healed, and the cluster has to make progress again.

use super::failure::{MAX_ELECTION_TIMEOUTS, Stuck};
use super::membership::{current_conf_state, is_operator_busy};
use super::replace::replace_failed_members;
use super::run::CheckedRun;
use quorum_base::SharedSort;
use quorum_cluster::{Action, ClientId, Links, Member, MemberFault, TICK_US, World};
use quorum_kv::Request;
use quorum_raft::{Node, NodeId, Role};
use quorum_sim::DiskOptions;

/// How often members that were added get time to join.
const MAX_JOIN_ATTEMPTS: usize = 3;

/// How long a watch may take to reconnect and receive all events, in microseconds. Clients back off, so some time may
/// pass before the next attempt.
const WATCH_CATCH_UP_TIMEOUT_US: u64 = 20_000_000;

/// Network and disks are fast in the recovery: elections need a broadcast time that is much shorter than the election
/// timeout (paper §5.6). Otherwise four members now and then split their votes ten times in a row.
const HEALED_LATENCY_US: u64 = 2_000;
const HEALED_DISK: DiskOptions = DiskOptions {
    write_us: 0,
    sync_us: 1_000,
    jitter_us: 0,
};

/// The key that is read and written to test the healed cluster.
const PROBE_KEY: &str = "calm";

/// Heals all faults, and checks that the cluster makes progress.
pub(super) fn recover(run: &mut CheckedRun<'_>) -> Result<(), Stuck> {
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
        return Err(Stuck::NoLeader { members });
    }
    // Requests of the storm may have been lost, and a leader refuses new ones while too many entries are uncommitted.
    // So the old requests have to end before new ones are sent.
    let no_pending_requests =
        |world: &World| world.pending_operations().next().is_none() && !is_operator_busy(world);
    let old_requests_ended = run.wait_until(max_wait_us, no_pending_requests);
    replace_failed_members(run, max_wait_us);
    // A request of the storm may add a member even now.
    for _ in 0..MAX_JOIN_ATTEMPTS {
        start_added_members(run);
        if run.wait_until(max_wait_us, |world| {
            has_agreed_leader(world) && all_voters_serving(world)
        }) {
            break;
        }
    }
    // It may also remove one, which answers no clients then. So all logs have to be applied before answers are
    // expected.
    run.wait_until(max_wait_us, logs_converged);
    run.start_counting_timeouts();
    // Reads come first: a new leader has to answer them without a client's write in its term.
    send_to_all_voters(run, |_| Request::get(PROBE_KEY, false));
    let all_ended = run.wait_until(max_wait_us, no_pending_requests);
    send_to_all_voters(run, |member| Request::put(PROBE_KEY, member.to_string()));
    let all_ended = run.wait_until(max_wait_us, no_pending_requests) && all_ended;
    let requests = run.timeout_count() + run.world.pending_operations().count();
    if !old_requests_ended || !all_ended || requests > 0 {
        return Err(Stuck::Unanswered { requests });
    }
    if !run.wait_until(max_wait_us, logs_converged) {
        let members = describe_nodes(&run.world, |node| {
            format!(
                "ends at {}, committed {}",
                node.last_index(),
                node.commit_index()
            )
        });
        return Err(Stuck::LogsDiffer { members });
    }
    let until = run.world.now().after(WATCH_CATCH_UP_TIMEOUT_US);
    while run.lagging_watch_count() > 0 {
        if run.world.next_time().is_none_or(|next| next > until) || !run.step() {
            let watches = run.lagging_watch_count();
            return match run.failure {
                Some(_) => Ok(()),
                None => Err(Stuck::WatchesBehind { watches }),
            };
        }
    }
    Ok(())
}

/// Ends every fault.
fn heal_all_faults(run: &mut CheckedRun<'_>) {
    let mut members: Vec<&Member> = run.world.members().collect();
    // Members that have lost their data start last, when the others can tell them that they are known.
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
    // The workloads end, too.
    let clients = (0..ClientId::COUNT).map(ClientId);
    let with_workload = clients.filter(|client| run.world.workload_of(*client).is_some());
    actions.extend(with_workload.map(|client| Action::SetLoad { client, load: None }));
    actions.extend(healed);
    for action in actions {
        // The world refuses to heal what works.
        let _ = run.execute_action(action);
    }
    start_added_members(run);
}

/// Starts the members that were added to the cluster but do not exist yet.
fn start_added_members(run: &mut CheckedRun<'_>) {
    let added =
        current_conf_state(&run.world).map(|conf| [&conf.voters[..], &conf.learners].concat());
    for member in added.into_iter().flatten() {
        // Refused for members that exist.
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
        // A member that exists can always be asked.
        let _ = run.execute_action(action);
    }
}

/// The running members of the cluster. Removed members are left out, since they may never learn of their removal.
fn running_nodes(world: &World) -> impl Iterator<Item = &Node> {
    let conf = current_conf_state(world);
    let is_member = move |id: NodeId| {
        conf.is_some_and(|conf| conf.voters.contains(&id) || conf.learners.contains(&id))
    };
    let servers = world.members().filter_map(|member| member.server());
    let nodes = servers.map(|server| server.node());
    nodes.filter(move |node| is_member(node.id()))
}

/// Whether there is exactly one leader, and all members follow it.
fn has_agreed_leader(world: &World) -> bool {
    let mut leaders = running_nodes(world).filter(|node| node.role() == Role::Leader);
    let (Some(leader), None) = (leaders.next(), leaders.next()) else {
        return false;
    };
    running_nodes(world)
        .all(|node| node.leader() == Some(leader.id()) && node.term() == leader.term())
}

/// Whether every voter is running and serves clients.
fn all_voters_serving(world: &World) -> bool {
    let serves = |id: &NodeId| {
        let server = world.member(*id).and_then(|member| member.server());
        server.is_some_and(|server| server.is_serving())
    };
    current_conf_state(world).is_some_and(|conf| conf.voters.iter().all(serves))
}

/// Whether all logs end with the same entry, and everything is committed and applied. (The checkers compare the entries
/// before it.)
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
