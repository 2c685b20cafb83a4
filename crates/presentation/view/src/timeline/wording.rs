//! The texts of the timeline.

use super::{OutageNames, TimelineView, is_cut, under};
use crate::member_names::Names;
use crate::wording::names::duration;
use quorum_cluster::TraceEvent;
use quorum_raft::Term;
use quorum_sim::SimTime;
use quorum_timeline::{
    Comparison, Difference, MarkerKind, MemberAttribute, Outage, RunSummary, Session,
};
use quorum_words::tr;

impl Names {
    /// What happened, as a clause: `infra4 is elected leader of term 3`.
    pub fn happening_words(&self, what: MarkerKind) -> String {
        match what {
            MarkerKind::Elected(member, term) => {
                tr!("time.elected", member = self.member(member), term = term)
            }
            MarkerKind::Crashed(member) => {
                tr!("time.crashed", member = self.member(member))
            }
            MarkerKind::Restarted(member) => {
                tr!("time.restarted", member = self.member(member))
            }
            MarkerKind::Committed(index) => tr!("time.committed", index = index),
            MarkerKind::Violated => tr!("time.violated").to_owned(),
        }
    }
}

/// How long nobody led: `no leader for 1.6 s`.
pub fn vacancy_words(lasted_us: u64) -> String {
    tr!("time.vacant-for", time = duration(lasted_us))
}

/// How a scene tells what its timeline shows.
pub(crate) struct Told<'a> {
    /// A moment, as a clock shows it.
    pub clock: &'a dyn Fn(SimTime) -> String,
    pub happened: &'a dyn Fn(MarkerKind) -> String,
    pub outage: OutageNames<'a>,
    /// How far the scene goes.
    pub end: SimTime,
}

impl Told<'_> {
    /// That the network was cut at a moment, and that nobody could write.
    fn state(&self, chronicle: &RunSummary, time: SimTime) -> Vec<String> {
        let is_over = |outage: &&Outage| outage.to.is_some_and(|to| to.time <= time);
        let begun = chronicle
            .outages()
            .partition_point(|outage| outage.from.time <= time);
        let outage = chronicle.outages()[..begun]
            .last()
            .filter(|outage| !is_over(outage));
        let cut = is_cut(chronicle, time).then(|| tr!("time.cut").to_owned());
        let outage = outage.filter(|it| it.to.is_some() || time <= self.end);
        let longest = outage.and_then(|it| (self.outage)(it).into_iter().next());
        cut.into_iter().chain(longest).collect()
    }
}

/// Describes a place of the picture: its moment, then what happened there.
pub(crate) fn words_under(
    chronicle: &RunSummary,
    told: &Told,
    picture: &TimelineView,
    x: u32,
) -> String {
    let (window, width) = (picture.window, picture.width);
    let marks = under(chronicle, window, width, x);
    let time = marks
        .first()
        .map_or(window.moment(x, width), |mark| mark.at.time);
    let mut words = vec![(told.clock)(time)];
    words.extend(marks.iter().map(|mark| (told.happened)(mark.what)));
    words.extend(told.state(chronicle, time));
    words.join(" · ")
}

/// What happened before a moment, and what was so then.
pub(crate) fn words_at(chronicle: &RunSummary, told: &Told, now: SimTime) -> String {
    let [at, end] = [now, told.end].map(told.clock);
    let mut words = tr!("time.playhead", now = at, end = end);
    if let Some(last) = chronicle.last_marker_at_or_before(now) {
        words += &tr!("time.last", what = (told.happened)(last.what));
    }
    let state = told.state(chronicle, now);
    [vec![words], state].concat().join(" · ")
}

/// The last action before the playhead, which undo takes back: `infra2 crashed`.
pub fn last_action_words(session: &Session) -> Option<String> {
    let action = session.last_action()?;
    let trace = session.branch_trace();
    let mut facts = trace
        .between(action.time, action.time.after(1))
        .filter(|event| event.step == action.step);
    let names = Names::of(session.world());
    Some(
        facts
            .find_map(|fact| names.fact_words(fact))
            .unwrap_or_default(),
    )
}

impl Names {
    /// A fact as plain text.
    pub(crate) fn fact_words(&self, event: &TraceEvent) -> Option<String> {
        let told = self.describe(event, &|_| Term(0))?;
        Some(self.plain(&told.sentence))
    }

    /// The differences between two branches, a sentence per line. `first` and `second` are their names, `differences` are
    /// of the moment `at`.
    pub fn comparison_words(
        &self,
        comparison: &Comparison,
        first: &str,
        second: &str,
        at: SimTime,
    ) -> Vec<String> {
        let Some(parted) = comparison.first_difference else {
            return vec![tr!("time.same").to_owned()];
        };
        let mut lines = vec![tr!("time.parted", time = parted.time)];
        for (name, facts) in [first, second].iter().zip(&comparison.facts) {
            let told = facts.iter().find_map(|fact| self.fact_words(fact));
            let happens = told.unwrap_or_else(|| tr!("time.nothing").to_owned());
            lines.push(tr!("time.there", branch = name, what = happens));
        }
        if comparison.differences.is_empty() {
            lines.push(tr!("time.alike", time = at));
            return lines;
        }
        lines.push(tr!("time.differ", time = at));
        // If a member runs in one of the branches only, the rest cannot be compared.
        let is_running = |it: &Difference| it.aspect == MemberAttribute::Running;
        let all = &comparison.differences;
        let apart = |member| all.iter().any(|it| is_running(it) && it.member == member);
        let telling = |it: &&Difference| is_running(it) || !apart(it.member);
        for difference in all.iter().filter(telling) {
            lines.push(tr!(
                "time.difference",
                member = self.member(difference.member),
                aspect = aspect(difference.aspect),
                first = first,
                here = value(difference.first.as_deref()),
                second = second,
                there = value(difference.second.as_deref())
            ));
        }
        lines
    }
}

/// A value of a branch, in the language of the page.
fn value(value: Option<&str>) -> &str {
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

fn aspect(aspect: MemberAttribute) -> &'static str {
    match aspect {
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

/// How many decimals of a second differ between moments that are `step` microseconds apart.
pub fn decimals(step: u64) -> usize {
    let mut enough = (0..6).filter(|digits| step.is_multiple_of(10_u64.pow(6 - digits)));
    enough.next().unwrap_or(6) as usize
}

/// A moment on an axis whose labels are `step` microseconds apart: as many digits as it takes.
pub(super) fn seconds(us: u64, step: u64) -> String {
    let (whole, fraction) = (us / 1_000_000, format!("{:06}", us % 1_000_000));
    match decimals(step) {
        0 => format!("{whole} s"),
        digits => format!("{whole}.{} s", &fraction[..digits]),
    }
}
