//! Tests of the Kubernetes demo's view model and status texts.

use quorum_cluster::kubernetes::{Controllers, Kubectl, Resource, Timings};
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::commands::{Command, CommandTarget, Direction, build_action, command_views};
use quorum_view::kubernetes::{kubernetes_view, run_demo_startup, worker_grace_us};
use quorum_view::request_form::{RequestRow, WriteStates};
use quorum_view::settings::Preset;
use quorum_view::timeline::Window;
use quorum_view::{Scene, client_views};
use std::collections::BTreeSet;

/// Sends a request from client A to infra1.
fn send_request(session: &mut Session, request: Request) {
    let (client, member) = (ClientId(0), NodeId(1));
    session
        .act(Action::Request {
            client,
            member,
            request,
        })
        .unwrap();
}

fn demo_session(options: WorldOptions) -> Session {
    let mut session = Session::new(options, 4).unwrap();
    run_demo_startup(&mut session).unwrap();
    session
}

fn three_member_demo() -> Session {
    demo_session(WorldOptions::with_members(3))
}

/// Presses the first action button of a member or worker node, asserting that it is `command`.
fn press_button(session: &mut Session, target: CommandTarget, command: Command) {
    let world = session.world();
    assert_eq!(
        command_views(world, target, Direction::Both)[0].command,
        command
    );
    let action = build_action(world, target, Direction::Both, command, &[]);
    session.act(action).unwrap();
}

fn run_kubectl(session: &mut Session, command: Kubectl) {
    let action = Action::Run {
        client: ClientId::KUBECTL,
        program: Box::new(command.program(session.options())),
        typed: "kubectl".to_owned(),
    };
    session.act(action).unwrap();
}

/// Advances the run, then returns the status line and the texts of the API server, kubectl and controllers.
fn texts_after(session: &mut Session, after_ms: u64) -> [String; 4] {
    session.advance(after_ms * 1_000);
    let (frame, view) = (session.frame(), kubernetes_view(session).unwrap());
    [
        frame.names.plain_text(&frame.status_line),
        view.api_server.text,
        view.kubectl.text,
        view.controllers.text,
    ]
}

const WORKER3: CommandTarget = CommandTarget::Client(ClientId::worker(3));

#[test]
fn demo_starts_with_every_preset_and_survives_election() {
    for preset in Preset::ALL {
        let mut session = demo_session(preset.options_with_members(5));
        let status = session.world().kubernetes_status().unwrap();
        assert_eq!(status.serving_pods(), 6, "{preset:?}");
        let member = session.world().leader().unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        for _ in 0..100 {
            session.advance(Timings::from_options(session.options()).silent_us / 50);
            let status = session.world().kubernetes_status().unwrap();
            assert_eq!(status.serving_pods(), 6, "{preset:?}");
            assert_eq!(status.controllers, Controllers::Act, "{preset:?}");
        }
    }
}

#[test]
fn status_texts_track_quorum_loss_and_recovery() {
    let mut session = three_member_demo();
    let session = &mut session;
    let healthy = [
        "6 Pods are serving customers.",
        "API server",
        "idle",
        "6/6 Pods ready",
    ];
    assert_eq!(texts_after(session, 100), healthy);
    for id in [2, 3] {
        press_button(session, CommandTarget::Member(NodeId(id)), Command::Crash);
    }
    let still_up = "The shop is still up, but Kubernetes can't make any changes.";
    let waits = "API server: no response from etcd";
    for _ in 0..200 {
        assert_eq!(
            texts_after(session, 13),
            [still_up, waits, "idle", "no updates"]
        );
    }
    run_kubectl(session, Kubectl::Get(Resource::Pods));
    assert_eq!(texts_after(session, 2_000)[2], "waiting…");
    let gives_up = "kubectl fails, but the Pods keep running.";
    assert_eq!(
        texts_after(session, 200),
        [gives_up, waits, "timed out", "no updates"]
    );
    press_button(session, WORKER3, Command::Crash);
    assert_eq!(texts_after(session, 0)[0], "worker3 crashes");
    assert_eq!(
        texts_after(session, 500)[..3],
        ["The Pods on worker3 can't be replaced.", waits, "idle"]
    );
    press_button(session, WORKER3, Command::Restart);
    assert_eq!(
        texts_after(session, 100)[0],
        "worker3 can't find out which Pods to run."
    );
    press_button(session, WORKER3, Command::Crash);
    press_button(session, CommandTarget::Member(NodeId(1)), Command::Crash);
    assert_eq!(texts_after(session, 100)[1], "No API server running");
    assert_eq!(worker_grace_us(session.world()), None);
    for id in [1, 2] {
        press_button(session, CommandTarget::Member(NodeId(id)), Command::Restart);
    }
    let [sentence, .., controllers] = texts_after(session, 1_500);
    assert!(
        sentence.starts_with("worker3 is down but still"),
        "{sentence}"
    );
    assert_eq!(
        (&*controllers, worker_grace_us(session.world())),
        ("waiting", Some(2_000_000))
    );
    assert!(texts_after(session, 2_000)[0].starts_with("worker3 no longer gets traffic"));
    assert_eq!(worker_grace_us(session.world()), Some(3_000_000));
    while session.world().kubernetes_status().unwrap().serving_pods() < 6 && session.step() {}
    assert_eq!(
        texts_after(session, 20)[0],
        "The controllers have created 2 new Pods."
    );
    assert_eq!(texts_after(session, 1_000), healthy);
    let worker1 = CommandTarget::Client(ClientId::worker(1));
    press_button(session, worker1, Command::Crash);
    press_button(session, worker1, Command::Restart);
    assert_eq!(texts_after(session, 400), healthy, "a restart adds no pod");
}

#[test]
fn exceeded_quota_is_not_reported_as_quorum_loss() {
    let mut session = demo_session(WorldOptions {
        quota_bytes: 200_000,
        ..WorldOptions::with_members(3)
    });
    send_request(&mut session, Request::put("big", vec![b'.'; 300_000]));
    let [sentence, api_server, _, controllers] = texts_after(&mut session, 3_000);
    assert_eq!(
        sentence,
        "The shop is still up, but Kubernetes can't make any changes."
    );
    assert_eq!(
        [api_server, controllers],
        ["API server: etcd rejects writes", "can't write"]
    );
}

#[test]
fn only_kubectl_write_messages_have_labels() {
    let mut session = three_member_demo();
    let labels = |session: &mut Session| {
        let mut seen = BTreeSet::new();
        for _ in 0..300 {
            session.advance(2_000);
            seen.extend(
                session
                    .frame()
                    .messages_in_flight
                    .into_iter()
                    .map(|flight| flight.label),
            );
        }
        seen
    };
    session.advance(200_000);
    assert_eq!(labels(&mut session), BTreeSet::from([String::new()]));
    run_kubectl(&mut session, Kubectl::Scale(7));
    let seen = labels(&mut session);
    for prefix in ["txn", "put /regist", "append", "✓", "events"] {
        assert!(
            seen.iter().any(|label| label.starts_with(prefix)),
            "{prefix}: {seen:?}"
        );
    }
}

#[test]
fn kubernetes_traffic_does_not_hide_user_clients() {
    let mut session = three_member_demo();
    send_request(&mut session, Request::put("name", "joe"));
    assert!(texts_after(&mut session, 1)[0].contains("Client A sends joe"));
    run_kubectl(&mut session, Kubectl::Get(Resource::Pods));
    session.advance(60_000_000);
    let frame = session.frame();
    let mut recent = frame
        .recent_events
        .iter()
        .map(|it| frame.names.plain_text(&it.description));
    assert_eq!(
        recent.find(|it| it.contains("worker") || it.contains("controllers")),
        None
    );
    let clients = client_views(&session);
    assert_eq!(clients.len(), 1);
    assert_eq!(
        clients[0].last_completed.as_ref().unwrap().command,
        "put name joe"
    );
    assert_eq!(
        RequestRow::recent(&session, &WriteStates::default()).len(),
        1
    );
    let has_marks = |session: &Session| {
        <dyn quorum_view::Scene>::timeline(session, Window::full(session.now()), 800)
            .has_request_marks
    };
    assert!(!has_marks(&session));
    for _ in 0..10 {
        send_request(&mut session, Request::put("name", "ann"));
    }
    assert!(has_marks(&session));
}

#[test]
fn demo_startup_is_bounded_in_steps() {
    let mut options = WorldOptions::with_members(3);
    options.raft.election_timeout = 1_000_000;
    options.raft.election_timeout_max = 2_000_000;
    options.raft.heartbeat_interval = 1;
    options.network.loss_ppm = 990_000;
    assert!(demo_session(options).steps() < 50_000);
}
