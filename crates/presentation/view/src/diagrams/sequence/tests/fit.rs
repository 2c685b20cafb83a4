//! Tests of the time range that the sequence diagram chooses.

use super::*;
use crate::test_support::{Xorshift, run_with_leader};
use quorum_cluster::WorldOptions;

/// The size of the chart in a code block.
pub(super) const BLOCK: (f64, f64) = (700.0, 300.0);
pub(super) type Step = Option<(Position, Position)>;

pub(super) fn fitted(session: &Session, size: (f64, f64), step: Step) -> Figure {
    let options = DiagramOptions {
        window: fitted_window(session, size.0, step),
        size,
        ..default_options(session)
    };
    Figure::new(session, &options, FigureKind::StaticImage)
}

pub(super) fn texts(figure: &Figure) -> Vec<&str> {
    let texts = figure
        .diagram
        .shapes
        .iter()
        .filter_map(|shape| match &shape.geometry {
            Geometry::Text(_, text) => Some(&text[..]),
            _ => None,
        });
    texts.collect()
}

#[track_caller]
pub(super) fn assert_texts(figure: &Figure, expected: &[&str]) {
    let texts = texts(figure);
    for text in expected {
        assert!(texts.contains(text), "{text} is not in {texts:?}");
    }
}

/// Runs `actions` as one step, and returns its start and end.
pub(super) fn step(session: &mut Session, actions: impl FnOnce(&mut Session)) -> Step {
    let from = session.position();
    actions(session);
    Some((from, session.position()))
}

pub(super) fn isolate(session: &mut Session, member: NodeId) {
    session.act(isolation(session, member)).unwrap();
}

pub(super) fn isolation(session: &Session, member: NodeId) -> Action {
    let others = session.world().visible_members().map(|it| it.id());
    let groups = vec![vec![member], others.filter(|id| *id != member).collect()];
    Action::Partition { groups }
}

pub(super) fn any_member(random: &mut Xorshift, members: usize) -> NodeId {
    let all: Vec<NodeId> = (1..).take(members).map(NodeId).collect();
    random.pick(&all).unwrap()
}

fn window(session: &Session, step: Step) -> TimeWindow {
    fitted_window(session, BLOCK.0, step)
}

fn covers(window: TimeWindow, from: SimTime, to: SimTime) -> bool {
    window.start() <= from && to <= window.to()
}

#[test]
fn latest_request_fills_the_width_however_long_ago_it_was() {
    for seed in 0..40 {
        let mut random = Xorshift::new(seed);
        let members = random.pick(&[1, 3, 5, 9]).unwrap();
        let mut session = Session::new(WorldOptions::with_members(members), seed).unwrap();
        session.advance(2_000_000);
        for _ in 0..3 {
            put(&mut session, any_member(&mut random, members));
            session.advance(100_000 + random.below(1_000_000));
            let operation = session.operations().last().unwrap();
            let (from, to) = (operation.called, operation.returned.as_ref().unwrap().0);
            let window = window(&session, None);
            assert!(covers(window, from, to), "seed {seed}: {window:?}");
            assert!(
                window.span_us < 2 * to.since(from),
                "seed {seed}: {window:?}"
            );
        }
    }
}

#[test]
fn window_only_grows_in_a_few_steps_during_a_request() {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(5));
    put(&mut session, NodeId(leader.0 % 5 + 1));
    let mut spans = Vec::new();
    for _ in 0..300 {
        spans.push(window(&session, None).span_us);
        session.advance(1_000);
    }
    spans.dedup();
    assert!(spans.is_sorted() && spans.len() <= 3, "{spans:?}");
}

#[test]
fn rewinding_shows_the_request_before_the_playhead() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(300_000);
    let (then, first) = (session.position(), window(&session, None));
    put(&mut session, leader);
    session.advance(300_000);
    assert_ne!(window(&session, None), first);
    session.seek_position(then);
    assert_eq!(window(&session, None), first);
}

#[test]
fn latest_election_is_shown_from_the_votes_to_the_first_commit() {
    for seed in 0..30 {
        let members = [3, 5, 9][seed as usize % 3];
        let mut session = Session::new(WorldOptions::with_members(members), seed).unwrap();
        session.advance(2_000_000);
        let member = session.world().leader().unwrap().id();
        let crash = step(&mut session, |session| {
            session.act(Action::Crash { member }).unwrap();
            session.advance(3_000_000);
        });
        for step in [None, crash] {
            let figure = fitted(&session, BLOCK, step);
            let has = |text| figure.transcript.iter().any(|line| line.contains(text));
            assert!(
                has("candidate T") && has("leader T") && has(" committed"),
                "seed {seed}: {:#?}",
                figure.transcript
            );
            assert!(window(&session, step).span_us < 420_000, "seed {seed}");
        }
    }
}

#[test]
fn split_vote_shows_both_rounds_if_there_is_room() {
    let mut session = crate::guided::scenarios::CaptionedRun::built_in("split-vote")
        .unwrap()
        .session;
    session.seek_position(session.end());
    session.advance(200_000);
    assert_texts(
        &fitted(&session, BLOCK, None),
        &["candidate T1", "candidate T2", "leader T2"],
    );
    let narrow = fitted(&session, (350.0, 300.0), None);
    assert_texts(&narrow, &["candidate T2", "leader T2"]);
    assert!(!texts(&narrow).contains(&"candidate T1"));
}

#[test]
fn retries_of_an_isolated_member_do_not_replace_the_election() {
    for pre_vote in [false, true] {
        let mut options = WorldOptions::with_members(5);
        options.raft.pre_vote = pre_vote;
        let (mut session, leader) = run_with_leader(options);
        let partition = step(&mut session, |session| {
            isolate(session, leader);
            session.advance(3_000_000);
        });
        for step in [None, partition] {
            assert_eq!(
                fitted(&session, BLOCK, step)
                    .diagram
                    .count(ShapeStyle::Elected),
                1
            );
        }
    }
}

#[test]
fn isolated_candidate_is_shown_if_nothing_else_happens() {
    let (mut session, leader) = three_members();
    isolate(&mut session, NodeId(leader.0 % 3 + 1));
    session.advance(3_000_000);
    assert_texts(&fitted(&session, BLOCK, None), &["pre-vote?"]);
}

#[test]
fn fault_is_shown_with_the_heartbeats_around_it() {
    let (mut session, leader) = three_members();
    let member = NodeId(leader.0 % 3 + 1);
    let crash = step(&mut session, |it| it.act(Action::Crash { member }).unwrap());
    assert_eq!(
        fitted(&session, BLOCK, crash)
            .diagram
            .count(ShapeStyle::Crash),
        1
    );
    session.advance(2_000_000);
    let figure = fitted(&session, BLOCK, None);
    assert_eq!(figure.diagram.count(ShapeStyle::Crash), 1);
    assert!(figure.diagram.count(ShapeStyle::Lost) > 0);
    assert_texts(&figure, &["heartbeat", "crashed or stopped"]);
}

#[test]
fn step_is_fitted_without_its_idle_time_and_stays_steady_while_it_plays() {
    for seed in 0..20 {
        let mut random = Xorshift::new(seed);
        let members = random.pick(&[1, 3, 5, 9]).unwrap();
        let mut session = Session::new(WorldOptions::with_members(members), seed).unwrap();
        session.advance(2_000_000);
        let write = step(&mut session, |session| {
            session.advance(random.below(1_000_000));
            put(session, any_member(&mut random, members));
            session.advance(1_000_000);
        });
        let operation = session.operations().last().unwrap().clone();
        let (from, to) = (operation.called, operation.returned.unwrap().0);
        put(&mut session, NodeId(1));
        session.advance(100_000);
        let (start, end) = write.unwrap();
        session.seek_position(start);
        let (first, lanes) = (
            window(&session, write),
            fitted(&session, BLOCK, write).diagram.lanes,
        );
        assert!(
            covers(first, from, to) && first.span_us < 2 * to.since(from),
            "seed {seed}: {first:?}"
        );
        assert!(
            fitted(&session, BLOCK, write)
                .diagram
                .hit_targets
                .is_empty()
                || from.since(start.time) < 20_000
        );
        for time in [from, from.after(12_000), to, end.time] {
            session.seek(time);
            if session.position() <= end {
                assert_eq!(window(&session, write), first, "seed {seed}");
                assert_eq!(
                    fitted(&session, BLOCK, write).diagram.lanes,
                    lanes,
                    "seed {seed}"
                );
            }
        }
    }
}

#[test]
fn step_in_the_middle_of_a_request_shows_it_from_its_start() {
    let (mut session, leader) = three_members();
    let called = session.now();
    put(&mut session, leader);
    session.advance(25_000);
    let rest = step(&mut session, |session| session.advance(500_000));
    assert!(window(&session, rest).start() <= called);
}

#[test]
fn step_leaves_out_the_last_messages_of_the_previous_one() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(25_000);
    let second = step(&mut session, |session| {
        session.advance(150_000);
        put(session, leader);
        session.advance(100_000);
    });
    assert!(window(&session, second).span_us < 70_000);
}

#[test]
fn step_with_distant_requests_moves_to_each_in_turn() {
    let (mut session, leader) = three_members();
    let both = step(&mut session, |session| {
        for _ in 0..2 {
            put(session, leader);
            session.advance(2_000_000);
        }
    });
    let called: Vec<SimTime> = session.operations().iter().map(|it| it.called).collect();
    for time in called {
        session.seek(time.after(1_000_000));
        let window = window(&session, both);
        assert!(covers(window, time, time.after(30_000)) && window.span_us < 70_000);
    }
}

#[test]
fn timeout_does_not_replace_the_messages_of_its_request() {
    let mut options = WorldOptions::with_members(3);
    options.raft.check_quorum = false;
    let (mut session, leader) = run_with_leader(options);
    for member in (1..=3).map(NodeId).filter(|id| *id != leader) {
        session.act(Action::Crash { member }).unwrap();
    }
    let write = step(&mut session, |session| {
        put(session, leader);
        session.advance(20_000_000);
    });
    for step in [None, write] {
        assert_texts(
            &fitted(&session, BLOCK, step),
            &["put name joe ?", "append 2"],
        );
    }
}

#[test]
fn idle_step_shows_its_first_heartbeats() {
    let (mut session, _) = three_members();
    let idle = step(&mut session, |session| session.advance(5_000_000));
    assert!(window(&session, idle).span_us < 200_000);
    assert!(window(&session, idle).start() <= idle.unwrap().0.time);
    assert_texts(&fitted(&session, BLOCK, idle), &["heartbeat"]);
}

#[test]
fn step_that_takes_no_time_shows_what_came_before() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(1_000_000);
    let conclusion = step(&mut session, |_| {});
    assert_texts(&fitted(&session, BLOCK, conclusion), &["append 2"]);
}

#[test]
fn step_that_begins_with_a_request_leaves_out_the_previous_one() {
    let (mut session, leader) = three_members();
    let called = session.now();
    put(&mut session, leader);
    session.advance(30_000);
    let second = step(&mut session, |session| {
        put(session, leader);
        session.advance(100_000);
    });
    assert!(window(&session, second).start() > called);
}

#[test]
fn concurrent_requests_are_shown_together() {
    let (mut session, leader) = three_members();
    let called = session.now();
    put(&mut session, leader);
    session.advance(15_000);
    send(&mut session, 1, leader, Request::put("name", "ann"));
    session.advance(500_000);
    assert!(window(&session, None).start() <= called);
}

#[test]
fn crash_long_before_its_election_is_left_out_of_the_step() {
    let (mut session, member) = three_members();
    let crashed = session.now();
    let failover = step(&mut session, |session| {
        session.act(Action::Crash { member }).unwrap();
        session.advance(1_000_000);
    });
    session.seek(crashed);
    assert!(window(&session, failover).start() > crashed);
}
