//! Chooses the playback speed from the state of the cluster.
//!
//! The simulation uses etcd's real timeouts, and no single speed suits both a 10 ms message and a 5 s timeout. So
//! playback slows down while non-routine messages are in flight, and runs in real time while waiting for a timeout.

use crate::facts::heartbeat_steps::HeartbeatSteps;
use crate::facts::kubernetes::{has_component_end, is_keepalive_packet};
use crate::facts::reachability::reaches_quorum;
use crate::model::members::{is_running_unpaused, running_nodes};
use crate::model::packets::{classify_vote_message, is_heartbeat, is_heartbeat_or_redundant};
use quorum_cluster::{Action, Address, ClientId, Packet, World};
use quorum_raft::{Envelope, Index, Message, Node, NodeId, Payload, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::{MarkerKind, MemberStatus, Session};

/// The wall-clock time for which playback holds still after a commit or an election win.
pub const KEY_EVENT_PAUSE_US: u64 = 800_000;
/// The maximum number of simulation steps that [`SpeedInputs::next_change_time`] looks ahead.
const LOOK_AHEAD_STEPS: u64 = 400;

/// A playback speed that the automatic speed control can choose.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum SpeedLevel {
    /// The slowest speed, used while a request, a replication message, a vote or a disk write is in flight.
    SlowMotion,
    /// A speed between `SlowMotion` and `RealTime`, used while a message or write is delayed by a slow link or disk.
    SlowIo,
    /// Real-time speed, used while the cluster is waiting for a timeout.
    RealTime,
    /// The speed used while the cluster has no work in progress and no timeout to wait for.
    #[default]
    Idle,
    /// The speed at which the Raft paper's election timers take several seconds to expire.
    TimerRace,
}

impl SpeedLevel {
    /// Returns the factor by which playback is slower than real time.
    pub fn slowdown(self) -> u32 {
        match self {
            SpeedLevel::SlowMotion => 70,
            SpeedLevel::TimerRace => 25,
            SpeedLevel::RealTime => 1,
            SpeedLevel::SlowIo | SpeedLevel::Idle => 10,
        }
    }

    /// Returns the speed at which an event lasting `us` microseconds plays in at most about three seconds.
    fn for_duration(us: u64) -> SpeedLevel {
        match us {
            ..=40_000 => SpeedLevel::SlowMotion,
            40_001..=300_000 => SpeedLevel::SlowIo,
            _ => SpeedLevel::RealTime,
        }
    }
}

/// The parts of the cluster's state that determine the playback speed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SpeedInputs {
    speed: SpeedLevel,
    /// The term and the commit index of each leader.
    leader_commits: Vec<(Term, Index)>,
    /// The members that keep retrying pre-votes although they can't reach a quorum.
    futile_pre_voters: Vec<NodeId>,
    /// The time until which heartbeats are worth slow motion.
    heartbeats_until: SimTime,
}

impl SpeedInputs {
    /// Captures the speed-related state at the playhead. `steps` are those of a scenario that show heartbeats.
    pub fn new(session: &Session, steps: Option<&HeartbeatSteps>) -> SpeedInputs {
        let world = session.world();
        let heartbeats_until = steps
            .and_then(|it| it.shown_until(session))
            .unwrap_or_default();
        let futile = futile_pre_voters(session);
        let commits = leaders(world).map(|node| (node.term(), node.commit_index()));
        SpeedInputs {
            speed: if is_under_steady_load(session) {
                SpeedLevel::SlowMotion
            } else {
                choose_speed_with_heartbeats(world, &futile, heartbeats_until)
            },
            leader_commits: commits.collect(),
            futile_pre_voters: futile,
            heartbeats_until,
        }
    }

    pub fn speed(&self) -> SpeedLevel {
        self.speed
    }

    /// Returns the next time within `us` microseconds at which playback changes speed or pauses briefly.
    /// The inputs must be those of `session`.
    pub fn next_change_time(&self, session: &Session, us: u64) -> Option<SimTime> {
        if is_under_steady_load(session) {
            return None;
        }
        let mut found = None;
        session.look_ahead_within(us, LOOK_AHEAD_STEPS, &mut |world| {
            let changes = || {
                choose_speed_with_heartbeats(world, &self.futile_pre_voters, self.heartbeats_until)
                    != self.speed
                    || self.elects_or_commits_by(world)
            };
            if found.is_none() && changes() {
                found = Some(world.now());
            }
        });
        found
    }

    /// Returns whether a new leader was elected, or a write was committed, between this state and `later`. Playback
    /// pauses briefly at such moments. Always `false` during background traffic, such as a continuous workload.
    pub fn elects_or_commits_by(&self, later: &World) -> bool {
        let has_progress = |leader: &Node| {
            let mut commits = self.leader_commits.iter();
            let Some((_, before)) = commits.find(|(term, _)| *term == leader.term()) else {
                return true;
            };
            let mut committed = leader.entries(before.next()..=leader.commit_index());
            committed.any(|entry| entry.payload != Payload::Noop)
        };
        // Commits by a workload and the lease renewals of the Kubernetes demo aren't worth a pause.
        let is_background =
            has_workload(later) || later.has_kubernetes() && self.speed == SpeedLevel::RealTime;
        !is_background && leaders(later).any(has_progress)
    }
}

/// Returns whether a client is generating continuous load and the cluster is available for writes. Playback then keeps
/// a fixed speed instead of changing speed for every request.
pub fn is_under_steady_load(session: &Session) -> bool {
    has_workload(session.world()) && session.summary().outage_at(session.position()).is_none()
}

/// Returns whether `action`, which was just applied, may cut a leader off from its quorum. Playback then stays slow for
/// a while, so that the user can still send that leader a write request before it steps down.
pub fn may_cost_leader_quorum(action: &Action, world: &World) -> bool {
    match action {
        Action::Partition { .. } => true,
        Action::Crash { .. } => leaders(world).any(|leader| !reaches_quorum(world, leader)),
        _ => false,
    }
}

fn leaders(world: &World) -> impl Iterator<Item = &Node> {
    running_nodes(world).filter(|node| node.role() == Role::Leader)
}

pub fn has_workload(world: &World) -> bool {
    (0..ClientId::COUNT).any(|id| world.workload_of(ClientId(id)).is_some())
}

/// Chooses the speed. Before the time `until`, heartbeats play slowly, and the pauses between them aren't idle time.
fn choose_speed_with_heartbeats(world: &World, futile: &[NodeId], until: SimTime) -> SpeedLevel {
    let speed = choose_speed(world, futile);
    if world.now() >= until || speed == SpeedLevel::SlowMotion {
        return speed;
    }
    let flights = world.messages_in_flight().map(|(_, flight)| flight);
    let heartbeats = flights.filter(|it| it.held.is_none() && is_heartbeat(&it.payload));
    match heartbeats.map(|it| it.arrives.since(it.departs)).min() {
        Some(us) => SpeedLevel::for_duration(us),
        None if speed == SpeedLevel::Idle => SpeedLevel::SlowIo,
        None => speed,
    }
}

fn choose_speed(world: &World, futile: &[NodeId]) -> SpeedLevel {
    let has_load = has_workload(world);
    if has_load && world.is_write_available() {
        return SpeedLevel::SlowMotion;
    }
    let repeats_elections = |id: NodeId| world.uses_paper_preset() && futile.contains(&id);
    let is_relevant = |ends: (Address, Address), packet: &Packet| match packet {
        Packet::Raft(envelope) => match envelope.message {
            Message::PreVoteRequest { .. } => !futile.contains(&envelope.from),
            Message::PreVoteResponse { .. } => !futile.contains(&envelope.to),
            // Without pre-vote, a minority repeats its elections several times per second.
            Message::VoteRequest { .. } | Message::VoteResponse { .. }
                if repeats_elections(envelope.from) =>
            {
                false
            }
            // During an outage under load, only the election is worth slow motion.
            _ if has_load => classify_vote_message(&envelope.message).is_some(),
            _ if is_futile_read_retry(world, envelope) => false,
            _ => {
                !is_heartbeat_or_redundant(world, packet)
                    && !is_keepalive_packet(world, ends, packet)
            }
        },
        _ => !has_load && !has_component_end(ends),
    };
    let flights = world.messages_in_flight().map(|(_, flight)| flight);
    let flights = flights.filter(|f| f.held.is_none() && is_relevant((f.from, f.to), &f.payload));
    let is_busy = has_load || world.has_kubernetes();
    let disks = world
        .members()
        .filter(|m| !is_busy && is_running_unpaused(m) && !repeats_elections(m.id()));
    let syncs = disks.filter_map(|member| Some(member.disk().next_sync()?.since(world.now())));
    let durations = flights.map(|f| f.arrives.since(f.departs)).chain(syncs);
    if let Some(shortest_us) = durations.min() {
        return SpeedLevel::for_duration(shortest_us);
    }
    if is_busy {
        return SpeedLevel::RealTime;
    }
    if has_paper_timers(world) && !world.is_write_available() {
        if running_nodes(world).any(|node| reaches_quorum(world, node)) {
            return SpeedLevel::TimerRace;
        }
        if world.pending_operations().next().is_none() {
            return SpeedLevel::Idle;
        }
    }
    // Once every member without a quorum is a pre-candidate, further timeouts change nothing.
    let may_change = |node: &Node| node.role() != Role::PreCandidate || reaches_quorum(world, node);
    if world.pending_operations().next().is_some()
        || !world.is_write_available() && running_nodes(world).any(may_change)
    {
        SpeedLevel::RealTime
    } else {
        SpeedLevel::Idle
    }
}

fn has_paper_timers(world: &World) -> bool {
    world.uses_paper_preset() && world.options().raft.election_timeout_max <= 300
}

/// Returns whether a message repeats an attempt to confirm a read, although its leader is unreachable, has no quorum or
/// has no entry from its term.
fn is_futile_read_retry(world: &World, sent: &Envelope) -> bool {
    /// Long enough for the first attempt.
    const FIRST_ATTEMPT_US: u64 = 50_000;
    let leader = match sent.message {
        Message::Heartbeat { round: Some(_), .. } => sent.from,
        Message::HeartbeatResponse { round: Some(_), .. } | Message::ReadIndexRequest { .. } => {
            sent.to
        }
        _ => return false,
    };
    let can_confirm = world.connected(sent.from, sent.to)
        && leaders(world).any(|it| {
            it.id() == leader
                && reaches_quorum(world, it)
                && it.term_at(it.last_index()) == Some(it.term())
        });
    !can_confirm
        && world
            .pending_operations()
            .all(|it| world.now().since(it.called) > FIRST_ATTEMPT_US)
}

/// Returns the running members that can't reach a quorum, and so can't win a pre-vote. Returns an empty list unless at
/// least one of them has been campaigning for longer than a network round trip.
fn futile_pre_voters(session: &Session) -> Vec<NodeId> {
    let world = session.world();
    if running_nodes(world).all(|node| matches!(node.role(), Role::Follower | Role::Leader)) {
        return Vec::new();
    }
    let without_quorum = running_nodes(world).filter(|node| !reaches_quorum(world, node));
    let without_quorum: Vec<NodeId> = without_quorum.map(Node::id).collect();
    let network = world.options().network;
    let round_trip_us = 2 * (network.latency_us + network.jitter_us);
    let lanes = session.summary().member_timelines().iter();
    let mut lanes = lanes.filter(|lane| without_quorum.contains(&lane.member));
    let has_tried = lanes.any(|lane| {
        let mut past = lane.stretches.iter().rev();
        past.find(|interval| interval.from.step <= session.steps())
            .is_some_and(|current| {
                current.standing == MemberStatus::Candidate
                    && session.now().since(current.from.time) > round_trip_us
            })
    });
    // Without pre-vote, each attempt is a new campaign in a new term.
    let newest = session
        .summary()
        .markers()
        .iter()
        .filter(|it| it.at.step <= session.steps())
        .filter_map(|it| match it.what {
            MarkerKind::Elected(_, term) => Some(term),
            _ => None,
        });
    let has_repeated = world.uses_paper_preset() && {
        let first_attempt = newest.max().unwrap_or_default().0 + 1;
        running_nodes(world)
            .any(|node| without_quorum.contains(&node.id()) && node.term().0 > first_attempt)
    };
    if has_tried || has_repeated {
        without_quorum
    } else {
        Vec::new()
    }
}
