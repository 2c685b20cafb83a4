//! Requests that must be handled only once, although several copies may be on their way.

use crate::client::OperationId;
use crate::trace::Packet;
use quorum_raft::{Envelope, Message, NodeId};

/// Identifies a message that must be handled only once: a request of a client, or a proposal that a
/// member forwards to the leader, since a second copy would become a second log entry. All other
/// messages between members can be repeated without harm.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct RequestKey {
    operation: OperationId,
    /// The member that forwards it; `None` if a client sends it.
    forwarded_by: Option<NodeId>,
}

impl RequestKey {
    pub fn from_client(operation: OperationId) -> RequestKey {
        let forwarded_by = None;
        RequestKey {
            operation,
            forwarded_by,
        }
    }

    pub fn from_packet(packet: &Packet) -> Option<RequestKey> {
        match packet {
            Packet::Request { operation, .. } => Some(RequestKey::from_client(*operation)),
            Packet::Raft(Envelope {
                from,
                message: Message::Propose { entries },
                ..
            }) => {
                // Entries that no client asked for do no harm twice.
                let operation = OperationId::from_payload(&entries.first()?.payload)?;
                let forwarded_by = Some(*from);
                Some(RequestKey {
                    operation,
                    forwarded_by,
                })
            }
            _ => None,
        }
    }
}
