//! Where lessons are: their texts, and the pages about them.

use quorum_words::{Language, language};

/// How the name of a question begins. All others without a dot are lessons of the course.
const FAQ_PREFIX: &str = "questions/";

/// The addresses of a lesson's text: in the language of the page, and the one to try if there is none. The story is the
/// same in both.
///
/// A name with a dot is a file. If it is named by the code of a language, the other languages are beside it:
/// `mine/first/en.md`. `questions/two-leaders` is a question, and `keys` a lesson of the course.
pub fn source_urls(name: &str) -> [String; 2] {
    let code = language().code();
    let Some((file, extension)) = name.rsplit_once('.') else {
        let folder = folder(name);
        return [code, "en"].map(|code| format!("{folder}/{code}.md"));
    };
    let translated = match file.rsplit_once('/') {
        Some((folder, known)) if is_language_code(known) => format!("{folder}/{code}.{extension}"),
        _ => name.to_owned(),
    };
    [translated, name.to_owned()]
}

/// The folder of a question, or of a lesson of the course.
fn folder(name: &str) -> String {
    if name.starts_with(FAQ_PREFIX) {
        name.to_owned()
    } else {
        format!("lessons/{name}")
    }
}

fn is_language_code(name: &str) -> bool {
    Language::ALL.map(Language::code).contains(&name)
}

/// The name of the lesson that a link `../OTHER/en.md` in the lesson `current` leads to. A question links to another question, and
/// all others to a lesson of the course.
pub fn resolve_link(current: &str, other: &str) -> String {
    match current.split_once(FAQ_PREFIX) {
        Some(("", _)) => format!("{FAQ_PREFIX}{other}"),
        _ => other.to_owned(),
    }
}

/// The address of the page that a lesson of the course or a question has of its own, in the language of the page and below
/// the folder of the site. `None` for all other lessons.
pub fn page_url(name: &str) -> Option<String> {
    let has_page = !name.is_empty() && !name.contains(['.', '#']);
    has_page.then(|| localized_url(&folder(name)))
}

/// The address of the list of all questions, in the language of the page and below the folder of the site.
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
        assert_eq!(
            source_urls("questions/two-leaders"),
            [file("en"), file("en")]
        );
        set_language(Language::Portuguese);
        let translated = source_urls("questions/two-leaders");
        set_language(Language::English);
        assert_eq!(translated, [file("pt"), file("en")]);
    }

    #[test]
    fn links_resolve_within_faq_or_course() {
        assert_eq!(
            resolve_link("questions/two-leaders", "other"),
            "questions/other"
        );
        for current in ["keys", "", "#l=a.b/c", "../mine/first/en.md", "first.md"] {
            assert_eq!(resolve_link(current, "other"), "other", "{current}");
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
