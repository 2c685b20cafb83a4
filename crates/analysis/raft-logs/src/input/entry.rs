//! Recognizes one entry that is more than a number: a pair such as `(3,2)` or `3:t2`, or a term such as `T2`.

use super::header::MAX_INDEX_DIGITS;

const OPENING_BRACKETS: [char; 5] = ['(', '[', '{', '<', '⟨'];
const CLOSING_BRACKETS: [char; 5] = [')', ']', '}', '>', '⟩'];
const PAIR_SEPARATORS: [char; 5] = [',', ':', ';', '/', '@'];
const INDEX_KEYS: [&str; 6] = ["i", "idx", "index", "indice", "índice", "Índice"];
const TERM_KEYS: [&str; 4] = ["t", "term", "termo", "mandato"];

/// The order of the two numbers of a pair.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Order {
    IndexFirst,
    TermFirst,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    /// `T2`, which may also be a label.
    Term,
    /// `3:2`, which may also be a label and a term.
    Bare,
    /// `[3,2]`, which is also the usual way to write a log of two entries.
    List,
    /// Any other pair in brackets.
    Bracketed,
}

#[derive(Clone, Copy)]
pub(super) struct Entry<'a> {
    pub text: &'a str,
    pub shape: Shape,
    /// The numbers as typed. [`Shape::Term`] has its term twice.
    numbers: [usize; 2],
    /// The order, if a key such as `t` or `index=` gives it.
    order: Option<Order>,
}

impl<'a> Entry<'a> {
    /// Parses the entry at the start of `text`. Within braces, a pair may have a space, as in `{1: 1, 2: 1}`.
    pub(crate) fn at_start(text: &'a str, is_in_braces: bool) -> Option<Entry<'a>> {
        let entry = |rest: &str, shape, numbers, order| Entry {
            text: &text[..text.len() - rest.len()],
            shape,
            numbers,
            order,
        };
        if let Some(pair) = Pair::in_brackets(text) {
            let is_list = text.starts_with('[') && pair.order.is_none();
            let shape = match pair.separator {
                None if is_list => return None,
                Some(',' | ';') if is_list => Shape::List,
                _ => Shape::Bracketed,
            };
            return Some(entry(pair.rest, shape, pair.numbers()?, pair.order));
        }
        let ends_word =
            |rest: &str| !rest.starts_with(|c: char| c.is_alphanumeric() || ":=.".contains(c));
        if let Some(pair) = Pair::at_start(text)
            && let Some(numbers) = pair.numbers()
            && matches!(pair.separator, None | Some(':' | '@'))
            && ends_word(pair.rest)
        {
            let bare = entry(pair.rest, Shape::Bare, numbers, pair.order);
            if !bare.text.contains(' ') || is_in_braces && pair.separator.is_some() {
                return Some(bare);
            }
        }
        let (term, rest) = split_number(text.strip_prefix(['t', 'T'])?)?;
        ends_word(rest).then(|| entry(rest, Shape::Term, [term; 2], None))
    }

    /// Returns the index. `order` applies unless the entry has a key.
    pub(crate) fn index(&self, order: Order) -> usize {
        self.numbers[usize::from(self.order.unwrap_or(order) == Order::TermFirst)]
    }

    /// Returns the term. `order` applies unless the entry has a key.
    pub(crate) fn term(&self, order: Order) -> usize {
        self.numbers[usize::from(self.order.unwrap_or(order) == Order::IndexFirst)]
    }
}

/// Parses a legend such as `(term, index)` at the start of `text`, and returns its order and the text after it.
pub(super) fn split_legend(text: &str) -> Option<(Order, &str)> {
    let pair = Pair::in_brackets(text).filter(|it| it.numbers == [None; 2])?;
    Some((pair.order?, pair.rest))
}

/// Two fields, each with a key, a number or both.
struct Pair<'a> {
    numbers: [Option<usize>; 2],
    order: Option<Order>,
    separator: Option<char>,
    /// The text after the pair.
    rest: &'a str,
}

impl<'a> Pair<'a> {
    fn in_brackets(text: &'a str) -> Option<Pair<'a>> {
        let pair = Pair::at_start(text.strip_prefix(OPENING_BRACKETS)?.trim_start())?;
        let rest = pair.rest.trim_start().strip_prefix(CLOSING_BRACKETS)?;
        Some(Pair { rest, ..pair })
    }

    fn at_start(text: &'a str) -> Option<Pair<'a>> {
        let first = Field::at_start(text)?;
        // A tab separates the cells of a spreadsheet.
        let rest = first.rest.trim_start_matches(' ');
        let separator = rest.chars().next().filter(|c| PAIR_SEPARATORS.contains(c));
        let second =
            Field::at_start(rest[usize::from(separator.is_some())..].trim_start_matches(' '))?;
        let order = match (first.is_term, second.is_term) {
            (None, None) => None,
            (first, second) if first == second => return None,
            (Some(true), _) | (_, Some(false)) => Some(Order::TermFirst),
            _ => Some(Order::IndexFirst),
        };
        Some(Pair {
            numbers: [first.number, second.number],
            order,
            separator,
            rest: second.rest,
        })
    }

    fn numbers(&self) -> Option<[usize; 2]> {
        Some([self.numbers[0]?, self.numbers[1]?])
    }
}

/// One half of a pair, such as `2`, `t2`, `term: 2` or `term`.
struct Field<'a> {
    /// Whether the key names the term or the index. `None` without a key.
    is_term: Option<bool>,
    number: Option<usize>,
    /// The text after the field.
    rest: &'a str,
}

impl<'a> Field<'a> {
    fn at_start(text: &'a str) -> Option<Field<'a>> {
        let rest = text.trim_start_matches(char::is_alphabetic);
        let key = &text[..text.len() - rest.len()];
        let is_among = |keys: &[&str]| keys.iter().any(|it| it.eq_ignore_ascii_case(key));
        let (is_term, number) = if is_among(&TERM_KEYS) || is_among(&INDEX_KEYS) {
            let value = rest.trim_start_matches([' ', ':', '=']);
            (Some(is_among(&TERM_KEYS)), split_number(value))
        } else {
            (None, Some(split_number(text)?))
        };
        Some(Field {
            is_term,
            number: number.map(|it| it.0),
            rest: number.map_or(rest, |it| it.1),
        })
    }
}

/// Splits off the number at the start of `text`.
fn split_number(text: &str) -> Option<(usize, &str)> {
    let (digits, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
    let number = digits
        .parse()
        .ok()
        .filter(|_| digits.len() <= MAX_INDEX_DIGITS)?;
    Some((number, rest))
}
