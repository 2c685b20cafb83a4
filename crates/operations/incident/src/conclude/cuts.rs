//! Finds members that had no leader while others had one: they were cut off. Their processes ran all the time, or they
//! could not have asked for votes.

use crate::evidence::Evidence;
use crate::finding::{Finding, What};
use crate::said::{Record, Said, Topic, Trouble};
use crate::stamp::{SECOND, Timestamp};
use crate::witness::{REPEATED, Testimony, heard, trouble};

/// Members that were cut off at the same time become one finding. `ended`: the processes that ended.
pub fn find(evidence: &Evidence<'_>, ended: &[Finding]) -> Vec<Finding> {
    let mut groups: Vec<Vec<&Testimony<'_>>> = Vec::new();
    for alone in evidence.about(Topic::Leaderless) {
        let has_noticed = alone.tries().next().is_some() || alone.says(Said::StepsDown);
        if !has_noticed || alone.is_starting || !is_led_without(evidence, alone, ended) {
            continue;
        }
        let same = groups.iter_mut().find(|group| {
            group.iter().all(|one| one.by != alone.by)
                && alone.from - group[0].from < 3 * evidence.election + SECOND
                && group[0].sure_until() > alone.from
        });
        match same {
            Some(group) => group.push(alone),
            None => groups.push(vec![alone]),
        }
    }
    let cut = |group: &Vec<&Testimony<'_>>| cut(evidence, group, ended);
    groups.iter().map(cut).collect()
}

/// Whether the others had a leader meanwhile.
fn is_led_without(evidence: &Evidence<'_>, alone: &Testimony<'_>, ended: &[Finding]) -> bool {
    let (member, from, until) = (alone.by[0], alone.from, alone.sure_until());
    let mut all = evidence.leaderships.iter();
    // It hears of a leader that was elected without it.
    if let Some(Said::Follows { leader, term, .. }) = alone.end.map(|end| end.said) {
        let is_vote =
            |said| matches!(said, Said::Answers(vote, _) if !vote.pre && vote.term == term);
        let mut lines = evidence.lines(member, from, until);
        if evidence.place(leader) != Some(member) && !lines.any(|line| is_vote(line.said)) {
            return true;
        }
    }
    // Or a leader was there for most of that time. Somebody's lines have to vouch for that: a log is silent, too, while its
    // process stands still.
    all.any(|one| {
        let (first, lost) = (one.from.max(from), one.heard_until.or(one.until));
        let is_long = |last: Timestamp| (last.min(until) - first) * 2 > until - from;
        let last = lost.unwrap_or(until).min(until);
        let mut ends = ended
            .iter()
            .filter(|end| end.hits(one.leader, one.from + 1, until));
        let vouches = |other: usize| {
            let mut lines = evidence.lines(other, first + 1, last - evidence.election);
            other != member && lines.next().is_some() && evidence.process_at(other, first).is_some()
        };
        one.leader != member
            && is_long(last)
            && ends.all(|end| is_long(end.from))
            && evidence.members().any(vouches)
    })
}

fn cut(evidence: &Evidence<'_>, group: &[&Testimony<'_>], ended: &[Finding]) -> Finding {
    let (noticed, last, election) = (group[0].from, group[0].sure_until(), evidence.election);
    let from = evidence.from.max(noticed - election);
    let mut finding = Finding::new(What::LostContact, Vec::new(), from);
    for alone in group {
        finding.join(Finding::told(What::LostContact, alone.by.clone(), alone));
    }
    let members = finding.members.clone();
    // The lines that show that they heard from each other again.
    let mut contacts: Vec<&Record> = group.iter().filter_map(|alone| alone.end).collect();
    let mut others: Vec<usize> = Vec::new();
    let led = [from, noticed, last].map(|at| evidence.leader_at(at));
    // A leader that steps down has heard from nobody.
    let has_led = led[0].is_some_and(|leader| members.contains(&leader));
    for other in evidence.members().filter(|one| !members.contains(one)) {
        let answers = group.iter().map(|alone| answers(evidence, alone, other));
        let (reached, firsts): (Vec<bool>, Vec<Option<&Record>>) = answers.unzip();
        // Who does not run cannot be reached either, but for another reason.
        if reached.contains(&true) || ended.iter().any(|end| end.hits(other, noticed, noticed)) {
            continue;
        }
        contacts.extend(firsts.into_iter().flatten());
        // A follower ignores a candidate without an answer, so only its own log tells whether it was reached.
        let mut lines = evidence.lines(other, Timestamp::MIN, noticed + SECOND);
        let is_watched = evidence.has_all_lines(other) && lines.next().is_some();
        let is_missed = !attempts(evidence, [&members, &[other]], from, last).is_empty();
        if is_watched || is_missed || has_led || led.contains(&Some(other)) {
            others.push(other);
        }
    }
    let contact = contacts.into_iter().min_by_key(|line| line.at);
    let (until, heard) = (contact.map(|line| line.at), contact.is_some());
    finding = finding.until(until).because(contact);
    // A member that finds the leader again at once was away too short to tell why.
    if others.is_empty() || until.unwrap_or(last) - noticed < election / 2 {
        return finding;
    }
    // Etcd logs the attempts to connect that fail, which it repeats, but none that succeeds.
    let to = until.unwrap_or(evidence.to);
    let attempts = attempts(evidence, [&members, &others], from, to);
    let failed = attempts.iter().flatten().max_by_key(|line| line.at);
    let due = attempts.iter().filter_map(|lines| {
        let period = lines.windows(2).map(|two| two[1].at - two[0].at).max()?;
        let due = lines.last()?.at + period;
        // Etcd gives up an attempt after a second and an election timeout.
        (due + SECOND < to).then_some(failed?.at.max(due - SECOND - election))
    });
    let back = until.or(due.min());
    // A repaired network is only used from the next attempt on, and attempts become rare with time.
    let earliest = back.map(|back| failed.map_or(from.midpoint(back), |line| line.at).min(back));
    let life = evidence.process_at(members[0], noticed);
    if life.is_some_and(|life| !life.has_begun && noticed - life.first().at < 2 * election) {
        finding.from = evidence.from;
    }
    finding.what = What::CutOff { others, heard };
    finding.ends(back, earliest).because(failed.copied())
}

/// Whether another member got the requests of a candidate all the time, and the first line that shows that it got one.
fn answers<'a>(
    evidence: &Evidence<'a>,
    alone: &Testimony<'_>,
    other: usize,
) -> (bool, Option<&'a Record>) {
    let lines = |by: usize, of: usize, until: Timestamp| {
        let (id, lines) = (
            evidence.writers[of].id,
            evidence.lines(by, alone.from, until),
        );
        let is_vote = |said| {
            matches!(
                said,
                Said::Answers(..) | Said::Hears(..) | Said::IsBehind { .. }
            )
        };
        lines.filter(move |line| is_vote(line.said) && heard(line.said) == Some(id))
    };
    let (own, until) = (alone.by[0], alone.sure_until());
    let mut answers = lines(other, own, until + SECOND).chain(lines(own, other, until));
    let tries = alone.tries().count();
    let early = tries.div_ceil(2).min(20);
    let prompt = alone.tries().take(early).filter(|at| {
        let mut answers = answers.clone();
        answers.any(|answer| (0..SECOND / 2).contains(&(answer.at - at)))
    });
    (tries > 1 && prompt.count() * 2 >= early, answers.next())
}

/// The attempts to connect two sides that failed in this time, for each member and direction.
fn attempts<'a>(
    evidence: &Evidence<'a>,
    [one, other]: [&[usize]; 2],
    from: Timestamp,
    to: Timestamp,
) -> Vec<Vec<&'a Record>> {
    let mut all: Vec<Vec<&'a Record>> = Vec::new();
    for away in evidence.about(Topic::Unreached) {
        let is = |by: &[usize], of: &[usize]| {
            by.contains(&away.by[0]) && of.iter().any(|of| away.of == Some(*of))
        };
        if away.from <= to && away.last + REPEATED >= from && (is(one, other) || is(other, one)) {
            let mut lines = away.lines.clone();
            lines.retain(|line| trouble(line) == Trouble::Silent && (from..=to).contains(&line.at));
            // One attempt logs several lines.
            lines.dedup_by_key(|line| line.at / SECOND);
            all.extend((!lines.is_empty()).then_some(lines));
        }
    }
    all
}

/// A member without a log that asked for votes while the witness heard the leader.
pub fn seen_by_others(
    evidence: &Evidence<'_>,
    found: &[Finding],
    one: &Testimony<'_>,
) -> Option<Finding> {
    let (member, election) = (one.of?, evidence.election);
    let (from, until) = (one.from - 3 * election, one.last + 3 * election);
    // A follower that asks a moment before the others miss the leader is ignored, too.
    let explains = |other: &Finding| {
        let mut both = one.by.iter().chain([&member]);
        other
            .change
            .is_some_and(|change| (other.from..=change.at + SECOND).contains(&one.from))
            || other.what.takes_out() && both.any(|of| other.hits(*of, from, one.from))
    };
    let leader = evidence.leader_at(one.from);
    if evidence.was_leaderless(member, from - REPEATED, until) || found.iter().any(explains) {
        return None;
    }
    let (is_long, heard) = (
        one.last - one.from > 3 * election && one.lines.len() > 2,
        true,
    );
    let what = match leader {
        // A leader that asks for votes leads no more.
        Some(leader) if leader == member => What::LeaderLost,
        Some(leader) if is_long && !one.by.contains(&leader) => {
            let others = vec![leader];
            What::CutOff { others, heard }
        }
        _ => What::LostContact,
    };
    let finding = Finding::new(what, vec![member], one.from - election);
    // It would have asked again by then. Few requests may be old ones that arrive late.
    let over = Some(one.last + 2 * election).filter(|over| !is_long || *over < one.watched);
    let finding = finding.ends(over, over.and(Some(one.from.midpoint(one.last))));
    Some(finding.because(one.lines.iter().copied().take(3)))
}
