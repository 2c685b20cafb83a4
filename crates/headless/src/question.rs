//! What a question has to be besides a lesson: its page plays the steps that have a story, without the program.

use quorum_lessons::{Block, Flaw, Lesson, Step};
use quorum_view::lesson::{STORY_BEGINS, story};
use std::path::Path;

/// The page has room for so many small pictures.
const MOST_PICTURES: usize = 5;

/// Checks a question: a lesson that has a `story.txt` beside its text, or that gets one now, because `writes` is true. The page
/// plays that file.
pub(super) fn check(lesson: &Lesson, path: &Path, writes: bool) -> Vec<Flaw> {
    // Standard input has no place for the file.
    if path == Path::new("-") {
        return Vec::new();
    }
    let file = path.with_file_name("story.txt");
    let kept = std::fs::read_to_string(&file).ok();
    // Git may have changed the ends of its lines.
    let kept = kept.map(|text| text.replace("\r\n", "\n"));
    let kept = kept.filter(|text| text.starts_with(STORY_BEGINS));
    if kept.is_none() && !writes {
        return Vec::new();
    }
    let mut flaws = shape(&lesson.steps);
    if !lesson.has_one_cluster() {
        flaws.push(Flaw {
            line: lesson.script.start.line,
            message: "the page of a question plays one cluster: no later step can start its own"
                .to_owned(),
        });
    }
    // The other checks say why a story fails.
    if let (true, Ok(played)) = (flaws.is_empty(), story(lesson)) {
        let message = match writes {
            true => std::fs::write(&file, &played)
                .err()
                .map(|error| error.to_string()),
            false => (kept.as_ref() != Some(&played))
                .then(|| "the page plays another story; write it again with --story".to_owned()),
        };
        flaws.extend(message.map(|message| Flaw {
            line: lesson.script.start.line,
            message: format!("{}: {message}", file.display()),
        }));
    }
    flaws
}

/// Whether the page can show these steps.
fn shape(steps: &[Step]) -> Vec<Flaw> {
    let has_story = |step: &&Step| step.story.start < step.rest.end;
    let played = steps.iter().filter(has_story).count();
    let mut flaws = Vec::new();
    let mut wrong = |step: &Step, message: &str| {
        let (line, message) = (step.line, message.to_owned());
        flaws.push(Flaw { line, message });
    };
    if played == 0 {
        let message = "a question needs a step with a story: its page plays it";
        wrong(&steps[0], message);
    } else if played > MOST_PICTURES {
        let message = "the page of a question has room for five steps with a story";
        wrong(&steps[MOST_PICTURES], message);
    }
    for (place, step) in steps.iter().enumerate().filter(|(_, step)| has_story(step)) {
        if place >= played {
            let message =
                "in a question, steps without a story come last: they stand beside the picture";
            wrong(step, message);
        }
        if !matches!(step.text.blocks[..], [Block::Paragraph(_)]) {
            let message = "in a question, a step with a story has one paragraph, which is read while it plays";
            wrong(step, message);
        }
    }
    flaws
}
