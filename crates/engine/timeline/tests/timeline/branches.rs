//! Forking, switching, renaming, deleting and comparing branches.

use super::{crash, playhead_snapshot, put, session_with_faults};
use crate::support::sessions::{SECOND, run, session};
use quorum_cluster::{
    Action, ActionError, ClientId, ClientSubcommand, NewMember, Program, default_client_url,
};
use quorum_raft::NodeId;
use quorum_sim::SimTime;
use quorum_timeline::{BranchError, BranchId, BranchInfo, Difference, MemberAttribute, Session};

fn branch_info(session: &Session, id: BranchId) -> BranchInfo {
    session.branches().find(|branch| branch.id == id).unwrap()
}

/// Returns a session with a second branch, forked at 0.9 s by crashing member 1, and the IDs of both branches.
fn session_with_branch() -> (Session, BranchId, BranchId) {
    let mut session = session_with_faults(1);
    let main = session.current_branch();
    session.seek(SimTime(900_000));
    session.act(crash(1)).unwrap();
    let branch = session.current_branch();
    session.advance(SECOND);
    (session, main, branch)
}

#[test]
fn action_in_past_forks_and_keeps_old_branch() {
    let mut session = session_with_faults(1);
    let future = playhead_snapshot(&session);
    let main = session.current_branch();
    session.seek(SimTime(900_000));
    let fork = session.position();
    session.act(crash(1)).unwrap();
    assert!(session.is_live(), "the new branch ends here");
    let branch = session.current_branch();
    assert_ne!(branch, main);
    let new_branch = branch_info(&session, branch);
    assert_eq!((new_branch.parent, new_branch.fork), (Some(main), fork));
    assert_eq!(new_branch.end, session.position());
    session.advance(SECOND);
    let present = playhead_snapshot(&session);
    session.switch_branch(main).unwrap();
    session.go_live();
    assert_eq!(playhead_snapshot(&session), future);
    session.switch_branch(branch).unwrap();
    session.go_live();
    assert_eq!(playhead_snapshot(&session), present);
}

#[test]
fn branch_equals_replay_of_its_recording() {
    let (session, main, branch) = session_with_branch();
    for id in [main, branch] {
        let mut session = session.clone();
        session.switch_branch(id).unwrap();
        session.go_live();
        let replayed = session.recording().replay().unwrap();
        assert_eq!(playhead_snapshot(&replayed), playhead_snapshot(&session));
    }
}

#[test]
fn branch_can_be_rewound_past_fork() {
    let (mut session, main, _) = session_with_branch();
    session.seek(SimTime(700_000));
    let early = playhead_snapshot(&session);
    session.switch_branch(main).unwrap();
    assert_eq!(
        playhead_snapshot(&session),
        early,
        "branches are identical before the fork"
    );
    session.seek(SimTime(700_000));
    assert_eq!(playhead_snapshot(&session), early);
}

#[test]
fn switching_branch_keeps_time_or_clamps_to_end() {
    let (mut session, main, branch) = session_with_branch();
    session.advance(10 * SECOND);
    session.switch_branch(main).unwrap();
    assert!(session.is_live(), "main ends earlier");
    session.seek(SimTime(SECOND));
    session.switch_branch(branch).unwrap();
    assert_eq!(session.now(), SimTime(SECOND));
    let missing = BranchId(99);
    assert_eq!(
        session.switch_branch(missing),
        Err(BranchError::NoSuchBranch)
    );
    assert_eq!(session.current_branch(), branch);
}

#[test]
fn rejected_action_in_past_does_not_fork() {
    let mut session = session_with_faults(1);
    session.seek(SimTime(900_000));
    let before = playhead_snapshot(&session);
    let rejected = session.act(Action::Crash { member: NodeId(9) });
    assert_eq!(rejected, Err(ActionError::NoSuchMember(NodeId(9), 3)));
    assert_eq!(playhead_snapshot(&session), before);
    assert_eq!(session.branches().count(), 1);
}

#[test]
fn action_after_undo_forks() {
    let mut session = session(3, 1);
    session.advance(SECOND);
    session.act(put(1, "a", "1")).unwrap();
    session.undo();
    session.act(put(1, "a", "2")).unwrap();
    assert_eq!(session.branches().count(), 2);
    assert_eq!(session.operations().len(), 1);
}

#[test]
fn branch_names_are_trimmed_unique_and_bounded() {
    let (mut session, main, branch) = session_with_branch();
    assert_eq!(branch_info(&session, main).name, "main");
    assert_eq!(branch_info(&session, branch).name, "branch 2");
    session.rename_branch(branch, "  leader dies ").unwrap();
    assert_eq!(branch_info(&session, branch).name, "leader dies");
    session.rename_branch(branch, "leader dies").unwrap();
    assert_eq!(
        session.rename_branch(branch, "main"),
        Err(BranchError::NameTaken("main".to_owned()))
    );
    for name in ["", "  ", &"x".repeat(61)] {
        let rejected = session.rename_branch(branch, name);
        assert_eq!(rejected, Err(BranchError::NameLength));
    }
    session.rename_branch(main, "branch 3").unwrap();
    session.seek(SimTime(SECOND));
    session.act(put(2, "a", "1")).unwrap();
    assert_eq!(
        branch_info(&session, session.current_branch()).name,
        "branch 4"
    );
}

#[test]
fn only_non_current_branch_can_be_deleted() {
    let (mut session, main, branch) = session_with_branch();
    assert_eq!(session.delete_branch(branch), Err(BranchError::IsCurrent));
    let before = playhead_snapshot(&session);
    session.delete_branch(main).unwrap();
    assert_eq!(session.delete_branch(main), Err(BranchError::NoSuchBranch));
    assert_eq!(playhead_snapshot(&session), before);
    assert_eq!(branch_info(&session, branch).parent, None);
    session.seek(SimTime(100_000));
    assert_eq!(session.now(), SimTime(100_000), "the shared past is kept");
}

#[test]
fn children_of_deleted_branch_are_reparented() {
    let (mut session, main, branch) = session_with_branch();
    session.seek(SimTime(1_200_000));
    session.act(put(2, "x", "y")).unwrap();
    let child = session.current_branch();
    session.seek(SimTime(600_000));
    session.act(put(2, "x", "z")).unwrap();
    let early = session.current_branch();
    assert_eq!(branch_info(&session, child).parent, Some(branch));
    assert_eq!(branch_info(&session, early).parent, Some(child));
    session.delete_branch(branch).unwrap();
    let fork = branch_info(&session, child).fork.time;
    assert_eq!(fork, SimTime(900_000), "inherits the deleted branch's fork");
    assert_eq!(branch_info(&session, child).parent, Some(main));
    session.delete_branch(child).unwrap();
    assert_eq!(branch_info(&session, early).parent, Some(main));
    assert_eq!(branch_info(&session, early).fork.time, SimTime(600_000));
    let replayed = session.save().replay().unwrap();
    assert_eq!(replayed.branches().count(), 2);
    assert_eq!(playhead_snapshot(&replayed), playhead_snapshot(&session));
}

#[test]
fn comparison_reports_divergence_and_member_differences() {
    let (session, main, branch) = session_with_branch();
    let at = SimTime(SECOND);
    let same = session.compare_branches(main, main, at).unwrap();
    assert_eq!(
        (same.first_difference, same.differences),
        (None, Vec::new())
    );
    let fork = branch_info(&session, branch).fork;
    let compared = session.compare_branches(main, branch, at).unwrap();
    let first = compared.first_difference.unwrap();
    assert_eq!(first.step, fork.step + 1);
    let running = compared.differences.iter().find(|difference| {
        (difference.member, difference.aspect) == (NodeId(1), MemberAttribute::Running)
    });
    let running = running.expect("member 1 crashed in one branch");
    assert_eq!(running.first.as_deref(), Some("running"));
    assert_eq!(running.second.as_deref(), Some("crashed"));
    let early = SimTime(800_000);
    let before = session.compare_branches(main, branch, early).unwrap();
    assert_eq!(before.differences, []);
    let missing = session.compare_branches(main, BranchId(9), at);
    assert_eq!(missing, Err(BranchError::NoSuchBranch));
}

#[test]
fn comparison_reports_member_missing_from_either_branch() {
    let mut session = session(3, 1);
    session.advance(SECOND);
    let main = session.current_branch();
    session.advance(4 * SECOND);
    session.seek(SimTime(SECOND));
    let new = NewMember {
        peer_urls: vec!["http://127.0.0.1:42380".to_owned()],
        learner: false,
    };
    let endpoints = vec![default_client_url(NodeId(1))];
    let add = Program::new(endpoints, ClientSubcommand::MemberAdd(new));
    run(&mut session, ClientId(0), add);
    session.advance(3 * SECOND);
    let member = NodeId(4);
    session.act(Action::Join { member }).unwrap();
    session.advance(SECOND);
    let branch = session.current_branch();
    let at = session.now();
    let running = |first, second| {
        let compared = session.compare_branches(first, second, at).unwrap();
        let is_running_diff = |candidate: &&Difference| {
            (candidate.member, candidate.aspect) == (member, MemberAttribute::Running)
        };
        let found = compared.differences.iter().find(is_running_diff).cloned();
        found.map(|difference| (difference.first, difference.second))
    };
    let status = Some("running".to_owned());
    assert_eq!(running(branch, main), Some((status.clone(), None)));
    assert_eq!(running(main, branch), Some((None, status)));
}

#[test]
fn saved_session_restores_all_branches() {
    let (mut session, main, branch) = session_with_branch();
    session.rename_branch(branch, "leader dies").unwrap();
    session.seek(SimTime(1_200_000));
    session.act(put(2, "x", "y")).unwrap();
    session.switch_branch(branch).unwrap();
    session.seek(SimTime(1_300_001));
    for deleted in [None, Some(main)] {
        if let Some(deleted) = deleted {
            session.delete_branch(deleted).unwrap();
        }
        let restored = session.save().replay().unwrap();
        assert_eq!(playhead_snapshot(&restored), playhead_snapshot(&session));
        let names = |session: &Session| -> Vec<_> {
            let infos = session.branches();
            infos.map(|info| (info.name, info.fork, info.end)).collect()
        };
        assert_eq!(names(&restored), names(&session));
        assert_eq!(restored.save(), session.save());
    }
}

#[test]
fn root_branch_can_be_deleted_with_forks_in_any_order() {
    for (first, second) in [(700_000, 1_100_000), (1_100_000, 700_000)] {
        let mut session = session_with_faults(2);
        let main = session.current_branch();
        for at in [first, second] {
            session.switch_branch(main).unwrap();
            session.seek(SimTime(at));
            session.act(put(3, "at", &at.to_string())).unwrap();
            session.advance(SECOND);
        }
        session.delete_branch(main).unwrap();
        let restored = session.save().replay().unwrap();
        assert_eq!(restored.save(), session.save());
        assert_eq!(playhead_snapshot(&restored), playhead_snapshot(&session));
    }
}

#[test]
fn fork_discards_checkpoints_of_old_branch() {
    let mut session = session(5, 6);
    session.advance(40 * SECOND);
    assert!(session.steps() > 6_000, "several checkpoints");
    session.seek_step(700);
    session.seek_step(300);
    session.act(crash(1)).unwrap();
    session.advance(60 * SECOND);
    let straight = session.recording();
    for step in [690, 4_000, 6_500] {
        session.seek_step(step);
        let mut replayed = straight.replay().unwrap();
        replayed.seek_step(step);
        assert_eq!(
            playhead_snapshot(&session),
            playhead_snapshot(&replayed),
            "step {step}"
        );
    }
}

/// Only the latest branches keep their history, so this switches to, compares and saves branches that must be replayed.
#[test]
fn old_branches_are_the_same_when_they_are_replayed_from_their_actions() {
    let mut session = session_with_faults(1);
    session.advance(20 * SECOND);
    let state = |session: &Session| {
        let markers = format!(
            "{:?}",
            session.summary().last_marker_at_or_before(session.now())
        );
        (
            playhead_snapshot(session),
            session.recording(),
            session.trace_hash(),
            markers,
        )
    };
    let mut states = vec![(session.current_branch(), state(&session))];
    for n in 1..12_u64 {
        session
            .switch_branch(states[n as usize * 7 % states.len()].0)
            .unwrap();
        session.seek(SimTime(session.end().time.0 * (n * 37 % 11) / 10));
        session.fork();
        for _ in 0..n % 3 {
            let request = quorum_kv::Request::put("n", n.to_string());
            session
                .act(Action::Request {
                    client: ClientId(1),
                    member: NodeId(1 + n % 3),
                    request,
                })
                .unwrap();
            session.advance(n * SECOND + 1);
        }
        states.push((session.current_branch(), state(&session)));
    }
    session.delete_branch(states.remove(2).0).unwrap();
    let saved = session.save();
    let pair = [states[1].0, states[3].0];
    let compared = session
        .compare_branches(pair[0], pair[1], SimTime(SECOND))
        .unwrap();
    for (id, expected) in states.iter().chain(states.iter().rev()) {
        session.switch_branch(*id).unwrap();
        session.go_live();
        assert!(state(&session) == *expected, "{id:?}");
        assert_eq!(session.save().branches, saved.branches);
    }
    for id in pair {
        session.switch_branch(id).unwrap();
    }
    assert_eq!(
        session
            .compare_branches(pair[0], pair[1], SimTime(SECOND))
            .unwrap(),
        compared
    );
    assert_eq!(saved.clone().replay().unwrap().save(), saved);
}
