//! A lexical scanner that follows the nesting of a command line: quotes, here-documents and compound commands.
//!
//! Unlike the parser, it also knows the constructs that the shell rejects, such as `if … fi`. So it finds the end of
//! such a command, whose inner lines must not run on their own.

use super::{METACHARS, is_variable_name};
use std::collections::VecDeque;

/// The reserved words that open a compound command, each with the word that closes it.
const BLOCKS: [(&str, &str); 7] = [
    ("for", "done"),
    ("while", "done"),
    ("until", "done"),
    ("select", "done"),
    ("if", "fi"),
    ("case", "esac"),
    ("{", "}"),
];

/// The reserved words that are followed by a command.
const COMMAND_PREFIXES: [&str; 10] = [
    "while", "until", "do", "if", "then", "elif", "else", "{", "!", "time",
];

/// The state of a scan, which is fed a command's text piece by piece.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Scanner {
    /// The constructs that are still open, outermost first.
    open: Vec<Construct>,
    position: Position,
    /// The delimiter of each here-document that hasn't ended, and whether its lines may be indented with tabs (`<<-`).
    heredocs: VecDeque<(String, bool)>,
    in_heredoc: bool,
    /// Whether `|`, `&&` or `||` is still waiting for its command.
    needs_command: bool,
    /// Whether the last token was a backslash-newline.
    is_continued: bool,
}

/// The position within a simple command.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
struct Position {
    /// The unquoted characters and opening quotes of the current word so far.
    word: String,
    /// Whether the command name has been read.
    in_arguments: bool,
    /// Whether an assignment precedes the current word.
    has_assignment: bool,
    /// Whether the previous word was `function`.
    in_function_name: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Construct {
    Quote(char),
    /// A subshell or a command substitution: its closing character, and the position in the enclosing command.
    Nested(char, Position),
    /// A compound command, with the reserved word that closes it.
    Block(&'static str),
}

impl Scanner {
    /// Scans one line, given without its newline.
    pub fn push_line(&mut self, line: &str) {
        let line = format!("{line}\n");
        let mut rest = &line[..];
        while self.next_token(&mut rest).is_some() {}
    }

    /// Returns whether the lines so far end in the middle of a command.
    pub fn is_unfinished(&self) -> bool {
        self.is_continued || self.needs_command || self.in_heredoc || !self.open.is_empty()
    }

    /// Returns the delimiter of the here-document that the next line belongs to, if there is one.
    pub fn heredoc_delimiter(&self) -> Option<&str> {
        let (delimiter, _) = self.heredocs.front().filter(|_| self.in_heredoc)?;
        Some(delimiter)
    }

    pub fn is_in_quotes(&self) -> bool {
        self.open_quote().is_some()
    }

    /// Returns the quote character that hasn't been closed yet, if any.
    pub fn open_quote(&self) -> Option<char> {
        match self.open.last() {
            Some(Construct::Quote(quote)) => Some(*quote),
            _ => None,
        }
    }

    /// Returns whether a word can start here.
    pub fn is_between_words(&self) -> bool {
        self.position.word.is_empty() && !self.in_heredoc
    }

    /// Returns whether a word that starts here is a command name or an assignment before one.
    pub fn expects_command(&self) -> bool {
        self.is_between_words() && !self.position.in_arguments
    }

    /// Returns whether no word of the current simple command has been read.
    pub fn is_at_command_start(&self) -> bool {
        self.expects_command() && !self.position.has_assignment
    }

    /// Removes the next token from `rest` and returns it, or `None` if `rest` is empty. A token is an operator, an
    /// escape sequence, a comment, a line of a here-document, or a single character.
    pub fn next_token<'a>(&mut self, rest: &mut &'a str) -> Option<&'a str> {
        let first = rest.chars().next()?;
        let len = match self.open.last() {
            _ if self.in_heredoc => self.scan_heredoc_line(rest),
            Some(Construct::Quote(quote)) if *quote == first => {
                self.open.pop();
                1
            }
            Some(Construct::Quote('\'')) => first.len_utf8(),
            _ => self.scan_token(first, rest),
        };
        let token;
        (token, *rest) = rest.split_at(len);
        self.is_continued = token == "\\\n";
        Some(token)
    }

    fn scan_heredoc_line(&mut self, text: &str) -> usize {
        let line = text.split_inclusive('\n').next().unwrap_or(text);
        let ends = self.heredocs.front().is_some_and(|(end, strips_tabs)| {
            let line = line.trim_start_matches(|c| *strips_tabs && c == '\t');
            line.trim_end_matches('\n') == end
        });
        if ends {
            self.heredocs.pop_front();
            self.in_heredoc = !self.heredocs.is_empty();
        }
        line.len()
    }

    /// Scans a token outside single quotes and here-documents, and returns its length. `first` begins `text`.
    fn scan_token(&mut self, first: char, text: &str) -> usize {
        match first {
            '\\' if text.starts_with("\\\n") => return 2,
            '\\' => {
                self.extend_word(first);
                return 1 + text[1..].chars().next().map_or(0, char::len_utf8);
            }
            '`' if self.close_nested('`') => {}
            '`' => self.open_nested('`'),
            '$' if text.starts_with("$(") => {
                self.open_nested(')');
                return 2;
            }
            _ if self.is_in_quotes() => {}
            '#' if self.is_between_words() => return text.find('\n').unwrap_or(text.len()),
            '\'' | '"' => {
                self.extend_word(first);
                self.open.push(Construct::Quote(first));
            }
            _ if METACHARS.contains(first) => return self.scan_operator(first, text),
            _ => self.extend_word(first),
        }
        first.len_utf8()
    }

    fn scan_operator(&mut self, first: char, text: &str) -> usize {
        self.end_word();
        let operators = ["<<<", "<<", "<(", ">(", ">|", ">&", "&>", "&&"];
        let operator = operators.into_iter().find(|known| text.starts_with(known));
        match operator.unwrap_or(&text[..1]) {
            " " | "\t" => {}
            "\n" => {
                self.position = Position::default();
                self.in_heredoc = !self.heredocs.is_empty();
            }
            "|" | "&&" => (self.position, self.needs_command) = (Position::default(), true),
            "<(" | ">(" => self.open_nested(')'),
            "(" if self.expects_command() => self.open_nested(')'),
            ")" if self.close_nested(')') => {}
            // An unmatched `)` ends a function's name or a pattern of `case`.
            ";" | "&" | ")" => self.position = Position::default(),
            "<<" if !self.is_in_arithmetic() => return 2 + self.scan_heredoc_delimiter(&text[2..]),
            _ => self.position.in_arguments = true,
        }
        operator.map_or(first.len_utf8(), str::len)
    }

    fn is_in_arithmetic(&self) -> bool {
        use Construct::Nested;
        matches!(self.open[..], [.., Nested(')', _), Nested(')', _)])
    }

    fn scan_heredoc_delimiter(&mut self, text: &str) -> usize {
        let rest = text.strip_prefix('-').unwrap_or(text);
        let rest = rest.trim_start_matches([' ', '\t']);
        let word = first_word(rest);
        let delimiter = word.replace(['\'', '"', '\\'], "");
        if !delimiter.is_empty() {
            self.heredocs.push_back((delimiter, text.starts_with('-')));
        }
        text.len() - rest.len() + word.len()
    }

    fn extend_word(&mut self, c: char) {
        self.position.word.push(c);
        self.needs_command = false;
    }

    /// Ends the current word. If it is a reserved word in the place of a command name, opens or closes its block.
    fn end_word(&mut self) {
        let word = std::mem::take(&mut self.position.word);
        if word.is_empty() || self.position.in_arguments {
            return;
        }
        if let Some((_, end)) = BLOCKS.iter().find(|(start, _)| *start == word) {
            self.open.push(Construct::Block(end));
        } else {
            self.open
                .pop_if(|open| matches!(open, Construct::Block(end) if *end == word));
        }
        let is_assignment = word
            .split_once('=')
            .is_some_and(|(name, _)| is_variable_name(name));
        let precedes_command = is_assignment
            || word == "function"
            || self.position.in_function_name
            || COMMAND_PREFIXES.contains(&&word[..]);
        self.position.has_assignment |= is_assignment;
        self.position.in_arguments = !precedes_command;
        self.position.in_function_name = word == "function";
    }

    fn open_nested(&mut self, end: char) {
        self.extend_word('$');
        let outer = std::mem::take(&mut self.position);
        self.open.push(Construct::Nested(end, outer));
    }

    /// Closes the innermost construct if `end` is its closing character. Returns whether it is.
    fn close_nested(&mut self, end: char) -> bool {
        // The word before a closing backtick may end a block, as in `` `for …; done` ``.
        if self.position.word == "done" {
            self.end_word();
        }
        let is_closed = |open: &mut Construct| matches!(open, Construct::Nested(c, _) if *c == end);
        let Some(Construct::Nested(_, outer)) = self.open.pop_if(is_closed) else {
            return false;
        };
        self.position = outer;
        true
    }
}

/// Returns the start of `text` up to the first blank or operator, without regard to quotes.
pub fn first_word(text: &str) -> &str {
    text.split(|c| METACHARS.contains(c)).next().unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn command_is_unfinished_until_its_last_line() {
        for command in [
            "echo 'a' \"b'\" \\' # it's \\",
            "echo for if { :( a#b $((1 << 2)) <<< a >| b &",
            "a \\\n  b\\\nc",
            "a \\\n",
            "a \\\n# comment",
            "a |\n\n# comment\nb ||\nc &&\nd",
            "a | \\\n\nb",
            "echo 'a\\\n\"b\n' \"c\n$(d \")\"\n)\" `e\n`",
            "for i in done\ndo # it's\n  echo done\n  for j in 1; do a; done\ndone",
            "echo `for i in 1; do a; done` $(for i in 1; do a; done)",
            "(a\nb) | c <(d\n)",
            "a <<A - <<-'B' | b\nit's\n\tA\nA\n(\n\tB",
            "a <<A |\nb\nA\nc",
            "if a; then\n  while b; do\n    c\n  done\nelse\n  d\nfi",
            "case $a in\n  b) c ;;\n  d|e) if f; then g; fi ;;\nesac",
            "f() {\n  a ${b}\n}",
            "function f {\n  a\n}",
        ] {
            let mut scanner = Scanner::default();
            let mut lines = command.split('\n').peekable();
            while let Some(line) = lines.next() {
                scanner.push_line(line);
                let has_more = lines.peek().is_some();
                assert_eq!(scanner.is_unfinished(), has_more, "{command}\nat: {line}");
            }
        }
    }
}
