//! The operation chart: a history of client operations in the style of the Porcupine linearizability checker.
//!
//! Each key has a horizontal lane. Each operation is a bar from invocation to completion, open-ended if the outcome is
//! unknown. A marker shows when a write was applied, and operations that contradict each other are outlined. Operations
//! after the playhead are drawn dimmed, so that they stay visible while the user steps through them.
//!
//! The chart is built as a [`Diagram`]. It also shows injected faults, and when each member is leader or down.

mod auto_range;
mod bars;
pub(crate) mod lanes;
#[cfg(test)]
mod tests;

pub use auto_range::{MIN_SPAN_US, active_range};
pub use bars::{OperationDetails, operation_details};

use super::keys::{clipped, escape_bytes};
use crate::diagrams::sequence::lanes::{TICK_LABEL_HALF_WIDTH, draw_grid_and_lanes, draw_markers};
use crate::diagrams::sequence::{
    Diagram, Geometry, HitTarget, LaneView, Plot, Selectable, ShapeStyle, TimeWindow,
};
use crate::diagrams::stage::geometry::Point;
use crate::model::member_names::Names;
use crate::model::members::term_of;
use crate::model::packets::event_timeline_position;
use bars::BarPainter;
pub use lanes::have_common_key;
use lanes::{LaneKey, build_lanes};
use quorum_cluster::{
    Action, Address, Evidence, Observation, OperationId, TraceEventKind, Violation,
};
use quorum_raft::{NodeId, Term};
use quorum_timeline::{MemberStatus, Position, Session};

/// The height of a member's row, in pixels.
const MEMBER_ROW_PX: f64 = 15.0;
/// The height of a row of operation bars, in pixels.
const ROW_HEIGHT: f64 = 19.0;
const BAR_HEIGHT: f64 = 14.0;
/// The gap between two lanes, in pixels.
const KEY_LANE_GAP: f64 = 9.0;
/// In clusters larger than this, the chart omits members that are followers throughout the visible time range.
const MAX_MEMBER_ROWS: usize = 7;
/// The maximum number of characters in a lane's label.
const MAX_KEY_LABEL_CHARS: usize = 40;

/// Options for drawing the chart of client operations.
#[derive(Clone, PartialEq, Debug)]
pub struct OperationChartOptions {
    /// The visible time range.
    pub window: TimeWindow,
    /// The width and height of the chart, in pixels.
    pub size: (f64, f64),
    /// The prefix that a key must have to be shown.
    pub prefix: String,
    /// The selected operation.
    pub selected: Option<OperationId>,
}

pub fn draw_chart(session: &Session, options: &OperationChartOptions) -> Diagram {
    let plot = Plot::new(options.window, options.size);
    let mut chart = Diagram {
        playhead: plot.x(session.now()),
        ..Diagram::default()
    };
    let (names, (top, _)) = (Names::from_world(session.world()), plot.vertical_extent());
    // Leaves space for an election marker above the first row.
    let mut y = top + 16.0;
    for (id, term) in shown_members(session, &plot) {
        chart.lanes.push(LaneView {
            address: Some(Address::Member(id)),
            name: names.member(id),
            y: y + MEMBER_ROW_PX / 2.0,
            term,
            ..LaneView::default()
        });
        y += MEMBER_ROW_PX;
    }
    draw_action_markers(&mut chart, session, &plot, top + 4.0, &names);
    y += KEY_LANE_GAP;
    let mut lanes = build_lanes(session, options, &plot, &mut chart.omitted);
    for lane in &mut lanes {
        let height = lane.assign_rows(&plot) as f64 * ROW_HEIGHT;
        chart.lanes.push(LaneView {
            name: key_label(&lane.key),
            y: y + height / 2.0,
            ..LaneView::default()
        });
        let edge = format!(
            "M0 {}H{}",
            (y - KEY_LANE_GAP / 2.0) as i64,
            plot.width as i64
        );
        chart.add_shape(ShapeStyle::Grid, Geometry::Path(edge), None);
        lane.y = y;
        y += height + KEY_LANE_GAP;
    }
    chart.height = y + KEY_LANE_GAP;
    // Lines that cross all lanes extend to the bottom of the last lane.
    let (width, height) = options.size;
    let plot = Plot::new(options.window, (width, height.max(chart.height)));
    let (summary, now) = (session.summary(), session.position());
    chart.axis = plot.axis();
    draw_grid_and_lanes(&mut chart, summary, now.time, &plot, TICK_LABEL_HALF_WIDTH);
    draw_markers(&mut chart, summary, now, &plot, false);
    BarPainter::new(session, options, &plot).draw_lanes(&mut chart, &lanes);
    chart.sort_by_layer();
    chart
}

fn key_label(key: &LaneKey) -> String {
    let LaneKey::Range(key, end) = key else {
        return "–".to_owned();
    };
    let text = |bytes: &[u8], max_chars| clipped(&escape_bytes(bytes), max_chars);
    if end.is_empty() {
        text(key, MAX_KEY_LABEL_CHARS)
    } else if *end == quorum_kv::prefix_end(key) && !key.is_empty() {
        format!("{}*", text(key, MAX_KEY_LABEL_CHARS))
    } else if end[..] == [0] {
        format!("≥ {}", text(key, MAX_KEY_LABEL_CHARS))
    } else {
        format!(
            "{}…{}",
            text(key, MAX_KEY_LABEL_CHARS / 2),
            text(end, MAX_KEY_LABEL_CHARS / 2)
        )
    }
}

/// Returns the members that get a row in the operation chart, each with its term.
fn shown_members(session: &Session, plot: &Plot) -> Vec<(NodeId, Term)> {
    let lanes = session.summary().member_timelines();
    let mut shown = Vec::new();
    for lane in lanes {
        let intervals = &lane.stretches;
        let first = intervals.partition_point(|s| s.from.time <= plot.window.start());
        let visible = intervals[first.saturating_sub(1)..].iter();
        let mut visible = visible.take_while(|s| s.from.time <= plot.window.to());
        if lanes.len() <= MAX_MEMBER_ROWS || visible.any(|s| s.standing != MemberStatus::Follower) {
            shown.push((lane.member, term_of(session.world(), lane.member)));
        }
    }
    shown
}

/// Marks user actions, such as injected faults, on the time axis. Skips client requests and `etcdctl` commands.
fn draw_action_markers(chart: &mut Diagram, session: &Session, plot: &Plot, y: f64, names: &Names) {
    let trace = session.branch_trace();
    for event in trace.between(plot.window.start(), plot.window.to()) {
        let TraceEventKind::Acted(action) = &event.fact else {
            continue;
        };
        if action.is_scheduling_decision()
            || matches!(
                **action,
                Action::Request { .. }
                    | Action::Run { .. }
                    | Action::Feed { .. }
                    | Action::Interrupt { .. }
            )
        {
            continue;
        }
        let point = Point::new(plot.x(event.time), y);
        let marker = Geometry::Text(point.moved(0.0, 4.0), "▾".to_owned());
        chart.add_shape(ShapeStyle::MarkerLabel, marker, None);
        let target = HitTarget {
            target: Selectable::Action(event_timeline_position(event)),
            from: point,
            to: point,
            description: names.event_text(event).unwrap_or_default(),
        };
        add_hit_target(chart, target);
    }
}

/// Adds a clickable element to the chart, keeping the elements sorted by x. The list is short, so insertion is cheap.
fn add_hit_target(chart: &mut Diagram, target: HitTarget) {
    let targets = &mut chart.hit_targets;
    let index = targets.partition_point(|other| other.from.x <= target.from.x);
    targets.insert(index, target);
}

/// Returns the timeline position at which a piece of evidence for a safety violation was observed.
pub(crate) fn evidence_position(evidence: &Evidence) -> Position {
    Position {
        step: evidence.step,
        time: evidence.time,
    }
}

/// Returns two lists of client operations for a safety violation. The first holds the operations whose responses are
/// inconsistent. The second holds earlier operations that were still consistent, in linearization order.
pub(crate) fn conflicting_and_linearized_ops(
    violation: &Violation,
) -> (&[OperationId], &[OperationId]) {
    fn operation_ids(claim: &Observation) -> &[OperationId] {
        match claim {
            Observation::Contradict { operations } | Observation::Ordered { operations } => {
                operations
            }
            // Two individual responses contradict each other: the later one shows an older state.
            Observation::Saw { operation, .. } => std::slice::from_ref(operation),
            _ => &[],
        }
    }
    let [later, earlier] = [&violation.later, &violation.earlier];
    (operation_ids(&later.claim), operation_ids(&earlier.claim))
}
