//! URLs of lessons and FAQ entries: their Markdown sources and their static pages.

use quorum_words::{Language, language};

/// The prefix that marks a lesson name as an FAQ entry, as in `questions/two-leaders`.
const FAQ_PREFIX: &str = "questions/";

/// Returns the URLs of a lesson's Markdown source, as `[translation into the current language, untranslated file]`.
///
/// `name` is a course lesson (`keys`), an FAQ entry (`questions/two-leaders`) or, if it contains a dot, a file path. If
/// the file is named after a language, as in `mine/first/en.md`, its translations are in the same folder. All
/// translations of a lesson contain the same simulation script.
pub fn source_urls(name: &str) -> [String; 2] {
    let code = language().code();
    let Some((file, extension)) = name.rsplit_once('.') else {
        let folder = lesson_folder(name);
        return [code, "en"].map(|code| format!("{folder}/{code}.md"));
    };
    let translated = match file.rsplit_once('/') {
        Some((folder, known)) if is_language_code(known) => format!("{folder}/{code}.{extension}"),
        _ => name.to_owned(),
    };
    [translated, name.to_owned()]
}

/// Returns the folder of an FAQ entry or a course lesson.
fn lesson_folder(name: &str) -> String {
    if name.starts_with(FAQ_PREFIX) {
        name.to_owned()
    } else {
        format!("lessons/{name}")
    }
}

fn is_language_code(name: &str) -> bool {
    Language::ALL.map(Language::code).contains(&name)
}

/// Resolves a Markdown link `../{other}/en.md` in the lesson named `current`, and returns the linked lesson's name. The
/// target is an FAQ entry if `current` is one, and a course lesson otherwise.
pub fn linked_lesson_name(current: &str, other: &str) -> String {
    match current.split_once(FAQ_PREFIX) {
        Some(("", _)) => format!("{FAQ_PREFIX}{other}"),
        _ => other.to_owned(),
    }
}

/// Returns the URL of the static page of a course lesson or FAQ entry in the current language, relative to the site's
/// root. Returns `None` for any other lesson.
pub fn page_url(name: &str) -> Option<String> {
    let has_page = !name.is_empty() && !name.contains(['.', '#']);
    has_page.then(|| localized_url(&lesson_folder(name)))
}

/// Returns the URL of the FAQ index in the current language, relative to the site's root.
pub fn faq_url() -> String {
    localized_url("questions")
}

/// Returns the URL of the glossary in the current language, relative to the site's root.
pub fn glossary_url() -> String {
    localized_url("glossary")
}

fn localized_url(folder: &str) -> String {
    match language() {
        Language::English => format!("{folder}/"),
        other => format!("{folder}/{}.html", other.code()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_words::set_language;

    #[test]
    fn faq_source_urls_follow_the_language() {
        let file = |code: &str| format!("questions/two-leaders/{code}.md");
        let english = source_urls("questions/two-leaders");
        assert_eq!(english, [file("en"), file("en")]);
        set_language(Language::Portuguese);
        let translated = source_urls("questions/two-leaders");
        set_language(Language::English);
        assert_eq!(translated, [file("pt"), file("en")]);
    }

    #[test]
    fn links_resolve_within_faq_or_course() {
        let from_faq = linked_lesson_name("questions/two-leaders", "other");
        assert_eq!(from_faq, "questions/other");
        for current in ["keys", "", "#l=a.b/c", "../mine/first/en.md", "first.md"] {
            assert_eq!(linked_lesson_name(current, "other"), "other", "{current}");
        }
    }

    #[test]
    fn course_lessons_and_faqs_have_localized_page_urls() {
        let pages = || ["keys", "questions/two-leaders"].map(|name| page_url(name).unwrap());
        assert_eq!(pages(), ["lessons/keys/", "questions/two-leaders/"]);
        assert_eq!(faq_url(), "questions/");
        set_language(Language::Portuguese);
        let translated = (pages(), faq_url());
        set_language(Language::English);
        let expected = ["lessons/keys/pt.html", "questions/two-leaders/pt.html"];
        let expected = expected.map(str::to_owned);
        assert_eq!(translated, (expected, "questions/pt.html".to_owned()));
        for name in ["", "#l=abc", "../mine/first.md"] {
            assert_eq!(page_url(name), None, "{name}");
        }
    }
}
