//! A program for a later release, which judges proofs with a row for each link.

use quorum::lessons::{Guide, Lesson, Proof, play};
use quorum::view::proofs::{ProofRow, Worth, as_cells, found, same_as, sums};

const LESSON: &str = "---
title: T
minutes: 1
learn: L.
---
```quorum
start 3 members seed 7
wait until leader
```
## Do
Crash somebody.
```do
goal any is crashed
```
```quorum
crash infra1
```
";

/// A proof by somebody who let this much time pass first.
fn proof(by: &str, us: u64) -> String {
    let lesson = Lesson::parse(LESSON).unwrap_or_else(|errors| panic!("{}", errors.render("x")));
    let (mut session, played) = play(&lesson).unwrap();
    let mut guide = Guide::new(lesson, played, &mut session);
    session.advance(us);
    let member = quorum::raft::NodeId(1);
    session
        .act(quorum::cluster::Action::Crash { member })
        .unwrap();
    guide.watch(&mut session);
    let proof = Proof::new("crash", 0, by, guide.done().unwrap());
    format!("https://quorum.example/{}", proof.to_link().unwrap())
}

#[test]
fn links_are_found_in_messages_and_beside_names() {
    let (one, other) = (proof("Ana", 1_000), proof("", 2_000));
    let text = format!(
        "Hello, here it is:\n{one}\n\nBruno Lima\t{other}\nhttps://quorum.example/#r=AAAA&lesson=x&step=1\n"
    );
    let mut rows = found(&text);
    let names: Vec<&str> = rows.iter().map(|row| row.by.as_str()).collect();
    assert_eq!(names, ["Ana", "Bruno Lima", ""]);
    let lesson = Lesson::parse(LESSON).unwrap();
    rows.iter_mut().for_each(|row| row.judge(&lesson));
    let reached: Vec<bool> = rows.iter().map(ProofRow::is_reached).collect();
    assert_eq!(reached, [true, true, false]);
    assert!(matches!(rows[2].worth, Some(Worth::Unclear(_))));
}

#[test]
fn who_sends_the_run_of_another_is_named_and_a_name_is_no_formula() {
    let text = [
        proof("=1+1", 1_000),
        proof("Eva", 2_000),
        proof("Ben", 1_000),
    ]
    .join("\n");
    let mut rows = found(&text);
    let lesson = Lesson::parse(LESSON).unwrap();
    rows.iter_mut().for_each(|row| row.judge(&lesson));
    let same: Vec<_> = (0..3).map(|row| same_as(&rows, row)).collect();
    assert_eq!(same, [None, None, Some("=1+1")]);
    let table = as_cells(&rows, ["yes", "no"], &|who| format!("as {who}"));
    assert_eq!(
        table,
        "'=1+1\tT · 1 · Do\tyes\t1\t\nEva\tT · 1 · Do\tyes\t1\t\nBen\tT · 1 · Do\tyes\t1\tas =1+1\n"
    );
}

#[test]
fn who_has_sent_no_link_stays_in_the_table_of_a_spreadsheet() {
    let ana = proof("", 1_000);
    let text = format!(
        "Ana\t\"Hello,\nhere \"\"it\"\" is:\n{ana}\"\r\nBruno\t\r\n\t\r\nEva\tI was ill\r\n"
    );
    let rows = found(&text);
    let seen: Vec<_> = rows
        .iter()
        .map(|row| (&row.by[..], &row.link[..]))
        .collect();
    assert_eq!(
        seen,
        [("Ana", &ana[..]), ("Bruno", ""), ("Eva I was ill", "")]
    );
    let table = as_cells(&rows, ["yes", "no"], &str::to_owned);
    assert_eq!(table.lines().count(), 3);
    assert!(
        found("Hello,\nI was ill\n").is_empty(),
        "a message is no table"
    );
}

#[test]
fn another_task_is_named_and_counted_apart() {
    let easier = LESSON.replace("title: T", "title: Easier");
    let mut rows = found(
        &[
            proof("Ana", 1_000),
            proof("Ben", 2_000),
            proof("Eva", 3_000),
        ]
        .join("\n"),
    );
    for (row, text) in rows.iter_mut().zip([LESSON, &easier, LESSON]) {
        row.judge(&Lesson::parse(text).unwrap());
    }
    assert_eq!(
        sums(&rows),
        [("T · 1 · Do", 2, 2), ("Easier · 1 · Do", 1, 1)]
    );
}
