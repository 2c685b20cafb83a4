//! Scripted scenarios that show the need for pre-vote, leader stickiness and check-quorum.
//!
//! These rules protect liveness and leader stability. Raft remains safe without them, so the safety checkers find
//! nothing when they are disabled. Each scenario instead provokes the problem that its rule prevents.

use quorum_cluster::{Action, TICK_US, World, WorldOptions};
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{NodeId, Role, Term};

/// A scripted test that shows why a Raft [`Rule`], such as pre-vote, is needed. Takes a seed and the set of enabled
/// rules. Returns a description of the problem if one occurs, and `None` otherwise.
pub type RuleScenario = fn(u64, Rules) -> Option<String>;

/// Returns the scenario that demonstrates the need for `rule`. Only pre-vote, leader stickiness and check-quorum have
/// one.
pub fn scenario_for_rule(rule: Rule) -> Option<RuleScenario> {
    match rule {
        Rule::PreVote => Some(check_rejoin_keeps_leader),
        Rule::LeaderStickiness => Some(check_campaign_keeps_leader),
        Rule::CheckQuorum => Some(check_isolated_leader_steps_down),
        _ => None,
    }
}

/// Checks that a follower that rejoins after being isolated doesn't depose the leader. Returns a failure message if it
/// does.
fn check_rejoin_keeps_leader(seed: u64, rules: Rules) -> Option<String> {
    check_disturbance_keeps_leader(seed, rules, |world, isolated| {
        let groups = vec![vec![isolated]];
        world.act(Action::Partition { groups }).ok()?;
        advance_election_timeouts(world, 10);
        world.act(Action::Heal).ok()?;
        Some(format!("infra{isolated} rejoined"))
    })
}

/// Checks that a follower that starts an election doesn't depose a healthy leader. Returns a failure message if it
/// does.
fn check_campaign_keeps_leader(seed: u64, rules: Rules) -> Option<String> {
    check_disturbance_keeps_leader(seed, rules, |world, member| {
        world.act(Action::TimeOutNow { member }).ok()?;
        Some(format!("infra{member} started an election"))
    })
}

/// Creates a cluster, calls `disturb` on one follower, and returns a failure message if the leader or the term then
/// changes.
///
/// `disturb` returns a description of what it did, such as "infra2 rejoined", for use in that message.
fn check_disturbance_keeps_leader(
    seed: u64,
    rules: Rules,
    disturb: fn(&mut World, NodeId) -> Option<String>,
) -> Option<String> {
    let mut world = world_with_leader(seed, rules)?;
    let (leader, term) = leader_and_term(&world)?;
    let follower = world.members().find(|member| member.id() != leader)?.id();
    let disturbance = disturb(&mut world, follower)?;
    advance_election_timeouts(&mut world, 5);
    let now = leader_and_term(&world);
    (now != Some((leader, term))).then(|| {
        let now = now.map_or("there is no leader".to_owned(), |(leader, term)| {
            format!("infra{leader} is the leader of term {term}")
        });
        format!("infra{leader} was the healthy leader of term {term}; after {disturbance}, {now}")
    })
}

/// Checks that an isolated leader steps down within ten election timeouts. Returns a failure message if it doesn't.
fn check_isolated_leader_steps_down(seed: u64, rules: Rules) -> Option<String> {
    let mut world = world_with_leader(seed, rules)?;
    let (leader, term) = leader_and_term(&world)?;
    let groups = vec![vec![leader]];
    world.act(Action::Partition { groups }).ok()?;
    advance_election_timeouts(&mut world, 10);
    let node = world.member(leader)?.server()?.node();
    let still_leader = (node.role(), node.term()) == (Role::Leader, term);
    still_leader.then(|| {
        format!("infra{leader} is still the leader of term {term} after ten election timeouts in isolation")
    })
}

/// Creates a five-member cluster and runs it long enough to elect a leader. Returns `None` if the cluster can't be
/// created with `rules`.
fn world_with_leader(seed: u64, rules: Rules) -> Option<World> {
    let mut options = WorldOptions::with_members(5);
    options.raft.rules = rules;
    let mut world = World::new(options, seed).ok()?;
    advance_election_timeouts(&mut world, 5);
    Some(world)
}

/// Advances the simulation by the given number of election timeouts, and discards the trace events. Each timeout has
/// the maximum configured length.
fn advance_election_timeouts(world: &mut World, election_timeouts: u64) {
    let timeout = world.options().raft.election_timeout_max * TICK_US;
    world.advance_to(world.now().after(timeout * election_timeouts));
    world.take_trace();
}

fn leader_and_term(world: &World) -> Option<(NodeId, Term)> {
    let leader = world.leader()?;
    Some((leader.id(), leader.server()?.node().term()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scenarios_fail_only_without_their_rule() {
        for rule in Rule::ALL {
            let Some(scenario) = scenario_for_rule(rule) else {
                continue;
            };
            for seed in 0..20 {
                assert_eq!(scenario(seed, Rules::all()), None, "{rule:?}, seed {seed}");
            }
            let without = Rules::all().without(rule);
            assert!(
                (0..20).any(|seed| scenario(seed, without).is_some()),
                "{rule:?}"
            );
        }
    }
}
