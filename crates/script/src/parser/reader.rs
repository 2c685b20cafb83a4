//! Reads a script whose lines are mixed with other text, as in a lesson.

use super::super::error::{Place, ScriptError};
use super::super::members::{Members, Target};
use super::super::syntax::{Condition, Script, Start, Statement, StatementKind};
use super::super::token::tokens;
use super::cursor::{Cursor, Parsed};
use super::{Context, conditions, members, shop, start, statement};
use quorum_cluster::{ClientId, MAX_MEMBERS};
use quorum_raft::rules::Rule;
use std::collections::BTreeSet;

/// Reads a script line by line, and between the lines other text that refers to members in the same way. That text can
/// use the names from the lines before it.
#[derive(Debug)]
pub struct Reader {
    known: Context,
    start: Option<Start>,
    statements: Vec<Statement>,
}

impl Reader {
    /// Reads a script of this [`WorldOptions::edition`](quorum_cluster::WorldOptions), unless it names another.
    pub fn new(edition: u64) -> Reader {
        Reader {
            known: Context {
                edition,
                members: MAX_MEMBERS as u64,
                names: BTreeSet::new(),
                started: false,
                workers: None,
                asker: ClientId(0),
            },
            start: None,
            statements: Vec::new(),
        }
    }

    /// Reads the next line of the script. `number` counts from 1.
    pub fn line(&mut self, number: usize, source: &str) -> Result<(), ScriptError> {
        let known = &mut self.known;
        let tokens = tokens(number, source);
        if matches!(&tokens, Ok(tokens) if tokens.is_empty()) {
            return Ok(());
        }
        // A first line that cannot be read counts, too.
        let is_first = !std::mem::replace(&mut known.started, true);
        let tokens = tokens?;
        let mut cursor = Cursor::new(number, source, &tokens);
        if is_first {
            if !cursor.keyword("start") {
                let mut error = cursor.unexpected();
                error.message =
                    "the first statement must start a cluster: start 5 members seed 7".to_owned();
                return Err(error);
            }
            let start = start::start(&mut cursor, number, known.edition)?;
            known.members = start.options.members as u64;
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
        let kind = statement(&mut cursor, known)?;
        cursor.end()?;
        self.statements.push(Statement {
            line: number,
            text: cursor.text_since(0),
            kind,
        });
        Ok(())
    }

    /// Has the next line start a cluster, even if there is one already.
    pub fn start_anew(&mut self) {
        self.known.started = false;
        self.known.names.clear();
        (self.known.workers, self.known.asker) = (None, ClientId(0));
    }

    /// Whether there was a `start`, good or bad.
    pub fn has_started(&self) -> bool {
        self.known.started
    }

    /// How many statements there were after `start`.
    pub fn count(&self) -> usize {
        self.statements.len()
    }

    /// The script; `None` if it has no `start`.
    pub fn finish(self) -> Option<Script> {
        let statements = self.statements;
        self.start.map(|start| Script { start, statements })
    }

    /// Parses `text` with a rule. It is a part of the line `source` and begins at this place (line and column, from 1).
    pub fn piece<T>(
        &self,
        (line, column): (usize, usize),
        source: &str,
        text: &str,
        rule: impl FnOnce(&mut Words<'_>) -> Parsed<T>,
    ) -> Parsed<T> {
        let mut tokens = tokens(line, text).map_err(|error| ScriptError {
            place: moved(error.place, column),
            source: source.to_owned(),
            ..error
        })?;
        for token in &mut tokens {
            token.place = moved(token.place, column);
        }
        let mut words = Words {
            cursor: Cursor::new(line, source, &tokens),
            known: &self.known,
        };
        let read = rule(&mut words)?;
        words.cursor.end()?;
        Ok(read)
    }
}

/// Converts a place in a part of a line to the place in the whole line. The part begins at `column`.
fn moved(place: Place, column: usize) -> Place {
    Place {
        column: place.column + column - 1,
        ..place
    }
}

/// The words of a piece of a line, one after the other.
pub struct Words<'a> {
    cursor: Cursor<'a>,
    known: &'a Context,
}

impl Words<'_> {
    /// Takes the next word if it is one of these, and says what it stands for. Names that the script has given come
    /// first.
    pub fn one_of<T: Copy>(&mut self, words: &[(&'static str, T)]) -> Option<T> {
        let word = self.cursor.peek_word();
        if word.is_some_and(|word| self.known.names.contains(word)) {
            return None;
        }
        self.cursor.one_of(words)
    }

    /// The next word.
    pub fn peek(&self) -> Option<&str> {
        self.cursor.peek_word()
    }

    /// A number of at least `min`.
    pub fn number(&mut self, thing: &'static str, min: u64) -> Parsed<u64> {
        self.cursor.number(thing, min, u64::MAX)
    }

    /// One member.
    pub fn target(&mut self) -> Parsed<Target> {
        members::target(&mut self.cursor, self.known)
    }

    /// Whether there is a shop.
    pub fn has_shop(&self) -> bool {
        self.known.workers.is_some()
    }

    /// Takes the next word if it is the name of a worker, and says which.
    ///
    /// # Errors
    /// The shop has no such worker.
    pub fn worker(&mut self) -> Parsed<Option<ClientId>> {
        let is_next = shop::is_worker_next(&self.cursor, self.known);
        is_next
            .then(|| shop::worker(&mut self.cursor, self.known))
            .transpose()
    }

    /// The name of a rule of Raft.
    pub fn rule(&mut self) -> Parsed<Rule> {
        start::rule(&mut self.cursor)
    }

    /// Several members.
    pub fn members(&mut self) -> Parsed<Members> {
        members::members(&mut self.cursor, self.known)
    }

    pub fn condition(&mut self) -> Parsed<Condition> {
        conditions::condition(&mut self.cursor, self.known)
    }

    /// `until CONDITION`
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn until(&mut self) -> Parsed<Condition> {
        self.cursor.need("until")?;
        self.condition()
    }

    /// The error for a word that nothing expected.
    pub fn unexpected(&self) -> ScriptError {
        self.cursor.unexpected()
    }
}
