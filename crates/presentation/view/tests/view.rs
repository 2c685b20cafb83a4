//! Tests of `Frame`, the view model of one moment of a run: status line, members, logs, vitals and messages.

use crate::support::sessions::*;
use quorum_cluster::{Action, ClientId, Launch, default_peer_url};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::{
    BallotView, CellState, Frame, MessageShape, Names, OutcomeView, RoleView, frame,
};

/// Steps the simulation until its frame satisfies `predicate`. `label` names the condition in the panic message.
fn step_until(session: &mut Session, label: &str, predicate: impl Fn(&Frame) -> bool) -> Frame {
    for _ in 0..2_000 {
        let frame = frame(session);
        if predicate(&frame) {
            return frame;
        }
        assert!(session.step());
    }
    panic!("never seen: {label}");
}

fn step_until_status(session: &mut Session, sentence: &str) {
    step_until(session, sentence, |frame| {
        Names::default().plain_text(&frame.status_line) == sentence
    });
}

#[test]
fn status_reports_leader_blocked_by_stalled_disk() {
    let mut session = cluster(3, 7);
    let leader = leader(&session);
    let stall = Action::StallDisk { member: leader };
    session.act(stall).unwrap();
    put(&mut session, leader, "joe");
    let expected = format!("infra{leader} is waiting for its disk, so writes are blocked.");
    step_until_status(&mut session, &expected);
}

#[test]
fn status_reports_leader_waiting_for_slow_disk() {
    let mut session = cluster(3, 7);
    let (member, disk) = (leader(&session), session.options().disk);
    let disk = quorum_sim::DiskOptions {
        sync_us: 100_000,
        ..disk
    };
    session.act(Action::SetDisk { member, disk }).unwrap();
    put(&mut session, member, "joe");
    let expected =
        format!("infra{member} is waiting for its disk, and sends nothing more until then.");
    step_until_status(&mut session, &expected);
}

#[test]
fn look_ahead_predicts_messages_without_moving_session() {
    let mut session = session(3, 7);
    let before = (session.position(), session.trace_hash());
    let ahead = quorum_view::replication::ValueLabeller::new("name", true)
        .labelled_look_ahead(&session, SECOND);
    assert_eq!((session.position(), session.trace_hash()), before);
    assert!(ahead.messages.len() > 10);
    let ids: Vec<_> = ahead.messages.iter().map(|flight| flight.id).collect();
    assert!(
        ids.is_sorted_by(|a, b| a < b),
        "not strictly sorted: {ids:?}"
    );
    let mut coming = ahead.messages.iter();
    let mut next = coming.next();
    while let Some(flight) = next {
        assert!(session.step() && session.now().0 <= SECOND);
        let labeller = quorum_view::replication::ValueLabeller::new("name", true);
        let sent = labeller
            .build_narrated_frame(
                &session,
                &quorum_view::narrator::narrate(&session),
                &mut Default::default(),
            )
            .messages_in_flight;
        while next.is_some_and(|next| sent.contains(next)) {
            next = coming.next();
        }
        if session.now() > flight.sent {
            assert_ne!(next, Some(flight), "not sent at the predicted time");
        }
    }
    assert!(
        ahead
            .next_election_change
            .is_some_and(|turn| turn < session.now())
    );
}

#[test]
fn look_ahead_after_seek_follows_recorded_actions() {
    let mut session = cluster(3, 7);
    let leader = leader(&session);
    let start = session.now();
    session.advance(1_000);
    put(&mut session, leader, "joe");
    session.advance(SECOND);
    session.seek(start);
    let flights = quorum_view::replication::ValueLabeller::new("name", true)
        .labelled_look_ahead(&session, 10_000)
        .messages;
    assert!(flights.iter().any(|flight| flight.label.contains("joe")));
}

#[test]
fn status_names_first_member_to_time_out() {
    let session = session(5, 1);
    let frame = frame(&session);
    let first = frame
        .members
        .iter()
        .min_by_key(|member| member.timer.expect("followers have timers").expires_at)
        .unwrap();
    assert_eq!(
        Names::default().plain_text(&frame.status_line),
        format!(
            "There is no leader. {}'s election timer is the next to expire.",
            first.name
        )
    );
    assert_eq!(frame.health.leader, None);
    assert!(frame.members.iter().all(|m| m.status_label == "follower"));
}

#[test]
fn election_timers_share_one_scale_and_fit_it() {
    for seed in 0..20 {
        let frame = frame(&session(9, seed));
        for member in &frame.members {
            let timer = member.timer.unwrap();
            assert_eq!(timer.max_timeout_us, 300_000);
            let length = timer.expires_at.since(timer.started);
            assert!((150_000..=300_000).contains(&length), "{length}");
        }
    }
}

#[test]
fn candidate_shows_one_ballot_per_voter() {
    let mut session = session(3, 1);
    let candidate = |frame: &Frame| {
        let found = |m: &&quorum_view::MemberView| m.role == RoleView::Candidate;
        frame.members.iter().find(found).cloned()
    };
    let asked = step_until(&mut session, "a candidate", |f| candidate(f).is_some());
    let ballots = candidate(&asked).unwrap().ballots;
    assert_eq!(ballots.len(), 3);
    assert!(
        ballots.iter().all(|(_, b)| *b != BallotView::Granted),
        "the candidate's own vote isn't durable yet"
    );
    step_until(&mut session, "a granted vote", |frame| {
        candidate(frame).is_some_and(|c| c.ballots.iter().any(|(_, b)| *b == BallotView::Granted))
    });
}

#[test]
fn late_pre_vote_responses_do_not_count_as_votes() {
    let mut session = session(5, 7);
    let fresh = step_until(&mut session, "a candidate", |frame| {
        frame.members.iter().any(|m| m.role == RoleView::Candidate)
    });
    let is_candidate = |m: &&quorum_view::MemberView| m.role == RoleView::Candidate;
    let candidate = fresh.members.iter().find(is_candidate).unwrap();
    let late = fresh
        .messages_in_flight
        .iter()
        .any(|flight| flight.label == "✓ pre-vote");
    assert!(late, "a pre-vote response must still be in flight");
    let ballots = candidate.ballots.iter();
    let mut others = ballots.filter(|(id, _)| *id != candidate.id);
    // The candidate persists its own vote before it sends any vote request.
    assert!(others.all(|(_, ballot)| *ballot == BallotView::NotAsked));
}

#[test]
fn equal_length_logs_match_only_with_same_last_term() {
    let mut session = cluster(5, 7);
    let old = leader(&session);
    let follower = NodeId(old.0 % 5 + 1);
    let groups = vec![vec![old, follower]];
    session.act(Action::Partition { groups }).unwrap();
    put(&mut session, old, "joe");
    session.advance(3 * SECOND);
    let new = leader(&session);
    let sentence = Names::default().plain_text(&frame(&session).status_line);
    assert_eq!(
        sentence,
        format!(
            "infra{new} leads the majority side (3 of 5 members). Only that side has a quorum."
        )
    );
    session.act(Action::Heal).unwrap();
    let sentence = Names::default().plain_text(&frame(&session).status_line);
    assert!(
        sentence.starts_with("2 members are behind the leader"),
        "{sentence}"
    );
}

#[test]
fn crashed_member_is_counted_as_down_and_as_behind_after_its_restart() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let member = NodeId(leader.0 % 3 + 1);
    session.act(Action::Crash { member }).unwrap();
    session.advance(SECOND);
    step_until_status(
        &mut session,
        &format!("infra{leader} is the leader. 2 of 3 members are running, and the quorum is 2."),
    );
    put(&mut session, leader, "joe");
    session.advance(SECOND);
    session.act(Action::Restart { member }).unwrap();
    step_until_status(
        &mut session,
        &format!("infra{member} is behind the leader, infra{leader}, and has to catch up."),
    );
}

#[test]
fn recent_events_omit_heartbeats() {
    let mut session = cluster(3, 1);
    session.advance(5 * SECOND);
    let recent = frame(&session).recent_events;
    assert!(!recent.is_empty());
    assert!(recent.iter().all(|event| {
        !Names::default()
            .plain_text(&event.description)
            .contains("heartbeat")
    }));
}

#[test]
fn leader_entry_goes_from_unsynced_to_stored_to_committed() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    put(&mut session, leader, "joe");
    let cell = |frame: &Frame, member: NodeId| {
        let cells = &frame.log.rows[member.0 as usize - 1].cells;
        cells.get(1).map(|cell| (cell.state, cell.label.clone()))
    };
    for state in [
        CellState::Unsynced,
        CellState::Persisted,
        CellState::Committed,
    ] {
        let frame = step_until(&mut session, "the entry", |frame| {
            cell(frame, leader).is_some_and(|cell| cell.0 == state)
        });
        assert_eq!(cell(&frame, leader).unwrap().1, "name=joe");
        if state != CellState::Committed {
            let mut others = frame.log.rows.iter().filter(|row| row.member != leader);
            assert!(others.all(|row| row.cells[1].state != CellState::Committed));
        }
    }
    session.advance(SECOND);
    let frame = frame(&session);
    assert!((1..=5).all(|id| cell(&frame, NodeId(id)).unwrap().0 == CellState::Committed));
    assert!(
        frame
            .members
            .iter()
            .all(|m| m.keys[0].value == "joe" && m.revision == 2)
    );
}

#[test]
fn status_line_narrates_each_phase_of_a_write() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let follower = NodeId(if leader == NodeId(1) { 2 } else { 1 });
    put(&mut session, follower, "joe");
    for sentence in [
        format!(
            "Client A sends joe to infra{follower}, which forwards it to its leader, infra{leader}."
        ),
        format!(
            "infra{leader} appends and sends joe. It has 1 of the 2 acknowledgements it needs: its own."
        ),
        "A quorum, 2 of 3 members, has acknowledged joe, so it is committed.".to_owned(),
        format!("infra{leader} is the leader. 3 of 3 members have name = joe."),
    ] {
        step_until_status(&mut session, &sentence);
    }
}

#[test]
fn vitals_show_remaining_fault_tolerance() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    assert_eq!(frame(&session).health.fault_tolerance(), Some(2));
    assert_eq!(frame(&session).health.leader, Some(leader));
    let others: Vec<NodeId> = (1..=5).map(NodeId).filter(|id| *id != leader).collect();
    for (crashed, left) in others.iter().zip([Some(1), Some(0), None]) {
        session.act(Action::Crash { member: *crashed }).unwrap();
        assert_eq!(frame(&session).health.fault_tolerance(), left);
    }
    let frame = frame(&session);
    let crashed = &frame.members[others[0].0 as usize - 1];
    assert_eq!(
        (crashed.role, crashed.status_label),
        (RoleView::Crashed, "crashed")
    );
    assert!(crashed.timer.is_none());
}

#[test]
fn partition_shows_groups_and_lost_messages() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    assert_eq!(frame(&session).partition_groups.len(), 1);
    let other = NodeId(if leader == NodeId(1) { 2 } else { 1 });
    let mut small = vec![leader, other];
    small.sort();
    let groups = vec![small.clone()];
    session.act(Action::Partition { groups }).unwrap();
    assert_eq!(frame(&session).partition_groups[1], small);
    assert!(
        Names::default()
            .plain_text(&frame(&session).status_line)
            .starts_with(&format!("The leader, infra{leader}, reaches only 2 of 5"))
    );
    let lost = step_until(&mut session, "a lost message", |frame| {
        !frame.lost_messages.is_empty()
    });
    assert_eq!(lost.lost_messages[0].reason, "link cut");
    // Lose a write on a link that has already lost a heartbeat.
    put(&mut session, leader, "joe");
    let twice = step_until(&mut session, "two losses on one link", |frame| {
        let link = |index: usize| {
            let flight = &frame.lost_messages[index].message;
            (flight.from, flight.to)
        };
        let last = frame.lost_messages.len().saturating_sub(1);
        (0..last).any(|index| link(index) == link(last))
    });
    let mut named = std::collections::BTreeSet::new();
    for loss in twice.lost_messages.iter().rev() {
        let first = named.insert(format!("{:?} {:?}", loss.message.from, loss.message.to));
        let name = &loss.message.label;
        assert_eq!(
            !name.is_empty(),
            first,
            "only the latest loss on a link has a label: {name}"
        );
    }
    let two = step_until(&mut session, "two leaders", |frame| {
        frame
            .members
            .iter()
            .filter(|m| m.role == RoleView::Leader)
            .count()
            == 2
            || frame.members[leader.0 as usize - 1].role != RoleView::Leader
    });
    let old = &two.members[leader.0 as usize - 1];
    assert!(old.role != RoleView::Leader || old.status_label == "stale leader");
}

#[test]
fn timed_out_write_is_unknown_and_timed_out_read_fails() {
    let mut session = cluster(3, 1);
    for id in [1, 2, 3] {
        session.act(Action::Crash { member: NodeId(id) }).unwrap();
    }
    put(&mut session, NodeId(1), "joe");
    let request = Request::get("name", false);
    let client = ClientId(1);
    let member = NodeId(2);
    session
        .act(Action::Request {
            client,
            member,
            request,
        })
        .unwrap();
    let outcomes = |frame: &Frame| -> Vec<OutcomeView> {
        let operations = frame.clients.iter().filter_map(|c| c.operation.clone());
        operations.map(|operation| operation.outcome).collect()
    };
    assert_eq!(
        outcomes(&frame(&session)),
        [OutcomeView::Pending, OutcomeView::Pending]
    );
    let error = "Error: context deadline exceeded".to_owned();
    step_until(&mut session, "both ended", |frame| {
        outcomes(frame)
            == [
                OutcomeView::Indeterminate(error.clone()),
                OutcomeView::Failed(error.clone()),
            ]
    });
}

#[test]
fn granted_vote_has_its_own_message_shape() {
    let mut session = session(3, 1);
    let votes = step_until(&mut session, "a vote in flight", |frame| {
        frame
            .messages_in_flight
            .iter()
            .any(|flight| flight.label == "✓ vote")
    });
    let vote = votes
        .messages_in_flight
        .iter()
        .find(|f| f.label == "✓ vote")
        .unwrap();
    assert_eq!(vote.shape, MessageShape::Success);
    assert!(vote.sent <= votes.time && votes.time <= vote.arrives);
}

/// Crashes a member and bootstraps a separate single-member cluster on its machine. Then repeatedly writes to the new
/// cluster and restarts it, to raise its revision and term.
fn start_separate_cluster(session: &mut Session, machine: NodeId) {
    act(session, Action::Crash { member: machine });
    let default = Launch::for_machine(machine, session.options());
    let launch = Launch {
        data_dir: "other.etcd".to_owned(),
        initial_cluster: format!("{}={}", default.name, default_peer_url(machine)),
        token: "other".to_owned(),
        ..default
    };
    let launch = Box::new(launch);
    act(session, Action::Launch { machine, launch });
    for _ in 0..5 {
        session.advance(3 * SECOND);
        let member = session.world().member_on_machine(machine).unwrap().id();
        put(session, member, "alone");
        session.advance(SECOND);
        act(session, Action::Crash { member });
        act(session, Action::Restart { member });
    }
    session.advance(3 * SECOND);
}

#[test]
fn vitals_describe_the_largest_cluster() {
    let mut session = cluster(3, 7);
    let leader = leader(&session);
    let before = frame(&session).health;
    let other = followers(&session)[0];
    start_separate_cluster(&mut session, other);
    let after = frame(&session);
    let lone = session.world().member_on_machine(other).unwrap().id();
    let lone = after.members.iter().find(|view| view.id == lone).unwrap();
    assert!(lone.term > before.term && lone.revision > before.revision);
    assert_eq!(lone.role, RoleView::Leader);
    assert_eq!(lone.status_label, "leader", "the leader of its own cluster");
    let vitals = after.health;
    assert_eq!((vitals.term, vitals.leader), (before.term, Some(leader)));
    assert_eq!(vitals.revision, before.revision);
    assert_eq!((vitals.voters, vitals.reachable), (3, 2));
}
