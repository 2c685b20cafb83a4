//! Property test: an excerpt reports no exit or silence that the whole logs refute.
//!
//! Each case keeps some members of a recorded incident, and cuts each of their logs at random lines. The oracle reads
//! the raw lines of the whole logs, so it doesn't depend on their analysis. `QUORUM_SEED` selects the cases, and
//! `PROPTEST_CASES` sets their number.

use crate::support::{self, assert_report};
use proptest::prelude::*;
use proptest::test_runner::{RngSeed, TestRunner};
use quorum_incident::stamp::{self, SECOND, Timestamp};
use quorum_incident::{Finding, FindingKind, Incident, PeerError, sentences};
use std::cell::RefCell;
use std::ops::Range;
use std::{env, fs};

/// The allowed timing error. etcd 3.4 logs elections with one-second resolution.
const TOLERANCE_US: i64 = 3 * SECOND / 2;

/// The whole log of one member.
struct WholeLog {
    name: String,
    id: String,
    lines: Vec<(Timestamp, String)>,
    /// The times of the first and the last line of each process.
    processes: Vec<(Timestamp, Timestamp)>,
}

impl WholeLog {
    fn new(file: &str, text: &str) -> WholeLog {
        let mut at = 0;
        let lines = Vec::from_iter(text.lines().map(|line| {
            let time = line.split_once("\"ts\":\"");
            let time = time.map_or(line.trim_start_matches("raft"), |(_, rest)| rest);
            at = stamp::parse_datetime(time).map_or(at, |(stamp, _)| at.max(stamp.at));
            (at, line.to_owned())
        }));
        let is_start = |line: &str| {
            line.contains("configuring peer listeners") || line.contains("etcd Version: ")
        };
        let starts = lines.iter().filter(|(_, line)| is_start(line));
        // A few lines precede that one.
        let starts = Vec::from_iter(starts.map(|(at, _)| at - SECOND / 20));
        let ends = starts.iter().skip(1).chain([&Timestamp::MAX]);
        let last_before = |end: &Timestamp| lines.iter().rfind(|(at, _)| at < end).unwrap().0;
        let (_, id) = text.split_once("newRaft ").unwrap();
        WholeLog {
            name: file.trim_end_matches(".log").to_owned(),
            id: id.split(' ').next().unwrap().to_owned(),
            processes: starts.iter().copied().zip(ends.map(last_before)).collect(),
            lines,
        }
    }

    /// Returns the lines that were certainly logged after `from` and before `to`.
    fn lines_within(&self, from: Timestamp, to: Timestamp) -> impl Iterator<Item = &str> {
        let within = from + TOLERANCE_US..to - TOLERANCE_US;
        let lines = self.lines.iter().filter(move |it| within.contains(&it.0));
        lines.map(|(_, line)| &line[..])
    }

    /// Returns whether a process may have exited in `from..=to`: after its last line, and before the next start.
    fn may_have_exited(&self, from: Timestamp, to: Timestamp) -> bool {
        let next_starts = self.processes.iter().skip(1).map(|(start, _)| *start);
        let mut gaps = (self.processes.iter()).zip(next_starts.chain([Timestamp::MAX]));
        gaps.any(|((_, last), next)| last - TOLERANCE_US <= to && from - TOLERANCE_US <= next)
    }

    /// Returns whether one process ran from `from` to `to` without logging anything.
    fn was_idle(&self, from: Timestamp, to: Timestamp) -> bool {
        let mut processes = self.processes.iter();
        processes.any(|(first, last)| *first <= from && to - TOLERANCE_US <= *last)
            && self.lines_within(from, to).next().is_none()
    }

    fn started_at(&self, at: Timestamp) -> bool {
        let mut starts = self.processes.iter().map(|(start, _)| start);
        starts.any(|start| (start - at).abs() <= 2 * TOLERANCE_US)
    }
}

/// A recorded incident.
struct Recording {
    name: String,
    logs: Vec<WholeLog>,
}

fn recordings() -> Vec<Recording> {
    let folders = ["incidents", "overlapping", "restarts"].into_iter();
    let entries =
        folders.flat_map(|it| fs::read_dir(support::incidents_dir().with_file_name(it)).unwrap());
    let mut paths = Vec::from_iter(entries.map(|entry| entry.unwrap().path()));
    paths.retain(|path| path.is_dir());
    paths.sort();
    Vec::from_iter(paths.iter().map(|path| {
        let files = support::plain_logs(path.to_str().unwrap());
        Recording {
            name: path.file_name().unwrap().display().to_string(),
            logs: Vec::from_iter(files.iter().map(|(name, text)| WholeLog::new(name, text))),
        }
    }))
}

/// The part of one member's log that an excerpt keeps. Positions are fractions of its lines.
#[derive(Clone, Copy, Debug)]
enum Cut {
    Omitted,
    Whole,
    From(f64),
    Until(f64),
    Between(f64, f64),
    /// A few lines, as people post them.
    Lines(f64, usize),
}

impl Cut {
    fn range(self, count: usize) -> Range<usize> {
        let line = |fraction: f64| (fraction * count as f64) as usize;
        match self {
            Cut::Omitted => 0..0,
            Cut::Whole => 0..count,
            Cut::From(first) => line(first)..count,
            Cut::Until(last) => 0..line(last) + 1,
            Cut::Between(a, b) => line(a.min(b))..line(a.max(b)) + 1,
            Cut::Lines(first, length) => line(first)..count.min(line(first) + length),
        }
    }
}

fn any_cut() -> impl Strategy<Value = Cut> {
    let position = || 0.0..1.0_f64;
    prop_oneof![
        4 => Just(Cut::Omitted),
        1 => Just(Cut::Whole),
        2 => position().prop_map(Cut::From),
        1 => position().prop_map(Cut::Until),
        2 => (position(), position()).prop_map(|(a, b)| Cut::Between(a, b)),
        1 => (position(), 1..40_usize).prop_map(|(first, length)| Cut::Lines(first, length)),
    ]
}

/// The kinds of statement that the whole logs can refute.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Claim {
    Exit,
    Restart,
    Pause,
    /// The authors of the logs stopped hearing from their leader.
    Silence,
}

/// The lines that a user has of a recorded incident, and their analysis.
struct Excerpt<'a> {
    recording: &'a Recording,
    parts: Vec<(&'a WholeLog, Range<usize>)>,
    incident: Incident,
}

impl<'a> Excerpt<'a> {
    fn new(recording: &'a Recording, ranges: impl IntoIterator<Item = Range<usize>>) -> Self {
        let mut parts = Vec::from_iter(recording.logs.iter().zip(ranges));
        parts.retain(|(_, range)| !range.is_empty());
        let files = Vec::from_iter(parts.iter().map(|(log, range)| {
            let lines = log.lines[range.clone()].iter();
            let text = String::from_iter(lines.flat_map(|(_, line)| [line, "\n"]));
            (format!("{}.log", log.name), text)
        }));
        Excerpt {
            recording,
            parts,
            incident: support::analyze(&files, 1 << 16),
        }
    }

    /// Returns the excerpt for a label such as `forced m1:1-77 m3:183-263`, which gives each member's line numbers.
    fn from_label(recordings: &'a [Recording], label: &str) -> Self {
        let (name, parts) = label.split_once(' ').unwrap();
        let recording = recordings.iter().find(|it| it.name == name).unwrap();
        let range = |log: &WholeLog| {
            let prefix = format!("{}:", log.name);
            let lines = parts.split(' ').find_map(|it| it.strip_prefix(&prefix))?;
            let (first, last) = lines.split_once('-').unwrap();
            Some(first.parse::<usize>().unwrap() - 1..last.parse().unwrap())
        };
        let ranges = recording.logs.iter().map(|log| range(log).unwrap_or(0..0));
        Excerpt::new(recording, ranges)
    }

    fn log_of(&self, member: usize) -> Option<&'a WholeLog> {
        let (member, logs) = (&self.incident.members[member], &self.recording.logs);
        let by_id = logs.iter().find(|log| log.id == member.id);
        by_id.or_else(|| logs.iter().find(|log| log.name == member.name))
    }

    /// Returns whether the whole logs allow that the author of `log` exited as `finding` says.
    fn allows_exit(&self, finding: &Finding, log: &WholeLog) -> bool {
        let (from, latest) = (finding.from, finding.from_latest);
        let mut near = log.lines_within(from - 10 * SECOND, latest + 2 * TOLERANCE_US);
        // An excerpt may end during a graceful shutdown, which takes up to 7 seconds.
        if near.any(|line| line.contains("shutting down")) {
            return finding.kind != FindingKind::Killed;
        }
        // A refused connection shows that the process had already exited, unless it was still starting.
        let last = log.lines.iter().rfind(|(at, _)| *at < from);
        let since = last.map_or(from, |(at, _)| at + 5 * SECOND);
        let is_refusal = |line: &str| line.contains(&log.id) && line.contains("refused");
        let mut peers = self.recording.logs.iter();
        let was_down = peers.any(|peer| peer.lines_within(since, from).any(is_refusal));
        log.may_have_exited(from, latest) && !was_down
    }

    /// Returns whether the whole logs allow that the excerpt's other authors last heard from the author of `log` at `at`.
    fn allows_silence(&self, at: Timestamp, until: Timestamp, log: &WholeLog) -> bool {
        let is_logged = |phrases: &[&str], from, to| {
            let phrases = Vec::from_iter(phrases.iter().map(|it| format!("{it} {}", log.id)));
            let others = self.parts.iter().filter(|(other, _)| other.id != log.id);
            let mut lines = others.flat_map(|(other, _)| other.lines_within(from, to));
            lines.any(|line| phrases.iter().any(|phrase| line.contains(phrase)))
        };
        // A follower times out within two seconds. The old leader may campaign or restart after that.
        let (before, soon) = (at - 2 * TOLERANCE_US, at + 2 * SECOND + 2 * TOLERANCE_US);
        let messages = [
            "Resp from",
            "Vote from",
            "Vote for",
            "term from",
            "elected leader",
        ];
        is_logged(&["lost leader", "changed leader from"], before, soon)
            && !is_logged(&messages, at, until.min(at + 3 * TOLERANCE_US))
    }

    /// Returns the claim that `finding` makes about the author of `log`, and whether the whole logs allow it. Returns
    /// `None` if it claims no exit or silence.
    fn check(&self, finding: &Finding, headline: &str, log: &WholeLog) -> Option<(Claim, bool)> {
        use FindingKind::{Exited, Failed, Killed, LeaderLost, Paused, Stopped};
        let at = finding.from_latest;
        Some(match finding.kind {
            Exited(PeerError::Other) => (Claim::Restart, log.started_at(finding.until?)),
            Killed | Failed { .. } | Stopped { .. } | Exited(_) => {
                (Claim::Exit, self.allows_exit(finding, log))
            }
            Paused => {
                let until = finding.until_earliest.or(finding.until)?;
                (Claim::Pause, log.was_idle(at, until))
            }
            LeaderLost if headline.contains("last heard from") => (
                Claim::Silence,
                self.allows_silence(at, finding.leader_change?.at, log),
            ),
            _ => return None,
        })
    }

    /// Returns the claims that the whole logs allow, or else the text of one that they refute.
    fn check_claims(&self) -> Result<Vec<Claim>, String> {
        let texts = sentences::describe_findings(&self.incident);
        let mut claims = Vec::new();
        for (finding, text) in self.incident.findings.iter().zip(texts) {
            for log in finding.members.iter().filter_map(|it| self.log_of(*it)) {
                match self.check(finding, &text.headline, log) {
                    Some((_, false)) => return Err(format!("{}: {}", self.label(), text.headline)),
                    claim => claims.extend(claim.map(|(claim, _)| claim)),
                }
            }
        }
        Ok(claims)
    }

    /// Returns the excerpt's description in the form that [`Excerpt::from_label`] reads.
    fn label(&self) -> String {
        let parts = self.parts.iter();
        let parts = parts.map(|(log, it)| format!("{}:{}-{}", log.name, it.start + 1, it.end));
        format!(
            "{} {}",
            self.recording.name,
            Vec::from_iter(parts).join(" ")
        )
    }
}

#[test]
fn random_excerpts_report_no_refuted_exit_or_silence() {
    let number = |name| env::var(name).ok().map(|it| it.parse::<u32>().unwrap());
    let cases = number("PROPTEST_CASES").unwrap_or(1_000);
    let mut runner = TestRunner::new(ProptestConfig {
        cases,
        rng_seed: RngSeed::Fixed(number("QUORUM_SEED").unwrap_or(0).into()),
        failure_persistence: None,
        ..ProptestConfig::default()
    });
    let (recordings, checked) = (recordings(), RefCell::new(Vec::new()));
    let excerpts = (0..recordings.len(), prop::collection::vec(any_cut(), 5));
    let result = runner.run(&excerpts, |(index, cuts)| {
        let recording = &recordings[index];
        let cuts = cuts.iter().zip(&recording.logs);
        let ranges = cuts.map(|(cut, log)| cut.range(log.lines.len()));
        let claims = Excerpt::new(recording, ranges).check_claims();
        checked
            .borrow_mut()
            .extend(claims.map_err(TestCaseError::fail)?);
        Ok(())
    });
    result.unwrap();
    // These are far below the usual counts of 460, 130, 60 and 10 in 1,000 cases, so that any seed reaches them.
    let minimums = [
        (Claim::Exit, 300),
        (Claim::Silence, 70),
        (Claim::Pause, 20),
        (Claim::Restart, 1),
    ];
    for (claim, per_thousand) in minimums {
        let count = checked.borrow().iter().filter(|it| **it == claim).count();
        println!("{claim:?}: {count} checked");
        assert!(
            count >= cases as usize / 1_000 * per_thousand,
            "too few of {claim:?}"
        );
    }
}

/// Checks excerpts that are too rare for the random test to find in every run.
#[test]
fn rare_excerpts_report_no_refuted_exit_or_silence() {
    let recordings = recordings();
    let labels = [
        // The member's log ends before its graceful shutdown, or begins during it.
        "restored m1:1-212 m2:1-39",
        "temporary-etcd-in-text m2:69-256",
        "temporary-etcd-in-text m1:6-16 m2:80-101 m3:1-85",
        // The peer's log begins after the exit.
        "away-too-long infra1:93-602 infra2:33-55",
        "quorum-lost infra2:37-98 infra3:88-169",
        // The member's log ends with the first lines of its next process.
        "away-too-long infra1:1-110 infra2:14-115",
        "leader-killed infra1:1-102 infra3:1-91",
        "cut-and-killed-two-paused infra1:60-75 infra2:35-211 infra3:93-116",
        // The follower's log begins after it lost the leader.
        "quorum-lost infra2:1-101 infra3:127-169",
        "power-failure infra1:1-156 infra2:97-168",
        "cut-and-killed-in-text infra1:53-133 infra2:115-135",
        // The leader's log begins just after it stepped down.
        "two-killed-two-paused infra2:87-152",
        "followers-paused infra2:1-118 infra3:76-91",
    ];
    let check = |label: &str| Excerpt::from_label(&recordings, label).check_claims().err();
    assert_eq!(
        Vec::from_iter(labels.into_iter().filter_map(check)),
        [""; 0]
    );
}

#[test]
fn time_that_no_log_covers_is_not_an_outage() {
    let recordings = recordings();
    for (label, true_part, false_part) in [
        (
            "cut-and-killed-two-paused infra1:198-203 infra2:51-88",
            "infra2 stepped down",
            "re-elected 42.0 s later",
        ),
        (
            "two-killed-two-paused infra1:1-76 infra2:32-90 infra3:1-22",
            "infra3 exited",
            "to 15:45:26.0, the cluster had no quorum",
        ),
    ] {
        let excerpt = Excerpt::from_label(&recordings, label);
        assert_report(&excerpt.incident, &[true_part], &[false_part]);
    }
}

#[test]
fn leader_that_alone_logs_its_step_down_still_shows_the_outage() {
    let recordings = recordings();
    let excerpt = Excerpt::from_label(&recordings, "two-killed-two-paused infra2:87-152");
    let expected = [
        "At 15:45:14.1, infra2 lost leadership.",
        "until it was re-elected 5.5 s later",
    ];
    assert_report(&excerpt.incident, &expected, &["last heard from"]);
}

#[test]
fn survivor_that_keeps_logging_is_not_silent() {
    assert_report(
        &support::analyze_text(&support::posted_log("survivor")),
        &["the cluster had no quorum", "could not reach b2b2b2b2"],
        &["last heard from", "Check the disk"],
    );
}

#[test]
fn slow_start_is_one_start_wherever_the_excerpt_begins() {
    let text = support::posted_log("slow-start");
    // etcd 3.3 logs its name after it has opened the database.
    let name = "2026-03-02 09:00:51.900000 I | etcdserver: name = a\n2026-03-02 09:00:52";
    let with_name = text.replace("2026-03-02 09:00:52", name);
    for log in [text, with_name, support::posted_log("slow-start-of-3-5")] {
        let lines = Vec::from_iter(log.lines());
        for first in 0..lines.len() {
            let incident = support::analyze_text(&lines[first..].join("\n"));
            let [start] = &incident.findings[..] else {
                panic!("from line {}: {:?}", first + 1, incident.findings);
            };
            let expected = (
                &FindingKind::Exited(PeerError::Other),
                Some(incident.span.0),
            );
            assert_eq!((&start.kind, start.until), expected);
        }
    }
}

#[test]
fn log_that_ends_with_an_exit_is_not_cut_short() {
    let [a, b, c] = ["1a2b3c4d5e6f7081", "2b3c4d5e6f708192", "3c4d5e6f708192a3"];
    let voters = [a, b, c].map(|id| u64::from_str_radix(id, 16).unwrap().to_string());
    let line = |time: &str, text: String| format!("2026-03-10 10:{time}.100000 {text}\n");
    let first = [
        line(
            "00:00",
            format!(
                "I | raft: {a} switched to configuration voters=({})",
                voters.join(" ")
            ),
        ),
        line(
            "00:01",
            format!("W | rafthttp: failed to dial {b} on stream Message (connection refused)"),
        ),
        line("00:10", "C | etcdserver: gave up".to_owned()),
    ];
    let later = line(
        "01:00",
        format!("I | raft: {c} is starting a new election at term 2"),
    );
    let files = [
        ("a.log".to_owned(), first.concat()),
        ("c.log".to_owned(), later),
    ];
    let expected = ["From 10:00:10.1 onwards, the cluster had no quorum"];
    assert_report(&support::analyze(&files, 1 << 12), &expected, &[]);
}
