//! The draft of a network partition, in which the user assigns each member to a group.

use crate::forms::commands::Direction;
use quorum_cluster::Address;
use quorum_raft::NodeId;

/// A network partition that the user is editing and has not applied yet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SideAssignment {
    /// The number of groups that members can be assigned to. Some may be empty.
    pub group_count: usize,
    /// Each member, with the zero-based index of its group.
    pub members: Vec<(NodeId, usize)>,
    /// The non-voting members.
    pub learners: Vec<NodeId>,
}

impl SideAssignment {
    /// Returns the initial draft: the current `groups` if the network is partitioned, or else a partition that splits
    /// off the largest minority of the voters.
    pub fn initial(ids: &[NodeId], learners: &[NodeId], groups: &[Vec<NodeId>]) -> SideAssignment {
        let draft = |group_count, group_of: &dyn Fn(&NodeId) -> usize| SideAssignment {
            group_count,
            members: ids.iter().map(|id| (*id, group_of(id))).collect(),
            learners: learners.to_vec(),
        };
        if groups.len() > 1 {
            let group_of = |id: &NodeId| groups.iter().position(|group| group.contains(id));
            return draft(groups.len(), &|id| group_of(id).unwrap_or(0));
        }
        let voters = ids.iter().filter(|id| !learners.contains(id));
        let voters: Vec<&NodeId> = voters.collect();
        let minority = match voters.len() {
            2 => 1,
            voters => voters.saturating_sub(1) / 2,
        };
        draft(2, &|id| usize::from(voters[..minority].contains(&id)))
    }

    /// Replaces the groups with the non-empty `sides`. A member that none of them has joins the first.
    pub fn set_sides(&mut self, sides: &[Vec<NodeId>]) {
        let sides = sides.iter().filter(|side| !side.is_empty());
        self.group_count = sides.clone().count().max(1);
        for (id, group) in &mut self.members {
            *group = sides
                .clone()
                .position(|side| side.contains(id))
                .unwrap_or(0);
        }
    }

    /// Moves `member` to the side of `peer`. Without a `peer`, it moves to the next side, from the last side to one of
    /// its own, and from there back to the first.
    pub fn move_member(&mut self, member: NodeId, peer: Option<NodeId>) {
        let mut sides = self.sides();
        let side_of = |id: NodeId| sides.iter().position(|side| side.contains(&id));
        let Some(from) = side_of(member) else {
            return;
        };
        let wraps = from + 1 == sides.len() && sides[from].len() == 1;
        let to = peer
            .and_then(side_of)
            .unwrap_or(if wraps { 0 } else { from + 1 });
        sides.push(Vec::new());
        sides[from].retain(|id| *id != member);
        sides[to].push(member);
        self.set_sides(&sides);
    }

    /// Returns whether the draft has exactly the members `ids`, in the same order.
    pub fn has_same_members(&self, ids: &[NodeId]) -> bool {
        self.members.iter().map(|(id, _)| id).eq(ids)
    }

    /// Returns the number of voters in each group.
    pub fn voter_counts(&self) -> Vec<usize> {
        let votes = |id: &NodeId| !self.learners.contains(id);
        let count = |group| self.group_members(group).into_iter().filter(votes).count();
        (0..self.group_count).map(count).collect()
    }

    /// Returns the members of each non-empty group.
    pub fn sides(&self) -> Vec<Vec<NodeId>> {
        let groups = (0..self.group_count).map(|group| self.group_members(group));
        groups.filter(|group| !group.is_empty()).collect()
    }

    /// Returns the links that the partition would cut, as `(sender, receiver)` pairs. `Direction::Both` cuts all links
    /// between groups, `Forward` only those that leave the first group, and `Back` only those that enter the first group.
    pub fn links_to_cut(&self, direction: Direction) -> Vec<(Address, Address)> {
        let ends = self.members.iter();
        let pairs = ends.flat_map(|from| self.members.iter().map(move |to| (from, to)));
        let is_cut = |((_, from), (_, to)): &(&(_, usize), &(_, usize))| {
            from != to
                && match direction {
                    Direction::Both => true,
                    Direction::Forward => *from == 0,
                    Direction::Reverse => *to == 0,
                }
        };
        let links = pairs.filter(is_cut);
        links
            .map(|((from, _), (to, _))| (Address::Member(*from), Address::Member(*to)))
            .collect()
    }

    fn group_members(&self, group: usize) -> Vec<NodeId> {
        let members = self.members.iter().filter(|(_, index)| *index == group);
        members.map(|(id, _)| *id).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ids(ids: impl IntoIterator<Item = u64>) -> Vec<NodeId> {
        ids.into_iter().map(NodeId).collect()
    }

    fn proposed(members: u64) -> SideAssignment {
        SideAssignment::initial(&ids(1..=members), &[], &[ids(1..=members)])
    }

    #[test]
    fn the_largest_minority_is_proposed() {
        for (members, minority) in [(2, 1), (3, 1), (4, 1), (5, 2), (6, 2), (9, 4)] {
            let sizes = [members - minority, minority];
            assert_eq!(proposed(members as u64).voter_counts(), sizes);
        }
    }

    #[test]
    fn existing_partition_is_proposed_unchanged() {
        let groups = [ids([1, 5]), ids([2]), ids([3, 4])];
        let draft = SideAssignment::initial(&ids(1..=5), &[], &groups);
        assert_eq!(draft.sides(), groups);
    }

    #[test]
    fn learners_do_not_count_towards_group_sizes() {
        let mut draft = SideAssignment::initial(&ids(1..=6), &ids([1]), &[ids(1..=6)]);
        assert_eq!(draft.sides(), [ids([1, 4, 5, 6]), ids([2, 3])]);
        assert_eq!(draft.voter_counts(), [3, 2]);
        draft.move_member(NodeId(1), Some(NodeId(2)));
        assert_eq!(draft.voter_counts(), [3, 2]);
    }

    #[test]
    fn cut_links_follow_the_chosen_direction() {
        let mut draft = proposed(3);
        let ends = |links: Vec<(Address, Address)>| {
            let number = |end| match end {
                Address::Member(id) => id.0,
                _ => 0,
            };
            let numbers = links
                .into_iter()
                .map(|(from, to)| (number(from), number(to)));
            numbers.collect::<Vec<_>>()
        };
        assert_eq!(draft.sides(), [ids([2, 3]), ids([1])]);
        assert_eq!(
            ends(draft.links_to_cut(Direction::Forward)),
            [(2, 1), (3, 1)]
        );
        assert_eq!(
            ends(draft.links_to_cut(Direction::Reverse)),
            [(1, 2), (1, 3)]
        );
        assert_eq!(draft.links_to_cut(Direction::Both).len(), 4);
        draft.move_member(NodeId(1), Some(NodeId(2)));
        assert!(draft.links_to_cut(Direction::Both).is_empty());
    }

    #[test]
    fn draft_matches_only_its_original_members() {
        let draft = proposed(3);
        assert!(draft.has_same_members(&ids(1..=3)));
        assert!(!draft.has_same_members(&ids(1..=4)) && !draft.has_same_members(&ids([1, 2, 4])));
    }
}
