//! Fills the placeholders of a message with a claim's members, entry and counts.

use super::context::ClientRequest;
use crate::facts::attempts::attempt_number;
use crate::facts::shown_key::can_omit_key;
use crate::facts::write_state::EntryId;
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::model::members::{log_entry, term_of};
use crate::model::operation_lookup::find_operation;
use crate::model::replication::Tally;
use crate::text::wording::describe::entry_range_text;
use crate::text::wording::labels::{client_name, format_call, lossy_text};
use crate::text::wording::spans::{text_span, tr_spans};
use crate::text::wording::text_width::{truncate_command, truncate_key, truncate_value};
use quorum_cluster::{Operation, OperationId};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;
use quorum_words::{Key, TemplatePart, template_parts, tr};
use std::fmt::Display;

/// The maximum width of a key or value, and of a whole command, in monospace columns.
const MAX_VALUE_WIDTH: usize = 12;
const MAX_COMMAND_WIDTH: usize = 32;

/// The way in which a sentence refers to a log entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryNaming {
    /// By the value that it writes, as the ring shows it.
    Value,
    /// By its index, as the *Logs* view shows it. The term is added if the logs differ at that index.
    Index,
}

/// The values for the placeholders of a claim's messages.
pub(super) struct Placeholders<'a> {
    pub session: &'a Session,
    values: Vec<(&'static str, TextSpan)>,
    /// The number that tells a write apart from identical ones, if there are any.
    attempt: Option<usize>,
    /// The entry that `{value}` stands for.
    named_entry: Option<EntryId>,
    pub naming: EntryNaming,
}

impl<'a> Placeholders<'a> {
    /// Starts with the cluster's size and quorum, which any message may use.
    pub(crate) fn new(session: &'a Session) -> Placeholders<'a> {
        let mut all = Placeholders {
            session,
            values: Vec::new(),
            attempt: None,
            named_entry: None,
            naming: EntryNaming::Value,
        };
        let conf = session.world().conf_state();
        let noun = if conf.learners.is_empty() {
            tr!("status.members")
        } else {
            tr!("status.voters")
        };
        all.voters(conf.voters.len()).text("members", &noun);
        all
    }

    /// Translates a message, and capitalizes its first word unless that is a name or a value.
    pub(crate) fn fill(&self, key: Key) -> Vec<TextSpan> {
        let is_filled = |part| !matches!(part, TemplatePart::Placeholder(name) if self.values.iter().all(|it| it.0 != name));
        debug_assert!(
            template_parts(key).all(is_filled),
            "{key:?} has an unknown placeholder"
        );
        let mut values = self.values.clone();
        if let Some(entry) = self
            .named_entry
            .filter(|_| self.naming == EntryNaming::Index)
        {
            values.retain(|it| it.0 != "value");
            values.push(("value", text_span(self.name_by_index(entry, key))));
        }
        let mut spans = tr_spans(key, &values);
        spans.retain(|span| !matches!(span, TextSpan::Text(text) if text.is_empty()));
        if let Some((n, at)) = self
            .attempt
            .zip(spans.iter().position(|it| matches!(it, TextSpan::Code(_))))
        {
            spans.insert(
                at + 1,
                TextSpan::Text(format!(" {}", tr!("status.attempt", n = n))),
            );
        }
        if let Some(TextSpan::Text(text)) = spans.first_mut()
            && let Some(initial) = text.get_mut(..1)
        {
            initial.make_ascii_uppercase();
        }
        spans
    }

    fn name_by_index(&self, entry: EntryId, message: Key) -> String {
        let has_term =
            template_parts(message).any(|it| matches!(it, TemplatePart::Placeholder("old")));
        let mut copies = self
            .session
            .world()
            .visible_members()
            .filter_map(|it| log_entry(it, entry.index));
        if !has_term && copies.any(|it| it.term != entry.term) {
            tr!(
                "status.entry-of-term",
                index = entry.index,
                term = entry.term
            )
        } else {
            entry_range_text(Some((entry.index, entry.index)))
        }
    }

    pub(crate) fn request(&mut self, request: ClientRequest) -> &mut Self {
        let operation = find_operation(self.session.operations(), request.id);

        self.attempt = operation.and_then(|it| attempt_number(self.session, it));
        let value = self
            .write_text(request.id)
            .or_else(|| operation.map(command));
        self.values.extend(value.map(|value| ("value", value)));
        self.text("client", &client_name(request.client))
            .member("via", request.via)
    }

    pub(crate) fn read_value(&mut self, read: OperationId, value: Option<&str>) -> &mut Self {
        let key =
            find_operation(self.session.operations(), read).and_then(|it| it.request()?.key());
        let key = key.map(|it| lossy_text(it)).unwrap_or_default();
        let text = match value {
            Some(value) => key_and_value(&key, value),
            None => TextSpan::Code(truncate_key(&key, MAX_VALUE_WIDTH)),
        };
        self.add("value", text)
    }

    pub(crate) fn entry(&mut self, entry: EntryId) -> &mut Self {
        let write = entry
            .write
            .and_then(|id| find_operation(self.session.operations(), id));
        self.attempt = write.and_then(|it| attempt_number(self.session, it));
        let value = entry.write.and_then(|id| self.write_text(id));
        let number = || text_span(entry_range_text(Some((entry.index, entry.index))));
        self.add("value", value.unwrap_or_else(number));
        self.named_entry = Some(entry);
        self.text("index", &entry.index).text("old", &entry.term)
    }

    /// Returns the command of a delete, or the key and value of a put. The key that the playground and most lessons use
    /// goes without saying.
    fn write_text(&self, write: OperationId) -> Option<TextSpan> {
        let operation = find_operation(self.session.operations(), write)?;
        let put = match operation.request()? {
            Request::Put(put) => put,
            Request::DeleteRange(_) => return Some(command(operation)),
            _ => return None,
        };
        let (key, value) = (lossy_text(&put.key), lossy_text(&put.value));
        Some(if can_omit_key(&key, &value) {
            TextSpan::Code(truncate_value(&value, MAX_VALUE_WIDTH))
        } else {
            key_and_value(&key, &value)
        })
    }

    pub(crate) fn tally(&mut self, tally: &Tally) -> &mut Self {
        self.text("n", &tally.counted_voters.len())
            .voters(tally.voter_count)
            .list(&tally.counted_voters)
    }

    pub(crate) fn voters(&mut self, count: usize) -> &mut Self {
        self.text("total", &count).text("quorum", &majority(count))
    }

    pub(crate) fn list(&mut self, members: &[NodeId]) -> &mut Self {
        match members {
            [] => self.text("list", &tr!("vital.none")),
            _ => self.text("list", &self.names().comma_separated(members)),
        }
    }

    pub(crate) fn vote(&mut self, pre: bool) -> &mut Self {
        self.text(
            "vote",
            &if pre {
                tr!("status.a-pre-vote")
            } else {
                tr!("status.a-vote")
            },
        )
    }

    pub(crate) fn names(&self) -> Names {
        Names::from_world(self.session.world())
    }

    pub(crate) fn leader(&mut self, id: NodeId) -> &mut Self {
        self.member("leader", id)
    }

    pub(crate) fn member(&mut self, name: &'static str, id: NodeId) -> &mut Self {
        self.add(
            name,
            TextSpan::Member(id, term_of(self.session.world(), id)),
        )
    }

    pub(crate) fn text(&mut self, name: &'static str, value: &dyn Display) -> &mut Self {
        self.add(name, text_span(value))
    }

    /// Sets a placeholder, replacing any earlier value.
    pub(crate) fn add(&mut self, name: &'static str, value: TextSpan) -> &mut Self {
        self.values.retain(|it| it.0 != name);
        self.values.push((name, value));
        self
    }
}

pub(super) fn key_and_value(key: &str, value: &str) -> TextSpan {
    let (key, value) = (
        truncate_key(key, MAX_VALUE_WIDTH),
        truncate_value(value, MAX_VALUE_WIDTH),
    );
    TextSpan::Code(format!("{key} = {value}"))
}

fn command(operation: &Operation) -> TextSpan {
    TextSpan::Code(truncate_command(
        &format_call(&operation.call),
        MAX_COMMAND_WIDTH,
    ))
}
