//! Randomized runs on the native target: no fault profile causes a violation, and trace hashes match the browser's.
//! Also holds regression tests for bugs that such runs found.

use crate::support::chaos_hashes::trace_hashes;
use crate::support::files;
use crate::support::sessions::{SECOND, act, cluster, leader, member, others, outcome, put, run};
use clap::Parser;
use quorum_chaos::{Case, FaultSchedule, Profile, TimedAction, play, replay};
use quorum_cluster::{
    Action, Call, ClientId, ClientSubcommand, Links, NewMember, OperationId, Outcome, Program,
    ProgramEvent, TraceEventKind, WorldOptions, default_client_url, member_id,
};
use quorum_headless::{Arguments, execute};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_raft::rules::{Rule, Rules};
use quorum_sim::SimTime;
use quorum_timeline::Saved;

#[test]
fn chaos_trace_hashes_match_golden_file() {
    files::compare(&files::path("support/chaos_hashes.txt"), &trace_hashes());
}

#[test]
fn no_profile_causes_a_violation() {
    for profile in Profile::ALL {
        for seed in 0..15 {
            let case = Case {
                seed,
                members: 3 + 2 * (seed % 2) as usize,
                steps: 1500,
                profile,
                rules: Rules::all(),
            };
            let outcome = play(&case, |_| ());
            assert_eq!(outcome.failure, None, "{case:?}");
        }
    }
}

#[test]
fn failing_run_prints_a_link_that_replays_the_violation() {
    let rule = Rule::MajorityQuorum.info().name;
    let command = format!(
        "quorum-headless chaos --seeds 0..200 --members 4 --without {rule} --page https://example.org/q/"
    );
    let arguments = Arguments::try_parse_from(command.split(' ')).expect("valid arguments");
    let mut out = Vec::new();
    let status = execute(&arguments, &mut &b""[..], &mut out, &mut Vec::new());
    assert_eq!(status.expect("writing to a Vec succeeds"), 1);
    let output = String::from_utf8(out).expect("the output is UTF-8");
    let line = |start| {
        output
            .lines()
            .find_map(|line| line.trim_start().strip_prefix(start))
    };
    let repro = line("reproduce: ").expect("a command to reproduce the failure");
    assert!(repro.starts_with("quorum-headless chaos --seeds ") && repro.ends_with(rule));
    let link = line("replay: ").expect("a link");
    assert!(link.starts_with("https://example.org/q/#r="), "{link}");
    let saved = Saved::from_text(link).expect("the link decodes");
    let session = saved.replay().expect("the recording replays");
    assert!(session.checker().is_violated());
}

/// Regression test for a bug found by the `membership` chaos profile.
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
        let read = Action::Request {
            client,
            member: added,
            request,
        };
        act(&mut session, read);
        session.advance(SECOND);
        let last = OperationId(session.operations().len() as u64);
        let outcome = outcome(&session, last);
        assert!(matches!(outcome, Some(Outcome::Answered(_))), "{outcome:?}");
    }
}

/// Client that changes the membership in chaos runs.
const OPERATOR_CLIENT: ClientId = ClientId(ClientId::COUNT - 2);

fn remove_member(member: NodeId, via: NodeId) -> Action {
    let program = Program {
        endpoints: vec![default_client_url(via)],
        command_timeout_us: 2_000_000,
        job: ClientSubcommand::Call(Call::MemberRemove(member_id(member))),
        ..Program::default()
    };
    Action::Run {
        client: OPERATOR_CLIENT,
        program: Box::new(program),
        typed: String::new(),
    }
}

/// Found by the `membership` chaos profile (seeds 1440 and 2269, 5 members): the checkers computed the quorum from the
/// configuration of a member that had missed two removals.
#[test]
fn checkers_ignore_stale_membership_of_lagging_member() {
    let mut session = cluster(5, 1);
    let lost = leader(&session);
    let links = Links::Of(lost);
    act(&mut session, Action::HoldLinks { links });
    put(&mut session, lost, "never committed");
    session.advance(3 * SECOND);
    let next = leader(&session);
    assert_ne!(next, lost);
    for removed in &others(&session, &[lost, next])[..2] {
        act(&mut session, remove_member(*removed, next));
        session.advance(2 * SECOND);
    }
    let last = put(&mut session, next, "committed by two of three");
    session.advance(SECOND);
    let before = session.trace().len();
    let links = Links::Of(lost);
    act(&mut session, Action::ReleaseLinks { links });
    session.advance(2 * SECOND);
    let lagging = member(&session, lost).server().expect("it is running");
    assert_eq!(lagging.node().conf().voters.len(), 3);
    assert!(session.trace().len() > before);
    assert!(!session.checker().is_violated());
    let outcome = outcome(&session, last);
    assert!(matches!(outcome, Some(Outcome::Answered(_))), "{outcome:?}");
}

/// Found by the `membership` chaos profile (seed 2158, 5 members): a member that is removed during the final recovery
/// phase stops responding, so the liveness check must wait until the removal is complete.
#[test]
fn liveness_check_waits_for_pending_removals() {
    for delay in 0..16 {
        let time = SimTime(1_000_000);
        let schedule = FaultSchedule {
            options: WorldOptions::with_members(5),
            seed: 7,
            actions: vec![TimedAction {
                time,
                action: remove_member(NodeId(5), NodeId(1)),
            }],
            end: time.after(delay * 4_000),
        };
        let outcome = replay(&schedule, |_| ());
        assert_eq!(outcome.failure, None, "{delay}");
    }
}

/// Found by the `membership` chaos profile (seed 118, 2 members): only the remaining member knew that the removal was
/// committed, and lost that in a crash after the removed member had shut down. Editions before 3 keep this bug.
#[test]
fn member_removal_survives_a_crash_of_the_remaining_member() {
    let stuck = |edition| {
        let ends = (0..60).filter(|delay| {
            let (time, crash) = (SimTime(2_000_000), delay * 5_000);
            let timed = |delay, action| TimedAction {
                time: time.after(delay),
                action,
            };
            let schedule = FaultSchedule {
                options: WorldOptions {
                    edition,
                    ..WorldOptions::with_members(2)
                },
                seed: 7,
                actions: vec![
                    timed(0, remove_member(NodeId(2), NodeId(1))),
                    timed(crash, Action::Crash { member: NodeId(1) }),
                ],
                end: time.after(crash),
            };
            replay(&schedule, |_| ()).failure.is_some()
        });
        ends.count()
    };
    assert!(stuck(2) > 0);
    assert_eq!(stuck(3), 0);
}

#[test]
fn chaos_covers_workloads_watches_leases_and_serializable_reads() {
    let (mut loads, mut watched, mut stale, mut leased) = (0, 0, 0, 0);
    for seed in 0..5 {
        let case = Case {
            seed,
            members: 3,
            steps: 2000,
            profile: Profile::Everything,
            rules: Rules::all(),
        };
        play(&case, |events| {
            for event in events {
                match &event.fact {
                    TraceEventKind::Acted(action) => {
                        loads += usize::from(matches!(**action, Action::SetLoad { .. }));
                    }
                    TraceEventKind::Ran { event, .. } => {
                        let is_watch = matches!(**event, ProgramEvent::Watched { .. });
                        watched += usize::from(is_watch);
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
