//! Tests of rule checks, option validation, loading persistent state, and basic types.

use crate::arithmetic::{conf, conf_change_with_steps};
use crate::cluster::id;
use crate::single_node::{disk_with_log, test_node};
use bytes::Bytes;
use quorum_raft::quorum::VoteResult;
use quorum_raft::rules::{LogPosition, Rule, Rules};
use quorum_raft::*;

// Rules as functions.

#[test]
fn vote_rules_check_log_prior_vote_and_term() {
    let rules = Rules::all();
    let at = |index, term| LogPosition {
        term: Term(term),
        index: Index(index),
    };
    assert!(rules.is_up_to_date(at(2, 2), at(2, 2)) && rules.is_up_to_date(at(1, 3), at(9, 2)));
    assert!(!rules.is_up_to_date(at(9, 1), at(1, 2)) && !rules.is_up_to_date(at(1, 2), at(2, 2)));
    let (one, other) = (Some(id(1)), Some(id(2)));
    assert!(rules.may_vote_for(id(1), None, None) && rules.may_vote_for(id(1), one, other));
    assert!(!rules.may_vote_for(id(1), other, None) && !rules.may_vote_for(id(1), None, other));
    assert!(rules.may_count_vote(Term(2), Term(2)) && !rules.may_count_vote(Term(1), Term(2)));
}

#[test]
fn leader_lease_and_restart_wait_last_one_election_timeout() {
    let options = Options::default();
    let rules = options.rules;
    let in_lease =
        |elapsed, transfer| rules.is_in_leader_lease(&options, Some(id(2)), elapsed, transfer);
    assert!(in_lease(999, false) && !in_lease(1000, false) && !in_lease(5, true));
    assert!(!rules.is_in_leader_lease(&options, None, 5, false));
    let no_check_quorum = Options {
        check_quorum: false,
        ..Options::default()
    };
    assert!(!rules.is_in_leader_lease(&no_check_quorum, Some(id(2)), 5, false));
    let leased = Options {
        read_mode: ReadMode::LeaseBased,
        ..Options::default()
    };
    assert!(rules.must_wait_after_restart(&leased, true, 999));
    assert!(!rules.must_wait_after_restart(&leased, true, 1000));
    assert!(!rules.must_wait_after_restart(&leased, false, 5));
    assert!(!rules.must_wait_after_restart(&options, true, 5));
}

#[test]
fn lease_ends_on_expiry_or_transfer() {
    let options = Options::default();
    let holds = |at, now, transferred| options.rules.lease_holds(&options, at, now, transferred);
    assert!(holds(Some(100), 999, false) && !holds(Some(100), 1000, false));
    assert!(!holds(None, 0, false) && !holds(Some(100), 101, true));
}

#[test]
fn disabled_quorum_rules_change_joint_config() {
    let joint = conf(&[1, 2, 3], &[4, 5], &[6], &[]);
    let voters = |rules: Rules| rules.voters_for_quorum(&joint).voters().len();
    assert_eq!(voters(Rules::all()), 5);
    assert_eq!(voters(Rules::all().without(Rule::JointMajorities)), 3);
    assert_eq!(voters(Rules::all().without(Rule::LearnersDoNotCount)), 6);
    let half = Rules::all().without(Rule::MajorityQuorum);
    let four = conf(&[1, 2, 3, 4], &[], &[], &[]);
    let two = |id: NodeId| (id.0 <= 2).then_some(true);
    assert_eq!(
        half.voters_for_quorum(&four).vote_result(two),
        VoteResult::Won
    );
    let first = |id: NodeId| (id.0 == 1).then_some(true);
    let result = half.voters_for_quorum(&four).vote_result(first);
    assert_eq!(result, VoteResult::Pending, "half of four is two");
    let one = conf(&[1], &[], &[], &[]);
    assert_eq!(
        half.voters_for_quorum(&one).vote_result(|_| None),
        VoteResult::Pending
    );
}

#[test]
fn disabling_rule_is_idempotent() {
    let off = Rules::all().without(Rule::PreVote);
    assert_eq!(off.without(Rule::PreVote), off);
}

// Options.

#[test]
fn invalid_options_are_rejected_with_reason() {
    let validation_error = |change: fn(&mut Options)| {
        let mut options = Options::default();
        change(&mut options);
        options.validate().expect_err("invalid").to_string()
    };
    assert_eq!(Options::default().validate(), Ok(()));
    let message = validation_error(|o| o.heartbeat_interval = o.election_timeout);
    assert!(
        message.contains("must be shorter than the election timeout"),
        "{message}"
    );
    assert!(validation_error(|o| o.heartbeat_interval = 0).contains("at least 1 ms"));
    assert!(
        validation_error(|o| o.election_timeout_max = o.election_timeout).contains("ms, is empty")
    );
    assert!(validation_error(|o| o.max_inflight_messages = 0).contains("in-flight messages"));
    let leased = |o: &mut Options| o.read_mode = ReadMode::LeaseBased;
    let mut options = Options::default();
    leased(&mut options);
    assert_eq!(options.validate(), Ok(()));
    options.clock_drift_permille = 1000;
    assert_eq!(
        options.validate(),
        Err(OptionsError::DriftTooLarge { drift: 1000 })
    );
    options.clock_drift_permille = 999;
    options.check_quorum = false;
    assert_eq!(
        options.validate(),
        Err(OptionsError::LeaseWithoutCheckQuorum)
    );
    options.read_mode = ReadMode::Safe;
    options.clock_drift_permille = 5000;
    assert_eq!(options.validate(), Ok(()), "drift only matters for leases");
}

#[test]
fn node_rejects_zero_id_and_invalid_persistent_state() {
    let rng = || rand_pcg::Pcg32::new(1, 1);
    let good = || disk_with_log(&[1, 2, 2], ConfState::from_voters([id(1)]));
    let start =
        |disk: PersistentState| Node::new(id(1), Options::default(), disk, rng()).map(|_| ());
    assert_eq!(start(good()), Ok(()));
    let zero_id = Node::new(id(0), Options::default(), good(), rng()).map(|_| ());
    assert_eq!(zero_id, Err(OptionsError::NoId));
    let broken = |change: fn(&mut PersistentState)| {
        let mut disk = good();
        change(&mut disk);
        matches!(start(disk), Err(OptionsError::Stored(_)))
    };
    let edited = |change: fn(&mut Vec<Entry>)| {
        let mut disk = good();
        let mut entries: Vec<Entry> = disk.entries.iter().cloned().collect();
        change(&mut entries);
        disk.entries = entries.into_iter().collect();
        matches!(start(disk), Err(OptionsError::Stored(_)))
    };
    assert!(edited(|entries| entries[1].index = Index(3)));
    assert!(edited(|entries| entries[0].index = Index(0)));
    assert!(edited(|entries| entries[2].term = Term(1)));
    assert!(edited(|entries| drop(entries.remove(0))));
    assert!(broken(|d| d.prev_term = Term(2)));
    assert!(broken(|d| d.hard_state.term = Term(1)));
    let with_snapshot = |index, term| {
        let mut disk = good();
        let mut snapshot = (*disk.snapshot).clone();
        (snapshot.index, snapshot.term) = (Index(index), Term(term));
        disk.snapshot = std::sync::Arc::new(snapshot);
        disk
    };
    assert_eq!(start(with_snapshot(3, 2)), Ok(()));
    assert!(
        start(with_snapshot(4, 2)).is_err(),
        "the log ends before the snapshot"
    );
    let mut empty = with_snapshot(4, 3);
    empty.entries = Default::default();
    assert!(
        start(empty.clone()).is_err(),
        "the snapshot is ahead of the term"
    );
    empty.hard_state.term = Term(3);
    assert_eq!(start(empty), Ok(()));
}

#[test]
fn node_restores_commit_and_applied_within_log_bounds() {
    let rng = || rand_pcg::Pcg32::new(1, 1);
    let mut stored = disk_with_log(&[1, 2, 2], ConfState::from_voters([id(1)]));
    let start = |disk: &PersistentState| {
        Node::new(id(1), Options::default(), disk.clone(), rng()).expect("valid")
    };
    stored.hard_state.commit = Index(2);
    stored.applied = Index(1);
    let node = start(&stored);
    assert_eq!(
        (node.commit_index(), node.applied_index()),
        (Index(2), Index(1))
    );
    assert_eq!(node.persisted_index(), Index(3));
    // The applied index is ahead of the persisted commit index, and applied entries must be committed.
    stored.applied = Index(3);
    assert_eq!(start(&stored).commit_index(), Index(3));
    // The disk lost the end of the log.
    stored.hard_state.commit = Index(9);
    stored.applied = Index(8);
    let node = start(&stored);
    assert_eq!(
        (node.commit_index(), node.applied_index()),
        (Index(3), Index(3))
    );
}

#[test]
fn persistent_state_finds_and_shares_entries() {
    let full = disk_with_log(&[1, 2, 2], ConfState::from_voters([id(1)]));
    for index in 0..5 {
        let found = full.entry(Index(index)).map(|entry| entry.index);
        let is_present = (1..=3).contains(&index);
        assert_eq!(found, is_present.then_some(Index(index)));
    }
    // A disk whose log begins later.
    let mut rest = full.clone();
    rest.entries.trim_front(1);
    rest.prev_term = Term(1);
    assert_eq!(rest.entry(Index(1)), None);
    assert_eq!(rest.entry(Index(2)), full.entry(Index(2)));
    let before = rest.clone();
    rest.share_log(&full);
    assert_eq!(rest, before);
}

// Basic types and accessors.

#[test]
fn index_and_term_saturate_and_display_as_numbers() {
    assert_eq!((Index(3).next(), Index(3).prev()), (Index(4), Index(2)));
    assert_eq!(
        (Index(0).prev(), Index(u64::MAX).next()),
        (Index(0), Index(u64::MAX))
    );
    assert_eq!(
        (Term(3).next(), Term(u64::MAX).next()),
        (Term(4), Term(u64::MAX))
    );
    let text = format!("{} {} {}", NodeId(1), Term(2), Index(3));
    assert_eq!(text, "1 2 3");
}

#[test]
fn payload_byte_len_depends_on_kind() {
    assert_eq!(Payload::Noop.byte_len(), 0);
    assert_eq!(Payload::Command(Bytes::from_static(b"four")).byte_len(), 4);
    let change = ConfChange {
        context: Bytes::from_static(b"why"),
        ..conf_change_with_steps(
            &[
                ConfChangeStep::AddVoter(id(1)),
                ConfChangeStep::Remove(id(2)),
            ],
            Transition::Auto,
        )
    };
    assert_eq!(Payload::ConfChange(Box::new(change)).byte_len(), 21);
}

#[test]
fn node_returns_entries_by_index_and_range() {
    let solo = test_node(&[1, 1, 2, 2]);
    let node = &solo.node;
    let indexes = |range: Vec<&Entry>| range.into_iter().map(|e| e.index.0).collect::<Vec<u64>>();
    assert_eq!(indexes(node.entries(..).collect()), [1, 2, 3, 4]);
    assert_eq!(indexes(node.entries(Index(2)..Index(4)).collect()), [2, 3]);
    assert_eq!(
        indexes(node.entries(Index(2)..=Index(4)).collect()),
        [2, 3, 4]
    );
    let behind = (
        std::ops::Bound::Excluded(Index(2)),
        std::ops::Bound::Unbounded,
    );
    assert_eq!(indexes(node.entries(behind).collect()), [3, 4]);
    assert_eq!(
        indexes(node.entries(Index(0)..Index(99)).collect()),
        [1, 2, 3, 4]
    );
    assert_eq!(node.entry(Index(0)), None);
    assert_eq!(node.entry(Index(5)), None);
    assert_eq!(node.entry(Index(4)).map(|entry| entry.term), Some(Term(2)));
    assert_eq!(node.term_at(Index(0)), Some(Term(0)));
    assert_eq!(node.hard_state().term, Term(2));
    assert_eq!(node.id(), id(1));
}

#[test]
fn cloned_node_is_unaffected_by_later_proposals() {
    let mut solo = test_node(&[]);
    solo.win_election();
    let checkpoint = solo.node.clone();
    solo.propose("x");
    assert_eq!(checkpoint.last_index(), Index(1));
    assert_eq!(solo.node.last_index(), Index(2));
}
