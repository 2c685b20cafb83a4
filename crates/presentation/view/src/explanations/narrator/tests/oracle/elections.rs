//! Checks claims about campaigns and votes.

use super::*;
use crate::explanations::narrator::subjects::elections::ElectionClaim;
use quorum_raft::{Ballot, Role, RoleReason, Term, VoteRefusal, VoteVerdict};

impl Oracle<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn check_election_claim(&self, claim: &ElectionClaim) {
        let world = self.world;
        self.begin("", claim);
        match *claim {
            ElectionClaim::PreVoteWon {
                candidate,
                term,
                voters,
            } => self.check_pre_vote_won(candidate, term, voters),
            ElectionClaim::VoteDenied {
                voter,
                candidate,
                term,
                pre,
                reason,
                candidate_last: (index, last),
            } => {
                self.assert_decided(voter, |it| {
                    *it == Event::VoteRefused {
                        candidate,
                        term,
                        pre,
                        reason,
                    }
                });
                if let VoteRefusal::LogBehind {
                    last_index,
                    last_term,
                } = reason
                {
                    assert!((last, index) < (last_term, last_index));
                }
                self.note("denied ", reason);
            }
            ElectionClaim::SteppedDown {
                member,
                higher_term,
            } => {
                let cause = higher_term.map_or(RoleReason::LostQuorum, |(from, _)| {
                    RoleReason::HigherTerm { from }
                });
                self.assert_decided(member, |it| matches!(*it, Event::RoleChanged { reason, term, .. } if reason == cause && higher_term.is_none_or(|it| it.1 == term)));
                assert_eq!(node(world, member).role(), Role::Follower);
                assert!(self.truth.leaders.iter().any(|it| it.1 == member));
            }
            ElectionClaim::CompetingCandidates {
                term,
                ref candidates,
                is_split,
            } => {
                let has_winner = |truth: &Truth| {
                    candidates
                        .iter()
                        .any(|it| truth.leaders.contains(&(term, it.0)))
                };
                assert!(candidates.len() > 1 && !has_winner(self.truth));
                candidates
                    .iter()
                    .for_each(|(id, votes)| self.check_votes(*id, term, votes));
                if is_split {
                    self.note("split ", claim);
                    self.predict("no winner", claim, |fork| {
                        fork.assert_never(1, |it| has_winner(&it.truth))
                    });
                }
            }
            ElectionClaim::Elected {
                leader,
                term,
                ref votes,
            } => {
                assert!(
                    is_leader_of(world, leader, term)
                        && 2 * votes.counted_voters.len() > votes.voter_count
                );
                self.check_votes(leader, term, votes);
            }
            ElectionClaim::Campaign {
                candidate,
                term,
                pre,
                ref votes,
            } => self.check_campaign(candidate, term, pre, votes),
            ElectionClaim::CampaignWithoutQuorum {
                candidate,
                term,
                pre,
                ref votes,
            } => {
                self.check_campaign(candidate, term, pre, votes);
                let reached = linked(world, candidate)
                    .into_iter()
                    .filter(|id| node(world, candidate).conf().is_voter(*id));
                assert!(reached.count() < votes.quorum);
            }
        }
    }

    fn check_pre_vote_won(&self, candidate: NodeId, term: Term, voters: usize) {
        let node = node(self.world, candidate);
        assert_eq!(
            (
                node.role(),
                node.term(),
                node.vote(),
                node.conf().voters.len()
            ),
            (Role::Candidate, term, Some(candidate), voters)
        );
        assert!(
            node.ballots()
                .iter()
                .all(|it| it.1 != Some(Ballot::Granted))
        );
        assert_eq!(self.votes_won(candidate, true), voters / 2 + 1);
    }

    /// Returns the number of votes or pre-votes that a member counted in its latest campaign.
    pub(crate) fn votes_won(&self, candidate: NodeId, is_pre_vote: bool) -> usize {
        let campaign_role = if is_pre_vote {
            Role::PreCandidate
        } else {
            Role::Candidate
        };
        let events = self
            .session
            .trace()
            .iter()
            .rev()
            .filter_map(|it| match &it.fact {
                TraceEventKind::Learned { member, event } if *member == candidate => Some(event),
                _ => None,
            });
        let round = events.take_while(|it| {
            !matches!(
                it,
                Event::RoleChanged { role, .. } if *role == campaign_role
            )
        });
        let granted = round.filter_map(|it| match *it {
            Event::VoteCounted {
                voter,
                verdict: VoteVerdict::Granted,
                pre,
            } if pre == is_pre_vote => Some(voter),
            _ => None,
        });
        Ids::from_iter(granted).len()
    }

    fn check_campaign(&self, candidate: NodeId, term: Term, pre: bool, votes: &Tally) {
        let node = node(self.world, candidate);
        assert_eq!(
            node.role(),
            if pre {
                Role::PreCandidate
            } else {
                Role::Candidate
            }
        );
        assert_eq!(node.term().0 + u64::from(pre), term.0);
        self.check_votes(candidate, node.term(), votes);
        assert!(votes.counted_voters.len() < votes.quorum);
    }

    pub(crate) fn check_votes(&self, candidate: NodeId, term: Term, votes: &Tally) {
        let node = node(self.world, candidate);
        assert_eq!(node.term(), term);
        if node.role() != Role::PreCandidate {
            // "It is saving its vote."
            assert!(
                !votes.counted_voters.is_empty()
                    || (node.role(), node.vote()) == (Role::Candidate, Some(candidate))
            );
            let cast = &self.truth.votes[&(term, candidate)];
            let was_cast = |id: &NodeId| {
                cast.contains(id)
                    || self.session.trace().iter().rev().any(|it| {
                        // A member that works through its queue can vote and move on within one step.
                        it.fact
                            == TraceEventKind::Learned {
                                member: *id,
                                event: Event::VoteGranted {
                                    candidate,
                                    term,
                                    pre: false,
                                },
                            }
                    })
            };
            assert!(votes.counted_voters.iter().all(was_cast));
        }
        if matches!(node.role(), Role::PreCandidate | Role::Candidate) {
            let granted = node
                .ballots()
                .into_iter()
                .filter(|it| it.1 == Some(Ballot::Granted));
            assert_tally(
                votes,
                &node.conf().voters,
                &granted.map(|it| it.0).collect(),
            );
        }
    }
}
