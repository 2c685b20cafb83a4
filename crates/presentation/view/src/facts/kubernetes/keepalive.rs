//! Detects keepalive traffic, such as heartbeats and Kubernetes Lease renewals. Most messages in the Kubernetes demo
//! are keepalives, so the stage (cluster diagram) de-emphasizes them.

use crate::model::members::log_entry;
use quorum_cluster::kubernetes::is_lease_key;
use quorum_cluster::{Address, CallResponseBody, Command, Packet, World};
use quorum_raft::{Entry, Index, Message, NodeId, Payload};

pub(crate) fn is_keepalive_packet(
    world: &World,
    ends: (Address, Address),
    packet: &Packet,
) -> bool {
    if !world.has_kubernetes() {
        return false;
    }
    match packet {
        Packet::Raft(envelope) => is_raft_keepalive(world, envelope.from, &envelope.message),
        _ if !has_component_end(ends) => false,
        Packet::Request { call, .. } => {
            let write = call.request().filter(|request| request.is_write());
            let key = write.and_then(|write| write.key());
            key.is_none_or(|key| is_lease_key(key))
        }
        Packet::Streamed { answer, .. } => match &answer.body {
            CallResponseBody::Watch(part) => {
                part.events.iter().all(|event| is_lease_key(&event.kv.key))
            }
            _ => true,
        },
        _ => true,
    }
}

/// Returns whether a message's sender or receiver is a Kubernetes worker node or the controllers.
pub(crate) fn has_component_end((from, to): (Address, Address)) -> bool {
    let is_kube = |end: Address| matches!(end, Address::Client(id) if id.is_kube_component());
    is_kube(from) || is_kube(to)
}

fn is_raft_keepalive(world: &World, sender: NodeId, message: &Message) -> bool {
    let entry_at = |index: Index| log_entry(world.member(sender)?, index);
    match message {
        Message::Heartbeat { .. } | Message::HeartbeatResponse { .. } => true,
        Message::AppendRequest { entries, .. } | Message::Propose { entries } => {
            entries.iter().all(is_lease_renewal)
        }
        Message::AppendAccepted { match_index } => {
            entry_at(*match_index).is_some_and(is_lease_renewal)
        }
        _ => false,
    }
}

fn is_lease_renewal(entry: &Entry) -> bool {
    let Payload::Command(data) = &entry.payload else {
        return false;
    };
    let command = Command::decode(data);
    let key = command.as_ref().and_then(|it| it.request()?.key());
    key.is_some_and(|key| is_lease_key(key))
}
