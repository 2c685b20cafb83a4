//! Parses words: quotes, variables, and `$(…)`.

use super::{ENDS, Parser, Piece, Unfinished, Word, parse, wrong};
use crate::HOME;

impl Parser<'_> {
    pub(super) fn word(&mut self) -> Result<Word, Unfinished> {
        let mut word = Vec::new();
        while let Some(c) = self.next().filter(|c| !ENDS.contains(*c)) {
            if "$`".contains(c) {
                self.value(&mut word, false)?;
                continue;
            }
            let is_home = c == '~' && self.is_home(&word);
            match self.take()? {
                '~' if is_home => word.push(Piece::Quoted(HOME.to_owned())),
                '\\' => match self.take()? {
                    '\n' => {}
                    escaped => word.push(Piece::Quoted(escaped.to_string())),
                },
                '\'' => word.push(Piece::Quoted(self.until('\'')?.to_owned())),
                '"' => self.in_quotes(&mut word, true)?,
                c => match word.last_mut() {
                    Some(Piece::Plain(text)) => text.push(c),
                    _ => word.push(Piece::Plain(c.to_string())),
                },
            }
        }
        Ok(word)
    }

    /// Whether the `~` that comes next is the home directory: at the beginning of a word, or of the value in `NAME=~/a`.
    fn is_home(&self, before: &Word) -> bool {
        let begins = match &before[..] {
            [] => true,
            [Piece::Plain(name)] => name.strip_suffix('=').is_some_and(is_name),
            _ => false,
        };
        let next = self.rest()[1..].chars().next();
        begins && next.is_none_or(|c| c == '/' || ENDS.contains(c))
    }

    /// The rest of a `"…"`; or, unless it `closes`, a whole here-document, where the same is expanded.
    pub(super) fn in_quotes(&mut self, word: &mut Word, closes: bool) -> Result<(), Unfinished> {
        let mut text = String::new();
        // `""` is a word too, an empty one.
        word.push(Piece::Quoted(String::new()));
        while let Some(c) = self.next() {
            if "$`".contains(c) {
                word.push(Piece::Quoted(std::mem::take(&mut text)));
                self.value(word, true)?;
                continue;
            }
            match (self.take()?, self.next()) {
                ('"', _) if closes => {
                    word.push(Piece::Quoted(text));
                    return Ok(());
                }
                ('\\', Some('\n')) => self.at += 1,
                ('\\', Some(c)) if "$`\\".contains(c) || closes && c == '"' => {
                    self.at += 1;
                    text.push(c);
                }
                (c, _) => text.push(c),
            }
        }
        word.push(Piece::Quoted(text));
        match closes {
            true => Err(Unfinished::More),
            false => Ok(()),
        }
    }

    /// Parses a variable, `$(…)` or `` `…` ``.
    fn value(&mut self, word: &mut Word, quoted: bool) -> Result<(), Unfinished> {
        if self.eat("`") {
            let (mut text, mut escaped) = (String::new(), false);
            loop {
                match self.take()? {
                    '`' if !escaped => break,
                    '\\' if !escaped => escaped = true,
                    c => {
                        text.extend((escaped && !"`\\$".contains(c)).then_some('\\'));
                        text.push(c);
                        escaped = false;
                    }
                }
            }
            let list = parse(&text).map_err(|why| match why {
                Unfinished::More => Unfinished::Wrong(format!("`{text}` is not a command")),
                why => why,
            })?;
            word.push(Piece::Printed(list, quoted));
            return Ok(());
        }
        if self.rest().starts_with("$((") {
            return wrong("this console has no arithmetic; replace $((…)) with a number");
        }
        if self.eat("$(") {
            let list = self.inner()?;
            word.push(Piece::Printed(list, quoted));
            return Ok(());
        }
        self.at += 1;
        let rest = self.rest();
        let name = match self.next() {
            Some('{') => {
                self.at += 1;
                let name = self.until('}')?;
                if !is_name(name) && name != "?" {
                    return wrong(format!("this console supports ${{NAME}}, not ${{{name}}}"));
                }
                name
            }
            // The exit code, or an argument of `sh -c`.
            Some('?' | '0'..='9') => {
                self.at += 1;
                &rest[..1]
            }
            Some(c) if is_name(&c.to_string()) => {
                let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
                let name = &rest[..end.unwrap_or(rest.len())];
                self.at += name.len();
                name
            }
            Some(c) if "@*#$!-".contains(c) || !quoted && "'\"".contains(c) => {
                return wrong(unknown(&c.to_string()));
            }
            _ => {
                word.push(Piece::Quoted("$".to_owned()));
                return Ok(());
            }
        };
        word.push(Piece::Variable(name.to_owned(), quoted));
        Ok(())
    }
}

/// Why a variable with this name cannot be used.
pub fn unknown(name: &str) -> String {
    format!("this console does not support ${name}; write '$' for a literal $")
}

/// Whether a variable can have this name.
pub fn is_name(name: &str) -> bool {
    let good = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    good && name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_')
}
