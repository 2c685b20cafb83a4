//! The output of the console, with the steps of the run at which it was printed.

use crate::etcdctl::{Output, Stream, was_interrupted};
use crate::ui::scheduler::Shared;
use crate::words::tr;

/// How many texts are kept.
const MAX_SCROLLBACK_BLOCKS: usize = 2_000;

/// How a printed text looks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutputStyle {
    /// The prompt and what was typed after it.
    Input,
    Stdout,
    Stderr,
    /// A remark of the console's own: an exit code, what could be completed.
    Info,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OutputBlock {
    /// The step of the run after which it was printed.
    step: u64,
    pub style: OutputStyle,
    /// One or more lines. The last one may be incomplete.
    pub text: String,
}

/// Joins texts that stand in one line, since the first of them has no end of line, as after `echo -n`.
pub fn join_partial_lines(blocks: &[OutputBlock]) -> Vec<OutputBlock> {
    let mut lines: Vec<OutputBlock> = Vec::with_capacity(blocks.len());
    for block in blocks {
        match lines.last_mut() {
            Some(last)
                if matches!(last.style, OutputStyle::Stdout | OutputStyle::Stderr)
                    && last.style == block.style
                    && !last.text.ends_with('\n') =>
            {
                last.text.push_str(&block.text);
            }
            _ => lines.push(block.clone()),
        }
    }
    lines
}

/// Everything that was printed in this branch, in the order of the steps.
#[derive(Default)]
pub struct Screen {
    scrollback: Vec<OutputBlock>,
    /// What was printed up to the present moment.
    pub visible: Shared<Vec<OutputBlock>>,
}

impl Screen {
    /// Inserts a text after everything that was printed up to this step, which may be in the past.
    pub fn print(&mut self, step: u64, style: OutputStyle, text: &str) {
        let at = self.count_up_to(step);
        match self.scrollback[..at].last_mut() {
            _ if text.is_empty() => {}
            Some(last)
                if last.step == step && last.style == style && style != OutputStyle::Input =>
            {
                last.text.push_str(text);
            }
            _ => {
                let text = text.to_owned();
                self.scrollback
                    .insert(at, OutputBlock { step, style, text });
            }
        }
        let excess = self.scrollback.len().saturating_sub(MAX_SCROLLBACK_BLOCKS);
        self.scrollback.drain(..excess);
    }

    /// Prints a text that ends its line.
    pub fn print_line(&mut self, step: u64, style: OutputStyle, text: &str) {
        self.print(step, style, &format!("{text}\n"));
    }

    pub fn print_output(&mut self, step: u64, output: &Output) {
        for (stream, text) in &output.texts {
            let style = match stream {
                Stream::Out => OutputStyle::Stdout,
                Stream::Err => OutputStyle::Stderr,
            };
            self.print(step, style, text);
        }
    }

    /// Prints the exit code, if a command has failed.
    pub fn print_exit_code(&mut self, step: u64, code: u8) {
        if code != 0 && !was_interrupted(code) {
            let remark = tr!("console.exit", code = code);
            self.print_line(step, OutputStyle::Info, &remark);
        }
    }

    /// Moves the last text that was printed up to `step` to a later step.
    pub fn postpone_last(&mut self, step: u64, later: u64) {
        let until = self.count_up_to(step);
        if let Some(last) = self.scrollback[..until].last_mut() {
            last.step = later;
        }
    }

    /// Shows what was printed up to this step.
    pub fn show_up_to(&mut self, step: u64) {
        let until = self.count_up_to(step);
        if self.visible.as_slice() != &self.scrollback[..until] {
            self.visible = Shared::new(self.scrollback[..until].to_vec());
        }
    }

    pub fn clear(&mut self) {
        self.scrollback.clear();
    }

    /// Forgets what was printed after this step.
    pub fn truncate_after(&mut self, step: u64) {
        self.scrollback.truncate(self.count_up_to(step));
    }

    /// How many texts were printed up to this step.
    fn count_up_to(&self, step: u64) -> usize {
        self.scrollback
            .partition_point(|printed| printed.step <= step)
    }
}
