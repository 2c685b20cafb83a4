//! Lints for FAQ entries, which are lessons that a static page plays as an animation, without the app.

use quorum_lessons::{Block, Lesson, Link, Lint, Step, StyledSpan};

/// The number of thumbnails, one per scripted step, that fit on an FAQ page.
const MAX_THUMBNAILS: usize = 5;

/// Returns the reasons why a lesson cannot be an FAQ page.
pub fn lint_faq(lesson: &Lesson) -> Vec<Lint> {
    let steps = &lesson.steps;
    let has_script = |step: &&Step| step.script.start < step.continuation.end;
    let scripted = steps.iter().filter(has_script).count();
    let mut lints = Vec::new();
    let mut report = |step: &Step, message: &str| {
        let (line, message) = (step.line, message.to_owned());
        lints.push(Lint { line, message });
    };
    if scripted == 0 {
        let message = "an FAQ page needs at least one step with a script";
        report(&steps[0], message);
    } else if scripted > MAX_THUMBNAILS {
        let message = "an FAQ page has room for five steps with a script";
        report(&steps[MAX_THUMBNAILS], message);
    }
    let numbered = steps.iter().enumerate();
    for (index, step) in numbered.filter(|(_, step)| has_script(step)) {
        if index >= scripted {
            let message = "on an FAQ page, steps without a script must come last: they appear beside the animation";
            report(step, message);
        }
        if !matches!(step.text.blocks[..], [Block::Paragraph(_)]) {
            let message = "on an FAQ page, a step with a script must have one paragraph, which is shown while it plays";
            report(step, message);
        }
    }
    for step in steps {
        if step.text.spans().any(links_to_step) {
            let message = "an FAQ page can link to another FAQ page, but not to one of its steps";
            report(step, message);
        }
    }
    if !lesson.has_one_cluster() {
        let line = lesson.script.start.line;
        let message = "an FAQ page plays one cluster: later steps can't start another".to_owned();
        lints.push(Lint { line, message });
    }
    lints
}

fn links_to_step(span: &StyledSpan) -> bool {
    matches!(&span.link, Some(Link::Lesson(target)) if Link::split_lesson_target(target).1.is_some())
}
