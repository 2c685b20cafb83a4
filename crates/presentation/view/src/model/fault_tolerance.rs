//! Computes a cluster's current fault tolerance, taking crashes, pauses and cut links into account.

use crate::model::members::is_running_unpaused;
use quorum_cluster::World;
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;

/// A set of voters as a bitmask. Bit `i` stands for index `i` in the list of voters.
type VoterMask = u64;

/// Finds the running voter that can reach the most voters, and returns that voter and all the voters it reaches.
///
/// Two members reach each other only if their direct link works in both directions, since Raft messages aren't relayed.
/// They must also belong to the same cluster and accept each other's certificates.
pub(crate) fn best_connected_voters(world: &World, voters: &[NodeId]) -> Vec<NodeId> {
    let all = reachable_voter_masks(world, voters).into_iter();
    let best = all.max_by_key(|set| set.count_ones()).unwrap_or(0);
    let voters = voters.iter().enumerate();
    let best_voters = voters.filter(|(i, _)| best & voter_bit(*i) != 0);
    best_voters.map(|(_, id)| *id).collect()
}

/// Returns how many `voters` can fail, in the worst case, without losing quorum. `None` if quorum is already lost.
pub(crate) fn fault_tolerance(world: &World, voters: &[NodeId]) -> Option<usize> {
    tolerated_failures(
        &reachable_voter_masks(world, voters),
        majority(voters.len()),
    )
}

fn voter_bit(i: usize) -> VoterMask {
    1 << i
}

/// Returns one set per voter, containing that voter and the voters that it can exchange messages with directly. The set
/// of a crashed or paused voter is empty.
fn reachable_voter_masks(world: &World, voters: &[NodeId]) -> Vec<VoterMask> {
    let is_active = |id: NodeId| world.member(id).is_some_and(is_running_unpaused);
    let set = |centre: &NodeId| {
        let others = voters.iter().enumerate();
        let reachable = others.filter(|(_, id)| {
            is_active(*centre) && is_active(**id) && world.peers_can_communicate(*centre, **id)
        });
        reachable.map(|(i, _)| voter_bit(i)).sum()
    };
    voters.iter().map(set).collect()
}

fn tolerated_failures(sets: &[VoterMask], quorum: usize) -> Option<usize> {
    let sizes = || sets.iter().map(|set| set.count_ones() as usize);
    if sizes().max()? < quorum {
        return None;
    }
    let upper_bound = sizes().filter(|size| *size > 0).count() - quorum;
    let fewer = (0..upper_bound).find(|lost| can_break_quorum(sets, quorum, lost + 1, 0, 0));
    Some(fewer.unwrap_or(upper_bound))
}

/// Returns whether `more` further failures can break quorum, given that the voters in `failed` are already down.
/// `sets[i]` holds the voters that voter `i` reaches. Voters in `kept` are assumed never to fail.
fn can_break_quorum(
    sets: &[VoterMask],
    quorum: usize,
    further_failures: usize,
    failed: VoterMask,
    kept: VoterMask,
) -> bool {
    let left = sets.iter().enumerate();
    let left = left.filter(|(i, _)| failed & voter_bit(*i) == 0);
    let left = left.map(|(i, set)| (set & !failed, voter_bit(i)));
    let largest = left.max_by_key(|(set, _)| set.count_ones());
    let Some((set, centre)) = largest else {
        return true;
    };
    let Some(spare) = (set.count_ones() as usize).checked_sub(quorum) else {
        return true;
    };
    if further_failures == 0 {
        return false;
    }
    // To break the largest set, either its centre (the would-be leader) must fail, or enough of its peers.
    if kept & centre == 0
        && can_break_quorum(sets, quorum, further_failures - 1, failed | centre, kept)
    {
        return true;
    }
    let mut kept = kept | centre;
    further_failures > spare
        && (0..sets.len()).map(voter_bit).any(|voter| {
            let may_fail = set & voter & !kept != 0;
            let ends = may_fail
                && can_break_quorum(sets, quorum, further_failures - 1, failed | voter, kept);
            kept |= voter;
            ends
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, Address, Links, WorldOptions};
    use quorum_timeline::Session;

    #[test]
    fn cut_between_followers_leaves_no_fault_tolerance() {
        let (mut session, leader) = crate::test_support::three_members();
        let voters: Vec<NodeId> = session.options().member_ids().collect();
        assert_eq!(fault_tolerance(session.world(), &voters), Some(1));
        let others = voters.iter().filter(|id| **id != leader);
        let [a, b] = others.map(|id| Address::Member(*id)).collect::<Vec<_>>()[..] else {
            panic!("there are two followers");
        };
        let links = Links::List(vec![(a, b)]);
        session.act(Action::CutLinks { links }).unwrap();
        assert_eq!(fault_tolerance(session.world(), &voters), Some(0));
        assert_eq!(crate::frame(&session).health.fault_tolerance(), Some(0));
    }

    #[test]
    fn connected_cluster_tolerates_members_minus_quorum() {
        for members in 1..=25 {
            let session = Session::new(WorldOptions::with_members(members), 1).unwrap();
            let voters: Vec<NodeId> = session.options().member_ids().collect();
            let may_fail = members - majority(members);
            assert_eq!(fault_tolerance(session.world(), &voters), Some(may_fail));
        }
    }

    /// Computes the fault tolerance by trying every subset of failed voters.
    fn brute_force_tolerance(sets: &[VoterMask], quorum: usize) -> Option<usize> {
        let decides = |failed: VoterMask| {
            let mut left = sets.iter().enumerate();
            left.any(|(i, set)| {
                failed & voter_bit(i) == 0 && (set & !failed).count_ones() as usize >= quorum
            })
        };
        let ending = (0..voter_bit(sets.len())).filter(|failed| !decides(*failed));
        let fewest = ending.map(VoterMask::count_ones).min()? as usize;
        fewest.checked_sub(1)
    }

    #[test]
    fn tolerance_matches_brute_force_for_random_cuts() {
        let mut random: u64 = 7;
        for members in (1..=8).cycle().take(2_000) {
            let mut sets: Vec<VoterMask> = (0..members).map(voter_bit).collect();
            for a in 0..members {
                for b in 0..a {
                    random = random
                        .wrapping_mul(6_364_136_223_846_793_005)
                        .wrapping_add(1);
                    if random >> 62 != 0 {
                        sets[a] |= voter_bit(b);
                        sets[b] |= voter_bit(a);
                    }
                }
            }
            let quorum = majority(members);
            let expected = brute_force_tolerance(&sets, quorum);
            assert_eq!(tolerated_failures(&sets, quorum), expected, "{sets:?}");
        }
    }
}
