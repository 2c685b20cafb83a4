//! A message in the voice of its sender.

use crate::frame::MessageShape;
use crate::member_names::Names;
use crate::wording::labels::format_call;
use crate::wording::names::duration;
use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Envelope, Index, Message, Payload, Term, VoteVerdict};
use quorum_sim::SimTime;
use quorum_words::{Key, key, tr, tr_with};

/// A message that has come.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReceivedMessage {
    pub from: Address,
    pub sender: String,
    /// What kind of message it is; and its age, unless it has come just now.
    pub label: String,
    /// The term that it carries.
    pub term: Option<Term>,
    pub lines: Vec<TermSentence>,
}

/// A sentence, in three pieces. The one in the middle names a term, and has its hue.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TermSentence {
    pub before: String,
    pub term: Option<(Term, String)>,
    pub after: String,
}

impl TermSentence {
    /// A sentence of the catalogue, in which `{term}` stands for `term 3`, and `{what}` for something else.
    pub(super) fn from_key(key: Key, term: Term, arg: &dyn std::fmt::Display) -> TermSentence {
        const TERM_PLACEHOLDER: char = '\0';
        let text = tr_with(key, &[("term", &TERM_PLACEHOLDER), ("what", arg)]);
        match text
            .rsplit_once(TERM_PLACEHOLDER)
            .filter(|_| tr(key).contains("{term}"))
        {
            Some((before, after)) => TermSentence {
                before: before.to_owned(),
                term: Some((term, tr!("know.term", n = term))),
                after: after.to_owned(),
            },
            None => TermSentence::plain(text),
        }
    }

    pub(super) fn plain(before: String) -> TermSentence {
        TermSentence {
            before,
            ..TermSentence::default()
        }
    }
}

impl std::fmt::Display for TermSentence {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let term = self.term.as_ref().map_or("", |(_, label)| label);
        write!(f, "{}{term}{}", self.before, self.after)
    }
}

pub(super) fn describe_delivery(
    arrival: &TraceEvent,
    now: SimTime,
    names: &Names,
) -> Option<ReceivedMessage> {
    let TraceEventKind::Delivered { from, packet, .. } = &arrival.fact else {
        return None;
    };
    let label = names.packet_label(packet);
    let lines = match &**packet {
        Packet::Raft(envelope) => describe_raft_message(envelope, names),
        Packet::Request { call, .. } => vec![TermSentence::plain(format_call(call))],
        _ => Vec::new(),
    };
    let kind = match (from, label.shape) {
        (Address::Client(_), _) => tr!("know.request").to_owned(),
        (_, MessageShape::Request) => label.label,
        _ => tr!("know.answer").to_owned(),
    };
    Some(ReceivedMessage {
        from: *from,
        sender: names.address_name(*from),
        label: match now.since(arrival.time) {
            ..500 => kind,
            us => tr!("know.ago", what = kind, time = duration(us)),
        },
        term: label.term,
        lines: if lines.is_empty() {
            vec![TermSentence::plain(label.description)]
        } else {
            lines
        },
    })
}

/// What the messages of the paper say. The others have no words here.
fn describe_raft_message(envelope: &Envelope, names: &Names) -> Vec<TermSentence> {
    let term = envelope.term.unwrap_or_default();
    let in_term = |key: Key| TermSentence::from_key(key, term, &"");
    let log = |last: Index, last_term: Term| match last {
        Index(0) => in_term(key!("know.says.empty")),
        _ => TermSentence::from_key(key!("know.says.last"), last_term, &last),
    };
    let (leads, is_term) = (
        in_term(key!("know.says.lead")),
        in_term(key!("know.says.term")),
    );
    match &envelope.message {
        Message::VoteRequest {
            last_index,
            last_term,
            ..
        } => {
            vec![
                in_term(key!("know.says.vote")),
                log(*last_index, *last_term),
            ]
        }
        Message::PreVoteRequest {
            last_index,
            last_term,
        } => {
            vec![
                in_term(key!("know.says.pre-vote")),
                log(*last_index, *last_term),
            ]
        }
        Message::VoteResponse { verdict } => vec![in_term(match verdict {
            VoteVerdict::Granted => key!("know.says.granted"),
            VoteVerdict::Refused(_) => key!("know.says.refused"),
        })],
        Message::AppendRequest {
            prev_index,
            prev_term,
            entries,
            commit,
        } => {
            let store = match &entries[..] {
                [] => TermSentence::from_key(key!("know.says.commit"), term, commit),
                [entry] => {
                    let label = match entry.payload {
                        Payload::Noop => tr!("value.no-op").to_owned(),
                        _ => names.entry_label(entry),
                    };
                    let index = entry.index;
                    TermSentence::plain(tr!("know.says.store", index = index, label = label))
                }
                [first, .., last] => TermSentence::plain(tr!(
                    "know.says.store-many",
                    first = first.index,
                    last = last.index
                )),
            };
            let before = TermSentence::from_key(key!("know.says.before"), *prev_term, prev_index);
            let before = (*prev_index > Index(0)).then_some(before);
            [leads, store].into_iter().chain(before).collect()
        }
        Message::Heartbeat {
            commit: Index(0), ..
        } => vec![leads],
        Message::Heartbeat { commit, .. } => {
            vec![
                leads,
                TermSentence::from_key(key!("know.says.commit"), term, commit),
            ]
        }
        Message::AppendAccepted {
            match_index: Index(0),
        }
        | Message::HeartbeatResponse { .. } => vec![is_term],
        Message::AppendAccepted { match_index } => {
            vec![
                is_term,
                TermSentence::from_key(key!("know.says.stored"), term, match_index),
            ]
        }
        Message::AppendRejected {
            prev_index: Index(0),
            ..
        } => vec![is_term],
        Message::AppendRejected { prev_index, .. } => {
            vec![
                is_term,
                TermSentence::from_key(key!("know.says.misfit"), term, prev_index),
            ]
        }
        _ => Vec::new(),
    }
}
