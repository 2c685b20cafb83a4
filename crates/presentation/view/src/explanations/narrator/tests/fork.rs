//! Experiments on copies of the world, with which the oracle tests predictions.
//!
//! Each `assert_` method panics if it refutes the prediction, and otherwise returns whether it was conclusive.

use super::truth::*;
use quorum_cluster::{
    Action, Certificates, ClientId, DataChange, OperationId, Packet, TICK_US, World,
};
use quorum_kv::Request;
use quorum_raft::{Index, NodeId, Role, Term};

/// A client that the random runs don't use.
const PROBE: ClientId = ClientId(5);

#[derive(Clone)]
pub(crate) struct Fork {
    pub world: World,
    pub truth: Truth,
}

impl Fork {
    pub(crate) fn new(world: &World, truth: &Truth) -> Fork {
        let mut fork = Fork {
            world: world.clone(),
            truth: truth.clone(),
        };
        fork.attempt(Action::SetLoad {
            client: ClientId(2),
            load: None,
        });
        fork
    }

    /// Takes an action if it is possible. Repairing something that isn't broken, for example, is not.
    fn attempt(&mut self, action: Action) {
        _ = self.world.act(action);
        self.truth.observe(&self.world);
    }

    /// Runs for `timeouts` election timeouts, or until `is_done`. Returns `None` if a timed fault ends first, because
    /// predictions assume that the faults stay as they are.
    pub(crate) fn run(
        &mut self,
        timeouts: u64,
        mut is_done: impl FnMut(&Fork) -> bool,
    ) -> Option<bool> {
        let end = self
            .world
            .now()
            .after(timeouts * self.world.options().raft.election_timeout_max * TICK_US);
        let change = self.world.active_faults().map(|it| it.until).min();
        while !is_done(self) {
            match self.world.next_time() {
                Some(next) if change.is_some_and(|at| at <= next.min(end)) => return None,
                Some(next) if next <= end => self.world.step(),
                _ => return Some(false),
            };
            self.truth.observe(&self.world);
        }
        Some(true)
    }

    #[track_caller]
    pub(crate) fn assert_never(
        mut self,
        timeouts: u64,
        happens: impl FnMut(&Fork) -> bool,
    ) -> bool {
        let result = self.run(timeouts, happens);
        assert_ne!(result, Some(true), "it happens at {}", self.world.now());
        result.is_some()
    }

    #[track_caller]
    pub(crate) fn assert_eventually(
        mut self,
        timeouts: u64,
        happens: impl FnMut(&Fork) -> bool,
    ) -> bool {
        let result = self.run(timeouts, happens);
        assert_ne!(result, Some(false), "it doesn't happen");
        result.is_some()
    }

    pub(crate) fn write(&mut self, member: NodeId) -> OperationId {
        self.world
            .act(Action::Request {
                client: PROBE,
                member,
                request: Request::put("probe", "1"),
            })
            .unwrap();
        self.world.pending_operations().last().unwrap().id
    }

    /// Ends all faults.
    pub(crate) fn repaired(mut self) -> Fork {
        self.attempt(Action::ResetNetwork);
        for member in members_where(&self.world, |_| true) {
            let change = DataChange::Certificates(Certificates {
                machine: member.0,
                expired: false,
            })
            .into();
            self.attempt(Action::Data { change });
            self.attempt(Action::Resume { member });
            self.attempt(Action::ResumeDisk { member });
            self.attempt(Action::SlowDown {
                member,
                delay_us: 0,
            });
            self.attempt(Action::Restart { member });
        }
        self
    }

    /// Asserts that a write to `via` commits while the leader that `via` follows is still in office.
    pub(crate) fn assert_write_commits(mut self, via: NodeId) -> bool {
        let (term, leader) = (
            node(&self.world, via).term(),
            node(&self.world, via).leader().expect("no leader is known"),
        );
        let write = self.write(via);
        self.assert_eventually(5, |it| {
            assert!(
                is_leader_of(&it.world, leader, term),
                "a write via {via} needs an election"
            );
            it.truth.committed_writes.contains(&write)
        })
    }

    /// Asserts that no write to one of `members` commits for as long as `condition` holds.
    pub(crate) fn assert_no_write_commits(
        mut self,
        members: &Ids,
        condition: impl Fn(&World) -> bool,
    ) -> bool {
        let mut writes = Vec::new();
        // The second round comes after any election.
        for _ in 0..2 {
            writes.extend(members.iter().map(|id| self.write(*id)));
            let result = self.run(1, |it| {
                let has_committed = writes
                    .iter()
                    .any(|write| it.truth.committed_writes.contains(write));
                assert!(!has_committed || !condition(&it.world), "a write commits");
                !condition(&it.world)
            });
            if result != Some(false) {
                return result.is_some();
            }
        }
        true
    }

    pub(crate) fn assert_read_is_not_confirmed(mut self, via: NodeId) -> bool {
        let request = Request::get("probe", false);
        self.world
            .act(Action::Request {
                client: PROBE,
                member: via,
                request,
            })
            .unwrap();
        let read = self.world.pending_operations().last().unwrap().id;
        let is_answered = |it: &Fork| {
            let mut packets = it.world.messages_in_flight().map(|(_, it)| &*it.payload);
            packets.any(|it| matches!(it, Packet::Response { operation, result: Ok(_) } if *operation == read))
        };
        self.assert_never(1, is_answered)
    }

    pub(crate) fn assert_put_has_no_effect(mut self, via: NodeId) -> bool {
        self.write(via);
        let is_stored = |it: &Fork| {
            it.world
                .members()
                .filter_map(|it| it.server())
                .any(|it| it.store().get(b"probe").is_some())
        };
        self.assert_never(1, is_stored)
    }

    /// Lets all acknowledgements arrive, and asserts that the leader commits `index` exactly when the entry `counted`
    /// has `needed` of them. Returns whether the leader stayed in office until then.
    pub(crate) fn commits_with_acks(
        self,
        leader: NodeId,
        index: Index,
        counted: Index,
        needed: usize,
    ) -> bool {
        let (term, conf) = (
            node(&self.world, leader).term(),
            node(&self.world, leader).conf().clone(),
        );
        let mut is_committed = false;
        self.repaired().run(1, |it| {
            if !is_leader_of(&it.world, leader, term) || *node(&it.world, leader).conf() != conf {
                return true;
            }
            let node = node(&it.world, leader);
            is_committed = node.commit_index() >= index;
            assert_eq!(
                is_committed,
                acks(node, counted).len() >= needed,
                "the count doesn't decide the commit"
            );
            is_committed
        });
        is_committed
    }

    /// Returns the ends of several continuations: one with all faults repaired, and one for each of `candidates`, in
    /// which that member campaigns first. Each continuation tries to commit a new write, and says whether it did.
    pub(crate) fn continuations(self, candidates: &Ids) -> Vec<(Truth, bool)> {
        let elections = candidates.iter().map(|id| self.clone().try_to_elect(*id));
        let forks = elections.chain([self.clone().repaired()]).map(|mut fork| {
            fork.run(3, |it| it.world.is_write_available());
            let write = fork
                .world
                .leader()
                .map(|it| it.id())
                .map(|id| fork.write(id));
            let result = fork.run(1, |it| {
                write.is_some_and(|id| it.truth.committed_writes.contains(&id))
            });
            (fork.truth, result == Some(true))
        });
        forks.collect()
    }

    fn try_to_elect(mut self, candidate: NodeId) -> Fork {
        // After a restart, the others have no leader to stay loyal to.
        for member in members_where(&self.world, |it| it.id() != candidate) {
            self.attempt(Action::Crash { member });
        }
        let mut fork = self.repaired();
        // The first attempts may only teach the candidate the current term.
        for _ in 0..3 {
            fork.attempt(Action::TimeOutNow { member: candidate });
            let end = fork.world.now().after(80_000);
            fork.run(1, |it| it.world.next_time() > Some(end));
        }
        fork
    }

    pub(crate) fn assert_write_is_lost(self, write: OperationId) -> bool {
        let candidates = members_where(&self.world, |member| {
            let in_memory = member
                .server()
                .into_iter()
                .flat_map(|it| it.node().entries(..));
            let mut entries = in_memory.chain(member.persistent_state().entries.iter());
            entries.any(|it| OperationId::from_payload(&it.payload) == Some(write))
        });
        let ends = self.continuations(&candidates);
        for (truth, _) in &ends {
            assert!(
                !truth.committed_writes.contains(&write),
                "the write commits after all"
            );
        }
        ends.iter().all(|(_, has_progressed)| *has_progressed)
    }

    pub(crate) fn assert_entry_survives(self, index: Index, term: Term) -> bool {
        let lacking = &members_where(&self.world, |_| true) - &holders(&self.world, index, term);
        let ends = self.continuations(&lacking);
        for (truth, has_progressed) in &ends {
            assert!(
                !has_progressed || truth.committed.contains(&(index, term)),
                "the entry is overwritten"
            );
        }
        ends.iter().all(|(_, has_progressed)| *has_progressed)
    }

    pub(crate) fn assert_member_times_out(self) -> bool {
        let campaigns = |it: &Fork| nodes(&it.world).any(|node| node.role() != Role::Follower);
        self.assert_eventually(4, campaigns)
    }
}
