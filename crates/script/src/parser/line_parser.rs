//! Reads a script whose lines are mixed with other text, as in a lesson.

use super::super::error::{ScriptError, SourcePosition};
use super::super::lexer::tokenize;
use super::super::members::{Members, Target};
use super::super::syntax::{Condition, Script, Start, Statement, StatementKind};
use super::cursor::{Cursor, ParseResult};
use super::{ParseContext, conditions, kubernetes, members, parse_statement, start};
use quorum_cluster::{ClientId, MAX_MEMBERS};
use quorum_raft::rules::Rule;
use std::collections::BTreeSet;

/// Reads a script line by line, and between the lines other text that refers to members in the same way. That text can
/// use the names from the lines before it.
#[derive(Debug)]
pub struct LineParser {
    context: ParseContext,
    start: Option<Start>,
    statements: Vec<Statement>,
}

impl LineParser {
    /// Reads a script of this [`WorldOptions::edition`](quorum_cluster::WorldOptions), unless it names another.
    pub fn new(edition: u64) -> LineParser {
        LineParser {
            context: ParseContext {
                edition,
                member_count: MAX_MEMBERS as u64,
                defined_names: BTreeSet::new(),
                has_start_statement: false,
                worker_count: None,
                default_client: ClientId(0),
            },
            start: None,
            statements: Vec::new(),
        }
    }

    /// Reads the next line of the script. `number` counts from 1.
    pub fn parse_line(&mut self, number: usize, source: &str) -> Result<(), ScriptError> {
        let context = &mut self.context;
        let tokens = tokenize(number, source);
        if matches!(&tokens, Ok(tokens) if tokens.is_empty()) {
            return Ok(());
        }
        // A first line that cannot be read counts, too.
        let is_first = !std::mem::replace(&mut context.has_start_statement, true);
        let tokens = tokens?;
        let mut cursor = Cursor::new(number, source, &tokens);
        if is_first {
            if !cursor.eat_keyword("start") {
                let mut error = cursor.unexpected_token();
                error.message =
                    "the first statement must start a cluster: start 5 members seed 7".to_owned();
                return Err(error);
            }
            let start = start::parse_start(&mut cursor, number, context.edition)?;
            context.member_count = start.options.members as u64;
            match self.start {
                None => self.start = Some(start),
                Some(_) => self.statements.push(Statement {
                    line: number,
                    text: cursor.text_since(0),
                    kind: StatementKind::Start(Box::new(start)),
                }),
            }
            return Ok(());
        }
        let kind = parse_statement(&mut cursor, context)?;
        cursor.expect_end()?;
        self.statements.push(Statement {
            line: number,
            text: cursor.text_since(0),
            kind,
        });
        Ok(())
    }

    /// Has the next line start a cluster, even if there is one already.
    pub fn reset_for_new_cluster(&mut self) {
        self.context.has_start_statement = false;
        self.context.defined_names.clear();
        (self.context.worker_count, self.context.default_client) = (None, ClientId(0));
    }

    /// Whether there was a `start`, good or bad.
    pub fn has_started(&self) -> bool {
        self.context.has_start_statement
    }

    /// How many statements there were after `start`.
    pub fn statement_count(&self) -> usize {
        self.statements.len()
    }

    /// The script; `None` if it has no `start`.
    pub fn finish(self) -> Option<Script> {
        let statements = self.statements;
        self.start.map(|start| Script { start, statements })
    }

    /// Parses `text` with a rule. It is a part of the line `source` and begins at this place (line and column, from 1).
    pub fn parse_fragment<T>(
        &self,
        (line, column): (usize, usize),
        source: &str,
        text: &str,
        parse: impl FnOnce(&mut FragmentParser<'_>) -> ParseResult<T>,
    ) -> ParseResult<T> {
        let mut tokens = tokenize(line, text).map_err(|error| ScriptError {
            place: offset_by_column(error.place, column),
            source: source.to_owned(),
            ..error
        })?;
        for token in &mut tokens {
            token.span = offset_by_column(token.span, column);
        }
        let mut parser = FragmentParser {
            cursor: Cursor::new(line, source, &tokens),
            context: &self.context,
        };
        let parsed = parse(&mut parser)?;
        parser.cursor.expect_end()?;
        Ok(parsed)
    }
}

/// Converts a place in a part of a line to the place in the whole line. The part begins at `column`.
fn offset_by_column(span: SourcePosition, column: usize) -> SourcePosition {
    SourcePosition {
        column: span.column + column - 1,
        ..span
    }
}

/// The words of a piece of a line, one after the other.
pub struct FragmentParser<'a> {
    cursor: Cursor<'a>,
    context: &'a ParseContext,
}

impl FragmentParser<'_> {
    /// Takes the next word if it is one of these, and says what it stands for. Names that the script has given come
    /// first.
    pub fn one_of<T: Copy>(&mut self, keywords: &[(&'static str, T)]) -> Option<T> {
        let word = self.cursor.peek_word();
        if word.is_some_and(|word| self.context.defined_names.contains(word)) {
            return None;
        }
        self.cursor.eat_one_of(keywords)
    }

    /// The next word.
    pub fn peek(&self) -> Option<&str> {
        self.cursor.peek_word()
    }

    /// A number of at least `min`.
    pub fn number(&mut self, description: &'static str, min: u64) -> ParseResult<u64> {
        self.cursor.expect_number(description, min, u64::MAX)
    }

    /// One member.
    pub fn target(&mut self) -> ParseResult<Target> {
        members::parse_target(&mut self.cursor, self.context)
    }

    /// Whether there is a shop.
    pub fn has_kubernetes_demo(&self) -> bool {
        self.context.worker_count.is_some()
    }

    /// Takes the next word if it is the name of a worker, and says which.
    ///
    /// # Errors
    /// The shop has no such worker.
    pub fn worker(&mut self) -> ParseResult<Option<ClientId>> {
        let is_next = kubernetes::is_worker_next(&self.cursor, self.context);
        is_next
            .then(|| kubernetes::parse_worker(&mut self.cursor, self.context))
            .transpose()
    }

    /// The name of a rule of Raft.
    pub fn rule(&mut self) -> ParseResult<Rule> {
        start::parse_raft_rule(&mut self.cursor)
    }

    /// Several members.
    pub fn members(&mut self) -> ParseResult<Members> {
        members::parse_members(&mut self.cursor, self.context)
    }

    pub fn condition(&mut self) -> ParseResult<Condition> {
        conditions::parse_condition(&mut self.cursor, self.context)
    }

    /// `until CONDITION`
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn parse_until_condition(&mut self) -> ParseResult<Condition> {
        self.cursor.expect_keyword("until")?;
        self.condition()
    }

    /// The error for a word that nothing expected.
    pub fn unexpected_token(&self) -> ScriptError {
        self.cursor.unexpected_token()
    }
}
