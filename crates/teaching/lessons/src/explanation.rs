//! The block `explain`: a question that learners answer in their own words, for their teacher.

use super::lesson::Lesson;
use super::lint::Lint;
use super::text::Text;

/// What each step in the file of a lesson asks learners to explain. The list is empty if the lesson has mistakes.
pub fn explain_prompts(lesson: &str) -> Vec<Option<Text>> {
    let steps = Lesson::parse_with_extras(lesson).map_or_else(|_| Vec::new(), |(_, extras)| extras);
    steps.into_iter().map(|step| step.explain_prompt).collect()
}

/// Finds steps that ask for an explanation in only one of two languages. The line numbers are those of `lesson`.
pub fn compare_explanations(lesson: &str, other: &str) -> Vec<Lint> {
    let steps = Lesson::parse(lesson).map_or_else(|_| Vec::new(), |lesson| lesson.steps);
    let pairs = explain_prompts(lesson)
        .into_iter()
        .zip(explain_prompts(other));
    let differ =
        { steps.iter().zip(pairs) }.filter(|(_, (ours, other))| ours.is_some() != other.is_some());
    let message = "this step has an `explain` block in only one language";
    differ
        .map(|(step, _)| Lint::at_step(step, message))
        .collect()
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
        let prompts: Vec<_> = explain_prompts(&text)
            .into_iter()
            .map(|text| text.map(plain))
            .collect();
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
                "links are not allowed",
            ),
        ] {
            let errors = Lesson::parse(&format!("{START}## A\n{step}")).unwrap_err();
            assert!(
                errors.render("x").contains(expected),
                "{}",
                errors.render("x")
            );
        }
    }

    #[test]
    fn explain_block_in_only_one_language_is_reported() {
        let [with, without] = [EXPLAIN, "Words.\n"].map(|step| format!("{START}## A\n{step}"));
        assert_eq!(compare_explanations(&with, &with), []);
        assert_eq!(compare_explanations(&with, &without).len(), 1);
    }
}
