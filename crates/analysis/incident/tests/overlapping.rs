//! Tests overlapping faults, which can resemble other faults. For any subset of the logs, the downtime bounds must
//! agree with a client's measurements, and each reported partition, pause or kill must have happened.

use crate::support;
use crate::support::TruthEvent;
use quorum_incident::stamp::{self, SECOND, Timestamp};
use quorum_incident::{FindingKind, Incident, sentences};

/// The allowed timing error; etcd 3.4 logs elections with one-second resolution.
const TOLERANCE_US: i64 = 6 * SECOND / 5;

fn false_claims(incident: &Incident, events: &[TruthEvent]) -> Vec<String> {
    let of_kind = |kind: &'static str| events.iter().filter(move |event| event.kind == kind);
    let until = |event: &TruthEvent| {
        let text = event.json["until"].as_str().unwrap();
        stamp::parse_datetime(text).unwrap().0.at
    };
    let real: Vec<(Timestamp, Timestamp)> = of_kind("no write")
        .map(|event| (event.at, until(event)))
        .collect();
    let outages = incident.outages();
    let is_real = |(from, to): &(Timestamp, Timestamp)| {
        real.iter()
            .any(|real| real.0 - TOLERANCE_US <= *from && *to <= real.1 + TOLERANCE_US)
    };
    // Subtract the client's retry interval of half a second.
    let lasted: i64 = real.iter().map(|(from, to)| to - from - SECOND / 2).sum();
    let max_downtime = outages.max_downtime_us();
    let is_right = outages.certain.iter().all(is_real)
        && max_downtime.is_none_or(|most| most + TOLERANCE_US >= lasted);
    let mut errors =
        Vec::from_iter((!is_right).then(|| sentences::summarize(incident).availability));
    let texts = sentences::describe_findings(incident);
    for (finding, text) in incident.findings.iter().zip(texts) {
        let began = finding.from - 2 * TOLERANCE_US..=finding.from_latest + TOLERANCE_US;
        let is_true = match finding.kind {
            FindingKind::Partitioned { .. } => {
                of_kind("cut").any(|event| began.contains(&event.at))
            }
            FindingKind::Paused => of_kind("paused").any(|event| began.contains(&event.at)),
            FindingKind::Killed => of_kind("killed").any(|event| began.contains(&event.at)),
            FindingKind::QuorumLost => ["killed", "paused"]
                .into_iter()
                .flat_map(of_kind)
                .any(|event| (event.at - finding.from).abs() < 8 * SECOND),
            _ => true,
        };
        errors.extend((!is_true).then_some(text.headline));
    }
    errors
}

#[test]
fn one_unavailable_member_does_not_explain_quorum_loss() {
    let files = support::gzipped_logs("../overlapping/cut-and-killed-in-text");
    let texts = sentences::describe_findings(&support::analyze(&files, 1 << 16));
    assert_eq!(
        texts[0].consequences,
        "Unavailable members: infra1. The remaining members failed to form a quorum."
    );
}

#[test]
fn overlapping_faults_are_not_misdiagnosed() {
    let root = support::incidents_dir().with_file_name("overlapping");
    let entries = std::fs::read_dir(root).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let (mut all, mut count): (Vec<String>, u32) = (Vec::new(), 0);
    for folder in paths.filter(|path| path.is_dir()) {
        let name = folder.to_str().unwrap();
        let (files, events) = (support::gzipped_logs(name), support::load_truth(name));
        for group in 1..8 {
            let subset = (0..3).filter(|member| group & 1 << member != 0);
            let subset: Vec<_> = subset.map(|member| files[member].clone()).collect();
            let incident = support::analyze(&subset, 1 << 16);
            assert!(
                group < 7 || incident.outages().min_downtime_us() > 4 * SECOND,
                "{name}"
            );
            for finding in &incident.findings {
                let blames_all =
                    finding.kind == FindingKind::QuorumLost && finding.members.len() >= 3;
                assert!(!blames_all, "{name}: one member was always available");
            }
            let errors = false_claims(&incident, &events).into_iter();
            all.extend(errors.map(|error| format!("{name}, logs {group:03b}: {error}")));
            count += 1;
        }
    }
    assert!(count >= 35 && all.is_empty(), "{}", all.join("\n"));
}
