//! Decisions, and steps with a cluster of their own.

use super::{put, read, watch};
use crate::{
    Forward, Guide, GuideEvent, Halo, Lesson, Phase, Proof, afterwords, check_file, compare,
    compare_decisions, play,
};
use quorum_cluster::{Address, TraceEventKind};
use quorum_raft::rules::Rule;
use quorum_raft::{Index, NodeId, Role};
use quorum_timeline::Session;

/// A decision between two steps, each in another cluster.
const LESSON: &str = "---
title: T
minutes: 1
learn: L.
---
```quorum
start 1 member
wait until leader
let old be leader
```
## Alone
The [leader](#old).
## Vote
```quorum
# Two ask at once.
start 5 members with election 20s..30s pre-vote off check-quorum off
cut infra1 infra2 <-> infra4 infra5
time-out infra1
wait 3ms
time-out infra5
```
I have voted.
```ask
as infra3
Do I vote again?
- Yes. | without one-vote-per-term | Both lead: [infra5](#leader), too.
+ No. | Only [infra1](#leader) leads.
- Perhaps. | There is no such answer.
```
```quorum
wait 80ms
put name joe via infra1
wait 60ms
expect infra5 is candidate
```
It goes on.
```quorum
wait 10ms
```
**I vote `once`.** One leader.
## Write
```quorum
start 3 members seed 7
wait until leader
```
```do
show write
goal value name = joe at all
```
```quorum
put name joe via leader
wait until value name = joe at all
```
";

fn deciding(text: &str) -> (Guide, Session) {
    let (mut guide, mut session) = super::begin(text);
    guide.read_file(text, &mut session);
    guide.open(1, &mut session);
    (guide, session)
}

fn leaders(session: &Session) -> Vec<u64> {
    let members = session.world().members();
    let leading = members.filter(|it| {
        it.server()
            .is_some_and(|it| it.node().role() == Role::Leader)
    });
    leading.map(|member| member.id().0).collect()
}

/// What the checker says of the lesson with this change.
fn flaws(from: &str, to: &str) -> String {
    assert!(LESSON.contains(from), "{from}");
    let text = LESSON.replace(from, to);
    match Lesson::parse(&text) {
        Ok(lesson) => check_file(&lesson, &text)
            .iter()
            .map(ToString::to_string)
            .collect(),
        Err(errors) => errors.render("lesson"),
    }
}

#[test]
fn each_step_plays_in_its_own_cluster_and_nobody_sees_how_that_began() {
    let (mut guide, mut session) = super::begin(LESSON);
    let mut seen = Vec::new();
    for step in [0, 1, 2, 0, 3] {
        guide.open(step, &mut session);
        assert!(!guide.is_exploring(&session));
        seen.push((session.options().members, guide.runs()));
    }
    assert_eq!(seen, [(1, 0), (5, 1), (3, 2), (1, 3), (3, 4)]);
    let vote = &guide.played().steps[1];
    assert_eq!((vote.from.time.0, vote.actions.len()), (3_000, 1));
    let after = &afterwords(LESSON)[1];
    assert_eq!(after.spans().next().unwrap().text, "It goes on.");
}

#[test]
fn a_lesson_needs_no_cluster_before_a_step_that_has_its_own() {
    let (head, rest) = LESSON.split_once("```quorum").unwrap();
    let text = format!("{head}{}", &rest[rest.find("## Vote").unwrap()..]);
    assert_eq!(check_file(&read(&text), &text), []);
    assert_eq!(play(&read(&text)).unwrap().0.options().members, 5);
}

#[test]
fn time_stands_just_before_the_message_that_the_member_decides_about() {
    let (guide, mut session) = deciding(LESSON);
    let decision = guide.decision().unwrap();
    let arrival = decision.arrival.as_ref().unwrap();
    assert_eq!(decision.member, NodeId(3));
    assert!(matches!(
        arrival.fact,
        TraceEventKind::Delivered {
            from: Address::Member(NodeId(5)),
            ..
        }
    ));
    assert_eq!(arrival.time.since(session.now()), 1);
    assert!(!guide.is_exploring(&session));
    session.step();
    assert!(session.trace().iter().any(|event| event == arrival));
    assert!(guide.is_exploring(&session), "it has decided by itself");
}

#[test]
fn a_wrong_answer_is_played_without_its_rule_and_leads_back_to_the_decision() {
    let (mut guide, mut session) = deciding(LESSON);
    let asked = (session.position(), session.trace_hash());
    guide.answer(0, &mut session);
    assert_eq!(guide.broken_rule(), Some(Rule::OneVotePerTerm));
    assert_eq!(session.position(), asked.0);
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Stopped));
    assert_eq!(leaders(&session), [1, 5]);
    assert_eq!(session.now(), guide.played().steps[1].stop.time);
    assert_eq!(
        session.operations().len(),
        1,
        "the story goes on, and no `expect` stops it"
    );
    assert_eq!(guide.halos(), [&Halo::Members(vec![NodeId(5)])]);
    assert_eq!(guide.forward(), Forward::Next, "the rest is not played");

    guide.next(&mut session);
    assert_eq!((guide.number(), guide.phase()), (1, Phase::Asking));
    assert_eq!((session.position(), session.trace_hash()), asked);
    assert!(session.options().raft.rules.all_on());
    guide.answer(1, &mut session);
    watch(&mut guide, &mut session);
    assert_eq!((guide.broken_rule(), leaders(&session)), (None, vec![1]));
    assert_eq!(guide.forward(), Forward::GoOn);
    let moral = guide.moral(1).unwrap();
    assert_eq!(
        (moral.rule.len(), &moral.promise[0].text[..]),
        (3, "One leader.")
    );
}

#[test]
fn an_answer_that_names_no_rule_plays_with_all_of_them() {
    let (mut guide, mut session) = deciding(LESSON);
    guide.answer(2, &mut session);
    watch(&mut guide, &mut session);
    assert_eq!((guide.broken_rule(), leaders(&session)), (None, vec![1]));
}

#[test]
fn whoever_deletes_the_run_without_the_rule_gets_it_back() {
    let (mut guide, mut session) = deciding(LESSON);
    guide.answer(0, &mut session);
    watch(&mut guide, &mut session);
    put(&mut session, "other", 1);
    session.delete_branch(guide.played().branch).unwrap();
    guide.come_back(&mut session);
    assert_eq!(
        (leaders(&session), session.operations().len()),
        (vec![1, 5], 1)
    );
}

#[test]
fn after_a_break_the_decision_is_open_again_whatever_run_was_kept() {
    for answer in [0, 1] {
        let (mut guide, mut session) = deciding(LESSON);
        let asked = session.trace_hash();
        guide.answer(answer, &mut session);
        watch(&mut guide, &mut session);
        let mut guide = Guide::resume(read(LESSON), 1, &mut session).unwrap();
        assert!(guide.read_file(LESSON, &mut session));
        assert!(guide.decision().is_some() && session.options().raft.rules.all_on());
        assert_eq!(session.trace_hash(), asked);
    }
}

#[test]
fn another_language_keeps_the_answer_and_another_rule_asks_again() {
    let (mut guide, mut session) = deciding(LESSON);
    guide.answer(0, &mut session);
    watch(&mut guide, &mut session);
    let other = LESSON.replace("Both lead:", "[It](#entry-1), and");
    assert!(guide.translate(read(&other)) && !guide.read_file(&other, &mut session));
    assert_eq!(
        guide.halos(),
        [&Halo::Entry(Index(1)), &Halo::Members(vec![NodeId(5)])]
    );
    let other = LESSON.replace("one-vote-per-term", "step-down");
    assert!(guide.translate(read(&other)) && guide.read_file(&other, &mut session));
    assert_eq!((guide.phase(), guide.broken_rule()), (Phase::Asking, None));
}

#[test]
fn a_task_in_a_later_cluster_has_a_proof() {
    let (mut guide, mut session) = deciding(LESSON);
    guide.open(2, &mut session);
    put(&mut session, "name", 2);
    assert_eq!(watch(&mut guide, &mut session), Some(GuideEvent::Done));
    let proof = Proof::new("own", 2, "", guide.done().unwrap());
    assert!(proof.judge(&read(LESSON)).unwrap().is_reached);
}

#[test]
fn the_checker_plays_each_answer_with_its_rule() {
    assert_eq!(flaws("T", "T"), "");
    for (from, to, said) in [
        (
            "one-vote-per-term",
            "commit-own-term",
            "`without commit-own-term` has no effect",
        ),
        (
            "as infra3",
            "as infra2",
            "makes infra3 behave differently at 0.017 s, before infra2 decides",
        ),
        (
            "time-out infra5\n",
            "time-out infra5\nwait 20ms\n",
            "before the question at 0.023 s",
        ),
        ("as infra3", "as leader", "`as` matches no member"),
        // Each reply is read in its own run.
        (
            "[infra5](#leader)",
            "[infra1](#leader)",
            "“infra1” refers to infra5",
        ),
        (
            "[infra1](#leader)",
            "[infra5](#leader)",
            "“infra5” refers to infra1",
        ),
    ] {
        let found = flaws(from, to);
        assert!(found.contains(said), "{to}: {found}");
    }
}

/// Without jitter many things happen in the same microsecond, and the story acts between them.
#[test]
fn a_rule_that_does_not_matter_changes_nothing_wherever_the_story_acts() {
    for steps in 1..12 {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n## S\n```quorum\nstart 5 members with latency 5ms\ntime-out infra1\nstep {steps}\n\
             crash infra5\n```\n```ask\nas infra3\nDo I?\n- Yes. | without read-fresh-round | So.\n+ No. | So.\n```\n```quorum\nstep 1\n```\n"
        );
        let flaws = check_file(&read(&text), &text);
        assert!(
            flaws[0].message.contains("has no effect"),
            "{steps}: {flaws:?}"
        );
    }
}

#[test]
fn a_mistake_in_a_decision_says_what_to_change() {
    for (from, to, said) in [
        ("as infra3", "as infra6", "infra6"),
        (
            "as infra3\n",
            "",
            "begin the question with a line such as: as infra3",
        ),
        (
            "one-vote-per-term",
            "one-vote-per-trem",
            "did you mean `one-vote-per-term`?",
        ),
        (
            " | Both lead",
            " Both lead",
            "after `without`, write one rule",
        ),
        (
            "+ No. |",
            "+ No. | without step-down |",
            "the correct answer cannot break a rule",
        ),
        (
            "I have voted.",
            "[I](#infra3) have voted.",
            "cannot highlight anything",
        ),
        (
            "**I vote `once`.** One",
            "I vote once. One",
            "the rule in bold",
        ),
        (" One leader.", "", "the rule in bold"),
        ("time-out infra1", "time-out old", "old"),
        (
            "wait 80ms",
            "start 3 members",
            "a step's first `quorum` block",
        ),
    ] {
        let found = flaws(from, to);
        assert!(found.contains(said), "{to}: {found}");
    }
}

#[test]
fn a_sentence_may_begin_with_as_or_without() {
    let text = LESSON
        .replace("as infra3", "as always?")
        .replace("without one-vote-per-term |", "without any doubt |");
    let text = text.replace("**I vote `once`.** One leader.\n", "");
    assert!(deciding(&text).0.decision().is_none());
}

#[test]
fn a_decision_may_come_from_a_word_processor() {
    let text = LESSON.replace("as infra3", "as\u{a0}infra3 ");
    let text = text
        .replace("without one", "without\u{a0}one")
        .replace('\n', "\r\n");
    let (mut guide, mut session) = deciding(&text);
    guide.answer(0, &mut session);
    assert_eq!(guide.broken_rule(), Some(Rule::OneVotePerTerm));
}

#[test]
fn a_translation_has_the_same_clusters_and_decisions() {
    let longer = LESSON.replace("The [leader]", "More\nwords. The [leader]");
    assert_eq!(compare(&read(&longer), &read(LESSON)), []);
    assert_eq!(compare_decisions(&longer, LESSON), []);
    let seed = LESSON.replace("seed 7", "seed 8");
    assert_eq!(compare(&read(&seed), &read(LESSON)).len(), 1);
    for (from, to) in [
        ("as infra3", "as infra2"),
        ("one-vote-per-term", "step-down"),
    ] {
        assert_eq!(
            compare_decisions(&LESSON.replace(from, to), LESSON).len(),
            1,
            "{to}"
        );
    }
}
