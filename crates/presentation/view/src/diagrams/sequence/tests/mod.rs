//! Tests of the sequence diagram's layout, hit testing and SVG export.

mod fit;
mod legibility;

use super::*;
use crate::test_support::{send, three_members};
use quorum_cluster::Action;
use quorum_kv::Request;
use quorum_sim::SimTime;
use quorum_timeline::Session;

const SIZE: (f64, f64) = (900.0, 400.0);

fn put(session: &mut Session, member: NodeId) {
    send(session, 0, member, Request::put("name", "joe"));
}

fn default_options(session: &Session) -> DiagramOptions {
    DiagramOptions {
        window: TimeWindow::default().following_playhead(session.now()),
        size: SIZE,
        member: None,
        message: None,
        entry: None,
    }
}

#[test]
fn following_view_keeps_playhead_near_right_edge() {
    let view = TimeWindow::default().following_playhead(SimTime(1_000_000));
    let plot = Plot::new(view, SIZE);
    assert!(plot.x(SimTime(1_000_000)) > plot.x(SimTime(999_000)));
    let share = plot.fraction_at(plot.x(SimTime(1_000_000)));
    assert!((share - 0.85).abs() < 0.01, "{share}");
    let time = plot.time_at(plot.x(SimTime(950_000)));
    assert!(time.0.abs_diff(950_000) < 2);
}

#[test]
fn zooming_keeps_the_time_under_the_pointer() {
    let view = TimeWindow {
        from: 1_000_000,
        span_us: 100_000,
    };
    let moment = |view: TimeWindow| view.from as f64 + 0.25 * view.span_us as f64;
    for thousandths in [500, 800, 1_250, 4_000] {
        let zoomed = view.zoomed(thousandths, 0.25, 10_000_000);
        assert!((moment(zoomed) - moment(view)).abs() < 2.0);
        assert_eq!(zoomed.span_us, 100 * thousandths);
    }
    assert!(view.zoomed(1, 0.5, 10_000_000).span_us >= 1_000);
    assert!(view.zoomed(1_000_000, 0.5, 10_000_000).span_us <= 10_000_000);
}

#[test]
fn panning_keeps_part_of_the_run_visible() {
    let end = SimTime(1_000_000);
    let view = TimeWindow::default().following_playhead(end);
    let far = view.panned(100.0, end);
    assert!(far.start() < end);
    let early = view.panned(-100.0, end);
    assert!(early.to() > SimTime(0));
}

#[test]
fn axis_ticks_are_spaced_and_distinct() {
    for span_us in [1_000, 3_000, 70_000, 160_000, 2_000_000, 10_000_000] {
        let from = 1_234_567;
        let axis = Plot::new(TimeWindow { from, span_us }, SIZE).axis();
        assert!((2..=12).contains(&axis.len()), "{span_us}: {axis:?}");
        for pair in axis.windows(2) {
            assert!(pair[1].0 - pair[0].0 >= 83.9);
            assert_ne!(pair[0].1, pair[1].1);
        }
    }
}

#[test]
fn axis_labels_are_not_clipped_at_either_edge() {
    let (session, _) = three_members();
    for from in (0..40_000).step_by(500) {
        let mut options = default_options(&session);
        options.window.from = from;
        let diagram = sequence(&session, &options);
        assert!(!diagram.axis.is_empty());
        assert!(diagram.axis.iter().all(|(x, _)| x - 24.0 >= GUTTER_WIDTH));
        assert!(diagram.axis.iter().all(|(x, _)| x + 24.0 <= options.size.0));
    }
}

#[test]
fn client_lanes_are_above_member_lanes_and_spaced() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    let diagram = sequence(&session, &default_options(&session));
    let names: Vec<&str> = diagram.lanes.iter().map(|lane| &lane.name[..]).collect();
    assert_eq!(names, ["client A", "infra1", "infra2", "infra3"]);
    let mut pairs = diagram.lanes.windows(2);
    assert!(pairs.all(|pair| pair[1].y - pair[0].y > 40.0));
}

#[test]
fn message_line_spans_send_to_arrival() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(60_000);
    let options = default_options(&session);
    let diagram = sequence(&session, &options);
    let plot = Plot::new(options.window, SIZE);
    let trace = session.trace();
    let mut seen = 0;
    for event in trace.iter() {
        let quorum_cluster::TraceEventKind::Delivered {
            flight, sent, to, ..
        } = &event.fact
        else {
            continue;
        };
        let message = Selectable::Message(*flight);
        let Some(line) = diagram
            .hit_targets
            .iter()
            .find(|line| line.target == message)
        else {
            continue;
        };
        seen += 1;
        assert!((line.from.x - plot.clamped_x(*sent)).abs() < 0.1);
        assert!((line.to.x - plot.x(event.time)).abs() < 0.1);
        assert_eq!(line.to.y, diagram.lane(*to).unwrap().y);
    }
    assert!(seen > 8, "{seen}");
    assert!(diagram.count(ShapeStyle::Operation) == 1);
    assert!(diagram.count(ShapeStyle::Commit) >= 1);
}

#[test]
fn only_visible_range_is_drawn() {
    let (mut session, leader) = three_members();
    for _ in 0..50 {
        put(&mut session, leader);
        session.advance(100_000);
    }
    let all = sequence(&session, &default_options(&session));
    assert!(all.shapes.len() < 400, "{}", all.shapes.len());
    let left = all.hit_targets.iter().map(|line| line.from.x);
    assert!(left.fold(f64::MAX, f64::min) >= GUTTER_WIDTH - 0.1);
    assert!(all.hit_targets.iter().all(|line| line.to.x <= SIZE.0 + 0.1));
}

#[test]
fn arrivals_after_playhead_are_hidden() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(30_000);
    let then = session.now();
    session.advance(500_000);
    session.seek(then);
    let mut options = default_options(&session);
    options.window.span_us = 1_000_000;
    let plot = Plot::new(options.window, SIZE);
    let diagram = sequence(&session, &options);
    let is_delivered = |line: &&HitTarget| line.description.contains("arrived");
    let mut delivered = diagram.hit_targets.iter().filter(is_delivered);
    assert!(delivered.clone().count() > 3);
    assert!(delivered.all(|line| line.to.x <= plot.x(then) + 0.1));
}

#[test]
fn lost_messages_end_in_a_cross_and_cuts_and_crashes_are_drawn() {
    let (mut session, leader) = three_members();
    let others: Vec<NodeId> = (1..=3).map(NodeId).filter(|id| *id != leader).collect();
    let groups = vec![vec![leader], others.clone()];
    session.act(Action::Partition { groups }).unwrap();
    session.act(Action::Crash { member: others[0] }).unwrap();
    session.advance(120_000);
    let diagram = sequence(&session, &default_options(&session));
    assert!(diagram.count(ShapeStyle::Lost) > 0);
    assert_eq!(diagram.count(ShapeStyle::Partition), 1);
    assert_eq!(diagram.count(ShapeStyle::Crash), 1);
    assert!(diagram.count(ShapeStyle::Crashed) >= 1);
    let is_lost = |line: &&HitTarget| line.description.contains("lost");
    let lost = diagram.hit_targets.iter().find(is_lost).unwrap();
    let lane_ys: Vec<f64> = diagram.lanes.iter().map(|lane| lane.y).collect();
    assert!(!lane_ys.contains(&lost.to.y), "must stop short of the lane");
}

#[test]
fn labels_do_not_overlap() {
    let (mut session, leader) = three_members();
    for _ in 0..10 {
        put(&mut session, leader);
        session.advance(7_000);
    }
    for span_us in [20_000, 160_000, 2_000_000] {
        let mut options = default_options(&session);
        options.window.span_us = span_us;
        options.window = options.window.following_playhead(session.now());
        let diagram = sequence(&session, &options);
        let areas: Vec<_> = diagram
            .shapes
            .iter()
            .filter_map(|shape| match &shape.geometry {
                Geometry::Text(at, text) => Some(labels::text_bounds(*at, text)),
                _ => None,
            })
            .collect();
        for (index, area) in areas.iter().enumerate() {
            let others = &areas[index + 1..];
            assert!(others.iter().all(|other| area.overlap(other) <= 0.0));
        }
    }
}

#[test]
fn hit_test_finds_nearest_message_within_reach() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(40_000);
    let diagram = sequence(&session, &default_options(&session));
    let line = &diagram.hit_targets[2];
    let middle = line.from.lerp(line.to, 0.5);
    let found = diagram.hit_test(middle, 8.0).unwrap();
    assert!(distance_to_segment(middle, found.from, found.to) < 0.1);
    assert!(diagram.hit_test(Point::new(-500.0, -500.0), 8.0).is_none());
    let next = diagram.next_target(Some(line.target), true).unwrap();
    assert_eq!(next.target, diagram.hit_targets[3].target);
    let first = diagram.hit_targets[0].target;
    assert!(diagram.next_target(Some(first), false).is_none());
}

#[test]
fn messages_with_selected_entry_are_highlighted() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(40_000);
    let server = session.world().member(leader).unwrap().server().unwrap();
    let entry = Some(server.node().last_index());
    let options = DiagramOptions {
        entry,
        ..default_options(&session)
    };
    let diagram = sequence(&session, &options);
    let selected = |look| {
        let shapes = diagram.shapes.iter();
        shapes
            .filter(|shape| shape.selected && shape.style == look)
            .count()
    };
    assert_eq!(selected(ShapeStyle::Request), 2, "one append per follower");
    assert!(selected(ShapeStyle::Response) >= 2, "one ack per follower");
    assert!(diagram.count(ShapeStyle::Request) > 2, "not all selected");
}

#[test]
fn exported_svg_is_self_contained() {
    let (mut session, leader) = three_members();
    put(&mut session, leader);
    session.advance(40_000);
    let diagram = sequence(&session, &default_options(&session));
    let file = svg(&diagram, SIZE, "3 members & <more>");
    assert!(file.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\""));
    assert!(file.trim_end().ends_with("</svg>"));
    assert!(file.contains("3 members &amp; &lt;more&gt;"));
    for needs_css in ["class=", "var(", "style="] {
        assert!(!file.contains(needs_css), "found {needs_css}");
    }
    for lane in ["client A", "infra1", "infra2", "infra3"] {
        assert!(file.contains(&format!(">{lane}</text>")));
    }
    assert_eq!(file.matches("<g").count(), file.matches("</g>").count());
    assert!(file.contains("links cut"), "the legend is missing");
}

#[test]
fn labels_one_heartbeat_per_round_and_every_append() {
    let (mut session, leader) = three_members();
    session.advance(300_000);
    put(&mut session, leader);
    session.advance(60_000);
    let diagram = sequence(&session, &default_options(&session));
    let named = |prefix: &str| -> Vec<f64> {
        let labels = diagram.shapes.iter();
        let labels = labels.filter_map(|shape| match &shape.geometry {
            Geometry::Text(at, text) if text.starts_with(prefix) => Some(at.x),
            _ => None,
        });
        labels.collect()
    };
    let heartbeats = named("heartbeat");
    assert!(!heartbeats.is_empty());
    for (index, x) in heartbeats.iter().enumerate() {
        let others = &heartbeats[index + 1..];
        assert!(others.iter().all(|other| (other - x).abs() >= 120.0));
    }
    assert_eq!(named("append").len(), 2);
}

fn sequence(session: &Session, options: &DiagramOptions) -> Diagram {
    Figure::new(session, options, FigureKind::WithHeartbeats).diagram
}
