//! Changes of the membership, drawn at random: an operator at work while everything else goes wrong.

use quorum_cluster::{
    Action, Call, ClientId, ClientSubcommand, NewMember, Program, World, default_client_url,
    member_id,
};
use quorum_raft::{ConfState, NodeId};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg32;

/// The client that changes the membership: the last but one.
const OPERATOR_CLIENT: ClientId = ClientId(ClientId::COUNT - 2);

/// No members are added to a cluster of this size.
const MAX_MEMBERS: usize = 7;

/// No voter is removed from a cluster of this size. (One of two voters can be: that is where the cluster misses a
/// removed leader most.)
const MIN_VOTERS: usize = 1;

/// How long the operator waits for an answer, in microseconds.
const OPERATOR_TIMEOUT_US: u64 = 2_000_000;

/// What an operator can do to the membership.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum MembershipChange {
    AddVoter,
    AddLearner,
    /// An added member starts.
    Join,
    Promote,
    Remove,
    MoveLeader,
}

/// Draws a change of the membership. The world or the cluster may refuse it.
pub(super) fn random_membership_change(
    kind: MembershipChange,
    rng: &mut Pcg32,
    world: &World,
) -> Option<Action> {
    let conf = current_conf_state(world)?;
    // One thing at a time.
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
            // Half of the time the leader is removed, since that is where most can go wrong.
            let leader = world.leader().map(|leader| leader.id());
            let leader = leader.filter(|_| rng.random_ratio(1, 2));
            let member = leader.or_else(|| members.choose(rng).copied())?;
            // One of the first members has to stay: clients know only these from the start, and learn of later members
            // from them.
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

/// Lets the operator send a call to the member `asked`.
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

/// Whether the operator waits for an answer.
pub(super) fn is_operator_busy(world: &World) -> bool {
    world
        .programs()
        .any(|running| running.client == OPERATOR_CLIENT)
}

/// The membership as the leader knows it or, without a leader, the member that has applied most. (A member that lags
/// behind may have been removed, and know none of the new ones.)
pub(super) fn current_conf_state(world: &World) -> Option<&ConfState> {
    let nodes = world.members().filter_map(|member| member.server());
    let nodes = nodes.map(|server| server.node());
    let leader = world.leader().and_then(|leader| leader.server());
    let leader = leader.map(|server| server.node());
    let node = leader.or_else(|| nodes.max_by_key(|node| node.applied_index()))?;
    Some(node.conf())
}
