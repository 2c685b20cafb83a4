//! The view model of the timeline: member lanes, event markers, partitions, outages and branches, laid out in pixels.
//!
//! Nearby items are merged, so the size of the result doesn't depend on the length of the run: a timeline `w` pixels
//! wide has at most `w / 2` bars per lane and `w / 3` ticks per kind and lane.

pub(crate) mod outages;
mod requests;
mod text;
mod window;

pub(crate) use outages::OutageLabelsFn;
pub(crate) use outages::outage_texts;
pub use outages::{OutageView, outage_summary};
pub use requests::{RequestMark, is_time_dependent};
pub(crate) use requests::{describe_request, oldest_pending_request};
pub use text::decimal_places;
pub(crate) use text::describe_last_action;
pub use text::leaderless_text;
pub(crate) use text::{TimelineFormatter, describe_hover, describe_playhead};
pub use window::Window;

use quorum_base::SharedSort;
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{
    BranchId, Marker, MarkerKind, MemberStatus, Position, RunSummary, Session, StatusInterval,
};

/// The minimum width of a bar in a member's lane. A narrower bar is absorbed by the next one.
const MIN_BAR_WIDTH_PX: u32 = 2;

/// The distance below which ticks of the same kind in the same lane are merged.
const MARKER_MERGE_DISTANCE_PX: u32 = 3;

/// The maximum distance from the pointer at which a marker counts as hovered.
const HIT_RADIUS_PX: u32 = 5;

/// The minimum distance between two labels of the time axis.
const MIN_LABEL_GAP_PX: u64 = 90;

/// The timeline of a simulation run, laid out for a given time range and pixel width.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TimelineView {
    /// The visible time range.
    pub window: Window,
    /// The width of the timeline, in pixels.
    pub width: u32,
    /// One lane per member, sorted by ID. Members that are absent throughout the visible range have none.
    pub lanes: Vec<LaneView>,
    /// The markers for elections, crashes, restarts and safety violations, in time order.
    pub ticks: Vec<EventTickView>,
    /// The left and right edges of each network partition, in pixels. An ongoing partition extends to the right edge.
    pub partitions: Vec<(u32, u32)>,
    /// The periods in which the cluster was unavailable for writes.
    pub outages: Vec<OutageView>,
    /// Whether the timeline shows marks for request latencies. They are hidden if the run has too few client requests.
    pub has_request_marks: bool,
    /// The latency marks of client requests.
    pub requests: Vec<RequestMark>,
    /// The parts of the lanes in which a member's status was inferred, because the real etcd logs don't state it. Each
    /// part is `(member, left x, right x)`, in pixels.
    pub inferred: Vec<(NodeId, u32, u32)>,
    /// The labels of the time axis, as x coordinate and text.
    pub axis: Vec<(u32, String)>,
    /// All branches of the run in order of creation, or empty if there is only one.
    pub branches: Vec<BranchView>,
}

/// A member's lane on the timeline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneView {
    pub member: NodeId,
    /// The member's status over time, from left to right. There are gaps only where the member was removed and not
    /// running. The last bar extends to the right edge.
    pub bars: Vec<BarView>,
}

/// A segment of a member's timeline lane, during which its status and term don't change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BarView {
    /// The left edge, in pixels.
    pub from: u32,
    /// The right edge, in pixels.
    pub to: u32,
    /// The member's Raft term, which determines the bar's colour.
    pub term: Term,
    /// The member's role or process state, which determines the bar's shape.
    pub status: MemberStatus,
}

/// The kind of event that a timeline tick marks, in order of decreasing importance.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TickKind {
    /// A safety property was violated.
    Violated,
    /// A member was elected leader.
    Elected,
    Crashed,
    Restarted,
    /// Log entries were committed.
    Committed,
}

/// A tick on the timeline, which marks one event or several nearby events of the same kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventTickView {
    /// The x coordinate of the tick's first event, in pixels.
    pub x: u32,
    /// The index of the tick's lane in [`TimelineView::lanes`], or `None` for an event of the whole cluster.
    pub lane: Option<usize>,
    pub kind: TickKind,
    /// The number of events merged into this tick.
    pub count: u32,
}

/// A branch (alternative history) of a run, as drawn on the timeline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BranchView {
    pub id: BranchId,
    pub name: String,
    /// The x coordinate at which the branch forks from its parent, or 0 for the first branch.
    pub from: u32,
    /// The x coordinate at which the branch ends.
    pub to: u32,
    /// Whether the playhead is on this branch.
    pub current: bool,
    /// The time at which the branch forks from its parent.
    pub fork: SimTime,
    /// The time at which the branch ends.
    pub end: SimTime,
    /// The number of user actions on the branch, including those before the fork.
    pub actions: usize,
}

/// Adds the branches, and removes request marks that would mislead.
pub(crate) fn add_session_details(session: &Session, view: &mut TimelineView) {
    view.branches = branches(session, view.window, view.width);
    // The writes that build a figure of the Raft paper are not about latency.
    const MAX_FIGURE_REQUESTS: usize = 50;
    let is_figure = session.world().uses_paper_preset()
        && session.branch_operations().len() <= MAX_FIGURE_REQUESTS;
    if view.has_request_marks && (is_figure || requests::is_mostly_kubernetes_traffic(session)) {
        (view.has_request_marks, view.requests) = (false, Vec::new());
    }
}

/// Lays out a timeline from the summary of a simulation run or a real incident, which ends at `end`. `labels` returns
/// the candidate labels of an outage.
pub(crate) fn lay_out(
    summary: &RunSummary,
    window: Window,
    width: u32,
    end: SimTime,
    labels: OutageLabelsFn,
) -> TimelineView {
    let x_at = |time| window.x_at(time, width);
    let until = |to: Option<Position>| to.map_or(width, |to| x_at(to.time));
    let lanes = summary.member_timelines().iter().map(|lane| {
        let absences = summary.removals().iter();
        let removals = absences.filter(|removal| removal.member == lane.member);
        let all = member_lane_bars(&lane.stretches, window, width);
        LaneView {
            member: lane.member,
            bars: removals.fold(all, |bars, removal| {
                subtract_range(&bars, x_at(removal.from.time), until(removal.to))
            }),
        }
    });
    let lanes: Vec<LaneView> = lanes.filter(|lane| !lane.bars.is_empty()).collect();
    let cuts = summary.partitions().iter().filter(|cut| {
        cut.from.time <= window.to() && cut.to.is_none_or(|to| to.time >= window.from)
    });
    TimelineView {
        window,
        width,
        ticks: marker_ticks(summary, &lanes, window, width),
        partitions: cuts
            .map(|cut| (x_at(cut.from.time), until(cut.to)))
            .fold(Vec::new(), push_or_merge_range),
        outages: outages::outage_bands(summary.outages(), window, width, end, labels),
        has_request_marks: requests::has_enough_requests(summary),
        requests: requests::request_marks(summary, window, width, end),
        axis: axis_labels(window, width),
        lanes,
        ..TimelineView::default()
    }
}

fn member_lane_bars(intervals: &[StatusInterval], window: Window, width: u32) -> Vec<BarView> {
    let before = intervals.partition_point(|interval| interval.from.time <= window.from);
    let mut bars: Vec<BarView> = Vec::new();
    for interval in &intervals[before.saturating_sub(1)..] {
        if interval.from.time > window.to() {
            break;
        }
        let from = window.x_at(interval.from.time, width);
        if let Some(last) = bars.last_mut() {
            last.to = from;
            if last.to - last.from < MIN_BAR_WIDTH_PX {
                *last = bar_for_interval(interval, last.from, width);
                continue;
            }
        }
        bars.push(bar_for_interval(interval, from, width));
    }
    bars
}

/// Returns `bars` with the pixel range `from..to` cut out.
fn subtract_range(bars: &[BarView], from: u32, to: u32) -> Vec<BarView> {
    let parts = bars.iter().flat_map(|bar| {
        let before = BarView {
            to: bar.to.min(from),
            ..*bar
        };
        let after = BarView {
            from: bar.from.max(to),
            ..*bar
        };
        [before, after]
    });
    parts.filter(|bar| bar.from < bar.to).collect()
}

fn bar_for_interval(interval: &StatusInterval, from: u32, to: u32) -> BarView {
    BarView {
        from,
        to,
        term: interval.term,
        status: interval.standing,
    }
}

fn marker_ticks(
    summary: &RunSummary,
    lanes: &[LaneView],
    window: Window,
    width: u32,
) -> Vec<EventTickView> {
    let mut ticks: Vec<EventTickView> = Vec::new();
    for marker in markers_between(summary.non_commit_markers(), window.from, window.to()) {
        let (kind, member) = tick_kind_and_member(marker.what);
        let lane = member.and_then(|id| lanes.iter().position(|lane| lane.member == id));
        let x = window.x_at(marker.at.time, width);
        let mut before = ticks.iter_mut().rev();
        match before.find(|tick| (tick.kind, tick.lane) == (kind, lane)) {
            Some(last) if x - last.x < MARKER_MERGE_DISTANCE_PX => last.count += 1,
            _ => ticks.push(EventTickView {
                x,
                lane,
                kind,
                count: 1,
            }),
        }
    }
    ticks
}

fn tick_kind_and_member(kind: MarkerKind) -> (TickKind, Option<NodeId>) {
    match kind {
        MarkerKind::Elected(member, _) => (TickKind::Elected, Some(member)),
        MarkerKind::Crashed(member) => (TickKind::Crashed, Some(member)),
        MarkerKind::Restarted(member) => (TickKind::Restarted, Some(member)),
        MarkerKind::Committed(_) => (TickKind::Committed, None),
        MarkerKind::Violated => (TickKind::Violated, None),
    }
}

/// Returns the markers in the time range `from..=to`.
fn markers_between(markers: &[Marker], from: SimTime, to: SimTime) -> &[Marker] {
    let first = markers.partition_point(|marker| marker.at.time < from);
    let after = markers.partition_point(|marker| marker.at.time <= to);
    &markers[first..after.max(first)]
}

/// Appends a `(left, right)` band, merging it with the previous band if they touch.
fn push_or_merge_range(mut bands: Vec<(u32, u32)>, band: (u32, u32)) -> Vec<(u32, u32)> {
    match bands.last_mut().filter(|last| last.1 >= band.0) {
        Some(last) => last.1 = last.1.max(band.1),
        None => bands.push(band),
    }
    bands
}

fn axis_labels(window: Window, width: u32) -> Vec<(u32, String)> {
    let labels = (u64::from(width) / MIN_LABEL_GAP_PX).max(1);
    let step = nice_tick_step(window.span_us.div_ceil(labels));
    let label = |time: SimTime| (window.x_at(time, width), text::format_seconds(time.0, step));
    tick_times(window.from, window.to(), step)
        .map(label)
        .collect()
}

/// Returns the smallest number of the sequence 1, 2, 5, 10, 20, … that is at least `min`.
pub(crate) fn nice_tick_step(min: u64) -> u64 {
    let mut step: u64 = 1;
    while step < min {
        let leading = step / 10_u64.pow(step.ilog10());
        step = if leading == 2 { step / 2 * 5 } else { step * 2 };
    }
    step
}

/// Returns the times in `from..=to` that are multiples of `step` microseconds.
pub fn tick_times(from: SimTime, to: SimTime, step: u64) -> impl Iterator<Item = SimTime> {
    (from.0.div_ceil(step)..=to.0 / step).map(move |n| SimTime(n * step))
}

/// Lays out all branches of the run in order of creation. Returns an empty list if there is only one.
pub fn branches(session: &Session, window: Window, width: u32) -> Vec<BranchView> {
    let current = session.current_branch();
    let views = session.branches().map(|branch| BranchView {
        from: window.x_at(branch.fork.time, width),
        to: window.x_at(branch.end.time, width),
        current: branch.id == current,
        id: branch.id,
        name: branch.name,
        fork: branch.fork.time,
        end: branch.end.time,
        actions: branch.actions,
    });
    let views: Vec<BranchView> = views.collect();
    if views.len() > 1 { views } else { Vec::new() }
}

/// Returns up to three timeline markers near `x`, most important first. Commit markers are excluded, because the
/// timeline already shows each write as a request latency mark.
pub(crate) fn markers_near(
    summary: &RunSummary,
    window: Window,
    width: u32,
    x: u32,
) -> Vec<Marker> {
    let from = window.time_at(x.saturating_sub(HIT_RADIUS_PX), width);
    let to = window.time_at(x.saturating_add(HIT_RADIUS_PX), width);
    let mut found = markers_between(summary.non_commit_markers(), from, to).to_vec();
    found.shared_sort_by_key(|marker| (tick_kind_and_member(marker.what).0, marker.at.step));
    found.truncate(3);
    found
}

/// Returns whether any network link was cut at `time`.
pub(crate) fn is_partitioned(summary: &RunSummary, time: SimTime) -> bool {
    let mut cuts = summary.partitions().iter();
    cuts.any(|cut| cut.from.time <= time && cut.to.is_none_or(|to| time < to.time))
}

/// Returns the seek target of a click on the timeline at `x`: `Ok` with the position of the marker under the pointer,
/// or `Err` with the time at `x` if there is no marker.
pub fn seek_target(
    summary: &RunSummary,
    window: Window,
    width: u32,
    x: u32,
) -> Result<Position, SimTime> {
    match markers_near(summary, window, width, x).first() {
        Some(marker) => Ok(marker.at),
        None => Err(window.time_at(x, width)),
    }
}

#[cfg(test)]
mod tests;
