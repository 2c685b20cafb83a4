use super::*;
use crate::{DemonstrationGoal, EntryFate, EntryId, text};

fn told(logs: &str) -> Vec<String> {
    let lines = crate::Notation::default().history_lines(&history_of(&parse(logs)));
    lines
        .iter()
        .map(|it| format!("{}: {}", it.heading, it.description))
        .collect()
}

fn entries_with(fate: EntryFate, logs: &str) -> Vec<(usize, u8)> {
    parse(logs)
        .fates()
        .iter()
        .filter(|it| it.1 == fate)
        .map(|(entry, _)| (entry.index, entry.term))
        .collect()
}

#[test]
fn figure_8_gets_the_history_of_the_paper() {
    assert_eq!(
        told(FIGURE_8),
        [
            "Term 1: S1 is elected, appends entry 1, and replicates entry 1 to all.",
            "Term 2: S1 is elected, appends entry 2, and replicates entry 2 to S2.",
            "Term 3: S5 is elected by S3 and S4, and appends entry 2.",
            "Term 4: S1 is elected by S2, S3 and S4, appends entry 3, and replicates entry 2 to S3.",
        ]
    );
    assert_eq!(
        entries_with(EntryFate::Undecided, FIGURE_8),
        [(2, 2), (2, 3), (3, 4)]
    );
}

#[test]
fn figure_7_has_four_electable_members_and_nine_durable_entries() {
    assert_eq!(parse(FIGURE_7).electable(), [0, 1, 3, 4]);
    assert_eq!(entries_with(EntryFate::Durable, FIGURE_7).len(), 9);
    assert_eq!(
        entries_with(EntryFate::Undecided, FIGURE_7),
        [(10, 6), (11, 6), (11, 7), (12, 7)]
    );
    assert_eq!(
        told(FIGURE_7)[5],
        "Term 6: S4 is elected, appends entries 8–11, and replicates entries 8–10 to S1 and S5; entries 8–9 to S2."
    );
}

#[test]
fn terms_without_a_leader_share_a_line() {
    let lines = told("3 5 / 3");
    assert_eq!(
        [&lines[0], &lines[2]],
        [
            "Terms 1–2: No member is elected.",
            "Term 4: No member is elected."
        ]
    );
}

#[test]
fn impossible_logs_have_a_reason_and_marked_cells() {
    for (input, expected, marked) in [
        (
            "1 / 1 3 2",
            "on S2, entry 3 has term 2, but follows an entry from term 3",
            vec![(1, 2), (1, 3)],
        ),
        (
            "1 1 3 / 1 / 1 2 3",
            "S1 and S3 both have entry 3 from term 3",
            vec![(0, 2), (0, 3), (2, 2), (2, 3)],
        ),
        (
            "1 2 / 2 / 1",
            "term 2 start at index 2 on S1, but at index 1 on S2",
            vec![(0, 2), (1, 1)],
        ),
        (
            "1 / 2 / 3",
            "term 3 needed 2 votes with an empty log",
            vec![(2, 1)],
        ),
        (
            "1 2 / 1 3 / 1 4",
            "term 4 needed 2 votes with a log that ended in entry 1 from term 1",
            vec![(2, 2)],
        ),
    ] {
        let logs = parse(input);
        let verdict @ Feasibility::Impossible(reason) = logs.feasibility() else {
            panic!("{input}")
        };
        let Feasibility::Impossible(defect) = verdict else {
            panic!("{verdict:?}")
        };
        let sentence = crate::Notation::default()
            .describe_defects(&logs, &[defect])
            .remove(0);
        assert!(sentence.contains(expected), "{sentence}");
        let cells = logs
            .members()
            .flat_map(|row| (1..=logs.rows[row].len()).map(move |index| (row, index)));
        let cells: Vec<_> = cells
            .filter(|(row, index)| {
                reason.involves_entry(*row, EntryId::last_of(&logs.rows[*row][..*index]))
            })
            .collect();
        assert_eq!(cells, marked, "{input}");
    }
}

#[test]
fn history_may_need_an_entry_that_no_log_has_any_more() {
    let lines = told(NEEDS_HIDDEN_ENTRY);
    assert!(
        lines[3].starts_with("Term 4: S7") && lines[3].ends_with("appends entry 2."),
        "{lines:?}"
    );
    assert!(
        lines[8].ends_with("which overwrites entries on S7."),
        "{lines:?}"
    );
}

#[test]
fn search_at_its_step_limit_is_not_decided() {
    for logs in [FIGURE_7, NEEDS_HIDDEN_ENTRY, "1 2 / 1 3 / 1 4"].map(parse) {
        let mut verdicts: Vec<_> = (0..400)
            .map(|steps| logs.feasibility_within(steps))
            .collect();
        verdicts.dedup();
        assert_eq!(verdicts, [Feasibility::NotDecided, logs.feasibility()]);
    }
}

#[test]
fn results_of_random_terms_are_possible() {
    for logs in (0..20_000).map(|seed| random_logs(seed, true)) {
        assert_eq!(*history_of(&logs).final_logs(), logs);
    }
}

#[test]
fn verdict_is_independent_of_the_order_of_members() {
    let mut impossible = 0;
    for mut logs in (0..5_000).map(|seed| random_logs(seed, false)) {
        let verdict = logs.feasibility();
        logs.rows.reverse();
        assert_eq!(
            text::feasibility_name(&logs.feasibility()),
            text::feasibility_name(&verdict),
            "{logs:?}"
        );
        impossible += usize::from(matches!(verdict, Feasibility::Impossible(_)));
    }
    assert!(impossible > 100, "{impossible}");
}

#[test]
fn fate_depends_on_members_that_become_electable_later() {
    for (input, member, entry) in [
        ("- / 1 1 / 1 2 / 1 2 / 3", 1, EntryId::new(2, 1)),
        ("1 5 / 1 2 6 / 1 5 / 1 / 3", 4, EntryId::new(1, 1)),
        // S1's voters have to be overwritten twice.
        ("1 2 / 1 3 / 1 3 / 1 3 / 4", 0, EntryId::new(2, 2)),
    ] {
        let logs = parse(input);
        assert!(
            logs.fates().contains(&(entry, EntryFate::Undecided)),
            "{input}"
        );
        assert!(
            crate::Notation::default()
                .describe_election(&logs, member)
                .contains("It can be later")
        );
        assert!(
            crate::Notation::default()
                .describe_fate(&logs, entry)
                .contains(&format!("S{} can be elected only after", member + 1))
        );
    }
}

#[test]
fn every_future_is_a_valid_history_and_only_open_outcomes_have_one() {
    for logs in (0..3_000).map(|seed| random_logs(seed, true)) {
        let history = history_of(&logs);
        for (entry, fate) in logs.fates() {
            for (goal, excluded) in [
                (DemonstrationGoal::Commit(entry), EntryFate::Lost),
                (DemonstrationGoal::Overwrite(entry), EntryFate::Durable),
            ] {
                let is_valid = history.continued(goal).map(|it| it.has_valid_elections());
                assert_eq!(
                    is_valid,
                    (fate != excluded).then_some(true),
                    "{logs:?}: {goal:?}"
                );
            }
        }
    }
}

#[test]
fn vote_is_explained_by_the_comparison_that_decides_it() {
    let logs = parse("1 1 1 / 1 2 / 1 / -");
    for (voter, candidate, expected) in [
        (0, 0, "S1 votes for itself."),
        (
            0,
            1,
            "S1 votes for S2: S2's last entry has a higher term (2 > 1).",
        ),
        (
            1,
            0,
            "S2 denies S1 its vote: S1's last entry has a lower term (1 < 2).",
        ),
        (
            0,
            2,
            "S1 denies S3 its vote: both logs end in term 1, and S3's is shorter (1 < 3).",
        ),
        (
            2,
            0,
            "S3 votes for S1: both logs end in term 1, and S1's is at least as long (3 ≥ 1).",
        ),
        (
            3,
            2,
            "S4 votes for S3: every log is at least as up to date as an empty one.",
        ),
        (
            2,
            3,
            "S3 denies S4 its vote: S4's log is empty, and its own is not.",
        ),
    ] {
        assert_eq!(
            crate::Notation::default().describe_vote(&logs, voter, candidate),
            expected
        );
        assert_eq!(
            logs.grants_vote(voter, candidate),
            expected.contains("votes for")
        );
    }
}
