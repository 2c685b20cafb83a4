//! The blocks `ask`, `do`, `puzzle` and `explain`.

use super::decision::Answer;
use super::marks::part;
use super::{BAR, Parser};
use crate::lesson::{Choice, Goal, NearMiss, Puzzle, Question, Task};
use crate::markdown::{Fence, sections};
use crate::text::{Block, Span, Text};
use quorum_script::closest_match;
use std::ops::Range;

/// What begins the lines of a task. Only a puzzle has the last two.
const WORDS: [&str; 6] = ["show", "still", "goal", "hint", "unless", "almost"];

const CHOICE: &str = "for example: - All writes fail. | The other members still have a quorum.";

impl Parser<'_> {
    /// Reads an `ask` block. Returns only the places of the replies: they refer to the story that comes next, so they
    /// are parsed after it.
    pub(super) fn ask(&mut self, fence: &Fence) -> (Question, Vec<Answer>) {
        let (mut choices, mut answers) = (Vec::new(), Vec::new());
        let errors = self.errors.len();
        let begin = self
            .as_line(fence)
            .map_or(fence.inside.start, |who| who.end);
        let mut asked = begin..begin;
        for number in self.lines(&fence.inside) {
            let (bytes, line) = (self.source.range(number), self.source.line(number));
            let indent = line.len() - line.trim_start().len();
            let start = bytes.start + indent + 2;
            let is_right = match line.trim_start().get(..2) {
                Some("+ ") => true,
                Some("- ") => false,
                _ if choices.is_empty() => {
                    asked.end = bytes.end;
                    continue;
                }
                _ if line.trim().is_empty() => continue,
                _ => {
                    let message = "an answer must start with `- `, or with `+ ` if it is correct";
                    self.wrong(
                        bytes,
                        message,
                        "keep an answer and its feedback on one line",
                    );
                    continue;
                }
            };
            let Some(bar) = line[indent + 2..].find(BAR) else {
                self.wrong(
                    start..bytes.end,
                    "this answer has no feedback; add it after ` | `",
                    CHOICE,
                );
                continue;
            };
            choices.push(Choice {
                text: self.plain(start..start + bar),
                is_right,
                reply: Text::default(),
            });
            answers.push(self.answer(start + bar + BAR.len()..bytes.end));
        }
        // The error of a line that cannot be read is enough.
        let is_read = self.errors.len() == errors;
        let text = self.text(asked);
        let right = choices.iter().filter(|choice| choice.is_right).count();
        let wrong = match (choices.len(), right) {
            _ if text.blocks.is_empty() => "the question is missing; write it above the answers",
            (0 | 1, _) => "a question needs at least two answers",
            (5.., _) => "a question can have at most four answers",
            (_, 0) => "no answer is marked correct; start one with `+ `",
            (_, 2..) => "only one answer can be marked correct with `+ `",
            _ => "",
        };
        if is_read && !wrong.is_empty() {
            self.wrong(fence.bytes.clone(), wrong, CHOICE);
        }
        (Question { text, choices }, answers)
    }

    /// Reads a `do` or a `puzzle` block.
    pub(super) fn task(&mut self, fence: &Fence) -> Option<(Task, Option<Puzzle>)> {
        let (mut show, mut goals, mut hints) = (Vec::new(), Vec::new(), Vec::new());
        let mut puzzle = Puzzle::default();
        let mut still_until = None;
        // How many goals stand above each hint.
        let mut above = Vec::new();
        for number in self.lines(&fence.inside) {
            let (bytes, line) = (self.source.range(number), self.source.line(number));
            let text = line.trim_start();
            let (word, rest) = text.split_once(' ').unwrap_or((text, ""));
            let rest_bytes = bytes.end - rest.len()..bytes.end;
            match word {
                "" => {}
                "show" => show.extend(self.list(rest_bytes, part)),
                "goal" => goals.push(self.goal(rest_bytes)),
                "hint" if rest.trim().is_empty() => self.wrong(bytes, "this hint is empty", ""),
                "hint" => {
                    hints.push(self.text(rest_bytes));
                    above.push(goals.len().max(1));
                    puzzle.needless.push(None);
                }
                "almost" if fence.counts_moves => {
                    let goal = goals.len().saturating_sub(1);
                    let near_miss = self.near_miss(goal, rest_bytes);
                    puzzle.near_misses.extend(near_miss);
                }
                "unless" if fence.counts_moves => {
                    let condition = self.piece(rest_bytes, rest, |words| words.condition());
                    match puzzle.needless.last_mut() {
                        Some(needless) => *needless = condition,
                        None => {
                            let help = "it says when to skip that hint";
                            self.wrong(bytes, "`unless` must follow a `hint`", help);
                        }
                    }
                }
                "still" => {
                    still_until =
                        self.piece(rest_bytes, rest, |words| words.parse_until_condition());
                }
                _ => {
                    let (words, expected) = match fence.counts_moves {
                        true => (
                            &WORDS[..],
                            "`show`, `still`, `goal`, `hint`, `unless` or `almost`",
                        ),
                        false => (&WORDS[..4], "`show`, `still`, `goal` or `hint`"),
                    };
                    let near = closest_match(word, words.iter().copied());
                    let help = match near {
                        _ if WORDS.contains(&word) => {
                            Some("this is allowed only in a `puzzle`".to_owned())
                        }
                        near => near.map(|near| format!("did you mean `{near}`?")),
                    };
                    let message = format!("expected {expected}, found `{word}`");
                    let end = bytes.end - line.len() + (line.len() - text.len()) + word.len();
                    self.wrong(end - word.len()..end, &message, &help.unwrap_or_default());
                }
            }
        }
        let wrong = match &goals[..] {
            [] => "a task needs a `goal`: the condition that completes it",
            [_, _, ..] if goals.iter().flatten().any(|goal| goal.text.is_empty()) => {
                "with several goals, each needs a description after ` | `"
            }
            _ => "",
        };
        if !wrong.is_empty() {
            let help = "for example: goal value name = joe at all | All members have the key.";
            self.wrong(fence.bytes.clone(), wrong, help);
        }
        let goals: Option<Vec<Goal>> = goals.into_iter().collect();
        let mut goals = goals?;
        for (place, goal) in goals.iter_mut().enumerate() {
            goal.hints = hints_for(place, &above);
        }
        let task = Task {
            show,
            goals,
            hints,
            still_until,
        };
        Some((task, fence.counts_moves.then_some(puzzle)))
    }

    /// Reads an `explain` block. It refers to nothing, since it is read at the end of the lesson, too.
    pub(super) fn explain(&mut self, fence: &Fence) -> Text {
        let blocks = self.unlinked(fence.inside.clone());
        if blocks.is_empty() {
            let help = "for example: Why couldn't the old leader commit?";
            self.wrong(
                fence.bytes.clone(),
                "the question is missing; write it inside the block",
                help,
            );
        }
        Text {
            blocks,
            marks: Vec::new(),
        }
    }

    /// `CONDITION | TEXT`
    fn near_miss(&mut self, goal: usize, bytes: Range<usize>) -> Option<NearMiss> {
        let Goal {
            condition, text, ..
        } = self.goal(bytes.clone())?;
        if text.is_empty() {
            let help = "for example: almost any is crashed | A crashed member is not enough.";
            self.wrong(bytes, "after ` | `, explain why this does not count", help);
        }
        Some(NearMiss {
            goal,
            condition,
            text,
        })
    }

    /// `CONDITION [ | TEXT]`
    fn goal(&mut self, bytes: Range<usize>) -> Option<Goal> {
        let line = &self.source.text[bytes.clone()];
        let end = line.find(BAR).unwrap_or(line.len());
        let condition = bytes.start..bytes.start + end;
        let condition = self.piece(condition, &line[..end], |words| words.condition());
        let text = (bytes.start + end + BAR.len()).min(bytes.end)..bytes.end;
        Some(Goal {
            text: self.plain(text),
            condition: condition?,
            hints: 0..0,
        })
    }

    /// Reads a text without links.
    fn unlinked(&mut self, bytes: Range<usize>) -> Vec<Block> {
        let mut blocks = Vec::new();
        for section in sections(self.source.text, bytes, &[]) {
            blocks.extend(section.blocks(0..usize::MAX, &mut |_, at| {
                self.wrong(at, "links are not allowed here", "");
                None
            }));
        }
        blocks
    }

    /// Reads words without links, in one paragraph.
    fn plain(&mut self, bytes: Range<usize>) -> Vec<Span> {
        let mut spans = Vec::new();
        for block in self.unlinked(bytes) {
            match block {
                Block::Paragraph(more) => spans.extend(more),
                Block::List(_, items) => spans.extend(items.into_iter().flatten()),
                Block::Table(rows) => spans.extend(rows.into_iter().flatten().flatten()),
                Block::Code(text) => spans.push(Span {
                    text,
                    ..Span::default()
                }),
            }
        }
        spans
    }
}

/// The hints that help with a goal: those between it and the next goal. If all hints stand together, they are for the
/// whole task. `above` has the number of goals above each hint.
fn hints_for(goal: usize, above: &[usize]) -> Range<usize> {
    match above.first() == above.last() {
        true => 0..above.len(),
        false => {
            above.partition_point(|goals| *goals <= goal)
                ..above.partition_point(|goals| *goals <= goal + 1)
        }
    }
}
