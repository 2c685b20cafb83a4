//! Network addresses of members and clients.

use super::client::ClientId;
use quorum_raft::NodeId;
use serde::Serialize;
use std::fmt;

/// The sender or receiver of a message on the simulated network.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub enum Address {
    /// A cluster member.
    Member(NodeId),
    /// A client of the cluster.
    Client(ClientId),
}

impl From<NodeId> for Address {
    fn from(member: NodeId) -> Address {
        Address::Member(member)
    }
}

impl From<ClientId> for Address {
    fn from(client: ClientId) -> Address {
        Address::Client(client)
    }
}

/// Maps each address to a unique number that sorts like the address. The top bit marks a client, so member ids must be
/// below 2⁶³.
impl From<Address> for u64 {
    fn from(address: Address) -> u64 {
        match address {
            Address::Member(id) => id.0,
            Address::Client(id) => 1 << 63 | u64::from(id.0),
        }
    }
}

/// Formats the address as a name, such as `infra1` or `client A`.
impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Address::Member(id) => write!(f, "infra{id}"),
            Address::Client(id) => id.fmt(f),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn u64_conversion_preserves_order() {
        let members = [1, 2, 9, u64::MAX >> 1].map(|id| Address::Member(NodeId(id)));
        let clients = [0, 1, 255].map(|id| Address::Client(ClientId(id)));
        let all: Vec<Address> = members.into_iter().chain(clients).collect();
        assert!(all.is_sorted());
        let numbers = all.into_iter().map(u64::from);
        assert!(numbers.is_sorted_by(|one, other| one < other));
    }

    #[test]
    fn display_shows_member_and_client_names() {
        let ends = [NodeId(2).into(), ClientId(1).into()];
        assert_eq!(
            ends.map(|end: Address| end.to_string()),
            ["infra2", "client B"]
        );
    }
}
