//! Findings that say just what their witnesses say: alarms, certificates, other clusters, clocks, requests that do not
//! finish, and what an operator did.

use crate::evidence::Evidence;
use crate::finding::{Finding, What};
use crate::said::{Record, Said, Topic};
use crate::stamp::SECOND;
use crate::witness::Testimony;

pub fn find(evidence: &Evidence<'_>) -> Vec<Finding> {
    let is_long = |topic| matches!(topic, Topic::Unreached | Topic::Slow | Topic::SlowReads);
    let all = evidence.agreed(|topic| !is_long(topic)).into_iter();
    let mut found: Vec<Finding> = all.filter_map(|one| finding(evidence, &one)).collect();
    found.extend(odd_ones(evidence, Topic::Foreign));
    found.extend(odd_ones(evidence, Topic::Ahead));
    found
}

/// The id and the duration that a line names.
fn details(line: &Record) -> (u64, i64) {
    match line.said {
        Said::Tells { peer, us, .. } => (peer, us),
        _ => (0, 0),
    }
}

fn finding(evidence: &Evidence<'_>, one: &Testimony<'_>) -> Option<Finding> {
    let ((id, took), by, ended) = (details(one.lines[0]), one.by[0], one.end.map(|end| end.at));
    let is_named = |member: &usize| {
        one.lines
            .iter()
            .any(|line| details(line).0 == evidence.writers[*member].id)
    };
    let named = || evidence.members().filter(is_named);
    let told = |what: What, members: Vec<usize>| Finding::told(what, members, one);
    Some(match one.topic {
        Topic::Full => {
            let full = told(What::NoSpace, vec![evidence.place(id).unwrap_or(by)]);
            // Etcd says often that the store is full, as long as somebody writes. Since 3.6 it logs no alarms.
            match ended.is_none() && named().count() == 0 && evidence.to - one.last > 60 * SECOND {
                true => full.ends(Some(evidence.to), Some(one.last)),
                false => full.ends(ended, None),
            }
        }
        // Etcd names nobody if it does not know whose data are wrong.
        Topic::Corrupt => told(What::Corrupt, named().collect()).ends(ended, None),
        Topic::Refused { host, why } => {
            let [address, why] = [host, why].map(|text| evidence.notes.texts.get(text).to_owned());
            told(What::Certificate { address, why }, one.by.clone()).ends(Some(one.last), None)
        }
        Topic::Stalled => {
            let (longest, times) = (0, one.lines.len() as u32);
            told(What::SlowRequests { longest, times }, vec![by])
        }
        // Nobody notices a shorter one.
        Topic::Defragmented if took > SECOND / 2 => {
            let finding = Finding::new(What::Defragmented { took }, vec![by], one.last - took);
            finding.until(one.last).because([one.lines[0]])
        }
        Topic::Added => told(What::Added, vec![one.of?]).ends(None, None),
        Topic::Removed => told(What::Removed, vec![one.of?]).ends(None, None),
        _ => return None,
    })
}

/// Members of another cluster, and clocks that are wrong. Both ends see only that they differ, so the odd one is the
/// member that differs from most others. Of two members nobody knows which one it is, so both are named, the witness first.
fn odd_ones(evidence: &Evidence<'_>, topic: Topic) -> Vec<Finding> {
    let all = || evidence.about(topic);
    let is = |by: usize, of: usize| all().any(|one| (one.by[0], one.of) == (by, Some(of)));
    let others = |one: usize| {
        evidence
            .members()
            .filter(|of| is(one, *of) || is(*of, one))
            .count()
    };
    let mut found: Vec<Finding> = Vec::new();
    // A line that names nobody says nothing new beside one that does.
    let names = all().any(|one| one.of.is_some());
    for one in all().filter(|one| one.of.is_some() == names) {
        let (witness, ahead) = (one.by[0], details(one.lines[0]).1);
        let (members, by) = match one.of {
            Some(of) if others(of) > others(witness) => (vec![of], -ahead),
            Some(of) if others(of) == others(witness) => (vec![witness, of], ahead),
            _ => (vec![witness], ahead),
        };
        let is_same = |known: &&mut Finding| members.iter().all(|one| known.members.contains(one));
        match (found.iter_mut().find(is_same), topic) {
            (Some(known), _) => known.lines.push(one.lines[0].into()),
            (None, Topic::Foreign) => found.push(Finding::told(What::Foreign, members, one)),
            (None, _) => {
                found.push(Finding::told(What::ClockWrong { by }, members, one).ends(None, None))
            }
        }
    }
    found
}
