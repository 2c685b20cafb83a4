//! The catalogue: every string that a person sees, by key, in each language.
//!
//! Internal: what is new here may change at any time. The head of the package `quorum` says more.
//!
//! A catalogue is a text file, such as `en.txt`, with a line for each string: `key = text`. Placeholders are in braces
//! (`{member}`). `#` begins a comment. In the code, `key!` makes sure that a key exists.
//!
//! **A new language** is a line at the end of the list in `languages.rs`, and copies of `pt-BR.txt` and
//! `glossary/pt-BR.txt` with translated texts, named by the tag of the language (BCP 47). Missing texts are shown in English;
//! `cargo test --no-default-features --test words` fails until none is missing, and prints them as lines to fill in.
//! (`en.txt` is shorter: errors, rules, properties and the comments of scenarios have their English where they are, see
//! [`translation`].)
//!
//! The words that are on the page before the program has loaded are here, too: `index.html` says
//! `<p say="welcome.tagline"></p>`.
//!
//! **A lesson** is translated in a file beside its `en.md`, named by the first part of the tag: `lessons/keys/pt.md`.
//! Titles of groups are in `lessons/course.json`.
//!
//! The engine knows no languages: it says `phrase!(KEY, ENGLISH, …)`, and `view::wording` finds the translation.
//! The language belongs to the thread that draws. Nothing that a run computes depends on it.

mod deprecated;
pub mod glossary;
mod keys;
mod languages;

pub use deprecated::*;
pub use languages::Language;

use quorum_base::{CollectByInsert, Phrase, phrase};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::fmt::{Display, Write};
use std::sync::OnceLock;

/// The texts of a language other than English.
struct Catalogue {
    by_key: BTreeMap<&'static str, &'static str>,
    /// By the place of the key in English.
    by_index: Vec<Option<&'static str>>,
}

/// [`set_language`] fills these, except for that of English.
static CATALOGUES: [OnceLock<Catalogue>; Language::ALL.len()] =
    [const { OnceLock::new() }; Language::ALL.len()];

impl Catalogue {
    fn parse(file: &'static str) -> Catalogue {
        let by_key: BTreeMap<_, _> = catalogue_entries(file).collect_by_insert();
        let by_index = keys::KEY_NAMES.lines().map(|key| by_key.get(key).copied());
        Catalogue {
            by_index: by_index.collect(),
            by_key,
        }
    }

    /// The texts of this thread's language; `None` in English.
    fn current() -> Option<&'static Catalogue> {
        CATALOGUES[language() as usize].get()
    }

    fn get(&self, key: Key) -> &'static str {
        self.by_index[usize::from(key.key_index)].unwrap_or(key.english)
    }
}

thread_local! {
    static LANGUAGE: Cell<Language> = const { Cell::new(Language::English) };
}

/// Sets the language of this thread. Nothing else needs the translations, so the page loads them with this function.
pub fn set_language(language: Language) {
    if language != Language::English {
        CATALOGUES[language as usize].get_or_init(|| Catalogue::parse(language.translation()));
    }
    LANGUAGE.set(language);
}

/// The language of this thread; English at first.
pub fn language() -> Language {
    LANGUAGE.get()
}

/// The keys and texts of a catalogue's file, in its order.
pub fn catalogue_entries(file: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    file.lines()
        .filter(|line| !line.starts_with('#'))
        .filter_map(|line| line.split_once(" = "))
}

/// A key of the catalogue. It holds its English text, so each chunk of the page has only the texts that it says.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Key {
    /// The place of its line in the catalogue.
    key_index: u16,
    english: &'static str,
}

impl Key {
    /// The key with this name. This searches all keys, so it should happen at compile time: see `key!`.
    pub const fn named(name: &str) -> Key {
        let (index, english) = keys::find(name);
        Key {
            key_index: index,
            english,
        }
    }
}

/// `key!("write.title")` is that [`Key`]. A key that no catalogue has does not compile.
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

/// The name of a placeholder. If it has a dash, it is written as a string.
#[doc(hidden)]
#[macro_export]
macro_rules! placeholder {
    ($name:ident) => {
        ::core::stringify!($name)
    };
    ($name:literal) => {
        $name
    };
}

/// The text of a key.
pub fn tr(key: Key) -> &'static str {
    Catalogue::current().map_or(key.english, |texts| texts.get(key))
}

/// The place of a key's text in the catalogue, for [`tr_at`]. It is found at compile time.
pub const fn key_index(key: &str) -> usize {
    Key::named(key).key_index as usize
}

/// The text at a place of the catalogue.
pub fn tr_at(index: usize) -> &'static str {
    let name = keys::KEY_NAMES.lines().nth(index);
    name.map_or("", |name| tr(Key::named(name)))
}

/// Translates a text whose English is not in the catalogue, but in a table or a script. The other languages have it
/// under this key.
pub fn translation(key: &str, english: &'static str) -> &'static str {
    let translated = Catalogue::current().and_then(|texts| texts.by_key.get(key));
    translated.unwrap_or(&english)
}

/// The words of an English text as part of a key: `a-disk-s-write`.
pub fn slug(english: &str) -> String {
    let english = english.to_ascii_lowercase();
    let words = english.split(|c: char| !c.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.join("-")
}

/// A piece of a text with placeholders.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TemplatePart {
    /// Words as they are.
    Words(&'static str),
    /// The name of a placeholder.
    Place(&'static str),
}

/// The text of a key in pieces, for callers that put more than text into the placeholders.
pub fn template_parts(key: Key) -> impl Iterator<Item = TemplatePart> {
    parse_template(tr(key))
}

fn parse_template(text: &'static str) -> impl Iterator<Item = TemplatePart> {
    let mut rest = text;
    std::iter::from_fn(move || {
        if rest.is_empty() {
            return None;
        }
        if let Some((name, after)) = rest
            .strip_prefix('{')
            .and_then(|inner| inner.split_once('}'))
        {
            rest = after;
            return Some(TemplatePart::Place(name));
        }
        // Bytes, since the first character may be longer than one; a brace never is part of one.
        let next = rest.bytes().skip(1).position(|byte| byte == b'{');
        let end = next.map_or(rest.len(), |at| at + 1);
        let (literal, after) = rest.split_at(end);
        rest = after;
        Some(TemplatePart::Words(literal))
    })
}

/// The text of a key with its placeholders filled in.
pub fn tr_with(key: Key, values: &[(&str, &dyn Display)]) -> String {
    interpolate(tr(key), values)
}

fn interpolate(text: &'static str, values: &[(&str, &dyn Display)]) -> String {
    let mut filled = String::new();
    for part in parse_template(text) {
        match part {
            TemplatePart::Words(literal) => filled.push_str(literal),
            TemplatePart::Place(name) => {
                if let Some((_, value)) = values.iter().find(|(other, _)| *other == name) {
                    // Writing to a string cannot fail.
                    let _ = write!(filled, "{value}");
                }
            }
        }
    }
    filled
}

/// Returns the error for a lesson that doesn't fit in a URL. The lesson and embedding code share it.
#[doc(hidden)]
pub fn lesson_link_too_long(length: usize, limit: usize) -> Phrase {
    phrase!(
        "error.lesson-link",
        "this lesson is too long for a link ({n} characters; the limit is {most}); save it as a file, then host the file or export it as a package",
        n = length,
        most = limit
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_keys_fall_back_to_english_and_line_order_is_ignored() {
        let texts = Catalogue::parse("# Esperanto\nwrite.key = ŝlosilo\nwords.test = {n} voĉoj\n");
        let text = |key| texts.get(Key::named(key));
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
