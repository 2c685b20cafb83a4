//! Estimates of read and write latency for a client in each region, from link delays, quorum round trips and disks.

use super::{Location, Region, latency_between, link_latency_range, member_locations};
use quorum_base::SharedSort;
use quorum_cluster::{Action, Address, ClientId, Links, Outcome, World};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;
use quorum_view::members::{is_running_unpaused, leader_node};
use std::ops::Add;

/// The minimum and maximum of a latency that varies with jitter, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LatencyRange {
    #[doc(alias = "min_us")]
    pub least_us: u64,
    #[doc(alias = "max_us")]
    pub most_us: u64,
}

impl LatencyRange {
    /// Creates the range from `least_us` to `least_us + jitter_us`.
    pub(crate) const fn with_jitter(least_us: u64, jitter_us: u64) -> LatencyRange {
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

/// A component of a write's total latency.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WritePhase {
    /// The round trip between the client and the member that it sends the write to.
    Client,
    /// The round trip between the client's endpoint and the leader, to which the write is forwarded.
    Forwarded,
    /// The time until the leader knows that a quorum has persisted the entry.
    Majority,
}

/// The estimated request latencies for a client in one region.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientLatencies {
    pub region: Region,
    /// The client's endpoint: the nearest member that is connected to the leader.
    #[doc(alias = "endpoint")]
    pub through: NodeId,
    /// The one-way latency between the client and its endpoint.
    #[doc(alias = "one_way")]
    pub way: LatencyRange,
    /// The latency of a write, broken down by phase.
    #[doc(alias = "phases")]
    pub legs: [(WritePhase, LatencyRange); 3],
    /// The total latency of a write.
    pub write: LatencyRange,
    /// The latency of a linearizable read.
    pub read: LatencyRange,
    /// The latency of a serializable read, which the endpoint serves from its own store.
    #[doc(alias = "serializable_read")]
    pub local: LatencyRange,
}

/// The estimated request latencies for clients in every region.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LatencyTable {
    pub leader: NodeId,
    /// The leader's region and zone.
    #[doc(alias = "leader_location")]
    pub at: Location,
    /// One row per region. Regions that have members come first.
    pub rows: Vec<ClientLatencies>,
}

/// Estimates request latencies from every region, given the current link and disk settings and no other load. Returns
/// `None` if there is no leader, the leader cannot reach a quorum, or the leader has no location.
pub fn estimate_latencies(world: &World) -> Option<LatencyTable> {
    let leader = leader_node(world)?.id();
    let located = member_locations(world);
    let (_, at) = *located.iter().find(|(id, _)| *id == leader)?;
    let commit = quorum_latency(world, leader, true)?;
    let confirm = quorum_latency(world, leader, false)?;
    let reachable: Vec<(NodeId, Location)> = located
        .iter()
        .copied()
        .filter(|(id, _)| is_connected_to_leader(world, *id, leader))
        .collect();
    let row = |region: Region| {
        let delays = reachable.iter().map(|member| {
            (
                client_link_latency(world, &located, region, *member),
                member.0,
            )
        });
        let (one_way, through) =
            delays.min_by_key(|(delay, id)| (delay.least_us, *id != leader, *id))?;
        let client = one_way + one_way;
        let forwarded =
            latency_between(world, through, leader) + latency_between(world, leader, through);
        Some(ClientLatencies {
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
    regions.shared_sort_by_key(|region| !located.iter().any(|(_, at)| at.region == *region));
    let rows = regions.into_iter().filter_map(row).collect();
    Some(LatencyTable { leader, at, rows })
}

/// Returns the one-way latency from a client in region `from` to `member`. If `member` is in another region, uses the
/// latency to it from a member in `from`, or half of [`Region::rtt_ms`] if `from` has no members.
fn client_link_latency(
    world: &World,
    located: &[(NodeId, Location)],
    from: Region,
    (member, location): (NodeId, Location),
) -> LatencyRange {
    let near = world.options().client_network;
    if from == location.region {
        return LatencyRange::with_jitter(near.latency_us, near.jitter_us);
    }
    match located.iter().find(|(_, at)| at.region == from) {
        Some((other, _)) => latency_between(world, *other, member),
        None => LatencyRange::with_jitter(from.rtt_ms(location.region) * 500, 0),
    }
}

/// Returns whether a member is running, not paused, and connected to the leader in both directions.
fn is_connected_to_leader(world: &World, id: NodeId, leader: NodeId) -> bool {
    world.member(id).is_some_and(is_running_unpaused)
        && (id == leader || world.connected(id, leader) && world.connected(leader, id))
}

/// Returns the time until a quorum has responded to the leader, or `None` if no quorum is reachable. If `with_disk` is
/// set, the time includes persisting a log entry, which a write needs and a linearizable read doesn't.
fn quorum_latency(world: &World, leader: NodeId, with_disk: bool) -> Option<LatencyRange> {
    let voters = quorum_view::members::voters(world);
    let disk = |id: NodeId| {
        let disk = world.member(id)?.settings().disk;
        let write =
            LatencyRange::with_jitter(disk.write_us.saturating_add(disk.sync_us), disk.jitter_us);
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

/// Returns the actions that send a `put` from a client in `row.region`. A client's location is simulated by its link
/// delay, so a `SetDelay` action comes first unless the client already has that region's delay.
pub fn write_from_region_actions(session: &Session, row: &ClientLatencies) -> Vec<Action> {
    let world = session.world();
    let member = Address::Member(row.through);
    let delays = world.links().filter_map(|((from, to), link)| match from {
        Address::Client(id) => Some((id, to, link_latency_range(link))),
        Address::Member(_) => None,
    });
    let delays: Vec<(ClientId, Address, LatencyRange)> = delays.collect();
    let default = world.options().client_network;
    let is_in_region = |id: &ClientId| {
        let mut links = delays.iter().filter(|(client, ..)| client == id).peekable();
        links.peek().is_some() && links.all(|(_, to, delay)| *to == member && *delay == row.way)
    };
    let is_free = |id: &ClientId| !world.pending_operations().any(|op| op.client == *id);
    let clients = || (0..ClientId::COUNT).map(ClientId);
    let existing = clients().find(|id| is_in_region(id) && is_free(id));
    let unused = || clients().find(|id| delays.iter().all(|(client, ..)| client != id));
    let client = existing.or_else(unused).unwrap_or(ClientId(0));
    let mut actions = Vec::new();
    if existing.is_none()
        && row.way != LatencyRange::with_jitter(default.latency_us, default.jitter_us)
    {
        actions.push(Action::SetDelay {
            links: Links::between(Address::Client(client), member),
            latency_us: row.way.least_us,
            jitter_us: row.way.most_us - row.way.least_us,
        });
    }
    actions.push(Action::Request {
        client,
        member: row.through,
        request: Request::put("from".to_owned(), row.region.slug().to_owned()),
    });
    actions
}

/// Returns the measured latency of the latest write from the region of `row`. Returns `None` if there is no such write
/// or it has received no response.
pub fn last_write_latency_us(session: &Session, row: &ClientLatencies) -> Option<u64> {
    /// The number of recent operations to search. The write of interest has only just been issued.
    const MAX_OPERATIONS_SEARCHED: usize = 200;
    let (world, operations) = (session.world(), session.operations());
    let mut latest = operations.iter().rev().take(MAX_OPERATIONS_SEARCHED);
    let endpoint = Address::Member(row.through);
    let write = latest.find(|operation| {
        let ends = (Address::Client(operation.client), endpoint);
        let is_in_region = || {
            let link = world.links().find(|(link, _)| *link == ends);
            link.is_some_and(|(_, link)| link_latency_range(link) == row.way)
        };
        operation.member == row.through && operation.call.is_write() && is_in_region()
    })?;
    match &write.returned {
        Some((at, Outcome::Answered(_))) => Some(at.since(write.called)),
        _ => None,
    }
}
