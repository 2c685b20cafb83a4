//! Pre-vote: a member asks whether it could win before it campaigns.

use super::*;
use std::collections::BTreeSet;

// §9.6 Preventing disruptions when a server rejoins.

fn pre_vote_node() -> TestNode {
    let options = Options {
        check_quorum: false,
        ..etcd_options()
    };
    test_node_with_options(&[1], options)
}

#[test]
fn section_9_6_pre_vote_precedes_election() {
    let mut solo = pre_vote_node();
    solo.node.campaign();
    let sent = solo.flush();
    assert_eq!(solo.node.role(), Role::PreCandidate);
    assert_eq!((solo.node.term(), solo.node.vote()), (Term(1), None));
    for envelope in &sent {
        assert_eq!(envelope.message, pre_vote_request(1, 1));
        assert_eq!(envelope.term, Some(Term(2)));
    }
    solo.step_and_flush(2, 2, pre_vote_granted());
    assert_eq!(
        (solo.node.role(), solo.node.term()),
        (Role::Candidate, Term(2))
    );
}

#[test]
fn section_9_6_pre_candidate_resets_timer_with_random_timeout() {
    let mut solo = pre_vote_node();
    let sample_timeout = |_| {
        solo.tick(5);
        solo.node.campaign();
        let timer = solo.node.election_timer().expect("running");
        assert_eq!(timer.elapsed, 0);
        timer.timeout
    };
    let timeouts: BTreeSet<u64> = (0..20).map(sample_timeout).collect();
    assert!(timeouts.len() > 5, "{timeouts:?}");
}

#[test]
fn section_9_6_responses_for_other_terms_are_not_counted() {
    let mut solo = pre_vote_node();
    solo.node.campaign();
    solo.flush();
    solo.step_and_flush(2, 3, pre_vote_granted());
    solo.step_and_flush(3, 1, pre_vote_granted());
    solo.step_and_flush(2, 1, vote_granted());
    assert_eq!(solo.node.role(), Role::PreCandidate);
    let ballots: Vec<_> = solo.node.ballots().into_iter().map(|(_, b)| b).collect();
    assert_eq!(ballots, [Some(Ballot::Granted), None, None]);
    let (from, term) = (id(2), Term(3));
    assert!(solo.events.contains(&Event::StaleMessage { from, term }));
}

#[test]
fn section_9_6_rejected_pre_candidate_becomes_follower() {
    let mut solo = pre_vote_node();
    solo.node.campaign();
    solo.flush();
    let (last_index, last_term) = (Index(9), Term(9));
    let reason = VoteRefusal::LogBehind {
        last_index,
        last_term,
    };
    let verdict = VoteVerdict::Refused(reason);
    solo.step_and_flush(2, 1, Message::PreVoteResponse { verdict });
    let ballots = solo.node.ballots();
    assert_eq!(ballots[1], (id(2), Some(Ballot::Refused)));
    solo.step_and_flush(3, 1, Message::PreVoteResponse { verdict });
    assert_eq!(solo.node.role(), Role::Follower);
    assert!(solo.node.ballots().is_empty());
}

#[test]
fn section_9_6_pre_vote_request_leaves_voter_unchanged() {
    let mut solo = pre_vote_node();
    solo.tick(5);
    let sent = solo.step_and_flush(2, 7, pre_vote_request(1, 1));
    assert_eq!(only_message(&sent), pre_vote_granted());
    assert_eq!(sent[0].term, Some(Term(7)));
    assert_eq!((solo.node.term(), solo.node.vote()), (Term(1), None));
    assert_eq!(solo.node.election_timer().expect("running").elapsed, 5);
    // So a second candidate is granted a pre-vote too.
    assert_eq!(
        only_message(&solo.step_and_flush(3, 7, pre_vote_request(1, 1))),
        pre_vote_granted()
    );
}

#[test]
fn section_9_6_pre_vote_uses_same_checks_as_vote() {
    let rejection = |sent: &[Envelope]| match only_message(sent) {
        Message::PreVoteResponse {
            verdict: VoteVerdict::Refused(reason),
        } => reason,
        other => panic!("{other:?}"),
    };
    let mut solo = pre_vote_node();
    let sent = solo.step_and_flush(2, 7, pre_vote_request(0, 0));
    let (last_index, last_term) = (Index(1), Term(1));
    assert_eq!(
        rejection(&sent),
        VoteRefusal::LogBehind {
            last_index,
            last_term
        }
    );
    assert_eq!(sent[0].term, Some(Term(1)));
    let sent = solo.step_and_flush(2, 0, pre_vote_request(1, 1));
    let current = Term(1);
    assert_eq!(rejection(&sent), VoteRefusal::StaleTerm { current });
    // A voter that has voted in its current term rejects another candidate's pre-vote for that term.
    solo.step_and_flush(2, 3, vote_request(1, 1));
    let vote = id(2);
    let sent = solo.step_and_flush(3, 3, pre_vote_request(1, 1));
    assert_eq!(rejection(&sent), VoteRefusal::AlreadyVoted { vote });
    assert_eq!(
        only_message(&solo.step_and_flush(2, 3, pre_vote_request(1, 1))),
        pre_vote_granted()
    );
}

#[test]
fn section_9_6_voter_in_leader_lease_ignores_pre_vote() {
    let mut solo = test_node_with_options(&[1], etcd_options());
    solo.step_and_flush(2, 1, heartbeat(0));
    assert!(solo.step_and_flush(3, 2, pre_vote_request(9, 9)).is_empty());
    // A pre-vote for the current term gets a rejection, because that term already has a leader.
    assert_eq!(solo.step_and_flush(3, 1, pre_vote_request(9, 9)).len(), 1);
}

#[test]
fn section_9_6_election_timeout_repeats_pre_vote() {
    let mut solo = pre_vote_node();
    for _ in 0..2 {
        let timeout = solo.node.ticks_until_timer().expect("running");
        assert_eq!(solo.tick(timeout).len(), 2);
        assert_eq!(solo.node.role(), Role::PreCandidate);
        assert_eq!(solo.node.election_timer().expect("running").elapsed, 0);
    }
    assert_eq!(solo.node.term(), Term(1));
}
