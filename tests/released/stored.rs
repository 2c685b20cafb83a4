//! What people stored with the first release opens, and its run is the same to the bit. `README.md` says what is there.

use quorum_lessons::{Lesson, Submission};
use quorum_script::{Runner, Script, Verdict};
use quorum_sim::SimTime;
use quorum_timeline::{Position, Saved, Session, is_recording};
use std::path::Path;

fn read(name: &str) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/stored");
    std::fs::read_to_string(folder.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// The stored things, with the hashes of their runs.
fn kept() -> Vec<(String, Vec<String>)> {
    let hashes = read("hashes.txt");
    let lines = hashes.lines().map(|line| {
        let mut words = line.split(' ').map(str::to_owned);
        (words.next().unwrap(), words.collect())
    });
    lines.collect()
}

fn hash(session: &Session) -> String {
    format!("{:016x}", session.trace_hash())
}

/// At the playhead, and at the end of each branch.
fn hashes(mut session: Session) -> Vec<String> {
    let mut all = vec![hash(&session)];
    let branches: Vec<_> = session.branches().map(|branch| branch.id).collect();
    for id in branches {
        session.switch_branch(id).unwrap();
        session.go_live();
        all.push(hash(&session));
    }
    all
}

#[test]
fn recordings_open_whole_and_play_as_they_did() {
    let kept = kept()
        .into_iter()
        .filter(|(name, _)| is_recording(&read(name)));
    let mut count = 0;
    for (name, expected) in kept {
        let saved =
            Saved::from_text(&read(&name)).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert_eq!(hashes(saved.replay().unwrap()), expected, "{name}");
        count += 1;
    }
    assert_eq!(count, 30);
}

/// A script that names no edition plays by today's rules if it succeeds so, and by those of its time when it is told to.
#[test]
fn scripts_tell_the_same_story() {
    let kept = kept().into_iter();
    let kept = kept.filter(|(name, _)| name.ends_with(".quorum") && !is_recording(&read(name)));
    let mut count = 0;
    for (name, expected) in kept {
        let text = read(&name);
        let mut today = Script::parse(&text).unwrap_or_else(|why| panic!("{}", why.render(&name)));
        let mut then = today.clone();
        today.fall_back_to_passing_edition(&text);
        then.start.options.edition = 1;
        let play = |script: Script| {
            let mut session = script.session(None).unwrap();
            let verdict = Runner::new(script).run(&mut session);
            assert_eq!(verdict, Verdict::Passed, "{name}");
            hash(&session)
        };
        play(today);
        assert_eq!([play(then)], *expected, "{name}");
        count += 1;
    }
    assert_eq!(count, 4);
}

/// The browser keeps the run, and beside it where it is: that may be later than the end that the run was kept with.
#[test]
fn a_run_goes_on_where_the_browser_kept_it() {
    let (run, at) = (read("kept.run"), read("kept.at"));
    let (code, numbers) = at.split_once(' ').unwrap();
    assert!(run.ends_with(code));
    let numbers: Vec<u64> = numbers
        .split(' ')
        .map(|word| word.parse().unwrap())
        .collect();
    let position = |at: usize| Position {
        step: numbers[at],
        time: SimTime(numbers[at + 1]),
    };
    let mut saved = Saved::from_text(&run).unwrap();
    saved.current = numbers[0] as usize;
    saved.playhead = position(1);
    saved.branches[saved.current].end = position(3);
    let session = saved.replay().unwrap();
    let kept = kept().into_iter().find(|(name, _)| name == "kept.at");
    assert_eq!([hash(&session)], *kept.unwrap().1);
}

/// Each line has what the release said about the proof: whether the goal is reached, in how many actions, the fingerprint.
/// The lessons are those of today.
#[test]
fn proofs_are_judged_as_they_were() {
    let proofs = read("proofs.txt");
    for line in proofs.lines() {
        let (said, link) = line.rsplit_once(' ').unwrap();
        let proof = Submission::from_link(link).unwrap();
        let file = format!(
            "{}/lessons/{}/en.md",
            env!("CARGO_MANIFEST_DIR"),
            proof.lesson
        );
        let lesson = Lesson::parse(&std::fs::read_to_string(file).unwrap()).unwrap();
        let judged = proof
            .grade(&lesson)
            .unwrap_or_else(|error| panic!("{}: {error}", proof.lesson));
        let says = format!(
            "{} {} {:016x}",
            judged.is_solved, judged.action_count, judged.trace_hash
        );
        assert_eq!(says, said, "{}", proof.lesson);
    }
    assert_eq!(proofs.lines().count(), 26);
}
