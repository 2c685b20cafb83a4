//! The operations of clients in lanes, one per key, with the faults on the same time axis, like the pictures of
//! porcupine: a bar from the call to the return, open at its end if nobody knows the result, a mark where a write takes
//! effect, and a frame around operations that contradict each other.
//!
//! It is a [`Diagram`] like that of the sequence view, with a row per member on top that shows who is leader and who is
//! down. Unlike there, operations after the playhead are drawn too (under a veil), so that they stay in sight when
//! somebody steps from one to the next.

mod auto_range;
mod bars;
mod lanes;
mod slowest;
#[cfg(test)]
mod tests;

pub use auto_range::{MIN_SPAN_US, active_range};
pub use bars::{OperationPage, operation_page};
#[expect(deprecated, reason = "released names, for programs that use them")]
pub use slowest::{Cause, Slow, slowest};

use super::keys::{clipped, escape_bytes};
use crate::member_names::Names;
use crate::packets::position_of;
use crate::sequence::lanes::{TICK_LABEL_HALF_WIDTH, draw_background, draw_markers};
use crate::sequence::{
    Diagram, Geometry, HitTarget, LaneView, Plot, Selectable, ShapeStyle, TimeWindow,
};
use crate::stage::geometry::Point;
use bars::BarPainter;
#[doc(hidden)]
pub use lanes::share_keys;
use lanes::{LaneKey, build_lanes};
use quorum_cluster::{
    Action, Address, Evidence, Observation, OperationId, TraceEventKind, Violation,
};
use quorum_raft::{NodeId, Term};
use quorum_timeline::{MemberStatus, Position, Session};

/// The height of a member's row, in pixels.
const MEMBER_ROW_PX: f64 = 15.0;
/// The height of a row of operations, and of a bar in it, in pixels.
const ROW_HEIGHT: f64 = 19.0;
const BAR_HEIGHT: f64 = 14.0;
/// The distance between two lanes, in pixels.
const LANE_GAP: f64 = 9.0;
/// If there are more members than this, those that are followers all the time are left out.
const MAX_MEMBER_ROWS: usize = 7;
/// The most characters of a key that fit beside its lane.
const KEY_CHARS: usize = 40;

/// What is to be drawn.
#[derive(Clone, PartialEq, Debug)]
pub struct OperationChartOptions {
    /// The time in sight.
    pub view: TimeWindow,
    /// Width and height of the picture, in pixels.
    pub size: (f64, f64),
    /// Only keys that begin with this are shown.
    pub prefix: String,
    /// The operation that is selected.
    pub chosen: Option<OperationId>,
}

pub fn draw_chart(session: &Session, options: &OperationChartOptions) -> Diagram {
    let plot = Plot::new(options.view, options.size);
    let mut picture = Diagram {
        playhead: plot.x(session.now()),
        ..Diagram::default()
    };
    let (names, (top, _)) = (Names::from_world(session.world()), plot.vertical_extent());
    // Leaves room for the mark of an election above the row.
    let mut y = top + 16.0;
    for (id, term) in shown_members(session, &plot) {
        picture.lanes.push(LaneView {
            of: Some(Address::Member(id)),
            name: names.member(id),
            y: y + MEMBER_ROW_PX / 2.0,
            term,
            ..LaneView::default()
        });
        y += MEMBER_ROW_PX;
    }
    draw_action_markers(&mut picture, session, &plot, (top + 4.0, &names));
    y += LANE_GAP;
    let mut lanes = build_lanes(session, options, &plot, &mut picture.left_out);
    for lane in &mut lanes {
        let rows = lane.assign_rows(&plot);
        let height = rows as f64 * ROW_HEIGHT;
        picture.lanes.push(LaneView {
            name: lane_label(&lane.key),
            y: y + height / 2.0,
            ..LaneView::default()
        });
        let edge = Geometry::Path(format!(
            "M0 {}H{}",
            (y - LANE_GAP / 2.0) as i64,
            plot.width as i64
        ));
        picture.add_shape(ShapeStyle::Grid, edge, None);
        lane.y = y;
        y += height + LANE_GAP;
    }
    picture.height = y + LANE_GAP;
    // Lines that cross all lanes go down to the end of the last one.
    let plot = Plot::new(
        options.view,
        (options.size.0, options.size.1.max(picture.height)),
    );
    let (summary, now) = (session.summary(), session.position());
    picture.axis = plot.axis();
    draw_background(
        &mut picture,
        summary,
        now.time,
        &plot,
        TICK_LABEL_HALF_WIDTH,
    );
    draw_markers(&mut picture, summary, now, &plot, false);
    BarPainter::new(session, options, &plot).draw(&mut picture, &lanes);
    picture.sort_by_layer();
    picture
}

fn lane_label(key: &LaneKey) -> String {
    match key {
        LaneKey::Range(key, end) if end.is_empty() => clipped(&escape_bytes(key), KEY_CHARS),
        LaneKey::Range(key, end) if *end == quorum_kv::prefix_end(key) && !key.is_empty() => {
            format!("{}*", clipped(&escape_bytes(key), KEY_CHARS))
        }
        LaneKey::Range(key, end) if end[..] == [0] => {
            format!("≥ {}", clipped(&escape_bytes(key), KEY_CHARS))
        }
        LaneKey::Range(key, end) => {
            let (key, end) = (escape_bytes(key), escape_bytes(end));
            format!(
                "{}…{}",
                clipped(&key, KEY_CHARS / 2),
                clipped(&end, KEY_CHARS / 2)
            )
        }
        LaneKey::None => "–".to_owned(),
    }
}

/// The members that have a row, with their terms.
fn shown_members(session: &Session, plot: &Plot) -> Vec<(NodeId, Term)> {
    let lanes = session.summary().member_timelines();
    let mut shown = Vec::new();
    for lane in lanes {
        let first = lane
            .stretches
            .partition_point(|s| s.from.time <= plot.view.start());
        let visible = lane.stretches[first.saturating_sub(1)..].iter();
        let mut visible = visible.take_while(|s| s.from.time <= plot.view.to());
        if lanes.len() <= MAX_MEMBER_ROWS || visible.any(|s| s.standing != MemberStatus::Follower) {
            shown.push((
                lane.member,
                crate::members::term_of(session.world(), lane.member),
            ));
        }
    }
    shown
}

/// Marks the actions on the time axis, except for requests.
fn draw_action_markers(
    picture: &mut Diagram,
    session: &Session,
    plot: &Plot,
    (y, names): (f64, &Names),
) {
    let events = session
        .branch_trace()
        .between(plot.view.start(), plot.view.to());
    for event in events {
        let TraceEventKind::Acted(action) = &event.fact else {
            continue;
        };
        if matches!(
            **action,
            Action::Request { .. }
                | Action::Run { .. }
                | Action::Feed { .. }
                | Action::Interrupt { .. }
        ) {
            continue;
        }
        let point = Point::new(plot.x(event.time), y);
        let marker = Geometry::Text(point.moved(0.0, 4.0), "▾".to_owned());
        picture.add_shape(ShapeStyle::Mark, marker, None);
        let spot = HitTarget {
            thing: Selectable::Deed(position_of(event)),
            from: point,
            to: point,
            description: names.event_text(event).unwrap_or_default(),
        };
        add_hit_target(picture, spot);
    }
}

/// Adds something that can be pointed at. Spots are sorted from left to right. There are few, so inserting one is
/// cheap.
fn add_hit_target(picture: &mut Diagram, spot: HitTarget) {
    let index = picture
        .spots
        .partition_point(|other| other.from.x <= spot.from.x);
    picture.spots.insert(index, spot);
}

/// The moment at which something was observed.
pub(crate) fn observed_at(evidence: &Evidence) -> Position {
    Position {
        step: evidence.step,
        time: evidence.time,
    }
}

/// The operations of a violation that contradict each other, and the others in an order that makes sense.
pub fn conflict_and_order(violation: &Violation) -> (&[OperationId], &[OperationId]) {
    fn operation_ids(claim: &Observation) -> &[OperationId] {
        match claim {
            Observation::Contradict { operations } | Observation::Ordered { operations } => {
                operations
            }
            // Two single answers contradict each other: the later one shows an older state.
            Observation::Saw { operation, .. } => std::slice::from_ref(operation),
            _ => &[],
        }
    }
    let [later, earlier] = [&violation.later, &violation.earlier];
    (operation_ids(&later.claim), operation_ids(&earlier.claim))
}

quorum_base::deprecated_aliases! {
    "MIN_SPAN_US" => pub const LEAST_US: u64 = MIN_SPAN_US;
    "OperationChartOptions" => pub type Wanted = OperationChartOptions;
    "active_range" => pub fn span(session: &quorum_timeline::Session, prefix: &str) -> Option<(quorum_sim::SimTime, quorum_sim::SimTime)> { active_range(session, prefix) }
    "conflict_and_order" => pub fn contradiction(violation: &quorum_cluster::Violation) -> (&[quorum_cluster::OperationId], &[quorum_cluster::OperationId]) { conflict_and_order(violation) }
    "draw_chart" => pub fn clients(session: &quorum_timeline::Session, options: &crate::inspector::operations::OperationChartOptions) -> crate::sequence::Diagram { draw_chart(session, options) }
}
