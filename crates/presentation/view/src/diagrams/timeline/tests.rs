//! Tests of the timeline's layout, texts and zooming.

use super::*;
use crate::model::member_names::Names;
use crate::text::wording::names::format_duration;
use quorum_cluster::{Action, Links, WorldOptions};
use quorum_timeline::{Comparison, Difference, MemberAttribute, Position, StepFilter};
use quorum_words::tr;

const WIDTH: u32 = 1000;

fn session() -> Session {
    Session::new(WorldOptions::with_members(5), 7).unwrap()
}

/// Calls `describe` with a formatter that uses the default member names.
fn with_formatter(session: &Session, describe: &dyn Fn(&TimelineFormatter) -> String) -> String {
    let end = session.end().time;
    describe(&TimelineFormatter {
        format_time: &|at| at.to_string(),
        describe_marker: &|marker| Names::default().describe_marker(marker.what),
        label_outage: &|outage| outage_texts(outage, end),
        end,
    })
}

fn hover_text(session: &Session, view: &TimelineView, x: u32) -> String {
    let summary = session.summary();
    with_formatter(session, &|fmt| describe_hover(summary, fmt, view, x))
}

fn playhead_text(session: &Session) -> String {
    let (summary, now) = (session.summary(), session.now());
    with_formatter(session, &|fmt| describe_playhead(summary, fmt, now))
}

fn full_timeline(session: &Session) -> TimelineView {
    let window = Window::full(session.latest_end_time());
    <dyn crate::Scene>::timeline(session, window, WIDTH)
}

/// Returns a run with an election, a crash and restart of the leader, and a partition that heals.
fn eventful_session() -> Session {
    let mut session = session();
    assert!(session.step_forward(StepFilter::Election));
    let leader = session.world().leader().unwrap().id();
    session.advance(300_000);
    session.act(Action::Crash { member: leader }).unwrap();
    session.advance(2_000_000);
    session.act(Action::Restart { member: leader }).unwrap();
    session.advance(300_000);
    let groups = vec![vec![NodeId(1), NodeId(2)]];
    session.act(Action::Partition { groups }).unwrap();
    session.advance(700_000);
    session.act(Action::Heal).unwrap();
    session.advance(500_000);
    session
}

#[test]
fn lanes_have_no_gaps_and_show_member_terms() {
    let session = eventful_session();
    let view = full_timeline(&session);
    assert_eq!(view.lanes.len(), 5);
    for lane in &view.lanes {
        assert_eq!(lane.bars[0].from, 0);
        assert_eq!(lane.bars.last().unwrap().to, WIDTH);
        for pair in lane.bars.windows(2) {
            assert_eq!(pair[0].to, pair[1].from);
        }
        let member = session.world().member(lane.member).unwrap();
        let term = member.server().unwrap().node().term();
        assert_eq!(lane.bars.last().unwrap().term, term);
    }
    let leaders = view.lanes.iter().filter(|lane| {
        let last = lane.bars.last().unwrap();
        last.status == MemberStatus::Leader
    });
    assert_eq!(leaders.count(), 1);
}

#[test]
fn elections_crashes_and_restarts_have_ticks_in_their_lanes() {
    let session = eventful_session();
    let view = full_timeline(&session);
    let ticks = |kind| view.ticks.iter().filter(move |tick| tick.kind == kind);
    assert!(ticks(TickKind::Elected).count() >= 2);
    assert_eq!(ticks(TickKind::Crashed).count(), 1);
    assert_eq!(ticks(TickKind::Restarted).count(), 1);
    let first_leader = ticks(TickKind::Elected).next().unwrap().lane;
    assert_eq!(ticks(TickKind::Crashed).next().unwrap().lane, first_leader);
    // Commits have no ticks, because the latency marks of the writes represent them.
    assert_eq!(ticks(TickKind::Committed).count(), 0);
    assert_eq!(ticks(TickKind::Violated).count(), 0);
}

#[test]
fn outage_band_is_labelled_with_its_duration() {
    let session = eventful_session();
    let view = full_timeline(&session);
    let all = session.summary().outages();
    let crash = session.summary().markers().iter();
    let crash = crash.filter(|mark| matches!(mark.what, MarkerKind::Crashed(_)));
    assert_eq!(Some(all[1].from), crash.map(|mark| mark.at).next());
    let lasted = format_duration(all[1].duration_us(session.end().time));
    let name = format!("write outage · {lasted}");
    let zoomed = |widths: u64| Window {
        from: all[1].from.time,
        span_us: widths * all[1].duration_us(session.end().time),
    };
    for (widths, label) in [(2, &*name), (20, &*lasted), (100, "")] {
        let near = <dyn crate::Scene>::timeline(&session, zoomed(widths), WIDTH);
        assert_eq!(near.outages[0].label, label);
        assert!(near.outages[0].to.abs_diff(WIDTH / widths as u32) <= 1);
    }
    let start = Window {
        from: SimTime::ZERO,
        span_us: 1_000_000,
    };
    let label = <dyn crate::Scene>::timeline(&session, start, WIDTH).outages[0]
        .label
        .clone();
    assert!(label.starts_with("starting up · "), "{label}");
    assert!(view.outages.iter().all(|outage| outage.from < outage.to));
    let near = <dyn crate::Scene>::timeline(&session, zoomed(2), WIDTH);
    let text = hover_text(&session, &near, WIDTH / 4);
    assert!(text.contains(&name), "{text}");
    let text = hover_text(&session, &near, WIDTH * 3 / 4);
    assert!(!text.contains("outage"), "{text}");
}

#[test]
fn ongoing_outage_is_labelled_with_duration_so_far() {
    let mut session = session();
    session.advance(3_000_000);
    let summary = |session: &Session| outage_summary(session.summary(), session.end().time);
    assert_eq!(summary(&session), None, "startup is not an outage");
    assert!(!is_time_dependent(session.summary(), session.now()));
    let leader = session.world().leader().unwrap().id();
    let links = Links::Of(leader);
    let window = Window {
        from: session.now(),
        span_us: 200_000,
    };
    session.act(Action::CutLinks { links }).unwrap();
    session.advance(2_000);
    let last = <dyn crate::Scene>::timeline(&session, window, WIDTH)
        .outages
        .pop()
        .unwrap();
    assert_eq!((last.to, &*last.label), (WIDTH, ""), "no label fits yet");
    assert!(is_time_dependent(session.summary(), session.now()));
    session.advance(98_000);
    let (from, end) = (session.summary().outages()[1].from, session.end().time);
    let lasted = format_duration(end.since(from.time));
    let name = format!("write outage · {lasted}");
    assert_eq!(
        <dyn crate::Scene>::timeline(&session, window, WIDTH).outages[0].label,
        name
    );
    let later = hover_text(&session, &full_timeline(&session), WIDTH - 1);
    assert!(!later.contains("outage"), "after the run's end: {later}");
    let summary = summary(&session).unwrap();
    let prefix = format!("Writes unavailable for {lasted} out of ");
    assert!(summary.starts_with(&prefix), "{summary}");
    let playhead = playhead_text(&session);
    assert!(playhead.ends_with(&format!(" · {name}")), "{playhead}");
}

#[test]
fn partition_band_ends_at_heal() {
    let session = eventful_session();
    let view = full_timeline(&session);
    let [(from, to)] = view.partitions[..] else {
        panic!("expected one band: {:?}", view.partitions);
    };
    let cut = view.window.time_at(from, WIDTH);
    let healed = view.window.time_at(to, WIDTH);
    assert!(healed.since(cut).abs_diff(700_000) < 10_000);
}

#[test]
fn ongoing_partition_reaches_right_edge() {
    let mut session = eventful_session();
    let groups = vec![vec![NodeId(1)]];
    session.act(Action::Partition { groups }).unwrap();
    session.advance(1_000);
    assert_eq!(full_timeline(&session).partitions.last().unwrap().1, WIDTH);
}

#[test]
fn bar_and_tick_counts_are_bounded_by_width() {
    let mut session = session();
    for round in 0..300 {
        let member = NodeId(round % 5 + 1);
        session.act(Action::Crash { member }).unwrap();
        session.advance(5_000);
        session.act(Action::Restart { member }).unwrap();
        session.advance(15_000);
    }
    let view = <dyn crate::Scene>::timeline(&session, Window::full(session.end().time), 200);
    let marks = session.summary().non_commit_markers().len();
    assert!(marks > 400, "{marks}");
    for lane in &view.lanes {
        assert!(lane.bars.len() <= 100, "{}", lane.bars.len());
        let wide = |bar: &BarView| bar.to - bar.from >= MIN_BAR_WIDTH_PX;
        let inner = &lane.bars[..lane.bars.len() - 1];
        assert!(inner.iter().all(wide));
    }
    let crashes = view
        .ticks
        .iter()
        .filter(|tick| tick.kind == TickKind::Crashed);
    let counted: u32 = view.ticks.iter().map(|tick| tick.count).sum();
    assert!(crashes.count() <= 5 * 67);
    assert_eq!(counted as usize, marks, "every marker must be counted");
}

#[test]
fn only_what_is_in_the_window_is_drawn() {
    let session = eventful_session();
    let all = full_timeline(&session);
    let crash = session
        .summary()
        .markers()
        .iter()
        .find(|mark| matches!(mark.what, MarkerKind::Crashed(_)))
        .unwrap();
    let window = Window {
        from: SimTime(crash.at.time.0 - 1_000),
        span_us: 2_000,
    };
    let near = <dyn crate::Scene>::timeline(&session, window, WIDTH);
    assert!(near.ticks.len() < all.ticks.len());
    let tick = near
        .ticks
        .iter()
        .find(|tick| tick.kind == TickKind::Crashed);
    assert_eq!(tick.unwrap().x, 500);
    assert!(near.partitions.is_empty());
}

#[test]
fn hover_text_describes_marker_and_partition() {
    let session = eventful_session();
    let view = full_timeline(&session);
    let tick = view
        .ticks
        .iter()
        .find(|tick| tick.kind == TickKind::Crashed);
    let tick = tick.unwrap();
    let text = hover_text(&session, &view, tick.x + 2);
    assert!(text.contains("crashed"), "{text}");
    assert!(text.contains(" s"), "{text}");
    let (from, to) = view.partitions[0];
    let text = hover_text(&session, &view, from.midpoint(to));
    assert!(text.contains(tr!("time.cut")), "{text}");
    let target = seek_target(session.summary(), view.window, WIDTH, tick.x + 2);
    assert!(target.is_ok());
}

#[test]
fn click_away_from_markers_seeks_to_its_time() {
    let session = session();
    let window = Window::full(SimTime::ZERO);
    let target = seek_target(session.summary(), window, WIDTH, 900);
    assert_eq!(target, Err(window.time_at(900, WIDTH)));
}

#[test]
fn branches_are_drawn_once_there_are_two() {
    let mut session = eventful_session();
    assert!(full_timeline(&session).branches.is_empty());
    session.seek(SimTime(1_000_000));
    session.act(Action::Heal).unwrap_err();
    let groups = vec![vec![NodeId(3)]];
    session.act(Action::Partition { groups }).unwrap();
    let view = full_timeline(&session);
    let [main, new] = &view.branches[..] else {
        panic!("expected two branches");
    };
    assert!(!main.current && new.current);
    assert_eq!(new.from, view.window.x_at(SimTime(1_000_000), WIDTH));
    assert!(main.to > new.to);
    let ticks = view.ticks.iter();
    let crashes = ticks.filter(|tick| tick.kind == TickKind::Crashed);
    assert!(crashes.count() <= 1, "only this branch's crashes");
    assert!(view.partitions.len() == 1, "only this branch's partition");
}

#[test]
fn comparison_lists_divergence_and_differences() {
    let mut session = eventful_session();
    let main = session.current_branch();
    session.seek(SimTime(1_000_000));
    session.act(Action::Crash { member: NodeId(5) }).unwrap();
    session.advance(50_000);
    let other = session.current_branch();
    let at = session.now();
    let comparison = session.compare_branches(main, other, at).unwrap();
    let lines = Names::default().describe_branch_comparison(&comparison, "main", "branch 2", at);
    assert!(lines[0].contains("1.0"), "{lines:?}");
    assert!(lines[1].starts_with("main: "), "{lines:?}");
    assert!(lines[2].starts_with("branch 2: "), "{lines:?}");
    assert!(lines[2].contains("infra5"), "{lines:?}");
    let is_crash = |line: &String| line.contains("crashed in branch 2");
    assert!(lines.iter().any(is_crash), "{lines:?}");
    let same = session.compare_branches(main, main, at).unwrap();
    let lines = Names::default().describe_branch_comparison(&same, "main", "main", at);
    assert_eq!(lines.len(), 1);
}

#[test]
fn comparison_omits_other_attributes_of_crashed_member() {
    let diff = |member, aspect, first: Option<&str>, second: Option<&str>| Difference {
        member: NodeId(member),
        aspect,
        first: first.map(str::to_owned),
        second: second.map(str::to_owned),
    };
    let comparison = Comparison {
        first_difference: Some(Position::START),
        facts: [Vec::new(), Vec::new()],
        differences: vec![
            diff(1, MemberAttribute::Leader, Some("infra2"), None),
            diff(
                2,
                MemberAttribute::Running,
                Some("running"),
                Some("crashed"),
            ),
            diff(2, MemberAttribute::Term, Some("3"), None),
        ],
    };
    let lines =
        Names::default().describe_branch_comparison(&comparison, "main", "branch 2", SimTime(0));
    let about = |member: &str| {
        lines[3..]
            .iter()
            .filter(|line| line.contains(member))
            .count()
    };
    // The second line names infra2 as the leader of infra1.
    assert_eq!((lines.len(), about("infra1"), about("infra2")), (6, 1, 2));
}

#[test]
fn playhead_text_includes_last_marker() {
    let mut session = eventful_session();
    let crash = session.summary().markers().iter();
    let mut crash = crash.filter(|mark| matches!(mark.what, MarkerKind::Crashed(_)));
    let crash = crash.next_back().unwrap().at;
    session.seek_step(crash.step);
    let now = session.now();
    let text = playhead_text(&session);
    assert!(text.contains("crashed"), "{text}");
    assert!(text.starts_with(&now.to_string()), "{text}");
}

#[test]
fn window_zooms_around_anchor_and_stays_within_run() {
    let full = Window::full(SimTime(600_000_000));
    assert!(full.span_us >= 600_000_000);
    let around = SimTime(300_000_000);
    let near = full.zoomed(4, around, full).unwrap();
    let far_off = full
        .x_at(around, 10_000)
        .abs_diff(near.x_at(around, 10_000));
    assert!(far_off <= 1, "{far_off}");
    assert_eq!(near.zoomed(-20, around, full), None);
    let nearest = near.zoomed(100, around, full).unwrap();
    assert_eq!(nearest.span_us, 1_000);
    assert!(nearest.from <= around && around <= nearest.to());
    let right = near.panned(100_000, full);
    assert_eq!(right.to(), full.to());
    assert_eq!(near.panned(-100_000, full).from, SimTime::ZERO);
    assert_eq!(near.panned_to_include(around, full), near);
    let shown = near.panned_to_include(SimTime(10_000_000), full);
    assert!(shown.from <= SimTime(10_000_000) && SimTime(10_000_000) <= shown.to());
}

#[test]
fn x_at_and_time_at_are_inverse() {
    let window = Window {
        from: SimTime(5_000_000),
        span_us: 3_000_000,
    };
    for x in [0, 1, 500, 999, 1000] {
        assert!(window.x_at(window.time_at(x, WIDTH), WIDTH).abs_diff(x) <= 1);
    }
    assert_eq!(window.x_at(SimTime(0), WIDTH), 0);
    assert_eq!(window.x_at(SimTime(u64::MAX), WIDTH), WIDTH);
}

#[test]
fn axis_labels_are_round_and_spaced() {
    let mut session = session();
    session.advance(12_000_000);
    let view = full_timeline(&session);
    let labels: Vec<&str> = view.axis.iter().map(|(_, text)| text.as_str()).collect();
    assert!(labels.starts_with(&["0 s", "2 s", "4 s"]), "{labels:?}");
    for pair in view.axis.windows(2) {
        assert!(u64::from(pair[1].0 - pair[0].0) >= MIN_LABEL_GAP_PX);
    }
    let near = Window {
        from: SimTime(1_234_000),
        span_us: 10_000,
    };
    let view = <dyn crate::Scene>::timeline(&session, near, WIDTH);
    assert_eq!(view.axis[0].1, "1.234 s");
    assert_eq!(view.axis[1].1, "1.235 s");
}

#[test]
fn short_outage_stays_visible_in_long_run() {
    let (mut session, member) = crate::test_support::three_members();
    session.advance(100_000_000);
    let crashed = session.now();
    session.act(Action::Crash { member }).unwrap();
    session.advance(100_000_000);
    let window = Window::full(session.end().time);
    let band = <dyn crate::Scene>::timeline(&session, window, 100)
        .outages
        .pop()
        .unwrap();
    let from = window.x_at(crashed, 100);
    assert_eq!((band.from, band.to), (from, from + 2));
}
