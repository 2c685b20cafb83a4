//! Describes a received message in the first person, as if its sender were speaking.

use crate::model::frame::MessageShape;
use crate::model::member_names::Names;
use crate::text::wording::labels::format_call;
use crate::text::wording::names::format_duration;
use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Envelope, Index, Message, Payload, Term, VoteVerdict};
use quorum_sim::SimTime;
use quorum_words::{Key, key, tr, tr_with};

/// A message that a member has received, described for display.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReceivedMessage {
    pub from: Address,
    pub sender: String,
    /// The kind of message, followed by its age unless it has only just arrived.
    pub label: String,
    /// The Raft term that the message carries, if any.
    pub term: Option<Term>,
    pub lines: Vec<TermColouredText>,
}

/// A sentence split around its mention of a Raft term, so that the mention can be shown in the term's colour.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TermColouredText {
    pub before: String,
    pub term: Option<(Term, String)>,
    pub after: String,
}

impl TermColouredText {
    /// Builds a sentence from the translation of `key`. The placeholder `{term}` becomes a label such as `term 3`, and
    /// the placeholder `{what}` becomes `arg`.
    pub(super) fn from_translation_key(
        key: Key,
        term: Term,
        arg: &dyn std::fmt::Display,
    ) -> TermColouredText {
        const TERM_PLACEHOLDER: char = '\0';
        let text = tr_with(key, &[("term", &TERM_PLACEHOLDER), ("what", arg)]);
        let parts = text.rsplit_once(TERM_PLACEHOLDER);
        match parts.filter(|_| tr(key).contains("{term}")) {
            Some((before, after)) => TermColouredText {
                before: before.to_owned(),
                term: Some((term, tr!("know.term", n = term))),
                after: after.to_owned(),
            },
            None => TermColouredText::uncoloured(text),
        }
    }

    pub(super) fn uncoloured(before: String) -> TermColouredText {
        TermColouredText {
            before,
            ..TermColouredText::default()
        }
    }
}

impl std::fmt::Display for TermColouredText {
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
        Packet::Request { call, .. } => vec![TermColouredText::uncoloured(format_call(call))],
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
            us => tr!("know.ago", what = kind, time = format_duration(us)),
        },
        term: label.term,
        lines: if lines.is_empty() {
            vec![TermColouredText::uncoloured(label.description)]
        } else {
            lines
        },
    })
}

/// Describes a vote, append or heartbeat message in the first person. Returns no sentences for other messages.
fn describe_raft_message(envelope: &Envelope, names: &Names) -> Vec<TermColouredText> {
    let term = envelope.term.unwrap_or_default();
    let in_term = |key: Key| TermColouredText::from_translation_key(key, term, &"");
    let with_index =
        |key: Key, index: &Index| TermColouredText::from_translation_key(key, term, index);
    let log = |last: &Index, last_term: &Term| match last {
        Index(0) => in_term(key!("know.says.empty")),
        _ => TermColouredText::from_translation_key(key!("know.says.last"), *last_term, last),
    };
    let leads = in_term(key!("know.says.lead"));
    let my_term = in_term(key!("know.says.term"));
    match &envelope.message {
        Message::VoteRequest {
            last_index,
            last_term,
            ..
        } => vec![in_term(key!("know.says.vote")), log(last_index, last_term)],
        Message::PreVoteRequest {
            last_index,
            last_term,
        } => vec![
            in_term(key!("know.says.pre-vote")),
            log(last_index, last_term),
        ],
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
                [] => with_index(key!("know.says.commit"), commit),
                [entry] => {
                    let label = match entry.payload {
                        Payload::Noop => tr!("value.no-op").to_owned(),
                        _ => names.entry_label(entry),
                    };
                    let index = entry.index;
                    TermColouredText::uncoloured(tr!(
                        "know.says.store",
                        index = index,
                        label = label
                    ))
                }
                [first, .., last] => TermColouredText::uncoloured(tr!(
                    "know.says.store-many",
                    first = first.index,
                    last = last.index
                )),
            };
            let before = TermColouredText::from_translation_key(
                key!("know.says.before"),
                *prev_term,
                prev_index,
            );
            let before = (*prev_index > Index(0)).then_some(before);
            [leads, store].into_iter().chain(before).collect()
        }
        Message::Heartbeat {
            commit: Index(0), ..
        } => vec![leads],
        Message::Heartbeat { commit, .. } => {
            vec![leads, with_index(key!("know.says.commit"), commit)]
        }
        Message::AppendAccepted {
            match_index: Index(0),
        }
        | Message::HeartbeatResponse { .. } => vec![my_term],
        Message::AppendAccepted { match_index } => {
            vec![my_term, with_index(key!("know.says.stored"), match_index)]
        }
        Message::AppendRejected {
            prev_index: Index(0),
            ..
        } => vec![my_term],
        Message::AppendRejected { prev_index, .. } => {
            vec![my_term, with_index(key!("know.says.misfit"), prev_index)]
        }
        _ => Vec::new(),
    }
}
