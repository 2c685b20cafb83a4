//! Flag definitions and command-line parsers, with the rules and error messages of pflag 1.0.5 (used by the v3 etcdctl)
//! and of Go's `flag` package (used by etcd and the v2 etcdctl).

use super::go;

#[derive(Debug)]
pub(crate) struct Flag {
    /// The long name, without leading dashes.
    pub name: &'static str,
    /// The one-letter shorthand, such as `w` for `-w`.
    pub short: Option<char>,
    pub kind: FlagKind,
    pub default: &'static str,
    /// A one-line description for the help text.
    pub about: &'static str,
}

/// The type of a flag's value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FlagKind {
    /// A boolean. Giving the flag without a value means `true`.
    Bool,
    Int,
    Uint,
    /// A duration such as `5s`.
    Duration,
    Text,
    /// A comma-separated list. If the flag is repeated, the lists are concatenated.
    List,
}

impl FlagKind {
    /// Returns the value that a bare `--flag` implies: `"true"` for a boolean flag, or `None` if a value is required.
    fn implicit_value(self) -> Option<String> {
        (self == FlagKind::Bool).then(|| "true".to_owned())
    }

    fn validate(self, value: &str) -> Result<(), String> {
        match self {
            FlagKind::Bool => go::parse_bool(value).map(|_| ()),
            FlagKind::Int => go::parse_int(value, 0).map(|_| ()),
            FlagKind::Uint => go::parse_uint(value, 0).map(|_| ()),
            FlagKind::Duration => go::parse_duration_us(value).map(|_| ()),
            FlagKind::List => parse_csv(value).map(|_| ()),
            FlagKind::Text => Ok(()),
        }
    }
}

impl Flag {
    pub(crate) const fn new(
        name: &'static str,
        kind: FlagKind,
        default: &'static str,
        about: &'static str,
    ) -> Flag {
        Flag {
            name,
            short: None,
            kind,
            default,
            about,
        }
    }

    /// Creates a boolean flag that defaults to `false`.
    pub(crate) const fn bool_off(name: &'static str, about: &'static str) -> Flag {
        Flag::new(name, FlagKind::Bool, "false", about)
    }

    /// Creates a boolean flag that defaults to `true`.
    pub(crate) const fn bool_on(name: &'static str, about: &'static str) -> Flag {
        Flag::new(name, FlagKind::Bool, "true", about)
    }

    pub(crate) const fn text(name: &'static str, about: &'static str) -> Flag {
        Flag::new(name, FlagKind::Text, "", about)
    }

    pub(crate) const fn int(name: &'static str, about: &'static str) -> Flag {
        Flag::new(name, FlagKind::Int, "0", about)
    }

    pub(crate) const fn uint(name: &'static str, about: &'static str) -> Flag {
        Flag::new(name, FlagKind::Uint, "0", about)
    }

    /// Creates a duration flag. The caller must set its default with `.default(…)`.
    pub(crate) const fn duration(name: &'static str, about: &'static str) -> Flag {
        Flag::new(name, FlagKind::Duration, "", about)
    }

    pub(crate) const fn with_default(mut self, value: &'static str) -> Flag {
        self.default = value;
        self
    }

    /// Adds a one-letter shorthand, such as `-w`.
    pub(crate) const fn with_short(mut self, letter: char) -> Flag {
        self.short = Some(letter);
        self
    }

    /// Returns whether `name` is the flag's long name or its shorthand letter.
    pub(crate) fn has_name(&self, name: &str) -> bool {
        self.name == name || self.short.is_some_and(|letter| name == letter.to_string())
    }

    /// Checks that `value` has the flag's type. Fails with pflag's error message.
    pub(crate) fn validate(&self, value: &str) -> Result<(), String> {
        self.kind.validate(value).map_err(|message| {
            let name = match self.short {
                Some(short) => format!("-{short}, --{}", self.name),
                None => format!("--{}", self.name),
            };
            let value = go::quote(value.as_bytes());
            format!("invalid argument {value} for \"{name}\" flag: {message}")
        })
    }
}

/// The `--help` flag, which every command accepts.
pub(crate) static HELP_FLAG: Flag = Flag::bool_off("help", "show help").with_short('h');

/// A parsed command line: the flags with their values, in order, and the positional arguments.
#[derive(Clone, Default, Debug)]
pub(crate) struct ParsedArgs {
    flag_values: Vec<(&'static Flag, String)>,
    /// The positional arguments.
    pub args: Vec<String>,
}

impl ParsedArgs {
    /// Parses `words` like pflag, accepting only the given `flags`. Fails with pflag's error message.
    pub(crate) fn parse(words: &[String], flags: &[&'static Flag]) -> Result<ParsedArgs, String> {
        let mut values = ParsedArgs::default();
        let mut rest = words.iter();
        while let Some(word) = rest.next() {
            if word == "--" {
                values.args.extend(rest.cloned());
                break;
            }
            if let Some(long) = word.strip_prefix("--") {
                let (name, inline) = split_name_value(long);
                if name.is_empty() || name.starts_with('-') {
                    return Err(format!("bad flag syntax: {word}"));
                }
                let Some(flag) = flags.iter().find(|flag| flag.name == name) else {
                    return Err(format!("unknown flag: --{name}"));
                };
                let value = inline
                    .or_else(|| flag.kind.implicit_value())
                    .or_else(|| rest.next().cloned());
                let value = value.ok_or_else(|| format!("flag needs an argument: --{name}"))?;
                values.set(flag, value)?;
                continue;
            }
            let Some(mut group) = word.strip_prefix('-').filter(|group| !group.is_empty()) else {
                values.args.push(word.clone());
                continue;
            };
            while let Some(letter) = group.chars().next() {
                let Some(flag) = flags.iter().find(|flag| flag.short == Some(letter)) else {
                    return Err(format!("unknown shorthand flag: '{letter}' in -{group}"));
                };
                let more = &group[letter.len_utf8()..];
                let (value, left) = match more.strip_prefix('=') {
                    Some(value) if !value.is_empty() => (Some(value.to_owned()), ""),
                    _ if flag.kind == FlagKind::Bool => (flag.kind.implicit_value(), more),
                    _ if !more.is_empty() => (Some(more.to_owned()), ""),
                    _ => (rest.next().cloned(), ""),
                };
                let missing = || format!("flag needs an argument: '{letter}' in -{group}");
                values.set(flag, value.ok_or_else(missing)?)?;
                group = left;
            }
        }
        Ok(values)
    }

    /// Parses `words` like Go's `flag` package, for v2 commands. See [`parse_go_flags`].
    pub(crate) fn parse_go_style(
        words: &[String],
        flags: &[&'static Flag],
    ) -> Result<ParsedArgs, String> {
        let mut given = Vec::new();
        let find = |name: &str| flags.iter().find(|flag| flag.has_name(name)).copied();
        let kind = |name: &str| find(name).map(|flag| flag.kind);
        let args = parse_go_flags(words, kind, |name, value| {
            given.extend(find(name).map(|flag| (flag, value.to_owned())));
            Ok(())
        })?;
        Ok(ParsedArgs {
            flag_values: given,
            args,
        })
    }

    /// Sets a flag, overriding any earlier value. Fails with pflag's error message if the value is invalid.
    pub(crate) fn set(&mut self, flag: &'static Flag, value: String) -> Result<(), String> {
        flag.validate(&value)?;
        self.flag_values.push((flag, value));
        Ok(())
    }

    /// Appends the flags and arguments of `other`. Its flags take precedence.
    pub(crate) fn extend(&mut self, other: ParsedArgs) {
        self.flag_values.extend(other.flag_values);
        self.args.extend(other.args);
    }

    pub(crate) fn has_flag(&self, name: &str) -> bool {
        self.flag_values.iter().any(|(flag, _)| flag.name == name)
    }

    /// Returns the last value given for the flag `name`, or else its default from `flags`.
    pub(crate) fn flag_text<'a>(&'a self, flags: &[&'a Flag], name: &str) -> &'a str {
        let given = self
            .flag_values
            .iter()
            .rev()
            .find(|(flag, _)| flag.name == name);
        if let Some((_, value)) = given {
            return value;
        }
        let flag = flags.iter().find(|flag| flag.name == name);
        flag.map_or("", |flag| flag.default)
    }

    /// Returns the items from all occurrences of a comma-separated list flag.
    pub(crate) fn flag_list(&self, name: &str) -> Vec<String> {
        let given = self
            .flag_values
            .iter()
            .filter(|(flag, _)| flag.name == name);
        given
            .flat_map(|(_, value)| parse_csv(value).unwrap_or_default())
            .collect()
    }
}

/// Parses `words` like Go's `flag` package: flags start with one or two dashes and end at the first positional
/// argument. Returns the positional arguments, or Go's error message.
///
/// `kind` looks up a flag's value type. `set` is called with the name and the validated value of each flag.
pub(crate) fn parse_go_flags(
    words: &[String],
    kind: impl Fn(&str) -> Option<FlagKind>,
    mut set: impl FnMut(&str, &str) -> Result<(), String>,
) -> Result<Vec<String>, String> {
    let mut rest = words.iter();
    while let Some(word) = rest.as_slice().first() {
        if word.len() < 2 || !word.starts_with('-') {
            break;
        }
        rest.next();
        if word == "--" {
            break;
        }
        let name = word.strip_prefix("--").unwrap_or(&word[1..]);
        if name.is_empty() || name.starts_with(['-', '=']) {
            return Err(format!("bad flag syntax: {word}"));
        }
        let (name, inline) = split_name_value(name);
        let Some(kind) = kind(name) else {
            return Err(format!("flag provided but not defined: -{name}"));
        };
        let value = inline
            .or_else(|| kind.implicit_value())
            .or_else(|| rest.next().cloned());
        let value = value.ok_or_else(|| format!("flag needs an argument: -{name}"))?;
        let checked = kind.validate(&value).map_err(|_| "parse error".to_owned());
        checked
            .and_then(|()| set(name, &value))
            .map_err(|message| {
                let value = go::quote(value.as_bytes());
                match kind {
                    FlagKind::Bool => {
                        format!("invalid boolean value {value} for -{name}: {message}")
                    }
                    _ => format!("invalid value {value} for flag -{name}: {message}"),
                }
            })?;
    }
    Ok(rest.cloned().collect())
}

/// Parses one line of CSV. A double-quoted value may contain commas, and `""` for a quote.
pub(crate) fn parse_csv(text: &str) -> Result<Vec<String>, String> {
    let mut items = Vec::new();
    let mut rest = Some(text).filter(|text| !text.is_empty());
    while let Some(next) = rest {
        let (item, after) = if let Some(quoted) = next.strip_prefix('"') {
            let end = quoted.replace("\"\"", "__").find('"');
            let (item, after) = quoted.split_at(end.unwrap_or(quoted.len()));
            let after = after.strip_prefix('"');
            let after = after.filter(|after| after.is_empty() || after.starts_with(','));
            let message = "extraneous or missing \" in quoted-field";
            let after = after.ok_or_else(|| csv_error(text, message))?;
            (item.replace("\"\"", "\""), after)
        } else {
            let (item, after) = next.split_at(next.find(',').unwrap_or(next.len()));
            if item.contains('"') {
                return Err(csv_error(text, "bare \" in non-quoted-field"));
            }
            (item.to_owned(), after)
        };
        items.push(item);
        rest = after.strip_prefix(',');
    }
    Ok(items)
}

fn csv_error(text: &str, message: &str) -> String {
    let column = text.rfind('"').unwrap_or(0) + 1;
    format!("parse error on line 1, column {column}: {message}")
}

fn split_name_value(text: &str) -> (&str, Option<String>) {
    match text.split_once('=') {
        Some((name, value)) => (name, Some(value.to_owned())),
        None => (text, None),
    }
}

pub(crate) const WRITE_OUT_FLAG: Flag =
    Flag::text("write-out", "output format: simple, fields, json, table")
        .with_default("simple")
        .with_short('w');

#[cfg(test)]
mod tests {
    use super::*;

    static LIMIT: Flag = Flag::new("limit", FlagKind::Int, "0", "");
    static PREFIX: Flag = Flag::bool_off("prefix", "");
    static OUT: Flag = Flag::new("write-out", FlagKind::Text, "simple", "").with_short('w');
    static ALL: Flag = Flag::bool_off("all", "").with_short('a');
    static ENDPOINTS: Flag = Flag::new("endpoints", FlagKind::List, "", "");
    static WAIT: Flag = Flag::new("wait", FlagKind::Duration, "5s", "");

    fn flags() -> [&'static Flag; 7] {
        [&LIMIT, &PREFIX, &OUT, &ALL, &ENDPOINTS, &WAIT, &HELP_FLAG]
    }

    fn parse(line: &str) -> Result<ParsedArgs, String> {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        ParsedArgs::parse(&words, &flags())
    }

    #[test]
    fn flags_may_precede_or_follow_arguments() {
        for line in [
            "--limit=3 foo -w json --prefix",
            "foo --limit 3 -wjson --prefix=true",
            "--prefix --prefix=false -a -w=json --limit 0x3 --prefix=T foo",
            "-aw json foo --limit 3 --prefix",
        ] {
            let values = parse(line).unwrap();
            assert_eq!(values.args, ["foo"], "{line}");
            let flags = flags();
            assert_eq!(values.flag_text(&flags, "write-out"), "json", "{line}");
            let prefix = values.flag_text(&flags, "prefix");
            assert!(go::parse_bool(prefix).unwrap(), "{line}");
            let limit = values.flag_text(&flags, "limit");
            assert_eq!(go::parse_int(limit, 0), Ok(3), "{line}");
            assert_eq!(values.flag_text(&flags, "wait"), "5s");
        }
    }

    #[test]
    fn two_dashes_end_the_flags() {
        let values = parse("-w simple -- -dash --prefix").unwrap();
        assert_eq!(values.args, ["-dash", "--prefix"]);
        assert!(!values.has_flag("prefix"));
        assert_eq!(parse("- x").unwrap().args, ["-", "x"]);
        // A flag takes the next word as its value, even if it begins with a dash.
        let values = parse("-w -- --prefix").unwrap();
        assert_eq!(values.flag_text(&flags(), "write-out"), "--");
        assert!(values.has_flag("prefix"));
    }

    #[test]
    fn error_messages_match_pflag() {
        for (line, error) in [
            ("--bogus", "unknown flag: --bogus"),
            ("--bogus=3", "unknown flag: --bogus"),
            ("-x", "unknown shorthand flag: 'x' in -x"),
            ("-axy", "unknown shorthand flag: 'x' in -xy"),
            ("--limit", "flag needs an argument: --limit"),
            ("-w", "flag needs an argument: 'w' in -w"),
            ("-aw", "flag needs an argument: 'w' in -w"),
            ("---x", "bad flag syntax: ---x"),
            ("--=x", "bad flag syntax: --=x"),
            (
                "--limit=x",
                r#"invalid argument "x" for "--limit" flag: strconv.ParseInt: parsing "x": invalid syntax"#,
            ),
            (
                "-a=maybe",
                r#"invalid argument "maybe" for "-a, --all" flag: strconv.ParseBool: parsing "maybe": invalid syntax"#,
            ),
            (
                "--wait=5",
                r#"invalid argument "5" for "--wait" flag: time: missing unit in duration "5""#,
            ),
        ] {
            assert_eq!(parse(line).unwrap_err(), error, "{line}");
        }
    }

    #[test]
    fn repeated_list_flags_are_concatenated() {
        let values = parse("--endpoints=a,b --endpoints c").unwrap();
        assert_eq!(values.flag_list("endpoints"), ["a", "b", "c"]);
        assert_eq!(parse_csv("").unwrap(), Vec::<String>::new());
        assert_eq!(parse_csv("a,").unwrap(), ["a", ""]);
        assert_eq!(parse_csv("\"a,b\",\"c\"\"d\"").unwrap(), ["a,b", "c\"d"]);
        for bad in ["a\"b", "\"a", "\"a\"b"] {
            let error = parse_csv(bad).unwrap_err();
            assert!(error.starts_with("parse error on line 1"), "{bad}");
        }
    }
}
