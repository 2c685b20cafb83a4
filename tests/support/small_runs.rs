//! Small simulation runs for the tests of the presentation crates.
#![allow(dead_code, reason = "each crate uses some of them")]

use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::rules::{Rule, Rules};
use quorum_timeline::Session;

/// Runs a new session for one second, and returns it with the elected leader's id.
pub(crate) fn run_with_leader(options: WorldOptions) -> (Session, NodeId) {
    let mut session = Session::new(options, 1).unwrap();
    session.advance(1_000_000);
    let leader = leader(&session);
    (session, leader)
}

/// Returns a three-member session that has elected a leader, and the leader's id.
pub(crate) fn three_members() -> (Session, NodeId) {
    run_with_leader(WorldOptions::with_members(3))
}

fn leader(session: &Session) -> NodeId {
    session.world().leader().unwrap().id()
}

pub(crate) fn send(session: &mut Session, client: u8, member: NodeId, request: Request) {
    let action = Action::Request {
        client: ClientId(client),
        member,
        request,
    };
    session.act(action).unwrap();
}

/// Returns a session whose third request is a stale read, served by a stale leader because a Raft rule is disabled.
pub(crate) fn stale_read_session() -> Session {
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
pub(crate) struct Xorshift(u64);

impl Xorshift {
    pub(crate) fn new(seed: u64) -> Xorshift {
        Xorshift((seed + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15))
    }

    pub(crate) fn below(&mut self, limit: u64) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 11) % limit
    }

    pub(crate) fn pick<T: Clone>(&mut self, items: &[T]) -> Option<T> {
        items
            .get(self.below(items.len().max(1) as u64) as usize)
            .cloned()
    }
}
