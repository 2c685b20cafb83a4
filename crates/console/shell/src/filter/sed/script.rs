//! The parser for sed scripts. It reports malformed commands with GNU sed's messages.

use crate::filter::regex_dialects::{Syntax, compile_regex};
use quorum_base::split_digits;
use regex_lite::Regex;

pub(super) const USAGE: &str = "this console's sed supports s, d and p, and also a, i, c, q and { }: sed 's/PATTERN/TEXT/g', sed '/PATTERN/d', sed -n '2,5p'";

/// The commands of GNU sed that aren't supported here.
const UNSUPPORTED_COMMANDS: &str = "=:bDeFgGhHlnNPQrRtTvwWxyz";

/// A sed address, which selects the lines that a command applies to.
#[derive(Clone)]
pub(super) enum Address {
    Line(usize),
    LastLine,
    Pattern(Regex),
    /// The end of a range, as a number of lines after its start (`+2`).
    Offset(usize),
}

#[derive(Clone)]
pub(super) enum Function {
    Substitute(Substitution),
    Delete,
    Print,
    Quit,
    Append(String),
    Insert(String),
    Change(String),
    /// The start of a `{ … }` block, with the index of the first command after the block.
    Block(usize),
}

/// The arguments of sed's `s/PATTERN/REPLACEMENT/FLAGS` command.
#[derive(Clone)]
pub(super) struct Substitution {
    pub pattern: Regex,
    /// The replacement, in the syntax of [`Captures::expand`](regex_lite::Captures::expand).
    pub replacement: String,
    /// The first occurrence to replace, counted from 1.
    pub first_occurrence: usize,
    /// Whether to replace all later occurrences too (the `g` flag).
    pub is_global: bool,
    /// Whether to print the line if a replacement was made (the `p` flag).
    pub prints: bool,
}

#[derive(Clone)]
pub(super) struct EditingCommand {
    /// The only address (`2` in `2d`) or the start of the range (`2` in `2,5d`). `None` selects every line.
    pub from: Option<Address>,
    pub to: Option<Address>,
    /// Whether the command applies to the lines that its addresses don't select (`!`).
    pub is_negated: bool,
    pub function: Function,
}

/// Parses the script that consists of `expressions`, the values of `-e`.
pub(super) fn parse(expressions: &[&str], syntax: Syntax) -> Result<Vec<EditingCommand>, String> {
    let script = expressions.join("\n");
    let mut parser = Parser {
        expressions,
        script_len: script.len(),
        rest: &script,
        syntax,
    };
    let mut commands: Vec<EditingCommand> = Vec::new();
    let mut open_blocks = Vec::new();
    loop {
        parser.rest = parser.rest.trim_start_matches([' ', '\t', ';', '\n']);
        if parser.rest.is_empty() {
            break;
        } else if parser.eat('#') {
            parser.rest = parser.rest.trim_start_matches(|c| c != '\n');
        } else if parser.eat('}') {
            let start: Option<usize> = open_blocks.pop();
            let start = start.ok_or_else(|| parser.error("unexpected `}'"))?;
            commands[start].function = Function::Block(commands.len());
            parser.expect_end_of_command()?;
        } else {
            let command = parser.parse_command()?;
            if matches!(command.function, Function::Block(_)) {
                open_blocks.push(commands.len());
            }
            commands.push(command);
        }
    }
    if !open_blocks.is_empty() {
        return Err("sed: -e expression #1, char 0: unmatched `{'".to_owned());
    }
    Ok(commands)
}

struct Parser<'a> {
    expressions: &'a [&'a str],
    script_len: usize,
    /// The unparsed part of the expressions, which are joined by newlines.
    rest: &'a str,
    syntax: Syntax,
}

impl Parser<'_> {
    /// Returns an error message with the current position, in GNU sed's format.
    fn error(&self, message: &str) -> String {
        let (mut number, mut position) = (1, self.script_len - self.rest.len());
        for expression in self.expressions {
            if position <= expression.len() {
                break;
            }
            (number, position) = (number + 1, position - expression.len() - 1);
        }
        format!("sed: -e expression #{number}, char {position}: {message}")
    }

    fn next_char(&mut self) -> Option<char> {
        let next = self.rest.chars().next()?;
        self.rest = &self.rest[next.len_utf8()..];
        Some(next)
    }

    fn next_in_line(&mut self) -> Option<char> {
        (!self.rest.starts_with('\n')).then(|| self.next_char())?
    }

    fn eat(&mut self, expected: char) -> bool {
        let found = self.rest.strip_prefix(expected);
        self.rest = found.unwrap_or(self.rest);
        found.is_some()
    }

    fn skip_blanks(&mut self) {
        self.rest = self.rest.trim_start_matches([' ', '\t']);
    }

    fn is_at_end_of_command(&mut self) -> bool {
        self.skip_blanks();
        self.rest.is_empty() || self.rest.starts_with([';', '\n', '}', '#'])
    }

    fn expect_end_of_command(&mut self) -> Result<(), String> {
        if self.is_at_end_of_command() {
            return Ok(());
        }
        self.next_char();
        Err(self.error("extra characters after command"))
    }

    /// Consumes the text up to the next unescaped `end`, and returns it without the backslash of any escaped `end`. In
    /// a regex, `end` is an ordinary character inside `[…]`. Returns `None` if the line ends first.
    fn take_until(&mut self, end: char, is_regex: bool) -> Option<String> {
        let mut text = String::new();
        loop {
            match self.next_in_line()? {
                c if c == end => return Some(text),
                '\\' => match self.next_char()? {
                    '&' if !is_regex => text += "\\&",
                    c if c == end => text.push(c),
                    'n' => text.push('\n'),
                    't' => text.push('\t'),
                    'r' => text.push('\r'),
                    c => text.extend(['\\', c]),
                },
                '[' if is_regex => text += &self.take_bracket_expression()?,
                c => text.push(c),
            }
        }
    }

    /// Consumes the rest of a bracket expression after its `[`, and returns the whole expression.
    fn take_bracket_expression(&mut self) -> Option<String> {
        let mut text = "[".to_owned();
        // A leading `]` is literal.
        for leading in ['^', ']'] {
            text.extend(self.eat(leading).then_some(leading));
        }
        let mut in_class = false;
        loop {
            let c = match self.next_in_line()? {
                '\\' if self.eat('\\') => '\\',
                '\\' if self.eat('n') => '\n',
                '\\' if self.eat('t') => '\t',
                '\\' if self.eat('r') => '\r',
                c => c,
            };
            text.push(c);
            in_class |= c == '[' && self.rest.starts_with(':');
            if c == ']' && !std::mem::take(&mut in_class) {
                return Some(text);
            }
        }
    }

    fn parse_number(&mut self) -> Option<usize> {
        let (number, rest) = split_digits(self.rest);
        let number = number.parse().ok()?;
        self.rest = rest;
        Some(number)
    }

    fn compile(&self, regex: &str, ignore_case: bool) -> Result<Regex, String> {
        if regex.is_empty() {
            let message = "sed: this console supports an empty regular expression only as in /PATTERN/s//TEXT/";
            return Err(message.to_owned());
        }
        compile_regex("sed", regex, self.syntax, ignore_case, false)
    }

    fn parse_address(&mut self) -> Result<Option<Address>, String> {
        let address = if self.eat('$') {
            Some(Address::LastLine)
        } else if self.rest.starts_with(['/', '\\']) {
            // `\#PATTERN#` uses another delimiter.
            self.eat('\\');
            let end = self.next_in_line();
            let regex = end.and_then(|end| self.take_until(end, true));
            let regex = regex.ok_or_else(|| self.error("unterminated address regex"))?;
            let ignore_case = self.eat('I');
            Some(Address::Pattern(self.compile(&regex, ignore_case)?))
        } else {
            self.parse_number().map(Address::Line)
        };
        self.skip_blanks();
        if self.rest.starts_with(['~', 'M']) {
            return Err(USAGE.to_owned());
        }
        Ok(address)
    }

    fn parse_range_end(&mut self) -> Result<Address, String> {
        self.skip_blanks();
        let address = if self.eat('+') {
            self.parse_number().map(Address::Offset)
        } else {
            self.parse_address()?
        };
        self.skip_blanks();
        address.ok_or_else(|| self.error("unexpected `,'"))
    }

    fn parse_command(&mut self) -> Result<EditingCommand, String> {
        let from = self.parse_address()?;
        let is_range = from.is_some() && self.eat(',');
        let to = is_range.then(|| self.parse_range_end()).transpose()?;
        let is_negated = self.eat('!');
        self.skip_blanks();
        let letter = self.next_in_line();
        if matches!(from, Some(Address::Line(0))) && !matches!(to, Some(Address::Pattern(_))) {
            return Err(self.error("invalid usage of line address 0"));
        }
        let function = match letter.ok_or_else(|| self.error("missing command"))? {
            's' => {
                let address = from.as_ref().filter(|_| !is_range);
                Function::Substitute(self.parse_substitution(address)?)
            }
            'd' => self.expect_end_of_command().map(|()| Function::Delete)?,
            'p' => self.expect_end_of_command().map(|()| Function::Print)?,
            'q' if !is_range && self.is_at_end_of_command() => Function::Quit,
            'a' => Function::Append(self.parse_text()?),
            'i' => Function::Insert(self.parse_text()?),
            'c' => Function::Change(self.parse_text()?),
            '{' => Function::Block(0),
            c if c == 'q' || UNSUPPORTED_COMMANDS.contains(c) => return Err(USAGE.to_owned()),
            c => return Err(self.error(&format!("unknown command: `{c}'"))),
        };
        Ok(EditingCommand {
            from,
            to,
            is_negated,
            function,
        })
    }

    /// Parses the text of `a`, `i` or `c`. Its leading blanks are kept only after a backslash.
    fn parse_text(&mut self) -> Result<String, String> {
        self.skip_blanks();
        if self.eat('\\') {
            self.eat('\n');
        }
        if self.rest.is_empty() || self.rest.starts_with('\n') {
            return Err(self.error("expected \\ after `a', `c' or `i'"));
        }
        let mut text = String::new();
        while let Some(c) = self.next_in_line() {
            match (c, if c == '\\' { self.next_char() } else { None }) {
                (_, Some('n')) => text.push('\n'),
                (_, Some('t')) => text.push('\t'),
                (_, Some(c)) if c.is_ascii_alphabetic() => return Err(unsupported_escape(c)),
                ('\\', None) => {}
                (_, Some(c)) | (c, _) => text.push(c),
            }
        }
        Ok(text)
    }

    /// Parses the arguments of `s`. An empty pattern stands for that of `address`, the command's only address.
    fn parse_substitution(&mut self, address: Option<&Address>) -> Result<Substitution, String> {
        let parts = self.next_in_line().and_then(|end| {
            let regex = self.take_until(end, true)?;
            Some((regex, self.take_until(end, false)?))
        });
        let (regex, replacement_text) =
            parts.ok_or_else(|| self.error("unterminated `s' command"))?;
        let (mut from, mut is_global, mut prints, mut ignore_case) = (1, false, false, false);
        while !self.is_at_end_of_command() {
            if let Some(number) = self.parse_number() {
                if number == 0 {
                    return Err(self.error("number option to `s' command may not be zero"));
                }
                from = number;
                continue;
            }
            match self.next_char() {
                Some('g') => is_global = true,
                Some('p') => prints = true,
                Some('i' | 'I') => ignore_case = true,
                Some('e' | 'm' | 'M' | 'w') => return Err(USAGE.to_owned()),
                _ => return Err(self.error("unknown option to `s'")),
            }
        }
        let pattern = match address {
            Some(Address::Pattern(pattern)) if regex.is_empty() && !ignore_case => pattern.clone(),
            _ => self.compile(&regex, ignore_case)?,
        };
        Ok(Substitution {
            replacement: self.translate_replacement(&replacement_text, pattern.captures_len())?,
            pattern,
            first_occurrence: from,
            is_global,
            prints,
        })
    }

    /// Translates a replacement to `regex_lite` syntax. `groups` counts the pattern's groups, and the whole match.
    fn translate_replacement(&self, replacement: &str, groups: usize) -> Result<String, String> {
        let mut template = String::new();
        let mut chars = replacement.chars();
        while let Some(c) = chars.next() {
            match (c, if c == '\\' { chars.next() } else { None }) {
                ('&', _) => template += "${0}",
                ('$', _) | (_, Some('$')) => template += "$$",
                (_, Some(digit)) if let Some(group) = digit.to_digit(10) => {
                    if group as usize >= groups {
                        let message = format!("invalid reference \\{group} on `s' command's RHS");
                        return Err(self.error(&message));
                    }
                    template += &format!("${{{group}}}");
                }
                (_, Some(c)) if c.is_ascii_alphabetic() => return Err(unsupported_escape(c)),
                (_, Some(c)) | (c, _) => template.push(c),
            }
        }
        Ok(template)
    }
}

fn unsupported_escape(letter: char) -> String {
    format!("sed: this console does not support \\{letter} in a replacement")
}
