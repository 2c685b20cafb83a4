//! Figure 2, Rules for Servers.

use super::*;
use quorum_raft::rules::{Rule, Rules};

fn options_without_rule(rule: Rule) -> Options {
    Options {
        rules: Rules::all().without(rule),
        ..paper_options()
    }
}

// Figure 2, Rules for Servers: all servers.

#[test]
fn all_servers_apply_committed_entries_in_order() {
    let mut solo = test_node(&[1, 1, 1]);
    solo.step_and_flush(2, 1, append_request((3, 1), &[], 2));
    solo.step_and_flush(2, 1, append_request((3, 1), &[], 3));
    let indexes: Vec<u64> = solo.applied.iter().map(|entry| entry.index.0).collect();
    assert_eq!(indexes, [1, 2, 3]);
    assert_eq!(solo.node.applied_index(), Index(3));
}

#[test]
fn all_servers_follow_higher_term() {
    let messages = [
        append_request((0, 0), &[], 0),
        heartbeat(0),
        vote_request(0, 0),
        append_accepted(0),
        append_rejected(0, (0, 0)),
        vote_granted(),
        Message::TimeoutNow,
    ];
    for message in messages {
        let mut candidate = test_node(&[1]);
        candidate.node.campaign();
        let mut leader = test_node(&[1]);
        leader.win_election();
        for mut solo in [test_node(&[1]), candidate, leader] {
            solo.flush();
            solo.step_and_flush(2, 7, message.clone());
            let campaigns = message == Message::TimeoutNow;
            let (term, role) = if campaigns {
                (Term(8), Role::Candidate)
            } else {
                (Term(7), Role::Follower)
            };
            assert_eq!((solo.node.term(), solo.node.role()), (term, role));
        }
    }
}

// Figure 2, Rules for Servers: followers.

#[test]
fn followers_respond_to_candidates_and_leaders() {
    let mut solo = test_node(&[]);
    assert_eq!(solo.step_and_flush(2, 1, vote_request(0, 0)).len(), 1);
    assert_eq!(
        solo.step_and_flush(2, 1, append_request((0, 0), &[1], 0))
            .len(),
        1
    );
    assert_eq!(solo.step_and_flush(2, 1, heartbeat(0)).len(), 1);
}

#[test]
fn followers_become_candidates_after_election_timeout() {
    let mut solo = test_node(&[]);
    let timeout = solo.node.ticks_until_timer().expect("an election timer");
    solo.tick(timeout - 1);
    assert_eq!(solo.node.role(), Role::Follower);
    assert_eq!(solo.node.ticks_until_timer(), Some(1));
    solo.tick(1);
    assert_eq!(solo.node.role(), Role::Candidate);
}

// These tests use messages from the member's current term, because a new term would reset the timer anyway.

#[test]
fn followers_reset_election_timer_on_leader_message() {
    for message in [append_request((0, 0), &[], 0), heartbeat(0)] {
        let mut solo = test_node(&[]);
        solo.step_and_flush(2, 1, heartbeat(0));
        solo.tick(9);
        solo.step_and_flush(2, 1, message);
        assert_eq!(solo.node.election_timer().expect("running").elapsed, 0);
    }
}

#[test]
fn followers_reset_election_timer_when_granting_vote() {
    let mut solo = test_node(&[1]);
    solo.tick(9);
    solo.step_and_flush(2, 1, vote_request(1, 1));
    assert_eq!(solo.node.vote(), Some(id(2)));
    assert_eq!(solo.node.election_timer().expect("running").elapsed, 0);
}

#[test]
fn followers_keep_election_timer_when_rejecting_vote() {
    let mut solo = test_node(&[1, 1]);
    solo.step_and_flush(2, 1, heartbeat(0));
    solo.tick(9);
    solo.step_and_flush(3, 1, vote_request(0, 0));
    assert_eq!(solo.node.election_timer().expect("running").elapsed, 9);
}

// Figure 2, Rules for Servers: candidates.

#[test]
fn candidates_increment_term_and_request_votes() {
    let mut solo = test_node(&[1, 1]);
    solo.tick(5);
    solo.node.campaign();
    let sent = solo.flush();
    assert_eq!(solo.node.term(), Term(2));
    assert_eq!(solo.node.vote(), Some(id(1)));
    assert_eq!(solo.node.election_timer().expect("running").elapsed, 0);
    assert_eq!(sent.len(), 2);
    for envelope in &sent {
        assert_eq!(envelope.message, vote_request(2, 1));
        assert_eq!(envelope.term, Some(Term(2)));
    }
}

#[test]
fn candidates_become_leader_with_majority_of_votes() {
    for voters in 1..=7 {
        let disk = disk_with_log(&[], ConfState::from_voters((1..=voters).map(NodeId)));
        let mut solo = start_node(disk, paper_options());
        solo.node.campaign();
        solo.flush();
        for voter in 2..=voters {
            let votes = voter - 1;
            let leads = solo.node.role() == Role::Leader;
            assert_eq!(leads, votes > voters / 2, "{votes} of {voters}");
            solo.step_and_flush(voter, 1, vote_granted());
        }
        assert_eq!(solo.node.role(), Role::Leader);
    }
}

#[test]
fn candidates_count_own_vote_once_durable() {
    let options = Options {
        async_storage_writes: true,
        ..paper_options()
    };
    let mut solo = test_node_with_options(&[], options);
    solo.node.campaign();
    let first = solo.node.ready().write.expect("the vote of term 1");
    solo.node.campaign();
    let second = solo.node.ready().write.expect("the vote of term 2");
    // The vote of an earlier campaign does not count for this one.
    solo.node.report_persisted(first.done);
    assert_eq!(solo.node.ballots()[0], (id(1), None));
    solo.node.report_persisted(second.done);
    assert_eq!(solo.node.ballots()[0], (id(1), Some(Ballot::Granted)));
}

#[test]
fn candidates_count_own_vote_early_with_rule_disabled() {
    let mut solo = test_node_with_options(&[], options_without_rule(Rule::DurableVote));
    solo.node.campaign();
    assert_eq!(solo.node.ballots()[0], (id(1), Some(Ballot::Granted)));
}

#[test]
fn candidates_count_each_voter_once_and_ignore_non_voters() {
    let disk = disk_with_log(&[], ConfState::from_voters((1..=5).map(NodeId)));
    let mut solo = start_node(disk, paper_options());
    solo.node.campaign();
    solo.flush();
    solo.step_and_flush(2, 1, vote_granted());
    solo.step_and_flush(2, 1, vote_granted());
    solo.step_and_flush(9, 1, vote_granted());
    assert_eq!(solo.node.role(), Role::Candidate);
}

#[test]
fn candidates_follow_leader_of_same_term() {
    for message in [append_request((0, 0), &[1], 0), heartbeat(0)] {
        let mut solo = test_node(&[]);
        solo.node.campaign();
        solo.step_and_flush(2, 1, message);
        assert_eq!(solo.node.role(), Role::Follower);
        assert_eq!(solo.node.leader(), Some(id(2)));
        assert_eq!(solo.node.vote(), Some(id(1)));
    }
}

#[test]
fn candidates_start_new_election_after_election_timeout() {
    let mut solo = test_node(&[]);
    solo.node.campaign();
    solo.flush();
    let timeout = solo.node.ticks_until_timer().expect("an election timer");
    assert!((10..20).contains(&timeout));
    let sent = solo.tick(timeout);
    assert_eq!(solo.node.term(), Term(2));
    assert_eq!(sent.len(), 2);
}

// Figure 2, Rules for Servers: leaders.

#[test]
fn leaders_send_heartbeats_on_election_and_every_heartbeat_interval() {
    let mut solo = test_node(&[]);
    let sent = solo.win_election();
    assert!(messages_to(&sent, 2).iter().any(is_append));
    assert!(messages_to(&sent, 3).iter().any(is_append));
    for sent_at in 1..=3 {
        assert_eq!(solo.node.ticks_until_timer(), Some(1));
        let sent = solo.tick(1);
        // The followers' match indexes are still 0, so the heartbeats carry commit index 0.
        let (commit, round) = (Index(0), None);
        let beat = Message::Heartbeat {
            commit,
            round,
            sent_at,
        };
        assert_eq!(messages_to(&sent, 2), std::slice::from_ref(&beat));
        assert_eq!(messages_to(&sent, 3), [beat]);
    }
}

#[test]
fn leaders_reset_heartbeat_timer_on_election() {
    let options = Options {
        heartbeat_interval: 3,
        ..paper_options()
    };
    let mut solo = test_node_with_options(&[], options);
    solo.win_election();
    solo.tick(2);
    solo.step_and_flush(2, 2, heartbeat(0));
    solo.win_election();
    assert_eq!(solo.node.ticks_until_timer(), Some(3));
}

#[test]
fn leaders_append_commands_and_apply_after_commit() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.propose("x");
    assert_eq!(solo.node.last_index(), Index(2));
    assert!(solo.applied.is_empty());
    solo.step_and_flush(2, 1, append_accepted(2));
    assert_eq!(commands(&solo.applied), ["x"]);
}

#[test]
fn leaders_send_entries_from_next_index() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let sent = solo.propose("x");
    let Some(Message::AppendRequest {
        prev_index,
        entries,
        ..
    }) = messages_to(&sent, 2).pop()
    else {
        panic!("{sent:?}");
    };
    assert_eq!((prev_index, entries.len()), (Index(1), 1));
}

#[test]
fn leaders_update_match_and_next_index_on_ack() {
    let mut solo = test_node(&[]);
    solo.win_election();
    solo.step_and_flush(2, 1, append_accepted(1));
    let progress = solo.node.progress(id(2)).expect("a member");
    assert_eq!(
        (progress.match_index, progress.next_index),
        (Index(1), Index(2))
    );
}

#[test]
fn leaders_decrement_next_index_and_retry_after_rejection() {
    let mut solo = test_node(&[1, 1, 1]);
    solo.win_election();
    let sent = solo.step_and_flush(2, 2, append_rejected(3, (1, 1)));
    assert_eq!(
        only_message(&sent),
        Message::AppendRequest {
            prev_index: Index(1),
            prev_term: Term(1),
            entries: solo.node.entries(Index(2)..).cloned().collect(),
            commit: Index(0),
        }
    );
}

#[test]
fn leaders_commit_current_term_entries_on_majority() {
    let mut solo = test_node(&[1, 1]);
    solo.win_election();
    // Index 2 is on a majority, but is from term 1 and so is not committed.
    solo.step_and_flush(2, 2, append_rejected(2, (1, 1)));
    solo.step_and_flush(2, 2, append_accepted(2));
    assert_eq!(solo.node.commit_index(), Index(0));
    solo.step_and_flush(2, 2, append_accepted(3));
    assert_eq!(solo.node.commit_index(), Index(3));
}

#[test]
fn leaders_send_commit_index_to_followers() {
    let mut solo = test_node(&[]);
    solo.win_election();
    let sent = solo.step_and_flush(2, 1, append_accepted(1));
    assert_eq!(only_message(&sent), append_request((1, 1), &[], 1));
    // The other follower has a probe in flight, so it gets the commit index only after it responds.
    let sent = solo.step_and_flush(3, 1, append_accepted(1));
    assert_eq!(only_message(&sent), append_request((1, 1), &[], 1));
}

/// Creates a leader that is the only voter, with member 2 as a learner.
fn sole_voter_leader(options: Options) -> TestNode {
    let conf = ConfState {
        learners: vec![id(2)],
        ..ConfState::from_voters([id(1)])
    };
    let mut solo = start_node(disk_with_log(&[], conf), options);
    solo.node.campaign();
    solo.flush();
    solo.step_and_flush(2, 1, append_accepted(1));
    solo
}

#[test]
fn leaders_send_commit_index_after_own_write_commits() {
    let sent = sole_voter_leader(paper_options()).propose("x");
    assert_eq!(
        messages_to(&sent, 2).last(),
        Some(&append_request((2, 1), &[], 2))
    );
}

#[test]
fn leaders_count_own_replica_once_durable() {
    for (options, committed) in [
        (paper_options(), 1),
        (options_without_rule(Rule::DurableAck), 2),
    ] {
        let mut solo = sole_voter_leader(options);
        solo.node
            .propose(Bytes::from_static(b"x"))
            .expect("accepted");
        assert_eq!(solo.node.commit_index(), Index(committed));
    }
}
