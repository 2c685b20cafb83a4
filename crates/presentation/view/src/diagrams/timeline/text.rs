//! Text for the timeline: hover and playhead descriptions, axis labels and branch comparisons.

use super::{OutageLabelsFn, TimelineView, is_partitioned, markers_near};
use crate::model::member_names::Names;
use crate::text::wording::names::format_duration;
use quorum_cluster::TraceEvent;
use quorum_raft::Term;
use quorum_sim::SimTime;
use quorum_timeline::{
    Comparison, Difference, Marker, MarkerKind, MemberAttribute, Outage, RunSummary, Session,
};
use quorum_words::tr;

impl Names {
    /// Describes a timeline marker as a clause, e.g. `infra4 is elected leader of term 3`.
    pub fn describe_marker(&self, kind: MarkerKind) -> String {
        match kind {
            MarkerKind::Elected(member, term) => {
                tr!("time.elected", member = self.member(member), term = term)
            }
            MarkerKind::Crashed(member) => tr!("time.crashed", member = self.member(member)),
            MarkerKind::Restarted(member) => tr!("time.restarted", member = self.member(member)),
            MarkerKind::Committed(index) => tr!("time.committed", index = index),
            MarkerKind::Violated => tr!("time.violated").to_owned(),
        }
    }
}

/// Returns the label of a leaderless period, e.g. `no leader for 1.6 s`.
pub fn leaderless_text(duration_us: u64) -> String {
    tr!("time.vacant-for", time = format_duration(duration_us))
}

/// Callbacks that format a timeline's times, markers and outages. They let the same timeline code describe either a
/// simulation run or an incident read from real etcd logs.
pub(crate) struct TimelineFormatter<'a> {
    pub format_time: &'a dyn Fn(SimTime) -> String,
    pub describe_marker: &'a dyn Fn(&Marker) -> String,
    pub label_outage: OutageLabelsFn<'a>,
    /// The time at which the timeline's data ends.
    pub end: SimTime,
}

impl TimelineFormatter<'_> {
    /// Describes the network partition and the write outage in effect at `time`, if any.
    fn describe_faults_at(&self, summary: &RunSummary, time: SimTime) -> Vec<String> {
        let is_over = |outage: &&Outage| outage.to.is_some_and(|to| to.time <= time);
        let outages = summary.outages();
        let started = outages.partition_point(|outage| outage.from.time <= time);
        let outage = outages[..started].last().filter(|outage| !is_over(outage));
        let cut = is_partitioned(summary, time).then(|| tr!("time.cut").to_owned());
        let outage = outage.filter(|it| it.to.is_some() || time <= self.end);
        let longest = outage.and_then(|it| (self.label_outage)(it).into_iter().next());
        cut.into_iter().chain(longest).collect()
    }
}

/// Returns the timeline's hover text at `x`: the time, followed by nearby markers and any partition or outage.
pub(crate) fn describe_hover(
    summary: &RunSummary,
    formatter: &TimelineFormatter,
    view: &TimelineView,
    x: u32,
) -> String {
    let (window, width) = (view.window, view.width);
    let markers = markers_near(summary, window, width, x);
    let time = markers
        .first()
        .map_or(window.time_at(x, width), |marker| marker.at.time);
    let mut parts = vec![(formatter.format_time)(time)];
    for marker in &markers {
        parts.push((formatter.describe_marker)(marker));
    }
    parts.extend(formatter.describe_faults_at(summary, time));
    parts.join(" · ")
}

/// Describes the playhead: its time, the latest marker up to it, and any partition or outage in effect.
pub(crate) fn describe_playhead(
    summary: &RunSummary,
    formatter: &TimelineFormatter,
    now: SimTime,
) -> String {
    let [at, end] = [now, formatter.end].map(formatter.format_time);
    let mut text = tr!("time.playhead", now = at, end = end);
    if let Some(last) = summary.last_marker_at_or_before(now) {
        text += &tr!("time.last", what = (formatter.describe_marker)(last));
    }
    let state = formatter.describe_faults_at(summary, now);
    [vec![text], state].concat().join(" · ")
}

/// Describes the last user action before the playhead, which is the one that undo reverts, e.g. `infra2 crashed`.
pub(crate) fn describe_last_action(session: &Session) -> Option<String> {
    let action = session.last_action()?;
    let trace = session.branch_trace();
    let mut events = trace
        .between(action.time, action.time.after(1))
        .filter(|event| event.step == action.step);
    let names = Names::from_world(session.world());
    let text = events.find_map(|event| names.event_text(event));
    Some(text.unwrap_or_default())
}

impl Names {
    /// Describes a trace event as plain text.
    pub fn event_text(&self, event: &TraceEvent) -> Option<String> {
        let described = self.describe(event, &|_| Term(0))?;
        Some(self.plain_text(&described.spans))
    }

    /// Describes the differences between two branches (alternative histories) of a simulation run, one sentence per
    /// line. `first` and `second` are the branches' names, and `at` is the time at which they were compared.
    pub fn describe_branch_comparison(
        &self,
        comparison: &Comparison,
        first: &str,
        second: &str,
        at: SimTime,
    ) -> Vec<String> {
        let Some(fork) = comparison.first_difference else {
            return vec![tr!("time.same").to_owned()];
        };
        let mut lines = vec![tr!("time.parted", time = fork.time)];
        for (name, events) in [first, second].iter().zip(&comparison.facts) {
            let text = events.iter().find_map(|event| self.event_text(event));
            let event_description = text.unwrap_or_else(|| tr!("time.nothing").to_owned());
            lines.push(tr!("time.there", branch = name, what = event_description));
        }
        if comparison.differences.is_empty() {
            lines.push(tr!("time.alike", time = at));
            return lines;
        }
        lines.push(tr!("time.differ", time = at));
        // If a member is running in only one branch, its other attributes can't be compared.
        let is_running = |it: &Difference| it.aspect == MemberAttribute::Running;
        let all = &comparison.differences;
        let differs_in_running =
            |member| all.iter().any(|it| is_running(it) && it.member == member);
        let is_relevant = |it: &&Difference| is_running(it) || !differs_in_running(it.member);
        for difference in all.iter().filter(is_relevant) {
            lines.push(tr!(
                "time.difference",
                member = self.member(difference.member),
                aspect = member_attribute_label(difference.aspect),
                first = first,
                here = member_attribute_text(difference.first.as_deref()),
                second = second,
                there = member_attribute_text(difference.second.as_deref())
            ));
        }
        lines
    }
}

/// Translates the value of a member attribute, such as `Leader` or `crashed`, into the UI language.
fn member_attribute_text(value: Option<&str>) -> &str {
    match value.unwrap_or_default() {
        "" => tr!("time.nothing"),
        "running" => tr!("time.value.running"),
        "crashed" => tr!("time.value.crashed"),
        "Follower" => tr!("time.value.follower"),
        "PreCandidate" => tr!("time.value.pre-candidate"),
        "Candidate" => tr!("time.value.candidate"),
        "Leader" => tr!("time.value.leader"),
        other => other,
    }
}

fn member_attribute_label(attribute: MemberAttribute) -> &'static str {
    match attribute {
        MemberAttribute::Running => tr!("time.aspect.running"),
        MemberAttribute::Role => tr!("time.aspect.role"),
        MemberAttribute::Term => tr!("time.aspect.term"),
        MemberAttribute::Leader => tr!("time.aspect.leader"),
        MemberAttribute::LastIndex => tr!("time.aspect.last"),
        MemberAttribute::Commit => tr!("time.aspect.commit"),
        MemberAttribute::Revision => tr!("time.aspect.revision"),
        MemberAttribute::Keys => tr!("time.aspect.keys"),
    }
}

/// Returns the number of decimal places needed to show multiples of `step` microseconds exactly, in seconds.
pub fn decimal_places(step: u64) -> usize {
    let mut enough = (0..6).filter(|digits| step.is_multiple_of(10_u64.pow(6 - digits)));
    enough.next().unwrap_or(6) as usize
}

/// Formats an axis label in seconds, with enough decimals for labels that are `step` microseconds apart.
pub(super) fn format_seconds(us: u64, step: u64) -> String {
    let (whole, fraction) = (us / 1_000_000, format!("{:06}", us % 1_000_000));
    match decimal_places(step) {
        0 => format!("{whole} s"),
        digits => format!("{whole}.{} s", &fraction[..digits]),
    }
}
