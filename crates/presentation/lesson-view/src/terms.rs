//! Glossary terms in lessons. A lesson introduces a term by putting it in bold in text that every student reads, as
//! opposed to hints or quiz feedback.

use quorum_lessons::{Lesson, Link, Lint, StepProse, StyledSpan, extract_prose};
use quorum_words::glossary::{Term, find_mentions, lookup};

/// The lesson step at which a course first introduces a glossary term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TermIntroduction {
    pub term: &'static Term,
    /// The index of the lesson in the course.
    pub lesson: usize,
    /// The index of the step in the lesson.
    pub step: usize,
}

/// Returns the glossary terms that a lesson introduces, in order of appearance.
pub fn introduced_terms(lesson: &Lesson) -> Vec<&'static Term> {
    let introductions = introductions(&[lesson]).into_iter();
    introductions.map(|intro| intro.term).collect()
}

/// Finds the first introduction of each glossary term in a course, given its lessons in order.
pub fn introductions(course: &[&Lesson]) -> Vec<TermIntroduction> {
    let mut found: Vec<TermIntroduction> = Vec::new();
    for (lesson, parsed) in course.iter().enumerate() {
        for (step, prose) in extract_prose(parsed).iter().enumerate() {
            let bold = prose.always_seen.iter().filter(|span| span.strong);
            for term in bold.filter_map(|span| lookup(&span.text)) {
                if found.iter().all(|intro| intro.term.key != term.key) {
                    found.push(TermIntroduction { term, lesson, step });
                }
            }
        }
    }
    found
}

/// Checks that no lesson step uses a glossary term before the course has introduced it. Returns `(lesson index, lint)`
/// for each such use. `course` holds each lesson with its name, in order.
pub fn premature_terms(course: &[(&str, &Lesson)]) -> Vec<(usize, Lint)> {
    let lessons: Vec<&Lesson> = course.iter().map(|(_, lesson)| *lesson).collect();
    let introductions = introductions(&lessons);
    let mut lints = Vec::new();
    for (lesson, parsed) in lessons.iter().enumerate() {
        for (step, prose) in extract_prose(parsed).iter().enumerate() {
            for term in used_terms(prose) {
                let mut known = introductions.iter();
                let problem = match known.find(|intro| intro.term.key == term.key) {
                    Some(intro) if (intro.lesson, intro.step) <= (lesson, step) => continue,
                    Some(intro) => {
                        let (name, step) = (course[intro.lesson].0, intro.step + 1);
                        format!("before `{name}` introduces it in step {step}")
                    }
                    None => "but no lesson introduces it".to_owned(),
                };
                let message = format!(
                    "this step uses the glossary term “{}” {problem}. Explain it in bold in this step's text, or reword the step",
                    term.name
                );
                let line = prose.line;
                lints.push((lesson, Lint { line, message }));
            }
        }
    }
    lints
}

/// Returns the glossary terms that a lesson step uses, each once. Commands and the titles of linked lessons don't
/// count.
fn used_terms(prose: &StepProse) -> Vec<&'static Term> {
    let is_prose = |span: &&StyledSpan| !span.code && !matches!(span.link, Some(Link::Lesson(_)));
    let spans = prose.always_seen.iter().chain(&prose.skippable);
    let spans = spans.filter(is_prose);
    let mut terms = Vec::new();
    for (_, term) in spans.flat_map(|span| find_mentions(&span.text)) {
        if !terms.contains(&term) {
            terms.push(term);
        }
    }
    terms
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "```quorum\nwait 1ms\n```\n";

    fn lesson(steps: &[&str]) -> Lesson {
        let steps = steps.iter().map(|text| format!("## Step\n{text}\n"));
        let steps: String = steps.collect();
        let start = "```quorum\nstart 3 members\n```\n";
        let source = format!("---\ntitle: Quotas\nminutes: 1\nlearn: L.\n---\n{start}{steps}");
        Lesson::parse(&source).unwrap()
    }

    fn term_names(lesson: &Lesson) -> Vec<&'static str> {
        introduced_terms(lesson)
            .iter()
            .map(|term| term.name)
            .collect()
    }

    fn lint_messages(course: &[(&str, &Lesson)]) -> Vec<(usize, usize, String)> {
        let lints = premature_terms(course).into_iter();
        let first_sentence = |text: &str| text.split(". ").next().unwrap().to_owned();
        lints
            .map(|(lesson, lint)| (lesson, lint.line, first_sentence(&lint.message)))
            .collect()
    }

    #[test]
    fn key_terms_are_the_bold_glossary_terms_each_once() {
        let source = lesson(&[
            "A leader sends **heartbeats**. **Look** at **the quorum**.",
            "A **quorum**, and another **heartbeat**.",
        ]);
        assert_eq!(term_names(&source), ["heartbeat", "quorum"]);
    }

    #[test]
    fn text_that_a_student_may_miss_introduces_nothing() {
        let ask = "```ask\nA **lease**?\n- No. | A **lock**.\n+ Yes. | An **alarm**.\n```\n";
        let task = "```do\ngoal leader\nhint A **peer**.\n```\n";
        let source = lesson(&[
            &format!("{ask}{SCRIPT}A **snapshot**.\n{SCRIPT}"),
            &format!("Text.\n{task}{SCRIPT}A **learner**."),
        ]);
        assert_eq!(term_names(&source), ["lease", "learner"]);
    }

    #[test]
    fn decision_introduces_terms_in_its_correct_feedback_and_its_rule() {
        let ask = "```ask\nas infra3\nVote?\n- Yes. | A **lock**.\n+ No. | **ReadIndex**.\n```\n";
        let rule = "**Vote once.** **Election Safety**: one leader.";
        let source = lesson(&[&format!("{ask}{SCRIPT}{rule}")]);
        assert_eq!(term_names(&source), ["ReadIndex", "Election Safety"]);
    }

    #[test]
    fn term_used_before_its_introduction_is_reported() {
        let first = lesson(&["A heartbeat. A heartbeat.", "A **quota**, and an alarm."]);
        let second = lesson(&["Text.", "A **heartbeat**.", "Heartbeats."]);
        let uses = "this step uses the glossary term";
        let early = format!("{uses} “heartbeat” before `second` introduces it in step 2");
        let never = format!("{uses} “alarm” but no lesson introduces it");
        assert_eq!(
            lint_messages(&[("first", &first), ("second", &second)]),
            [(0, 9, early), (0, 11, never)]
        );
    }

    #[test]
    fn commands_and_links_to_lessons_may_name_later_terms() {
        let source = lesson(&["A **quota**. `snapshot save`, [Leases](../leases/en.md)"]);
        assert_eq!(lint_messages(&[("only", &source)]), []);
    }
}
