//! Findings that say just what their witnesses say: alarms, certificates, other clusters, clocks, requests that do not
//! finish, and what an operator did.

use crate::episodes::Episode;
use crate::evidence::Evidence;
use crate::finding::{Finding, FindingKind};
use crate::log_event::{LogEvent, Record, Symptom};
use crate::stamp::SECOND;

pub fn find_logged(evidence: &Evidence<'_>) -> Vec<Finding> {
    let is_long = |symptom| {
        matches!(
            symptom,
            Symptom::PeerUnreachable | Symptom::Slow | Symptom::SlowReads
        )
    };
    let episodes = evidence
        .merged_episodes(|symptom| !is_long(symptom))
        .into_iter();
    let mut found: Vec<Finding> = episodes
        .filter_map(|episode| to_finding(evidence, &episode))
        .collect();
    found.extend(find_outliers(evidence, Symptom::Foreign));
    found.extend(find_outliers(evidence, Symptom::Ahead));
    found
}

/// The id and the duration that a line names.
fn peer_and_duration(line: &Record) -> (u64, i64) {
    match line.event {
        LogEvent::Tells { peer, us, .. } => (peer, us),
        _ => (0, 0),
    }
}

fn to_finding(evidence: &Evidence<'_>, episode: &Episode<'_>) -> Option<Finding> {
    let ((id, took), by, ended) = (
        peer_and_duration(episode.lines[0]),
        episode.observers[0],
        episode.end_line.map(|end| end.at),
    );
    let is_named = |member: &usize| {
        episode
            .lines
            .iter()
            .any(|line| peer_and_duration(line).0 == evidence.logs[*member].id)
    };
    let named = || evidence.members().filter(is_named);
    let new =
        |kind: FindingKind, members: Vec<usize>| Finding::from_episode(kind, members, episode);
    Some(match episode.symptom {
        Symptom::Full => {
            let full = new(
                FindingKind::NoSpace,
                vec![evidence.member_index(id).unwrap_or(by)],
            );
            // Etcd says often that the store is full, as long as somebody writes. Since 3.6 it logs no alarms.
            if ended.is_none()
                && named().count() == 0
                && evidence.to - episode.last_seen > 60 * SECOND
            {
                full.with_end(Some(evidence.to), Some(episode.last_seen))
            } else {
                full.with_end(ended, None)
            }
        }
        // Etcd names nobody if it does not know whose data are wrong.
        Symptom::Corrupt => new(FindingKind::Corrupt, named().collect()).with_end(ended, None),
        Symptom::Refused { host, why } => {
            let [address, why] =
                [host, why].map(|text| evidence.metadata.texts.get(text).to_owned());
            new(
                FindingKind::Certificate { address, why },
                episode.observers.clone(),
            )
            .with_end(Some(episode.last_seen), None)
        }
        Symptom::Stalled => {
            let (longest, times) = (0, episode.lines.len() as u32);
            new(FindingKind::SlowRequests { longest, times }, vec![by])
        }
        // Nobody notices a shorter one.
        Symptom::Defragmented if took > SECOND / 2 => {
            let finding = Finding::new(
                FindingKind::Defragmented { took },
                vec![by],
                episode.last_seen - took,
            );
            finding
                .until(episode.last_seen)
                .with_lines([episode.lines[0]])
        }
        Symptom::MemberAdded => {
            new(FindingKind::Added, vec![episode.subject?]).with_end(None, None)
        }
        Symptom::Removed => new(FindingKind::Removed, vec![episode.subject?]).with_end(None, None),
        _ => return None,
    })
}

/// Members of another cluster, and clocks that are wrong. Both ends see only that they differ, so the odd one is the
/// member that differs from most others. Of two members nobody knows which one it is, so both are named, the witness first.
fn find_outliers(evidence: &Evidence<'_>, symptom: Symptom) -> Vec<Finding> {
    let episodes = || evidence.episodes(symptom);
    let is = |by: usize, of: usize| {
        episodes().any(|item| (item.observers[0], item.subject) == (by, Some(of)))
    };
    let others = |item: usize| {
        evidence
            .members()
            .filter(|of| is(item, *of) || is(*of, item))
            .count()
    };
    let mut found: Vec<Finding> = Vec::new();
    // A line that names nobody says nothing new beside one that does.
    let names = episodes().any(|item| item.subject.is_some());
    for item in episodes().filter(|item| item.subject.is_some() == names) {
        let (observer, ahead) = (item.observers[0], peer_and_duration(item.lines[0]).1);
        let (members, by) = match item.subject {
            Some(of) if others(of) > others(observer) => (vec![of], -ahead),
            Some(of) if others(of) == others(observer) => (vec![observer, of], ahead),
            _ => (vec![observer], ahead),
        };
        let is_same =
            |known: &&mut Finding| members.iter().all(|item| known.members.contains(item));
        match (found.iter_mut().find(is_same), symptom) {
            (Some(known), _) => known.lines.push(item.lines[0].into()),
            (None, Symptom::Foreign) => {
                found.push(Finding::from_episode(FindingKind::Foreign, members, item))
            }
            (None, _) => found.push(
                Finding::from_episode(FindingKind::ClockWrong { by }, members, item)
                    .with_end(None, None),
            ),
        }
    }
    found
}
