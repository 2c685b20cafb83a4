//! Checks of questions, and their optional `story.txt`.

use quorum_lesson_view::{SCENE_HEADER, animation_rows, lint_faq};
use quorum_lessons::{Lesson, Lint};
use std::path::Path;

/// Checks a lesson as a question if it is in the FAQ's folder, has a `story.txt` beside it, or gets one because of `update`.
pub(super) fn check_page(lesson: &Lesson, path: &Path, update: bool) -> Vec<Lint> {
    // Standard input has no place for the file.
    if path == Path::new("-") {
        return Vec::new();
    }
    let file = path.with_file_name("story.txt");
    let saved = std::fs::read_to_string(&file).ok();
    // Git may have changed the ends of its lines.
    let saved = saved.map(|text| text.replace("\r\n", "\n"));
    let saved = saved.filter(|text| text.starts_with(SCENE_HEADER));
    if saved.is_none() && !update {
        let is_in_faq = path.with_file_name("../questions.json").exists();
        return if is_in_faq {
            lint_faq(lesson)
        } else {
            Vec::new()
        };
    }
    let mut lints = lint_faq(lesson);
    // The other checks say why a story fails.
    if let (true, Ok(scenes)) = (lints.is_empty(), animation_rows(lesson)) {
        let message = if update {
            std::fs::write(&file, &scenes)
                .err()
                .map(|error| error.to_string())
        } else {
            (saved.as_ref() != Some(&scenes))
                .then(|| "out of date; delete it, or regenerate it with --story".to_owned())
        };
        lints.extend(message.map(|message| Lint {
            line: lesson.script.start.line,
            message: format!("{}: {message}", file.display()),
        }));
    }
    lints
}
