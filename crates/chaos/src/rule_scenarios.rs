//! Small scripted runs for the rules that protect liveness and stable leaders. Raft is safe without these rules, so the
//! checkers find nothing in random runs. Instead, each script says in words what went wrong, if anything.

use quorum_cluster::{Action, TICK_US, World, WorldOptions};
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{NodeId, Role, Term};

/// A scripted run. Takes the seed and the rules in force, and returns what went wrong, if anything.
pub type RuleScenario = fn(u64, Rules) -> Option<String>;

/// The script that shows what a rule is good for, if there is one.
pub fn scenario_for_rule(rule: Rule) -> Option<RuleScenario> {
    match rule {
        Rule::PreVote => Some(check_rejoin_keeps_leader),
        Rule::LeaderStickiness => Some(check_campaign_keeps_leader),
        Rule::CheckQuorum => Some(check_isolated_leader_steps_down),
        _ => None,
    }
}

/// A member that was cut off for a while comes back: the leader stays.
fn check_rejoin_keeps_leader(seed: u64, rules: Rules) -> Option<String> {
    check_leader_unchanged(seed, rules, |world, isolated| {
        let groups = vec![vec![isolated]];
        world.act(Action::Partition { groups }).ok()?;
        advance_election_timeouts(world, 10);
        world.act(Action::Heal).ok()?;
        Some(format!("infra{isolated} rejoined"))
    })
}

/// A member campaigns although everybody hears from the leader: the leader stays.
fn check_campaign_keeps_leader(seed: u64, rules: Rules) -> Option<String> {
    check_leader_unchanged(seed, rules, |world, member| {
        world.act(Action::TimeOutNow { member }).ok()?;
        Some(format!("infra{member} started an election"))
    })
}

/// Lets something happen to a follower, and gets told what that was. Returns what went wrong if the leader does not lead
/// on.
fn check_leader_unchanged(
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

/// A leader that is cut off from all others steps down.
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

/// Five members that have had time to elect a leader.
fn world_with_leader(seed: u64, rules: Rules) -> Option<World> {
    let mut options = WorldOptions::with_members(5);
    options.raft.rules = rules;
    let mut world = World::new(options, seed).ok()?;
    advance_election_timeouts(&mut world, 5);
    Some(world)
}

/// Lets time pass, in units of the longest election timeout.
fn advance_election_timeouts(world: &mut World, election_timeouts: u64) {
    let timeout = world.options().raft.election_timeout_max * TICK_US;
    world.advance_to(world.now().after(timeout * election_timeouts));
    world.take_trace();
}

/// The leader and its term.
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
