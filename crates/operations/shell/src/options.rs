//! Parses the options of filters and other small programs.

pub struct KnownOptions {
    /// The letters of options without a value.
    pub flags: &'static str,
    /// The letters of options with a value, which is the rest of the word (`-n3`) or the next one (`-n 3`).
    pub valued: &'static str,
    /// Long names, each with its letter.
    pub long: &'static [(&'static str, char)],
}

/// Options without a value.
pub const fn known(flags: &'static str, long: &'static [(&'static str, char)]) -> KnownOptions {
    KnownOptions {
        flags,
        valued: "",
        long,
    }
}

pub struct Options<'a> {
    given: Vec<(char, &'a str)>,
    /// The arguments that are not options.
    pub rest: Vec<&'a str>,
}

impl KnownOptions {
    /// Parses the arguments of a command. Options may come after other arguments.
    pub fn read<'a>(&self, tool: &str, words: &'a [String]) -> Result<Options<'a>, String> {
        let mut options = Options {
            given: Vec::new(),
            rest: Vec::new(),
        };
        let mut words = words.iter().map(String::as_str);
        let missing = |option: &str| format!("{tool}: {option} requires a value");
        while let Some(word) = words.next() {
            if word == "--" {
                options.rest.extend(words);
                break;
            }
            let Some(letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) else {
                options.rest.push(word);
                continue;
            };
            let unknown = || format!("{tool}: this console does not support {word}");
            if let Some(long) = letters.strip_prefix('-') {
                let (name, own) = match long.split_once('=') {
                    Some((name, value)) => (name, Some(value)),
                    None => (long, None),
                };
                let known = self.long.iter().find(|(known, _)| *known == name);
                let (_, letter) = known.ok_or_else(unknown)?;
                let value = match self.valued.contains(*letter) {
                    true => own.or_else(|| words.next()).ok_or_else(|| missing(word))?,
                    false => "",
                };
                options.given.push((*letter, value));
                continue;
            }
            for (at, letter) in letters.char_indices() {
                let own = &letters[at + letter.len_utf8()..];
                if self.valued.contains(letter) {
                    let value = Some(own).filter(|own| !own.is_empty());
                    let value = value.or_else(|| words.next());
                    let value = value.ok_or_else(|| missing(word))?;
                    options.given.push((letter, value));
                    break;
                }
                if !self.flags.contains(letter) {
                    return Err(unknown());
                }
                options.given.push((letter, ""));
            }
        }
        Ok(options)
    }
}

impl<'a> Options<'a> {
    pub fn has(&self, letter: char) -> bool {
        self.given.iter().any(|(given, _)| *given == letter)
    }

    /// The values of an option that may be given several times.
    pub fn all(&self, letter: char) -> impl Iterator<Item = &'a str> {
        let given = self.given.iter().filter(move |(given, _)| *given == letter);
        given.map(|(_, value)| *value)
    }

    /// The value of an option. If it was given several times, the last one counts.
    pub fn value(&self, letter: char) -> Option<&'a str> {
        self.all(letter).last()
    }
}
