//! Replaces members whose disk is damaged beyond repair, as operators of etcd do: the member is removed from the
//! cluster, its disk is wiped, and a member with a new identity takes its place.

use super::membership::{current_conf_state, is_operator_busy, operator_call};
use super::run::CheckedRun;
use quorum_cluster::{Action, Call, NewMember, World, default_peer_url, member_id};
use quorum_raft::NodeId;

/// How often the operator tries: etcd adds no member before the others have been connected for a while.
const MAX_ATTEMPTS: usize = 10;

/// Replaces every member that refuses to start. Waits at most `patience_us` for each attempt.
pub(super) fn replace_failed_members(run: &mut CheckedRun<'_>, timeout_us: u64) {
    while let Some(failed) = find_failed_member(&run.world) {
        let remove = Call::MemberRemove(member_id(failed));
        if !retry_until_done(run, timeout_us, remove, |world| !is_voter(world, failed)) {
            return;
        }
        // Never refused: the member is down and stays down.
        let _ = run.execute_action(Action::WipeDisk { member: failed });
        let members = voter_count(&run.world);
        let add = Call::MemberAdd(NewMember {
            peer_urls: vec![default_peer_url(failed)],
            learner: false,
        });
        if !retry_until_done(run, timeout_us, add, |world| voter_count(world) > members) {
            return;
        }
    }
}

/// Asks the leader for a change until it is done. `false` if it never was.
fn retry_until_done(
    run: &mut CheckedRun<'_>,
    timeout_us: u64,
    call: Call,
    is_done: impl Fn(&World) -> bool,
) -> bool {
    for _ in 0..MAX_ATTEMPTS {
        if let Some(leader) = run.world.leader().map(|leader| leader.id()) {
            // A client can always send a request.
            let _ = run.execute_action(operator_call(leader, call.clone()));
        }
        run.wait_until(timeout_us, |world| {
            is_done(world) && !is_operator_busy(world)
        });
        if is_done(&run.world) {
            return true;
        }
    }
    false
}

/// A member of the cluster that refuses to start.
fn find_failed_member(world: &World) -> Option<NodeId> {
    let mut members = world.members();
    let failed = members.find(|member| member.failure().is_some() && is_voter(world, member.id()));
    failed.map(|member| member.id())
}

fn is_voter(world: &World, member: NodeId) -> bool {
    current_conf_state(world).is_some_and(|conf| conf.voters.contains(&member))
}

fn voter_count(world: &World) -> usize {
    current_conf_state(world).map_or(0, |conf| conf.voters.len())
}
