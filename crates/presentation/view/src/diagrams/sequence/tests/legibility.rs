//! Tests of what the fitted sequence diagram hides, names and emphasizes.

use super::fit::{BLOCK, any_member, assert_texts, fitted, isolate, isolation, step, texts};
use super::*;
use crate::diagrams::stage::geometry::Rect;
use crate::test_support::{Xorshift, run_with_leader};
use quorum_cluster::{ClientId, WorldOptions};

fn written(members: u8) -> Session {
    let (mut session, leader) = run_with_leader(WorldOptions::with_members(members.into()));
    put(&mut session, leader);
    session.advance(500_000);
    session
}

fn count_lines(figure: &Figure, text: &str) -> usize {
    let lines = figure.transcript.iter();
    lines.filter(|line| line.contains(text)).count()
}

#[test]
fn write_has_only_its_own_messages() {
    for seed in 0..30 {
        let members = [3, 5, 9][seed as usize % 3];
        let mut session = Session::new(WorldOptions::with_members(members), seed).unwrap();
        // The write begins anywhere between two heartbeats.
        session.advance(2_000_000 + seed * 1_700);
        let leader = session.world().leader().unwrap().id();
        put(&mut session, leader);
        session.advance(500_000);
        let figure = fitted(&session, BLOCK, None);
        // The request and its response, and for each follower an append, its acknowledgement and the commit index.
        // With seed 26, a repeated acknowledgement overtakes the first one and completes the quorum.
        let expected = 2 + 3 * (members - 1) + usize::from(seed == 26);
        assert_eq!(
            figure.diagram.hit_targets.len(),
            expected,
            "seed {seed}: {:#?}",
            figure.transcript
        );
    }
}

#[test]
fn heartbeats_are_drawn_on_request_or_when_selected() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(130_000);
    let mut options = default_options(&session);
    let all = Figure::new(&session, &options, FigureKind::WithHeartbeats);
    assert!(count_lines(&all, "heartbeat") > 4);
    assert_eq!(
        count_lines(
            &Figure::new(&session, &options, FigureKind::Chart),
            "heartbeat"
        ),
        0
    );
    let heartbeat = all
        .diagram
        .hit_targets
        .iter()
        .find(|it| it.description.contains("heartbeat"));
    if let Selectable::Message(flight) = heartbeat.unwrap().target {
        options.message = Some(flight);
    }
    assert_eq!(
        count_lines(
            &Figure::new(&session, &options, FigureKind::Chart),
            "heartbeat"
        ),
        1
    );
}

#[test]
fn heartbeats_that_confirm_a_read_are_drawn() {
    let (mut session, leader) = three_members();
    send(&mut session, 0, leader, Request::get("name", false));
    session.advance(500_000);
    assert_texts(&fitted(&session, BLOCK, None), &["get name", "heartbeat"]);
}

#[test]
fn heartbeat_that_changes_a_role_is_drawn() {
    let (mut session, leader) = three_members();
    isolate(&mut session, leader);
    session.advance(1_500_000);
    let heal = step(&mut session, |session| {
        session.act(Action::Heal).unwrap();
        session.advance(500_000);
    });
    assert_texts(
        &fitted(&session, BLOCK, heal),
        &["heartbeat", "follower T2", "append 2"],
    );
}

#[test]
fn appends_acknowledgements_and_the_commit_differ_in_shape_and_label() {
    for (members, size) in [(3, BLOCK), (5, BLOCK), (9, BLOCK), (5, (350.0, 280.0))] {
        let figure = fitted(&written(members), size, None);
        assert_texts(
            &figure,
            &[
                "put name joe ✓",
                "leader T1",
                "append 2",
                "✓ ack 2",
                "2 committed",
            ],
        );
        let is_bold = |shape: &&Shape| matches!(&shape.geometry, Geometry::Path(path) if path.matches('M').count() > 2);
        let bold: Vec<&Shape> = figure.diagram.shapes.iter().filter(is_bold).collect();
        assert_eq!(bold.len(), usize::from(members) - 1);
        assert!(bold.iter().all(|shape| shape.style == ShapeStyle::Request));
        assert_eq!(figure.diagram.count(ShapeStyle::Commit), 1);
        assert!(
            texts(&figure)
                .iter()
                .filter(|it| **it == "append 2")
                .count()
                <= 2
        );
    }
}

#[test]
fn transcript_has_the_facts_in_time_order() {
    let figure = fitted(&written(3), BLOCK, None);
    let line = |text| {
        let mut lines = figure.transcript.iter();
        lines
            .position(|line| line.contains(text))
            .unwrap_or_else(|| panic!("{text}: {:#?}", figure.transcript))
    };
    let order = [
        ": leader T1",
        "client A: put name joe ✓",
        "client A to",
        ": 2 committed",
        "to client A",
    ];
    assert!(order.map(line).is_sorted(), "{:#?}", figure.transcript);
    assert!(
        figure
            .diagram
            .hit_targets
            .iter()
            .all(|it| figure.transcript.contains(&it.description))
    );
}

#[test]
fn line_separates_the_sides_of_a_partition_only_if_their_lanes_are_apart() {
    for (side, lines) in [([1, 2], 1), ([1, 3], 0)] {
        let (mut session, _) = run_with_leader(WorldOptions::with_members(5));
        let (minority, majority) = (1..=5).map(NodeId).partition(|id| side.contains(&id.0));
        let groups = vec![minority, majority];
        session.act(Action::Partition { groups }).unwrap();
        session.advance(80_000);
        let figure = fitted(&session, BLOCK, None);
        assert_eq!(figure.diagram.count(ShapeStyle::Failed), lines);
        assert_texts(&figure, &["links cut"]);
    }
}

#[test]
fn still_has_nothing_past_its_right_edge() {
    let (mut session, leader) = three_members();
    isolate(&mut session, leader);
    put(&mut session, leader);
    session.advance(20_000);
    for shape in fitted(&session, BLOCK, None).diagram.shapes {
        let right = match &shape.geometry {
            Geometry::Rect(at, width, _) => at.x + width,
            Geometry::Path(path) => path.split_once('H').map_or(0.0, |it| it.1.parse().unwrap()),
            Geometry::Text(..) => 0.0,
        };
        assert!(right <= BLOCK.0 + 0.1, "{shape:?}");
    }
}

#[test]
fn labels_are_apart_and_inside_the_diagram_in_random_runs() {
    let mut labels = 0;
    for seed in 0..40 {
        let mut random = Xorshift::new(seed);
        let members = random.pick(&[1, 3, 5, 9]).unwrap();
        let size = random
            .pick(&[BLOCK, (350.0, 240.0), (832.0, 368.0), (1_400.0, 600.0)])
            .unwrap();
        let mut session = Session::new(WorldOptions::with_members(members), seed).unwrap();
        for _ in 0..15 {
            let member = any_member(&mut random, members);
            let last = step(&mut session, |session| {
                let action = match random.below(8) {
                    0 => Action::Crash { member },
                    1 => Action::Restart { member },
                    2 => Action::TimeOutNow { member },
                    3 => Action::Heal,
                    4 => isolation(session, member),
                    client => Action::Request {
                        client: ClientId(client as u8 % 3),
                        member,
                        request: Request::put("name", "joe"),
                    },
                };
                // An impossible action is rejected, and changes nothing.
                let _ = session.act(action);
                session.advance(random.pick(&[0, 3_000, 20_000, 60_000, 400_000]).unwrap());
            });
            for step in [None, last] {
                labels += check_labels(&fitted(&session, size, step).diagram, size, seed);
            }
        }
    }
    assert!(labels > 5_000, "{labels}");
}

/// Checks that the labels of a diagram are inside it and don't overlap, and returns their number.
fn check_labels(diagram: &Diagram, size: (f64, f64), seed: u64) -> usize {
    let plot = Rect {
        left: GUTTER_WIDTH - 0.1,
        top: 17.0,
        right: size.0 + 0.1,
        bottom: size.1,
    };
    let mut areas: Vec<Rect> = Vec::new();
    for shape in &diagram.shapes {
        if let Geometry::Text(at, text) = &shape.geometry {
            let area = labels::text_bounds(*at, text);
            assert!(
                plot.contains_rect(&area),
                "seed {seed}: {text} is at {area:?}"
            );
            assert!(
                areas.iter().all(|other| area.overlap(other) <= 0.0),
                "seed {seed}: {text} overlaps"
            );
            areas.push(area);
        }
    }
    areas.len()
}

#[test]
fn messages_after_the_playhead_neither_hide_heartbeats_nor_have_labels() {
    let (mut session, leader) = three_members();
    isolate(&mut session, NodeId(leader.0 % 3 + 1));
    session.advance(70_000);
    let before = session.position();
    put(&mut session, leader);
    session.advance(5_000);
    let figure = fitted(&session, BLOCK, None);
    assert_eq!(figure.diagram.count(ShapeStyle::InFlight), 2);
    assert!(!texts(&figure).contains(&"append 2"));
    session.seek_position(before);
    assert_texts(&fitted(&session, BLOCK, None), &["heartbeat"]);
}
