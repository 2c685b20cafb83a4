//! Which messages only say "I am alive". In a cluster with a shop most do, so the stage draws them quietly.

use crate::members::entry;
use quorum_cluster::kubernetes::is_lease_key;
use quorum_cluster::{Address, CallResponseBody, Command, Packet, World};
use quorum_raft::{Entry, Index, Message, NodeId, Payload};

pub(crate) fn is_quiet(world: &World, ends: (Address, Address), packet: &Packet) -> bool {
    if !world.has_kubernetes() {
        return false;
    }
    match packet {
        Packet::Raft(envelope) => is_about_leases(world, envelope.from, &envelope.message),
        _ if !is_with_resident(ends) => false,
        Packet::Request { call, .. } => {
            let write = call.request().filter(|request| request.is_write());
            write
                .and_then(|write| write.key())
                .is_none_or(|key| is_lease_key(key))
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

/// Whether a message comes from a worker or the controllers, or goes there.
pub(crate) fn is_with_resident((from, to): (Address, Address)) -> bool {
    let is_resident = |end: Address| matches!(end, Address::Client(id) if id.is_kube_component());
    is_resident(from) || is_resident(to)
}

fn is_about_leases(world: &World, sender: NodeId, message: &Message) -> bool {
    let is_lease_at = |index: Index| {
        let entry = world.member(sender).and_then(|member| entry(member, index));
        entry.is_some_and(renews)
    };
    match message {
        Message::Heartbeat { .. } | Message::HeartbeatResponse { .. } => true,
        Message::AppendRequest { entries, .. } | Message::Propose { entries } => {
            entries.iter().all(renews)
        }
        Message::AppendAccepted { match_index } => is_lease_at(*match_index),
        _ => false,
    }
}

fn renews(entry: &Entry) -> bool {
    let Payload::Command(data) = &entry.payload else {
        return false;
    };
    let command = Command::decode(data);
    let key = command.as_ref().and_then(|it| it.request()?.key());
    key.is_some_and(|key| is_lease_key(key))
}
