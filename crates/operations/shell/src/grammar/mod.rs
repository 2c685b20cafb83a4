//! Parses lines: commands joined by `|`, `&&`, `||`, `;` and `&`, subshells, and `for` loops. The grammar is that of
//! `sh`. What is not supported is refused by name, and never parsed as something else.

mod redirects;
mod words;

use std::sync::Arc;
pub use words::{is_name, unsupported_parameter};

/// Pipelines that run one after the other.
pub type CommandList = Arc<[Pipeline]>;

/// A pipeline: commands joined by `|`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pipeline {
    pub when: RunWhen,
    /// At least one.
    pub commands: Vec<ShellCommand>,
    /// Whether it runs in the background (`&`).
    pub background: bool,
}

/// A pipeline runs after any exit code (`;`), only after a success (`&&`), or only after a failure (`||`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunWhen {
    Always,
    Success,
    Failure,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShellCommand {
    pub kind: ShellCommandKind,
    /// In the order in which they were typed, which matters for `> FILE 2>&1`.
    pub redirects: Vec<Redirect>,
    /// As it was typed, with its here-documents.
    pub text: String,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ShellCommandKind {
    /// A program with its arguments, or only assignments.
    Simple(Vec<Word>),
    /// `for NAME in WORDS; do …; done`.
    For(String, Vec<Word>, CommandList),
    /// A subshell, `( … )`: its changes to variables are lost when it ends.
    Subshell(CommandList),
}

pub type Word = Vec<WordPart>;

/// A piece of a word. The `bool` says whether it was in double quotes: then its value is not split into words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WordPart {
    /// Text without quotes: `*` and `{a,b}` are expanded.
    Unquoted(String),
    /// Text in quotes, or after a backslash: nothing in it is expanded.
    Quoted(String),
    /// `$NAME` or `${NAME}`.
    Parameter(String, bool),
    /// `$(…)` or `` `…` ``: the output of these commands.
    CommandSubstitution(CommandList, bool),
}

/// A redirection. The numbers are file descriptors: 1 for output, 2 for errors.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Redirect {
    /// `2>&1`: the first goes to where the second goes now.
    Duplicate(u8, u8),
    /// `> FILE`, and whether to append (`>>`).
    Output(u8, Word, bool),
    /// `< FILE`.
    Input(Word),
    /// `<<EOF` or `<<< WORD`: standard input is this text.
    HereDoc(Word),
}

/// Why a text cannot be parsed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SyntaxError {
    /// It is not complete: more lines have to follow.
    Incomplete,
    /// A syntax error, or something that is not supported, as a message.
    Invalid(String),
}

/// Reserved words of bash that begin something this shell does not support.
const UNSUPPORTED_KEYWORDS: [&str; 11] = [
    "while", "until", "if", "case", "function", "select", "{", "!", "[[", "time", "coproc",
];
/// Reserved words that can only continue or end something, such as a loop.
const CONTINUATION_KEYWORDS: [&str; 8] = ["do", "done", "then", "elif", "else", "fi", "esac", "}"];
/// The characters that end a word, unless they are in quotes.
const METACHARS: &str = " \t\n;&|<>()";

pub fn parse(text: &str) -> Result<CommandList, SyntaxError> {
    Parser::new(text).parse_list(ListEnd::Eof)
}

#[derive(Default)]
struct Parser<'a> {
    text: &'a str,
    pos: usize,
    /// Where the latest line with here-documents ends, and where its here-documents end.
    heredoc_span: Option<(usize, usize)>,
    /// The here-documents of the command that is being parsed, as they were typed.
    heredoc_text: String,
}

/// What ends a list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListEnd {
    Eof,
    CloseParen,
    DoneKeyword,
}

fn invalid<T>(why: impl Into<String>) -> Result<T, SyntaxError> {
    Err(SyntaxError::Invalid(why.into()))
}

// Characters.

impl<'a> Parser<'a> {
    fn new(text: &'a str) -> Parser<'a> {
        Parser {
            text,
            ..Parser::default()
        }
    }

    fn rest(&self) -> &'a str {
        &self.text[self.pos..]
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    /// Consumes the next character.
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

    /// Consumes the text up to and including `end`, and returns what is before it.
    fn take_until(&mut self, end: char) -> Result<&'a str, SyntaxError> {
        let (found, _) = self.rest().split_once(end).ok_or(SyntaxError::Incomplete)?;
        self.pos += found.len() + end.len_utf8();
        Ok(found)
    }

    /// The next word as it was typed, for comparison with reserved words. It is not consumed.
    fn peek_word(&self) -> &'a str {
        let end = self.rest().find(|c| METACHARS.contains(c));
        &self.rest()[..end.unwrap_or(self.rest().len())]
    }

    /// Skips blanks, comments, and a backslash at the end of a line.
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

    /// Like `blanks`, and also skips ends of lines with the here-documents after them.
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
        let mut pipelines = Vec::new();
        let mut when = RunWhen::Always;
        loop {
            self.skip_newlines();
            let ends = match end {
                ListEnd::Eof => self.rest().is_empty(),
                ListEnd::CloseParen => self.peek() == Some(')'),
                ListEnd::DoneKeyword => self.peek_word() == "done",
            };
            match when {
                RunWhen::Always if ends => return Ok(pipelines.into()),
                _ if self.rest().is_empty() => return Err(SyntaxError::Incomplete),
                _ if ends => return invalid("expected a command after && or ||"),
                _ => {}
            }
            let commands = self.parse_pipeline()?;
            self.skip_blanks();
            let (next, background) = match self.peek() {
                None | Some('\n' | ')') => (RunWhen::Always, false),
                _ if self.eat("&&") => (RunWhen::Success, false),
                _ if self.eat("||") => (RunWhen::Failure, false),
                _ if self.eat("&") => (RunWhen::Always, true),
                _ if self.eat(";") => (RunWhen::Always, false),
                Some(other) => return invalid(format!("unexpected `{other}`")),
            };
            pipelines.push(Pipeline {
                when,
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
                return invalid("use 2>&1 | instead of |&");
            }
            self.skip_newlines();
            if self.rest().is_empty() {
                return Err(SyntaxError::Incomplete);
            }
            commands.push(self.parse_command()?);
        }
    }

    fn parse_command(&mut self) -> Result<ShellCommand, SyntaxError> {
        let (start, outer) = (self.pos, std::mem::take(&mut self.heredoc_text));
        let mut kind = match self.peek_word() {
            "for" => self.parse_for_loop()?,
            "" if self.rest().starts_with("((") => {
                return invalid("this console has no arithmetic; replace ((…)) with a number");
            }
            "" if self.eat("(") => ShellCommandKind::Subshell(self.parse_subshell()?),
            word if UNSUPPORTED_KEYWORDS.contains(&word) => {
                return invalid(format!(
                    "this console supports command lists and `for`, but not `{word}`"
                ));
            }
            word if CONTINUATION_KEYWORDS.contains(&word) => {
                return invalid(format!("unmatched `{word}`"));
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
                (Some('('), _) => return invalid("put `(` in quotes to use it literally"),
                (_, ShellCommandKind::Simple(words)) => words.push(self.parse_word()?),
                _ => return invalid(format!("unexpected `{}`", self.peek_word())),
            }
        }
        if matches!(&kind, ShellCommandKind::Simple(words) if words.is_empty())
            && redirects.is_empty()
        {
            let suffix = self
                .peek()
                .map_or(String::new(), |suffix| format!(" before `{suffix}`"));
            return invalid(format!("expected a command{suffix}"));
        }
        let heredocs = std::mem::replace(&mut self.heredoc_text, outer);
        let text = self.text[start..self.pos].trim_end().to_owned() + &heredocs;
        Ok(ShellCommand {
            kind,
            redirects,
            text,
        })
    }

    /// The commands of a `( … )` or `$(…)`, after its first bracket.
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
        if !is_name(&name) || self.peek_word() != "in" {
            return if self.rest().is_empty() {
                Err(SyntaxError::Incomplete)
            } else {
                invalid(SYNTAX_HINT)
            };
        }
        self.pos += "in".len();
        let mut words = Vec::new();
        loop {
            self.skip_blanks();
            match self.peek() {
                None | Some('\n' | ';') => break,
                Some('&' | '|' | '<' | '>' | '(' | ')') => return invalid(SYNTAX_HINT),
                _ => words.push(self.parse_word()?),
            }
        }
        self.eat(";");
        self.skip_newlines();
        match self.peek_word() {
            "do" => self.pos += "do".len(),
            "" if self.rest().is_empty() => return Err(SyntaxError::Incomplete),
            _ => return invalid("expected `do`, as in: for i in 1 2; do …; done"),
        }
        let body = self.parse_list(ListEnd::DoneKeyword)?;
        self.pos += "done".len();
        if body.is_empty() {
            invalid("expected a command between `do` and `done`")
        } else {
            Ok(ShellCommandKind::For(name, words, body))
        }
    }
}
