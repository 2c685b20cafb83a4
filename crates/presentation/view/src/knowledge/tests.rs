use super::*;
use crate::trial::{ask, elected, three};
use quorum_chaos::{Case, Profile};
use quorum_cluster::{Action, WorldOptions};
use quorum_kv::{LeaseGrantRequest, LeaseId, Request};
use quorum_raft::rules::Rules;
use quorum_sim::SimTime;

fn known(session: &Session, member: NodeId) -> Knowledge {
    knowledge(session, &Mailbox::of(session, member), None).unwrap()
}

fn facts(known: &Knowledge) -> Vec<String> {
    known
        .facts
        .iter()
        .map(|fact| fact.line.to_string())
        .collect()
}

/// The sender of the last message, and what it says.
fn message(known: &Knowledge) -> String {
    match &known.message {
        Ok(message) => {
            let lines: Vec<String> = message.lines.iter().map(ToString::to_string).collect();
            format!("{}: {}", message.sender, lines.join(" "))
        }
        Err(silence) => silence.clone(),
    }
}

fn follower(leader: NodeId) -> NodeId {
    NodeId(leader.0 % 3 + 1)
}

/// Random runs of five members with all kinds of faults, each at its beginning.
fn storms() -> impl Iterator<Item = Session> {
    let profiles = Profile::ALL.into_iter().zip(1..);
    profiles.map(|(profile, seed)| {
        let (members, events, rules) = (5, 1_500, Rules::all());
        let case = Case {
            seed,
            members,
            events,
            profile,
            rules,
        };
        let mut session = quorum_chaos::play(&case, |_| ())
            .recording
            .replay()
            .unwrap();
        session.seek_step(0);
        session
    })
}

#[test]
fn whatever_happens_to_the_others_a_member_knows_the_same_until_a_message_comes() {
    let mut compared = 0;
    for mut session in storms() {
        for step in (0..session.end().step).step_by(97) {
            session.seek_step(step);
            let ids: Vec<NodeId> = session.world().visible_members().map(Member::id).collect();
            let me = ids[step as usize % ids.len()];
            let mut other = session.clone();
            let groups = ids.iter().map(|id| vec![*id]).collect();
            other.act(Action::Partition { groups }).unwrap();
            for member in ids.iter().copied().filter(|id| *id != me) {
                // Some of this is impossible now.
                let _ = other.act(Action::TimeOutNow { member });
                let _ = other.act(match member.0 % 2 {
                    0 => Action::Crash { member },
                    _ => Action::Restart { member },
                });
            }
            assert_ne!(crate::frame(&other).links, []);
            assert_eq!(known(&other, me), known(&session, me), "step {step}");
            compared += 1;
        }
    }
    assert!(compared > 50, "{compared}");
}

#[test]
fn a_mailbox_that_follows_the_run_has_what_a_new_one_has() {
    for mut session in storms() {
        let me = NodeId(2);
        let mut mailbox = Mailbox::of(&session, me);
        let end = session.end().step;
        for step in
            (0..end)
                .step_by(13)
                .chain([end / 2, end / 2 - 1, end / 2 - 20, 3, end, end - 5])
        {
            session.seek_step(step);
            mailbox.follow(&session);
            let new = knowledge(&session, &Mailbox::of(&session, me), None);
            assert_eq!(knowledge(&session, &mailbox, None), new, "step {step}");
        }
    }
}

#[test]
fn a_leader_that_is_cut_off_knows_only_that_it_hears_nothing() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let (mut session, old) = elected(options);
    let term = known(&session, old).term;
    session
        .act(Action::Partition {
            groups: vec![vec![old], vec![follower(old), follower(follower(old))]],
        })
        .unwrap();
    session.advance(2_000_000);
    assert_ne!(session.world().leader().unwrap().id(), old);
    let alone = known(&session, old);
    assert_eq!(
        (alone.role, &facts(&alone)[0]),
        (
            RoleView::Leader,
            &format!("You are the leader of term {term}.")
        )
    );
    assert_eq!(message(&alone), "No messages for 2.0 s.");
    let other = alone.ring.iter().find(|peer| peer.id != old).unwrap();
    assert_eq!(
        (other.term, other.led, &other.heard[..]),
        (Some(term), false, "last contact 2.0 s ago")
    );
    assert_eq!(other.stored, Some(Index(1)));
    session.advance(MEMORY_US);
    assert_eq!(message(&known(&session, old)), "No messages for over 10 s.");
}

#[test]
fn the_others_stay_what_they_were_when_they_were_last_heard() {
    let (mut session, leader) = three();
    let me = follower(leader);
    session.act(Action::Crash { member: leader }).unwrap();
    session.advance(20_000);
    let known = known(&session, me);
    let dead = known.ring.iter().find(|peer| peer.id == leader).unwrap();
    assert!(dead.led && dead.stored.is_none() && dead.heard.starts_with("was leader "));
    let said = format!(
        "infra{leader}: I am the leader of term {}. Entries up to index 1 are committed.",
        known.term
    );
    assert_eq!(message(&known), said);
    assert!(facts(&known)[0].starts_with(&format!("You are following infra{leader}")));
}

#[test]
fn a_crash_takes_the_messages_and_leaves_the_disk() {
    let (mut session, leader) = three();
    let member = follower(leader);
    let before = known(&session, member);
    session.act(Action::Crash { member }).unwrap();
    let down = known(&session, member);
    assert_eq!(
        (down.role, down.timer, down.ring.len()),
        (RoleView::Crashed, None, 3)
    );
    assert_eq!((down.log.len(), &facts(&down)[2]), (1, &facts(&before)[2]));
    assert_eq!(message(&down), "You are down and receive no messages.");
    session.act(Action::Restart { member }).unwrap();
    let back = known(&session, member);
    assert!(
        back.ring
            .iter()
            .all(|peer| !peer.led && peer.heard == "no contact yet")
    );
    assert_eq!(message(&back), "No messages since you started.");
}

#[test]
fn a_follower_does_not_know_how_long_a_lease_lives() {
    let (mut session, leader) = three();
    let (ttl, id) = (5, LeaseId(7));
    ask(
        &mut session,
        0,
        leader,
        Request::LeaseGrant(LeaseGrantRequest { ttl, id }),
    );
    session.advance(1_000_000);
    let label = |session: &Session| known(session, follower(leader)).log.pop().unwrap().1.label;
    let early = label(&session);
    session.advance(2_000_000);
    assert_eq!(label(&session), early);
}

#[test]
fn at_its_vote_a_member_has_the_request_and_the_log_that_it_had_then() {
    let (mut session, leader) = three();
    let has_voted =
        |id: &NodeId| facts(&known(&session, *id))[2].starts_with("You voted for infra");
    let me = (1..=3).map(NodeId).find(has_voted).unwrap();
    let vote = vote_moment(&session, me).unwrap();
    session.seek_position(vote);
    let then = known(&session, me);
    assert_eq!(
        message(&then),
        format!(
            "infra{leader}: Vote for me in term {}. My log is empty.",
            then.term
        )
    );
    assert_eq!(facts(&then)[1], "Your log is empty.");
    assert!(
        then.deed
            .unwrap()
            .starts_with(&format!("infra{me} votes for infra{leader}"))
    );
    session.seek(SimTime::ZERO);
    assert_eq!(vote_moment(&session, me), None);
}

#[test]
fn vote_link_leads_to_the_vote_that_is_shown() {
    let mut own_votes = 0;
    for mut session in storms() {
        let end = session.end().step;
        for step in (0..end).step_by(250) {
            session.seek_step(step);
            for member in session.world().visible_members().map(Member::id) {
                let shown = facts(&known(&session, member))[2].clone();
                let moment = vote_moment(&session, member);
                let Some(moment) = moment.filter(|_| shown.starts_with("You voted")) else {
                    assert!(!shown.contains("yourself"), "{shown}");
                    continue;
                };
                let mut then = session.clone();
                then.seek_position(moment);
                assert_eq!(facts(&known(&then, member))[2], shown);
                own_votes += usize::from(shown.contains("yourself"));
            }
        }
    }
    assert!(own_votes > 0);
}

#[test]
fn steps_lead_from_one_message_of_the_member_to_the_next_and_back() {
    let (mut session, leader) = three();
    let (me, end) = (follower(leader), session.position());
    let mut moments = Vec::new();
    for _ in 0..3 {
        assert!(next_moment(&mut session, me, true));
        assert_eq!(known(&session, me).message.unwrap().label, "heartbeat");
        moments.push(session.position());
    }
    assert!(end < moments[0] && moments[0].step + 1 < moments[1].step);
    assert!(next_moment(&mut session, me, false));
    assert_eq!(session.position(), moments[1]);
    assert!(next_moment(&mut session, me, true));
    assert_eq!(session.position(), moments[2]);
    // Nothing will ever come, so the run does not go on.
    session.act(Action::Crash { member: me }).unwrap();
    let crashed = session.position();
    assert!(!next_moment(&mut session, me, true));
    assert_eq!((session.position(), session.end()), (crashed, crashed));
}
