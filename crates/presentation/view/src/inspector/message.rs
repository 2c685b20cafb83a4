//! A message in full: which RPC it is, its fields, named as in the figures of the Raft paper, and what became of it.
//! What the paper does not have (pre-votes, read indexes) is named in the same style.

use crate::frame::MessageShape;
use crate::member_names::Names;
use crate::packets::{endpoints_of, packet_of};
use crate::wording::labels::{format_call, response_lines};
use quorum_cluster::{Address, LossReason, Packet, StateSnapshot, TraceEventKind, World};
use quorum_raft::{Entry, Envelope, Message, ReadRound, SnapshotData, Term, VoteVerdict};
use quorum_sim::{FlightId, HeldBy, SimTime};
use quorum_timeline::Session;
use quorum_words::tr;

/// A message in full.
#[derive(Clone, PartialEq, Debug)]
pub struct MessageView {
    pub id: FlightId,
    pub from: Address,
    pub to: Address,
    /// The label of its card.
    pub label: String,
    /// Request or reply.
    pub shape: MessageShape,
    /// The term that it carries; its hue.
    pub term: Option<Term>,
    /// What the paper calls it: `AppendEntries RPC`, `RequestVote reply`.
    pub kind: &'static str,
    /// Its fields: name and value.
    pub fields: Vec<(&'static str, String)>,
    pub sent: SimTime,
    pub state: MessageState,
}

/// Where a message is, or what became of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MessageState {
    /// In flight. Arrives at this time.
    Flying(SimTime),
    /// Held since this time; `true` if by hand, `false` if by its link.
    Held(SimTime, bool),
    /// Arrived at this time.
    Arrived(SimTime),
    /// Lost at this time.
    Lost(SimTime, LossReason),
}

/// How many facts before the playhead are searched for a message that is not in flight any more.
const MAX_EVENTS_SCANNED: usize = 20_000;

/// A message that is in flight, or was not long ago.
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
        let (_, packet) = packet_of(&event.fact).filter(|(flight, _)| *flight == id)?;
        Some(build_view(
            id,
            endpoints_of(&event.fact)?,
            sent,
            (packet, state),
            &names,
        ))
    })
}

fn in_flight_view(world: &World, id: FlightId, names: &Names) -> Option<MessageView> {
    let (_, flight) = world.messages_in_flight().find(|(other, _)| *other == id)?;
    let state = match flight.held {
        Some(hold) => MessageState::Held(hold.since, hold.by == HeldBy::Hand),
        None => MessageState::Flying(flight.arrives),
    };
    let ends = (flight.from, flight.to);
    Some(build_view(
        id,
        ends,
        flight.sent,
        (&flight.payload, state),
        names,
    ))
}

fn build_view(
    id: FlightId,
    (from, to): (Address, Address),
    sent: SimTime,
    (packet, state): (&Packet, MessageState),
    names: &Names,
) -> MessageView {
    let label = names.packet_label(packet);
    MessageView {
        id,
        from,
        to,
        label: label.label,
        shape: label.shape,
        term: label.term,
        kind: rpc_name(packet),
        fields: packet_fields(packet, names),
        sent,
        state,
    }
}

/// The paper's name for a message.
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
            term.into_iter()
                .chain(raft_fields(envelope, names))
                .collect()
        }
        Packet::Request { call, .. } => vec![("command", format_call(call))],
        Packet::Response { result, .. } => match result {
            Ok(response) => vec![
                ("revision", response.revision().0.to_string()),
                ("result", response_lines(response).join(" ")),
            ],
            Err(error) => vec![("error", error.to_string())],
        },
        // Other packets on etcd's connections have no fields: the label says it all.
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
            let bytes = tr!("field.bytes", n = snapshot_bytes(&snapshot.data));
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
        fields.push(("reason", names.refusal_words(refusal)));
    }
    fields
}

/// `[8 (term 3): name=joe, …]`
fn format_entries(entries: &[Entry], names: &Names) -> String {
    /// How many entries are shown; more are only counted.
    const MAX_ENTRIES: usize = 8;
    let shown = entries.iter().take(MAX_ENTRIES).map(|entry| {
        let label = names.entry_label(entry);
        match entry.index.0 {
            0 => label,
            index => tr!(
                "field.entry",
                index = index,
                term = entry.term,
                label = label
            ),
        }
    });
    let mut shown: Vec<String> = shown.collect();
    if entries.len() > MAX_ENTRIES {
        shown.push(tr!("field.more", n = (entries.len() - MAX_ENTRIES)));
    }
    format!("[{}]", shown.join(", "))
}

/// The size of a snapshot: etcd sends the file of its database.
fn snapshot_bytes(data: &SnapshotData) -> u64 {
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

    /// The first message of this kind that is sent.
    fn first_message(session: &mut Session, kind: &str) -> MessageView {
        for _ in 0..2_000 {
            let flights: Vec<FlightId> = session
                .world()
                .messages_in_flight()
                .map(|(id, _)| id)
                .collect();
            let mut views = flights
                .into_iter()
                .filter_map(|id| message_view(session, id));
            if let Some(view) = views.find(|view| view.kind == kind) {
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
        assert_eq!(
            field_names(&first_message(&mut session, "RequestVote RPC"))[..4],
            ["term", "candidateId", "lastLogIndex", "lastLogTerm"]
        );
        assert_eq!(
            field_names(&first_message(&mut session, "RequestVote reply")),
            ["term", "voteGranted"]
        );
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
        let MessageState::Flying(arrives) = view.state else {
            panic!("{view:?}");
        };
        session
            .act(Action::HoldMessage { flight: view.id })
            .unwrap();
        let held = message_view(&session, view.id).unwrap();
        assert_eq!(held.state, MessageState::Held(session.now(), true));
        session
            .act(Action::ReleaseMessage { flight: view.id })
            .unwrap();
        session.seek(arrives);
        session.advance(arrives.0);
        let landed = message_view(&session, view.id).unwrap();
        assert_eq!(landed.state, MessageState::Arrived(arrives));
        assert_eq!(landed.fields, view.fields);
    }

    #[test]
    fn dropped_message_is_shown_as_lost() {
        let mut session = new_session();
        let view = first_message(&mut session, "PreVote RPC");
        session
            .act(Action::DropMessage { flight: view.id })
            .unwrap();
        let lost = message_view(&session, view.id).unwrap();
        let now = session.now();
        assert_eq!(lost.state, MessageState::Lost(now, LossReason::Dropped));
        assert_eq!(message_view(&session, FlightId(u64::MAX)), None);
        assert_ne!(lost.to, Address::Member(NodeId(0)));
    }
}
