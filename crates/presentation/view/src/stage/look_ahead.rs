//! Looks ahead at what will happen if nobody acts. So the page can draw it at its exact moment, and not at the next
//! drawing after it.

use crate::flights::{Labeller, label, labelled_flight};
use crate::frame::FlightView;
use crate::member_names::Names;
use crate::members::nodes;
use quorum_cluster::{OperationId, World};
use quorum_raft::{Ballot, Index, NodeId, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// What will happen if nobody acts.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LookAhead {
    /// The messages that will be sent, in the order of their ids.
    pub flights: Vec<FlightView>,
    /// When a member has another role, another term or another ballot for the first time.
    pub turn: Option<SimTime>,
    /// When a log or its commit index changes for the first time, or a client waits for something else.
    pub news: Option<SimTime>,
}

/// The most steps that are looked at. Nobody can follow so many messages, and the page stands still meanwhile.
const MOST_STEPS: u64 = 400;

/// Looks ahead this many microseconds, or less if too much happens in that time.
pub fn look_ahead(session: &Session, us: u64) -> LookAhead {
    look_ahead_labelled(session, us, &label)
}

pub(crate) fn look_ahead_labelled(session: &Session, us: u64, label: Labeller) -> LookAhead {
    let (mut look_ahead, names) = (LookAhead::default(), Names::of(session.world()));
    let (now, known) = (members(session.world()), progress(session.world()));
    let sent = session.world().messages_in_flight().map(|(id, _)| id.0 + 1);
    let mut next = sent.max().unwrap_or_default();
    session.look_ahead_within(us, MOST_STEPS, &mut |world| {
        for flight in world.messages_in_flight() {
            if flight.0.0 >= next {
                next = flight.0.0 + 1;
                look_ahead
                    .flights
                    .push(labelled_flight(flight, world, &names, label));
            }
        }
        if look_ahead.turn.is_none() && members(world) != now {
            look_ahead.turn = Some(world.now());
        }
        if look_ahead.news.is_none() && progress(world) != known {
            look_ahead.news = Some(world.now());
        }
    });
    look_ahead
}

/// The last index and the commit index of each member, and the requests that clients wait for.
fn progress(world: &World) -> (Vec<(Index, Index)>, Vec<OperationId>) {
    let far = nodes(world).map(|node| (node.last_index(), node.commit_index()));
    let waiting = world.pending_operations().map(|operation| operation.id);
    (far.collect(), waiting.collect())
}

/// What the stage shows of a member; `None` while it is down.
type Shown = Option<(Role, Term, Vec<(NodeId, Option<Ballot>)>)>;

fn members(world: &World) -> Vec<Shown> {
    let shown = |node: &quorum_raft::Node| (node.role(), node.term(), node.ballots());
    let members = world.members();
    members
        .map(|member| Some(shown(member.server()?.node())))
        .collect()
}
