//! Draws the conclusions from what the members are witnesses of. Each file looks for one kind of event; here they are
//! combined, so that each event is reported once.
//!
//! No cause is named that the lines do not support. If there is none, the finding says who lost whom and when, and
//! [`super::sentences`] says where to look next.

mod changes;
mod cuts;
mod ends;
mod links;
mod majority;
mod plain;
mod slow;

use super::evidence::Evidence;
use super::finding::{Change, Finding, What};
use super::said::{Said, Topic, Trouble};
use super::stamp::SECOND;
use super::witness::Testimony;
use quorum_base::SharedSort;

/// Returns all findings, the worst first.
pub fn conclude(evidence: &Evidence<'_>) -> Vec<Finding> {
    type Rule = fn(&Evidence<'_>, &[Finding], &Testimony<'_>) -> Option<Finding>;
    let apply = |rule: Rule, topic: Topic, found: &[Finding]| -> Vec<Finding> {
        let all = evidence.agreed(|one| one == topic).into_iter();
        all.filter_map(|one| rule(evidence, found, &one)).collect()
    };
    let mut found = ends::find(evidence);
    found.extend(cuts::find(evidence, &found));
    found.extend(slow::find(evidence, false));
    found.extend(plain::find(evidence));
    found.extend(links::find(evidence, &found, false));
    changes::explain(evidence, &mut found);
    found.extend(apply(cuts::seen_by_others, Topic::Ignored, &found));
    found.extend(majority::find(evidence, &found));
    found.extend(apply(majority::leaderless, Topic::Leaderless, &found));
    let known = found.clone();
    found.retain(|one| {
        !known
            .iter()
            .any(|other| explains(other, one, evidence.election))
    });
    // Trifles are told if there is nothing else: somebody may ask about just them.
    if found.is_empty() {
        found.extend(slow::find(evidence, true));
        found.extend(links::find(evidence, &[], true));
    }
    found.extend(starts(evidence, &found));
    found.shared_sort_by_key(Finding::rank);
    found
}

/// Whether a finding only follows from another one.
fn explains(cause: &Finding, finding: &Finding, election: i64) -> bool {
    let (from, until) = (finding.from, finding.until.unwrap_or(finding.from));
    let is_same = || {
        cause
            .members
            .iter()
            .any(|one| finding.members.contains(one))
    };
    let holds_up = cause.what.takes_out() || cause.what.is_slow();
    match finding.what {
        // The others log when it was removed, and the member itself when it stopped because of that.
        What::Removed => {
            cause.what == What::Removed
                && (1..60 * SECOND).contains(&(from - cause.from))
                && is_same()
        }
        What::LostContact => {
            holds_up && cause.overlaps(from - election, until + SECOND) && is_same()
        }
        // Every request waits for the disk of the leader, and for a new one.
        What::SlowRequests { .. } => {
            let (from, until) = (from - 5 * SECOND, from + 5 * SECOND);
            let is_alone = cause.what == What::LeaderLost && cause.change.is_none();
            (holds_up || is_alone) && cause.overlaps(from, until)
                || cause
                    .change
                    .is_some_and(|change| cause.from <= until && change.at >= from)
        }
        _ => false,
    }
}

/// Logs that begin with the start of a process. If a majority starts, the cluster does, and that a leader is elected then is
/// no problem. Otherwise a member was started again, and the log of the process before would tell why.
fn starts(evidence: &Evidence<'_>, found: &[Finding]) -> Vec<Finding> {
    let mut began = Finding::new(What::Began, Vec::new(), evidence.from);
    let mut all: Vec<Finding> = Vec::new();
    for (member, lives) in evidence.lives.iter().enumerate() {
        let Some(life) = lives.first().filter(|life| life.has_begun) else {
            continue;
        };
        let (at, near) = (life.first().at, 30 * SECOND);
        let again = Finding::new(What::Gone(Trouble::Other), vec![member], at);
        let again = again.until(at).because([life.first()]);
        let is_added = |one: &Finding| one.what == What::Added && one.members == [member];
        if at - evidence.from < 2 * near && !found.iter().any(is_added) {
            began.join(again.clone());
        }
        let had_data = life.find(|said| matches!(said, Said::Restarts { index: 1.. }));
        let is_told =
            |end: &Finding| end.what.takes_out() && end.hits(member, at - near, at + near);
        all.extend(
            had_data
                .filter(|_| !found.iter().any(is_told))
                .and(Some(again)),
        );
    }
    if (1..2 * began.members.len()).contains(&evidence.most_voters()) {
        let first = evidence.leaderships.first().filter(|first| first.elected);
        began.change = first.map(|first| Change {
            before: first.leader,
            next: Some(first.leader),
            at: first.from,
            without: 0,
            in_order: true,
        });
        all.retain(|again| !began.members.contains(&again.members[0]));
        all.push(began);
    }
    all
}
