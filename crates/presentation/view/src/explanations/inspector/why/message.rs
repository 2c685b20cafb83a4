//! The *Why?* explanation for a network message: its purpose, whether it was delivered, and its effects.

use super::context::{Context, raft_envelope};
use super::vote::{MessageFate, refusal_rule};
use super::{Explanation, OutcomeTone, Topic};
use crate::model::frame::TextSpan;
use crate::model::packets::{
    classify_vote_message, event_endpoints, event_packet, event_timeline_position,
};
use crate::text::wording::spans::text_span;
use quorum_cluster::{Address, LossReason, Packet, TraceEvent, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Message, VoteVerdict};
use quorum_sim::FlightId;
use quorum_words::key;

/// The maximum number of trace events listed as effects of a message's delivery.
const MAX_EFFECTS_SHOWN: usize = 6;

pub(super) fn explain(ctx: &Context, flight: FlightId) -> Explanation {
    let is_sending = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Sent { flight: id, .. } | TraceEventKind::Duplicated { flight: id, .. } if *id == flight);
    let fate = MessageFate::from_send(ctx, ctx.find_recent_event(&is_sending));
    let sent = fate.send_event.map(|sent| &sent.fact);
    let message = sent.and_then(|sent| Some((event_endpoints(sent)?, event_packet(sent)?)));
    let Some(((from, to), (_, packet))) = message else {
        return Explanation::new(OutcomeTone::Pending, key!("why.message.none"), &[]);
    };
    let label = ctx.names.packet_label(packet).label;
    let args = [
        ("label", TextSpan::Code(label)),
        ("from", address_span(ctx, from)),
        ("to", address_span(ctx, to)),
    ];
    let mut explanation = Explanation::new(OutcomeTone::Pending, key!("why.message?"), &args);
    explanation.add_event(ctx, fate.send_event);
    explanation.add_message_fate(ctx, fate);
    explanation
        .reasons
        .iter_mut()
        .for_each(|reason| reason.topic = None);
    if let Some(sent) = explanation.reasons.first_mut() {
        sent.topic = packet_topic(packet);
    }
    match fate.last_event.map(|end| (end, &end.fact)) {
        Some((end, TraceEventKind::Delivered { .. })) => {
            explanation.tone = OutcomeTone::Good;
            explanation.explain_effects(ctx, end);
        }
        Some((_, TraceEventKind::Lost { reason, .. })) => {
            explanation.tone = OutcomeTone::Bad;
            let is_blocked = matches!(reason, LossReason::Cut | LossReason::ReceiverCrashed);
            if let (Address::Member(from), Address::Member(to), true) = (from, to, is_blocked) {
                explanation.add(ctx.unreachable_reason(from, to));
            }
        }
        _ => {}
    }
    explanation.rule =
        raft_envelope(packet).and_then(|envelope| ctx.rule_view(related_rule(&envelope.message)));
    explanation
}

fn address_span(ctx: &Context, address: Address) -> TextSpan {
    match address {
        Address::Member(id) => ctx.name_span(id),
        client => text_span(client),
    }
}

/// Returns the *Why?* topic that a packet relates to: a client operation, a log entry or a vote.
fn packet_topic(packet: &Packet) -> Option<Topic> {
    let envelope = match packet {
        Packet::Request { operation, .. } | Packet::Response { operation, .. } => {
            return Some(Topic::Operation(*operation));
        }
        packet => raft_envelope(packet)?,
    };
    if let Message::AppendRequest { entries, .. } = &envelope.message {
        let last = entries.last()?;
        return Some(Topic::Entry(last.index, last.term));
    }
    let (is_request, pre) = classify_vote_message(&envelope.message)?;
    let (candidate, voter) = if is_request {
        (envelope.from, envelope.to)
    } else {
        (envelope.to, envelope.from)
    };
    Some(Topic::Vote {
        candidate,
        voter,
        term: envelope.term?,
        pre,
    })
}

impl Explanation {
    /// Explains what the receiver did when the message arrived, or that the message had no effect.
    fn explain_effects(&mut self, ctx: &Context, arrival: &TraceEvent) {
        let events = ctx.events_in_step(arrival.step);
        let learned = events.filter(|e| {
            matches!(
                e.fact,
                TraceEventKind::Learned { .. } | TraceEventKind::Returned { .. }
            )
        });
        let learned: Vec<&TraceEvent> = learned.collect();
        for event in learned.iter().rev().take(MAX_EFFECTS_SHOWN) {
            self.add_event(ctx, Some(event));
        }
        let arrived = event_packet(&arrival.fact).and_then(|(_, packet)| raft_envelope(packet));
        if learned.is_empty() && arrived.is_some() {
            self.add_text(
                Some(event_timeline_position(arrival)),
                key!("why.message.nothing"),
                &[],
            );
        }
    }
}

/// Returns the Raft rule that is most relevant to a message.
fn related_rule(message: &Message) -> Rule {
    match message {
        Message::AppendRequest { .. } | Message::AppendRejected { .. } => Rule::ConsistencyCheck,
        Message::AppendAccepted { .. } => Rule::DurableAck,
        Message::Heartbeat { .. } => Rule::SafeHeartbeatCommit,
        Message::HeartbeatResponse { .. } => Rule::CheckQuorum,
        Message::VoteRequest { .. } => Rule::UpToDateLog,
        Message::VoteResponse {
            verdict: VoteVerdict::Refused(reason),
        }
        | Message::PreVoteResponse {
            verdict: VoteVerdict::Refused(reason),
        } => refusal_rule(*reason),
        Message::VoteResponse { .. } => Rule::OneVotePerTerm,
        Message::PreVoteRequest { .. } | Message::PreVoteResponse { .. } => Rule::PreVote,
        Message::SnapshotRequest { .. } => Rule::SnapshotOnlyNewer,
        Message::TimeoutNow | Message::TransferLeader { .. } => Rule::LeaderStickiness,
        Message::Propose { .. } => Rule::MajorityQuorum,
        Message::Committed { .. } => Rule::CampaignAfterConf,
        Message::ReadIndexRequest { .. } | Message::ReadIndexResponse { .. } => {
            Rule::ReadFreshRound
        }
    }
}
