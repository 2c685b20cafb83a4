//! Which voters could decide together, and how many of them may fail.

use super::members::is_active;
use quorum_cluster::World;
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;

/// Some of the voters: a bit for each, by its place among them.
type VoterMask = u64;

/// The largest set of voters that could decide together: one voter, and all members of its cluster that reach it, are
/// reached by it, and have certificates that both sides accept.
/// Members do not forward messages, so a way around a cut does not help, nor does a link that works in one direction.
pub(super) fn best_connected_voters(world: &World, voters: &[NodeId]) -> Vec<NodeId> {
    let all = reachable_sets(world, voters).into_iter();
    let best = all.max_by_key(|set| set.count_ones()).unwrap_or(0);
    let voters = voters.iter().enumerate();
    let placed = voters.filter(|(i, _)| best & voter_bit(*i) != 0);
    placed.map(|(_, id)| *id).collect()
}

/// How many of these voters may fail, whoever they are, so that the others can still decide. `None` if they cannot now.
pub(super) fn fault_tolerance(world: &World, voters: &[NodeId]) -> Option<usize> {
    tolerated_failures(&reachable_sets(world, voters), majority(voters.len()))
}

fn voter_bit(i: usize) -> VoterMask {
    1 << i
}

/// For each voter: itself and all with whom it could decide. Empty for those that do not run.
fn reachable_sets(world: &World, voters: &[NodeId]) -> Vec<VoterMask> {
    let awake = |id: NodeId| world.member(id).is_some_and(is_active);
    let cluster = |id| {
        world
            .member(id)
            .map(|member| member.data_dir_owner().cluster)
    };
    let both_ways = |a: NodeId, b: NodeId| {
        let connected = world.connected(a, b) && world.connected(b, a);
        a == b || connected && world.tls_allows_traffic(a, b) && cluster(a) == cluster(b)
    };
    let set = |centre: &NodeId| {
        let others = voters.iter().enumerate();
        let around =
            others.filter(|(_, id)| awake(*centre) && awake(**id) && both_ways(*centre, **id));
        around.map(|(i, _)| voter_bit(i)).sum()
    };
    voters.iter().map(set).collect()
}

fn tolerated_failures(sets: &[VoterMask], quorum: usize) -> Option<usize> {
    let sizes = || sets.iter().map(|set| set.count_ones() as usize);
    if sizes().max()? < quorum {
        return None;
    }
    let most = sizes().filter(|size| *size > 0).count() - quorum;
    let fewer = (0..most).find(|lost| can_break_quorum(sets, quorum, lost + 1, 0, 0));
    Some(fewer.unwrap_or(most))
}

/// Whether nobody could decide any more if `more` voters fail beside those in `failed`. Those in `kept` do not fail.
fn can_break_quorum(
    sets: &[VoterMask],
    quorum: usize,
    more: usize,
    failed: VoterMask,
    kept: VoterMask,
) -> bool {
    let left = sets
        .iter()
        .enumerate()
        .filter(|(i, _)| failed & voter_bit(*i) == 0);
    let left = left.map(|(i, set)| (set & !failed, voter_bit(i)));
    let largest = left.max_by_key(|(set, _)| set.count_ones());
    let Some((set, centre)) = largest else {
        return true;
    };
    let Some(spare) = (set.count_ones() as usize).checked_sub(quorum) else {
        return true;
    };
    if more == 0 {
        return false;
    }
    // Either its centre fails, or enough of those around it.
    if kept & centre == 0 && can_break_quorum(sets, quorum, more - 1, failed | centre, kept) {
        return true;
    }
    let mut kept = kept | centre;
    more > spare
        && (0..sets.len()).map(voter_bit).any(|voter| {
            let may_fail = set & voter & !kept != 0;
            let ends = may_fail && can_break_quorum(sets, quorum, more - 1, failed | voter, kept);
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
        assert_eq!(crate::frame(&session).vitals.fault_tolerance(), Some(0));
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

    /// Tries every set of voters that could fail.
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
            assert_eq!(
                tolerated_failures(&sets, quorum),
                brute_force_tolerance(&sets, quorum),
                "{sets:?}"
            );
        }
    }
}
