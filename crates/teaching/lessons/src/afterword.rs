//! The text below the story of a step: what learners read while the run goes on after their answer, or when they have
//! done the task.

use super::markdown::Section;
use super::parser::steps;
use super::text::Text;
use std::ops::Range;

/// These texts in the file of a lesson, one for each step. A step without one has an empty text.
pub fn afterwords(lesson: &str) -> Vec<Text> {
    let text = |section: Section<'_>| Text {
        blocks: section.blocks(section.afterword(), &mut |_, _| None),
        marks: Vec::new(),
    };
    steps(lesson).map(text).collect()
}

impl Section<'_> {
    /// Where the first story ends, which is also the end of what is read before it.
    pub(super) fn story_end(&self) -> usize {
        let story = self.fenced("quorum").next();
        story.map_or(usize::MAX, |story| story.bytes.end)
    }

    /// Where the text below the story may stand: in a task anywhere behind the story, and after a question before the
    /// story that leads on to the next step. Elsewhere nobody would read it.
    pub(super) fn afterword(&self) -> Range<usize> {
        let from = self.story_end();
        let rest = self.fenced("quorum").nth(1);
        let to = match rest {
            _ if self.fenced("do").next().is_some() => usize::MAX,
            Some(rest) if self.fenced("ask").next().is_some() => rest.bytes.start,
            _ => from,
        };
        from..to
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Lesson;

    const START: &str =
        "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\n```\n";
    const ASK: &str = "```ask\nWhat?\n- This. | No.\n+ That. | Yes.\n```\n";
    const STORY: &str = "```quorum\nwait 1ms\n```\n";

    fn words(text: &Text) -> String {
        text.spans().map(|span| &span.text[..]).collect()
    }

    #[test]
    fn a_text_below_the_story_is_read_after_it() {
        let asks = format!("## One\nBefore.\n{ASK}{STORY}Watch `infra1`.\n{STORY}");
        let does = format!("## Two\nWords.\n```do\ngoal leader\n```\n{STORY}You saw it.\n");
        let text = format!("{START}{asks}{does}## Three\nWords.\n");
        let lesson = Lesson::parse(&text).unwrap();
        assert_eq!(words(&lesson.steps[0].text), "Before.");
        let after: Vec<String> = afterwords(&text).iter().map(words).collect();
        assert_eq!(after, ["Watch infra1.", "You saw it.", ""]);
    }

    #[test]
    fn a_text_that_nobody_would_read_is_refused() {
        for step in [
            format!("Words.\n{STORY}Too late.\n"),
            format!("{ASK}{STORY}The run does not go on.\n"),
            format!("{ASK}{STORY}{STORY}Too late.\n"),
            format!("{ASK}{STORY}[infra1](#infra1) goes on.\n{STORY}"),
        ] {
            let text = format!("{START}## One\n{step}");
            assert!(Lesson::parse(&text).is_err(), "{step}");
        }
    }
}
