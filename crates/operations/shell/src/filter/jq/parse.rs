//! Parses the supported part of jq's language.

use super::functions::known;
use super::value::tidy;
use serde_json::Value;

/// Turns a value into any number of values.
#[derive(Clone, Debug)]
pub(super) enum Filter {
    /// `.`
    Here,
    /// `.name`, `.["name"]`, `.[0]`, and whether there may be none: `.name?`
    Item(Box<(Filter, Filter)>, bool),
    /// `.[]`, `.[]?`
    Items(Box<Filter>, bool),
    /// `…?` behind anything else: errors are ignored.
    Maybe(Box<Filter>),
    Value(Value),
    /// `[…]`
    List(Box<Filter>),
    /// `{name, id: .ID}`
    Object(Vec<(Filter, Filter)>),
    /// `a OPERATOR b`
    Two(&'static str, Box<(Filter, Filter)>),
    /// `length`, `select(…)`, `@base64d`
    Call(&'static str, Option<Box<Filter>>),
}

impl Filter {
    fn two(self, operator: &'static str, other: Filter) -> Filter {
        Filter::Two(operator, Box::new((self, other)))
    }

    fn item(self, which: Filter) -> Filter {
        Filter::Item(Box::new((self, which)), false)
    }
}

/// The operators with their precedence.
const OPERATORS: [(&str, u8); 15] = [
    ("|", 0),
    (",", 1),
    ("//", 2),
    ("or", 3),
    ("and", 4),
    ("==", 5),
    ("!=", 5),
    ("<=", 5),
    (">=", 5),
    ("<", 5),
    (">", 5),
    ("+", 6),
    ("-", 6),
    ("*", 7),
    ("/", 7),
];

/// The precedence of comparisons.
const COMPARISON: u8 = 5;
/// How many parts a filter has at most, since each takes a piece of the stack while it runs.
pub(super) const MAX_PARTS: usize = 200;

/// Parses a filter. An empty one is `.`.
pub(super) fn parse(text: &str) -> Result<Filter, String> {
    let mut parser = Parser {
        rest: text.trim_start(),
        parts: 0,
    };
    if parser.rest.is_empty() {
        return Ok(Filter::Here);
    }
    let filter = parser.binary(0)?;
    match parser.rest {
        "" => Ok(filter),
        _ => Err(parser.stuck()),
    }
}

struct Parser<'a> {
    rest: &'a str,
    parts: usize,
}

impl Parser<'_> {
    fn stuck(&self) -> String {
        match self.rest {
            "" => "jq: incomplete filter".to_owned(),
            rest => format!("jq: this console cannot parse `{rest}`"),
        }
    }

    fn eat(&mut self, sign: &str) -> bool {
        let found = self.rest.strip_prefix(sign);
        self.rest = found.map_or(self.rest, str::trim_start);
        found.is_some()
    }

    fn need(&mut self, sign: &str) -> Result<(), String> {
        let found = self.eat(sign);
        found.then_some(()).ok_or_else(|| self.stuck())
    }

    fn word(&mut self) -> Result<String, String> {
        let is_letter = |c: char| c.is_ascii_alphanumeric() || c == '_';
        let end = self.rest.find(|c| !is_letter(c));
        let (word, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        if word.is_empty() || word.starts_with(|c: char| c.is_ascii_digit()) {
            return Err(self.stuck());
        }
        self.rest = rest;
        Ok(word.to_owned())
    }

    fn count(&mut self) -> Result<(), String> {
        self.parts += 1;
        let why = "jq: the filter is too long for this console";
        let fits = self.parts <= MAX_PARTS;
        fits.then_some(()).ok_or_else(|| why.to_owned())
    }

    /// Parses terms that are joined by operators of at least this precedence.
    fn binary(&mut self, least: u8) -> Result<Filter, String> {
        let mut left = self.term()?;
        let mut most = u8::MAX;
        loop {
            let mut operators = OPERATORS.iter();
            let found = operators.find(|(sign, _)| self.rest.starts_with(sign));
            let found = found.filter(|(_, strength)| (least..=most).contains(strength));
            let Some((sign, strength)) = found else {
                return Ok(left);
            };
            self.eat(sign);
            // `a | b | c` and `a // b // c` group from the right, the others from the left.
            let right = self.binary(strength + u8::from(!matches!(*sign, "|" | "//")))?;
            left = left.two(sign, right);
            // Stronger ones belong to the right side, and `a < b < c` means nothing.
            most = strength - u8::from(*strength == COMPARISON);
        }
    }

    fn term(&mut self) -> Result<Filter, String> {
        let mut term = self.simple()?;
        loop {
            self.count()?;
            self.rest = self.rest.trim_start();
            if self.eat("[") {
                if self.eat("]") {
                    term = Filter::Items(Box::new(term), false);
                    continue;
                }
                term = term.item(self.binary(0)?);
                self.need("]")?;
            } else if self.rest.starts_with('.') {
                self.rest = &self.rest[1..];
                if !self.rest.starts_with('[') {
                    term = term.item(self.name()?);
                }
            } else if !self.rest.starts_with("?//") && self.eat("?") {
                match &mut term {
                    Filter::Item(_, maybe) | Filter::Items(_, maybe) => *maybe = true,
                    _ => term = Filter::Maybe(Box::new(term)),
                }
            } else {
                return Ok(term);
            }
        }
    }

    /// A name after a dot, or in an object.
    fn name(&mut self) -> Result<Filter, String> {
        if self.rest.starts_with('"') {
            return self.text();
        }
        self.word().map(|word| Filter::Value(Value::String(word)))
    }

    fn simple(&mut self) -> Result<Filter, String> {
        self.count()?;
        match self.rest.chars().next() {
            Some('.') => {
                self.rest = &self.rest[1..];
                match self.rest.chars().next() {
                    Some('.') => Err(self.stuck()),
                    Some('a'..='z' | 'A'..='Z' | '_' | '"') => Ok(Filter::Here.item(self.name()?)),
                    _ => Ok(Filter::Here),
                }
            }
            Some('"') => self.text(),
            Some('(') => {
                self.eat("(");
                let inner = self.binary(0)?;
                self.need(")")?;
                // In `(.a.b)?` the `?` is for all of it.
                Ok(match self.eat("?") {
                    true => Filter::Maybe(Box::new(inner)),
                    false => inner,
                })
            }
            Some('[') => {
                self.eat("[");
                if self.eat("]") {
                    return Ok(Filter::Value(Value::Array(Vec::new())));
                }
                let inner = self.binary(0)?;
                self.need("]")?;
                Ok(Filter::List(Box::new(inner)))
            }
            Some('{') => self.object(),
            Some('@') => {
                self.rest = &self.rest[1..];
                self.call("@")
            }
            Some(c) if c.is_ascii_digit() || c == '-' => {
                let end = self.rest[1..].find(|c: char| !c.is_ascii_digit() && c != '.');
                let (number, rest) = self
                    .rest
                    .split_at(end.map_or(self.rest.len(), |end| end + 1));
                let number = serde_json::from_str(number).map_err(|_| self.stuck())?;
                self.rest = rest;
                tidy(number).map(Filter::Value).ok_or_else(|| self.stuck())
            }
            _ => self.call(""),
        }
    }

    fn call(&mut self, begin: &str) -> Result<Filter, String> {
        let word = begin.to_owned() + &self.word()?;
        match word.as_str() {
            "null" => return Ok(Filter::Value(Value::Null)),
            "true" | "false" => return Ok(Filter::Value(Value::Bool(word == "true"))),
            _ => {}
        }
        let mut argument = None;
        if self.eat("(") {
            argument = Some(Box::new(self.binary(0)?));
            self.need(")")?;
        }
        let count = usize::from(argument.is_some());
        match (known(&word, count), argument) {
            (Some("map"), Some(each)) => {
                let items = Filter::Items(Box::new(Filter::Here), false);
                Ok(Filter::List(Box::new(items.two("|", *each))))
            }
            (Some(name), argument) => Ok(Filter::Call(name, argument)),
            (None, _) => Err(format!("jq: this console does not support {word}/{count}")),
        }
    }

    fn object(&mut self) -> Result<Filter, String> {
        self.eat("{");
        let mut fields = Vec::new();
        while !self.eat("}") {
            self.count()?;
            if !fields.is_empty() {
                self.need(",")?;
            }
            let is_made = self.rest.starts_with('(');
            let key = match is_made {
                true => self.simple()?,
                false => self.name()?,
            };
            self.rest = self.rest.trim_start();
            if !is_made && !self.rest.starts_with(':') {
                // `{name}` is `{name: .name}`.
                fields.push((key.clone(), Filter::Here.item(key)));
                continue;
            }
            self.need(":")?;
            // Any other operator needs brackets here.
            let mut value = self.term()?;
            while self.eat("|") {
                value = value.two("|", self.term()?);
            }
            fields.push((key, value));
        }
        Ok(Filter::Object(fields))
    }

    /// A string. One with `\(…)` in it is a sum.
    fn text(&mut self) -> Result<Filter, String> {
        self.rest = &self.rest[1..];
        let mut text = self.plain()?;
        while !self.eat("\"") {
            self.rest = self.rest[2..].trim_start();
            let value = self.binary(0)?.two("|", Filter::Call("tostring", None));
            self.rest = self.rest.strip_prefix(')').ok_or_else(|| self.stuck())?;
            text = text.two("+", value).two("+", self.plain()?);
        }
        Ok(text)
    }

    /// The piece of a string up to its end, or to the next `\(`.
    fn plain(&mut self) -> Result<Filter, String> {
        let mut end = 0;
        loop {
            match &self.rest.as_bytes()[end..] {
                [b'"', ..] | [b'\\', b'(', ..] => break,
                [b'\\', _, ..] => end += 2,
                [_, ..] => end += 1,
                [] => return Err("jq: incomplete filter".to_owned()),
            }
        }
        let (piece, rest) = self.rest.split_at(end);
        let text = serde_json::from_str(&format!("\"{piece}\"")).map_err(|_| self.stuck())?;
        self.rest = rest;
        Ok(Filter::Value(Value::String(text)))
    }
}
