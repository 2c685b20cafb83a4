//! The *Why?* explanation for a vote or pre-vote: why it was granted, rejected or is missing.

use super::context::{Context, new_reason, raft_envelope};
use super::leader::find_vote_refusal;
use super::{Explanation, OutcomeTone, Topic};
use crate::model::frame::TextSpan;
use crate::model::packets::{
    CastVote, classify_vote_message, event_packet, event_timeline_position,
};
use crate::text::wording::describe::format_us;
use crate::text::wording::spans::text_span;
use quorum_cluster::{Member, Packet, TraceEvent, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Ballot, Event, Message, NodeId, Term, VoteRefusal};
use quorum_words::key;

/// Returns the *Why?* explanation of a rejected or missing vote in an ongoing election, with its question but no
/// reasons.
pub(super) fn question_only_explanation(
    ctx: &Context,
    (candidate, voter): (NodeId, NodeId),
    term: Term,
    pre: bool,
) -> Explanation {
    let node = ctx.world.member(candidate).and_then(Member::server);
    let ballots = node.map(|server| server.node().ballots());
    let mut ballots = ballots.into_iter().flatten();
    let ballot = ballots.find_map(|(member, ballot)| (member == voter).then_some(ballot)?);
    let key = match (ballot, pre) {
        (Some(Ballot::Refused), false) => key!("why.vote.refused?"),
        (Some(Ballot::Refused), true) => key!("why.vote.pre-refused?"),
        _ => key!("why.vote.missing?"),
    };
    let args = vote_placeholder_args(ctx, (candidate, voter), term);
    Explanation::new(OutcomeTone::Pending, key, &args)
}

fn vote_placeholder_args(
    ctx: &Context,
    (candidate, voter): (NodeId, NodeId),
    term: Term,
) -> [(&'static str, TextSpan); 3] {
    [
        ("candidate", ctx.name_span(candidate)),
        ("voter", ctx.name_span(voter)),
        ("term", text_span(term)),
    ]
}

pub(super) fn explain(
    ctx: &Context,
    (candidate, voter): (NodeId, NodeId),
    term: Term,
    pre: bool,
) -> Explanation {
    let args = vote_placeholder_args(ctx, (candidate, voter), term);
    let refusal = find_vote_refusal(ctx, (candidate, voter), term, pre);
    let granted = ctx.find_recent_event(&|kind| {
        matches!(kind, TraceEventKind::Learned {
            member,
            event: Event::VoteGranted { candidate: to, term: for_term, pre: only_pre },
        } if (*member, *to, *for_term, *only_pre) == (voter, candidate, term, pre))
    });
    let key = match (&refusal, &granted, pre) {
        (Some(_), _, false) => key!("why.vote.refused?"),
        (Some(_), _, true) => key!("why.vote.pre-refused?"),
        (None, Some(_), false) => key!("why.vote.granted?"),
        (None, Some(_), true) => key!("why.vote.pre-granted?"),
        (None, None, _) => key!("why.vote.missing?"),
    };
    let mut explanation = Explanation::new(OutcomeTone::Pending, key, &args);
    let request = vote_message_fate(ctx, candidate, voter, term, (true, pre));
    explanation.add_event(ctx, request.send_event);
    explanation.add_candidate_log_end(ctx, request);
    if let Some((event, reason)) = refusal {
        explanation.tone = OutcomeTone::Bad;
        explanation.explain_refusal(ctx, (candidate, voter), event, reason);
        return explanation.add_event(ctx, Some(event)).clone();
    }
    let rule = |of_votes: Rule| ctx.rule_view(if pre { Rule::PreVote } else { of_votes });
    explanation.rule = rule(Rule::MajorityQuorum);
    if granted.is_none() {
        return explanation.explain_no_response(ctx, (candidate, voter), term, request);
    }
    explanation.tone = OutcomeTone::Good;
    explanation.add_event(ctx, granted);
    explanation.rule = rule(Rule::UpToDateLog);
    let response = vote_message_fate(ctx, voter, candidate, term, (false, pre));
    explanation.add_message_fate(ctx, response);
    if response.send_event.is_none() && !pre {
        // A voter responds only after its vote is durable.
        explanation.rule = ctx.rule_view(Rule::DurableVote);
        let storing = new_reason(None, key!("why.vote.not-durable"), &args);
        explanation.add(Some(ctx.disk_stall_reason(voter).unwrap_or(storing)));
    }
    explanation
}

/// The delivery status of a network message, given by two trace events: its sending, and what last happened to it.
#[derive(Clone, Copy)]
pub(super) struct MessageFate<'a> {
    pub send_event: Option<&'a TraceEvent>,
    /// The trace event in which the message was delivered, lost or last held up. `None` while it is in flight.
    pub last_event: Option<&'a TraceEvent>,
}

impl<'a> MessageFate<'a> {
    pub(crate) fn from_send(ctx: &Context<'a>, sent: Option<&'a TraceEvent>) -> MessageFate<'a> {
        let flight = sent.and_then(|sent| Some(event_packet(&sent.fact)?.0));
        let is_about = |kind: &TraceEventKind| event_packet(kind).map(|(id, _)| id) == flight;
        let end = flight.and_then(|_| ctx.last_event(&is_about));
        let is_end = |event: &&TraceEvent| {
            !matches!(
                event.fact,
                TraceEventKind::Sent { .. } | TraceEventKind::Duplicated { .. }
            )
        };
        MessageFate {
            send_event: sent,
            last_event: end.filter(is_end),
        }
    }
}

/// Returns the delivery status of the latest vote message from `from` to `to` in `term`. `vote` is
/// `(is_request, is_pre_vote)`, as returned by [`classify_vote_message`].
fn vote_message_fate<'a>(
    ctx: &Context<'a>,
    from: NodeId,
    to: NodeId,
    term: Term,
    vote: (bool, bool),
) -> MessageFate<'a> {
    let is_vote_message = |packet: &Packet| {
        raft_envelope(packet).is_some_and(|e| {
            (e.from, e.to) == (from, to)
                && e.term == Some(term)
                && classify_vote_message(&e.message) == Some(vote)
        })
    };
    let sent = ctx.find_recent_event(
        &|kind| matches!(kind, TraceEventKind::Sent { packet, .. } if is_vote_message(packet)),
    );
    MessageFate::from_send(ctx, sent)
}

impl Explanation {
    /// Adds the last index and term of the candidate's log, as given in its vote request.
    fn add_candidate_log_end(&mut self, ctx: &Context, fate: MessageFate) {
        let request = fate.send_event.and_then(|sent| event_packet(&sent.fact));
        let Some(request) = request.and_then(|(_, packet)| raft_envelope(packet)) else {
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
            let args = [
                ("candidate", ctx.name_span(request.from)),
                ("index", text_span(last_index)),
                ("term", text_span(last_term)),
            ];
            self.add_text(None, key!("why.vote.log-end"), &args);
        }
    }

    /// Explains why the voter rejected the vote request, and cites the Raft rule behind the rejection.
    fn explain_refusal(
        &mut self,
        ctx: &Context,
        (candidate, voter): (NodeId, NodeId),
        refusal: &TraceEvent,
        reason: VoteRefusal,
    ) {
        // The cause precedes the refusal. Later events of the same kind, such as the next heartbeat, did not cause it.
        let last = |pred: &dyn Fn(&TraceEventKind) -> bool| {
            ctx.events_rev()
                .find(|event| event.step <= refusal.step && pred(&event.fact))
        };
        let member = |id| ("voter", ctx.name_span(id));
        let learned = |pred: &dyn Fn(&Event) -> bool| {
            last(
                &|kind| matches!(kind, TraceEventKind::Learned { member, event } if *member == voter && pred(event)),
            )
        };
        match reason {
            VoteRefusal::StaleTerm { current } => {
                let event = learned(
                    &|event| matches!(event, Event::RoleChanged { term, .. } if *term == current),
                );
                let args = [member(voter), ("term", text_span(current))];
                self.add_text(
                    event.map(event_timeline_position),
                    key!("why.vote.newer-term"),
                    &args,
                );
            }
            VoteRefusal::AlreadyVoted { vote } => {
                let is_vote = |cast: &CastVote| (cast.voter, cast.candidate) == (voter, vote);
                let event = last(&|kind| CastVote::from_event(kind).filter(is_vote).is_some());
                match event.and_then(|event| CastVote::from_event(&event.fact)) {
                    Some(cast) if vote == voter => {
                        let args = [
                            ("member", ctx.name_span(voter)),
                            ("term", text_span(cast.term)),
                        ];
                        self.add_text(
                            event.map(event_timeline_position),
                            key!("said.votes-itself"),
                            &args,
                        )
                    }
                    _ => self.add_event(ctx, event),
                };
            }
            VoteRefusal::KnowsLeader { leader } => {
                let event = learned(&|event| {
                    matches!(event, Event::RoleChanged { leader: Some(known), .. }
                        if *known == leader)
                });
                self.add_event(ctx, event);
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
                let args = [
                    member(voter),
                    ("index", text_span(last_index)),
                    ("term", text_span(last_term)),
                ];
                self.add_text(
                    event.map(event_timeline_position),
                    key!("why.vote.longer-log"),
                    &args,
                );
            }
            VoteRefusal::LeaderIsAlive { leader } => {
                let event = last(&|kind| match kind {
                    TraceEventKind::Delivered { packet, .. } => {
                        raft_envelope(packet).is_some_and(|e| (e.from, e.to) == (leader, voter))
                    }
                    _ => false,
                });
                let args = [member(voter), ("leader", ctx.name_span(leader))];
                self.add_text(
                    event.map(event_timeline_position),
                    key!("why.vote.hears-leader"),
                    &args,
                );
                self.add(ctx.unreachable_reason(leader, candidate));
            }
            VoteRefusal::MayHavePromised => {
                let event = last(
                    &|kind| matches!(kind, TraceEventKind::Started { member } if *member == voter),
                );
                self.add_event(ctx, event);
            }
        }
        self.rule = ctx.rule_view(refusal_rule(reason));
    }

    /// Explains why the voter has not responded to the vote request.
    fn explain_no_response(
        mut self,
        ctx: &Context,
        (candidate, voter): (NodeId, NodeId),
        term: Term,
        request: MessageFate,
    ) -> Explanation {
        if request.send_event.is_none() {
            let args = vote_placeholder_args(ctx, (candidate, voter), term);
            self.add_text(None, key!("why.vote.not-asked"), &args);
        }
        self.add_message_fate(ctx, request);
        let is_arrival = |end: &&TraceEvent| matches!(end.fact, TraceEventKind::Delivered { .. });
        if let Some(arrival) = request.last_event.filter(is_arrival) {
            let ignored = ctx.find_recent_event(&|kind| {
                matches!(kind, TraceEventKind::Learned { member, event: Event::StaleMessage { from, term: old } }
                    if (*member, *from, *old) == (voter, candidate, term))
            });
            self.add_event(ctx, ignored.filter(|event| event.step >= arrival.step));
            if ignored.is_some() {
                self.rule = ctx.rule_view(Rule::StepDown);
            }
        }
        self.add(ctx.unreachable_reason(candidate, voter));
        self.add(ctx.unreachable_reason(voter, candidate));
        self
    }

    /// Adds a message's delivery status: delivered, lost, waiting or still in flight.
    pub(super) fn add_message_fate(&mut self, ctx: &Context, fate: MessageFate) {
        let Some(sent) = fate.send_event else {
            return;
        };
        if let Some(end) = fate.last_event {
            let mut reason = ctx.event_reason(end);
            if let Some(reason) = &mut reason {
                reason.topic = event_packet(&sent.fact).map(|(id, _)| Topic::Message(id));
            }
            self.add(reason);
        } else if let TraceEventKind::Sent { arrives, .. } = sent.fact {
            let left = format_us(arrives.since(ctx.world.now()));
            let args = [("time", text_span(left))];
            self.add_text(None, key!("why.message.flies"), &args);
        }
    }
}

/// Returns the rule under which a voter denies a vote.
pub(super) fn refusal_rule(reason: VoteRefusal) -> Rule {
    match reason {
        VoteRefusal::StaleTerm { .. } => Rule::StepDown,
        VoteRefusal::AlreadyVoted { .. } | VoteRefusal::KnowsLeader { .. } => Rule::OneVotePerTerm,
        VoteRefusal::LogBehind { .. } => Rule::UpToDateLog,
        VoteRefusal::LeaderIsAlive { .. } => Rule::LeaderStickiness,
        VoteRefusal::MayHavePromised => Rule::RestartedVoterWaits,
    }
}
