//! Random and malformed messages must not make a node panic or violate its invariants.

use crate::cluster::*;
use crate::single_node::*;
use bytes::Bytes;
use proptest::prelude::*;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::*;
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::Duration;

fn arb_small_or_max() -> impl Strategy<Value = u64> {
    prop_oneof![8 => 0u64..8, 1 => Just(u64::MAX), 1 => Just(u64::MAX - 1)]
}

fn arb_payload() -> impl Strategy<Value = Payload> {
    let step = (0u8..3, 0u64..6).prop_map(|(kind, id)| match kind {
        0 => ConfChangeStep::AddVoter(NodeId(id)),
        1 => ConfChangeStep::AddLearner(NodeId(id)),
        _ => ConfChangeStep::Remove(NodeId(id)),
    });
    let change = prop::collection::vec(step, 0..3).prop_map(|changes| ConfChange {
        changes,
        ..ConfChange::default()
    });
    prop_oneof![
        Just(Payload::Noop),
        Just(Payload::Command(Bytes::from_static(b"evil"))),
        change.prop_map(|change| Payload::ConfChange(Box::new(change))),
    ]
}

/// Generates entries that are usually, but not always, contiguous.
fn arb_entries() -> impl Strategy<Value = Arc<[Entry]>> {
    let gaps = prop_oneof![9 => Just(1u64), 1 => 0u64..4];
    let list = prop::collection::vec((gaps, 0u64..2, arb_payload()), 0..4);
    (arb_small_or_max(), arb_small_or_max(), list).prop_map(|(index, term, list)| {
        let (mut index, mut term) = (Index(index), Term(term));
        let entry = |(gap, more, payload)| {
            index = Index(index.0.saturating_add(gap));
            term = Term(term.0.saturating_add(more));
            Entry {
                term,
                index,
                payload,
            }
        };
        list.into_iter().map(entry).collect()
    })
}

fn arb_read_round() -> impl Strategy<Value = ReadRound> {
    (0u64..4).prop_map(ReadRound)
}

fn arb_read_context() -> impl Strategy<Value = ReadContext> {
    (0u64..4, 0u64..3).prop_map(|(node, id)| ReadContext {
        node: NodeId(node),
        id,
    })
}

fn arb_vote_verdict() -> impl Strategy<Value = VoteVerdict> {
    let rejected = VoteVerdict::Refused(VoteRefusal::MayHavePromised);
    prop_oneof![Just(VoteVerdict::Granted), Just(rejected)]
}

fn arb_message() -> impl Strategy<Value = Message> {
    let logs = prop_oneof![
        4 => (arb_small_or_max(), arb_small_or_max(), arb_entries(), arb_small_or_max()).prop_map(|(index, term, entries, commit)| {
            // Usually make `prev_index` fit the entries, so that the request is not discarded as malformed.
            let first = entries.first().map_or(index, |e| e.index.0.wrapping_sub(1));
            Message::AppendRequest {
                prev_index: Index(if index == 7 { index } else { first }),
                prev_term: Term(term),
                entries,
                commit: Index(commit),
            }
        }),
        2 => arb_small_or_max().prop_map(|index| Message::AppendAccepted { match_index: Index(index) }),
        2 => (arb_small_or_max(), arb_small_or_max(), arb_small_or_max()).prop_map(|(prev, index, term)| Message::AppendRejected {
            prev_index: Index(prev),
            hint_index: Index(index),
            hint_term: Term(term),
        }),
        1 => (arb_small_or_max(), arb_small_or_max()).prop_map(|(index, term)| Message::SnapshotRequest {
            snapshot: Arc::new(Snapshot {
                index: Index(index),
                term: Term(term),
                conf: ConfState::from_voters([NodeId(1), NodeId(2)]),
                data: Bytes::new().into(),
            }),
        }),
        1 => arb_entries().prop_map(|entries| Message::Propose { entries }),
    ];
    let votes = prop_oneof![
        (arb_small_or_max(), arb_small_or_max(), any::<bool>()).prop_map(
            |(index, term, transfer)| {
                Message::VoteRequest {
                    last_index: Index(index),
                    last_term: Term(term),
                    transfer,
                }
            }
        ),
        (arb_small_or_max(), arb_small_or_max())
            .prop_map(|(index, term)| pre_vote_request(index, term)),
        arb_vote_verdict().prop_map(|verdict| Message::VoteResponse { verdict }),
        arb_vote_verdict().prop_map(|verdict| Message::PreVoteResponse { verdict }),
        Just(Message::TimeoutNow),
        (arb_small_or_max(), arb_small_or_max()).prop_map(|(index, term)| Message::Committed {
            index: Index(index),
            term: Term(term),
        }),
        (0u64..6).prop_map(|target| Message::TransferLeader {
            target: NodeId(target)
        }),
    ];
    let reads = prop_oneof![
        (
            arb_small_or_max(),
            prop::option::of(arb_read_round()),
            arb_small_or_max()
        )
            .prop_map(|(commit, round, sent_at)| {
                let commit = Index(commit);
                Message::Heartbeat {
                    commit,
                    round,
                    sent_at,
                }
            }),
        (prop::option::of(arb_read_round()), arb_small_or_max())
            .prop_map(|(round, sent_at)| Message::HeartbeatResponse { round, sent_at }),
        arb_read_context().prop_map(|read| Message::ReadIndexRequest { read }),
        (arb_read_context(), arb_small_or_max()).prop_map(|(read, index)| {
            let index = Index(index);
            Message::ReadIndexResponse { read, index }
        }),
    ];
    prop_oneof![3 => logs, 2 => votes, 1 => reads]
}

#[derive(Clone, Debug)]
enum Input {
    Receive(Envelope),
    Tick(u64),
    Campaign,
    AddVoter(u64),
    Compact(u64),
    ReportSendStatus(u64, bool),
    Read(u64),
}

fn arb_input() -> impl Strategy<Value = Input> {
    let receive = (
        0u64..5,
        prop::option::weighted(0.9, arb_small_or_max()),
        arb_message(),
    )
        .prop_map(|(from, term, message)| {
            Input::Receive(Envelope {
                from: NodeId(from),
                to: NodeId(1),
                term: term.map(Term),
                message,
            })
        });
    prop_oneof![
        12 => receive,
        2 => prop_oneof![0u64..30, Just(u64::MAX)].prop_map(Input::Tick),
        1 => Just(Input::Campaign),
        1 => (0u64..6).prop_map(Input::AddVoter),
        1 => arb_small_or_max().prop_map(Input::Compact),
        1 => (0u64..5, any::<bool>()).prop_map(|(id, ok)| Input::ReportSendStatus(id, ok)),
        1 => (0u64..5).prop_map(Input::Read),
    ]
}

fn apply_input(solo: &mut TestNode, input: Input) {
    match input {
        Input::Receive(envelope) => solo.node.step(envelope),
        Input::Tick(ticks) => solo.node.tick(ticks),
        Input::Campaign => solo.node.campaign(),
        Input::AddVoter(number) => {
            let change = ConfChange::single(ConfChangeStep::AddVoter(id(number)));
            let _ = solo.node.propose_conf_change(change);
        }
        Input::Compact(index) => {
            let _ = solo.node.compact(Index(index), SnapshotData::default());
        }
        Input::ReportSendStatus(number, ok) => {
            solo.node.report_snapshot(id(number), ok);
            solo.node.report_unreachable(id(number));
        }
        Input::Read(number) => {
            let _ = solo.node.read_index(number);
        }
    }
}

/// Feeds the inputs to a node and checks after each one that term and commit index never decrease, committed entries
/// never change, and the disk holds a valid state. If `strict` is false (a rule is disabled), only checks for panics.
fn run_and_check_invariants(inputs: Vec<Input>, options: Options, strict: bool) {
    let mut solo = test_node_with_options(&[1, 1], options);
    for input in inputs {
        let before = solo.node.clone();
        apply_input(&mut solo, input);
        solo.flush();
        let node = &solo.node;
        if strict {
            assert!(node.term() >= before.term());
            assert!(node.commit_index() >= before.commit_index());
            for index in node.first_index().0..=before.commit_index().0 {
                let (now, then) = (node.entry(Index(index)), before.entry(Index(index)));
                assert!(then.is_none() || now == then, "entry {index} was replaced");
            }
            if node.term() == before.term() && before.vote().is_some() {
                assert_eq!(node.vote(), before.vote());
            }
        }
        let rng = rand_pcg::Pcg32::new(1, 1);
        let again = Node::new(id(1), node.options().clone(), solo.disk.clone(), rng);
        assert!(again.is_ok() || !strict, "{again:?}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(150))]

    #[test]
    fn random_inputs_keep_invariants(inputs in prop::collection::vec(arb_input(), 1..40)) {
        run_and_check_invariants(inputs.clone(), paper_options(), true);
        run_and_check_invariants(inputs.clone(), test_options(), true);
        let read_mode = ReadMode::LeaseBased;
        run_and_check_invariants(inputs, Options { read_mode, ..test_options() }, true);
    }

    #[test]
    fn random_inputs_do_not_panic_with_rule_disabled(
        inputs in prop::collection::vec(arb_input(), 1..40), position in 0..Rule::ALL.len(),
    ) {
        let rules = Rules::all().without(Rule::ALL[position]);
        run_and_check_invariants(inputs, Options { rules, ..paper_options() }, false);
    }
}

fn has_invalid_message_event(solo: &TestNode, from: u64, reason: InvalidMessage) -> bool {
    let from = id(from);
    solo.events.contains(&Event::Nonsense { from, reason })
}

#[test]
fn wrongly_addressed_messages_are_ignored() {
    let mut solo = test_node(&[]);
    solo.node.step(Envelope {
        from: id(2),
        to: id(3),
        term: Some(Term(5)),
        message: heartbeat(0),
    });
    solo.step(1, Some(5), heartbeat(0));
    solo.step(0, Some(5), heartbeat(0));
    assert!(solo.flush().is_empty());
    assert_eq!(solo.node.term(), Term(0));
    for from in 0..3 {
        assert!(
            has_invalid_message_event(&solo, from, InvalidMessage::WrongAddress),
            "from {from}"
        );
    }
}

#[test]
fn heartbeat_without_term_is_ignored() {
    let mut solo = test_node(&[]);
    solo.step(2, None, heartbeat(0));
    assert!(solo.flush().is_empty());
    assert!(has_invalid_message_event(&solo, 2, InvalidMessage::NoTerm));
}

#[test]
fn second_leader_in_same_term_is_ignored() {
    let mut solo = test_node(&[]);
    solo.win_election();
    assert!(
        solo.step_and_flush(2, 1, append_request((0, 0), &[1, 1], 2))
            .is_empty()
    );
    assert_eq!(
        (solo.node.role(), solo.node.last_index()),
        (Role::Leader, Index(1))
    );
    assert!(has_invalid_message_event(
        &solo,
        2,
        InvalidMessage::SecondLeader
    ));
}

#[test]
fn malformed_entries_are_ignored() {
    let with = |change: fn(&mut Vec<Entry>)| {
        let mut list = entries(2, &[1, 2]);
        change(&mut list);
        Message::AppendRequest {
            prev_index: Index(1),
            prev_term: Term(1),
            entries: list.into(),
            commit: Index(0),
        }
    };
    let gap = with(|list| list[1].index = Index(4));
    let early = with(|list| list[0].index = Index(1));
    let falling = with(|list| list[1].term = Term(0));
    let future = with(|list| list[1].term = Term(3));
    for message in [gap, early, falling, future] {
        let mut solo = test_node(&[1]);
        assert!(solo.step_and_flush(2, 2, message).is_empty());
        assert_eq!(solo.log_terms(), [1]);
        assert!(has_invalid_message_event(
            &solo,
            2,
            InvalidMessage::Malformed
        ));
    }
    let mut solo = test_node(&[1]);
    assert_eq!(solo.step_and_flush(2, 2, with(|_| ())).len(), 1);
}

fn snapshot_request(index: u64, term: u64) -> Message {
    Message::SnapshotRequest {
        snapshot: Arc::new(Snapshot {
            index: Index(index),
            term: Term(term),
            conf: ConfState::from_voters([id(1)]),
            data: Bytes::new().into(),
        }),
    }
}

#[test]
fn snapshot_with_future_term_is_ignored() {
    let mut solo = test_node(&[1]);
    assert!(solo.step_and_flush(2, 2, snapshot_request(9, 3)).is_empty());
    assert!(has_invalid_message_event(
        &solo,
        2,
        InvalidMessage::Malformed
    ));
}

#[test]
fn snapshot_with_huge_index_is_ignored() {
    for (index, accepted) in [
        (u64::MAX / 2, true),
        (u64::MAX / 2 + 1, false),
        (u64::MAX, false),
    ] {
        let mut solo = test_node(&[]);
        solo.step_and_flush(2, 1, snapshot_request(index, 1));
        assert_eq!(
            has_invalid_message_event(&solo, 2, InvalidMessage::Malformed),
            !accepted,
            "{index}"
        );
        assert_eq!(solo.node.last_index() == Index(index), accepted, "{index}");
    }
}

#[test]
fn snapshot_at_index_zero_with_nonzero_term_is_ignored() {
    // Only two kinds of node accept a snapshot at index 0: a new member, and one with `SnapshotOnlyNewer` disabled.
    let blank = || start_node(disk_with_log(&[], ConfState::default()), paper_options());
    let rules = Rules::all().without(Rule::SnapshotOnlyNewer);
    let without_rule = || {
        test_node_with_options(
            &[],
            Options {
                rules,
                ..paper_options()
            },
        )
    };
    for (term, accepted) in [(0, true), (1, false)] {
        for mut solo in [blank(), without_rule()] {
            solo.step_and_flush(2, 1, snapshot_request(0, term));
            assert_eq!(solo.node.term_at(Index(0)), Some(Term(0)));
            assert_eq!(
                has_invalid_message_event(&solo, 2, InvalidMessage::Malformed),
                !accepted,
                "{term}"
            );
            assert_eq!(solo.node.conf().voters == [id(1)], accepted, "{term}");
        }
    }
}

#[test]
fn conflict_search_terminates_at_index_zero() {
    let (done, receiver) = mpsc::channel();
    // In a thread, so that an endless search fails the test instead of hanging it.
    thread::spawn(move || {
        let mut disk = disk_with_log(&[2], ConfState::from_voters((1..=3).map(NodeId)));
        // Even index 0 has a higher term than the one searched for.
        disk.prev_term = Term(2);
        let mut solo = start_node(disk, paper_options());
        solo.step_and_flush(2, 2, append_rejected(1, (1, 1)));
        done.send(solo.step_and_flush(2, 2, append_request((1, 1), &[], 0)))
    });
    let sent = receiver.recv_timeout(Duration::from_secs(10));
    assert_eq!(
        only_message(&sent.expect("a response")),
        append_rejected(1, (0, 0))
    );
}

#[test]
fn committed_entries_are_not_replaced() {
    let mut solo = test_node(&[1, 1, 1]);
    solo.step_and_flush(2, 1, append_request((3, 1), &[], 2));
    assert!(
        solo.step_and_flush(2, 2, append_request((2, 1), &[2], 0))
            .len()
            == 1
    );
    assert_eq!(solo.log_terms(), [1, 1, 2]);
    solo.step_and_flush(2, 2, append_request((3, 2), &[], 3));
    // The entries up to index 3 are committed, so the follower ignores a later leader's replacements.
    let sent = solo.step_and_flush(3, 3, append_request((1, 1), &[3, 3, 3], 4));
    assert_eq!(only_message(&sent), append_accepted(3));
    assert_eq!(solo.log_terms(), [1, 1, 2]);
}

#[test]
fn votes_from_non_voters_are_not_counted() {
    let mut solo = test_node(&[]);
    solo.node.campaign();
    solo.flush();
    let counted = |solo: &TestNode, from: u64| {
        let is_from_voter = |event: &&Event| matches!(event, Event::VoteCounted { voter, .. } if *voter == id(from));
        solo.events.iter().filter(is_from_voter).count()
    };
    for _ in 0..2 {
        solo.step_and_flush(9, 1, vote_granted());
    }
    assert_eq!(counted(&solo, 9), 0, "a non-member's vote is not counted");
    assert_eq!(counted(&solo, 1), 1, "the node's own vote is counted once");
}

#[test]
fn ack_beyond_last_index_is_ignored() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(2));
    assert_eq!(
        solo.node.progress(id(2)).expect("a member").match_index,
        Index(0)
    );
    assert!(has_invalid_message_event(
        &solo,
        2,
        InvalidMessage::BeyondLog
    ));
}

#[test]
fn responses_from_non_members_are_ignored() {
    let mut solo = test_node(&[]);
    solo.win_election();
    assert!(solo.step_and_flush(9, 1, append_accepted(1)).is_empty());
    assert!(
        solo.step_and_flush(9, 1, append_rejected(0, (0, 0)))
            .is_empty()
    );
    assert!(solo.node.progress(id(9)).is_none());
    assert_eq!(solo.node.commit_index(), Index(0));
}

#[test]
fn campaign_is_rejected_at_max_term() {
    let mut solo = test_node(&[]);
    solo.step_and_flush(2, u64::MAX, heartbeat(0));
    solo.node.campaign();
    solo.flush();
    assert_eq!(solo.node.role(), Role::Follower);
    let reason = CampaignRefusal::TermsExhausted;
    assert!(solo.events.contains(&Event::CampaignRefused { reason }));
}

/// Returns the leader's replication state for member 2.
fn follower_progress_state(solo: &TestNode) -> &ProgressState {
    &solo.node.progress(id(2)).expect("a member").state
}

#[test]
fn stale_ack_does_not_end_probing() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.propose("x");
    solo.propose("y");
    solo.step_and_flush(2, 1, append_accepted(2));
    assert!(matches!(
        follower_progress_state(&solo),
        ProgressState::Replicate(_)
    ));
    solo.node.report_unreachable(id(2));
    solo.flush();
    // A delayed acknowledgement of an older request must not end probing.
    solo.step_and_flush(2, 1, append_accepted(1));
    assert!(matches!(
        follower_progress_state(&solo),
        ProgressState::Probe { .. }
    ));
    solo.step_and_flush(2, 1, append_accepted(2));
    assert!(matches!(
        follower_progress_state(&solo),
        ProgressState::Replicate(_)
    ));
}

#[test]
fn stale_ack_does_not_end_snapshot_state() {
    let options = Options {
        compaction_tail: 0,
        ..paper_options()
    };
    let mut solo = test_node_with_options(&[], options);
    solo.win_election();
    for _ in 0..4 {
        solo.propose("x");
    }
    solo.step_and_flush(3, 1, append_accepted(5));
    solo.node
        .compact(Index(4), SnapshotData::default())
        .expect("applied");
    solo.flush();
    let response = Message::HeartbeatResponse {
        round: None,
        sent_at: 0,
    };
    solo.step_and_flush(2, 1, response);
    assert!(
        matches!(
            follower_progress_state(&solo),
            ProgressState::Snapshot { .. }
        ),
        "{:?}",
        follower_progress_state(&solo)
    );
    assert_eq!(
        solo.step_and_flush(2, 1, append_accepted(1)),
        [],
        "the snapshot is not resent"
    );
    assert!(matches!(
        follower_progress_state(&solo),
        ProgressState::Snapshot { .. }
    ));
    // A follower that has these entries no longer needs the snapshot.
    solo.step_and_flush(2, 1, append_accepted(4));
    assert!(matches!(
        follower_progress_state(&solo),
        ProgressState::Replicate(_)
    ));
}
