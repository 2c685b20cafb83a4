//! What makes a question a decision: `as infra3`, `without RULE`, and the moral at the end of the step.

use super::{BAR, Parser};
use crate::lesson::{Decision, Moral, Question};
use crate::markdown::{Fence, Section};
use crate::text::{Block, Text};
use std::ops::Range;

/// The places of what stands behind an answer.
pub(super) struct Answer {
    /// The name of the rule without which it is played.
    without: Option<Range<usize>>,
    pub(super) reply: Range<usize>,
}

impl Parser<'_> {
    /// The place of the second word, if these bytes are `first` and one more word. Anything else is a sentence.
    fn word_after(&self, first: &str, bytes: Range<usize>) -> Option<Range<usize>> {
        let text = self.source.text[bytes.clone()].trim_end();
        let word = text.trim_start().strip_prefix(first)?;
        let word = word.strip_prefix(char::is_whitespace)?.trim_start();
        let end = bytes.start + text.len();
        let is_one = !word.contains(char::is_whitespace) && !word.ends_with(['?', '.']);
        is_one.then_some(end - word.len()..end)
    }

    /// The place of the member in `as infra3`, the first line of a question.
    pub(super) fn as_line(&self, ask: &Fence) -> Option<Range<usize>> {
        let mut lines = self.lines(&ask.inside);
        let first = lines.find(|number| !self.source.line(*number).trim().is_empty())?;
        self.word_after("as", self.source.range(first))
    }

    /// The same for a step.
    pub(super) fn decider(&self, section: &Section<'_>) -> Option<Range<usize>> {
        self.as_line(section.fenced("ask").next()?)
    }

    /// `[without RULE | ]REPLY`
    pub(super) fn answer(&self, bytes: Range<usize>) -> Answer {
        let bar = self.source.text[bytes.clone()].find(BAR);
        let bar = bar.map(|bar| bytes.start + bar);
        let without = bar.and_then(|bar| self.word_after("without", bytes.start..bar));
        let reply = match (&without, bar) {
            (Some(_), Some(bar)) => bar + BAR.len()..bytes.end,
            _ => bytes,
        };
        Answer { without, reply }
    }

    /// Reads the decision of a step, if it has one. `text` is what is read before the question.
    pub(super) fn decision(
        &mut self,
        section: &Section<'_>,
        text: &Text,
        question: Option<&Question>,
        answers: &[Answer],
    ) -> Option<Decision> {
        let (question, whole) = (question?, self.source.text);
        let who = self.decider(section);
        let mut without = Vec::new();
        for (choice, answer) in question.choices.iter().zip(answers) {
            let Some(name) = answer.without.clone() else {
                without.push(None);
                if who.is_some() && whole[answer.reply.clone()].starts_with("without ") {
                    let message = "after `without`, write one rule, then ` | ` and the feedback";
                    let help =
                        "for example: - Yes. | without one-vote-per-term | Both are elected.";
                    self.wrong(answer.reply.clone(), message, help);
                }
                continue;
            };
            if who.is_none() {
                let help = "begin the question with a line such as: as infra3";
                self.wrong(
                    name.clone(),
                    "`without` needs a member that makes the decision",
                    help,
                );
            } else if choice.is_right {
                let help = "use `without` only on answers that start with `- `";
                self.wrong(name.clone(), "the correct answer cannot break a rule", help);
            }
            without.push(self.piece(name.clone(), &whole[name], |words| words.rule()));
        }
        let who = who?;
        if !text.marks.is_empty() || !question.text.marks.is_empty() {
            let message =
                "a decision's text cannot highlight anything, since the cluster view is hidden";
            self.wrong(who.clone(), message, "put highlights in the feedback");
        }
        if section.fenced("quorum").next().is_none() {
            let message = "this decision needs a script that shows its outcome";
            let help = "add a `quorum` block below it";
            self.wrong(who.clone(), message, help);
        }
        let moral = self.moral(section);
        let member = self.piece(who.clone(), &whole[who], |words| words.target())?;
        Some(Decision {
            member,
            without,
            moral,
        })
    }

    /// Reads the text below the last story of a decision.
    fn moral(&mut self, section: &Section<'_>) -> Option<Moral> {
        let from = section.fenced("quorum").next_back()?.bytes.end;
        let at = section.text_after(from)?;
        let blocks = section.blocks(from..usize::MAX, &mut |_, at| {
            self.wrong(at, "links are not allowed here", "");
            None
        });
        if let [Block::Paragraph(spans)] = &blocks[..] {
            let (rule, promise) = spans.split_at(spans.iter().take_while(|it| it.strong).count());
            let (rule, mut promise) = (rule.to_vec(), promise.to_vec());
            if let (false, Some(first)) = (rule.is_empty(), promise.first_mut()) {
                first.text = first.text.trim_start().to_owned();
                return Some(Moral { rule, promise });
            }
        }
        let message = "end a decision with one paragraph: the rule in bold, then the safety property it protects";
        let help = "for example: **Vote once per term.** Each term has at most one leader.";
        self.wrong(at, message, help);
        None
    }
}
