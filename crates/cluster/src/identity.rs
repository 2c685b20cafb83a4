//! What etcd calls its members: ids, names and URLs.
//!
//! Inside, members are numbered from 1 ([`NodeId`]). Clients see ids like those of etcd, which are
//! hashes. The first three members have the ids that etcd computes for the three of its `Procfile`,
//! so that they look familiar.

use quorum_base::codec::impl_struct_codec;
use quorum_raft::NodeId;
use serde::Serialize;

/// The id of the first cluster of a world, as clients see it.
pub const CLUSTER_ID: u64 = 0xef37_ad9d_c622_a7c4;

/// The member that a data directory belongs to. etcd writes this at the first start, and no flag changes it later.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DataDirOwner {
    /// The number of the member in Raft.
    pub node: NodeId,
    /// The id by which clients know the member.
    pub member: u64,
    /// The id of the cluster that the member is part of.
    pub cluster: u64,
}

impl DataDirOwner {
    /// A member of the first cluster of a world.
    pub(crate) fn in_initial_cluster(node: NodeId) -> DataDirOwner {
        DataDirOwner {
            node,
            member: member_id(node),
            cluster: CLUSTER_ID,
        }
    }
}

/// What the cluster knows about one of its members.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct MemberInfo {
    /// The id by which clients know the member.
    pub id: u64,
    /// The name of the member; empty until it has started.
    pub name: String,
    /// The URLs at which the other members reach it.
    pub peer_urls: Vec<String>,
    /// The URLs at which clients reach it; none until it has started.
    pub client_urls: Vec<String>,
    /// Whether the member is a learner.
    pub is_learner: bool,
}

impl_struct_codec! { MemberInfo { id, name, peer_urls, client_urls, is_learner } }

/// The id by which clients know a member. Ids sort like the numbers of the members.
pub fn member_id(member: NodeId) -> u64 {
    match member.0 {
        1 => 0x8211_f1d0_f64f_3269,
        2 => 0x91bc_3c39_8fb3_c146,
        3 => 0xfd42_2379_fda5_0e48,
        number => 0xfe00_0000_0000_0000 | (number & 0xff) << 48 | splitmix64(number) >> 16,
    }
}

/// Mixes the bits of a number until they look random (the finalizer of splitmix64).
fn splitmix64(number: u64) -> u64 {
    let mut bits = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

/// The port at which a member listens to clients; it listens to members at the next one.
fn client_port(member: u64) -> u64 {
    match member {
        1 => 2379,
        2..=6 => member * 10_000 + 2379,
        more => more * 1_000 % 60_000 + 479,
    }
}

/// The name that a member has unless it is started with another one: `infra1`.
pub fn default_name(member: NodeId) -> String {
    format!("infra{member}")
}

/// The URL at which the other members reach a member unless it is started with another one.
pub fn default_peer_url(member: NodeId) -> String {
    format!("http://127.0.0.1:{}", client_port(member.0) + 1)
}

/// The URL at which clients reach a member unless it is started with another one.
pub fn default_client_url(member: NodeId) -> String {
    format!("http://127.0.0.1:{}", client_port(member.0))
}

/// Hashes strings to an id that looks like those of etcd.
pub(super) fn hash_to_id(parts: impl IntoIterator<Item = impl AsRef<str>>) -> u64 {
    let mut bits = 0xcbf2_9ce4_8422_2325;
    for part in parts {
        for byte in part.as_ref().bytes().chain([0]) {
            bits = (bits ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }
    splitmix64(bits)
}

/// The machine that has this peer URL: the number of the member whose usual URL it is.
pub(super) fn machine_by_peer_url(peer_url: &str) -> Option<NodeId> {
    let port = u64::from(parse_local_port(peer_url)?);
    find_machine_by_port(|client_port| client_port + 1 == port)
}

/// The machine on which a process listens at this address, to members or to clients.
pub fn machine_listening_at(address: &str) -> Option<NodeId> {
    let port = u64::from(parse_local_port(address)?);
    find_machine_by_port(|client_port| client_port == port || client_port + 1 == port)
}

/// The first machine whose usual port for clients is like this.
fn find_machine_by_port(predicate: impl Fn(u64) -> bool) -> Option<NodeId> {
    let mut machines = (1..64).map(NodeId);
    machines.find(|machine| predicate(client_port(machine.0)))
}

/// The port of an address like `127.0.0.1:2379` or `http://localhost:2379/`; `None` if the address
/// is invalid, or on another machine.
pub(super) fn parse_local_port(address: &str) -> Option<u16> {
    let address = address.split_once("://").map_or(address, |(_, rest)| rest);
    let (host, port) = address.split('/').next()?.rsplit_once(':')?;
    let is_local = matches!(host, "127.0.0.1" | "localhost" | "[::1]" | "0.0.0.0");
    port.parse().ok().filter(|_| is_local)
}
