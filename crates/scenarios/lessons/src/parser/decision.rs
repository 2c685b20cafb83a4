//! Parses quiz questions that the student answers as one Raft member: the member (`as infra3`), the Raft rule that an
//! answer breaks (`without RULE`) and the closing takeaway ([`Takeaway`]).

use super::{FIELD_SEPARATOR, Parser};
use crate::lesson::{DecisionQuestion, Question, Takeaway};
use crate::markdown::{Fence, Section};
use crate::text::{Block, Text};
use std::ops::Range;

/// The byte ranges of the fields that follow a quiz answer's text.
pub(super) struct AnswerRanges {
    /// The byte range of `RULE` in `without RULE`: the Raft rule to disable when the answer is played.
    broken_rule: Option<Range<usize>>,
    pub(super) feedback: Range<usize>,
}

impl Parser<'_> {
    /// Returns the byte range of `WORD` if the text at `bytes` is exactly `{first} WORD`, as in `as infra3`. Returns
    /// `None` if `WORD` ends with `?` or `.`, since the text is then ordinary prose.
    fn word_after_keyword(&self, first: &str, bytes: Range<usize>) -> Option<Range<usize>> {
        let text = self.source.text[bytes.clone()].trim_end();
        let word = text.trim_start().strip_prefix(first)?;
        let word = word.strip_prefix(char::is_whitespace)?.trim_start();
        let end = bytes.start + text.len();
        let is_one_word = !word.contains(char::is_whitespace) && !word.ends_with(['?', '.']);
        is_one_word.then_some(end - word.len()..end)
    }

    /// Returns the byte range of the member name if an `ask` block starts with a line such as `as infra3`.
    pub(super) fn member_name_range(&self, ask: &Fence) -> Option<Range<usize>> {
        let mut lines = self.line_numbers(&ask.body_range);
        let first = lines.find(|number| !self.source.line(*number).trim().is_empty())?;
        self.word_after_keyword("as", self.source.line_range(first))
    }

    /// Returns the byte range of `MEMBER` if the step's quiz question starts with the line `as MEMBER`.
    pub(super) fn deciding_member_range(&self, section: &Section<'_>) -> Option<Range<usize>> {
        self.member_name_range(section.fences_tagged("ask").next()?)
    }

    /// Splits the fields after a quiz answer's text: `[without RULE | ]FEEDBACK`.
    pub(super) fn split_answer(&self, bytes: Range<usize>) -> AnswerRanges {
        let bar = self.source.text[bytes.clone()].find(FIELD_SEPARATOR);
        let bar = bar.map(|bar| bytes.start + bar);
        let broken_rule = bar.and_then(|bar| self.word_after_keyword("without", bytes.start..bar));
        let feedback = match (&broken_rule, bar) {
            (Some(_), Some(bar)) => bar + FIELD_SEPARATOR.len()..bytes.end,
            _ => bytes,
        };
        AnswerRanges {
            broken_rule,
            feedback,
        }
    }

    /// Parses a step's [`DecisionQuestion`] if its quiz question starts with `as MEMBER`. `text` is the step's main text.
    pub(super) fn parse_decision(
        &mut self,
        section: &Section<'_>,
        text: &Text,
        question: Option<&Question>,
        answers: &[AnswerRanges],
    ) -> Option<DecisionQuestion> {
        let (question, source) = (question?, self.source.text);
        let decider = self.deciding_member_range(section);
        let mut broken_rules = Vec::new();
        for (choice, answer) in question.choices.iter().zip(answers) {
            let Some(name) = answer.broken_rule.clone() else {
                broken_rules.push(None);
                if decider.is_some() && source[answer.feedback.clone()].starts_with("without ") {
                    let message = "after `without`, write one rule, then ` | ` and the feedback";
                    let help =
                        "for example: - Yes. | without one-vote-per-term | Both are elected.";
                    self.report(answer.feedback.clone(), message, help);
                }
                continue;
            };
            if decider.is_none() {
                let message = "`without` needs a member that makes the decision";
                let help = "begin the question with a line such as: as infra3";
                self.report(name.clone(), message, help);
            } else if choice.is_correct {
                let help = "use `without` only on answers that start with `- `";
                self.report(name.clone(), "the correct answer cannot break a rule", help);
            }
            broken_rules.push(
                self.parse_script_fragment(name.clone(), &source[name], |parser| parser.rule()),
            );
        }
        let decider = decider?;
        if !text.highlight_targets.is_empty() || !question.text.highlight_targets.is_empty() {
            let message =
                "a decision's text cannot highlight anything, since the cluster view is hidden";
            self.report(decider.clone(), message, "put highlights in the feedback");
        }
        if section.fences_tagged("quorum").next().is_none() {
            let message = "this decision needs a script that shows its outcome";
            let help = "add a `quorum` block below it";
            self.report(decider.clone(), message, help);
        }
        let takeaway = self.parse_takeaway(section);
        let member = self
            .parse_script_fragment(decider.clone(), &source[decider], |parser| parser.target())?;
        Some(DecisionQuestion {
            member,
            broken_rule_by_choice: broken_rules,
            takeaway,
        })
    }

    /// Parses the [`Takeaway`]: the paragraph below the step's last script block, which states a Raft rule and its
    /// purpose.
    fn parse_takeaway(&mut self, section: &Section<'_>) -> Option<Takeaway> {
        let from = section.fences_tagged("quorum").next_back()?.byte_range.end;
        let at = section.first_text_range_after(from)?;
        let blocks = section.blocks(from..usize::MAX, &mut |_, at| {
            self.report_misplaced_link(at);
            None
        });
        if let [Block::Paragraph(spans)] = &blocks[..] {
            let bold = spans.iter().take_while(|span| span.strong).count();
            let (rule, mut safety_property) = (spans[..bold].to_vec(), spans[bold..].to_vec());
            if let (false, Some(first)) = (rule.is_empty(), safety_property.first_mut()) {
                first.text = first.text.trim_start().to_owned();
                return Some(Takeaway {
                    rule,
                    safety_property,
                });
            }
        }
        let message = "end a decision with one paragraph: the rule in bold, then the safety property it protects";
        let help = "for example: **Vote once per term.** Each term has at most one leader.";
        self.report(at, message, help);
        None
    }
}
