//! Orders the sides of a network partition, so that each keeps its letter (A, B, …) when members change sides.

use quorum_base::SharedSort;
use quorum_cluster::Action;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use std::cmp::Reverse;

/// Sorts the `groups` of connected members into sides A, B and so on, to match the last `Partition` action. Each group
/// takes the position of the action's side that contains most of its members. A group of members that the action didn't
/// list comes first. Ties keep their order in `groups`, which is largest first.
pub(crate) fn ordered_sides(session: &Session, groups: &[Vec<NodeId>]) -> Vec<Vec<NodeId>> {
    let mut sides = groups.to_vec();
    if sides.len() > 1 {
        let named = last_partition_groups(session);
        let index_of = |id: &NodeId| named.iter().position(|side| side.contains(id));
        sides.shared_sort_by_key(|side| {
            let indexes: Vec<_> = side.iter().map(index_of).collect();
            let count = |index: &Option<usize>| indexes.iter().filter(|i| *i == index).count();
            let candidates = indexes.iter().copied();
            candidates.max_by_key(|index| (count(index), Reverse(*index)))
        });
    }
    sides
}

/// Returns the groups of the last `Partition` action, or no groups if the network has been healed since.
fn last_partition_groups(session: &Session) -> Vec<Vec<NodeId>> {
    for past in session.past_actions() {
        let mut action = past.action;
        loop {
            action = match action {
                Action::During { action, .. } => *action,
                Action::At { action, time } if time <= session.now() => *action,
                Action::Partition { groups } => return groups,
                Action::Heal | Action::ResetNetwork => return Vec::new(),
                _ => break,
            };
        }
    }
    Vec::new()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame;
    use crate::test_support::run_with_leader;
    use quorum_cluster::{Links, WorldOptions};

    fn ids(ids: &[u64]) -> Vec<NodeId> {
        ids.iter().copied().map(NodeId).collect()
    }

    fn five_members() -> Session {
        run_with_leader(WorldOptions::with_members(5)).0
    }

    fn partition(session: &mut Session, sides: &[&[u64]]) -> Vec<Vec<NodeId>> {
        let groups = sides.iter().map(|side| ids(side)).collect();
        session.act(Action::Partition { groups }).unwrap();
        frame(session).partition_sides
    }

    #[test]
    fn sides_keep_their_letters_while_members_change_sides() {
        let mut session = five_members();
        for (a, b) in [
            (&[3, 4, 5][..], &[1, 2][..]),
            (&[4, 5], &[1, 2, 3]),
            (&[2, 4, 5], &[1, 3]),
            (&[1, 2, 4, 5], &[3]),
        ] {
            assert_eq!(partition(&mut session, &[a, b]), [ids(a), ids(b)]);
        }
        assert_eq!(
            frame(&session).partition_groups[0],
            ids(&[1, 2, 4, 5]),
            "the largest"
        );
    }

    #[test]
    fn members_that_a_partition_does_not_name_are_side_a() {
        let mut session = five_members();
        let sides = partition(&mut session, &[&[1, 2, 3]]);
        assert_eq!(sides, [ids(&[4, 5]), ids(&[1, 2, 3])]);
    }

    #[test]
    fn split_side_keeps_its_letter_and_link_cuts_order_by_size() {
        let mut session = five_members();
        partition(&mut session, &[&[1, 2], &[3, 4, 5]]);
        let links = Links::Of(NodeId(4));
        session.act(Action::CutLinks { links }).unwrap();
        let sides = frame(&session).partition_sides;
        assert_eq!(sides, [ids(&[1, 2]), ids(&[3, 5]), ids(&[4])]);
        session.act(Action::Heal).unwrap();
        let links = Links::Of(NodeId(1));
        session.act(Action::CutLinks { links }).unwrap();
        let sides = frame(&session).partition_sides;
        assert_eq!(sides, [ids(&[2, 3, 4, 5]), ids(&[1])]);
    }

    #[test]
    fn scheduled_temporary_partition_also_orders_the_sides() {
        let mut session = five_members();
        let groups = vec![ids(&[1]), ids(&[2, 3, 4, 5])];
        let cut = Action::Partition { groups }.during(1_000_000);
        let time = session.now().after(500_000);
        session.act(cut.at(time)).unwrap();
        assert_eq!(frame(&session).partition_sides.len(), 1);
        session.advance(600_000);
        assert_eq!(frame(&session).partition_sides[0], ids(&[1]));
    }
}
