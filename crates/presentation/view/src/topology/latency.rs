//! How long a request takes for a client in some region: the latencies of its messages, the majority and the disks,
//! added up.

use super::{Location, Region, latency_between, link_latency, member_locations};
use crate::members::{is_active, leader_node};
use quorum_base::SharedSort;
use quorum_cluster::{Action, Address, ClientId, Links, Outcome, World};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;
use std::ops::Add;

/// A duration with its jitter, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LatencyRange {
    pub least_us: u64,
    pub most_us: u64,
}

impl LatencyRange {
    /// From `least_us` to `jitter_us` more.
    pub const fn new(least_us: u64, jitter_us: u64) -> LatencyRange {
        let most_us = least_us.saturating_add(jitter_us);
        LatencyRange { least_us, most_us }
    }
}

impl Add for LatencyRange {
    type Output = LatencyRange;

    fn add(self, other: LatencyRange) -> LatencyRange {
        LatencyRange {
            least_us: self.least_us.saturating_add(other.least_us),
            most_us: self.most_us.saturating_add(other.most_us),
        }
    }
}

/// A part of the time that a write takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WritePhase {
    /// From the client to the member that it asks, and back.
    Client,
    /// From that member to the leader, and back.
    Forwarded,
    /// Until a majority has the entry on disk, as the leader knows.
    Majority,
}

/// How long requests take for a client in a region.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RegionLatency {
    /// The region of the client.
    pub region: Region,
    /// The member that the client asks: the nearest one that reaches the leader.
    pub through: NodeId,
    /// The latency between the client and that member.
    pub way: LatencyRange,
    /// The parts of a write.
    pub legs: [(WritePhase, LatencyRange); 3],
    /// A whole write.
    pub write: LatencyRange,
    /// A linearizable read.
    pub read: LatencyRange,
    /// A serializable read: one from the member's own store.
    pub local: LatencyRange,
}

/// How long requests take from all regions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LatencyTable {
    pub leader: NodeId,
    /// Where the leader is.
    pub at: Location,
    /// A row for each region: those with members first.
    pub rows: Vec<RegionLatency>,
}

/// How long requests take from every region, with the current links and disks and without other load. `None` without a
/// leader, without a majority that answers it, or if the leader has no place.
pub fn estimate_latencies(world: &World) -> Option<LatencyTable> {
    let leader = leader_node(world)?.id();
    let located = member_locations(world);
    let (_, at) = *located.iter().find(|(id, _)| *id == leader)?;
    let (commit, confirm) = (
        quorum_latency(world, leader, true)?,
        quorum_latency(world, leader, false)?,
    );
    let reachable: Vec<(NodeId, Location)> = located
        .iter()
        .copied()
        .filter(|(id, _)| is_connected_to_leader(world, *id, leader))
        .collect();
    let cost = |region: Region| {
        let delays = reachable
            .iter()
            .map(|member| (client_latency(world, &located, region, *member), member.0));
        let (one_way, through) =
            delays.min_by_key(|(delay, id)| (delay.least_us, *id != leader, *id))?;
        let client = one_way + one_way;
        let forwarded =
            latency_between(world, through, leader) + latency_between(world, leader, through);
        Some(RegionLatency {
            region,
            through,
            way: one_way,
            legs: [
                (WritePhase::Client, client),
                (WritePhase::Forwarded, forwarded),
                (WritePhase::Majority, commit),
            ],
            write: client + forwarded + commit,
            read: client + forwarded + confirm,
            local: client,
        })
    };
    let mut regions = Region::ALL;
    regions.shared_sort_by_key(|region| {
        !located
            .iter()
            .any(|(_, location)| location.region == *region)
    });
    Some(LatencyTable {
        leader,
        at,
        rows: regions.into_iter().filter_map(cost).collect(),
    })
}

/// The latency between a client in a region and a member. It is that of a member in the client's region, if there is
/// one, else that of the table.
fn client_latency(
    world: &World,
    located: &[(NodeId, Location)],
    from: Region,
    (member, location): (NodeId, Location),
) -> LatencyRange {
    let near = world.options().client_network;
    if from == location.region {
        return LatencyRange::new(near.latency_us, near.jitter_us);
    }
    let mut nearby = located
        .iter()
        .filter(|(_, location)| location.region == from);
    match nearby.next() {
        Some((other, _)) => latency_between(world, *other, member),
        None => LatencyRange::new(from.rtt_ms(location.region) * 500, 0),
    }
}

/// Whether a member is awake and can talk with the leader.
fn is_connected_to_leader(world: &World, id: NodeId, leader: NodeId) -> bool {
    world.member(id).is_some_and(is_active)
        && (id == leader || world.connected(id, leader) && world.connected(leader, id))
}

/// How long a leader waits until a majority has stored an entry or, if not `with_disk`, has only confirmed that it still
/// follows.
fn quorum_latency(world: &World, leader: NodeId, with_disk: bool) -> Option<LatencyRange> {
    let voters = crate::members::voters(world);
    let disk = |id: NodeId| {
        let disk = world.member(id)?.settings().disk;
        let write = LatencyRange::new(disk.write_us.saturating_add(disk.sync_us), disk.jitter_us);
        Some(if with_disk {
            write
        } else {
            LatencyRange::default()
        })
    };
    let reachable = voters
        .iter()
        .filter(|id| is_connected_to_leader(world, **id, leader));
    let waits = reachable.filter_map(|id| {
        let round_trip = latency_between(world, leader, *id) + latency_between(world, *id, leader);
        Some(round_trip + disk(*id)?)
    });
    let waits: Vec<LatencyRange> = waits.collect();
    let last = majority(voters.len()) - 1;
    let nth = |bound: fn(&LatencyRange) -> u64| {
        let mut times: Vec<u64> = waits.iter().map(bound).collect();
        times.shared_sort();
        times.get(last).copied()
    };
    Some(LatencyRange {
        least_us: nth(|range| range.least_us)?,
        most_us: nth(|range| range.most_us)?,
    })
}

/// The actions with which a client in this region writes a key. If no client is there yet, one is moved there first.
pub fn write_actions(session: &Session, cost: &RegionLatency) -> Vec<Action> {
    let world = session.world();
    let member = Address::Member(cost.through);
    let delays = world.links().filter_map(|((from, to), link)| match from {
        Address::Client(id) => Some((id, to, link_latency(link))),
        Address::Member(_) => None,
    });
    let delays: Vec<(ClientId, Address, LatencyRange)> = delays.collect();
    let default = world.options().client_network;
    let is_in_region = |id: &ClientId| {
        let mut links = delays.iter().filter(|(client, ..)| client == id).peekable();
        links.peek().is_some() && links.all(|(_, to, delay)| *to == member && *delay == cost.way)
    };
    let is_free = |id: &ClientId| {
        !world
            .pending_operations()
            .any(|operation| operation.client == *id)
    };
    let clients = || (0..ClientId::COUNT).map(ClientId);
    let existing = clients().find(|id| is_in_region(id) && is_free(id));
    let unused = || clients().find(|id| delays.iter().all(|(client, ..)| client != id));
    let client = existing.or_else(unused).unwrap_or(ClientId(0));
    let mut actions = Vec::new();
    if existing.is_none() && cost.way != LatencyRange::new(default.latency_us, default.jitter_us) {
        actions.push(Action::SetDelay {
            links: Links::between(Address::Client(client), member),
            latency_us: cost.way.least_us,
            jitter_us: cost.way.most_us - cost.way.least_us,
        });
    }
    actions.push(Action::Request {
        client,
        member: cost.through,
        request: Request::put("from".to_owned(), cost.region.slug().to_owned()),
    });
    actions
}

/// How long the latest write from this region took, in microseconds. `None` if there is none, or if it still waits.
pub fn last_write_latency_us(session: &Session, cost: &RegionLatency) -> Option<u64> {
    /// How many operations are searched. The write that is looked for has only just been made.
    const MAX_OPERATIONS_SEARCHED: usize = 200;
    let (world, operations) = (session.world(), session.operations());
    let mut latest = operations.iter().rev().take(MAX_OPERATIONS_SEARCHED);
    let write = latest.find(|operation| {
        let ends = (
            Address::Client(operation.client),
            Address::Member(cost.through),
        );
        let is_in_region = || {
            let mut links = world.links();
            let link = links.find(|(link, _)| *link == ends);
            link.is_some_and(|(_, link)| link_latency(link) == cost.way)
        };
        operation.member == cost.through && operation.call.is_write() && is_in_region()
    })?;
    match &write.returned {
        Some((at, Outcome::Answered(_))) => Some(at.since(write.called)),
        _ => None,
    }
}
