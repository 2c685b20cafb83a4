//! Tests that the answers use the question's names and indexes.

use super::*;
use crate::{DemonstrationGoal, EntryId, text};
use quorum_cluster::EtcdVersion;

/// Returns every sentence about the logs.
fn sentences(input: &LogInput) -> Vec<String> {
    let LogInput { logs, notation, .. } = input;
    let verdict = input.verdict();
    let mut all = notation.explain_verdict(logs, &verdict);
    if let Feasibility::Possible(history) = &verdict.feasibility {
        all.extend(
            notation
                .history_lines(history)
                .into_iter()
                .map(|it| it.description),
        );
        for member in logs.members() {
            all.extend([
                notation.describe_election(logs, member),
                notation.describe_outcome(DemonstrationGoal::Win(member)),
            ]);
            all.extend(
                logs.members()
                    .map(|voter| notation.describe_vote(logs, voter, member)),
            );
        }
        all.extend(
            notation
                .entries(logs)
                .into_iter()
                .map(|it| notation.describe_fate(logs, it)),
        );
    }
    all
}

#[test]
fn every_sentence_uses_the_typed_names() {
    let others = ["1 / 1 3 2", "1 1 3 / 1 2 3", "1 2 / 2"].map(parse);
    for logs in (0..300).map(|seed| random_logs(seed, false)).chain(others) {
        let labelled = |prefix: &str| {
            let text = logs.to_text();
            let rows = (1..)
                .zip(text.lines())
                .map(|(n, log)| format!("{prefix}{n}: {log}\n"));
            sentences(&LogInput::parse(&rows.collect::<String>()).unwrap()).join("\n")
        };
        let expected = (1..=9).fold(labelled("S"), |text, n| {
            text.replace(&format!("S{n}"), &format!("node{n}"))
        });
        assert_eq!(labelled("node"), expected);
    }
}

#[test]
fn answers_use_the_indexes_of_the_header() {
    for (first, history, assumption, run) in [
        (
            0,
            "appends entries 0–1",
            None,
            Some("your index 0 is index 1"),
        ),
        (1, "appends entries 1–2", None, None),
        (
            7,
            "appends entries 1–8",
            Some("before index 7, from term 2"),
            None,
        ),
        (
            31,
            "appends entries 1–32",
            Some("before index 31, from term 2"),
            None,
        ),
        (
            1_000,
            "appends entries 1–1001",
            Some("before index 1000, from term 2"),
            Some("your index 1000 is index 2"),
        ),
    ] {
        let text = format!(
            "{first} {} {}\nS1: 2\nS2: 2 2 3\nS3: 2 2 4",
            first + 1,
            first + 2
        );
        let input = LogInput::parse(&text).unwrap();
        let LogInput { logs, notation, .. } = &input;
        let all = sentences(&input).join("\n");
        let lengths = format!("is at least as long ({0} ≥ {0})", first.max(1) + 1);
        for part in [
            history,
            &format!("Entry {} from term 4 is in 1 of 3", first + 2),
        ] {
            assert!(all.contains(part), "{part}: {all}");
        }
        let equal = LogInput::parse(&format!("index: {first} / 2 2 / 2 2")).unwrap();
        assert!(
            equal
                .notation
                .describe_vote(&equal.logs, 0, 1)
                .contains(&lengths)
        );
        let shown = notation
            .entries(logs)
            .into_iter()
            .map(|it| notation.index(it.index) - first);
        assert_eq!(
            (notation.columns(logs), shown.collect::<Vec<_>>()),
            (first..first + 3, vec![0, 1, 2, 2])
        );
        for (note, expected) in [
            (notation.earlier_entries_note(logs), assumption),
            (notation.renumbering_note(), run),
        ] {
            assert_eq!(note.is_some(), expected.is_some(), "{first}");
            assert!(
                note.unwrap_or_default()
                    .contains(expected.unwrap_or_default())
            );
        }
        let defects =
            LogInput::parse(&format!("index: {first} / 1 2 4 / 1 1 4 / 3 1 / 2")).unwrap();
        let all = sentences(&defects).join("\n");
        for part in [
            format!("on S3, entry {} has term 1", first + 1),
            format!("both have entry {} from term 4", first + 2),
            format!("differ at index {}", first + 1),
            format!(
                "start at index {} on S1, but at index {first} on S4",
                first + 1
            ),
        ] {
            assert!(all.contains(&part), "{part}: {all}");
        }
    }
}

#[test]
fn earlier_entries_change_no_answer() {
    for logs in (0..3_000).map(|seed| random_logs(seed, false)) {
        let answers = |header: &str| {
            let input = LogInput::parse(&format!("{header}/{}", logs.to_text().replace('\n', "/")))
                .unwrap();
            let (verdict, skipped) = (input.verdict(), input.notation.earlier_entries());
            let fates = input.logs.fates().into_iter().skip(skipped).map(|it| it.1);
            let future = (verdict.impossibilities.is_empty())
                .then(|| (input.logs.electable(), fates.collect::<Vec<_>>()));
            (
                text::feasibility_name(&verdict.feasibility),
                verdict.later_term,
                verdict.feasible_cluster_size,
                future,
            )
        };
        assert_eq!(answers("index: 5"), answers("index: 1"), "{logs:?}");
    }
}

#[test]
fn runs_have_the_typed_names_and_indexes() {
    let long = format!("index: 31 / S0: {} / a: 1 3 / Server 3: 1", "1 ".repeat(30));
    for (text, index) in [("7 8\nS0: 1 2\n(a) 1 3\nServer 3: 1", 8), (&long, 32)] {
        let LogInput { logs, notation, .. } = LogInput::parse(text).unwrap();
        let goal = DemonstrationGoal::Commit(EntryId::new(index, 3));
        let mut run = history_of(&logs)
            .demonstrate_with(Some(goal), EtcdVersion::LATEST, &notation)
            .unwrap();
        assert!(
            notation
                .for_run()
                .describe_outcome(goal)
                .starts_with(&format!("Entry {index} "))
        );
        run.session.seek_position(run.given_logs_position);
        let names: Vec<String> = run.session.world().members().map(|it| it.name()).collect();
        assert_eq!(names, ["S0", "(a)", "Server 3"]);
        assert_eq!(GivenLogs::from_world(run.session.world()), Some(logs));
    }
}
