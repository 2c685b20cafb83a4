//! Checks that a course introduces each glossary term before using it. A course is a folder of lessons, with their
//! order listed in `course.json`.

use quorum_lesson_view::premature_terms;
use quorum_lessons::Lint;
use quorum_words::{Language, set_language};
use serde::Deserialize;
use std::fs;
use std::path::Path;

#[derive(Deserialize)]
struct LessonGroup {
    lessons: Vec<String>,
}

/// Returns a warning for each glossary term that the lessons in `folder` use before introducing it, in any language.
/// Returns an empty list if there is no `course.json`, the file that gives the order of the lessons.
///
/// # Errors
/// Returns a message if `course.json` is invalid.
pub(super) fn check_glossary_order(folder: &Path) -> Result<Vec<String>, String> {
    let index = folder.join("course.json");
    let Ok(json) = fs::read_to_string(&index) else {
        return Ok(Vec::new());
    };
    let groups: Vec<LessonGroup> = serde_json::from_str(&json).map_err(|error| {
        let index = index.display();
        format!("{index}: note: glossary terms were not checked: {error}")
    })?;
    let names = groups.iter().flat_map(|group| &group.lessons);
    let mut notes = Vec::new();
    for language in Language::ALL {
        let path = |name: &str| folder.join(name).join(format!("{}.md", language.code()));
        let files = names.clone().filter_map(|name| {
            let source = fs::read_to_string(path(name)).ok()?;
            Some((name, source))
        });
        let files: Vec<(&String, String)> = files.collect();
        let course = files.iter().map(|(name, source)| (&name[..], &source[..]));
        set_language(language);
        for (lesson, Lint { line, message }) in premature_terms(&course.collect::<Vec<_>>()) {
            let path = path(files[lesson].0);
            notes.push(format!("{}:{line}: note: {message}", path.display()));
        }
    }
    set_language(Language::English);
    Ok(notes)
}
