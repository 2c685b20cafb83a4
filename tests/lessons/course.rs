//! Reads the course's lessons in the order of `course.json`.

use crate::support::files;
use quorum_words::Language;

pub(crate) struct Part {
    /// The English title.
    pub title: String,
    /// The name and Markdown source of each lesson.
    pub lessons: Vec<(String, String)>,
}

pub(crate) fn course_parts(language: Language) -> Vec<Part> {
    let index = files::read(files::path("../lessons/course.json"));
    let parts: Vec<serde_json::Value> = serde_json::from_str(&index).unwrap();
    let read_lesson = |name: &serde_json::Value| {
        let (name, code) = (name.as_str().unwrap(), language.code());
        let source = files::read(files::path(&format!("../lessons/{name}/{code}.md")));
        (name.to_owned(), source)
    };
    let read_part = |part: &serde_json::Value| {
        let names = part["lessons"].as_array().unwrap();
        Part {
            title: part["title"]["en"].as_str().unwrap().to_owned(),
            lessons: names.iter().map(read_lesson).collect(),
        }
    };
    parts.iter().map(read_part).collect()
}

/// Returns the name and Markdown source of each lesson in the course, in order.
pub(crate) fn course_sources(language: Language) -> Vec<(String, String)> {
    let parts = course_parts(language).into_iter();
    parts.flat_map(|part| part.lessons).collect()
}
