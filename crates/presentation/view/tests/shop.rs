//! What is shown of a shop.

use quorum_cluster::kubernetes::{Controllers, Kubectl, Resource, Timings};
use quorum_cluster::{Action, ClientId, WorldOptions};
use quorum_kv::Request;
use quorum_raft::NodeId;
use quorum_timeline::Session;
use quorum_view::commands::{Command, Target, Way, action, commands};
use quorum_view::settings::Preset;
use quorum_view::shop::{idle_us, open, shop_view};
use quorum_view::timeline::{Window, timeline};
use quorum_view::write::Answers;
use quorum_view::{Scene, client_views};
use std::collections::BTreeSet;

/// Client A asks infra1.
fn ask(session: &mut Session, request: Request) {
    let (client, member) = (ClientId(0), NodeId(1));
    session
        .act(Action::Request {
            client,
            member,
            request,
        })
        .unwrap();
}

fn opened(options: WorldOptions) -> Session {
    let mut session = Session::new(options, 4).unwrap();
    open(&mut session).unwrap();
    session
}

fn three() -> Session {
    opened(WorldOptions::with_members(3))
}

/// Presses the first button of a member or a worker, which has to be this one.
fn press(session: &mut Session, target: Target, command: Command) {
    let world = session.world();
    assert_eq!(commands(world, target, Way::Both)[0].command, command);
    let action = action(world, target, Way::Both, command, &[]);
    session.act(action).unwrap();
}

fn run(session: &mut Session, command: Kubectl) {
    let action = Action::Run {
        client: ClientId::KUBECTL,
        program: Box::new(command.program(session.options())),
        typed: "kubectl".to_owned(),
    };
    session.act(action).unwrap();
}

/// The sentence, the border and the two cards after a while.
fn read(session: &mut Session, after_ms: u64) -> [String; 4] {
    session.advance(after_ms * 1_000);
    let (frame, shop) = (session.frame(), shop_view(session).unwrap());
    let sentence = frame.names.plain(&frame.sentence);
    [
        sentence,
        shop.api_server.text,
        shop.kubectl.text,
        shop.controllers.text,
    ]
}

const WORKER3: Target = Target::Client(ClientId::worker(3));

#[test]
fn a_shop_opens_with_every_preset_and_an_election_does_not_disturb_it() {
    for preset in Preset::ALL {
        let mut session = opened(preset.with_members(5));
        assert_eq!(
            session.world().kubernetes_status().unwrap().serving_pods(),
            6,
            "{preset:?}"
        );
        let member = session.world().leader().unwrap().id();
        session.act(Action::Crash { member }).unwrap();
        for _ in 0..100 {
            session.advance(Timings::from_options(session.options()).silent_us / 50);
            let shop = session.world().kubernetes_status().unwrap();
            assert_eq!(
                (shop.serving_pods(), shop.controllers),
                (6, Controllers::Act),
                "{preset:?}"
            );
        }
    }
}

#[test]
fn the_words_follow_the_shop_through_the_loss_of_the_majority() {
    let mut session = three();
    let session = &mut session;
    let well = [
        "6 Pods are serving customers.",
        "API server",
        "idle",
        "6/6 Pods ready",
    ];
    assert_eq!(read(session, 100), well);
    for id in [2, 3] {
        press(session, Target::Member(NodeId(id)), Command::Crash);
    }
    let (sells, waits) = (
        "The shop is still up, but Kubernetes can't make any changes.",
        "API server: no response from etcd",
    );
    for _ in 0..200 {
        assert_eq!(read(session, 13), [sells, waits, "idle", "no updates"]);
    }
    run(session, Kubectl::Get(Resource::Pods));
    assert_eq!(read(session, 2_000)[2], "waiting…");
    let gives_up = "kubectl fails, but the Pods keep running.";
    assert_eq!(
        read(session, 200),
        [gives_up, waits, "timed out", "no updates"]
    );
    press(session, WORKER3, Command::Crash);
    assert_eq!(read(session, 0)[0], "worker3 crashes");
    assert_eq!(
        read(session, 500)[..3],
        ["The Pods on worker3 can't be replaced.", waits, "idle"]
    );
    press(session, WORKER3, Command::Restart);
    assert_eq!(
        read(session, 100)[0],
        "worker3 can't find out which Pods to run."
    );
    press(session, WORKER3, Command::Crash);
    press(session, Target::Member(NodeId(1)), Command::Crash);
    assert_eq!(read(session, 100)[1], "No API server running");
    assert_eq!(idle_us(session.world()), None);
    for id in [1, 2] {
        press(session, Target::Member(NodeId(id)), Command::Restart);
    }
    let [sentence, .., controllers] = read(session, 1_500);
    assert!(
        sentence.starts_with("worker3 is down but still"),
        "{sentence}"
    );
    assert_eq!(
        (&*controllers, idle_us(session.world())),
        ("waiting", Some(2_000_000))
    );
    assert!(read(session, 2_000)[0].starts_with("worker3 no longer gets traffic"));
    assert_eq!(idle_us(session.world()), Some(3_000_000));
    while session.world().kubernetes_status().unwrap().serving_pods() < 6 && session.step() {}
    assert_eq!(
        read(session, 20)[0],
        "The controllers have created 2 new Pods."
    );
    assert_eq!(read(session, 1_000), well);
    let worker1 = Target::Client(ClientId::worker(1));
    press(session, worker1, Command::Crash);
    press(session, worker1, Command::Restart);
    assert_eq!(read(session, 400), well, "a restart adds no pod");
}

#[test]
fn a_full_database_is_no_lost_majority() {
    let mut session = opened(WorldOptions {
        quota_bytes: 200_000,
        ..WorldOptions::with_members(3)
    });
    ask(&mut session, Request::put("big", vec![b'.'; 300_000]));
    let [sentence, border, _, controllers] = read(&mut session, 3_000);
    assert_eq!(
        sentence,
        "The shop is still up, but Kubernetes can't make any changes."
    );
    assert_eq!(
        [border, controllers],
        ["API server: etcd rejects writes", "can't write"]
    );
}

#[test]
fn only_the_write_that_matters_has_labels() {
    let mut session = three();
    let labels = |session: &mut Session| {
        let mut seen = BTreeSet::new();
        for _ in 0..300 {
            session.advance(2_000);
            seen.extend(
                session
                    .frame()
                    .flights
                    .into_iter()
                    .map(|flight| flight.label),
            );
        }
        seen
    };
    session.advance(200_000);
    assert_eq!(labels(&mut session), BTreeSet::from([String::new()]));
    run(&mut session, Kubectl::Scale(7));
    let seen = labels(&mut session);
    for begins in ["txn", "put /regist", "append", "✓", "events"] {
        assert!(
            seen.iter().any(|label| label.starts_with(begins)),
            "{begins}: {seen:?}"
        );
    }
}

#[test]
fn a_client_with_a_letter_is_not_crowded_out() {
    let mut session = three();
    ask(&mut session, Request::put("name", "joe"));
    assert!(read(&mut session, 1)[0].contains("put name joe"));
    run(&mut session, Kubectl::Get(Resource::Pods));
    session.advance(60_000_000);
    let frame = session.frame();
    let mut recent = frame
        .recent
        .iter()
        .map(|it| frame.names.plain(&it.sentence));
    assert_eq!(
        recent.find(|it| it.contains("worker") || it.contains("controllers")),
        None
    );
    let clients = client_views(&session);
    assert_eq!(clients.len(), 1);
    assert_eq!(clients[0].last.as_ref().unwrap().command, "put name joe");
    assert_eq!(Answers::latest(session.operations()).iter().len(), 1);
    let has_marks =
        |session: &Session| timeline(session, Window::whole(session.now()), 800).has_marks;
    assert!(!has_marks(&session));
    for _ in 0..10 {
        ask(&mut session, Request::put("name", "ann"));
    }
    assert!(has_marks(&session));
}

#[test]
fn nobody_waits_for_a_shop_that_would_take_too_long_to_open() {
    let mut options = WorldOptions::with_members(3);
    (
        options.raft.election_timeout,
        options.raft.election_timeout_max,
    ) = (1_000_000, 2_000_000);
    options.raft.heartbeat_interval = 1;
    options.network.loss_ppm = 990_000;
    assert!(opened(options).steps() < 50_000);
}
