//! Random membership changes, made by a simulated operator while other faults are active.

use quorum_cluster::{
    Action, Call, ClientId, ClientSubcommand, NewMember, Program, World, default_client_url,
    member_id,
};
use quorum_raft::{ConfState, NodeId};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

/// The client that acts as the operator and sends membership changes. It has the second-highest client ID. The highest
/// belongs to the client that tests the cluster after all faults are healed.
const OPERATOR_CLIENT: ClientId = ClientId(ClientId::COUNT - 2);

/// The cluster size at which random membership changes stop adding members.
const MAX_MEMBERS: usize = 7;

/// The number of voters that random removals must leave in the cluster. It is 1 so that runs cover the most disruptive
/// case: removing the leader of a two-voter cluster.
const MIN_VOTERS: usize = 1;

/// The `--command-timeout` of the simulated operator's commands, such as `member add`, in microseconds.
const OPERATOR_TIMEOUT_US: u64 = 2_000_000;

/// An operator action that changes the membership or the leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum MembershipChange {
    AddVoter,
    AddLearner,
    /// Starts a member that has been added but has never run.
    Join,
    Promote,
    Remove,
    MoveLeader,
}

/// Generates an action of the given `kind` with a random target, or `None` if no such action is currently possible. The
/// action may still fail, for example if etcd rejects the membership change.
pub(super) fn random_membership_change(
    kind: MembershipChange,
    rng: &mut Pcg32,
    world: &World,
) -> Option<Action> {
    let conf = current_conf_state(world)?;
    // The operator runs one command at a time.
    if is_operator_busy(world) && kind != MembershipChange::Join {
        return None;
    }
    let members: Vec<NodeId> = conf.voters.iter().chain(&conf.learners).copied().collect();
    let call = match kind {
        MembershipChange::Join => {
            let unstarted = members.into_iter().find(|id| world.member(*id).is_none());
            return unstarted.map(|member| Action::Join { member });
        }
        MembershipChange::AddVoter | MembershipChange::AddLearner
            if members.len() >= MAX_MEMBERS =>
        {
            return None;
        }
        MembershipChange::AddVoter | MembershipChange::AddLearner => {
            let port = rng.random_range(20_000..60_000);
            Call::MemberAdd(NewMember {
                peer_urls: vec![format!("http://127.0.0.1:{port}")],
                learner: kind == MembershipChange::AddLearner,
            })
        }
        MembershipChange::Promote => Call::MemberPromote(member_id(*conf.learners.choose(rng)?)),
        MembershipChange::Remove if conf.voters.len() <= MIN_VOTERS => {
            Call::MemberRemove(member_id(*conf.learners.choose(rng)?))
        }
        MembershipChange::Remove => {
            // Target the leader half of the time, because removing the leader is the riskiest case.
            let leader = world.leader().map(|leader| leader.id());
            let leader = leader.filter(|_| rng.random_ratio(1, 2));
            let member = leader.or_else(|| members.choose(rng).copied())?;
            // Keep at least one initial member as a voter. Clients start with only the initial members' endpoints, and
            // discover later members through them.
            let mut initial_members = world.options().member_ids();
            let stays = |id: NodeId| id != member && conf.voters.contains(&id);
            if !initial_members.any(stays) {
                return None;
            }
            Call::MemberRemove(member_id(member))
        }
        MembershipChange::MoveLeader => Call::MoveLeader(member_id(*conf.voters.choose(rng)?)),
    };
    let running: Vec<NodeId> = world
        .members()
        .filter(|member| member.server().is_some())
        .map(|member| member.id())
        .collect();
    let target = match (&call, world.leader()) {
        (Call::MoveLeader(_), Some(leader)) => leader.id(),
        _ => *running.choose(rng)?,
    };
    Some(operator_call(target, call))
}

/// Returns an action that sends `call`, such as `member add`, to the member `target`. The sender is
/// [`OPERATOR_CLIENT`], the client reserved for membership changes.
pub(super) fn operator_call(target: NodeId, call: Call) -> Action {
    let program = Program {
        endpoints: vec![default_client_url(target)],
        command_timeout_us: OPERATOR_TIMEOUT_US,
        job: ClientSubcommand::Call(call),
        ..Program::default()
    };
    Action::Run {
        client: OPERATOR_CLIENT,
        program: Box::new(program),
        typed: String::new(),
    }
}

/// Returns whether the client that sends membership changes is still running a command, such as `member add`.
pub(super) fn is_operator_busy(world: &World) -> bool {
    world
        .programs()
        .any(|running| running.client == OPERATOR_CLIENT)
}

/// Returns the cluster membership as the leader sees it. If there is no leader, uses the running member with the
/// highest applied index.
///
/// An arbitrary member won't do, because a lagging member may have missed its own removal and the addition of every new
/// member.
pub(super) fn current_conf_state(world: &World) -> Option<&ConfState> {
    let nodes = world.members().filter_map(|member| member.server());
    let nodes = nodes.map(|server| server.node());
    let leader = world.leader().and_then(|leader| leader.server());
    let leader = leader.map(|server| server.node());
    let node = leader.or_else(|| nodes.max_by_key(|node| node.applied_index()))?;
    Some(node.conf())
}
