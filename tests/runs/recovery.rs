//! Tests of disaster recovery, and of how shutdowns and violations are reported.

use quorum_cluster::{Action, DataChange, DataCopy, Launch, TraceEventKind, World, WorldOptions};
use quorum_headless::run_etcdctl_session;
use quorum_raft::NodeId;
use quorum_script::{Runner, Script, Verdict};
use quorum_timeline::Session;
use quorum_view::inspector::checks::checks_view;
use quorum_view::inspector::why::{Topic, explain};
use quorum_view::{Scene, frame};
use std::io::Write;
use std::process::{Command, Stdio};

#[track_caller]
fn play(text: &str) -> Session {
    let script = Script::parse(text).unwrap();
    let mut session = script.session(None).unwrap();
    assert_eq!(
        Runner::new(script).run(&mut session),
        Verdict::Passed,
        "{text}"
    );
    session
}

/// Returns the events of a script as the CLI prints them, and as the workbench lists them.
fn event_lists(script: &str) -> [String; 2] {
    let mut cli = Command::new(env!("CARGO_BIN_EXE_quorum-headless"))
        .args(["run", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    cli.stdin
        .take()
        .unwrap()
        .write_all(script.as_bytes())
        .unwrap();
    let frame = frame(&play(script));
    let recent = frame
        .recent_events
        .iter()
        .map(|it| frame.names.plain_text(&it.description) + "\n");
    [
        String::from_utf8(cli.wait_with_output().unwrap().stdout).unwrap(),
        recent.collect(),
    ]
}

#[test]
fn forced_single_member_discards_its_uncommitted_tail_since_edition_6() {
    for (change, index, discarded) in [
        (
            "wait 1s\nput name ghost via infra1",
            2,
            "no value name at infra1",
        ),
        ("wait 2s\nadd infra2 via infra1", 2, "somebody can write"),
        ("", 1, "entry 1 of term 2 is committed at infra1"),
    ] {
        for (edition, not) in [(5, "not"), (6, "")] {
            play(&format!(
                "start 1 member with edition {edition}\n{change}\nwait until entry {index} is stored at infra1
pause infra1\nwait 100ms\ncrash infra1\nstart-alone infra1\nwait 3s\nexpect {not} {discarded}"
            ));
        }
    }
}

#[test]
fn members_added_after_a_restore_join() {
    for (members, stop) in [(1, ""), (3, "@stop 2\n@stop 3\n@wipe 2\n@wipe 3")] {
        for token in ["etcd-cluster", "etcd-cluster-1"] {
            let session = format!(
                "@etcd 3.6\n@members {members}\netcdctl put a old; etcdctl snapshot save s.db\n@stop 1\n{stop}
etcdutl snapshot restore s.db --name infra1 --initial-cluster infra1=http://127.0.0.1:2380 \
--initial-advertise-peer-urls http://127.0.0.1:2380 --initial-cluster-token {token} --data-dir new
@launch 1 --data-dir=new
etcdctl member add infra2 --peer-urls=http://127.0.0.1:22380\n@start 2\n@sleep 10
etcdctl member add infra3 --peer-urls=http://127.0.0.1:32380\n@start 3\n@stop 1\n@endpoint 3
etcdctl put b 1; etcdctl get a"
            );
            let (transcript, errors) = run_etcdctl_session(&session, false, 1).unwrap();
            assert!(
                transcript.ends_with("\nOK\na\nold\n"),
                "{transcript}{errors:?}"
            );
        }
    }
}

#[test]
fn graceful_stop_is_not_called_a_crash() {
    let script = "start 3 members\ntime-out infra1\nwait 1s\nstop infra2\nrestart infra2\ncrash infra2\nstop infra3";
    for events in event_lists(script) {
        let exits = events
            .lines()
            .filter(|it| it.ends_with("crashed") || it.ends_with("shut down"));
        let exits: Vec<_> = exits.map(|it| it.split_once("infra").unwrap().1).collect();
        assert_eq!(exits, ["2 shut down", "2 crashed", "3 shut down"]);
    }
    let mut session = play(script);
    let error = session
        .act(Action::Crash { member: NodeId(3) })
        .unwrap_err();
    assert_eq!(
        error.to_string(),
        "infra3 is already down; restart it first"
    );
    let notes: Vec<_> = frame(&session)
        .members
        .iter()
        .map(|it| it.status_label)
        .collect();
    assert_eq!(notes, ["leader", "crashed", "stopped"]);
    assert!(<dyn Scene>::describe_playhead(&session).contains("marker: infra3 shut down"));
    let [removal, _] =
        event_lists("start 3 members\ntime-out infra1\nwait 9s\nremove infra3 via infra1\nwait 2s");
    assert!(removal.contains("infra3 shut down"), "{removal}");
}

#[test]
fn stopped_first_member_transfers_leadership_since_edition_6() {
    for (edition, expected) in [(5, "no leader"), (6, "leader")] {
        play(&format!(
            "start 3 members with edition {edition} election 2s..3s\ntime-out infra1\nwait 1s\nstop infra1\nwait 200ms\nexpect {expected} and infra1 is crashed"
        ));
    }
}

#[test]
fn violation_is_listed_once() {
    let script = "start 3 members with election 20s..30s pre-vote off check-quorum off
keep infra2\npartition infra3 | others\ntime-out infra1\nwait until infra1 leads\npartition infra1 | others
crash infra2\nput-back infra2\nrestart infra2\ntime-out infra3\nwait until infra3 leads\nexpect not safe";
    for events in event_lists(script) {
        assert_eq!(
            events.matches("Election Safety is violated").count(),
            1,
            "{events}"
        );
        assert!(events.contains("One Vote per Term is violated"), "{events}");
    }
    assert_eq!(checks_view(&play(script)).rows[0].violations.len(), 1);
}

#[test]
fn only_a_complete_recovery_with_all_rules_accounts_for_lost_writes() {
    for (options, others, is_explained) in [
        ("", "crash infra1 infra2", true),
        ("", "partition infra3 | others", false),
        ("with rule up-to-date-log off", "crash infra1 infra2", false),
    ] {
        let script = format!(
            "start 3 members {options}\ntime-out infra1\nwait 1s\ncrash infra3\nput a 1 via infra1\nwait until answer is OK
{others}\nstart-alone infra3\nwait 1s\nget a via infra3\nwait until answer\nexpect not safe"
        );
        let session = play(&script);
        let frame = frame(&session);
        let read = explain(
            &session,
            Topic::Operation(session.operations().last().unwrap().id),
        );
        let reasons: String = read
            .reasons
            .iter()
            .map(|it| frame.names.plain_text(&it.text))
            .collect();
        assert_eq!(
            reasons.contains("--force-new-cluster"),
            is_explained,
            "{reasons}"
        );
        assert!(
            !reasons.contains("without waiting for a quorum"),
            "{reasons}"
        );
        assert_eq!(frame.health.has_violation, !is_explained, "{script}");
        for text in event_lists(&script)
            .into_iter()
            .chain([frame.names.plain_text(&frame.status_line)])
        {
            assert_eq!(
                text.matches("discarded the writes").count(),
                usize::from(is_explained),
                "{text}"
            );
            assert_eq!(text.contains("is violated"), !is_explained, "{text}");
        }
    }
}

/// The trace's hash is in submitted homework, so it keeps the released wording of an error that has been reworded.
#[test]
fn member_that_is_started_twice_is_traced_with_the_released_message() {
    let mut world = World::new(WorldOptions::with_members(2), 1).unwrap();
    let (first, second) = (NodeId(1), NodeId(2));
    let from = world.member(first).unwrap().data_dir();
    let launch = Box::new(Launch {
        data_dir: "copy".to_owned(),
        ..Launch::for_machine(second, world.options())
    });
    for action in [
        Action::Crash { member: first },
        Action::Crash { member: second },
        Action::Data {
            change: Box::new(DataChange::Copy(DataCopy {
                from,
                to: "copy".to_owned(),
            })),
        },
        Action::Restart { member: first },
        Action::Launch {
            machine: second,
            launch,
        },
    ] {
        world.act(action).unwrap();
    }
    let errors = world
        .take_trace()
        .into_iter()
        .filter_map(|event| match event.fact {
            TraceEventKind::FailedToStart { error, .. } => Some(error),
            _ => None,
        });
    assert_eq!(
        errors.collect::<Vec<_>>(),
        [
            "the member of this data directory runs on the machine of infra1 already; here nobody can be twice"
        ]
    );
}
