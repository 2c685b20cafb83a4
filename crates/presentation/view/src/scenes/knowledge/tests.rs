//! Tests of the cluster as one member knows it.

use super::*;
use crate::test_support::{run_with_leader, send, three_members};
use quorum_chaos::{Case, Profile};
use quorum_cluster::{Action, WorldOptions};
use quorum_kv::{LeaseGrantRequest, LeaseId, Request};
use quorum_raft::rules::Rules;
use quorum_sim::SimTime;

fn knowledge_of(session: &Session, member: NodeId) -> Knowledge {
    knowledge(session, &InboxHistory::new(session, member), None).unwrap()
}

fn own_state_lines(known: &Knowledge) -> Vec<String> {
    let lines = known.own_state.iter().map(|row| row.line.to_string());
    lines.collect()
}

/// Returns the sender and text of the last message, or the sentence shown when there is none.
fn message_text(known: &Knowledge) -> String {
    match &known.message {
        Ok(message) => {
            let lines: Vec<String> = message.lines.iter().map(ToString::to_string).collect();
            format!("{}: {}", message.sender, lines.join(" "))
        }
        Err(silence) => silence.clone(),
    }
}

fn follower_of(leader: NodeId) -> NodeId {
    NodeId(leader.0 % 3 + 1)
}

/// Returns one randomized five-member run per fault profile, each rewound to its start.
fn chaos_sessions() -> impl Iterator<Item = Session> {
    let profiles = Profile::ALL.into_iter().zip(1..);
    profiles.map(|(profile, seed)| {
        let (members, steps, rules) = (5, 1_500, Rules::all());
        let case = Case {
            seed,
            members,
            steps,
            profile,
            rules,
        };
        let recording = quorum_chaos::play(&case, |_| ()).recording;
        let mut session = recording.replay().unwrap();
        session.seek_step(0);
        session
    })
}

#[test]
fn faults_of_peers_do_not_change_knowledge() {
    let mut compared = 0;
    for mut session in chaos_sessions() {
        for step in (0..session.end().step).step_by(97) {
            session.seek_step(step);
            let ids: Vec<NodeId> = session.world().visible_members().map(Member::id).collect();
            let me = ids[step as usize % ids.len()];
            let mut other = session.clone();
            let groups = ids.iter().map(|id| vec![*id]).collect();
            other.act(Action::Partition { groups }).unwrap();
            for member in ids.iter().copied().filter(|id| *id != me) {
                // Some of these actions are invalid in the member's current state.
                let _ = other.act(Action::TimeOutNow { member });
                let _ = other.act(match member.0 % 2 {
                    0 => Action::Crash { member },
                    _ => Action::Restart { member },
                });
            }
            assert_ne!(crate::frame(&other).faulty_links, []);
            let expected = knowledge_of(&session, me);
            assert_eq!(knowledge_of(&other, me), expected, "step {step}");
            compared += 1;
        }
    }
    assert!(compared > 50, "{compared}");
}

#[test]
fn synced_history_matches_rebuilt_history() {
    for mut session in chaos_sessions() {
        let me = NodeId(2);
        let mut history = InboxHistory::new(&session, me);
        let end = session.end().step;
        let jumps = [end / 2, end / 2 - 1, end / 2 - 20, 3, end, end - 5];
        for step in (0..end).step_by(13).chain(jumps) {
            session.seek_step(step);
            history.sync_to_playhead(&session);
            let new = knowledge(&session, &InboxHistory::new(&session, me), None);
            assert_eq!(knowledge(&session, &history, None), new, "step {step}");
        }
    }
}

#[test]
fn isolated_leader_only_observes_silence() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let (mut session, old) = run_with_leader(options);
    let term = knowledge_of(&session, old).term;
    let followers = vec![follower_of(old), follower_of(follower_of(old))];
    let groups = vec![vec![old], followers];
    session.act(Action::Partition { groups }).unwrap();
    session.advance(2_000_000);
    assert_ne!(session.world().leader().unwrap().id(), old);
    let isolated = knowledge_of(&session, old);
    assert_eq!(isolated.role, RoleView::Leader);
    let expected = format!("You are the leader of term {term}.");
    assert_eq!(own_state_lines(&isolated)[0], expected);
    assert_eq!(message_text(&isolated), "No messages for 2.0 s.");
    let other = isolated.peers.iter().find(|peer| peer.id != old).unwrap();
    assert_eq!((other.term, other.was_leader), (Some(term), false));
    assert_eq!(other.last_contact_text, "last contact 2.0 s ago");
    assert_eq!(other.match_index, Some(Index(1)));
    session.advance(LOOKBACK_US);
    let later = knowledge_of(&session, old);
    assert_eq!(message_text(&later), "No messages for over 10 s.");
}

#[test]
fn peers_keep_their_last_known_role() {
    let (mut session, leader) = three_members();
    let me = follower_of(leader);
    session.act(Action::Crash { member: leader }).unwrap();
    session.advance(20_000);
    let known = knowledge_of(&session, me);
    let dead = known.peers.iter().find(|peer| peer.id == leader).unwrap();
    assert!(
        dead.was_leader
            && dead.match_index.is_none()
            && dead.last_contact_text.starts_with("was leader ")
    );
    let expected = format!(
        "infra{leader}: I am the leader of term {}. Entries up to index 1 are committed.",
        known.term
    );
    assert_eq!(message_text(&known), expected);
    assert!(own_state_lines(&known)[0].starts_with(&format!("You are following infra{leader}")));
}

#[test]
fn crash_clears_messages_but_keeps_persistent_state() {
    let (mut session, leader) = three_members();
    let member = follower_of(leader);
    let before = knowledge_of(&session, member);
    session.act(Action::Crash { member }).unwrap();
    let down = knowledge_of(&session, member);
    assert_eq!((down.role, down.timer), (RoleView::Crashed, None));
    assert_eq!((down.peers.len(), down.log.len()), (3, 1));
    assert_eq!(own_state_lines(&down)[2], own_state_lines(&before)[2]);
    assert_eq!(message_text(&down), "You are down and receive no messages.");
    session.act(Action::Restart { member }).unwrap();
    let back = knowledge_of(&session, member);
    let is_unknown = |peer: &Peer| !peer.was_leader && peer.last_contact_text == "no contact yet";
    assert!(back.peers.iter().all(is_unknown));
    assert_eq!(message_text(&back), "No messages since you started.");
}

#[test]
fn follower_does_not_know_remaining_lease_ttl() {
    let (mut session, leader) = three_members();
    let (ttl, id) = (5, LeaseId(7));
    let grant = Request::LeaseGrant(LeaseGrantRequest { ttl, id });
    send(&mut session, 0, leader, grant);
    session.advance(1_000_000);
    let label = |session: &Session| {
        let mut log = knowledge_of(session, follower_of(leader)).log;
        log.pop().unwrap().1.label
    };
    let early = label(&session);
    session.advance(2_000_000);
    assert_eq!(label(&session), early);
}

#[test]
fn vote_position_shows_request_and_log_at_that_time() {
    let (mut session, leader) = three_members();
    let has_voted = |id: &NodeId| {
        own_state_lines(&knowledge_of(&session, *id))[2].starts_with("You voted for infra")
    };
    let me = (1..=3).map(NodeId).find(has_voted).unwrap();
    let vote = vote_timeline_position(&session, me).unwrap();
    session.seek_position(vote);
    let then = knowledge_of(&session, me);
    let term = then.term;
    let request = format!("infra{leader}: Vote for me in term {term}. My log is empty.");
    assert_eq!(message_text(&then), request);
    assert_eq!(own_state_lines(&then)[1], "Your log is empty.");
    let decision = format!("infra{me} votes for infra{leader}");
    assert!(then.last_decision.unwrap().starts_with(&decision));
    session.seek(SimTime::ZERO);
    assert_eq!(vote_timeline_position(&session, me), None);
}

#[test]
fn vote_link_leads_to_the_vote_that_is_shown() {
    let mut own_votes = 0;
    for mut session in chaos_sessions() {
        let end = session.end().step;
        for step in (0..end).step_by(250) {
            session.seek_step(step);
            for member in session.world().visible_members().map(Member::id) {
                let shown = own_state_lines(&knowledge_of(&session, member))[2].clone();
                let position = vote_timeline_position(&session, member);
                let Some(position) = position.filter(|_| shown.starts_with("You voted")) else {
                    assert!(!shown.contains("yourself"), "{shown}");
                    continue;
                };
                let mut then = session.clone();
                then.seek_position(position);
                assert_eq!(own_state_lines(&knowledge_of(&then, member))[2], shown);
                own_votes += usize::from(shown.contains("yourself"));
            }
        }
    }
    assert!(own_votes > 0);
}

#[test]
fn seeking_steps_between_member_messages() {
    let (mut session, leader) = three_members();
    let (me, end) = (follower_of(leader), session.position());
    let mut stops = Vec::new();
    for _ in 0..3 {
        assert!(seek_member_event(&mut session, me, true));
        let message = knowledge_of(&session, me).message.unwrap();
        assert_eq!(message.label, "heartbeat");
        stops.push(session.position());
    }
    assert!(end < stops[0] && stops[0].step + 1 < stops[1].step);
    assert!(seek_member_event(&mut session, me, false));
    assert_eq!(session.position(), stops[1]);
    assert!(seek_member_event(&mut session, me, true));
    assert_eq!(session.position(), stops[2]);
    // A crashed member has no further events, so the run must not be extended.
    session.act(Action::Crash { member: me }).unwrap();
    let crashed = session.position();
    assert!(!seek_member_event(&mut session, me, true));
    assert_eq!((session.position(), session.end()), (crashed, crashed));
}
