//! Parses a step's epilogue: the text below its script.

use super::Parser;
use crate::markdown::Section;
use crate::text::Text;
use std::ops::Range;

impl Parser<'_> {
    /// Parses the text below a step's script. Rejects links, since the cluster keeps changing while that text is shown.
    pub(super) fn parse_epilogue(&mut self, section: &Section<'_>) -> Text {
        let blocks = section.blocks(section.epilogue_range(), &mut |_, at| {
            self.report_misplaced_link(at);
            None
        });
        Text {
            blocks,
            highlight_targets: Vec::new(),
        }
    }
}

impl Section<'_> {
    /// Returns the byte offset at which the step's first script block ends, or `usize::MAX` if it has no script.
    pub(super) fn script_block_end(&self) -> usize {
        let script = self.fences_tagged("quorum").next();
        script.map_or(usize::MAX, |script| script.byte_range.end)
    }

    /// Returns the byte range in which epilogue text is allowed: everything after a task's script, or the gap between a
    /// quiz question's two script blocks. The range is empty for other steps, which never display an epilogue.
    pub(super) fn epilogue_range(&self) -> Range<usize> {
        let from = self.script_block_end();
        let rest = self.fences_tagged("quorum").nth(1);
        let to = match rest {
            _ if self.fences_tagged("do").next().is_some() => usize::MAX,
            Some(rest) if self.fences_tagged("ask").next().is_some() => rest.byte_range.start,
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
    const SCRIPT: &str = "```quorum\nwait 1ms\n```\n";

    fn plain_text(text: &Text) -> String {
        text.spans().map(|span| &span.text[..]).collect()
    }

    #[test]
    fn text_below_the_script_becomes_the_epilogue() {
        let quiz = format!("## One\nBefore.\n{ASK}{SCRIPT}Watch `infra1`.\n{SCRIPT}");
        let task = format!("## Two\nWords.\n```do\ngoal leader\n```\n{SCRIPT}You saw it.\n");
        let text = format!("{START}{quiz}{task}## Three\nWords.\n");
        let lesson = Lesson::parse(&text).unwrap();
        assert_eq!(plain_text(&lesson.steps[0].text), "Before.");
        let after: Vec<String> = lesson
            .steps
            .iter()
            .map(|it| plain_text(&it.epilogue))
            .collect();
        assert_eq!(after, ["Watch infra1.", "You saw it.", ""]);
    }

    #[test]
    fn text_that_is_never_shown_is_rejected() {
        for step in [
            format!("Words.\n{SCRIPT}Too late.\n"),
            format!("{ASK}{SCRIPT}The run does not go on.\n"),
            format!("{ASK}{SCRIPT}{SCRIPT}Too late.\n"),
            format!("{ASK}{SCRIPT}[infra1](#infra1) goes on.\n{SCRIPT}"),
        ] {
            let text = format!("{START}## One\n{step}");
            assert!(Lesson::parse(&text).is_err(), "{step}");
        }
    }
}
