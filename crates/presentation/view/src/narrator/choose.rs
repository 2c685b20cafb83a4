//! Chooses the most important claim at the playhead.

use super::claim::Claim;
use crate::auto_speed::has_workload;
use crate::facts::quorum_meter::{QuorumMeter, Tally, meter_for_connected_group};
use crate::facts::reachability::{has_standard_quorums, leader_with_quorum};
use crate::kubernetes::{DemoClaim, has_user_request};
use crate::members::connected_groups;
use quorum_cluster::World;
use quorum_raft::rules::Rule;
use quorum_raft::{Node, NodeId};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The facts from which a claim is chosen. The side labels and the meters are drawn from the same ones.
pub(super) struct Facts<'a> {
    pub session: &'a Session,
    pub world: &'a World,
    /// The current leader, if it can reach a quorum.
    pub leader: Option<&'a Node>,
    pub voters: Vec<NodeId>,
    /// The connected components of the network, and their quorum meters.
    pub groups: Vec<Vec<NodeId>>,
    pub meters: Vec<QuorumMeter>,
    /// Whether a workload sends more requests than the user could read about.
    pub has_load: bool,
}

/// Returns the claim at the playhead, and the time after which it may change even if no event happens.
pub(super) fn choose_claim(session: &Session) -> (Claim, Option<SimTime>) {
    let facts = Facts::new(session);
    let demo = DemoClaim::new(session).filter(|_| !has_user_request(session));
    if let Some((claim, until)) = facts.latest_decision(demo.is_some()) {
        return (claim, Some(until));
    }
    let ends = facts.meters.iter().filter_map(|it| it.shown_until);
    let read_until = facts.lingering_read().map(|(_, until)| until);
    let until = ends
        .chain(facts.commit_shown_until())
        .chain(read_until)
        .min();
    let claim = match demo {
        Some(demo) => Claim::Kubernetes(demo),
        None => facts.two_leaders().unwrap_or_else(|| facts.state_claim()),
    };
    (claim, until)
}

/// Returns whether Raft's safety properties hold in this run. Claims about an entry's future depend on them.
pub(super) fn is_safe(session: &Session) -> bool {
    use Rule::{CheckQuorum, LeaderStickiness, NoopAtStart, PreVote, RandomTimeouts};
    let mut disabled = session.options().raft.rules.switched_off();
    !session.checker().is_violated()
        && disabled.all(|rule| {
            matches!(
                rule,
                CheckQuorum | LeaderStickiness | NoopAtStart | PreVote | RandomTimeouts
            )
        })
}

impl<'a> Facts<'a> {
    fn new(session: &'a Session) -> Facts<'a> {
        let world = session.world();
        let (leader, has_load) = (leader_with_quorum(world), has_workload(world));
        let groups = connected_groups(world);
        let counted = groups.iter().filter(|_| !has_load || leader.is_none());
        let meters = counted.filter_map(|group| meter_for_connected_group(session, "", group));
        Facts {
            session,
            world,
            leader,
            voters: world.conf_state().voters,
            // A sentence has no room for the two counts of a joint configuration.
            meters: meters.filter(|meter| meter.tallies.len() == 1).collect(),
            groups,
            has_load,
        }
    }

    fn state_claim(&self) -> Claim {
        if !has_standard_quorums(self.world) {
            return self.stale_leader().unwrap_or_else(|| self.leader_or_none());
        }
        None.or_else(|| self.just_committed())
            .or_else(|| self.retry_hint())
            .or_else(|| self.election())
            .or_else(|| self.blocked_leader())
            .or_else(|| self.write_in_progress())
            .or_else(|| self.read_in_progress())
            .or_else(|| Some(self.lingering_read()?.0))
            .or_else(|| self.waiting_request())
            .or_else(|| self.quorum_loss())
            .or_else(|| self.stale_leader())
            .or_else(|| self.leader_cut_off())
            .or_else(|| self.uncommitted_tail())
            .or_else(|| self.members_behind())
            .or_else(|| self.lingering_commit())
            .or_else(|| self.majority_side())
            .or_else(|| self.discarded_by_healing())
            .unwrap_or_else(|| self.leader_or_none())
    }

    /// Counts the voters among `members`.
    pub fn tally(&self, members: &mut dyn Iterator<Item = NodeId>) -> Tally {
        Tally::new(&self.voters, &members.collect::<Vec<_>>())
    }
}
