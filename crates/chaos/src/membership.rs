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
const OPERATOR: ClientId = ClientId(ClientId::COUNT - 2);

/// No members are added to a cluster of this size.
const MOST_MEMBERS: usize = 7;

/// No voter is removed from a cluster of this size. (One of two voters can be: that is where the cluster misses a
/// removed leader most.)
const FEWEST_VOTERS: usize = 1;

/// How long the operator waits for an answer, in microseconds.
const PATIENCE_US: u64 = 2_000_000;

/// What an operator can do to the membership.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Change {
    AddVoter,
    AddLearner,
    /// An added member starts.
    Join,
    Promote,
    Remove,
    MoveLeader,
}

/// Draws a change of the membership. The world or the cluster may refuse it.
pub(super) fn change(kind: Change, rng: &mut Pcg32, world: &World) -> Option<Action> {
    let conf = conf(world)?;
    // One thing at a time.
    if is_busy(world) && kind != Change::Join {
        return None;
    }
    let all: Vec<NodeId> = conf.voters.iter().chain(&conf.learners).copied().collect();
    let call = match kind {
        Change::Join => {
            let unstarted = all.into_iter().find(|id| world.member(*id).is_none());
            return unstarted.map(|member| Action::Join { member });
        }
        Change::AddVoter | Change::AddLearner if all.len() >= MOST_MEMBERS => return None,
        Change::AddVoter | Change::AddLearner => {
            let port = rng.random_range(20_000..60_000);
            Call::MemberAdd(NewMember {
                peer_urls: vec![format!("http://127.0.0.1:{port}")],
                learner: kind == Change::AddLearner,
            })
        }
        Change::Promote => Call::MemberPromote(member_id(*conf.learners.choose(rng)?)),
        Change::Remove if conf.voters.len() <= FEWEST_VOTERS => {
            Call::MemberRemove(member_id(*conf.learners.choose(rng)?))
        }
        Change::Remove => {
            // Half of the time the leader is removed, since that is where most can go wrong.
            let leader = world.leader().map(|leader| leader.id());
            let leader = leader.filter(|_| rng.random_ratio(1, 2));
            let member = leader.or_else(|| all.choose(rng).copied())?;
            // One of the first members has to stay: clients know only these from the start, and learn of later members
            // from them.
            let mut founders = world.options().member_ids();
            let stays = |id: NodeId| id != member && conf.voters.contains(&id);
            if !founders.any(stays) {
                return None;
            }
            Call::MemberRemove(member_id(member))
        }
        Change::MoveLeader => Call::MoveLeader(member_id(*conf.voters.choose(rng)?)),
    };
    let running: Vec<NodeId> = world
        .members()
        .filter(|member| member.server().is_some())
        .map(|member| member.id())
        .collect();
    let asked = match (&call, world.leader()) {
        (Call::MoveLeader(_), Some(leader)) => leader.id(),
        _ => *running.choose(rng)?,
    };
    Some(operate(asked, call))
}

/// Lets the operator send a call to the member `asked`.
pub(super) fn operate(asked: NodeId, call: Call) -> Action {
    let program = Program {
        endpoints: vec![default_client_url(asked)],
        command_timeout_us: PATIENCE_US,
        job: ClientSubcommand::Call(call),
        ..Program::default()
    };
    Action::Run {
        client: OPERATOR,
        program: Box::new(program),
        typed: String::new(),
    }
}

/// Whether the operator waits for an answer.
pub(super) fn is_busy(world: &World) -> bool {
    world.programs().any(|running| running.client == OPERATOR)
}

/// The membership as the leader knows it or, without a leader, the member that has applied most. (A member that lags
/// behind may have been removed, and know none of the new ones.)
pub(super) fn conf(world: &World) -> Option<&ConfState> {
    let nodes = world.members().filter_map(|member| member.server());
    let nodes = nodes.map(|server| server.node());
    let leader = world.leader().and_then(|leader| leader.server());
    let leader = leader.map(|server| server.node());
    let node = leader.or_else(|| nodes.max_by_key(|node| node.applied_index()))?;
    Some(node.conf())
}
