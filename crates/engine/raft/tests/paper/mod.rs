//! The Raft paper (extended version), one test per sentence of Figure 2 and of Figure 13.

mod servers;
mod snapshots;

use crate::cluster::*;
use crate::single_node::*;
use bytes::Bytes;
use quorum_raft::*;
use std::sync::Arc;

fn vote_rejection(message: &Message) -> Option<VoteRefusal> {
    match message {
        Message::VoteResponse {
            verdict: VoteVerdict::Refused(reason),
        } => Some(*reason),
        _ => None,
    }
}

// Figure 2, State.

#[test]
fn state_everything_is_zero_on_first_boot() {
    let solo = test_node(&[]);
    assert_eq!(solo.node.term(), Term(0));
    assert_eq!(solo.node.vote(), None);
    assert_eq!(solo.node.commit_index(), Index(0));
    assert_eq!(solo.node.applied_index(), Index(0));
    assert_eq!(solo.node.first_index(), Index(1));
    assert_eq!(solo.node.last_index(), Index(0));
    assert_eq!(solo.node.role(), Role::Follower);
}

#[test]
fn state_term_vote_and_log_survive_restart() {
    let mut solo = test_node(&[]);
    solo.step_and_flush(2, 4, vote_request(0, 0));
    solo.step_and_flush(2, 4, append_request((0, 0), &[3, 4], 0));
    solo.restart();
    assert_eq!(solo.node.term(), Term(4));
    assert_eq!(solo.node.vote(), Some(id(2)));
    assert_eq!(solo.log_terms(), [3, 4]);
}

#[test]
fn state_is_durable_before_response_is_sent() {
    let mut solo = test_node(&[]);
    solo.step(2, Some(4), vote_request(0, 0));
    let ready = solo.node.ready();
    assert!(ready.messages.is_empty());
    let write = ready.write.expect("a write of term and vote");
    let state = write.hard_state.expect("changed");
    assert_eq!((state.term, state.vote), (Term(4), Some(id(2))));
    assert_eq!(only_message(&write.after_sync), vote_granted());
}

#[test]
fn state_term_increases_monotonically() {
    let mut solo = test_node(&[]);
    solo.step_and_flush(2, 4, heartbeat(0));
    solo.step_and_flush(2, 3, heartbeat(0));
    solo.step_and_flush(2, 3, vote_request(9, 9));
    assert_eq!(solo.node.term(), Term(4));
}

#[test]
fn state_commit_index_increases_monotonically() {
    let mut solo = test_node(&[1, 1, 1]);
    solo.step_and_flush(2, 1, append_request((3, 1), &[], 3));
    solo.step_and_flush(2, 1, heartbeat(1));
    solo.step_and_flush(2, 1, append_request((3, 1), &[], 2));
    assert_eq!(solo.node.commit_index(), Index(3));
}

#[test]
fn state_next_index_starts_after_leader_last_index() {
    let mut solo = test_node(&[1, 1, 1]);
    solo.win_election();
    // The first entry to send to a follower is the no-op at index 4.
    let progress = solo.node.progress(id(3)).expect("a member");
    assert_eq!(progress.next_index, Index(4));
}

#[test]
fn state_match_index_starts_at_zero() {
    let mut solo = test_node(&[1, 1, 1]);
    solo.win_election();
    let progress = solo.node.progress(id(3)).expect("a member");
    assert_eq!(progress.match_index, Index(0));
}

// Figure 2, AppendEntries RPC.

#[test]
fn append_entries_1_rejects_stale_term() {
    let mut solo = test_node(&[5]);
    let sent = solo.step_and_flush(2, 4, append_request((1, 5), &[4], 0));
    assert_eq!(only_message(&sent), append_rejected(1, (0, 0)));
    assert_eq!(sent[0].term, Some(Term(5)));
    assert_eq!(solo.log_terms(), [5]);
}

#[test]
fn append_entries_2_rejects_missing_prev_entry() {
    let mut solo = test_node(&[1]);
    let sent = solo.step_and_flush(2, 1, append_request((3, 1), &[1], 0));
    assert_eq!(only_message(&sent), append_rejected(3, (1, 1)));
    assert_eq!(solo.log_terms(), [1]);
}

#[test]
fn append_entries_2_rejects_prev_term_mismatch() {
    let mut solo = test_node(&[1, 1]);
    let sent = solo.step_and_flush(2, 2, append_request((2, 2), &[2], 0));
    assert_eq!(only_message(&sent), append_rejected(2, (2, 1)));
    assert_eq!(solo.log_terms(), [1, 1]);
}

#[test]
fn append_entries_2_rejection_hint_skips_higher_terms() {
    let mut solo = test_node(&[1, 2, 4, 4, 4]);
    let sent = solo.step_and_flush(2, 5, append_request((5, 3), &[], 0));
    assert_eq!(only_message(&sent), append_rejected(5, (2, 2)));
}

#[test]
fn append_entries_3_truncates_from_conflicting_entry() {
    let mut solo = test_node(&[1, 2, 2, 2]);
    solo.step_and_flush(2, 3, append_request((1, 1), &[3], 0));
    assert_eq!(solo.log_terms(), [1, 3]);
    assert!(solo.events.contains(&Event::Truncated {
        from: Index(2),
        to: Index(4)
    }));
    assert_eq!(solo.disk.entries.len(), 2);
}

#[test]
fn append_entries_4_appends_only_missing_entries() {
    let mut solo = test_node(&[1, 2, 2]);
    let sent = solo.step_and_flush(2, 2, append_request((1, 1), &[2, 2, 2], 0));
    assert_eq!(solo.log_terms(), [1, 2, 2, 2]);
    assert_eq!(only_message(&sent), append_accepted(4));
    // Matching entries are kept, even those after the last one in the request.
    let sent = solo.step_and_flush(2, 2, append_request((1, 1), &[2], 0));
    assert_eq!(solo.log_terms(), [1, 2, 2, 2]);
    assert_eq!(only_message(&sent), append_accepted(2));
}

#[test]
fn append_entries_5_caps_commit_index_at_last_new_entry() {
    let mut solo = test_node(&[1]);
    solo.step_and_flush(2, 1, append_request((1, 1), &[1, 1], 2));
    assert_eq!(solo.node.commit_index(), Index(2));
    solo.step_and_flush(2, 1, append_request((3, 1), &[1], 9));
    assert_eq!(solo.node.commit_index(), Index(4));
}

// Figure 2, RequestVote RPC.

#[test]
fn request_vote_1_rejects_stale_term() {
    let mut solo = test_node(&[5]);
    let sent = solo.step_and_flush(2, 4, vote_request(9, 9));
    let current = Term(5);
    assert_eq!(
        vote_rejection(&only_message(&sent)),
        Some(VoteRefusal::StaleTerm { current })
    );
    assert_eq!(sent[0].term, Some(current));
}

#[test]
fn request_vote_2_granted_if_not_yet_voted() {
    let mut solo = test_node(&[1]);
    assert_eq!(
        only_message(&solo.step_and_flush(2, 2, vote_request(1, 1))),
        vote_granted()
    );
    assert_eq!(solo.node.vote(), Some(id(2)));
}

#[test]
fn request_vote_2_granted_again_to_same_candidate() {
    let mut solo = test_node(&[1]);
    solo.step_and_flush(2, 2, vote_request(1, 1));
    assert_eq!(
        only_message(&solo.step_and_flush(2, 2, vote_request(1, 1))),
        vote_granted()
    );
}

#[test]
fn request_vote_2_rejected_if_already_voted() {
    let mut solo = test_node(&[1]);
    solo.step_and_flush(2, 2, vote_request(1, 1));
    let sent = solo.step_and_flush(3, 2, vote_request(1, 1));
    let vote = id(2);
    assert_eq!(
        vote_rejection(&only_message(&sent)),
        Some(VoteRefusal::AlreadyVoted { vote })
    );
}

#[test]
fn request_vote_2_rejected_if_leader_is_known() {
    let mut solo = test_node(&[1]);
    solo.step_and_flush(2, 2, heartbeat(0));
    let sent = solo.step_and_flush(3, 2, vote_request(1, 1));
    let leader = id(2);
    assert_eq!(
        vote_rejection(&only_message(&sent)),
        Some(VoteRefusal::KnowsLeader { leader })
    );
}

#[test]
fn request_vote_2_rejected_if_candidate_log_is_behind() {
    let behind = [(1, 2), (9, 1)];
    for (index, term) in behind {
        let mut solo = test_node(&[1, 2]);
        let sent = solo.step_and_flush(2, 3, vote_request(index, term));
        let reason = vote_rejection(&only_message(&sent)).expect("a rejection");
        let (last_index, last_term) = (Index(2), Term(2));
        assert_eq!(
            reason,
            VoteRefusal::LogBehind {
                last_index,
                last_term
            }
        );
        assert_eq!(solo.node.vote(), None);
    }
    for (index, term) in [(2, 2), (3, 2), (1, 3)] {
        let mut solo = test_node(&[1, 2]);
        assert_eq!(
            only_message(&solo.step_and_flush(2, 4, vote_request(index, term))),
            vote_granted()
        );
    }
}

// §5.2, §5.4.

#[test]
fn section_5_2_timeouts_cover_configured_range() {
    let mut seen = std::collections::BTreeSet::new();
    let mut solo = test_node(&[]);
    for _ in 0..300 {
        let timeout = solo.node.ticks_until_timer().expect("an election timer");
        seen.insert(timeout);
        solo.tick(timeout);
    }
    assert!(seen.iter().eq(&(10..20).collect::<Vec<u64>>()), "{seen:?}");
}

#[test]
fn section_5_4_1_higher_last_term_beats_longer_log() {
    let mut solo = test_node(&[1, 1, 1, 1]);
    assert_eq!(
        only_message(&solo.step_and_flush(2, 3, vote_request(1, 2))),
        vote_granted()
    );
}

#[test]
fn section_8_new_leader_appends_noop() {
    let mut solo = test_node(&[1]);
    solo.win_election();
    let last = solo.node.entry(Index(2)).expect("the no-op");
    assert_eq!((last.term, &last.payload), (Term(2), &Payload::Noop));
}
