//! Distinguishes the writes that a correct disaster recovery discards from other violations.

use quorum_cluster::{Member, Observation, RecoveryMethod, Violation, World};
use quorum_raft::Role;

/// Returns the recovery that accounts for `violation`, which was just found in `world`. Returns `None` if the recovery
/// left members running on their old data, or if a disabled rule may be the cause.
pub(super) fn explaining_recovery(violation: &Violation, world: &World) -> Option<RecoveryMethod> {
    let Observation::AfterLoss { loss, .. } = violation.later.claim else {
        return None;
    };
    let running = || world.members().filter(|member| member.server().is_some());
    let is_recovered = |member: &Member| {
        let nodes = running().filter_map(|other| Some(other.server()?.node()));
        let mut leaders = nodes.filter(|node| node.role() == Role::Leader);
        leaders.all(|leader| leader.conf().members().contains(&member.id()))
            && (loss == RecoveryMethod::Forced || member.has_restored_data())
    };
    let has_all_rules = world.options().raft.rules.switched_off().next().is_none();
    (has_all_rules && running().all(is_recovered)).then_some(loss)
}
