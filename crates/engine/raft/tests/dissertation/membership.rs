//! Leadership transfer, membership changes, log compaction.

use super::*;
use quorum_raft::rules::{Rule, Rules};

// §3.10 Leadership transfer.

#[test]
fn section_3_10_leader_drops_proposals_during_transfer() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.node.transfer_leader(id(2));
    assert_eq!(solo.node.transfer_target(), Some(id(2)));
    let reason = DropReason::Transferring;
    let result = solo.node.propose(Bytes::from_static(b"x"));
    assert_eq!(result, Err(reason));
    // Forwarded proposals are dropped too, with or without a term.
    for term in [None, Some(1)] {
        let entries = entries(2, &[1]).into();
        solo.step(3, term, Message::Propose { entries });
    }
    solo.flush();
    let dropped = |event: &&Event| **event == Event::Dropped { reason };
    assert_eq!(solo.events.iter().filter(dropped).count(), 2);
    assert_eq!(solo.node.last_index(), Index(1));
}

#[test]
fn section_3_10_target_gets_timeout_now_once_caught_up() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.node.transfer_leader(id(2));
    assert!(!messages_to(&solo.flush(), 2).contains(&Message::TimeoutNow));
    // Progress of another member does not trigger the transfer.
    assert!(
        !messages_to(&solo.step_and_flush(3, 1, append_accepted(1)), 2)
            .contains(&Message::TimeoutNow)
    );
    assert!(
        messages_to(&solo.step_and_flush(2, 1, append_accepted(1)), 2)
            .contains(&Message::TimeoutNow)
    );
}

#[test]
fn section_3_10_caught_up_target_gets_timeout_now_immediately() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    solo.node.transfer_leader(id(2));
    assert_eq!(messages_to(&solo.flush(), 2), [Message::TimeoutNow]);
}

#[test]
fn section_3_10_target_campaigns_without_pre_vote() {
    let mut solo = test_node_with_options(&[], etcd_options());
    solo.step_and_flush(2, 1, heartbeat(0));
    let sent = solo.step_and_flush(2, 1, Message::TimeoutNow);
    assert_eq!(solo.node.role(), Role::Candidate);
    for envelope in sent {
        assert!(matches!(
            envelope.message,
            Message::VoteRequest { transfer: true, .. }
        ));
    }
}

#[test]
fn section_3_10_timeout_now_from_non_leader_is_ignored() {
    let mut solo = test_node(&[]);
    solo.step_and_flush(2, 1, heartbeat(0));
    solo.step_and_flush(3, 1, Message::TimeoutNow);
    assert_eq!(solo.node.role(), Role::Follower);
    let (from, reason) = (id(3), InvalidMessage::SecondLeader);
    assert!(solo.events.contains(&Event::Nonsense { from, reason }));
}

#[test]
fn section_3_10_learner_ignores_timeout_now() {
    let conf = ConfState {
        learners: vec![id(1)],
        ..ConfState::from_voters([id(2), id(3)])
    };
    let mut solo = start_node(disk_with_log(&[], conf), paper_options());
    solo.step_and_flush(2, 1, Message::TimeoutNow);
    assert_eq!(solo.node.role(), Role::Follower);
}

#[test]
fn section_3_10_transfer_aborts_after_election_timeout() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.tick(7);
    solo.node.transfer_leader(id(2));
    solo.flush();
    assert_eq!(solo.node.ticks_until_timer(), Some(1));
    solo.tick(9);
    assert_eq!(solo.node.transfer_target(), Some(id(2)));
    solo.tick(1);
    assert_eq!(solo.node.transfer_target(), None);
    assert!(solo.node.propose(Bytes::from_static(b"x")).is_ok());
}

#[test]
fn section_3_10_repeated_transfer_keeps_deadline() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.node.transfer_leader(id(2));
    solo.tick(5);
    solo.node.transfer_leader(id(2));
    solo.tick(5);
    assert_eq!(solo.node.transfer_target(), None);
}

// §4.1 and §4.2 Membership.

#[test]
fn section_4_1_one_voter_is_added_without_joint_config() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let change = single_change(ConfChangeStep::AddVoter(id(4)));
    solo.node.propose_conf_change(change).expect("allowed");
    solo.flush();
    assert_eq!(solo.node.conf().voters.len(), 3);
    solo.step_and_flush(2, 1, append_accepted(2));
    assert_eq!(solo.node.conf(), &conf_with_voters(4));
}

#[test]
fn section_4_1_follower_switches_conf_on_apply_unless_rule_off() {
    for rules in [Rules::all(), Rules::all().without(Rule::ConfAtApply)] {
        let mut solo = test_node_with_options(
            &[1],
            Options {
                rules,
                ..paper_options()
            },
        );
        let mut entries = entries(2, &[1]);
        entries[0].payload = add_learner_payload();
        let change = Message::AppendRequest {
            prev_index: Index(1),
            prev_term: Term(1),
            entries: entries.into(),
            commit: Index(0),
        };
        solo.step_and_flush(2, 1, change);
        assert_eq!(solo.node.conf().learners.is_empty(), rules.all_on());
        solo.step_and_flush(2, 1, append_request((2, 1), &[], 2));
        assert_eq!(solo.node.conf().learners, [id(4)]);
    }
}

#[test]
fn section_4_1_smaller_majority_commits_pending_entries() {
    let mut solo = start_node(disk_with_log(&[], conf_with_voters(4)), paper_options());
    solo.node.campaign();
    solo.flush();
    solo.step_and_flush(2, 1, vote_granted());
    solo.step_and_flush(3, 1, vote_granted());
    solo.step_and_flush(2, 1, append_accepted(1));
    solo.step_and_flush(3, 1, append_accepted(1));
    let change = single_change(ConfChangeStep::Remove(id(4)));
    solo.node.propose_conf_change(change).expect("allowed");
    solo.propose("x");
    solo.step_and_flush(2, 1, append_accepted(3));
    assert_eq!(solo.node.commit_index(), Index(1));
    // Three of four members commit the change. After that, two of three suffice for the next entry.
    solo.step_and_flush(3, 1, append_accepted(2));
    assert_eq!(solo.node.commit_index(), Index(3));
}

#[test]
fn section_4_1_next_change_waits_for_previous_apply() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let change = || single_change(ConfChangeStep::AddLearner(id(4)));
    solo.node.propose_conf_change(change()).expect("allowed");
    let index = Index(2);
    let result = solo.node.propose_conf_change(change());
    assert_eq!(result, Err(ConfChangeRefusal::Pending { index }));
    solo.flush();
    solo.step_and_flush(2, 1, append_accepted(2));
    assert_eq!(solo.node.propose_conf_change(change()), Ok(()));
}

#[test]
fn section_4_1_new_leader_rejects_change_until_first_commit() {
    let mut solo = test_node(&[1, 1]);
    solo.win_election();
    solo.step_and_flush(2, 2, append_rejected(2, (2, 1)));
    let change = single_change(ConfChangeStep::AddLearner(id(4)));
    let result = solo.node.propose_conf_change(change.clone());
    assert_eq!(result, Err(ConfChangeRefusal::NothingCommittedYet));
    solo.step_and_flush(2, 2, append_accepted(3));
    assert_eq!(solo.node.propose_conf_change(change), Ok(()));
}

#[test]
fn section_4_1_older_term_commit_does_not_allow_conf_change() {
    let mut disk = disk_with_log(&[1, 1], conf_with_voters(3));
    disk.hard_state.commit = Index(2);
    let mut solo = start_node(disk, paper_options());
    solo.flush();
    solo.win_election();
    let change = single_change(ConfChangeStep::AddLearner(id(4)));
    let result = solo.node.propose_conf_change(change);
    assert_eq!(result, Err(ConfChangeRefusal::NothingCommittedYet));
}

#[test]
fn section_4_2_1_new_members_catch_up_as_learners() {
    let mut cluster = Cluster::new(3, test_options());
    cluster.add(
        id(4),
        test_options(),
        PersistentState::new(ConfState::default()),
    );
    cluster.elect(1);
    cluster.propose(1, "a");
    let learner = single_change(ConfChangeStep::AddLearner(id(4)));
    cluster
        .node(1)
        .propose_conf_change(learner)
        .expect("allowed");
    cluster.tick(2);
    assert_eq!(cluster.commands(4), ["a"]);
    assert_eq!(cluster.node(4).conf().learners, [id(4)]);
    assert_eq!(cluster.node(4).election_timer(), None);
}

#[test]
fn section_4_2_2_removed_leader_steps_down_after_timeout() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let change = single_change(ConfChangeStep::Remove(id(1)));
    solo.node.propose_conf_change(change).expect("allowed");
    solo.tick(5);
    assert_eq!(solo.node.role(), Role::Leader);
    let sent = solo.step_and_flush(2, 1, append_accepted(2));
    assert_eq!(messages_to(&sent, 2), [append_request((2, 1), &[], 2)]);
    // That message may get lost, and no other member knows that the removal is committed.
    assert_eq!(solo.node.role(), Role::Leader);
    assert_eq!(
        solo.node.propose(Bytes::from_static(b"x")),
        Err(DropReason::NotAVoter)
    );
    let announces_commit = |envelope: &Envelope| matches!(envelope.message, Message::Heartbeat { commit, .. } if commit == Index(2));
    assert!(solo.tick(9).iter().any(announces_commit));
    assert_eq!(solo.node.role(), Role::Leader);
    solo.tick(1);
    assert_eq!(solo.node.role(), Role::Follower);
    assert_eq!(solo.node.ticks_until_timer(), None);
}

#[test]
fn section_4_2_2_removed_leader_steps_down_at_once_in_edition_2() {
    let mut solo = test_node(&[]);
    solo.node = solo.node.clone().in_edition(2);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let change = single_change(ConfChangeStep::Remove(id(1)));
    solo.node.propose_conf_change(change).expect("allowed");
    solo.flush();
    let sent = solo.step_and_flush(2, 1, append_accepted(2));
    assert_eq!(messages_to(&sent, 2), [append_request((2, 1), &[], 2)]);
    assert_eq!(solo.node.role(), Role::Follower);
}

/// Asserts that the follower of a two-member cluster becomes the sole leader after the leader removes or demotes
/// itself. The old leader has one extra entry, and its messages are dropped for a while.
fn assert_remaining_voter_leads_after(change: ConfChangeStep) {
    let mut cluster = Cluster::new(2, test_options());
    cluster.elect(1);
    let change = single_change(change);
    cluster
        .node(1)
        .propose_conf_change(change)
        .expect("allowed");
    cluster.process_ready(id(1));
    assert!(cluster.sync_one(id(1)) && cluster.deliver_one());
    cluster.process_ready(id(2));
    assert!(cluster.sync_one(id(2)));
    cluster.cut_links.insert((id(1), id(2)));
    cluster.propose(1, "only here");
    cluster.tick(50);
    assert!(!cluster.node(1).conf().is_voter(id(1)));
    assert!(cluster.node(2).conf().is_voter(id(1)));
    assert_eq!(cluster.leader(), None);
    cluster.heal();
    cluster.tick(50);
    assert_eq!(cluster.leader(), Some(id(2)));
    assert_eq!(cluster.node(2).conf().voters, [id(2)]);
}

#[test]
fn section_4_2_2_remaining_voter_leads_after_leader_removal() {
    assert_remaining_voter_leads_after(ConfChangeStep::Remove(id(1)));
}

#[test]
fn section_4_2_2_remaining_voter_leads_after_leader_demotion() {
    assert_remaining_voter_leads_after(ConfChangeStep::AddLearner(id(1)));
}

#[test]
fn section_4_2_3_voter_in_leader_lease_ignores_candidates() {
    let mut solo = test_node_with_options(&[], etcd_options());
    solo.step_and_flush(2, 1, heartbeat(0));
    solo.tick(9);
    assert!(solo.step_and_flush(3, 5, vote_request(9, 9)).is_empty());
    assert_eq!(solo.node.term(), Term(1));
    let leader = id(2);
    assert!(solo.events.contains(&Event::VoteRefused {
        candidate: id(3),
        term: Term(5),
        pre: false,
        reason: VoteRefusal::LeaderIsAlive { leader },
    }));
    // The voter ignores candidates for one election timeout.
    solo.tick(1);
    if solo.node.role() == Role::Follower {
        assert_eq!(
            only_message(&solo.step_and_flush(3, 5, vote_request(9, 9))),
            vote_granted()
        );
    }
}

#[test]
fn section_4_2_3_voter_in_leader_lease_grants_transfer_vote() {
    let mut solo = test_node_with_options(&[], etcd_options());
    solo.step_and_flush(2, 1, heartbeat(0));
    let ordered = Message::VoteRequest {
        last_index: Index(0),
        last_term: Term(0),
        transfer: true,
    };
    assert_eq!(
        only_message(&solo.step_and_flush(3, 2, ordered)),
        vote_granted()
    );
}

#[test]
fn section_4_2_3_voter_without_leader_grants_vote() {
    let mut solo = test_node_with_options(&[], etcd_options());
    assert_eq!(
        only_message(&solo.step_and_flush(3, 1, vote_request(0, 0))),
        vote_granted()
    );
}

#[test]
fn section_4_3_decisions_need_both_majorities() {
    let conf = ConfState {
        voters: vec![id(1), id(4), id(5)],
        voters_outgoing: vec![id(1), id(2), id(3)],
        ..ConfState::default()
    };
    let mut solo = start_node(disk_with_log(&[], conf), paper_options());
    solo.node.campaign();
    assert_eq!(solo.flush().len(), 4);
    solo.step_and_flush(4, 1, vote_granted());
    solo.step_and_flush(5, 1, vote_granted());
    assert_eq!(solo.node.role(), Role::Candidate);
    solo.step_and_flush(3, 1, vote_granted());
    assert_eq!(solo.node.role(), Role::Leader);
    solo.step_and_flush(2, 1, append_accepted(1));
    solo.step_and_flush(3, 1, append_accepted(1));
    assert_eq!(solo.node.commit_index(), Index(0));
    solo.step_and_flush(5, 1, append_accepted(1));
    assert_eq!(solo.node.commit_index(), Index(1));
}

#[test]
fn section_4_3_joint_configuration_is_left_on_apply() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let change = ConfChange {
        changes: vec![
            ConfChangeStep::AddVoter(id(4)),
            ConfChangeStep::Remove(id(3)),
        ],
        ..ConfChange::default()
    };
    solo.node.propose_conf_change(change).expect("allowed");
    solo.flush();
    solo.step_and_flush(2, 1, append_accepted(2));
    assert!(solo.node.conf().is_joint());
    assert_eq!(solo.node.last_index(), Index(3));
    // Both the old and the new voters receive the log.
    assert!(solo.node.progress(id(3)).is_some() && solo.node.progress(id(4)).is_some());
    solo.step_and_flush(2, 1, append_accepted(3));
    assert_eq!(
        solo.node.conf(),
        &ConfState::from_voters([id(1), id(2), id(4)])
    );
    assert!(solo.node.progress(id(3)).is_none());
}

// §5 Log compaction.

#[test]
fn section_5_snapshot_keeps_compaction_tail() {
    let options = Options {
        compaction_tail: 2,
        ..paper_options()
    };
    let mut disk = disk_with_log(&[1, 1, 1, 1, 1], ConfState::from_voters([id(1)]));
    disk.hard_state.commit = Index(5);
    let mut solo = start_node(disk, options);
    solo.flush();
    solo.node
        .compact(Index(4), Bytes::from_static(b"s").into())
        .expect("applied");
    assert_eq!(solo.node.first_index(), Index(3));
    assert_eq!(solo.node.snapshot_index(), Index(4));
    assert_eq!(solo.node.snapshot().data.bytes(), Bytes::from_static(b"s"));
    solo.flush();
    let kept: Vec<u64> = solo.disk.entries.iter().map(|e| e.index.0).collect();
    assert_eq!(kept, [3, 4, 5]);
    assert_eq!(
        (solo.disk.prev_term, solo.disk.applied),
        (Term(1), Index(4))
    );
    solo.restart();
    assert_eq!(solo.node.first_index(), Index(3));
    assert_eq!(solo.node.applied_index(), Index(4));
    assert_eq!(solo.node.term_at(Index(2)), Some(Term(1)));
    assert_eq!(solo.node.term_at(Index(1)), None);
}

#[test]
fn section_5_snapshot_is_due_after_compaction_distance() {
    let options = Options {
        compaction_distance: 3,
        ..paper_options()
    };
    let mut solo = start_node(disk_with_log(&[], ConfState::from_voters([id(1)])), options);
    solo.node.campaign();
    solo.flush();
    solo.propose("a");
    assert!(!solo.node.snapshot_due());
    solo.propose("b");
    assert!(solo.node.snapshot_due());
    solo.node
        .compact(Index(3), SnapshotData::default())
        .expect("applied");
    assert!(!solo.node.snapshot_due());
}

/// A voter sends its commit index so that a candidate can apply a member's removal. The candidate must ignore it if its
/// own entry at that index has a different term.
#[test]
fn section_4_2_2_candidate_commits_only_if_entry_term_matches() {
    let mut solo = test_node(&[1, 2]);
    solo.node.campaign();
    let (index, committed) = (Index(2), |term| Message::Committed {
        index: Index(2),
        term,
    });
    solo.step(2, None, committed(Term(1)));
    assert_eq!(
        solo.node.commit_index(),
        Index(0),
        "the voter has an older entry there"
    );
    solo.step(2, None, committed(Term(2)));
    assert_eq!(solo.node.commit_index(), index);
    assert_eq!(solo.node.role(), Role::Candidate, "no change is pending");
}

/// Creates a node with two log entries, the second of which has the given payload.
fn node_with_second_entry(payload: Payload, options: Options) -> TestNode {
    let mut state = disk_with_log(&[1, 1], conf_with_voters(3));
    let mut log = entries(1, &[1, 1]);
    log[1].payload = payload;
    state.entries = log.into_iter().collect();
    start_node(state, options)
}

fn add_learner_payload() -> Payload {
    Payload::ConfChange(Box::new(single_change(ConfChangeStep::AddLearner(id(4)))))
}

const SECOND_ENTRY_COMMITTED: Message = Message::Committed {
    index: Index(2),
    term: Term(1),
};

#[test]
fn section_4_2_2_candidate_steps_down_on_committed_conf_change() {
    let mut solo = node_with_second_entry(add_learner_payload(), paper_options());
    solo.node.campaign();
    solo.step(2, None, SECOND_ENTRY_COMMITTED);
    assert_eq!(solo.node.role(), Role::Follower);
    solo.flush();
    solo.node.campaign();
    assert_eq!(solo.node.role(), Role::Candidate);
}

#[test]
fn section_4_1_blocked_campaign_resets_election_timer() {
    let mut solo = node_with_second_entry(add_learner_payload(), paper_options());
    solo.step(2, None, SECOND_ENTRY_COMMITTED);
    let timeout = solo.node.ticks_until_timer().expect("an election timer");
    solo.node.tick(timeout);
    let reason = CampaignRefusal::UnappliedChange;
    let events = solo.node.ready().events;
    assert!(events.contains(&Event::CampaignRefused { reason }));
    assert_eq!(solo.node.election_timer().expect("running").elapsed, 0);
}

/// Returns whether a voter sends its commit index to a candidate whose log ends at index `last`. The voter has
/// committed an entry with `payload` at index 2, and has not heard from a leader for `ticks`.
fn voter_sends_commit_index(payload: Payload, ticks: u64, last: u64) -> bool {
    let requests = [pre_vote_request(last, 1), vote_request(last, 1)];
    let [after_pre_vote, after_vote] = requests.map(|request| {
        let mut solo = node_with_second_entry(payload.clone(), etcd_options());
        solo.tick(5);
        solo.step_and_flush(2, 1, heartbeat(2));
        solo.tick(ticks);
        messages_to(&solo.step_and_flush(3, 2, request), 3).contains(&SECOND_ENTRY_COMMITTED)
    });
    assert_eq!(after_pre_vote, after_vote);
    after_pre_vote
}

#[test]
fn section_4_2_2_voter_sends_commit_index_to_stalled_candidate() {
    let stall_ticks = 2 * etcd_options().election_timeout_max;
    assert!(voter_sends_commit_index(
        add_learner_payload(),
        stall_ticks,
        2
    ));
    assert!(
        !voter_sends_commit_index(add_learner_payload(), stall_ticks - 1, 2),
        "there may be a leader soon"
    );
    assert!(
        !voter_sends_commit_index(add_learner_payload(), stall_ticks, 1),
        "the candidate lacks the entry"
    );
    let command = Payload::Command(Bytes::from_static(b"x"));
    assert!(
        !voter_sends_commit_index(command, stall_ticks, 2),
        "the log has no membership change"
    );
}

#[test]
fn section_4_2_2_recent_leader_does_not_send_commit_index() {
    let mut solo = node_with_second_entry(add_learner_payload(), paper_options());
    solo.win_election();
    solo.step_and_flush(2, 2, append_accepted(3));
    solo.tick(3 * paper_options().election_timeout_max);
    assert_eq!(
        only_message(&solo.step_and_flush(3, 3, vote_request(3, 2))),
        vote_granted()
    );
}
