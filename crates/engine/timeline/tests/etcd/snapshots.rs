//! Taking, sending and restoring Raft snapshots.

use crate::support::sessions::SECOND;
use quorum_check::Checker;
use quorum_cluster::{
    Action, Call, ClientId, ClientSubcommand, NewMember, Program, World, WorldOptions,
    default_client_url,
};
use quorum_kv::Request;
use quorum_raft::{Index, NodeId};

/// A simulated world that runs all checkers after every step.
struct CheckedWorld {
    world: World,
    checker: Checker,
}

impl CheckedWorld {
    fn new() -> CheckedWorld {
        let mut options = WorldOptions::etcd();
        options.raft.compaction_distance = 20;
        options.raft.compaction_tail = 5;
        CheckedWorld {
            world: World::new(options, 3).unwrap(),
            checker: Checker::default(),
        }
    }

    fn act(&mut self, action: Action) {
        self.world.act(action).unwrap();
        self.check_new_events();
    }

    fn check_new_events(&mut self) {
        let events = self.world.take_trace();
        let violations = self.checker.observe(&events, &self.world);
        assert_eq!(violations.len(), 0, "{}", violations[0]);
    }

    fn advance(&mut self, us: u64) {
        let until = self.world.now().after(us);
        while self.world.next_time().is_some_and(|next| next <= until) {
            self.world.step();
            self.check_new_events();
        }
    }

    fn run(&mut self, subcommand: ClientSubcommand) {
        let url = default_client_url(NodeId(1));
        self.act(Action::Run {
            client: ClientId(0),
            program: Box::new(Program::new(vec![url], subcommand)),
            typed: String::new(),
        });
        self.advance(SECOND / 10);
    }

    fn put_keys(&mut self, count: u64) {
        for number in 0..count {
            let key = format!("k{}", number % 7);
            let put = Request::put(key, number.to_string());
            self.run(ClientSubcommand::Call(Call::Store(put)));
        }
    }
}

#[test]
fn lagging_member_catches_up_from_snapshot() {
    let mut checked = CheckedWorld::new();
    checked.advance(3 * SECOND);
    checked.act(Action::Crash { member: NodeId(3) });
    checked.put_keys(60);
    checked.act(Action::Restart { member: NodeId(3) });
    checked.put_keys(10);
    checked.advance(3 * SECOND);
    let server = |id| checked.world.member(NodeId(id)).unwrap().server().unwrap();
    assert!(server(1).node().first_index() > Index(40));
    assert!(server(3).node().snapshot_index() > Index(0));
    assert_eq!(server(3).store(), server(1).store());
    let names = |id| {
        server(id)
            .membership()
            .members()
            .map(|(_, info)| info.clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(names(3), names(1));
}

#[test]
fn member_restarts_from_own_snapshot() {
    let mut checked = CheckedWorld::new();
    checked.advance(3 * SECOND);
    checked.put_keys(60);
    for member in [1, 2, 3].map(NodeId) {
        checked.act(Action::Crash { member });
    }
    for member in [1, 2, 3].map(NodeId) {
        checked.act(Action::Restart { member });
    }
    checked.advance(5 * SECOND);
    let server = |id| checked.world.member(NodeId(id)).unwrap().server().unwrap();
    assert_eq!(server(2).store().get(b"k3").unwrap().value, "59");
    assert!(server(2).is_serving());
}

#[test]
fn new_member_learns_membership_from_snapshot() {
    let mut checked = CheckedWorld::new();
    checked.advance(7 * SECOND);
    checked.put_keys(50);
    let peer_urls = vec!["http://127.0.0.1:42380".to_owned()];
    let learner = false;
    checked.run(ClientSubcommand::Call(Call::MemberAdd(NewMember {
        peer_urls,
        learner,
    })));
    checked.put_keys(30);
    checked.act(Action::Join { member: NodeId(4) });
    checked.advance(3 * SECOND);
    let server = checked.world.member(NodeId(4)).unwrap().server().unwrap();
    assert!(server.node().snapshot_index() > Index(0));
    let names: Vec<String> = server
        .membership()
        .members()
        .map(|(_, info)| info.name.clone())
        .collect();
    assert_eq!(names, ["infra1", "infra2", "infra3", "infra4"]);
    assert!(server.is_serving());
}
