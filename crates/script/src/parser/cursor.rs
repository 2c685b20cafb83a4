//! Reading one line, token by token, and remembering what could have stood where.

use super::super::comparison::Comparison;
use super::super::error::{ScriptError, SourcePosition, closest_match, format_list};
use super::super::lexer::{Token, TokenKind};

/// A line being read.
///
/// Each question that is answered with "no" (`is there the word via?`) is remembered until the
/// next token is taken. When none is left to ask, [`Cursor::unexpected_token`] knows everything that
/// could have stood there.
pub(super) struct Cursor<'a> {
    line: usize,
    source: &'a str,
    tokens: &'a [Token],
    token_index: usize,
    expected_keywords: Vec<&'static str>,
    expected_descriptions: Vec<&'static str>,
}

pub(super) type ParseResult<T> = Result<T, ScriptError>;

impl<'a> Cursor<'a> {
    pub(super) fn new(line: usize, source: &'a str, tokens: &'a [Token]) -> Self {
        Cursor {
            line,
            source,
            tokens,
            token_index: 0,
            expected_keywords: Vec::new(),
            expected_descriptions: Vec::new(),
        }
    }

    /// The next token.
    pub(super) fn peek(&self) -> Option<&'a Token> {
        self.tokens.get(self.token_index)
    }

    /// The next token's text if it is a word without quotes.
    pub(super) fn peek_word(&self) -> Option<&'a str> {
        self.word_at(self.token_index)
    }

    /// The same for the token after the next one.
    pub(super) fn peek_second_word(&self) -> Option<&'a str> {
        self.word_at(self.token_index + 1)
    }

    fn word_at(&self, index: usize) -> Option<&'a str> {
        match &self.tokens.get(index)?.kind {
            TokenKind::Word(word) => Some(word),
            _ => None,
        }
    }

    /// Whether the line is at its end.
    pub(super) fn at_end(&self) -> bool {
        self.token_index >= self.tokens.len()
    }

    /// The number of tokens read so far.
    pub(super) fn token_index(&self) -> usize {
        self.token_index
    }

    /// Where the next token stands; behind the last one at the end of the line.
    pub(super) fn peek_span(&self) -> SourcePosition {
        let last = self.tokens.last().map(|token| token.span);
        let end = SourcePosition {
            line: self.line,
            column: last.map_or(1, |last| last.column + last.length + 1),
            length: 1,
        };
        self.peek().map_or(end, |token| token.span)
    }

    /// Where the token at this position stands.
    pub(super) fn span_at(&self, index: usize) -> SourcePosition {
        self.tokens
            .get(index)
            .map_or_else(|| self.peek_span(), |token| token.span)
    }

    /// From the token at `start` to the last one read.
    pub(super) fn span_since(&self, start: usize) -> SourcePosition {
        let last = self.token_index.max(start + 1) - 1;
        match (self.tokens.get(start), self.tokens.get(last)) {
            (Some(first), Some(last)) => first.span.extend_to(last.span),
            _ => self.peek_span(),
        }
    }

    /// What the next token looks like to the author of the line.
    pub(super) fn describe_next_token(&self) -> String {
        match self.peek() {
            Some(token) => token.to_display_string(),
            None => "the end of the line".to_owned(),
        }
    }

    /// What was written from the token at `start` to the last one read.
    pub(super) fn text_since(&self, start: usize) -> String {
        let span = self.span_since(start);
        let from = self.source.chars().skip(span.column - 1);
        from.take(span.length).collect()
    }

    /// Takes the next token.
    pub(super) fn advance(&mut self) -> Option<&'a Token> {
        let token = self.peek();
        self.token_index += usize::from(token.is_some());
        self.expected_keywords.clear();
        self.expected_descriptions.clear();
        token
    }

    /// Takes the next token if it is this word.
    pub(super) fn eat_keyword(&mut self, word: &'static str) -> bool {
        let found = self.peek_word() == Some(word);
        if found {
            self.advance();
        } else {
            self.expected_keywords.push(word);
        }
        found
    }

    /// Takes the next token if it is one of these words, and says what that word stands for.
    pub(super) fn eat_one_of<T: Copy>(&mut self, words: &[(&'static str, T)]) -> Option<T> {
        words
            .iter()
            .find(|(word, _)| self.eat_keyword(word))
            .map(|(_, value)| *value)
    }

    /// Reads what follows this word with a rule, if the word is next.
    pub(super) fn parse_after_keyword<T>(
        &mut self,
        word: &'static str,
        parse: impl FnOnce(&mut Self) -> ParseResult<T>,
    ) -> ParseResult<Option<T>> {
        match self.eat_keyword(word) {
            true => parse(self).map(Some),
            false => Ok(None),
        }
    }

    /// Takes the next token, which has to be this word.
    pub(super) fn expect_keyword(&mut self, word: &'static str) -> ParseResult<()> {
        if self.eat_keyword(word) {
            Ok(())
        } else {
            Err(self.unexpected_token())
        }
    }

    /// Takes the next token if it is a comparison.
    pub(super) fn eat_comparison(&mut self) -> Option<Comparison> {
        if let TokenKind::Comparison(comparison) = self.peek()?.kind {
            self.advance();
            return Some(comparison);
        }
        self.record_expected("a comparison");
        None
    }

    /// Takes the next token, which has to be a word or a text in quotes: a key, a value, a name.
    /// Says whether it was in quotes.
    pub(super) fn expect_text(
        &mut self,
        description: &'static str,
    ) -> ParseResult<(&'a str, bool)> {
        let parsed = match self.peek().map(|token| &token.kind) {
            Some(TokenKind::Word(word)) => (word.as_str(), false),
            Some(TokenKind::QuotedString(text)) => (text.as_str(), true),
            _ => {
                self.record_expected(description);
                return Err(self.unexpected_token());
            }
        };
        self.advance();
        Ok(parsed)
    }

    /// Takes the next token, which has to be a number from `min` to `max`.
    pub(super) fn expect_number(
        &mut self,
        description: &'static str,
        min: u64,
        max: u64,
    ) -> ParseResult<u64> {
        let Some(word) = self.peek_word().filter(|word| is_digits(word)) else {
            self.record_expected(description);
            return Err(self.unexpected_token());
        };
        match word.parse() {
            Ok(number) if (min..=max).contains(&number) => {
                self.advance();
                Ok(number)
            }
            _ => Err(self.error_here(format!(
                "{description} must be between {min} and {max}, not {word}"
            ))),
        }
    }

    /// Remembers that something other than a keyword could stand here.
    pub(super) fn record_expected(&mut self, description: &'static str) {
        self.expected_descriptions.push(description);
    }

    /// Fails unless the line is at its end.
    pub(super) fn expect_end(&mut self) -> ParseResult<()> {
        if self.at_end() {
            return Ok(());
        }
        self.record_expected("the end of the line");
        Err(self.unexpected_token())
    }

    /// An error at the next token.
    pub(super) fn error_here(&self, message: impl Into<String>) -> ScriptError {
        self.error_at(self.peek_span(), message)
    }

    /// An error somewhere in this line.
    pub(super) fn error_at(&self, span: SourcePosition, message: impl Into<String>) -> ScriptError {
        ScriptError {
            place: span,
            source: self.source.to_owned(),
            message: message.into(),
            help: None,
        }
    }

    /// The error for a token, or an end of the line, that nothing expected.
    pub(super) fn unexpected_token(&self) -> ScriptError {
        let found = self.describe_next_token();
        let mut expected: Vec<String> = self
            .expected_descriptions
            .iter()
            .map(|t| (*t).to_owned())
            .collect();
        expected.extend(
            self.expected_keywords
                .iter()
                .map(|word| format!("`{word}`")),
        );
        expected.dedup();
        ScriptError {
            help: self.suggest_correction(),
            ..self.error_here(format!(
                "expected {}, found {found}",
                format_list(&expected, "or", "nothing more")
            ))
        }
    }

    /// What the author of an unexpected token probably meant.
    fn suggest_correction(&self) -> Option<String> {
        match &self.peek()?.kind {
            TokenKind::Word(word) => {
                let suggestion = closest_match(word, self.expected_keywords.iter().copied())?;
                Some(format!("did you mean `{suggestion}`?"))
            }
            TokenKind::Comparison(_) if !self.expected_descriptions.contains(&"a comparison") => {
                Some("quote a key or value that contains = < > or !: \"a=b\"".to_owned())
            }
            _ => None,
        }
    }
}

pub(super) fn is_digits(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|b| b.is_ascii_digit())
}

/// The next word without the comma that may stand behind a member.
pub(super) fn peek_word_without_comma<'a>(cursor: &Cursor<'a>) -> Option<&'a str> {
    let word = cursor.peek_word()?;
    Some(word.strip_suffix(',').unwrap_or(word))
}

/// A number without sign and leading zeros.
pub(super) fn parse_positive_number(digits: &str) -> Option<u64> {
    let plain = digits.bytes().all(|b| b.is_ascii_digit()) && !digits.starts_with('0');
    if plain { digits.parse().ok() } else { None }
}
