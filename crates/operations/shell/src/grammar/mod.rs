//! Parses lines: commands joined by `|`, `&&`, `||`, `;` and `&`, subshells, and `for` loops. The grammar is that of
//! `sh`. What is not supported is refused by name, and never parsed as something else.

mod redirects;
mod words;

use std::sync::Arc;
pub use words::{is_name, unknown};

/// Pipelines that run one after the other.
pub type List = Arc<[Pipeline]>;

/// A pipeline: commands joined by `|`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pipeline {
    pub when: When,
    /// At least one.
    pub commands: Vec<ShellCommand>,
    /// Whether it runs in the background (`&`).
    pub behind: bool,
}

/// A pipeline runs after any exit code (`;`), only after a success (`&&`), or only after a failure (`||`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum When {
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
    For(String, Vec<Word>, List),
    /// A subshell, `( … )`: its changes to variables are lost when it ends.
    Subshell(List),
}

pub type Word = Vec<Piece>;

/// A piece of a word. The `bool` says whether it was in double quotes: then its value is not split into words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Piece {
    /// Text without quotes: `*` and `{a,b}` are expanded.
    Plain(String),
    /// Text in quotes, or after a backslash: nothing in it is expanded.
    Quoted(String),
    /// `$NAME` or `${NAME}`.
    Variable(String, bool),
    /// `$(…)` or `` `…` ``: the output of these commands.
    Printed(List, bool),
}

/// A redirection. The numbers are file descriptors: 1 for output, 2 for errors.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Redirect {
    /// `2>&1`: the first goes to where the second goes now.
    Copy(u8, u8),
    /// `> FILE`, and whether to append (`>>`).
    File(u8, Word, bool),
    /// `< FILE`.
    Input(Word),
    /// `<<EOF` or `<<< WORD`: standard input is this text.
    Text(Word),
}

/// Why a text cannot be parsed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Unfinished {
    /// It is not complete: more lines have to follow.
    More,
    /// A syntax error, or something that is not supported, as a message.
    Wrong(String),
}

/// Reserved words of bash that begin something this shell does not support.
const UNKNOWN: [&str; 11] = [
    "while", "until", "if", "case", "function", "select", "{", "!", "[[", "time", "coproc",
];
/// Reserved words that can only continue or end something, such as a loop.
const INNER: [&str; 8] = ["do", "done", "then", "elif", "else", "fi", "esac", "}"];
/// The characters that end a word, unless they are in quotes.
const ENDS: &str = " \t\n;&|<>()";

pub fn parse(text: &str) -> Result<List, Unfinished> {
    Parser::of(text).list(ListEnd::Text)
}

#[derive(Default)]
struct Parser<'a> {
    text: &'a str,
    at: usize,
    /// Where the latest line with here-documents ends, and where its here-documents end.
    documents: Option<(usize, usize)>,
    /// The here-documents of the command that is being parsed, as they were typed.
    typed: String,
}

/// What ends a list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListEnd {
    Text,
    Bracket,
    Done,
}

fn wrong<T>(why: impl Into<String>) -> Result<T, Unfinished> {
    Err(Unfinished::Wrong(why.into()))
}

// Characters.

impl<'a> Parser<'a> {
    fn of(text: &'a str) -> Parser<'a> {
        Parser {
            text,
            ..Parser::default()
        }
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    fn next(&self) -> Option<char> {
        self.rest().chars().next()
    }

    /// Consumes the next character.
    fn take(&mut self) -> Result<char, Unfinished> {
        let next = self.next().ok_or(Unfinished::More)?;
        self.at += next.len_utf8();
        Ok(next)
    }

    fn eat(&mut self, sign: &str) -> bool {
        let found = self.rest().starts_with(sign);
        self.at += if found { sign.len() } else { 0 };
        found
    }

    /// Consumes the text up to and including `sign`, and returns what is before it.
    fn until(&mut self, sign: char) -> Result<&'a str, Unfinished> {
        let (found, _) = self.rest().split_once(sign).ok_or(Unfinished::More)?;
        self.at += found.len() + sign.len_utf8();
        Ok(found)
    }

    /// The next word as it was typed, for comparison with reserved words. It is not consumed.
    fn reserved(&self) -> &'a str {
        let end = self.rest().find(|c| ENDS.contains(c));
        &self.rest()[..end.unwrap_or(self.rest().len())]
    }

    /// Skips blanks, comments, and a backslash at the end of a line.
    fn blanks(&mut self) {
        loop {
            match self.next() {
                Some(' ' | '\t') => self.at += 1,
                Some('\\') if self.rest().starts_with("\\\n") => self.at += 2,
                Some('#') => self.at += self.rest().find('\n').unwrap_or(self.rest().len()),
                _ => return,
            }
        }
    }

    /// Like `blanks`, and also skips ends of lines with the here-documents after them.
    fn lines(&mut self) {
        self.blanks();
        while self.next() == Some('\n') {
            let documents = self.documents.take_if(|(line, _)| *line == self.at);
            self.at = documents.map_or(self.at + 1, |(_, end)| end);
            self.blanks();
        }
    }
}

// Commands.

impl Parser<'_> {
    fn list(&mut self, end: ListEnd) -> Result<List, Unfinished> {
        let mut pipelines = Vec::new();
        let mut when = When::Always;
        loop {
            self.lines();
            let ends = match end {
                ListEnd::Text => self.rest().is_empty(),
                ListEnd::Bracket => self.next() == Some(')'),
                ListEnd::Done => self.reserved() == "done",
            };
            match when {
                When::Always if ends => return Ok(pipelines.into()),
                _ if self.rest().is_empty() => return Err(Unfinished::More),
                _ if ends => return wrong("expected a command after && or ||"),
                _ => {}
            }
            let commands = self.pipeline()?;
            self.blanks();
            let (next, behind) = match self.next() {
                None | Some('\n' | ')') => (When::Always, false),
                _ if self.eat("&&") => (When::Success, false),
                _ if self.eat("||") => (When::Failure, false),
                _ if self.eat("&") => (When::Always, true),
                _ if self.eat(";") => (When::Always, false),
                Some(other) => return wrong(format!("unexpected `{other}`")),
            };
            pipelines.push(Pipeline {
                when,
                commands,
                behind,
            });
            when = next;
        }
    }

    fn pipeline(&mut self) -> Result<Vec<ShellCommand>, Unfinished> {
        let mut commands = vec![self.command()?];
        loop {
            self.blanks();
            if self.rest().starts_with("||") || !self.eat("|") {
                return Ok(commands);
            }
            if self.next() == Some('&') {
                return wrong("use 2>&1 | instead of |&");
            }
            self.lines();
            if self.rest().is_empty() {
                return Err(Unfinished::More);
            }
            commands.push(self.command()?);
        }
    }

    fn command(&mut self) -> Result<ShellCommand, Unfinished> {
        let (begin, outer) = (self.at, std::mem::take(&mut self.typed));
        let mut kind = match self.reserved() {
            "for" => self.begin_loop()?,
            "" if self.rest().starts_with("((") => {
                return wrong("this console has no arithmetic; replace ((…)) with a number");
            }
            "" if self.eat("(") => ShellCommandKind::Subshell(self.inner()?),
            word if UNKNOWN.contains(&word) => {
                return wrong(format!(
                    "this console supports command lists and `for`, but not `{word}`"
                ));
            }
            word if INNER.contains(&word) => {
                return wrong(format!("unmatched `{word}`"));
            }
            _ => ShellCommandKind::Simple(Vec::new()),
        };
        let mut redirects = Vec::new();
        loop {
            self.blanks();
            if self.redirect(&mut redirects)? {
                continue;
            }
            match (self.next(), &mut kind) {
                (None | Some('\n' | ';' | '&' | '|' | ')'), _) => break,
                (Some('('), _) => return wrong("put `(` in quotes to use it literally"),
                (_, ShellCommandKind::Simple(words)) => words.push(self.word()?),
                _ => return wrong(format!("unexpected `{}`", self.reserved())),
            }
        }
        if matches!(&kind, ShellCommandKind::Simple(words) if words.is_empty())
            && redirects.is_empty()
        {
            let sign = self
                .next()
                .map_or(String::new(), |sign| format!(" before `{sign}`"));
            return wrong(format!("expected a command{sign}"));
        }
        let typed = std::mem::replace(&mut self.typed, outer);
        let text = self.text[begin..self.at].trim_end().to_owned() + &typed;
        Ok(ShellCommand {
            kind,
            redirects,
            text,
        })
    }

    /// The commands of a `( … )` or `$(…)`, after its first bracket.
    fn inner(&mut self) -> Result<List, Unfinished> {
        let list = self.list(ListEnd::Bracket)?;
        self.at += 1;
        Ok(list)
    }

    fn begin_loop(&mut self) -> Result<ShellCommandKind, Unfinished> {
        const HEAD: &str = "expected `for NAME in WORDS`";
        self.at += "for".len();
        self.blanks();
        let name = self.reserved().to_owned();
        self.at += name.len();
        self.blanks();
        if !is_name(&name) || self.reserved() != "in" {
            return if self.rest().is_empty() {
                Err(Unfinished::More)
            } else {
                wrong(HEAD)
            };
        }
        self.at += "in".len();
        let mut words = Vec::new();
        loop {
            self.blanks();
            match self.next() {
                None | Some('\n' | ';') => break,
                Some('&' | '|' | '<' | '>' | '(' | ')') => return wrong(HEAD),
                _ => words.push(self.word()?),
            }
        }
        self.eat(";");
        self.lines();
        match self.reserved() {
            "do" => self.at += "do".len(),
            "" if self.rest().is_empty() => return Err(Unfinished::More),
            _ => return wrong("expected `do`, as in: for i in 1 2; do …; done"),
        }
        let body = self.list(ListEnd::Done)?;
        self.at += "done".len();
        match body.is_empty() {
            true => wrong("expected a command between `do` and `done`"),
            false => Ok(ShellCommandKind::For(name, words, body)),
        }
    }
}
