//! Tests of the `explain` block.

use super::parse;
use crate::{Lesson, Text, compare_translation};

const START: &str = "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\n```\n";
const TASK: &str = "```do\ngoal any is crashed\n```\n";
const SCRIPT: &str = "```quorum\ncrash infra1\n```\n";
const EXPLAIN: &str = "```explain\nWhy **so**?\n```\n";

#[test]
fn explain_block_parses_anywhere_in_a_task_or_as_its_own_step() {
    let text = format!(
        "{START}## A\n{TASK}{SCRIPT}Seen.\n{EXPLAIN}## B\n{TASK}{EXPLAIN}{SCRIPT}## C\nWords.\n## D\n{EXPLAIN}"
    );
    let plain = |text: Text| text.spans().map(|span| &span.text[..]).collect::<String>();
    let prompts = parse(&text).steps.into_iter().map(|it| it.explain_prompt);
    let prompts: Vec<_> = prompts.map(|text| text.map(plain)).collect();
    let why = Some("Why so?".to_owned());
    assert_eq!(prompts, [why.clone(), why.clone(), None, why]);
}

#[test]
fn invalid_explain_block_reports_the_fix() {
    for (step, expected) in [
        ("```explain\n```\n".to_owned(), "the question is missing"),
        (format!("{EXPLAIN}{EXPLAIN}"), "only one `explain`"),
        (format!("Words.\n{SCRIPT}{EXPLAIN}"), "move this above"),
        (
            "```explain\nWhy [it](#infra1)?\n```\n".to_owned(),
            "remove the link, or move it",
        ),
    ] {
        let errors = Lesson::parse(&format!("{START}## A\n{step}")).unwrap_err();
        let report = errors.render("x");
        assert!(report.contains(expected), "{report}");
    }
}

#[test]
fn explain_block_in_only_one_language_is_reported() {
    let [with, without] = [EXPLAIN, "Words.\n"].map(|step| format!("{START}## A\n{step}"));
    assert_eq!(compare_translation(&parse(&with), &parse(&with)), []);
    assert_eq!(
        compare_translation(&parse(&with), &parse(&without)).len(),
        1
    );
}
