//! Faults, failures and other events that are reported as they happen.

use crate::explanations::inspector::checks::describe_violation;
use crate::explanations::inspector::why::Topic;
use crate::explanations::narrator::context::{ClientRequest, Facts};
use crate::explanations::narrator::placeholders::Placeholders;
use crate::explanations::narrator::statement::Source::Raft;
use crate::explanations::narrator::statement::{
    CLIENT, Instance, LEADER, Statement, new_statement, verbatim_statement, why,
};
use crate::facts::kubernetes::DemoClaim;
use crate::facts::write_state::EntryId;
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::model::members::node_of;
use crate::model::operation_lookup::find_operation;
use crate::model::packets::classify_vote_message;
use crate::text::wording::describe::is_described_by_its_effect;
use crate::text::wording::labels::client_name;
use quorum_cluster::{
    Action, Address, LossReason, OperationId, Packet, TraceEvent, TraceEventKind, WaitReason,
};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, Message, Role, RoleReason};
use quorum_sim::FlightId;
use quorum_timeline::Session;
use quorum_words::key;

#[derive(Clone, PartialEq, Debug)]
#[cfg_attr(test, derive(strum::VariantNames))]
pub(in crate::explanations::narrator) enum EventClaim {
    /// The event has just happened. It needs no explanation, like a fault that the user injected.
    Event(TraceEvent),
    /// A safety property has just been violated, or a member has just failed to start.
    Failure(TraceEvent),
    Kubernetes(DemoClaim),
    /// The user has just dropped a message.
    Dropped {
        flight: FlightId,
        from: Address,
        to: Address,
        content: Content,
    },
}

/// The content of a dropped message.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(in crate::explanations::narrator) enum Content {
    /// A request from a client, or a write that a follower has forwarded.
    Request(ClientRequest),
    Response(ClientRequest),
    /// The last of the entries in an AppendEntries request.
    Entry(EntryId),
    Acknowledgement,
    Heartbeat,
    Vote {
        is_request: bool,
        pre: bool,
    },
    /// Any other Raft message.
    Other,
}

impl EventClaim {
    #[rustfmt::skip]
    pub(crate) fn describe(&self, args: &mut Placeholders) -> Statement {
        match *self {
            Self::Event(ref event) | Self::Failure(ref event) => quote_event(args.session, event),
            Self::Kubernetes(demo) => verbatim_statement(vec![TextSpan::Text(demo.text())]),
            Self::Dropped { flight, from, to, content } => {
                for (name, address) in [("from", from), ("to", to)] {
                    match address {
                        Address::Member(id) => args.member(name, id),
                        Address::Client(id) => args.text(name, &client_name(id)),
                    };
                }
                describe_drop(content, args).with_details(Some(Topic::Message(flight))).warning()
            }
        }
    }
}

#[rustfmt::skip]
fn describe_drop(content: Content, args: &mut Placeholders) -> Statement {
    let client_waits = why!("answer.drop?", "answer.drop-client", CLIENT, ANY_MEMBER);
    let leader_retries = why!("answer.drop?", "answer.drop-replication", LEADER, CATCHING_UP);
    let is_tolerated = why!("answer.drop?", "answer.drop-other", LEADER, CATCHING_UP);
    match content {
        Content::Request(request) => {
            args.request(request);
            new_statement(key!("status.drop-value"), client_waits)
        }
        Content::Response(request) => {
            args.request(request);
            new_statement(key!("status.drop-response"), client_waits)
        }
        Content::Entry(entry) => {
            args.entry(entry);
            new_statement(key!("status.drop-value"), leader_retries)
        }
        Content::Acknowledgement => new_statement(key!("status.drop-ack"), leader_retries),
        Content::Vote { is_request, pre } => {
            args.vote(pre);
            let message = if is_request { key!("status.drop-vote-request") } else { key!("status.drop-vote-response") };
            new_statement(message, why!("answer.drop?", "answer.drop-vote", Raft(Rule::RandomTimeouts), CHOOSING_A_LEADER))
        }
        Content::Heartbeat => new_statement(key!("status.drop-heartbeat"), is_tolerated),
        Content::Other => new_statement(key!("status.drop-other"), is_tolerated),
    }
}

/// Reports an event in the words of the event list.
pub(super) fn quote_event(session: &Session, event: &TraceEvent) -> Statement {
    verbatim_statement(event_text(session, event)).with_instance(Instance::Step(event.step))
}

fn event_text(session: &Session, event: &TraceEvent) -> Vec<TextSpan> {
    let names = Names::from_world(session.world());
    if let TraceEventKind::Violated(violation) = &event.fact
        && session.checker().discarding_recovery().is_none()
    {
        return vec![TextSpan::Text(describe_violation(
            session, violation, &names,
        ))];
    }
    let description = names.describe_in_session(session, event);
    description.map(|it| it.spans).unwrap_or_default()
}

impl Facts<'_> {
    /// Reports a fault or a failure. `reports_all` adds crashes, partitions and elections, which other claims normally cover.
    pub(crate) fn fault(&self, event: &TraceEvent, reports_all: bool) -> Option<EventClaim> {
        let fact = &event.fact;
        if matches!(
            fact,
            TraceEventKind::Violated(_) | TraceEventKind::FailedToStart { .. }
        ) {
            return Some(EventClaim::Failure(event.clone()));
        }
        (is_fault(fact) || reports_all && changes_cluster_state(fact)).then(|| {
            self.dropped_message(fact)
                .unwrap_or_else(|| EventClaim::Event(event.clone()))
        })
    }

    fn dropped_message(&self, fact: &TraceEventKind) -> Option<EventClaim> {
        let TraceEventKind::Lost {
            flight,
            from,
            to,
            ref packet,
            ..
        } = *fact
        else {
            return None;
        };
        let request = |id| find_operation(self.session.operations(), id).map(ClientRequest::new);
        let content = match &**packet {
            Packet::Request { operation, .. } => Content::Request(request(*operation)?),
            Packet::Response { operation, .. } => Content::Response(request(*operation)?),
            Packet::Raft(sent) => match &sent.message {
                Message::Propose { entries } => Content::Request(request(
                    OperationId::from_payload(&entries.last()?.payload)?,
                )?),
                Message::AppendRequest { entries, .. } => entries
                    .last()
                    .map_or(Content::Other, |it| Content::Entry(EntryId::new(it))),
                Message::AppendAccepted { .. } => Content::Acknowledgement,
                Message::Heartbeat { .. } => Content::Heartbeat,
                other => {
                    classify_vote_message(other).map_or(Content::Other, |(is_request, pre)| {
                        Content::Vote { is_request, pre }
                    })
                }
            },
            _ => return None,
        };
        Some(EventClaim::Dropped {
            flight,
            from,
            to,
            content,
        })
    }

    /// Reports a member's decision that has no claim of its own, such as sending a snapshot.
    pub(crate) fn other_decision(&self, event: &TraceEvent) -> Option<EventClaim> {
        let TraceEventKind::Learned {
            member,
            event: decision,
        } = &event.fact
        else {
            return None;
        };
        let role = node_of(self.world, *member).map(|it| it.role());
        let is_notable = match decision {
            Event::CampaignRefused { .. }
            | Event::TransferStarted { .. }
            | Event::TransferAborted { .. } => true,
            Event::RoleChanged {
                reason: RoleReason::Removed,
                ..
            } => role.is_some(),
            _ if self.has_load => false,
            Event::ConfChanged { .. } => role == Some(Role::Leader),
            Event::SnapshotSent { .. }
            | Event::SnapshotRestored { .. }
            | Event::Compacted { .. }
            | Event::ConfChangeRefused { .. }
            | Event::Nonsense { .. } => role.is_some(),
            _ => false,
        };
        is_notable.then(|| EventClaim::Event(event.clone()))
    }
}

/// Returns whether an event is a crash, a restart, a partition, its healing or an election win.
fn changes_cluster_state(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Acted(action) => matches!(
            **action,
            Action::Restart { .. } | Action::Partition { .. } | Action::Heal
        ),
        TraceEventKind::Learned { event, .. } => matches!(
            event,
            Event::RoleChanged {
                role: Role::Leader,
                ..
            }
        ),
        _ => matches!(fact, TraceEventKind::Crashed { .. }),
    }
}

/// Returns whether an event is an action or a fault that no claim about the cluster's state would mention.
fn is_fault(fact: &TraceEventKind) -> bool {
    match fact {
        TraceEventKind::Acted(action) => {
            !changes_cluster_state(fact)
                && !action.is_setup()
                && !action.is_scheduling_decision()
                && !is_described_by_its_effect(action)
        }
        TraceEventKind::Lost { reason, .. } => *reason == LossReason::Dropped,
        TraceEventKind::Waiting { reason, .. } => *reason == WaitReason::Hand,
        TraceEventKind::Torn { .. }
        | TraceEventKind::Repaired { .. }
        | TraceEventKind::Ended { .. }
        | TraceEventKind::Refused { .. } => true,
        _ => false,
    }
}
