//! Chaos runs, natively: nothing fails, and the traces are the same as in a browser.

use crate::support::files;
use crate::support::sessions::{SECOND, act, cluster, leader, member, others, outcome, put, run};
use crate::support::storms::fingerprints;
use clap::Parser;
use quorum::chaos::{Case, FaultSchedule, Profile, TimedAction, play, replay};
use quorum::cluster::{
    Action, Call, ClientId, ClientSubcommand, Links, NewMember, OperationId, Outcome, Program,
    ProgramEvent, TraceEventKind, WorldOptions, default_client_url, member_id,
};
use quorum::headless::{Arguments, execute};
use quorum::kv::Request;
use quorum::raft::NodeId;
use quorum::raft::rules::{Rule, Rules};
use quorum::sim::SimTime;
use quorum::timeline::Saved;

#[test]
fn storms_have_the_fingerprints_that_were_written_down() {
    files::compare(&files::path("support/storms.txt"), &fingerprints());
}

#[test]
fn no_profile_breaks_anything() {
    for profile in Profile::ALL {
        for seed in 0..15 {
            let case = Case {
                seed,
                members: 3 + 2 * (seed % 2) as usize,
                events: 1500,
                profile,
                rules: Rules::all(),
            };
            let outcome = play(&case, |_| ());
            assert_eq!(outcome.failure, None, "{case:?}");
        }
    }
}

#[test]
fn a_failing_run_comes_with_a_link_that_shows_it() {
    let rule = Rule::MajorityQuorum.info().name;
    let words = format!(
        "quorum-headless chaos --seeds 0..200 --members 4 --without {rule} --page https://example.org/q/"
    );
    let arguments = Arguments::try_parse_from(words.split(' ')).expect("the command line is right");
    let mut out = Vec::new();
    let status = execute(&arguments, &mut &b""[..], &mut out, &mut Vec::new());
    assert_eq!(status.expect("memory can be written"), 1);
    let said = String::from_utf8(out).expect("it speaks in UTF-8");
    let line = |start| {
        said.lines()
            .find_map(|line| line.trim_start().strip_prefix(start))
    };
    let again = line("reproduce: ").expect("a command that does it again");
    assert!(again.starts_with("quorum-headless chaos --seeds ") && again.ends_with(rule));
    let link = line("replay: ").expect("a link");
    assert!(link.starts_with("https://example.org/q/#r="), "{link}");
    let saved = Saved::from_text(link).expect("it can be opened");
    let session = saved.replay().expect("it can be played");
    assert!(session.checker().is_violated());
}

/// Found by the profile `membership`.
#[test]
fn a_member_that_was_added_serves_again_after_a_restart() {
    let mut session = cluster(3, 1);
    let added = NodeId(4);
    let program = Program {
        endpoints: vec![default_client_url(NodeId(1))],
        command_timeout_us: SECOND,
        job: ClientSubcommand::Call(Call::MemberAdd(NewMember {
            peer_urls: vec!["http://127.0.0.1:42380".to_owned()],
            learner: false,
        })),
        ..Program::default()
    };
    run(&mut session, ClientId(0), program);
    session.advance(2 * SECOND);
    for (action, runs) in [
        (Action::Join { member: added }, true),
        (Action::Crash { member: added }, false),
        (Action::Restart { member: added }, true),
    ] {
        act(&mut session, action);
        session.advance(2 * SECOND);
        assert_eq!(member(&session, added).server().is_some(), runs);
        if !runs {
            continue;
        }
        let client = ClientId(1);
        let request = Request::get("key", false);
        let ask = Action::Request {
            client,
            member: added,
            request,
        };
        act(&mut session, ask);
        session.advance(SECOND);
        let last = OperationId(session.operations().len() as u64);
        let outcome = outcome(&session, last);
        assert!(matches!(outcome, Some(Outcome::Answered(_))), "{outcome:?}");
    }
}

/// The last but one client, who changes the membership in chaos runs.
const OPERATOR: ClientId = ClientId(ClientId::COUNT - 2);

fn remove(member: NodeId, asked: NodeId) -> Action {
    let program = Program {
        endpoints: vec![default_client_url(asked)],
        command_timeout_us: 2_000_000,
        job: ClientSubcommand::Call(Call::MemberRemove(member_id(member))),
        ..Program::default()
    };
    Action::Run {
        client: OPERATOR,
        program: Box::new(program),
        typed: String::new(),
    }
}

/// Found by the profile `membership` (seeds 1440 and 2269 of 5 members): the checkers took the quorum from the
/// configuration of a member that had not heard of two removals.
#[test]
fn who_has_not_heard_of_two_removals_does_not_make_the_checkers_count_the_removed() {
    let mut session = cluster(5, 1);
    let lost = leader(&session);
    let links = Links::Of(lost);
    act(&mut session, Action::HoldLinks { links });
    put(&mut session, lost, "never committed");
    session.advance(3 * SECOND);
    let next = leader(&session);
    assert_ne!(next, lost);
    for removed in &others(&session, &[lost, next])[..2] {
        act(&mut session, remove(*removed, next));
        session.advance(2 * SECOND);
    }
    let last = put(&mut session, next, "committed by two of three");
    session.advance(SECOND);
    let before = session.trace().len();
    let links = Links::Of(lost);
    act(&mut session, Action::ReleaseLinks { links });
    session.advance(2 * SECOND);
    let behind = member(&session, lost).server().expect("it runs");
    assert_eq!(behind.node().conf().voters.len(), 3);
    assert!(session.trace().len() > before);
    assert!(!session.checker().is_violated());
    let outcome = outcome(&session, last);
    assert!(matches!(outcome, Some(Outcome::Answered(_))), "{outcome:?}");
}

/// Found by the profile `membership` (seed 2158 of 5 members): a member that is removed while the cluster calms down no
/// longer answers, so nobody may be asked before the removal is complete.
#[test]
fn the_calm_waits_for_removals_that_are_under_way() {
    for later in 0..16 {
        let time = SimTime(1_000_000);
        let story = FaultSchedule {
            options: WorldOptions::with_members(5),
            seed: 7,
            deeds: vec![TimedAction {
                time,
                action: remove(NodeId(5), NodeId(1)),
            }],
            end: time.after(later * 4_000),
        };
        let outcome = replay(&story, |_| ());
        assert_eq!(outcome.failure, None, "{later}");
    }
}

/// Found by the profile `membership` (seed 118 of 2 members): only the remaining member knew of the removal, and forgot
/// it in a crash after the other member had shut down. In runs of earlier editions this still happens.
#[test]
fn whoever_crashes_after_a_removal_does_not_count_the_removed_member_again() {
    let stuck = |edition| {
        let ends = (0..60).filter(|later| {
            let (time, crash) = (SimTime(2_000_000), later * 5_000);
            let timed = |later, action| TimedAction {
                time: time.after(later),
                action,
            };
            let story = FaultSchedule {
                options: WorldOptions {
                    edition,
                    ..WorldOptions::with_members(2)
                },
                seed: 7,
                deeds: vec![
                    timed(0, remove(NodeId(2), NodeId(1))),
                    timed(crash, Action::Crash { member: NodeId(1) }),
                ],
                end: time.after(crash),
            };
            replay(&story, |_| ()).failure.is_some()
        });
        ends.count()
    };
    assert!(stuck(2) > 0);
    assert_eq!(stuck(3), 0);
}

#[test]
fn chaos_has_generated_loads_watches_and_reads_that_may_be_stale() {
    let (mut loads, mut watched, mut stale, mut leased) = (0, 0, 0, 0);
    for seed in 0..5 {
        let case = Case {
            seed,
            members: 3,
            events: 2000,
            profile: Profile::Everything,
            rules: Rules::all(),
        };
        play(&case, |facts| {
            for event in facts {
                match &event.fact {
                    TraceEventKind::Acted(action) => {
                        loads += usize::from(matches!(**action, Action::SetLoad { .. }));
                    }
                    TraceEventKind::Ran { event, .. } => {
                        let told = matches!(**event, ProgramEvent::Watched { .. });
                        watched += usize::from(told);
                    }
                    TraceEventKind::Called { call, .. } => {
                        let request = call.request();
                        stale += usize::from(request.is_some_and(Request::is_serializable));
                        let put = |request: &&Request| matches!(request, Request::Put(put) if put.lease.is_some());
                        leased += usize::from(request.filter(put).is_some());
                    }
                    _ => {}
                }
            }
        });
    }
    assert!(loads >= 15 && watched > 20 && stale > 20 && leased > 5);
}
