//! Rewinding, replaying, forking and saving a run never changes its history.

mod branches;
mod etcd_version;
mod files;
mod fuzz;
mod invalid_input;
mod links;
mod playhead;
mod random;
mod summary;
mod variants;

use crate::support::sessions::{SECOND, session};
use quorum_cluster::{Action, ClientId, TraceEventKind};
use quorum_kv::Request;
use quorum_raft::{Event, NodeId, Role};
use quorum_timeline::{Position, Session};

pub(crate) fn put(member: u64, key: &str, value: &str) -> Action {
    Action::Request {
        client: ClientId(0),
        member: NodeId(member),
        request: Request::put(key.to_owned(), value.to_owned()),
    }
}

pub(crate) fn crash(member: u64) -> Action {
    Action::Crash {
        member: NodeId(member),
    }
}

pub(crate) fn restart(member: u64) -> Action {
    Action::Restart {
        member: NodeId(member),
    }
}

/// Returns a short run with elections, writes, a partition and a crash.
pub(crate) fn session_with_faults(seed: u64) -> Session {
    let mut session = session(3, seed);
    session.advance(SECOND / 2);
    session.act(put(1, "name", "joe")).unwrap();
    session.advance(20_123);
    session.act(crash(2)).unwrap();
    session.act(put(3, "name", "sue")).unwrap();
    for _ in 0..40 {
        session.step();
    }
    let groups = vec![vec![NodeId(1)]];
    session.act(Action::Partition { groups }).unwrap();
    session.advance(SECOND / 2);
    session.act(restart(2)).unwrap();
    session.advance(SECOND / 2);
    session.act(Action::Heal).unwrap();
    session.advance(2 * SECOND + 77);
    session
}

/// Returns whether the event reports that a member became leader.
pub(crate) fn is_election(kind: &TraceEventKind) -> bool {
    match kind {
        TraceEventKind::Learned { event, .. } => matches!(
            event,
            Event::RoleChanged {
                role: Role::Leader,
                ..
            }
        ),
        _ => false,
    }
}

/// The observable state of a session at its playhead, for comparing two sessions or positions.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct PlayheadSnapshot {
    position: Position,
    trace_hash: u64,
    event_count: usize,
    world: String,
    operations: String,
}

pub(crate) fn playhead_snapshot(session: &Session) -> PlayheadSnapshot {
    PlayheadSnapshot {
        position: session.position(),
        trace_hash: session.trace_hash(),
        event_count: session.trace().len(),
        world: format!("{:?}", session.world()),
        operations: format!("{:?}", session.operations()),
    }
}
