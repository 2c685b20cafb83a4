use super::*;
use quorum_cluster::Address;
use quorum_incident::{IncidentMember, Reader, StateInterval};
use quorum_script::{Runner, Script, Verdict};
use quorum_view::RoleView;
use quorum_view::Scene;
use quorum_view::internal::member_label;
use std::rc::Rc;

const X: &str = "3946eed05236dc5f";
const Y: &str = "56e07ef9ac34367f";
const Z: &str = "64dc167193b21f4c";

fn line(ms: u32, words: &str) -> String {
    let words = words.replace('X', X).replace('Y', Y).replace('Z', Z);
    let (seconds, ms) = (ms / 1_000, ms % 1_000);
    format!(
        "{{\"level\":\"info\",\"ts\":\"2026-12-20T20:13:{seconds:02}.{ms:03}000Z\",\"msg\":\"{words}\"}}\n"
    )
}

/// Three members. The first one is leader and stands still for a while, and the third one votes for the second.
fn drawn() -> DrawnIncident {
    let x = [
        (
            0,
            "X switched to configuration voters=(4127248687031573599 6260143092846048895 7267708575734177612)",
        ),
        (1, "X became leader at term 2"),
        (9_000, "X became follower at term 3"),
    ];
    let y = [
        (0, "Y became follower at term 2"),
        (1, "raft.node: Y elected leader X at term 2"),
        (5_000, "Y is starting a new election at term 2"),
        (5_000, "Y became candidate at term 3"),
        (
            5_000,
            "Y [logterm: 2, index: 9] sent MsgVote request to X at term 3",
        ),
        (
            5_000,
            "Y [logterm: 2, index: 9] sent MsgVote request to Z at term 3",
        ),
        (5_004, "Y received MsgVoteResp from Z at term 3"),
        (5_004, "Y became leader at term 3"),
        (
            20_000,
            "Y [term: 3] ignored a MsgApp message with lower term from X [term: 2]",
        ),
    ];
    let z = [
        (1, "raft.node: Z elected leader X at term 2"),
        (
            5_002,
            "Z [logterm: 2, index: 9, vote: 0] cast MsgVote for Y [logterm: 2, index: 9] at term 3",
        ),
        (5_005, "raft.node: Z elected leader Y at term 3"),
    ];
    read(&[("a.log", &x[..]), ("b.log", &y[..]), ("c.log", &z[..])])
}

fn read(logs: &[(&str, &[(u32, &str)])]) -> DrawnIncident {
    let mut reader = Reader::default();
    for (name, lines) in logs {
        reader.begin_file(name).unwrap();
        let text: String = lines.iter().map(|(ms, words)| line(*ms, words)).collect();
        reader.feed(text.as_bytes()).unwrap();
        reader.end_file().unwrap();
    }
    DrawnIncident::new(reader.finish())
}

fn at(drawn: &DrawnIncident, ms: u64) -> SimTime {
    drawn.span().0.after(ms * 1_000)
}

#[test]
fn a_moment_has_the_roles_and_the_votes_of_the_logs() {
    let drawn = drawn();
    let roles = |ms: u64| -> Vec<RoleView> {
        frame(&drawn, at(&drawn, ms))
            .members
            .iter()
            .map(|member| member.role)
            .collect()
    };
    assert_eq!(
        roles(1_000),
        [RoleView::Leader, RoleView::Follower, RoleView::Follower]
    );
    assert_eq!(roles(5_003)[1], RoleView::Candidate);
    assert_eq!(roles(6_000)[1], RoleView::Leader);
    let seen = frame(&drawn, at(&drawn, 5_001));
    let flights: Vec<(Address, Address, &str)> = seen
        .flights
        .iter()
        .map(|flight| (flight.from, flight.to, &flight.label[..]))
        .collect();
    let of = |id| Address::Member(NodeId(id));
    assert_eq!(flights, [(of(2), of(3), "vote?")]);
    assert_eq!(seen.losses.len(), 1, "the first member never answered");
    let seen = frame(&drawn, at(&drawn, 5_003));
    assert_eq!(
        (seen.flights[0].from, &seen.flights[0].label[..]),
        (of(3), "✓")
    );
}

#[test]
fn what_no_line_names_is_not_claimed() {
    let config = "Z switched to configuration voters=(4127248687031573599 6260143092846048895 7267708575734177612)";
    let told = |line: &str| {
        let drawn = read(&[("c.log", &[(0, config), (9_000, line)])]);
        let seen = frame(&drawn, at(&drawn, 1_000));
        let members = seen.members.iter().map(|member| member_label(member, None));
        let stage = seen.names.stage_label(&seen.vitals, &seen.groups);
        let said = seen.names.plain_text(&seen.sentence);
        (members.collect::<Vec<String>>().join("; "), stage, said)
    };
    let late = r#"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"X","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"50ms"#;
    let (members, stage, said) = told("Z became follower at term 1");
    let unknown = ["56e07ef9", "3946eed0", "c"].map(|name| format!("{name}, no data yet"));
    assert_eq!(members, unknown.join("; "));
    assert_eq!(stage, "Cluster: 3 members, no data yet");
    assert_eq!(said, "");
    // It led already when the log begins. Nobody knows when it was elected.
    let (_, stage, said) = told("raft.node: Z lost leader X at term 2");
    assert_eq!(
        stage,
        "Cluster: 3 members, 3946eed0 is the leader of term 2"
    );
    assert_eq!(said, "20:13:00.000: 3946eed0 is the leader of term 2");
    let (members, stage, said) = told(late);
    assert!(members.ends_with("c, leader"), "{members}");
    assert_eq!(stage, "Cluster: 3 members, leader: c");
    assert_eq!(said, "20:13:00.000: leader: c");
}

#[test]
fn the_timeline_has_the_time_of_the_logs_and_what_is_concluded() {
    let drawn = drawn();
    let view = drawn.timeline(drawn.whole(), 1_000);
    assert_eq!(view.lanes.len(), 3);
    assert!(
        view.axis.iter().any(|(_, label)| label == "20:13:04"),
        "{:?}",
        view.axis
    );
    assert!(
        !view.concluded.is_empty(),
        "nobody logs that the first member stood still"
    );
    assert_eq!(view.outages.len(), 1);
}

#[test]
fn time_passes_so_that_each_vote_is_seen_and_hours_are_not() {
    let drawn = drawn();
    let pace = Pace::of(&drawn);
    let flies = pace.at(at(&drawn, 5_001)).0;
    let rests = pace.at(at(&drawn, 3_000)).0;
    assert!(flies < 10.0 && rests > 1_000.0, "{flies} {rests}");
    let (from, to) = drawn.span();
    let whole: u64 = (1..1_000)
        .find(|s| pace.pass(from, s * 1_000_000, 1.0) == to)
        .expect("it comes to an end");
    assert!((3..30).contains(&whole), "{whole} s");
    let (_, next) = pace.at(from);
    assert_eq!(pace.step(from, true), Some(next));
    assert_eq!(pace.step(next, false), Some(from));
    assert_eq!(pace.step(to, true), None);
}

#[test]
fn the_same_night_can_be_simulated() {
    let drawn = drawn();
    let text = script(&drawn).expect("something happened");
    let script =
        Script::parse(&text).unwrap_or_else(|errors| panic!("{}\n{text}", errors.render("drawn")));
    let mut session = script.session(None).unwrap();
    let verdict = Runner::new(script).run(&mut session);
    assert!(matches!(verdict, Verdict::Passed), "{text}");
    assert!(
        session
            .summary()
            .markers()
            .iter()
            .filter(|mark| matches!(mark.what, MarkerKind::Elected(..)))
            .count()
            >= 2
    );
}

/// A recorded incident, with the logs of all three members.
fn recorded(name: &str) -> DrawnIncident {
    let mut reader = Reader::default();
    for member in 1..=3 {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../incident/tests/incidents");
        let bytes = std::fs::read(format!("{folder}/{name}/infra{member}.log.gz")).unwrap();
        reader.begin_file("log").unwrap();
        reader.feed(&bytes).unwrap();
        reader.end_file().unwrap();
    }
    DrawnIncident::new(reader.finish())
}

#[test]
fn a_cut_between_two_members_isolates_nobody() {
    let cut = |name: &str| {
        let drawn = recorded(name);
        let seen = frame(&drawn, drawn.time(drawn.incident.findings[0].from + SECOND));
        let links = seen.links.iter().map(|link| (link.from, link.to));
        (
            links.collect::<Vec<_>>(),
            seen.groups.len(),
            script(&drawn).unwrap(),
        )
    };
    let (links, groups, played) = cut("leader-half-cut");
    let [one, two] = [1, 2].map(|id| Address::Member(NodeId(id)));
    assert_eq!((links, groups), (vec![(one, two), (two, one)], 1));
    assert!(played.contains(" cut infra2 <-> infra1\n"), "{played}");
    let (links, groups, _) = cut("leader-cut-off");
    assert_eq!((links.len(), groups), (4, 2));
}

#[test]
fn a_replay_has_the_outages_of_the_logs_and_says_how_it_differs() {
    let played = |drawn: &DrawnIncident| {
        let (session, said) = replay(drawn, 4).unwrap();
        let outages = session
            .summary()
            .outages()
            .iter()
            .filter(|one| !one.is_startup());
        let long = outages.filter(|one| one.duration_us(session.end().time) > 500_000);
        (long.count(), said)
    };
    for (name, outages) in [
        ("leaders-in-turn", 2),
        ("higher-term", 1),
        ("leader-half-cut", 0),
        ("quorum-lost", 1),
    ] {
        let (count, said) = played(&recorded(name));
        assert_eq!(count, outages, "{name}: {said}");
        assert_eq!(
            said.contains(", compared with at least"),
            outages > 0,
            "{said}"
        );
        assert!(
            !said.contains("leaves out") && !said.contains("Long faults"),
            "{said}"
        );
        assert!(outages > 0 || !said.contains("elections"), "{said}");
    }
    let (_, said) = played(&recorded("leaders-in-turn"));
    assert!(
        said.ends_with("at least 2.0 s in the logs. The simulated elections turn out differently from the real ones."),
        "{said}"
    );
    // What comes much later is left out, and what lasts long is shortened.
    let mut far = recorded("leaders-in-turn").incident;
    far.findings[0].until = far.findings[0].until.map(|until| until + 100 * SECOND);
    far.findings[1].from -= 100 * SECOND;
    let (_, said) = played(&DrawnIncident::new(far));
    assert!(
        said.contains("leaves out 1 of the 2 findings") && said.contains("shortened to 1 min"),
        "{said}"
    );
}

#[test]
fn nothing_at_all_can_be_drawn() {
    let drawn = DrawnIncident::new(Incident::default());
    assert!(frame(&drawn, SimTime::ZERO).members.is_empty());
    assert!(drawn.timeline(drawn.whole(), 500).lanes.is_empty());
    assert_eq!(script(&drawn), None);
}

#[test]
fn nobody_is_said_to_have_crashed_whose_log_says_no_such_thing() {
    let stretch = |from, standing| StateInterval {
        from,
        term: 2,
        standing,
        is_concluded: false,
    };
    let lane = vec![
        stretch(0, MemberState::Follower),
        stretch(SECOND, MemberState::Down),
    ];
    let incident = Incident {
        members: vec![IncidentMember::default()],
        lanes: vec![lane],
        span: (0, 2 * SECOND),
        ..Incident::default()
    };
    let mut scene = IncidentScene::new(Rc::new(DrawnIncident::new(incident)));
    scene.seek(SimTime(2_000_000));
    let told = scene.playhead_words();
    assert!(told.ends_with("went down"), "{told}");
}

#[test]
fn a_scene_does_not_inherit_member_names_from_the_previous_one() {
    use quorum_cluster::{Action, Launch, WorldOptions};
    let mut run = quorum_timeline::Session::new(WorldOptions::with_members(3), 7).unwrap();
    let machine = NodeId(2);
    run.act(Action::Crash { member: machine }).unwrap();
    let mut launch = Box::new(Launch::for_machine(machine, run.world().options()));
    launch.name = "blue".to_owned();
    run.act(Action::Launch { machine, launch }).unwrap();
    let member = IncidentMember {
        name: "etcd-0".to_owned(),
        ..IncidentMember::default()
    };
    let incident = Incident {
        members: vec![member],
        lanes: vec![Vec::new()],
        ..Incident::default()
    };
    let incident = IncidentScene::new(Rc::new(DrawnIncident::new(incident)));
    let ids = [1, 2].map(NodeId);
    let told = |scene: &dyn Scene| scene.frame().names.members(&ids);
    let scenes: [&dyn Scene; 3] = [&run, &incident, &run];
    let expected = ["infra1, blue", "etcd-0, infra2", "infra1, blue"];
    assert_eq!(scenes.map(told), expected);
}
