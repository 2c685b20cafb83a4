//! Checks of questions, and their optional `story.txt`.

use quorum_lesson_view::{SCENE_HEADER, animation_rows, lint_faq};
use quorum_lessons::{Lesson, Lint};
use std::path::Path;

/// Checks a lesson as a question if it is in the FAQ's folder, has a `story.txt` beside it, or gets one because of `writes`.
pub(super) fn check(lesson: &Lesson, path: &Path, writes: bool) -> Vec<Lint> {
    // Standard input has no place for the file.
    if path == Path::new("-") {
        return Vec::new();
    }
    let file = path.with_file_name("story.txt");
    let kept = std::fs::read_to_string(&file).ok();
    // Git may have changed the ends of its lines.
    let kept = kept.map(|text| text.replace("\r\n", "\n"));
    let kept = kept.filter(|text| text.starts_with(SCENE_HEADER));
    if kept.is_none() && !writes {
        let is_in_faq = path.with_file_name("../questions.json").exists();
        return if is_in_faq {
            lint_faq(lesson)
        } else {
            Vec::new()
        };
    }
    let mut flaws = lint_faq(lesson);
    // The other checks say why a story fails.
    if let (true, Ok(played)) = (flaws.is_empty(), animation_rows(lesson)) {
        let message = match writes {
            true => std::fs::write(&file, &played)
                .err()
                .map(|error| error.to_string()),
            false => (kept.as_ref() != Some(&played))
                .then(|| "out of date; delete it, or regenerate it with --story".to_owned()),
        };
        flaws.extend(message.map(|message| Lint {
            line: lesson.script.start.line,
            message: format!("{}: {message}", file.display()),
        }));
    }
    flaws
}
