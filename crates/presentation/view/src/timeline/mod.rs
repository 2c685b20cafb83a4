//! The timeline as plain data: where each part of a run is in a picture of some width.
//!
//! A run can be long and a picture is not, so everything is gathered by pixels: whatever the run,
//! a picture of `w` pixels has at most `w / 2` bars in a lane and `w / 3` ticks of a kind in a row.

mod deprecated;
mod outages;
mod requests;
mod text;
mod window;

#[expect(deprecated, reason = "released names, for programs that use them")]
pub use deprecated::{
    VacancyView, comparison_words, happening_words, outline, playhead_words, under_words,
};
pub(crate) use outages::{OutageLabelsFn, leaderless_labels};
pub use outages::{OutageView, outage_summary};
pub use requests::{RequestMark, changes_with_time};
pub(crate) use requests::{describe_request, oldest_pending_request};
pub(crate) use text::{TimelineFormatter, describe_hover, describe_playhead};
pub use text::{describe_last_action, leaderless_text};
pub use window::Window;
#[doc(hidden)]
pub use {outages::outage_labels, text::decimal_places};

use quorum_base::SharedSort;
use quorum_raft::{NodeId, Term};
use quorum_sim::SimTime;
use quorum_timeline::{
    BranchId, Marker, MarkerKind, MemberStatus, Outage, Position, RunSummary, Session,
    StatusInterval,
};

/// Narrower bars than this, in pixels, are swallowed by the next one.
const MIN_BAR_WIDTH_PX: u32 = 2;

/// Ticks of a kind and lane that are nearer to each other than this, in pixels, become one.
const MIN_TICK_GAP_PX: u32 = 3;

/// As near as this to the pointer counts as under it, in pixels.
const HIT_RADIUS_PX: u32 = 5;

/// Labels of the axis are at least this far apart, in pixels.
const MIN_LABEL_GAP_PX: u64 = 90;

/// A part of a run as it is drawn in a picture of some width.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TimelineView {
    /// The part of the run.
    pub window: Window,
    /// The width of the picture in pixels.
    pub width: u32,
    /// One lane per member, in the order of the ids. One that is gone has none.
    pub lanes: Vec<LaneView>,
    /// What happened, by lane and time.
    pub ticks: Vec<TickView>,
    /// Where the network was cut: left and right edges in pixels. An open cut reaches the edge.
    pub cuts: Vec<(u32, u32)>,
    /// Where nobody could write.
    pub outages: Vec<OutageView>,
    /// Where nobody led.
    #[deprecated(
        note = "use `outages`: with a leader, too, there are times in which nobody can write"
    )]
    pub vacancies: Vec<OutageView>,
    /// Whether the run has so many requests that their marks tell something.
    pub has_marks: bool,
    /// The requests of clients.
    pub requests: Vec<RequestMark>,
    /// Where the lane of a member shows what is concluded, and not known: from here to there.
    pub concluded: Vec<(NodeId, u32, u32)>,
    /// Labels of moments: their places in pixels, and their texts.
    pub axis: Vec<(u32, String)>,
    /// All branches in the order in which they were opened; empty if there is one only.
    pub branches: Vec<BranchView>,
}

/// A member's lane.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LaneView {
    pub member: NodeId,
    /// From left to right, without gaps except while the member was removed and not running. The last bar reaches into
    /// the future.
    pub bars: Vec<BarView>,
}

/// A bar of a lane.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BarView {
    /// Its left edge in pixels.
    pub from: u32,
    /// Its right edge.
    pub to: u32,
    /// Decides the hue.
    pub term: Term,
    /// Decides the shape.
    pub standing: MemberStatus,
}

/// What happened, the most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TickKind {
    /// A property was found violated.
    Violated,
    /// A member was elected.
    Elected,
    /// A member crashed.
    Crashed,
    /// A member started again.
    Restarted,
    /// Entries were committed.
    Committed,
}

/// One or more things that happened at about one place.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TickView {
    /// Its place in pixels: that of the first of them.
    pub x: u32,
    /// The lane that it belongs to, as a position in the list of lanes; `None` if it concerns all.
    pub lane: Option<usize>,
    pub kind: TickKind,
    /// How many things happened here.
    pub count: u32,
}

/// A branch on the picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BranchView {
    pub id: BranchId,
    pub name: String,
    /// Where it left the branch before; 0 for the first.
    pub from: u32,
    /// Where it ends.
    pub to: u32,
    /// Whether the playhead is on it.
    pub current: bool,
    /// When it begins.
    pub fork: SimTime,
    /// When it ends.
    pub end: SimTime,
    /// Its actions, those before the fork included.
    pub actions: usize,
}

/// The part of the session's branch that lies in the window, in a picture of this width.
pub fn timeline(session: &Session, window: Window, width: u32) -> TimelineView {
    let end = session.end().time;
    let names = |outage: &Outage| outage_labels(outage, end);
    let mut view = TimelineView {
        branches: branches(session, window, width),
        ..lay_out(session.summary(), window, width, end, &names)
    };
    if view.has_marks && requests::is_mostly_kubernetes_traffic(session) {
        (view.has_marks, view.requests) = (false, Vec::new());
    }
    view
}

/// The same of an outline, whoever has written it. `end`: how far it goes. `names`: what an outage is called.
#[doc(hidden)]
pub fn lay_out(
    summary: &RunSummary,
    window: Window,
    width: u32,
    end: SimTime,
    names: OutageLabelsFn,
) -> TimelineView {
    let x_at = |time| window.x_at(time, width);
    let until = |to: Option<Position>| to.map_or(width, |to| x_at(to.time));
    let lanes = summary.member_timelines().iter().map(|lane| {
        let absences = summary.removals().iter();
        let removals = absences.filter(|absence| absence.member == lane.member);
        let all = status_bars(&lane.stretches, window, width);
        LaneView {
            member: lane.member,
            bars: removals.fold(all, |bars, absence| {
                subtract_range(&bars, x_at(absence.from.time), until(absence.to))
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
        cuts: cuts
            .map(|cut| (x_at(cut.from.time), until(cut.to)))
            .fold(Vec::new(), merge_band),
        outages: outages::outage_bands(summary.outages(), window, width, end, names),
        has_marks: requests::has_enough_requests(summary),
        requests: requests::request_marks(summary, window, width, end),
        axis: axis_labels(window, width),
        lanes,
        ..deprecated::with_vacancies(summary, window, width)
    }
}

fn status_bars(intervals: &[StatusInterval], window: Window, width: u32) -> Vec<BarView> {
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
                *last = status_bar(interval, last.from, width);
                continue;
            }
        }
        bars.push(status_bar(interval, from, width));
    }
    bars
}

/// The bars without what lies between these places.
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

fn status_bar(interval: &StatusInterval, from: u32, to: u32) -> BarView {
    BarView {
        from,
        to,
        term: interval.term,
        standing: interval.standing,
    }
}

fn marker_ticks(
    summary: &RunSummary,
    lanes: &[LaneView],
    window: Window,
    width: u32,
) -> Vec<TickView> {
    let mut ticks: Vec<TickView> = Vec::new();
    for mark in markers_between(summary.non_commit_markers(), window.from, window.to()) {
        let (kind, member) = tick_kind_and_member(mark.what);
        let lane = member.and_then(|id| lanes.iter().position(|lane| lane.member == id));
        let x = window.x_at(mark.at.time, width);
        let mut before = ticks.iter_mut().rev();
        match before.find(|tick| (tick.kind, tick.lane) == (kind, lane)) {
            Some(last) if x - last.x < MIN_TICK_GAP_PX => last.count += 1,
            _ => ticks.push(TickView {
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

/// The marks from a moment to another, both included.
fn markers_between(marks: &[Marker], from: SimTime, to: SimTime) -> &[Marker] {
    let first = marks.partition_point(|mark| mark.at.time < from);
    let after = marks.partition_point(|mark| mark.at.time <= to);
    &marks[first..after.max(first)]
}

/// Adds a band. Bands that touch become one.
fn merge_band(mut bands: Vec<(u32, u32)>, band: (u32, u32)) -> Vec<(u32, u32)> {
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

/// The first of 1, 2, 5, 10, 20, … that is not less than this.
pub(crate) fn nice_tick_step(min: u64) -> u64 {
    let mut step: u64 = 1;
    while step < min {
        let leading = step / 10_u64.pow(step.ilog10());
        step = if leading == 2 { step / 2 * 5 } else { step * 2 };
    }
    step
}

/// The moments on an axis that are multiples of `step` microseconds.
#[doc(hidden)]
pub fn tick_times(from: SimTime, to: SimTime, step: u64) -> impl Iterator<Item = SimTime> {
    (from.0.div_ceil(step)..=to.0 / step).map(move |n| SimTime(n * step))
}

/// All branches in the order in which they were opened; none if there is one only.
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

/// The marks near a place of the picture, the most important kind first. Commits have none: their writes do.
pub fn markers_near(summary: &RunSummary, window: Window, width: u32, x: u32) -> Vec<Marker> {
    let from = window.time_at(x.saturating_sub(HIT_RADIUS_PX), width);
    let to = window.time_at(x.saturating_add(HIT_RADIUS_PX), width);
    let mut found = markers_between(summary.non_commit_markers(), from, to).to_vec();
    found.shared_sort_by_key(|mark| (tick_kind_and_member(mark.what).0, mark.at.step));
    found.truncate(3);
    found
}

/// Whether links were cut at a moment.
pub fn is_partitioned(summary: &RunSummary, time: SimTime) -> bool {
    let mut cuts = summary.partitions().iter();
    cuts.any(|cut| cut.from.time <= time && cut.to.is_none_or(|to| time < to.time))
}

/// Where the playhead goes after a click: to the mark under the pointer, if there is one.
pub fn seek_target(
    summary: &RunSummary,
    window: Window,
    width: u32,
    x: u32,
) -> Result<Position, SimTime> {
    match markers_near(summary, window, width, x).first() {
        Some(mark) => Ok(mark.at),
        None => Err(window.time_at(x, width)),
    }
}

#[cfg(test)]
mod tests;

quorum_base::deprecated_aliases! {
    "changes_with_time" => pub fn grows(summary: &quorum_timeline::RunSummary, end: quorum_sim::SimTime) -> bool { changes_with_time(summary, end) }
    "describe_last_action" => pub fn last_action_words(session: &quorum_timeline::Session) -> Option<String> { describe_last_action(session) }
    "is_partitioned" => pub fn is_cut(summary: &quorum_timeline::RunSummary, time: quorum_sim::SimTime) -> bool { is_partitioned(summary, time) }
    "leaderless_text" => pub fn vacancy_words(duration_us: u64) -> String { leaderless_text(duration_us) }
    "markers_near" => pub fn under(summary: &quorum_timeline::RunSummary, window: crate::timeline::Window, width: u32, x: u32) -> Vec<quorum_timeline::Marker> { markers_near(summary, window, width, x) }
    "seek_target" => pub fn landing(summary: &quorum_timeline::RunSummary, window: crate::timeline::Window, width: u32, x: u32) -> Result<quorum_timeline::Position, quorum_sim::SimTime> { seek_target(summary, window, width, x) }
}
