//! The `explain` block of a lesson: a free-text question that students answer for their teacher.

use super::lesson::Lesson;
use super::lint::{Lint, compare_translated_extras};
use super::text::Text;

/// Returns the free-text question (`explain` block), if any, of each step in a lesson's Markdown source. The list is
/// empty if the source has errors.
pub fn explain_prompts(lesson: &str) -> Vec<Option<Text>> {
    let steps = Lesson::parse_step_extras(lesson);
    steps.into_iter().map(|step| step.explain_prompt).collect()
}

/// Reports steps that have an `explain` block in only one of two translations. Line numbers refer to `lesson`.
pub fn compare_translated_prompts(lesson: &str, other: &str) -> Vec<Lint> {
    let message = "this step has an `explain` block in only one language";
    compare_translated_extras(lesson, other, message, &|a, b| {
        a.explain_prompt.is_some() != b.explain_prompt.is_some()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: &str =
        "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\n```\n";
    const TASK: &str = "```do\ngoal any is crashed\n```\n";
    const SCRIPT: &str = "```quorum\ncrash infra1\n```\n";
    const EXPLAIN: &str = "```explain\nWhy **so**?\n```\n";

    #[test]
    fn explain_block_parses_anywhere_in_a_task_or_as_its_own_step() {
        let text = format!(
            "{START}## A\n{TASK}{SCRIPT}Seen.\n{EXPLAIN}## B\n{TASK}{EXPLAIN}{SCRIPT}## C\nWords.\n## D\n{EXPLAIN}"
        );
        let plain = |text: Text| text.spans().map(|span| &span.text[..]).collect::<String>();
        let prompts = explain_prompts(&text).into_iter();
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
        assert_eq!(compare_translated_prompts(&with, &with), []);
        assert_eq!(compare_translated_prompts(&with, &without).len(), 1);
    }
}
