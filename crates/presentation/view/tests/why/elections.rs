//! Tests of the *Why?* explanations for votes, elections and a missing leader.

use super::*;
use quorum_cluster::{Action, Certificates, DataChange, Links, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, VoteRefusal};
use quorum_view::inspector::why::{OutcomeTone, Topic, explain, suggest_questions};
use quorum_view::settings::set_up_by_kubeadm;

#[test]
fn a_vote_is_refused_to_a_candidate_whose_log_is_behind() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let [behind, ahead] = others(&session, &[leader])[..] else {
        panic!("three members")
    };
    act(&mut session, Action::Crash { member: behind });
    put(&mut session, leader, "joe");
    session.advance(SECOND / 2);
    act(&mut session, Action::Crash { member: leader });
    act(&mut session, Action::Restart { member: behind });
    session.advance(200_000);
    act(&mut session, Action::TimeOutNow { member: behind });
    let refused = run_until(&mut session, "a refusal", |event| {
        matches!(
            event.fact,
            TraceEventKind::Learned {
                event: Event::VoteRefused {
                    reason: VoteRefusal::LogBehind { .. },
                    ..
                },
                ..
            }
        )
    });
    let vote = refusal_topic(behind, ahead, &refused);
    let why = explain(&session, vote);
    assert_eq!(why.tone, OutcomeTone::Bad);
    let text = format!("infra{behind}'s log ends at entry");
    assert_says(&session, &why, &text);
    let text = format!("infra{ahead}'s log is more up to date: it ends at entry");
    linked_step(&session, &why, &text);
    let text = format!("infra{ahead} rejects infra{behind}'s");
    let refusal = linked_step(&session, &why, &text);
    assert_eq!(refusal, refused.step);
    assert_rule(&why, Rule::UpToDateLog);
}

#[test]
fn vote_refusal_cites_leader_stickiness() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let [candidate, voter] = others(&session, &[leader])[..] else {
        panic!("three members")
    };
    act(&mut session, Action::TimeOutNow { member: candidate });
    let refused = run_until(&mut session, "a refusal", |event| {
        matches!(event.fact, TraceEventKind::Learned {
            member, event: Event::VoteRefused { .. },
        } if member == voter)
    });
    let vote = refusal_topic(candidate, voter, &refused);
    let why = explain(&session, vote);
    let text = format!("infra{voter} recently heard from the leader, infra{leader}");
    linked_step(&session, &why, &text);
    assert_rule(&why, Rule::LeaderStickiness);
}

#[test]
fn election_cites_stalled_disk_of_previous_leader() {
    let mut session = cluster(3, 1);
    let old = leader(&session);
    act(&mut session, Action::StallDisk { member: old });
    put(&mut session, old, "joe");
    let wrote = run_until(
        &mut session,
        "a write",
        |event| matches!(event.fact, TraceEventKind::Wrote { member, .. } if member == old),
    );
    let write = put(&mut session, old, "joe");
    session.advance(50_000);
    let waits = explain(&session, Topic::Operation(write));
    let text = format!("infra{old} is waiting for its disk");
    assert_eq!(linked_step(&session, &waits, &text), wrote.step);
    session.advance(SECOND);
    let leads = explain(&session, Topic::Leader);
    let text = format!("The previous leader, infra{old}, was blocked on its disk");
    assert_eq!(linked_step(&session, &leads, &text), wrote.step);
    act(&mut session, Action::ResumeDisk { member: old });
    session.advance(SECOND);
    let next = leader(&session);
    act(&mut session, Action::Crash { member: next });
    session.advance(SECOND);
    let leads = explain(&session, Topic::Leader);
    assert!(find_reason(&leads, "disk").is_none());
}

#[test]
fn missing_vote_cites_the_cut_link() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let [candidate, voter] = others(&session, &[leader])[..] else {
        panic!("three members")
    };
    let groups = vec![vec![candidate], vec![leader, voter]];
    act(&mut session, Action::Partition { groups });
    let cut = session.steps();
    act(&mut session, Action::TimeOutNow { member: candidate });
    session.advance(20_000);
    let member = session.world().member(candidate).unwrap();
    let node = member.server().unwrap().node();
    let vote = Topic::Vote {
        candidate,
        voter,
        term: node.term().next(),
        pre: true,
    };
    let why = explain(&session, vote);
    linked_step(&session, &why, "is lost: the link is cut");
    let text = format!("The link between infra{candidate} and infra{voter} is cut");
    assert_eq!(linked_step(&session, &why, &text), cut);
    // Only one vote is suggested, because the others are missing for the same reason.
    let topics = suggest_questions(&session).into_iter().map(|q| q.topic);
    let votes =
        topics.filter(|t| matches!(t, Topic::Vote { candidate: id, .. } if *id == candidate));
    assert_eq!(votes.count(), 1);
}

#[test]
fn without_a_majority_there_is_no_leader() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let rest = others(&session, &[leader]);
    act(&mut session, Action::Crash { member: leader });
    let groups = vec![rest[..2].to_vec(), vec![rest[2], rest[3], leader]];
    act(&mut session, Action::Partition { groups });
    let cut = session.steps();
    session.advance(SECOND);
    let why = explain(&session, Topic::Leader);
    assert_eq!(question_text(&why), "Why is there no leader?");
    linked_step(&session, &why, &format!("infra{leader} crashed"));
    let text = "At most 2 of 5 voters are running and connected; the quorum is 3";
    assert_says(&session, &why, text);
    assert_eq!(linked_step(&session, &why, "is cut"), cut);
    assert_rule(&why, Rule::MajorityQuorum);
}

#[test]
fn no_leader_at_startup_cites_timers_then_campaign() {
    let mut session = session(3, 1);
    let waiting = explain(&session, Topic::Leader);
    assert_says(&session, &waiting, "No leader has been elected yet");
    assert_says(&session, &waiting, "expires first");
    assert_rule(&waiting, Rule::RandomTimeouts);
    run_until(&mut session, "a campaign", |event| {
        matches!(
            event.fact,
            TraceEventKind::Learned {
                event: Event::VoteGranted { pre: false, .. },
                ..
            }
        )
    });
    let campaign = explain(&session, Topic::Leader);
    linked_step(&session, &campaign, "of the 2 votes it needs");
}

#[test]
fn a_leader_is_explained_by_its_votes() {
    let session = cluster(5, 1);
    let leader = leader(&session);
    let why = explain(&session, Topic::Leader);
    let question = format!("Why is infra{leader} the leader?");
    assert_eq!(question_text(&why), question);
    let is_vote = |text: &&String| text.contains(" receives ") && text.ends_with("'s vote");
    assert!(reason_texts(&why).iter().filter(is_vote).count() >= 2);
    assert_rule(&why, Rule::MajorityQuorum);
}

/// The faults are too old to be found by scanning the recent trace.
#[test]
fn old_pause_and_cut_link_to_their_steps() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let [cut, paused, ..] = others(&session, &[leader])[..] else {
        panic!("there are four others");
    };
    act(&mut session, Action::Pause { member: paused });
    let pause = session.steps();
    let links = Links::Of(cut);
    act(&mut session, Action::CutLinks { links });
    let cutting = session.steps();
    session.advance(600 * SECOND);
    act(&mut session, Action::Crash { member: leader });
    let why = explain(&session, Topic::Leader);
    assert_eq!(linked_step(&session, &why, "is paused"), pause);
    assert_eq!(linked_step(&session, &why, "is cut"), cutting);
}

#[test]
fn no_leader_cites_expired_certificates() {
    let mut session = session(3, 1);
    set_up_by_kubeadm(&mut session).unwrap();
    session.advance(2 * SECOND);
    for machine in 1..=3 {
        let expired = true;
        let change = Box::new(DataChange::Certificates(Certificates { machine, expired }));
        let world = session.world();
        let member = world.member_on_machine(NodeId(machine)).unwrap().id();
        act(&mut session, Action::Data { change });
        act(&mut session, Action::Crash { member });
        act(&mut session, Action::Restart { member });
    }
    session.advance(10 * SECOND);
    let why = explain(&session, Topic::Leader);
    assert_says(&session, &why, "cannot connect: a certificate has expired");
}
