//! Test helpers that start a simulation session, perform actions in it, and inspect the results.
//!
//! By default, client A sends the requests and the key is `name`.

use quorum_cluster::{Action, ClientId, Member, OperationId, Outcome, Program, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::rules::{Rule, Rules};
use quorum_timeline::Session;

pub(crate) const MS: u64 = 1_000;
pub(crate) const SECOND: u64 = 1_000_000;

/// Returns a new session with default options, at time zero.
pub(crate) fn session(members: usize, seed: u64) -> Session {
    Session::new(WorldOptions::with_members(members), seed).expect("the options are valid")
}

/// Returns a new session with one Raft rule disabled.
pub(crate) fn session_without(rule: Rule, members: usize, seed: u64) -> Session {
    let mut options = WorldOptions::with_members(members);
    options.raft.rules = Rules::all().without(rule);
    Session::new(options, seed).expect("the options are valid")
}

/// Returns a session advanced by one second. Panics if no leader has been elected by then.
pub(crate) fn cluster(members: usize, seed: u64) -> Session {
    let mut session = session(members, seed);
    session.advance(SECOND);
    leader(&session);
    session
}

#[track_caller]
pub(crate) fn act(session: &mut Session, action: Action) {
    session.act(action).expect("the action is possible");
}

/// Starts `program` as a process of `client`.
#[track_caller]
pub(crate) fn run(session: &mut Session, client: ClientId, program: Program) {
    let action = Action::Run {
        client,
        program: Box::new(program),
        typed: String::new(),
    };
    act(session, action);
}

#[track_caller]
pub(crate) fn request(session: &mut Session, member: NodeId, request: Request) -> OperationId {
    let action = Action::Request {
        client: ClientId(0),
        member,
        request,
    };
    act(session, action);
    OperationId(session.operations().len() as u64)
}

#[track_caller]
pub(crate) fn put(session: &mut Session, member: NodeId, value: &'static str) -> OperationId {
    request(session, member, Request::put("name", value))
}

#[track_caller]
pub(crate) fn get(session: &mut Session, member: NodeId, serializable: bool) -> OperationId {
    request(session, member, Request::get("name", serializable))
}

/// Returns a client operation's outcome, or `None` while it is pending.
pub(crate) fn outcome(session: &Session, id: OperationId) -> Option<Outcome> {
    let returned = &session.operations()[id.0 as usize - 1].returned;
    returned.as_ref().map(|(_, outcome)| outcome.clone())
}

pub(crate) fn answered(session: &Session, id: OperationId) -> bool {
    matches!(outcome(session, id), Some(Outcome::Answered(_)))
}

#[track_caller]
pub(crate) fn leader(session: &Session) -> NodeId {
    session.world().leader().expect("there is a leader").id()
}

/// Returns the IDs of all members except the leader, in order.
pub(crate) fn followers(session: &Session) -> Vec<NodeId> {
    others(session, &[leader(session)])
}

/// Returns the IDs of all members except those in `not`, in order.
pub(crate) fn others(session: &Session, not: &[NodeId]) -> Vec<NodeId> {
    let ids = session.world().members().map(Member::id);
    ids.filter(|id| !not.contains(id)).collect()
}

pub(crate) fn member(session: &Session, id: NodeId) -> &Member {
    session.world().member(id).expect("the member exists")
}
