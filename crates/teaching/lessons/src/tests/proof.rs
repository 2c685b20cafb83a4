//! Proofs: what was done can be judged anywhere, and nothing else can.

use super::{LESSON, begin, put, read, watch};
use crate::{Guide, Proof, ProofError, cell, play};
use quorum_timeline::Session;

/// The proof of a learner with this name.
fn prove(by: &str) -> (Proof, Session) {
    let (mut guide, mut session) = begin(LESSON);
    guide.open(2, &mut session);
    put(&mut session, "other", 1);
    put(&mut session, "name", 2);
    watch(&mut guide, &mut session).unwrap();
    let proof = Proof::new("leader-crashes", 2, by, guide.done().unwrap());
    (proof, session)
}

#[test]
fn a_link_proves_what_was_done() {
    let (proof, _) = prove("Zoë & Ana=#1%");
    let link = format!(" https://example.org/quorum/{}\n", proof.to_link().unwrap());
    assert!(link.len() < 1_000, "{link}");
    let read_back = Proof::from_link(&link).unwrap();
    assert_eq!(read_back, proof);
    let judged = read_back.judge(&read(LESSON)).unwrap();
    assert!(judged.is_reached && read_back.reaches_goal(&read(LESSON)));
    assert_eq!(judged.actions, 2);
    let (same, _) = prove("somebody else");
    assert_eq!(
        same.judge(&read(LESSON)).unwrap(),
        judged,
        "equal runs are found"
    );
}

#[test]
fn a_run_that_does_not_reach_the_goal_proves_nothing() {
    let (mut proof, session) = prove("");
    let mut recording = session.recording();
    recording.actions.pop();
    let last = recording.actions.last().unwrap();
    recording.end.step = last.step;
    recording.end.time = last.time;
    proof.run = recording.into();
    let judged = proof.judge(&read(LESSON)).unwrap();
    assert!(!judged.is_reached && !proof.reaches_goal(&read(LESSON)));
    assert_eq!(judged.actions, 1);
}

#[test]
fn what_is_no_proof_is_told_why() {
    let (proof, _) = prove("");
    let lesson = read(LESSON);
    assert!(matches!(
        Proof::from_link("hello"),
        Err(ProofError::Unreadable(_))
    ));
    let run = proof.run.to_link().unwrap();
    assert_eq!(Proof::from_link(&run), Err(ProofError::NoTask));
    let elsewhere = Proof {
        step: 1,
        ..proof.clone()
    };
    assert_eq!(elsewhere.judge(&lesson), Err(ProofError::NoSuchTask(2)));
    let beyond = Proof {
        step: 99,
        ..proof.clone()
    };
    assert_eq!(beyond.judge(&lesson), Err(ProofError::NoSuchTask(100)));
    let easier = read(&LESSON.replace("seed 7", "seed 8"));
    assert_eq!(proof.judge(&easier), Err(ProofError::OtherRun));
    let other = read(&LESSON.replace("crash old", "crash infra3 infra1"));
    assert_eq!(proof.judge(&other), Err(ProofError::OtherRun));
}

#[test]
fn names_stay_text_in_a_spreadsheet() {
    assert_eq!(cell("=HYPERLINK(1)"), "'=HYPERLINK(1)");
    assert_eq!(cell("  Ana\tMaria\n"), "Ana Maria");
    assert_eq!(cell(&"x".repeat(1_000)).len(), 80);
}

#[test]
fn a_proof_of_an_earlier_release_is_judged_by_the_rules_of_then() {
    let mut old = read(LESSON);
    old.script.start.options.edition = 0;
    let (mut session, played) = play(&old).unwrap();
    let mut guide = Guide::new(old, played, &mut session);
    guide.open(2, &mut session);
    put(&mut session, "name", 1);
    watch(&mut guide, &mut session).unwrap();
    let proof = Proof::new("leader-crashes", 2, "", guide.done().unwrap());
    assert!(proof.judge(&read(LESSON)).unwrap().is_reached);
}
