//! Finds members that others could not reach: those about which only the others log anything; those whose process stood
//! still; and lost connections that nothing else explains.

use crate::evidence::Evidence;
use crate::finding::{Finding, What};
use crate::said::{Topic, Trouble};
use crate::stamp::{SECOND, Timestamp};
use crate::witness::{REPEATED, Testimony};

/// Lines that come up to this much later than a known cause, in microseconds, are still explained by it: they log the
/// last connection attempt.
const ECHO: i64 = 12 * SECOND;

/// `found`: the findings so far. What they explain is left out. `trifles`: whether to report what nobody notices.
pub fn find(evidence: &Evidence<'_>, found: &[Finding], trifles: bool) -> Vec<Finding> {
    let mut all: Vec<Finding> = Vec::new();
    for away in evidence.agreed(|topic| topic == Topic::Unreached) {
        let Some(member) = away.of else { continue };
        // Nobody notices a connection that is back within a second, unless it was away before these lines begin. A new
        // member was added before it was started.
        let is_harmless =
            away.end
                .is_some_and(|end| match evidence.was_heard_before(member, away.from) {
                    true => end.at - away.from < SECOND && !trifles,
                    false => evidence.lives[member]
                        .first()
                        .is_some_and(|life| life.is_new()),
                });
        if is_harmless || is_explained(member, &away, found) {
            continue;
        }
        let one =
            paused(evidence, member, &away).unwrap_or_else(|| finding(evidence, member, &away));
        // If the same members could not reach several others at the same time, that is one finding.
        let end = |one: &Finding| one.until.unwrap_or(Timestamp::MAX / 2);
        let same = all.iter_mut().find(|known| {
            matches!(known.what, What::Unreachable { .. })
                && (known.what == one.what && !known.members.contains(&member))
                && (one.from - known.from).max((end(known) - end(&one)).abs()) < REPEATED
        });
        match same {
            Some(same) => {
                same.until = same.until.max(one.until);
                same.until_earliest = same.until_earliest.min(one.until_earliest);
                same.join(one);
            }
            None => all.push(one),
        }
    }
    all
}

/// Whether another finding explains it: about this member, or about all that could not reach it.
fn is_explained(member: usize, away: &Testimony<'_>, found: &[Finding]) -> bool {
    let happened = |to: usize, cause: &Finding| {
        // How much later the cause may seem to begin.
        let later = match cause.what {
            // A member that stops in order closes its connections before it logs that it has stopped.
            What::Stopped { .. } => ECHO,
            What::Foreign if to == member => ECHO,
            What::Failed { .. } => SECOND,
            What::Certificate { .. } if away.why() == Trouble::Certificate => 0,
            _ if cause.what == What::LostContact || cause.what.takes_out() => {
                SECOND * i64::from(to == member)
            }
            _ => return false,
        };
        cause.hits(to, away.from - ECHO, away.from + later)
    };
    let has_cause = |to: &usize| found.iter().any(|cause| happened(*to, cause));
    has_cause(&member) || away.by.iter().all(has_cause)
}

fn finding(evidence: &Evidence<'_>, member: usize, away: &Testimony<'_>) -> Finding {
    let (from, why, by) = (away.from, away.why(), away.by.clone());
    // Its process has ended if connections to it broke, or nobody listened any more, and nobody has heard from it for a
    // while. Without any contact before, it may never have been there.
    let broke = why < Trouble::Refused
        || why == Trouble::Refused && evidence.was_heard_before(member, from);
    let (heard, end) = (
        evidence.heard_after(member, from + SECOND / 2),
        away.end.map(|end| end.at),
    );
    let is_silent = heard.is_none_or(|heard| end.is_some_and(|end| heard >= end));
    let is_gone = broke && is_silent && end.unwrap_or(away.watched) - from >= SECOND;
    match is_gone && evidence.process_at(member, from).is_none() {
        true => Finding::told(What::Gone(why), vec![member], away),
        false => Finding::told(What::Unreachable { by, why }, vec![member], away),
    }
}

/// A process that answered nobody, logged nothing, and went on later has stood still. If it had run, it would have missed
/// the others, too.
fn paused(evidence: &Evidence<'_>, member: usize, away: &Testimony<'_>) -> Option<Finding> {
    let records = evidence.process_at(member, away.from)?.records;
    let (before, after) = records.split_at(records.partition_point(|line| line.at <= away.from));
    let (before, woke) = (before.last()?, after.first()?);
    let is_silent = woke.at - away.from > 3 * SECOND && woke.at >= away.last - SECOND;
    let until = woke.at.min(away.end.map_or(away.last, |end| end.at));
    let mut finding = Finding::told(What::Paused, vec![member], away).ends(Some(until), None);
    // A connection times out after five seconds.
    finding.from = (away.from - REPEATED).max(before.at);
    let is_paused = is_silent && away.why() == Trouble::Silent && evidence.has_all_lines(member);
    is_paused.then(|| finding.because([woke]))
}
