//! Parses a Markdown file into a [`Lesson`], or into a list of its errors.

mod blocks;
mod decision;
mod front_matter;
mod highlights;

pub use highlights::MAX_HIGHLIGHTS;

use super::lesson::{Lesson, Puzzle, Question, Step, StepExtras, Task};
use super::markdown::{Fence, Heading, Section, parse_sections};
use super::source::Source;
use super::text::Text;
use quorum_base::SharedSort;
use quorum_cluster::EDITION;
use quorum_script::{LineParser, MAX_STATEMENTS, ScriptError, ScriptErrors};
use std::ops::Range;

/// The largest lesson, in bytes.
pub const MAX_LESSON_BYTES: usize = 256 * 1024;

/// The fenced blocks that have a meaning in lessons.
const FENCE_TAGS: [&str; 6] = ["quorum", "look", "ask", "do", "puzzle", "explain"];

/// What separates an answer from its reply.
const FIELD_SEPARATOR: &str = " | ";

/// The steps in the file of a lesson, whatever is wrong with it.
pub(super) fn step_sections(lesson: &str) -> impl Iterator<Item = Section<'_>> {
    let (_, body) = Parser::new(lesson).parse_front_matter();
    let sections = parse_sections(lesson, body..lesson.len(), &FENCE_TAGS);
    { sections.into_iter() }.filter(|section| section.heading.is_some())
}

/// A file that is being read.
///
/// A text can refer to members by the names that the story before it has given. So in each step the text is parsed
/// first, then the story up to the stop, and then the replies.
struct Parser<'a> {
    source: Source<'a>,
    script: LineParser,
    errors: Vec<ScriptError>,
}

impl Lesson {
    /// Reads a lesson. The lines and columns of errors are those of the text.
    ///
    /// # Errors
    /// Everything that is wrong with it.
    pub fn parse(text: &str) -> Result<Lesson, ScriptErrors> {
        Lesson::parse_with_extras(text).map(|(lesson, _)| lesson)
    }

    /// Reads a lesson, and what each step says besides.
    pub(super) fn parse_with_extras(text: &str) -> Result<(Lesson, Vec<StepExtras>), ScriptErrors> {
        if text.len() > MAX_LESSON_BYTES {
            let message = format!(
                "this lesson has {} bytes; the limit is {MAX_LESSON_BYTES}",
                text.len()
            );
            return Err(ScriptErrors::for_whole_script(message));
        }
        let mut parser = Parser::new(text);
        let (front, body) = parser.parse_front_matter();
        let mut sections = parse_sections(text, body..text.len(), &FENCE_TAGS).into_iter();
        if let Some(before) = sections.next() {
            parser.parse_preamble(&before);
        }
        let (steps, extras): (Vec<Step>, Vec<StepExtras>) = sections
            .filter_map(|section| parser.parse_step(&section))
            .unzip();
        if steps.is_empty() && parser.errors.is_empty() {
            return Err(ScriptErrors::for_whole_script(
                "this lesson has no steps; start one with a heading: ## Leader election".to_owned(),
            ));
        }
        let Parser {
            mut errors, script, ..
        } = parser;
        errors.shared_sort_by_key(|error| error.place);
        errors.dedup_by_key(|error| error.place);
        match script.finish() {
            Some(script) if errors.is_empty() => {
                let lesson = Lesson {
                    title: front.title,
                    minutes: front.minutes,
                    learn: front.objective,
                    more: front.further_practice,
                    steps,
                    script,
                };
                Ok((lesson, extras))
            }
            _ => Err(ScriptErrors { errors }),
        }
    }
}

impl<'a> Parser<'a> {
    fn new(text: &'a str) -> Parser<'a> {
        Parser {
            source: Source::new(text),
            script: LineParser::new(EDITION),
            errors: Vec::new(),
        }
    }
}

impl Parser<'_> {
    fn error(&mut self, bytes: Range<usize>, message: &str, help: &str) {
        self.errors.push(self.source.error(bytes, message, help));
    }

    /// Returns what was read, or keeps the error.
    fn ok_or_report<T>(&mut self, result: Result<T, ScriptError>) -> Option<T> {
        result.map_err(|error| self.errors.push(error)).ok()
    }

    /// Reads what comes before the first step: the cluster, and what happens before the learner sees it.
    fn parse_preamble(&mut self, section: &Section<'_>) {
        if let Some(text) = section.text_after(0) {
            let help = "put the title in the front matter, between two --- lines";
            self.error(
                text,
                "text must be inside a step, which starts with `## `",
                help,
            );
        }
        for fence in &section.fences {
            if fence.tag == "quorum" {
                self.parse_script(fence);
            } else {
                let message = format!(
                    "`{}` must be inside a step, which starts with `## `",
                    fence.tag
                );
                self.error(fence.bytes.clone(), &message, "");
            }
        }
    }

    fn parse_step(&mut self, section: &Section<'_>) -> Option<(Step, StepExtras)> {
        let heading = section.heading.as_ref()?;
        for fence in section.fences_tagged("cluster") {
            self.script.reset_for_new_cluster();
            self.parse_script(fence);
        }
        self.check_step(heading, section);
        let mut text = Text::default();
        text.blocks = self.parse_blocks(section, 0..section.script_end(), &mut text.marks);
        self.check_epilogue(section);
        for fence in section.fences_tagged("look") {
            self.parse_look_block(fence, &mut text.marks);
        }
        let quiz = section.fences_tagged("ask").next();
        let (mut question, answers) = quiz.map(|fence| self.parse_question(fence)).unzip();
        let answers = answers.unwrap_or_default();
        let decision = self.parse_decision(section, &text, question.as_ref(), &answers);
        let mut tasks = section.fences_tagged("do");
        let task: Option<(Task, Option<Puzzle>)> =
            tasks.next().and_then(|fence| self.parse_task(fence));
        let (task, puzzle) = task.unzip();
        self.check_highlight_count(heading, &text, question.as_ref());

        let start = self.script.statement_count();
        let mut scripts = section.fences_tagged("quorum");
        if let Some(fence) = scripts.next() {
            self.parse_script(fence);
        }
        let stop = self.script.statement_count();
        if let Some(Question { choices, .. }) = &mut question {
            for (choice, answer) in choices.iter_mut().zip(answers) {
                choice.reply = self.parse_text(answer.feedback);
            }
        }
        if let Some(fence) = scripts.next() {
            self.parse_script(fence);
        }
        let step = Step {
            line: self.source.line_at(heading.bytes.start),
            title: heading.title.clone(),
            text,
            question,
            task,
            story: start..stop,
            rest: stop..self.script.statement_count(),
        };
        let puzzle = puzzle.flatten();
        let explain =
            { section.fences_tagged("explain").next() }.map(|fence| self.parse_explain(fence));
        Some((
            step,
            StepExtras {
                puzzle,
                decision,
                explain_prompt: explain,
            },
        ))
    }

    /// Checks that the blocks of a step go together.
    fn check_step(&mut self, heading: &Heading, section: &Section<'_>) {
        let at = heading.bytes.clone();
        if !heading.is_step {
            let help = "use bold text if this is not a step";
            self.error(
                at.clone(),
                "only `## ` headings are allowed; each starts a step",
                help,
            );
        }
        if heading.title.trim().is_empty() {
            self.error(
                at.clone(),
                "a step needs a heading",
                "for example: ## Leader election",
            );
        }
        if !self.script.has_started() {
            let message = "the first block must be a `quorum` block that starts the cluster";
            self.error(at, message, "for example: start 5 members seed 7");
        }
        for image in &section.images {
            let message = "images are not supported in lessons";
            self.error(image.clone(), message, "");
        }
        const ONE_TASK_ONLY: &str = "a step can have only one question or task";
        const TWO_SCRIPTS_ONLY: &str =
            "a step can have at most two `quorum` blocks: one before the run pauses and one after";
        const ONE_EXPLAIN_ONLY: &str = "a step can have only one `explain` block";
        for (tag, max, message) in [
            ("ask", 1, ONE_TASK_ONLY),
            ("do", 1, ONE_TASK_ONLY),
            ("quorum", 2, TWO_SCRIPTS_ONLY),
            ("explain", 1, ONE_EXPLAIN_ONLY),
        ] {
            let help = "start a new step with `## `";
            for fence in section.fences_tagged(tag).skip(max) {
                self.error(fence.bytes.clone(), message, help);
            }
        }
        if let Some(task) = section.fences_tagged("do").next_back() {
            if section.fences_tagged("ask").next().is_some() {
                let message = "a step can have `ask` or `do`, but not both";
                let help = "start a new step with `## ` between them";
                self.error(task.bytes.clone(), message, help);
            }
            if section.fences_tagged("quorum").next().is_none() {
                let message = "this task needs a solution script for *Show me* to play";
                let help = "add a `quorum` block below it";
                self.error(task.bytes.clone(), message, help);
            }
        }
        self.check_block_order(section);
    }

    /// Checks that everything that is read before the story stands above it.
    fn check_block_order(&mut self, section: &Section<'_>) {
        let mut fences = section.fences.iter();
        if !fences.any(|fence| fence.tag == "quorum") {
            return;
        }
        // Learners explain when they have done the task, or have read the reply.
        let is_interactive = section
            .fences_tagged("do")
            .chain(section.fences_tagged("ask"))
            .count()
            > 0;
        let late = fences
            .find(|fence| fence.tag != "quorum" && !(is_interactive && fence.tag == "explain"));
        let late = late.map(|fence| fence.bytes.clone());
        // A decision ends with its moral.
        let text = section.text_after(section.epilogue_range().end);
        if let Some(late) = text
            .filter(|_| self.decider_range(section).is_none())
            .or(late)
        {
            let message = "move this above the step's script, since it is shown first";
            self.error(late, message, "or start a new step with `## `");
        }
    }

    /// Checks the text below the story. It refers to nothing, since the run goes on meanwhile.
    fn check_epilogue(&mut self, section: &Section<'_>) {
        section.blocks(section.epilogue_range(), &mut |_, at| {
            self.error(at, "links are not allowed here", "");
            None
        });
    }

    /// Reads a `quorum` block.
    fn parse_script(&mut self, fence: &Fence) {
        for number in self.line_numbers(&fence.body) {
            let line = self.source.line(number);
            let is_late = self.script.has_started() && line.trim_start().starts_with("start ");
            let result = self.script.parse_line(number, line).map_err(|error| if is_late { error.with_help("start a new cluster in a step's first `quorum` block, above its question or task") } else { error });
            self.ok_or_report(result);
            if self.script.statement_count() == MAX_STATEMENTS + 1 {
                let message = format!("a lesson can have at most {MAX_STATEMENTS} statements");
                return self.error(fence.bytes.clone(), &message, "");
            }
        }
    }

    /// The numbers of the lines that have these bytes.
    fn line_numbers(&self, bytes: &Range<usize>) -> Range<usize> {
        if bytes.is_empty() {
            return 0..0;
        }
        self.source.line_at(bytes.start)..self.source.line_at(bytes.end - 1) + 1
    }
}
