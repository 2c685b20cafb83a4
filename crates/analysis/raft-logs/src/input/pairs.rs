//! Gives masked logs their terms, and decides which number of a pair is the index.
//!
//! The order is the same in all logs. It fits if every log starts at the same index and counts up by one.

use super::entry::{Entry, Order, Shape};
use super::mask::Mask;
use super::row::{MAX_TERM, check_term};
use super::{LineError, Log, quote};
use quorum_words::tr;

/// An entry, and its place in the input.
struct LocatedEntry<'a> {
    entry: Entry<'a>,
    line: usize,
    /// The position in its log, from 0.
    position: usize,
}

/// The entries of all logs, in the order of the input. There is at least one, and either all or none are pairs.
pub(super) struct Entries<'a> {
    all: Vec<LocatedEntry<'a>>,
    /// The order that a legend gives.
    order: Option<Order>,
    /// The first index of the header row, if there is one.
    header_index: Option<usize>,
}

/// The sentences that say how the entries were read, and the index of the first column.
pub(super) struct Interpretation {
    pub first_index: usize,
    pub note: String,
    pub warning: Option<String>,
}

/// The result of reading all pairs in one order.
#[derive(Clone, Copy)]
struct OrderFit {
    order: Order,
    first_index: usize,
    wrong_indexes: usize,
    wrong_terms: usize,
}

impl OrderFit {
    /// Returns a rank that is lower for the more plausible order.
    fn rank(self) -> (usize, usize, bool) {
        (self.wrong_indexes, self.wrong_terms, self.first_index != 1)
    }

    fn is_valid(self) -> bool {
        self.wrong_indexes + self.wrong_terms == 0
    }
}

impl<'a> Entries<'a> {
    /// Looks up the entry behind each cell. Fails if they are written in different ways.
    pub(crate) fn new(
        mask: &Mask<'a>,
        logs: &[Log],
        header_index: Option<usize>,
    ) -> Result<Entries<'a>, LineError> {
        let mut all: Vec<LocatedEntry> = Vec::new();
        for log in logs {
            let line = log.row.line;
            for (position, cell) in log.cells.iter().enumerate() {
                let is_like_first = |entry: &Entry| {
                    all.first().is_none_or(|it| {
                        (it.entry.shape == Shape::Term) == (entry.shape == Shape::Term)
                    })
                };
                match mask.entry(line, cell.word) {
                    Some(entry) if is_like_first(&entry) => all.push(LocatedEntry {
                        entry,
                        line,
                        position,
                    }),
                    other => {
                        let word = quote(other.map_or(cell.word, |it| it.text));
                        return Err((line, tr!("given.error.mixed", word = word)));
                    }
                }
            }
        }
        if all.is_empty() {
            return Err((logs[0].row.line, tr!("given.error.empty").to_owned()));
        }
        Ok(Entries {
            all,
            order: mask.order,
            header_index,
        })
    }

    /// Replaces the masked terms of `logs` with the real ones.
    pub(crate) fn fill_in(&self, logs: &mut [Log]) -> Result<Interpretation, LineError> {
        let [fit, other] = self.fits();
        let OrderFit {
            order, first_index, ..
        } = fit;
        let cells = logs.iter_mut().flat_map(|it| &mut it.cells);
        for (
            cell,
            LocatedEntry {
                entry,
                line,
                position,
            },
        ) in cells.zip(&self.all)
        {
            let (index, expected) = (entry.index(order), first_index + position);
            if self.are_pairs() && index != expected {
                let word = quote(entry.text);
                let error = tr!(
                    "given.error.pair-index",
                    word = word,
                    index = index,
                    expected = expected
                );
                return Err((*line, error));
            }
            cell.term = check_term(entry.term(order), entry.text, expected == 0)
                .map_err(|error| (*line, error))?;
        }
        // A pair of equal numbers wouldn't show the order.
        let mut entries = self.all.iter().map(|it| it.entry);
        let example = entries.rfind(|it| it.index(order) != it.term(order));
        let example = example.unwrap_or(self.all[0].entry);
        let (word, index, term) = (
            quote(example.text),
            example.index(order),
            example.term(order),
        );
        let differs = |it: &LocatedEntry| it.entry.term(other.order) != it.entry.term(order);
        let is_ambiguous = other.is_valid() && self.all.iter().any(differs);
        Ok(Interpretation {
            first_index,
            note: if self.are_pairs() {
                tr!("given.read.pair", word = word, index = index, term = term)
            } else {
                tr!("given.read.numbered", word = word, term = term)
            },
            warning: is_ambiguous.then(|| tr!("given.warning.order", advice = tr!("given.legend"))),
        })
    }

    /// Returns a warning for a text that is valid as plain terms, if it looks more like these entries.
    pub(crate) fn warning_for_plain_reading(&self) -> Option<String> {
        let [fit, _] = self.fits();
        let looks_like_entry = |it: &&LocatedEntry| match it.entry.shape {
            Shape::Term | Shape::Bracketed => true,
            Shape::List => fit.is_valid() && (fit.first_index == 1 || self.order.is_some()),
            // Links write labels in this way.
            Shape::Bare => false,
        };
        let word = quote(self.all.iter().find(looks_like_entry)?.entry.text);
        Some(if self.are_pairs() {
            tr!(
                "given.warning.pair",
                word = word,
                advice = tr!("given.legend")
            )
        } else {
            tr!("given.warning.name", word = word)
        })
    }

    fn are_pairs(&self) -> bool {
        self.all[0].entry.shape != Shape::Term
    }

    /// Tries both orders, and returns the more plausible one first. With a legend, both are the legend's.
    fn fits(&self) -> [OrderFit; 2] {
        let [usual, reversed] =
            [Order::IndexFirst, Order::TermFirst].map(|it| self.fit(self.order.unwrap_or(it)));
        if reversed.rank() < usual.rank() {
            [reversed, usual]
        } else {
            [usual, reversed]
        }
    }

    fn fit(&self, order: Order) -> OrderFit {
        let starts = self
            .all
            .iter()
            .filter(|it| it.position == 0 && self.are_pairs());
        let lowest = starts.map(|it| it.entry.index(order)).min();
        let first_index = self.header_index.or(lowest).unwrap_or(1);
        let (mut wrong_indexes, mut wrong_terms, mut next) = (0, 0, first_index);
        for LocatedEntry {
            entry, position, ..
        } in &self.all
        {
            let (index, term) = (entry.index(order), entry.term(order));
            // A gap counts once, however many entries follow it.
            wrong_indexes += usize::from(index != if *position == 0 { first_index } else { next });
            wrong_terms += usize::from(term > MAX_TERM.into() || term == 0 && index > 0);
            next = index + 1;
        }
        OrderFit {
            order,
            first_index,
            wrong_indexes,
            wrong_terms,
        }
    }
}
