//! Which voters could decide together, and how many of them may fail.

use super::members::is_awake;
use quorum_cluster::World;
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;

/// Some of the voters: a bit for each, by its place among them.
type Set = u64;

/// The largest set of voters that could decide together: one voter, and all members of its cluster that reach it, are
/// reached by it, and have certificates that both sides accept.
/// Members do not forward messages, so a way around a cut does not help, nor does a link that works in one direction.
pub(super) fn best_placed(world: &World, voters: &[NodeId]) -> Vec<NodeId> {
    let all = circles(world, voters).into_iter();
    let best = all.max_by_key(|circle| circle.count_ones()).unwrap_or(0);
    let voters = voters.iter().enumerate();
    let placed = voters.filter(|(place, _)| best & bit(*place) != 0);
    placed.map(|(_, id)| *id).collect()
}

/// How many of these voters may fail, whoever they are, so that the others can still decide. `None` if they cannot now.
pub(super) fn can_lose(world: &World, voters: &[NodeId]) -> Option<usize> {
    tolerated(&circles(world, voters), majority(voters.len()))
}

fn bit(place: usize) -> Set {
    1 << place
}

/// For each voter: itself and all with whom it could decide. Empty for those that do not run.
fn circles(world: &World, voters: &[NodeId]) -> Vec<Set> {
    let awake = |id: NodeId| world.member(id).is_some_and(is_awake);
    let cluster = |id| {
        world
            .member(id)
            .map(|member| member.data_dir_owner().cluster)
    };
    let both_ways = |one: NodeId, other: NodeId| {
        let connected = world.connected(one, other) && world.connected(other, one);
        one == other
            || connected && world.tls_allows_traffic(one, other) && cluster(one) == cluster(other)
    };
    let circle = |centre: &NodeId| {
        let others = voters.iter().enumerate();
        let around =
            others.filter(|(_, id)| awake(*centre) && awake(**id) && both_ways(*centre, **id));
        around.map(|(place, _)| bit(place)).sum()
    };
    voters.iter().map(circle).collect()
}

fn tolerated(circles: &[Set], quorum: usize) -> Option<usize> {
    let sizes = || circles.iter().map(|circle| circle.count_ones() as usize);
    if sizes().max()? < quorum {
        return None;
    }
    let most = sizes().filter(|size| *size > 0).count() - quorum;
    let fewer = (0..most).find(|lost| can_end(circles, quorum, lost + 1, 0, 0));
    Some(fewer.unwrap_or(most))
}

/// Whether nobody could decide any more if `more` voters fail beside those in `failed`. Those in `kept` do not fail.
fn can_end(circles: &[Set], quorum: usize, more: usize, failed: Set, kept: Set) -> bool {
    let left = circles
        .iter()
        .enumerate()
        .filter(|(place, _)| failed & bit(*place) == 0);
    let left = left.map(|(place, circle)| (circle & !failed, bit(place)));
    let largest = left.max_by_key(|(circle, _)| circle.count_ones());
    let Some((circle, centre)) = largest else {
        return true;
    };
    let Some(spare) = (circle.count_ones() as usize).checked_sub(quorum) else {
        return true;
    };
    if more == 0 {
        return false;
    }
    // Either its centre fails, or enough of those around it.
    if kept & centre == 0 && can_end(circles, quorum, more - 1, failed | centre, kept) {
        return true;
    }
    let mut kept = kept | centre;
    more > spare
        && (0..circles.len()).map(bit).any(|one| {
            let may_fail = circle & one & !kept != 0;
            let ends = may_fail && can_end(circles, quorum, more - 1, failed | one, kept);
            kept |= one;
            ends
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, Address, Links, WorldOptions};
    use quorum_timeline::Session;

    #[test]
    fn without_a_link_between_its_followers_a_cluster_of_three_needs_its_leader() {
        let (mut session, leader) = crate::trial::three();
        let voters: Vec<NodeId> = session.options().member_ids().collect();
        assert_eq!(can_lose(session.world(), &voters), Some(1));
        let others = voters.iter().filter(|id| **id != leader);
        let [one, other] = others.map(|id| Address::Member(*id)).collect::<Vec<_>>()[..] else {
            panic!("there are two followers");
        };
        let links = Links::List(vec![(one, other)]);
        session.act(Action::CutLinks { links }).unwrap();
        assert_eq!(can_lose(session.world(), &voters), Some(0));
        assert_eq!(crate::frame(&session).vitals.can_lose(), Some(0));
    }

    #[test]
    fn of_members_that_all_reach_each_other_all_but_a_quorum_may_fail() {
        for members in 1..=25 {
            let session = Session::new(WorldOptions::with_members(members), 1).unwrap();
            let voters: Vec<NodeId> = session.options().member_ids().collect();
            let may_fail = members - majority(members);
            assert_eq!(can_lose(session.world(), &voters), Some(may_fail));
        }
    }

    /// Tries every set of voters that could fail.
    fn counted(circles: &[Set], quorum: usize) -> Option<usize> {
        let decides = |failed: Set| {
            let mut left = circles.iter().enumerate();
            left.any(|(place, circle)| {
                failed & bit(place) == 0 && (circle & !failed).count_ones() as usize >= quorum
            })
        };
        let ending = (0..bit(circles.len())).filter(|failed| !decides(*failed));
        let fewest = ending.map(Set::count_ones).min()? as usize;
        fewest.checked_sub(1)
    }

    #[test]
    fn any_cuts_are_counted_as_by_trying_all_that_could_fail() {
        let mut random: u64 = 7;
        for members in (1..=8).cycle().take(2_000) {
            let mut circles: Vec<Set> = (0..members).map(bit).collect();
            for one in 0..members {
                for other in 0..one {
                    random = random
                        .wrapping_mul(6_364_136_223_846_793_005)
                        .wrapping_add(1);
                    if random >> 62 != 0 {
                        circles[one] |= bit(other);
                        circles[other] |= bit(one);
                    }
                }
            }
            let quorum = majority(members);
            assert_eq!(
                tolerated(&circles, quorum),
                counted(&circles, quorum),
                "{circles:?}"
            );
        }
    }
}
