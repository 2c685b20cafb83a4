//! Deduplication keys for requests, which must be handled at most once even if several copies are in flight.

use crate::client::OperationId;
use crate::trace::Packet;
use quorum_raft::{Envelope, Message, NodeId};

/// A deduplication key for a message that must be handled at most once: a client request, or a proposal forwarded to
/// the leader. A second copy of either would create a second log entry. All other messages between members are safe to
/// deliver twice.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct RequestKey {
    operation: OperationId,
    /// The member that forwarded the proposal, or `None` for a request sent by a client.
    forwarded_by: Option<NodeId>,
}

impl RequestKey {
    pub(crate) fn from_client(operation: OperationId) -> RequestKey {
        let forwarded_by = None;
        RequestKey {
            operation,
            forwarded_by,
        }
    }

    pub(crate) fn from_packet(packet: &Packet) -> Option<RequestKey> {
        match packet {
            Packet::Request { operation, .. } => Some(RequestKey::from_client(*operation)),
            Packet::Raft(Envelope {
                from,
                message: Message::Propose { entries },
                ..
            }) => {
                // Internal entries have no client operation, and are safe to append twice.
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
