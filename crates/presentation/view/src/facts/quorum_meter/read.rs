//! The meter of a linearizable read, which counts the members that confirm the leader (dissertation §6.4).

use super::{
    MAX_SCAN_EVENTS, MeterState, MeterSubject, QuorumMeter, RESULT_SHOWN_US, tally_voter_sets,
};
use crate::facts::reachability::{is_quorum, reaches_quorum};
use crate::model::operation_lookup::single_key_read;
use quorum_cluster::{Operation, Packet, TraceEvent, TraceEventKind};
use quorum_raft::{Event, Message, Node, NodeId, ReadRound};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The number of recent operations that are searched for a read.
const MAX_SCAN_OPS: usize = 16;

/// Returns the meter for the user's newest read that `leader` is confirming, or has just confirmed.
pub(super) fn read_meter(session: &Session, leader: &Node) -> Option<QuorumMeter> {
    let world = session.world();
    let recent = session.operations().iter().rev().take(MAX_SCAN_OPS);
    let mut reads = recent.filter(|it| {
        it.returned
            .as_ref()
            .is_none_or(|(at, _)| session.now().since(*at) <= RESULT_SHOWN_US)
            && !it.client.is_kubernetes_client()
            && world.workload_of(it.client).is_none()
            && single_key_read(it).is_some_and(|range| !range.serializable)
    });
    reads.find_map(|read| {
        let has_quorum = reaches_quorum(world, leader);
        // A member repeats its request while it waits. Any of those rounds can confirm the read.
        let rounds = leader
            .unconfirmed_reads()
            .filter(|it| it.0.node == read.member && read.returned.is_none());
        let (followers, state, finished_at) =
            match rounds.map(|it| it.1).max_by_key(|acks| acks.len()) {
                Some(acks) if has_quorum => (acks.to_vec(), MeterState::Counting, None),
                Some(acks) => (acks.to_vec(), MeterState::NoQuorum, None),
                None => {
                    let (acks, at) = confirmation(session, leader, read).filter(|_| has_quorum)?;
                    (acks, MeterState::Confirmed, Some(at))
                }
            };
        let counted = [vec![leader.id()], followers].concat();
        (is_quorum(leader.conf(), &counted) == (state == MeterState::Confirmed)).then(|| {
            QuorumMeter {
                leader_or_candidate: leader.id(),
                term: leader.term(),
                subject: MeterSubject::Read(read.id),
                tallies: tally_voter_sets(leader.conf(), &counted),
                state,
                candidates: Vec::new(),
                attempt_number: None,
                shown_until: finished_at.map(|at| at.after(RESULT_SHOWN_US)),
                finished_at,
            }
        })
    })
}

/// Returns the followers whose heartbeat responses have just confirmed a read, and the time of the last one. The leader
/// has discarded them, so they come from the trace.
fn confirmation(
    session: &Session,
    leader: &Node,
    read: &Operation,
) -> Option<(Vec<NodeId>, SimTime)> {
    let recent = session.trace().iter().rev().take(MAX_SCAN_EVENTS);
    let mut events = recent.take_while(|it| it.time >= read.called);
    let (confirmed, context) = events.find_map(|it| match it.fact {
        TraceEventKind::Learned {
            member,
            event: Event::ReadConfirmed { read: context, .. },
        } if (member, context.node) == (leader.id(), read.member) => Some((it, context)),
        _ => None,
    })?;
    let (mut followers, mut last_round) = (Vec::new(), None);
    for event in events {
        if let Some((from, round)) = round_response(event, leader) {
            if *last_round.get_or_insert(round) == round && !followers.contains(&from) {
                followers.insert(0, from);
            }
        } else if matches!(event.fact, TraceEventKind::Learned { event: Event::ReadWaits { read }, .. } if read == context)
        {
            return Some((followers, confirmed.time))
                .filter(|it| session.now().since(it.1) <= RESULT_SHOWN_US);
        }
    }
    // The confirmation was for a read that was sent earlier.
    None
}

/// Returns the sender and the round of a heartbeat response that an event delivers to `leader`.
fn round_response(event: &TraceEvent, leader: &Node) -> Option<(NodeId, ReadRound)> {
    if let TraceEventKind::Delivered { packet, .. } = &event.fact
        && let Packet::Raft(sent) = &**packet
        && let Message::HeartbeatResponse { round, .. } = sent.message
        && (sent.to, sent.term) == (leader.id(), Some(leader.term()))
    {
        return Some((sent.from, round?));
    }
    None
}
