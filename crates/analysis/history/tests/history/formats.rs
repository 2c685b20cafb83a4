//! Tests of the history formats, parse errors and initial values.

use super::check_history;
use quorum_history::{CheckOutcome, InitialValues, read};

const STALE_READ_HISTORY: &str = "\
0\t:invoke\t:write\t\"a b\"
:nemesis\t:info\t:start\t{\"n1\" #{\"n2\"}, 1 :ok :read 2}
0\t:ok\t:write\t\"a b\"
2\t:invoke\t:cas\t[1 2]
2\t:info\t:cas\t:timed-out\tindeterminate: [no answer
1\t:invoke\t:read\tnil
1\t:ok\t:read\tnil
";

fn wrap_lines(text: &str, before: &str, after: &str) -> String {
    text.lines()
        .map(|line| format!("{before}{line}{after}\n"))
        .collect()
}

#[test]
fn jepsen_text_parses_plain_logged_and_pasted() {
    let expected = check_history(STALE_READ_HISTORY, &[]);
    assert_eq!(expected.outcome, CheckOutcome::NotLinearizable);
    assert!(
        expected
            .text
            .contains("lines 1 to 3, process 0: write a b → ok")
    );
    let analysis = "{:valid? false,\n :op {:process 1, :type :ok, :f :read, :index 6}}\n";
    for text in [
        STALE_READ_HISTORY.replace('\t', "   "),
        STALE_READ_HISTORY.replace('\t', "\u{a0}"),
        STALE_READ_HISTORY.replacen("0\t:ok", "0\u{200b}\t:ok", 1),
        STALE_READ_HISTORY.replacen("1\t:ok", "\u{1b}[31m1\t:ok", 1),
        wrap_lines(STALE_READ_HISTORY, "> ", ""),
        wrap_lines(STALE_READ_HISTORY, "INFO  jepsen.util - ", "") + analysis,
        wrap_lines(
            STALE_READ_HISTORY,
            "INFO [2024-03-01 10:00:00,123] jepsen worker 0 - jepsen.util ",
            "",
        ),
        wrap_lines(
            STALE_READ_HISTORY,
            "2024-03-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
            "",
        ),
    ] {
        assert_eq!(check_history(&text, &[]), expected, "{text}");
    }
}

#[test]
fn line_numbers_account_for_code_fence_and_title() {
    let json = "{\"process\": 0, \"type\": \"invoke\", \"op\": \"get\"}\n{\"process\": 0, \"type\": \"ok\", \"value\": 4}\n";
    let edn =
        "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value 4}\n";
    for history in [json, edn, "0 :invoke :read nil\n0 :ok :read 4\n"] {
        for text in [
            format!("Our history:\n```text\n{history}```\n"),
            format!("\n~~~\n{}~~~", history.replace(' ', "\u{a0}")),
            format!("A title\n\n{}", history.replace('"', "”")),
        ] {
            let report_text = check_history(&text, &[]).text;
            assert!(
                report_text.contains("lines 3 to 4, process 0"),
                "{text}\n{report_text}"
            );
        }
    }
}

#[test]
fn malformed_line_is_reported() {
    for (second, part) in [
        ("0 :okay :read 1", ":okay"),
        ("INFO jepsen.util - 0 :okay :read 1", ":okay"),
        ("0 :ok :read “\"", "meant as quotes"),
        ("0 :ok", "function is missing"),
        ("0 :ok :read", "value is missing or incomplete"),
        ("0 :ok :read [0 [1", "value is missing or incomplete"),
        ("0 :ok :read [1 [1 3]]", "form and key"),
        ("0 :ok :read [0 3]", "[key [version value]]"),
        ("0 :ok :read [0 [-1 3]]", "a version must be"),
        (
            "1 :invoke :txn [[:r 1 nil] [:append 2 3]]",
            "unknown :f :txn",
        ),
        ("INFO jepsen.core Running test:", "a second test"),
    ] {
        let text = format!("0 :invoke :read [0 [nil nil]]\n{second}\n");
        let error = read(&text, None).unwrap_err();
        assert!(
            error.line == 2 && error.message.contains(part),
            "{second}: {error:?}"
        );
    }
}

#[test]
fn truncated_history_does_not_panic() {
    let deep = format!("0 :invoke :read {}", "[".repeat(100_000));
    assert!(read(&deep, None).is_err());
    let text = format!(
        "{STALE_READ_HISTORY}3 :invoke :cas [ü [nil [1 2]]]\n3 :ok :cas [ü [9223372036854775807 [1 2]]]"
    );
    for (at, _) in text.char_indices() {
        for part in [&text[..at], &text[at..]] {
            if read(part, None).is_ok() {
                check_history(part, &[]);
            }
        }
    }
}

#[test]
fn initial_values_apply_per_key() {
    let text = "0 :invoke :read [a nil]\n0 :ok :read [a 1]\n0 :invoke :cas [b [2 1]]\n0 :ok :cas [b [2 1]]\n";
    let report_text = check_history(text, &[]).text;
    assert!(
        report_text.ends_with("add --initial-of a=1 --initial-of b=2\n"),
        "{report_text}"
    );
    let report_text = check_history(text, &[("a", "1")]).text;
    assert!(
        report_text.ends_with("add --initial-of b=2\n"),
        "{report_text}"
    );
    assert_eq!(
        check_history(text, &[("a", "1"), ("b", "2")]).outcome,
        CheckOutcome::Linearizable
    );
    assert_eq!(
        check_history(text, &[("a", "2"), ("b", "2")]).outcome,
        CheckOutcome::NotLinearizable
    );
    let per_key = [("c".to_owned(), "1".to_owned())].into();
    let history = read(text, None).unwrap();
    assert!(
        history
            .with_initial_values(&InitialValues {
                default_value: None,
                per_key
            })
            .is_err()
    );
}

/// Returns an EDN history whose second event has `value` in a field that the checker ignores.
fn edn_with_ignored_value(value: &str) -> String {
    format!(
        "{{:process 0, :type :invoke, :f :read}}\n{{:process 0, :type :ok, :f :read, :error {value}}}"
    )
}

#[test]
fn deeply_nested_edn_is_rejected_with_its_line() {
    for (open, close) in [
        ("[", "]"),
        ("[", ""),
        ("(", ")"),
        ("#{", "}"),
        ("{:a ", "}"),
        ("#tag ", ""),
        ("#_", " 1"),
        ("#tag #_ 1 ", ""),
        (r#"["]\"]" "#, "]"),
        (r#"["\\" \] \" "#, "]"),
        ("[a;]\r", "]"),
    ] {
        let value = format!("{}1{}", open.repeat(20_000), close.repeat(20_000));
        let columns = format!("0 :invoke :read nil\n0 :ok :read {value}");
        for text in [edn_with_ignored_value(&value), columns] {
            let error = read(&text, None).expect_err(open);
            assert!(error.message.contains("500 levels"), "{open}: {error:?}");
            assert_eq!(error.line, 2, "{open}");
        }
    }
}

#[test]
fn edn_within_nesting_limit_is_accepted() {
    let brackets = "[".repeat(1_000);
    for value in [
        format!("{}{}", "[".repeat(499), "]".repeat(499)),
        format!("[{}]", r"#tag [] #_ 1 #_ #tag {} \[ a#_ ".repeat(1_000)),
        format!(r#""\"{brackets}""#),
        format!("; {brackets}\n1"),
    ] {
        read(&edn_with_ignored_value(&value), None).unwrap();
    }
    // The text after a column's value is not EDN.
    let columns = format!("0 :invoke :read nil\n0 :ok :read nil {brackets}");
    read(&columns, None).unwrap();
}
