//! Checks the findings for the recorded incidents: all that was done to the cluster is found, with the right members
//! and times, and nothing else.

mod support;

use quorum_incident::{Finding, Incident, What, sentences, stamp};
use stamp::{SECOND, Timestamp};
use support::{Deed, truth};

/// Whether the finding reports that this was done.
fn is_told_by(deed: &Deed, finding: &Finding) -> bool {
    let begins = (finding.from - SECOND..=finding.from_latest + SECOND).contains(&deed.at);
    let ends = finding.until.is_some_and(|until| {
        (finding.until_earliest.unwrap_or(until) - SECOND..=until + SECOND).contains(&deed.at)
    });
    let of = |member: usize| finding.members == [member];
    match &deed.did[..] {
        "killed" => {
            begins && finding.what == What::Killed && finding.members.contains(&deed.member())
        }
        "full" => begins && finding.what == What::NoSpace,
        "stopped" => begins && matches!(finding.what, What::Stopped { .. }) && of(deed.member()),
        "restarted" => {
            let was_away = finding.members.contains(&deed.member());
            ends && matches!(finding.what, What::Killed | What::Stopped { .. }) && was_away
        }
        "paused" => begins && finding.what == What::Paused && of(deed.member()),
        "resumed" => ends && finding.what == What::Paused && of(deed.member()),
        "cut" => {
            let (cut, others) = (deed.links(), finding.what.others());
            let mut links = finding
                .members
                .iter()
                .flat_map(|one| others.iter().map(move |other| (*one, *other)));
            let is_told = |(one, other): &(usize, usize)| {
                let is = |one, other| finding.members.contains(one) && others.contains(other);
                is(one, other) || is(other, one)
            };
            begins
                && matches!(finding.what, What::CutOff { .. })
                && cut.iter().all(is_told)
                && links.all(|link| cut.contains(&link))
        }
        // No line of leader-half-cut shows that: its members had not connected again when they were stopped.
        "mended" if finding.what.others().len() == 1 => finding.until.is_none(),
        "mended" => ends && matches!(finding.what, What::CutOff { .. }),
        "slow disk" => {
            // A follower writes nothing about its disk, only that requests took long.
            let is_slow = matches!(finding.what, What::SlowRequests { .. })
                && (deed.at..deed.at + 3 * SECOND).contains(&finding.from);
            let is_told = begins && matches!(finding.what, What::SlowDisk { .. });
            (is_slow || is_told) && of(deed.member())
        }
        "disk as before" => {
            ends && matches!(
                finding.what,
                What::SlowDisk { .. } | What::SlowRequests { .. }
            )
        }
        "added" => begins && finding.what == What::Added && of(deed.member()),
        "removed" => begins && finding.what == What::Removed && of(deed.member()),
        "moved the lead" => begins && finding.what == What::Moved { to: deed.member() },
        "started" => finding.what == What::Began,
        "wrote 9,000 keys" => finding
            .caught_up
            .is_some_and(|missed| missed.entries > 9_000),
        "looked" | "started new" | "end" => false,
        other => panic!("{other}"),
    }
}

/// Who was leader at a moment, according to the logs.
fn leader(incident: &Incident, at: Timestamp) -> Option<usize> {
    let before = incident.reigns.iter().rev().find(|reign| reign.from <= at);
    before.map(|reign| reign.leader)
}

#[test]
fn what_was_done_is_found_out_and_nothing_else() {
    for name in support::names() {
        let incident = support::read(&support::files(&name), 1 << 16);
        let deeds = truth(&name);
        let told = sentences::findings(&incident);
        let text: Vec<&str> = told.iter().map(|told| &told.what[..]).collect();
        let text = format!("{name}:\n{}", text.join("\n"));
        for deed in &deeds {
            let is_told = incident
                .findings
                .iter()
                .any(|finding| is_told_by(deed, finding));
            assert!(
                is_told || ["looked", "started new", "end"].contains(&&deed.did[..]),
                "{} at {}\n{text}",
                deed.did,
                stamp::format_time(deed.at, 3)
            );
            if let Some(expected) = deed.value["leader"].as_u64() {
                assert_eq!(
                    leader(&incident, deed.at),
                    Some(expected as usize - 1),
                    "{}\n{text}",
                    deed.did
                );
            }
        }
        for (finding, told) in incident.findings.iter().zip(&told) {
            // These follow from the members that were away. The next test looks at the reasons of a leader.
            let has_reason = finding.until.is_some() || finding.members.len() > 1;
            let happened = deeds.iter().any(|deed| is_told_by(deed, finding))
                || finding.what == What::NoMajority
                || finding.what == What::LeaderLost && finding.change.is_some() && has_reason;
            assert!(happened, "it did not happen: {}\n{text}", told.what);
            assert!(
                !finding.lines.is_empty(),
                "it rests on nothing: {}",
                told.what
            );
            for line in &finding.lines {
                assert!(
                    incident
                        .quote(*line)
                        .is_some_and(|line| line.starts_with('{')),
                    "{line:?}"
                );
            }
        }
    }
}

/// The answer about writes and the worst finding, from the logs of these members.
fn answer(name: &str, members: &[&str]) -> (String, String) {
    let mut files = support::files(name);
    files.retain(|(name, _)| members.iter().any(|one| name.contains(one)));
    let incident = support::read(&files, 1 << 16);
    let told = sentences::findings(&incident).into_iter();
    let told: Vec<String> = told
        .map(|told| format!("{} {}", told.whole(), told.next))
        .collect();
    let answer = sentences::answer(&incident);
    (
        format!("{}. {}", answer.seen, answer.writes),
        told.join(" "),
    )
}

#[test]
fn a_leader_that_gives_up_says_why() {
    for members in [&["infra"], &["infra3"]] {
        let (writes, told) = answer("followers-paused", members);
        assert!(
            writes.contains("Writes were unavailable for between 18.7 s and 20.7 s"),
            "{writes}"
        );
        assert!(told.contains("infra3 stepped down because it had not heard from a quorum. This member was the leader. Writes were unavailable until it was re-elected"), "{told}");
    }
    for members in [&["infra"], &["infra2"]] {
        let (writes, told) = answer("higher-term", members);
        assert!(
            writes.ends_with("Writes were unavailable for 2.8 s, starting at 15:11:32.0."),
            "{writes}"
        );
        assert!(
            told.contains("infra2 had to step down because infra1 had a higher term")
                && told.contains("--pre-vote"),
            "{told}"
        );
    }
}

#[test]
fn the_answer_begins_with_what_was_seen_and_whether_clients_could_write() {
    for (name, member, expected) in [
        (
            "leader-killed",
            "infra",
            "Logs from 3 of 3 members, 2026-12-20 20:13:07 to 20:13:42 UTC. Writes were unavailable for 1.6 s, starting at 20:13:20.5.",
        ),
        (
            "leaders-in-turn",
            "infra",
            "2 write outages, totalling 2.0 s. The longest began at 05:35:24.9.",
        ),
        (
            "store-full",
            "infra",
            "Writes were unavailable for at least 15.0 s, from 09:40:51.7 to the end of the logs.",
        ),
        (
            "quorum-lost",
            "infra3",
            "Writes were unavailable for at least 15.1 s, starting at",
        ),
        (
            "leader-half-cut",
            "infra",
            "No write outage was detected in these logs. From 05:42:11.6, the cluster was led by infra1. Clients of infra2 had to wait",
        ),
        (
            "leader-half-cut",
            "infra2",
            "The logs don't show whether writes were available. Clients of infra2 had to wait",
        ),
        ("leader-half-cut", "infra3", "Logs from 1 of 3 members"),
        (
            "leader-cut-off",
            "infra1",
            "Any downtime lasted no longer than",
        ),
        (
            "slow-disk-of-follower",
            "infra",
            "led by infra2. Some requests were delayed.",
        ),
    ] {
        let (writes, _) = answer(name, &[member]);
        assert!(writes.contains(expected), "{name} {member}: {writes}");
    }
}

#[test]
fn a_member_that_both_ends_reach_is_a_witness_of_their_cut() {
    let (_, told) = answer("leader-half-cut", &["infra3"]);
    assert!(
        told.starts_with("At 05:42:24.8, the network failed between infra2 and infra1."),
        "{told}"
    );
}

#[test]
fn requests_that_arrive_late_and_all_at_once_are_no_cut_that_lasts() {
    let (_, told) = answer("flapping-link", &["infra2"]);
    let open_ended = told.split(". ").filter(|sentence| {
        sentence.contains("until at least")
            && sentence.contains("infra1 had no contact with the leader")
    });
    assert!(
        open_ended.count() == 4
            && !told.contains("network partition")
            && !told.contains("network failed"),
        "{told}"
    );
}

#[test]
fn an_outage_is_told_although_nobody_knows_when_exactly_the_leader_ended() {
    let (_, told) = answer("power-failure", &["infra3"]);
    assert!(
        told.contains("Writes were unavailable until infra2 was elected at 09:40:11.2"),
        "{told}"
    );
}

#[test]
fn the_advice_names_the_whole_time_in_which_it_can_have_happened() {
    let (_, told) = answer("leaders-in-turn", &["infra2"]);
    assert!(
        told.contains("system log on infra2 between 05:35:17.0 and 05:35:34.1"),
        "{told}"
    );
}

#[test]
fn what_happens_again_and_again_is_told_in_one_sentence() {
    let incident = support::read(&support::files("flapping-link"), 1 << 16);
    let groups = sentences::groups(&incident);
    let cuts: Vec<_> = groups
        .iter()
        .filter(|group| group.findings.len() > 1)
        .collect();
    assert_eq!(cuts.len(), 1);
    assert_eq!(cuts[0].findings.len(), 4);
    let told = cuts[0].told.whole();
    assert!(
        told.contains("happened 4 times in 30.2 s, for about 4"),
        "{told}"
    );
}

#[test]
fn how_long_a_process_was_away_is_said_only_if_the_lines_tell_when_it_ended() {
    let told = |names: &[&str]| {
        let mut files = support::files("follower-restarts");
        files.retain(|(name, _)| names.iter().any(|one| name.contains(one)));
        let incident = support::read(&files, 1 << 16);
        sentences::findings(&incident)[0].whole()
    };
    // Its own log does not tell when, so 13.8 s after its last line would be wrong: it was away for 3 s.
    let alone = told(&["infra1"]);
    assert!(alone.contains("infra1 restarted at 09:42:09.3."), "{alone}");
    let beside_another = told(&["infra1", "infra2"]);
    assert!(
        beside_another.contains("09:42:09.3, 3.0 s later."),
        "{beside_another}"
    );
}
