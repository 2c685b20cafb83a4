//! Tests that the quorum is computed from the voters, including those that have not started, and excludes learners and
//! removed members.

use super::*;
use quorum_cluster::{
    Action, Call, ClientId, ClientSubcommand, NewMember, Program, ProgramEvent, ProgramExit,
    TraceEventKind, default_client_url, member_id,
};
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::inspector::why::{Topic, explain};
use quorum_view::timeline::Window;
use quorum_view::{Names, frame};

/// Returns a cluster whose members have been connected long enough to allow a membership change, and its leader.
fn stable_cluster(members: usize) -> (Session, NodeId) {
    let mut session = cluster(members, 1);
    let leader = leader(&session);
    session.advance(SECOND);
    (session, leader)
}

/// Sends a membership change to the leader and asserts that it succeeds.
fn change_membership(session: &mut Session, leader: NodeId, call: Call) {
    let program = Program {
        endpoints: vec![default_client_url(leader)],
        command_timeout_us: 2 * SECOND,
        job: ClientSubcommand::Call(call),
        ..Program::default()
    };
    run(session, ClientId(0), program);
    session.advance(SECOND / 2);
    let last = session
        .trace()
        .iter()
        .rev()
        .find_map(|event| match &event.fact {
            TraceEventKind::Ran { event, .. } => Some((**event).clone()),
            _ => None,
        });
    assert_eq!(last, Some(ProgramEvent::Ended(ProgramExit::Done)));
}

fn add_member(session: &mut Session, leader: NodeId, learner: bool) {
    let peer_urls = vec!["http://127.0.0.1:42380".to_owned()];
    let call = Call::MemberAdd(NewMember { peer_urls, learner });
    change_membership(session, leader, call);
}

/// Returns the quorum size, the number of voters and the fault tolerance.
fn quorum_stats(session: &Session) -> (usize, usize, Option<usize>) {
    let vitals = frame(session).health;
    (vitals.quorum, vitals.voters, vitals.fault_tolerance())
}

fn status_line(session: &Session) -> String {
    Names::default().plain_text(&frame(session).status_line)
}

#[test]
fn learner_does_not_count_toward_quorum() {
    let (mut session, leader) = stable_cluster(3);
    add_member(&mut session, leader, true);
    act(&mut session, Action::Join { member: NodeId(4) });
    session.advance(SECOND);
    assert_eq!(quorum_stats(&session), (2, 3, Some(1)));
    assert!(status_line(&session).contains("All logs match"));
    let voters = others(&session, &[leader, NodeId(4)]);
    act(&mut session, Action::Crash { member: voters[0] });
    put(&mut session, leader, "joe");
    session.advance(SECOND / 2);
    assert_eq!(quorum_stats(&session), (2, 3, Some(0)));
    let (index, term) = last_entry(&session, leader);
    let committed = explain(&session, Topic::Entry(index, term));
    assert_says(&session, &committed, "2 of 3 voters form a quorum");
    act(&mut session, Action::Crash { member: voters[1] });
    put(&mut session, leader, "joe");
    session.advance(SECOND / 20);
    let waiting = status_line(&session);
    assert!(
        waiting.contains("cannot commit joe (attempt 2): it reaches only 1 of 3 voters"),
        "{waiting}"
    );
    session.advance(SECOND);
    assert_eq!(quorum_stats(&session), (2, 3, None));
    let no_leader = explain(&session, Topic::Leader);
    assert_says(&session, &no_leader, "At most 1 of 3 voters are running");
    act(&mut session, Action::Crash { member: leader });
    act(&mut session, Action::Crash { member: NodeId(4) });
    assert_eq!(quorum_stats(&session), (2, 3, None), "read from the disks");
}

#[test]
fn unstarted_voter_counts_as_down() {
    let (mut session, leader) = stable_cluster(3);
    put(&mut session, leader, "joe");
    session.advance(SECOND / 2);
    let (index, term) = last_entry(&session, leader);
    add_member(&mut session, leader, false);
    assert_eq!(quorum_stats(&session), (3, 4, Some(0)));
    assert!(status_line(&session).contains("3 of 4 members are running"));
    // The entry was committed while there were three voters.
    let before = explain(&session, Topic::Entry(index, term));
    assert_says(&session, &before, "of 3 voters form a quorum");
    act(&mut session, Action::Join { member: NodeId(4) });
    session.advance(SECOND);
    assert_eq!(quorum_stats(&session), (3, 4, Some(1)));
}

#[test]
fn removed_member_does_not_count_toward_quorum() {
    let (mut session, leader) = stable_cluster(5);
    for member in &others(&session, &[leader])[..2] {
        change_membership(&mut session, leader, Call::MemberRemove(member_id(*member)));
        session.advance(SECOND);
    }
    assert_eq!(session.world().leader().unwrap().id(), leader);
    assert_eq!(quorum_stats(&session), (2, 3, Some(1)));
    assert!(status_line(&session).contains("All logs match"));
    put(&mut session, leader, "joe");
    session.advance(SECOND / 2);
    let (index, term) = last_entry(&session, leader);
    let committed = explain(&session, Topic::Entry(index, term));
    assert_says(&session, &committed, "of 3 voters form a quorum");
    // A removed member has exited, but its disk is intact.
    let removed = others(&session, &[leader])[0];
    let ended = explain(&session, Topic::Start(removed));
    assert_says(&session, &ended, "was permanently removed");
    assert!(find_reason(&ended, "corrupt").is_none());
    assert_eq!(frame(&session).members.len(), 3);
}

#[test]
fn member_removed_while_down_is_hidden() {
    let (mut session, leader) = stable_cluster(5);
    let gone = others(&session, &[leader])[0];
    act(&mut session, Action::Crash { member: gone });
    session.advance(SECOND);
    let before = session.now();
    change_membership(&mut session, leader, Call::MemberRemove(member_id(gone)));
    let shown = |session: &Session| {
        let frame = frame(session);
        let members: Vec<NodeId> = frame.members.iter().map(|member| member.id).collect();
        let rows: Vec<NodeId> = frame.log.rows.iter().map(|row| row.member).collect();
        assert_eq!(members, rows);
        assert_eq!(frame.partition_groups, std::slice::from_ref(&members));
        members
    };
    assert_eq!(shown(&session), others(&session, &[gone]));
    let lane = |session: &Session| {
        let view =
            <dyn quorum_view::Scene>::timeline(session, Window::full(session.end().time), 1_000);
        let lane = view.lanes.into_iter().find(|lane| lane.member == gone);
        lane.unwrap().bars.last().unwrap().to
    };
    assert!(lane(&session) < 1_000, "its lane ends where it was removed");
    session.seek(before);
    assert_eq!(shown(&session).len(), 5, "it is shown before its removal");
    session.go_live();
    // The member runs from its old disk until its peers tell it that it was removed.
    act(&mut session, Action::Restart { member: gone });
    let frame = frame(&session);
    let back = frame.members.iter().find(|member| member.id == gone);
    assert_eq!(back.unwrap().status_label, "removed");
    session.advance(10 * SECOND);
    assert_eq!(shown(&session).len(), 4);
}
