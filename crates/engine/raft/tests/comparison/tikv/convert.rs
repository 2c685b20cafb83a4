//! Conversions between Quorum's types and TiKV's. They translate field by field, and decide nothing.

use bytes::{Buf, Bytes};
use quorum_raft::*;
use raft::eraftpb::{self, MessageType};

/// A rejected vote. TiKV sends no reason, so this one is a placeholder, which Quorum only displays.
pub(crate) const REJECTED: VoteVerdict = VoteVerdict::Refused(VoteRefusal::MayHavePromised);

pub(crate) fn optional_id(id: u64) -> Option<NodeId> {
    (id != raft::INVALID_ID).then_some(NodeId(id))
}

pub(crate) fn hard_state_to_tikv(state: HardState) -> eraftpb::HardState {
    eraftpb::HardState {
        term: state.term.0,
        vote: state.vote.map_or(raft::INVALID_ID, |id| id.0),
        commit: state.commit.0,
        ..Default::default()
    }
}

pub(crate) fn hard_state_from_tikv(state: &eraftpb::HardState) -> HardState {
    HardState {
        term: Term(state.term),
        vote: optional_id(state.vote),
        commit: Index(state.commit),
    }
}

pub(crate) fn entry_to_tikv(entry: &Entry) -> eraftpb::Entry {
    eraftpb::Entry {
        term: entry.term.0,
        index: entry.index.0,
        data: match &entry.payload {
            Payload::Noop => Bytes::new(),
            Payload::Command(command) => command.clone(),
            Payload::ConfChange(_) => unreachable!("the membership never changes"),
        },
        ..Default::default()
    }
}

pub(crate) fn entry_from_tikv(entry: &eraftpb::Entry) -> Entry {
    Entry {
        term: Term(entry.term),
        index: Index(entry.index),
        payload: if entry.data.is_empty() {
            Payload::Noop
        } else {
            Payload::Command(entry.data.clone())
        },
    }
}

/// Encodes a heartbeat's `sent_at` and `round` as its context, which a TiKV follower echoes. A TiKV leader's heartbeat
/// has no context, and gets none back.
fn encode_context(round: Option<ReadRound>, sent_at: u64) -> Bytes {
    let fields = match round {
        None if sent_at == 0 => vec![],
        None => vec![sent_at],
        Some(round) => vec![sent_at, round.0],
    };
    fields.into_iter().flat_map(u64::to_be_bytes).collect()
}

fn decode_context(mut context: &[u8]) -> (Option<ReadRound>, u64) {
    let sent_at = context.try_get_u64().unwrap_or(0);
    (context.try_get_u64().ok().map(ReadRound), sent_at)
}

/// Converts a message. Returns `None` for [`Message::Committed`], which TiKV lacks and only membership changes need.
pub(crate) fn message_to_tikv(envelope: &Envelope) -> Option<eraftpb::Message> {
    let mut tikv = eraftpb::Message {
        from: envelope.from.0,
        to: envelope.to.0,
        term: envelope.term.map_or(0, |term| term.0),
        ..Default::default()
    };
    tikv.msg_type = match &envelope.message {
        Message::AppendRequest {
            prev_index,
            prev_term,
            entries,
            commit,
        } => {
            (tikv.index, tikv.log_term, tikv.commit) = (prev_index.0, prev_term.0, commit.0);
            tikv.entries = entries.iter().map(entry_to_tikv).collect();
            MessageType::MsgAppend
        }
        Message::AppendAccepted { match_index } => {
            tikv.index = match_index.0;
            MessageType::MsgAppendResponse
        }
        Message::AppendRejected {
            prev_index,
            hint_index,
            hint_term,
        } => {
            (tikv.index, tikv.reject) = (prev_index.0, true);
            (tikv.reject_hint, tikv.log_term) = (hint_index.0, hint_term.0);
            MessageType::MsgAppendResponse
        }
        Message::Heartbeat {
            commit,
            round,
            sent_at,
        } => {
            (tikv.commit, tikv.context) = (commit.0, encode_context(*round, *sent_at));
            MessageType::MsgHeartbeat
        }
        Message::HeartbeatResponse { round, sent_at } => {
            tikv.context = encode_context(*round, *sent_at);
            MessageType::MsgHeartbeatResponse
        }
        Message::VoteRequest {
            last_index,
            last_term,
            transfer,
        } => {
            (tikv.index, tikv.log_term) = (last_index.0, last_term.0);
            if *transfer {
                tikv.context = Bytes::from_static(raft::CAMPAIGN_TRANSFER);
            }
            MessageType::MsgRequestVote
        }
        Message::VoteResponse { verdict } => {
            tikv.reject = *verdict != VoteVerdict::Granted;
            MessageType::MsgRequestVoteResponse
        }
        Message::PreVoteRequest {
            last_index,
            last_term,
        } => {
            (tikv.index, tikv.log_term) = (last_index.0, last_term.0);
            MessageType::MsgRequestPreVote
        }
        Message::PreVoteResponse { verdict } => {
            tikv.reject = *verdict != VoteVerdict::Granted;
            MessageType::MsgRequestPreVoteResponse
        }
        Message::Propose { entries } => {
            tikv.entries = entries.iter().map(entry_to_tikv).collect();
            MessageType::MsgPropose
        }
        Message::Committed { .. } => return None,
        other => panic!("the comparison doesn't cover {other:?}"),
    };
    Some(tikv)
}

/// Converts a message of `sender`. The message's own `from` differs in a proposal that is forwarded a second time.
pub(crate) fn message_from_tikv(sender: NodeId, tikv: &eraftpb::Message) -> Envelope {
    let (index, log_term, commit) = (Index(tikv.index), Term(tikv.log_term), Index(tikv.commit));
    let entries = || tikv.entries.iter().map(entry_from_tikv).collect();
    let (round, sent_at) = decode_context(&tikv.context);
    let verdict = if tikv.reject {
        REJECTED
    } else {
        VoteVerdict::Granted
    };
    let message = match tikv.msg_type {
        MessageType::MsgAppend => Message::AppendRequest {
            prev_index: index,
            prev_term: log_term,
            entries: entries(),
            commit,
        },
        MessageType::MsgAppendResponse if tikv.reject => Message::AppendRejected {
            prev_index: index,
            hint_index: Index(tikv.reject_hint),
            hint_term: log_term,
        },
        MessageType::MsgAppendResponse => Message::AppendAccepted { match_index: index },
        MessageType::MsgHeartbeat => Message::Heartbeat {
            commit,
            round,
            sent_at,
        },
        MessageType::MsgHeartbeatResponse => Message::HeartbeatResponse { round, sent_at },
        MessageType::MsgRequestVote => Message::VoteRequest {
            last_index: index,
            last_term: log_term,
            transfer: tikv.context == raft::CAMPAIGN_TRANSFER,
        },
        MessageType::MsgRequestVoteResponse => Message::VoteResponse { verdict },
        MessageType::MsgRequestPreVote => Message::PreVoteRequest {
            last_index: index,
            last_term: log_term,
        },
        MessageType::MsgRequestPreVoteResponse => Message::PreVoteResponse { verdict },
        MessageType::MsgPropose => Message::Propose { entries: entries() },
        other => panic!("the comparison doesn't cover {other:?}"),
    };
    Envelope {
        from: sender,
        to: NodeId(tikv.to),
        // TiKV gives a forwarded proposal the term 0.
        term: (tikv.msg_type != MessageType::MsgPropose).then_some(Term(tikv.term)),
        message,
    }
}
