//! How long a request takes for a client in some region: the latencies of its messages, the majority and the disks,
//! added up.

use super::{Place, Region, members, way, way_of};
use crate::members::{is_awake, leading};
use quorum_base::SharedSort;
use quorum_cluster::{Action, Address, ClientId, Links, Outcome, World};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;
use std::ops::Add;

/// A duration with its jitter, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Range {
    pub least_us: u64,
    pub most_us: u64,
}

impl Range {
    /// From `least_us` to `jitter_us` more.
    pub const fn new(least_us: u64, jitter_us: u64) -> Range {
        let most_us = least_us.saturating_add(jitter_us);
        Range { least_us, most_us }
    }
}

impl Add for Range {
    type Output = Range;

    fn add(self, other: Range) -> Range {
        Range {
            least_us: self.least_us.saturating_add(other.least_us),
            most_us: self.most_us.saturating_add(other.most_us),
        }
    }
}

/// A part of the time that a write takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Leg {
    /// From the client to the member that it asks, and back.
    Client,
    /// From that member to the leader, and back.
    Forwarded,
    /// Until a majority has the entry on disk, as the leader knows.
    Majority,
}

/// How long requests take for a client in a region.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cost {
    /// The region of the client.
    pub region: Region,
    /// The member that the client asks: the nearest one that reaches the leader.
    pub through: NodeId,
    /// The latency between the client and that member.
    pub way: Range,
    /// The parts of a write.
    pub legs: [(Leg, Range); 3],
    /// A whole write.
    pub write: Range,
    /// A linearizable read.
    pub read: Range,
    /// A serializable read: one from the member's own store.
    pub local: Range,
}

/// How long requests take from all regions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Costs {
    pub leader: NodeId,
    /// Where the leader is.
    pub at: Place,
    /// A row for each region: those with members first.
    pub rows: Vec<Cost>,
}

/// How long requests take from every region, with the current links and disks and without other load. `None` without a
/// leader, without a majority that answers it, or if the leader has no place.
pub fn costs(world: &World) -> Option<Costs> {
    let leader = leading(world)?.id();
    let placed = members(world);
    let (_, at) = *placed.iter().find(|(id, _)| *id == leader)?;
    let (stored, heard) = (
        majority_of(world, leader, true)?,
        majority_of(world, leader, false)?,
    );
    let able: Vec<(NodeId, Place)> = placed
        .iter()
        .copied()
        .filter(|(id, _)| answers(world, *id, leader))
        .collect();
    let cost = |region: Region| {
        let ways = able
            .iter()
            .map(|member| (client_way(world, &placed, region, *member), member.0));
        let (way_there, through) =
            ways.min_by_key(|(way, id)| (way.least_us, *id != leader, *id))?;
        let client = way_there + way_there;
        let forwarded = way(world, through, leader) + way(world, leader, through);
        Some(Cost {
            region,
            through,
            way: way_there,
            legs: [
                (Leg::Client, client),
                (Leg::Forwarded, forwarded),
                (Leg::Majority, stored),
            ],
            write: client + forwarded + stored,
            read: client + forwarded + heard,
            local: client,
        })
    };
    let mut regions = Region::ALL;
    regions.shared_sort_by_key(|region| !placed.iter().any(|(_, place)| place.region == *region));
    Some(Costs {
        leader,
        at,
        rows: regions.into_iter().filter_map(cost).collect(),
    })
}

/// The latency between a client in a region and a member. It is that of a member in the client's region, if there is
/// one, else that of the table.
fn client_way(
    world: &World,
    placed: &[(NodeId, Place)],
    from: Region,
    (member, place): (NodeId, Place),
) -> Range {
    let near = world.options().client_network;
    if from == place.region {
        return Range::new(near.latency_us, near.jitter_us);
    }
    let mut there = placed.iter().filter(|(_, place)| place.region == from);
    match there.next() {
        Some((other, _)) => way(world, *other, member),
        None => Range::new(from.rtt_ms(place.region) * 500, 0),
    }
}

/// Whether a member is awake and can talk with the leader.
fn answers(world: &World, id: NodeId, leader: NodeId) -> bool {
    world.member(id).is_some_and(is_awake)
        && (id == leader || world.connected(id, leader) && world.connected(leader, id))
}

/// How long a leader waits until a majority has stored an entry or, if not `stored`, has only confirmed that it still
/// follows.
fn majority_of(world: &World, leader: NodeId, stored: bool) -> Option<Range> {
    let voters = crate::members::voters(world);
    let disk = |id: NodeId| {
        let disk = world.member(id)?.settings().disk;
        let write = Range::new(disk.write_us.saturating_add(disk.sync_us), disk.jitter_us);
        Some(if stored { write } else { Range::default() })
    };
    let able = voters.iter().filter(|id| answers(world, **id, leader));
    let waits = able.filter_map(|id| {
        let there_and_back = way(world, leader, *id) + way(world, *id, leader);
        Some(there_and_back + disk(*id)?)
    });
    let waits: Vec<Range> = waits.collect();
    let last = majority(voters.len()) - 1;
    let nth = |of: fn(&Range) -> u64| {
        let mut times: Vec<u64> = waits.iter().map(of).collect();
        times.shared_sort();
        times.get(last).copied()
    };
    Some(Range {
        least_us: nth(|range| range.least_us)?,
        most_us: nth(|range| range.most_us)?,
    })
}

/// The actions with which a client in this region writes a key. If no client is there yet, one is moved there first.
pub fn write_from(session: &Session, cost: &Cost) -> Vec<Action> {
    let world = session.world();
    let member = Address::Member(cost.through);
    let ways = world.links().filter_map(|((from, to), link)| match from {
        Address::Client(id) => Some((id, to, way_of(link))),
        Address::Member(_) => None,
    });
    let ways: Vec<(ClientId, Address, Range)> = ways.collect();
    let usual = world.options().client_network;
    let stands_there = |id: &ClientId| {
        let mut own = ways.iter().filter(|(client, ..)| client == id).peekable();
        own.peek().is_some() && own.all(|(_, to, way)| *to == member && *way == cost.way)
    };
    let is_free = |id: &ClientId| {
        !world
            .pending_operations()
            .any(|operation| operation.client == *id)
    };
    let clients = || (0..ClientId::COUNT).map(ClientId);
    let there = clients().find(|id| stands_there(id) && is_free(id));
    let unused = || clients().find(|id| ways.iter().all(|(client, ..)| client != id));
    let client = there.or_else(unused).unwrap_or(ClientId(0));
    let mut actions = Vec::new();
    if there.is_none() && cost.way != Range::new(usual.latency_us, usual.jitter_us) {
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
pub fn measured(session: &Session, cost: &Cost) -> Option<u64> {
    /// How many operations are searched. The write that is looked for has only just been made.
    const LATEST: usize = 200;
    let (world, operations) = (session.world(), session.operations());
    let mut latest = operations.iter().rev().take(LATEST);
    let write = latest.find(|operation| {
        let ends = (
            Address::Client(operation.client),
            Address::Member(cost.through),
        );
        let is_there = || {
            let mut links = world.links();
            let link = links.find(|(link, _)| *link == ends);
            link.is_some_and(|(_, link)| way_of(link) == cost.way)
        };
        operation.member == cost.through && operation.call.is_write() && is_there()
    })?;
    match &write.returned {
        Some((at, Outcome::Answered(_))) => Some(at.since(write.called)),
        _ => None,
    }
}
