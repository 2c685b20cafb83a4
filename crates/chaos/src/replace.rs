//! Replaces members whose disk is damaged beyond repair, as operators of etcd do: the member is removed from the
//! cluster, its disk is wiped, and a member with a new identity takes its place.

use super::membership::{conf, is_busy, operate};
use super::run::CheckedRun;
use quorum_cluster::{Action, Call, NewMember, World, default_peer_url, member_id};
use quorum_raft::NodeId;

/// How often the operator tries: etcd adds no member before the others have been connected for a while.
const TRIES: usize = 10;

/// Replaces every member that refuses to start. Waits at most `patience_us` for each attempt.
pub(super) fn replace_lost(run: &mut CheckedRun<'_>, patience_us: u64) {
    while let Some(lost) = lost(&run.world) {
        let remove = Call::MemberRemove(member_id(lost));
        if !insist(run, patience_us, remove, |world| !belongs(world, lost)) {
            return;
        }
        // Never refused: the member is down and stays down.
        let _ = run.act(Action::WipeDisk { member: lost });
        let members = size(&run.world);
        let add = Call::MemberAdd(NewMember {
            peer_urls: vec![default_peer_url(lost)],
            learner: false,
        });
        if !insist(run, patience_us, add, |world| size(world) > members) {
            return;
        }
    }
}

/// Asks the leader for a change until it is done. `false` if it never was.
fn insist(
    run: &mut CheckedRun<'_>,
    patience_us: u64,
    call: Call,
    is_done: impl Fn(&World) -> bool,
) -> bool {
    for _ in 0..TRIES {
        if let Some(leader) = run.world.leader().map(|leader| leader.id()) {
            // A client can always send a request.
            let _ = run.act(operate(leader, call.clone()));
        }
        run.wait(patience_us, |world| is_done(world) && !is_busy(world));
        if is_done(&run.world) {
            return true;
        }
    }
    false
}

/// A member of the cluster that refuses to start.
fn lost(world: &World) -> Option<NodeId> {
    let mut members = world.members();
    let lost = members.find(|member| member.failure().is_some() && belongs(world, member.id()));
    lost.map(|member| member.id())
}

fn belongs(world: &World, member: NodeId) -> bool {
    conf(world).is_some_and(|conf| conf.voters.contains(&member))
}

fn size(world: &World) -> usize {
    conf(world).map_or(0, |conf| conf.voters.len())
}
