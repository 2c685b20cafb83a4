//! Tests of the deprecated functions that look up a translation by its English text or its key.
#![expect(deprecated, reason = "this tests a deprecated function")]

use quorum_words::{Language, catalogue_entries, set_language, translate, translation_or_english};

#[test]
fn translations_are_found_by_their_keys() {
    assert_eq!(translation_or_english("write.key", "given"), "given");
    set_language(Language::Portuguese);
    for (key, text) in catalogue_entries(Language::Portuguese.file()).step_by(20) {
        assert_eq!(translation_or_english(key, "given"), text);
    }
    assert_eq!(translation_or_english("words.nowhere", "given"), "given");
}

#[test]
fn released_and_current_wordings_translate_alike() {
    set_language(Language::Portuguese);
    for (released, current) in [
        ("Nothing Goes Back", "Monotonicity"),
        ("infra1 leads term 2", "infra1 is the leader of term 2"),
        (
            "this recording has an impossible value: a share of messages",
            "this recording has an invalid value: a message fault probability",
        ),
    ] {
        assert_ne!(translate(current), current);
        assert_eq!(translate(released), translate(current));
    }
}

#[test]
fn every_released_key_has_a_translation() {
    for (key, _) in catalogue_entries(include_str!("../src/released.txt")) {
        let mut translations = catalogue_entries(Language::Portuguese.file());
        assert!(translations.any(|(name, _)| name == key), "{key}");
    }
}
