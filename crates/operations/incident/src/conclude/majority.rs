//! Finds the times without a majority, and other times without a leader. A member that is away or has no leader confirms no
//! write, so nobody can write while the others are too few.

use crate::evidence::Evidence;
use crate::finding::{Finding, Line, What};
use crate::said::{Said, Topic, Trouble};
use crate::stamp::{SECOND, Timestamp};
use crate::witness::Testimony;
use quorum_base::SharedSort;
use std::ops::Range;

/// The times in which members certainly confirmed no write, each with a line that shows it.
pub struct Absences<'a>(&'a Evidence<'a>, Vec<(usize, Range<Timestamp>, Line)>);

impl<'a> Absences<'a> {
    /// `least`: how long a member must have had no leader for that to count, in microseconds.
    pub fn new(evidence: &'a Evidence<'a>, found: &[Finding], least: i64) -> Absences<'a> {
        let mut all = Vec::new();
        for one in found.iter().filter(|one| one.what != What::Removed) {
            // If nobody listens at its port, its process does not run.
            let is_down =
                matches!(one.what, What::Unreachable { why, .. } if why == Trouble::Refused);
            let time = one.from_latest..one.sure_until().unwrap_or(Timestamp::MAX);
            let members = one
                .members
                .iter()
                .filter(|_| is_down || one.what.takes_out());
            all.extend(members.map(|member| (*member, time.clone(), one.lines[0])));
        }
        for one in evidence.about(Topic::Leaderless) {
            let (member, until) = (one.by[0], one.sure_until());
            // The logs of the members end at slightly different times.
            let lasts = one.until().0.is_none() && evidence.to - until < 2 * evidence.election;
            if until - one.from > least || lasts && one.tries().count() > 2 {
                let until = if lasts { Timestamp::MAX } else { until };
                all.push((member, one.from..until, one.lines[0].into()));
            }
        }
        Absences(evidence, all)
    }

    fn at(&self, at: Timestamp) -> (Vec<usize>, Vec<Line>) {
        let now = self.1.iter().filter(|(_, time, _)| time.contains(&at));
        now.map(|(member, _, line)| (*member, *line)).unzip()
    }

    /// Whether so many members were absent at this moment that nobody could write.
    pub fn block(&self, at: Timestamp) -> bool {
        self.0.lacks_majority(&self.at(at).0, at)
    }
}

pub fn find(evidence: &Evidence<'_>, found: &[Finding]) -> Vec<Finding> {
    // A majority may need several tries to elect a leader.
    let absences = Absences::new(evidence, found, 8 * evidence.election);
    let times = absences.1.iter().map(|(_, time, _)| [time.start, time.end]);
    let mut moments: Vec<Timestamp> = times.flatten().filter(|at| *at <= evidence.to).collect();
    moments.shared_sort();
    let (mut all, mut over) = (Vec::new(), Timestamp::MIN);
    for (place, from) in moments.iter().copied().enumerate() {
        if from < over || !absences.block(from) || evidence.most_voters() < 2 {
            continue;
        }
        // An election shows a majority. That may be there again as soon as some are back, but it needs a moment.
        let back = moments[place..].iter().find(|at| !absences.block(**at));
        let mut elections = evidence.leaderships.iter().map(|one| one.from);
        let is_soon = |at: &Timestamp| back.is_none_or(|back| at - back < 2 * evidence.election);
        let until = elections
            .find(|at| *at > from)
            .filter(is_soon)
            .or(back.copied());
        over = until.unwrap_or(Timestamp::MAX);
        let middle = from.midpoint(over.min(evidence.to));
        let missing = |is_meant: fn(&What) -> bool| -> Vec<usize> {
            let is = |member: usize, one: &Finding| {
                is_meant(&one.what) && one.hits(member, middle, middle)
            };
            let is_missing = |member: &usize| found.iter().any(|one| is(*member, one));
            evidence.members().filter(is_missing).collect()
        };
        let mut members = missing(|what| what.takes_out() && *what != What::Removed);
        if !evidence.lacks_majority(&members, from) {
            // Who writes lines then is not missing, whoever cannot reach it.
            let unreached = missing(|what| matches!(what, What::Unreachable { .. }));
            members.extend(
                unreached
                    .iter()
                    .filter(|one| evidence.process_at(**one, middle).is_none()),
            );
            members.shared_sort();
            members.dedup();
        }
        if members.is_empty() && evidence.most_voters() == 2 {
            members.extend(evidence.members().find(|one| !evidence.has_log(*one)));
        }
        let finding = Finding::new(What::NoMajority, members, from).until(until);
        all.extend((middle - from >= SECOND / 2).then(|| finding.because(absences.at(from).1)));
    }
    all
}

/// A time in which a member had no leader, unless a finding tells of it.
pub fn leaderless(
    evidence: &Evidence<'_>,
    found: &[Finding],
    alone: &Testimony<'_>,
) -> Option<Finding> {
    let (from, until, rounds) = (alone.from, alone.sure_until(), 3 * evidence.election);
    let is_short = until - from < rounds;
    let tells = |one: &Finding| match &one.what {
        What::NoMajority => one.from <= from + rounds && one.overlaps(until - rounds, until),
        What::CutOff { .. } | What::LostContact | What::Paused
            if one.hits(alone.by[0], from - SECOND, until) =>
        {
            true
        }
        _ => one.change.is_some_and(|change| {
            let covers = change.without >= 0 && change.at - change.without <= from + rounds;
            (from - SECOND..=until + SECOND).contains(&change.at)
                && (covers || is_short && change.next.is_some())
        }),
    };
    if is_short && alone.is_starting && !alone.says(Said::Unannounced) || found.iter().any(tells) {
        return None;
    }
    let finding = Finding::told(What::LeaderLost, alone.by.clone(), alone);
    // Its process or its log may end before the others do.
    match finding.until.is_none() && evidence.to - until > SECOND {
        true => Some(finding.ends(Some(evidence.to), Some(until))),
        false => Some(finding),
    }
}
