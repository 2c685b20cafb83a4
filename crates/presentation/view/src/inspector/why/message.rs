//! What does a message say, and what became of it?

use super::case::{Case, envelope};
use super::vote::MessageFate;
use super::{Tone, Topic, Why};
use crate::frame::Span;
use crate::packets::{at, ends_of, flight_of, vote_of};
use crate::wording::phrase::word;
use quorum_cluster::{Address, LossReason, Packet, TraceEvent, TraceEventKind};
use quorum_raft::Message;
use quorum_raft::rules::Rule;
use quorum_sim::FlightId;
use quorum_words::key;

/// How many facts of the step in which a message arrived are shown.
const CONSEQUENCES: usize = 6;

pub(super) fn why(case: &Case, flight: FlightId) -> Why {
    let is_sending = |fact: &TraceEventKind| matches!(fact, TraceEventKind::Sent { flight: id, .. } | TraceEventKind::Duplicated { flight: id, .. } if *id == flight);
    let way = MessageFate::of(case, case.recent(&is_sending));
    let sent = way.sent.map(|sent| &sent.fact);
    let message = sent.and_then(|sent| Some((ends_of(sent)?, flight_of(sent)?)));
    let Some(((from, to), (_, packet))) = message else {
        return Why::new(Tone::Open, key!("why.message.none"), &[]);
    };
    let fills = [
        ("label", Span::Code(case.names.packet_label(packet).label)),
        ("from", name(case, from)),
        ("to", name(case, to)),
    ];
    let mut why = Why::new(Tone::Open, key!("why.message?"), &fills);
    why.tell(case, way.sent);
    why.fate(case, way);
    why.chain.iter_mut().for_each(|reason| reason.topic = None);
    if let Some(sent) = why.chain.first_mut() {
        sent.topic = about(packet);
    }
    match way.end.map(|end| (end, &end.fact)) {
        Some((end, TraceEventKind::Delivered { .. })) => {
            why.tone = Tone::Good;
            why.consequences(case, end);
        }
        Some((_, TraceEventKind::Lost { reason, .. })) => {
            why.tone = Tone::Bad;
            let is_barred = matches!(reason, LossReason::Cut | LossReason::ReceiverCrashed);
            if let (Address::Member(from), Address::Member(to), true) = (from, to, is_barred) {
                why.add(case.barrier(from, to));
            }
        }
        _ => {}
    }
    why.rule = envelope(packet).and_then(|envelope| case.rule(rule(&envelope.message)));
    why
}

fn name(case: &Case, address: Address) -> Span {
    match address {
        Address::Member(id) => case.member(id),
        client => word(client),
    }
}

/// What the message is about.
fn about(packet: &Packet) -> Option<Topic> {
    let envelope = match packet {
        Packet::Request { operation, .. } | Packet::Response { operation, .. } => {
            return Some(Topic::Operation(*operation));
        }
        packet => envelope(packet)?,
    };
    if let Message::AppendRequest { entries, .. } = &envelope.message {
        let last = entries.last()?;
        return Some(Topic::Entry(last.index, last.term));
    }
    let (asks, pre) = vote_of(&envelope.message)?;
    let (candidate, voter) = match asks {
        true => (envelope.from, envelope.to),
        false => (envelope.to, envelope.from),
    };
    Some(Topic::Vote {
        candidate,
        voter,
        term: envelope.term?,
        pre,
    })
}

impl Why {
    /// Adds what happened in the step in which the message arrived.
    fn consequences(&mut self, case: &Case, arrival: &TraceEvent) {
        let facts = case.step(arrival.step);
        let learned = facts.filter(|e| {
            matches!(
                e.fact,
                TraceEventKind::Learned { .. } | TraceEventKind::Returned { .. }
            )
        });
        let learned: Vec<&TraceEvent> = learned.collect();
        for event in learned.iter().rev().take(CONSEQUENCES) {
            self.tell(case, Some(event));
        }
        let arrived = flight_of(&arrival.fact).and_then(|(_, packet)| envelope(packet));
        if learned.is_empty() && arrived.is_some() {
            self.say(Some(at(arrival)), key!("why.message.nothing"), &[]);
        }
    }
}

/// The rule that the message serves.
fn rule(message: &Message) -> Rule {
    match message {
        Message::AppendRequest { .. } | Message::AppendRejected { .. } => Rule::ConsistencyCheck,
        Message::AppendAccepted { .. } => Rule::DurableAck,
        Message::Heartbeat { .. } => Rule::SafeHeartbeatCommit,
        Message::HeartbeatResponse { .. } => Rule::CheckQuorum,
        Message::VoteRequest { .. } => Rule::UpToDateLog,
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
