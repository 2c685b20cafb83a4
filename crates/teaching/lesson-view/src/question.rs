//! The constraints on a question: a lesson that its FAQ page plays without the app.

use quorum_lessons::{Block, Lesson, Lint, Step};

/// The number of thumbnails that fit on the page.
const MOST_PICTURES: usize = 5;

/// Returns the reasons why a lesson cannot be an FAQ page.
pub fn question_flaws(lesson: &Lesson) -> Vec<Lint> {
    let steps = &lesson.steps;
    let has_story = |step: &&Step| step.story.start < step.rest.end;
    let played = steps.iter().filter(has_story).count();
    let mut flaws = Vec::new();
    let mut wrong = |step: &Step, message: &str| {
        let (line, message) = (step.line, message.to_owned());
        flaws.push(Lint { line, message });
    };
    if played == 0 {
        let message = "an FAQ page needs at least one step with a script";
        wrong(&steps[0], message);
    } else if played > MOST_PICTURES {
        let message = "an FAQ page has room for five steps with a script";
        wrong(&steps[MOST_PICTURES], message);
    }
    for (place, step) in steps.iter().enumerate().filter(|(_, step)| has_story(step)) {
        if place >= played {
            let message = "on an FAQ page, steps without a script must come last: they appear beside the animation";
            wrong(step, message);
        }
        if !matches!(step.text.blocks[..], [Block::Paragraph(_)]) {
            let message = "on an FAQ page, a step with a script must have one paragraph, which is shown while it plays";
            wrong(step, message);
        }
    }
    if !lesson.has_one_cluster() {
        let line = lesson.script.start.line;
        let message = "an FAQ page plays one cluster: later steps can't start another".to_owned();
        flaws.push(Lint { line, message });
    }
    flaws
}
