//! Property test: after random session operations, every branch equals a straight replay of its recording.

use super::{crash, playhead_snapshot, put, restart};
use crate::support::sessions::session;
use proptest::prelude::*;
use quorum_cluster::Action;
use quorum_raft::NodeId;
use quorum_timeline::{Session, StepFilter};

/// An operation that a user can perform on a session.
#[derive(Clone, Debug)]
enum SessionOp {
    Act(Action),
    Advance(u64),
    Step(u8),
    /// Seeks to a position, given in thousandths of the branch length, and then returns to the original position.
    SeekAndReturn(u64),
    StepBack(u8),
    /// Seeks to a position, given in thousandths of the branch length, and stays there.
    Rewind(u64),
    Undo,
    SwitchBranch(u8),
}

fn random_action() -> impl Strategy<Value = Action> {
    prop_oneof![
        4 => (1..=3_u64, 0..3_u8).prop_map(|(member, key)| put(member, &key.to_string(), "v")),
        1 => (1..=3_u64).prop_map(crash),
        2 => (1..=3_u64).prop_map(restart),
        1 => (1..=3_u64).prop_map(|member| Action::Partition { groups: vec![vec![NodeId(member)]] }),
        1 => Just(Action::Heal),
        1 => (1..=3_u64).prop_map(|member| Action::TimeOutNow { member: NodeId(member) }),
    ]
}

fn random_ops() -> impl Strategy<Value = Vec<SessionOp>> {
    let op = prop_oneof![
        5 => random_action().prop_map(SessionOp::Act),
        4 => (0..300_000_u64).prop_map(SessionOp::Advance),
        2 => any::<u8>().prop_map(SessionOp::Step),
        2 => (0..1100_u64).prop_map(SessionOp::SeekAndReturn),
        1 => any::<u8>().prop_map(SessionOp::StepBack),
        1 => (0..1100_u64).prop_map(SessionOp::Rewind),
        1 => Just(SessionOp::Undo),
        1 => any::<u8>().prop_map(SessionOp::SwitchBranch),
    ];
    prop::collection::vec(op, 1..40)
}

fn apply_op(session: &mut Session, op: SessionOp) {
    let step_at = |session: &Session, permille: u64| session.end().step * permille / 1000;
    match op {
        // A random action may be invalid here, in which case it must change nothing.
        SessionOp::Act(action) => drop(session.act(action)),
        SessionOp::Advance(us) => session.advance(us),
        SessionOp::Step(count) => {
            for _ in 0..count {
                session.step();
            }
        }
        SessionOp::SeekAndReturn(permille) => {
            let here = session.position();
            session.seek_step(step_at(session, permille));
            session.seek_position(here);
            assert_eq!(session.position(), here);
        }
        SessionOp::StepBack(count) => {
            for _ in 0..count {
                session.step_back(StepFilter::Step);
            }
        }
        SessionOp::Rewind(permille) => session.seek_step(step_at(session, permille)),
        SessionOp::Undo => {
            let possible = session.last_action().is_some();
            assert_eq!(session.undo(), possible);
        }
        SessionOp::SwitchBranch(number) => {
            let ids: Vec<_> = session.branches().map(|branch| branch.id).collect();
            let id = ids[usize::from(number) % ids.len()];
            session.switch_branch(id).unwrap();
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(60) })]

    #[test]
    fn every_branch_of_random_session_equals_its_replay(seed: u64, ops in random_ops()) {
        let mut session = session(3, seed);
        for op in ops {
            apply_op(&mut session, op);
        }
        let back = session.save().replay().unwrap();
        prop_assert_eq!(playhead_snapshot(&back), playhead_snapshot(&session));
        let ids: Vec<_> = session.branches().map(|branch| branch.id).collect();
        for id in ids {
            session.switch_branch(id).unwrap();
            session.go_live();
            let straight = session.recording().replay().unwrap();
            prop_assert_eq!(playhead_snapshot(&straight), playhead_snapshot(&session));
        }
    }
}
