//! Tests of the i18n message catalogues: no missing or unused keys, and the same placeholders in every language.

use crate::support::sources;
use quorum_cluster::Property;
use quorum_raft::rules::Rule;
use quorum_script::Outline;
use quorum_script::SCENARIOS;
use quorum_timeline::OpenError;
use quorum_view::scenarios::{comment_key, translated};
use quorum_view::{ToLocalizedString, rules};
use quorum_words as words;
use quorum_words::{Key, Language, catalogue_entries, glossary, tr_source};
use std::collections::{BTreeMap, BTreeSet};

fn catalogue(language: Language) -> BTreeMap<&'static str, &'static str> {
    let mut found = BTreeMap::new();
    for (key, text) in catalogue_entries(language.file()) {
        let is_new = found.insert(key, text).is_none();
        assert!(is_new, "{}: duplicate key {key}", language.tag());
    }
    found
}

fn non_english_languages() -> impl Iterator<Item = Language> {
    let all = Language::ALL.into_iter();
    all.filter(|language| *language != Language::English)
}

fn placeholders(text: &str) -> BTreeSet<&str> {
    text.split('{')
        .skip(1)
        .filter_map(|rest| rest.split_once('}'))
        .map(|(name, _)| name)
        .collect()
}

/// Returns the Rust source under `src` and `crates`, and `index.html`, concatenated.
fn all_source_code() -> String {
    let code = ["src", "crates"].into_iter().flat_map(sources::rust_files);
    let code = code.map(|(_, text)| text);
    code.chain([sources::read("index.html")]).collect()
}

/// Runs `body` with the UI language set to `language`, then switches back to English.
fn with_language<T>(language: Language, body: impl FnOnce() -> T) -> T {
    words::set_language(language);
    let result = body();
    words::set_language(Language::English);
    result
}

#[test]
fn every_line_of_a_catalogue_is_a_key_with_a_text() {
    for language in Language::ALL {
        let lines = language.file().lines();
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            assert!(
                line.split_once(" = ")
                    .is_some_and(|(key, text)| !key.contains(' ') && !text.is_empty()),
                "{line}"
            );
        }
    }
}

#[test]
fn every_key_used_in_code_exists_in_english() {
    let english = catalogue(Language::English);
    let source = all_source_code().replace("include_str!", "");
    for call in ["tr!(\"", "key!(\"", "say=\""] {
        for after in source.split(call).skip(1) {
            let key = after.split(['"', '\'']).next().unwrap();
            assert!(english.contains_key(key), "en.txt lacks {key}");
        }
    }
}

/// "A majority of 5" reads as five members. "3 of 5" does not.
#[test]
fn no_text_says_a_majority_of_a_number() {
    for language in Language::ALL {
        for (key, text) in catalogue(language) {
            let text = text.to_lowercase();
            let sizes = ["majority of ", "maioria de "].map(|of| text.split(of).skip(1));
            for size in sizes.into_iter().flatten() {
                let is_number = size.starts_with(|c: char| c == '{' || c.is_ascii_digit())
                    || ["one", "two", "dois"]
                        .iter()
                        .any(|word| size.starts_with(word))
                    || size == "um";
                assert!(!is_number, "{key}: {text}");
            }
        }
    }
}

/// In a constant, such as the `key!` macro creates, the same panic is a compile error.
#[test]
#[should_panic(expected = "en.txt lacks words.nowhere")]
fn unknown_key_panics_with_its_name() {
    Key::named("words.nowhere");
}

#[test]
fn no_english_key_is_unused() {
    let source = all_source_code();
    let literals: BTreeSet<&str> = source.split(['"', '\'']).collect();
    let is_term = |key: &str| glossary::terms().iter().any(|term| term.key == key);
    for key in catalogue(Language::English).keys() {
        let entry = key.strip_suffix(".forms").unwrap_or(key);
        assert!(literals.contains(key) || is_term(entry), "{key} is unused");
    }
}

#[test]
fn lookup_returns_translation_or_falls_back_to_english() {
    let english = catalogue(Language::English);
    for language in Language::ALL {
        let localized = catalogue(language);
        for (key, text) in &english {
            let actual = with_language(language, || words::tr(Key::named(key)));
            assert_eq!(actual, *localized.get(key).unwrap_or(text), "{key}");
        }
    }
}

/// A translatable string whose English text is in the code or a script instead of in `en.txt`.
struct InlineText {
    /// Key of the string in the other languages' catalogues.
    key: String,
    english: &'static str,
    /// Returns the text that the app shows in the current language.
    translate: Box<dyn Fn() -> String>,
}

fn inline_texts() -> Vec<InlineText> {
    let mut all = Vec::new();
    let mut add = |key: String, english, translate: Box<dyn Fn() -> String>| {
        all.push(InlineText {
            key,
            english,
            translate,
        });
    };
    for rule in Rule::ALL {
        let info = rule.info();
        let key = format!("rule.{}", info.name);
        add(
            format!("{key}.without"),
            info.without,
            Box::new(move || rules::consequence_if_off(rule).to_owned()),
        );
        add(
            format!("{key}.section"),
            info.section,
            Box::new(move || rules::rule_citation(rule).to_owned()),
        );
        add(
            key,
            info.sentence,
            Box::new(move || rules::description(rule).to_owned()),
        );
        add(
            format!("property.{}", slug(info.property)),
            info.property,
            Box::new(move || rules::protected_property(rule).to_owned()),
        );
    }
    for property in Property::ALL {
        let key = format!("property.{}", slug(property.name()));
        add(
            format!("{key}.demand"),
            property.sentence(),
            Box::new(move || rules::property_description(property).to_owned()),
        );
        add(
            format!("{key}.section"),
            rules::property_citation(property),
            Box::new(move || rules::property_citation(property).to_owned()),
        );
        add(
            key,
            property.name(),
            Box::new(move || rules::property_name(property)),
        );
    }
    for scenario in SCENARIOS {
        let outline = Outline::of_valid_script(scenario.script);
        for comment in outline.comments() {
            let (english, owned) = (comment.text(scenario.script), comment.clone());
            add(
                comment_key(scenario, comment),
                english,
                Box::new(move || translated(scenario, &owned).to_owned()),
            );
        }
    }
    for (key, english) in engine_phrases() {
        add(
            key.to_owned(),
            english,
            Box::new(move || tr_source(key, english).to_owned()),
        );
    }
    for english in error_payload_texts() {
        add(
            format!("text.{}", slug(english)),
            english,
            Box::new(move || OpenError::Value(english).localize()),
        );
    }
    all
}

/// Converts English text to the lowercase, hyphenated form used in catalogue keys.
fn slug(english: &str) -> String {
    let english = english.to_ascii_lowercase();
    let words = english.split(|c: char| !c.is_ascii_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    words.join("-")
}

/// Returns the key and English text of every `phrase!` call in `crates/`, excluding tests.
fn engine_phrases() -> Vec<(&'static str, &'static str)> {
    let mut phrases = Vec::new();
    for (_, code) in sources::rust_files("crates") {
        let code = code.leak().split("#[cfg(test)]").next().unwrap();
        // A doc comment can mention the macro too, without a literal key.
        let calls = code.split("phrase!(").skip(1);
        for call in calls.filter(|it| it.trim_start().starts_with('"')) {
            let mut literals = call.split('"').skip(1).step_by(2);
            phrases.extend(literals.next().zip(literals.next()));
        }
    }
    phrases.retain(|(key, _)| !key.contains(' '));
    assert!(phrases.len() > 100, "{phrases:?}");
    phrases
}

/// Returns the English strings inside error values: the reasons why a recording or an option is invalid.
fn error_payload_texts() -> Vec<&'static str> {
    let mut files = sources::rust_files("crates/engine/timeline/src/wire");
    files.retain(|(path, _)| !path.ends_with("error.rs"));
    let options = "crates/engine/cluster/src/options.rs";
    files.push((options.into(), sources::read(options)));
    let mut texts = Vec::new();
    for (_, code) in files {
        let code = code.split("#[cfg(test)]").next().unwrap();
        let ignored = ["//", "#[error", ".expect(", "const FILE_HEADER"];
        let is_code = |line: &&str| !ignored.iter().any(|marker| line.contains(marker));
        for line in code.lines().filter(is_code) {
            let literals = line.split('"').skip(1).step_by(2);
            let phrases =
                literals.filter(|literal| literal.contains(' ') && !literal.contains('{'));
            texts.extend(phrases.map(|phrase| &*phrase.to_owned().leak()));
        }
    }
    assert!(texts.len() > 20, "{texts:?}");
    texts
}

/// Returns whether `key` lists the inflected forms of a glossary term. Such keys are optional in every language.
fn is_inflection(key: &str) -> bool {
    let entry = key.strip_suffix(".forms");
    glossary::terms().iter().any(|term| Some(term.key) == entry)
}

#[test]
fn translations_have_no_missing_or_unused_keys() {
    let english = catalogue(Language::English);
    let inline = inline_texts();
    let mut all: BTreeMap<&str, &str> = english.clone();
    all.extend(inline.iter().map(|text| (&*text.key, text.english)));
    all.retain(|key, _| !is_inflection(key));
    for text in &inline {
        assert!((text.translate)().contains(text.english), "{}", text.key);
    }
    for language in non_english_languages() {
        let mut localized = catalogue(language);
        localized.retain(|key, _| !is_inflection(key));
        let missing = all.iter().filter(|(key, _)| !localized.contains_key(*key));
        let missing: Vec<String> = missing
            .map(|(key, text)| format!("{key} = {text}"))
            .collect();
        let tag = language.tag();
        assert!(missing.is_empty(), "{tag} lacks:\n{}", missing.join("\n"));
        for (key, text) in &localized {
            let english = all.get(key);
            let english = english.unwrap_or_else(|| panic!("{tag}: {key} is unused"));
            assert_eq!(placeholders(text), placeholders(english), "{tag}: {key}");
        }
        for text in &inline {
            let actual = with_language(language, &text.translate);
            let key = &*text.key;
            assert!(actual.contains(localized[key]), "{tag}: {key}");
        }
    }
}

#[test]
fn comments_of_scenarios_name_the_same_members_in_every_language() {
    for text in inline_texts() {
        if text.key.starts_with("script.") {
            for language in non_english_languages() {
                let translated = with_language(language, &text.translate);
                let expected = member_names(text.english);
                assert_eq!(member_names(&translated), expected, "{}", text.key);
            }
        }
    }
}

/// Returns the words of `text` that must not be translated, sorted: member names and log notation with `(` or `=`.
fn member_names(text: &str) -> Vec<&str> {
    let mut names: Vec<&str> = text
        .split(|c: char| !c.is_ascii_alphanumeric() && !"()=|".contains(c))
        .filter(|word| word.starts_with("infra") || word.starts_with('(') || word.contains('='))
        .collect();
    names.sort_unstable();
    names
}

/// Words that UI components may hard-code, because they are the same in every language.
const UNTRANSLATED_WORDS: [&str; 3] = ["Tab", "SVG", "RPC"];

#[test]
fn components_have_no_hard_coded_strings() {
    for (file, text) in sources::rust_files("src/ui") {
        let code = text.split("#[cfg(test)]").next().unwrap();
        for (number, line) in code.lines().enumerate() {
            let line = line.trim();
            if line.starts_with("//") {
                continue;
            }
            // User-visible strings: text nodes in `html!`, and attributes that are displayed or read aloud.
            for prefix in [
                "{\"",
                "aria-label=\"",
                "title=\"",
                "placeholder=\"",
                "aria-description=\"",
            ] {
                for after in line.split(prefix).skip(1) {
                    let literal = after.split('"').next().unwrap();
                    let words = literal.split(|c: char| !c.is_alphabetic());
                    for word in words.filter(|word| word.chars().count() > 1) {
                        assert!(
                            UNTRANSLATED_WORDS.contains(&word)
                                || !is_visible_literal(prefix, after),
                            "{}:{}: “{literal}” belongs in the catalogue",
                            file.display(),
                            number + 1
                        );
                    }
                }
            }
        }
    }
}

/// Returns whether the string literal that starts `after` is user-visible. An attribute value always is; a literal in
/// braces is only if it is the whole expression.
fn is_visible_literal(prefix: &str, after: &str) -> bool {
    let rest = after.split_once('"').map(|(_, rest)| rest);
    prefix != "{\"" || rest.is_some_and(|rest| rest.starts_with('}'))
}

/// Students look for the UI labels that a hint emphasises, such as `*Write*` or `*Restart infra3*`, so these must exist.
#[test]
fn lesson_hints_name_existing_ui_labels() {
    let lessons = sources::files_with_extension("lessons", "md");
    let mut count = 0;
    for language in Language::ALL {
        let texts: Vec<&str> = catalogue(language).into_values().collect();
        let ending = format!("{}.md", language.code());
        for (path, lesson) in lessons.iter().filter(|(path, _)| path.ends_with(&ending)) {
            for hint in lesson.lines().filter(|line| line.starts_with("hint ")) {
                // An asterisk in code isn't emphasis.
                let prose: String = hint.split('`').step_by(2).collect();
                let hint = prose.replace("**", "");
                for name in hint.split('*').skip(1).step_by(2) {
                    let exists = texts.iter().any(|text| matches_template(text, name));
                    assert!(exists, "{}: there is no *{name}*", path.display());
                    count += 1;
                }
            }
        }
    }
    assert!(count > 100, "{count}");
}

/// Returns whether `name` could be an expansion of a catalogue template, as `Start infra3` is of `Start {member}`.
fn matches_template(template: &str, name: &str) -> bool {
    let Some((before, rest)) = template.split_once('{') else {
        return template == name;
    };
    let after = rest.rsplit('}').next().unwrap_or_default();
    // A template that is little more than a placeholder would match any name.
    before.len() + after.len() > 1 && name.starts_with(before) && name.ends_with(after)
}

/// The playground links to lessons without loading the course, so the catalogues repeat their titles.
#[test]
fn lesson_links_in_answers_match_the_course() {
    for language in Language::ALL {
        let links = catalogue(language).into_iter();
        let links: Vec<_> = links
            .filter_map(|(key, text)| Some((key.strip_prefix("answer.lesson.")?, text)))
            .collect();
        assert!(links.len() > 10);
        for (name, text) in links {
            let lesson = sources::read(format!("lessons/{name}/{}.md", language.code()));
            let title = lesson
                .lines()
                .find_map(|it| it.strip_prefix("title: "))
                .unwrap();
            let link = catalogue(language)["glossary.lesson"];
            assert_eq!(text, link.replace("{title}", title.trim_matches('"')));
        }
    }
}
