//! `awk`, as far as it selects lines and prints fields: `awk -F, '$3 ~ /infra1/ {print $1, $NF}'`

use super::regular::{Syntax, pattern};
use super::{Filter, Tool, print, tool};
use crate::options::KnownOptions;
use quorum_base::split_digits;
use regex_lite::Regex;

const KNOWN: KnownOptions = KnownOptions {
    flags: "",
    valued: "F",
    long: &[("field-separator", 'F')],
};

/// An expression, which has a value for each line.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Value {
    /// `$3`; `$0` is the whole line.
    Field(usize),
    /// A field counted from the end: 0 is `$NF`, 1 is `$(NF-1)`.
    FromEnd(usize),
    /// `NR`: the number of the line.
    Line,
    /// `NF`: the number of fields.
    Fields,
    /// `"text"` or a number.
    Text(String),
}

/// Which lines are printed.
enum Condition {
    All,
    /// `/PATTERN/` or `$2 ~ /PATTERN/`; with `false` the lines that do not match (`!~`).
    Found(Value, Regex, bool),
    /// `NR > 1`, `$2 == "started"`
    Compared(Value, &'static str, Value),
    /// `NF`: lines for which it is neither 0 nor empty.
    True(Value),
}

struct Awk {
    condition: Condition,
    /// What `print` is given, split at the commas; values without one between them are joined. Empty: the whole line.
    columns: Vec<Vec<Value>>,
    /// `END {…}`: prints once, after the last line, whose fields are still there.
    at_end: bool,
    between: Option<Regex>,
    number: u64,
    last: String,
}

fn usage() -> String {
    "this console's awk only prints fields: awk [-F SEPARATOR] '[/PATTERN/ | NR==N | $N==\"TEXT\"] {print $1, $2}'".to_owned()
}

pub(super) fn awk(words: &[String]) -> Result<Tool, String> {
    let options = KNOWN.read("awk", words)?;
    let [program, files @ ..] = &options.rest[..] else {
        return Err(usage());
    };
    let mut parser = Parser(program.trim());
    let at_end = parser.eat("END");
    let condition = match parser.0.starts_with('{') {
        true => Condition::All,
        false if at_end => return Err(usage()),
        false => parser.condition()?,
    };
    let mut columns = Vec::new();
    if parser.eat("{") {
        if !parser.eat("print") {
            return Err(usage());
        }
        while !parser.eat("}") {
            if parser.eat(";") {
                continue;
            }
            if !columns.is_empty() && !parser.eat(",") {
                return Err(usage());
            }
            let mut column = Vec::new();
            while !parser.0.starts_with([',', '}', ';']) {
                column.push(parser.value()?);
            }
            if column.is_empty() {
                return Err(usage());
            }
            columns.push(column);
        }
    }
    if !parser.0.is_empty() {
        return Err(usage());
    }
    let between = options.value('F').map(|text| text.replace("\\t", "\t"));
    let between = match between.as_deref() {
        None | Some(" ") => None,
        // A single character is plain text, anything longer is a pattern.
        Some(one) if one.chars().count() == 1 => {
            Some(pattern("awk", one, Syntax::Fixed, false, false)?)
        }
        Some(more) => Some(pattern("awk", more, Syntax::Extended, false, false)?),
    };
    let awk = Awk {
        condition,
        columns,
        at_end,
        between,
        number: 0,
        last: String::new(),
    };
    tool(awk, files)
}

/// The part of the program that is not parsed yet.
struct Parser<'a>(&'a str);

impl Parser<'_> {
    fn eat(&mut self, sign: &str) -> bool {
        let found = self.0.strip_prefix(sign);
        self.0 = found.map_or(self.0, str::trim_start);
        found.is_some()
    }

    fn number(&mut self) -> Option<usize> {
        let (number, rest) = split_digits(self.0);
        let number = number.parse().ok()?;
        self.0 = rest.trim_start();
        Some(number)
    }

    fn value(&mut self) -> Result<Value, String> {
        if self.eat("$NF") {
            return Ok(Value::FromEnd(0));
        }
        if self.eat("$(") {
            let before = (self.eat("NF") && self.eat("-")).then(|| self.number());
            let before = before.flatten().filter(|_| self.eat(")"));
            return before.map(Value::FromEnd).ok_or_else(usage);
        }
        if self.eat("$") {
            return self.number().map(Value::Field).ok_or_else(usage);
        }
        if let Some(text) = self.0.strip_prefix('"') {
            let (text, rest) = text.split_once('"').ok_or_else(usage)?;
            if text.replace("\\t", "").replace("\\n", "").contains('\\') {
                return Err(usage());
            }
            self.0 = rest.trim_start();
            let text = text.replace("\\t", "\t").replace("\\n", "\n");
            return Ok(Value::Text(text));
        }
        match self.number() {
            Some(number) => Ok(Value::Text(number.to_string())),
            None if self.eat("NR") => Ok(Value::Line),
            None if self.eat("NF") => Ok(Value::Fields),
            None => Err(usage()),
        }
    }

    fn regex(&mut self) -> Result<Regex, String> {
        let text = self.0.strip_prefix('/').ok_or_else(usage)?;
        let mut ends = text.match_indices('/').map(|(at, _)| at);
        let end = ends.find(|at| !text[..*at].ends_with('\\'));
        let end = end.ok_or_else(usage)?;
        self.0 = text[end + 1..].trim_start();
        let text = text[..end].replace("\\/", "/");
        pattern("awk", &text, Syntax::Extended, false, false)
    }

    fn condition(&mut self) -> Result<Condition, String> {
        let not = self.eat("!");
        if self.0.starts_with('/') {
            return Ok(Condition::Found(Value::Field(0), self.regex()?, !not));
        }
        if not {
            return Err(usage());
        }
        let value = self.value()?;
        if self.eat("!~") {
            return Ok(Condition::Found(value, self.regex()?, false));
        }
        if self.eat("~") {
            return Ok(Condition::Found(value, self.regex()?, true));
        }
        let signs = ["==", "!=", ">=", "<=", ">", "<"];
        match signs.into_iter().find(|sign| self.eat(sign)) {
            Some(sign) => Ok(Condition::Compared(value, sign, self.value()?)),
            None => Ok(Condition::True(value)),
        }
    }
}

impl Awk {
    fn show(&self, value: &Value, line: &str, fields: &[&str]) -> String {
        match value {
            Value::Field(0) => line.to_owned(),
            Value::Field(number) => fields.get(number - 1).map_or("", |field| field).to_owned(),
            Value::FromEnd(before) => {
                let place = fields.len().checked_sub(before + 1);
                // One before the first field is `$0`, the whole line.
                place.map_or(line, |place| fields[place]).to_owned()
            }
            Value::Line => self.number.to_string(),
            Value::Fields => fields.len().to_string(),
            Value::Text(text) => text.clone(),
        }
    }

    fn print(&self, line: &str, fields: &[&str], out: &mut String) {
        if self.columns.is_empty() {
            return print(line, out);
        }
        let column = |column: &Vec<Value>| {
            let values = column.iter().map(|value| self.show(value, line, fields));
            values.collect::<String>()
        };
        let columns: Vec<String> = self.columns.iter().map(column).collect();
        print(&columns.join(" "), out);
    }

    fn fields<'l>(&self, line: &'l str) -> Vec<&'l str> {
        match &self.between {
            None => line.split_whitespace().collect(),
            Some(_) if line.is_empty() => Vec::new(),
            Some(between) => between.split(line).collect(),
        }
    }

    fn takes(&self, line: &str, fields: &[&str]) -> bool {
        match &self.condition {
            Condition::All => true,
            Condition::Found(value, pattern, wanted) => {
                pattern.is_match(&self.show(value, line, fields)) == *wanted
            }
            Condition::True(value) => !matches!(&self.show(value, line, fields)[..], "" | "0"),
            Condition::Compared(one, sign, other) => {
                let (one, other) = (self.show(one, line, fields), self.show(other, line, fields));
                let number = |text: &str| text.trim().parse::<f64>().ok();
                // As numbers, if both are numbers.
                let order = match (number(&one), number(&other)) {
                    (Some(one), Some(other)) => one.total_cmp(&other),
                    _ => one.cmp(&other),
                };
                match *sign {
                    "==" => order.is_eq(),
                    "!=" => order.is_ne(),
                    ">=" => order.is_ge(),
                    "<=" => order.is_le(),
                    ">" => order.is_gt(),
                    _ => order.is_lt(),
                }
            }
        }
    }
}

impl Filter for Awk {
    fn read(&mut self, line: &str, out: &mut String) {
        self.number += 1;
        if self.at_end {
            line.clone_into(&mut self.last);
            return;
        }
        let fields = self.fields(line);
        if self.takes(line, &fields) {
            self.print(line, &fields, out);
        }
    }

    fn end(&mut self, out: &mut String) {
        if self.at_end {
            self.print(&self.last, &self.fields(&self.last), out);
        }
    }
}
