//! The student glossary: the source of tooltips, of each lesson's key terms, and of the glossary page.
//!
//! `glossary/` has a file for each language, which is part of that language's catalogue:
//!
//! ```text
//! word.entry = entry: One item in the log.
//! word.entry.forms = entry, entries
//! ```
//!
//! The first line has the term's name, as written in running text, and its definition. The optional `.forms` line lists
//! the spellings that are recognized in text; without it, the name is the only spelling. Any spelling also matches with
//! an extra `s`. A spelling with a capital letter must match exactly, so that `Service` is not found in "the service".
//! All-lowercase spellings ignore ASCII case.

use super::{Language, catalogue_entries, language, tr_source};
use std::ops::Range;
use std::sync::OnceLock;

const ENGLISH_SOURCE: &str = include_str!("glossary/en.txt");

/// Terms that occur in nearly every paragraph, where a tooltip on each would clutter the text.
const FREQUENT_TERM_KEYS: [&str; 14] = [
    "word.api-server",
    "word.applied",
    "word.backup",
    "word.client",
    "word.cluster",
    "word.commit",
    "word.election",
    "word.entry",
    "word.follower",
    "word.leader",
    "word.log",
    "word.member",
    "word.term",
    "word.worker-node",
];

/// An entry of the glossary, in one language.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Term {
    /// The catalogue key, which is the same in all languages: `word.quorum`.
    pub key: &'static str,
    /// The name and the definition, separated by a colon.
    pub name_and_definition: &'static str,
    pub name: &'static str,
    pub english_name: &'static str,
    pub definition: &'static str,
    /// Whether the term is so common that it needs a tooltip only where it is introduced.
    pub is_frequent: bool,
    spellings: Vec<&'static str>,
}

/// Returns all glossary terms in this thread's language, in the order in which the lessons introduce them.
pub fn terms() -> &'static [Term] {
    static TERMS: [OnceLock<Vec<Term>>; Language::ALL.len()] =
        [const { OnceLock::new() }; Language::ALL.len()];
    TERMS[language() as usize].get_or_init(|| {
        let is_entry = |key: &str| key.starts_with("word.") && !key.ends_with(".forms");
        let entries = catalogue_entries(ENGLISH_SOURCE).filter(|(key, _)| is_entry(key));
        entries.map(|(key, text)| Term::parse(key, text)).collect()
    })
}

impl Term {
    fn parse(key: &'static str, english: &'static str) -> Term {
        let split = |text: &'static str| text.split_once(": ").unwrap_or((text, ""));
        let tooltip = tr_source(key, english);
        let (name, definition) = split(tooltip);
        let forms_key = format!("{key}.forms");
        // Inflection differs between languages, so a translated term never falls back to the English forms.
        let english_forms = catalogue_entries(ENGLISH_SOURCE).find(|(key, _)| *key == forms_key);
        let english_forms = english_forms.filter(|_| language() == Language::English);
        let forms = tr_source(&forms_key, english_forms.map_or(name, |(_, forms)| forms));
        Term {
            key,
            name_and_definition: tooltip,
            name,
            english_name: split(english).0,
            definition,
            is_frequent: FREQUENT_TERM_KEYS.contains(&key),
            spellings: forms.split(", ").collect(),
        }
    }
}

/// Returns the glossary term whose name or alternative spelling matches all of `text`.
pub fn lookup(text: &str) -> Option<&'static Term> {
    let is_exact = |spelling: &&str| match_length(text, spelling) == Some(text.len());
    let names = |term: &&Term| is_exact(&term.name) || term.spellings.iter().any(is_exact);
    terms().iter().find(names)
}

/// Finds the terms in running text, with their byte ranges. The longest spelling wins: "commit index" is one term.
pub fn find_mentions(text: &str) -> Vec<(Range<usize>, &'static Term)> {
    let mut found: Vec<(Range<usize>, &'static Term)> = Vec::new();
    let mut is_in_word = false;
    for (start, character) in text.char_indices() {
        let starts_word = !std::mem::replace(&mut is_in_word, is_word_char(character));
        if !starts_word || found.last().is_some_and(|(range, _)| start < range.end) {
            continue;
        }
        let matches = terms().iter().flat_map(|term| {
            let spellings = term.spellings.iter();
            spellings.filter_map(move |form| Some((match_length(&text[start..], form)?, term)))
        });
        if let Some((length, term)) = matches.max_by_key(|(length, _)| *length) {
            found.push((start..start + length, term));
        }
    }
    found
}

/// Matches `spelling` as a whole word at the start of `text`, allowing a plural `s`. Returns the match's byte length.
fn match_length(text: &str, spelling: &str) -> Option<usize> {
    let (start, rest) = text.split_at_checked(spelling.len())?;
    let ignores_case = || !spelling.bytes().any(|byte| byte.is_ascii_uppercase());
    if !start.eq_ignore_ascii_case(spelling) || (start != spelling && !ignores_case()) {
        return None;
    }
    let rest = rest.strip_prefix('s').unwrap_or(rest);
    (!rest.starts_with(is_word_char)).then_some(text.len() - rest.len())
}

/// Returns whether this is a digit or Latin letter. `char::is_alphanumeric` would add Unicode tables to the Wasm file.
fn is_word_char(character: char) -> bool {
    character.is_ascii_alphanumeric() || ('À'..='ɏ').contains(&character)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::set_language;

    fn matched_terms(text: &str) -> Vec<(&str, &str)> {
        let mentions = find_mentions(text).into_iter();
        mentions.map(|(at, term)| (&text[at], term.name)).collect()
    }

    #[test]
    fn longest_spelling_wins() {
        assert_eq!(
            matched_terms("The commit index, then a commit."),
            [("commit index", "commit index"), ("commit", "commit")]
        );
    }

    #[test]
    fn plurals_and_listed_forms_match_in_any_case() {
        assert_eq!(
            matched_terms("Heartbeats and “entries”"),
            [("Heartbeats", "heartbeat"), ("entries", "entry")]
        );
    }

    #[test]
    fn parts_of_words_do_not_match() {
        assert_eq!(matched_terms("terminal, catalog, logé, élog, logss"), []);
    }

    #[test]
    fn capitalized_name_must_match_exactly() {
        assert_eq!(
            matched_terms("the service, a Service"),
            [("Service", "Service")]
        );
    }

    #[test]
    fn name_missing_from_forms_is_found_only_by_lookup() {
        assert_eq!(matched_terms("Watch them."), []);
        assert_eq!(lookup("watch").unwrap().key, "word.watch");
        assert_eq!(lookup("a quorum"), None);
        assert_eq!(lookup("quorum is"), None);
    }

    #[test]
    fn translated_term_has_its_own_spellings_and_the_english_name() {
        set_language(Language::Portuguese);
        let term = lookup("partição de rede").unwrap();
        assert_eq!(term.english_name, "network partition");
        assert_eq!(matched_terms("partitioned"), []);
    }

    #[test]
    fn every_term_has_a_definition_and_unique_spellings() {
        for language in Language::ALL {
            set_language(language);
            for term in terms() {
                assert!(term.definition.ends_with('.'), "{}", term.key);
                for spelling in term.spellings.iter().chain([&term.name]) {
                    assert_eq!(lookup(spelling), Some(term), "{spelling}");
                }
            }
            let frequent = terms().iter().filter(|term| term.is_frequent);
            assert_eq!(frequent.count(), FREQUENT_TERM_KEYS.len());
        }
    }
}
