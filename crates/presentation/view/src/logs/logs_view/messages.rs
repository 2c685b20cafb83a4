//! The messages that travel between the rows of the *Logs* view. Heartbeats are left out, and so are messages that
//! can't arrive.

use super::Row;
use crate::facts::auto_speed::has_workload;
use crate::facts::flights::{default_label, labelled_flight};
use crate::logs::log_columns::Column;
use crate::model::frame::InFlightMessageView;
use crate::model::member_names::Names;
use crate::model::members::node_of;
use crate::model::packets::is_heartbeat_or_redundant;
use quorum_cluster::{Packet, World};
use quorum_raft::{Envelope, Message, NodeId, Term, VoteVerdict};
use quorum_timeline::Session;

/// More messages than this can't be followed.
const MAX_MESSAGES: usize = 50;
const MAX_LOOK_AHEAD_STEPS: u64 = 400;

/// A Raft message between two rows.
#[derive(Clone, PartialEq, Debug)]
pub struct RowMessage {
    pub flight: InFlightMessageView,
    /// The tops of the sender's and the receiver's row.
    pub from_top: f64,
    pub to_top: f64,
    pub is_response: bool,
    /// The position of the column and the term of each entry that is on screen.
    pub entries: Vec<(usize, Term)>,
    /// The symbol of a message without such entries.
    pub symbol: &'static str,
}

/// Returns the messages to and from the followers in `rows`. `tops` has the positions of all members' rows.
pub(super) fn row_messages(
    session: &Session,
    look_ahead_us: u64,
    rows: &[Row],
    tops: &[(NodeId, f64)],
    columns: &[Column],
    names: &Names,
) -> Vec<RowMessage> {
    let (mut messages, mut next_id) = (Vec::new(), 0);
    let top = |id| tops.iter().find(|it| it.0 == id).map(|it| it.1);
    let has_load = has_workload(session.world());
    let mut add_new = |world: &World| {
        let known = next_id;
        for (id, flight) in world.messages_in_flight().filter(|it| it.0.0 >= known) {
            next_id = next_id.max(id.0 + 1);
            if let Packet::Raft(sent) = &*flight.payload
                && messages.len() < MAX_MESSAGES
                && (is_probe(world, sent) || !is_heartbeat_or_redundant(world, &flight.payload))
                && let Some((symbol, is_response)) = symbol(world, sent, has_load)
                && can_arrive(world, sent)
                && rows
                    .iter()
                    .any(|it| it.member == if is_response { sent.from } else { sent.to })
                && let Some((from_top, to_top)) = top(sent.from).zip(top(sent.to))
            {
                let flight = labelled_flight((id, flight), world, names, &default_label);
                messages.push(RowMessage {
                    flight,
                    from_top,
                    to_top,
                    is_response,
                    entries: entries_on_screen(sent, columns),
                    symbol,
                });
            }
        }
    };
    add_new(session.world());
    if look_ahead_us > 0 && !has_load {
        session.look_ahead_within(look_ahead_us, MAX_LOOK_AHEAD_STEPS, &mut add_new);
    }
    messages
}

pub(super) fn can_arrive(world: &World, sent: &Envelope) -> bool {
    world.connected(sent.from, sent.to) && node_of(world, sent.to).is_some()
}

/// Returns whether a message is AppendEntries whose sender doesn't know that the previous entry matches.
pub(super) fn is_probe(world: &World, sent: &Envelope) -> bool {
    let progress = node_of(world, sent.from).and_then(|it| it.progress(sent.to));
    matches!(sent.message, Message::AppendRequest { prev_index, .. } if progress.is_some_and(|it| it.match_index < prev_index))
}

/// Returns a message's symbol and whether it is a response, or `None` if it isn't drawn.
fn symbol(world: &World, sent: &Envelope, has_load: bool) -> Option<(&'static str, bool)> {
    Some(match &sent.message {
        Message::AppendAccepted { .. } if has_load => return None,
        Message::AppendRequest { entries, .. } if has_load && entries.is_empty() => return None,
        Message::AppendRequest { .. } if !is_probe(world, sent) => ("•", false),
        Message::AppendRequest { .. }
        | Message::VoteRequest { .. }
        | Message::PreVoteRequest { .. } => ("?", false),
        Message::SnapshotRequest { .. } => ("S", false),
        Message::AppendAccepted { .. }
        | Message::VoteResponse {
            verdict: VoteVerdict::Granted,
        }
        | Message::PreVoteResponse {
            verdict: VoteVerdict::Granted,
        } => ("✓", true),
        Message::AppendRejected { .. }
        | Message::VoteResponse { .. }
        | Message::PreVoteResponse { .. } => ("✕", true),
        _ => return None,
    })
}

fn entries_on_screen(sent: &Envelope, columns: &[Column]) -> Vec<(usize, Term)> {
    let Message::AppendRequest {
        prev_index,
        entries,
        ..
    } = &sent.message
    else {
        return Vec::new();
    };
    let shown = columns.iter().enumerate().filter(|it| !it.1.is_collapsed);
    let entry =
        |index: u64| entries.get(usize::try_from(index.checked_sub(prev_index.0 + 1)?).ok()?);
    shown
        .filter_map(|(position, column)| Some((position, entry(column.first)?.term)))
        .collect()
}
