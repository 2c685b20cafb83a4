//! Lints FAQ pages, and checks or updates their `story.txt` files: optional golden files of animation keyframes.

use quorum_lesson_view::{SCENE_HEADER, animation_rows, lint_faq};
use quorum_lessons::{Lesson, Lint};
use std::path::Path;

/// Lints the FAQ page `lesson`, which was read from `path`. If the page's folder has a golden file `story.txt`, also
/// checks that the file has the current keyframes of the page's animation. `update` writes the file instead.
///
/// Does nothing for an ordinary lesson (one outside the FAQ folder, with no `story.txt`), unless `update` is set.
pub(super) fn lint_page(lesson: &Lesson, path: &Path, update: bool) -> Vec<Lint> {
    // Standard input has no folder for a `story.txt`.
    if path == Path::new("-") {
        return Vec::new();
    }
    let file = path.with_file_name("story.txt");
    let saved = std::fs::read_to_string(&file).ok();
    // Git may have converted the line endings.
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
    // If the page's script fails, the general lesson checks report it.
    if let (true, Ok(animation)) = (lints.is_empty(), animation_rows(lesson)) {
        let message = if update {
            let written = std::fs::write(&file, &animation);
            written.err().map(|error| error.to_string())
        } else {
            (saved.as_ref() != Some(&animation))
                .then(|| "out of date; delete it, or regenerate it with --story".to_owned())
        };
        lints.extend(message.map(|message| Lint {
            line: lesson.script.start.line,
            message: format!("{}: {message}", file.display()),
        }));
    }
    lints
}
