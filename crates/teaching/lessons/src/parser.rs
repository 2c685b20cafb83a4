//! Parses a Markdown file into a [`Lesson`], or into a list of its errors.

mod blocks;
mod decision;
mod front;
mod marks;

pub use marks::MAX_MARKS;

use super::lesson::{Besides, Lesson, Puzzle, Question, Step, Task};
use super::markdown::{Fence, Heading, Section, sections};
use super::source::Source;
use super::text::Text;
use quorum_base::SharedSort;
use quorum_cluster::EDITION;
use quorum_script::{LineParser, MAX_STATEMENTS, ScriptError, ScriptErrors};
use std::ops::Range;

/// The largest lesson, in bytes.
pub const MAX_LESSON_BYTES: usize = 256 * 1024;

/// The fenced blocks that have a meaning in lessons.
const FENCES: [&str; 6] = ["quorum", "look", "ask", "do", "puzzle", "explain"];

/// What separates an answer from its reply.
const BAR: &str = " | ";

/// The steps in the file of a lesson, whatever is wrong with it.
pub(super) fn steps(lesson: &str) -> impl Iterator<Item = Section<'_>> {
    let (_, body) = Parser::new(lesson).front();
    let sections = sections(lesson, body..lesson.len(), &FENCES);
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
        Lesson::read(text).map(|(lesson, _)| lesson)
    }

    /// Reads a lesson, and what each step says besides.
    pub(super) fn read(text: &str) -> Result<(Lesson, Vec<Besides>), ScriptErrors> {
        if text.len() > MAX_LESSON_BYTES {
            let message = format!(
                "this lesson has {} bytes; the limit is {MAX_LESSON_BYTES}",
                text.len()
            );
            return Err(ScriptErrors::for_whole_script(message));
        }
        let mut parser = Parser::new(text);
        let (front, body) = parser.front();
        let mut sections = sections(text, body..text.len(), &FENCES).into_iter();
        if let Some(before) = sections.next() {
            parser.beginning(&before);
        }
        let (steps, besides): (Vec<Step>, Vec<Besides>) =
            sections.filter_map(|section| parser.step(&section)).unzip();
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
                    learn: front.learn,
                    more: front.more,
                    steps,
                    script,
                };
                Ok((lesson, besides))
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
    fn wrong(&mut self, bytes: Range<usize>, message: &str, help: &str) {
        self.errors.push(self.source.error(bytes, message, help));
    }

    /// Returns what was read, or keeps the error.
    fn keep<T>(&mut self, read: Result<T, ScriptError>) -> Option<T> {
        read.map_err(|error| self.errors.push(error)).ok()
    }

    /// Reads what comes before the first step: the cluster, and what happens before the learner sees it.
    fn beginning(&mut self, section: &Section<'_>) {
        if let Some(text) = section.text_after(0) {
            let help = "put the title in the front matter, between two --- lines";
            self.wrong(
                text,
                "text must be inside a step, which starts with `## `",
                help,
            );
        }
        for fence in &section.fences {
            if fence.word == "quorum" {
                self.story(fence);
            } else {
                let message = format!(
                    "`{}` must be inside a step, which starts with `## `",
                    fence.word
                );
                self.wrong(fence.bytes.clone(), &message, "");
            }
        }
    }

    fn step(&mut self, section: &Section<'_>) -> Option<(Step, Besides)> {
        let heading = section.heading.as_ref()?;
        for fence in section.fenced("cluster") {
            self.script.reset_for_new_cluster();
            self.story(fence);
        }
        self.check(heading, section);
        let mut text = Text::default();
        text.blocks = self.blocks(section, 0..section.story_end(), &mut text.marks);
        self.check_afterword(section);
        for fence in section.fenced("look") {
            self.look(fence, &mut text.marks);
        }
        let asks = section.fenced("ask").next();
        let (mut question, answers) = asks.map(|fence| self.ask(fence)).unzip();
        let answers = answers.unwrap_or_default();
        let decision = self.decision(section, &text, question.as_ref(), &answers);
        let mut tasks = section.fenced("do");
        let task: Option<(Task, Option<Puzzle>)> = tasks.next().and_then(|fence| self.task(fence));
        let (task, puzzle) = task.unzip();
        self.check_marks(heading, &text, question.as_ref());

        let begin = self.script.statement_count();
        let mut stories = section.fenced("quorum");
        if let Some(fence) = stories.next() {
            self.story(fence);
        }
        let stop = self.script.statement_count();
        if let Some(Question { choices, .. }) = &mut question {
            for (choice, answer) in choices.iter_mut().zip(answers) {
                choice.reply = self.text(answer.reply);
            }
        }
        if let Some(fence) = stories.next() {
            self.story(fence);
        }
        let step = Step {
            line: self.source.line_at(heading.bytes.start),
            title: heading.title.clone(),
            text,
            question,
            task,
            story: begin..stop,
            rest: stop..self.script.statement_count(),
        };
        let puzzle = puzzle.flatten();
        let explain = { section.fenced("explain").next() }.map(|fence| self.explain(fence));
        Some((
            step,
            Besides {
                puzzle,
                decision,
                explain,
            },
        ))
    }

    /// Checks that the blocks of a step go together.
    fn check(&mut self, heading: &Heading, section: &Section<'_>) {
        let at = heading.bytes.clone();
        if !heading.is_step {
            let help = "use bold text if this is not a step";
            self.wrong(
                at.clone(),
                "only `## ` headings are allowed; each starts a step",
                help,
            );
        }
        if heading.title.trim().is_empty() {
            self.wrong(
                at.clone(),
                "a step needs a heading",
                "for example: ## Leader election",
            );
        }
        if !self.script.has_started() {
            let message = "the first block must be a `quorum` block that starts the cluster";
            self.wrong(at, message, "for example: start 5 members seed 7");
        }
        for picture in &section.pictures {
            let message = "images are not supported in lessons";
            self.wrong(picture.clone(), message, "");
        }
        const ONE: &str = "a step can have only one question or task";
        const TWO: &str =
            "a step can have at most two `quorum` blocks: one before the run pauses and one after";
        const WHY: &str = "a step can have only one `explain` block";
        for (word, most, message) in [
            ("ask", 1, ONE),
            ("do", 1, ONE),
            ("quorum", 2, TWO),
            ("explain", 1, WHY),
        ] {
            let help = "start a new step with `## `";
            for fence in section.fenced(word).skip(most) {
                self.wrong(fence.bytes.clone(), message, help);
            }
        }
        if let Some(task) = section.fenced("do").next_back() {
            if section.fenced("ask").next().is_some() {
                let message = "a step can have `ask` or `do`, but not both";
                let help = "start a new step with `## ` between them";
                self.wrong(task.bytes.clone(), message, help);
            }
            if section.fenced("quorum").next().is_none() {
                let message = "this task needs a solution script for *Show me* to play";
                let help = "add a `quorum` block below it";
                self.wrong(task.bytes.clone(), message, help);
            }
        }
        self.check_order(section);
    }

    /// Checks that everything that is read before the story stands above it.
    fn check_order(&mut self, section: &Section<'_>) {
        let mut fences = section.fences.iter();
        if !fences.any(|fence| fence.word == "quorum") {
            return;
        }
        // Learners explain when they have done the task, or have read the reply.
        let asks = section.fenced("do").chain(section.fenced("ask")).count() > 0;
        let late =
            fences.find(|fence| fence.word != "quorum" && !(asks && fence.word == "explain"));
        let late = late.map(|fence| fence.bytes.clone());
        // A decision ends with its moral.
        let text = section.text_after(section.afterword().end);
        if let Some(late) = text.filter(|_| self.decider(section).is_none()).or(late) {
            let message = "move this above the step's script, since it is shown first";
            self.wrong(late, message, "or start a new step with `## `");
        }
    }

    /// Checks the text below the story. It refers to nothing, since the run goes on meanwhile.
    fn check_afterword(&mut self, section: &Section<'_>) {
        section.blocks(section.afterword(), &mut |_, at| {
            self.wrong(at, "links are not allowed here", "");
            None
        });
    }

    /// Reads a `quorum` block.
    fn story(&mut self, fence: &Fence) {
        for number in self.lines(&fence.inside) {
            let line = self.source.line(number);
            let is_late = self.script.has_started() && line.trim_start().starts_with("start ");
            let read = self.script.parse_line(number, line).map_err(|error| match is_late {
                true => error.with_help("start a new cluster in a step's first `quorum` block, above its question or task"),
                false => error,
            });
            self.keep(read);
            if self.script.statement_count() == MAX_STATEMENTS + 1 {
                let message = format!("a lesson can have at most {MAX_STATEMENTS} statements");
                return self.wrong(fence.bytes.clone(), &message, "");
            }
        }
    }

    /// The numbers of the lines that have these bytes.
    fn lines(&self, bytes: &Range<usize>) -> Range<usize> {
        if bytes.is_empty() {
            return 0..0;
        }
        self.source.line_at(bytes.start)..self.source.line_at(bytes.end - 1) + 1
    }
}
