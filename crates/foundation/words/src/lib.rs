//! Internationalization (i18n): the message catalogues of all UI strings, and the `tr!` macro that translates them.
//!
//! A catalogue is a text file, such as `en.txt`, with one `key = message` line per string. Placeholders are in braces
//! (`{member}`), and lines that start with `#` are comments. `key!` and `tr!` check keys at compile time.
//!
//! **To add a language**, append it to the list in `languages.rs`. Then copy `pt-BR.txt` and `glossary/pt-BR.txt`, name
//! the copies after the language's BCP 47 tag, and translate them. Missing messages fall back to English;
//! `cargo test --test integration words::` fails until none is missing, and prints the lines to fill in. Don't
//! start from `en.txt`: it lacks errors, rules, properties and scenario comments, whose English source text is next to
//! their definitions (see `tr_source`).
//!
//! Static text that is shown before the Wasm module loads is in the catalogue too. `index.html` refers to it by key, as
//! in `<p say="welcome.no-script"></p>`.
//!
//! **To translate a lesson**, add a file next to its `en.md`, named after the primary language subtag:
//! `lessons/keys/pt.md`. The titles of lesson groups are in `lessons/course.json`.
//!
//! The engine is locale-independent: it returns `phrase!(KEY, ENGLISH, …)` values, which `view::wording` translates.
//! The current language is thread-local, and never affects the result of a simulation run.

pub mod glossary;
mod key_lookup;
mod languages;

pub use languages::Language;

use quorum_base::{CollectByInsert, Phrase, phrase};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::{Display, Write};
use std::sync::OnceLock;

/// The parsed message catalogue of a language other than English.
struct Catalogue {
    /// The translations of the glossary, and of the texts that are not in `en.txt`.
    by_key: BTreeMap<&'static str, &'static str>,
    /// The translations, indexed by each key's position in the English catalogue.
    by_index: Vec<Option<&'static str>>,
}

/// The catalogue of each language, parsed on first use by [`set_language`]. The slot for English stays empty.
static CATALOGUES: [OnceLock<Catalogue>; Language::ALL.len()] =
    [const { OnceLock::new() }; Language::ALL.len()];

impl Catalogue {
    /// Parses a catalogue in the format of `ordering.rs`.
    fn parse(file: &'static str) -> Catalogue {
        let indexed = file.lines().take_while(|line| *line != "#");
        Catalogue {
            by_index: indexed
                .map(|line| Some(line.split_once(" = ")?.1))
                .collect(),
            by_key: catalogue_entries(file)
                .filter(|it| !it.0.is_empty())
                .collect_by_insert(),
        }
    }

    /// Returns the catalogue of the current language, or `None` for English.
    fn current() -> Option<&'static Catalogue> {
        CATALOGUES[language() as usize].get()
    }

    fn get(&self, key: Key) -> &'static str {
        self.by_index[usize::from(key.key_index)].unwrap_or(key.english_text)
    }
}

thread_local! {
    static LANGUAGE: Cell<Language> = const { Cell::new(Language::English) };
}

/// Sets the current thread's UI language. No other function references the translation files, so code splitting puts
/// them in the Wasm chunk that calls this function.
pub fn set_language(language: Language) {
    if language != Language::English {
        CATALOGUES[language as usize].get_or_init(|| Catalogue::parse(language.translation()));
    }
    LANGUAGE.set(language);
}

/// Returns the current thread's UI language, which defaults to English.
pub fn language() -> Language {
    LANGUAGE.get()
}

/// Parses the contents of a catalogue file into `(key, message)` pairs, in file order.
pub fn catalogue_entries(file: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    file.lines()
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| line.split_once(" = "))
}

/// A message key. It embeds its English message, so each lazily loaded Wasm chunk contains only the messages it uses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Key {
    /// The key's position in the English catalogue.
    key_index: u16,
    english_text: &'static str,
}

impl Key {
    /// Looks up a key by name, and panics if it doesn't exist. Prefer `key!`, which does the search at compile time.
    pub const fn named(name: &str) -> Key {
        let (key_index, english) = key_lookup::lookup_key(name);
        Key {
            key_index,
            english_text: english,
        }
    }
}

/// Resolves a message [`Key`] at compile time, as in `key!("write.title")`. An unknown key is a compile error.
#[macro_export]
macro_rules! key {
    ($name:literal) => {
        const { $crate::Key::named($name) }
    };
}

/// Translates a message of the catalogue into the current language.
///
/// `tr!("write.title")` returns a `&'static str`. `tr!("time.crashed", member = name)` fills in the placeholders, and
/// returns a `String`.
#[macro_export]
macro_rules! tr {
    ($key:literal) => {
        $crate::tr($crate::key!($key))
    };
    ($key:literal $(, $name:tt = $value:expr)+ $(,)?) => {
        $crate::tr_with($crate::key!($key), &[$(($crate::placeholder!($name), &$value)),+])
    };
}

/// Converts a placeholder name in `tr!` to a string. A name that contains a dash must be written as a string literal.
#[macro_export]
macro_rules! placeholder {
    ($name:ident) => {
        ::core::stringify!($name)
    };
    ($name:literal) => {
        $name
    };
}

/// Returns the message for `key` in the current language, falling back to English.
pub fn tr(key: Key) -> &'static str {
    Catalogue::current().map_or(key.english_text, |texts| texts.get(key))
}

/// Returns the translation of a text that is in Rust source, a scenario script or the glossary, or else `english`.
pub fn tr_source(key: &str, english: &'static str) -> &'static str {
    let translated = Catalogue::current().and_then(|texts| texts.by_key.get(key));
    translated.unwrap_or(&english)
}

/// Converts English text to a slug for use in a message key: "a disk's write" becomes `a-disk-s-write`.
pub fn slug(english: &str) -> String {
    let english = english.to_ascii_lowercase();
    let words = english.split(|c: char| !c.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.join("-")
}

/// A segment of a parsed message template.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TemplatePart {
    /// Literal text.
    Literal(&'static str),
    /// The name of a placeholder.
    Placeholder(&'static str),
}

/// Splits the translated message for `key` into literals and placeholders, for callers that interpolate rich text.
pub fn template_parts(key: Key) -> impl Iterator<Item = TemplatePart> {
    parse_template(tr(key))
}

fn parse_template(text: &'static str) -> impl Iterator<Item = TemplatePart> {
    let mut rest = text;
    std::iter::from_fn(move || {
        if rest.is_empty() {
            return None;
        }
        let after_brace = rest.strip_prefix('{');
        if let Some((name, after)) = after_brace.and_then(|inner| inner.split_once('}')) {
            rest = after;
            return Some(TemplatePart::Placeholder(name));
        }
        // Skipping one byte is safe even within a multi-byte character, since `{` is never a UTF-8 continuation byte.
        let next = rest.bytes().skip(1).position(|byte| byte == b'{');
        let end = next.map_or(rest.len(), |at| at + 1);
        let (literal, after) = rest.split_at(end);
        rest = after;
        Some(TemplatePart::Literal(literal))
    })
}

/// Returns the message for `key` in the current language, with its placeholders replaced by `values`.
pub fn tr_with(key: Key, values: &[(&str, &dyn Display)]) -> String {
    interpolate(tr(key), values)
}

fn interpolate(text: &'static str, values: &[(&str, &dyn Display)]) -> String {
    let mut filled = String::new();
    for part in parse_template(text) {
        match part {
            TemplatePart::Literal(literal) => filled.push_str(literal),
            TemplatePart::Placeholder(name) => {
                if let Some((_, value)) = values.iter().find(|(other, _)| *other == name) {
                    // Writing to a string cannot fail.
                    let _ = write!(filled, "{value}");
                }
            }
        }
    }
    filled
}

/// Returns the error message for a lesson whose share link has `length` characters, more than `limit`.
pub fn lesson_link_too_long(length: usize, limit: usize) -> Phrase {
    phrase!(
        "error.lesson-link",
        "this lesson is too long for a link ({n} characters; the limit is {most}); save it as a file, then host the file or export it as a package",
        n = length,
        most = limit
    )
}

#[cfg(test)]
mod ordering;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_keys_fall_back_to_english_and_line_order_is_ignored() {
        let keys: Vec<&str> = catalogue_entries(Language::English.file())
            .map(|it| it.0)
            .collect();
        let file = "# Esperanto\nrule.other = alia\nwrite.key = ŝlosilo\nwords.test = {n} voĉoj\n";
        let texts =
            Catalogue::parse(ordering::order_by_keys(&keys, catalogue_entries(file)).leak());
        assert_eq!(texts.by_index.len(), keys.len());
        assert_eq!(texts.by_key.get("rule.other"), Some(&"alia"));
        let text = |key| texts.get(Key::named(key));
        assert_eq!(texts.by_key.len(), 1);
        assert_eq!(text("words.test"), "{n} voĉoj");
        assert_eq!(text("write.key"), "ŝlosilo");
        assert_eq!(text("write.value"), "value");
    }

    #[test]
    fn placeholders_are_interpolated() {
        assert_eq!(
            tr_with(key!("words.test"), &[("member", &"infra1"), ("n", &2)]),
            "infra1 has 2 votes"
        );
    }

    #[test]
    fn set_language_switches_the_translation() {
        set_language(Language::Portuguese);
        assert_eq!(
            tr_with(key!("words.test"), &[("member", &"infra1"), ("n", &2)]),
            "infra1 tem 2 votos"
        );
        set_language(Language::English);
    }
}
