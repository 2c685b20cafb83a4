//! Checks that a course introduces each glossary term before using it. A course is a folder of lessons, with their
//! order listed in `course.json`. That file divides the course into parts. A student can take any part right after the
//! first, so a part may rely only on the first part and on its own earlier lessons.

use crate::read_text;
use quorum_lesson_view::premature_terms;
use quorum_lessons::{Lesson, Lint, MAX_LESSON_BYTES};
use quorum_words::{Language, set_language};
use serde::Deserialize;
use std::io;
use std::path::{Path, PathBuf};

#[derive(Deserialize)]
struct CoursePart {
    lessons: Vec<String>,
}

/// A lesson of the course in one language.
struct LessonFile {
    /// The index of the part that lists the lesson.
    part: usize,
    name: String,
    path: PathBuf,
    lesson: Lesson,
}

/// Returns a warning for each glossary term that the lessons in `folder` use before introducing it, in any language.
/// Returns an empty list if there is no `course.json`, the file that gives the order of the lessons.
///
/// # Errors
/// Returns a message if `course.json` is invalid.
pub(super) fn check_glossary_order(folder: &Path) -> Result<Vec<String>, String> {
    let read = |path: &PathBuf| read_text(path, &mut io::empty(), MAX_LESSON_BYTES);
    let index = folder.join("course.json");
    let Ok(json) = read(&index) else {
        return Ok(Vec::new());
    };
    let parts: Vec<CoursePart> = serde_json::from_str(&json).map_err(|error| {
        let index = index.display();
        format!("{index}: note: glossary terms were not checked: {error}")
    })?;
    let mut notes = Vec::new();
    for language in Language::ALL {
        set_language(language);
        let load = |(part, name): (usize, &String)| {
            let path = folder.join(name).join(format!("{}.md", language.code()));
            Some(LessonFile {
                part,
                name: name.clone(),
                lesson: Lesson::parse(&read(&path).ok()?).ok()?,
                path,
            })
        };
        let names = parts.iter().enumerate();
        let names = names.flat_map(|(i, part)| part.lessons.iter().map(move |name| (i, name)));
        let files: Vec<LessonFile> = names.filter_map(load).collect();
        notes.extend((0..parts.len()).flat_map(|part| check_part(&files, part)));
    }
    set_language(Language::English);
    Ok(notes)
}

/// Returns the warnings for one part of the course, as if a student took it right after the first part.
fn check_part(files: &[LessonFile], part: usize) -> Vec<String> {
    // The other parts come last, so that a warning can name the lesson that introduces the term.
    let mut files: Vec<&LessonFile> = files.iter().collect();
    files.sort_by_key(|file| file.part != 0 && file.part != part);
    let course = files.iter().map(|file| (&file.name[..], &file.lesson));
    let lints = premature_terms(&course.collect::<Vec<_>>()).into_iter();
    let rule = if part > 1 {
        ". A part of the course may rely only on the first part and on its own earlier lessons"
    } else {
        ""
    };
    let note = |(lesson, Lint { line, message }): (usize, Lint)| {
        let file = files[lesson];
        (file.part == part)
            .then(|| format!("{}:{line}: note: {message}{rule}", file.path.display()))
    };
    lints.filter_map(note).collect()
}
