//! Tests of quorum arithmetic (against brute force), configuration changes and follower progress.

use crate::cluster::id;
use bytes::Bytes;
use proptest::prelude::*;
use quorum_raft::quorum::{JointConfig, VoteResult, majority};
use quorum_raft::*;
use std::collections::BTreeSet;

// Quorums.

/// Generates a sorted subset of the voters 1 to 7.
fn arb_voters() -> impl Strategy<Value = Vec<NodeId>> {
    arb_voters_up_to(7)
}

/// Generates a sorted subset of the voters 1 to `last`.
fn arb_voters_up_to(last: u64) -> impl Strategy<Value = Vec<NodeId>> {
    prop::collection::btree_set(1..=last, 0..=last as usize)
        .prop_map(|ids| ids.into_iter().map(NodeId).collect())
}

fn has_majority(half: &[NodeId], granted: &BTreeSet<NodeId>) -> bool {
    let votes = half.iter().filter(|id| granted.contains(id)).count();
    half.is_empty() || 2 * votes > half.len()
}

proptest! {
    /// The quorum value is the highest value that a majority of both the old and the new voters has reached.
    #[test]
    fn quorum_value_matches_brute_force(
        new in arb_voters_up_to(15), old in arb_voters_up_to(15), values in prop::collection::vec(0u64..20, 16),
    ) {
        prop_assume!(!new.is_empty());
        let value = |id: NodeId| values[id.0 as usize];
        let reached = JointConfig::new(&new[..], &old, majority).quorum_value(value);
        let at_least = |bound: u64| (1..=15).map(NodeId).filter(|id| value(*id) >= bound).collect();
        let wins = |bound| has_majority(&new, &at_least(bound)) && has_majority(&old, &at_least(bound));
        prop_assert_eq!(reached, (0..20).rev().find(|bound| wins(*bound)));
    }

    /// An election is decided only if the outcome is the same for every combination of the missing votes.
    #[test]
    fn vote_result_matches_brute_force(
        new in arb_voters(), old in arb_voters(), votes in prop::collection::vec(0u8..3, 8),
    ) {
        prop_assume!(!new.is_empty());
        let vote = |id: NodeId| match votes[id.0 as usize] {
            0 => None,
            1 => Some(false),
            _ => Some(true),
        };
        let result = JointConfig::new(&new[..], &old, majority).vote_result(vote);
        let (mut some_win, mut some_lose) = (false, false);
        for guess in 0u32..1 << 7 {
            let granted = (1..8).map(NodeId).filter(|id| {
                vote(*id).unwrap_or(guess & (1 << (id.0 - 1)) != 0)
            });
            let granted: BTreeSet<NodeId> = granted.collect();
            let wins = has_majority(&new, &granted) && has_majority(&old, &granted);
            some_win |= wins;
            some_lose |= !wins;
        }
        let expected = match (some_win, some_lose) {
            (true, false) => VoteResult::Won,
            (false, _) => VoteResult::Lost,
            (true, true) => VoteResult::Pending,
        };
        // The two halves together may make winning impossible while each alone is still undecided. `vote_result`
        // detects this only once more votes arrive.
        let lost_together = expected == VoteResult::Lost && result == VoteResult::Pending;
        prop_assert!(result == expected || (lost_together && !old.is_empty()));
    }

    /// After a change of one voter, every old majority still shares a member with every new one.
    #[test]
    fn simple_changes_keep_majorities_overlapping(
        voters in arb_voters(), steps in prop::collection::vec((0u8..3, 1u64..8), 1..4),
    ) {
        prop_assume!(!voters.is_empty());
        let before = ConfState::from_voters(voters);
        let step = |(kind, id): (u8, u64)| match kind {
            0 => ConfChangeStep::AddVoter(NodeId(id)),
            1 => ConfChangeStep::AddLearner(NodeId(id)),
            _ => ConfChangeStep::Remove(NodeId(id)),
        };
        let changes: Vec<ConfChangeStep> = steps.into_iter().map(step).collect();
        for change in changes.iter().map(|step| ConfChange::single(*step)) {
            if let Ok(after) = before.with_change(&change) {
                prop_assert!(majorities_overlap(&before.voters, &after.voters));
                check_conf(&after)?;
            }
        }
        let joint = ConfChange { changes, transition: Transition::JointExplicit, ..ConfChange::default() };
        if let Ok(middle) = before.with_change(&joint) {
            check_conf(&middle)?;
            prop_assert!(middle.is_joint() && !middle.auto_leave);
            prop_assert_eq!(&middle.voters_outgoing, &before.voters);
            let after = middle.with_change(&ConfChange::leave()).expect("leaving is valid");
            check_conf(&after)?;
            prop_assert!(!after.is_joint() && after.learners_next.is_empty());
            prop_assert_eq!(&after.voters, &middle.voters);
        }
    }
}

/// Returns whether every majority of one list shares a member with every majority of the other.
fn majorities_overlap(one: &[NodeId], other: &[NodeId]) -> bool {
    let both: BTreeSet<NodeId> = one.iter().chain(other).copied().collect();
    let all: Vec<NodeId> = both.into_iter().collect();
    (0u32..1 << all.len()).all(|mask| {
        let (inside, outside): (Vec<_>, Vec<_>) =
            (all.iter().enumerate()).partition(|(position, _)| mask & (1 << position) != 0);
        let ids = |list: Vec<(usize, &NodeId)>| list.into_iter().map(|(_, id)| *id).collect();
        !(has_majority(one, &ids(inside)) && has_majority(other, &ids(outside)))
    })
}

fn check_conf(conf: &ConfState) -> Result<(), TestCaseError> {
    for list in [
        &conf.voters,
        &conf.learners,
        &conf.voters_outgoing,
        &conf.learners_next,
    ] {
        prop_assert!(
            list.windows(2).all(|pair| pair[0] < pair[1]),
            "not sorted: {list:?}"
        );
    }
    prop_assert!(!conf.voters.is_empty());
    for learner in &conf.learners {
        prop_assert!(
            !conf.is_voter(*learner),
            "{learner} is both voter and learner"
        );
    }
    for next in &conf.learners_next {
        prop_assert!(conf.voters_outgoing.contains(next) && !conf.voters.contains(next));
    }
    Ok(())
}

#[test]
fn majority_is_half_plus_one() {
    let sizes: Vec<usize> = (1..=7).map(majority).collect();
    assert_eq!(sizes, [1, 2, 2, 3, 3, 4, 4]);
}

#[test]
fn empty_config_has_no_quorum() {
    let empty = JointConfig::new(&[][..], &[], majority);
    assert_eq!(empty.vote_result(|_| Some(true)), VoteResult::Lost);
    assert_eq!(empty.quorum_value(|_| 7), None);
    assert!(!empty.is_sole_voter(id(1)));
    let old = [id(1)];
    assert_eq!(
        JointConfig::new(&[][..], &old, majority).quorum_value(|_| 7),
        None
    );
}

#[test]
fn joint_config_reports_voters_of_both_halves() {
    let (new, old) = ([id(3), id(5)], [id(1), id(3)]);
    let joint = JointConfig::new(&new[..], &old, majority);
    assert_eq!(joint.voters(), [id(1), id(3), id(5)]);
    let inside: Vec<bool> = (1..=5).map(|n| joint.contains(id(n))).collect();
    assert_eq!(inside, [true, false, true, false, true]);
    let alone = [id(3)];
    assert!(JointConfig::new(&alone[..], &[], majority).is_sole_voter(id(3)));
    assert!(JointConfig::new(&alone[..], &alone, majority).is_sole_voter(id(3)));
    assert!(!JointConfig::new(&alone[..], &old, majority).is_sole_voter(id(3)));
    assert!(!JointConfig::new(&old[..], &alone, majority).is_sole_voter(id(3)));
    assert!(!JointConfig::new(&alone[..], &[], majority).is_sole_voter(id(1)));
}

// Configurations.

pub(crate) fn conf(voters: &[u64], outgoing: &[u64], learners: &[u64], next: &[u64]) -> ConfState {
    let ids = |list: &[u64]| list.iter().copied().map(NodeId).collect();
    ConfState {
        voters: ids(voters),
        voters_outgoing: ids(outgoing),
        learners: ids(learners),
        learners_next: ids(next),
        auto_leave: false,
    }
}

pub(crate) fn conf_change_with_steps(
    steps: &[ConfChangeStep],
    transition: Transition,
) -> ConfChange {
    ConfChange {
        transition,
        changes: steps.to_vec(),
        context: Bytes::new(),
    }
}

use ConfChangeStep::{AddLearner, AddVoter, Remove};

#[test]
fn simple_conf_changes_give_expected_state() {
    let start = conf(&[1, 2], &[], &[3], &[]);
    let after = |step| start.with_change(&ConfChange::single(step));
    assert_eq!(after(AddVoter(id(4))), Ok(conf(&[1, 2, 4], &[], &[3], &[])));
    assert_eq!(after(AddVoter(id(3))), Ok(conf(&[1, 2, 3], &[], &[], &[])));
    assert_eq!(after(AddVoter(id(2))), Ok(start.clone()));
    assert_eq!(
        after(AddLearner(id(4))),
        Ok(conf(&[1, 2], &[], &[3, 4], &[]))
    );
    assert_eq!(after(AddLearner(id(2))), Ok(conf(&[1], &[], &[2, 3], &[])));
    assert_eq!(after(AddLearner(id(3))), Ok(start.clone()));
    assert_eq!(after(Remove(id(2))), Ok(conf(&[1], &[], &[3], &[])));
    assert_eq!(after(Remove(id(3))), Ok(conf(&[1, 2], &[], &[], &[])));
    assert_eq!(after(Remove(id(9))), Ok(start.clone()));
    assert_eq!(after(AddVoter(id(0))), Err(ConfError::NoId));
    assert_eq!(
        start.with_change(&ConfChange::leave()),
        Err(ConfError::NotJoint)
    );
    let last = conf(&[1], &[], &[], &[]);
    let removed = last.with_change(&ConfChange::single(Remove(id(1))));
    assert_eq!(removed, Err(ConfError::NoVoters));
}

#[test]
fn joint_conf_changes_give_expected_state() {
    let start = conf(&[1, 2, 3], &[], &[4], &[]);
    let steps = [
        AddVoter(id(4)),
        AddLearner(id(1)),
        Remove(id(3)),
        AddVoter(id(5)),
    ];
    let middle = conf(&[2, 4, 5], &[1, 2, 3], &[], &[1]);
    let auto = ConfState {
        auto_leave: true,
        ..middle.clone()
    };
    let after = |transition| start.with_change(&conf_change_with_steps(&steps, transition));
    assert_eq!(after(Transition::JointExplicit), Ok(middle.clone()));
    assert_eq!(after(Transition::JointImplicit), Ok(auto.clone()));
    assert_eq!(after(Transition::Auto), Ok(auto.clone()));
    let left = conf(&[2, 4, 5], &[], &[1], &[]);
    assert_eq!(auto.with_change(&ConfChange::leave()), Ok(left));
    let another = ConfChange::single(AddVoter(id(6)));
    assert_eq!(middle.with_change(&another), Err(ConfError::StillJoint));
    let remove_all = conf_change_with_steps(
        &[Remove(id(1)), Remove(id(2)), Remove(id(3))],
        Transition::Auto,
    );
    assert_eq!(start.with_change(&remove_all), Err(ConfError::NoVoters));
    let none = conf(&[], &[], &[], &[]);
    let first = conf_change_with_steps(&[AddVoter(id(1))], Transition::JointExplicit);
    assert_eq!(none.with_change(&first), Err(ConfError::NoVoters));
}

#[test]
fn staged_learner_can_be_promoted_or_removed() {
    let start = conf(&[1, 2], &[], &[], &[]);
    let after = |steps: &[ConfChangeStep]| {
        start.with_change(&conf_change_with_steps(steps, Transition::JointExplicit))
    };
    let back = after(&[AddLearner(id(2)), AddVoter(id(2))]);
    assert_eq!(back, Ok(conf(&[1, 2], &[1, 2], &[], &[])));
    let gone = after(&[AddLearner(id(2)), Remove(id(2))]);
    assert_eq!(gone, Ok(conf(&[1], &[1, 2], &[], &[])));
}

#[test]
fn conf_state_reports_voters_and_members() {
    let joint = conf(&[2, 4], &[1, 2], &[5], &[1]);
    assert_eq!(joint.members(), [id(1), id(2), id(4), id(5)]);
    let voters: Vec<bool> = (1..=6).map(|n| joint.is_voter(id(n))).collect();
    assert_eq!(voters, [true, true, false, true, false, false]);
    let members: Vec<bool> = (1..=6).map(|n| joint.is_member(id(n))).collect();
    assert_eq!(members, [true, true, false, true, true, false]);
    let voters = ConfState::from_voters([id(3), id(1), id(3)]);
    assert_eq!(voters, conf(&[1, 3], &[], &[], &[]));
}

// Progress.

fn replicating_progress(matched: u64, next: u64) -> Progress {
    let mut progress = Progress::new(Index(matched + 1));
    progress.update_match_index(Index(matched), false);
    progress.become_replicate();
    for last in matched + 1..next {
        progress.record_sent(Index(last), 10, Index(0));
    }
    progress
}

#[test]
fn probe_pauses_after_one_message() {
    let mut progress = Progress::new(Index(5));
    assert!(progress.may_send_entries(1, 1));
    progress.record_sent(Index(6), 10, Index(3));
    assert!(!progress.may_send_entries(1, 1));
    assert_eq!(
        (progress.next_index, progress.sent_commit),
        (Index(5), Index(3))
    );
    assert!(progress.mark_active() && !progress.mark_active() && progress.recent_active);
    progress.handle_heartbeat_response(false);
    assert!(progress.may_send_entries(1, 1));
}

#[test]
fn rejected_probe_backs_off_to_hint_above_match_index() {
    let probe = |matched| {
        let mut progress = Progress::new(Index(10));
        progress.update_match_index(Index(matched), false);
        progress.record_sent(Index(9), 0, Index(9));
        progress
    };
    for (matched, hint, next) in [(0, 4, 5), (0, 9, 9), (6, 4, 7), (0, u64::MAX, 9)] {
        let mut progress = probe(matched);
        assert!(progress.handle_rejection(Index(9), Index(hint)));
        assert_eq!(progress.next_index, Index(next), "hint {hint}");
        assert_eq!(progress.sent_commit, Index(next - 1));
        assert!(progress.may_send_entries(1, 1));
    }
    let mut progress = probe(3);
    assert!(
        !progress.handle_rejection(Index(7), Index(1)),
        "a response to an older probe is stale"
    );
    assert!(
        !progress.handle_rejection(Index(3), Index(1)),
        "a rejection at the match index is stale"
    );
    assert_eq!(progress.next_index, Index(10));
}

#[test]
fn rejection_in_replicate_probes_after_match_index() {
    let mut progress = replicating_progress(3, 8);
    assert!(
        !progress.handle_rejection(Index(3), Index(0)),
        "a rejection at the match index is stale"
    );
    assert!(progress.handle_rejection(Index(7), Index(5)));
    assert_eq!(progress.next_index, Index(4));
    assert_eq!(progress.state, ProgressState::Probe { waiting: false });
}

#[test]
fn replicate_advances_next_index_and_frees_inflight() {
    let mut progress = replicating_progress(3, 6);
    assert_eq!(progress.next_index, Index(6));
    assert!(progress.may_send_entries(3, 100) && !progress.may_send_entries(2, 100));
    assert!(progress.may_send_entries(3, 21) && !progress.may_send_entries(3, 20));
    assert!(progress.update_match_index(Index(4), false));
    let ProgressState::Replicate(inflight) = &progress.state else {
        panic!("{progress:?}");
    };
    assert_eq!(
        (inflight.len(), inflight.bytes(), inflight.is_empty()),
        (1, 10, false)
    );
    // A message without entries does not count as in flight.
    progress.record_sent(Index(5), 0, Index(5));
    assert_eq!(
        (progress.next_index, progress.sent_commit),
        (Index(6), Index(5))
    );
    let ProgressState::Replicate(inflight) = &progress.state else {
        panic!("{progress:?}");
    };
    assert_eq!(inflight.len(), 1);
    assert!(progress.update_match_index(Index(5), false));
    assert_eq!(
        progress.state,
        ProgressState::Replicate(Inflight::default())
    );
}

#[test]
fn match_index_is_monotonic() {
    let mut progress = replicating_progress(3, 6);
    assert!(
        !progress.update_match_index(Index(3), false)
            && !progress.update_match_index(Index(2), false)
    );
    assert_eq!(progress.match_index, Index(3));
    assert!(
        !progress.update_match_index(Index(3), true) && progress.update_match_index(Index(2), true)
    );
    assert_eq!(
        (progress.match_index, progress.next_index),
        (Index(2), Index(6))
    );
    assert!(progress.update_match_index(Index(9), false));
    assert_eq!(progress.next_index, Index(10));
}

#[test]
fn pending_snapshot_pauses_replication() {
    let mut progress = replicating_progress(3, 6);
    progress.become_snapshot(Index(20));
    assert!(!progress.may_send_entries(100, 100));
    assert!(!progress.handle_rejection(Index(9), Index(1)));
    progress.handle_heartbeat_response(true);
    assert_eq!(progress.state, ProgressState::Snapshot { index: Index(20) });
    progress.become_probe();
    assert_eq!(progress.next_index, Index(21));
    progress.update_match_index(Index(30), false);
    progress.become_snapshot(Index(20));
    progress.become_probe();
    assert_eq!(progress.next_index, Index(31));
}
