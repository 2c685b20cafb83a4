//! Replacement of members that can't start, for example because of a corrupt disk. It follows etcd's procedure: remove
//! the member, wipe its disk, and add a member with a new ID.

use super::membership::{current_conf_state, is_operator_busy, operator_call};
use super::run::CheckedRun;
use quorum_cluster::{Action, Call, NewMember, World, default_peer_url, member_id};
use quorum_raft::NodeId;

/// The maximum number of attempts per membership change. Retries are needed because etcd rejects `member add` until the
/// existing members have been connected for some time.
const MAX_ATTEMPTS: usize = 10;

/// Replaces every voter that fails to start. Each attempt at a membership change waits at most `timeout_us`.
pub(super) fn replace_failed_members(run: &mut CheckedRun<'_>, timeout_us: u64) {
    while let Some(failed) = find_failed_member(&run.world) {
        let remove = Call::MemberRemove(member_id(failed));
        if !retry_until_done(run, timeout_us, remove, |world| !is_voter(world, failed)) {
            return;
        }
        // The wipe can't be rejected, because the member is permanently down.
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

/// Sends `call` to the leader, then waits up to `timeout_us` for `is_done` to return `true`. Tries up to
/// [`MAX_ATTEMPTS`] times, and returns whether an attempt succeeded.
fn retry_until_done(
    run: &mut CheckedRun<'_>,
    timeout_us: u64,
    call: Call,
    is_done: impl Fn(&World) -> bool,
) -> bool {
    for _ in 0..MAX_ATTEMPTS {
        if let Some(leader) = run.world.leader().map(|leader| leader.id()) {
            // Sending a request can't be rejected.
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

/// Returns a voter that fails to start, if there is one.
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
