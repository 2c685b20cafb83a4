//! Localized one-sentence descriptions of trace events, in the terminology of the Raft paper and etcd.

mod faults;
mod raft_events;

use faults::with_all_sides;
pub(crate) use faults::{
    format_jitter_range, format_percent, format_us, is_described_by_its_effect, unlisted_members,
};

use super::labels::{client_name, format_call, response_lines};
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::model::packets::{event_endpoints, event_packet};
use crate::text::recovery::discarded_writes;
use quorum_cluster::{
    Action, Address, Links, LossReason, Outcome, Packet, TraceEvent, TraceEventKind,
};
use quorum_raft::{Index, Message, NodeId, Term};
use quorum_timeline::Session;
use quorum_words::{Key, TemplatePart, key, template_parts, tr};
use std::fmt::Display;

/// The time for which an important event's description stays in the status line, in microseconds of simulated time.
pub const HEADLINE_VISIBLE_US: u64 = 12_000;

/// A localized description of a trace event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EventDescription {
    pub spans: Vec<TextSpan>,
    /// Whether the event is important enough for the status line, rather than a detail.
    pub major: bool,
}

impl Names {
    /// Describes a trace event. `term_of` returns a member's term, which determines the colour of its name.
    ///
    /// Returns `None` for events that only add detail to another event of the same simulation step.
    pub(crate) fn describe(
        &self,
        event: &TraceEvent,
        term_of: &dyn Fn(NodeId) -> Term,
    ) -> Option<EventDescription> {
        let mut out = SpanBuilder::new(self, term_of);
        let major = out.push_event(&event.fact)?;
        Some(EventDescription {
            spans: out.spans,
            major,
        })
    }

    /// Describes an event like [`Names::describe`]. For a failed request, also says if the client is going to retry it.
    pub(crate) fn describe_in_session(
        &self,
        session: &Session,
        event: &TraceEvent,
    ) -> Option<EventDescription> {
        let term_of = |id| crate::model::members::term_of(session.world(), id);
        if let TraceEventKind::Returned {
            operation,
            outcome: Outcome::Failed(error),
            ..
        } = &event.fact
            && let Some(attempt) =
                crate::model::operation_lookup::find_operation(session.operations(), *operation)
            && crate::model::operation_lookup::is_retried(session, attempt)
        {
            let mut out = SpanBuilder::new(self, &term_of);
            let args = [
                ("client", MemberOrClient(Address::Client(attempt.client))),
                ("answer", Code(&error.to_string())),
            ];
            out.push_tr(key!("said.will-retry"), &args);
            let (spans, major) = (out.spans, true);
            return Some(EventDescription { spans, major });
        }
        self.describe_with_cause(session, event)
    }

    /// Describes an event of `session` like `Names::describe`, but distinguishes a shutdown from a crash, and the
    /// writes that a recovery has discarded from a safety violation. It also lists every side of a partition.
    pub fn describe_with_cause(
        &self,
        session: &Session,
        event: &TraceEvent,
    ) -> Option<EventDescription> {
        let term_of = |id| crate::model::members::term_of(session.world(), id);
        let mut out = SpanBuilder::new(self, &term_of);
        match event.fact {
            TraceEventKind::Crashed { member, .. }
                if session.branch_world().is_shutdown_step(event.step) =>
            {
                out.push_tr_with_member(key!("said.shut-down"), member);
            }
            TraceEventKind::Violated(_)
                if let Some(writes) = discarded_writes(session.checker()) =>
            {
                out.push_text(writes.description);
            }
            TraceEventKind::Acted(ref action)
                if let Some(action) = with_all_sides(action, session, event.step) =>
            {
                out.push_action(&action);
            }
            _ => return self.describe(event, &term_of),
        }
        Some(EventDescription {
            spans: out.spans,
            major: true,
        })
    }

    /// Describes an action as plain text.
    pub fn action_text(&self, action: &Action) -> String {
        let mut out = SpanBuilder::new(self, &|_| Term(0));
        out.push_action(action);
        self.plain_text(&out.spans)
    }

    /// Like [`Self::action_text`], for the start of a sentence. Only a client's name is capitalized: a member's or a
    /// worker's must keep its case.
    pub fn capitalized_action_text(&self, action: &Action) -> String {
        let mut text = self.action_text(action);
        if let Action::Request { client, .. }
        | Action::Run { client, .. }
        | Action::SetLoad { client, .. } = action
            && !client.is_kubernetes_client()
            && let Some(first) = text.get_mut(..1)
        {
            first.make_ascii_uppercase();
        }
        text
    }

    /// Converts rich text to plain text, replacing member spans with the members' names.
    pub fn plain_text(&self, spans: &[TextSpan]) -> String {
        let texts = spans.iter().map(|span| match span {
            TextSpan::Text(text) | TextSpan::Code(text) => text.clone(),
            TextSpan::Member(id, _) => self.member(*id),
        });
        texts.collect()
    }
}

/// The value of a placeholder in a localized message.
pub(crate) enum Arg<'a> {
    /// The name of a member.
    Member(NodeId),
    /// A comma-separated list of member names, such as `infra1, infra2`.
    Members(&'a [NodeId]),
    /// The name of a member or a client.
    MemberOrClient(Address),
    /// Plain text or a number.
    Text(&'a dyn Display),
    /// Monospaced text, such as a command or a message label.
    Code(&'a str),
    /// The description of an action.
    Action(&'a Action),
    /// A phrase that identifies network links, such as "from infra1".
    Links(&'a Links),
}

use Arg::{Code, Member, MemberOrClient, Members, Text};

/// A builder for localized rich text, as a list of [`TextSpan`]s.
pub(crate) struct SpanBuilder<'a> {
    names: &'a Names,
    member_term: &'a dyn Fn(NodeId) -> Term,
    pub(crate) spans: Vec<TextSpan>,
}

impl<'a> SpanBuilder<'a> {
    pub(crate) fn new(names: &'a Names, term_of: &'a dyn Fn(NodeId) -> Term) -> Self {
        SpanBuilder {
            names,
            member_term: term_of,
            spans: Vec::new(),
        }
    }

    /// Appends the localized message `key`, filling in its placeholders from `args`.
    pub(crate) fn push_tr(&mut self, key: Key, args: &[(&str, Arg)]) {
        for part in template_parts(key) {
            match part {
                TemplatePart::Literal(text) => self.push_text(text),
                TemplatePart::Placeholder(name) => {
                    if let Some((_, arg)) = args.iter().find(|(other, _)| *other == name) {
                        self.push_arg(arg);
                    }
                }
            }
        }
    }

    fn push_arg(&mut self, arg: &Arg) {
        match arg {
            Member(id) | MemberOrClient(Address::Member(id)) => self.push_member(*id),
            Members(ids) => self.push_members(ids),
            MemberOrClient(Address::Client(id)) => self.push_text(&client_name(*id)),
            Text(word) => self.push_text(&word.to_string()),
            Code(code) => self.spans.push(TextSpan::Code((*code).to_owned())),
            Arg::Action(action) => self.push_action(action),
            Arg::Links(links) => self.push_links(links),
        }
    }

    /// Appends plain text, merging it into the previous span if that is plain text too.
    pub(crate) fn push_text(&mut self, text: &str) {
        match self.spans.last_mut() {
            Some(TextSpan::Text(before)) => before.push_str(text),
            _ => self.spans.push(TextSpan::Text(text.to_owned())),
        }
    }

    fn push_member(&mut self, id: NodeId) {
        self.spans
            .push(TextSpan::Member(id, (self.member_term)(id)));
    }

    /// Appends a comma-separated list of member names.
    pub(crate) fn push_members(&mut self, ids: &[NodeId]) {
        for (i, id) in ids.iter().enumerate() {
            if i > 0 {
                self.push_text(", ");
            }
            self.push_member(*id);
        }
    }

    /// Appends the localized message `key`, filling in its `{member}` placeholder.
    pub(crate) fn push_tr_with_member(&mut self, key: Key, member: NodeId) {
        self.push_tr(key, &[("member", Member(member))]);
    }

    /// Appends the localized text `key`, filled in with the sender, receiver and label of the packet in `kind`.
    pub(crate) fn push_tr_with_packet(&mut self, key: Key, kind: &TraceEventKind) {
        let (Some((from, to)), Some((_, packet))) = (event_endpoints(kind), event_packet(kind))
        else {
            return;
        };
        let label = self.names.packet_label(packet);
        let args = [
            ("from", MemberOrClient(from)),
            ("to", MemberOrClient(to)),
            ("card", Code(&label.label)),
            ("what", Text(&label.description)),
        ];
        self.push_tr(key, &args);
    }

    /// Appends the description of a trace event, and returns whether the event is important enough for the status line.
    /// Returns `None` if the event gets no description.
    pub(crate) fn push_event(&mut self, kind: &TraceEventKind) -> Option<bool> {
        match kind {
            TraceEventKind::Acted(action) => return self.push_action_event(action),
            TraceEventKind::Started { member } => {
                self.push_tr_with_member(key!("said.started"), *member)
            }
            TraceEventKind::Crashed {
                member,
                lost_writes,
            } => {
                let key = match lost_writes {
                    0 => key!("said.crashed"),
                    1 => key!("said.crashed-lost-one"),
                    _ => key!("said.crashed-lost"),
                };
                self.push_tr_with_value(key, *member, *member, lost_writes);
                return Some(true);
            }
            TraceEventKind::Sent { .. } => self.push_tr_with_packet(key!("said.sent"), kind),
            TraceEventKind::Delivered { packet, .. } => {
                self.push_tr_with_packet(key!("said.delivered"), kind);
                return Some(matches!(&**packet, Packet::Raft(e) if is_major_message(&e.message)));
            }
            TraceEventKind::Lost { reason, .. } => {
                let (_, key) = loss_reason_keys(*reason);
                self.push_tr_with_packet(key, kind);
            }
            TraceEventKind::Learned { member, event } => {
                return self.push_raft_event(*member, event);
            }
            TraceEventKind::Wrote {
                member, entries, ..
            } => {
                let range = entry_range_text(*entries);
                self.push_tr_with_value(key!("said.wrote"), *member, *member, &range);
            }
            TraceEventKind::Synced { member, entries } => {
                let key = match entries {
                    Some(_) => key!("said.stored"),
                    None => key!("said.synced"),
                };
                self.push_tr_with_value(key, *member, *member, &entry_range_text(*entries));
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
                let args = [
                    ("member", Member(*member)),
                    ("index", Text(index)),
                    ("revision", Text(&revision.0)),
                ];
                self.push_tr(key, &args);
            }
            TraceEventKind::Called {
                client,
                member,
                call,
                ..
            } => {
                let args = [
                    ("client", MemberOrClient(Address::Client(*client))),
                    ("call", Code(&format_call(call))),
                    ("member", Member(*member)),
                ];
                self.push_tr(key!("said.called"), &args);
                return Some(true);
            }
            TraceEventKind::Held { member, .. } => {
                self.push_tr_with_member(key!("said.keeps-request"), *member);
                return Some(true);
            }
            TraceEventKind::Returned {
                client, outcome, ..
            } => {
                let (key, response_text) = match outcome {
                    Outcome::Answered(response) => match response_lines(response) {
                        lines if lines.is_empty() => (key!("said.answered-nothing"), String::new()),
                        lines => (key!("said.answered"), lines.join(" ")),
                    },
                    Outcome::Failed(error) => (key!("said.gave-up"), error.to_string()),
                };
                let args = [
                    ("client", MemberOrClient(Address::Client(*client))),
                    ("answer", Code(&response_text)),
                ];
                self.push_tr(key, &args);
                return Some(true);
            }
            TraceEventKind::Violated(violation) => {
                self.push_text(&self.names.localize(&**violation));
                return Some(true);
            }
            fault => return self.push_fault_event(fault),
        }
        Some(false)
    }
}

/// Returns the catalogue keys of the short label and of the full sentence that explain why a packet was lost.
pub(crate) const fn loss_reason_keys(reason: LossReason) -> (Key, Key) {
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

/// Formats an inclusive index range as `entry 8` or `entries 8–11`. For `None`, returns the text for Raft's hard state:
/// "term, vote and commit index".
pub(crate) fn entry_range_text(entries: Option<(Index, Index)>) -> String {
    match entries {
        None => tr!("said.hard-state").to_owned(),
        Some((first, last)) if first == last => tr!("said.entry", index = first),
        Some((first, last)) => tr!("said.entries", first = first, last = last),
    }
}

/// Returns whether the delivery of `message` is important enough to be reported in the status line.
fn is_major_message(message: &Message) -> bool {
    match message {
        Message::AppendRequest { entries, .. } => !entries.is_empty(),
        Message::SnapshotRequest { .. } | Message::TimeoutNow => true,
        _ => false,
    }
}
