//! The recovery: all faults are healed, and the cluster has to make progress again.

use super::failure::{ELECTION_TIMEOUTS, Stuck};
use super::membership::{conf, is_busy};
use super::replace::replace_lost;
use super::run::CheckedRun;
use quorum_base::SharedSort;
use quorum_cluster::{Action, ClientId, Links, Member, MemberFault, TICK_US, World};
use quorum_kv::Request;
use quorum_raft::{Node, NodeId, Role};
use quorum_sim::DiskOptions;

/// How often members that were added get time to join.
const JOINS: usize = 3;

/// How long a watch may take to reconnect and receive all events, in microseconds. Clients back off, so some time may
/// pass before the next attempt.
const WATCHES_PATIENCE_US: u64 = 20_000_000;

/// Network and disks are fast in the recovery: elections need a broadcast time that is much shorter than the election
/// timeout (paper §5.6). Otherwise four members now and then split their votes ten times in a row.
const LATENCY_US: u64 = 2_000;
const DISK: DiskOptions = DiskOptions {
    write_us: 0,
    sync_us: 1_000,
    jitter_us: 0,
};

/// The key that is read and written to test the healed cluster.
const KEY: &str = "calm";

/// Heals all faults, and checks that the cluster makes progress.
pub(super) fn recover(run: &mut CheckedRun<'_>) -> Result<(), Stuck> {
    heal(run);
    let options = run.world.options();
    let timeout = options.raft.election_timeout_max * TICK_US;
    let patience = options.client_timeout_us.max(timeout * ELECTION_TIMEOUTS);
    if !run.wait(timeout * ELECTION_TIMEOUTS, one_leader) {
        let members = describe(&run.world, |node| {
            format!("{:?} in term {}", node.role(), node.term())
        });
        return Err(Stuck::NoLeader { members });
    }
    // Requests of the storm may have been lost, and a leader refuses new ones while too many entries are uncommitted.
    // So the old requests have to end before new ones are sent.
    let nobody_waits =
        |world: &World| world.pending_operations().next().is_none() && !is_busy(world);
    let storm_is_over = run.wait(patience, nobody_waits);
    replace_lost(run, patience);
    // A request of the storm may add a member even now.
    for _ in 0..JOINS {
        join(run);
        if run.wait(patience, |world| one_leader(world) && all_serve(world)) {
            break;
        }
    }
    // It may also remove one, which answers no clients then. So all logs have to be applied before answers are
    // expected.
    run.wait(patience, equal_logs);
    run.expect_answers();
    // Reads come first: a new leader has to answer them without a client's write in its term.
    ask_everybody(run, |_| Request::get(KEY, false));
    let all_ended = run.wait(patience, nobody_waits);
    ask_everybody(run, |member| Request::put(KEY, member.to_string()));
    let all_ended = run.wait(patience, nobody_waits) && all_ended;
    let requests = run.timed_out() + run.world.pending_operations().count();
    if !storm_is_over || !all_ended || requests > 0 {
        return Err(Stuck::Unanswered { requests });
    }
    if !run.wait(patience, equal_logs) {
        let members = describe(&run.world, |node| {
            format!(
                "ends at {}, committed {}",
                node.last_index(),
                node.commit_index()
            )
        });
        return Err(Stuck::LogsDiffer { members });
    }
    let until = run.world.now().after(WATCHES_PATIENCE_US);
    while run.watches_behind() > 0 {
        if run.world.next_time().is_none_or(|next| next > until) || !run.step() {
            let watches = run.watches_behind();
            return match run.failure {
                Some(_) => Ok(()),
                None => Err(Stuck::WatchesBehind { watches }),
            };
        }
    }
    Ok(())
}

/// Ends every fault.
fn heal(run: &mut CheckedRun<'_>) {
    let mut members: Vec<&Member> = run.world.members().collect();
    // Members that have lost their data start last, when the others can tell them that they are known.
    members.shared_sort_by_key(|member| !member.has_data());
    let healed = members.into_iter().flat_map(|member| {
        let remedies = MemberFault::recovery_steps(DISK);
        remedies.map(|remedy| remedy.action(member.id()))
    });
    let quick = Action::SetDelay {
        links: Links::BetweenMembers,
        latency_us: LATENCY_US,
        jitter_us: 0,
    };
    let mut actions = vec![Action::ResetNetwork, quick];
    // The workloads end, too.
    let clients = (0..ClientId::COUNT).map(ClientId);
    let at_work = clients.filter(|client| run.world.workload_of(*client).is_some());
    actions.extend(at_work.map(|client| Action::SetLoad { client, load: None }));
    actions.extend(healed);
    for action in actions {
        // The world refuses to heal what works.
        let _ = run.act(action);
    }
    join(run);
}

/// Starts the members that were added to the cluster but do not exist yet.
fn join(run: &mut CheckedRun<'_>) {
    let added = conf(&run.world).map(|conf| [&conf.voters[..], &conf.learners].concat());
    for member in added.into_iter().flatten() {
        // Refused for members that exist.
        let _ = run.act(Action::Join { member });
    }
}

/// Sends a request to every voter.
fn ask_everybody(run: &mut CheckedRun<'_>, request: impl Fn(NodeId) -> Request) {
    let voters = conf(&run.world).map(|conf| conf.voters.clone());
    for member in voters.unwrap_or_default() {
        let ask = Action::Request {
            client: ClientId(ClientId::COUNT - 1),
            member,
            request: request(member),
        };
        // A member that exists can always be asked.
        let _ = run.act(ask);
    }
}

/// The running members of the cluster. Removed members are left out, since they may never learn of their removal.
fn nodes(world: &World) -> impl Iterator<Item = &Node> {
    let conf = conf(world);
    let belongs = move |id: NodeId| {
        conf.is_some_and(|conf| conf.voters.contains(&id) || conf.learners.contains(&id))
    };
    let servers = world.members().filter_map(|member| member.server());
    let nodes = servers.map(|server| server.node());
    nodes.filter(move |node| belongs(node.id()))
}

/// Whether there is exactly one leader, and all members follow it.
fn one_leader(world: &World) -> bool {
    let mut leaders = nodes(world).filter(|node| node.role() == Role::Leader);
    let (Some(leader), None) = (leaders.next(), leaders.next()) else {
        return false;
    };
    nodes(world).all(|node| node.leader() == Some(leader.id()) && node.term() == leader.term())
}

/// Whether every voter is running and serves clients.
fn all_serve(world: &World) -> bool {
    let serves = |id: &NodeId| {
        let server = world.member(*id).and_then(|member| member.server());
        server.is_some_and(|server| server.is_serving())
    };
    conf(world).is_some_and(|conf| conf.voters.iter().all(serves))
}

/// Whether all logs end with the same entry, and everything is committed and applied. (The checkers compare the entries
/// before it.)
fn equal_logs(world: &World) -> bool {
    let ends = |node: &Node| {
        let last = node.last_index();
        (
            last,
            node.term_at(last),
            node.commit_index(),
            node.applied_index(),
        )
    };
    let mut all = nodes(world).map(ends);
    let first = all.next();
    first.is_some_and(|(last, _, commit, applied)| commit == last && applied == last)
        && all.all(|other| Some(other) == first)
}

fn describe(world: &World, words: impl Fn(&Node) -> String) -> String {
    let members = nodes(world).map(|node| format!("infra{} {}", node.id(), words(node)));
    members.collect::<Vec<_>>().join(", ")
}
