//! Where lessons are: their texts, and the pages about them.

use quorum_words::{Language, language};

/// How the name of a question begins. All others without a dot are lessons of the course.
const QUESTIONS: &str = "questions/";

/// The addresses of a lesson's text: in the language of the page, and the one to try if there is none. The story is the
/// same in both.
///
/// A name with a dot is a file. If it is named by the code of a language, the other languages are beside it:
/// `mine/first/en.md`. `questions/two-leaders` is a question, and `keys` a lesson of the course.
pub fn addresses(name: &str) -> [String; 2] {
    let code = language().code();
    let Some((file, ending)) = name.rsplit_once('.') else {
        let folder = folder(name);
        return [code, "en"].map(|code| format!("{folder}/{code}.md"));
    };
    let translated = match file.rsplit_once('/') {
        Some((folder, known)) if is_code(known) => format!("{folder}/{code}.{ending}"),
        _ => name.to_owned(),
    };
    [translated, name.to_owned()]
}

/// The folder of a question, or of a lesson of the course.
fn folder(name: &str) -> String {
    match name.starts_with(QUESTIONS) {
        true => name.to_owned(),
        false => format!("lessons/{name}"),
    }
}

fn is_code(name: &str) -> bool {
    Language::ALL.map(Language::code).contains(&name)
}

/// The name of the lesson that a link `../OTHER/en.md` in the lesson `open` leads to. A question links to another question, and
/// all others to a lesson of the course.
pub fn beside(open: &str, other: &str) -> String {
    match open.split_once(QUESTIONS) {
        Some(("", _)) => format!("{QUESTIONS}{other}"),
        _ => other.to_owned(),
    }
}

/// The address of the page that a lesson of the course or a question has of its own, in the language of the page and below
/// the folder of the site. `None` for all other lessons.
pub fn page_of(name: &str) -> Option<String> {
    let is_there = !name.is_empty() && !name.contains(['.', '#']);
    is_there.then(|| in_language(&folder(name)))
}

/// The address of the list of all questions, in the language of the page and below the folder of the site.
pub fn questions() -> String {
    in_language("questions")
}

/// Returns the URL of the glossary in the current language, relative to the site's root.
pub fn glossary_url() -> String {
    in_language("glossary")
}

fn in_language(folder: &str) -> String {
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
    fn a_question_is_a_folder_with_its_languages() {
        let file = |code: &str| format!("questions/two-leaders/{code}.md");
        assert_eq!(addresses("questions/two-leaders"), [file("en"), file("en")]);
        set_language(Language::Portuguese);
        let translated = addresses("questions/two-leaders");
        set_language(Language::English);
        assert_eq!(translated, [file("pt"), file("en")]);
    }

    #[test]
    fn questions_link_to_questions_and_lessons_to_the_course() {
        assert_eq!(beside("questions/two-leaders", "other"), "questions/other");
        for open in ["keys", "", "#l=a.b/c", "../mine/first/en.md", "first.md"] {
            assert_eq!(beside(open, "other"), "other", "{open}");
        }
    }

    #[test]
    fn lessons_of_the_course_and_questions_have_pages_in_each_language() {
        let pages = || ["keys", "questions/two-leaders"].map(|name| page_of(name).unwrap());
        assert_eq!(pages(), ["lessons/keys/", "questions/two-leaders/"]);
        assert_eq!(questions(), "questions/");
        set_language(Language::Portuguese);
        let translated = (pages(), questions());
        set_language(Language::English);
        let expected = ["lessons/keys/pt.html", "questions/two-leaders/pt.html"];
        let expected = expected.map(str::to_owned);
        assert_eq!(translated, (expected, "questions/pt.html".to_owned()));
        for name in ["", "#l=abc", "../mine/first.md"] {
            assert_eq!(page_of(name), None, "{name}");
        }
    }
}
