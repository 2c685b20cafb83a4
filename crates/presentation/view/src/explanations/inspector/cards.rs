//! View models of the member card and the message card: short forms of the inspector's pages, with a few actions.

use super::member::disk_view;
use super::message::{MessageView, message_view};
use super::receiver_checks::{ReceiverChecks, find_receipt, rules_for};
use crate::facts::receipts::recent_receipts;
use crate::model::frame::{KeyView, MemberView, RoleView};
use crate::model::member_moves::move_member_action;
use crate::model::member_names::Names;
use crate::model::members::connected_groups;
use crate::text::wording::describe::{HEADLINE_VISIBLE_US, entry_range_text};
use crate::text::wording::labels::format_call;
use crate::text::wording::text_width::truncate_command;
use quorum_cluster::{Action, Packet};
use quorum_raft::{Entry, Message, Payload, VoteVerdict};
use quorum_sim::FlightId;
use quorum_timeline::Session;
use quorum_words::{key, tr, tr_with};

/// The maximum width of a command or an entry in a sentence, in monospace columns.
const MAX_COMMAND_WIDTH: usize = 24;

/// A button on a card.
#[derive(Clone, PartialEq, Debug)]
pub struct CardAction {
    pub label: String,
    pub action: Action,
}

/// A member's state, and the faults that apply to it.
#[derive(Clone, PartialEq, Debug)]
pub struct MemberCard {
    pub member: MemberView,
    /// The first keys in the member's store. If the member is down, they come from its disk.
    pub keys: Vec<KeyView>,
    /// The number of keys omitted from `keys`.
    pub omitted_keys: usize,
    pub actions: Vec<CardAction>,
}

/// A message, its receiver's checks, and the action that drops it.
#[derive(Clone, PartialEq, Debug)]
pub struct MessageCard {
    pub message: MessageView,
    pub description: String,
    pub checks: Option<ReceiverChecks>,
    pub actions: Vec<CardAction>,
}

impl CardAction {
    fn new(label: &str, action: Action) -> CardAction {
        CardAction {
            label: label.to_owned(),
            action,
        }
    }
}

impl MemberCard {
    pub fn new(session: &Session, member: &MemberView) -> MemberCard {
        let (keys, omitted_keys) = match disk_view(session, member.id) {
            Some(disk) => (disk.keys, disk.omitted_keys),
            None => {
                let server = session.world().member(member.id).and_then(|it| it.server());
                let count = server.map_or(0, |it| it.store().iter().count());
                (member.keys.clone(), count.saturating_sub(member.keys.len()))
            }
        };
        MemberCard {
            member: member.clone(),
            keys,
            omitted_keys,
            actions: member_actions(session, member),
        }
    }
}

fn member_actions(session: &Session, view: &MemberView) -> Vec<CardAction> {
    let (world, member) = (session.world(), view.id);
    let mut actions = vec![match view.role {
        RoleView::Crashed => CardAction::new(tr!("command.restart"), Action::Restart { member }),
        _ => CardAction::new(tr!("command.crash"), Action::Crash { member }),
    }];
    let mut offer_move = |label: &str, peer| {
        actions
            .extend(move_member_action(world, member, peer).map(|it| CardAction::new(label, it)));
    };
    offer_move(tr!("command.isolate"), None);
    let sides = connected_groups(world);
    for side in &sides {
        let label = match sides.len() {
            2 if sides.contains(&vec![member]) => tr!("command.rejoin").to_owned(),
            2 => tr!("card.move").to_owned(),
            _ => tr!(
                "card.move-to",
                member = Names::from_world(world).member(side[0])
            ),
        };
        offer_move(&label, Some(side[0]));
    }
    if !matches!(view.role, RoleView::Crashed | RoleView::Leader) {
        actions.push(CardAction::new(
            tr!("command.time-out"),
            Action::TimeOutNow { member },
        ));
    }
    actions
}

impl MessageCard {
    /// Returns the card of a message in flight, or of a Raft message that was recently delivered.
    pub fn new(session: &Session, id: FlightId) -> Option<MessageCard> {
        let (message, names) = (
            message_view(session, id)?,
            Names::from_world(session.world()),
        );
        let flight = session.world().messages_in_flight().find(|it| it.0 == id);
        let drop =
            flight.map(|_| CardAction::new(tr!("card.drop"), Action::DropMessage { flight: id }));
        Some(MessageCard {
            description: match flight {
                Some((_, flight)) => describe(&flight.payload, &message, &names),
                None => describe(
                    &Packet::Raft(find_receipt(session, id)?.envelope.clone()),
                    &message,
                    &names,
                ),
            },
            checks: ReceiverChecks::new(session, id),
            message,
            actions: drop.into_iter().collect(),
        })
    }

    /// Returns the card of the AppendEntries or RequestVote message that was just delivered. Like the narrator, it
    /// prefers one that was rejected or that truncated a log.
    pub fn just_delivered(session: &Session) -> Option<MessageCard> {
        let mut receipts = recent_receipts(session, HEADLINE_VISIBLE_US);
        receipts.retain(|it| rules_for(&it.envelope.message).is_some());
        let notable = receipts.iter().find(|it| {
            it.is_rejected()
                || it.truncation().is_some()
                || matches!(it.verdict(), Some(VoteVerdict::Refused(_)))
        });
        MessageCard::new(session, notable.or(receipts.first())?.flight)
    }
}

/// Says in one sentence what the sender wants of the receiver.
fn describe(packet: &Packet, view: &MessageView, names: &Names) -> String {
    let content = |entry: &Entry| match entry.payload {
        Payload::Noop => tr!("value.no-op").to_owned(),
        _ => truncate_command(&names.entry_label(entry), MAX_COMMAND_WIDTH),
    };
    let none = String::new;
    let (text, what) = match packet {
        Packet::Request { call, .. } => (
            key!("card.request"),
            truncate_command(&format_call(call), MAX_COMMAND_WIDTH),
        ),
        Packet::Response { result: Ok(_), .. } => (key!("card.response"), none()),
        Packet::Response { .. } => (key!("card.error"), none()),
        Packet::Raft(sent) => match &sent.message {
            Message::AppendRequest {
                entries,
                commit,
                prev_index,
                ..
            } => match &entries[..] {
                [] if prev_index > commit => (key!("card.probe"), prev_index.to_string()),
                [] => (key!("card.commit"), commit.to_string()),
                [entry] => (
                    key!("card.append"),
                    tr!("card.entry", content = content(entry), index = entry.index),
                ),
                [first, .., last] => (
                    key!("card.append"),
                    entry_range_text(Some((first.index, last.index))),
                ),
            },
            Message::AppendAccepted { match_index } => {
                (key!("card.accepted"), match_index.to_string())
            }
            Message::AppendRejected { prev_index, .. } => {
                (key!("card.rejected"), prev_index.to_string())
            }
            Message::Heartbeat { round: None, .. } => (key!("card.heartbeat"), none()),
            Message::Heartbeat { .. } => (key!("card.read-heartbeat"), none()),
            Message::HeartbeatResponse { .. } => (key!("card.heartbeat-response"), none()),
            Message::VoteRequest { .. } => (key!("card.vote"), none()),
            Message::PreVoteRequest { .. } => (key!("card.pre-vote"), none()),
            Message::VoteResponse {
                verdict: VoteVerdict::Granted,
            } => (key!("card.vote-granted"), none()),
            Message::PreVoteResponse {
                verdict: VoteVerdict::Granted,
            } => (key!("card.pre-vote-granted"), none()),
            Message::VoteResponse { .. } => (key!("card.denied"), tr!("status.a-vote").to_owned()),
            Message::PreVoteResponse { .. } => {
                (key!("card.denied"), tr!("status.a-pre-vote").to_owned())
            }
            Message::Propose { entries } if entries.len() == 1 => {
                (key!("card.propose"), content(&entries[0]))
            }
            Message::ReadIndexRequest { .. } => (key!("card.read-index"), none()),
            Message::ReadIndexResponse { index, .. } => {
                (key!("card.read-index-response"), index.to_string())
            }
            _ => (key!("card.request"), view.label.clone()),
        },
        _ => (key!("card.request"), view.label.clone()),
    };
    let (from, to) = (names.address_name(view.from), names.address_name(view.to));
    tr_with(
        text,
        &[
            ("from", &from),
            ("to", &to),
            ("what", &what),
            ("term", &view.term.unwrap_or_default()),
        ],
    )
}
