//! A subset of `awk` that selects lines and prints fields, as in `awk -F, '$3 ~ /infra1/ {print $1, $NF}'`.

use super::regex_dialects::{Syntax, compile_regex};
use super::{Filter, FilterProcess, print_line, wrap_filter};
use crate::options::OptionSpec;
use quorum_base::split_digits;
use regex_lite::Regex;

const OPTIONS: OptionSpec = OptionSpec {
    flags: "",
    flags_with_value: "F",
    long: &[("field-separator", 'F')],
};

/// An awk expression, evaluated for each input line.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Expr {
    /// A field reference such as `$3`; `$0` is the whole line.
    Field(usize),
    /// A field counted from the end: 0 is `$NF`, 1 is `$(NF-1)`.
    FieldFromEnd(usize),
    /// `NR`: the current line number.
    LineNumber,
    /// `NF`: the number of fields.
    FieldCount,
    /// A string or number literal.
    Literal(String),
}

/// The pattern of an awk rule, which selects the lines to print.
enum Condition {
    Always,
    /// A regex match, `/PATTERN/` or `$2 ~ /PATTERN/`. The flag is `false` for a negated match (`!~`).
    Matches(Expr, Regex, bool),
    /// A comparison such as `NR > 1` or `$2 == "started"`.
    Comparison(Expr, &'static str, Expr),
    /// A bare expression such as `NF`, which selects the lines where its value is neither 0 nor empty.
    Truthy(Expr),
}

struct Awk {
    condition: Condition,
    /// The comma-separated arguments of `print`, each a concatenation of expressions. Empty for the whole line.
    print_args: Vec<Vec<Expr>>,
    /// Whether the action is `END {…}`, which runs once, with the fields of the last line.
    is_end_action: bool,
    separator: Option<Regex>,
    line_number: u64,
    last_line: String,
}

fn usage() -> String {
    "this console's awk only prints fields: awk [-F SEPARATOR] '[/PATTERN/ | NR==N | $N==\"TEXT\"] {print $1, $2}'".to_owned()
}

pub(super) fn awk(args: &[String]) -> Result<FilterProcess, String> {
    let options = OPTIONS.parse("awk", args)?;
    let [program, files @ ..] = &options.operands[..] else {
        return Err(usage());
    };
    let mut parser = Parser(program.trim());
    let at_end = parser.eat("END");
    let condition = if parser.0.starts_with('{') {
        Condition::Always
    } else if at_end {
        return Err(usage());
    } else {
        parser.parse_condition()?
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
                column.push(parser.parse_expr()?);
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
    let separator = options.value('F').map(|text| text.replace("\\t", "\t"));
    let separator = match separator.as_deref() {
        None | Some(" ") => None,
        // A single-character separator is literal; a longer one is an extended regex.
        Some(single) if single.chars().count() == 1 => {
            Some(compile_regex("awk", single, Syntax::Fixed, false, false)?)
        }
        Some(more) => Some(compile_regex("awk", more, Syntax::Extended, false, false)?),
    };
    let awk = Awk {
        condition,
        print_args: columns,
        is_end_action: at_end,
        separator,
        line_number: 0,
        last_line: String::new(),
    };
    wrap_filter(awk, files)
}

/// A parser for awk programs, holding the unparsed rest of the source.
struct Parser<'a>(&'a str);

impl Parser<'_> {
    fn eat(&mut self, token: &str) -> bool {
        let found = self.0.strip_prefix(token);
        self.0 = found.map_or(self.0, str::trim_start);
        found.is_some()
    }

    fn parse_number(&mut self) -> Option<usize> {
        let (number, rest) = split_digits(self.0);
        let number = number.parse().ok()?;
        self.0 = rest.trim_start();
        Some(number)
    }

    fn parse_expr(&mut self) -> Result<Expr, String> {
        if self.eat("$NF") {
            return Ok(Expr::FieldFromEnd(0));
        }
        if self.eat("$(") {
            let before = (self.eat("NF") && self.eat("-")).then(|| self.parse_number());
            let before = before.flatten().filter(|_| self.eat(")"));
            return before.map(Expr::FieldFromEnd).ok_or_else(usage);
        }
        if self.eat("$") {
            return self.parse_number().map(Expr::Field).ok_or_else(usage);
        }
        if let Some(text) = self.0.strip_prefix('"') {
            let (text, rest) = text.split_once('"').ok_or_else(usage)?;
            if text.replace("\\t", "").replace("\\n", "").contains('\\') {
                return Err(usage());
            }
            self.0 = rest.trim_start();
            let text = text.replace("\\t", "\t").replace("\\n", "\n");
            return Ok(Expr::Literal(text));
        }
        match self.parse_number() {
            Some(number) => Ok(Expr::Literal(number.to_string())),
            None if self.eat("NR") => Ok(Expr::LineNumber),
            None if self.eat("NF") => Ok(Expr::FieldCount),
            None => Err(usage()),
        }
    }

    fn parse_regex(&mut self) -> Result<Regex, String> {
        let text = self.0.strip_prefix('/').ok_or_else(usage)?;
        let mut ends = text.match_indices('/').map(|(at, _)| at);
        let end = ends.find(|at| !text[..*at].ends_with('\\'));
        let end = end.ok_or_else(usage)?;
        self.0 = text[end + 1..].trim_start();
        let text = text[..end].replace("\\/", "/").replace("\\t", "\t");
        compile_regex("awk", &text, Syntax::Extended, false, false)
    }

    fn parse_condition(&mut self) -> Result<Condition, String> {
        let negated = self.eat("!");
        if self.0.starts_with('/') {
            let regex = self.parse_regex()?;
            return Ok(Condition::Matches(Expr::Field(0), regex, !negated));
        }
        if negated {
            return Err(usage());
        }
        let value = self.parse_expr()?;
        if self.eat("!~") {
            return Ok(Condition::Matches(value, self.parse_regex()?, false));
        }
        if self.eat("~") {
            return Ok(Condition::Matches(value, self.parse_regex()?, true));
        }
        let operators = ["==", "!=", ">=", "<=", ">", "<"];
        match operators.into_iter().find(|op| self.eat(op)) {
            Some(op) => Ok(Condition::Comparison(value, op, self.parse_expr()?)),
            None => Ok(Condition::Truthy(value)),
        }
    }
}

impl Awk {
    fn eval(&self, value: &Expr, line: &str, fields: &[&str]) -> String {
        match value {
            Expr::Field(0) => line.to_owned(),
            Expr::Field(number) => fields.get(number - 1).map_or("", |field| field).to_owned(),
            Expr::FieldFromEnd(before) => {
                let index = fields.len().checked_sub(before + 1);
                // Counting back past the first field gives `$0`, the whole line.
                index.map_or(line, |index| fields[index]).to_owned()
            }
            Expr::LineNumber => self.line_number.to_string(),
            Expr::FieldCount => fields.len().to_string(),
            Expr::Literal(text) => text.clone(),
        }
    }

    fn print(&self, line: &str, fields: &[&str], out: &mut String) {
        if self.print_args.is_empty() {
            return print_line(line, out);
        }
        let column = |column: &Vec<Expr>| {
            let values = column.iter().map(|value| self.eval(value, line, fields));
            values.collect::<String>()
        };
        let columns: Vec<String> = self.print_args.iter().map(column).collect();
        print_line(&columns.join(" "), out);
    }

    fn split_fields<'l>(&self, line: &'l str) -> Vec<&'l str> {
        match &self.separator {
            None => line.split_whitespace().collect(),
            Some(_) if line.is_empty() => Vec::new(),
            Some(separator) => separator.split(line).collect(),
        }
    }

    fn matches_condition(&self, line: &str, fields: &[&str]) -> bool {
        match &self.condition {
            Condition::Always => true,
            Condition::Matches(value, pattern, should_match) => {
                pattern.is_match(&self.eval(value, line, fields)) == *should_match
            }
            Condition::Truthy(value) => !matches!(&self.eval(value, line, fields)[..], "" | "0"),
            Condition::Comparison(left, op, right) => {
                let left = self.eval(left, line, fields);
                let right = self.eval(right, line, fields);
                let number = |text: &str| text.trim().parse::<f64>().ok();
                // Compare numerically if both sides are numbers, otherwise as strings.
                let order = match (number(&left), number(&right)) {
                    (Some(left), Some(right)) => left.total_cmp(&right),
                    _ => left.cmp(&right),
                };
                match *op {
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
    fn feed(&mut self, line: &str, out: &mut String) {
        self.line_number += 1;
        if self.is_end_action {
            line.clone_into(&mut self.last_line);
            return;
        }
        let fields = self.split_fields(line);
        if self.matches_condition(line, &fields) {
            self.print(line, &fields, out);
        }
    }

    fn finish(&mut self, out: &mut String) {
        if self.is_end_action {
            self.print(&self.last_line, &self.split_fields(&self.last_line), out);
        }
    }
}
