//! Parses shell words: quoting, tilde prefixes, parameter expansions and command substitutions.

use super::{METACHARS, Parser, SyntaxError, Word, WordPart, parse_at_depth, syntax_error};
use crate::HOME;

impl Parser<'_> {
    pub(super) fn parse_word(&mut self) -> Result<Word, SyntaxError> {
        let mut word = Vec::new();
        while let Some(c) = self.peek().filter(|c| !METACHARS.contains(*c)) {
            if "$`".contains(c) {
                self.parse_expansion(&mut word, false)?;
                continue;
            }
            let is_home = c == '~' && self.is_tilde_prefix(&word);
            match self.next_char()? {
                '~' if is_home => word.push(WordPart::Quoted(HOME.to_owned())),
                '\\' => match self.next_char()? {
                    '\n' => {}
                    escaped => word.push(WordPart::Quoted(escaped.to_string())),
                },
                '\'' => word.push(WordPart::Quoted(self.take_until('\'')?.to_owned())),
                '"' => self.parse_double_quoted(&mut word, true)?,
                c => match word.last_mut() {
                    Some(WordPart::Unquoted(text)) => text.push(c),
                    _ => word.push(WordPart::Unquoted(c.to_string())),
                },
            }
        }
        Ok(word)
    }

    /// Returns whether the `~` at the current position expands to the home directory, as in `~/a` or `NAME=~/a`.
    /// `before` is the part of the word that precedes the `~`.
    fn is_tilde_prefix(&self, before: &Word) -> bool {
        let at_start = match &before[..] {
            [] => true,
            [WordPart::Unquoted(name)] => name.strip_suffix('=').is_some_and(is_variable_name),
            _ => false,
        };
        let next = self.rest()[1..].chars().next();
        at_start && next.is_none_or(|c| c == '/' || METACHARS.contains(c))
    }

    /// Parses the rest of a double-quoted string into `word`. If `closes` is `false`, parses a here-document body
    /// instead, which has the same expansions but no closing quote.
    pub(super) fn parse_double_quoted(
        &mut self,
        word: &mut Word,
        closes: bool,
    ) -> Result<(), SyntaxError> {
        let mut text = String::new();
        // `""` must still produce an empty word.
        word.push(WordPart::Quoted(String::new()));
        while let Some(c) = self.peek() {
            if "$`".contains(c) {
                word.push(WordPart::Quoted(std::mem::take(&mut text)));
                self.parse_expansion(word, true)?;
                continue;
            }
            match (self.next_char()?, self.peek()) {
                ('"', _) if closes => {
                    word.push(WordPart::Quoted(text));
                    return Ok(());
                }
                ('\\', Some('\n')) => self.pos += 1,
                ('\\', Some(c)) if "$`\\".contains(c) || closes && c == '"' => {
                    self.pos += 1;
                    text.push(c);
                }
                (c, _) => text.push(c),
            }
        }
        word.push(WordPart::Quoted(text));
        if closes {
            Err(SyntaxError::Incomplete)
        } else {
            Ok(())
        }
    }

    /// Parses a parameter expansion (`$NAME`) or a command substitution (`$(…)` or `` `…` ``) into `word`.
    fn parse_expansion(&mut self, word: &mut Word, quoted: bool) -> Result<(), SyntaxError> {
        if self.eat("`") {
            let (mut text, mut escaped) = (String::new(), false);
            loop {
                match self.next_char()? {
                    '`' if !escaped => break,
                    '\\' if !escaped => escaped = true,
                    c => {
                        text.extend((escaped && !"`\\$".contains(c)).then_some('\\'));
                        text.push(c);
                        escaped = false;
                    }
                }
            }
            let list = parse_at_depth(&text, self.depth).map_err(|error| match error {
                SyntaxError::Incomplete => {
                    SyntaxError::Invalid(format!("`{text}` is not a command"))
                }
                error => error,
            })?;
            word.push(WordPart::CommandSubstitution(list, quoted));
            return Ok(());
        }
        if self.rest().starts_with("$((") {
            return syntax_error("this console has no arithmetic; replace $((…)) with a number");
        }
        if self.eat("$(") {
            let list = self.parse_subshell()?;
            word.push(WordPart::CommandSubstitution(list, quoted));
            return Ok(());
        }
        self.pos += 1;
        let rest = self.rest();
        let name = match self.peek() {
            Some('{') => {
                self.pos += 1;
                let name = self.take_until('}')?;
                if !is_variable_name(name) && name != "?" {
                    return syntax_error(format!(
                        "this console supports ${{NAME}}, not ${{{name}}}"
                    ));
                }
                name
            }
            // `$?` is the last exit status, and `$0` to `$9` are the arguments of `sh -c`.
            Some('?' | '0'..='9') => {
                self.pos += 1;
                &rest[..1]
            }
            Some(c) if is_variable_name(&c.to_string()) => {
                let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
                let name = &rest[..end.unwrap_or(rest.len())];
                self.pos += name.len();
                name
            }
            Some(c) if "@*#$!-".contains(c) || !quoted && "'\"".contains(c) => {
                return syntax_error(unsupported_parameter_error(&c.to_string()));
            }
            _ => {
                word.push(WordPart::Quoted("$".to_owned()));
                return Ok(());
            }
        };
        word.push(WordPart::Parameter(name.to_owned(), quoted));
        Ok(())
    }
}

/// Returns the error message for an unsupported shell parameter, such as `$@`.
pub fn unsupported_parameter_error(name: &str) -> String {
    format!("this console does not support ${name}; write '$' for a literal $")
}

pub fn is_variable_name(name: &str) -> bool {
    let valid = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    valid && name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
}
