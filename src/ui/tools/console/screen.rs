//! The console's scrollback buffer, in which all output is tagged with the simulation step that printed it.

use crate::ui::scheduler::Shared;
use quorum_etcdctl::{HINT_PREFIX, Output, Stream, was_interrupted};
use quorum_words::tr;
use std::rc::Rc;

const MAX_SCROLLBACK_BLOCKS: usize = 2_000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum OutputStyle {
    /// The echoed prompt and command line.
    Input,
    /// A command line that a button has entered. The user hasn't typed it, so it stays in view above its output.
    PinnedInput,
    Stdout,
    Stderr,
    /// A message from the console itself, such as an exit code or tab completion candidates.
    Info,
    /// Advice that Quorum adds to the output of a real program.
    Hint,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct OutputBlock {
    /// The simulation step after which the text was printed.
    pub(super) step: u64,
    pub style: OutputStyle,
    /// One or more lines. The last one may be incomplete.
    pub text: String,
}

/// Merges consecutive stdout blocks if the first doesn't end in a newline, as after `echo -n`. Does the same for
/// stderr.
pub(crate) fn join_partial_lines(blocks: &[OutputBlock]) -> Vec<OutputBlock> {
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

/// Output blocks, ordered by simulation step. Branches share those from before their fork.
pub(super) type Scrollback = Vec<Rc<OutputBlock>>;

/// The console's output on the current timeline branch, ordered by simulation step.
#[derive(Default)]
pub(crate) struct Screen {
    pub(super) scrollback: Scrollback,
    /// The output printed up to the playhead.
    pub visible: Shared<Vec<OutputBlock>>,
}

impl Screen {
    /// Inserts `text` after all output printed up to simulation step `step`, which may be in the past.
    pub(crate) fn print(&mut self, step: u64, style: OutputStyle, text: &str) {
        let index = self.block_count_at_step(step);
        let is_input = matches!(style, OutputStyle::Input | OutputStyle::PinnedInput);
        match self.scrollback[..index].last_mut() {
            _ if text.is_empty() => {}
            Some(last) if last.step == step && last.style == style && !is_input => {
                Rc::make_mut(last).text.push_str(text);
            }
            _ => {
                let text = text.to_owned();
                let block = OutputBlock { step, style, text };
                self.scrollback.insert(index, Rc::new(block));
            }
        }
        let excess = self.scrollback.len().saturating_sub(MAX_SCROLLBACK_BLOCKS);
        self.scrollback.drain(..excess);
    }

    pub(crate) fn print_line(&mut self, step: u64, style: OutputStyle, text: &str) {
        self.print(step, style, &format!("{text}\n"));
    }

    pub(crate) fn print_output(&mut self, step: u64, output: &Output) {
        for (stream, text) in &output.chunks {
            if *stream == Stream::Stdout {
                self.print(step, OutputStyle::Stdout, text);
                continue;
            }
            for line in text.split_inclusive('\n') {
                let style = if line.starts_with(HINT_PREFIX) {
                    OutputStyle::Hint
                } else {
                    OutputStyle::Stderr
                };
                self.print(step, style, line);
            }
        }
    }

    /// Prints a command's exit code, unless the command succeeded or was interrupted.
    pub(crate) fn print_exit_code(&mut self, step: u64, code: u8) {
        if code != 0 && !was_interrupted(code) {
            let remark = tr!("console.exit", code = code);
            self.print_line(step, OutputStyle::Info, &remark);
        }
    }

    /// Removes and returns the last output block printed at or before simulation step `step`.
    pub(crate) fn take_last_at_step(&mut self, step: u64) -> Option<Rc<OutputBlock>> {
        let last = self.block_count_at_step(step).checked_sub(1)?;
        Some(self.scrollback.remove(last))
    }

    /// Updates `visible` to the output printed up to and including simulation step `step`.
    pub(crate) fn show_up_to_step(&mut self, step: u64) {
        let until = self.block_count_at_step(step);
        let blocks = self.scrollback[..until].iter().map(|it| &**it);
        if !self.visible.iter().eq(blocks.clone()) {
            self.visible = Shared::new(blocks.cloned().collect());
        }
    }

    pub(crate) fn clear(&mut self) {
        self.scrollback.clear();
    }

    /// Discards the output printed after simulation step `step`.
    pub(crate) fn truncate_after(&mut self, step: u64) {
        self.scrollback.truncate(self.block_count_at_step(step));
    }

    /// Returns the number of output blocks printed up to and including simulation step `step`.
    fn block_count_at_step(&self, step: u64) -> usize {
        self.scrollback.partition_point(|block| block.step <= step)
    }
}
