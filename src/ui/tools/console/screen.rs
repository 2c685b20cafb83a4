//! The output of the console, with the steps of the run at which it was printed.

use crate::etcdctl::{Output, Stream, was_interrupted};
use crate::ui::pace::Shared;
use crate::words::tr;

/// How many texts are kept.
const MAX_PRINTED: usize = 2_000;

/// How a printed text looks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Style {
    /// The prompt and what was typed after it.
    Typed,
    Out,
    Err,
    /// A remark of the console's own: an exit code, what could be completed.
    Remark,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Printed {
    /// The step of the run after which it was printed.
    step: u64,
    pub style: Style,
    /// One or more lines. The last one may be incomplete.
    pub text: String,
}

/// Joins texts that stand in one line, since the first of them has no end of line, as after `echo -n`.
pub fn joined(shown: &[Printed]) -> Vec<Printed> {
    let mut lines: Vec<Printed> = Vec::with_capacity(shown.len());
    for printed in shown {
        match lines.last_mut() {
            Some(last)
                if matches!(last.style, Style::Out | Style::Err)
                    && last.style == printed.style
                    && !last.text.ends_with('\n') =>
            {
                last.text.push_str(&printed.text);
            }
            _ => lines.push(printed.clone()),
        }
    }
    lines
}

/// Everything that was printed in this branch, in the order of the steps.
#[derive(Default)]
pub struct Screen {
    printed: Vec<Printed>,
    /// What was printed up to the present moment.
    pub shown: Shared<Vec<Printed>>,
}

impl Screen {
    /// Inserts a text after everything that was printed up to this step, which may be in the past.
    pub fn print(&mut self, step: u64, style: Style, text: &str) {
        let at = self.printed_until(step);
        match self.printed[..at].last_mut() {
            _ if text.is_empty() => {}
            Some(last) if last.step == step && last.style == style && style != Style::Typed => {
                last.text.push_str(text);
            }
            _ => {
                let text = text.to_owned();
                self.printed.insert(at, Printed { step, style, text });
            }
        }
        let superfluous = self.printed.len().saturating_sub(MAX_PRINTED);
        self.printed.drain(..superfluous);
    }

    /// Prints a text that ends its line.
    pub fn print_line(&mut self, step: u64, style: Style, text: &str) {
        self.print(step, style, &format!("{text}\n"));
    }

    pub fn print_output(&mut self, step: u64, output: &Output) {
        for (stream, text) in &output.texts {
            let style = match stream {
                Stream::Out => Style::Out,
                Stream::Err => Style::Err,
            };
            self.print(step, style, text);
        }
    }

    /// Prints the exit code, if a command has failed.
    pub fn print_exit(&mut self, step: u64, code: u8) {
        if code != 0 && !was_interrupted(code) {
            let remark = tr!("console.exit", code = code);
            self.print_line(step, Style::Remark, &remark);
        }
    }

    /// Moves the last text that was printed up to `step` to a later step.
    pub fn put_off_last(&mut self, step: u64, later: u64) {
        let until = self.printed_until(step);
        if let Some(last) = self.printed[..until].last_mut() {
            last.step = later;
        }
    }

    /// Shows what was printed up to this step.
    pub fn show(&mut self, step: u64) {
        let until = self.printed_until(step);
        if self.shown.as_slice() != &self.printed[..until] {
            self.shown = Shared::new(self.printed[..until].to_vec());
        }
    }

    pub fn clear(&mut self) {
        self.printed.clear();
    }

    /// Forgets what was printed after this step.
    pub fn forget_after(&mut self, step: u64) {
        self.printed.truncate(self.printed_until(step));
    }

    /// How many texts were printed up to this step.
    fn printed_until(&self, step: u64) -> usize {
        self.printed.partition_point(|printed| printed.step <= step)
    }
}
