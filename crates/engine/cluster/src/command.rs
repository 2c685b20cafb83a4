//! State machine commands: the payloads of Raft log entries.

use super::call::MemberUrls;
use super::client::OperationId;
use bytes::Bytes;
use quorum_base::codec::{
    Codec, decode, decode_shared, encode_owned, impl_enum_codec, impl_struct_codec,
};
use quorum_kv::{Caller, Request};
use quorum_raft::{Envelope, Message, Payload};

/// A state machine command, stored as the payload of a Raft log entry.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Command {
    /// The id of the client operation (etcd's request id), or 0 for a command that the cluster generated itself. When
    /// the entry is applied, the member that received the request uses this id to respond to the client.
    pub operation: OperationId,
    /// The user who sent the request, for the permission check when the command is applied.
    pub caller: Caller,
    /// The command itself: the change to make to the state machine, such as executing a key-value request.
    #[doc(alias = "kind")]
    pub order: CommandKind,
}

/// The change that a [`Command`] makes to the state machine.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum CommandKind {
    /// Executes a request against the key-value store.
    Request(Request),
    /// Records the name and client URLs of a member that has just started.
    Publish(Publish),
    /// Moves a member to new peer URLs (`etcdctl member update`).
    #[doc(alias = "UpdateMember")]
    MoveMember(MemberUrls),
    /// Records the etcd version that all members run. The first leader proposes this command.
    #[default]
    ClusterVersion,
}

/// The name and client URLs that a member announces to the cluster when it starts (etcd's `ClusterMemberAttrSet`).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Publish {
    /// The [`MemberInfo::id`](crate::MemberInfo::id) of the member that announces its name and URLs.
    pub member: u64,
    /// The number of times that the announcing member has been started. The member uses it to tell its current
    /// announcement from one that it proposed before a restart.
    #[doc(alias = "incarnation")]
    pub start: u64,
    /// The name that the member announces (its `--name` flag).
    pub name: String,
    /// The URLs at which clients reach the member.
    pub client_urls: Vec<String>,
}

/// The etcd-specific data attached to a Raft configuration change.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ConfChangeContext {
    /// The client operation that requested the membership change.
    pub operation: OperationId,
    /// The peer URLs of the member being added.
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
    /// Encodes the command as a log entry payload. The buffer is shrunk to fit, because spare capacity would waste
    /// memory for as long as the entry stays in the log.
    pub fn encode(self) -> Bytes {
        encode_owned(self).into_boxed_slice().into()
    }

    /// Decodes a log entry payload. Returns `None` if the bytes are not a valid command.
    pub fn decode(data: &Bytes) -> Option<Command> {
        decode_shared(data)
    }

    /// Returns the key-value request if this command is a [`CommandKind::Request`].
    pub fn request(&self) -> Option<&Request> {
        match &self.order {
            CommandKind::Request(request) => Some(request),
            _ => None,
        }
    }
}

impl OperationId {
    /// Returns the id of the client operation that produced a log entry, or `None` if the entry didn't come from a
    /// client.
    pub fn from_payload(entry: &Payload) -> Option<OperationId> {
        let operation = match entry {
            Payload::Command(data) => Command::decode(data)?.operation,
            Payload::ConfChange(change) => ConfChangeContext::decode(&change.context)?.operation,
            Payload::Noop => return None,
        };
        (operation != OperationId::default()).then_some(operation)
    }

    /// Returns whether `envelope` is a Raft `Propose` message that forwards this operation to the leader.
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
    pub(crate) fn encode(self) -> Bytes {
        encode_owned(self).into()
    }

    pub(crate) fn decode(data: &[u8]) -> Option<ConfChangeContext> {
        decode(data).ok()
    }
}
