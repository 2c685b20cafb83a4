//! Quorum arithmetic, implemented from the definition so that it is independent of the Raft code under test.

use quorum_raft::{ConfState, NodeId};

/// Returns whether the members selected by `in_set` form a quorum: a majority of the voters and, in a joint
/// configuration, also a majority of the outgoing voters.
pub(super) fn is_quorum(conf: &ConfState, in_set: impl Fn(NodeId) -> bool) -> bool {
    let has_majority =
        |voters: &[NodeId]| voters.iter().filter(|id| in_set(**id)).count() * 2 > voters.len();
    has_majority(&conf.voters)
        && (conf.voters_outgoing.is_empty() || has_majority(&conf.voters_outgoing))
}

/// Returns whether every quorum of `one` intersects every quorum of `other`.
///
/// Enumerates all subsets of the voters, which is affordable because configurations are small and rarely change.
pub(super) fn quorums_overlap(one: &ConfState, other: &ConfState) -> bool {
    let lists = [
        &one.voters,
        &one.voters_outgoing,
        &other.voters,
        &other.voters_outgoing,
    ];
    let mut all_voters: Vec<NodeId> = lists.into_iter().flatten().copied().collect();
    quorum_base::insertion_sort(&mut all_voters);
    all_voters.dedup();
    let position = |id| all_voters.iter().position(|other| *other == id);
    (0..1_u64 << all_voters.len()).all(|subset| {
        let inside = |id| position(id).is_some_and(|bit| subset >> bit & 1 == 1);
        !(is_quorum(one, inside) && is_quorum(other, |id| !inside(id)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn conf(voters: &[u64], outgoing: &[u64]) -> ConfState {
        ConfState {
            voters_outgoing: outgoing.iter().copied().map(NodeId).collect(),
            ..ConfState::from_voters(voters.iter().copied().map(NodeId))
        }
    }

    #[test]
    fn quorum_requires_strict_majority() {
        let four = conf(&[1, 2, 3, 4], &[]);
        assert!(!is_quorum(&four, |id| id.0 <= 2));
        assert!(is_quorum(&four, |id| id.0 <= 3));
        assert!(!is_quorum(&conf(&[], &[]), |_| true));
        let joint = conf(&[1, 2, 3], &[3, 4, 5]);
        assert!(
            !is_quorum(&joint, |id| id.0 <= 3),
            "only one outgoing voter"
        );
        assert!(is_quorum(&joint, |id| id.0 != 1 && id.0 != 5));
    }

    #[test]
    fn quorums_overlap_after_one_voter_change_but_not_two() {
        assert!(quorums_overlap(
            &conf(&[1, 2, 3], &[]),
            &conf(&[1, 2, 3, 4], &[])
        ));
        assert!(quorums_overlap(&conf(&[1, 2], &[]), &conf(&[2], &[])));
        assert!(!quorums_overlap(
            &conf(&[1, 2, 3], &[]),
            &conf(&[1, 2, 3, 4, 5], &[])
        ));
        assert!(!quorums_overlap(&conf(&[1, 2], &[]), &conf(&[3, 4], &[])));
    }

    #[test]
    fn joint_config_overlaps_with_both_halves() {
        let joint = conf(&[4, 5, 6], &[1, 2, 3]);
        assert!(quorums_overlap(&joint, &conf(&[1, 2, 3], &[])));
        assert!(quorums_overlap(&joint, &conf(&[4, 5, 6], &[])));
        assert!(!quorums_overlap(&joint, &conf(&[7, 8, 9], &[])));
    }
}
