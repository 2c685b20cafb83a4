//! Tests of the incident view models, on synthetic and on recorded etcd logs.

use super::*;
use crate::script::script;
use quorum_cluster::Address;
use quorum_incident::{IncidentMember, Reader, StateInterval};
use quorum_script::{Runner, Script, Verdict};
use quorum_view::stage::aria_labels::member_label;
use quorum_view::{RoleView, Scene};
use std::rc::Rc;

const MEMBER_X: &str = "3946eed05236dc5f";
const MEMBER_Y: &str = "56e07ef9ac34367f";
const MEMBER_Z: &str = "64dc167193b21f4c";

fn log_line(ms: u32, message: &str) -> String {
    let message = message
        .replace('X', MEMBER_X)
        .replace('Y', MEMBER_Y)
        .replace('Z', MEMBER_Z);
    let (seconds, ms) = (ms / 1_000, ms % 1_000);
    format!(
        "{{\"level\":\"info\",\"ts\":\"2026-12-20T20:13:{seconds:02}.{ms:03}000Z\",\"msg\":\"{message}\"}}\n"
    )
}

/// Returns a three-member incident in which the leader X pauses for a while, and Z votes for Y as the new leader.
fn paused_leader() -> IncidentViewModel {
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
    read_logs(&[("a.log", &x[..]), ("b.log", &y[..]), ("c.log", &z[..])])
}

fn read_logs(logs: &[(&str, &[(u32, &str)])]) -> IncidentViewModel {
    let mut reader = Reader::default();
    for (name, lines) in logs {
        reader.begin_file(name).unwrap();
        let lines = lines.iter().map(|(ms, message)| log_line(*ms, message));
        let text: String = lines.collect();
        reader.feed(text.as_bytes()).unwrap();
        reader.end_file().unwrap();
    }
    IncidentViewModel::new(reader.finish())
}

fn at_ms(drawn: &IncidentViewModel, ms: u64) -> SimTime {
    drawn.span().0.after(ms * 1_000)
}

#[test]
fn frame_shows_roles_and_votes_from_logs() {
    let drawn = paused_leader();
    let roles = |ms: u64| -> Vec<RoleView> {
        let members = frame(&drawn, at_ms(&drawn, ms)).members;
        members.iter().map(|member| member.role).collect()
    };
    assert_eq!(
        roles(1_000),
        [RoleView::Leader, RoleView::Follower, RoleView::Follower]
    );
    assert_eq!(roles(5_003)[1], RoleView::Candidate);
    assert_eq!(roles(6_000)[1], RoleView::Leader);
    let view = frame(&drawn, at_ms(&drawn, 5_001));
    let flights = view.messages_in_flight.iter();
    let flights = flights.map(|flight| (flight.from, flight.to, &flight.label[..]));
    let address = |id| Address::Member(NodeId(id));
    assert_eq!(Vec::from_iter(flights), [(address(2), address(3), "vote?")]);
    assert_eq!(
        view.lost_messages.len(),
        1,
        "the first member never answered"
    );
    let view = frame(&drawn, at_ms(&drawn, 5_003));
    let reply = &view.messages_in_flight[0];
    assert_eq!((reply.from, &reply.label[..]), (address(3), "✓"));
}

#[test]
fn frame_claims_nothing_without_log_evidence() {
    let config = "Z switched to configuration voters=(4127248687031573599 6260143092846048895 7267708575734177612)";
    let describe = |line: &str| {
        let drawn = read_logs(&[("c.log", &[(0, config), (9_000, line)])]);
        let view = frame(&drawn, at_ms(&drawn, 1_000));
        let members = view.members.iter().map(|member| member_label(member, None));
        let stage = view.names.stage_label(&view.health, &view.partition_groups);
        let text = view.names.plain_text(&view.status_line);
        (members.collect::<Vec<String>>().join("; "), stage, text)
    };
    let late = r#"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"X","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"50ms"#;
    let (members, stage, text) = describe("Z became follower at term 1");
    let unknown = ["56e07ef9", "3946eed0", "c"].map(|name| format!("{name}, no data yet"));
    assert_eq!(members, unknown.join("; "));
    assert_eq!(stage, "Cluster: 3 members, no data yet");
    assert_eq!(text, "");
    // X is already the leader when the log starts, so the time of its election is unknown.
    let (_, stage, text) = describe("raft.node: Z lost leader X at term 2");
    assert_eq!(
        stage,
        "Cluster: 3 members, 3946eed0 is the leader of term 2"
    );
    assert_eq!(text, "20:13:00.000: 3946eed0 is the leader of term 2");
    let (members, stage, text) = describe(late);
    assert!(members.ends_with("c, leader"), "{members}");
    assert_eq!(stage, "Cluster: 3 members, leader: c");
    assert_eq!(text, "20:13:00.000: leader: c");
}

fn whole_timeline(drawn: IncidentViewModel, width: u32) -> quorum_view::timeline::TimelineView {
    let scene: &dyn quorum_view::Scene = &IncidentScene::new(drawn.into());
    scene.timeline(scene.full_window(), width)
}

#[test]
fn timeline_shows_log_times_and_inferred_ranges() {
    let drawn = paused_leader();
    let view = whole_timeline(drawn, 1_000);
    assert_eq!(view.lanes.len(), 3);
    let axis = &view.axis;
    assert!(axis.iter().any(|tick| tick.1 == "20:13:04"), "{axis:?}");
    assert!(!view.inferred.is_empty(), "the pause is inferred");
    assert_eq!(view.outages.len(), 1);
}

#[test]
fn playback_is_slow_during_votes_and_fast_when_idle() {
    let drawn = paused_leader();
    let speed = AdaptiveSpeed::new(&drawn);
    let busy = speed.speed_at(at_ms(&drawn, 5_001)).0;
    let idle = speed.speed_at(at_ms(&drawn, 3_000)).0;
    assert!(busy < 10.0 && idle > 1_000.0, "{busy} {idle}");
    let (from, to) = drawn.span();
    let seconds: u64 = (1..1_000)
        .find(|s| speed.advance(from, s * 1_000_000, 1.0) == to)
        .expect("playback reaches the end");
    assert!((3..30).contains(&seconds), "{seconds} s");
    let (_, next) = speed.speed_at(from);
    assert_eq!(speed.adjacent_event(from, true), Some(next));
    assert_eq!(speed.adjacent_event(next, false), Some(from));
    assert_eq!(speed.adjacent_event(to, true), None);
}

#[test]
fn generated_script_reproduces_leader_change() {
    let drawn = paused_leader();
    let text = script(&drawn).expect("the pause is reproducible");
    let script =
        Script::parse(&text).unwrap_or_else(|errors| panic!("{}\n{text}", errors.render("drawn")));
    let mut session = script.session(None).unwrap();
    let verdict = Runner::new(script).run(&mut session);
    assert!(matches!(verdict, Verdict::Passed), "{text}");
    let markers = session.summary().markers().iter();
    let elections = markers.filter(|marker| matches!(marker.what, MarkerKind::Elected(..)));
    assert!(elections.count() >= 2);
}

/// Loads a recorded incident from the logs of all three members.
fn load_recorded(name: &str) -> IncidentViewModel {
    let mut reader = Reader::default();
    for member in 1..=3 {
        let folder = concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../analysis/incident/tests/incidents"
        );
        let bytes = std::fs::read(format!("{folder}/{name}/infra{member}.log.gz")).unwrap();
        reader.begin_file("log").unwrap();
        reader.feed(&bytes).unwrap();
        reader.end_file().unwrap();
    }
    IncidentViewModel::new(reader.finish())
}

#[test]
fn single_cut_link_isolates_no_member() {
    let cut = |name: &str| {
        let drawn = load_recorded(name);
        let at = drawn.sim_time(drawn.incident.findings[0].from + SECOND);
        let view = frame(&drawn, at);
        let links: Vec<_> = view
            .faulty_links
            .iter()
            .map(|link| (link.from, link.to))
            .collect();
        (links, view.partition_groups.len(), script(&drawn).unwrap())
    };
    let (links, groups, played) = cut("leader-half-cut");
    let [one, two] = [1, 2].map(|id| Address::Member(NodeId(id)));
    assert_eq!((links, groups), (vec![(one, two), (two, one)], 1));
    assert!(played.contains(" cut infra2 <-> infra1\n"), "{played}");
    let (links, groups, _) = cut("leader-cut-off");
    assert_eq!((links.len(), groups), (4, 2));
}

#[test]
fn replay_reproduces_outages_and_reports_differences() {
    let played = |drawn: &IncidentViewModel| {
        let (session, text) = replay(drawn, 4).unwrap();
        let outages = session.summary().outages().iter();
        let outages = outages.filter(|outage| !outage.is_startup());
        let long = outages.filter(|outage| outage.duration_us(session.end().time) > 500_000);
        (long.count(), text)
    };
    for (name, outages) in [
        ("leaders-in-turn", 2),
        ("higher-term", 1),
        ("leader-half-cut", 0),
        ("quorum-lost", 1),
    ] {
        let (count, text) = played(&load_recorded(name));
        assert_eq!(count, outages, "{name}: {text}");
        let compares_downtime = text.contains(", compared with at least");
        assert_eq!(compares_downtime, outages > 0, "{text}");
        assert!(!text.contains("leaves out"), "{text}");
        assert!(!text.contains("Long faults"), "{text}");
        assert!(outages > 0 || !text.contains("elections"), "{text}");
    }
    let (_, text) = played(&load_recorded("leaders-in-turn"));
    assert!(
        text.ends_with("at least 2.0 s in the logs. The simulated elections turn out differently from the real ones."),
        "{text}"
    );
    // A distant finding is left out, and a long fault is shortened.
    let mut far = load_recorded("leaders-in-turn").incident;
    far.findings[0].until = far.findings[0].until.map(|until| until + 100 * SECOND);
    far.findings[1].from -= 100 * SECOND;
    let (_, text) = played(&IncidentViewModel::new(far));
    assert!(
        text.contains("leaves out 1 of the 2 findings") && text.contains("shortened to 1 min"),
        "{text}"
    );
}

#[test]
fn empty_incident_has_empty_frame_and_timeline() {
    let drawn = IncidentViewModel::new(Incident::default());
    assert!(frame(&drawn, SimTime::ZERO).members.is_empty());
    assert_eq!(script(&drawn), None);
    assert!(whole_timeline(drawn, 500).lanes.is_empty());
}

#[test]
fn stopped_member_is_described_as_down_not_crashed() {
    let interval = |from, state| StateInterval {
        from,
        term: 2,
        state,
        is_inferred: false,
    };
    let lane = vec![
        interval(0, MemberState::Follower),
        interval(SECOND, MemberState::Down),
    ];
    let incident = Incident {
        members: vec![IncidentMember::default()],
        state_timelines: vec![lane],
        span: (0, 2 * SECOND),
        ..Incident::default()
    };
    let mut scene = IncidentScene::new(Rc::new(IncidentViewModel::new(incident)));
    scene.seek(SimTime(2_000_000));
    let text = <dyn quorum_view::Scene>::describe_playhead(&scene);
    assert!(text.ends_with("went down"), "{text}");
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
        state_timelines: vec![Vec::new()],
        ..Incident::default()
    };
    let incident = IncidentScene::new(Rc::new(IncidentViewModel::new(incident)));
    let ids = [1, 2].map(NodeId);
    let names = |scene: &dyn Scene| scene.frame().names.comma_separated(&ids);
    let scenes: [&dyn Scene; 3] = [&run, &incident, &run];
    let expected = ["infra1, blue", "etcd-0, infra2", "infra1, blue"];
    assert_eq!(scenes.map(names), expected);
}

#[test]
fn status_line_names_a_forced_new_cluster() {
    let config = r#"starting an etcd server","name":"a","data-dir":"/data"#;
    let drawn = read_logs(&[("a.log", &[(0, config), (100, "forcing restart member")])]);
    let status = format!("{:?}", frame(&drawn, at_ms(&drawn, 100)).status_line);
    assert!(status.contains("--force-new-cluster"), "{status}");
}
