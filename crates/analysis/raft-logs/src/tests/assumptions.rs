//! Tests of the conditions and the list of defects in a verdict.

use super::*;
use crate::Impossibility;

fn told(text: &str) -> (String, Vec<String>) {
    let input = LogInput::parse(text).unwrap();
    let verdict = input.verdict();
    (
        verdict.heading(&input.logs),
        input.notation.explain_verdict(&input.logs, &verdict),
    )
}

#[test]
fn verdict_names_the_cluster_size_or_the_term_that_decides_it() {
    for (text, heading, condition) in [
        (
            "leader: 1 3 3\nfollower: 1 2",
            "impossible with 2 members, but possible in a cluster of 3",
            "until there are 3 rows.",
        ),
        (
            "1 / 2 / 3",
            "impossible with 3 members, but possible in a cluster of 5",
            "until there are 5 rows.",
        ),
        (
            "1/2/3/4/5/6",
            "impossible with 6 members",
            "a more up-to-date log.",
        ),
        (
            "1 2 / 1 2 / 1 3",
            "possible, but only after an election in term 4 or later",
            "term is 3 or lower, they are impossible.",
        ),
        ("2 1 / 1", "impossible", "a later term than its own."),
    ] {
        let (actual, paragraphs) = told(text);
        assert_eq!(actual, format!("These logs are {heading}"));
        assert!(
            paragraphs.last().unwrap().ends_with(condition),
            "{paragraphs:?}"
        );
    }
    for text in [FIGURE_7, FIGURE_8, "-"] {
        assert_eq!(told(text), ("These logs are possible".to_owned(), vec![]));
    }
}

#[test]
fn adding_empty_rows_as_advised_makes_the_logs_possible() {
    let mut advised = 0;
    for (seed, header) in (0..4_000).zip(["", "index: 7 /"].into_iter().cycle()) {
        let text = header.to_owned() + &random_logs(seed, false).to_text().replace('\n', "/");
        let input = LogInput::parse(&text).unwrap();
        if let Some(size) = input.verdict().feasible_cluster_size {
            let with_rows = |size: usize| {
                parse(&(text.clone() + &"/-".repeat(size - input.logs.rows.len()))).feasibility()
            };
            assert!(
                matches!(with_rows(size), Feasibility::Possible(_)),
                "{text}"
            );
            assert!(
                !matches!(with_rows(size - 1), Feasibility::Possible(_)),
                "{text}"
            );
            advised += 1;
        }
    }
    assert!(advised > 50, "{advised}");
}

#[test]
fn each_direct_defect_is_listed_once() {
    for (text, expected) in [
        (
            "1 2 4 / 1 1 4 / 1 3 2 / 2 2 / 1",
            &[
                "Decreasing terms: on S3, entry 3",
                "Log Matching: S1 and S2 both have entry 3",
                "Log Matching: S1 and S4 both have entry 2",
            ][..],
        ),
        (
            "3 2 1",
            &["on S1, entry 2 has term 2", "on S1, entry 3 has term 1"],
        ),
        (
            "1 2 4 / 1 2 4 / 1 1 4 / 1",
            &[
                "S1, S2 and S3 all have entry 3 from term 4, so all their earlier entries must be identical. Some differ at index 2",
            ],
        ),
        (
            "1 2 / 2 / 1 2 / 2 / 1",
            &["start at index 2 on S1 and S3, but at index 1 on S2 and S4"],
        ),
        (
            "1 2 / 2 / 1 1 4 3",
            &[
                "on S3, entry 4 has term 3",
                "start at index 2 on S1, but at index 1 on S2",
            ],
        ),
    ] {
        let (_, paragraphs) = told(text);
        assert_eq!(paragraphs.len(), expected.len(), "{paragraphs:?}");
        for (paragraph, part) in paragraphs.iter().zip(expected) {
            assert!(paragraph.contains(part), "{paragraph}");
        }
    }
}

#[test]
fn logs_that_no_defect_names_are_consistent_with_each_other() {
    let (mut rng, mut several) = (rng(2), 0);
    for _ in 0..3_000 {
        let mut log = || {
            (0..rng.random_range(0..4))
                .map(|at| rng.random_range(at / 2 + 1..at + 3))
                .collect()
        };
        let logs = GivenLogs {
            rows: (0..5).map(|_| log()).collect(),
        };
        let defects = LogInput::parse(&logs.to_text().replace('\n', "/"))
            .unwrap()
            .verdict()
            .impossibilities;
        let is_unmarked = |row: &usize| {
            let cells = crate::Notation::default().cells(&logs.rows[*row]);
            !cells
                .iter()
                .any(|cell| defects.iter().any(|it| it.involves_entry(*row, *cell)))
        };
        // An unmarked log has no direct defect with any well-ordered log.
        for row in logs.members().filter(is_unmarked) {
            for other in logs.rows.iter().filter(|it| it.is_sorted()) {
                let pair = GivenLogs {
                    rows: vec![logs.rows[row].clone(), other.clone()],
                };
                assert!(
                    matches!(
                        pair.feasibility(),
                        Feasibility::Possible(_)
                            | Feasibility::Impossible(Impossibility::NoElections { .. })
                    ),
                    "{logs:?}: {row}"
                );
            }
        }
        several += usize::from(defects.len() > 1);
    }
    assert!(several > 1_000, "{several}");
}
