//! The data of log entries: a client's request with the id of its operation, or a record of the
//! cluster's own.

use super::call::MemberUrls;
use super::client::OperationId;
use bytes::Bytes;
use quorum_base::codec::{
    Codec, decode, decode_shared, encode_owned, impl_enum_codec, impl_struct_codec,
};
use quorum_kv::{Caller, Request};
use quorum_raft::{Envelope, Message, Payload};

/// The data of a log entry.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Command {
    /// The operation, so that the member that took the request recognises its own entry when it
    /// is applied (etcd's request id); 0 for what no client asked for.
    pub operation: OperationId,
    /// The user on whose behalf the entry is applied.
    pub caller: Caller,
    /// What the entry does when it is applied.
    pub order: CommandKind,
}

/// What a log entry does when it is applied.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum CommandKind {
    /// A request to the store.
    Request(Request),
    /// A member has started, and announces its name and its client URLs.
    Publish(Publish),
    /// The peer URLs of a member change.
    MoveMember(MemberUrls),
    /// All members run this version of etcd. The first leader proposes this.
    #[default]
    ClusterVersion,
}

/// The name and the client URLs of a member (etcd's `ClusterMemberAttrSet`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Publish {
    /// The id of the member.
    pub member: u64,
    /// The number of the start, by which a process recognises its own record.
    pub start: u64,
    /// The name of the member.
    pub name: String,
    /// The URLs at which clients reach it.
    pub client_urls: Vec<String>,
}

/// The context of a membership change in the log.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ConfChangeContext {
    /// The operation that asked for the change.
    pub operation: OperationId,
    /// The URLs at which a new member will be reached.
    pub peer_urls: Vec<String>,
}

impl Codec for OperationId {
    fn code(&mut self, coder: &mut quorum_base::codec::Coder<'_>) {
        self.0.code(coder);
    }
}

impl_enum_codec! {
    CommandKind { 0 => Request(it), 1 => Publish(it), 2 => MoveMember(it), 3 => ClusterVersion }
}

impl_struct_codec! {
    Command { operation, caller, order }
    Publish { member, start, name, client_urls }
    ConfChangeContext { operation, peer_urls }
}

impl Command {
    /// Encodes the data of an entry, without spare capacity since entries are kept for long.
    pub fn encode(self) -> Bytes {
        encode_owned(self).into_boxed_slice().into()
    }

    /// Decodes the data of an entry; `None` if it is no command.
    pub fn decode(data: &Bytes) -> Option<Command> {
        decode_shared(data)
    }

    /// The request to the store, if the entry is one.
    pub fn request(&self) -> Option<&Request> {
        match &self.order {
            CommandKind::Request(request) => Some(request),
            _ => None,
        }
    }
}

impl OperationId {
    /// The operation of a client that a log entry carries out; `None` if no client asked for it.
    pub fn from_payload(entry: &Payload) -> Option<OperationId> {
        let operation = match entry {
            Payload::Command(data) => Command::decode(data)?.operation,
            Payload::ConfChange(change) => ConfChangeContext::decode(&change.context)?.operation,
            Payload::Noop => return None,
        };
        (operation != OperationId::default()).then_some(operation)
    }

    /// Returns whether a member forwards this operation to the leader with a message.
    pub(crate) fn is_proposed_in(self, envelope: &Envelope) -> bool {
        let Message::Propose { entries } = &envelope.message else {
            return false;
        };
        entries
            .iter()
            .any(|entry| OperationId::from_payload(&entry.payload) == Some(self))
    }
}

impl ConfChangeContext {
    pub fn encode(self) -> Bytes {
        encode_owned(self).into()
    }

    pub fn decode(data: &[u8]) -> Option<ConfChangeContext> {
        decode(data).ok()
    }
}
