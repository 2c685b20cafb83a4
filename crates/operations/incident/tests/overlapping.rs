//! Faults that overlap can look like others. With any of the logs, "at least" and "at most" hold against what a client has
//! measured, and nobody is said to be cut off, paused or killed at a time when nobody was.

mod support;

use quorum_incident::stamp::{self, SECOND, Timestamp};
use quorum_incident::{Incident, What, sentences};
use support::Deed;

/// Version 3.4 logs its elections in whole seconds.
const SLACK: i64 = 6 * SECOND / 5;

fn wrong(incident: &Incident, deeds: &[Deed]) -> Vec<String> {
    let of = |did: &'static str| deeds.iter().filter(move |deed| deed.did == did);
    let until = |deed: &Deed| {
        stamp::full(deed.value["until"].as_str().unwrap())
            .unwrap()
            .0
            .at
    };
    let real: Vec<(Timestamp, Timestamp)> =
        of("no write").map(|deed| (deed.at, until(deed))).collect();
    let outages = incident.outages();
    let is_real = |(from, to): &(Timestamp, Timestamp)| {
        real.iter()
            .any(|real| real.0 - SLACK <= *from && *to <= real.1 + SLACK)
    };
    // The client tries again after half a second.
    let lasted: i64 = real.iter().map(|(from, to)| to - from - SECOND / 2).sum();
    let is_right = outages.certain.iter().all(is_real)
        && outages.most().is_none_or(|most| most + SLACK >= lasted);
    let mut wrong: Vec<String> =
        Vec::from_iter((!is_right).then(|| sentences::answer(incident).writes));
    for (finding, told) in incident.findings.iter().zip(sentences::findings(incident)) {
        let began = finding.from - 2 * SLACK..=finding.from_latest + SLACK;
        let is_true = match finding.what {
            What::CutOff { .. } => of("cut").any(|deed| began.contains(&deed.at)),
            What::Paused => of("paused").any(|deed| began.contains(&deed.at)),
            What::Killed => of("killed").any(|deed| began.contains(&deed.at)),
            What::NoMajority => ["killed", "paused"]
                .into_iter()
                .flat_map(of)
                .any(|deed| (deed.at - finding.from).abs() < 8 * SECOND),
            _ => true,
        };
        wrong.extend((!is_true).then_some(told.what));
    }
    wrong
}

#[test]
fn one_member_that_is_missing_does_not_explain_a_missing_majority() {
    let files = support::files("../overlapping/cut-and-killed-in-text");
    let told = sentences::findings(&support::read(&files, 1 << 16));
    assert_eq!(
        told[0].then,
        "Unavailable members: infra1. The remaining members failed to form a quorum."
    );
}

#[test]
fn what_overlaps_is_not_taken_for_something_else() {
    let entries = std::fs::read_dir(support::folder().with_file_name("overlapping")).unwrap();
    let folders = entries
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.is_dir());
    let (mut all, mut count): (Vec<String>, u32) = (Vec::new(), 0);
    for folder in folders {
        let name = folder.to_str().unwrap();
        let (files, deeds) = (support::files(name), support::truth(name));
        for group in 1..8 {
            let some = (0..3).filter(|member| group & 1 << member != 0);
            let some: Vec<(String, Vec<u8>)> = some.map(|member| files[member].clone()).collect();
            let incident = support::read(&some, 1 << 16);
            assert!(
                group < 7 || incident.outages().least() > 4 * SECOND,
                "{name}"
            );
            let mut missing = incident
                .findings
                .iter()
                .filter(|one| one.what == What::NoMajority);
            assert!(
                missing.all(|one| one.members.len() < 3),
                "{name}: one member was always there"
            );
            let wrong = wrong(&incident, &deeds).into_iter();
            all.extend(wrong.map(|wrong| format!("{name}, logs {group:03b}: {wrong}")));
            count += 1;
        }
    }
    assert!(count >= 35 && all.is_empty(), "{}", all.join("\n"));
}
