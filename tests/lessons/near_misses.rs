//! Plays an attempt for each near miss (`almost` line) in the course's puzzles, and checks that its message is shown.

use crate::support::files;
use quorum_lessons::{Guide, Lesson, StepPhase, play};
use quorum_script::{Progress, Runner, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use std::collections::BTreeSet;

/// Test cases: the lesson name, the script of a failed attempt, and the start of the expected near-miss message.
#[rustfmt::skip]
const NEAR_MISS_CASES: [(&str, &str, &str); 21] = [
    ("stop-four", "cut infra1 | others\nwait 1s", "A quorum can still reach"),
    ("stop-four", "crash follower:1\nwait 1s", "A quorum is still running"),
    ("stop-five", "cut infra1 infra2 | others\nwait 1s", "A quorum can still reach"),
    ("stop-five", "crash follower:1\nwait 1s", "A quorum is still running"),
    ("nobody-helps", "crash worker1\nwait 1s", "Two customers are waiting, but"),
    ("nobody-helps", "crash infra1 infra2\nwait 2s", "etcd is unavailable, but"),
    ("nobody-helps", "crash worker1 worker2\ncrash infra1 infra2\nwait 2s", "Four customers are waiting"),
    ("two-leaders", "crash old\nwait 1s", "A crashed member can't act as leader"),
    ("back-to-power", "crash old\nwait 1s", "A crashed member can't start an election"),
    ("old-answer", "put name ann via leader\nget name via follower:2 local as B\nwait 1s", "You read before the write succeeded"),
    ("old-answer", "put name ann via follower:1\nwait 1s", "All members have now applied"),
    ("old-answer", "cut follower:1 | others\nput name ann via leader\nwait 200ms\nget name via leader as B\nwait 200ms", "That value is current"),
    ("done-unheard", "put name joe via leader\nwait 1s", "The client got an OK"),
    ("done-unheard", "isolate leader\nput name joe via leader\nwait 1s", "The client got an error, but"),
    ("two-had-it", "put name joe via old\nwait 1s", "A quorum has persisted the write"),
    ("two-had-it", "isolate old\nput name joe via old\nwait 2s", "Only one member has the write"),
    ("late-success", "put name joe via boss\nwait 1s", "The write succeeded before the timeout"),
    ("late-success", "isolate boss\nput name joe via boss\nwait 2s", "A new leader has put a different entry"),
    ("troublemaker", "time-out other\nwait 300ms", "The leader stepped down too early"),
    ("by-hand", "put name joe via leader\nwait 1s", "infra1 has received the write"),
    ("one-rule-less", "put name joe via old\nwait 1s", "infra3 now has the write"),
];

/// Plays the script `attempt` in the named puzzle, tracking goals along the way, and returns the near-miss message.
fn play_attempt(name: &str, attempt: &str) -> String {
    let text = files::read(files::path(&format!("../lessons/{name}/en.md")));
    let lesson = Lesson::parse(&text).unwrap();
    let (mut session, played) = play(&lesson).unwrap();
    let mut guide = Guide::new(lesson.clone(), played, &mut session);
    let step = guide.step().clone();

    // Parse the lesson again with the attempt in place of its reference solution.
    let (before, rest) = text.rsplit_once("```puzzle").unwrap();
    let (puzzle, _) = rest.split_once("```quorum\n").unwrap();
    let other = format!("{before}```puzzle{puzzle}```quorum\n{attempt}\n```\n");
    let other = Lesson::parse(&other).unwrap_or_else(|errors| panic!("{}", errors.render(name)));
    let names = guide.played_step().name_bindings.clone();
    let mut runner = Runner::new_at_statement(other.script, step.script.start, names);
    loop {
        match runner.next(&mut session, SimTime(u64::MAX)) {
            Progress::Finished(Verdict::Passed) => break,
            Progress::Finished(Verdict::Failed(failure)) => panic!("{name}: {failure}"),
            _ => _ = guide.poll(&mut session),
        }
    }
    assert_eq!(guide.phase(), StepPhase::Solving, "{name}: {attempt}");
    near_miss_text(&guide, &session)
}

fn near_miss_text(guide: &Guide, session: &Session) -> String {
    let spans = guide.near_miss(session).unwrap_or_default();
    spans.iter().map(|span| span.text.as_str()).collect()
}

#[test]
fn every_near_miss_shows_its_explanation() {
    let mut tested = BTreeSet::new();
    for (name, attempt, prefix) in NEAR_MISS_CASES {
        let message = play_attempt(name, attempt);
        assert!(message.starts_with(prefix), "{name}: {attempt}\n{message}");
        tested.insert((name, message));
    }
    let folders = std::fs::read_dir(files::path("../lessons")).unwrap();
    let texts = folders
        .filter_map(|folder| std::fs::read_to_string(folder.unwrap().path().join("en.md")).ok());
    let is_near_miss = |line: &&str| line.starts_with("almost ");
    let counts = texts.map(|text| text.lines().filter(is_near_miss).count());
    let total: usize = counts.sum();
    assert_eq!(tested.len(), total, "untested near miss: {tested:#?}");
}
