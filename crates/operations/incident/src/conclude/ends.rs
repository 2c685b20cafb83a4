//! Finds processes that ended: stopped, failed or killed. The witnesses are the process itself, the service manager and
//! the kernel, the next process, and the other members, whose connections broke.

use crate::evidence::Evidence;
use crate::finding::{CaughtUp, Finding, What};
use crate::form::Level;
use crate::last_words::meaning;
use crate::lives::Life;
use crate::said::{Record, Said, Topic, Trouble};
use crate::stamp::SECOND;
use crate::witness::{LAST_WORDS, trouble};
use quorum_base::SharedSort;

pub fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for (member, lives) in evidence.lives.iter().enumerate() {
        for (place, life) in lives.iter().enumerate() {
            let (last, next) = (life.last(), lives.get(place + 1));
            let back = next.map(Life::first);
            let told = reason(evidence, life, next.is_some()).map(|line| {
                let mut finding = Finding::new(what(evidence, line), vec![member], last.at);
                // Nobody writes down when a machine goes down.
                if let (Said::Rebooted(_), Some(back)) = (line.said, back) {
                    finding.from_latest = back.at;
                }
                finding.because([line, last])
            });
            let Some(mut finding) = told.or_else(|| vanished(evidence, member, last, back)) else {
                continue;
            };
            finding.until = back.map(|back| back.at);
            finding.caught_up = next.and_then(|next| caught_up(evidence, next));
            // A process that fails in the same way as the one before it was restarted in vain.
            if let Some(last) = found.last_mut().filter(|_| life.ready().is_none())
                && let What::Failed { words: again, .. } = &finding.what
                && let What::Failed { words, times } = &mut last.what
                && (words == again && last.members == [member])
            {
                *times += 1;
                (last.until, last.caught_up) = (finding.until, finding.caught_up);
                continue;
            }
            found.push(finding);
        }
    }
    together(found)
}

/// The line that says why a process ended, if its log has one.
fn reason<'a>(evidence: &Evidence<'_>, life: &Life<'a>, has_next: bool) -> Option<&'a Record> {
    let own = life.find(|said| said == Said::IsRemoved);
    let own = own.or(life.find(|said| matches!(said, Said::Fails(_))));
    let own = own.or(life.find(|said| matches!(said, Said::ToldToStop(_))));
    let (last, mut lines) = (life.last(), life.records.iter().rev());
    let is_start = life.ready().is_none();
    let Some(end) = lines.find(|line| matches!(line.said, Said::Exits(_) | Said::Stopped)) else {
        // The warning with which a start ends has the reason.
        let is_short = life.has_begun && is_start && last.at - life.first().at < 5 * SECOND;
        let is_reason = is_short
            && last.said.is_unknown()
            && (has_next || meaning(&evidence.words(last)).is_some());
        return own.or((is_reason || matches!(last.said, Said::Rebooted(_))).then_some(last));
    };
    // So do the last lines of a process that ends by itself, though they may not show how bad they are.
    let words = evidence.words(end);
    let has_failed = words.contains("code=exited") && !words.contains("status=0/")
        || end.said == Said::Stopped && is_start;
    let mut lines = lines.take_while(|line| has_failed && end.at - line.at <= 2 * SECOND);
    let warning = lines.clone().find(|line| line.said.is_unknown());
    let is_bare = |line: &&Record| (line.level, line.said) == (Level::Unknown, Said::Runs);
    own.or(warning)
        .or(lines.next().filter(is_bare))
        .or(Some(end))
}

fn what(evidence: &Evidence<'_>, reason: &Record) -> What {
    let (words, signal) = (evidence.words(reason), String::new());
    match reason.said {
        Said::IsRemoved => What::Removed,
        Said::ToldToStop(_) => What::Stopped { signal: words },
        _ if reason.said == Said::Stopped || words.contains("status=0/") => {
            What::Stopped { signal }
        }
        _ => What::Failed { words, times: 1 },
    }
}

/// A process that ended without logging anything. The others log when their connections to it broke. If none does, it
/// ended between its last line and the first line of the next process.
///
/// If there is no next process, the log of this one may only be shorter than the others.
fn vanished(
    evidence: &Evidence<'_>,
    member: usize,
    last: &Record,
    back: Option<&Record>,
) -> Option<Finding> {
    let window = last.at - SECOND / 5..=back.map_or(evidence.to, |back| back.at);
    let (mut witnesses, mut broken, mut lost) = (Vec::new(), Vec::new(), Vec::new());
    for one in evidence.about(Topic::Unreached) {
        let mut lines = one.lines.iter().filter(|_| one.of == Some(member));
        if let Some(line) =
            lines.find(|line| window.contains(&line.at) && trouble(line) <= Trouble::Refused)
        {
            witnesses.push(one.by[0]);
            broken.push(*line);
        } else if one.by == [member] && (0..=SECOND).contains(&(last.at - one.from)) {
            lost.extend(one.of);
        }
    }
    let killed = |at| {
        Finding::new(What::Killed, vec![member], at)
            .because(broken.clone())
            .because([last])
            .because(back)
    };
    let Some(at) = broken.iter().map(|line| line.at).min() else {
        let (back, election) = (back?.at, evidence.election);
        // Its followers tell when, unless they elect nobody: then they may have been cut off before.
        let heard = evidence.leaderships.iter().find_map(|led| {
            let heard = led.heard_until.filter(|at| (last.at..back).contains(at))?;
            (led.leader == member && led.until? - heard < 4 * election).then_some(heard)
        });
        // If it had lost a majority and run on, it would soon have written that it asks for votes, or leads no more.
        let is_soon = evidence.lacks_majority(&lost, last.at);
        let mut finding = killed(heard.unwrap_or(last.at));
        let soon = is_soon.then_some(back.min(last.at + 2 * election));
        finding.from_latest = heard.or(soon).unwrap_or(back);
        return Some(finding);
    };
    // Every member that runs then must have lost it: a single one may have lost its own connection. And nobody may have
    // heard from it later.
    let goes_on = |life: &Life<'_>| life.last().at > at + LAST_WORDS;
    let runs = |other: &usize| evidence.process_at(*other, at).is_some_and(goes_on);
    let mut others = evidence.members().filter(runs).peekable();
    let is_lost = others.peek().is_some() && others.all(|other| witnesses.contains(&other));
    let is_silent = evidence.heard_after(member, at + SECOND / 2).is_none();
    (back.is_some() || is_lost && is_silent).then(|| killed(at))
}

/// Joins members that were killed at the same time, as in a power failure. Of the last one no other member was left to log
/// the exact time.
fn together(mut all: Vec<Finding>) -> Vec<Finding> {
    all.shared_sort_by_key(|finding| !finding.is_unsure());
    let mut found: Vec<Finding> = Vec::new();
    for one in all {
        // The moment of `other` is less sure, or it is known already that several were killed together.
        let same = found.iter_mut().find(|other| {
            let is_near = (other.from - one.from).abs() < SECOND
                && other.from_latest - other.from < 4 * SECOND;
            let is_same_moment = match one.is_unsure() {
                true => other.overlaps(one.from, one.from_latest),
                false => is_near && (other.members.len() > 1 || other.is_unsure()),
            };
            let backs = other
                .until
                .zip(one.until)
                .filter(|(a, b)| *a.min(b) > one.from.max(other.from));
            (&other.what, &one.what) == (&What::Killed, &What::Killed)
                && !other.members.contains(&one.members[0])
                && backs.is_some_and(|(one, other)| (one - other).abs() < 60 * SECOND)
                && is_same_moment
        });
        let Some(same) = same else {
            found.push(one);
            continue;
        };
        same.from = same.from.max(one.from);
        same.from_latest = same.from_latest.min(one.from_latest).max(same.from);
        same.until = same.until.min(one.until);
        same.join(one);
    }
    found
}

/// Whether a restarted member was so far behind that it received a snapshot.
fn caught_up(evidence: &Evidence<'_>, next: &Life<'_>) -> Option<CaughtUp> {
    let mut had: Option<u64> = None;
    for line in next.records {
        match line.said {
            Said::Restarts { index } => had = Some(index),
            Said::GotStore { peer, index } => {
                let (from, entries) = (evidence.place(peer), index.saturating_sub(had?));
                return Some(CaughtUp { from, entries });
            }
            _ => {}
        }
    }
    None
}
