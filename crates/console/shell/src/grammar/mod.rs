//! The parser for a subset of the POSIX shell grammar: pipelines, lists (`&&`, `||`, `;`, `&`), subshells and `for`
//! loops. Unsupported syntax is rejected with an error that names it, and is never misparsed.

mod redirects;
mod scanner;
mod words;

pub use scanner::{Scanner, first_word};
use std::sync::Arc;
pub use words::{is_variable_name, unsupported_parameter_error};

/// A list of pipelines that run in sequence.
pub type CommandList = Arc<[Pipeline]>;

/// A sequence of commands joined by `|`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pipeline {
    pub run_condition: RunCondition,
    /// The commands, from left to right. Never empty.
    pub commands: Vec<ShellCommand>,
    /// Whether the pipeline runs in the background (`&`).
    pub background: bool,
}

/// The condition for running a pipeline: always (`;`), if the previous one succeeded (`&&`), or if it failed (`||`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunCondition {
    Always,
    Success,
    Failure,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShellCommand {
    pub kind: ShellCommandKind,
    /// The redirections in source order, which matters for `> FILE 2>&1`.
    pub redirects: Vec<Redirect>,
    /// The command's source text, including its here-documents.
    pub text: String,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ShellCommandKind {
    /// A simple command: optional variable assignments, then an optional command name and arguments.
    Simple(Vec<Word>),
    /// A loop, `for NAME in WORDS; do …; done`.
    For(String, Vec<Word>, CommandList),
    /// A subshell, `( … )`: its changes to variables are lost when it ends.
    Subshell(CommandList),
}

pub type Word = Vec<WordPart>;

/// A segment of a shell word. The `bool` is `true` inside double quotes, where no field splitting occurs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WordPart {
    /// Unquoted text, subject to brace expansion (`{a,b}`) and pathname expansion (`*`).
    Unquoted(String),
    /// Quoted or backslash-escaped text, which is taken literally.
    Quoted(String),
    /// A parameter expansion, `$NAME` or `${NAME}`.
    Parameter(String, bool),
    /// A command substitution, `$(…)` or `` `…` ``.
    CommandSubstitution(CommandList, bool),
}

/// A shell redirection. The numbers are file descriptors: 1 for stdout and 2 for stderr.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Redirect {
    /// `2>&1`: makes the first file descriptor a copy of the second.
    Duplicate(u8, u8),
    /// `> FILE`: the file descriptor, the file name, and whether to append (`>>`).
    Output(u8, Word, bool),
    /// `< FILE`: reads standard input from the file.
    Input(Word),
    /// A here-document (`<<EOF`) or here-string (`<<< WORD`), whose text becomes standard input.
    HereDoc(Word),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SyntaxError {
    /// The input ends in the middle of a command, so more lines are needed.
    Incomplete,
    /// Invalid or unsupported syntax, with the error message.
    Invalid(String),
}

/// The reserved words of bash that start an unsupported construct.
const UNSUPPORTED_KEYWORDS: [&str; 11] = [
    "while", "until", "if", "case", "function", "select", "{", "!", "[[", "time", "coproc",
];
/// The reserved words that can only continue or close a compound command.
const CONTINUATION_KEYWORDS: [&str; 8] = ["do", "done", "then", "elif", "else", "fi", "esac", "}"];
/// The characters that end a word unless they are quoted.
const METACHARS: &str = " \t\n;&|<>()";
/// The maximum nesting depth of subshells, loops and command substitutions, which keeps the recursion within the stack.
const MAX_DEPTH: usize = 64;

/// Parses a command line. An invalid command is [`SyntaxError::Incomplete`] until its last line, so that a caller that
/// reads line by line rejects it as a whole.
pub fn parse(text: &str) -> Result<CommandList, SyntaxError> {
    parse_at_depth(text, 0)
}

/// Parses a command line that is nested in `depth` command lists.
fn parse_at_depth(text: &str, depth: usize) -> Result<CommandList, SyntaxError> {
    Parser::new(text, depth)
        .parse_list(ListEnd::Eof)
        .map_err(|error| {
            let mut scanner = Scanner::default();
            scanner.push_line(text);
            if scanner.is_unfinished() {
                SyntaxError::Incomplete
            } else {
                error
            }
        })
}

#[derive(Default)]
struct Parser<'a> {
    text: &'a str,
    pos: usize,
    /// The byte range of the here-document bodies that are already parsed and must be skipped. It runs from the newline
    /// that ends the line containing `<<` to the end of the last body.
    heredoc_span: Option<(usize, usize)>,
    /// The source text of the current command's here-documents.
    heredoc_source: String,
    /// The number of command lists that enclose the current position.
    depth: usize,
}

/// The token that terminates a command list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListEnd {
    Eof,
    CloseParen,
    DoneKeyword,
}

fn syntax_error<T>(message: impl Into<String>) -> Result<T, SyntaxError> {
    Err(SyntaxError::Invalid(message.into()))
}

// Scanning.

impl<'a> Parser<'a> {
    fn new(text: &'a str, depth: usize) -> Parser<'a> {
        Parser {
            text,
            depth,
            ..Parser::default()
        }
    }

    fn rest(&self) -> &'a str {
        &self.text[self.pos..]
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    /// Consumes the next character, or fails with `Incomplete` at the end of the input.
    fn next_char(&mut self) -> Result<char, SyntaxError> {
        let next = self.peek().ok_or(SyntaxError::Incomplete)?;
        self.pos += next.len_utf8();
        Ok(next)
    }

    fn eat(&mut self, token: &str) -> bool {
        let found = self.rest().starts_with(token);
        self.pos += if found { token.len() } else { 0 };
        found
    }

    /// Consumes the input up to and including `end`, and returns the text before `end`.
    fn take_until(&mut self, end: char) -> Result<&'a str, SyntaxError> {
        let (found, _) = self.rest().split_once(end).ok_or(SyntaxError::Incomplete)?;
        self.pos += found.len() + end.len_utf8();
        Ok(found)
    }

    /// Returns the raw text of the next word without consuming it, for matching reserved words.
    fn peek_word(&self) -> &'a str {
        first_word(self.rest())
    }

    /// Skips blanks, comments and line continuations (backslash-newline).
    fn skip_blanks(&mut self) {
        loop {
            match self.peek() {
                Some(' ' | '\t') => self.pos += 1,
                Some('\\') if self.rest().starts_with("\\\n") => self.pos += 2,
                Some('#') => self.pos += self.rest().find('\n').unwrap_or(self.rest().len()),
                _ => return,
            }
        }
    }

    /// Skips blanks, comments, newlines and the here-document bodies that follow a newline.
    fn skip_newlines(&mut self) {
        self.skip_blanks();
        while self.peek() == Some('\n') {
            let span = self.heredoc_span.take_if(|(line, _)| *line == self.pos);
            self.pos = span.map_or(self.pos + 1, |(_, end)| end);
            self.skip_blanks();
        }
    }
}

// Commands.

impl Parser<'_> {
    fn parse_list(&mut self, end: ListEnd) -> Result<CommandList, SyntaxError> {
        if self.depth > MAX_DEPTH {
            return syntax_error(
                "commands are nested too deeply; use fewer levels of $(…), (…) and `for`",
            );
        }
        self.depth += 1;
        let list = self.parse_pipelines(end);
        self.depth -= 1;
        list
    }

    fn parse_pipelines(&mut self, end: ListEnd) -> Result<CommandList, SyntaxError> {
        let mut pipelines = Vec::new();
        let mut when = RunCondition::Always;
        loop {
            self.skip_newlines();
            let ends = match end {
                ListEnd::Eof => self.rest().is_empty(),
                ListEnd::CloseParen => self.peek() == Some(')'),
                ListEnd::DoneKeyword => self.peek_word() == "done",
            };
            match when {
                RunCondition::Always if ends => return Ok(pipelines.into()),
                _ if self.rest().is_empty() => return Err(SyntaxError::Incomplete),
                _ if ends => return syntax_error("expected a command after && or ||"),
                _ => {}
            }
            let commands = self.parse_pipeline()?;
            self.skip_blanks();
            let (next, background) = match self.peek() {
                None | Some('\n' | ')') => (RunCondition::Always, false),
                _ if self.eat("&&") => (RunCondition::Success, false),
                _ if self.eat("||") => (RunCondition::Failure, false),
                _ if self.eat("&") => (RunCondition::Always, true),
                _ if self.eat(";") => (RunCondition::Always, false),
                Some(other) => return syntax_error(format!("unexpected `{other}`")),
            };
            pipelines.push(Pipeline {
                run_condition: when,
                commands,
                background,
            });
            when = next;
        }
    }

    fn parse_pipeline(&mut self) -> Result<Vec<ShellCommand>, SyntaxError> {
        let mut commands = vec![self.parse_command()?];
        loop {
            self.skip_blanks();
            if self.rest().starts_with("||") || !self.eat("|") {
                return Ok(commands);
            }
            if self.peek() == Some('&') {
                return syntax_error("use 2>&1 | instead of |&");
            }
            self.skip_newlines();
            if self.rest().is_empty() {
                return Err(SyntaxError::Incomplete);
            }
            commands.push(self.parse_command()?);
        }
    }

    fn parse_command(&mut self) -> Result<ShellCommand, SyntaxError> {
        let (start, outer) = (self.pos, std::mem::take(&mut self.heredoc_source));
        let mut kind = match self.peek_word() {
            "for" => self.parse_for_loop()?,
            "" if self.rest().starts_with("((") => {
                return syntax_error("this console has no arithmetic; replace ((…)) with a number");
            }
            "" if self.eat("(") => ShellCommandKind::Subshell(self.parse_subshell()?),
            word if UNSUPPORTED_KEYWORDS.contains(&word) => {
                return syntax_error(format!(
                    "this console supports command lists and `for`, but not `{word}`"
                ));
            }
            word if CONTINUATION_KEYWORDS.contains(&word) => {
                return syntax_error(format!("unmatched `{word}`"));
            }
            _ => ShellCommandKind::Simple(Vec::new()),
        };
        let mut redirects = Vec::new();
        loop {
            self.skip_blanks();
            if self.parse_redirect(&mut redirects)? {
                continue;
            }
            match (self.peek(), &mut kind) {
                (None | Some('\n' | ';' | '&' | '|' | ')'), _) => break,
                (Some('('), _) => return syntax_error("put `(` in quotes to use it literally"),
                (_, ShellCommandKind::Simple(words)) => words.push(self.parse_word()?),
                _ => return syntax_error(format!("unexpected `{}`", self.peek_word())),
            }
        }
        if matches!(&kind, ShellCommandKind::Simple(words) if words.is_empty())
            && redirects.is_empty()
        {
            let suffix = self.peek().map(|next| format!(" before `{next}`"));
            return syntax_error(format!("expected a command{}", suffix.unwrap_or_default()));
        }
        let heredocs = std::mem::replace(&mut self.heredoc_source, outer);
        let text = self.text[start..self.pos].trim_end().to_owned() + &heredocs;
        Ok(ShellCommand {
            kind,
            redirects,
            text,
        })
    }

    /// Parses the commands of a `( … )` or `$(…)` after its opening parenthesis, and consumes the closing one.
    fn parse_subshell(&mut self) -> Result<CommandList, SyntaxError> {
        let list = self.parse_list(ListEnd::CloseParen)?;
        self.pos += 1;
        Ok(list)
    }

    fn parse_for_loop(&mut self) -> Result<ShellCommandKind, SyntaxError> {
        const SYNTAX_HINT: &str = "expected `for NAME in WORDS`";
        self.pos += "for".len();
        self.skip_blanks();
        let name = self.peek_word().to_owned();
        self.pos += name.len();
        self.skip_blanks();
        if !is_variable_name(&name) || self.peek_word() != "in" {
            return if self.rest().is_empty() {
                Err(SyntaxError::Incomplete)
            } else {
                syntax_error(SYNTAX_HINT)
            };
        }
        self.pos += "in".len();
        let mut words = Vec::new();
        loop {
            self.skip_blanks();
            match self.peek() {
                None | Some('\n' | ';') => break,
                Some('&' | '|' | '<' | '>' | '(' | ')') => return syntax_error(SYNTAX_HINT),
                _ => words.push(self.parse_word()?),
            }
        }
        self.eat(";");
        self.skip_newlines();
        match self.peek_word() {
            "do" => self.pos += "do".len(),
            "" if self.rest().is_empty() => return Err(SyntaxError::Incomplete),
            _ => return syntax_error("expected `do`, as in: for i in 1 2; do …; done"),
        }
        let body = self.parse_list(ListEnd::DoneKeyword)?;
        self.pos += "done".len();
        if body.is_empty() {
            return syntax_error("expected a command between `do` and `done`");
        }
        Ok(ShellCommandKind::For(name, words, body))
    }
}
