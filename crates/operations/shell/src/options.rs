//! Parses the options of filters and other small programs.

pub struct OptionSpec {
    /// The letters of options without a value.
    pub flags: &'static str,
    /// The letters of options with a value, which is the rest of the word (`-n3`) or the next one (`-n 3`).
    pub with_value: &'static str,
    /// Long names, each with its letter.
    pub long: &'static [(&'static str, char)],
}

/// Options without a value.
pub const fn flags_only(flags: &'static str, long: &'static [(&'static str, char)]) -> OptionSpec {
    OptionSpec {
        flags,
        with_value: "",
        long,
    }
}

pub struct ParsedArgs<'a> {
    options: Vec<(char, &'a str)>,
    /// The arguments that are not options.
    pub operands: Vec<&'a str>,
}

impl OptionSpec {
    /// Parses the arguments of a command. Options may come after other arguments.
    pub fn parse<'a>(&self, utility: &str, args: &'a [String]) -> Result<ParsedArgs<'a>, String> {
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
                let value = if self.with_value.contains(*letter) {
                    attached
                        .or_else(|| args.next())
                        .ok_or_else(|| missing(word))?
                } else {
                    ""
                };
                options.options.push((*letter, value));
                continue;
            }
            for (at, letter) in letters.char_indices() {
                let attached = &letters[at + letter.len_utf8()..];
                if self.with_value.contains(letter) {
                    let value = Some(attached).filter(|attached| !attached.is_empty());
                    let value = value.or_else(|| args.next());
                    let value = value.ok_or_else(|| missing(word))?;
                    options.options.push((letter, value));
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

    /// The values of an option that may be given several times.
    pub fn values(&self, letter: char) -> impl Iterator<Item = &'a str> {
        let given = self
            .options
            .iter()
            .filter(move |(given, _)| *given == letter);
        given.map(|(_, value)| *value)
    }

    /// The value of an option. If it was given several times, the last one counts.
    pub fn value(&self, letter: char) -> Option<&'a str> {
        self.values(letter).last()
    }
}
