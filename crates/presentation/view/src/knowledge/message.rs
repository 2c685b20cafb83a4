//! A message in the voice of its sender.

use crate::frame::MessageShape;
use crate::member_names::Names;
use crate::wording::labels::call_line;
use crate::wording::names::duration;
use quorum_cluster::{Address, Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Envelope, Index, Message, Payload, Term, VoteVerdict};
use quorum_sim::SimTime;
use quorum_words::{Key, key, tr, tr_with};

/// A message that has come.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Received {
    pub from: Address,
    pub sender: String,
    /// What kind of message it is; and its age, unless it has come just now.
    pub label: String,
    /// The term that it carries.
    pub term: Option<Term>,
    pub lines: Vec<Line>,
}

/// A sentence, in three pieces. The one in the middle names a term, and has its hue.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Line {
    pub before: String,
    pub term: Option<(Term, String)>,
    pub after: String,
}

impl Line {
    /// A sentence of the catalogue, in which `{term}` stands for `term 3`, and `{what}` for something else.
    pub(super) fn of(key: Key, term: Term, what: &dyn std::fmt::Display) -> Line {
        const PLACE: char = '\0';
        let text = tr_with(key, &[("term", &PLACE), ("what", what)]);
        match text
            .rsplit_once(PLACE)
            .filter(|_| tr(key).contains("{term}"))
        {
            Some((before, after)) => Line {
                before: before.to_owned(),
                term: Some((term, tr!("know.term", n = term))),
                after: after.to_owned(),
            },
            None => Line::plain(text),
        }
    }

    pub(super) fn plain(before: String) -> Line {
        Line {
            before,
            ..Line::default()
        }
    }
}

impl std::fmt::Display for Line {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let term = self.term.as_ref().map_or("", |(_, words)| words);
        write!(f, "{}{term}{}", self.before, self.after)
    }
}

pub(super) fn received(arrival: &TraceEvent, now: SimTime, names: &Names) -> Option<Received> {
    let TraceEventKind::Delivered { from, packet, .. } = &arrival.fact else {
        return None;
    };
    let label = names.packet_label(packet);
    let lines = match &**packet {
        Packet::Raft(envelope) => says(envelope, names),
        Packet::Request { call, .. } => vec![Line::plain(call_line(call))],
        _ => Vec::new(),
    };
    let what = match (from, label.shape) {
        (Address::Client(_), _) => tr!("know.request").to_owned(),
        (_, MessageShape::Request) => label.label,
        _ => tr!("know.answer").to_owned(),
    };
    Some(Received {
        from: *from,
        sender: names.address_name(*from),
        label: match now.since(arrival.time) {
            ..500 => what,
            us => tr!("know.ago", what = what, time = duration(us)),
        },
        term: label.term,
        lines: match lines.is_empty() {
            true => vec![Line::plain(label.description)],
            false => lines,
        },
    })
}

/// What the messages of the paper say. The others have no words here.
fn says(envelope: &Envelope, names: &Names) -> Vec<Line> {
    let term = envelope.term.unwrap_or_default();
    let in_term = |key: Key| Line::of(key, term, &"");
    let log = |last: Index, of: Term| match last {
        Index(0) => in_term(key!("know.says.empty")),
        _ => Line::of(key!("know.says.last"), of, &last),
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
                [] => Line::of(key!("know.says.commit"), term, commit),
                [one] => {
                    let label = match one.payload {
                        Payload::Noop => tr!("value.no-op").to_owned(),
                        _ => names.entry_label(one),
                    };
                    let index = one.index;
                    Line::plain(tr!("know.says.store", index = index, label = label))
                }
                [first, .., last] => Line::plain(tr!(
                    "know.says.store-many",
                    first = first.index,
                    last = last.index
                )),
            };
            let before = Line::of(key!("know.says.before"), *prev_term, prev_index);
            let before = (*prev_index > Index(0)).then_some(before);
            [leads, store].into_iter().chain(before).collect()
        }
        Message::Heartbeat {
            commit: Index(0), ..
        } => vec![leads],
        Message::Heartbeat { commit, .. } => {
            vec![leads, Line::of(key!("know.says.commit"), term, commit)]
        }
        Message::AppendAccepted {
            match_index: Index(0),
        }
        | Message::HeartbeatResponse { .. } => vec![is_term],
        Message::AppendAccepted { match_index } => {
            vec![
                is_term,
                Line::of(key!("know.says.stored"), term, match_index),
            ]
        }
        Message::AppendRejected {
            prev_index: Index(0),
            ..
        } => vec![is_term],
        Message::AppendRejected { prev_index, .. } => {
            vec![
                is_term,
                Line::of(key!("know.says.misfit"), term, prev_index),
            ]
        }
        _ => Vec::new(),
    }
}
