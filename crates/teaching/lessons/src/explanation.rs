//! The block `explain`: a question that learners answer in their own words, for their teacher.

use super::flaw::Flaw;
use super::lesson::Lesson;
use super::text::Text;

/// What each step in the file of a lesson asks learners to explain. The list is empty if the lesson has mistakes.
pub fn to_explain(lesson: &str) -> Vec<Option<Text>> {
    let steps = Lesson::read(lesson).map_or_else(|_| Vec::new(), |(_, besides)| besides);
    steps.into_iter().map(|step| step.explain).collect()
}

/// Finds steps that ask for an explanation in only one of two languages. The line numbers are those of `lesson`.
pub fn compare_explanations(lesson: &str, other: &str) -> Vec<Flaw> {
    let steps = Lesson::parse(lesson).map_or_else(|_| Vec::new(), |lesson| lesson.steps);
    let pairs = to_explain(lesson).into_iter().zip(to_explain(other));
    let differ =
        { steps.iter().zip(pairs) }.filter(|(_, (one, other))| one.is_some() != other.is_some());
    let message = "this step has an `explain` block in only one language";
    differ.map(|(step, _)| Flaw::of(step, message)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: &str =
        "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\n```\n";
    const TASK: &str = "```do\ngoal any is crashed\n```\n";
    const STORY: &str = "```quorum\ncrash infra1\n```\n";
    const WHY: &str = "```explain\nWhy **so**?\n```\n";

    #[test]
    fn it_stands_anywhere_in_a_task_and_in_a_step_of_its_own() {
        let text = format!(
            "{START}## A\n{TASK}{STORY}Seen.\n{WHY}## B\n{TASK}{WHY}{STORY}## C\nWords.\n## D\n{WHY}"
        );
        let words = |text: Text| text.spans().map(|span| &span.text[..]).collect::<String>();
        let asked: Vec<_> = to_explain(&text)
            .into_iter()
            .map(|text| text.map(words))
            .collect();
        let why = Some("Why so?".to_owned());
        assert_eq!(asked, [why.clone(), why.clone(), None, why]);
    }

    #[test]
    fn a_mistake_says_what_to_change() {
        for (step, says) in [
            ("```explain\n```\n".to_owned(), "the question is missing"),
            (format!("{WHY}{WHY}"), "only one `explain`"),
            (format!("Words.\n{STORY}{WHY}"), "move this above"),
            (
                "```explain\nWhy [it](#infra1)?\n```\n".to_owned(),
                "links are not allowed",
            ),
        ] {
            let errors = Lesson::parse(&format!("{START}## A\n{step}")).unwrap_err();
            assert!(errors.render("x").contains(says), "{}", errors.render("x"));
        }
    }

    #[test]
    fn all_languages_ask_for_it() {
        let [with, without] = [WHY, "Words.\n"].map(|step| format!("{START}## A\n{step}"));
        assert_eq!(compare_explanations(&with, &with), []);
        assert_eq!(compare_explanations(&with, &without).len(), 1);
    }
}
