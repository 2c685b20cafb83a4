//! View model of the inspector's message page: a network message's RPC name, fields and delivery state. Names follow
//! the figures of the Raft paper; extensions such as pre-vote and ReadIndex are named in the same style.

use crate::model::member_names::Names;
use crate::model::packets::{event_endpoints, event_packet};
use crate::text::wording::labels::{format_call, response_lines};
use quorum_cluster::{Address, LossReason, Packet, StateSnapshot, TraceEventKind, World};
use quorum_raft::{Entry, Envelope, Message, ReadRound, SnapshotData, Term, VoteVerdict};
use quorum_sim::{FlightId, HeldBy, SimTime};
use quorum_timeline::Session;
use quorum_words::tr;

/// The details of a network message, as the inspector shows them.
#[derive(Clone, PartialEq, Debug)]
pub struct MessageView {
    pub id: FlightId,
    pub from: Address,
    pub to: Address,
    /// The short label that the message has on the stage (cluster diagram).
    pub label: String,
    /// The Raft term in the message, if any. The UI colours messages by term.
    pub term: Option<Term>,
    /// The RPC name in the style of the Raft paper: `AppendEntries RPC`, `RequestVote reply`.
    pub kind: &'static str,
    /// The name and formatted value of each message field.
    pub fields: Vec<(&'static str, String)>,
    pub sent: SimTime,
    pub state: MessageState,
}

/// The delivery state of a network message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageState {
    /// In flight, and due to arrive at this time.
    InFlight(SimTime),
    /// Delivery is suspended. Contains the time at which the suspension began, and whether the user suspended only this
    /// message (`true`) or its whole network link (`false`).
    Held(SimTime, bool),
    /// Delivered at this time.
    Arrived(SimTime),
    /// Lost at this time.
    Lost(SimTime, LossReason),
}

/// The maximum number of trace events before the playhead to search for a message that is no longer in flight.
const MAX_EVENTS_SCANNED: usize = 20_000;

/// Returns the details of a message that is in flight or was recently delivered or lost.
pub fn message_view(session: &Session, id: FlightId) -> Option<MessageView> {
    let names = Names::from_world(session.world());
    if let Some(view) = in_flight_view(session.world(), id, &names) {
        return Some(view);
    }
    let trace = session.trace();
    let mut events = trace.iter().rev().take(MAX_EVENTS_SCANNED);
    events.find_map(|event| {
        let (sent, state) = match event.fact {
            TraceEventKind::Delivered { sent, .. } => (sent, MessageState::Arrived(event.time)),
            TraceEventKind::Lost { sent, reason, .. } => {
                (sent, MessageState::Lost(event.time, reason))
            }
            _ => return None,
        };
        let (_, packet) = event_packet(&event.fact).filter(|(flight, _)| *flight == id)?;
        let ends = event_endpoints(&event.fact)?;
        Some(build_view(id, ends, sent, packet, state, &names))
    })
}

fn in_flight_view(world: &World, id: FlightId, names: &Names) -> Option<MessageView> {
    let (_, flight) = world.messages_in_flight().find(|(other, _)| *other == id)?;
    let state = match flight.held {
        Some(hold) => MessageState::Held(hold.since, hold.by == HeldBy::Hand),
        None => MessageState::InFlight(flight.arrives),
    };
    let (ends, packet) = ((flight.from, flight.to), &flight.payload);
    Some(build_view(id, ends, flight.sent, packet, state, names))
}

fn build_view(
    id: FlightId,
    (from, to): (Address, Address),
    sent: SimTime,
    packet: &Packet,
    state: MessageState,
    names: &Names,
) -> MessageView {
    let label = names.packet_label(packet);
    MessageView {
        id,
        from,
        to,
        label: label.label,
        term: label.term,
        kind: rpc_name(packet),
        fields: packet_fields(packet, names),
        sent,
        state,
    }
}

/// Returns a packet's RPC name in the style of the Raft paper.
fn rpc_name(packet: &Packet) -> &'static str {
    let envelope = match packet {
        Packet::Raft(envelope) => envelope,
        Packet::Request { .. } => return tr!("kind.request"),
        Packet::Response { .. } => return tr!("kind.reply"),
        _ => return tr!("kind.stream"),
    };
    match envelope.message {
        Message::AppendRequest { .. } => "AppendEntries RPC",
        Message::AppendAccepted { .. } | Message::AppendRejected { .. } => "AppendEntries reply",
        Message::Heartbeat { .. } => "AppendEntries RPC (heartbeat)",
        Message::HeartbeatResponse { .. } => "AppendEntries reply (heartbeat)",
        Message::VoteRequest { .. } => "RequestVote RPC",
        Message::VoteResponse { .. } | Message::Committed { .. } => "RequestVote reply",
        Message::PreVoteRequest { .. } => "PreVote RPC",
        Message::PreVoteResponse { .. } => "PreVote reply",
        Message::SnapshotRequest { .. } => "InstallSnapshot RPC",
        Message::TimeoutNow => "TimeoutNow RPC",
        Message::Propose { .. } => tr!("kind.proposal"),
        Message::ReadIndexRequest { .. } => "ReadIndex RPC",
        Message::ReadIndexResponse { .. } => "ReadIndex reply",
        Message::TransferLeader { .. } => "TransferLeadership RPC",
    }
}

/// The names and values of a message's fields.
type Fields = Vec<(&'static str, String)>;

fn packet_fields(packet: &Packet, names: &Names) -> Fields {
    match packet {
        Packet::Raft(envelope) => {
            let term = envelope.term.map(|term| ("term", term.to_string()));
            let fields = raft_fields(envelope, names);
            term.into_iter().chain(fields).collect()
        }
        Packet::Request { call, .. } => vec![("command", format_call(call))],
        Packet::Response { result, .. } => match result {
            Ok(response) => vec![
                ("revision", response.revision().0.to_string()),
                ("result", response_lines(response).join(" ")),
            ],
            Err(error) => vec![("error", error.to_string())],
        },
        // Other packets on etcd's connections have no fields beyond their label.
        _ => Vec::new(),
    }
}

fn raft_fields(envelope: &Envelope, names: &Names) -> Fields {
    fn text(value: impl ToString) -> String {
        value.to_string()
    }
    let from = || text(envelope.from);
    let round = |round: &Option<ReadRound>| round.map(|round| ("readRound", text(round.0)));
    match &envelope.message {
        Message::AppendRequest {
            prev_index,
            prev_term,
            entries,
            commit,
        } => vec![
            ("leaderId", from()),
            ("prevLogIndex", text(prev_index)),
            ("prevLogTerm", text(prev_term)),
            ("entries[]", format_entries(entries, names)),
            ("leaderCommit", text(commit)),
        ],
        Message::AppendAccepted { match_index } => {
            vec![("success", text(true)), ("matchIndex", text(match_index))]
        }
        Message::AppendRejected {
            prev_index,
            hint_index,
            hint_term,
        } => vec![
            ("success", text(false)),
            ("prevLogIndex", text(prev_index)),
            ("hintIndex", text(hint_index)),
            ("hintTerm", text(hint_term)),
        ],
        Message::Heartbeat {
            commit, round: id, ..
        } => {
            let mut fields = vec![("leaderId", from()), ("entries[]", text("[]"))];
            fields.push(("leaderCommit", text(commit)));
            fields.extend(round(id));
            fields
        }
        Message::HeartbeatResponse { round: id, .. } => {
            let success = Some(("success", text(true)));
            success.into_iter().chain(round(id)).collect()
        }
        Message::VoteRequest {
            last_index,
            last_term,
            transfer,
        } => vec![
            ("candidateId", from()),
            ("lastLogIndex", text(last_index)),
            ("lastLogTerm", text(last_term)),
            ("leadershipTransfer", text(transfer)),
        ],
        Message::PreVoteRequest {
            last_index,
            last_term,
        } => vec![
            ("candidateId", from()),
            ("lastLogIndex", text(last_index)),
            ("lastLogTerm", text(last_term)),
        ],
        Message::VoteResponse { verdict } | Message::PreVoteResponse { verdict } => {
            vote_fields(verdict, names)
        }
        Message::SnapshotRequest { snapshot } => {
            let bytes = tr!("field.bytes", n = snapshot_size(&snapshot.data));
            vec![
                ("leaderId", from()),
                ("lastIncludedIndex", text(snapshot.index)),
                ("lastIncludedTerm", text(snapshot.term)),
                ("data[]", bytes),
            ]
        }
        Message::TimeoutNow => Vec::new(),
        Message::Propose { entries } => vec![("entries[]", format_entries(entries, names))],
        Message::ReadIndexRequest { read } => vec![("read", text(read.id))],
        Message::ReadIndexResponse { read, index } => {
            vec![("read", text(read.id)), ("readIndex", text(index))]
        }
        Message::TransferLeader { target } => vec![("target", text(target))],
        Message::Committed { index, term } => {
            vec![("commitIndex", text(index)), ("commitTerm", text(term))]
        }
    }
}

fn vote_fields(verdict: &VoteVerdict, names: &Names) -> Fields {
    let is_granted = *verdict == VoteVerdict::Granted;
    let mut fields = vec![("voteGranted", is_granted.to_string())];
    if let VoteVerdict::Refused(refusal) = verdict {
        fields.push(("reason", names.vote_refusal_text(refusal)));
    }
    fields
}

/// Formats log entries as `[8 (term 3): name=joe, …]`.
fn format_entries(entries: &[Entry], names: &Names) -> String {
    /// The maximum number of entries listed. The rest are only counted.
    const MAX_ENTRIES: usize = 8;
    let shown = entries.iter().take(MAX_ENTRIES).map(|entry| {
        let (label, term) = (names.entry_label(entry), entry.term);
        match entry.index.0 {
            0 => label,
            index => tr!("field.entry", index = index, term = term, label = label),
        }
    });
    let mut shown: Vec<String> = shown.collect();
    if entries.len() > MAX_ENTRIES {
        shown.push(tr!("field.more", n = (entries.len() - MAX_ENTRIES)));
    }
    format!("[{}]", shown.join(", "))
}

/// Returns the size of a snapshot in bytes: that of the database file, which is what etcd sends.
fn snapshot_size(data: &SnapshotData) -> u64 {
    StateSnapshot::from_snapshot_data(data).map_or(0, |state| state.store().size_in_use())
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{Action, WorldOptions};
    use quorum_raft::NodeId;

    fn new_session() -> Session {
        Session::new(WorldOptions::with_members(3), 7).unwrap()
    }

    /// Steps the simulation until a message with the RPC name `kind` is in flight, and returns that message.
    fn first_message(session: &mut Session, kind: &str) -> MessageView {
        for _ in 0..2_000 {
            let found = session
                .world()
                .messages_in_flight()
                .filter_map(|(id, _)| message_view(session, id))
                .find(|view| view.kind == kind);
            if let Some(view) = found {
                return view;
            }
            assert!(session.step());
        }
        panic!("no {kind}");
    }

    fn field_names(view: &MessageView) -> Vec<&'static str> {
        view.fields.iter().map(|(name, _)| *name).collect()
    }

    #[test]
    fn fields_have_the_names_of_figure_2() {
        let mut session = new_session();
        let request = field_names(&first_message(&mut session, "RequestVote RPC"));
        let expected = ["term", "candidateId", "lastLogIndex", "lastLogTerm"];
        assert_eq!(request[..4], expected);
        let reply = first_message(&mut session, "RequestVote reply");
        assert_eq!(field_names(&reply), ["term", "voteGranted"]);
        let append = first_message(&mut session, "AppendEntries RPC");
        assert_eq!(
            field_names(&append),
            [
                "term",
                "leaderId",
                "prevLogIndex",
                "prevLogTerm",
                "entries[]",
                "leaderCommit"
            ]
        );
        assert_eq!(append.fields[4].1, "[1 (term 1): ∅]");
        let reply = first_message(&mut session, "AppendEntries reply");
        assert_eq!(field_names(&reply), ["term", "success", "matchIndex"]);
    }

    #[test]
    fn state_goes_from_in_flight_to_held_to_arrived() {
        let mut session = new_session();
        let view = first_message(&mut session, "PreVote RPC");
        let MessageState::InFlight(arrives) = view.state else {
            panic!("{view:?}");
        };
        let flight = view.id;
        session.act(Action::HoldMessage { flight }).unwrap();
        let held = message_view(&session, view.id).unwrap();
        assert_eq!(held.state, MessageState::Held(session.now(), true));
        session.act(Action::ReleaseMessage { flight }).unwrap();
        session.seek(arrives);
        session.advance(arrives.0);
        let landed = message_view(&session, view.id).unwrap();
        assert_eq!(landed.state, MessageState::Arrived(arrives));
        assert_eq!(landed.fields, view.fields);
    }

    #[test]
    fn dropped_message_is_shown_as_lost() {
        let mut session = new_session();
        let flight = first_message(&mut session, "PreVote RPC").id;
        session.act(Action::DropMessage { flight }).unwrap();
        let lost = message_view(&session, flight).unwrap();
        let now = session.now();
        assert_eq!(lost.state, MessageState::Lost(now, LossReason::Dropped));
        assert_eq!(message_view(&session, FlightId(u64::MAX)), None);
        assert_ne!(lost.to, Address::Member(NodeId(0)));
    }
}
