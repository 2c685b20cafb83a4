//! Small scripted runs for the rules that protect liveness and stable leaders. Raft is safe without these rules, so the
//! checkers find nothing in random runs. Instead, each script says in words what went wrong, if anything.

use quorum_cluster::{Action, TICK_US, World, WorldOptions};
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{NodeId, Role, Term};

/// A scripted run. Takes the seed and the rules in force, and returns what went wrong, if anything.
pub type Script = fn(u64, Rules) -> Option<String>;

/// The script that shows what a rule is good for, if there is one.
pub fn script_for(rule: Rule) -> Option<Script> {
    match rule {
        Rule::PreVote => Some(a_member_comes_back),
        Rule::LeaderStickiness => Some(a_member_campaigns),
        Rule::CheckQuorum => Some(the_leader_is_alone),
        _ => None,
    }
}

/// A member that was cut off for a while comes back: the leader stays.
fn a_member_comes_back(seed: u64, rules: Rules) -> Option<String> {
    leader_stays(seed, rules, |world, lost| {
        let groups = vec![vec![lost]];
        world.act(Action::Partition { groups }).ok()?;
        pass(world, 10);
        world.act(Action::Heal).ok()?;
        Some(format!("infra{lost} rejoined"))
    })
}

/// A member campaigns although everybody hears from the leader: the leader stays.
fn a_member_campaigns(seed: u64, rules: Rules) -> Option<String> {
    leader_stays(seed, rules, |world, member| {
        world.act(Action::TimeOutNow { member }).ok()?;
        Some(format!("infra{member} started an election"))
    })
}

/// Lets something happen to a follower, and gets told what that was. Returns what went wrong if the leader does not lead
/// on.
fn leader_stays(
    seed: u64,
    rules: Rules,
    disturb: fn(&mut World, NodeId) -> Option<String>,
) -> Option<String> {
    let mut world = settled(seed, rules)?;
    let (leader, term) = reign(&world)?;
    let follower = world.members().find(|member| member.id() != leader)?.id();
    let after = disturb(&mut world, follower)?;
    pass(&mut world, 5);
    let now = reign(&world);
    (now != Some((leader, term))).then(|| {
        let now = now.map_or("there is no leader".to_owned(), |(leader, term)| {
            format!("infra{leader} is the leader of term {term}")
        });
        format!("infra{leader} was the healthy leader of term {term}; after {after}, {now}")
    })
}

/// A leader that is cut off from all others steps down.
fn the_leader_is_alone(seed: u64, rules: Rules) -> Option<String> {
    let mut world = settled(seed, rules)?;
    let (leader, term) = reign(&world)?;
    let groups = vec![vec![leader]];
    world.act(Action::Partition { groups }).ok()?;
    pass(&mut world, 10);
    let node = world.member(leader)?.server()?.node();
    let still = (node.role(), node.term()) == (Role::Leader, term);
    still.then(|| {
        format!("infra{leader} is still the leader of term {term} after ten election timeouts in isolation")
    })
}

/// Five members that have had time to elect a leader.
fn settled(seed: u64, rules: Rules) -> Option<World> {
    let mut options = WorldOptions::with_members(5);
    options.raft.rules = rules;
    let mut world = World::new(options, seed).ok()?;
    pass(&mut world, 5);
    Some(world)
}

/// Lets time pass, in units of the longest election timeout.
fn pass(world: &mut World, election_timeouts: u64) {
    let timeout = world.options().raft.election_timeout_max * TICK_US;
    world.advance_to(world.now().after(timeout * election_timeouts));
    world.take_trace();
}

/// The leader and its term.
fn reign(world: &World) -> Option<(NodeId, Term)> {
    let leader = world.leader()?;
    Some((leader.id(), leader.server()?.node().term()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn with_all_rules_no_script_goes_wrong_and_without_its_rule_each_does() {
        for rule in Rule::ALL {
            let Some(script) = script_for(rule) else {
                continue;
            };
            for seed in 0..20 {
                assert_eq!(script(seed, Rules::all()), None, "{rule:?}, seed {seed}");
            }
            let without = Rules::all().without(rule);
            assert!(
                (0..20).any(|seed| script(seed, without).is_some()),
                "{rule:?}"
            );
        }
    }
}
