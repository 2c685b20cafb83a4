//! Small simulation runs shared by this crate's tests.

use crate::facts::entries::written_value;
use crate::guided::playground::{KEY, WriteView};
use crate::guided::playground::{RequestView, WriteTracker};
use crate::requests::request_form::{RequestRow, WriteStates};
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::rules::{Rule, Rules};
use quorum_timeline::Session;

/// Runs a new session for one second, and returns it with the elected leader's id.
pub(super) fn run_with_leader(options: WorldOptions) -> (Session, NodeId) {
    let mut session = Session::new(options, 1).unwrap();
    session.advance(1_000_000);
    let leader = leader(&session);
    (session, leader)
}

/// Returns a three-member session that has elected a leader, and the leader's id.
pub(super) fn three_members() -> (Session, NodeId) {
    run_with_leader(WorldOptions::with_members(3))
}

fn leader(session: &Session) -> NodeId {
    session.world().leader().unwrap().id()
}

pub(super) fn send(session: &mut Session, client: u8, member: NodeId, request: Request) {
    let action = Action::Request {
        client: ClientId(client),
        member,
        request,
    };
    session.act(action).unwrap();
}

/// Returns a session whose third request is a stale read, served by a stale leader because a Raft rule is disabled.
pub(super) fn stale_read_session() -> Session {
    let mut options = WorldOptions::with_members(3);
    options.raft.rules = Rules::all().without(Rule::ReadFreshRound);
    options.raft.check_quorum = false;
    let (mut session, old) = run_with_leader(options);
    send(&mut session, 0, old, Request::put("a", "old"));
    session.advance(200_000);
    let others: Vec<NodeId> = (1..=3).map(NodeId).filter(|id| *id != old).collect();
    let member = others[0];
    let groups = vec![vec![old], others];
    session.act(Action::Partition { groups }).unwrap();
    session.act(Action::TimeOutNow { member }).unwrap();
    session.advance(300_000);
    let new = leader(&session);
    assert_ne!(new, old);
    send(&mut session, 1, new, Request::put("a", "new"));
    session.advance(200_000);
    send(&mut session, 0, old, Request::get("a", false));
    session.advance(200_000);
    session
}

/// A seeded random number generator.
pub(super) struct Xorshift(u64);

impl Xorshift {
    pub fn new(seed: u64) -> Xorshift {
        Xorshift((seed + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15))
    }

    pub fn below(&mut self, limit: u64) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 11) % limit
    }

    pub fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items
            .get(self.below(items.len().max(1) as u64) as usize)
            .cloned()
    }
}

/// Returns the reads and writes in the list of requests, newest first.
pub(super) fn listed_requests(session: &Session, tracker: &mut WriteTracker) -> Vec<RequestView> {
    let rows = RequestRow::recent(session, &WriteStates::new(session, tracker));
    rows.into_iter().filter_map(|it| it.progress).collect()
}

/// Returns the writes to the playground's key up to the playhead, newest first.
pub(crate) fn writes(tracker: &mut WriteTracker, session: &Session) -> Vec<WriteView> {
    let newest = session.operations().iter().rev();
    let writes = newest.filter(|it| it.request().and_then(|it| written_value(it, KEY)).is_some());
    tracker.write_views(session, writes.collect())
}
