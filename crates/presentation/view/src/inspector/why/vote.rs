//! Why was a vote refused, or why is it missing?

use super::case::{Case, envelope, reason};
use super::leader::refusal;
use super::{Tone, Topic, Why};
use crate::frame::Span;
use crate::packets::{CastVote, at, flight_of, vote_of};
use crate::wording::describe::length;
use crate::wording::phrase::word;
use quorum_cluster::{Member, Packet, TraceEvent, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Ballot, Event, Message, NodeId, Term, VoteRefusal};
use quorum_words::key;

/// The question about a campaign that is under way.
pub(super) fn offer(
    case: &Case,
    (candidate, voter): (NodeId, NodeId),
    term: Term,
    pre: bool,
) -> Why {
    let node = case.world.member(candidate).and_then(Member::server);
    let ballots = node.map(|server| server.node().ballots());
    let mut ballots = ballots.into_iter().flatten();
    let ballot = ballots.find_map(|(member, ballot)| (member == voter).then_some(ballot)?);
    let key = match (ballot, pre) {
        (Some(Ballot::Refused), false) => key!("why.vote.refused?"),
        (Some(Ballot::Refused), true) => key!("why.vote.pre-refused?"),
        _ => key!("why.vote.missing?"),
    };
    Why::new(Tone::Open, key, &names(case, (candidate, voter), term))
}

fn names(
    case: &Case,
    (candidate, voter): (NodeId, NodeId),
    term: Term,
) -> [(&'static str, Span); 3] {
    [
        ("candidate", case.member(candidate)),
        ("voter", case.member(voter)),
        ("term", word(term)),
    ]
}

pub(super) fn why(case: &Case, (candidate, voter): (NodeId, NodeId), term: Term, pre: bool) -> Why {
    let fills = names(case, (candidate, voter), term);
    let refused = refusal(case, (candidate, voter), term, pre);
    let granted = case.recent(&|fact| {
        matches!(fact, TraceEventKind::Learned {
            member,
            event: Event::VoteGranted { candidate: to, term: for_term, pre: only_pre },
        } if (*member, *to, *for_term, *only_pre) == (voter, candidate, term, pre))
    });
    let key = match (&refused, &granted, pre) {
        (Some(_), _, false) => key!("why.vote.refused?"),
        (Some(_), _, true) => key!("why.vote.pre-refused?"),
        (None, Some(_), false) => key!("why.vote.granted?"),
        (None, Some(_), true) => key!("why.vote.pre-granted?"),
        (None, None, _) => key!("why.vote.missing?"),
    };
    let mut why = Why::new(Tone::Open, key, &fills);
    let asked = message(case, candidate, voter, term, (true, pre));
    why.tell(case, asked.sent);
    why.log_end(case, asked);
    if let Some((event, reason)) = refused {
        why.tone = Tone::Bad;
        why.because(case, (candidate, voter), event, reason);
        return why.tell(case, Some(event)).clone();
    }
    let rule = |of_votes: Rule| case.rule(if pre { Rule::PreVote } else { of_votes });
    why.rule = rule(Rule::MajorityQuorum);
    if granted.is_none() {
        return why.unanswered(case, (candidate, voter), term, asked);
    }
    why.tone = Tone::Good;
    why.tell(case, granted);
    why.rule = rule(Rule::UpToDateLog);
    let answer = message(case, voter, candidate, term, (false, pre));
    why.fate(case, answer);
    if answer.sent.is_none() && !pre {
        // A vote is sent only when it is durable.
        why.rule = case.rule(Rule::DurableVote);
        let storing = reason(None, key!("why.vote.not-durable"), &fills);
        why.add(Some(case.stalled(voter).unwrap_or(storing)));
    }
    why
}

/// A message, and what became of it.
#[derive(Clone, Copy)]
pub(super) struct MessageFate<'a> {
    pub sent: Option<&'a TraceEvent>,
    /// The latest fact about the message: its delivery, its loss, or what it waits for. `None` if it is still in flight.
    pub end: Option<&'a TraceEvent>,
}

impl<'a> MessageFate<'a> {
    pub fn of(case: &Case<'a>, sent: Option<&'a TraceEvent>) -> MessageFate<'a> {
        let flight = sent.and_then(|sent| Some(flight_of(&sent.fact)?.0));
        let is_about = |fact: &TraceEventKind| flight_of(fact).map(|(id, _)| id) == flight;
        let end = flight.and_then(|_| case.last(&is_about));
        let is_end = |event: &&TraceEvent| {
            !matches!(
                event.fact,
                TraceEventKind::Sent { .. } | TraceEventKind::Duplicated { .. }
            )
        };
        MessageFate {
            sent,
            end: end.filter(is_end),
        }
    }
}

/// The latest message about votes ([`vote_of`]) of a campaign from one member to another, and what became of it.
fn message<'a>(
    case: &Case<'a>,
    from: NodeId,
    to: NodeId,
    term: Term,
    vote: (bool, bool),
) -> MessageFate<'a> {
    let about = |packet: &Packet| {
        envelope(packet).is_some_and(|e| {
            (e.from, e.to) == (from, to)
                && e.term == Some(term)
                && vote_of(&e.message) == Some(vote)
        })
    };
    let sent =
        case.recent(&|fact| matches!(fact, TraceEventKind::Sent { packet, .. } if about(packet)));
    MessageFate::of(case, sent)
}

impl Why {
    /// Says where the candidate's log ends, according to its request.
    fn log_end(&mut self, case: &Case, asked: MessageFate) {
        let request = asked.sent.and_then(|sent| flight_of(&sent.fact));
        let Some(request) = request.and_then(|(_, packet)| envelope(packet)) else {
            return;
        };
        if let Message::VoteRequest {
            last_index,
            last_term,
            ..
        }
        | Message::PreVoteRequest {
            last_index,
            last_term,
        } = request.message
        {
            let fills = [
                ("candidate", case.member(request.from)),
                ("index", word(last_index)),
                ("term", word(last_term)),
            ];
            self.say(None, key!("why.vote.log-end"), &fills);
        }
    }

    /// Explains why the voter refused.
    fn because(
        &mut self,
        case: &Case,
        (candidate, voter): (NodeId, NodeId),
        refused: &TraceEvent,
        reason: VoteRefusal,
    ) {
        // The cause precedes the refusal. Later events of the same kind, such as the next heartbeat, did not cause it.
        let last = |is: &dyn Fn(&TraceEventKind) -> bool| {
            case.back()
                .find(|event| event.step <= refused.step && is(&event.fact))
        };
        let member = |id| ("voter", case.member(id));
        let learned = |is: &dyn Fn(&Event) -> bool| {
            last(
                &|fact| matches!(fact, TraceEventKind::Learned { member, event } if *member == voter && is(event)),
            )
        };
        let rule = match reason {
            VoteRefusal::StaleTerm { current } => {
                let event = learned(
                    &|event| matches!(event, Event::RoleChanged { term, .. } if *term == current),
                );
                let fills = [member(voter), ("term", word(current))];
                self.say(event.map(at), key!("why.vote.newer-term"), &fills);
                Rule::StepDown
            }
            VoteRefusal::AlreadyVoted { vote } => {
                let is_it = |cast: &CastVote| (cast.voter, cast.candidate) == (voter, vote);
                let event = last(&|fact| CastVote::of(fact).filter(is_it).is_some());
                match event.and_then(|event| CastVote::of(&event.fact)) {
                    Some(cast) if vote == voter => {
                        let fills = [("member", case.member(voter)), ("term", word(cast.term))];
                        self.say(event.map(at), key!("said.votes-itself"), &fills)
                    }
                    _ => self.tell(case, event),
                };
                Rule::OneVotePerTerm
            }
            VoteRefusal::KnowsLeader { leader } => {
                let event = learned(&|event| {
                    matches!(event, Event::RoleChanged { leader: Some(known), .. }
                        if *known == leader)
                });
                self.tell(case, event);
                Rule::OneVotePerTerm
            }
            VoteRefusal::LogBehind {
                last_index,
                last_term,
            } => {
                let event = learned(&|event| match event {
                    Event::Accepted { last, .. } | Event::Appended { last, .. } => {
                        *last >= last_index
                    }
                    _ => false,
                });
                let fills = [
                    member(voter),
                    ("index", word(last_index)),
                    ("term", word(last_term)),
                ];
                self.say(event.map(at), key!("why.vote.longer-log"), &fills);
                Rule::UpToDateLog
            }
            VoteRefusal::LeaderIsAlive { leader } => {
                let event = last(&|fact| match fact {
                    TraceEventKind::Delivered { packet, .. } => {
                        envelope(packet).is_some_and(|e| (e.from, e.to) == (leader, voter))
                    }
                    _ => false,
                });
                let fills = [member(voter), ("leader", case.member(leader))];
                self.say(event.map(at), key!("why.vote.hears-leader"), &fills);
                self.add(case.barrier(leader, candidate));
                Rule::LeaderStickiness
            }
            VoteRefusal::MayHavePromised => {
                let event = last(
                    &|fact| matches!(fact, TraceEventKind::Started { member } if *member == voter),
                );
                self.tell(case, event);
                Rule::RestartedVoterWaits
            }
        };
        self.rule = case.rule(rule);
    }

    /// Explains why there is no answer.
    fn unanswered(
        mut self,
        case: &Case,
        (candidate, voter): (NodeId, NodeId),
        term: Term,
        asked: MessageFate,
    ) -> Why {
        if asked.sent.is_none() {
            let fills = names(case, (candidate, voter), term);
            self.say(None, key!("why.vote.not-asked"), &fills);
        }
        self.fate(case, asked);
        let is_arrival = |end: &&TraceEvent| matches!(end.fact, TraceEventKind::Delivered { .. });
        if let Some(arrival) = asked.end.filter(is_arrival) {
            let ignored = case.recent(&|fact| {
                matches!(fact, TraceEventKind::Learned { member, event: Event::StaleMessage { from, term: old } }
                    if (*member, *from, *old) == (voter, candidate, term))
            });
            self.tell(case, ignored.filter(|event| event.step >= arrival.step));
            if ignored.is_some() {
                self.rule = case.rule(Rule::StepDown);
            }
        }
        self.add(case.barrier(candidate, voter));
        self.add(case.barrier(voter, candidate));
        self
    }

    /// Adds what became of a message.
    pub(super) fn fate(&mut self, case: &Case, way: MessageFate) {
        let Some(sent) = way.sent else {
            return;
        };
        if let Some(end) = way.end {
            let mut told = case.fact(end);
            if let Some(told) = &mut told {
                told.topic = flight_of(&sent.fact).map(|(id, _)| Topic::Message(id));
            }
            self.add(told);
        } else if let TraceEventKind::Sent { arrives, .. } = sent.fact {
            let left = length(arrives.since(case.world.now()));
            self.say(None, key!("why.message.flies"), &[("time", word(left))]);
        }
    }
}
