//! Simulates ahead of the playhead, assuming no user action, so that the app can draw each event at its exact time
//! instead of at the next render.

use crate::facts::flights::{MessageLabeller, labelled_flight};
use crate::model::frame::InFlightMessageView;
use crate::model::member_names::Names;
use crate::model::members::running_nodes;
use quorum_cluster::{OperationId, World};
use quorum_raft::{Ballot, Index, NodeId, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The upcoming events of a simulation run, assuming that the user does nothing.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LookAhead {
    /// The messages that will be sent, in the order of their ids.
    pub messages: Vec<InFlightMessageView>,
    /// The time of the next change to any member's role, term or received votes, or `None` if no change is predicted.
    pub next_election_change: Option<SimTime>,
    /// The time of the next change to any last log index or commit index, or to the set of pending client requests.
    pub next_log_change: Option<SimTime>,
}

/// The maximum number of simulation steps to look ahead. More would block the UI, and show too many messages to follow.
const MAX_STEPS: u64 = 400;

pub(crate) fn look_ahead(session: &Session, us: u64, label: MessageLabeller) -> LookAhead {
    let (mut look_ahead, names) = (LookAhead::default(), Names::from_world(session.world()));
    let elections = election_states(session.world());
    let progress = indexes_and_pending_requests(session.world());
    let sent = session.world().messages_in_flight().map(|(id, _)| id.0 + 1);
    let mut next = sent.max().unwrap_or_default();
    session.look_ahead_within(us, MAX_STEPS, &mut |world| {
        for flight in world.messages_in_flight() {
            if flight.0.0 >= next {
                next = flight.0.0 + 1;
                let view = labelled_flight(flight, world, &names, label);
                look_ahead.messages.push(view);
            }
        }
        if look_ahead.next_election_change.is_none() && election_states(world) != elections {
            look_ahead.next_election_change = Some(world.now());
        }
        if look_ahead.next_log_change.is_none() && indexes_and_pending_requests(world) != progress {
            look_ahead.next_log_change = Some(world.now());
        }
    });
    look_ahead
}

/// Returns each running member's last index and commit index, and the pending client requests.
fn indexes_and_pending_requests(world: &World) -> (Vec<(Index, Index)>, Vec<OperationId>) {
    let indexes = running_nodes(world).map(|node| (node.last_index(), node.commit_index()));
    let waiting = world.pending_operations().map(|operation| operation.id);
    (indexes.collect(), waiting.collect())
}

/// A member's role, term and received votes, or `None` while it is down.
type ElectionState = Option<(Role, Term, Vec<(NodeId, Option<Ballot>)>)>;

fn election_states(world: &World) -> Vec<ElectionState> {
    let state = |node: &quorum_raft::Node| (node.role(), node.term(), node.ballots());
    let members = world.members();
    members
        .map(|member| Some(state(member.server()?.node())))
        .collect()
}
