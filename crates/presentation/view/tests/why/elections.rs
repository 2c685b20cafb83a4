//! Why a vote was given or refused, and why somebody leads, or nobody does.

use super::*;
use quorum_cluster::{Action, Certificates, DataChange, Links, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Event, VoteRefusal};
use quorum_view::Names;
use quorum_view::inspector::why::{Tone, Topic, offers, why};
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
    let refused = until(&mut session, "a refusal", |event| {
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
    let vote = refused_vote(behind, ahead, &refused);
    let why = why(&session, vote);
    assert_eq!(why.tone, Tone::Bad);
    tells(
        &session,
        &why,
        &format!("infra{behind}'s log ends at entry"),
    );
    links(
        &session,
        &why,
        &format!("infra{ahead}'s log is more up to date: it ends at entry"),
    );
    let refusal = links(
        &session,
        &why,
        &format!("infra{ahead} rejects infra{behind}'s"),
    );
    assert_eq!(refusal, refused.step);
    ends_in(&why, Rule::UpToDateLog);
}

#[test]
fn a_vote_is_refused_out_of_loyalty_to_a_leader_that_is_heard() {
    let mut session = cluster(3, 1);
    let leader = leader(&session);
    let [candidate, voter] = others(&session, &[leader])[..] else {
        panic!("three members")
    };
    act(&mut session, Action::TimeOutNow { member: candidate });
    let refused = until(&mut session, "a refusal", |event| {
        matches!(event.fact, TraceEventKind::Learned {
            member, event: Event::VoteRefused { .. },
        } if member == voter)
    });
    let vote = refused_vote(candidate, voter, &refused);
    let why = why(&session, vote);
    links(
        &session,
        &why,
        &format!("infra{voter} recently heard from the leader, infra{leader}"),
    );
    ends_in(&why, Rule::LeaderStickiness);
}

#[test]
fn who_leads_in_the_place_of_a_member_with_a_slow_disk_says_so() {
    let mut session = cluster(3, 1);
    let old = leader(&session);
    act(&mut session, Action::StallDisk { member: old });
    put(&mut session, old, "joe");
    let wrote = until(
        &mut session,
        "a write",
        |event| matches!(event.fact, TraceEventKind::Wrote { member, .. } if member == old),
    );
    let write = put(&mut session, old, "joe");
    session.advance(50_000);
    let waits = why(&session, Topic::Operation(write));
    let told = format!("infra{old} is waiting for its disk");
    assert_eq!(links(&session, &waits, &told), wrote.step);
    session.advance(SECOND);
    let leads = why(&session, Topic::Leader);
    let told = format!("The previous leader, infra{old}, was blocked on its disk");
    assert_eq!(links(&session, &leads, &told), wrote.step);
    act(&mut session, Action::ResumeDisk { member: old });
    session.advance(SECOND);
    let next = leader(&session);
    act(&mut session, Action::Crash { member: next });
    session.advance(SECOND);
    let leads = why(&session, Topic::Leader);
    assert!(
        !leads
            .chain
            .iter()
            .any(|reason| Names::default().plain(&reason.sentence).contains("disk"))
    );
}

#[test]
fn a_vote_that_nobody_answers_is_explained_by_the_cut() {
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
    let node = session
        .world()
        .member(candidate)
        .unwrap()
        .server()
        .unwrap()
        .node();
    let vote = Topic::Vote {
        candidate,
        voter,
        term: node.term().next(),
        pre: true,
    };
    let why = why(&session, vote);
    links(&session, &why, "is lost: the link is cut");
    let sentence = format!("The link between infra{candidate} and infra{voter} is cut");
    assert_eq!(links(&session, &why, &sentence), cut);
    // The others are missing for the same reason.
    let offers = offers(&session);
    let votes = offers.iter().filter(
        |offer| matches!(offer.topic, Topic::Vote { candidate: asks, .. } if asks == candidate),
    );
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
    let why = why(&session, Topic::Leader);
    assert_eq!(
        Names::default().plain(&why.question),
        "Why is there no leader?"
    );
    links(&session, &why, &format!("infra{leader} crashed"));
    tells(
        &session,
        &why,
        "At most 2 of 5 voters are running and connected; the quorum is 3",
    );
    assert_eq!(links(&session, &why, "is cut"), cut);
    ends_in(&why, Rule::MajorityQuorum);
}

#[test]
fn before_the_first_election_the_timers_are_the_reason_and_then_the_campaign() {
    let mut session = session(3, 1);
    let waiting = why(&session, Topic::Leader);
    tells(&session, &waiting, "No leader has been elected yet");
    tells(&session, &waiting, "expires first");
    ends_in(&waiting, Rule::RandomTimeouts);
    until(&mut session, "a campaign", |event| {
        matches!(
            event.fact,
            TraceEventKind::Learned {
                event: Event::VoteGranted { pre: false, .. },
                ..
            }
        )
    });
    let campaign = why(&session, Topic::Leader);
    links(&session, &campaign, "of the 2 votes it needs");
}

#[test]
fn a_leader_is_explained_by_its_votes() {
    let session = cluster(5, 1);
    let leader = leader(&session);
    let why = why(&session, Topic::Leader);
    assert_eq!(
        Names::default().plain(&why.question),
        format!("Why is infra{leader} the leader?")
    );
    assert!(
        told(&why)
            .iter()
            .filter(|s| s.contains(" receives ") && s.ends_with("'s vote"))
            .count()
            >= 2
    );
    ends_in(&why, Rule::MajorityQuorum);
}

/// More has happened since than anybody wants to read.
#[test]
fn what_stands_in_the_way_is_told_with_its_moment_however_long_ago_it_began() {
    let mut session = cluster(5, 1);
    let leader = leader(&session);
    let [cut, paused, ..] = others(&session, &[leader])[..] else {
        panic!("there are four others");
    };
    act(&mut session, Action::Pause { member: paused });
    let pause = session.steps();
    act(
        &mut session,
        Action::CutLinks {
            links: Links::Of(cut),
        },
    );
    let cutting = session.steps();
    session.advance(600 * SECOND);
    act(&mut session, Action::Crash { member: leader });
    let why = why(&session, Topic::Leader);
    assert_eq!(links(&session, &why, "is paused"), pause);
    assert_eq!(links(&session, &why, "is cut"), cutting);
}

#[test]
fn certificates_that_keep_members_apart_are_named() {
    let mut session = session(3, 1);
    set_up_by_kubeadm(&mut session).unwrap();
    session.advance(2 * SECOND);
    for machine in 1..=3 {
        let expired = true;
        let change = Box::new(DataChange::Certificates(Certificates { machine, expired }));
        let member = session
            .world()
            .member_on_machine(NodeId(machine))
            .unwrap()
            .id();
        act(&mut session, Action::Data { change });
        act(&mut session, Action::Crash { member });
        act(&mut session, Action::Restart { member });
    }
    session.advance(10 * SECOND);
    let why = why(&session, Topic::Leader);
    tells(&session, &why, "cannot connect: a certificate has expired");
}
