//! Short labels for network messages, log entries and etcdctl commands.

use super::engine_messages::ToLocalizedString;
use super::names::format_index_range;
use crate::model::frame::MessageShape;
use crate::model::member_names::Names;
use quorum_cluster::{
    self as cluster, Address, Call, CallResponse, CallResponseBody, ClientId, CommandKind, Packet,
    StreamRequest,
};
use quorum_kv::{Request, ResponseBody};
use quorum_raft::{
    ConfChangeStep, Entry, Envelope, Index, Message, Payload, Term, VoteRefusal, VoteVerdict,
};
use quorum_words::{Key, key, tr, tr_with};
use std::fmt::Display;

/// The shape and text with which a network message is displayed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageLabel {
    pub shape: MessageShape,
    /// The Raft term in the message, if any.
    pub term: Option<Term>,
    /// A label of at most two words, such as `append 8`.
    pub label: String,
    /// A full description of the message, for screen readers.
    pub description: String,
}

impl Names {
    pub fn packet_label(&self, packet: &Packet) -> MessageLabel {
        use MessageShape::{Failure, Request, Success};
        let plain = |shape, key| (shape, tr_owned(key), tr_owned(key));
        let (shape, label, description) = match packet {
            Packet::Raft(envelope) => return self.message_label(envelope),
            Packet::Request { call, .. } => {
                let label = match call.request() {
                    Some(request) => match request.key() {
                        Some(key) => format!("{} {}", request.name(), clip_bytes(key, 8)),
                        None => request.name().to_owned(),
                    },
                    None => call.name().to_owned(),
                };
                let call = format_call(call);
                (Request, label, tr!("full.request", call = call))
            }
            Packet::Streamed { answer, .. } => {
                let keys = response_lines(answer).join(" ");
                let description = tr!("full.watch", keys = keys);
                (Success, tr_owned(key!("label.events")), description)
            }
            Packet::Upstream { note, .. } => match note {
                StreamRequest::Cancel => plain(Request, key!("label.cancel")),
                StreamRequest::Ping => plain(Request, key!("label.ping")),
                StreamRequest::Progress => plain(Request, key!("label.progress?")),
            },
            Packet::Dial { .. } => plain(Request, key!("label.connect")),
            Packet::Accepted { .. } => plain(Request, key!("label.connected")),
            Packet::Removed => plain(Request, key!("label.removed")),
            Packet::Closed { .. } => plain(Failure, key!("label.refused")),
            Packet::Response { result, .. } => {
                let (shape, label, answer) = match result {
                    Ok(response) => {
                        let answer = response_lines(response).join(" ");
                        let label = format!("✓ {}", clip_bytes(answer.as_bytes(), 8));
                        (Success, label, answer)
                    }
                    Err(error) => {
                        let label = format!("✕ {}", tr!("label.error"));
                        (Failure, label, error.to_string())
                    }
                };
                (shape, label, tr!("full.answer", answer = answer))
            }
        };
        MessageLabel {
            shape,
            term: None,
            label,
            description,
        }
    }

    /// Returns the label and description of a Raft message.
    pub fn message_label(&self, envelope: &Envelope) -> MessageLabel {
        let (shape, label) = shape_and_label(&envelope.message);
        let text = describe_message(&envelope.message, self);
        let description = match envelope.term {
            Some(term) => tr!("full.in-term", what = text, term = term),
            None => text,
        };
        MessageLabel {
            shape,
            term: envelope.term,
            label,
            description,
        }
    }
}

/// Returns the shape and the short label with which a Raft message is drawn.
fn shape_and_label(message: &Message) -> (MessageShape, String) {
    use MessageShape::{Failure, Request, Success};
    let at = |key: Key, index: Index| tr_with(key, &[("index", &index)]);
    let answer = |key: Key, verdict: &VoteVerdict| match verdict {
        VoteVerdict::Granted => (Success, format!("✓ {}", tr(key))),
        VoteVerdict::Refused(_) => (Failure, format!("✕ {}", tr(key))),
    };
    let request = match message {
        Message::AppendAccepted { match_index } => return (Success, format!("✓ {match_index}")),
        Message::AppendRejected { prev_index, .. } => return (Failure, format!("✕ {prev_index}")),
        Message::HeartbeatResponse { .. } => return (Success, "✓".to_owned()),
        Message::VoteResponse { verdict } => return answer(key!("label.vote"), verdict),
        Message::PreVoteResponse { verdict } => return answer(key!("label.pre-vote"), verdict),
        Message::ReadIndexResponse { index, .. } => {
            return (Success, format!("✓ {}", at(key!("label.read"), *index)));
        }
        Message::AppendRequest {
            entries, commit, ..
        } => match (entries.first(), entries.last()) {
            (Some(first), Some(last)) => {
                let entries = format_index_range(first.index, last.index);
                tr!("label.append", entries = entries)
            }
            _ => at(key!("label.commit"), *commit),
        },
        Message::SnapshotRequest { snapshot } => at(key!("label.snapshot"), snapshot.index),
        Message::Committed { index, .. } => at(key!("label.commit"), *index),
        Message::Heartbeat { .. } => tr_owned(key!("label.heartbeat")),
        Message::VoteRequest { .. } => tr_owned(key!("label.vote?")),
        Message::PreVoteRequest { .. } => tr_owned(key!("label.pre-vote?")),
        Message::TimeoutNow => tr_owned(key!("label.timeout-now")),
        Message::Propose { .. } => tr_owned(key!("label.propose")),
        Message::ReadIndexRequest { .. } => tr_owned(key!("label.read-index")),
        Message::TransferLeader { .. } => tr_owned(key!("label.transfer")),
    };
    (Request, request)
}

/// Returns a full description of a Raft message, for screen readers.
fn describe_message(message: &Message, names: &Names) -> String {
    let at = |key: Key, index: Index| tr_with(key, &[("index", &index)]);
    let log_end = |key: Key, index: Index, term: Term| {
        tr_with(key, &[("index", &index), ("last-term", &term)])
    };
    let answer = |granted: Key, refused: Key, verdict: &VoteVerdict| match verdict {
        VoteVerdict::Granted => tr_owned(granted),
        VoteVerdict::Refused(refusal) => {
            tr_with(refused, &[("reason", &names.vote_refusal_text(refusal))])
        }
    };
    match message {
        Message::AppendRequest {
            prev_index,
            entries,
            commit,
            ..
        } => {
            let key = match entries.len() {
                0 => key!("full.append-none"),
                1 => key!("full.append-one"),
                _ => key!("full.append"),
            };
            let ends = [entries.first(), entries.last()];
            let [first, last] = ends.map(|entry| entry.map_or(Index(0), |entry| entry.index));
            let args: [(&str, &dyn Display); 4] = [
                ("index", prev_index),
                ("first", &first),
                ("last", &last),
                ("commit", commit),
            ];
            tr_with(key, &args)
        }
        Message::AppendAccepted { match_index } => at(key!("full.accepted"), *match_index),
        Message::AppendRejected {
            prev_index,
            hint_index,
            ..
        } => tr!("full.rejected", index = prev_index, hint = hint_index),
        Message::Heartbeat { commit, .. } => tr!("full.heartbeat", commit = commit),
        Message::HeartbeatResponse { .. } => tr_owned(key!("full.heartbeat-answered")),
        Message::VoteRequest {
            last_index,
            last_term,
            ..
        } => log_end(key!("full.vote?"), *last_index, *last_term),
        Message::PreVoteRequest {
            last_index,
            last_term,
        } => log_end(key!("full.pre-vote?"), *last_index, *last_term),
        Message::VoteResponse { verdict } => answer(
            key!("full.vote-granted"),
            key!("full.vote-refused"),
            verdict,
        ),
        Message::PreVoteResponse { verdict } => answer(
            key!("full.pre-vote-granted"),
            key!("full.pre-vote-refused"),
            verdict,
        ),
        Message::SnapshotRequest { snapshot } => at(key!("full.snapshot"), snapshot.index),
        Message::TimeoutNow => tr_owned(key!("full.timeout-now")),
        Message::Propose { .. } => tr_owned(key!("full.propose")),
        Message::ReadIndexRequest { .. } => tr_owned(key!("full.read-index")),
        Message::ReadIndexResponse { index, .. } => at(key!("full.read"), *index),
        Message::TransferLeader { target } => tr!("full.transfer", member = names.member(*target)),
        Message::Committed { index, .. } => at(key!("full.committed"), *index),
    }
}

impl Names {
    /// Returns the reason for a refused vote as a clause, such as "the voter is already in term 3".
    pub(crate) fn vote_refusal_text(&self, refusal: &VoteRefusal) -> String {
        match refusal {
            VoteRefusal::StaleTerm { current } => tr!("refusal.stale-term", term = current),
            VoteRefusal::AlreadyVoted { vote } => tr!("refusal.voted", member = self.member(*vote)),
            VoteRefusal::KnowsLeader { leader } => {
                tr!("refusal.knows-leader", member = self.member(*leader))
            }
            VoteRefusal::LogBehind {
                last_index,
                last_term,
            } => tr!("refusal.log-behind", index = last_index, term = last_term),
            VoteRefusal::LeaderIsAlive { leader } => {
                tr!("refusal.hears-leader", member = self.member(*leader))
            }
            VoteRefusal::MayHavePromised => tr_owned(key!("refusal.may-have-promised")),
        }
    }

    /// Returns a short label for a log entry, such as `name=joe`, or `∅` for a no-op entry.
    pub(crate) fn entry_label(&self, entry: &Entry) -> String {
        match &entry.payload {
            Payload::Noop => "∅".to_owned(),
            Payload::Command(data) => {
                match cluster::Command::decode(data).map(|command| command.order) {
                    Some(CommandKind::Request(Request::Put(put))) => {
                        format!("{}={}", lossy_text(&put.key), lossy_text(&put.value))
                    }
                    Some(CommandKind::Request(request)) => match request.key() {
                        Some(key) => format!("{} {}", request.name(), lossy_text(key)),
                        None => request.name().to_owned(),
                    },
                    Some(CommandKind::Publish(publish)) => tr!("label.i-am", name = publish.name),
                    Some(CommandKind::MoveMember(_)) => tr_owned(key!("label.urls")),
                    Some(CommandKind::ClusterVersion) => tr_owned(key!("label.version")),
                    None => "?".to_owned(),
                }
            }
            Payload::ConfChange(change) => match change.changes.as_slice() {
                [] => tr_owned(key!("label.leave-joint")),
                [ConfChangeStep::AddVoter(id)] => format!("+ {}", self.member(*id)),
                [ConfChangeStep::AddLearner(id)] => tr!("label.learner", member = self.member(*id)),
                [ConfChangeStep::Remove(id)] => format!("− {}", self.member(*id)),
                _ => tr_owned(key!("label.members")),
            },
        }
    }

    /// Returns the name of a member or a client, such as `infra1` or `client A`.
    pub fn address_name(&self, address: Address) -> String {
        match address {
            Address::Member(id) => self.member(id),
            Address::Client(id) => client_name(id),
        }
    }
}

fn tr_owned(key: Key) -> String {
    tr(key).to_owned()
}

/// Returns the localized name of a client, such as `client A`.
pub fn client_name(id: ClientId) -> String {
    id.localize()
}

/// Returns the letter in a client's name, such as `A`.
pub fn client_letter(id: ClientId) -> String {
    let name = client_name(id);
    name.rsplit(' ').next().unwrap_or_default().to_owned()
}

/// Formats a client call as an etcdctl command.
pub fn format_call(call: &Call) -> String {
    match call {
        Call::Store(request) => format_etcdctl_command(request),
        call => call.name().to_owned(),
    }
}

/// Formats a key-value request as an etcdctl command, such as `put name joe`.
pub(crate) fn format_etcdctl_command(request: &Request) -> String {
    match request {
        Request::Put(put) => {
            let value = shell_quote(preview_value(&put.value).as_bytes());
            format!("put {} {value}", shell_quote(&put.key))
        }
        Request::Range(range) if range.serializable => {
            format!("get {} --consistency=s", shell_quote(&range.key))
        }
        Request::Range(range) => format!("get {}", shell_quote(&range.key)),
        Request::DeleteRange(delete) => format!("del {}", shell_quote(&delete.key)),
        other => other.name().to_owned(),
    }
}

/// Returns the lines that etcdctl would print for a response.
pub(crate) fn response_lines(answer: &CallResponse) -> Vec<String> {
    let body = match &answer.body {
        CallResponseBody::Store(response) => &response.body,
        CallResponseBody::Watch(watch) => {
            let keys = watch.events.iter().map(|event| lossy_text(&event.kv.key));
            return keys.collect();
        }
        _ => return vec!["OK".to_owned()],
    };
    match body {
        ResponseBody::Put(_) => vec!["OK".to_owned()],
        ResponseBody::Range(range) => range
            .kvs
            .iter()
            .flat_map(|kv| [lossy_text(&kv.key), preview_value(&kv.value)])
            .collect(),
        ResponseBody::DeleteRange(delete) => vec![delete.deleted.to_string()],
        ResponseBody::LeaseGrant(lease) => {
            let (id, ttl) = (lease.id.0, lease.ttl);
            vec![format!("lease {id:016x} granted with TTL({ttl}s)")]
        }
        ResponseBody::Txn(txn) => {
            let verdict = if txn.succeeded { "SUCCESS" } else { "FAILURE" };
            vec![verdict.to_owned()]
        }
        _ => vec!["OK".to_owned()],
    }
}

/// Decodes bytes as UTF-8, replacing invalid sequences with U+FFFD.
pub fn lossy_text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Formats a stored value for display. A long value is truncated and followed by its size in bytes.
pub(crate) fn preview_value(bytes: &[u8]) -> String {
    const MAX_PREVIEW_CHARS: usize = 160;
    let text = lossy_text(bytes);
    match text.char_indices().nth(MAX_PREVIEW_CHARS) {
        None => text,
        Some((end, _)) => tr!("value.long", beginning = &text[..end], bytes = bytes.len()),
    }
}

/// Quotes an argument for a POSIX shell, if necessary.
fn shell_quote(bytes: &[u8]) -> String {
    let text = lossy_text(bytes);
    let is_safe = |c: char| c.is_ascii_alphanumeric() || !c.is_ascii() || "_-./:=@%+,".contains(c);
    if !text.is_empty() && text.chars().all(is_safe) {
        text
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// Truncates `text` to `max` characters, and appends an ellipsis if it was longer.
pub fn clipped(text: &str, max: usize) -> String {
    match text.char_indices().nth(max) {
        None => text.to_owned(),
        Some((end, _)) => format!("{}…", &text[..end]),
    }
}

/// Decodes a key or value and truncates it to at most `max` characters, including the ellipsis.
fn clip_bytes(bytes: &[u8], max: usize) -> String {
    let text = lossy_text(bytes);
    if text.chars().count() > max {
        clipped(&text, max - 1)
    } else {
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::{Index, NodeId};

    fn label(message: Message) -> String {
        let envelope = Envelope {
            from: NodeId(1),
            to: NodeId(2),
            term: Some(Term(3)),
            message,
        };
        Names::default().message_label(&envelope).label
    }

    fn append_request(indexes: &[u64]) -> Message {
        let entries: Vec<Entry> = indexes
            .iter()
            .map(|&index| Entry {
                term: Term(3),
                index: Index(index),
                payload: Payload::Noop,
            })
            .collect();
        Message::AppendRequest {
            prev_index: Index(7),
            prev_term: Term(3),
            entries: entries.into(),
            commit: Index(6),
        }
    }

    #[test]
    fn appends_are_labelled_with_their_entries() {
        assert_eq!(label(append_request(&[8])), "append 8");
        assert_eq!(label(append_request(&[8, 9, 10, 11])), "append 8–11");
    }

    #[test]
    fn empty_append_is_labelled_with_commit_index() {
        assert_eq!(label(append_request(&[])), "commit 6");
    }

    #[test]
    fn command_arguments_are_shell_quoted() {
        let put = |key: &'static str, value: &'static str| {
            format_etcdctl_command(&Request::put(key, value))
        };
        assert_eq!(put("name", "joe"), "put name joe");
        assert_eq!(put("a b", ""), "put 'a b' ''");
        assert_eq!(put("it's", "x"), r"put 'it'\''s' x");
    }

    #[test]
    fn only_an_empty_read_has_no_response_lines() {
        let lines = |body| {
            let response = quorum_kv::Response {
                revision: quorum_kv::Revision(2),
                body,
            };
            response_lines(&CallResponse {
                header: Default::default(),
                body: CallResponseBody::Store(response),
            })
        };
        assert!(lines(ResponseBody::Range(Default::default())).is_empty());
        let lease = quorum_kv::Lease {
            id: quorum_kv::LeaseId(0x1234),
            ttl: 10,
        };
        let granted = "lease 0000000000001234 granted with TTL(10s)";
        assert_eq!(lines(ResponseBody::LeaseGrant(lease)), [granted]);
        assert_eq!(lines(ResponseBody::LeaseRevoke), ["OK"]);
    }

    #[test]
    fn long_keys_are_clipped() {
        assert_eq!(clip_bytes("ab".as_bytes(), 3), "ab");
        assert_eq!(clip_bytes("äöüß".as_bytes(), 3), "äö…");
    }
}
