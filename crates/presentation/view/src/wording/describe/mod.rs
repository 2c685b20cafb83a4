//! Facts in words: one short sentence each, in the terms of the Raft paper and of etcd.

mod faults;
mod learned;

pub(crate) use faults::{length, range, share};

use super::labels::{call_line, client_name, response_lines};
use crate::frame::Span;
use crate::member_names::Names;
use crate::packets::{ends_of, flight_of};
use quorum_cluster::{
    Action, Address, Links, LossReason, Outcome, Packet, TraceEvent, TraceEventKind,
};
use quorum_raft::{Index, Message, NodeId, Term};
use quorum_timeline::Session;
use quorum_words::{Key, TemplatePart, key, template_parts, tr};
use std::fmt::Display;

/// How long a major event is the news, in microseconds of virtual time.
pub(crate) const NEWS_US: u64 = 12_000;

/// A fact in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Described {
    pub sentence: Vec<Span>,
    /// Whether the fact matters to the story. The others are details.
    pub major: bool,
}

impl Names {
    /// Describes what happened. `term_of` returns the term of a member, which decides the hue of its name.
    ///
    /// `None` for facts that only repeat in detail what another fact of the same step says.
    pub fn describe(
        &self,
        event: &TraceEvent,
        term_of: &dyn Fn(NodeId) -> Term,
    ) -> Option<Described> {
        let mut words = Words::new(self, term_of);
        let major = words.fact(&event.fact)?;
        Some(Described {
            sentence: words.spans,
            major,
        })
    }

    /// Describes an event of `session`. Unlike [`Names::describe`], it knows whether a client retries after an error.
    pub(crate) fn describe_in(&self, session: &Session, event: &TraceEvent) -> Option<Described> {
        let term_of = |id| crate::members::term_of(session.world(), id);
        if let TraceEventKind::Returned {
            operation,
            outcome: Outcome::Failed(error),
            ..
        } = &event.fact
            && let Some(attempt) = crate::attempts::operation(session.operations(), *operation)
            && crate::attempts::is_retried(session, attempt)
        {
            let mut words = Words::new(self, &term_of);
            let fills = [
                ("client", Actor(Address::Client(attempt.client))),
                ("answer", Code(&error.to_string())),
            ];
            words.say(key!("said.will-retry"), &fills);
            let (sentence, major) = (words.spans, true);
            return Some(Described { sentence, major });
        }
        self.describe(event, &term_of)
    }

    /// Describes an action as plain text.
    pub(crate) fn action_words(&self, action: &Action) -> String {
        let mut words = Words::new(self, &|_| Term(0));
        words.command(action);
        self.plain(&words.spans)
    }

    /// The sentence as plain text.
    pub fn plain(&self, sentence: &[Span]) -> String {
        let words = sentence.iter().map(|span| match span {
            Span::Text(text) | Span::Code(text) => text.clone(),
            Span::Member(id, _) => self.member(*id),
        });
        words.collect()
    }
}

/// A value for a placeholder in a sentence.
pub(crate) enum Fill<'a> {
    /// The name of a member.
    Member(NodeId),
    /// Names in a row: `infra1, infra2`.
    Members(&'a [NodeId]),
    /// A member or a client.
    Actor(Address),
    /// A number or a word.
    Word(&'a dyn Display),
    /// A command, or the label of a message.
    Code(&'a str),
    /// An action on the world.
    Action(&'a Action),
    /// The links that an action is about.
    Links(&'a Links),
}

use Fill::{Actor, Code, Member, Members, Word};

/// Builds a sentence.
pub(crate) struct Words<'a> {
    names: &'a Names,
    term_of: &'a dyn Fn(NodeId) -> Term,
    pub(crate) spans: Vec<Span>,
}

impl<'a> Words<'a> {
    pub(crate) fn new(names: &'a Names, term_of: &'a dyn Fn(NodeId) -> Term) -> Self {
        Words {
            names,
            term_of,
            spans: Vec::new(),
        }
    }

    /// Adds a text of the catalogue, with its placeholders filled in.
    pub(crate) fn say(&mut self, key: Key, fills: &[(&str, Fill)]) {
        for piece in template_parts(key) {
            match piece {
                TemplatePart::Words(words) => self.text(words),
                TemplatePart::Place(name) => {
                    if let Some((_, fill)) = fills.iter().find(|(other, _)| *other == name) {
                        self.fill(fill);
                    }
                }
            }
        }
    }

    fn fill(&mut self, fill: &Fill) {
        match fill {
            Member(id) | Actor(Address::Member(id)) => self.member(*id),
            Members(ids) => self.members(ids),
            Actor(Address::Client(id)) => self.text(&client_name(*id)),
            Word(word) => self.text(&word.to_string()),
            Code(code) => self.spans.push(Span::Code((*code).to_owned())),
            Fill::Action(action) => self.command(action),
            Fill::Links(links) => self.links(links),
        }
    }

    /// Adds text, to the text before it if there is some.
    pub(crate) fn text(&mut self, text: &str) {
        match self.spans.last_mut() {
            Some(Span::Text(before)) => before.push_str(text),
            _ => self.spans.push(Span::Text(text.to_owned())),
        }
    }

    fn member(&mut self, id: NodeId) {
        self.spans.push(Span::Member(id, (self.term_of)(id)));
    }

    /// Names in a row: `infra1, infra2`.
    pub(crate) fn members(&mut self, ids: &[NodeId]) {
        for (place, id) in ids.iter().enumerate() {
            if place > 0 {
                self.text(", ");
            }
            self.member(*id);
        }
    }

    /// A sentence about one member.
    pub(crate) fn of(&mut self, key: Key, member: NodeId) {
        self.say(key, &[("member", Member(member))]);
    }

    /// A sentence about the message that a fact is about.
    pub(crate) fn of_message(&mut self, key: Key, fact: &TraceEventKind) {
        let (Some((from, to)), Some((_, packet))) = (ends_of(fact), flight_of(fact)) else {
            return;
        };
        let label = self.names.packet_label(packet);
        let fills = [
            ("from", Actor(from)),
            ("to", Actor(to)),
            ("card", Code(&label.label)),
            ("what", Word(&label.description)),
        ];
        self.say(key, &fills);
    }

    /// Adds the sentence for a fact. Returns whether it is a major one; `None` if it needs no sentence.
    pub(crate) fn fact(&mut self, fact: &TraceEventKind) -> Option<bool> {
        match fact {
            TraceEventKind::Acted(action) => return self.action(action),
            TraceEventKind::Started { member } => self.of(key!("said.started"), *member),
            TraceEventKind::Crashed {
                member,
                lost_writes,
            } => {
                let key = match lost_writes {
                    0 => key!("said.crashed"),
                    1 => key!("said.crashed-lost-one"),
                    _ => key!("said.crashed-lost"),
                };
                self.about(key, *member, *member, lost_writes);
                return Some(true);
            }
            TraceEventKind::Sent { .. } => self.of_message(key!("said.sent"), fact),
            TraceEventKind::Delivered { packet, .. } => {
                self.of_message(key!("said.delivered"), fact);
                return Some(matches!(&**packet, Packet::Raft(e) if matters(&e.message)));
            }
            TraceEventKind::Lost { reason, .. } => {
                let (_, key) = lost(*reason);
                self.of_message(key, fact);
            }
            TraceEventKind::Learned { member, event } => return self.learned(*member, event),
            TraceEventKind::Wrote {
                member,
                entries: written,
                ..
            } => {
                let what = entries(*written);
                self.about(key!("said.wrote"), *member, *member, &what);
            }
            TraceEventKind::Synced {
                member,
                entries: synced,
            } => {
                let key = match synced {
                    Some(_) => key!("said.stored"),
                    None => key!("said.synced"),
                };
                self.about(key, *member, *member, &entries(*synced));
            }
            TraceEventKind::Applied {
                member,
                index,
                operation,
                revision,
            } => {
                let key = match operation {
                    Some(_) => key!("said.applied-revision"),
                    None => key!("said.applied"),
                };
                let fills = [
                    ("member", Member(*member)),
                    ("index", Word(index)),
                    ("revision", Word(&revision.0)),
                ];
                self.say(key, &fills);
            }
            TraceEventKind::Called {
                client,
                member,
                call,
                ..
            } => {
                let fills = [
                    ("client", Actor(Address::Client(*client))),
                    ("call", Code(&call_line(call))),
                    ("member", Member(*member)),
                ];
                self.say(key!("said.called"), &fills);
                return Some(true);
            }
            TraceEventKind::Held { member, .. } => {
                self.of(key!("said.keeps-request"), *member);
                return Some(true);
            }
            TraceEventKind::Returned {
                client, outcome, ..
            } => {
                let (key, answer) = match outcome {
                    Outcome::Answered(response) => match response_lines(response) {
                        lines if lines.is_empty() => (key!("said.answered-nothing"), String::new()),
                        lines => (key!("said.answered"), lines.join(" ")),
                    },
                    Outcome::Failed(error) => (key!("said.gave-up"), error.to_string()),
                };
                let fills = [
                    ("client", Actor(Address::Client(*client))),
                    ("answer", Code(&answer)),
                ];
                self.say(key, &fills);
                return Some(true);
            }
            TraceEventKind::Violated(violation) => {
                self.text(&self.names.wording(&**violation));
                return Some(true);
            }
            fault => return self.fault(fault),
        }
        Some(false)
    }
}

/// Why a message was lost: in a few words, and in a sentence about the message.
pub(crate) const fn lost(reason: LossReason) -> (Key, Key) {
    match reason {
        LossReason::Cut => (key!("state.lost-cut"), key!("said.lost-cut")),
        LossReason::ReceiverCrashed => (key!("state.lost-crashed"), key!("said.lost-crashed")),
        LossReason::Chance => (key!("state.lost-chance"), key!("said.lost-chance")),
        LossReason::Dropped => (key!("state.lost-dropped"), key!("said.lost-dropped")),
        LossReason::Repeated => (key!("state.lost-repeated"), key!("said.lost-repeated")),
        LossReason::OtherCluster => (key!("state.lost-stranger"), key!("said.lost-stranger")),
        LossReason::Expired => (key!("state.expired"), key!("said.lost-expired")),
    }
}

/// `entry 8`, `entries 8–11`, or the hard state.
fn entries(entries: Option<(Index, Index)>) -> String {
    match entries {
        None => tr!("said.hard-state").to_owned(),
        Some((first, last)) if first == last => tr!("said.entry", index = first),
        Some((first, last)) => tr!("said.entries", first = first, last = last),
    }
}

/// Whether the arrival of a message is itself part of the story. For the others, only what they cause is.
fn matters(message: &Message) -> bool {
    match message {
        Message::AppendRequest { entries, .. } => !entries.is_empty(),
        Message::SnapshotRequest { .. } | Message::TimeoutNow => true,
        _ => false,
    }
}
