//! Campaigns, votes and their results.

use crate::explanations::inspector::why::Topic;
use crate::explanations::narrator::context::Facts;
use crate::explanations::narrator::placeholders::Placeholders;
use crate::explanations::narrator::statement::Source::Raft;
use crate::explanations::narrator::statement::{
    AnswerTemplate, Statement, StopPolicy, new_statement, why,
};
use crate::facts::entries::latest_election;
use crate::facts::quorum_meter::{campaign_meter, has_pre_vote_in_flight, member_raft_events};
use crate::facts::reachability::{active_nodes, reaches_quorum};
use crate::model::members::{leader_node, node_of};
use crate::model::replication::{MeterState, MeterSubject, QuorumMeter, Tally};
use quorum_cluster::TraceEvent;
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Index, Node, NodeId, Role, RoleReason, Term, VoteRefusal};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Position, Session};
use quorum_words::{key, tr};
use std::cmp::Reverse;

/// The most candidates whose counts fit into a sentence. The meter shows all of them.
const MAX_LISTED_CANDIDATES: usize = 3;
const SAVES_VOTE: AnswerTemplate = why!(
    "answer.saving-vote?",
    "answer.saving-vote",
    Raft(Rule::DurableVote),
    CHOOSING_A_LEADER
);

#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum ElectionClaim {
    /// The candidate asks for votes or pre-votes for `term`.
    Campaign {
        candidate: NodeId,
        term: Term,
        pre: bool,
        votes: Tally,
    },
    /// A quorum of `voters` members has granted pre-votes, and the new candidate is saving its own vote.
    PreVoteWon {
        candidate: NodeId,
        term: Term,
        voters: usize,
    },
    /// Like `Campaign`, but the candidate is connected to less than a quorum.
    CampaignWithoutQuorum {
        candidate: NodeId,
        term: Term,
        pre: bool,
        votes: Tally,
    },
    /// Several members have campaigned in `term`. If `is_split`, none of them can win it.
    CompetingCandidates {
        term: Term,
        candidates: Vec<(NodeId, Tally)>,
        is_split: bool,
    },
    /// A voter has just denied a vote or pre-vote to a candidate whose log ended at `candidate_last`.
    VoteDenied {
        voter: NodeId,
        candidate: NodeId,
        term: Term,
        pre: bool,
        reason: VoteRefusal,
        candidate_last: (Index, Term),
    },
    Elected {
        leader: NodeId,
        term: Term,
        votes: Tally,
    },
    /// A leader has just stepped down: because another member sent it a higher term, or else because of CheckQuorum.
    SteppedDown {
        member: NodeId,
        higher_term: Option<(NodeId, Term)>,
    },
}

impl ElectionClaim {
    #[rustfmt::skip]
    pub(crate) fn describe(&self, args: &mut Placeholders) -> Statement {
        match *self {
            Self::Campaign { candidate, term, pre, ref votes } => {
                args.member("member", candidate).text("term", &term).tally(votes);
                describe_campaign(pre, votes).with_quorum_stops(votes).with_details(leader_topic(args.session, None))
            }
            Self::PreVoteWon { candidate, term, voters } => {
                args.member("member", candidate).text("term", &term).voters(voters);
                new_statement(key!("status.pre-vote-won"), SAVES_VOTE).with_gist_message(key!("status.vote")).with_stop_policy(StopPolicy::AtQuorum).with_details(leader_topic(args.session, None))
            }
            Self::CampaignWithoutQuorum { candidate, term, pre, ref votes } => {
                args.member("member", candidate).text("term", &term).tally(votes);
                let repeats = why!("answer.cannot-win?", "answer.cannot-win", Raft(Rule::MajorityQuorum), HOW_MANY_MAY_FAIL);
                let statement = if pre {
                    new_statement(key!("status.pre-vote-no-quorum"), why!("answer.cannot-win?", "answer.cannot-win-pre", Raft(Rule::PreVote), PRE_VOTE))
                } else if votes.counted_voters.is_empty() {
                    new_statement(key!("status.saving-vote-no-quorum"), repeats).with_gist_message(key!("status.vote-no-quorum")).with_stop_policy(StopPolicy::Always)
                } else {
                    new_statement(key!("status.vote-no-quorum"), repeats)
                };
                statement.with_quorum_stops(votes).with_details(leader_topic(args.session, None)).warning()
            }
            Self::CompetingCandidates { term, ref candidates, is_split } => {
                args.text("term", &term);
                describe_competing_candidates(candidates, is_split, args).with_details(leader_topic(args.session, None)).warning()
            }
            Self::VoteDenied { voter, candidate, term, pre, reason, candidate_last: (index, last_term) } => {
                args.member("member", voter).member("candidate", candidate).text("term", &term).vote(pre);
                args.text("index", &index).text("old", &last_term);
                describe_refusal(reason, voter, pre, args).with_details(Some(Topic::Vote { candidate, voter, term, pre }))
            }
            Self::Elected { leader, term, ref votes } => {
                args.member("member", leader).text("term", &term).tally(votes);
                new_statement(key!("status.elected"), why!("answer.elected?", "answer.elected", Raft(Rule::OneVotePerTerm), CHOOSING_A_LEADER))
                    .with_quorum_stops(votes).with_details(leader_topic(args.session, Some(leader)))
            }
            Self::SteppedDown { member, higher_term: None } => {
                args.member("member", member);
                new_statement(key!("status.check-quorum"), why!("answer.steps-down?", "answer.check-quorum", Raft(Rule::CheckQuorum), SPLIT_NETWORK))
            }
            Self::SteppedDown { member, higher_term: Some((other, term)) } => {
                args.member("member", member).member("other", other).text("new", &term);
                new_statement(key!("status.higher-term"), why!("answer.steps-down?", "answer.higher-term", Raft(Rule::StepDown), YOU_ARE_INFRA3))
            }
        }
    }
}

#[rustfmt::skip]
fn describe_campaign(pre: bool, votes: &Tally) -> Statement {
    // A candidate counts itself only once its disk write is complete.
    let is_saving = votes.counted_voters.is_empty();
    if pre {
        let message = if is_saving { key!("status.pre-vote") } else { key!("status.pre-vote-count") };
        new_statement(message, why!("answer.pre-vote?", "answer.pre-vote", Raft(Rule::PreVote), PRE_VOTE)).with_gist_message(key!("status.pre-vote"))
    } else if is_saving {
        new_statement(key!("status.campaign-start"), SAVES_VOTE).with_gist_message(key!("status.vote"))
    } else {
        new_statement(key!("status.vote"), why!("answer.vote?", "answer.vote", Raft(Rule::OneVotePerTerm), CHOOSING_A_LEADER))
    }
}

#[rustfmt::skip]
fn describe_competing_candidates(candidates: &[(NodeId, Tally)], is_split: bool, args: &mut Placeholders) -> Statement {
    let names = args.names();
    let counts = Vec::from_iter(candidates.iter().map(|(id, votes)| match votes.counted_voters.len() {
        0 => tr!("status.saves-vote", member = names.member(*id)),
        n => tr!("status.has-votes", member = names.member(*id), n = n),
    }));
    let best = candidates.iter().map(|it| &it.1).min_by_key(|it| it.missing()).unwrap_or(&candidates[0].1);
    args.voters(best.voter_count).text("list", &counts.join(", ")).text("n", &counts.len()).text("most", &best.counted_voters.len());
    let (message, answer) = if is_split {
        (key!("status.split-vote"), why!("answer.split-vote?", "answer.split-vote", Raft(Rule::RandomTimeouts), TWO_CANDIDATES))
    } else {
        (key!("status.rivals"), why!("answer.rivals?", "answer.rivals", Raft(Rule::RandomTimeouts), TWO_CANDIDATES))
    };
    let shown = if candidates.len() <= MAX_LISTED_CANDIDATES {
        message
    } else if is_split || best.counted_voters.is_empty() {
        key!("status.many-rivals")
    } else {
        key!("status.many-rivals-count")
    };
    new_statement(shown, answer).with_gist_message(message).with_quorum_stops(best)
}

#[rustfmt::skip]
fn describe_refusal(reason: VoteRefusal, voter: NodeId, pre: bool, args: &mut Placeholders) -> Statement {
    match reason {
        VoteRefusal::LogBehind { last_index, last_term } => {
            args.text("last", &last_index).text("new", &last_term);
            new_statement(key!("status.denied-log"), why!("answer.denied?", "answer.denied-log", Raft(Rule::UpToDateLog), DIFFERENT_LOGS))
        }
        VoteRefusal::StaleTerm { current } => {
            args.text("new", &current);
            new_statement(key!("status.denied-term"), why!("answer.denied?", "answer.denied-term", Raft(Rule::StepDown), CHOOSING_A_LEADER))
        }
        VoteRefusal::AlreadyVoted { vote } => {
            args.member("other", vote);
            new_statement(key!("status.denied-voted"), if pre {
                why!("answer.denied?", "answer.denied-voted-pre", Raft(Rule::OneVotePerTerm), PRE_VOTE)
            } else {
                why!("answer.denied?", "answer.denied-voted", Raft(Rule::OneVotePerTerm), TWO_CANDIDATES)
            })
        }
        VoteRefusal::KnowsLeader { leader } => {
            args.leader(leader);
            new_statement(key!("status.denied-decided"), why!("answer.denied?", "answer.denied-decided", Raft(Rule::OneVotePerTerm), TWO_CANDIDATES))
        }
        VoteRefusal::LeaderIsAlive { leader } if leader == voter => {
            new_statement(key!("status.denied-by-leader"), why!("answer.denied?", "answer.denied-by-leader", Raft(Rule::LeaderStickiness), PRE_VOTE))
                .with_gist_message(key!("status.denied-heartbeat"))
        }
        VoteRefusal::LeaderIsAlive { leader } => {
            args.leader(leader);
            new_statement(key!("status.denied-heartbeat"), why!("answer.denied?", "answer.denied-heartbeat", Raft(Rule::LeaderStickiness), PRE_VOTE))
        }
        VoteRefusal::MayHavePromised =>
            new_statement(key!("status.denied-lease"), why!("answer.denied?", "answer.denied-lease", Raft(Rule::RestartedVoterWaits), OLD_READS)),
    }
}

/// Returns the query about the leader, unless the leader isn't `expected`, so that it would answer another question.
pub(super) fn leader_topic(session: &Session, expected: Option<NodeId>) -> Option<Topic> {
    (leader_node(session.world()).map(Node::id) == expected).then_some(Topic::Leader)
}

impl Facts<'_> {
    /// Reports the election that the last event has decided, even if no meter shows it.
    pub(crate) fn election_in_last_step(&self) -> Option<ElectionClaim> {
        let &MarkerKind::Elected(leader, term) = self.marker_at_playhead()? else {
            return None;
        };
        let node = node_of(self.world, leader).filter(|it| it.role() == Role::Leader)?;
        let votes = self.votes_for(node).filter(|it| it.missing() == 0)?;
        Some(ElectionClaim::Elected {
            leader,
            term,
            votes,
        })
    }

    /// Reports an election that can reach a quorum, or its result until the user acts.
    pub(crate) fn election(&self) -> Option<ElectionClaim> {
        self.meters
            .iter()
            .find_map(|meter| self.metered_election(meter))
    }

    fn metered_election(&self, meter: &QuorumMeter) -> Option<ElectionClaim> {
        let pre = match meter.subject {
            MeterSubject::Votes => false,
            MeterSubject::PreVotes
                if has_pre_vote_in_flight(self.world, meter.leader_or_candidate) =>
            {
                true
            }
            _ => return None,
        };
        let (member, term, votes) = (
            meter.leader_or_candidate,
            meter.term,
            meter.tallies[0].clone(),
        );
        node_of(self.world, member).filter(|node| reaches_quorum(self.world, node))?;
        if !meter.candidates.is_empty() {
            let is_split = meter.is_split_vote();
            return Some(ElectionClaim::CompetingCandidates {
                term,
                candidates: meter.candidates.clone(),
                is_split,
            });
        }
        if meter.state == MeterState::Elected {
            let acted = self.session.last_action().map_or(0, |action| action.step);
            let is_new = acted <= latest_election(self.session)?.2.step && votes.missing() == 0;
            return is_new.then_some(ElectionClaim::Elected {
                leader: member,
                term,
                votes,
            });
        }
        let is_saving = !pre && votes.counted_voters.is_empty();
        let reason = || {
            member_raft_events(self.session, member).find_map(|event| match event {
                Event::RoleChanged { reason, .. } => Some(*reason),
                _ => None,
            })
        };
        if is_saving && reason() == Some(RoleReason::PreVoteWon) {
            return Some(ElectionClaim::PreVoteWon {
                candidate: member,
                term,
                voters: votes.voter_count,
            });
        }
        let term = if pre { term.next() } else { term };
        Some(ElectionClaim::Campaign {
            candidate: member,
            term,
            pre,
            votes,
        })
    }

    /// Reports the highest-term candidate that reaches no quorum, or else the first such pre-vote. The user's last
    /// action keeps its own sentence until a campaign starts.
    pub(crate) fn campaign_without_quorum(&self) -> Option<ElectionClaim> {
        let acted = self.session.last_action().map_or(0, |it| it.step);
        let candidates = self
            .without_quorum(Role::Candidate)
            .filter(|(_, since)| since.step >= acted)
            .map(|it| it.0);
        let node = candidates
            .max_by_key(|it| (it.term(), Reverse(it.id())))
            .or_else(|| Some(self.first_failing_pre_vote()?.0))?;
        let pre = node.role() == Role::PreCandidate;
        Some(ElectionClaim::CampaignWithoutQuorum {
            candidate: node.id(),
            term: if pre { node.term().next() } else { node.term() },
            pre,
            votes: self
                .votes_for(node)
                .filter(|it| !pre || !it.counted_voters.is_empty())?,
        })
    }

    /// Returns the first member to run a pre-vote without a quorum, and the last moment to report it. Later attempts
    /// change no term, so they are no news.
    pub(crate) fn first_failing_pre_vote(&self) -> Option<(&Node, SimTime)> {
        let (node, since) = self
            .without_quorum(Role::PreCandidate)
            .min_by_key(|it| it.1)?;
        let network = self.world.options().network;
        // One round trip, and time to see the result.
        let until = since
            .time
            .after(3 * (network.latency_us + network.jitter_us));
        (self.session.now() <= until).then_some((node, until))
    }

    /// Returns the members in `role` that reach no quorum, each with the start of its campaign.
    fn without_quorum(&self, role: Role) -> impl Iterator<Item = (&Node, Position)> {
        let nodes = active_nodes(self.world)
            .filter(move |it| it.role() == role && !reaches_quorum(self.world, it));
        nodes.filter_map(|node| {
            let timeline = self
                .session
                .summary()
                .member_timelines()
                .iter()
                .find(|it| it.member == node.id())?;
            let current = timeline
                .stretches
                .iter()
                .rev()
                .find(|it| it.from.step <= self.session.steps())?;
            Some((node, current.from))
        })
    }

    /// Returns a member's votes, or `None` in a joint configuration.
    fn votes_for(&self, node: &Node) -> Option<Tally> {
        let mut tallies = campaign_meter(self.session, node).tallies;
        tallies.pop().filter(|_| tallies.is_empty())
    }

    pub(crate) fn election_decision(
        &self,
        event: &TraceEvent,
        member: NodeId,
        decision: &Event,
    ) -> Option<ElectionClaim> {
        match *decision {
            Event::VoteRefused {
                candidate,
                term,
                pre,
                reason,
            } => {
                // Members without a quorum repeat their campaigns indefinitely. The missing quorum is what matters.
                node_of(self.world, candidate).filter(|node| reaches_quorum(self.world, node))?;
                let (candidate_last, _) = self.position_in_request(event, candidate, member)?;
                Some(ElectionClaim::VoteDenied {
                    voter: member,
                    candidate,
                    term,
                    pre,
                    reason,
                    candidate_last,
                })
            }
            Event::RoleChanged {
                role: Role::Follower,
                term,
                reason,
                ..
            } => {
                // A leader that is shutting down exits in the same step.
                node_of(self.world, member)?;
                let higher_term = match reason {
                    RoleReason::LostQuorum => None,
                    RoleReason::HigherTerm { from }
                        if self.was_leader_before(member, event.step) =>
                    {
                        Some((from, term))
                    }
                    _ => return None,
                };
                Some(ElectionClaim::SteppedDown {
                    member,
                    higher_term,
                })
            }
            _ => None,
        }
    }

    fn was_leader_before(&self, member: NodeId, step: u64) -> bool {
        let mut timelines = self.session.summary().member_timelines().iter();
        timelines
            .find(|it| it.member == member)
            .is_some_and(|timeline| {
                let mut past = timeline.stretches.iter().rev();
                past.find(|it| it.from.step < step && it.standing != MemberStatus::Paused)
                    .is_some_and(|it| it.standing == MemberStatus::Leader)
            })
    }
}
