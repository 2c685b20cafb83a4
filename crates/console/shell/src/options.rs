//! A `getopt`-style parser for the command-line options of filters and other utilities.

pub struct OptionSpec {
    /// The letters of the short options that take no value.
    pub flags: &'static str,
    /// The letters of the short options that take a value, either attached (`-n3`) or as the next argument (`-n 3`).
    pub flags_with_value: &'static str,
    /// Each long option's name, with the letter of the equivalent short option.
    pub long: &'static [(&'static str, char)],
}

/// Returns the specification for a utility whose options all take no value.
pub const fn flags_only(flags: &'static str, long: &'static [(&'static str, char)]) -> OptionSpec {
    OptionSpec {
        flags,
        flags_with_value: "",
        long,
    }
}

pub struct ParsedArgs<'a> {
    options: Vec<(char, &'a str)>,
    /// The non-option arguments, such as file names.
    pub operands: Vec<&'a str>,
}

impl OptionSpec {
    /// Parses a utility's arguments. Options may follow operands, as with GNU `getopt`.
    pub fn parse<'a>(&self, utility: &str, args: &'a [String]) -> Result<ParsedArgs<'a>, String> {
        self.parse_with_optional_values(utility, args, "")
    }

    /// Parses like [`OptionSpec::parse`], and also accepts the short options in `optional`, whose value is optional and
    /// must be attached (`-i`, `-i.bak`).
    pub(crate) fn parse_with_optional_values<'a>(
        &self,
        utility: &str,
        args: &'a [String],
        optional: &str,
    ) -> Result<ParsedArgs<'a>, String> {
        let mut options = ParsedArgs {
            options: Vec::new(),
            operands: Vec::new(),
        };
        let mut args = args.iter().map(String::as_str);
        let missing = |option: &str| format!("{utility}: {option} requires a value");
        while let Some(word) = args.next() {
            if word == "--" {
                options.operands.extend(args);
                break;
            }
            let Some(letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) else {
                options.operands.push(word);
                continue;
            };
            let unknown = || format!("{utility}: this console does not support {word}");
            if let Some(long) = letters.strip_prefix('-') {
                let (name, attached) = match long.split_once('=') {
                    Some((name, value)) => (name, Some(value)),
                    None => (long, None),
                };
                let known = self.long.iter().find(|(known, _)| *known == name);
                let (_, letter) = known.ok_or_else(unknown)?;
                let value = if self.flags_with_value.contains(*letter) {
                    let value = attached.or_else(|| args.next());
                    value.ok_or_else(|| missing(word))?
                } else {
                    attached.unwrap_or_default()
                };
                options.options.push((*letter, value));
                continue;
            }
            for (at, letter) in letters.char_indices() {
                let attached = &letters[at + letter.len_utf8()..];
                if self.flags_with_value.contains(letter) {
                    let value = Some(attached).filter(|attached| !attached.is_empty());
                    let value = value.or_else(|| args.next());
                    let value = value.ok_or_else(|| missing(word))?;
                    options.options.push((letter, value));
                    break;
                }
                if optional.contains(letter) {
                    options.options.push((letter, attached));
                    break;
                }
                if !self.flags.contains(letter) {
                    return Err(unknown());
                }
                options.options.push((letter, ""));
            }
        }
        Ok(options)
    }
}

impl<'a> ParsedArgs<'a> {
    pub fn has(&self, letter: char) -> bool {
        self.options.iter().any(|(given, _)| *given == letter)
    }

    /// Returns every value of a repeatable option, in order.
    pub fn values(&self, letter: char) -> impl Iterator<Item = &'a str> {
        let options = self.options.iter();
        options.filter_map(move |(given, value)| (*given == letter).then_some(*value))
    }

    /// Returns the value of an option; if it was given several times, the last one wins.
    pub fn value(&self, letter: char) -> Option<&'a str> {
        self.values(letter).last()
    }
}
